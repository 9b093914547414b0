//! Deleting a home. Its folder may hold other files of its owner, so only what Knack writes is deleted.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use super::{
    Home, HomeError,
    profiles::{PROFILE_FILE, PROFILES},
};

/// The folder of keys from the point of no return on. Renaming is atomic, and needs no room on the disk.
const ERASED: &str = "keys.erased";

/// What Knack writes into a home, besides its keys and further profiles.
pub(super) const WRITTEN: &[&str] = &[
    "own.db",
    "own.db-wal",
    "own.db-shm",
    "own.db-journal",
    super::CVS,
    super::CV_TALLY,
    "store",
    "store.lock",
    "moving",
    super::ARCHIVE,
    "archive.partial-wal",
    "log",
    "network",
    "network.damaged",
    "network.new",
    "network.old",
    "index",
    "cache",
    super::TAXONOMIES,
    "received",
    "simulations",
    "acme",
    "config.toml",
    "config.toml.kept",
    "hub.toml",
    super::recovery::WRAPPED_KEY,
    super::JOURNAL,
    super::RESERVE,
    super::LICENCE_DOCUMENTS_KEY,
    "wallets.toml",
    "workspace.toml",
    "knackmesh-workspace.service",
    "knackmesh-workspace.env",
    super::hosted::WORKSPACES,
    super::UPGRADE_BACKUP,
    "wallets.lock",
    "knackmesh-hub.service",
    "knackmesh-hub.env",
    "https.json",
    "health.json",
    "wallet-server.json",
    "tokens.json",
    "token-uses.json",
    "preferences.json",
    "page.json",
    "page.log",
    "webhook.key",
    "control.sock",
];

fn is_written(name: &str) -> bool {
    let is_partial = |own: &&str| Path::new(own).with_extension("partial") == Path::new(name);
    // `tempfile` appends six random characters.
    let is_temporary = name.strip_prefix(".tmp").is_some_and(|random| random.len() == 6);
    WRITTEN.iter().chain(&[PROFILE_FILE, "home.lock"]).any(|own| *own == name || is_partial(own))
        || is_temporary
        || ["keys.before-", "own.db-", "restoring-"].iter().any(|start| name.starts_with(start))
}

#[doc(hidden)]
impl Home {
    /// Whether this home, or the one that it is a profile of, is past the point of no return.
    pub fn is_erased(&self) -> bool {
        self.is_erased_here() || self.main().is_erased_here()
    }

    pub(super) fn is_erased_here(&self) -> bool {
        fs::symlink_metadata(self.dir.join(ERASED)).is_ok()
    }

    /// The point of no return: nothing opens the home afterwards, and [`Home::init`] finishes the deletion.
    pub fn mark_erased(&self) -> Result<(), HomeError> {
        let marker = self.dir.join(ERASED);
        match fs::rename(self.dir.join("keys"), &marker) {
            Err(_) if self.is_erased_here() => Ok(()),
            Err(e) if e.kind() == io::ErrorKind::NotFound => fs::create_dir(&marker),
            result => result,
        }
        .map_err(|e| HomeError::Io(marker, e))
    }

    /// Deletes the home with its profiles; after a kill it can be repeated. Returns what is left: other files, and what links led to.
    pub fn delete(&self) -> Result<Vec<PathBuf>, HomeError> {
        self.mark_erased()?;
        let (marker, mut left) = (self.dir.join(ERASED), Vec::new());
        super::secrets::key_ids(&marker).into_iter().try_for_each(|id| id.remove(&self.dir))?;
        for scratch in self.scratch_outside().iter().filter(|dir| dir.exists()) {
            remove(scratch, &mut left)?;
        }
        if !marker.is_symlink() {
            entries(&marker)?.iter().try_for_each(|key| remove(key, &mut left))?;
        }
        for dir in entries(&self.dir.join(PROFILES)).unwrap_or_default() {
            let profile = Home { dir };
            if profile.is_profile() || profile.is_erased_here() {
                left.extend(profile.delete()?);
            }
            // Empty if a kill came between its last file and the folder.
            let _ = fs::remove_dir(&profile.dir);
        }
        let _ = fs::remove_dir(self.dir.join(PROFILES));
        for path in entries(&self.dir)?.into_iter().filter(|path| *path != marker) {
            match path.file_name().and_then(|name| name.to_str()) {
                Some(name) if is_written(name) => remove(&path, &mut left)?,
                _ => left.push(path),
            }
        }
        remove(&marker, &mut left)?;
        // It stays if it holds other files, or is a mount point.
        let _ = fs::remove_dir(&self.dir);
        Ok(left)
    }
}

pub(super) fn entries(dir: &Path) -> Result<Vec<PathBuf>, HomeError> {
    let paths = fs::read_dir(dir).and_then(|all| all.map(|entry| Ok(entry?.path())).collect());
    paths.map_err(|e| HomeError::Io(dir.to_owned(), e))
}

pub(super) fn remove(path: &Path, left: &mut Vec<PathBuf>) -> Result<(), HomeError> {
    left.extend(fs::canonicalize(path).ok().filter(|_| path.is_symlink()));
    match if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) } {
        Err(e) if e.kind() != io::ErrorKind::NotFound => Err(HomeError::Io(path.to_owned(), e)),
        _ => Ok(()),
    }
}
