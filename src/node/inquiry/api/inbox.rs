//! The list of conversations, and templates for messages.

use knackmesh_protocol::time::Timestamp;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{InquiryRow, MatterRow, interview::Interview};
use crate::api::{Code, hiring::CandidateState, rfc3339, schemas};

impl Code {
    /// A template has no name, is too long, or is one too many.
    pub const TEMPLATE_INVALID: Code = Code::new("template_invalid");
    /// There is no template of this name.
    pub const TEMPLATE_NOT_FOUND: Code = Code::new("template_not_found");
}

/// A conversation, as an inbox lists it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Conversation {
    /// The inquiry.
    pub inquiry: InquiryRow,
    /// The name that the other party states.
    pub name: Option<String>,
    /// The saved job that a sent inquiry belongs to.
    pub saved_job: Option<u64>,
    /// Where the candidate of a sent inquiry stands.
    pub stage: Option<CandidateState>,
    /// How far that candidate's application has come.
    #[serde(default)]
    #[schemars(with = "Option<schemas::Milestone>")]
    pub milestone: Option<crate::store::Milestone>,
    /// The note on that candidate.
    pub note: Option<String>,
    /// What was said last; null once it is erased.
    pub last: Option<LastMessage>,
    /// When that was.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub at: Timestamp,
    /// How far the last thing that this home sent has come.
    pub delivery: Option<DeliveryState>,
    /// Whether the other party waits for this one.
    pub is_your_turn: bool,
    /// The latest proposal for an interview.
    pub interview: Option<Interview>,
    /// In the candidate's home: what has become of the application or the reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<super::retention::ApplicationStatus>,
    /// How long the employer keeps it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retention: Option<super::retention::Retention>,
    /// The employer of a received request, and who stands behind its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub party: Option<crate::api::party::Party>,
}

/// A tab of a recruiter's Messages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Folder {
    #[default]
    All,
    Yours,
    Waiting,
    Undelivered,
}

impl Folder {
    pub const ALL: [(Folder, &'static str); 4] = [
        (Folder::All, "all"),
        (Folder::Yours, "yours"),
        (Folder::Waiting, "waiting"),
        (Folder::Undelivered, "undelivered"),
    ];
}

/// Which sent conversations to list. An empty text is no condition.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ConversationQuery {
    pub folder: Folder,
    /// Only those of these saved jobs.
    pub jobs: Option<Vec<u64>>,
    pub role: String,
    /// Text in the name, the candidate number, the job title, the note or the last message.
    pub words: String,
    pub skip: usize,
    pub most: usize,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ConversationPage {
    /// The latest first.
    pub conversations: Vec<Conversation>,
    /// How many each folder has.
    pub counts: [usize; 4],
    /// The job titles by which the list can be filtered.
    pub roles: Vec<String>,
}

/// The last message of a conversation.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct LastMessage {
    /// Whether this home wrote it.
    pub is_own: bool,
    /// What it does.
    pub kind: MessageKind,
    /// The start of its text, on one line; may be empty.
    pub text: String,
    /// What it states, if it has none of its writer's own words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub matter: Option<MatterRow>,
}

/// What a message does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum MessageKind {
    /// It is the employer's request.
    Request,
    /// The candidate applies.
    Applied,
    /// The candidate says yes.
    Accepted,
    /// The candidate says no.
    Declined,
    /// It is any other message.
    Wrote,
    /// It proposes, accepts or calls off an interview.
    Interview,
    /// It ends the conversation.
    Ended,
}

/// How far something that was sent has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum DeliveryState {
    /// It is in the outbox.
    Queued,
    /// A hub keeps it until it is fetched.
    AtHub,
    /// The other node has it.
    Delivered,
    /// It was given up.
    Failed,
    /// A hub took it, and no receipt came. It may have arrived.
    Unconfirmed,
}

/// A message that is sent often. `{name}` stands for the other party's name, and `{job}` for the job title.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "MessageTemplate")]
pub struct Template {
    /// What it is called.
    pub name: String,
    /// The message.
    pub text: String,
}

impl Template {
    /// A template with this name and text.
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Template {
        Template { name: name.into(), text: text.into() }
    }

    /// The message for one person. Without a name, the space before `{name}` goes too.
    pub fn filled(&self, name: Option<&str>, job: &str) -> String {
        let text = if name.is_some() { self.text.clone() } else { self.text.replace(" {name}", "") };
        let parts: Vec<String> = text.split("{name}").map(|part| part.replace("{job}", job)).collect();
        parts.join(name.unwrap_or_default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_filled_in_as_text_or_left_out() {
        let template = Template::new("thanks", "Hello {name}, about {job}.");
        assert_eq!(template.filled(Some("{job}"), "{name}"), "Hello {job}, about {name}.");
        assert_eq!(template.filled(None, "Cook"), "Hello, about Cook.");
    }
}
