//! What somebody lacks for a role, which offers close the gap, and which skills open most doors.
//!
//! All of it is whole numbers that whoever has the same claims, needs and offers can reckon again. Nobody is asked for any
//! of it: what a person lacks is the person's own business, so this reads what is at hand and yields lines to show at home.
//!
//! Specification: `spec/growth.md`.

mod coverage;
mod demand;
mod gap;
mod path;
mod readiness;
mod scoring;

use serde::{Deserialize, Serialize};

pub use self::{
    coverage::{Basis, Coverage, Credit, RequirementCount, has_levels, requirements},
    demand::{Demand, Opening, demand},
    gap::{Gap, Line, State, gap},
    path::{By, Course, Path, path},
    readiness::Readiness,
    scoring::{NeedTerm, Scorer, Totals},
};
use crate::{
    limits::NEED_SKILLS_MAX,
    skill::{Level, Rating, SkillId, Tier},
};

/// A line of a role, or what an offer asks for beforehand: one of several skills, at a level, as well backed as asked.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "NeedDraft")]
pub struct Need {
    any_of: Vec<SkillId>,
    level: Level,
    tier: Tier,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct NeedDraft {
    any_of: Vec<SkillId>,
    level: Level,
    tier: Tier,
}

/// Why something is no need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a need has 1 to {NEED_SKILLS_MAX} skills: the one asked for, then the others sorted, each once")]
pub struct NotANeed;

impl Need {
    /// A need of `skill`, or of one of `others` in its stead.
    ///
    /// # Errors
    /// [`NotANeed`] when there are too many.
    pub fn new(skill: SkillId, mut others: Vec<SkillId>, level: Level, tier: Tier) -> Result<Need, NotANeed> {
        others.retain(|other| *other != skill);
        others.sort();
        others.dedup();
        others.insert(0, skill);
        NeedDraft { any_of: others, level, tier }.try_into()
    }

    /// A need of one skill, at any level and on anybody's word.
    pub fn of(skill: SkillId) -> Need {
        Need { any_of: vec![skill], level: Level::MIN, tier: Tier::Claimed }
    }

    /// The skill asked for, then those that do as well.
    pub fn any_of(&self) -> &[SkillId] {
        &self.any_of
    }

    /// The skill asked for.
    pub fn skill(&self) -> &SkillId {
        &self.any_of[0]
    }

    /// The least level.
    pub const fn level(&self) -> Level {
        self.level
    }

    /// The least tier.
    pub const fn tier(&self) -> Tier {
        self.tier
    }

    /// Whether this claim is all that is needed.
    pub fn is_met_by(&self, holding: &Holding) -> bool {
        self.any_of.contains(&holding.skill)
            && (holding.level >= self.level || !has_levels(&holding.skill))
            && holding.tier >= self.tier
    }

    /// Whether one of these claims is.
    pub fn is_met(&self, holdings: &[Holding]) -> bool {
        holdings.iter().any(|holding| self.is_met_by(holding))
    }
}

impl TryFrom<NeedDraft> for Need {
    type Error = NotANeed;

    fn try_from(NeedDraft { any_of, level, tier }: NeedDraft) -> Result<Need, NotANeed> {
        let [skill, others @ ..] = any_of.as_slice() else { return Err(NotANeed) };
        let is_sorted = others.windows(2).all(|pair| pair[0] < pair[1]) && !others.contains(skill);
        if is_sorted && any_of.len() <= NEED_SKILLS_MAX {
            Ok(Need { any_of, level, tier })
        } else {
            Err(NotANeed)
        }
    }
}

/// A claim that a person has, published or not.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Holding {
    /// The skill.
    pub skill: SkillId,
    /// The level with which it counts.
    pub level: Level,
    /// What stands behind it.
    pub tier: Tier,
    /// Whether nobody stated that level. It is then never shown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_assumed: bool,
}

impl Holding {
    /// A claim with a stated level, a weight or neither.
    pub fn new(skill: SkillId, rating: impl Into<Rating>, tier: Tier) -> Holding {
        let rating: Rating = rating.into();
        Holding { skill, level: rating.counted(), tier, is_assumed: rating.level().is_none() }
    }

    /// The level that its holder or its issuer stated, if one did.
    pub fn stated_level(&self) -> Option<Level> {
        (!self.is_assumed).then_some(self.level)
    }
}

/// What an offer gives to whoever completes it: a credential of the tier `issuer`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Gain {
    /// The skill.
    pub skill: SkillId,
    /// The level.
    pub level: Level,
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_need_has_its_alternatives_sorted_and_once() {
        let id = |name: &str| format!("urn:{name}").parse::<SkillId>().unwrap();
        let need =
            Need::new(id("b"), vec![id("c"), id("a"), id("b"), id("a")], Level::MIN, Tier::Claimed).unwrap();
        assert_eq!(need.any_of(), [id("b"), id("a"), id("c")]);
        let text = serde_json::to_string(&need).unwrap();
        assert_eq!(serde_json::from_str::<Need>(&text).unwrap(), need);
        for any_of in [r#"[]"#, r#"["urn:a","urn:a"]"#, r#"["urn:a","urn:c","urn:b"]"#] {
            let text = format!(r#"{{"any_of":{any_of},"level":3,"tier":"claimed"}}"#);
            assert!(serde_json::from_str::<Need>(&text).is_err(), "{text}");
        }
        let many = (0..NEED_SKILLS_MAX).map(|n| id(&n.to_string())).collect();
        assert_eq!(Need::new(id("a"), many, Level::MIN, Tier::Claimed), Err(NotANeed));
    }
}
