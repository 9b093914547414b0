//! The text of one stored credential.

use knackmesh_protocol::id::Id;

use crate::{api::Error, open_home::OpenHome};

#[knackmesh_macros::operations]
impl OpenHome {
    /// The text of the credential with this id; `None` if the wallet has none.
    #[operation(name = GetCredentialText)]
    pub(crate) fn credential_text(&self, id: &Id) -> Result<Option<String>, Error> {
        Ok(self.store.credential(id)?.map(|kept| kept.text))
    }
}
