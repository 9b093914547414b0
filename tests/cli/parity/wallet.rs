//! Importing and verifying through the command line, the web UI and the library.

use std::fs;

use knackmesh::{
    Client,
    api::Code,
    client::{
        trust::{self, Verify},
        wallet::{File, Import},
    },
};
use serde_json::{Value, json};

use crate::{
    badges::{ADA, badge, hashed},
    harness::{Knack, text, visitor::Visitor},
    importing::write,
};

/// Two files in the field `files`, as [`Visitor::upload`] takes its one.
fn with_proof(credential: &str, proof: &str) -> String {
    let head = "--part\r\nContent-Disposition: form-data; name=\"files\"; filename=\"upload.tlog-proof\"";
    format!("{credential}\r\n{head}\r\n\r\n{proof}")
}

fn presented_proofs(holder: &Knack) -> Value {
    holder.json(&["credential", "present", "--challenge", "1", "--domain", "a.example"])[0]["log_proofs"]
        .clone()
}

#[test]
fn a_credential_keeps_its_inclusion_proof() {
    let [school, by_command, mut by_page] = Knack::cast(["school", "command", "page"]);
    school.json(&["issuer", "log", "start", "school.example/log/1"]);
    let files = [&by_command, &by_page].map(|holder| school.issue(holder, "rust", 4));
    school.json(&["issuer", "log", "publish", "--out", &school.file("www")]);
    let proofs =
        files.each_ref().map(|file| fs::read_to_string(format!("{file}.tlog-proof")).expect("a proof"));

    by_command.json(&["import", &files[0]]);
    assert_eq!(presented_proofs(&by_command), json!([proofs[0]]));

    by_page.up(&[]);
    let (browser, credential) = (Visitor::of(&by_page), fs::read_to_string(&files[1]).expect("issued"));
    let page = browser.upload("/profile/upload", &[], ("files", &with_proof(&credential, "damaged")));
    assert!(
        page.contains("Ask the issuer for the log proof again") && !page.contains("knack issuer log"),
        "{page}"
    );
    assert_eq!(by_page.json(&["credential", "list"]), json!([]));
    browser.upload("/profile/upload", &[], ("files", &with_proof(&credential, &proofs[1])));
    assert_eq!(presented_proofs(&by_page), json!([proofs[1]]));
}

#[test]
fn a_badge_that_is_bound_to_an_address_is_imported_with_it() {
    let [by_command, mut by_page] = Knack::cast(["command", "page"]);
    let achievement = json!({
        "id": "urn:uuid:1", "type": ["Achievement"], "name": "Containers",
        "description": "Ran services", "criteria": {"narrative": "An exam"},
    });
    let badge = badge(hashed(achievement));
    by_command.json(&["import", &write(&by_command, "badge.json", badge.text()), "--email", ADA]);

    by_page.up(&[]);
    let browser = Visitor::of(&by_page);
    let add = |email| browser.upload("/profile/upload", &[("email", email)], ("files", badge.text()));
    for (email, advice) in
        [("", "Enter the e-mail address"), ("bob@example.org", "Enter another e-mail address")]
    {
        let page = add(email);
        assert!(
            page.contains(advice) && page.contains("name=\"email\"") && !page.contains("--email"),
            "{page}"
        );
    }
    assert_eq!(by_page.json(&["credential", "list"]), json!([]));
    // The file waits for the address, so it need not be chosen again.
    assert!(!browser.post("/profile/upload", &format!("retry=yes&email={ADA}")).contains(ADA));
    assert_eq!(by_page.json(&["credential", "list"]), by_command.json(&["credential", "list"]));
}

#[test]
fn a_cv_gives_the_same_town_and_languages_in_english_and_german() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let browser = Visitor::of(&home);
    for (name, hours) in [("cv-nurse.txt", json!("part-time")), ("cv-nurse-de.txt", json!(null))] {
        let path = format!("{}/tests/page/cases/{name}", env!("CARGO_MANIFEST_DIR"));
        let found = &home.json(&["import", &path])[0]["claims"];
        assert!(text(&found["town"]).starts_with("Delmenhorst"), "{found:#}");
        assert_eq!((&found["hours"], &found["languages"]), (&hours, &json!(["de", "en"])));
        assert_eq!(found["skills"][0]["label"], "nurse responsible for general care");
        browser.upload("/start/cv", &[], ("files", &fs::read_to_string(path).expect("a sample")));
        let page = browser.get("/start/check");
        assert!(
            ["Delmenhorst", "German, English", "wound care"].iter().all(|word| page.contains(word)),
            "{page}"
        );
    }
    assert_eq!(home.json(&["profile"])["claims"], json!([]));
}

#[test]
fn a_form_claims_single_skills_by_their_names() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let browser = Visitor::of(&home);
    for form in ["skill=nurse&level=4", "skill=Wundversorgung&level=2"] {
        let response = browser.post("/badges/claim", form);
        assert!(response.starts_with("HTTP/1.1 303"), "{response}");
    }
    let profile = home.json(&["profile"]);
    let claims = [0, 1]
        .map(|at| format!("{} {}", text(&profile["claims"][at]["label"]), profile["claims"][at]["level"]));
    assert_eq!(claims, ["nurse responsible for general care 4", "carry out wound care 2"]);
}

#[tokio::test]
async fn the_library_imports_exports_and_verifies_as_the_commands_do() {
    let [school, holder] = Knack::cast(["school", "holder"]);
    let path = school.issue(&holder, "rust", 4);
    let (file, client) = (File::read(&path).expect("issued"), Client::open(holder.home()).expect("a home"));
    let wallet = client.wallet();
    let report = wallet.import(vec![file.clone()], Import::default()).await.expect("imported");
    let rows = wallet.credentials().await.expect("listed");
    let exported = wallet.export(&rows[0].checks.id[..6]).await.expect("stored");
    assert_eq!(wallet.export("none").await.expect_err("not stored").code, Code::CREDENTIAL_NOT_IN_WALLET);
    let exported = File::new("exported", exported);
    let verified = client.trust().verify(vec![exported], Verify::default()).await.expect("checked");
    client.release().await;
    assert_eq!(json!(report.rows), holder.json(&["import", &path]));
    assert_eq!(json!(rows), holder.json(&["credential", "list"]));
    assert!(verified.is_verified());
    assert_eq!(text(&json!(verified)["documents"][0]["id"]), text(&holder.json(&["verify", &path])["id"]));

    let alone = trust::verify(vec![file.clone()], Verify::default()).await.expect("checked");
    let mixed = trust::verify(vec![file, File::new("empty", "")], Verify::default()).await.expect("checked");
    assert_eq!((alone.is_verified(), mixed.is_verified(), mixed.documents.len()), (true, false, 2));
    assert!(trust::verify(Vec::new(), Verify::default()).await.is_err());
}

#[test]
fn an_exported_credential_verifies_for_somebody_else() {
    let [school, holder, employer] = Knack::cast(["school", "holder", "employer"]);
    school.award(&holder, "first aid", 3);
    let id = holder.json(&["credential", "list"])[0]["id"].as_str().expect("an id").to_owned();
    let file = employer.file("badge.json");
    holder.json(&["credential", "export", &id[..8], "--out", &file]);
    let report = employer.json(&["verify", &file, "--offline"]);
    assert_eq!(report["id"], id, "{report:#}");
}

#[test]
fn each_credential_is_exported_as_it_was_imported_with_or_without_a_node() {
    let [school, mut holder] = Knack::cast(["school", "holder"]);
    let stored = ["rust", "first aid"].map(|skill| {
        let file = school.issue(&holder, skill, 3);
        holder.json(&["import", &file]);
        (text(&holder.json(&["verify", &file])["id"]), fs::read_to_string(file).expect("issued"))
    });
    let check = |holder: &Knack| {
        for (id, issued) in &stored {
            assert_eq!(text(&holder.json(&["credential", "export", &id[..8]])["text"]).trim(), issued.trim());
        }
    };
    check(&holder);
    holder.up(&[]);
    check(&holder);
}
