//! What a home keeps of its owner's last reply.

use serde::{Deserialize, Serialize};

use super::details::{Acceptance, Attachment};
use crate::api::method::methods;

/// What the form of a reply or an application begins with. Nothing of it is sent unless the owner sends that form.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptReply {
    pub name: String,
    pub contact: String,
    pub cv: Option<Attachment>,
}

methods! {
    GetKeptReply "get_kept_reply" { only_names: Option<bool> } -> KeptReply
        => |home, p| if p.only_names == Some(true) { home.kept_names() } else { home.kept_reply() };
    KeepReply "keep_reply" (Acceptance) -> () => |home, p| home.keep_reply(p.0);
    ForgetReply "forget_reply" {} -> () => |home, _p| home.forget_reply();
}
