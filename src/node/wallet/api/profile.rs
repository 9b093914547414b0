//! What the holder states without a credential.

use knackmesh_protocol::{
    skill::Level,
    summary::{Particulars, Terms},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::schemas;

/// What to do with the profile. What is not set stays.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ProfileOrder {
    /// Replace the terms.
    pub terms: Option<Terms>,
    /// Replace the experience, education and wishes. A travel distance among them also becomes that of the place.
    pub particulars: Option<Particulars>,
    /// Add or replace claimed skills, by URI or name, each with the level that the holder states.
    pub claim: Vec<(String, Option<Level>)>,
    /// Drop claimed skills, by URI or name.
    pub drop: Vec<String>,
}

impl ProfileOrder {
    /// The order that only adds or replaces these claims.
    pub fn claiming(claims: Vec<(String, impl Into<Option<Level>>)>) -> ProfileOrder {
        let claim = claims.into_iter().map(|(name, level)| (name, level.into())).collect();
        ProfileOrder { claim, ..ProfileOrder::default() }
    }
}

/// What the holder says besides credentials.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Profile")]
pub struct ProfileReport {
    /// Terms of engagement.
    #[schemars(with = "schemas::Terms")]
    pub terms: Terms,
    /// Experience, education and wishes.
    #[serde(default, skip_serializing_if = "Particulars::is_empty")]
    #[schemars(with = "schemas::Particulars")]
    pub particulars: Particulars,
    /// Skills claimed with nothing behind them: URI, label, level.
    pub claims: Vec<crate::api::SkillRow>,
}
