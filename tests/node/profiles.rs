//! Discreet and further profiles, exports, and erasing everything, with real processes. All people are sample data.

use std::{fs, io::Read, path::Path};

use knackmesh::{Client, client::privacy::Fact};
use serde_json::{Value, json};

use crate::{
    harness::{Knack, finish, machine::preload, text, until},
    hub::fixture::{address, cast, hub, member},
};

/// Kills the process before its `KILL_AT`th call that makes something durable or removes it.
const KILLER: &str = r#"
    #define _GNU_SOURCE
    #include <dlfcn.h>
    int raise(int);
    #include <stdlib.h>
    static long calls;
    #define COUNTED(name) int name(long a, long b, long c) { \
        if (__sync_add_and_fetch(&calls, 1) == atol(getenv("KILL_AT"))) raise(9); \
        return ((int (*)(long, long, long))dlsym(RTLD_NEXT, #name))(a, b, c); }
    COUNTED(fsync) COUNTED(fdatasync) COUNTED(rename) COUNTED(unlink) COUNTED(unlinkat) COUNTED(rmdir)
"#;

fn refusal(home: &Knack, args: &[&str]) -> String {
    text(&finish(home.command(args).arg("--json")).json()["error"]["code"])
}

fn kinds(preview: &Value) -> Vec<String> {
    preview["exposure"]["facts"].as_array().expect("facts").iter().map(|fact| text(&fact["kind"])).collect()
}

fn first_credential(home: &Knack) -> String {
    text(&home.json(&["credential", "list"])[0]["id"])
}

pub fn unpacked(file: &str, name: &str) -> String {
    let (mut archive, mut text) =
        (zip::ZipArchive::new(fs::File::open(file).expect("saved")).expect("ZIP"), String::new());
    archive.by_name(name).and_then(|mut entry| Ok(entry.read_to_string(&mut text)?)).expect(name);
    text
}

#[test]
#[virtual_time]
fn the_switch_leaves_out_what_the_preview_marked() {
    let [nurse, school] = Knack::cast(["nurse", "school"]);
    school.award(&nurse, "first aid", 4);
    nurse.json(&["profile", "--claim", "nurse", "--town", "Delmenhorst", "--available", "2031-03-01"]);
    nurse.json(&[
        "profile",
        "--title",
        "Ward sister",
        "--keyword",
        "Orbis",
        "--certificate",
        "Sample Ward Course",
    ]);
    let open = nurse.json(&["preview"]);
    assert_eq!(kinds(&open), ["issuers", "credential_titles", "own_words", "area", "available"]);
    nurse.json(&["publish", "--present", "anyone"]);

    let said = nurse.run(&["profile", "--discreet", "yes"]).ok().stderr;
    assert!(
        said.contains("profile renew") && said.contains("IP address") && said.contains("knack publish"),
        "{said}"
    );
    let discreet = nurse.json(&["preview"]);
    assert!(kinds(&discreet).is_empty() && discreet["present"] == "ask", "{discreet:#}");
    let content = discreet["content"].to_string().to_lowercase();
    for fact in [&school.did().to_lowercase(), "awarded", "commitment", "ward", "orbis", "area", "available"]
    {
        assert!(
            open["content"].to_string().to_lowercase().contains(fact) && !content.contains(fact),
            "{fact}: {content}"
        );
    }
    assert!(
        content.contains("first aid") && content.contains("nurse") && content.contains("\"region\":\"de\""),
        "{content}"
    );
    assert!(!nurse.run(&["preview", "--verbose"]).ok().stdout.to_lowercase().contains("safe"));
    for flags in [&["--proofs"][..], &["--present", "anyone"]] {
        assert_eq!(refusal(&nurse, &[&["publish"], flags].concat()), "not_discreet");
    }
    nurse.json(&["profile", "--discreet", "no"]);
    assert_eq!(nurse.json(&["preview"])["content"], open["content"]);
}

#[tokio::test]
async fn the_preview_names_an_issuer_that_she_hides_from() {
    let [nurse, school] = Knack::cast(["nurse", "school"]);
    school.award(&nurse, "first aid", 4);
    nurse.json(&["inquiry", "rules", "--hide-from", "clinic.example"]);
    let (content, client) =
        (nurse.json(&["preview"])["content"].to_string(), Client::open(nurse.home()).expect("a home"));
    let (did, hidden) = (school.did(), Fact::HiddenIssuer { domain: "clinic.example".to_owned() });
    for (issuer, is_hidden) in
        [("hr.clinic.example%3A8443", true), ("clinic.example:staff", true), ("otherclinic.example", false)]
    {
        let content =
            serde_json::from_str(&content.replace(&did, &format!("did:web:{issuer}"))).expect("a content");
        let facts = client.privacy().exposure(Some(&content)).await.expect("read").facts;
        assert_eq!(facts.contains(&hidden), is_hidden, "{issuer}");
    }
    // Only the credential states this name.
    client.release().await;
    let employer = Knack::new("employer");
    employer.json(&["node", "config", "set", "issuer.name", "Sample Lakeside Care"]);
    employer.award(&nurse, "wound care", 4);
    let content = serde_json::from_value(nurse.json(&["preview"])["content"].clone()).expect("a content");
    nurse.json(&["inquiry", "rules", "--hide-from", "Sample Lakeside Care"]);
    let facts = client.privacy().exposure(Some(&content)).await.expect("read").facts;
    assert!(facts.contains(&Fact::HiddenIssuer { domain: "Sample Lakeside Care".to_owned() }), "{facts:?}");
}

#[test]
#[virtual_time]
fn profiles_are_bounded_backed_up_and_never_without_a_hub() {
    let [mut hub, mut ann, school, copy] = Knack::cast(["hub", "ann", "school", "copy"]);
    fs::write(hub.home().join("hub.toml"), "members = \"invited\"").expect("written");
    crate::hub::fixture::start_hub(&mut hub);
    let invitation = || format!("{}#{}", address(&hub), text(&hub.json(&["hub", "invite"])["code"]));
    school.award(&ann, "rust", 4);
    assert_eq!(refusal(&ann, &["profile", "new", "second"]), "profile_needs_hub");
    ann.json(&["hub", "use", &invitation()]);
    ann.json(&["inquiry", "rules", "--hide-from", "employer.example"]);
    ann.up(&[]);
    ann.json(&["publish"]);

    ann.json(&["profile", "new", "Übersetzen DE", "--credential", &first_credential(&ann)]);
    let second = |args: &[&'static str]| [&["--profile", "übersetzen de"], args].concat();
    until("its node runs", || (ann.json(&second(&["status"]))["running"] == true).then_some(()));
    assert_eq!(ann.json(&second(&["inquiry", "rules"]))["hidden_from"], json!(["employer.example"]));
    assert_eq!(
        ann.json(&second(&["preview"]))["exposure"]["facts"][0],
        json!({"kind": "shared_credential", "profile": "main"})
    );
    for args in [vec!["profile", "--claim", "java=3", "--claim", "haskell=3"], vec!["publish"]] {
        ann.json(&args);
        ann.json(&second(&args));
    }
    assert_eq!(ann.json(&second(&["preview"]))["exposure"]["facts"][1]["kind"], "shared_claims");
    assert!(ann.run(&second(&["withdraw"])).stderr.contains("your profile main is still published"));
    let did = ann.did();
    for (args, code) in [
        (vec!["profile", "new", "third"], "profile_needs_invitation"),
        (vec!["profile", "new", "../keys"], "profile_name"),
        (vec!["profile", "new", "ÜBERSETZEN-de"], "profile_exists"),
        (vec!["--profile", "third", "status"], "profile_not_found"),
        (second(&["node", "erase", "--yes"]), "usage"),
        (second(&["hub", "leave"]), "profile_needs_hub"),
        (
            [second(&["issue", "--skill", "rust", "--level", "3", "--to"]), vec![&did]].concat(),
            "main_profile_only",
        ),
    ] {
        assert_eq!(refusal(&ann, &args), code, "{args:?}");
    }
    for name in ["third", "fourth"] {
        ann.json(&["profile", "new", name, "--hub", &invitation()]);
    }
    assert_eq!(refusal(&ann, &["profile", "new", "fifth", "--hub", &invitation()]), "profiles_full");
    assert_eq!(ann.json(&["profile", "renew", "--hub", &invitation()])["name"], "main-2");
    assert_eq!(refusal(&ann, &["publish"]), "profile_replaced");
    assert_eq!(ann.json(&["--profile", "main-2", "preview"])["content"]["claims"][0]["level"], 4);

    let (backup, phrase) = (ann.file("home.age"), ann.file("phrase"));
    fs::write(&phrase, "insecure passphrase for tests").expect("written");
    ann.json(
        &second(&[])
            .into_iter()
            .chain(["node", "backup", &backup, "--passphrase-file", &phrase])
            .collect::<Vec<_>>(),
    );
    copy.json(&["node", "restore", &backup, "--passphrase-file", &phrase]);
    let listed = |home: &Knack| {
        let rows = home.json(&["profile", "list"]).as_array().expect("rows").clone();
        rows.iter()
            .map(|row| json!([row["name"], row["view"], row["credentials"], row["replaced_by"]]))
            .collect::<Vec<_>>()
    };
    assert_eq!((listed(&copy).len(), listed(&copy)), (5, listed(&ann)));
    assert_eq!(copy.json(&second(&["hub", "list"]))["hubs"].as_array().map(Vec::len), Some(1));

    // A damaged profile holds up no other, and is removed only by force.
    fs::write(copy.home().join("profiles/third/own.db"), [7; 4096]).expect("written");
    copy.json(&second(&["preview"]));
    assert_eq!(copy.run(&["profile", "remove", "third", "--yes", "--wait", "0s"]).code, Some(6));
    assert_eq!(copy.json(&["profile", "remove", "third", "--yes", "--force"])["erased"], true);
    assert_eq!(listed(&copy).len(), 4);
}

#[test]
fn a_restored_home_withdraws_a_later_profile_and_repeats_no_pseudonym() {
    let hub = hub("hub");
    let [mut ann, copy, of_words] = [member("ann", &hub), Knack::new("copy"), Knack::new("words")];
    let add = |home: &Knack| text(&home.json(&["profile", "new", "evenings"])["view"]);
    ann.json(&["publish"]);
    crate::pair::back_up(&ann, "backup");
    let lost = add(&ann);
    ann.json(&["--profile", "evenings", "profile", "--claim", "java=3"]);
    ann.json(&["--profile", "evenings", "publish"]);
    let reader = hub.reader();
    until("the later profile is found", || reader.finds("java").pop());
    fs::write(ann.file("words"), text(&ann.json(&["node", "backup", "--recovery-words"])["recovery_words"]))
        .expect("written");
    ann.kill();

    copy.json(&["node", "restore", &ann.file("backup"), "--passphrase-file", &ann.file("phrase")]);
    let rows = copy.json(&["profile", "list"]);
    assert_eq!((&rows[1]["view"], &rows[1]["recovered"]), (&json!(lost), &json!(true)), "{rows:#}");
    until("it is withdrawn", || reader.finds("java").is_empty().then_some(()));
    assert_eq!(reader.finds("rust").len(), 1);
    assert_ne!(add(&copy), lost);

    finish(
        of_words
            .command(&["node", "restore", "--recovery-words"])
            .stdin(fs::File::open(ann.file("words")).expect("words")),
    )
    .ok();
    of_words.json(&["hub", "use", &address(&hub)]);
    assert_ne!(add(&of_words), lost);
}

#[test]
fn erasing_survives_a_kill_at_every_step_and_exports_hold_what_it_erases() {
    let mut cast = cast();
    let (ann, employer, school) = (&mut cast.member, &cast.employer, Knack::new("school"));
    school.award(ann, "kubernetes", 4);
    ann.json(&["profile", "new", "second", "--credential", &first_credential(ann)]);
    ann.json(&["--profile", "second", "profile", "--claim", "haskell=3"]);
    until("its node runs", || {
        (ann.json(&["--profile", "second", "status"])["running"] == true).then_some(())
    });
    ann.json(&["--profile", "second", "publish"]);
    until("the second profile is found", || employer.finds("haskell").pop());
    employer.json(&["inquiry", "send", "1", "--role", "Operator", "--contact", "jobs@example.org"]);
    until("it arrives", || ann.json(&["--profile", "second", "inquiry", "inbox"]).get(0).cloned());
    let cv = ann.file("cv.txt");
    fs::write(&cv, "Sample CV").expect("written");
    let accept =
        ["inquiry", "accept", "1", "--name", "Ann <i>Sample</i>", "--cv", &cv, "--share", "kubernetes"];
    ann.json(&[&["--profile", "second"][..], &accept, &["--contact", "ann@example.org"]].concat());
    until("the CV arrives", || {
        (employer.run(&["inquiry", "cv", "1", "--out", &employer.file("cv")]).code == Some(0)).then_some(())
    });
    employer.json(&["shortlist", "add", "--inquiry", "1", "--note", "calm <script>"]);

    let (own, held) = (ann.file("own.zip"), employer.file("held.zip"));
    ann.json(&["node", "export", "--out", &own]);
    employer.json(&["inquiry", "export", &ann.did(), "--out", &held]);
    for (file, facts) in [
        (&own, ["Rust", "Haskell", "Operator", "jobs@example.org", "(profile second)"]),
        (&held, ["Haskell", "Operator", "calm &lt;script&gt;", "Ann &lt;i&gt;Sample", "ann@example.org"]),
    ] {
        let page = unpacked(file, "index.html");
        assert!(
            facts.iter().all(|fact| page.contains(fact))
                && !page.contains("<script")
                && !page.contains("<i>"),
            "{page}"
        );
        let data: Value = serde_json::from_str(&unpacked(file, "data.json")).expect("JSON");
        let files: Vec<String> =
            data["files"].as_array().expect("files").iter().map(|name| unpacked(file, &text(name))).collect();
        assert!(files.iter().any(|one| one.contains(&school.did())), "{data:#}");
        let root = fs::read_to_string(ann.home().join("keys/root")).expect("a key");
        assert!(!files.concat().contains(&root) && !data.to_string().contains(&root));
    }
    assert_eq!(unpacked(&held, "cv/inquiry-1-cv.txt"), "Sample CV");
    assert_eq!(refusal(employer, &["inquiry", "export", &school.did()]), "candidate_unknown");

    ann.stop();
    assert_eq!(ann.run(&["node", "erase"]).code, Some(2), "it asks first");
    let (killer, marker) = (preload(ann, KILLER), ann.home().join("keys.erased"));
    let (mut at, mut kills) = (1, [0, 0]);
    while holds_anything(ann.home()) {
        let was_marked = marker.exists();
        let mut command = ann.command(&["node", "erase", "--yes", "--wait", "60s"]);
        let outcome = finish(command.env("LD_PRELOAD", &killer).env("KILL_AT", at.to_string()));
        assert!([None, Some(0)].contains(&outcome.code), "{outcome:?}");
        kills[usize::from(was_marked)] += usize::from(outcome.code.is_none());
        // Until the point of no return the home opens whole, and afterwards not at all.
        let listed = ann.run(&["profile", "list"]);
        let is_gone = marker.exists() || !holds_anything(ann.home());
        assert_eq!(
            (listed.code == Some(0), listed.stdout.contains("second")),
            (!is_gone, !is_gone),
            "{listed:?}"
        );
        at = if was_marked == is_gone { at + 1 + at / 4 } else { 1 };
    }
    assert!(kills[0] >= 5 && kills[1] >= 3, "{kills:?}");
    let shown = employer.json(&["inquiry", "show", "1"]);
    assert!(shown["presented"].is_null() && shown["letters"] == json!([]), "{shown:#}");
    assert_eq!(employer.json(&["shortlist", "list"]), json!([]));
    until("nobody is found", || employer.finds("rust OR haskell").is_empty().then_some(()));
    assert_eq!(cast.hub.json(&["hub", "status"])["mailboxes"], 0);
}

fn holds_anything(folder: &Path) -> bool {
    fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some())
}

#[test]
#[virtual_time]
fn erasing_stops_for_the_unconfirmed_and_for_dependants_and_spares_other_files() {
    let mut cast = cast();
    cast.hub.stop();
    let stopped = finish(cast.member.command(&["node", "erase", "--yes", "--wait", "0s"]).arg("--json"));
    assert_eq!(
        (stopped.code, &stopped.json()["unconfirmed"][0]["step"]),
        (Some(6), &json!("withdrawal")),
        "{stopped:?}"
    );
    assert!(cast.member.status()["published_until"].is_null());

    let school = Knack::new("school");
    school.issue(&cast.member, "rust", 3);
    for home in [&cast.hub, &school] {
        assert_eq!(refusal(home, &["node", "erase", "--yes"]), "home_has_dependants");
    }
    let own = school.home().join("holiday.jpg");
    fs::write(&own, "not Knack's").expect("written");
    assert_eq!(school.json(&["node", "erase", "--yes", "--force"])["left"], json!([own]));
    assert_eq!(fs::read_dir(school.home()).expect("kept").count(), 1);

    // Nobody took the withdrawal of a node without a hub.
    let (mut alone, mut other) = (Knack::new("alone"), Knack::new("other"));
    other.up(&[]);
    alone.up(other.listen());
    alone.json(&["profile", "--claim", "rust=3"]);
    alone.json(&["publish"]);
    other.knows(1);
    other.stop();
    let stopped = finish(alone.command(&["node", "erase", "--yes", "--wait", "0s"]).arg("--json"));
    assert_eq!(stopped.json()["unconfirmed"][0]["step"], "network", "{stopped:?}");
    other.up(alone.listen());
    until("they are connected", || (alone.status()["peers"] != 0).then_some(()));
    assert_eq!(alone.json(&["node", "erase", "--yes"])["erased"], true);
    other.knows(0);
    alone.stop();
    assert!(!alone.home().exists());
}

#[test]
fn a_new_home_in_the_folder_finishes_an_interrupted_erasure() {
    let home = Knack::new("home");
    home.json(&["profile", "--claim", "rust=3"]);
    let did = home.did();
    fs::rename(home.home().join("keys"), home.home().join("keys.erased")).expect("renamed");
    assert!(home.run(&["status"]).stderr.contains("knack node erase"));
    home.json(&["init"]);
    assert!(home.did() != did && home.json(&["profile"])["claims"] == json!([]));
    assert!(!home.home().join("keys.erased").exists());
}
