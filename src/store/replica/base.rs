//! A hub's backups, each a base for the journal after it, and their rotation.

use std::{
    io::{self, Write},
    sync::Arc,
};

use knackmesh_host::{backup::BackupKey, clock::now, storage::Storage};
use knackmesh_protocol::{
    limits::{HUB_BACKUP_EVERY_MS, HUB_BACKUPS_KEPT},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};
use tracing::info;

use super::{
    Replica, Target, at,
    entries::{Entry, Position, Reader, Writer},
    lock,
    sources::{Stamp, files, homes, is_database, is_tally},
};
use crate::{
    encryption,
    home::{CV_TALLY, Home, LICENCE_DOCUMENTS_KEY},
};

/// Why a daily backup is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Occasion {
    /// It is written even if no journal can continue it, as on a full disk.
    Due,
    /// The journal has no base.
    Repair,
    /// The operator asks for a new journal.
    Restart,
    /// The same, although the replica has the changes of another copy.
    Takeover,
}

#[derive(Clone, Debug)]
pub struct DailyBackup {
    pub name: String,
    /// Which hub wrote it.
    pub prefix: String,
    /// The number that the journal had reached. Releases up to 0.6 named none.
    pub number: Option<u64>,
    pub made: Timestamp,
}

/// The daily backups of all hubs in a storage, the newest first. Dates order only those without a number, which are older.
pub fn daily_backups(storage: &Storage) -> io::Result<Vec<DailyBackup>> {
    let parse = |name: String| {
        let (id, rest) = name.strip_prefix("hub-")?.strip_suffix(".age")?.split_once('-')?;
        let (number, date) = match rest.split_once('-')? {
            (number, date) if number.len() > "YYYY".len() => (Some(number.parse().ok()?), date),
            _ => (None, rest),
        };
        let made = date.replace('.', ":").parse().ok()?;
        Some(DailyBackup { prefix: format!("hub-{id}"), number, made, name })
    };
    let mut all = Vec::from_iter(storage.list("")?.into_iter().filter_map(parse));
    let tomorrow = now().plus_ms(HUB_BACKUP_EVERY_MS);
    all.sort_by_key(|one| std::cmp::Reverse((one.number, one.made <= tomorrow, one.made)));
    Ok(all)
}

/// The backup of one hub with which a restore begins.
pub fn newest(storage: &Storage, prefix: &str) -> io::Result<Option<DailyBackup>> {
    Ok(daily_backups(storage)?.into_iter().find(|one| one.prefix == prefix))
}

/// The first object that a restore would lack, in a replica that has a journal. It reads only the backup's header.
pub fn find_gap(storage: &Storage, target: &Target) -> io::Result<Option<String>> {
    let Some(base) = newest(storage, &target.prefix)? else {
        return Ok(Some(format!("{}-NUMBER-DATE.age", target.prefix)));
    };
    let (_, header) = Reader::new(target.key.open(storage.read(&base.name)?)?).map_err(at(&base.name))?;
    let Entry::Base { journal: Some((_, before)), .. } = header else { return Ok(None) };
    let segments = target.segments(storage)?;
    let last = segments.last().copied().unwrap_or(0).max(before.number + 1);
    let missing = (before.number + 1..=last).find(|number| segments.binary_search(number).is_err());
    // A new backup deletes the segments before it.
    let is_current = newest(storage, &target.prefix)?.is_some_and(|still| still.name == base.name);
    Ok(missing.filter(|_| is_current).map(|number| target.segment(number)))
}

/// Reads a backup to its end.
pub fn check(storage: &Storage, name: &str, key: &BackupKey) -> io::Result<()> {
    let read = || io::copy(&mut key.open(storage.read(name)?)?, &mut io::sink());
    read().map(drop).map_err(at(name))
}

/// It looks first, so that an access key that may not delete still gets backups.
fn discard(storage: &Storage, name: &str) -> io::Result<()> {
    if storage.exists(name)? { storage.remove(&[name.to_owned()]) } else { Ok(()) }
}

impl Replica {
    /// Writes a backup while the hub goes on. It needs no room in the home, and fails if one of `workspaces` is not whole.
    pub fn write_backup(
        self: &Arc<Self>,
        workspaces: &[Home],
        key: &BackupKey,
        to: &mut dyn Write,
    ) -> io::Result<()> {
        let _basing = lock(&self.basing);
        self.check_homes(workspaces)?;
        if self.write_base(now(), key, to)?.is_some() {
            // The checks report a failing replica, and this backup is whole without it.
            let _ = self.replicate(false);
        }
        Ok(())
    }

    /// Writes a backup into the replica, reads it back, and only then deletes what it supersedes.
    pub fn write_daily_backup(
        self: &Arc<Self>,
        workspaces: &[Home],
        target: &Target,
        occasion: Occasion,
    ) -> io::Result<()> {
        let _basing = lock(&self.basing);
        let written = self.renew_base(workspaces, target, occasion);
        let is_owed = written.is_err();
        let done = written.and_then(|(storage, old)| {
            let pruned = storage.remove(&old).and_then(|()| storage.remove_partial());
            pruned.map_err(|e| io::Error::other(format!("older backups and segments cannot be deleted: {e}")))
        });
        self.progress.send_modify(|progress| {
            (progress.is_backup_owed, progress.backup_failure) =
                (is_owed, done.as_ref().err().map(ToString::to_string));
        });
        done
    }

    /// Returns the objects that the new base supersedes.
    fn renew_base(
        self: &Arc<Self>,
        workspaces: &[Home],
        target: &Target,
        occasion: Occasion,
    ) -> io::Result<(Storage, Vec<String>)> {
        let (storage, made) = (target.destination.open()?, now());
        self.check_homes(workspaces)?;
        let last = newest(&storage, &target.prefix)?.and_then(|last| last.number).unwrap_or(0);
        self.prepare_journal(target, &storage, occasion, last)?;
        let head = self.with_spool(|spool| Ok(spool.head())).unwrap_or(None);
        let number = head.map_or(0, |head| head.number).max(last + 1);
        // A file name has no colon.
        let date = made.to_rfc3339_seconds().replace(':', ".");
        let name = format!("{}-{number:012}-{date}.age", target.prefix);
        let mut before = None;
        storage.create(&name, &mut |to| {
            before = self.write_base(made, &target.key, to)?;
            // It appears only after the segments that make its files agree.
            before.map_or(Ok(()), |_| self.ship(&mut lock(&self.connection)))
        })?;
        check(&storage, &name, &target.key).inspect_err(|_| drop(discard(&storage, &name)))?;

        let own = daily_backups(&storage)?.into_iter().filter(|one| one.prefix == target.prefix);
        let mut old = Vec::from_iter(own.skip(HUB_BACKUPS_KEPT).map(|old| old.name));
        let is_superseded = |number: &u64| before.is_none_or(|before| *number <= before.number);
        old.extend(
            target.segments(&storage)?.into_iter().filter(is_superseded).map(|number| target.segment(number)),
        );
        if before.is_some() {
            self.with_spool(|spool| {
                let _room = self.reserve.lend();
                spool.set_based(Some(made))
            })?;
            let _ = self.replicate(false);
        }
        Ok((storage, old))
    }

    fn check_homes(self: &Arc<Self>, workspaces: &[Home]) -> io::Result<()> {
        let mut all = homes(&self.root)?;
        for home in workspaces.iter().chain([&self.root]) {
            home.keys().map_err(io::Error::other)?;
            if !all.contains(home) {
                all.push(home.clone());
            }
        }
        self.check_stores(&all)?;
        all.iter().try_for_each(encryption::check_key).map_err(io::Error::other)
    }

    /// Begins a new journal where the present one cannot go on. Its numbers follow that of the `last` backup.
    fn prepare_journal(
        self: &Arc<Self>,
        target: &Target,
        storage: &Storage,
        occasion: Occasion,
        last: u64,
    ) -> io::Result<()> {
        let mut connection = lock(&self.connection);
        *connection = None;
        let head = self.with_spool(|spool| spool.set_held(false).map(|()| spool.head())).unwrap_or(None);
        if occasion != Occasion::Takeover && head.is_some() {
            match self.ship(&mut connection) {
                _ if occasion == Occasion::Restart && !self.progress.borrow().is_overtaken => {}
                Ok(()) if self.with_spool(|spool| spool.cut(self, false)).is_ok() => return Ok(()),
                Err(error) if !self.progress.borrow().is_broken => return Err(error),
                Err(_) if self.with_spool(|spool| Ok(spool.is_unmounted()))? => {
                    return Err(io::Error::other(format!("{} is not mounted", target.destination)));
                }
                _ => {}
            }
        }
        *connection = None;
        discard(storage, &target.conflict_marker())?;
        let number = target.segments(storage)?.pop().max(head.map(|head| head.number)).unwrap_or(0).max(last);
        match self.with_spool(|spool| {
            spool.begin(self, Position { number, id: 0 }).and_then(|()| spool.cut(self, true))
        }) {
            Err(error) if occasion == Occasion::Due => info!(%error, "no journal continues this backup"),
            begun => drop(begun?),
        }
        Ok(())
    }

    /// Returns the last segment before the base, if a journal continues it.
    fn write_base(
        self: &Arc<Self>,
        made: Timestamp,
        key: &BackupKey,
        to: &mut dyn Write,
    ) -> io::Result<Option<Position>> {
        let journal = self.with_spool(|spool| {
            // Only the journal has this key, so that no backup by itself opens a member's licence document.
            spool.restamp(LICENCE_DOCUMENTS_KEY.to_owned(), Stamp::default());
            Ok(spool.head().map(|head| (Box::new(spool.target.clone()), head)))
        });
        let (journal, mut consistent) = (journal.unwrap_or(None), None);
        key.seal(to, &mut |to| {
            let mut to = Writer::new(to, &Entry::Base { made, journal: journal.clone() })?;
            for (path, _) in
                files(&self.root)?.iter().filter(|(path, _)| !path.ends_with(LICENCE_DOCUMENTS_KEY))
            {
                if !is_tally(path) {
                    self.copy_frozen(path, &mut to)?;
                }
                // After their database, so that no row lacks its file.
                let tally = path.with_file_name(CV_TALLY);
                if is_database(path) && tally.exists() {
                    self.copy_frozen(&tally, &mut to)?;
                }
            }
            consistent = self.with_spool(|spool| spool.cut(self, true)).ok();
            to.entry(&Entry::End(consistent))
        })?;
        Ok(consistent.and(journal).map(|(_, before)| before))
    }
}
