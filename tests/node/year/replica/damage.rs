//! A disk that changes the stores of a used hub, and leaves their modification times.

use std::{io, path::PathBuf, process::Command};

use knackmesh_node::store::replica::{Occasion, Recovery, Replica, Target, damaged_homes, newest};

use super::*;
use crate::harness::finish;

const PAGE: usize = 4096;

fn spoil(file: &Path, change: impl FnOnce(&mut [u8])) {
    let modified = fs::metadata(file).and_then(|file| file.modified()).expect("a time");
    let mut bytes = fs::read(file).expect("read");
    change(&mut bytes);
    fs::write(file, bytes).expect("written");
    fs::File::options().write(true).open(file).and_then(|file| file.set_modified(modified)).expect("dated");
}

pub fn zero_root_page(database: &Path, table: &str) {
    let root = "select rootpage from sqlite_schema where name = ?1";
    let page: u32 = rusqlite::Connection::open(database)
        .and_then(|c| c.query_row(root, [table], |row| row.get(0)))
        .expect("a table");
    spoil(database, |bytes| bytes[(page as usize - 1) * PAGE..][..PAGE].fill(0));
}

fn rows(database: &Path) -> [u32; 6] {
    let store = rusqlite::Connection::open(database).expect("a database");
    ["hub_rows", "roll", "saved_jobs", "inquiries", "pickups", "issued"].map(|table| {
        store.query_row(&format!("select count(*) from {table}"), [], |row| row.get(0)).expect("a table")
    })
}

fn copy(from: impl AsRef<Path>, to: impl AsRef<Path>) {
    let script = r#"rm -rf "$1" && cp -a "$0" "$1""#;
    finish(Command::new("sh").args(["-c", script]).arg(from.as_ref()).arg(to.as_ref())).ok();
}

/// The stores that a restore from the replica would find damaged. It stretches no passphrase.
fn damaged_in_replica(hub: &Home, target: &Target) -> io::Result<Vec<PathBuf>> {
    let storage = target.destination.open()?;
    let base = newest(&storage, &target.prefix)?.expect("a backup");
    let mut plain = tempfile::NamedTempFile::new_in(hub.dir())?;
    io::copy(&mut target.key.open(storage.read(&base.name)?)?, &mut plain)?;
    let mut recovery = Recovery::unpack(plain, hub)?;
    recovery.roll_forward(&storage)??;
    recovery.damaged()
}

#[test]
#[virtual_time]
fn fifty_damaged_pages_in_all_stores_are_reported_or_harmless_and_never_restored() {
    let _app = phone::install_app();
    let (mut guild, mut console) = Association::found();
    guild.confirm_the_members(&mut console);
    hiring::post(&mut guild.open_workspace(&mut console, HOSPITAL, RECRUITER, false));
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    guild.award(0);
    drop(guild.join(0));
    guild.stop();
    let hub = Home::find(Some(guild.hub.home().into())).expect("a home");
    let (workspaces, target) = (hub.workspaces().expect("folders"), Target::of(&hub).expect("a replica"));
    let mut stores = Vec::from_iter([&hub].into_iter().chain(&workspaces).map(Home::own));
    stores.push(hub.network().join("items.db"));
    assert_eq!(stores.len(), 5, "hub, console, employer, school and network");
    let saved = [(hub.dir().to_owned(), "home.saved"), (destination(&guild.hub).into(), "replica.saved")]
        .map(|(folder, name)| (folder, guild.hub.file(name)));
    saved.iter().for_each(|(folder, saved)| copy(folder, saved));

    for (seed, store) in (0..50_u8).zip(stores.iter().cycle()) {
        saved.iter().for_each(|(folder, saved)| copy(saved, folder));
        let (is_own, mut dice) =
            (store.ends_with("own.db"), blake3::Hasher::new().update(&[seed]).finalize_xof());
        let expected = is_own.then(|| rows(store));
        spoil(store, |bytes| {
            let mut place = [0; 4];
            dice.fill(&mut place);
            let at = u32::from_le_bytes(place) as usize % bytes.len();
            match is_own && seed % 2 == 0 {
                true => bytes[at] ^= 1,
                false => dice.fill(&mut bytes[at - at % PAGE..][..PAGE]),
            }
        });
        if is_own {
            let replica = Replica::of(&hub);
            let refused = replica.write_daily_backup(&workspaces, &target, Occasion::Restart);
            assert!(refused.is_err(), "seed {seed}");
            let reported = Vec::from_iter(damaged_homes(&hub).expect("folders").iter().map(Home::own));
            assert_eq!(reported, std::slice::from_ref(store), "seed {seed}");
            assert_eq!(replica.repair(1).expect("repaired").len(), 1, "seed {seed}");
            // A repair adds rows to the hub's table.
            let (found, expected) = (rows(store), expected.expect("counts"));
            assert!(found[0] >= expected[0] && found[1..] == expected[1..], "seed {seed}: {found:?}");
        } else {
            let search = |guild: &mut Association| {
                guild.hub.up(&[]);
                world::sleep(MINUTE);
                let found = guild.run_at(HOSPITAL, &["query", "nurse"]).json();
                let (found, store) = (found["results"].as_array().map(Vec::len), check(&guild.hub, "store"));
                guild.hub.stop();
                (found, store)
            };
            let (mut found, store) = search(&mut guild);
            if store["state"] == "wrong" {
                assert!(text(&store["try"]).contains("restart the hub"), "seed {seed}: {store}");
                found = search(&mut guild).0;
            }
            assert_eq!(found, Some(1), "seed {seed}");
        }
        assert_eq!(
            damaged_in_replica(&hub, &target).expect("a restore"),
            [""; 0].map(PathBuf::from),
            "seed {seed}"
        );
    }
}

#[test]
#[virtual_time]
fn a_restore_refuses_a_damaged_store_and_names_it() {
    /// Damages a store once the backup has checked it.
    struct Sink(fs::File, Option<PathBuf>);
    impl io::Write for Sink {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            if let Some(database) = self.1.take() {
                zero_root_page(&database, "pickups");
            }
            self.0.write(bytes)
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }
    let (mut guild, mut console) = Association::found();
    guild.open_workspace(&mut console, COLLEGE, TEACHER, true);
    let database = guild.home_of(COLLEGE).join("own.db");
    guild.stop();
    let (hub, other) = (Home::find(Some(guild.hub.home().into())).expect("a home"), Knack::new("other"));
    let [file, phrase] = ["damaged.age", "phrase"].map(|name| other.file(name));
    // The backup begins with the hub's files, and this one overflows its buffers.
    let mut ballast = vec![0; 1 << 20];
    blake3::Hasher::new().finalize_xof().fill(&mut ballast);
    let received = hub.dir().join("received");
    fs::create_dir_all(&received)
        .and_then(|()| fs::write(received.join("sample"), ballast))
        .expect("written");
    let mut sink = Sink(fs::File::create(&file).expect("a file"), Some(database.clone()));
    Replica::of(&hub)
        .write_backup(&[], &Target::of(&hub).expect("a replica").key, &mut sink)
        .expect("written");

    fs::write(&phrase, PHRASE).expect("written");
    let refused = other.run(&["node", "restore", &file, "--passphrase-file", &phrase]);
    let name = database.strip_prefix(hub.dir()).expect("in the home").display().to_string();
    let says = |part: &str| refused.stderr.contains(part);
    assert!(refused.code == Some(1) && says("has a damaged store") && says(&name), "{refused:?}");
    assert!(!other.home().join("hub.toml").exists());
}

#[test]
#[virtual_time]
fn a_hub_with_a_damaged_table_advises_the_repair_and_does_not_blame_the_network() {
    let (mut guild, _) = Association::found();
    guild.stop();
    zero_root_page(&guild.hub.home().join("own.db"), "hub_rows");
    guild.hub.up(&[]);
    world::sleep(MINUTE);
    assert!(text(&check(&guild.hub, "hub")["try"]).contains("hub replica --repair"));
    assert_eq!(check(&guild.hub, "peers")["state"], "good");
}
