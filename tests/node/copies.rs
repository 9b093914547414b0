//! A home that was copied: restored from an older copy, or in use twice.

use std::process::Command;

use crate::harness::{Knack, until};

/// Copies a home as a backup does, or puts the copy in its place.
fn copy(from: &str, to: &str) {
    let script = r#"rm -rf -- "$2" && cp -a -- "$1" "$2""#;
    let status = Command::new("sh").args(["-c", script, "copy", from, to]).status();
    assert!(status.expect("a shell").success());
}

#[test]
#[virtual_time]
fn a_home_restored_from_a_backup_withdraws_what_it_published_since() {
    let [mut other, mut holder] = Knack::cast(["other", "holder"]);
    other.up(&[]);
    let bootstrap = other.listen().to_vec();
    holder.json(&["profile", "--claim", "rust=3"]);
    let (home, backup) = (holder.home().to_str().expect("UTF-8").to_owned(), holder.file("backup"));
    let publish = |holder: &mut Knack| {
        holder.up(&bootstrap);
        holder.json(&["publish"]);
        other.knows(1);
        holder.stop();
    };
    publish(&mut holder);
    copy(&home, &backup);
    publish(&mut holder);

    copy(&backup, &home);
    holder.up(&bootstrap);
    until("somebody is connected", || (holder.status()["peers"].as_u64() >= Some(1)).then_some(()));
    let withdrawn = holder.json(&["withdraw"]);
    assert_eq!((&withdrawn["acknowledged"], &withdrawn["refused"]), (&1.into(), &0.into()), "{withdrawn}");
    // It held nothing when it signed, not some time later.
    assert_eq!(other.status()["index"]["summaries"], 0);
    assert!(other.finds("rust").is_empty());
}

#[test]
fn a_home_that_remembers_no_publication_withdraws_it_all_the_same() {
    let [mut other, mut holder] = Knack::cast(["other", "holder"]);
    other.up(&[]);
    let bootstrap = other.listen().to_vec();
    holder.json(&["profile", "--claim", "rust=3"]);
    let (home, backup) = (holder.home().to_str().expect("UTF-8").to_owned(), holder.file("backup"));
    copy(&home, &backup);
    holder.up(&bootstrap);
    holder.json(&["publish"]);
    other.knows(1);
    holder.stop();

    copy(&backup, &home);
    // Without a node it spreads at the next start.
    let withdrawn = holder.json(&["withdraw"]);
    assert_eq!((&withdrawn["was_published"], &withdrawn["announced"]), (&false.into(), &false.into()));
    holder.up(&bootstrap);
    other.knows(0);
}
