//! The current versions of collected credentials, and the names that their issuers have checked.

use knackmesh_protocol::{id::Id, key::PublicKey, reissue::Reissue, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::publication::proofs::Source;

/// A request to one issuer.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct VersionCheck {
    /// The same for every request about these credentials.
    pub topic: Id,
    pub source: Source,
    /// The issuer's key, where its node is unknown.
    pub reader: Option<PublicKey>,
    pub request: Reissue,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct VersionChecks {
    pub due: Vec<VersionCheck>,
    /// When the next of the others is due.
    pub next: Option<Timestamp>,
}

/// The name that an issuer has for the owner.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct OwnName {
    pub name: String,
    pub issuer: String,
    /// The id and the title of the credential that it goes with.
    pub id: Id,
    pub credential: String,
}
