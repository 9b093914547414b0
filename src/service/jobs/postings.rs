//! The jobs and courses that a home has posted, and their keys.

use knackmesh_protocol::{key::SecretKey, notice::Notice, signed::Signed};
use serde::{Deserialize, Serialize};

use crate::{service::OpenHome, store::StoreError};

/// What the owner announced, as it is kept.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Own {
    /// The number of the next key.
    pub next: u32,
    /// What is announced now.
    pub notices: Vec<OwnNotice>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct OwnNotice {
    /// The number of its key.
    pub number: u32,
    pub notice: Signed<Notice>,
}

pub(crate) const SETTING: &str = "notices";

impl OpenHome {
    pub(crate) fn own_notices(&self) -> Result<Own, StoreError> {
        Ok(self.store.setting(SETTING)?.unwrap_or_default())
    }

    pub(crate) fn notice_key(&self, number: u32) -> SecretKey {
        self.identity.root.of_notice(number)
    }
}
