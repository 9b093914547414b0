//! The reach of jobs in a search of shards: leaving it out of a request, and choosing shards from it.

use std::collections::BTreeSet;

use super::{Expr, Job, JobFields, JobTerm, Query, Requirement, parser::ROOMS};
use crate::{limits::RANK_JOBS_MAX, skill::SkillId, vocabulary::Vocabulary};

/// The shards of a query for a job or a collection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Shards {
    /// Those that are always asked.
    pub required: Vec<SkillId>,
    /// Those of similar work, the most telling first.
    pub further: Vec<SkillId>,
    /// Those of either list whose people are also in other shards: all of a job's, but for its first.
    pub redundant: BTreeSet<SkillId>,
}

impl Query {
    /// The query without the reach of its jobs, and the room with which [`Query::with_reach`] restores that exactly.
    pub(crate) fn without_reach(&self, vocabulary: &Vocabulary) -> Option<(Query, usize)> {
        let near = self.jobs().map(|term| term.fields().near.len()).max().filter(|near| *near > 0)?;
        let room = ROOMS.into_iter().rev().find(|room| room / 4 >= near)?;
        let bare = |term: &JobTerm| {
            Expr::from(JobFields { near: Vec::new(), wide: Vec::new(), ..term.fields().clone() })
        };
        let bare = Query::new(self.0.replacing_jobs(&bare)).ok()?;
        (bare.with_reach(room, vocabulary)? == *self).then_some((bare, room))
    }

    /// The query with a reach of at most `room` URIs in each job; `None` where that exceeds a bound.
    pub(crate) fn with_reach(&self, room: usize, vocabulary: &Vocabulary) -> Option<Query> {
        if !ROOMS.contains(&room) || self.jobs().count() > RANK_JOBS_MAX {
            return None;
        }
        let widened =
            |term: &JobTerm| term.job().expr((term.claims().min, term.claims().max), room, vocabulary);
        Query::new(self.0.replacing_jobs(&widened)).ok()
    }

    /// The shards to ask, if a job or a collection chooses them: its best people are in many of them at once.
    pub(crate) fn overlapping_shards(&self, vocabulary: &Vocabulary) -> Option<Shards> {
        let cover = self.covering_skills(|skill| vocabulary.idf(skill))?;
        let is_covered =
            |own: Vec<&SkillId>| !own.is_empty() && own.iter().all(|skill| cover.contains(skill));
        let (mut named, mut reached, mut covered) =
            (BTreeSet::<&SkillId>::new(), BTreeSet::<&SkillId>::new(), Vec::<&Job>::new());
        let mut has_collection = false;
        for requirement in self.requirements() {
            match requirement {
                Requirement::Skill(term) => {
                    named.extend(&term.any_of);
                    let own = Expr::Skill(term.clone());
                    has_collection |= term.is_collection()
                        && own.cover(&|skill| vocabulary.idf(skill)).is_some_and(is_covered);
                }
                Requirement::Job(term) => {
                    named.extend(term.job().members());
                    reached.extend(term.reach());
                    covered.extend(is_covered(term.own_shards().collect()).then(|| term.job()));
                }
                Requirement::Text(_) => {}
            }
        }
        if !has_collection && covered.is_empty() {
            return None;
        }
        let reach_of = |job: &Job| -> Vec<SkillId> {
            job.reach(vocabulary).into_iter().filter(|id| reached.contains(id)).collect()
        };
        let jobs: Vec<(&Job, Vec<SkillId>)> =
            covered.into_iter().filter(|_| !reached.is_empty()).map(|job| (job, reach_of(job))).collect();
        let is_required =
            |id: &&SkillId| named.contains(id) || !jobs.iter().any(|(_, reach)| reach.contains(id));
        let mut required: Vec<SkillId> = cover.iter().copied().filter(is_required).cloned().collect();
        let rank =
            |id: &SkillId| jobs.iter().find_map(|(job, _)| job.members().position(|member| member == id));
        required.sort_by_cached_key(rank);
        // Several jobs take turns.
        let orders = jobs.iter().map(|(job, reach)| job.shard_order(reach, &required, vocabulary));
        let mut places: Vec<(usize, SkillId)> =
            orders.flat_map(|order| order.into_iter().enumerate()).collect();
        places.sort_by_key(|(place, _)| *place);
        let mut seen = BTreeSet::new();
        let further: Vec<SkillId> =
            places.into_iter().map(|(_, id)| id).filter(|id| seen.insert(id.clone())).collect();
        let of_jobs = required.iter().filter(|id| rank(id).is_some_and(|place| place > 0));
        let redundant = of_jobs.chain(&further).cloned().collect();
        Some(Shards { required, further, redundant })
    }

    /// The skills whose shards a search may ask, in its order, each with whether one of its two replica groups is enough.
    pub fn shards(&self, vocabulary: &Vocabulary) -> Vec<(SkillId, bool)> {
        let Some(Shards { required, further, redundant }) = self.overlapping_shards(vocabulary) else {
            let cover = self.covering_skills(|skill| vocabulary.idf(skill));
            return cover.into_iter().flatten().map(|id| (id.clone(), false)).collect();
        };
        required
            .into_iter()
            .chain(further)
            .map(|id| (redundant.contains(&id), id))
            .map(|(is, id)| (id, is))
            .collect()
    }
}

impl Expr {
    /// Replaces each job that is under no NOT.
    fn replacing_jobs(&self, by: &impl Fn(&JobTerm) -> Expr) -> Expr {
        let all = |parts: &[Expr]| parts.iter().map(|part| part.replacing_jobs(by)).collect();
        match self {
            Expr::And(parts) => Expr::And(all(parts)),
            Expr::Or(parts) => Expr::Or(all(parts)),
            Expr::Job(term) => by(term),
            other => other.clone(),
        }
    }
}
