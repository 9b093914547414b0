//! The secret files of a home. In a hub, its profiles and its workspaces they are sealed with the server key.
//!
//! A reader takes a plain file too. So a kill leaves a working home, and the next start seals the rest.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use super::{
    Home, HomeError, JOURNAL, LICENCE_DOCUMENTS_KEY, LOG_KEY, PUBLIC,
    erasure::{entries, remove},
    server_key::{KeyError, KeyId, ServerKey, parse_seed},
    write_new,
};
use crate::system;

/// All that they hold is secret, except `keys/public`.
const FOLDERS: [&str; 2] = ["keys", "acme"];
/// The keys from which the server key derives.
const SOURCES: [&str; 2] = ["root", "node"];

fn single_files() -> [PathBuf; 5] {
    let target = Path::new(JOURNAL).join("target");
    [LOG_KEY.into(), "log/cosigner".into(), "webhook.key".into(), LICENCE_DOCUMENTS_KEY.into(), target]
}

/// Whether a hub seals the file at this path below its home.
pub fn is_secret(name: &Path) -> bool {
    let is_in_folder = name.parent().is_some_and(|dir| FOLDERS.iter().any(|folder| dir.ends_with(folder)));
    is_in_folder && !name.ends_with(PUBLIC) || single_files().iter().any(|file| name.ends_with(file))
}

/// The ids in those of a folder's source keys that are sealed.
fn key_ids(keys: &Path) -> Vec<KeyId> {
    SOURCES.iter().filter_map(|name| KeyId::of(&fs::read(keys.join(name)).ok()?)).collect()
}

#[doc(hidden)]
impl Home {
    /// As [`fs::read`], for a file of this home that may be sealed.
    pub fn read_secret(&self, file: &Path) -> io::Result<Vec<u8>> {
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
        let sealed = self.server_key().and_then(|key| key.seal(bytes));
        write_new(file, &sealed.map_err(|e| HomeError::Io(file.to_owned(), e))?)
    }

    /// Whether this is a hub with sealed keys, or a part of one.
    pub fn is_sealed(&self) -> bool {
        !self.outermost().key_ids().is_empty()
    }

    /// The file from which this process has the key of a sealed hub.
    pub fn server_key_file(&self) -> Option<PathBuf> {
        self.key_ids().into_iter().find_map(|id| Some(id.find(&self.dir)?.1))
    }

    /// Seals what is plain in this hub, its profiles and its workspaces. The caller has the hub's store open.
    ///
    /// Nothing is sealed before the server key and its copy for the recovery secret are on the disk.
    pub fn seal(&self) -> Result<(), HomeError> {
        let key = self.server_key().map_err(|e| HomeError::Io(self.dir.clone(), e))?;
        self.recovery()?;
        if !self.is_sealed() {
            key.store(&self.dir)?;
        }
        // One that fails must not leave the others plain.
        let results = Vec::from_iter(self.all_homes()?.iter().map(|home| home.seal_files(&key)));
        results.into_iter().chain([self.seal_hub_settings()]).collect()
    }

    /// Deletes what a killed backup, restore or repair has left in this hub, since that has plain keys.
    pub fn remove_leftovers(&self) -> Result<(), HomeError> {
        for home in self.all_homes()?.iter().filter(|home| home.dir.is_dir()) {
            for path in entries(&home.dir)? {
                let name = path.file_name().unwrap_or_default().to_string_lossy();
                if ["archive.partial", "restoring-"].iter().any(|start| name.starts_with(start)) {
                    remove(&path, &mut Vec::new())?;
                }
            }
        }
        Ok(())
    }

    /// This hub, its workspaces, and their profiles.
    fn all_homes(&self) -> Result<Vec<Home>, HomeError> {
        let mut homes = Vec::new();
        for main in [vec![self.clone()], self.workspaces()?].concat() {
            homes.extend(main.profile_folders()?);
            homes.push(main);
        }
        Ok(homes)
    }

    fn seal_files(&self, key: &ServerKey) -> Result<(), HomeError> {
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
        for file in files {
            let failed = |e: io::Error| HomeError::Io(file.clone(), e);
            let bytes = fs::read(&file).map_err(failed)?;
            if KeyId::of(&bytes).is_none() {
                write_new(&file, &key.seal(&bytes).map_err(failed)?)?;
            }
        }
        Ok(())
    }

    /// The key of the hub that this home is or belongs to. It derives from that hub's keys while those are plain.
    pub(super) fn server_key(&self) -> io::Result<ServerKey> {
        let hub = self.outermost();
        let ids = hub.key_ids();
        let key = if ids.is_empty() {
            let [root, node] =
                SOURCES.map(|name| parse_seed(&fs::read(hub.dir.join("keys").join(name)).ok()?));
            root.zip(node).map(|(root, node)| ServerKey::derive(root, node))
        } else {
            ids.into_iter().find_map(|id| Some(id.find(&hub.dir)?.0))
        };
        key.ok_or_else(|| io::Error::other(KeyError::Missing))
    }

    /// Deletes the files with the server key of the keys in a folder, except `kept`.
    pub(super) fn remove_server_key(&self, keys: &Path, kept: Option<&Path>) -> Result<(), HomeError> {
        for file in key_ids(keys).into_iter().flat_map(|id| id.files(&self.dir)) {
            if file.exists() && Some(file.as_path()) != kept {
                fs::remove_file(&file).map_err(|e| HomeError::Io(file, e))?;
            }
        }
        Ok(())
    }

    fn key_ids(&self) -> Vec<KeyId> {
        key_ids(&self.dir.join("keys"))
    }

    fn outermost(&self) -> Home {
        let main = self.main();
        main.host().unwrap_or(main)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_hub_opens_after_a_kill_at_any_file_and_its_deletion_takes_the_server_key() {
        let dir = tempfile::tempdir().unwrap();
        let hub = Home::find(Some(dir.path().join("hub"))).unwrap();
        let homes = [hub.clone(), hub.workspace("ab").unwrap()];
        homes.iter().for_each(|home| assert!(home.init().unwrap()));
        fs::write(hub.dir.join("hub.toml"), "").unwrap();
        let backed_up = || homes.each_ref().map(|home| home.files().unwrap());
        hub.recovery().unwrap();
        let before = backed_up();
        hub.seal().unwrap();
        for (home, files) in homes.iter().zip(&before) {
            for (name, plain) in files.iter().filter(|(name, _)| name.starts_with("keys/")) {
                let file = home.dir.join(name);
                let sealed = fs::read(&file).unwrap();
                assert!(KeyId::of(&sealed).is_some(), "{name}");
                fs::write(&file, plain).unwrap();
                assert_eq!(backed_up(), before);
                hub.seal().unwrap();
                assert_eq!(fs::read(&file).unwrap(), sealed);
            }
        }
        assert!(!hub.server_key_file().unwrap().starts_with(hub.dir()));
        hub.delete().unwrap();
        assert_eq!(entries(dir.path()).unwrap(), Vec::<PathBuf>::new());
    }
}
