//! What of a role somebody has, could have, and lacks; and how near that is to the whole.

use serde::{Deserialize, Serialize};

use super::{Holding, Need};
use crate::{
    ranking::{SCALE, signals::tier_factor},
    skill::{Level, SkillId, Tier},
};

/// How usual a skill must be, in thousandths, to be asked about rather than taught.
const LIKELY: u32 = 400;
/// How usual, to be called near.
const NEAR: u32 = 100;

/// What is to be done about a need.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum State {
    /// A claim meets it.
    Met,
    /// The level is there, and not what has to stand behind it.
    Prove,
    /// Held at a lower level.
    Raise,
    /// Not held, though most people in like occupations have it.
    Ask,
    /// Not held, though some of them have it.
    Near,
    /// Not held.
    New,
}

/// One need, and how far it is met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The need.
    pub need: Need,
    /// What is to be done.
    pub state: State,
    /// Its share of [`SCALE`].
    pub share: u64,
    /// What of the share is earned.
    pub points: u64,
    /// How usual the skill is among people in like occupations, in thousandths.
    pub usual: u32,
    /// The claim that earns the points.
    pub held: Option<Holding>,
}

/// Every need of a role, in its order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap(pub Vec<Line>);

impl Gap {
    /// Points earned: the sum over the lines.
    pub fn ready(&self) -> u64 {
        self.0.iter().map(|line| line.points).sum()
    }

    /// Points that there are.
    pub fn of(&self) -> u64 {
        self.0.iter().map(|line| line.share).sum()
    }

    /// The one in hundredths of the other, rounded down.
    pub fn percent(&self) -> u64 {
        100 * self.ready() / self.of().max(1)
    }
}

/// What `holdings` leave open of `needs`. `weight` is a skill's rarity, `usual` how usual it is among people in like
/// occupations. Nothing that is merely usual earns anything.
pub fn gap(
    needs: &[Need],
    holdings: &[Holding],
    weight: impl Fn(&SkillId) -> u32,
    usual: impl Fn(&SkillId) -> u32,
) -> Gap {
    let greatest =
        |need: &Need, of: &dyn Fn(&SkillId) -> u32| need.any_of.iter().map(of).max().unwrap_or_default();
    let weights: Vec<u64> = needs.iter().map(|need| u64::from(greatest(need, &weight))).collect();
    let total = weights.iter().sum::<u64>().max(1);
    let line = |(need, weight): (&Need, &u64)| {
        let share = SCALE * weight / total;
        let held = || holdings.iter().filter(|holding| need.any_of.contains(&holding.skill));
        // Of equals the first.
        let best = held().rev().max_by_key(|holding| {
            (credit(share, holding.level, holding.tier, (need.level, need.tier)), holding.level, holding.tier)
        });
        let usual = greatest(need, &usual);
        let (state, points) = match best {
            Some(_) if need.is_met(holdings) => (State::Met, share),
            Some(best) => {
                let has_level = held().any(|holding| holding.level >= need.level);
                (
                    if has_level { State::Prove } else { State::Raise },
                    credit(share, best.level, best.tier, (need.level, need.tier)),
                )
            }
            None if usual >= LIKELY => (State::Ask, 0),
            None if usual >= NEAR => (State::Near, 0),
            None => (State::New, 0),
        };
        Line { need: need.clone(), state, share, points, usual, held: best.cloned() }
    };
    Gap(needs.iter().zip(&weights).map(line).collect())
}

/// What a claim earns that may fall short: by level, then by what stands behind it, each rounded down.
pub(super) fn credit(share: u64, level: Level, tier: Tier, (least_level, least_tier): (Level, Tier)) -> u64 {
    let asked = u64::from(least_level.get());
    let points = share * u64::from(level.get()).min(asked) / asked;
    let factor = |tier: Tier| tier_factor(tier);
    points * factor(tier).min(factor(least_tier)) / factor(least_tier)
}
