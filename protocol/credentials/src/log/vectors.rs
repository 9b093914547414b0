//! What others published of the formats, and the design's own proof, to the byte.

#![allow(clippy::unwrap_used)]

use proptest::prelude::*;
use serde_json::Value;

use super::{
    cosigning::{NotCosigned, Submission},
    *,
};
use crate::{key::SecretKey, time::Timestamp};

/// The example of C2SP signed-note, "Verifier keys".
const FOO: &str = "example.com/foo+530d903a+AekyeRrm56hApGFkyQR4ZCbV54Id2LKaANYcrnKv3U2k";
const FOO_NOTE: &str = "This is an example message.\n\n\u{2014} example.com/foo \
    Uw2QOkn8srV1yJGh2VYRlL1Tnagv1YEq6TfXppzi2ONncAlTgK7Ztg1ERYNZXsYjOBH3mFXmRKuwHjG1Yu72IneyaQM=\n";
/// The example of golang.org/x/mod/sumdb/note.
const PETER: &str = "PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW";
const PETER_NOTE: &str = "If you think cryptography is the answer to your problem,\nthen you don't know what your problem is.\n\n\
    \u{2014} PeterNeumann x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=\n";

/// A log of three entries: a credential whose id is 04 x 32 under the salt 03 x 32, and two of 05 and 06. The log's key has the seed 01 x 32,
/// the cosigner's 02 x 32.
const PROOF: &str = include_str!("../../../vectors/merkle/three-entries.tlog-proof");

fn log() -> Signer {
    Signer::log("school.example/log/1", SecretKey::from_seed([1; 32])).unwrap()
}

fn cosigner(seed: u8) -> Signer {
    Signer::cosigner(&format!("witness.example/w{}", seed - 1), SecretKey::from_seed([seed; 32])).unwrap()
}

fn hash(value: &Value) -> Hash {
    crate::wire::unhex(value.as_str().unwrap()).unwrap().try_into().unwrap()
}

fn path(value: &Value) -> Vec<Hash> {
    value["path"].as_array().unwrap().iter().map(hash).collect()
}

#[test]
fn the_trees_and_proofs_of_transparency_dev_are_ours_and_none_that_was_changed_verifies() {
    let all: Value = serde_json::from_str(include_str!("../../../vectors/merkle/rfc6962.json")).unwrap();
    let entries = all["entries"].as_array().unwrap().iter();
    let tree: Tree =
        entries.map(|entry| tree::leaf(&crate::wire::unhex(entry.as_str().unwrap()).unwrap())).collect();
    let roots: Vec<Hash> = all["roots"].as_array().unwrap().iter().map(hash).collect();
    let root = |size: u64| roots[usize::try_from(size).unwrap() - 1];
    for size in 1..=8 {
        assert_eq!(tree.root(size), Some(root(size)));
    }
    let some = [0xab; 32];
    let changed = |path: &[Hash], root: &Hash| {
        let mut changed =
            vec![[path, &[*root]].concat(), [&[*root], path].concat(), [&[some], path].concat()];
        changed.extend((0..path.len()).map(|at| {
            let mut path = path.to_vec();
            path[at][0] ^= 8;
            path
        }));
        changed.extend(path.split_last().map(|(_, rest)| rest.to_vec()));
        changed
    };
    for case in all["inclusion"].as_array().unwrap() {
        let (index, size, path) =
            (case["index"].as_u64().unwrap(), case["size"].as_u64().unwrap(), path(case));
        let leaf = tree.subtrees(0)[usize::try_from(index).unwrap()];
        assert_eq!(tree.inclusion(index, size).as_ref(), Some(&path));
        let leads = |index, size, leaf, path: &[Hash]| {
            tree::root_of_inclusion(index, size, leaf, path) == Some(root(case["size"].as_u64().unwrap()))
        };
        assert!(leads(index, size, leaf, &path), "{case}");
        for index in [index.wrapping_sub(1), index + 1, index ^ 2] {
            assert!(!leads(index, size, leaf, &path), "{index}: {case}");
        }
        assert!(!leads(index, size * 2, leaf, &path) && !leads(index, size / 2, leaf, &path), "{case}");
        assert!(!leads(index, size, some, &path), "{case}");
        for path in changed(&path, &root(size)) {
            assert!(!leads(index, size, leaf, &path), "{path:?}: {case}");
        }
    }
    for case in all["consistency"].as_array().unwrap() {
        let (old, new, path) = (case["old"].as_u64().unwrap(), case["new"].as_u64().unwrap(), path(case));
        assert_eq!(tree.consistency(old, new).as_ref(), Some(&path));
        let (older, newer) = (root(old), root(new));
        assert!(tree::is_consistent(old, new, &older, &newer, &path), "{case}");
        if path.is_empty() {
            continue;
        }
        for (old, new) in [(old - 1, new), (old + 1, new), (old ^ 2, new), (old, new * 2), (old, new / 2)] {
            // Of nothing every tree is a continuation, by an empty path alone.
            assert!(!tree::is_consistent(old, new, &older, &newer, &path), "{old} {new}: {case}");
        }
        assert!(!tree::is_consistent(old, new, &newer, &older, &path), "{case}");
        assert!(!tree::is_consistent(old, new, &older, &newer, &[]), "{case}");
        for path in changed(&path, &older) {
            assert!(!tree::is_consistent(old, new, &older, &newer, &path), "{path:?}: {case}");
        }
    }
}

#[test]
fn published_notes_verify_and_changed_ones_do_not() {
    for (key, text) in [(FOO, FOO_NOTE), (PETER, PETER_NOTE)] {
        let verifier: VerifierKey = key.parse().unwrap();
        assert_eq!(verifier.to_string(), key);
        let note = Note::parse(text).unwrap();
        assert_eq!((note.is_signed_by(&verifier), note.to_string().as_str()), (Ok(true), text));
        let changed = Note::parse(&text.replacen('i', "j", 1)).unwrap();
        assert!(changed.is_signed_by(&verifier).is_err());
        assert_eq!(changed.is_signed_by(log().key()), Ok(false), "of an unknown key nothing is said");
    }
    for wrong in [
        "",
        "a",
        "a+530d903a",
        "a b+530d903a+AekyeRrm56hApGFkyQR4ZCbV54Id2LKaANYcrnKv3U2k",
        &FOO.replace("530d", "530e"),
    ] {
        assert_eq!(wrong.parse::<VerifierKey>(), Err(LogError::Key), "{wrong}");
    }
    for wrong in [
        "",
        "a\n",
        "a\n\n",
        "a\n\nb\n",
        "a\n\n\u{2014} b\n",
        "a\n\n\u{2014} b AAAA\n",
        "a\r\n\n\u{2014} b AAAAAAAA\n",
    ] {
        assert!(Note::parse(wrong).is_err(), "{wrong:?}");
    }
}

#[test]
fn the_proof_of_the_design_is_made_and_checked_to_the_byte() {
    let (salt, credential) = ([3; 32], Id([4; 32]));
    let first = entry(&salt, credential);
    assert_eq!(crate::wire::hex(&first), "9b46287fb06d69c418ffed1876aa5645b7cfa2156a7d5ed82d56f91a623e72c3");
    let tree: Tree = [first, [5; 32], [6; 32]].iter().map(|entry| tree::leaf(entry)).collect();
    let state = Checkpoint { origin: log().key().name().into(), size: 3, root: tree.root(3).unwrap() };
    let mut checkpoint = SignedCheckpoint::sign(state, &log());
    let read = Proof::parse(PROOF).unwrap();
    let at = read.checkpoint.note.cosigned_by(cosigner(2).key()).unwrap().unwrap();
    let line = checkpoint.cosign(&cosigner(2), at);
    checkpoint.note.add(&line).unwrap();
    let proof = Proof { salt, index: 0, path: tree.inclusion(0, 3).unwrap(), checkpoint };
    assert_eq!(proof.to_string(), PROOF);
    assert_eq!(read, proof);
    assert_eq!(read.check(credential, log().key()), Ok(()));
    assert_eq!(read.check(Id([5; 32]), log().key()), Err(LogError::Path));
    let other = Signer::log("school.example/log/2", SecretKey::from_seed([1; 32])).unwrap();
    assert!(matches!(read.check(credential, other.key()), Err(LogError::OtherLog(_))));
    let other = Signer::log("school.example/log/1", SecretKey::from_seed([9; 32])).unwrap();
    assert!(matches!(read.check(credential, other.key()), Err(LogError::Unsigned(_))));
}

#[test]
fn a_state_counts_by_when_enough_cosigners_had_signed_it() {
    let keys: Vec<_> = (2..6).map(|seed| (cosigner(seed).key().clone(), None)).collect();
    let policy = Policy::any_of(3, &keys).unwrap();
    assert_eq!(policy.to_string().parse::<Policy>(), Ok(policy.clone()));
    let at = |seconds: u64| Timestamp::from_unix_ms(seconds * 1000);
    let mut checkpoint =
        SignedCheckpoint::sign(Checkpoint { origin: "a".into(), size: 0, root: tree::empty() }, &log());
    for (seed, seconds) in [(2, 50), (3, 10), (9, 1)] {
        let line = checkpoint.cosign(&cosigner(seed), at(seconds));
        checkpoint.note.add(&line).unwrap();
    }
    let judge = |checkpoint: &SignedCheckpoint| policy.judge(&checkpoint.note, at(1000));
    assert_eq!(judge(&checkpoint), Cosigned { cosigners: 2, of: 4, is_enough: false, by: None });
    let line = checkpoint.cosign(&cosigner(4), at(5000));
    checkpoint.note.add(&line).unwrap();
    assert!(!judge(&checkpoint).is_enough, "the future does not count");
    let line = checkpoint.cosign(&cosigner(5), at(30));
    checkpoint.note.add(&line).unwrap();
    assert_eq!(judge(&checkpoint), Cosigned { cosigners: 3, of: 4, is_enough: true, by: Some(at(50)) });
    assert!("quorum none\n".parse::<Policy>().unwrap().judge(&checkpoint.note, at(0)).is_enough);
}

#[test]
fn policies_that_say_nothing_clear_are_refused() {
    let [a, b] = [2, 3].map(|seed| cosigner(seed).key().to_string());
    let two = format!("# two of them\n witness a {a}\twitness.example\n\nwitness b {b}\n");
    for good in
        ["group g all a b\nquorum g", "group g any a\nquorum g", "quorum b", "group g 2 a b\nquorum g"]
    {
        assert!(format!("{two}{good}\n").parse::<Policy>().is_ok(), "{good}");
    }
    for bad in [
        "",
        "quorum c",
        "quorum a\nquorum b",
        "group g 3 a b\nquorum g",
        "group g 0 a b\nquorum g",
        "group g all\nquorum g",
        "group g all a a\nquorum g",
        "group g any a\ngroup h any a\nquorum h",
        "group a any b\nquorum a",
        "group g any none\nquorum g",
        "quorum a b",
        "allow a",
    ] {
        assert!(format!("{two}{bad}\n").parse::<Policy>().is_err(), "{bad}");
    }
    assert!(format!("{two}witness c {a}\nquorum a\n").parse::<Policy>().is_err(), "one key twice");
    assert!(format!("witness c {}\nquorum c\n", log().key()).parse::<Policy>().is_err(), "a log");
}

/// Trees of two histories that part after three entries.
fn histories() -> [Tree; 2] {
    [0, 100].map(|other| (0..20_u8).map(|n| tree::leaf(&[if n < 3 { n } else { n + other }])).collect())
}

fn state(tree: &Tree, size: u64) -> SignedCheckpoint {
    let origin = log().key().name().to_owned();
    SignedCheckpoint::sign(Checkpoint { origin, size, root: tree.root(size).unwrap() }, &log())
}

#[test]
fn a_cosigner_signs_what_continues_its_last_state_and_nothing_else() {
    let [tree, forked] = histories();
    let ask = |old: u64, path: Vec<Hash>, checkpoint: SignedCheckpoint, last: Option<u64>| {
        let submission = Submission { old, path, checkpoint };
        let submission = Submission::parse(&submission.to_string())?;
        submission
            .judge(log().key(), last.map(|size| state(&tree, size)).as_ref().map(SignedCheckpoint::state))
    };
    let path = |old, new| tree.consistency(old, new).unwrap();
    assert_eq!(ask(0, vec![], state(&tree, 5), None), Ok(()));
    assert_eq!(ask(5, path(5, 9), state(&tree, 9), Some(5)), Ok(()));
    assert_eq!(ask(9, vec![], state(&tree, 9), Some(9)), Ok(()), "a fresh time");
    assert_eq!(ask(0, vec![], state(&tree, 9), Some(5)), Err(NotCosigned::OtherSize(5)));
    assert_eq!(ask(5, vec![], state(&tree, 9), Some(5)), Err(NotCosigned::Inconsistent));
    assert_eq!(ask(5, path(5, 9), state(&forked, 9), Some(5)), Err(NotCosigned::Inconsistent));
    assert_eq!(ask(9, vec![], state(&forked, 9), Some(9)), Err(NotCosigned::Inconsistent));
    assert_eq!(ask(9, vec![], state(&tree, 5), Some(9)).map_err(|e| e.status()), Err(400));
    let unsigned = Submission { old: 0, path: vec![], checkpoint: state(&tree, 5) };
    assert_eq!(unsigned.judge(cosigner(2).key(), None).map_err(|e| e.status()), Err(403));
}

#[test]
fn two_histories_are_proven_for_all_sizes_and_one_history_for_none() {
    let [tree, forked] = histories();
    for new in 1..=20 {
        for old in 1..=new {
            for (older, is_fork) in [(&tree, false), (&forked, old > 3)] {
                let fork = Fork::find(state(older, old), state(&tree, new), &tree);
                assert_eq!(fork.is_some(), is_fork, "{old} and {new}");
                let Some(fork) = fork else { continue };
                assert_eq!(fork.check(log().key()), Ok(()), "{old} and {new}");
                assert_eq!(Fork::parse(&fork.to_string()), Ok(fork));
            }
            let path = if old == new { vec![] } else { tree.whole_consistency(old, new) };
            let honest = Fork { older: state(&tree, old), newer: state(&tree, new), path };
            assert_eq!(honest.check(log().key()), Err(LogError::NoFork), "{old} and {new}");
        }
    }
}

proptest! {
    #[test]
    fn no_text_makes_a_reader_panic_and_what_is_read_is_written_alike(cut in 0_usize..900, with in "[ -~\n\u{2014}]{0,12}") {
        let [tree, _] = histories();
        let submission =
            Submission { old: 5, path: tree.consistency(5, 9).unwrap(), checkpoint: state(&tree, 9) }.to_string();
        let policy = Policy::any_of(1, &[(cosigner(2).key().clone(), None)]).unwrap().to_string();
        let disavowal =
            Disavowal::sign(&SecretKey::from_seed([9; 32]), state(&tree, 9), tree.inclusion(0, 9).unwrap()).to_string();
        for text in [PROOF, &submission, &policy, &disavowal] {
            let at = (0..=cut % text.len()).rev().find(|at| text.is_char_boundary(*at)).unwrap();
            let changed = format!("{}{with}{}", &text[..at], &text[at..]);
            if let Ok(proof) = Proof::parse(&changed) {
                prop_assert_eq!(Proof::parse(&proof.to_string()), Ok(proof));
            }
            if let Ok(submission) = Submission::parse(&changed) {
                prop_assert_eq!(Submission::parse(&submission.to_string()), Ok(submission));
            }
            if let Ok(policy) = changed.parse::<Policy>() {
                prop_assert_eq!(policy.to_string().parse::<Policy>(), Ok(policy));
            }
            if let Ok(disavowal) = Disavowal::parse(&changed) {
                prop_assert_eq!(Disavowal::parse(&disavowal.to_string()), Ok(disavowal));
            }
            let _ = (Fork::parse(&changed), SignedCheckpoint::parse(&changed));
        }
    }
}
