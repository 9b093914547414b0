//! `kill -9` at random moments: what a command confirmed is there afterwards.

use std::{
    collections::BTreeMap,
    process::Stdio,
    time::{Duration, Instant},
};

use serde_json::Value;

use crate::harness::{Knack, text};

const ADA: &str = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK";

/// How many commands are killed; `KNACK_KILLS=500` is the long version.
fn rounds() -> u64 {
    std::env::var("KNACK_KILLS").ok().and_then(|rounds| rounds.parse().ok()).unwrap_or(40)
}

/// What was confirmed, and so must be there.
#[derive(Default)]
struct Confirmed {
    credentials: usize,
    trusted: Vec<String>,
    /// Issued credentials, and whether they were revoked.
    issued: BTreeMap<String, bool>,
    /// `None` when a command about it was killed and may have been carried out.
    published: Option<bool>,
}

impl Confirmed {
    #[track_caller]
    fn check(&mut self, home: &Knack, round: u64) {
        let found = |list: &Value| list.as_array().map_or(0, Vec::len);
        let credentials = found(&home.json(&["credential", "list"]));
        assert!(
            credentials >= self.credentials,
            "round {round}: {credentials} of {} credentials",
            self.credentials
        );
        let trusted = home.json(&["trust", "list"]).to_string();
        for did in &self.trusted {
            assert!(trusted.contains(did.as_str()), "round {round}: {did}");
        }
        let rows = home.json(&["issuer", "list"]);
        let rows: BTreeMap<String, bool> = rows
            .as_array()
            .expect("rows")
            .iter()
            .map(|row| (text(&row["id"]), row["standing"] == "revoked"))
            .collect();
        for (id, revoked) in &self.issued {
            assert!(rows.get(id).is_some_and(|found| found | !revoked), "round {round}: {id}");
        }
        let published = home.status()["published_until"] != Value::Null;
        assert!(self.published.is_none_or(|expected| expected == published), "round {round}: {published}");
        // What a killed command did all the same counts from now on.
        (self.credentials, self.issued, self.published) = (credentials, rows, Some(published));
    }
}

#[test]
fn nothing_confirmed_is_lost_when_commands_are_killed_at_random_moments() {
    let [school, home] = Knack::cast(["school", "home"]);
    std::fs::write(home.home().join("config.toml"), "[issuer]\nstatus_url = \"https://a.example\"\n")
        .expect("written");
    home.json(&["profile", "--claim", "rust=3"]);
    let mut confirmed = Confirmed { published: Some(false), ..Confirmed::default() };
    let mut chance = getrandom::u64().expect("randomness");
    eprintln!("the chance begins with {chance}");
    let mut draw = |below: u64| {
        // SplitMix64.
        chance = chance.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (chance ^ (chance >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % below
    };
    // So that about half of them get to their end.
    let begun = Instant::now();
    home.json(&["trust", "add", "did:web:first.example"]);
    let moments = u64::try_from(2 * begun.elapsed().as_micros()).expect("seconds");
    for round in 0..rounds() {
        let did = format!("did:web:school{round}.example");
        let standing = confirmed.issued.iter().find(|(_, revoked)| !**revoked).map(|(id, _)| id.clone());
        let kind = draw(6);
        let arguments: Vec<String> = match (kind, standing) {
            (0, _) => {
                let file = home.file(&format!("{round}.json"));
                school.json(&[
                    "issue",
                    "--to",
                    &home.did(),
                    "--skill",
                    "rust",
                    "--level",
                    "3",
                    "--out",
                    &file,
                ]);
                vec!["import".into(), file]
            }
            (1, _) => vec!["trust".into(), "add".into(), did.clone()],
            (2, Some(id)) => vec!["issuer".into(), "revoke".into(), id],
            (3, _) => vec!["publish".into()],
            (4, _) => vec!["withdraw".into()],
            _ => {
                ["issue", "--to", ADA, "--skill", "rust", "--level", "3", "--status"].map(String::from).into()
            }
        };
        let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
        let mut command = home.command(&arguments);
        let mut command = command.stdout(Stdio::null()).stderr(Stdio::null()).spawn().expect("it runs");
        std::thread::sleep(Duration::from_micros(draw(moments)));
        let _ = command.kill();
        let done = command.wait().expect("our child").success();
        match arguments[0] {
            "import" => confirmed.credentials += usize::from(done),
            "trust" if done => confirmed.trusted.push(did),
            "issuer" if done => drop(confirmed.issued.insert(arguments[2].to_owned(), true)),
            "publish" | "withdraw" => confirmed.published = done.then_some(arguments[0] == "publish"),
            _ => {}
        }
        confirmed.check(&home, round);
    }
}
