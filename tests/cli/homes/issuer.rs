//! An issuer whose home was restored, copied or doubled: what was revoked stays revoked, and what is another's stays.

use std::{fs, path::Path, process::Command};

use knackmesh_protocol::{
    credential::{Check, Credential, Known, TrustList, Verifier},
    did::Document,
    time::Timestamp,
};
use serde_json::Value;

use crate::harness::{Knack, finish, text};

const ADA: &str = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK";

/// A home that publishes its status lists at a URL that others use as well.
fn school(name: &str) -> Knack {
    let school = Knack::new(name);
    let config = "[issuer]\nstatus_url = \"https://school.example/status\"\n";
    fs::write(school.home().join("config.toml"), config).expect("written");
    school
}

/// Issues a credential with a status; its file.
fn issue(school: &Knack, name: &str) -> String {
    let file = school.file(name);
    school.json(&["issue", "--to", ADA, "--skill", "rust", "--level", "3", "--status", "--out", &file]);
    file
}

/// The names of the lists that say whether a credential is revoked, and whether it is suspended.
fn lists_of(file: &str) -> [String; 2] {
    let credential: Value = serde_json::from_str(&fs::read_to_string(file).expect("a file")).expect("JSON");
    [0, 1].map(|n| {
        let url = text(&credential["credentialStatus"][n]["statusListCredential"]);
        url.rsplit('/').next().expect("a name").to_owned()
    })
}

/// What `verify` says of a credential by the lists in a folder.
fn unrevoked(home: &Knack, file: &str, folder: &str) -> String {
    let mut command = home.command(&["verify", file, "--json", "--offline"]);
    for list in lists_of(file) {
        command.arg("--status-list").arg(Path::new(folder).join(list));
    }
    text(&finish(&mut command).json()["unrevoked"])
}

fn export(school: &Knack, out: &str) -> Value {
    school.json(&["issuer", "status-list", "export", "--out", out])
}

fn copy(from: &Path, to: &Path) {
    let _ = fs::remove_dir_all(to);
    assert!(Command::new("cp").arg("-a").args([from, to]).status().expect("cp runs").success());
}

#[test]
fn two_homes_at_one_url_keep_their_lists_apart() {
    let [one, two] = ["one", "two"].map(school);
    let out = one.file("status");
    let (first, second) = (issue(&one, "a.json"), issue(&two, "b.json"));
    one.json(&["issuer", "revoke", &first]);
    export(&one, &out);
    export(&two, &out);
    assert_eq!(
        unrevoked(&two, &first, &out),
        "FAIL",
        "the second home did not replace the list of the first"
    );
    // A list is not replaced by that of another key, whatever its name.
    let lists = export(&one, &out);
    let (own, others) = (text(&lists[0]["file"]), format!("{out}/{}", lists_of(&second)[0]));
    fs::copy(&others, &own).expect("copied");
    let refused = one.run(&["issuer", "status-list", "export", "--out", &out]);
    assert_eq!(refused.code, Some(5), "{refused:?}");
    assert!(refused.stderr.contains("not this home's"), "{refused:?}");
    assert_eq!(fs::read(&own).expect("a list"), fs::read(&others).expect("a list"));
}

#[test]
fn an_issuer_restored_from_a_backup_reads_what_it_published_before_it_exports() {
    let school = school("school");
    let out = school.file("status");
    let [kept, revoked] = ["a.json", "b.json"].map(|name| issue(&school, name));
    export(&school, &out);
    let stale = school.file("stale");
    export(&school, &stale);
    let file = school.file("knack.age");
    finish(
        school.command(&["node", "backup", &file]).env("KNACK_PASSPHRASE", "insecure passphrase for tests"),
    )
    .ok();
    school.json(&["issuer", "revoke", &revoked]);
    export(&school, &out);

    let new = Knack::new("new");
    finish(new.command(&["node", "restore", &file]).env("KNACK_PASSPHRASE", "insecure passphrase for tests"))
        .ok();
    let later = issue(&new, "c.json");
    assert_ne!(
        lists_of(&later),
        lists_of(&kept),
        "places may have been given that the backup does not know of"
    );
    let elsewhere = new.file("elsewhere");
    let refused = new.run(&["issuer", "status-list", "export", "--out", &elsewhere]);
    assert_eq!(refused.code, Some(5), "{refused:?}");
    assert!(refused.stderr.contains("--from"), "{refused:?}");
    let parent =
        new.run(&["issuer", "status-list", "export", "--out", &elsewhere, "--from", &school.file("")]);
    assert!(parent.code == Some(5) && parent.stderr.contains(&lists_of(&kept)[0]), "{parent:?}");
    assert!(!Path::new(&elsewhere).exists());
    assert_eq!(new.run(&["issuer", "reissue", &revoked, "--to", &new.did(), "--offline"]).code, Some(5));
    // Old copies in the output folder do not hide the published ones.
    copy(Path::new(&stale), Path::new(&elsewhere));
    new.json(&["issuer", "status-list", "export", "--out", &elsewhere, "--from", &out]);
    let found = [&kept, &revoked, &later].map(|file| unrevoked(&new, file, &elsewhere));
    assert_eq!(found, ["PASS", "FAIL", "PASS"]);
    // From then on the lists are this home's.
    new.json(&["issuer", "revoke", &kept]);
    export(&new, &elsewhere);
    assert_eq!(unrevoked(&new, &kept, &elsewhere), "FAIL");
}

#[test]
fn a_home_that_was_put_back_as_a_copied_folder_takes_over_what_is_published() {
    let school = school("school");
    let out = school.file("status");
    let revoked = issue(&school, "a.json");
    let before = school.home().with_file_name("copy");
    copy(school.home(), &before);
    school.json(&["issuer", "revoke", &revoked]);
    export(&school, &out);
    copy(&before, school.home());
    export(&school, &out);
    assert_eq!(unrevoked(&school, &revoked, &out), "FAIL");
    assert_eq!(school.json(&["issuer", "list"])[0]["standing"], "revoked");
    assert_ne!(lists_of(&issue(&school, "b.json")), lists_of(&revoked), "it goes on in a new list");
}

#[test]
fn a_second_home_adds_its_keys_to_the_document_of_their_did() {
    let homes = Knack::cast(["one", "two"]);
    let out = homes[0].file("www");
    for home in &homes {
        fs::write(home.home().join("config.toml"), "[issuer]\ndid = \"did:web:school.example\"\n")
            .expect("written");
    }
    let web = |home: &Knack| home.run(&["issuer", "did", "web", "school.example", "--out", &out]).ok();
    web(&homes[0]);
    let said = web(&homes[1]).stderr;
    assert!(said.contains("it keeps 2 keys of other homes"), "{said}");
    web(&homes[0]);
    let document = format!("{out}/.well-known/did.json");
    let read = || {
        let did = "did:web:school.example".parse().expect("a DID");
        Document::read(&fs::read_to_string(&document).expect("a file"), &did).expect("a document")
    };
    assert_eq!(read().methods().count(), 4);
    let mut known = Known::default();
    known.documents.insert(read(), Timestamp::EPOCH).expect("room");
    for home in &homes {
        let badge = home.file("badge.json");
        home.json(&["issue", "--to", ADA, "--skill", "rust", "--level", "3", "--out", &badge]);
        let badge = Credential::parse(&fs::read_to_string(badge).expect("a file")).expect("a credential");
        let checks = badge.verify(&Verifier::new(Timestamp::EPOCH, &TrustList::default()).knowing(&known));
        assert_eq!(checks.untampered, Check::Pass, "{checks:?}");
    }
    homes[0].run(&["issuer", "did", "web", "school.example", "--out", &out, "--replace"]).ok();
    assert_eq!(read().methods().count(), 2);
}

#[test]
fn a_list_that_was_exported_must_be_found_unless_that_is_waived() {
    let school = school("school");
    issue(&school, "a.json");
    let export = |out: &str, more: &[&str]| {
        school.run(
            &[
                &["issuer", "status-list", "export", "--out", &school.file(out), "--from", &school.file("")],
                more,
            ]
            .concat(),
        )
    };
    export("first", &[]).ok();
    assert_eq!(export("second", &[]).code, Some(5));
    assert!(export("second", &["--allow-missing"]).ok().stderr.contains("was not found"));
}

#[test]
fn a_published_list_does_not_lift_a_later_suspension() {
    let school = school("school");
    let (badge, out) = (issue(&school, "a.json"), school.file("status"));
    export(&school, &out);
    school.json(&["issuer", "suspend", &badge]);
    let new = super::backup::restored(&super::backup::backup(&school));
    export(&new, &out);
    assert_eq!(new.json(&["issuer", "list"])[0]["standing"], "suspended");
}
