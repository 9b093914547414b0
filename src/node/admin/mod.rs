//! Backups of a home.

pub mod api;
pub(crate) mod node;

use crate::{
    api::{Error, admin::Archived},
    clock::now,
    home::ARCHIVE,
    open_home::OpenHome,
    store::records,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Writes all of the home into one file, which replaces what an earlier command may have left.
    #[operation(name = WriteArchive, role = Owner)]
    pub(crate) fn archive(&self) -> Result<Archived, Error> {
        let path = self.home.scratch()?.join(ARCHIVE);
        let _ = std::fs::remove_file(&path);
        let written = self.store.archive(&path, &self.home.files()?, now());
        written.inspect_err(|_| drop(std::fs::remove_file(&path)))?;
        let (credentials, issued) = (self.store.credential_count()?, self.store.issued.count()?);
        Ok(Archived { path, credentials, issued })
    }

    /// The archive was encrypted, and is where it has to be.
    #[operation(name = NoteBackedUp, role = Owner)]
    pub(crate) fn backed_up(&self) -> Result<(), Error> {
        self.store.set_muted(records::BACKED_UP, &now())?;
        Ok(())
    }

    /// Asks a running node to shut down. Its loop answers, and then ends.
    ///
    /// A running node's event loop takes the request to stop before it gets here.
    #[operation(name = Stop, tuple, socket = "node.stop")]
    fn refuse_stop(&self) -> Result<(), Error> {
        Err(crate::api::method::not_understood("no node runs"))
    }
}
