//! The order in which a search asks the shards of a job's reach.
//!
//! The best candidates have the job's own skills, or work in a similar occupation. So the order alternates between the job's most
//! typical skills and a greedy set cover of the similar occupations, in which one shared skill can stand for many of them.

use std::{cmp::Reverse, collections::BTreeMap};

use super::Job;
use crate::{limits::SEARCH_CELLS_MAX, linking::Embedding, skill::SkillId, vocabulary::Vocabulary};

/// Of a thousand people in an occupation, those who are assumed to state it.
const STATED: u64 = 800;
/// How many of their occupation's essential skills people are assumed to claim, and of a thousand the most who claim any one.
const ESSENTIAL: (u64, u64) = (5, 500);
/// The same for its optional skills.
const OPTIONAL: (u64, u64) = (2, 300);

/// Which occupations' people each shard is expected to hold.
#[derive(Default)]
struct Cover<'a> {
    /// For each occupation, the weight of its people whom no chosen shard holds.
    missed: Vec<u64>,
    /// For each shard not chosen yet, occupations and the thousandths of their people.
    holds: BTreeMap<&'a SkillId, Vec<(usize, u64)>>,
}

impl Job {
    /// The shards to ask after the `required` ones, the most telling first. `reach` is in the order of [`Job::reach`].
    pub(super) fn shard_order(
        &self,
        reach: &[SkillId],
        required: &[SkillId],
        vocabulary: &Vocabulary,
    ) -> Vec<SkillId> {
        let work = self.work(vocabulary);
        let mut cover = Cover::default();
        for id in self.members().chain(reach).filter(|id| id.is_occupation()) {
            let cosine = u64::try_from(work.cosine(&Embedding::of_concept(id, vocabulary))).unwrap_or(0);
            cover.add(id, cosine * cosine, vocabulary);
        }
        required.iter().for_each(|id| cover.choose(id));
        let mut typical = reach.iter().filter(|id| !id.is_occupation());
        let mut order: Vec<SkillId> = Vec::new();
        while order.len() < SEARCH_CELLS_MAX {
            let mut next_typical = || typical.find(|id| !order.contains(id) && !required.contains(id));
            let next = match order.len() % 2 {
                0 => next_typical().or_else(|| cover.best()),
                _ => cover.best().or_else(next_typical),
            };
            let Some(next) = next else { break };
            cover.choose(next);
            order.push(next.clone());
        }
        order
    }
}

impl<'a> Cover<'a> {
    fn add(&mut self, id: &'a SkillId, weight: u64, vocabulary: &'a Vocabulary) {
        let at = self.missed.len();
        self.missed.push(weight);
        self.holds.entry(id).or_default().push((at, STATED));
        let Some(occupation) = vocabulary.occupation(id) else { return };
        let essential: Vec<_> = vocabulary.essential(occupation).collect();
        let optional: Vec<_> = vocabulary.optional(occupation).collect();
        for (skills, (claimed, most)) in [(essential, ESSENTIAL), (optional, OPTIONAL)] {
            for skill in &skills {
                let share = most.min(1000 * claimed / skills.len() as u64);
                self.holds.entry(&skill.id).or_default().push((at, share));
            }
        }
    }

    /// The shard that is expected to hold most of those who are still missed.
    fn best(&self) -> Option<&'a SkillId> {
        let gain =
            |holds: &[(usize, u64)]| holds.iter().map(|(at, share)| self.missed[*at] * share).sum::<u64>();
        self.holds.iter().min_by_key(|(_, holds)| Reverse(gain(holds))).map(|(id, _)| *id)
    }

    fn choose(&mut self, id: &SkillId) {
        for (at, share) in self.holds.remove(id).unwrap_or_default() {
            self.missed[at] = self.missed[at] * (1000 - share) / 1000;
        }
    }
}
