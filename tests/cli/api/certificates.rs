//! A school issues, a holder imports and an employer verifies, all over HTTP.

use std::io::{Cursor, Write};

use serde_json::{Value, json};

use super::script::{Script, Story, upload};
use crate::harness::{Knack, site::Site, text};

const TEMPLATE: &str =
    "batch = \"1\"\nachievement = \"{course}\"\nskills = [\"rust\"]\nlevel = \"{level}\"\nstatus = true\n";

fn zip(files: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in files {
        zip.start_file(*name, zip::write::SimpleFileOptions::default()).expect("begun");
        zip.write_all(text.as_bytes()).expect("written");
    }
    zip.finish().expect("finished").into_inner()
}

/// Puts the school's status lists on its website, and returns them as files.
fn publish_lists(school: &mut Script, site: &Site) -> Vec<Value> {
    let lists = school.post("status-lists/export", json!({}));
    let publish = |list: &Value| {
        site.put(&format!("/status/{}", text(&list["name"])), &text(&list["text"]));
        json!({ "name": list["name"], "text": list["text"] })
    };
    lists.as_array().expect("lists").iter().map(publish).collect()
}

#[test]
fn a_certificate_is_issued_imported_verified_and_revoked() {
    let site = Site::new();
    let mut homes = Knack::cast(["school", "ada", "clinic"]);
    homes.iter().for_each(|home| site.trusted_by(home));
    homes[0].json(&["node", "config", "set", "issuer.status_url", &site.server.url("/status")]);
    homes.iter_mut().for_each(|home| home.up(&[]));
    let [mut school, mut ada, mut clinic] = homes.each_ref().map(Script::of);
    let (issuer, holder) = (school.get("status")["did"].clone(), text(&ada.get("status")["did"]));

    let order = json!({ "to": holder, "skills": ["first aid"], "level": 3, "status": true, "expires": "2y" });
    let badge = school.post("issue", order);
    let (file, id) = (upload("badge.json", text(&badge["credential"])), json!({ "id": badge["id"] }));
    let lists = publish_lists(&mut school, &site);

    let stored = &ada.post("import", json!({ "files": [file] }))[0]["imported"]["credential"];
    assert_eq!((&stored["skills"][0]["label"], &stored["verified"]), (&json!("first aid"), &json!(false)));
    assert_eq!(clinic.post("verify", json!({ "file": file }))["passed"], false);
    assert_eq!(clinic.post("verify", json!({ "file": file, "status_lists": lists }))["passed"], true);
    assert_eq!(site.asked(), [""; 0], "nothing is fetched unless the request says so");
    let stored = &ada.post("import", json!({ "files": [file], "fetch": true }))[0]["imported"]["credential"];
    assert_eq!(stored["verified"], true, "{stored:#}");
    let stolen = clinic.post("import", json!({ "files": [file] }));
    assert_eq!((&stolen[0]["refused"]["file"], clinic.get("credentials")), (&json!("badge.json"), json!([])));

    let verify = |clinic: &mut Script| clinic.post("verify", json!({ "file": file, "fetch": true }));
    let report = verify(&mut clinic);
    assert_eq!((&report["passed"], &report["recognised"]), (&json!(true), &json!(false)), "{report:#}");
    let entries =
        clinic.post("trust", json!({ "issuer": issuer, "name": "School", "skills": ["first aid"] }));
    assert_eq!(entries, homes[2].json(&["trust", "list"]));
    assert_eq!(verify(&mut clinic)["recognised"], true);
    clinic.post("trust", json!({ "issuer": issuer, "distrust": true }));
    assert_eq!(verify(&mut clinic)["trusted_issuer"], "FAIL");
    assert_eq!(clinic.post("trust/remove", json!({ "issuer": issuer })), json!([]));

    let shown = homes[1]
        .run(&["credential", "present", "--challenge", "abc", "--domain", "clinic.example"])
        .ok()
        .stdout;
    for (challenge, passed) in [("abc", true), ("abd", false)] {
        let body = json!({ "file": { "text": shown }, "challenge": challenge, "domain": "clinic.example" });
        assert_eq!(clinic.post("verify", body)["passed"], passed, "{challenge}");
    }

    for (change, standing, passed) in
        [("suspend", "suspended", false), ("reinstate", "good", true), ("revoke", "revoked", false)]
    {
        assert_eq!(school.call("post", &format!("issued/{change}"), &id)["standing"], standing);
        publish_lists(&mut school, &site);
        assert_eq!(ada.post("credentials/refresh", json!({}))[0]["verified"], passed, "{change}");
    }
    let held = ada.get("credentials")[0]["id"].clone();
    assert_eq!(ada.post("credentials/remove", json!({ "ids": [held] }))[0]["id"], held);
    assert_eq!(ada.get("credentials"), json!([]));

    let batch = |level: &str, dry_run: bool| {
        let table = format!("did;course;level\r\n{holder};Größe;4\r\n{};Größe;{level}\r\n", text(&issuer));
        let table = encoding_rs::WINDOWS_1252.encode(&table).0.into_owned();
        json!({ "table": upload("class.csv", table), "template": { "text": TEMPLATE }, "dry_run": dry_run })
    };
    let (status, refusal) = school.refused("post", "issue/batch", &batch("9", false));
    assert_eq!((status, &refusal["faults"][0]["line"]), (422, &json!(3)), "{refusal}");
    let mut unread = batch("2", true);
    unread["table"] = json!({ "text": format!("did;course;level;Tulos\n{holder};Größe;4;hyvä\n") });
    let (_, refusal) = school.refused("post", "issue/batch", &unread);
    assert_eq!(refusal["reading"]["questions"][0]["columns"], json!(["Tulos"]), "{refusal}");
    unread["table"]["answers"] = json!({ "everybody": true });
    assert_eq!(school.post("issue/batch", unread)["would_issue"], 1);
    let preview = school.post("issue/batch", batch("2", true));
    assert_eq!((&preview["would_issue"], &preview["files"]), (&json!(2), &json!([])));
    assert_eq!(school.get("issued")["rows"].as_array().map(Vec::len), Some(1));
    let (first, again) =
        (school.post("issue/batch", batch("2", false)), school.post("issue/batch", batch("2", false)));
    assert_eq!([&first["issued"], &again["issued"], &again["issued_before"]], [2, 0, 2]);
    assert_eq!(
        (&first["files"], &first["files"][0]["name"]),
        (&again["files"], &first["credentials"][0]["file"])
    );

    let token = school.post("issue", json!({ "to": holder, "achievement": "Induction", "format": "sd-jwt" }));
    let (course, token) = (text(&first["files"][0]["text"]), text(&token["credential"]));
    let bundle = upload("all.zip", zip(&[("a.json", &course), ("b.sd-jwt", &token), ("run.exe", "\0\u{1}")]));
    let rows = ada.post("import", json!({ "files": [bundle], "fetch": true }));
    assert_eq!(
        [0, 1].map(|n| text(&rows[n]["imported"]["credential"]["credential"])),
        ["Größe", "Induction"]
    );
    assert!(ada.notes.iter().any(|note| note.contains("run.exe")), "{:?}", ada.notes);
    let report = clinic.post("verify", json!({ "file": bundle, "fetch": true }));
    assert_eq!((&report["kind"], &report["documents"][0]["passed"]), (&json!("bundle"), &json!(true)));
    Story::Certificates.assert_covered(&[&school, &ada, &clinic]);
}

#[test]
fn bad_requests_are_refused_and_no_name_is_opened_as_a_path() {
    let [mut home] = Knack::cast(["home"]);
    let (did, badge) = (home.did(), home.issue(&home, "rust", 3));
    std::fs::write(home.file("job.txt"), "Developer\n\nRequirements:\n- rust\n").expect("written");
    home.json(&["import", &badge]);
    home.up(&[]);
    let mut script = Script::of(&home);
    let mistyped = &did[..did.len() - 1];
    for (path, body, expected, cause) in [
        ("import", json!({ "files": [] }), 400, "`files`"),
        ("import", json!({ "files": [{ "name": badge }] }), 400, "either `text` or `bytes`"),
        ("import", json!({ "files": [{ "text": "a", "bytes": "YQ==" }] }), 400, "either `text` or `bytes`"),
        ("import", json!({ "files": [{ "bytes": "%" }] }), 400, "not base64"),
        ("verify", json!({ "file": { "name": badge, "text": badge } }), 422, ""),
        ("verify", json!({ "file": { "text": "{}" }, "challenge": "abc" }), 400, "`domain`"),
        ("jobs/show", json!({ "job": { "name": home.file("job.txt") } }), 400, "occupation"),
        ("credentials/remove", json!({ "ids": [] }), 400, "`ids`"),
        ("credentials/remove", json!({ "ids": ["ffffffff"] }), 404, "ffffffff"),
        ("issued/revoke", json!({ "id": badge }), 404, ""),
        ("issue", json!({ "to": mistyped, "achievement": "A" }), 400, "`to`"),
        ("issue", json!({ "to": did }), 400, "`skills`"),
        ("issue", json!({ "to": did, "skills": ["rust"] }), 400, "level"),
        ("issue", json!({ "to": did, "achievement": "A", "expires": "soon" }), 400, "`expires`"),
        ("issue", json!({ "to": did, "achievement": "A", "algorithm": "RS256" }), 400, "RS256"),
        (
            "issue/batch",
            json!({ "table": { "text": "did\n" }, "template": { "text": "[" } }),
            400,
            "`template`",
        ),
        (
            "issue/batch",
            json!({ "table": { "text": "did" }, "template": { "bytes": "AAEC/w==" } }),
            400,
            "`template`",
        ),
        ("verify", json!({ "file": { "text": "{}" }, "proofs": [{ "bytes": "AAEC/w==" }] }), 400, "`proofs`"),
        ("trust/remove", json!({ "issuer": did }), 400, "not on the trust list"),
        ("trust", json!({ "issuer": mistyped }), 400, "`issuer`"),
        ("profile", json!({ "claim": [{ "skill": "rust", "level": 6 }] }), 400, "level"),
        ("courses/withdraw", json!({ "names": [] }), 400, "`names`"),
        ("contracts/open", json!({ "invitation": "abc" }), 400, "ID@PEER"),
        ("contracts/abcd/forget", json!({}), 404, "contract"),
    ] {
        let (status, answer) = script.refused("post", path, &body);
        assert!(
            status == expected && text(&answer["error"]["message"]).contains(cause),
            "{body}: {status} {answer}"
        );
    }
    assert_eq!(script.get("credentials").as_array().map(Vec::len), Some(1));
    assert_eq!(script.get("issued")["rows"].as_array().map(Vec::len), Some(1));
}
