//! Upgrading a home together with its further profiles and hosted workspaces, and the backup that a hub writes first.
//!
//! The order makes a kill harmless. The backup is completed in a partial folder and renamed; then the main home migrates in one
//! transaction; then the others. Until the main home has migrated, nothing has, and the next start writes the backup again.
//! Afterwards the earlier release refuses the home, and the rest migrate when they are opened.

use std::{
    fs,
    io::{self, Write},
    path::Path,
};

use knackmesh_host::{backup, clock::now};
use knackmesh_protocol::{
    hub::rules::TrustedTime,
    limits::{HUB_BACKUP_EVERY_MS, HUB_BACKUPS_KEPT},
    time::Timestamp,
};
use tracing::{debug, info, warn};

use super::{FORM, Store, StoreError, archive::add_files, database::Database, trees};
use crate::{
    home::{Home, PROFILES, UPGRADE_BACKUP},
    system,
};

/// As long as a daily backup is kept.
const KEPT_MS: u64 = HUB_BACKUPS_KEPT as u64 * HUB_BACKUP_EVERY_MS;
const SEALED: &str = "hub.age";
/// The file that says when the backup is deleted.
const EXPIRES: &str = "expires";

/// Upgrades the main home or the hub that `home` belongs to, if `home` has an earlier format.
pub(super) fn prepare(home: &Home) -> Result<(), StoreError> {
    expire_upgrade_backup(home, crate::clock::time_before_opening(home));
    let main = home.host().unwrap_or_else(|| home.main());
    let is_single = !is_hub(&main) && !main.dir().join(PROFILES).exists();
    if is_single || outdated(home)?.is_none() {
        return Ok(());
    }
    let database = match outdated(&main) {
        Ok(Some(database)) => database,
        Ok(None) => return Ok(()),
        // The main home's node is starting one that a kill left behind.
        Err(StoreError::Locked(_)) if main != *home => return Ok(()),
        Err(error) => return Err(error),
    };
    let store = Store::over(database);
    if is_hub(&main) {
        back_up(&main, &store)?;
    }
    store.database.migrate(&FORM)?;
    for other in nested_homes(&main)? {
        let upgrade = |old: Database| old.migrate(&FORM).and_then(|()| old.unlock(&other)).map(drop);
        if let Err(error) = outdated(&other).and_then(|old| old.map_or(Ok(()), upgrade)) {
            debug!(%error, home = %other.dir().display(), "it migrates when it is opened");
        }
    }
    Ok(())
}

/// Deletes the backup of an upgrade once it has expired, since it holds data that may have been erased since.
pub fn expire_upgrade_backup(home: &Home, time: TrustedTime) {
    let folder = home.dir().join(UPGRADE_BACKUP);
    let expires = || fs::read_to_string(folder.join(EXPIRES)).ok()?.trim().parse::<Timestamp>().ok();
    if expires().is_some_and(|at| time.has_reached(at))
        // It is emptied first: an interrupted deletion may have removed the date.
        && let Err(error) = fs::write(folder.join(SEALED), []).and_then(|()| trees::remove_folder(&folder))
    {
        warn!(%error, folder = %folder.display(), "an expired backup was not deleted");
    }
}

/// A home's database, locked, if it has an earlier format.
fn outdated(home: &Home) -> Result<Option<Database>, StoreError> {
    if !fs::metadata(home.own()).is_ok_and(|file| file.len() > 0) {
        return Ok(None);
    }
    let database = Database::unmigrated(&home.own())?;
    Ok((FORM.first..FORM.version()).contains(&database.version()?).then_some(database))
}

fn back_up(hub: &Home, store: &Store) -> Result<(), StoreError> {
    let folder = hub.dir().join(UPGRADE_BACKUP);
    let partial = folder.with_extension("partial");
    let write = || {
        trees::remove_folder(&partial).and_then(|()| trees::remove_folder(&folder)).map_err(at(&folder))?;
        write_backup(hub, store, &partial)?;
        system::sync(&partial).and_then(|()| fs::rename(&partial, &folder)).map_err(at(&folder))?;
        system::sync(hub.dir()).map_err(at(&folder))
    };
    write().inspect_err(|_| drop(trees::remove_folder(&partial))).map_err(|error| match error {
        StoreError::Locked(_) | StoreError::ReadOnly(_) => error,
        _ => refused(format!(
            "the hub could not back itself up, so it was not upgraded and the earlier release still opens it: {error}"
        )),
    })?;
    info!(folder = %folder.display(), "the hub is backed up before its upgrade");
    Ok(())
}

/// Writes a backup in the format that the hub has, encrypted with its recovery secret, and its expiry.
fn write_backup(hub: &Home, store: &Store, folder: &Path) -> Result<(), StoreError> {
    let (made, scratch) = (now(), folder.join("parts"));
    trees::private(folder).and_then(|()| trees::private(&scratch))?;
    let secret = hub.recovery().map_err(refused)?.secret;
    let (mut files, mut parts) = (hub.files().map_err(refused)?, Vec::new());
    for (number, home) in nested_homes(hub)?.iter().enumerate() {
        let name = home.dir().file_name().unwrap_or_default().to_string_lossy().into_owned();
        let part = scratch.join(number.to_string());
        match archive(home, &part, made) {
            Ok(()) if home.is_profile() => {
                files.insert(format!("{PROFILES}/{name}"), fs::read(&part).map_err(at(&part))?);
            }
            Ok(()) => parts.push((name, part)),
            // No release opens it, so it must not keep the hub from starting.
            Err(error @ StoreError::Damaged(_)) => warn!(%error, name, "the hub's backup lacks a home"),
            Err(error) => return Err(error),
        }
    }
    let create = |name: &str| system::private_file().open(folder.join(name));
    let mut sealed = create(SEALED).map_err(at(folder))?;
    // Only a snapshot holds workspaces, and only the releases that have workspaces read a snapshot.
    let written = if parts.is_empty() {
        let plain = scratch.join("hub");
        store.database.copy(&plain)?;
        add_files(&Database::unmigrated(&plain)?, &files, made, false)?;
        backup::seal(&plain, &mut sealed, secret)
    } else {
        backup::seal_with(|to| store.write_snapshot(files, made, &parts, to), &mut sealed, &secret)
    };
    written.map_err(|e| refused(format!("{}: {e}", folder.display())))?;
    sealed.sync_all().and_then(|()| trees::remove_folder(&scratch)).map_err(at(folder))?;
    let (mut file, expires) =
        (create(EXPIRES).map_err(at(folder))?, made.plus_ms(KEPT_MS).to_rfc3339_seconds());
    writeln!(file, "{expires}").and_then(|()| file.sync_all()).map_err(at(folder))
}

fn archive(home: &Home, to: &Path, made: Timestamp) -> Result<(), StoreError> {
    let files = home.files().map_err(|_| StoreError::Damaged(home.dir().to_owned()))?;
    Database::unmigrated(&home.own())?.copy(to)?;
    let copy = Database::unmigrated(to)?;
    if copy.version()? == FORM.version() {
        copy.take_cvs_in(home.dir())?;
    }
    add_files(&copy, &files, made, false)
}

fn is_hub(home: &Home) -> bool {
    home.dir().join("hub.toml").exists()
}

/// The further profiles and the workspaces that have a store.
fn nested_homes(main: &Home) -> Result<Vec<Home>, StoreError> {
    let profiles = main.profiles().map_err(refused)?.into_iter().skip(1);
    Ok(profiles.chain(main.workspaces().map_err(refused)?).filter(Home::is_kept).collect())
}

fn at(path: &Path) -> impl Fn(io::Error) -> StoreError + '_ {
    move |e| StoreError::of_file(path, &e)
}

fn refused(cause: impl ToString) -> StoreError {
    StoreError::Refused(cause.to_string())
}
