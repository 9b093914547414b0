//! One query over all segments: `matching` finds the matches, `strata` or else `rough` and `ceiling` bound their scores, and
//! `score` scores the few that can be among the `best`.

use std::{
    collections::{BTreeSet, BinaryHeap},
    sync::Arc,
};

use knackmesh_protocol::{key::PublicKey, query::Query};
use tantivy::{BitSet, SegmentReader};

use super::{
    Scored, Snapshot,
    best::{Best, Match},
    bits::Bits,
    ceiling::Ceilings,
    forward::{Claims, Forward},
    matching::Matcher,
    request::{Request, Signals},
    rough::Rough,
    score::Scoring,
    strata, terms,
};

/// For each result that is wanted, the matches that are looked at first.
const PROMISING: usize = if cfg!(test) { 2 } else { 16 };
/// One in so many ceilings is in the sample that chooses them.
const SAMPLED: usize = if cfg!(test) { 2 } else { 16 };
/// Matches that are compared with one floor.
const CHUNK: usize = if cfg!(test) { 4 } else { 512 };
/// Matches that wait to be scored, at least. Each batch raises the floor for the next.
const BATCH: usize = if cfg!(test) { 8 } else { 1024 };

/// Which summaries a search is among.
#[derive(Clone, Copy)]
pub(super) enum Among<'a> {
    /// All that are no cards, and not of these views.
    Profiles(&'a BTreeSet<PublicKey>),
    Cards,
}

impl Snapshot {
    /// How many profiles match. It needs no forward index.
    pub(super) fn count(&self, query: &Query) -> tantivy::Result<usize> {
        let count = |segment: &SegmentReader| -> tantivy::Result<usize> {
            let current = self.current(segment, false)?;
            Ok(Matcher::new(segment, &self.fields, None).matches(query, current)?.count())
        };
        self.searcher.segment_readers().iter().map(count).sum()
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
        let (request, mut found) = (Request::new(query, &forward.concepts, &forward.lexicon), Vec::new());
        for ((ordinal, reader), claims) in (0..).zip(self.searcher.segment_readers()).zip(segments) {
            let Some(claims) = claims.as_deref() else { continue };
            let mut current = self.current(reader, matches!(among, Among::Cards))?;
            if let Among::Profiles(unseen) = among {
                current = current.without(&self.documents_of(unseen, reader)?);
            }
            let mut matcher = Matcher::new(reader, &self.fields, Some((&forward.concepts, claims)));
            let documents = matcher.matches(query, current)?;
            if !documents.is_empty() {
                let texts =
                    request.texts.iter().map(|(sought, _)| matcher.having_any(sought.iter().copied()));
                let texts = texts.collect::<tantivy::Result<_>>()?;
                found.push(Matches { ordinal, reader, claims, documents, texts });
            }
        }
        let matched = found.iter().map(|matches| matches.documents.count()).sum();
        let (ceilings, scoring) = (Ceilings::new(&request), Scoring::new(&request));
        let mut selection = Selection { request: &request, ceilings, scoring, signals, best };
        if strata::suit(&request) {
            found.iter().try_for_each(|matches| strata::select(&mut selection, matches))?;
        } else {
            selection.ceilings.prepare(matched);
            selection.by_ceilings(&found)?;
        }
        let view = |(segment, document, points): (u32, u32, u64)| {
            Some((segments.get(segment as usize)?.as_ref()?.views.key(document), points))
        };
        Ok(Scored { best: selection.best.into_sorted().filter_map(view).collect(), matched })
    }

    /// Those of a segment's documents that were neither replaced nor removed: the cards, or all others.
    fn current(&self, segment: &SegmentReader, are_cards: bool) -> tantivy::Result<Bits> {
        let mut alive = BitSet::with_max_value_and_full(segment.max_doc());
        if let Some(undeleted) = segment.alive_bitset() {
            alive.intersect_update(undeleted.bitset());
        }
        let (alive, cards) = (Bits::of(&alive), terms::any_of(segment, &[self.fields.card()])?);
        let current = if are_cards { alive.and(&cards) } else { alive.without(&cards) };
        Ok(match self.outdated.get(&segment.segment_id()) {
            Some(outdated) => current.without(&Bits::of(outdated)),
            None => current,
        })
    }

    fn documents_of(&self, views: &BTreeSet<PublicKey>, segment: &SegmentReader) -> tantivy::Result<Bits> {
        terms::any_of(segment, &Vec::from_iter(views.iter().map(|view| self.fields.key(view))))
    }
}

/// The matches of one segment.
pub(super) struct Matches<'s> {
    pub ordinal: u32,
    pub reader: &'s SegmentReader,
    pub claims: &'s Claims,
    pub documents: Bits,
    /// For each of [`Request::texts`], whose texts have its words.
    pub texts: Vec<Bits>,
}

/// The same in ascending order, each with its rough ceiling.
type Listed<'s> = (&'s Matches<'s>, Vec<u32>, Vec<f32>);

/// A ceiling that about `count` matches reach, from a sample.
fn threshold(listed: &[Listed<'_>], count: usize) -> f32 {
    let sample = listed.iter().flat_map(|(.., ceilings)| ceilings.iter().step_by(SAMPLED));
    let mut sample: Vec<f32> = sample.copied().filter(|ceiling| ceiling.is_finite()).collect();
    match count / SAMPLED {
        at if at < sample.len() => *sample.select_nth_unstable_by(at, |a, b| b.total_cmp(a)).1,
        _ => 0.0,
    }
}

/// The state of one query.
pub(super) struct Selection<'q> {
    pub request: &'q Request<'q>,
    ceilings: Ceilings<'q>,
    scoring: Scoring<'q>,
    pub signals: Signals,
    pub best: Best,
}

impl Selection<'_> {
    /// Scores one of `matches`, and keeps it if it is among the best.
    pub fn score(&mut self, found: Match, matches: &Matches<'_>) -> tantivy::Result<()> {
        let floor = self.best.floor();
        if let Some(points) =
            self.scoring.score(found, floor, matches, &mut self.ceilings, &mut self.signals)?
        {
            debug_assert!(points <= u64::from(found.ceiling), "{found:?}: {points}");
            self.best.add(found, points, matches.claims.views.prefix(found.document));
        }
        Ok(())
    }

    /// Gives every match a ceiling of its own.
    fn by_ceilings(&mut self, found: &[Matches<'_>]) -> tantivy::Result<()> {
        let (mut rough, mut listed) = (Rough::new(self.request), Vec::new());
        for matches in found {
            let documents = matches.documents.documents();
            let ceilings = rough.of(matches.claims, &documents);
            listed.push((matches, documents, ceilings));
        }
        // The most promising first: the floor that they set rules out most others by their rough ceilings.
        let promising = threshold(&listed, PROMISING * self.best.limit());
        self.consider(&listed, |rough| rough >= promising)?;
        self.consider(&listed, |rough| rough < promising)
    }

    /// Takes the matches into account whose rough ceilings are `chosen`.
    fn consider(&mut self, listed: &[Listed<'_>], is_chosen: impl Fn(f32) -> bool) -> tantivy::Result<()> {
        let (mut reaching, mut waiting) = ([0; CHUNK], Vec::new());
        for (at, (matches, documents, ceilings)) in listed.iter().enumerate() {
            for (documents, ceilings) in documents.chunks(CHUNK).zip(ceilings.chunks(CHUNK)) {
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
                        let has_text = |text: usize| matches.texts[text].contains(document);
                        let ceiling = self.ceilings.with_texts(of_claims, has_text) as u32;
                        waiting.push((Match { ceiling, segment: matches.ordinal, document }, at));
                    }
                }
                if waiting.len() >= BATCH.max(8 * self.best.limit()) {
                    self.settle(std::mem::take(&mut waiting), listed)?;
                }
            }
        }
        self.settle(waiting, listed)
    }

    /// Scores the highest ceilings first, until the next is below the worst of the best. Each has its place in `listed`.
    fn settle(&mut self, waiting: Vec<(Match, usize)>, listed: &[Listed<'_>]) -> tantivy::Result<()> {
        let mut waiting = BinaryHeap::from(waiting);
        while let Some((next, at)) = waiting.pop()
            && u64::from(next.ceiling) >= self.best.floor()
        {
            self.score(next, listed[at].0)?;
        }
        Ok(())
    }
}
