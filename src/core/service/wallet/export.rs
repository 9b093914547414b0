//! The text of one stored credential.

use knackmesh_protocol::id::Id;
use serde::{Deserialize, Serialize};

use crate::{
    api::{Error, method::Method},
    service::OpenHome,
};

/// The text of the credential with this id; `None` if the wallet has none.
#[derive(Serialize, Deserialize)]
pub(crate) struct GetCredentialText {
    pub id: Id,
}

impl Method for GetCredentialText {
    const NAME: &'static str = "credential_text";
    type Output = Option<String>;
}

impl OpenHome {
    pub(crate) fn credential_text(&self, id: &Id) -> Result<Option<String>, Error> {
        Ok(self.store.credential(id)?.map(|kept| kept.text))
    }
}
