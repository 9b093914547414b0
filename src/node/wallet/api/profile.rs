//! What the holder states without a credential.

use std::fmt;

use knackmesh_protocol::{
    skill::{Level, Rating, SkillId},
    summary::{Particulars, Terms},
    vocabulary::licence,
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
    /// Add or replace claimed skills, by URI or name, each with what the holder says of it.
    pub claim: Vec<(String, Rating)>,
    /// Drop claimed skills, by URI or name.
    pub drop: Vec<String>,
}

impl ProfileOrder {
    /// The order that only adds or replaces these claims.
    pub fn claiming(claims: Vec<(String, impl Into<Rating>)>) -> ProfileOrder {
        let claim = claims.into_iter().map(|(name, rating)| (name, rating.into())).collect();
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
    pub claims: Vec<ProfileClaim>,
}

/// A claim of the profile, with the weight of an earlier occupation apart from levels.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProfileClaim {
    /// The skill's URI.
    #[schemars(with = "String")]
    pub skill: SkillId,
    /// Its label.
    pub label: String,
    /// The level; null where the holder states none.
    #[schemars(with = "Option<schemas::Level>")]
    pub level: Option<Level>,
    /// 1 or 2 for an occupation that is earlier or lesser work. It is no level.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Level>")]
    pub weight: Option<Level>,
}

impl ProfileClaim {
    /// Its level or its weight.
    pub fn rating(&self) -> Rating {
        Rating::new(self.level, self.weight)
    }
}

impl fmt::Display for ProfileClaim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.level.filter(|_| !licence::is_exact(&self.skill)) {
            Some(level) => write!(f, "{} {level}", self.label),
            None if self.weight.is_some() => write!(f, "{} (earlier work)", self.label),
            None => f.write_str(&self.label),
        }
    }
}
