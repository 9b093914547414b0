//! Backups of a home.

pub mod api;
pub(crate) mod node;

use crate::service::OpenHome;
use crate::{
    api::{Error, admin::Archived},
    clock::now,
    home::ARCHIVE,
    store::records,
};

impl OpenHome {
    /// Writes all of the home into one file, which replaces what an earlier command may have left.
    pub(crate) fn archive(&self) -> Result<Archived, Error> {
        let path = self.home.scratch()?.join(ARCHIVE);
        let _ = std::fs::remove_file(&path);
        let written = self.store.archive(&path, &self.home.files()?, now());
        written.inspect_err(|_| drop(std::fs::remove_file(&path)))?;
        let (credentials, issued) = (self.store.credential_count()?, self.store.issued.count()?);
        Ok(Archived { path, credentials, issued })
    }

    pub(crate) fn backed_up(&self) -> Result<(), Error> {
        self.store.set_muted(records::BACKED_UP, &now())?;
        Ok(())
    }
}
