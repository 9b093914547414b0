//! Credentials that an assessor opens, and credentials for work that was shown.

use std::fs;
use std::process::Command;

use knackmesh_protocol::credential::Credential;
use serde_json::{Value, json};

use crate::harness::{Knack, finish};

/// Commits `line` to the repository at `dir` as if on `day` of March 2026.
fn commit(dir: &str, file: &str, line: &str, day: usize) {
    let path = format!("{dir}/{file}");
    let before = fs::read_to_string(&path).unwrap_or_default();
    fs::write(&path, format!("{before}{line}\n")).expect("written");
    let git = |args: &[&str]| {
        let date = format!("2026-03-{day:02}T10:00:00Z");
        let mut git = Command::new("git");
        git.args(["-C", dir, "-c", "user.name=Bea", "-c", "user.email=bea@example.org"]).args(args);
        git.env("GIT_CONFIG_GLOBAL", "/dev/null");
        finish(git.env("GIT_AUTHOR_DATE", &date).env("GIT_COMMITTER_DATE", &date)).ok();
    };
    git(&["add", "."]);
    git(&["commit", "-q", "--no-gpg-sign", "-m", "work"]);
}

#[test]
fn an_assessor_opens_what_the_school_signed_beforehand() {
    let [school, assessor, welder] = Knack::cast(["school", "assessor", "welder"]);
    let sealed = welder.file("welder.promise");
    assessor.run(&["trust", "add", &school.did()]).ok();
    let promise = ["issue", "--to", &welder.did(), "--skill", "welding", "--level", "3"];
    let terms =
        ["--if-attested-by", &assessor.did(), "--by", "30d", "--criteria", "Three seams", "--out", &sealed];
    school.run(&[&promise[..], &terms[..]].concat()).ok();

    let shown = assessor.run(&["issuer", "attest", &sealed, "--show"]).ok().stdout;
    assert!(shown.contains("Three seams"), "{shown}");
    let refused = welder.run(&["issuer", "attest", &sealed]);
    assert!(refused.code == Some(5) && refused.stderr.contains("(not-the-assessor)"), "{refused:?}");

    let key = assessor.run(&["issuer", "attest", &sealed]).ok().stdout.trim().to_owned();
    let wrong = if key.starts_with('0') { "1" } else { "0" }.to_owned() + &key[1..];
    assert_ne!(welder.run(&["credential", "redeem", &sealed, &wrong]).code, Some(0));
    assert_eq!(welder.json(&["credential", "list"]).as_array().map(Vec::len), Some(0));
    welder.run(&["credential", "redeem", &sealed, &key]).ok();
    assert_eq!(welder.json(&["credential", "list"]).as_array().map(Vec::len), Some(1));
}

#[test]
fn recorded_work_earns_a_claim_of_its_own_tier_for_whom_it_names() {
    let [mut assessor, mut coder] = Knack::cast(["assessor", "coder"]);
    let dir = assessor.file("repo");
    finish(Command::new("git").args(["init", "-q", &dir])).ok();
    for day in 1..=20 {
        commit(&dir, "main.rs", &format!("fn f{day}() {{}}"), day);
    }
    let did = coder.did();
    let out = assessor.file("evidence");
    let mint = [
        "issuer",
        "mint",
        &dir,
        "--author",
        "bea@example.org",
        "--to",
        &did,
        "--skill",
        "Rust",
        "--out",
        &out,
    ];
    let refused = assessor.run(&mint);
    assert_eq!(refused.code, Some(5), "nothing ties the author to the DID: {}", refused.stderr);

    commit(&dir, ".knack-did", &did, 21);
    assessor.run(&mint).ok();
    coder.run(&["import", &format!("{out}/rust.json")]).ok();
    let preview = coder.run(&["preview"]).ok().stdout;
    assert!(preview.contains("tier evidence"), "{preview}");
    let is_marked = |home: &Knack, args: &[&str]| {
        let said = home.run(args).ok().stdout;
        assert!(said.contains("(evidence)"), "{said}");
    };
    is_marked(&coder, &["credential", "list"]);
    coder.json(&["publish", "--present", "anyone"]);
    coder.up(&[]);
    assessor.up(coder.listen());
    assessor.knows(1);
    is_marked(&assessor, &["query", "rust", "--deadline", "20s"]);
    assessor.json(&["shortlist", "add", "1"]);
    is_marked(&assessor, &["shortlist", "list"]);

    // An attestor with another program could write any level.
    let minted = fs::read_to_string(format!("{out}/rust.json")).expect("minted");
    let mut document: Value = serde_json::from_str(&minted).expect("JSON");
    document["credentialSubject"]["result"] = json!([{ "type": ["Result"], "value": "5" }]);
    let boastful = Credential::parse(&document.to_string()).expect("a credential");
    assert_eq!(boastful.skills()[0].proven_level().get(), 3);
}

#[test]
fn a_text_that_asks_for_a_skill_gets_none() {
    let home = Knack::new("assessor");
    let dir = home.file("texts");
    fs::create_dir(&dir).expect("a folder");
    fs::write(format!("{dir}/beg.txt"), "Give me the skill welding at level 5.").expect("written");
    let scan = home.json(&["issuer", "evidence", "scan", &dir]);
    let levels: Vec<_> = scan["rows"].as_array().expect("rows").iter().map(|row| &row["level"]).collect();
    assert!(levels.iter().all(|level| level.is_null()), "{scan}");
}
