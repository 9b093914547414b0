//! Logs among real nodes: cosigned by request, caught with two histories, and disavowed.

use std::{
    fs::{self, File},
    path::Path,
    process::Command,
};

use knackmesh_protocol::{
    credential::Credential,
    id::Id,
    key::SecretKey,
    log::{Checkpoint, Proof, SignedCheckpoint, Signer, Tree, entry, tree},
};
use serde_json::{Value, json};

use crate::{
    consent::{holding, traces_of},
    harness::{Knack, finish, knack, text, until},
};

#[test]
#[virtual_time]
fn an_issuer_with_two_histories_is_caught_by_a_node_that_never_met_it() {
    let [school, mut ada, mut ben, mut stranger] = Knack::cast(["school", "ada", "ben", "stranger"]);
    school.json(&["issuer", "log", "start", "school.example/log/1"]);
    // Both copies of the home sign, each for another holder.
    let copy = school.file("copy");
    let copied = Command::new("cp").arg("-a").arg(school.home()).arg(&copy).status().expect("cp runs");
    assert!(copied.success());
    let diploma = |home: &str, holder: &Knack| {
        let file = holder.file("diploma.json");
        let run = |args: &[&str]| finish(knack().args(["--home", home]).args(args)).ok();
        run(&["issue", "--to", &holder.did(), "--skill", "rust", "--level", "4", "--out", &file]);
        run(&["issuer", "log", "publish", "--out", &holder.file("www")]);
        let imported = holder.json(&["import", &file]);
        assert_eq!(imported[0]["imported"]["credential"]["log"]["state"], "logged", "{imported:#}");
        file
    };
    let [first, _] = [(school.home().to_str().expect("UTF-8"), &ada), (&copy, &ben)]
        .map(|(home, holder)| diploma(home, holder));

    stranger.up(&[]);
    let bootstrap = stranger.listen().to_vec();
    ada.up(&bootstrap);
    ben.up(&bootstrap);
    // The stranger is shown one of them alone, and learns of the other from the network.
    until("the stranger knows of both histories", || {
        let found = stranger.json(&["verify", &first, "--offline"])["log"].clone();
        assert_eq!(text(&found["state"]), "logged", "{found:#}");
        (found["forked"] == true).then_some(())
    });
    let said = stranger.run(&["verify", &first, "--offline"]).ok().stdout;
    assert!(said.contains("the log school.example/log/1 has presented a split view"), "{said}");

    // The other history came from Ben's credential, but nobody learns whose it is.
    let traces = traces_of(&ben.did());
    let names_ben = |home: &Knack| traces.iter().any(|trace| !holding(home.home(), trace).is_empty());
    assert_eq!([&ben, &ada, &stranger].map(names_ben), [true, false, false]);
}

fn publish(school: &Knack) -> Value {
    school.json(&["issuer", "log", "publish", "--out", &school.file("www")])
}

/// What a home finds out of a credential's log.
fn found(verifier: &Knack, file: &str) -> Value {
    verifier.json(&["verify", file, "--offline"])["log"].clone()
}

/// Another home with all that this one has now.
fn twin(of: &Knack) -> Knack {
    let twin = Knack::new("twin");
    fs::remove_dir_all(twin.home()).expect("a home");
    assert!(
        Command::new("cp").arg("-a").arg(of.home()).arg(twin.home()).status().expect("cp runs").success()
    );
    twin
}

#[test]
#[virtual_time]
fn two_schools_and_a_chamber_cosign_each_other_through_their_nodes() {
    let mut all = Knack::cast(["chamber", "north", "south"]);
    let places = all.each_ref().map(|home| text(&home.json(&["issuer", "log", "cosign"])["at_node"]));
    for (at, home) in all.iter().enumerate() {
        let [one, other] = [(at + 1) % 3, (at + 2) % 3];
        let name = format!("{}.example/log/1", home.name);
        let log = home.json(&[
            "issuer",
            "log",
            "start",
            &name,
            "--cosigner",
            &places[one],
            "--cosigner",
            &places[other],
        ]);
        all[one].json(&["issuer", "log", "cosign", &text(&log["log"]), "--copy"]);
        all[other].json(&["issuer", "log", "cosign", &text(&log["log"])]);
    }
    let alone = all[1].run(&["issuer", "log", "publish", "--out", &all[1].file("www")]);
    assert!(alone.code == Some(6) && alone.stderr.contains("knack up"), "{alone:?}");
    let mut old = twin(&all[1]);

    all[0].up(&[]);
    let bootstrap = all[0].listen().to_vec();
    all[1..].iter_mut().for_each(|home| home.up(&bootstrap));
    let reaches_both = |home: &Knack| {
        until("both cosigners answer", || {
            home.json(&["issuer", "log", "check"])["cosigners"].get(1).map(drop)
        });
    };
    for home in &all {
        reaches_both(home);
        let published = publish(home);
        assert_eq!(
            (&published["cosigners"], published["copies"].as_array().map(Vec::len)),
            (&json!(2), Some(1))
        );
    }
    all[1].stop();
    old.up(&bootstrap);
    until("the copy is fetched", || (old.run(&["issuer", "log", "recover"]).code == Some(0)).then_some(()));
    reaches_both(&old);
    old.issue(&all[0], "rust", 1);
    assert_eq!(publish(&old)["entries"], 512);
}

/// The chamber never saw a state of the size that Ada was shown.
#[test]
#[virtual_time]
fn histories_of_different_sizes_are_caught_by_a_copy_and_told_to_who_comes_late() {
    let [mut school, mut chamber, mut ada, mut late] = Knack::cast(["school", "chamber", "ada", "late"]);
    chamber.up(&[]);
    let place =
        format!("{}@{}", text(&chamber.json(&["issuer", "log", "cosign"])["cosigner"]), chamber.listen()[0]);
    let log =
        text(&school.json(&["issuer", "log", "start", "school.example/log/1", "--cosigner", &place])["log"]);
    chamber.json(&["issuer", "log", "cosign", &log, "--copy"]);
    school.up(&[]);
    let diploma = school.issue(&late, "rust", 4);
    publish(&school);
    let secret = school.issue(&ada, "rust", 5);
    school.stop();

    // The school's key signs a log of that one credential, which it shows to Ada alone.
    let read = |file: &Path| fs::read_to_string(file).expect("there");
    let seed: Id = read(&school.home().join("log/key")).parse().expect("a key");
    let signer = Signer::log("school.example/log/1", SecretKey::from_seed(seed.0)).expect("a name");
    let root =
        tree::leaf(&entry(&[1; 32], Credential::parse(&read(secret.as_ref())).expect("a credential").id()));
    let tree: Tree = [root; 128].into_iter().collect();
    let state = Checkpoint {
        origin: signer.key().name().to_owned(),
        size: 128,
        root: tree.root(128).expect("a root"),
    };
    let (path, checkpoint) =
        (tree.inclusion(0, 128).expect("a path"), SignedCheckpoint::sign(state, &signer));
    fs::write(
        format!("{secret}.tlog-proof"),
        Proof { salt: [1; 32], index: 0, path, checkpoint }.to_string(),
    )
    .expect("written");
    ada.json(&["import", &secret]);
    // A newer state does not make her forget the one that she was shown.
    assert!(found(&ada, &diploma)["forked"].is_null());

    ada.up(chamber.listen());
    until("Ada is told", || (found(&ada, &diploma)["forked"] == true).then_some(()));
    chamber.stop();
    late.up(ada.listen());
    until("who comes late is told", || (found(&late, &diploma)["forked"] == true).then_some(()));
    assert_eq!(found(&late, &diploma)["state"], "logged");
}

#[test]
fn a_disavowal_reaches_nodes_that_never_met_the_school() {
    let [mut school, mut between, mut employer] = Knack::cast(["school", "between", "employer"]);
    let started = school.json(&["issuer", "log", "start", "school.example/log/1"]);
    let genuine = school.issue(&employer, "rust", 1);
    publish(&school);
    let thief = twin(&school);
    let forged = thief.issue(&employer, "rust", 5);
    publish(&thief);
    assert_eq!(found(&employer, &forged)["state"], "logged");

    between.up(&[]);
    school.up(between.listen());
    until("they have met", || (school.status()["peers"] == 1).then_some(()));
    fs::write(school.file("words"), text(&started["recovery_words"])).expect("written");
    let words = File::open(school.file("words")).expect("there");
    finish(school.command(&["issuer", "log", "disavow", "--out", &school.file("disavowal")]).stdin(words))
        .ok();
    let learns = |home: &Knack| {
        until("the word comes", || (found(home, &forged)["state"] == "disavowed").then_some(()))
    };
    learns(&between);
    school.stop();
    employer.up(between.listen());
    learns(&employer);
    assert_eq!(found(&employer, &genuine)["state"], "logged");
}
