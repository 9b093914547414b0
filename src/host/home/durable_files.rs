//! The files of a home that a hub's replica holds: all that Knack writes, except what is listed here.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use super::{
    Home, JOURNAL, RESERVE, UPGRADE_BACKUP, erasure::WRITTEN, hosted::WORKSPACES, profiles::PROFILE_FILE,
};

/// Whether an entry of a home is rebuilt, temporary, another home, or about one machine or process.
fn is_transient(name: &str) -> bool {
    let names =
        ["moving", "index", "cache", "simulations", "health.json", "https.json", "wallet-server.json"];
    names.contains(&name)
        || [JOURNAL, RESERVE, UPGRADE_BACKUP, WORKSPACES, super::recovery::WRAPPED_KEY].contains(&name)
        || ["own.db-", "store", "archive.", "network", "page."].iter().any(|start| name.starts_with(start))
        || [".lock", ".sock", ".service"].iter().any(|end| name.ends_with(end))
}

type Files = Vec<(PathBuf, fs::Metadata)>;

fn collect(dir: &Path, is_wanted: fn(&str) -> bool, files: &mut Files) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if !entry.file_name().to_str().is_some_and(is_wanted) {
            continue;
        }
        match fs::metadata(entry.path()) {
            Ok(found) if found.is_dir() => {
                collect(&entry.path(), |name| !name.starts_with('.') && !name.ends_with(".partial"), files)?;
            }
            Ok(found) => files.push((entry.path(), found)),
            Err(e) if e.kind() == io::ErrorKind::NotFound => {}
            Err(e) => return Err(e),
        }
    }
    Ok(())
}

#[doc(hidden)]
impl Home {
    /// The files that are lost with this home's disk, without its profiles and workspaces. The tally stands for the CVs.
    pub fn durable_files(&self) -> io::Result<Files> {
        let mut files = Vec::new();
        let is_durable = |name: &str| {
            ["keys", PROFILE_FILE].contains(&name)
                || WRITTEN.contains(&name) && !is_transient(name) && name != super::CVS
        };
        collect(&self.dir, is_durable, &mut files)?;
        Ok(files)
    }
}
