//! Migrating released homes: the format that keeps earlier releases out, and the backup that a hub writes first.

use std::{
    fs::{self, File},
    path::{Path, PathBuf},
};

use knackmesh::home::Home;

use super::{FIRST_WITH_WORKSPACES, LATEST, RELEASES, hosted::assert_barred};
use crate::{
    harness::{Knack, finish, machine::Killer, text},
    homes::{json, trouble::on_a_small_disk},
};

const FORMAT: u8 = 11;

/// The formats of a home, its further profiles and its workspaces.
fn formats(home: &Knack) -> Vec<u8> {
    let home = Home::find(Some(home.home().to_owned())).expect("a home");
    let homes = [home.profiles().expect("listed"), home.workspaces().expect("listed")].concat();
    let format = |home: &Home| {
        rusqlite::Connection::open(home.own())?.pragma_query_value(None, "user_version", |row| row.get(0))
    };
    homes.iter().map(|home| format(home).expect("a store")).collect()
}

fn folder(hub: &Knack) -> PathBuf {
    hub.home().join("upgrade-backup")
}

fn recovery_secret(hub: &Knack) -> String {
    text(&hub.json(&["hub", "recovery-secret"])["recovery_secret"])
}

/// The formats of the SQLite files in a hub's backup. Each begins at a multiple of the page size.
fn backed_up_formats(hub: &Knack) -> Vec<u8> {
    let mut plain = File::create(hub.file("plain")).expect("a file");
    knackmesh::backup::open(&folder(hub).join("hub.age"), &mut plain, recovery_secret(hub))
        .expect("it opens");
    let plain = fs::read(hub.file("plain")).expect("read");
    plain.chunks(4096).filter(|page| page.starts_with(b"SQLite format 3\0")).map(|page| page[63]).collect()
}

#[test]
fn a_home_migrates_with_its_profiles_whichever_is_opened_first() {
    for profile in ["main", "evenings"] {
        let worker = LATEST.home("worker");
        assert_eq!(formats(&worker), [10, 10]);
        worker.json(&["--profile", profile, "trust", "list"]);
        assert_eq!(formats(&worker), [FORMAT; 2]);
        assert!(!folder(&worker).exists(), "only a hub backs itself up");
    }
}

#[test]
fn a_hub_first_backs_itself_up_in_the_format_that_it_had() {
    for (release, name, before) in [
        (&RELEASES[0], "hub", &[8][..]),
        (&RELEASES[1], "guild", &[9]),
        (FIRST_WITH_WORKSPACES, "association", &[9; 5]),
        (LATEST, "association", &[10; 5]),
    ] {
        let hub = release.home(name);
        let mailboxes = hub.json(&["hub", "status"])["mailboxes"].clone();
        assert_eq!(formats(&hub), vec![FORMAT; before.len()]);
        assert_eq!(backed_up_formats(&hub), before);

        let copy = release.fresh("copy");
        let mut restore = copy.command(&["node", "restore", "hub.age", "--without-log"]);
        finish(restore.env("KNACK_PASSPHRASE", recovery_secret(&hub)).current_dir(folder(&hub))).ok();
        assert_eq!((copy.did(), formats(&copy)), (hub.did(), formats(&hub)));
        assert_eq!(copy.json(&["hub", "status"])["mailboxes"], mailboxes);
    }
}

#[test]
fn a_workspace_that_is_opened_first_has_its_hub_backed_up_and_a_damaged_one_is_left_out() {
    let hub = FIRST_WITH_WORKSPACES.home("association");
    let workspaces = hub.home().join("workspaces");
    fs::write(workspaces.join("3fa3117dc3/own.db"), "damaged".repeat(1000)).expect("written");
    json(&workspaces.join("34a77d2bf4"), &["trust", "list"]);
    assert_eq!(backed_up_formats(&hub), [9; 4]);
}

#[test]
fn the_backup_is_deleted_after_fourteen_days() {
    let mut hub = LATEST.home("hub");
    for (days, is_kept) in [(0, true), (13, true), (15, false)] {
        hub.environment = LATEST.clock(days);
        hub.json(&["node", "confirm-clock"]);
        hub.json(&["hub", "status"]);
        assert_eq!(folder(&hub).exists(), is_kept, "after {days} days");
    }
}

#[test]
fn a_hub_and_its_backup_are_whole_wherever_the_upgrade_was_killed() {
    let killer = Killer::of_files("");
    for sync in 1.. {
        let hub = FIRST_WITH_WORKSPACES.home("association");
        // Stretching the release's passphrase would take seconds in each round.
        let settings = fs::read_to_string(hub.home().join("hub.toml")).expect("settings");
        let settings =
            settings.replace("square guide office paper frown canvas wagon", "insecure passphrase for tests");
        fs::write(hub.home().join("hub.toml"), settings).expect("written");
        let mut first = hub.command(&["hub", "organisation"]);
        killer.arm(&mut first, sync);
        assert_eq!(finish(&mut first).code, None, "it is killed at sync {sync}");
        assert_barred(&hub);
        assert_eq!(backed_up_formats(&hub), [9; 5], "killed at sync {sync}");
        assert!(!folder(&hub).with_extension("partial").exists());
        // The kill came between two workspaces. The others migrate when they are opened.
        if formats(&hub).iter().filter(|format| **format == FORMAT).count() == 2 {
            for workspace in fs::read_dir(hub.home().join("workspaces")).expect("listed") {
                json(&workspace.expect("an entry").path(), &["trust", "list"]);
            }
            assert_eq!((formats(&hub), backed_up_formats(&hub)), (vec![FORMAT; 5], vec![9; 5]));
            break;
        }
    }
}

#[test]
fn an_upgrade_leaves_no_applicant_in_plain_text_wherever_it_was_killed() {
    const CV: &str = "Ten years of practice.";
    let shown = |home: &Path, name: &str| {
        let mut files = Vec::from_iter(["own.db", "own.db-wal"].map(|file| home.join(file)));
        files.extend(
            fs::read_dir(home.join("cvs")).into_iter().flatten().map(|file| file.expect("a file").path()),
        );
        let bytes = Vec::from_iter(files.iter().filter_map(|file| fs::read(file).ok())).concat();
        [CV, name].map(|marker| String::from_utf8_lossy(&bytes).contains(marker))
    };
    let hub = LATEST.home("association");
    let workspace = hub.home().join("workspaces/b6ea92569a");
    assert_eq!(shown(&workspace, "Eva Sample"), [true; 2]);
    hub.json(&["hub", "status"]);
    assert_eq!(shown(&workspace, "Eva Sample"), [false; 2], "although it was not opened");

    let killer = Killer::of_files("");
    for sync in 1.. {
        let firm = LATEST.home("firm");
        let mut first = firm.command(&["trust", "list"]);
        killer.arm(&mut first, sync);
        let has_finished = finish(&mut first).code.is_some();
        firm.json(&["inquiry", "cv", "1", "--out", &firm.file("saved")]);
        assert!(fs::read_to_string(firm.file("saved")).expect("saved").contains(CV), "killed at sync {sync}");
        assert_eq!(shown(firm.home(), "Ada Sample"), [false; 2], "killed at sync {sync}");
        assert_eq!(fs::read_dir(firm.home().join("cvs")).expect("listed").count(), 1);
        if has_finished {
            assert!(sync > 10, "it was killed only {sync} times");
            break;
        }
    }
}

#[test]
fn a_hub_without_room_for_its_backup_is_not_migrated_and_a_read_only_one_is_read() {
    let homes = FIRST_WITH_WORKSPACES.fixture("homes.tar.gz");
    on_a_small_disk(&format!(
        r#"
        knack() {{ "$K" --home "$D/association" "$@"; }}
        stores() {{ cat "$D"/association/own.db "$D"/association/workspaces/*/own.db | cksum; }}
        remount() {{ mount --options-mode ignore -o "remount,$1" "$D"; }}
        remount size=16m; tar -xzf "{homes}" --no-same-owner -C "$D" association
        before=$(stores)
        for size in 4m 6m; do
            remount size=$size
            knack hub organisation 2>&1 | grep -qi 'could not back itself up, so it was not upgraded.*no space left'
            [ "$(stores)" = "$before" ]
            [ -z "$(find "$D" -name 'upgrade-backup*')" ]
        done
        remount ro; knack trust list
        remount rw,size=16m; knack hub organisation | grep -q barred
        [ -s "$D/association/upgrade-backup/hub.age" ]
        "#
    ));
}
