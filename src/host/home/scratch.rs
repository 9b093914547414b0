//! Where a home keeps files that hold plain secrets: those of a backup or a repair, and its service's environment.
//!
//! For a sealed home that is beside the server key, so that no copy of the home has them.

use std::path::PathBuf;

use knackmesh_protocol::id::Id;

use super::{
    Home, HomeError,
    erasure::{entries, remove},
    private_dir,
    server_key::first_place,
};

/// The extension of the folder beside the key's file. It holds one folder for each home.
pub(super) const SCRATCH: &str = "scratch";
/// The file from which a backup is encrypted.
pub const ARCHIVE: &str = "archive.partial";

#[doc(hidden)]
impl Home {
    /// Creates the folder. It may be on another disk than the home.
    pub fn scratch(&self) -> Result<PathBuf, HomeError> {
        if self.is_sealed() {
            first_place(&self.dir, self.scratch_outside(), private_dir)
        } else {
            Ok(self.dir.clone())
        }
    }

    /// The folders that are or have been [`scratch`](Self::scratch), the preferred first.
    pub fn scratch_folders(&self) -> Vec<PathBuf> {
        self.scratch_outside().into_iter().chain([self.dir.clone()]).filter(|dir| dir.is_dir()).collect()
    }

    /// Deletes what a killed backup, restore or repair of this hub has left.
    pub fn remove_leftovers(&self) -> Result<(), HomeError> {
        for dir in self.all_homes()?.iter().flat_map(Home::scratch_folders) {
            for path in entries(&dir)? {
                let name = path.file_name().unwrap_or_default().to_string_lossy();
                if [ARCHIVE, "restoring-"].iter().any(|start| name.starts_with(start)) {
                    remove(&path, &mut Vec::new())?;
                }
            }
        }
        Ok(())
    }

    pub(super) fn scratch_outside(&self) -> Vec<PathBuf> {
        let hub = self.outermost();
        let below = self.dir.strip_prefix(&hub.dir).unwrap_or(&self.dir);
        let name = Id::of(below.as_os_str().as_encoded_bytes()).short();
        let files = hub.key_ids().first().map(|id| id.files(&hub.dir)).unwrap_or_default();
        files.iter().map(|file| file.with_extension(SCRATCH).join(&name)).collect()
    }
}
