//! Scores by stated claims, computed once for all nodes: a search reaches many replicas, which hold the same summaries.

use std::{
    cell::{LazyCell, RefCell},
    collections::{BTreeMap, VecDeque},
};

use knackmesh_protocol::{
    id::Id,
    query::{Query, Requirement},
    ranking::{self, Ranker},
    signed::Signed,
    skill::SkillId,
    summary::{Month, Summary},
    time::Timestamp,
    vocabulary::Vocabulary,
};

/// Queries whose scores are kept.
const QUERIES_KEPT: usize = 32;

/// The scores of recent queries, the latest first.
#[derive(Default)]
pub(crate) struct Scores(RefCell<VecDeque<Scored>>);

struct Scored {
    query: Query,
    /// A score depends on the time only through its month.
    month: Month,
    /// `None` for a summary that does not match.
    points: BTreeMap<Id, Option<i64>>,
}

impl Scores {
    /// The summaries that match, in the order given, each with its points for a searcher who recognises every issuer.
    pub fn matching<'s>(
        &self,
        query: &Query,
        summaries: impl Iterator<Item = &'s Signed<Summary>>,
        vocabulary: &Vocabulary,
        now: Timestamp,
    ) -> Vec<(i64, &'s Signed<Summary>)> {
        let mut summaries = summaries.peekable();
        if summaries.peek().is_none() {
            return Vec::new();
        }
        let (mut kept, month) = (self.0.borrow_mut(), Month::of(now));
        let known = kept.iter().position(|scored| scored.month == month && scored.query == *query);
        let new = || Scored { query: query.clone(), month, points: BTreeMap::new() };
        let mut scored = known.and_then(|at| kept.remove(at)).unwrap_or_else(new);
        let ranker = LazyCell::new(|| Ranker::new(query, vocabulary, now));
        let points = |summary: &Summary| {
            let stated = ranking::stated_for_anyone(summary);
            ranking::matches(query, summary, &stated, vocabulary).then(|| ranker.points(summary, &stated))
        };
        let matching = summaries.filter_map(|summary| {
            let points = scored.points.entry(summary.id()).or_insert_with(|| points(summary.body()));
            points.map(|points| (points, summary))
        });
        let matching = matching.collect();
        kept.truncate(QUERIES_KEPT - 1);
        kept.push_front(scored);
        matching
    }
}

/// Skills of which every match claims one. `None` for a job, a role or words: the shards that it asks leave out some who match.
pub(crate) fn required_skills<'q>(query: &'q Query, vocabulary: &Vocabulary) -> Option<Vec<&'q SkillId>> {
    let is_plain = |part: &Requirement<'_>| matches!(part, Requirement::Skill(term) if !term.is_collection());
    if !query.requirements().iter().all(is_plain) {
        return None;
    }
    query.covering_skills(|skill| vocabulary.idf(skill))
}
