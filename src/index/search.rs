//! One query over all segments: tantivy finds the matches, `ceiling` bounds their scores, and `score` scores the few
//! that can be among the `best`.

use std::{collections::BTreeMap, sync::Arc};

use knackmesh_protocol::{
    limits::QUERY_NODES_MAX,
    query::{Query, Requirement},
    time::Timestamp,
};
use tantivy::{
    BitSet, Searcher, SegmentReader,
    index::SegmentId,
    query::{EnableScoring, Scorer, Weight},
};

use super::{
    Candidates,
    best::{Best, Match, Shuffle},
    ceiling::Ceilings,
    forward::{Claims, Forward},
    plan,
    request::{Request, Signals},
    schema::Fields,
    score::Scoring,
};

// A match has a bit for each phrase.
const _: () = assert!(QUERY_NODES_MAX <= u64::BITS as usize);

/// The index as of its last commit.
pub(super) struct Snapshot<'i> {
    pub searcher: Searcher,
    pub fields: &'i Fields,
    /// Documents that were replaced or removed since.
    pub outdated: &'i BTreeMap<SegmentId, BitSet>,
}

impl Snapshot<'_> {
    /// How many match.
    pub fn count(&self, query: &Query) -> tantivy::Result<usize> {
        let (weight, mut matched) = (self.weight(&*plan::search(query, self.fields))?, 0);
        for segment in self.searcher.segment_readers() {
            self.each_batch(&*weight, segment, |documents| matched += documents.len())?;
        }
        Ok(matched)
    }

    /// The best `limit` matches, at least one, and how many match.
    pub fn best(
        &self,
        query: &Query,
        limit: usize,
        shuffle: Shuffle,
        now: Timestamp,
        forward: &mut Forward,
    ) -> tantivy::Result<Candidates> {
        let signals = Signals::new(now)?;
        let segments = forward.load(&self.searcher, signals.month)?;
        if query.requirements().iter().any(|asked| matches!(asked, Requirement::Text(_))) {
            forward.concepts.read_labels();
        }
        let request = Request::new(query, &forward.concepts);
        let weight = self.weight(&*plan::search(query, self.fields))?;
        let texts = request.texts.iter().map(|(words, _)| self.weight(&*plan::text(words, self.fields)));
        let texts: Vec<Box<dyn Weight>> = texts.collect::<tantivy::Result<_>>()?;
        let mut selection = Selection {
            segments: &segments,
            ceilings: Ceilings::new(&request),
            scoring: Scoring::new(&request),
            signals,
            best: Best::new(limit, shuffle),
        };
        let mut matched = 0;
        for ((ordinal, segment), claims) in (0..).zip(self.searcher.segment_readers()).zip(&segments) {
            let Some(claims) = claims else { continue };
            let texts = texts.iter().map(|text| text.scorer(segment, 1.0));
            let mut texts: Vec<Box<dyn Scorer>> = texts.collect::<tantivy::Result<_>>()?;
            let mut outcome = Ok(());
            self.each_batch(&*weight, segment, |documents| {
                matched += documents.len();
                selection.consider(documents, ordinal, claims, &mut texts);
                if selection.best.is_due() && outcome.is_ok() {
                    outcome = selection.settle();
                }
            })?;
            outcome?;
        }
        selection.settle()?;
        let view = |(segment, document): (u32, u32)| {
            Some(segments.get(segment as usize)?.as_ref()?.views.key(document))
        };
        Ok(Candidates { views: selection.best.into_sorted().filter_map(view).collect(), matched })
    }

    fn weight(&self, search: &dyn tantivy::query::Query) -> tantivy::Result<Box<dyn Weight>> {
        search.weight(EnableScoring::disabled_from_searcher(&self.searcher))
    }

    /// Calls `each` with the current documents of a segment that match, in ascending order.
    fn each_batch(
        &self,
        weight: &dyn Weight,
        segment: &SegmentReader,
        mut each: impl FnMut(&[u32]),
    ) -> tantivy::Result<()> {
        let (alive, outdated) = (segment.alive_bitset(), self.outdated.get(&segment.segment_id()));
        let is_current = |document: &u32| {
            alive.is_none_or(|alive| alive.is_alive(*document))
                && outdated.is_none_or(|outdated| !outdated.contains(*document))
        };
        let mut current = Vec::new();
        weight.for_each_no_score(segment, &mut |documents| {
            current.clear();
            current.extend(documents.iter().copied().filter(is_current));
            each(&current);
        })
    }
}

/// The state of one query.
struct Selection<'q> {
    segments: &'q [Option<Arc<Claims>>],
    ceilings: Ceilings<'q>,
    scoring: Scoring<'q>,
    signals: Signals,
    best: Best,
}

impl Selection<'_> {
    /// Lets the documents wait whose ceilings reach the floor.
    fn consider(&mut self, documents: &[u32], segment: u32, claims: &Claims, texts: &mut [Box<dyn Scorer>]) {
        let floor = self.best.floor() as f32;
        claims.prefetch(documents);
        for document in documents.iter().copied() {
            let of_claims = self.ceilings.of_claims(claims, document, &mut self.signals);
            if self.ceilings.with_texts(of_claims, u64::MAX) < floor {
                continue;
            }
            let bit =
                |(at, text): (usize, &mut Box<dyn Scorer>)| u64::from(plan::holds(text, document)) << at;
            let texts = texts.iter_mut().enumerate().map(bit).sum();
            let ceiling = self.ceilings.with_texts(of_claims, texts) as u32;
            self.best.offer(Match { ceiling, segment, document, texts });
        }
    }

    fn settle(&mut self) -> tantivy::Result<()> {
        self.best.settle(|found, floor| {
            let Some(Some(claims)) = self.segments.get(found.segment as usize) else { return Ok(None) };
            let points = self.scoring.score(found, floor, claims, &mut self.ceilings, &mut self.signals)?;
            debug_assert!(
                points.is_none_or(|points| points <= u64::from(found.ceiling)),
                "{found:?}: {points:?}"
            );
            Ok(points.map(|points| (points, claims.views.prefix(found.document))))
        })
    }
}
