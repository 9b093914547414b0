//! What surveyors and employees ask of their nodes about maps of an organisation, and what they are told.

use std::{fmt, str::FromStr};

use knackmesh_protocol::{
    id::NodeId,
    key::{Did, PublicKey},
    time::Timestamp,
    workforce::Claim,
};
use serde::{Deserialize, Serialize};

use crate::api::{Code, rfc3339};

impl Code {
    /// A file is not a signed workforce map.
    pub const INVALID_MAP: Code = Code::new("invalid_map");
}

/// What to do about surveys.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(tag = "action", rename_all = "snake_case")]
pub enum SurveyOrder {
    /// Begin to count an organisation's staff, or say how many consent.
    Open {
        /// Whose staff.
        organisation: Did,
        /// By how many people numbers are rounded down; as before when absent.
        k: Option<u32>,
    },
    /// Be counted by somebody.
    Join {
        /// By whom, and for whom.
        survey: SurveyCode,
        /// For how long.
        lease_ms: u64,
        /// Skills that are not counted, by URI or name.
        leave_out: Vec<String>,
        /// Only say what would be counted.
        dry: bool,
    },
    /// Be counted no longer.
    Leave {
        /// Whose survey; the only one when absent.
        organisation: Option<Did>,
    },
    /// Count anew.
    Build {
        /// Whose staff; the only one when absent.
        organisation: Option<Did>,
    },
    /// The last map.
    Map {
        /// Of whom; the only one when absent.
        organisation: Option<Did>,
    },
}

/// By what an employee finds a survey: the organisation, who counts, and that one's node. It is written `DID@DID@PEER`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SurveyCode {
    /// Whose staff is counted.
    pub organisation: Did,
    /// Who counts.
    pub surveyor: PublicKey,
    /// Where the consent goes.
    pub node: NodeId,
}

/// Not such a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a survey is named by what `knack workforce survey` printed: DID@DID@PEER, whole")]
pub struct NotASurveyCode;

impl fmt::Display for SurveyCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}@{}", self.organisation, self.surveyor.did(), self.node)
    }
}

impl FromStr for SurveyCode {
    type Err = NotASurveyCode;

    fn from_str(text: &str) -> Result<Self, NotASurveyCode> {
        let parts: Vec<&str> = text.trim().split('@').collect();
        let [organisation, surveyor, node] = parts.as_slice() else { return Err(NotASurveyCode) };
        let surveyor: Did = surveyor.parse().map_err(|_| NotASurveyCode)?;
        Ok(SurveyCode {
            organisation: organisation.parse().map_err(|_| NotASurveyCode)?,
            surveyor: surveyor.public_key().ok_or(NotASurveyCode)?,
            node: node.parse().map_err(|_| NotASurveyCode)?,
        })
    }
}

/// What an order came to.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SurveyReply {
    /// To `Open`.
    Open(SurveyReport),
    /// To `Join` and `Leave`.
    Joined(JoinedReport),
    /// To `Build` and `Map`: the signed map, in hexadecimal digits.
    Map(String),
}

/// A survey, as the one who makes it sees it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SurveyReport {
    /// Whose staff.
    pub organisation: Did,
    /// By how many people numbers are rounded down.
    pub k: u32,
    /// What employees need to consent.
    pub invitation: String,
    /// How many consent now.
    pub people: usize,
    /// How many consents must begin or end until there can be a new map.
    pub until_next: usize,
}

/// A survey, as an employee sees it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct JoinedReport {
    /// Whose staff.
    pub organisation: Did,
    /// Who counts.
    pub surveyor: Did,
    /// What is counted: skills by their names, and levels.
    pub claims: Vec<(String, Claim)>,
    /// Until when.
    #[serde(with = "rfc3339")]
    pub until: Timestamp,
    /// Whether the owner is counted from now on.
    pub counted: bool,
}
