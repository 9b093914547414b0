//! The log of an issuer: others cosign it, holders prove by it, and no old copy of a home begins a second history.

mod killed;
mod losses;
mod second_opinion;

use std::{
    fs,
    io::{BufRead, BufReader},
    path::Path,
    process::{Child, Command, Stdio},
};

use knackmesh::{home::Home, store::Store};
use knackmesh_protocol::{
    credential::Credential,
    log::{Policy, SignedCheckpoint},
};
use serde_json::{Value, json};

use crate::harness::{Knack, finish, text};

/// A home that cosigns, and answers.
struct Cosigner {
    home: Knack,
    process: Child,
    key: String,
    url: String,
}

impl Cosigner {
    fn new(name: &str) -> Self {
        let home = Knack::new(name);
        let named = format!("{name}.example/cosigner");
        let key = text(&home.json(&["issuer", "log", "cosign", "--name", &named])["cosigner"]);
        let (process, url) = serve(&home);
        Cosigner { home, process, key, url }
    }

    fn cosigns(&self, log: &str) {
        assert_eq!(text(&self.home.json(&["issuer", "log", "cosign", log])["cosigner"]), self.key);
    }

    /// As `knack issuer log start --cosigner` takes it.
    fn address(&self) -> String {
        format!("{}@{}", self.key, self.url)
    }

    fn kill(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

impl Drop for Cosigner {
    fn drop(&mut self) {
        self.kill();
    }
}

fn serve(home: &Knack) -> (Child, String) {
    let mut command = home.command(&["issuer", "log", "serve", "--listen", "127.0.0.1:0", "--json"]);
    let mut process = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("the program runs");
    let mut line = String::new();
    BufReader::new(process.stdout.take().expect("piped")).read_line(&mut line).expect("it says where");
    let ready: Value = serde_json::from_str(&line).unwrap_or_else(|e| panic!("{e}: {line}"));
    (process, text(&ready["url"]))
}

/// A home that may ask servers on this machine.
fn school(name: &str) -> Knack {
    let school = Knack::new(name);
    allow_loopback(school.home());
    school
}

fn allow_loopback(home: &Path) {
    fs::write(home.join("config.toml"), "[fetch]\nallow_loopback = true\n").expect("written");
}

/// Begins a log that all of `cosigners` sign from now on, of which two are enough.
fn start(school: &Knack, name: &str, cosigners: &[&Cosigner], more: &[&str]) -> String {
    let addresses: Vec<String> = cosigners.iter().map(|cosigner| cosigner.address()).collect();
    let mut args = vec!["issuer", "log", "start", name, "--quorum", "2"];
    args.extend(addresses.iter().flat_map(|address| ["--cosigner", address]));
    let log = text(&school.json(&[&args, more].concat())["log"]);
    cosigners.iter().for_each(|cosigner| cosigner.cosigns(&log));
    log
}

fn publish(school: &Knack) -> Value {
    school.json(&["issuer", "log", "publish", "--out", &school.file("www")])
}

/// The file of a verifier who takes two of these.
fn policy(of: &Knack, cosigners: &[&Cosigner]) -> String {
    let keys: Vec<_> = cosigners.iter().map(|c| (c.key.parse().expect("a key"), None)).collect();
    let file = of.file("policy.txt");
    fs::write(&file, Policy::any_of(2, &keys).expect("a policy").to_string()).expect("written");
    file
}

/// What `knack verify` finds out of a log, and its exit code.
fn verify(verifier: &Knack, file: &str, more: &[&str]) -> (Value, Option<i32>) {
    let args = [&["verify", file, "--offline", "--json"], more].concat();
    let outcome = verifier.run(&args);
    (outcome.json()["log"].clone(), outcome.code)
}

#[test]
fn a_diploma_outlives_its_school() {
    let cosigners = ["north", "south", "chamber"].map(Cosigner::new);
    let [north, south, chamber] = &cosigners;
    let (school, holder, verifier) = (school("school"), Knack::new("holder"), Knack::new("verifier"));
    let before = school.issue(&holder, "rust", 4);
    start(&school, "school.example/log/1", &[north, south, chamber], &[]);
    let diploma = school.issue(&holder, "haskell", 5);
    let published = publish(&school);
    assert_eq!((&published["entries"], &published["cosigners"]), (&json!(256), &json!(3)), "{published:#}");
    assert_eq!(published["proofs"], json!([format!("{diploma}.tlog-proof")]));
    let imported = holder.json(&["import", &diploma]);
    assert_eq!(imported[0]["imported"]["credential"]["log"]["state"], "logged", "{imported:#}");

    // The school is gone, with all that it published.
    let name = school.name.clone();
    drop(school);
    let policy = policy(&verifier, &[north, south, chamber]);
    let (log, code) = verify(&verifier, &diploma, &["--cosigners", &policy, "--logged", "all"]);
    assert_eq!(
        (code, &log["state"], &log["cosigners"], &log["late"]),
        (Some(0), &json!("logged"), &json!(3), &json!(false))
    );
    assert!(log["by"].is_string(), "{name}: {log:#}");
    let shown = holder.file("shown");
    holder
        .run(&[
            "credential",
            "present",
            "--challenge",
            "1",
            "--domain",
            "a.example",
            "--skill",
            "haskell",
            "--out",
            &shown,
        ])
        .ok();
    let outcome =
        verifier.json(&["verify", &format!("{shown}/presentation-1"), "--offline", "--cosigners", &policy]);
    assert_eq!(outcome["credentials"][0]["log"]["state"], "logged", "{outcome:#}");

    // A proof that went through mail on Windows.
    let mailed = verifier.file("mailed.txt");
    let proof = fs::read_to_string(format!("{diploma}.tlog-proof")).expect("there");
    fs::write(&mailed, format!("\u{feff}{}", proof.trim_end().replace('\n', "\r\n"))).expect("written");
    assert_eq!(verify(&verifier, &diploma, &["--cosigners", &policy, "--proof", &mailed]).0, log);

    // What names no log, has lost its proof, or has another's, is told apart; and old credentials verify as before.
    assert_eq!(verify(&verifier, &before, &["--cosigners", &policy]), (Value::Null, Some(0)));
    assert_eq!(verify(&verifier, &before, &["--cosigners", &policy, "--logged", "all"]).1, Some(3));
    let alone = verifier.file("alone.json");
    fs::copy(&diploma, &alone).expect("copied");
    let (log, code) = verify(&verifier, &alone, &["--cosigners", &policy]);
    assert_eq!((&log["state"], code), (&json!("no_proof"), Some(0)));
    let said = verifier.run(&["verify", &alone, "--offline"]).ok().stdout;
    assert!(said.contains("names the log school.example/log/1, and no proof came with it"), "{said}");
}

#[test]
fn a_credential_that_states_an_old_date_is_named() {
    let cosigners = ["north", "south"].map(Cosigner::new);
    let (school, verifier) = (school("school"), Knack::new("verifier"));
    start(&school, "school.example/log/1", &[&cosigners[0], &cosigners[1]], &[]);
    let (people, template) = (school.file("people.csv"), school.file("course.toml"));
    fs::write(&people, format!("did\n{}\n", verifier.did())).expect("written");
    let course = "achievement = \"Degree\"\nskills = [\"rust\"]\nlevel = \"4\"\nawarded = \"2019-06-30\"\n";
    fs::write(&template, course).expect("written");
    let out = school.file("issued");
    let issued = school.json(&["issue", "batch", &people, "--template", &template, "--out", &out]);
    let degree = format!("{out}/{}", text(&issued["credentials"][0]["file"]));
    publish(&school);
    let policy = policy(&verifier, &[&cosigners[0], &cosigners[1]]);
    let (log, _) = verify(&verifier, &degree, &["--cosigners", &policy]);
    assert_eq!((&log["state"], &log["late"]), (&json!("logged"), &json!(true)), "{log:#}");
    let said = verifier.run(&["verify", &degree, "--offline", "--cosigners", &policy]).stdout;
    assert!(said.contains("states 2019-06-30, and was logged by 20"), "{said}");
}

#[test]
fn an_old_copy_of_a_home_signs_no_second_history() {
    let mut cosigners = ["north", "south"].map(Cosigner::new);
    let school = school("school");
    start(&school, "school.example/log/1", &[&cosigners[0], &cosigners[1]], &[]);
    let holder = Knack::new("holder");
    school.issue(&holder, "rust", 1);
    publish(&school);
    let old = school.file("old");
    let copy = |from: &Path, to: &Path| {
        let copied = Command::new("cp").arg("-a").arg(from).arg(to).status().expect("cp runs");
        assert!(copied.success());
    };
    copy(school.home(), old.as_ref());
    school.issue(&holder, "rust", 2);
    publish(&school);
    let refused = |home: &Path, why: &str, code: i32| {
        let out = school.file("elsewhere");
        let outcome = finish(
            crate::harness::knack().arg("--home").arg(home).args(["issuer", "log", "publish", "--out", &out]),
        );
        assert!(outcome.code == Some(code) && outcome.stderr.contains(why), "{outcome:?}");
        assert!(!Path::new(&out).exists(), "nothing was published");
    };
    // The whole folder is put back: the cosigners know better.
    refused(old.as_ref(), "has signed a checkpoint of 512 entries, and this home knows of 256", 5);
    // The database alone: the folder beside it does, even when nobody can be asked.
    let latest = school.file("latest");
    copy(school.home(), latest.as_ref());
    fs::copy(format!("{old}/own.db"), format!("{latest}/own.db")).expect("copied");
    cosigners.iter_mut().for_each(Cosigner::kill);
    refused(latest.as_ref(), "is an old copy, and would create a split view", 5);
    // The latest home itself waits until enough of them answer.
    refused(school.home(), "witnesses confirmed within the last hour", 6);
    let checked = school.run(&["issuer", "log", "check"]);
    assert_eq!(checked.code, Some(0), "{checked:?}");
}

#[test]
fn a_cosigner_that_is_killed_remembers_what_it_signed_and_who_is_not_enough_publishes_nothing() {
    let mut cosigners = ["north", "south"].map(Cosigner::new);
    let school = school("school");
    let log = start(&school, "school.example/log/1", &[&cosigners[0], &cosigners[1]], &[]);
    publish(&school);
    cosigners[1].kill();
    let store = Store::open(&Home::find(Some(cosigners[1].home.home().to_owned())).expect("a home"))
        .expect("it opens");
    let kept = store.log.cosigned("school.example/log/1").expect("read").expect("there");
    let state = SignedCheckpoint::parse(&kept.state.expect("signed")).expect("a state");
    assert_eq!((state.state().size, state.check(&log.parse().expect("a key"))), (256, Ok(())));
    drop(store);
    let outcome = school.run(&["issuer", "log", "publish", "--out", &school.file("www")]);
    assert!(
        outcome.code == Some(6) && outcome.stderr.contains("south.example/cosigner did not sign"),
        "{outcome:?}"
    );
    let published = fs::read_to_string(school.file("www/checkpoint")).expect("there");
    assert_eq!(SignedCheckpoint::parse(&published).expect("a state").state().size, 256);
}

#[test]
fn a_log_that_ends_has_a_successor_and_who_is_erased_leaves_every_other_proof_good() {
    let cosigners = ["north", "south"].map(Cosigner::new);
    let both = [&cosigners[0], &cosigners[1]];
    let (school, holder, verifier) = (school("school"), Knack::new("holder"), Knack::new("verifier"));
    start(&school, "school.example/log/1", &both, &[]);
    let [first, second] = [1, 2].map(|level| school.issue(&holder, "rust", level));
    publish(&school);
    let erased = Credential::parse(&fs::read_to_string(&first).expect("there")).expect("a credential");
    assert_eq!(school.json(&["issuer", "log", "erase", &first])["erased"], true);
    assert_eq!(school.json(&["issuer", "list"]).as_array().map(Vec::len), Some(1));
    let kept = crate::harness::records::decrypted(school.home().join("own.db")).expect("a file");
    assert!(!kept.windows(32).any(|bytes| bytes == erased.id().0), "nothing leads to the person");
    let checked = school.json(&["issuer", "log", "check"]);
    assert_eq!((&checked["wrong"], &checked["unrecorded"]), (&json!([]), &json!(1)));

    let again = school.run(&["issuer", "log", "start", "school.example/log/2"]);
    assert!(again.code == Some(5) && again.stderr.contains("--after"), "{again:?}");
    start(&school, "school.example/log/2", &both, &["--after"]);
    let third = school.issue(&holder, "rust", 3);
    school.json(&["issuer", "log", "publish", "--out", &school.file("www2")]);
    let policy = policy(&verifier, &both);
    for (file, log) in [(&first, 1), (&second, 1), (&third, 2)] {
        let (found, code) = verify(&verifier, file, &["--cosigners", &policy, "--logged", "all"]);
        assert_eq!((code, text(&found["log"])), (Some(0), format!("school.example/log/{log}")), "{found:#}");
    }
}

#[test]
fn who_is_erased_before_a_publication_or_while_the_node_runs_is_in_no_file() {
    let [mut school, holder] = Knack::cast(["school", "holder"]);
    school.up(&[]);
    school.json(&["issuer", "log", "start", "school.example/log/1"]);
    let diploma = school.issue(&holder, "rust", 1);
    let id = Credential::parse(&fs::read_to_string(&diploma).expect("there")).expect("a credential").id();
    let is_kept = |trace: &[u8]| {
        let files = ["own.db", "own.db-wal"]
            .map(|name| crate::harness::records::decrypted(school.home().join(name)).expect("a file"));
        files.concat().windows(trace.len()).any(|bytes| bytes == trace)
    };
    let traces = [id.0.to_vec(), holder.did().into_bytes(), diploma.clone().into_bytes()];
    assert!(traces.iter().all(|trace| is_kept(trace)));
    school.json(&["issuer", "log", "erase", &diploma]);
    assert!(!traces.iter().any(|trace| is_kept(trace)));
}

#[test]
fn a_revocation_that_is_taken_back_shows() {
    let [school, holder, verifier] = Knack::cast(["school", "holder", "verifier"]);
    fs::write(
        school.home().join("config.toml"),
        "[issuer]\nstatus_url = \"https://school.example/status\"\n",
    )
    .expect("written");
    school.json(&["issuer", "log", "start", "school.example/log/1"]);
    let diploma = holder.file("diploma.json");
    school.json(&[
        "issue",
        "--to",
        &holder.did(),
        "--skill",
        "rust",
        "--level",
        "4",
        "--status",
        "--out",
        &diploma,
    ]);
    let export = || school.json(&["issuer", "status-list", "export", "--out", &school.file("status")]);
    export();
    school.json(&["issuer", "revoke", &diploma]);
    let list = text(&export()[0]["file"]);
    let published = publish(&school);
    assert_eq!(published["proofs"].as_array().map(Vec::len), Some(3), "the diploma, and the last two lists");
    assert_eq!(school.json(&["issuer", "log", "check"])["unrecorded"], 0);

    // No command takes a revocation back, so somebody in the office goes to the file.
    let file = rusqlite::Connection::open(school.home().join("own.db")).expect("it opens");
    assert_eq!(file.execute("delete from status_marks", []), Ok(1));
    drop(file);
    let checked = school.run(&["issuer", "log", "check"]);
    assert!(
        checked.code == Some(1) && checked.stdout.contains("and the revocation was undone"),
        "{checked:?}"
    );
    // Whoever kept the list can show that the school published it, and what it said.
    assert_eq!(verify(&verifier, &list, &[]).0["state"], "logged");
    let said = verifier.run(&["verify", &diploma, "--offline", "--status-list", &list]);
    assert!(said.code == Some(3) && said.stdout.contains("revoked"), "{said:?}");
}

/// The program of commit bf787de wrote it: one credential is published, one is pending, and the home has checked the first.
#[test]
fn a_log_in_a_home_of_format_6_goes_on() {
    use crate::homes::{json, unpacked};
    let (dir, home) = unpacked("log.tar.gz");
    let file = |name: &str| dir.path().join(name).display().to_string();
    let checked = json(&home, &["issuer", "log", "check"]);
    assert_eq!([&checked["entries"], &checked["pending"], &checked["unrecorded"]], [256, 1, 0]);
    let store = Store::open(&Home::find(Some(home.clone())).expect("a home")).expect("it opens");
    assert_eq!(store.log.checked_states().expect("read").len(), 1);
    drop(store);
    assert_eq!(json(&home, &["issuer", "log", "publish", "--out", &file("www")])["entries"], 512);
    for credential in ["published.json", "pending.json"].map(file) {
        json(&home, &["issuer", "log", "proof", &credential]);
        let found = &json(&home, &["verify", &credential, "--offline"])["log"];
        assert_eq!((&found["state"], &found["forked"]), (&json!("logged"), &Value::Null));
    }
}
