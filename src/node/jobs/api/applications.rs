//! Applications to posted jobs, at the applicant and at the employer.

use knackmesh_protocol::{
    application::{Applied, Apply, Complete},
    growth::{Coverage, Holding},
    hub::HubAddress,
    id::{Id, NodeId},
    inquiry::{Inquiry, Job, Undertaking},
    key::{Did, PublicKey},
    limits::LATE_REPLY_MS,
    role::Role,
    signed::Signed,
    skill::{Level, SkillId, Tier},
    summary::{Content, Summary},
    time::Timestamp,
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{
    Error, ShowableRow,
    hub::OwnHubs,
    inquiry::{details::Attachment, retention::ApplicationStatus},
    rfc3339, schemas,
};

/// How an application stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ApplicationState {
    /// The employer's node has not been reached yet.
    Waiting,
    /// It has become a conversation.
    Sent,
    /// The employer has withdrawn the posting, or it has closed.
    Closed,
    /// The job title, the employer's terms or the applicant's certificates are no longer those that she was shown.
    Changed,
    /// The employer's node was not reached in time, or takes no applications.
    Undeliverable,
}

/// An application of this home.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Application")]
pub struct ApplicationRow {
    /// The key of the posting.
    #[schemars(with = "String")]
    pub posting: PublicKey,
    /// The job title.
    pub title: String,
    /// The employer's DID.
    #[schemars(with = "String")]
    pub by: Did,
    /// The name that the employer states.
    pub organisation: Option<String>,
    /// When it was made.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub at: Timestamp,
    /// How it stands.
    pub state: ApplicationState,
    /// The number of its conversation, once it is sent.
    pub inquiry: Option<u64>,
    /// Whether a hub keeps it for the employer while it waits.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub at_hub: bool,
    /// Whether name, contact and CV travel with it. Otherwise they follow the employer's answer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub complete: bool,
    /// What has become of it, once it is sent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<ApplicationStatus>,
}

impl ApplicationRow {
    /// Whether it was sent, and has ended without a hire. The applicant can then apply again.
    pub fn is_over(&self) -> bool {
        self.status.is_some_and(ApplicationStatus::is_over)
    }
}

/// What an application would give the employer besides the reply, and on which terms.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ApplicationPreview {
    /// The profile.
    pub content: Content,
    /// The certificates that can go with it; `asked` marks those for the job's requirements.
    pub showable: Vec<ShowableRow>,
    /// The employer's purpose, retention period and contact.
    pub terms: Undertaking,
    /// The screening questions.
    pub questions: Vec<String>,
    /// A digest of all this and of the job title. An application that names it is made only if nothing has changed.
    pub seen: Id,
}

/// Somebody who applied to one of this home's postings.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Applicant {
    /// The key of the posting.
    pub posting: PublicKey,
    /// The number of the inquiry that answered the application.
    pub inquiry: u64,
    /// The applicant's profile. It has no lease, so that it cannot be published.
    pub summary: Signed<Summary>,
    /// When the application arrived.
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
}

/// A posting that takes applications, as the applicant was shown it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Vacancy {
    pub posting: PublicKey,
    pub title: String,
    pub by: Did,
    pub organisation: Option<String>,
    pub node: NodeId,
    pub terms: Undertaking,
    /// The job that the employer's inquiry will state.
    pub offer: Job,
    /// They are not in the offer, so that an edit of them refuses no application that is under way.
    pub questions: Vec<String>,
}

/// What an applicant's client reads before it stores an application.
#[derive(Serialize, Deserialize)]
pub struct Advertised {
    /// `None` if the job takes no application from this home through the network.
    pub vacancy: Option<Vacancy>,
    pub role: Role,
    /// Where people apply on the web.
    pub page: Option<String>,
    /// The employer's hub.
    pub hub: Option<HubAddress>,
    pub own_hubs: OwnHubs,
    pub is_discreet: bool,
}

/// Has an application prove the skills that a job asks for.
#[derive(Clone, Serialize, Deserialize)]
pub struct ProveAsked {
    pub role: Role,
    /// Why the applicant must choose herself, if there is anything to prove.
    pub objection: Option<Error>,
}

/// All that is needed to send a waiting application.
#[derive(Serialize, Deserialize)]
pub struct Outgoing {
    pub node: NodeId,
    /// The employer's hubs.
    pub hubs: Vec<HubAddress>,
    pub own_hubs: OwnHubs,
    pub apply: Apply,
    /// `None` for one that is stored without its acceptance.
    pub sending: Option<Sending>,
    pub at_hub: bool,
}

/// What is sent of a complete application.
#[derive(Serialize, Deserialize)]
pub struct Sending {
    pub complete: Complete,
    pub cv: Option<Attachment>,
}

/// Ends the wait of the application with this summary.
#[derive(Clone, Serialize, Deserialize)]
pub struct SettleApplication {
    pub posting: PublicKey,
    pub summary: Id,
    /// `None` if the other node takes no applications.
    pub answer: Option<Applied>,
    /// Whether the employer has confirmed the CV of a complete application.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_cv: bool,
}

/// Whether the inquiry that answers an application is still accepted. Employers listen for twice as long.
pub fn is_in_time(inquiry: &Inquiry) -> bool {
    crate::clock::now() < inquiry.reply_by().plus_ms(LATE_REPLY_MS / 2)
}

/// Whether a skill can meet a requirement of a job.
pub fn is_asked_for(skill: &SkillId, role: &Role, vocabulary: &Vocabulary) -> bool {
    let held = [Holding::new(skill.clone(), Level::MAX, Tier::Issuer)];
    let coverage = Coverage::new(&held, vocabulary);
    role.must()
        .iter()
        .chain(role.nice())
        .any(|need| coverage.credits(need.any_of()).any(|one| one.can_meet()))
}
