//! Objects as files. The root is never created: its absence means that a disk is not mounted.

use std::{
    fs::{self, File},
    io::{self, BufReader, BufWriter, ErrorKind, Read, Write},
    path::{Path, PathBuf},
    time::Duration,
};

use knackmesh_protocol::limits::HUB_BACKUP_EVERY_MS;

use super::{Backend, OWN, PARTIAL, missing, taken};
use crate::system;

pub(super) struct Folder {
    pub root: PathBuf,
}

impl Folder {
    /// Tells a missing file, `None`, from a missing root.
    fn found<T>(&self, result: io::Result<T>) -> io::Result<Option<T>> {
        match result {
            Err(error) if error.kind() == ErrorKind::NotFound => match self.root.is_dir() {
                true => Ok(None),
                false => Err(io::Error::other("the folder does not exist")),
            },
            result => result.map(Some),
        }
    }

    fn create_parent(&self, name: &str) -> io::Result<PathBuf> {
        let mut dir = self.root.clone();
        for component in name.rsplit_once('/').into_iter().flat_map(|(parent, _)| parent.split('/')) {
            match fs::create_dir(dir.join(component)) {
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
                created => created.and_then(|()| sync_entries(&dir))?,
            }
            dir.push(component);
        }
        Ok(dir)
    }

    fn remove_partial_in(&self, dir: &Path) -> io::Result<()> {
        for entry in self.found(fs::read_dir(dir))?.into_iter().flatten() {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            let age = || entry.metadata().ok()?.modified().ok()?.elapsed().ok();
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                if name.starts_with(OWN) {
                    self.remove_partial_in(&entry.path())?;
                }
            } else if name.starts_with(PARTIAL) && age() > Some(Duration::from_millis(HUB_BACKUP_EVERY_MS)) {
                self.found(fs::remove_file(entry.path()))?;
            }
        }
        Ok(())
    }
}

impl Backend for Folder {
    fn list(&self, folder: &str) -> io::Result<Vec<String>> {
        let mut names = Vec::new();
        for entry in self.found(fs::read_dir(self.root.join(folder)))?.into_iter().flatten() {
            let entry = entry?;
            if self.found(entry.file_type())?.is_some_and(|kind| !kind.is_dir()) {
                names.extend(entry.file_name().into_string().ok());
            }
        }
        Ok(names)
    }

    fn exists(&self, name: &str) -> io::Result<bool> {
        Ok(self.found(fs::symlink_metadata(self.root.join(name)))?.is_some())
    }

    fn read(&self, name: &str) -> io::Result<Box<dyn Read + Send>> {
        let file = self.found(File::open(self.root.join(name)))?.ok_or_else(|| missing(name))?;
        Ok(Box::new(BufReader::new(file)))
    }

    fn remove(&self, names: &[String]) -> io::Result<()> {
        names.iter().try_for_each(|name| self.found(fs::remove_file(self.root.join(name))).map(drop))
    }

    fn create(&self, name: &str, write: &mut dyn FnMut(&mut dyn Write) -> io::Result<()>) -> io::Result<()> {
        let (dir, path) = (self.create_parent(name)?, self.root.join(name));
        let (file, partial) = tempfile::Builder::new().prefix(PARTIAL).tempfile_in(&dir)?.into_parts();
        let mut out = BufWriter::new(file);
        write(&mut out)?;
        out.into_inner()?.sync_all()?;
        if let Err(refused) = partial.persist_noclobber(&path) {
            if refused.error.kind() == ErrorKind::AlreadyExists || self.exists(name)? {
                return Err(taken(name));
            }
            // Some network and FUSE file systems have neither an exclusive rename nor hard links.
            refused.path.persist(&path)?;
        }
        sync_entries(&dir)
    }

    fn remove_partial(&self) -> io::Result<()> {
        self.remove_partial_in(&self.root)
    }
}

/// Some network file systems cannot sync a folder.
fn sync_entries(dir: &Path) -> io::Result<()> {
    match system::sync(dir) {
        Err(error) if matches!(error.kind(), ErrorKind::InvalidInput | ErrorKind::Unsupported) => Ok(()),
        synced => synced,
    }
}
