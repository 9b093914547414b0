//! Following a hub's directory, and what its operator has decided about this home.

use knackmesh_protocol::{
    hub::{
        cases::{Decision, Decisions, Outcome},
        following::Excerpt,
    },
    id::{Id, NodeId},
    key::PublicKey,
    skill::SkillId,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::{
    Code,
    carried::{Bytes, Cbor},
};

impl Code {
    /// The home has no hub that takes reports or licence checks.
    pub const ASSOCIATION_NONE: Code = Code::new("association_none");
    /// A hosted workspace would issue a statutory licence for which its hub has not named it.
    pub const LICENCE_NOT_AUTHORISED: Code = Code::new("licence_not_authorised");
    /// A hub has barred the organisation or its key, so nothing is sent to it.
    pub const ORGANISATION_BARRED: Code = Code::new("organisation_barred");
    /// A report names nothing that the home holds, or is too long.
    pub const REPORT_INVALID: Code = Code::new("report_invalid");
    /// A licence was found in a register, and nothing shows that its sender is that person.
    pub const LICENCE_SENDER_UNKNOWN: Code = Code::new("licence_sender_unknown");
    /// A licence check lacks a licence, a name, or a number or document.
    pub const LICENCE_CHECK_INVALID: Code = Code::new("licence_check_invalid");
    /// A file is not a PNG or JPEG picture that can be read.
    pub const PICTURE_INVALID: Code = Code::new("picture_invalid");
}

/// Whether a home follows a hub's directory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Choice {
    /// It joined before there were directories, and is asked once.
    #[default]
    Unasked,
    Follows,
    Stopped,
}

/// What a home knows of one of its hubs' operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Association {
    pub name: String,
    /// Where an appeal goes: the operator's address, or else the hub's site.
    pub contact: String,
    pub choice: Choice,
    /// The key and time of the hub's directory, and of its first partners'.
    pub directories: Vec<(PublicKey, Timestamp)>,
    /// The organisations that the hub and its partners confirm.
    pub confirmed: usize,
    /// The key to which licence checks are sealed.
    pub office: Option<PublicKey>,
    pub decisions: Vec<Decision>,
    /// The time of the last decision that the owner has read.
    pub read: Option<Timestamp>,
    pub open: Vec<Id>,
    pub checks: Vec<OwnCheck>,
    /// Each undecided report as an encoded `Submission`, to repeat it to a restored hub.
    pub reports: Vec<(Id, Bytes)>,
    /// When the hub last answered. A phone does not store it.
    pub asked: Option<Timestamp>,
}

/// What a home lacks of the lists that a hub passes on.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Missing {
    /// The digest of the hub's signed entries, if the home has any.
    pub known: Option<Id>,
    pub directories: Vec<PublicKey>,
    pub manifests: Vec<PublicKey>,
}

impl Missing {
    pub fn count(&self) -> usize {
        self.directories.len() + self.manifests.len()
    }
}

/// A licence check that the owner asked for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OwnCheck {
    pub id: Id,
    pub licence: SkillId,
    pub at: Timestamp,
    /// Whether the owner has agreed to publish its confirmation, and that is still to do.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub publishes: bool,
}

impl Association {
    pub fn unread(&self) -> impl Iterator<Item = &Decision> {
        self.decisions.iter().filter(|decision| Some(decision.at) > self.read)
    }

    /// The owner's removal, unless it was undone.
    pub fn removal(&self) -> Option<&Decision> {
        let last =
            self.decisions.iter().rfind(|one| matches!(one.outcome, Outcome::Removed | Outcome::Reinstated));
        last.filter(|one| one.outcome == Outcome::Removed)
    }

    pub fn decision_on(&self, case: Id) -> Option<&Decision> {
        self.decisions.iter().rfind(|decision| decision.case == Some(case))
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AssociationChange {
    Follow(bool),
    Read(Timestamp),
    AddCheck(OwnCheck),
    RemoveCheck(Id),
    PublishCheck(SkillId, bool),
    AddReport(Id, Bytes),
}

/// What a report is about.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Complaint {
    Posting(PublicKey),
    Inquiry(u64),
    Profile(PublicKey),
}

/// Keeps what a hub has answered.
#[derive(Clone, Serialize, Deserialize)]
pub struct TakeDirectories {
    pub hub: NodeId,
    pub answer: Decisions,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct TakeExcerpts {
    pub hub: NodeId,
    pub prefixes: Vec<u16>,
    pub excerpts: Vec<Cbor<Excerpt>>,
}
