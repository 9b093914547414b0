//! What the holder states without a credential.

use knackmesh_protocol::{skill::Level, summary::Terms};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::schemas;

/// What to do with the profile. What is not set stays.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ProfileOrder {
    /// Replace the terms.
    pub terms: Option<Terms>,
    /// Add or replace claimed skills, by URI or name.
    pub claim: Vec<(String, Level)>,
    /// Drop claimed skills, by URI or name.
    pub drop: Vec<String>,
}

/// What the holder says besides credentials.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Profile")]
pub struct ProfileReport {
    /// Terms of engagement.
    #[schemars(with = "schemas::Terms")]
    pub terms: Terms,
    /// Skills claimed with nothing behind them: URI, label, level.
    pub claims: Vec<crate::api::SkillRow>,
}
