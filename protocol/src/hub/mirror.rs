//! The status lists that a hub keeps of its partners' issuers.
//!
//! Specification: `spec/status.md`, "Mirrors".

use serde::{Deserialize, Serialize};

use crate::{
    credential::status::StatusList, did::Documents, id::Id, key::PublicKey,
    limits::HOSTED_STATUS_LIST_BYTES_MAX, retrieval::Tag, share::STATUS_PATH, time::Timestamp,
};

/// The folder in which a hub's site serves its copies.
pub const MIRROR_FOLDER: &str = "mirror";

/// Asks for the status lists of one hub's issuers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListsWanted {
    /// The node key of the receiver, or of a hub that it follows.
    pub hub: PublicKey,
    /// The [tags](tag_of) of the lists to leave out.
    pub held: Vec<Tag>,
    /// Whether lists of the sender's own issuers have changed, so that the receiver should ask for them.
    pub changed: bool,
}

impl ListsWanted {
    /// A request with these fields.
    pub fn new(hub: PublicKey, held: Vec<Tag>, changed: bool) -> Self {
        ListsWanted { hub, held, changed }
    }
}

/// What names one version of a list.
pub fn tag_of(text: &str) -> Tag {
    Tag::of(&Id::of(text.as_bytes()))
}

/// Where the hub with this origin serves its copy of the list at `url`.
pub fn mirror_url(origin: &str, url: &str) -> String {
    format!("{}{STATUS_PATH}/{MIRROR_FOLDER}/{}", origin.trim_end_matches('/'), Id::of(url.as_bytes()))
}

/// Reads a copy of the list at `url`, which a `did:key` must have signed.
pub fn verify_copy(text: &str, url: &str) -> Option<StatusList> {
    if text.len() > HOSTED_STATUS_LIST_BYTES_MAX {
        return None;
    }
    let list = StatusList::verify(text, Some((url, Timestamp::EPOCH)), &Documents::default()).ok()?;
    list.issuer().is_some().then(|| list.mirrored())
}
