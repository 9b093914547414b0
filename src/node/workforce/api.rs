//! What surveyors and employees ask of their nodes about maps of an organisation, and what they are told.

pub mod staff_map;

use std::{fmt, str::FromStr};

use knackmesh_protocol::{
    id::NodeId,
    key::{Did, PublicKey},
    skill::{Level, SkillId},
    text::shown,
    time::Timestamp,
    workforce::Claim,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, rfc3339};

crate::api::method::operations! {
    workforce::following, workforce::settled, workforce::staff_consents, workforce::staff_map,
    workforce::survey,
}

impl Code {
    /// A file is not a signed workforce map.
    pub const INVALID_MAP: Code = Code::new("invalid_map");
    /// A table cannot be read as an export of staff.
    pub const INVALID_STAFF_EXPORT: Code = Code::new("invalid_staff_export");
}

/// What a name in a staff export is a name of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum NameKind {
    /// A skill.
    Skill,
    /// A job title.
    Title,
    /// A word for a proficiency.
    Level,
}

impl NameKind {
    #[doc(hidden)]
    pub const fn name(self) -> &'static str {
        match self {
            NameKind::Skill => "skill",
            NameKind::Title => "title",
            NameKind::Level => "level",
        }
    }
}

/// What such a name is counted as.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Sense {
    /// A skill or an occupation of the taxonomy.
    Concept(SkillId),
    /// A level.
    Level(Level),
    /// A skill or a job of the organisation's own, which no taxonomy has.
    Own,
    /// It is not counted.
    Omit,
}

impl FromStr for Sense {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Sense, Self::Err> {
        let level = text.parse::<u8>().ok().and_then(|number| Level::try_from(number).ok());
        match text {
            "own" => Ok(Sense::Own),
            "omit" => Ok(Sense::Omit),
            _ => level
                .map(Sense::Level)
                .or_else(|| text.parse().ok().map(Sense::Concept))
                .ok_or("not a URI, a level, `own` or `omit`"),
        }
    }
}

impl TryFrom<String> for Sense {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Sense, Self::Error> {
        text.parse()
    }
}

impl From<Sense> for String {
    fn from(sense: Sense) -> String {
        match sense {
            Sense::Concept(id) => id.into(),
            Sense::Level(level) => level.to_string(),
            Sense::Own => "own".to_owned(),
            Sense::Omit => "omit".to_owned(),
        }
    }
}

/// A name whose meaning the owner has stated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SettledName {
    /// What it is a name of.
    pub kind: NameKind,
    /// As the export writes it.
    pub name: String,
    /// A URI, a level, `own` or `omit`.
    #[schemars(with = "String")]
    pub means: Sense,
    /// The only department in which a job title means this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub department: Option<String>,
}

impl SettledName {
    /// States what a name means.
    pub fn new(kind: NameKind, name: impl Into<String>, means: Sense) -> Self {
        SettledName { kind, name: name.into(), means, department: None }
    }

    /// What two statements about the same name have in common.
    #[doc(hidden)]
    pub fn key(&self) -> (NameKind, String, Option<String>) {
        (self.kind, name_key(&self.name), self.department.as_deref().map(name_key))
    }
}

/// Names are equal whatever their case and spacing. Signs count: C, C++ and C# are three skills.
pub fn name_key(name: &str) -> String {
    shown(name).to_lowercase()
}

/// By what an employee finds a survey: the organisation, who counts, and that one's node. It is written `DID@DID@PEER`.
///
/// A member's ends in `/HUB`, which `Hubs::note_invitation` reads.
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
            node: crate::api::hub::requests::node_and_hub(node).ok_or(NotASurveyCode)?.0,
        })
    }
}

/// A survey, as the one who makes it sees it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SurveyReport {
    /// Whose staff.
    #[schemars(with = "String")]
    pub organisation: Did,
    /// By how many people numbers are rounded down.
    pub k: u32,
    /// What employees need to consent.
    pub invitation: String,
    /// How many consent now.
    pub people: usize,
    /// How many people must join, leave or change their skills until there can be a new map.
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
