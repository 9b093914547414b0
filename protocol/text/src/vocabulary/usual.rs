//! What people in occupations like one's own usually have: a question to ask, never a claim.
//!
//! Specification: `spec/growth.md`, "Usual".

use std::collections::{BTreeMap, BTreeSet};

use super::Vocabulary;
use crate::skill::SkillId;

/// Occupations that a guess is made from.
const NEIGHBOURS: usize = 20;

/// An occupation by the skills that it needs and those that are of use in it, of whatever kind they are told apart by.
#[derive(Clone, Debug)]
pub struct Trade<S> {
    /// The skills that it needs.
    pub essential: BTreeSet<S>,
    /// Others that are of use.
    pub optional: BTreeSet<S>,
}

/// Of `trades` those most like somebody with the skills `held`: places and likeness in thousandths, most alike first.
pub fn neighbours<S: Ord + Copy>(
    held: &BTreeSet<S>,
    trades: &[Trade<S>],
    weight: impl Fn(S) -> u32,
) -> Vec<(usize, u64)> {
    let sum = |skills: &mut dyn Iterator<Item = &S>| skills.map(|s| u64::from(weight(*s))).sum::<u64>();
    let own = sum(&mut held.iter());
    let likeness = |trade: &Trade<S>| {
        let core = sum(&mut held.intersection(&trade.essential));
        let shared =
            core + sum(&mut held.intersection(&trade.optional).filter(|s| !trade.essential.contains(s)));
        1000 * shared / (own + sum(&mut trade.essential.iter()) - core).max(1)
    };
    let mut alike: Vec<(usize, u64)> =
        trades.iter().map(likeness).enumerate().filter(|(_, a)| *a > 0).collect();
    alike.sort_by_key(|(at, likeness)| (std::cmp::Reverse(*likeness), *at));
    alike.truncate(NEIGHBOURS);
    alike
}

/// How usual each skill is among people with the skills `held`, in thousandths. `trades` stand by ascending id.
pub fn usual<S: Ord + Copy>(
    held: &BTreeSet<S>,
    trades: &[Trade<S>],
    weight: impl Fn(S) -> u32,
) -> BTreeMap<S, u32> {
    let near = neighbours(held, trades, weight);
    let total = 2 * near.iter().map(|(_, likeness)| likeness).sum::<u64>();
    let mut sums: BTreeMap<S, u64> = BTreeMap::new();
    for (at, likeness) in near {
        let Trade { essential, optional } = &trades[at];
        essential.iter().for_each(|skill| *sums.entry(*skill).or_default() += 2 * likeness);
        optional.difference(essential).for_each(|skill| *sums.entry(*skill).or_default() += likeness);
    }
    let thousandths = |sum: u64| u32::try_from(1000 * sum / total.max(1)).unwrap_or(u32::MAX);
    sums.into_iter().map(|(skill, sum)| (skill, thousandths(sum))).collect()
}

impl Vocabulary {
    /// How usual skills are among people in the occupations most like these skills, in thousandths. A skill that is not
    /// named is not usual; without occupations none is.
    pub fn usual(&self, held: &[SkillId]) -> BTreeMap<SkillId, u32> {
        let table = self.table();
        let held: BTreeSet<u32> =
            held.iter().filter_map(|id| table.position(&self.get(id)?.id)).map(|at| at as u32).collect();
        // Those that share no skill are not alike.
        let near: BTreeSet<u32> = held.iter().flat_map(|at| table.needed_by(*at as usize)).copied().collect();
        let set = |places: &[u32]| places.iter().copied().collect::<BTreeSet<u32>>();
        let trades: Vec<Trade<u32>> = near
            .iter()
            .filter_map(|at| table.occupations.get(*at as usize))
            .map(|occupation| Trade {
                essential: set(&occupation.essential),
                optional: set(&occupation.optional),
            })
            .collect();
        let skill = |at: u32| table.skills.get(at as usize);
        let weight = |at| skill(at).map_or(super::IDF_UNKNOWN, |skill| skill.idf);
        let found = usual(&held, &trades, weight).into_iter();
        found.filter_map(|(at, usual)| Some((skill(at)?.id.clone(), usual))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nurses_usually_know_the_law_of_health_care() {
        let vocabulary = Vocabulary::standard();
        let esco = |id: &str| SkillId::known(format!("http://data.europa.eu/esco/skill/{id}"));
        let held = [
            "1023ac61-250f-4eef-b7a9-238cf071685f",
            "6acf652c-33b2-4e28-8f79-1e553f255229",
            "6d13053b-ee35-492c-8976-8178420df398",
            "9b9244b4-6f62-4834-839b-19e9eba0a407",
        ];
        let usual = vocabulary.usual(&held.map(esco));
        let law = usual.get(&esco("1709f408-9965-489b-9805-8e1e5d9e483b")).copied().unwrap_or_default();
        assert!(law >= 400, "{law}");
        assert!(vocabulary.usual(&[]).is_empty() && Vocabulary::sample().usual(&held.map(esco)).is_empty());
    }
}
