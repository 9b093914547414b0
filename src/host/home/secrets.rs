//! The secret files of a home. In a hub, its profiles and its workspaces they are sealed with the server key.
//!
//! A reader takes a plain file too, and one that is sealed with a former key. So a kill leaves a working home, and the next start
//! seals the rest.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use super::{
    Home, HomeError, JOURNAL, LICENCE_DOCUMENTS_KEY, LOG_KEY, PUBLIC,
    erasure::entries,
    recovery::WRAPPED_KEY,
    sealed_settings,
    server_key::{KeyError, KeyId, ServerKey, write_durably},
    write_new,
};
use crate::system;

/// All that they hold is secret, except `keys/public`.
const FOLDERS: [&str; 2] = ["keys", "acme"];
/// The first of these keys that is sealed names the server key. So they are sealed first, in this order.
const MARKERS: [&str; 3] = ["root", "node", "recovery"];

fn single_files() -> [PathBuf; 6] {
    [
        LOG_KEY.into(),
        "log/cosigner".into(),
        "webhook.key".into(),
        "knackmesh-hub.env".into(),
        LICENCE_DOCUMENTS_KEY.into(),
        Path::new(JOURNAL).join("target"),
    ]
}

/// Whether a hub seals the file at this path below its home, or values in it.
pub fn is_secret(name: &Path) -> bool {
    let is_in_folder = name.parent().is_some_and(|dir| FOLDERS.iter().any(|folder| dir.ends_with(folder)));
    is_in_folder && !name.ends_with(PUBLIC)
        || name == Path::new(sealed_settings::FILE)
        || single_files().iter().any(|file| name.ends_with(file))
}

/// The ids in those of a folder's markers that are sealed.
pub(super) fn key_ids(keys: &Path) -> Vec<KeyId> {
    MARKERS.iter().filter_map(|name| KeyId::of(&fs::read(keys.join(name)).ok()?)).collect()
}

#[doc(hidden)]
impl Home {
    /// As [`fs::read`], for a file of this home that may be sealed.
    pub fn read_secret(&self, file: &Path) -> io::Result<Vec<u8>> {
        if file == self.dir.join(sealed_settings::FILE) {
            return self.read_hub_settings().map(String::into_bytes).map_err(|error| match error {
                HomeError::Io(_, e) => e,
                other => io::Error::new(io::ErrorKind::InvalidData, other),
            });
        }
        let bytes = fs::read(file)?;
        if system::IS_BROWSER_BUILD || KeyId::of(&bytes).is_none() {
            return Ok(bytes);
        }
        self.server_key()?.open(&bytes)
    }

    pub fn read_secret_text(&self, file: &Path) -> io::Result<String> {
        String::from_utf8(self.read_secret(file)?).map_err(|e| io::Error::new(io::ErrorKind::InvalidData, e))
    }

    /// As [`write_new`], for a file that [`is_secret`].
    pub fn write_secret(&self, file: &Path, bytes: &[u8]) -> Result<(), HomeError> {
        if system::IS_BROWSER_BUILD || !self.is_sealed() {
            return write_new(file, bytes);
        }
        if file == self.dir.join(sealed_settings::FILE) {
            return self.write_hub_settings(&String::from_utf8_lossy(bytes));
        }
        let sealed = self.server_key().and_then(|key| key.seal(bytes));
        write_new(file, &sealed.map_err(|e| HomeError::Io(file.to_owned(), e))?)
    }

    /// Whether this is a hub with sealed keys, or a part of one.
    pub fn is_sealed(&self) -> bool {
        !self.outermost().key_ids().is_empty()
    }

    /// The file from which this process has the key of a sealed hub.
    pub fn server_key_file(&self) -> Option<PathBuf> {
        self.find_server_key().ok().map(|(_, file)| file)
    }

    /// Seals what is plain in this hub, its profiles and its workspaces, and completes the replacement of its server key.
    /// The caller keeps other processes out of the hub.
    pub fn seal(&self) -> Result<(), HomeError> {
        let secret = self.recovery()?.secret;
        if !self.is_sealed() {
            self.switch_to(&ServerKey::random()?, &secret)?;
        }
        let (key, file) = self.find_server_key().map_err(|e| HomeError::Io(self.dir.clone(), e))?;
        // One that fails must not leave the others plain.
        let results = Vec::from_iter(self.all_homes()?.iter().map(|home| home.seal_files(&key)));
        results.into_iter().chain([self.seal_hub_settings()]).collect::<Result<(), _>>()?;
        if !key.former_ids().is_empty() {
            self.wrap_key(&key.without_former(), &secret)?;
            key.former_ids().into_iter().try_for_each(|id| id.remove(&self.dir))?;
            write_durably(&file, key.without_former().digits().as_bytes())?;
        }
        self.adopt_workspaces(&secret).map(drop)
    }

    /// Makes `key` this hub's. Nothing is sealed with it before its file and its copy for the recovery secret are on the disk.
    pub(super) fn switch_to(&self, key: &ServerKey, secret: &str) -> Result<(), HomeError> {
        key.store(&self.dir)?;
        let switched = self.wrap_key(key, secret).and_then(|()| self.seal_files(key));
        if switched.is_err() && self.secret_ids().is_ok_and(|ids| !ids.contains(&key.id())) {
            key.id().remove(&self.dir)?;
        }
        switched
    }

    /// Reseals the workspaces that came from a restored or unlocked copy of this hub, if `secret` opens the key that they
    /// carry. Each then carries this hub's. Returns whether there was any.
    pub(super) fn adopt_workspaces(&self, secret: &str) -> Result<bool, HomeError> {
        let key = self.server_key().map_err(|e| HomeError::Io(self.dir.clone(), e))?;
        let own = self.dir.join(WRAPPED_KEY);
        let (wrapped, mut has_adopted) = (fs::read(&own).map_err(|e| HomeError::Io(own, e))?, false);
        for workspace in self.workspaces()? {
            let file = workspace.dir.join(WRAPPED_KEY);
            if workspace.key_ids().is_empty() || fs::read(&file).is_ok_and(|carried| carried == wrapped) {
                continue;
            }
            let (homes, mut ids) = (workspace.all_homes()?, Vec::new());
            for home in &homes {
                ids.extend(home.secret_ids()?);
            }
            if file.exists() && ids.iter().any(|id| *id != key.id()) {
                let Some(carried) = workspace.unwrap_key(secret)? else { continue };
                homes.iter().try_for_each(|home| home.seal_files(&key.replacing(&carried)))?;
                has_adopted = true;
            }
            write_new(&file, &wrapped)?;
        }
        Ok(has_adopted)
    }

    /// This hub, its workspaces, and their profiles.
    pub(super) fn all_homes(&self) -> Result<Vec<Home>, HomeError> {
        let mut homes = Vec::new();
        for main in [vec![self.clone()], self.workspaces()?].concat() {
            homes.extend(main.profile_folders()?);
            homes.push(main);
        }
        Ok(homes)
    }

    /// The files that are sealed whole, the markers first.
    fn secret_files(&self) -> Result<Vec<PathBuf>, HomeError> {
        let mut files = Vec::from(single_files().map(|name| self.dir.join(name)));
        for folder in FOLDERS.map(|name| self.dir.join(name)).into_iter().filter(|dir| dir.is_dir()) {
            files.extend(entries(&folder)?);
        }
        // A link leads to a key that its owner keeps elsewhere. A partial file has a writer, or is replaced here.
        files.retain(|file| {
            is_secret(file)
                && file.extension().is_none_or(|end| end != "partial")
                && fs::symlink_metadata(file).is_ok_and(|found| found.is_file())
        });
        files.sort_by_key(|file| {
            MARKERS.iter().position(|name| file.ends_with(name)).unwrap_or(MARKERS.len())
        });
        Ok(files)
    }

    /// The keys with which those are sealed.
    fn secret_ids(&self) -> Result<Vec<KeyId>, HomeError> {
        let mut ids = Vec::new();
        for file in self.secret_files()? {
            ids.extend(KeyId::of(&fs::read(&file).map_err(|e| HomeError::Io(file.clone(), e))?));
        }
        Ok(ids)
    }

    fn seal_files(&self, key: &ServerKey) -> Result<(), HomeError> {
        for file in self.secret_files()? {
            let sealed = fs::read(&file).and_then(|bytes| key.reseal(&bytes));
            if let Some(sealed) = sealed.map_err(|e| HomeError::Io(file.clone(), e))? {
                write_durably(&file, &sealed)?;
            }
        }
        Ok(())
    }

    /// The key of the hub that this home is or belongs to.
    pub(super) fn server_key(&self) -> io::Result<ServerKey> {
        Ok(self.outermost().find_server_key()?.0)
    }

    fn find_server_key(&self) -> io::Result<(ServerKey, PathBuf)> {
        let found = self.key_ids().into_iter().find_map(|id| id.find(&self.dir));
        found.ok_or_else(|| io::Error::other(KeyError::Missing(self.clone())))
    }

    pub(super) fn key_ids(&self) -> Vec<KeyId> {
        key_ids(&self.dir.join("keys"))
    }

    pub(super) fn outermost(&self) -> Home {
        let main = self.main();
        main.host().unwrap_or(main)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::collections::BTreeMap;

    use super::*;

    const SECRET: &str = "insecure passphrase for tests";

    /// A plain hub with one workspace.
    fn hub(dir: PathBuf, secret: &str) -> [Home; 2] {
        let hub = Home::find(Some(dir)).unwrap();
        let homes = [hub.clone(), hub.workspace("ab").unwrap()];
        homes.iter().for_each(|home| assert!(home.init().unwrap()));
        fs::write(hub.dir.join("hub.toml"), format!("[backup]\npassphrase = \"{secret}\"\n")).unwrap();
        hub.recovery().unwrap();
        homes
    }

    fn backed_up(homes: &[Home; 2]) -> [BTreeMap<String, Vec<u8>>; 2] {
        homes.each_ref().map(|home| home.files().unwrap())
    }

    #[test]
    fn a_hub_opens_after_a_kill_at_any_file_and_its_deletion_takes_the_server_key() {
        let dir = tempfile::tempdir().unwrap();
        let homes = hub(dir.path().join("hub"), SECRET);
        let (hub, before) = (&homes[0], backed_up(&homes));
        hub.seal().unwrap();
        for (home, files) in homes.iter().zip(&before) {
            for (name, plain) in files.iter().filter(|(name, _)| name.starts_with("keys/")) {
                let file = home.dir.join(name);
                let sealed = fs::read(&file).unwrap();
                assert!(KeyId::of(&sealed).is_some(), "{name}");
                fs::write(&file, plain).unwrap();
                assert_eq!(backed_up(&homes), before);
                hub.seal().unwrap();
                assert_eq!(fs::read(&file).unwrap(), sealed);
            }
            assert!(!home.scratch().unwrap().starts_with(hub.dir()));
        }
        assert!(!hub.server_key_file().unwrap().starts_with(hub.dir()));
        hub.delete().unwrap();
        assert_eq!(entries(dir.path()).unwrap(), Vec::<PathBuf>::new());
    }

    #[test]
    fn an_unlock_that_stops_at_any_file_loses_nothing_and_the_former_key_then_opens_nothing() {
        let dir = tempfile::tempdir().unwrap();
        let homes = hub(dir.path().join("hub"), SECRET);
        let (hub, before) = (&homes[0], backed_up(&homes));
        hub.seal().unwrap();
        let mut files = Vec::from_iter(homes.iter().flat_map(|home| home.secret_files().unwrap()));
        files.push(hub.dir.join("hub.toml"));
        for file in files.iter().chain([&hub.dir.join(WRAPPED_KEY)]) {
            let former = hub.server_key().unwrap();
            // A folder of this name makes the write fail.
            fs::create_dir(file.with_extension("partial")).unwrap();
            assert!(hub.unlock(SECRET).is_err(), "{file:?}");
            fs::remove_dir(file.with_extension("partial")).unwrap();
            assert_eq!(backed_up(&homes), before, "{file:?}");

            // The recovery secret alone goes on from there.
            hub.key_ids().into_iter().for_each(|id| id.remove(&hub.dir).unwrap());
            let key = fs::read(hub.unlock(SECRET).unwrap().unwrap()).unwrap();
            assert_eq!((backed_up(&homes), key.len()), (before.clone(), 64), "{file:?}");
            assert!(files.iter().all(|file| former.open(&fs::read(file).unwrap()).is_err()));
            assert_eq!(entries(dir.path()).unwrap().len(), 2, "the home and one key");
        }
    }

    #[test]
    fn a_workspace_from_a_copy_with_another_key_opens_at_once_or_with_the_secret_of_that_copy() {
        for secret in [SECRET, &format!("{}about", "abandon ".repeat(11))] {
            let dir = tempfile::tempdir().unwrap();
            let [hub, lost] = self::hub(dir.path().join("hub"), SECRET);
            let [drill, kept] = self::hub(dir.path().join("drill"), secret);
            let files = kept.files().unwrap();
            hub.seal().and_then(|()| drill.seal()).unwrap();
            fs::remove_dir_all(&lost.dir).and_then(|()| fs::rename(&kept.dir, &lost.dir)).unwrap();
            drill.delete().unwrap();
            hub.seal().unwrap();
            if secret != SECRET {
                assert!(lost.keys().is_err() && hub.unlock(secret).unwrap().is_some());
            }
            assert_eq!(lost.files().unwrap(), files);
        }
    }
}
