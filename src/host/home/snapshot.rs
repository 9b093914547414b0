//! A home's files in memory, as a vault holds them.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Component, Path},
};

use super::{CONFIG, Home, HomeError, private_dir};

/// Whether a file or a folder belongs to one device, comes back by itself, or is being written.
fn is_left_out(name: &str) -> bool {
    ["index", "network", "control.sock"].contains(&name)
        || [CONFIG, ".", "restoring-"].iter().any(|start| name.starts_with(start))
        || [".lock", ".partial"].iter().any(|end| name.ends_with(end))
}

fn read(dir: &Path, prefix: &str, files: &mut BTreeMap<String, Vec<u8>>) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        // A profile may have any name.
        if is_left_out(&name) && prefix != "profiles/" {
            continue;
        }
        if entry.file_type()?.is_dir() {
            read(&entry.path(), &format!("{prefix}{name}/"), files)?;
        } else {
            files.insert(format!("{prefix}{name}"), fs::read(entry.path())?);
        }
    }
    Ok(())
}

#[doc(hidden)]
impl Home {
    /// The files of the home and of its profiles, by their paths.
    pub fn snapshot(&self) -> Result<BTreeMap<String, Vec<u8>>, HomeError> {
        let mut files = BTreeMap::new();
        read(&self.dir, "", &mut files).map_err(|e| HomeError::Io(self.dir.clone(), e))?;
        Ok(files)
    }

    /// Writes a snapshot into an empty folder.
    pub fn write_snapshot(&self, files: &BTreeMap<String, Vec<u8>>) -> Result<(), HomeError> {
        for (name, bytes) in files {
            let path = self.dir.join(name);
            if !Path::new(name).components().all(|part| matches!(part, Component::Normal(_))) {
                return Err(HomeError::Io(path, io::ErrorKind::InvalidFilename.into()));
            }
            private_dir(path.parent().unwrap_or(&self.dir))?;
            fs::write(&path, bytes).map_err(|e| HomeError::Io(path, e))?;
        }
        Ok(())
    }
}
