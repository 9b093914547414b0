//! Taking a hub's damaged stores from its replica, and leaving the others as they are.

use std::{
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
};

use knackmesh_host::{clock::now, storage::Storage};
use knackmesh_protocol::{hub::endings::EndingLog, time::Timestamp};
use tempfile::NamedTempFile;

use super::{
    Recovery, Replica, Target, at,
    base::newest,
    damage::{self, Damage},
    damaged_homes, invalid, lock, read_endings,
};
use crate::{
    RepairedCvs, Store,
    home::{CVS, Home, JOURNAL},
    pack, unpack_with,
};

/// A store that was replaced.
#[derive(Clone, Debug)]
pub struct Repaired {
    pub store: PathBuf,
    /// Where the damaged one is kept.
    pub damaged: PathBuf,
    /// The journal lacked its last changes, so it was restored as an old copy.
    pub is_old_copy: bool,
    /// Set if only files of CVs were damaged. The database is then as it was.
    pub cvs: Option<RepairedCvs>,
}

impl Replica {
    /// The hub must be stopped. `series` is random.
    pub fn repair(self: &Arc<Self>, series: u64) -> io::Result<Vec<Repaired>> {
        if self.has_open_store() {
            return Err(io::Error::other("the hub is running"));
        }
        let checked = self.check_all_stores();
        let damaged = damaged_homes(&self.root)?;
        if damaged.is_empty() {
            return checked.map(|()| Vec::new());
        }
        let has_only_cvs = |home: &Home| matches!(Damage::of(&home.own()), Some(Damage::Cv(_)));
        let has_base = match Target::of(&self.root) {
            Some(target) => newest(&target.destination.clone().patient().open()?, &target.prefix)?.is_some(),
            None => self.root.dir().join(JOURNAL).exists(),
        };
        if !has_base && damaged.iter().all(has_only_cvs) {
            return damaged.iter().map(|home| self.repair_cvs(home, None)).collect();
        }
        let target = self.with_spool(|spool| Ok(spool.target.clone()))?;
        // The cut fails if it would need the hub's own damaged store.
        let _ = self.with_spool(|spool| spool.cut(self, false));
        self.ship(&mut lock(&self.connection))?;
        let journaled = self.with_spool(|spool| {
            let whole =
                self.versions()?.into_iter().filter(|one| spool.has(&one.name, one.stamp, one.frames));
            Ok(Vec::from_iter(whole.map(|one| self.root.dir().join(one.name))))
        })?;

        let storage = target.destination.clone().patient().open()?;
        let base = newest(&storage, &target.prefix)?.ok_or_else(|| invalid("the replica has no backup"))?;
        let scratch = self.root.scratch().map_err(io::Error::other)?;
        let mut plain = NamedTempFile::with_prefix_in("restoring-", &scratch)?;
        io::copy(&mut target.key.open(storage.read(&base.name)?)?, &mut plain).map_err(at(&base.name))?;
        let mut recovery = Recovery::unpack_in(plain, &scratch)?;
        recovery.roll_forward(&storage)??;
        let also_damaged = recovery.damaged()?;

        let repair = |home: &Home| -> io::Result<Repaired> {
            let store = home.own();
            let name: &Path = store.strip_prefix(self.root.dir()).map_err(invalid)?;
            let good = recovery.staged.dir().join(name);
            if has_only_cvs(home) {
                return self.repair_cvs(home, good.parent());
            }
            if !good.exists() || also_damaged.iter().any(|one| one == name) {
                return Err(at(name)(invalid("the newest backup and its journal have no good copy")));
            }
            let copy = Home::find(good.parent().map(Path::to_owned)).map_err(io::Error::other)?;
            let is_old_copy = !journaled.contains(&store) || Damage::of(&store) == Some(Damage::Log);
            // The journal goes on without a workspace, but ends with any other store.
            let made = recovery.until.filter(|_| home.host().is_none()).unwrap_or(recovery.made);
            crate::encryption::lend_key(home, &copy)?;
            resume(&copy, is_old_copy.then_some(made), &storage, series)?;
            crate::cv_files::take_into_store(&copy).map_err(io::Error::other)?;
            // The scratch folder may be on another disk.
            let near = NamedTempFile::with_prefix_in("restoring-", home.dir())?.into_temp_path();
            fs::copy(&good, &near).map_err(at(&good))?;
            let damaged = damage::replace(&store, &near).map_err(at(&store))?;
            Ok(Repaired { store, damaged, is_old_copy, cvs: None })
        };
        damaged.iter().map(repair).collect()
    }

    fn repair_cvs(self: &Arc<Self>, home: &Home, copy: Option<&Path>) -> io::Result<Repaired> {
        let cvs = Store::open(home).map_err(io::Error::other)?.repair_cvs(home, copy)?;
        self.check_stores(std::slice::from_ref(home))?;
        Ok(Repaired { store: home.own(), damaged: home.dir().join(CVS), is_old_copy: false, cvs: Some(cvs) })
    }
}

/// Applies the rules of a restore to one store: those of an old copy, if it was `made` before its last changes.
fn resume(copy: &Home, made: Option<Timestamp>, storage: &Storage, series: u64) -> io::Result<()> {
    if let Some(made) = made {
        let mut failure = None;
        let mut find_log = |name: &str, file: Option<PathBuf>| match file.map(fs::read) {
            Some(Ok(bytes)) => Some(EndingLog::parse(&String::from_utf8_lossy(&bytes))),
            _ => read_endings(storage, name).map_err(|error| failure = Some(error)).ok().flatten(),
        };
        pack(&copy.own(), &copy.files().map_err(io::Error::other)?, made, false).map_err(io::Error::other)?;
        unpack_with(&copy.own(), now(), series, &mut find_log).map_err(io::Error::other)?;
        if let Some(error) = failure {
            return Err(error);
        }
    }
    let store = Store::open(copy).map_err(io::Error::other)?;
    store.skip_lost_tail(copy, now(), series).and_then(|()| store.flush_erased()).map_err(io::Error::other)
}
