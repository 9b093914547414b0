#![allow(clippy::unwrap_used)]

use std::fs;

use knackmesh_host::{backup, clock::now};
use knackmesh_protocol::limits::{HUB_BACKUP_EVERY_MS, HUB_BACKUPS_KEPT, JOURNAL_ENDING_WAIT_MS};
use tempfile::{NamedTempFile, TempDir};

use super::{entries::Reader, *};
use crate::{Store, database::beside};

const PHRASE: &str = "insecure passphrase for tests";

/// A seeded stream of numbers.
struct Dice(blake3::OutputReader);

impl Dice {
    fn new(seed: u8) -> Self {
        Dice(blake3::Hasher::new().update(&[seed]).finalize_xof())
    }

    fn below(&mut self, bound: usize) -> usize {
        let mut bytes = [0; 4];
        self.0.fill(&mut bytes);
        u32::from_le_bytes(bytes) as usize % bound
    }
}

/// A hub and one workspace.
struct Hub {
    stores: [Store; 2],
    replica: Arc<Replica>,
    _dir: TempDir,
}

fn homes(dir: &Path) -> [Home; 2] {
    let hub = Home::find(Some(dir.to_owned())).unwrap();
    [hub.clone(), hub.workspace("ab").unwrap()]
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).unwrap();
    for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
        let (file, to) = (entry.metadata().unwrap(), to.join(entry.file_name()));
        if file.is_dir() {
            copy(&entry.path(), &to);
        } else {
            fs::copy(entry.path(), &to).unwrap();
            fs::File::options().write(true).open(to).unwrap().set_modified(file.modified().unwrap()).unwrap();
        }
    }
}

fn sql(store: &Store, statements: &str) {
    store.database.write(|c| c.execute_batch(statements)).unwrap();
}

impl Hub {
    fn new(folder: &Path) -> Self {
        let dir = TempDir::new().unwrap();
        fs::write(dir.path().join("hub.toml"), "").unwrap();
        homes(dir.path()).iter().for_each(|home| assert!(home.init().unwrap()));
        let hub = Hub::open(dir);
        for store in &hub.stores {
            sql(store, "create table sample (number integer primary key, bytes blob)");
            store.flush().unwrap();
        }
        let (destination, key) =
            (Destination::Folder(folder.to_owned()), BackupKey::generate(PHRASE).unwrap());
        hub.replica
            .configure(Some(Target { destination, prefix: "hub-01".into(), passphrase: PHRASE.into(), key }))
            .unwrap();
        hub.back_up(Occasion::Due).unwrap();
        hub
    }

    fn open(dir: TempDir) -> Self {
        let homes = homes(dir.path());
        Hub {
            replica: Replica::of(&homes[0]),
            stores: homes.map(|home| Store::open(&home).unwrap()),
            _dir: dir,
        }
    }

    fn dir(&self) -> &Path {
        self.replica.root.dir()
    }

    fn back_up(&self, occasion: Occasion) -> io::Result<()> {
        self.replica.write_daily_backup(
            &homes(self.dir())[1..],
            &Target::of(&self.replica.root).unwrap(),
            occasion,
        )
    }

    fn write(&self, home: usize, number: usize, bytes: usize) {
        sql(&self.stores[home], &format!("replace into sample values ({number}, randomblob({bytes}))"));
        self.stores[home].flush().unwrap();
    }

    /// Its files as a kill would leave them.
    fn image(&self) -> TempDir {
        let dir = TempDir::new().unwrap();
        copy(self.dir(), dir.path());
        dir
    }

    fn kill(self) -> TempDir {
        let image = self.image();
        fs::remove_dir_all(self.dir()).unwrap();
        image
    }

    fn contents(&self) -> Vec<Vec<blake3::Hash>> {
        let read = |c: &rusqlite::Connection| {
            assert_eq!(c.query_row("pragma integrity_check", [], |row| row.get::<_, String>(0))?, "ok");
            let mut rows = c.prepare("select bytes from sample order by number")?;
            rows.query_map([], |row| Ok(blake3::hash(&row.get::<_, Vec<u8>>(0)?)))?.collect()
        };
        self.stores.iter().map(|store| store.database.read(read).unwrap()).collect()
    }
}

fn restore_backup(mut sealed: &[u8]) -> io::Result<Hub> {
    let (dir, mut plain) = (TempDir::new()?, NamedTempFile::new()?);
    backup::open_from(&mut sealed, &mut plain, PHRASE).unwrap();
    let [home, _] = homes(dir.path());
    let mut recovery = Recovery::unpack(plain, &home)?;
    recovery.roll_forward(&recovery.find_journal(None, false)?.unwrap())??;
    assert_eq!(recovery.damaged()?, Vec::<PathBuf>::new());
    recovery.install(&home, 1)?;
    Ok(Hub::open(dir))
}

fn restore(folder: &Path) -> io::Result<Hub> {
    let newest = daily_backups(&Destination::Folder(folder.to_owned()).open()?)?.remove(0);
    restore_backup(&fs::read(folder.join(newest.name))?)
}

#[test]
fn a_restore_equals_the_hub_after_any_history() {
    for seed in 0..4 {
        let (folder, mut dice) = (TempDir::new().unwrap(), Dice::new(seed));
        let mut hub = Hub::new(folder.path());
        for step in 0..60 {
            let home = dice.below(2);
            match dice.below(16) {
                0 => hub = Hub::open(hub.kill()),
                1 => hub.stores[home].database.read(|c| c.execute_batch("vacuum")).unwrap(),
                2 => hub.stores[home].flush_erased().unwrap(),
                3 => hub.back_up(Occasion::Due).unwrap(),
                4 | 5 => hub.replica.replicate(true).unwrap(),
                6 => {
                    // More than a write-ahead log takes before a checkpoint.
                    sql(&hub.stores[home], "replace into sample values (0, zeroblob(4200000))");
                    hub.stores[home].flush().unwrap();
                    hub.write(home, 0, 1);
                }
                7 => {
                    sql(&hub.stores[home], "delete from sample");
                    hub.stores[home].database.read(|c| c.cache_flush()).unwrap();
                    hub.replica.replicate(true).unwrap();
                    hub.stores[home].undo();
                }
                8 => {
                    let image = hub.kill();
                    let other_program = rusqlite::Connection::open(homes(image.path())[home].own()).unwrap();
                    other_program.execute_batch("replace into sample values (1, randomblob(9000))").unwrap();
                    drop(other_program);
                    hub = Hub::open(image);
                }
                9 => {
                    hub.replica.replicate(true).unwrap();
                    let expected = hub.contents();
                    drop(hub.kill());
                    hub = restore(folder.path()).unwrap();
                    assert_eq!(hub.contents(), expected, "seed {seed}, step {step}");
                }
                _ => hub.write(home, dice.below(8), dice.below(30_000)),
            }
        }
        let expected = hub.contents();
        hub.replica.replicate(true).unwrap();
        assert_eq!(restore(folder.path()).unwrap().contents(), expected, "seed {seed}");
    }
}

#[test]
fn a_kill_costs_no_copy_of_a_database_and_closing_ships_the_rest() {
    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    hub.write(0, 0, 1_000_000);
    hub.stores.iter().for_each(|store| store.flush_erased().unwrap());
    hub.replica.replicate(true).unwrap();
    hub.write(0, 1, 10);
    let hub = Hub::open(hub.kill());
    assert!((1..100_000).contains(&hub.replica.progress().waiting_bytes));
    hub.write(1, 1, 10);
    fs::write(hub.dir().join("workspaces/ab/tokens.json"), "[]").unwrap();
    let expected = hub.contents();
    drop(hub);
    let restored = restore(folder.path()).unwrap();
    assert_eq!(restored.contents(), expected);
    assert_eq!(fs::read(restored.dir().join("workspaces/ab/tokens.json")).unwrap(), b"[]");
}

#[test]
fn commits_and_erasures_go_on_while_a_backup_is_read() {
    struct Busy<'a>(&'a Hub, Vec<u8>, usize);
    impl io::Write for Busy<'_> {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.2 += 1;
            for home in 0..2 {
                self.0.write(home, self.2 % 3, 50_000);
                self.0.stores[home].flush_erased().unwrap();
            }
            self.1.write(bytes)
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }
    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    (0..2).for_each(|home| hub.write(home, 0, 300_000));
    let mut busy = Busy(&hub, Vec::new(), 0);
    hub.replica.write_backup(&[], &BackupKey::generate(PHRASE).unwrap(), &mut busy).unwrap();
    assert!(busy.2 > 5);
    assert_eq!(restore_backup(&busy.1).unwrap().contents(), hub.contents());
}

#[test]
fn a_bad_segment_is_named() {
    let (folder, mut dice) = (TempDir::new().unwrap(), Dice::new(0));
    let hub = Hub::new(folder.path());
    for number in 0..3 {
        hub.write(1, number, 100_000);
        hub.replica.replicate(true).unwrap();
    }
    let target = Target::of(&hub.replica.root).unwrap();
    let (name, later) = (target.segment(4), fs::read(folder.path().join(target.segment(5))).unwrap());
    let (file, error) = (folder.path().join(&name), || restore(folder.path()).err().unwrap().to_string());
    let good = fs::read(&file).unwrap();
    for bound in [1, 100, 600, good.len(), good.len()] {
        let (mut altered, at) = (good.clone(), dice.below(bound));
        altered[at] ^= 1;
        for bad in [&altered, &good[..at]] {
            fs::write(&file, bad).unwrap();
            assert_eq!(error(), format!("{name} is truncated or altered"), "byte {at}");
        }
    }
    fs::write(&file, later).unwrap();
    assert_eq!(error(), format!("{name} does not continue the segment before it"));
    let gap = || find_gap(&target.destination.open().unwrap(), &target).unwrap();
    assert_eq!(gap(), None);
    fs::remove_file(&file).unwrap();
    assert_eq!(gap(), Some(name.clone()));
    assert_eq!(error(), format!("{name} is missing"));
}

#[test]
fn a_second_copy_is_refused_until_the_operator_chooses_it() {
    let folder = TempDir::new().unwrap();
    let first = Hub::new(folder.path());
    let second = restore(folder.path()).unwrap();
    second.write(0, 0, 10);
    second.replica.replicate(false).unwrap();
    first.write(0, 0, 10);
    first.replica.replicate(true).expect("a restore drill ships nothing");
    for _ in ["the next segment exists", "a backup has pruned it"] {
        assert!(second.replica.replicate(true).is_err() && second.back_up(Occasion::Due).is_err());
        first.back_up(Occasion::Due).unwrap();
        assert!(first.replica.progress().has_second_copy && second.replica.progress().has_second_copy);
        assert_eq!(restore(folder.path()).unwrap().contents(), first.contents());
    }
    assert!(second.back_up(Occasion::Restart).is_err());
    second.back_up(Occasion::Takeover).unwrap();
    assert!(!second.replica.progress().has_second_copy);
    assert_eq!(restore(folder.path()).unwrap().contents(), second.contents());
    first.write(0, 0, 10);
    assert!(first.replica.replicate(true).is_err());
}

#[test]
fn an_ending_waits_beyond_a_failed_attempt_but_not_during_an_outage() {
    let dir = TempDir::new().unwrap();
    let [folder, away] = ["folder", "away"].map(|name| dir.path().join(name));
    fs::create_dir(&folder).unwrap();
    let hub = Hub::new(&folder);
    hub.stores[0].expedite();
    hub.write(0, 0, 10);
    let endings = hub.replica.receipts().endings();

    fs::rename(&folder, &away).unwrap();
    assert!(hub.replica.replicate(true).is_err());
    let failed = hub.replica.progress();
    let since = failed.failure.as_ref().unwrap().0;
    assert!(failed.delays(endings, since.plus_ms(JOURNAL_ENDING_WAIT_MS - 1)));
    assert!(!failed.delays(endings, since.plus_ms(JOURNAL_ENDING_WAIT_MS)));

    fs::rename(&away, &folder).unwrap();
    hub.replica.replicate(true).unwrap();
    assert!(!hub.replica.progress().delays(endings, since));
    assert_eq!(restore(&folder).unwrap().contents(), hub.contents());
}

#[test]
fn a_moved_replica_goes_on_and_asks_for_a_base() {
    let dir = TempDir::new().unwrap();
    let [old, new] = ["old", "new"].map(|name| dir.path().join(name));
    fs::create_dir(&old).unwrap();
    let hub = Hub::new(&old);
    fs::rename(&old, &new).unwrap();
    let target =
        Target { destination: Destination::Folder(new.clone()), ..Target::of(&hub.replica.root).unwrap() };
    hub.replica.configure(Some(target)).unwrap();
    hub.write(1, 0, 10);
    hub.replica.replicate(true).unwrap();
    assert_eq!(hub.replica.progress().based, None);
    hub.back_up(Occasion::Repair).unwrap();
    assert_eq!(restore(&new).unwrap().contents(), hub.contents());
}

#[test]
fn a_lost_or_overwritten_workspace_fails_the_backup_and_stays_in_the_replica() {
    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    hub.write(1, 0, 10);
    hub.replica.replicate(true).unwrap();
    let (expected, [_, workspace]) = (hub.contents(), homes(hub.dir()));
    let damages: [fn(&Home) -> io::Result<()>; 2] =
        [|home| fs::write(home.own(), "sample"), |home| fs::remove_dir_all(home.dir())];
    for damage in damages {
        damage(&workspace).unwrap();
        hub.replica.replicate(true).unwrap();
        assert!(hub.back_up(Occasion::Due).unwrap_err().to_string().contains("workspaces"));
        assert_eq!(restore(folder.path()).unwrap().contents(), expected);
    }
}

fn backups(folder: &Path) -> Vec<DailyBackup> {
    daily_backups(&Destination::Folder(folder.to_owned()).open().unwrap()).unwrap()
}

/// Gives the newest backup the name that it would have under another clock, or from an earlier release.
fn redate(folder: &Path, made: Timestamp, has_number: bool) {
    let newest = backups(folder).remove(0);
    let number =
        newest.number.filter(|_| has_number).map_or(String::new(), |number| format!("{number:012}-"));
    let name = format!("hub-01-{number}{}.age", made.to_rfc3339_seconds().replace(':', "."));
    fs::rename(folder.join(newest.name), folder.join(name)).unwrap();
}

#[test]
fn numbers_choose_the_base_and_rotation_keeps_a_count_under_any_date() {
    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    redate(folder.path(), now().plus_ms(400 * HUB_BACKUP_EVERY_MS), false);
    assert_eq!(restore(folder.path()).unwrap().contents(), hub.contents());
    for (round, days) in [2, 2, 45, 45, 3650, 3650, 6, 6, 365, 365, 1, 1, 15, 15, 90].into_iter().enumerate()
    {
        hub.back_up(Occasion::Due).unwrap();
        let off_ms = days * HUB_BACKUP_EVERY_MS;
        redate(
            folder.path(),
            if round % 2 == 0 { now().plus_ms(off_ms) } else { now().minus_ms(off_ms) },
            true,
        );
        hub.write(1, round, 10);
        hub.replica.replicate(true).unwrap();
        assert_eq!(backups(folder.path()).len(), HUB_BACKUPS_KEPT.min(round + 2));
        assert_eq!(restore(folder.path()).unwrap().contents(), hub.contents(), "round {round}");
    }
    assert!(backups(folder.path()).iter().all(|one| one.number.is_some()));
}

/// Changes a file as a disk does, or as a program does, which leaves a new modification time.
fn alter(file: &Path, keeps_time: bool, change: impl FnOnce(&mut [u8])) {
    let (modified, mut bytes) = (fs::metadata(file).unwrap().modified().unwrap(), fs::read(file).unwrap());
    change(&mut bytes);
    fs::write(file, bytes).unwrap();
    let modified = modified + std::time::Duration::from_secs(u64::from(!keeps_time));
    fs::File::options().write(true).open(file).unwrap().set_modified(modified).unwrap();
}

#[test]
fn a_damaged_page_is_reported_or_harmless_and_never_restored() {
    let (folder, mut reported) = (TempDir::new().unwrap(), 0);
    let hub = Hub::new(folder.path());
    (0..80).for_each(|number| hub.write(number % 2, number, number * 150));
    // These leave free pages.
    (0..10).for_each(|number| hub.write(number % 2, 70 + number, 1));
    let (expected, Hub { stores, replica, _dir: dir }) = (hub.contents(), hub);
    drop((stores, replica));
    let (good_home, good_replica) = (TempDir::new().unwrap(), TempDir::new().unwrap());
    copy(dir.path(), good_home.path());
    copy(folder.path(), good_replica.path());

    for seed in 0..50 {
        for (from, to) in [(&good_home, &dir), (&good_replica, &folder)] {
            fs::remove_dir_all(to.path()).unwrap();
            copy(from.path(), to.path());
        }
        let (all, mut dice) = (homes(dir.path()), Dice::new(seed));
        let (home, replica) = (&all[usize::from(seed % 2)], Replica::of(&all[0]));
        alter(&home.own(), dice.below(2) == 0, |bytes| {
            let start = dice.below(bytes.len() / 4096) * 4096;
            dice.0.fill(&mut bytes[start..start + 4096]);
        });
        let replicated = replica.replicate(true);
        let backed_up =
            replica.write_daily_backup(&all[1..], &Target::of(&all[0]).unwrap(), Occasion::Restart);
        assert_eq!(restore(folder.path()).unwrap().contents(), expected, "seed {seed}");
        if let Err(error) = replicated.and(backed_up) {
            reported += 1;
            assert_eq!(error.to_string(), format!("{} is damaged", home.own().display()), "seed {seed}");
            assert_eq!(damaged_homes(&all[0]).unwrap(), std::slice::from_ref(home), "seed {seed}");
            assert_eq!(replica.repair(1).unwrap().len(), 1, "seed {seed}");
        }
        replica.check_all_stores().unwrap();
        let stores = all.map(|home| Store::open(&home).unwrap());
        assert_eq!(
            Hub { stores, replica, _dir: TempDir::new().unwrap() }.contents(),
            expected,
            "seed {seed}"
        );
    }
    assert!((35..50).contains(&reported), "{reported}");
}

#[test]
fn a_changed_frame_is_reported_until_the_store_is_repaired() {
    for (home, found_by) in
        [0, 1].into_iter().flat_map(|home| ["cut", "backup", "checkpoint", "start"].map(|by| (home, by)))
    {
        let folder = TempDir::new().unwrap();
        let mut hub = Hub::new(folder.path());
        let before = hub.contents();
        sql(&hub.stores[home], "replace into sample values (0, cast('sample of a CV' as blob))");
        hub.stores[home].flush().unwrap();
        (1..3).for_each(|number| hub.write(home, number, 10));
        let expected = if found_by == "cut" { before } else { hub.contents() };
        if found_by != "cut" {
            hub.replica.replicate(true).unwrap();
        }
        alter(&beside(&homes(hub.dir())[home].own(), "-wal"), true, |log| {
            let at = log.windows(14).position(|text| text == b"sample of a CV").unwrap();
            log[at] = b'S';
        });
        match found_by {
            "cut" => assert!(hub.replica.replicate(true).is_err()),
            "checkpoint" => hub.stores[home].flush_erased().unwrap(),
            "start" => hub = Hub::open(hub.kill()),
            _ => {}
        }
        assert!(
            hub.back_up(Occasion::Restart).unwrap_err().to_string().ends_with("own.db is damaged"),
            "{found_by}"
        );
        assert!(hub.replica.repair(1).is_err(), "the hub runs");
        let Hub { stores, replica, _dir: dir } = hub;
        drop(stores);
        assert!(replica.check_all_stores().is_err(), "{found_by}");
        assert_eq!(restore(folder.path()).unwrap().contents(), expected, "{found_by}");
        assert_eq!(replica.repair(1).unwrap()[0].store, homes(dir.path())[home].own());
        let hub = Hub::open(dir);
        hub.back_up(Occasion::Due).unwrap();
        assert_eq!(hub.contents(), expected, "{found_by}");
    }
}

#[test]
fn changed_letters_in_a_stored_value_are_reported_and_never_restored() {
    for home in 0..2 {
        let folder = TempDir::new().unwrap();
        let hub = Hub::new(folder.path());
        // A later checkpoint adds this page to the sums of the first backup.
        sql(
            &hub.stores[home],
            "replace into sample values (0, cast(zeroblob(9000) || 'sample of a CV' as blob))",
        );
        hub.stores[home].flush_erased().unwrap();
        hub.replica.replicate(true).unwrap();
        let (expected, database) = (hub.contents(), homes(hub.dir())[home].own());
        alter(&database, true, |bytes| {
            let at = bytes.windows(14).position(|text| text == b"sample of a CV").unwrap();
            bytes[at] = b'S';
        });
        let error = hub.back_up(Occasion::Restart).unwrap_err();
        assert_eq!(error.to_string(), format!("{} is damaged", database.display()));
        assert_eq!(restore(folder.path()).unwrap().contents(), expected);
    }
}

#[test]
fn sums_that_a_power_cut_has_torn_are_no_damage() {
    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    hub.stores[1].flush_erased().unwrap();
    alter(&beside(&homes(hub.dir())[1].own(), "-sums"), true, |sums| sums[40] ^= 1);
    hub.write(1, 0, 10);
    hub.stores[1].flush_erased().unwrap();
    hub.back_up(Occasion::Due).unwrap();
}

#[test]
fn an_unreadable_log_or_file_of_sums_is_not_taken_for_an_empty_one() {
    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    let own = homes(hub.dir())[1].own();
    let make_unreadable = |suffix: &str| {
        fs::remove_file(beside(&own, suffix)).and_then(|()| fs::create_dir(beside(&own, suffix))).unwrap();
    };
    make_unreadable("-sums");
    assert!(hub.back_up(Occasion::Due).unwrap_err().to_string().contains("own.db-sums"));
    crate::inspection::decrypted(&own).unwrap();
    make_unreadable("-wal");
    crate::inspection::decrypted(&own).unwrap_err();
}

#[test]
fn a_page_that_the_log_replaces_is_no_damage() {
    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    hub.stores[1].flush_erased().unwrap();
    hub.write(1, 0, 10);
    let root = "select rootpage from sqlite_schema where name = 'sample'";
    let page: u32 = hub.stores[1].database.read(|c| c.query_row(root, [], |row| row.get(0))).unwrap();
    alter(&homes(hub.dir())[1].own(), true, |bytes| bytes[(page as usize - 1) * 4096..][..4096].fill(0));
    hub.back_up(Occasion::Due).unwrap();
    assert_eq!(restore(folder.path()).unwrap().contents(), hub.contents());
}

#[test]
fn a_damaged_write_ahead_log_is_read_as_sqlite_reads_it() {
    let (folder, mut dice) = (TempDir::new().unwrap(), Dice::new(0));
    let hub = Hub::new(folder.path());
    hub.stores[0].flush_erased().unwrap();
    (0..6).for_each(|number| hub.write(0, number, 9000));
    for round in 0..30 {
        let image = hub.image();
        let database = image.path().join("own.db");
        let mut log = fs::read(beside(&database, "-wal")).unwrap();
        let at = dice.below(if round < 6 { 56 } else { log.len() });
        log[at] ^= 1;
        fs::write(beside(&database, "-wal"), if round % 2 == 0 { &log } else { &log[..at] }).unwrap();
        let ours = wal::committed_frames(&database).unwrap();
        let sqlite = rusqlite::Connection::open(&database).unwrap();
        assert_eq!(sqlite.query_row("pragma wal_checkpoint", [], |row| row.get(1)), Ok(ours), "byte {at}");
    }
}

#[test]
fn damaged_entries_never_panic_and_truncated_ones_never_end() {
    let (mut good, mut dice) = (Vec::new(), Dice::new(0));
    let mut writer = entries::Writer::new(&mut good, &entries::Entry::File("sample".into())).unwrap();
    writer.bytes(7, &b"sample".repeat(50)).and_then(|()| writer.entry(&entries::Entry::End(None))).unwrap();
    let read = |bytes: &[u8]| {
        let (mut reader, _) = Reader::new(bytes)?;
        reader.entry().and_then(|(_, bytes)| reader.entry().map(|_| bytes))
    };
    assert_eq!(read(&good).unwrap(), b"sample".repeat(50));
    for _ in 0..2000 {
        let (mut bad, at) = (good.clone(), dice.below(good.len()));
        bad[at] = dice.below(256) as u8;
        assert!(read(&bad).unwrap_or_default().len() <= entries::BLOCK && read(&good[..at]).is_err());
    }
}

#[test]
fn each_cv_is_journaled_once_and_restored_unless_it_was_erased() {
    use crate::cv_files::tests::{cv_of, erase, receive, serials};

    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    let cv = |person: u8| vec![person; 100_000];
    let apply = |hub: &Hub, person: u8| {
        let number = receive(&hub.stores[1], person, &cv(person));
        hub.stores[1].flush().unwrap();
        number
    };
    let shipped = |hub: &Hub| -> u64 {
        hub.replica.replicate(true).unwrap();
        let segments = fs::read_dir(folder.path().join("hub-01-journal")).unwrap();
        segments.map(|segment| segment.unwrap().metadata().unwrap().len()).sum()
    };
    let (erased, in_base) = (apply(&hub, 1), apply(&hub, 2));
    hub.back_up(Occasion::Due).unwrap();
    let listed = hub.replica.versions().unwrap().len();
    let in_journal = apply(&hub, 3);
    let before = shipped(&hub);
    assert_eq!(hub.replica.versions().unwrap().len(), listed, "a pass looks at no file of a CV");

    erase(&hub.stores[1], erased);
    hub.stores[1].flush_erased().unwrap();
    let before_kill = apply(&hub, 4);
    let hub = Hub::open(hub.kill());
    let added = shipped(&hub) - before;
    assert!((100_000..200_000).contains(&added), "{added}");

    let restored = restore(folder.path()).unwrap();
    let found = [in_base, in_journal, before_kill].map(|number| cv_of(&restored.stores[1], number).unwrap());
    assert!(found == [2, 3, 4].map(cv));
    assert_eq!(serials(&homes(restored.dir())[1]), [2, 3, 4]);
}

#[test]
fn a_bad_file_of_a_cv_fails_the_backup_until_it_is_repaired_or_given_up() {
    use crate::cv_files::tests::{cv_of, receive};

    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    let file = |dir: &Path, serial: u8| homes(dir)[1].dir().join(format!("cvs/{serial}"));
    let numbers = [1, 2, 3].map(|person| receive(&hub.stores[1], person, &[person; 100]));
    hub.stores[1].flush().unwrap();
    hub.back_up(Occasion::Due).unwrap();
    // The replica never gets this one.
    let lost = receive(&hub.stores[1], 4, b"lost");
    hub.stores[1].flush().unwrap();
    fs::remove_file(file(hub.dir(), 4)).and_then(|()| fs::remove_file(file(hub.dir(), 2))).unwrap();
    alter(&file(hub.dir(), 1), true, |bytes| bytes[60] ^= 1);
    let refusal = hub.back_up(Occasion::Due).unwrap_err().to_string();
    assert_eq!(refusal, format!("{} is damaged", file(hub.dir(), 1).display()));
    assert_eq!(damaged_homes(&hub.replica.root).unwrap(), homes(hub.dir())[1..]);

    let dir = hub.kill();
    let repaired = Replica::of(&homes(dir.path())[0]).repair(1).unwrap();
    assert_eq!(repaired[0].cvs, Some(crate::RepairedCvs { restored: 2, lost: [lost].into() }));
    let hub = Hub::open(dir);
    assert_eq!(
        numbers.map(|number| cv_of(&hub.stores[1], number).unwrap()),
        [1, 2, 3].map(|byte| vec![byte; 100])
    );
    assert!(hub.stores[1].inquiries.attachment(lost).unwrap().unwrap().0.is_lost);
    hub.back_up(Occasion::Due).unwrap();
}

#[test]
fn the_loss_of_a_storage_key_is_not_replicated() {
    use crate::cv_files::tests::{cv_of, receive};

    let folder = TempDir::new().unwrap();
    let hub = Hub::new(folder.path());
    let number = receive(&hub.stores[1], 1, b"sample");
    hub.stores[1].flush().unwrap();
    fs::remove_file(homes(hub.dir())[1].dir().join(crate::home::STORAGE_KEY)).unwrap();
    hub.replica.replicate(true).unwrap();
    assert!(hub.back_up(Occasion::Due).unwrap_err().to_string().contains("storage is missing"));
    assert_eq!(cv_of(&restore(folder.path()).unwrap().stores[1], number).unwrap(), b"sample");
}
