//! The reach terms of jobs in a search of shards: leaving them out of a request, and choosing shards from them.

use std::collections::BTreeSet;

use super::{Expr, Job, Query, SkillTerm, job::REACH_NEAR, parser::ROOMS};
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
    /// The query without its reach terms, and the room with which [`Query::with_reach`] restores them exactly.
    pub(crate) fn without_reach(&self, vocabulary: &Vocabulary) -> Option<(Query, usize)> {
        let near = self.terms().filter(|term| term.begins_with(REACH_NEAR));
        let near = near.map(|term| term.any_of.len() - 1).max()?;
        let room = ROOMS.into_iter().rev().find(|room| room / 4 >= near)?;
        let bare =
            Query::new(self.0.replacing(&|term| (!term.is_reach()).then(|| Expr::Skill(term.clone())))?);
        let bare = bare.ok()?;
        (bare.with_reach(room, vocabulary)? == *self).then_some((bare, room))
    }

    /// The query with reach terms of at most `room` URIs beside each job; `None` where that exceeds a bound.
    pub(crate) fn with_reach(&self, room: usize, vocabulary: &Vocabulary) -> Option<Query> {
        if !ROOMS.contains(&room) || self.jobs().count() > RANK_JOBS_MAX {
            return None;
        }
        let widened = |term: &SkillTerm| match Job::decode(&term.any_of) {
            Some(job) => Some(job.expr((term.min, term.max), room, vocabulary)),
            None => Some(Expr::Skill(term.clone())),
        };
        Query::new(self.0.replacing(&widened)?).ok()
    }

    /// The shards to ask, if a job or a collection chooses them: its best people are in many of them at once.
    pub(crate) fn overlapping_shards(&self, vocabulary: &Vocabulary) -> Option<Shards> {
        let cover = self.covering_skills(|skill| vocabulary.idf(skill))?;
        let is_covered = |term: &&SkillTerm| {
            let own = Expr::Skill((*term).clone());
            let own = own.cover(&|skill| vocabulary.idf(skill)).unwrap_or_default();
            !own.is_empty() && own.iter().all(|skill| cover.contains(skill))
        };
        let covered: Vec<&SkillTerm> = self.terms().filter(is_covered).collect();
        if !covered.iter().any(|term| term.is_collection()) {
            return None;
        }
        let members = |is_reach: bool| -> BTreeSet<&SkillId> {
            let terms = self.terms().filter(|term| term.is_reach() == is_reach);
            terms.flat_map(|term| term.any_of.iter().skip(usize::from(is_reach))).collect()
        };
        let (named, reached) = (members(false), members(true));
        let jobs =
            covered.iter().filter_map(|term| Job::decode(&term.any_of)).filter(|_| !reached.is_empty());
        let reach_of = |job: Job| {
            let reach: Vec<SkillId> =
                job.reach(vocabulary).into_iter().filter(|id| reached.contains(id)).collect();
            (job, reach)
        };
        let jobs: Vec<(Job, Vec<SkillId>)> = jobs.map(reach_of).collect();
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

    /// The skill terms that are under no NOT.
    fn terms(&self) -> impl Iterator<Item = &SkillTerm> {
        self.requirements().into_iter().filter_map(|requirement| match requirement {
            super::Requirement::Skill(term) => Some(term),
            super::Requirement::Text(_) => None,
        })
    }

    pub(super) fn jobs(&self) -> impl Iterator<Item = Job> {
        self.terms().filter_map(|term| Job::decode(&term.any_of))
    }
}

impl Expr {
    /// Replaces or drops each skill term that is under no NOT.
    fn replacing(&self, by: &impl Fn(&SkillTerm) -> Option<Expr>) -> Option<Expr> {
        let all = |parts: &[Expr]| parts.iter().filter_map(|part| part.replacing(by)).collect();
        match self {
            Expr::And(parts) => Some(Expr::And(all(parts))),
            Expr::Or(parts) => Some(Expr::Or(all(parts))),
            Expr::Skill(term) => by(term),
            other => Some(other.clone()),
        }
    }
}
