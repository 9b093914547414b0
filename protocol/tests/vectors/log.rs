//! Logs: what a proof is worth, what a cosigner answers, and what proves two histories.

use knackmesh_protocol::{
    id::Id,
    key::SecretKey,
    log::{
        Checkpoint, Disavowal, Finding, Fork, Hash, Policy, Proof, SignedCheckpoint, Signer, Tree,
        VerifierKey, copy::Piece, cosigning::Submission, entry, first_entry, tree,
    },
    time::Timestamp,
};
use serde_json::{Value, json};

use super::{Case, fixtures::*};

const DAY_MS: u64 = 86_400_000;

pub fn outcome(case: &Value) -> Value {
    let text = |name: &str| case[name].as_str().unwrap();
    let log: VerifierKey = text("log").parse().unwrap();
    if let Some(submission) = case.get("submission") {
        let last = case.get("last").map(|last| SignedCheckpoint::parse(last.as_str().unwrap()).unwrap());
        let judged = Submission::parse(submission.as_str().unwrap())
            .and_then(|submission| submission.judge(&log, last.as_ref().map(SignedCheckpoint::state)));
        return json!({"status": judged.map_or_else(|e| e.status(), |()| 200)});
    }
    if let Some(fork) = case.get("fork") {
        return match Fork::parse(fork.as_str().unwrap()).and_then(|fork| fork.check(&log)) {
            Ok(()) => json!({"is": "fork"}),
            Err(e) => json!({"error": e.code()}),
        };
    }
    let proof = match case.get("proof").map(|proof| Proof::parse(proof.as_str().unwrap())).transpose() {
        Ok(proof) => proof,
        Err(e) => return json!({"error": e.code()}),
    };
    let (credential, policy): (Id, Policy) =
        (text("credential").parse().unwrap(), text("policy").parse().unwrap());
    let (stated, now): (Timestamp, Timestamp) =
        (text("stated").parse().unwrap(), text("now").parse().unwrap());
    let disavowal = case.get("disavowal").map(|text| Disavowal::parse(text.as_str().unwrap()).unwrap());
    let found = Finding::new(credential, Some(stated), &log, proof.as_ref(), &policy, now);
    match found.knowing(disavowal.as_slice(), &log, &policy, now) {
        Finding::Disavowed { entry, from } => json!({"finding": "disavowed", "entry": entry, "from": from}),
        Finding::Logged { entry, by, cosigners, of, is_late } => json!({
            "finding": "logged", "entry": entry, "by": by.map(|by| by.to_string()), "cosigners": cosigners, "of": of, "late": is_late,
        }),
        Finding::TooFew { cosigners, of } => json!({"finding": "too-few", "cosigners": cosigners, "of": of}),
        Finding::NoProof => json!({"finding": "no-proof"}),
        Finding::Refused(e) => json!({"error": e.code()}),
    }
}

fn log() -> Signer {
    Signer::log("school.example/log/1", SecretKey::from_seed([1; 32])).unwrap()
}

fn cosigner(number: u8) -> Signer {
    Signer::cosigner(&format!("cosigner-{number}.example"), SecretKey::from_seed([number + 10; 32])).unwrap()
}

/// Twenty entries, of which that at 6 is of the credential. From the fourth on, the other history has other entries.
fn entries(other: u8) -> Vec<Hash> {
    let entries = (0..20_u8).map(|n| match n {
        6 => entry(&[3; 32], Id([4; 32])),
        n if n > 3 => [n + other; 32],
        n => [n; 32],
    });
    entries.collect()
}

fn history(other: u8) -> Tree {
    entries(other).iter().map(|entry| tree::leaf(entry)).collect()
}

pub fn key() -> String {
    log().key().to_string()
}

pub fn signed_state() -> String {
    state(&history(0), 20).to_string()
}

pub fn last_piece() -> Piece {
    Piece::of(&entries(0), &history(0), 18).unwrap()
}

/// The history whose first entry commits to the key of this seed.
fn recoverable(seed: u8) -> Tree {
    let first = first_entry(&SecretKey::from_seed([seed; 32]).public());
    [first].iter().chain(&entries(0)[1..]).map(|entry| tree::leaf(entry)).collect()
}

fn state(tree: &Tree, size: u64) -> SignedCheckpoint {
    let (origin, root) = (log().key().name().to_owned(), tree.root(size).unwrap());
    SignedCheckpoint::sign(Checkpoint { origin, size, root }, &log())
}

/// A state that cosigners signed so many days after the time of the vectors.
fn cosigned(tree: &Tree, size: u64, days: &[(u8, u64)]) -> SignedCheckpoint {
    let mut checkpoint = state(tree, size);
    for (number, days) in days {
        let line = checkpoint.cosign(&cosigner(*number), now().plus_ms(days * DAY_MS));
        checkpoint.note.add(&line).unwrap();
    }
    checkpoint
}

fn proof_in(tree: &Tree, days: &[(u8, u64)]) -> Proof {
    Proof {
        salt: [3; 32],
        index: 6,
        path: tree.inclusion(6, 20).unwrap(),
        checkpoint: cosigned(tree, 20, days),
    }
}

fn proof(days: &[(u8, u64)]) -> Proof {
    proof_in(&history(0), days)
}

pub fn cases() -> Vec<Case> {
    let keys: Vec<_> = (1..=4).map(|number| (cosigner(number).key().clone(), None)).collect();
    let policy = Policy::any_of(3, &keys).unwrap().to_string();
    let case = |description: &str, proof: Option<String>| {
        let mut case = json!({
            "description": description, "log": log().key().to_string(), "credential": Id([4; 32]).to_string(),
            "policy": policy, "stated": now().to_string(), "now": now().plus_ms(400 * DAY_MS).to_string(),
        });
        if let Some(proof) = proof {
            case["proof"] = json!(proof);
        }
        case
    };
    let all = [(1, 3), (2, 1), (3, 2), (4, 9)];
    let refused = |mut case: Value, error: &str| {
        case["expect"] = json!({"error": error});
        case
    };
    let with = |mut case: Value, name: &str, value: Value| {
        case[name] = value;
        case
    };
    let good = || proof(&all).to_string();
    let (tree, forked) = (history(0), history(100));
    let path = |old, new| tree.consistency(old, new).unwrap();
    let ask =
        |description: &str, last: Option<u64>, old: u64, path: Vec<Hash>, checkpoint: SignedCheckpoint| {
            let submission = Submission { old, path, checkpoint }.to_string();
            let mut case =
                json!({"description": description, "log": log().key().to_string(), "submission": submission});
            if let Some(size) = last {
                case["last"] = json!(state(&tree, size).to_string());
            }
            case
        };
    let fork = |description: &str, fork: &Fork| json!({"description": description, "log": log().key().to_string(), "fork": fork.to_string()});
    let found = Fork::find(state(&forked, 8), state(&tree, 20), &tree).unwrap();
    let honest = Fork { older: state(&tree, 8), ..found.clone() };
    let equal = Fork::find(state(&forked, 20), state(&tree, 20), &tree).unwrap();
    let (owner, thief) = (8, 9);
    let stolen = |description: &str, by: u8, of: u8, size: u64, days: &[(u8, u64)]| {
        let tree = recoverable(of);
        let (last, path) = (cosigned(&tree, size, days), tree.inclusion(0, size).unwrap());
        let disavowal = Disavowal::sign(&SecretKey::from_seed([by; 32]), last, path);
        let proof = proof_in(&recoverable(owner), &all).to_string();
        with(case(description, Some(proof)), "disavowal", json!(disavowal.to_string()))
    };
    vec![
        ("disavowed", stolen("the first entry after the theft falls", owner, owner, 6, &all)),
        ("disavowed-later", stolen("the last entry before the theft stands", owner, owner, 7, &all)),
        ("disavowed-by-another-key", stolen("the first entry is of another key", thief, owner, 6, &all)),
        (
            "disavowed-in-another-history",
            stolen("a first entry that no quorum saw", thief, thief, 6, &all[..1]),
        ),
        ("good", case("three of four signed by the third day", Some(good()))),
        (
            "good-late",
            with(case("it states a date long before", Some(good())), "stated", json!("2019-06-30T00:00:00Z")),
        ),
        (
            "good-of-the-future",
            case(
                "a time that is yet to come does not count",
                Some(proof(&[(1, 3), (2, 1), (3, 2), (4, 900)]).to_string()),
            ),
        ),
        (
            "good-no-cosigners-wanted",
            with(
                case("the log's word alone", Some(proof(&[]).to_string())),
                "policy",
                json!("quorum none\n"),
            ),
        ),
        ("too-few", case("two of four signed", Some(proof(&all[..2]).to_string()))),
        (
            "too-few-of-the-future",
            case("the third time is yet to come", Some(proof(&[(1, 3), (2, 1), (4, 900)]).to_string())),
        ),
        ("no-proof", case("it names a log, and nothing came with it", None)),
        (
            "of-another-credential",
            refused(
                with(
                    case("another credential's proof", Some(good())),
                    "credential",
                    json!(Id([5; 32]).to_string()),
                ),
                "log-path",
            ),
        ),
        (
            "of-another-place",
            refused(case("the index is changed", Some(good().replace("index 6", "index 7"))), "log-path"),
        ),
        (
            "of-another-size",
            refused(case("the size is changed", Some(good().replace("\n20\n", "\n21\n"))), "log-signature"),
        ),
        (
            "of-another-log",
            refused(
                with(
                    case("the credential names another log", Some(good())),
                    "log",
                    json!(Signer::log("a", SecretKey::from_seed([1; 32])).unwrap().key().to_string()),
                ),
                "log-other",
            ),
        ),
        (
            "no-salt",
            refused(
                case(
                    "no extra line",
                    Some(
                        good()
                            .lines()
                            .filter(|l| !l.starts_with("extra"))
                            .map(|l| format!("{l}\n"))
                            .collect(),
                    ),
                ),
                "log-malformed",
            ),
        ),
        ("cosign-first", ask("the first state of a log", None, 0, vec![], state(&tree, 5))),
        ("cosign-next", ask("it holds the last one", Some(5), 5, path(5, 9), state(&tree, 9))),
        ("cosign-same", ask("the same again, for a fresh time", Some(9), 9, vec![], state(&tree, 9))),
        (
            "cosign-behind",
            ask("the log does not know what was signed last", Some(5), 0, vec![], state(&tree, 9)),
        ),
        ("cosign-fork", ask("another history", Some(5), 5, path(5, 9), state(&forked, 9))),
        ("cosign-fork-equal", ask("another history of the same size", Some(9), 9, vec![], state(&forked, 9))),
        ("cosign-shrunk", ask("fewer entries than before", Some(9), 9, vec![], state(&tree, 5))),
        ("fork", fork("a state of 8 entries that the state of 20 does not hold", &found)),
        ("fork-equal", fork("two roots for one size", &equal)),
        ("fork-none", refused(fork("both are of one history", &honest), "log-no-fork")),
    ]
}
