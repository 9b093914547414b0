//! One query over all segments: `matching` finds the matches, `rough` and `ceiling` bound their scores, and `score` scores
//! the few that can be among the `best`.

use std::{collections::BTreeSet, sync::Arc};

use knackmesh_protocol::{key::PublicKey, limits::QUERY_NODES_MAX, query::Query};
use tantivy::{
    BitSet, SegmentReader,
    query::{EnableScoring, Scorer, Weight},
};

use super::{
    Scored, Snapshot,
    best::{Best, Match},
    ceiling::Ceilings,
    forward::{Claims, Forward},
    matching::{Matcher, all_of},
    plan,
    request::{Request, Signals},
    rough::Rough,
    score::Scoring,
    union::each_block,
};

/// For each result that is wanted, the matches that are looked at first.
const PROMISING: usize = if cfg!(test) { 2 } else { 16 };
/// One in so many ceilings is in the sample that chooses them.
const SAMPLED: usize = if cfg!(test) { 2 } else { 16 };
/// Matches that are compared with one floor.
const CHUNK: usize = if cfg!(test) { 4 } else { 512 };

// A match has a bit for each phrase.
const _: () = assert!(QUERY_NODES_MAX <= u64::BITS as usize);

/// Which summaries a search is among.
#[derive(Clone, Copy)]
pub(super) enum Among<'a> {
    /// All that are no cards, and not of these views.
    Profiles(&'a BTreeSet<PublicKey>),
    Cards,
}

impl Snapshot {
    /// How many profiles match.
    pub(super) fn count(&self, query: &Query) -> tantivy::Result<usize> {
        let weight = self.weight(&*plan::search(query, &self.fields))?;
        self.searcher
            .segment_readers()
            .iter()
            .map(|segment| Ok(self.current(all_of(&*weight, segment)?, segment, false)?.len()))
            .sum()
    }

    /// The best matches, for which `best` has room for at least one, and how many match.
    pub(super) fn best(
        &self,
        query: &Query,
        best: Best,
        among: Among<'_>,
        signals: Signals,
        forward: &Forward,
        segments: &[Option<Arc<Claims>>],
    ) -> tantivy::Result<Scored> {
        let request = Request::new(query, &forward.concepts, &forward.lexicon);
        let matcher = Matcher::new(query, &forward.concepts, &self.fields, &self.searcher)?;
        let texts = request.texts.iter().map(|(words, _)| self.weight(&*plan::text(words, &self.fields)));
        let texts: Vec<Box<dyn Weight>> = texts.collect::<tantivy::Result<_>>()?;
        let (mut rough, mut found) = (Rough::new(&request), Vec::new());
        for ((ordinal, reader), claims) in (0..).zip(self.searcher.segment_readers()).zip(segments) {
            let Some(claims) = claims else { continue };
            let documents = matcher.documents(reader, &claims.postings)?;
            let mut documents = self.current(documents, reader, matches!(among, Among::Cards))?;
            if let Among::Profiles(unseen) = among
                && !unseen.is_empty()
            {
                keep(&mut documents, |document| !unseen.contains(&claims.views.key(document)));
            }
            let ceilings = rough.of(claims, &documents);
            found.push(Matches { ordinal, reader, claims, documents, ceilings });
        }
        let mut selection = Selection {
            segments,
            texts,
            ceilings: Ceilings::new(&request),
            scoring: Scoring::new(&request),
            signals,
            best,
        };
        let matched = found.iter().map(|matches| matches.documents.len()).sum();
        selection.ceilings.prepare(matched);
        // The most promising first: the floor that they set rules out most others by their rough ceilings.
        let promising = threshold(&found, PROMISING * selection.best.limit());
        selection.consider(&found, |rough| rough >= promising)?;
        selection.consider(&found, |rough| rough < promising)?;
        let view = |(segment, document, points): (u32, u32, u64)| {
            Some((segments.get(segment as usize)?.as_ref()?.views.key(document), points))
        };
        Ok(Scored { best: selection.best.into_sorted().filter_map(view).collect(), matched })
    }

    fn weight(&self, search: &dyn tantivy::query::Query) -> tantivy::Result<Box<dyn Weight>> {
        search.weight(EnableScoring::disabled_from_searcher(&self.searcher))
    }

    /// Those of a segment's documents that were neither replaced nor removed: the cards, or all others.
    fn current(
        &self,
        mut documents: Vec<u32>,
        segment: &SegmentReader,
        are_cards: bool,
    ) -> tantivy::Result<Vec<u32>> {
        let mut cards: Option<BitSet> = None;
        each_block(segment, [self.fields.card()].iter(), |_, block| {
            let cards = cards.get_or_insert_with(|| BitSet::with_max_value(segment.max_doc()));
            for document in block {
                cards.insert(*document);
            }
        })?;
        match cards {
            Some(cards) => keep(&mut documents, |document| cards.contains(document) == are_cards),
            None if are_cards => documents.clear(),
            None => {}
        }
        if let Some(alive) = segment.alive_bitset() {
            keep(&mut documents, |document| alive.is_alive(document));
        }
        if let Some(outdated) = self.outdated.get(&segment.segment_id()) {
            keep(&mut documents, |document| !outdated.contains(document));
        }
        Ok(documents)
    }
}

/// `Vec::retain` without a branch that depends on the answer.
fn keep(documents: &mut Vec<u32>, is_kept: impl Fn(u32) -> bool) {
    let mut kept = 0;
    for at in 0..documents.len() {
        documents[kept] = documents[at];
        kept += usize::from(is_kept(documents[at]));
    }
    documents.truncate(kept);
}

/// The matches of one segment, each with its rough ceiling.
struct Matches<'s> {
    ordinal: u32,
    reader: &'s SegmentReader,
    claims: &'s Claims,
    documents: Vec<u32>,
    ceilings: Vec<f32>,
}

/// A ceiling that about `count` matches reach, from a sample.
fn threshold(found: &[Matches<'_>], count: usize) -> f32 {
    let sample = found.iter().flat_map(|matches| matches.ceilings.iter().step_by(SAMPLED));
    let mut sample: Vec<f32> = sample.copied().filter(|ceiling| ceiling.is_finite()).collect();
    match count / SAMPLED {
        at if at < sample.len() => *sample.select_nth_unstable_by(at, |a, b| b.total_cmp(a)).1,
        _ => 0.0,
    }
}

/// The state of one query.
struct Selection<'q> {
    segments: &'q [Option<Arc<Claims>>],
    /// The search for each phrase.
    texts: Vec<Box<dyn Weight>>,
    ceilings: Ceilings<'q>,
    scoring: Scoring<'q>,
    signals: Signals,
    best: Best,
}

impl Selection<'_> {
    /// Takes the matches into account whose rough ceilings are `chosen`.
    fn consider(&mut self, found: &[Matches<'_>], is_chosen: impl Fn(f32) -> bool) -> tantivy::Result<()> {
        let mut reaching = [0; CHUNK];
        for matches in found {
            let mut texts = Vec::new();
            for (documents, ceilings) in matches.documents.chunks(CHUNK).zip(matches.ceilings.chunks(CHUNK)) {
                let floor = self.ceilings.floor_of_claims(self.best.floor() as f32);
                // Without a branch that depends on the ceiling.
                let mut count = 0;
                for (document, rough) in documents.iter().zip(ceilings) {
                    reaching[count % CHUNK] = *document;
                    count += usize::from((*rough >= floor) & is_chosen(*rough));
                }
                matches.claims.prefetch(&reaching[..count]);
                for document in reaching[..count].iter().copied() {
                    let of_claims = self.ceilings.close(matches.claims, document, floor, &mut self.signals);
                    if of_claims >= floor {
                        let texts = self.texts_of(document, matches.reader, &mut texts)?;
                        let ceiling = self.ceilings.with_texts(of_claims, texts) as u32;
                        self.best.offer(Match { ceiling, segment: matches.ordinal, document, texts });
                    }
                }
                if self.best.is_due() {
                    self.settle()?;
                }
            }
        }
        self.settle()
    }

    /// A bit for each phrase that a document has. `scorers` serve one segment, in ascending order of its documents.
    fn texts_of(
        &self,
        document: u32,
        segment: &SegmentReader,
        scorers: &mut Vec<Box<dyn Scorer>>,
    ) -> tantivy::Result<u64> {
        for text in &self.texts[scorers.len()..] {
            scorers.push(text.scorer(segment, 1.0)?);
        }
        Ok((0..).zip(scorers).map(|(at, text)| u64::from(plan::holds(text, document)) << at).sum())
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
