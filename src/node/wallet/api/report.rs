//! Stored credentials and their skills.

use std::fmt;

use knackmesh_protocol::{
    credential::{Checks, Credential, Shown},
    skill::{Level, SkillId, Tier},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{ChecksRow, schemas},
    clock::LocalTime,
};

/// A credential in the home.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Credential")]
pub struct CredentialRow {
    /// The checks, as of now.
    #[serde(flatten)]
    pub checks: ChecksRow,
    /// The skills it states.
    pub skills: Vec<SkillRow>,
    /// For a copy bound to a single-use key: `unused` or `used`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(extend("enum" = ["unused", "used"]))]
    pub copy: Option<String>,
    /// From when it is valid.
    #[schemars(with = "Option<schemas::DateTime>")]
    pub valid_from: Option<LocalTime>,
    /// Until when.
    #[schemars(with = "Option<schemas::DateTime>")]
    pub valid_until: Option<LocalTime>,
}

/// A skill that a credential states.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Skill")]
pub struct SkillRow {
    /// The skill's URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its label.
    pub label: String,
    /// The level; null where the issuer states none, or not as one of five.
    #[schemars(with = "Option<schemas::Level>")]
    pub level: Option<Level>,
    /// Whether it is of the tier `evidence`: it rests on recorded work, and on no examination.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub evidence: bool,
}

impl SkillRow {
    /// The skills that a credential states.
    #[doc(hidden)]
    pub fn of(credential: &Credential) -> Vec<SkillRow> {
        let evidence = credential.tier() == Tier::Evidence;
        let rows = credential.skills().into_iter();
        rows.map(|one| SkillRow { skill: one.skill, label: one.name, level: one.level, evidence }).collect()
    }

    /// The level to display: a licence has none.
    #[doc(hidden)]
    pub fn shown_level(&self) -> Option<Level> {
        self.level.filter(|_| !knackmesh_protocol::vocabulary::licence::is_exact(&self.skill))
    }
}

impl fmt::Display for SkillRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tier = if self.evidence { " (evidence)" } else { "" };
        match self.shown_level() {
            Some(level) => write!(f, "{} {level}{tier}", self.label),
            None => write!(f, "{}{tier}", self.label),
        }
    }
}

impl CredentialRow {
    /// The same of a credential that is perhaps a copy.
    #[must_use]
    pub fn of_copy(self, copy: Option<&crate::store::KeptCopy>) -> Self {
        let state = |copy: &crate::store::KeptCopy| if copy.used.is_some() { "used" } else { "unused" };
        CredentialRow { copy: copy.map(|copy| state(copy).to_owned()), ..self }
    }

    /// Reports a credential and its checks.
    pub fn new(credential: &Credential, checks: &Checks) -> Self {
        CredentialRow {
            checks: ChecksRow::new(credential, checks, Shown::File),
            skills: SkillRow::of(credential),
            copy: None,
            valid_from: LocalTime::beginning_of(credential),
            valid_until: LocalTime::end_of(credential),
        }
    }
}
