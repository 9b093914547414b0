//! What the holder states without a credential.

use knackmesh_protocol::{
    skill::{Level, SkillId},
    summary::{Claim, Particulars, Terms},
};
use schemars::JsonSchema;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::api::{SkillRow, schemas};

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
    #[serde(serialize_with = "write_claims", deserialize_with = "read_claims")]
    #[schemars(with = "Vec<ProfileClaim>")]
    pub claims: Vec<SkillRow>,
}

/// A claim of the profile, with the weight of an earlier occupation apart from levels.
#[derive(Serialize, Deserialize, JsonSchema)]
struct ProfileClaim {
    /// The skill's URI.
    #[schemars(with = "String")]
    skill: SkillId,
    /// Its label.
    label: String,
    /// The level; null where the holder states none.
    #[schemars(with = "Option<schemas::Level>")]
    level: Option<Level>,
    /// 1 or 2 for an occupation that is earlier or lesser work. An order gives it in place of the level.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Level>")]
    weight: Option<Level>,
}

fn write_claims<S: Serializer>(rows: &[SkillRow], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(rows.iter().map(|row| {
        let (skill, label, claim) =
            (row.skill.clone(), row.label.clone(), Claim::bare(row.skill.clone(), row.level));
        ProfileClaim { skill, label, level: claim.level(), weight: claim.weight() }
    }))
}

fn read_claims<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<SkillRow>, D::Error> {
    let row = |ProfileClaim { skill, label, level, weight }| SkillRow {
        skill,
        label,
        level: level.or(weight),
        evidence: false,
    };
    Ok(Vec::<ProfileClaim>::deserialize(deserializer)?.into_iter().map(row).collect())
}
