//! The counters behind the successive maps of one survey.
//!
//! A counter keeps its published number until its true count is at least k away from what it was when the number was set. Maps
//! are computed from the published numbers alone, so no difference between two of them stands for fewer than k people.
//!
//! Specification: `protocol/spec/workforce.md`, "Successive maps".

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    skill::SkillId,
    vocabulary::Vocabulary,
    workforce::{Claim, Counted, Map},
};
use serde::{Deserialize, Serialize};

use super::tally::{Tally, covering, substitutes};

/// The least and the greatest that the true count can have been when the number was set. They differ only for a counter that
/// was recovered from a rounded map.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Counter(u32, u32);

impl Counter {
    /// Returns the published number.
    fn update(&mut self, count: u32, k: u32, is_first: bool) -> u32 {
        if is_first || count >= self.1 + k || count + k <= self.0 {
            *self = Counter(count, count);
        }
        self.0 / k * k
    }
}

/// They hold no pseudonym, so a person who leaves is not in them.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Counters {
    people: Counter,
    /// People with the skill or a narrower one.
    direct: Vec<(SkillId, [Counter; 5])>,
    /// The same, and people with a substitute for it.
    pooled: Vec<(SkillId, [Counter; 5])>,
}

impl Counters {
    /// The counters for a map that was signed without any.
    pub fn recovered(map: &Map, people: &[&[Claim]], vocabulary: &Vocabulary) -> Counters {
        let (published, k) = (Tally::of_rows(map.rows()), map.k());
        let within = |number: u32| Counter(number, number + k - 1);
        let covering = covering(people, vocabulary);
        let skills: BTreeSet<&SkillId> = published.0.keys().chain(covering.values().flatten()).collect();
        let counters = |skill: &SkillId| published.0.get(skill).copied().unwrap_or_default().map(within);
        let direct: Vec<_> = skills.into_iter().map(|skill| (skill.clone(), counters(skill))).collect();
        Counters { people: within(map.people()), pooled: direct.clone(), direct }
    }

    /// Counts `people`, and returns the numbers of the next map.
    pub fn update(&mut self, people: &[&[Claim]], k: u32, vocabulary: &Vocabulary) -> Counted {
        let is_first = self.people == Counter::default();
        let total = self.people.update(u32::try_from(people.len()).unwrap_or(u32::MAX), k, is_first);
        let covering = covering(people, vocabulary);
        let direct = Tally::count(people, |skill| vocabulary.above(skill).into_iter().cloned().collect());
        let pooled = Tally::count(people, |skill| covering.get(skill).cloned().unwrap_or_default());
        let direct = published(&mut self.direct, &direct, k, is_first);
        let mut shown = direct.clone();
        // A reader finds single substitutes in the map. Only a pool of several needs a row of its own.
        for (skill, pool) in published(&mut self.pooled, &pooled, k, is_first).0 {
            let others = substitutes(&skill, vocabulary);
            let singles = others.iter().map(|(other, _)| other).chain([&skill]);
            let singles: Vec<&[u32; 5]> = singles.filter_map(|id| direct.0.get(id)).collect();
            for at in
                (0..5).filter(|at| pool[*at] > 0 && singles.iter().all(|single| single[*at] < pool[*at]))
            {
                shown.0.entry(skill.clone()).or_default()[at] = pool[at];
            }
        }
        shown.0.values_mut().flatten().for_each(|number| *number = total.min(*number));
        Counted { people: total, rows: shown.rows() }
    }
}

fn published(counters: &mut Vec<(SkillId, [Counter; 5])>, counts: &Tally, k: u32, is_first: bool) -> Tally {
    let mut all: BTreeMap<SkillId, [Counter; 5]> =
        counts.0.keys().map(|skill| (skill.clone(), Default::default())).collect();
    all.extend(counters.drain(..));
    let mut numbers = Tally::default();
    for (skill, mut levels) in all {
        let now = counts.0.get(&skill).copied().unwrap_or_default();
        let rounded: [u32; 5] = std::array::from_fn(|at| levels[at].update(now[at], k, is_first));
        if rounded != [0; 5] {
            numbers.0.insert(skill.clone(), rounded);
        }
        if levels != [Counter::default(); 5] {
            counters.push((skill, levels));
        }
    }
    numbers
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::{key::SecretKey, skill::Level, time::Timestamp};

    use super::*;

    const K: u32 = 5;

    fn claim(skill: usize, level: usize) -> Claim {
        Claim {
            skill: format!("urn:skill:{skill}").parse().unwrap(),
            level: u8::try_from(level).unwrap().try_into().unwrap(),
        }
    }

    fn slices(staff: &[Vec<Claim>]) -> Vec<&[Claim]> {
        staff.iter().map(Vec::as_slice).collect()
    }

    #[test]
    fn no_difference_between_maps_stands_for_fewer_than_k_people() {
        let (vocabulary, mut state) = (Vocabulary::sample(), 40_u64);
        let mut below = |bound: usize| {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            usize::try_from(state >> 33).unwrap() % bound
        };
        let mut staff: Vec<Vec<Claim>> = (0..60).map(|_| vec![claim(below(4), 3)]).collect();
        let mut counters = Counters::default();
        // For each skill: its last number, and who had the skill when that number appeared.
        let mut seen: BTreeMap<usize, (u32, BTreeSet<usize>)> = BTreeMap::new();
        let mut differences = 0;
        for step in 0..400 {
            let map = Tally::of_rows(&counters.update(&slices(&staff), K, &vocabulary).rows);
            for skill in 0..4 {
                let held = claim(skill, 3);
                let holders: BTreeSet<usize> =
                    (0..staff.len()).filter(|at| staff[*at].contains(&held)).collect();
                let (number, truth) =
                    (map.have(&held.skill, held.level), u32::try_from(holders.len()).unwrap());
                assert!(number < truth + K && truth < number + 2 * K - 1, "{number} for {truth}");
                let (before, then) = seen.entry(skill).or_insert_with(|| (number, holders.clone()));
                if *before != number {
                    assert!(then.symmetric_difference(&holders).count() >= K as usize, "step {step}");
                    (*before, *then, differences) = (number, holders, differences + 1);
                }
            }
            let (person, skill) = (&mut staff[below(60)], claim(below(4), 3));
            person.retain(|held| *held != skill);
            person.extend((step < 200).then_some(skill));
        }
        assert!(differences > 10, "the maps follow the staff: {differences}");
    }

    #[test]
    fn a_map_without_counters_does_not_move_for_one_person() {
        let vocabulary = Vocabulary::sample();
        let staff =
            |skilled: usize| (0..20).map(|at| vec![claim(usize::from(at < skilled), 3)]).collect::<Vec<_>>();
        let key = SecretKey::from_seed([1; 32]).public();
        let first = Counters::default().update(&slices(&staff(9)), K, &vocabulary);
        let map = Map::new(key, key.did(), K, first, Timestamp::from_unix_ms(0)).unwrap();
        let mut counters = Counters::recovered(&map, &slices(&staff(10)), &vocabulary);
        let numbers = [10, 13, 14].map(|skilled| {
            let rows = counters.update(&slices(&staff(skilled)), K, &vocabulary).rows;
            Tally::of_rows(&rows).have(&claim(1, 3).skill, Level::MIN)
        });
        assert_eq!(numbers, [5, 5, 10]);
    }

    #[test]
    fn related_skills_are_pooled_before_rounding() {
        let vocabulary = Vocabulary::standard();
        let id = |name: &str| crate::names::resolve(name, &vocabulary).unwrap();
        let staff = ["PostgreSQL", "MySQL", "SQL"].repeat(2).into_iter();
        let staff: Vec<_> =
            staff.map(|name| vec![Claim { skill: id(name), level: Level::UNSTATED }]).collect();
        let map = Tally::of_rows(&Counters::default().update(&slices(&staff), K, &vocabulary).rows);
        assert_eq!(map.have(&id("SQL"), Level::UNSTATED), 5);
    }
}
