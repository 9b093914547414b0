//! The one version of the protocol that a node speaks. Specification: `spec/versions.md`.

use std::{cmp::Ordering, fmt};

use serde::{Deserialize, Serialize};

/// The number in the names of the protocols, in the topics, and in the path of a hub's requests.
pub const VERSION: u32 = 2;

/// The version of a node with which nothing can be exchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OtherVersion {
    /// That node must upgrade.
    Older,
    /// This one must.
    Newer,
}

impl OtherVersion {
    /// `None` for [`VERSION`].
    pub fn of(version: u32) -> Option<OtherVersion> {
        match version.cmp(&VERSION) {
            Ordering::Less => Some(OtherVersion::Older),
            Ordering::Equal => None,
            Ordering::Greater => Some(OtherVersion::Newer),
        }
    }
}

/// Continues a sentence about the other node.
impl fmt::Display for OtherVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            OtherVersion::Older => "runs an older version of knack, and must be upgraded",
            OtherVersion::Newer => "runs a newer version of knack, so this one must be upgraded",
        })
    }
}
