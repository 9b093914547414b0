//! What people put before a hub's operator, and the decisions that come back.
//!
//! Specification: `spec/hub-directory.md`.

use serde::{Deserialize, Serialize};

use super::sealed::Sealed;
use crate::{
    id::Id,
    inquiry::Inquiry,
    key::{Did, PublicKey},
    letter::Letter,
    limits::{HEADER_VALUE_BYTES_MAX, LICENCE_DOCUMENT_BYTES_MAX, REASON_BYTES_MAX, REPORT_BYTES_MAX},
    notice::Notice,
    signed::Signed,
    skill::SkillId,
    summary::Summary,
    time::Timestamp,
    wire,
};

/// What opens a case.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Submission {
    /// A report.
    Report(Report),
    /// A [`LicenceCheck`], signed by the holder's root key and sealed to the association's workspace.
    Licence(Sealed),
    /// A report that the hub also passes on, without its note, to the other hubs that stand behind its subject.
    SharedReport(Report),
    /// A report that another hub passes on. Its note is that hub's operator's.
    Referral {
        /// Tells a repeat from another report with the same content.
        reference: Id,
        /// It has nothing of the reporter.
        report: Report,
    },
}

impl Submission {
    /// Names the case. A repeat has the same id.
    pub fn id(&self) -> Id {
        Id::of(&wire::encode(self))
    }
}

/// A complaint about one item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Report {
    /// What is wrong.
    pub ground: Ground,
    /// The reporter's words; may be empty.
    pub note: String,
    /// What it is about.
    pub item: Reported,
}

/// What is wrong with a reported item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ground {
    /// It pretends to be somebody else, or to have a qualification.
    Impersonation,
    /// It asks for money or documents.
    Scam,
    /// Spam or abuse.
    Spam,
    /// It is illegal.
    Illegal,
    /// Something else.
    Other,
}

/// The item of a report. It is signed by its author, since the hub cannot read messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Reported {
    /// A job or a course.
    Posting(Box<Signed<Notice>>),
    /// An employer's request.
    Request {
        /// The request.
        inquiry: Box<Signed<Inquiry>>,
        /// Its sender's last message.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        letter: Option<Box<Signed<Letter>>>,
    },
    /// A published profile.
    Profile(Box<Signed<Summary>>),
    /// A check page or a portfolio at this hub, by the key in its link.
    Link(String),
    /// Nothing in particular.
    Nothing,
    /// The sender of a request. A referral leaves the request out, since it names its recipient.
    Sender(Did),
}

impl Ground {
    /// Each with its name on the wire.
    pub const ALL: &[(Ground, &str)] = &[
        (Ground::Impersonation, "impersonation"),
        (Ground::Scam, "scam"),
        (Ground::Spam, "spam"),
        (Ground::Illegal, "illegal"),
        (Ground::Other, "other"),
    ];

    /// Its name on the wire.
    pub fn name(self) -> &'static str {
        Self::ALL.iter().find(|(ground, _)| *ground == self).map_or("other", |(_, name)| name)
    }

    /// The ground of that name.
    pub fn named(name: &str) -> Option<Ground> {
        Self::ALL.iter().find(|(_, known)| *known == name).map(|(ground, _)| *ground)
    }
}

impl Report {
    /// A report.
    pub fn new(ground: Ground, note: String, item: Reported) -> Self {
        Report { ground, note, item }
    }

    /// Whether it is within its bounds, and a message in it belongs to its request.
    pub fn is_legal(&self) -> bool {
        let fits = match &self.item {
            Reported::Request { inquiry, letter: Some(letter) } => {
                (letter.body().inquiry(), letter.body().from()) == (inquiry.id(), inquiry.body().seeker())
            }
            Reported::Link(key) => key.parse::<crate::share::ShareKey>().is_ok(),
            _ => true,
        };
        fits && self.note.len() <= REASON_BYTES_MAX && wire::encode(self).len() <= REPORT_BYTES_MAX
    }
}

/// A member's request that the association confirm a licence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LicenceCheck {
    /// The licence.
    pub licence: SkillId,
    /// The name on it.
    pub name: String,
    /// Its number; may be empty.
    pub number: String,
    /// A JPEG photo of it, or another issuer's badge; may be empty.
    #[serde(with = "wire::bytes")]
    pub document: Vec<u8>,
    /// When she asked.
    pub at: Timestamp,
}

impl LicenceCheck {
    /// A request.
    pub fn new(licence: SkillId, name: String, number: String, document: Vec<u8>, at: Timestamp) -> Self {
        LicenceCheck { licence, name, number, document, at }
    }

    /// Whether it is within its bounds, and has a name and something to check.
    pub fn is_legal(&self) -> bool {
        (1..=HEADER_VALUE_BYTES_MAX).contains(&self.name.len())
            && self.number.len() <= HEADER_VALUE_BYTES_MAX
            && self.document.len() <= LICENCE_DOCUMENT_BYTES_MAX
            && !(self.number.is_empty() && self.document.is_empty())
    }
}

/// What a hub has for one key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Decisions {
    /// The latest, oldest first.
    pub decisions: Vec<Decision>,
    /// The ids of its open cases.
    pub open: Vec<Id>,
    /// Its jobs that wait for approval before the board shows them.
    pub held: Vec<PublicKey>,
    /// Whether the hub knows an organisation for the key.
    pub introduced: bool,
    /// The name, website and contact that it has of that organisation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stated: Option<[String; 3]>,
    /// When the hub's directory and each of its partners' was signed, by node key. The hub's own is the first.
    pub directories: Vec<(PublicKey, Timestamp)>,
}

impl Decisions {
    /// Whether the hub has missed something of an organisation's name, website and contact. Hide lists are matched by them.
    pub fn lacks(&self, own: [&str; 3]) -> bool {
        let Some([name, website, contact]) = &self.stated else { return false };
        // An introduction leaves out a text that is too long.
        let own = own.map(|text| {
            if text.len() <= crate::limits::HEADER_VALUE_BYTES_MAX {
                crate::text::shown(text)
            } else {
                String::new()
            }
        });
        let differs = |own: &String, held: &String| !own.is_empty() && own != held;
        (name.is_empty() && !own[0].is_empty()) || differs(&own[1], website) || differs(&own[2], contact)
    }
}

/// An operator's decision, as a party that it concerns reads it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Decision {
    /// When it was made.
    pub at: Timestamp,
    /// What was decided.
    pub outcome: Outcome,
    /// The name or title that it is about; may be empty.
    pub subject: String,
    /// The operator's reason; may be empty.
    pub reason: String,
    /// The case that it closes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub case: Option<Id>,
    /// The collection code of a confirmed licence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
}

/// The kinds of decisions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// An organisation is confirmed.
    Confirmed,
    /// It is not.
    Declined,
    /// It is barred.
    Barred,
    /// An organisation or a member is warned.
    Warned,
    /// A job is on the board.
    Approved,
    /// A posting or a link is taken down.
    TakenDown,
    /// A member is removed.
    Removed,
    /// A member may return.
    Reinstated,
    /// Another earlier decision is undone.
    Reversed,
    /// The operator has acted on a report.
    Upheld,
    /// The operator has closed it without action.
    Dismissed,
    /// A licence is confirmed.
    LicenceConfirmed,
    /// It is not.
    LicenceDeclined,
}

impl Outcome {
    /// Its name on the wire.
    pub fn name(self) -> &'static str {
        match self {
            Outcome::Confirmed => "confirmed",
            Outcome::Declined => "declined",
            Outcome::Barred => "barred",
            Outcome::Warned => "warned",
            Outcome::Approved => "approved",
            Outcome::TakenDown => "taken_down",
            Outcome::Removed => "removed",
            Outcome::Reinstated => "reinstated",
            Outcome::Reversed => "reversed",
            Outcome::Upheld => "upheld",
            Outcome::Dismissed => "dismissed",
            Outcome::LicenceConfirmed => "licence_confirmed",
            Outcome::LicenceDeclined => "licence_declined",
        }
    }

    /// Whether it restricts the party, who can appeal.
    pub fn is_adverse(self) -> bool {
        use Outcome::{Barred, Declined, Removed, TakenDown, Warned};
        matches!(self, Declined | Barred | Warned | TakenDown | Removed)
    }
}
