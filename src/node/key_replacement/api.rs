//! Replacing an organisation's key: how far its home has come, and who has had the keys.

use knackmesh_protocol::{key::PublicKey, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::Code;

crate::api::method::operations! {
    key_replacement,
}

impl Code {
    /// The code for a key's replacement is missing, damaged or for another hub, or the organisation is hosted and needs none.
    pub const KEY_CODE_INVALID: Code = Code::new("key_code_invalid");
}

/// The last replacement of a home's keys.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Replacement {
    /// How many there were.
    pub generation: usize,
    pub at: Timestamp,
    pub is_announced: bool,
    pub is_reviewed: bool,
    /// The number of the last pickup of the old keys.
    pub newest_pickup: u64,
    /// The pickups up to this number are still to be signed again.
    pub last_pickup: u64,
    /// The same for the other credentials with numbers below this one.
    pub issued_below: u64,
    pub counts: Counts,
}

impl Replacement {
    pub fn is_complete(&self) -> bool {
        self.last_pickup == 0 && self.issued_below == 0
    }
}

#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Counts {
    pub signed: u64,
    /// Those of them whose recipient needs a new code or file, and gets no e-mail.
    pub to_hand_out: u64,
    /// Valid credentials whose content the register lacks.
    pub to_issue_again: u64,
}

/// An owner's request to the operator of the hub that hosts her workspace.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct KeyRequest {
    pub at: Timestamp,
    /// Her address; empty for a command on the server.
    pub by: String,
    pub is_lost: bool,
}

/// The download of a workspace's backup.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Download {
    pub at: Timestamp,
    pub account: u64,
    /// The root key that was in use.
    pub root: PublicKey,
}
