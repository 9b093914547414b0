//! The member roll in an association's workspace.

use knackmesh_protocol::{skill::SkillId, text::shown, time::Timestamp, vocabulary::licence};
use serde::{Deserialize, Serialize};

pub use crate::store::roll::{Member, RollRecord};
use crate::{
    api::{Code, method::methods},
    language::{Language, Translate},
};

impl Code {
    /// The member roll has changed since the preview was made.
    pub const ROLL_CHANGED: Code = Code::new("roll_changed");
    /// The member roll does not confirm this person now, so the suspension stays.
    pub const ROLL_LAPSED: Code = Code::new("roll_lapsed");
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
    /// A pickup that was confirmed on request, and joins the roll.
    Pickup(u64),
}

/// The roll in figures.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RollSummary {
    /// How often it was written to.
    pub revision: u64,
    pub grace_days: u16,
    /// For each subject: how many are confirmed, have collected that, have ended, and wait to be signed or suspended.
    pub totals: Vec<(String, [u64; 4])>,
}

methods! {
    GetRollSummary "roll.summary" {} -> RollSummary where Computer => |home, _| home.roll_summary();
    /// Entries after an id, and where the next page begins. The last page adds the confirmations made on request.
    ListRoll "roll.list" { subject: String, after: u64 } -> (Vec<RollEntry>, Option<u64>) where Computer
        => |home, p| home.list_roll(&p.subject, p.after);
    FindInRoll "roll.find" { email: String } -> Vec<RollRecord> where Computer => |home, p| home.find_in_roll(&p.email);
    /// When entries lapse within the warning period, and how many.
    ListLapses "roll.lapses" {} -> Vec<(Timestamp, u64)> where Computer => |home, _| home.roll_lapses();
    /// Signs nothing. It is refused unless the roll has this revision, which it raises by one.
    WriteRoll "roll.write" { subject: String, revision: u64, terms: RollTerms, members: Vec<(RollTarget, Member)> }
        -> () where Computer, Capacity => |home, p| home.write_roll(p);
    /// Enters the confirmations that earlier releases made from lists.
    AdoptConfirmations "roll.adopt" {} -> () where Computer => |home, _| home.adopt_confirmations();
    /// Brings some due pickups in line with their entries, and returns when the next is due.
    ReconcileRoll "roll.reconcile" {} -> Option<Timestamp> where Computer => |home, _| home.reconcile_roll();
}
