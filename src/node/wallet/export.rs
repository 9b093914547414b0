//! The text of one stored credential.

use knackmesh_protocol::id::Id;

use crate::{api::Error, service::OpenHome};

impl OpenHome {
    pub(crate) fn credential_text(&self, id: &Id) -> Result<Option<String>, Error> {
        Ok(self.store.credential(id)?.map(|kept| kept.text))
    }
}
