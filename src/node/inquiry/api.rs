//! What an employer and a holder ask of their nodes about inquiries, and what they are told.

pub mod delivery;
pub mod details;
pub mod inbox;
pub mod interview;
pub mod kept_reply;
pub mod retention;

use std::fmt;

use knackmesh_protocol::{
    decision::Decision,
    inquiry::{OrText, Purpose},
    interview::{Slot, Step},
    key::Did,
    matter::{Matter, ProjectInvitation},
    skill::SkillId,
    text::shown,
    time::{Day, Timestamp},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{ChecksRow, Code, SkillRow, rfc3339, schemas};
pub use crate::store::Askers;

crate::api::method::operations! {
    inquiry::conversation, inquiry::delivery, inquiry::erasure, inquiry::inbox, inquiry::interview,
    inquiry::kept_reply, inquiry::listing, inquiry::moves, inquiry::organisation, inquiry::presented,
    inquiry::reply, inquiry::request, inquiry::retention, inquiry::routing, inquiry::unreached,
    inquiry::unread,
}

impl Code {
    /// There is no inquiry with this number.
    pub const INQUIRY_NOT_FOUND: Code = Code::new("inquiry_not_found");
    /// A field of the inquiry is missing or out of bounds.
    pub const INQUIRY_INVALID: Code = Code::new("inquiry_invalid");
    /// The inquiry was answered already.
    pub const INQUIRY_ANSWERED: Code = Code::new("inquiry_answered");
    /// The inquiry is not accepted, or was ended.
    pub const CONVERSATION_CLOSED: Code = Code::new("conversation_closed");
    /// No published credential proves the skills that are to be shared.
    pub const SKILLS_UNPROVEN: Code = Code::new("skills_unproven");
}

/// An inquiry to people whom the last query found.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct InviteOrder {
    /// Their ranks.
    pub ranks: Vec<usize>,
    /// Besides, people by their pseudonyms: a later query changes what a rank means.
    #[serde(default)]
    pub people: Vec<String>,
    /// For what.
    pub purpose: OrText<Purpose>,
    /// For which work.
    pub role: String,
    /// What else is written; may be empty.
    pub text: String,
    /// One of the home's contracts, by its id or the start of it, to invite them to that project.
    #[serde(default)]
    pub project: Option<String>,
    /// For how many days what is presented is kept.
    pub retention_days: u32,
    /// Where holders exercise their rights.
    pub contact: String,
    /// How long an answer is waited for.
    pub reply_by_ms: u64,
    /// A credential about this home's DID by which an organisation says that its owner acts for it.
    pub organisation: Option<String>,
}

impl InviteOrder {
    #[doc(hidden)]
    pub const PURPOSE: OrText<Purpose> = OrText::Value(Purpose::Hiring);
    #[doc(hidden)]
    pub const REPLY_BY_MS: u64 = 7 * 24 * 3600 * 1000;
    #[doc(hidden)]
    pub const RETENTION_DAYS: u32 = 30;

    /// An inquiry without recipients, with the defaults of `knack inquiry send`: for hiring, open for seven days, kept for 30.
    pub fn new(role: impl Into<String>, contact: impl Into<String>) -> InviteOrder {
        InviteOrder {
            ranks: Vec::new(),
            people: Vec::new(),
            purpose: InviteOrder::PURPOSE,
            role: role.into(),
            text: String::new(),
            project: None,
            retention_days: InviteOrder::RETENTION_DAYS,
            contact: contact.into(),
            reply_by_ms: InviteOrder::REPLY_BY_MS,
            organisation: None,
        }
    }
}

/// An inquiry.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Inquiry")]
pub struct InquiryRow {
    /// Its number in this home.
    pub number: u64,
    /// Whether this home asked.
    #[serde(default)]
    pub sent: bool,
    /// The other one: the holder's DID once it is proven, until then the pseudonym; or the seeker's DID.
    pub with: String,
    /// The name by which the own trust list knows them, or the organisation for which the seeker acts.
    pub known_as: Option<String>,
    /// How it stands.
    pub state: InquiryState,
    /// For which work.
    pub role: String,
    /// For what.
    pub purpose: String,
    /// The same as a value; absent where somebody stated the purpose in their own words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::PurposeKind>")]
    pub purpose_kind: Option<Purpose>,
    /// Which skills are to be proven.
    pub skills: Vec<String>,
    /// When it was sent, or came.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub at: Timestamp,
    /// Until when it can be answered.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub reply_by: Timestamp,
    /// Whether something came that was not looked at yet.
    pub news: bool,
    /// Of one received: whether its seeker answered those of this home who agreed, in as much time as they were given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub promises: Option<Promises>,
}

/// How a seeker has treated the owner of this home before.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Promises {
    /// Answers that came in time.
    pub kept: usize,
    /// Answers that did not.
    pub broken: usize,
}

/// How an inquiry stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum InquiryState {
    /// It is on its way.
    Underway,
    /// It cannot be delivered.
    Undeliverable,
    /// It waits for the holder.
    Waiting,
    /// Nobody answered in time.
    Unanswered,
    /// The holder agreed.
    Accepted,
    /// The holder did not.
    Declined,
    /// One of the two ended it.
    Ended,
}

impl fmt::Display for InquiryState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            InquiryState::Underway => "on its way",
            InquiryState::Undeliverable => "undeliverable",
            InquiryState::Waiting => "waiting",
            InquiryState::Unanswered => "unanswered",
            InquiryState::Accepted => "accepted",
            InquiryState::Declined => "declined",
            InquiryState::Ended => "ended",
        })
    }
}

/// An inquiry with all that was written about it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Conversation")]
pub struct InquiryReport {
    /// The inquiry.
    #[serde(flatten)]
    pub row: InquiryRow,
    /// The job's details, each on a line, then `message`, and then the invitation to `project`.
    pub text: String,
    /// What else the seeker wrote.
    pub message: String,
    /// The project to which the request invites.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub project: Option<InvitedProject>,
    /// For how many days the seeker keeps what is presented.
    pub retention_days: u32,
    /// Where the holder exercises rights over the data, and who hosts the seeker.
    pub contact: String,
    /// The same without the host.
    pub contact_address: String,
    /// Why it cannot be delivered; null where it can.
    pub undeliverable: Option<String>,
    /// What was written since, oldest first.
    #[schemars(with = "Vec<schemas::Letter>")]
    pub letters: Vec<LetterRow>,
    /// When the holder ended the consent to what was presented, which is deleted since; null where it stands.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub recalled: Option<Timestamp>,
    /// What the owner could show for it: skills that are published with a credential behind them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub showable: Vec<ShowableRow>,
    /// What the holder presented; null where nothing was, or its time is over.
    pub presented: Option<PresentedReport>,
}

/// A skill that a holder can prove to a seeker.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Showable")]
pub struct ShowableRow {
    /// The skill.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// What it is called.
    pub label: String,
    /// The credential that would be shown.
    pub credential: String,
    /// Who issued it.
    pub issuer: String,
    /// Whether the seeker asks for it.
    pub asked: bool,
}

/// A letter.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct LetterRow {
    /// Whether it is one's own.
    pub own: bool,
    /// When it was written.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub at: Timestamp,
    /// `accepted`, `declined`, `wrote` or `ended`.
    #[schemars(extend("enum" = ["accepted", "declined", "wrote", "ended"]))]
    pub kind: String,
    /// The whole letter as a text: its `message`, with its `name` or `matter` in English. Anybody can type the same text, so
    /// programs read those fields.
    pub text: String,
    /// Where the holder is reached; null where the letter does not say so.
    pub contact: Option<String>,
    /// The writer's own words; may be empty.
    pub message: String,
    /// The name that an acceptance states.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// What a message states.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub matter: Option<MatterRow>,
    /// An acceptance's answers to the screening questions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<crate::api::schemas::ScreeningAnswer>")]
    pub answers: Vec<knackmesh_protocol::screening::Answer>,
}

/// What a message states besides its writer's words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[schemars(rename = "Matter")]
pub enum MatterRow {
    /// A step towards an interview.
    Interview {
        /// `proposed`, `accepted` or `cancelled`.
        #[schemars(with = "String")]
        step: Step,
        /// When it begins.
        #[serde(with = "rfc3339")]
        #[schemars(with = "schemas::DateTime")]
        start: Timestamp,
        /// How far the proposer's clock is ahead of UTC then.
        offset_minutes: i32,
        /// How long it lasts.
        minutes: u32,
        /// An address or a link; may be empty.
        place: String,
    },
    /// The employer decides on the application.
    Decision {
        /// `hired`, `not_selected`, `closed`, or `reopened`, which takes a decision back.
        #[schemars(with = "String")]
        decision: Decision,
    },
    /// The employer asks to keep the application longer.
    ExtensionRequested {
        /// The last day, in days since 1970-01-01.
        #[schemars(with = "u32")]
        until: Day,
    },
    /// The candidate agrees to that.
    ExtensionAgreed {
        /// The last day, in days since 1970-01-01.
        #[schemars(with = "u32")]
        until: Day,
    },
    /// An invitation to a project.
    Project {
        /// Which.
        project: InvitedProject,
    },
}

impl From<&Matter> for MatterRow {
    fn from(matter: &Matter) -> Self {
        match matter.clone() {
            Matter::Interview { step, slot: Slot { start, offset_minutes, minutes, place, .. } } => {
                MatterRow::Interview { step, start, offset_minutes, minutes, place }
            }
            Matter::Decision(decision) => MatterRow::Decision { decision },
            Matter::ExtensionRequested(until) => MatterRow::ExtensionRequested { until },
            Matter::ExtensionAgreed(until) => MatterRow::ExtensionAgreed { until },
            Matter::Project(project) => MatterRow::Project { project: InvitedProject::from(&project) },
        }
    }
}

/// A project to which somebody invites.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct InvitedProject {
    /// The id of its contract.
    pub contract: String,
    /// Its title, as the inviter states it; may be empty.
    pub title: String,
    /// The invitation that opens it.
    pub invitation: String,
}

impl From<&ProjectInvitation> for InvitedProject {
    fn from(project: &ProjectInvitation) -> Self {
        let (contract, title) = (project.contract.to_string(), shown(&project.title));
        InvitedProject { contract, title, invitation: project.to_string() }
    }
}

/// What a holder presented for an inquiry, as it verifies now.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Presented")]
pub struct PresentedReport {
    /// The holder's DID.
    pub holder: String,
    /// Whether every credential is verified.
    pub verified: bool,
    /// Verified, and every issuer is on the seeker's trust list.
    pub recognised: bool,
    /// The skills that are proven, with their levels.
    pub skills: Vec<SkillRow>,
    /// The six checks of each credential.
    pub checks: Vec<ChecksRow>,
    /// What did not hold.
    pub failures: Vec<String>,
    /// Until when it is kept.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub kept_until: Timestamp,
}

/// Who may ask the owner of this home.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Rules")]
pub struct RulesReport {
    /// Who.
    #[schemars(with = "schemas::Askers")]
    pub from: Askers,
    /// How many a day; null for as many as come.
    pub a_day: Option<u32>,
    /// From whom nothing is taken in.
    #[schemars(with = "Vec<String>")]
    pub blocked: Vec<Did>,
    /// The names and domains of the hide list, from which nothing is taken in.
    #[serde(default)]
    pub hidden_from: Vec<String>,
    /// What has followed from a change of that list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hiding: Option<crate::api::publication::VisibilityReport>,
}
