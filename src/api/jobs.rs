//! What is announced: roles and offers, one's own and those of others.

use knackmesh_protocol::{
    id::Id,
    key::Did,
    notice::{Announced, Notice},
    signed::Signed,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::rfc3339;

/// A role or an offer that is announced now.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NoticeRow {
    /// Its id.
    pub id: Id,
    /// Whose it is.
    pub by: Did,
    /// Whether that is certain: the DID states the key that signed it.
    pub vouched: bool,
    /// Whether this home announced it.
    pub own: bool,
    /// When it ends, unless it is announced again.
    #[serde(with = "rfc3339")]
    pub expires: Timestamp,
    /// What it says.
    pub content: Announced,
}

impl NoticeRow {
    /// A notice as it is listed.
    pub fn new(notice: &Signed<Notice>, own: bool) -> Self {
        let body = notice.body();
        NoticeRow {
            id: notice.id(),
            by: body.by().clone(),
            vouched: body.is_vouched(),
            own,
            expires: body.expires(),
            content: body.content().clone(),
        }
    }

    /// The beginning of its id, by which commands take it.
    pub fn short_id(&self) -> String {
        self.id.to_string().chars().take(8).collect()
    }
}
