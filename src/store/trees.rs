//! A folder of sled's: how it is opened, and what its refusals mean.

use std::{
    fs, io,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use super::StoreError;
#[cfg(target_os = "wasi")]
use super::sled;
use crate::{
    home::{HomeError, private_dir},
    panics,
};

/// How long a process that ends, or sled's threads, may hold the folder after the store.
const LET_GO_MAX: Duration = Duration::from_secs(5);
const LET_GO_POLL: Duration = Duration::from_millis(10);

/// Opens the folder of a home whose store is open, so that nobody else will hold it for long.
pub(super) fn open_mended(dir: &Path) -> Result<sled::Db, StoreError> {
    let end = Instant::now() + LET_GO_MAX;
    loop {
        match mend(dir) {
            Err(StoreError::Locked(_)) if Instant::now() < end => std::thread::sleep(LET_GO_POLL),
            opened => return opened,
        }
    }
}

/// What sled does not open although its log is whole is put right before.
fn mend(dir: &Path) -> Result<sled::Db, StoreError> {
    // A full disk and a killed process leave an unfinished snapshot, which sled would take for its newest.
    if dir.exists() {
        remove(dir, ".generating").map_err(|e| StoreError::of_file(dir, &e))?;
    }
    match open(dir) {
        Err(StoreError::Damaged(_) | StoreError::Refused(_)) => {
            remove(dir, "snap.").map_err(|e| StoreError::of_file(dir, &e))?;
            open(dir)
        }
        opened => opened,
    }
}

/// Opens the folder, or makes it where there is none.
///
/// # Errors
/// When another process has it open, the disk refuses, or it is damaged.
pub(super) fn open(dir: &Path) -> Result<sled::Db, StoreError> {
    private(dir)?;
    #[cfg(target_os = "wasi")]
    let open = || sled::Result::Ok(sled::Db);
    // sled's own timer only collects garbage: changes are flushed by a `Flusher`.
    #[cfg(not(target_os = "wasi"))]
    let open =
        || sled::Config::new().path(dir).cache_capacity(32 * 1024 * 1024).flush_every_ms(Some(30_000)).open();
    // sled has assertions where it reads a damaged file.
    let opened = panics::catch(open).ok_or_else(|| StoreError::Damaged(dir.to_owned()))?;
    opened.map_err(|e| refusal(dir, e))
}

/// Makes a folder that only its owner can open, where there is none.
pub(super) fn private(dir: &Path) -> Result<(), StoreError> {
    private_dir(dir).map_err(|e| match e {
        HomeError::Io(path, e) => StoreError::of_file(&path, &e),
        e => StoreError::Refused(e.to_string()),
    })
}

/// Copies the folder, without the files whose names contain one of `left_out`.
pub(super) fn copy(from: &Path, to: &Path, left_out: &[&str]) -> io::Result<()> {
    private_dir(to).map_err(|e| io::Error::other(e.to_string()))?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (name, target) = (entry.file_name(), to.join(entry.file_name()));
        if name.to_str().is_some_and(|name| left_out.iter().any(|part| name.contains(part))) {
            continue;
        }
        if entry.file_type()?.is_dir() {
            copy(&entry.path(), &target, &[])?;
        } else {
            let mut file = fs::File::create(target)?;
            io::copy(&mut fs::File::open(entry.path())?, &mut file)?;
            file.sync_data()?;
        }
    }
    Ok(())
}

/// Removes the files in the folder whose names contain `part`.
pub(super) fn remove(dir: &Path, part: &str) -> io::Result<()> {
    let named =
        |path: &PathBuf| path.file_name().and_then(|name| name.to_str()).is_some_and(|n| n.contains(part));
    let files: Vec<PathBuf> =
        fs::read_dir(dir)?.filter_map(|entry| Some(entry.ok()?.path())).filter(named).collect();
    files.iter().try_for_each(fs::remove_file)
}

/// Removes a folder, if there is one.
pub(super) fn remove_folder(dir: &Path) -> io::Result<()> {
    match fs::remove_dir_all(dir) {
        Err(e) if e.kind() != io::ErrorKind::NotFound => Err(e),
        _ => Ok(()),
    }
}

/// What sled says of the folder at `path`.
pub(super) fn refusal(path: &Path, e: sled::Error) -> StoreError {
    #[cfg(target_os = "wasi")]
    match (path, e) {}
    #[cfg(not(target_os = "wasi"))]
    match e {
        // It tells a lock held by another process only by the words of the error.
        sled::Error::Io(e)
            if e.kind() == io::ErrorKind::WouldBlock || e.to_string().contains("could not acquire lock") =>
        {
            StoreError::Locked(path.to_owned())
        }
        sled::Error::Io(e) => StoreError::of_file(path, &e),
        sled::Error::Corruption { .. } => StoreError::Damaged(path.to_owned()),
        e => StoreError::Refused(e.to_string()),
    }
}
