//! How a candidate meets one requirement of a job.

use knackmesh_protocol::skill::SkillId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::CandidateClaim;

/// A skill that a job asks for, and the claim that meets it.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct RequirementFit {
    /// The skill's URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its name.
    pub label: String,
    /// What the advert calls it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wording: Option<String>,
    /// The URIs of skills that do as well.
    #[schemars(with = "Vec<String>")]
    pub alternatives: Vec<SkillId>,
    /// Null if the profile does not list it.
    pub met_by: Option<CandidateClaim>,
    /// If it is not listed: the most similar skill that is. It does not count as meeting the requirement.
    pub similar: Option<CandidateClaim>,
    /// Its name in their own words, if they have not claimed it. That meets a skill or required words, and no licence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub in_words: Option<String>,
}

impl RequirementFit {
    /// Whether a claim meets it. A licence that is suspended, revoked or expired does not.
    pub fn is_met(&self) -> bool {
        self.met_by
            .as_ref()
            .is_some_and(|claim| !claim.proof.as_ref().is_some_and(|proof| proof.voids_claim()))
    }
}
