//! A backup, restored elsewhere: the same person with the same things, and nothing that was taken back since.

use std::{fs, path::Path};

use serde_json::Value;

use crate::harness::{Knack, Outcome, finish, knack, text};

const PHRASE: &str = "insecure passphrase for tests";

/// Backs a home up; the file.
pub fn backup(home: &Knack) -> String {
    let file = home.file("knack.age");
    finish(home.command(&["node", "backup", &file]).env("KNACK_PASSPHRASE", PHRASE)).ok();
    file
}

fn restore(home: &Path, file: &str, phrase: &str) -> Outcome {
    finish(
        knack()
            .arg("--home")
            .arg(home)
            .args(["node", "restore", file, "--json"])
            .env("KNACK_PASSPHRASE", phrase),
    )
}

/// The home of a new computer, in which `knack init` was run already.
pub fn restored(file: &str) -> Knack {
    let home = Knack::new("new");
    home.status();
    restore(home.home(), file, PHRASE).ok();
    home
}

#[test]
fn a_backup_makes_the_same_home_on_another_computer() {
    let [school, ada] = Knack::cast(["school", "ada"]);
    school.award(&ada, "rust", 4);
    ada.json(&["profile", "--claim", "python=2", "--region", "DE"]);
    ada.json(&["trust", "add", &school.did(), "--name", "School"]);
    fs::write(ada.file("plant.csv"), "skill\nCoil loading\n").expect("written");
    ada.json(&["skill", "import", &ada.file("plant.csv"), "--release", "1.2"]);
    ada.json(&["publish"]);
    assert_eq!(ada.status()["backed_up"], Value::Null);
    let said = ada.run(&["status"]).ok().stdout;
    assert!(said.contains("knack node backup"), "{said}");
    let file = backup(&ada);
    assert!(ada.status()["backed_up"].is_string());
    let sealed = fs::read(&file).expect("written");
    assert!(sealed.starts_with(b"age-encryption.org/v1"), "others read it with age");

    let new = restored(&file);
    for command in [
        &["credential", "list"][..],
        &["profile"],
        &["trust", "list"],
        &["credential", "disclosures"],
        &["issuer", "list"],
    ] {
        assert_eq!(new.json(command), ada.json(command), "{command:?}");
    }
    let taxonomy = |home: &Knack| fs::read(home.home().join("taxonomies/plant/1.2.tsv")).expect("a taxonomy");
    assert_eq!(taxonomy(&new), taxonomy(&ada));
    assert_eq!((new.did(), new.view()), (ada.did(), ada.view()));
    assert_eq!(new.status()["published_until"], Value::Null, "the old computer may have withdrawn it");

    let occupied = restore(new.home(), &file, PHRASE);
    assert_eq!(occupied.code, Some(1), "{occupied:?}");
    assert!(occupied.stdout.contains("there is already a home in"), "{occupied:?}");
    let empty = tempfile::tempdir().expect("a folder");
    let wrong = restore(&empty.path().join("home"), &file, "seven quiet lakes");
    assert!(wrong.code == Some(1) && wrong.stdout.contains("passphrase"), "{wrong:?}");
    let foreign = restore(&empty.path().join("home"), "Cargo.toml", PHRASE);
    assert!(foreign.code == Some(1) && foreign.stdout.contains("not a backup"), "{foreign:?}");
    // What failed before is in nobody's way.
    restore(&empty.path().join("home"), &file, PHRASE).ok();
}

#[test]
fn an_old_backup_brings_back_nothing_that_was_withdrawn_and_can_publish_and_withdraw() {
    let [mut witness, mut ada] = Knack::cast(["witness", "ada"]);
    witness.up(&[]);
    let bootstrap = witness.listen().to_vec();
    ada.json(&["profile", "--claim", "rust=3"]);
    ada.up(&bootstrap);
    ada.json(&["publish"]);
    witness.knows(1);
    let file = backup(&ada);
    ada.json(&["withdraw"]);
    witness.knows(0);
    ada.stop();

    let mut new = restored(&file);
    new.up(&bootstrap);
    assert_eq!(new.status()["published_until"], Value::Null);
    new.json(&["publish"]);
    witness.knows(1);
    new.json(&["withdraw"]);
    witness.knows(0);
}

#[test]
fn of_24_words_the_same_did_is_made() {
    let ada = Knack::new("ada");
    let words = text(&ada.json(&["node", "backup", "--recovery-words"])["recovery_words"]);
    assert_eq!(words.split(' ').count(), 24);
    let dir = tempfile::tempdir().expect("a folder");
    let make = |words: &str| {
        let file = dir.path().join("words");
        fs::write(&file, words).expect("written");
        let mut command = knack();
        command.arg("--home").arg(dir.path().join("home")).args([
            "node",
            "restore",
            "--recovery-words",
            "--json",
        ]);
        finish(command.stdin(fs::File::open(file).expect("words")))
    };
    let wrong = make(&words.replacen(' ', " zoo ", 1));
    assert_eq!(wrong.code, Some(2), "{wrong:?}");
    assert_eq!(make(&words).ok().json()["did"], ada.did());
}

#[test]
fn a_backup_has_a_fixed_cost_and_a_normalised_passphrase() {
    let ada = Knack::new("ada");
    let [file, phrase, new] = ["knack.age", "phrase", "new"].map(|name| ada.file(name));
    let utf16: Vec<u8> =
        "\u{feff}gru\u{308}ne Wiesen \r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    fs::write(&phrase, utf16).expect("written");
    ada.json(&["node", "backup", &file, "--passphrase-file", &phrase]);
    assert_eq!(restore(Path::new(&new), &file, "grüne Wiesen").ok().json()["did"], ada.did());

    let mut sealed = fs::read(&file).expect("written");
    let at = sealed[..64].windows(4).position(|bytes| bytes == b" 18\n").expect("work factor 18");
    sealed[at + 1] = b'2';
    fs::write(&file, sealed).expect("written");
    let refused = restore(Path::new(&ada.file("other")), &file, "grüne Wiesen");
    assert!(refused.stdout.contains("work factor is 28"), "{refused:?}");
}

/// Release e268c98 sealed this sample home at work factor 19, with a byte-order mark and a decomposed letter in the passphrase.
#[test]
fn a_backup_of_an_earlier_release_opens_with_the_plain_passphrase() {
    let new = Knack::new("new");
    restore(new.home(), &format!("{}/backup.age", super::FORMER), "grüne stille Wiesen").ok();
    assert_eq!(new.did(), "did:key:z6Mkvh1CovQsNLqatPAJVAB8nxRT7GCf3hFJ4omsUBHavrAZ");
}

#[test]
fn a_misspelt_recovery_word_is_counted_from_one() {
    let mut words = ["abandon"; 24];
    words[4] = "abandonn";
    let error = knackmesh::backup::root(&words.join(" ")).map(drop).expect_err("misspelt");
    assert!(error.to_string().contains("word 5 "), "{error}");
}
