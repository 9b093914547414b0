//! What the owner's credentials mean for the profile: their titles, and levels below the owner's own.

use knackmesh_protocol::{
    skill::{Level, SkillId},
    vocabulary::licence,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::schemas;

/// Which level of a skill is published where its credential states a lower one than the profile.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct ChooseLevel {
    /// A skill of the profile, by name or URI.
    pub skill: String,
    /// The self-declared level, without proof; otherwise the credential's.
    pub own: bool,
}

impl ChooseLevel {
    /// The choice for one skill.
    pub fn new(skill: impl Into<String>, own: bool) -> Self {
        ChooseLevel { skill: skill.into(), own }
    }
}

/// A skill whose credential states a lower level than the profile.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct LevelChoice {
    /// Its URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// The level in the profile.
    #[schemars(with = "schemas::Level")]
    pub declared: Level,
    /// The level that the credential states.
    #[schemars(with = "schemas::Level")]
    pub certified: Level,
    /// Whether the declared level is published, without proof.
    pub own: bool,
}

/// The one of `titles` that a claim to hold a credential names. The claim's id has lost capitals and accents.
pub(crate) fn title_among<'t>(claim: &SkillId, titles: impl IntoIterator<Item = &'t str>) -> Option<&'t str> {
    let is_named = licence::is_named_credential(claim);
    let badge = |title: &'t str| crate::api::hub::confirmations::origin::parts(title).map(|(badge, _)| badge);
    titles
        .into_iter()
        .flat_map(|title| std::iter::once(title).chain(badge(title)))
        .find(|title| is_named && licence::credential_id(title).as_ref() == Some(claim))
}
