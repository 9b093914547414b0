//! What a message states besides its writer's words: an interview step, a decision, a step towards keeping an application
//! longer, or an invitation to a project. The words themselves state nothing.
//!
//! Specification: `spec/letter.md`, "Matters".

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::{
    decision::Decision,
    id::{Id, NodeId},
    interview::{Slot, Step},
    limits::NOTICE_TEXT_BYTES_MAX,
    retention::latest_day,
    time::{Day, Timestamp},
};

/// What a message states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Matter {
    /// Either party takes a step towards an interview.
    Interview {
        /// Which step.
        step: Step,
        /// The proposal that it makes or answers.
        slot: Slot,
    },
    /// The employer decides on the application.
    Decision(Decision),
    /// The employer asks to keep the application until this day.
    ExtensionRequested(Day),
    /// The candidate agrees that it is kept until this day.
    ExtensionAgreed(Day),
    /// Either party invites the other to a project.
    Project(ProjectInvitation),
}

impl Matter {
    /// Whether a letter that is written at this time may state it.
    pub(crate) fn is_legal(&self, written: Timestamp) -> bool {
        match self {
            Matter::Interview { slot, .. } => slot.is_legal(),
            Matter::Decision(_) => true,
            Matter::ExtensionRequested(until) | Matter::ExtensionAgreed(until) => {
                *until <= latest_day(written)
            }
            Matter::Project(project) => project.is_legal(),
        }
    }

    /// Whether it counts when the employer states it, or else the candidate.
    pub(crate) fn counts_from(&self, is_employer: bool) -> bool {
        match self {
            Matter::Interview { .. } | Matter::Project(_) => true,
            Matter::Decision(_) | Matter::ExtensionRequested(_) => is_employer,
            Matter::ExtensionAgreed(_) => !is_employer,
        }
    }

    /// It in English together with the writer's message, for a reader who is shown only a text.
    pub fn to_text(&self, message: &str) -> String {
        let sentence = match self {
            Matter::Interview { step, slot } => {
                let (Slot { round, minutes, place, .. }, time) = (slot, slot.time().unwrap_or_default());
                let line = format!("Interview {} ({round}): {time}, {minutes} minutes", step.as_str());
                if place.is_empty() { line } else { format!("{line}\nWhere: {place}") }
            }
            Matter::Decision(Decision::Hired) => "Your application: hired".to_owned(),
            Matter::Decision(Decision::NotSelected) => "Your application: not selected".to_owned(),
            Matter::Decision(Decision::Closed) => "Your application: closed".to_owned(),
            Matter::Decision(Decision::Reopened) => "Your application: decision taken back".to_owned(),
            Matter::ExtensionRequested(until) => format!("May we keep your application until {until}?"),
            Matter::ExtensionAgreed(until) => format!("I agree that you keep my application until {until}."),
            Matter::Project(project) => return project.to_text(message),
        };
        if message.is_empty() { sentence } else { format!("{sentence}\n\n{message}") }
    }
}

/// By what an invitee finds a project. Its code is `CONTRACT@NODE`, followed by `/HUB` if it names a hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProjectInvitation {
    /// The project's contract.
    pub contract: Id,
    /// A node that holds the contract.
    pub node: NodeId,
    /// A hub through which that node is reached.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hub: Option<NodeId>,
    /// The project's title, as the inviter states it; may be empty.
    pub title: String,
}

impl ProjectInvitation {
    pub(crate) fn is_legal(&self) -> bool {
        self.title.len() <= NOTICE_TEXT_BYTES_MAX && !self.title.chars().any(char::is_control)
    }

    /// A message followed by this invitation in English, unless it has the code already.
    pub fn to_text(&self, message: &str) -> String {
        let (code, title) = (self.to_string(), &self.title);
        if message.contains(&code) {
            return message.to_owned();
        }
        let sentence = if title.is_empty() {
            String::new()
        } else {
            format!("We invite you to our project “{title}”.")
        };
        let parts = [message, sentence.as_str(), code.as_str()];
        Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join("\n")
    }
}

impl fmt::Display for ProjectInvitation {
    /// Its code.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.contract, self.node)?;
        self.hub.iter().try_for_each(|hub| write!(f, "/{hub}"))
    }
}

/// Not the code of an invitation to a project.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("an invitation to a project is CONTRACT@NODE or CONTRACT@NODE/HUB, whole")]
pub struct NotAProjectCode;

impl FromStr for ProjectInvitation {
    type Err = NotAProjectCode;

    /// Reads a code, which has no title.
    fn from_str(code: &str) -> Result<Self, NotAProjectCode> {
        let (contract, nodes) = code.split_once('@').ok_or(NotAProjectCode)?;
        let (node, hub) = nodes.split_once('/').map_or((nodes, None), |(node, hub)| (node, Some(hub)));
        Ok(ProjectInvitation {
            contract: contract.parse().map_err(|_| NotAProjectCode)?,
            node: node.parse().map_err(|_| NotAProjectCode)?,
            hub: hub.map(str::parse).transpose().map_err(|_| NotAProjectCode)?,
            title: String::new(),
        })
    }
}
