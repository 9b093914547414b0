//! An employer gets the same verdict on a credential from a search, an inquiry and the shortlist.

use std::fs;

use knackmesh_protocol::credential::Format;
use serde_json::{Value, json};

use crate::harness::{
    Knack,
    site::{Site, now},
    text, until,
    visitor::Visitor,
};

/// Inquiry 1 to the best result of the last query, accepted.
fn accepted(employer: &Knack, holder: &Knack) {
    employer.json(&["inquiry", "send", "1", "--role", "Developer", "--contact", "jobs@example.org"]);
    until("the inquiry arrives", || holder.json(&["inquiry", "inbox"]).get(0).map(drop));
    holder.json(&["inquiry", "accept", "1"]);
    until("the acceptance arrives", || {
        (employer.json(&["inquiry", "show", "1"])["state"] == "accepted").then_some(())
    });
}

#[test]
#[virtual_time]
fn an_old_status_has_its_date_and_can_be_shortlisted_and_rechecked() {
    let (site, exported) = (Site::keyed(), now().minus_ms(3 * 86_400_000));
    site.publish_status(false, exported);
    let [mut holder, mut employer] = Knack::cast(["holder", "employer"]);
    site.trusted_by(&holder);
    site.trusted_by(&employer);
    employer.up(&[]);
    holder.up(employer.listen());
    fs::write(holder.file("award.json"), site.award(&holder.did(), Format::Jcs).text()).expect("written");
    holder.json(&["import", &holder.file("award.json"), "--fetch"]);
    holder.json(&["publish"]);
    employer.knows(1);
    let requests = site.asked().len();
    employer.query("rust");
    accepted(&employer, &holder);

    let as_of = format!("not revoked as of {}", &exported.to_string()[..10]);
    assert!(employer.run(&["inquiry", "show", "1"]).ok().stdout.contains(&as_of));
    let listed = employer.run(&["shortlist", "add", "--inquiry", "1"]).ok().stdout;
    assert!(listed.contains(&as_of), "{listed}");
    let browser = Visitor::of(&employer);
    assert!(browser.get("/inbox/1").contains("Not revoked as of"));
    assert_eq!(site.asked().len(), requests, "the issuer is not asked unless the employer says so");

    assert_eq!(employer.json(&["inquiry", "show", "1", "--fetch"])["presented"]["verified"], true);
    assert_eq!(employer.json(&["shortlist", "list"])[0]["checks"][0]["verified"], true);

    site.publish_status(true, now());
    assert!(browser.post("/recheck", "inquiry=1").starts_with("HTTP/1.1 303"));
    assert_eq!(employer.json(&["inquiry", "show", "1"])["presented"]["checks"][0]["unrevoked"], "FAIL");
    let entry = &employer.json(&["shortlist", "list"])[0];
    assert_eq!((&entry["skills"], &entry["checks"][0]["verified"]), (&json!([]), &json!(false)));
}

#[test]
#[virtual_time]
fn a_stored_witness_policy_flags_a_backdated_diploma_everywhere() {
    let [mut school, mut employer, mut late, mut timely] =
        Knack::cast(["school", "employer", "late", "timely"]);
    employer.up(&[]);
    let witness = text(&employer.json(&["issuer", "log", "cosign"])["cosigner"]);
    let place = format!("{witness}@{}", employer.listen()[0]);
    let log = school.json(&["issuer", "log", "start", "school.example/log/1", "--cosigner", &place]);
    employer.json(&["issuer", "log", "cosign", &text(&log["log"])]);
    employer.json(&["trust", "add", &school.did()]);
    school.up(&[]);
    let [table, template, out] = ["people.csv", "course.toml", "out"].map(|name| school.file(name));
    fs::write(&table, format!("did\n{}\n", late.did())).expect("written");
    let course = "achievement = \"Diploma\"\nskills = [\"rust\"]\nlevel = 4\nawarded = \"2019-06-30\"\n";
    fs::write(&template, course).expect("written");
    school.json(&["issue", "batch", &table, "--template", &template, "--out", &out]);
    let honest = school.issue(&timely, "kubernetes", 4);
    school.json(&["issuer", "log", "publish", "--out", &school.file("www")]);
    let mut files = fs::read_dir(&out)
        .expect("a folder")
        .map(|entry| entry.expect("a file").path().display().to_string());
    let diploma =
        files.find_map(|file| file.strip_suffix(".tlog-proof").map(str::to_owned)).expect("a proof");
    for (holder, file) in [(&mut late, &diploma), (&mut timely, &honest)] {
        holder.json(&["import", file]);
        holder.up(employer.listen());
        holder.json(&["publish", "--present", "anyone"]);
    }
    employer.knows(2);
    let found = |query: &str| -> Value {
        until("a presentation", || {
            Some(employer.query(query)["results"][0].clone()).filter(|row| row["checks"][0].is_object())
        })
    };
    let before = found("rust");
    assert_eq!(employer.json(&["shortlist", "add", "1"])[0]["recognised"], true);

    let policy = employer.file("policy.txt");
    fs::write(&policy, format!("witness w {witness}\nquorum w\n")).expect("written");
    employer.json(&["trust", "witnesses", &policy]);
    assert_eq!(employer.json(&["verify", &diploma, "--offline"])["log"]["late"], true);
    assert_eq!(employer.json(&["shortlist", "list"])[0]["recognised"], false);
    assert_eq!(found("kubernetes")["recognised"], true);
    let after = found("rust");
    assert!(after["score"].as_i64() < before["score"].as_i64());
    accepted(&employer, &late);
    for verdict in [
        &after,
        &employer.json(&["inquiry", "show", "1"])["presented"],
        &employer.json(&["shortlist", "list"])[0],
    ] {
        assert_eq!(
            (&verdict["recognised"], &verdict["checks"][0]["log"]["late"]),
            (&json!(false), &json!(true)),
            "{verdict:#}"
        );
    }
    for command in [&["query", "rust"][..], &["inquiry", "show", "1"], &["shortlist", "list"]] {
        let said = employer.run(command).ok().stdout;
        assert!(said.contains("states 2019-06-30") && !said.contains("verified and recognised"), "{said}");
    }

    let stranger = text(&late.json(&["issuer", "log", "cosign"])["cosigner"]);
    fs::write(&policy, format!("witness w {stranger}\nquorum w\n")).expect("written");
    employer.json(&["trust", "witnesses", &policy, "--logged", "all"]);
    assert_eq!(found("kubernetes")["verified"], false);
    assert_eq!(employer.json(&["inquiry", "show", "1"])["presented"]["verified"], false);
    employer.json(&["trust", "witnesses", "--clear"]);
    assert_eq!(found("kubernetes")["recognised"], true);
}

#[test]
fn a_required_organisation_is_checked_for_every_issuer() {
    let (site, holder) = (Site::new(), Knack::new("holder"));
    site.trusted_by(&holder);
    for skill in ["rust", "kubernetes", "nomad", "python", "docker"] {
        Knack::new("school").award(&holder, skill, 3);
    }
    let present = ["credential", "present", "--challenge", "1", "--domain", "shop.example"];
    let file = holder.file("shown.json");
    fs::write(&file, holder.run(&present).ok().stdout).expect("written");
    let outcome = holder.run(&["verify", &file, "--organisation", site.did().as_str(), "--json"]);
    assert_eq!((outcome.code, outcome.json()["organisations"].as_array().map(Vec::len)), (Some(3), Some(5)));
}

#[test]
fn publishing_names_a_credential_whose_status_was_never_fetched() {
    let (site, holder) = (Site::keyed(), Knack::new("holder"));
    fs::write(holder.file("award.json"), site.award(&holder.did(), Format::Jcs).text()).expect("written");
    holder.json(&["import", &holder.file("award.json")]);
    holder.json(&["profile", "--claim", "first aid=3"]);
    let report = holder.json(&["publish"]);
    assert!(text(&report["left_out"][0]).contains("knack credential list --fetch"), "{report}");
}
