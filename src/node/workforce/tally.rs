//! How many people have each skill at each level or above, and which skills stand in for which.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    growth::{Coverage, Holding, has_levels},
    skill::{Level, SkillId, Tier},
    vocabulary::{Vocabulary, licence},
    workforce::{Claim, Row, count},
};
use serde::{Deserialize, Serialize};

/// For each skill, the people at levels 1 to 5 or above.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally(pub BTreeMap<SkillId, [u32; 5]>);

impl Tally {
    /// Counts each person once for every skill that `counted_as` names for one of their claims.
    pub fn count(people: &[&[Claim]], counted_as: impl Fn(&SkillId) -> Vec<SkillId>) -> Tally {
        Tally::of_rows(&count(people.iter().copied(), counted_as, 1).rows)
    }

    pub fn of_rows(rows: &[Row]) -> Tally {
        let mut tally = Tally::default();
        for row in rows {
            let counts = tally.0.entry(row.skill.clone()).or_default();
            counts
                .iter_mut()
                .take(usize::from(row.level.get()))
                .for_each(|count| *count = row.people.max(*count));
        }
        tally
    }

    /// The rows of a map: none for a number that is 0 or no greater than that of a higher level.
    pub fn rows(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        for (skill, counts) in &self.0 {
            for (at, level) in (1..=5_u8).filter_map(|level| Level::try_from(level).ok()).enumerate() {
                if counts[at] > counts[at + 1..].iter().copied().max().unwrap_or_default() {
                    rows.push(Row { skill: skill.clone(), level, people: counts[at] });
                }
            }
        }
        rows
    }

    /// Licences and occupations count at any level.
    pub fn have(&self, skill: &SkillId, level: Level) -> u32 {
        let at = if has_levels(skill) { usize::from(level.get()) - 1 } else { 0 };
        self.0.get(skill).map_or(0, |counts| counts[at])
    }

    /// Adds other people.
    pub fn add(&mut self, other: &Tally) {
        for (skill, more) in &other.0 {
            let counts = self.0.entry(skill.clone()).or_default();
            counts.iter_mut().zip(more).for_each(|(count, more)| *count = count.saturating_add(*more));
        }
    }
}

/// For each claimed skill, all that it counts for: itself, broader skills, and those that it can stand in for.
pub fn covering(people: &[&[Claim]], vocabulary: &Vocabulary) -> BTreeMap<SkillId, Vec<SkillId>> {
    let mut covering = BTreeMap::new();
    for Claim { skill, .. } in people.iter().copied().flatten() {
        if !covering.contains_key(skill) {
            let held = [Holding::new(skill.clone(), Level::MAX, Tier::Claimed)];
            let met = Coverage::new(&held, vocabulary).holdings().into_iter().map(|held| held.skill);
            covering.insert(skill.clone(), met.chain(vocabulary.above(skill).into_iter().cloned()).collect());
        }
    }
    covering
}

/// What can stand in for a skill, a licence or an occupation, each with the reason.
pub fn substitutes(skill: &SkillId, vocabulary: &Vocabulary) -> Vec<(SkillId, &'static str)> {
    let related = vocabulary.counting_for(skill).into_iter().filter(|(_, relation)| relation.is_substitute());
    let including = licence::accepted_for(skill).into_iter().filter(|other| other != skill);
    related
        .map(|(other, relation)| (other, relation.reason))
        .chain(including.map(|id| (id, "includes it")))
        .collect()
}
