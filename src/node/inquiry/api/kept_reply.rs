//! What a home keeps of its owner's last reply.

use serde::{Deserialize, Serialize};

use super::details::Attachment;

/// What the form of a reply or an application begins with. Nothing of it is sent unless the owner sends that form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptReply {
    pub name: String,
    pub contact: String,
    pub cv: Option<Attachment>,
}
