//! The member roll in an association's workspace.

use knackmesh_protocol::{skill::SkillId, text::shown, vocabulary::licence};
use serde::{Deserialize, Serialize};

pub use crate::store::roll::{Member, RollRecord};
use crate::{
    api::Code,
    language::{Language, Translate},
};

impl Code {
    /// The member roll has changed since the preview was made.
    pub const ROLL_CHANGED: Code = Code::new("roll_changed");
    /// The member roll does not confirm this person now, so the suspension stays and no code is sent.
    pub const ROLL_LAPSED: Code = Code::new("roll_lapsed");
    /// A membership cannot be issued to a DID, or confirmed on request.
    pub const ROLL_NEEDS_LIST: Code = Code::new("roll_needs_list");
}

/// The subject of entries that confirm no licence. Any other subject is a licence's id.
pub const MEMBERSHIP: &str = "membership";

/// A subject as people read it.
pub fn subject_label(subject: &str, language: Language) -> String {
    let label =
        |id: SkillId| licence::get(&id).map(|known| known.label.clone()).or(licence::credential_name(&id));
    subject
        .parse()
        .ok()
        .and_then(label)
        .map_or_else(|| language.say("roll-membership"), |label| shown(&label))
}

/// What the last upload set for the confirmations that follow from it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RollTerms {
    pub association: String,
    /// A language tag.
    pub language: String,
    pub grace_days: u16,
    pub code_valid_for_ms: u64,
    pub sends_mail: bool,
}

/// A person's decision that no list overrides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hold {
    Revoked,
    Suspended,
}

/// A confirmation that a row of a list may continue.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RollEntry {
    pub target: RollTarget,
    pub member: Member,
    pub hold: Option<Hold>,
    pub is_collected: bool,
}

/// What an upload writes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RollTarget {
    New,
    Entry(u64),
    /// An entry that gets a new confirmation in place of a revoked one.
    Replacement(u64),
    /// A pickup that was confirmed on request or issued by hand, and joins the roll.
    Pickup(u64),
}

/// What the association vouches for in a certificate, which decides who may change it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Oversight {
    /// A membership, or an entry of the member roll. Every change needs an owner.
    Roll,
    /// Another licence. An issuer may revoke or suspend it, and other changes need an owner.
    Licence,
}

impl Oversight {
    #[doc(hidden)]
    pub fn needs_owner(self, action: RollAction) -> bool {
        self == Oversight::Roll || !matches!(action, RollAction::Revoke | RollAction::Suspend)
    }
}

/// A change of a membership or a licence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RollAction {
    /// A list has confirmed somebody new.
    ListAdd,
    /// It has renewed or changed a confirmation.
    ListChange,
    ListEnd,
    Issue,
    /// Of the name or the address.
    Correct,
    Suspend,
    Reinstate,
    Revoke,
    Erase,
}

impl RollAction {
    /// In the console's log.
    pub const fn name(self) -> &'static str {
        match self {
            RollAction::ListAdd => "list_add",
            RollAction::ListChange => "list_change",
            RollAction::ListEnd => "list_end",
            RollAction::Issue => "issue_by_hand",
            RollAction::Correct => "correct_recipient",
            RollAction::Suspend => "suspend",
            RollAction::Reinstate => "reinstate",
            RollAction::Revoke => "revoke",
            RollAction::Erase => "erase_recipient",
        }
    }
}

/// An entry for the console's log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RollLogEntry {
    pub by: String,
    pub action: RollAction,
    /// What is confirmed.
    pub subject: String,
    /// The numbers of their pickups.
    pub recipients: Vec<u64>,
    pub reason: String,
}

impl RollLogEntry {
    pub(crate) fn new(by: String, action: RollAction, subject: String, recipients: Vec<u64>) -> Self {
        RollLogEntry { by, action, subject, recipients, reason: String::new() }
    }
}

/// The roll in figures.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RollSummary {
    /// How often it was written to, or a person has changed a confirmation.
    pub revision: u64,
    pub grace_days: u16,
    /// For each subject: how many are confirmed, have collected that, have ended, and wait to be signed or suspended.
    pub totals: Vec<(String, [u64; 4])>,
}
