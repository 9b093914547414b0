//! The forward index: each segment's claims in memory, four bytes each, read from its columns at the first query.
//!
//! Scoring a match needs all of the person's claims. From the bit-packed columns that takes several times as long.

use std::{collections::BTreeMap, sync::Arc};

use knackmesh_protocol::{
    ranking::{ClaimWeights, Focus, Outline, SCALE, WorkRole},
    skill::{Level, SkillId, Tier},
    vocabulary::Vocabulary,
};
use tantivy::{Searcher, SegmentReader, TantivyError, index::SegmentId};

use super::{
    concepts::Concepts,
    keys::Dictionaries,
    phrases::{Lexicon, Phrases},
    postings::{Entry, Posting, Postings},
    request::{Levels, Signals},
    schema::{ClaimColumns, Facts, Views, focus_column},
    shuffle::Lots,
};

/// Ages in months that a class tells apart. An older award counts as the oldest of these, which is never less.
const AGES: usize = 64;
const TIERS: usize = Tier::ALL.len();
/// The five levels, none, and two weights.
const LEVELS: usize = 8;
/// All classes are below this.
pub(super) const CLASSES: usize = 1 << CLASS_BITS;
const CLASS_BITS: u32 = 13;
const _: () = assert!(WorkRole::ALL.len() * TIERS * LEVELS * AGES <= CLASSES);

/// Unused phrases that are not worth reading all segments again.
const SPARE_PHRASES: usize = if cfg!(test) { 4 } else { 1 << 16 };

/// The claims of every segment that a query has met.
pub(super) struct Forward {
    pub concepts: Concepts,
    pub lexicon: Lexicon,
    /// The month, since 1970-01, that ages count from.
    month: u32,
    /// By class, for a query that asks for the lowest level; each computed when it is first met.
    weights: Vec<ClaimWeights>,
    /// `None` for an empty one.
    segments: BTreeMap<SegmentId, Option<Arc<Claims>>>,
    /// That of the latest searcher. An older one may still be searched, and must not drop the newer segments.
    generation: u64,
    /// That of the lots.
    salt: u64,
}

impl Forward {
    pub fn new(vocabulary: Arc<Vocabulary>, salt: u64) -> Self {
        Forward {
            concepts: Concepts::new(vocabulary),
            lexicon: Lexicon::default(),
            month: 0,
            weights: Vec::new(),
            segments: BTreeMap::new(),
            generation: 0,
            salt,
        }
    }

    /// Drops the segments that were merged away.
    pub fn retain(&mut self, searcher: &Searcher) {
        let generation = searcher.generation().generation_id();
        if generation < self.generation {
            return;
        }
        self.generation = generation;
        self.segments.retain(|id, _| searcher.segment_readers().iter().any(|s| s.segment_id() == *id));
        // The lexicon still has the phrases of people who are gone.
        let in_use: usize =
            self.segments.values().flatten().flat_map(|claims| &claims.phrases).map(Phrases::count).sum();
        if self.lexicon.count() > 2 * in_use + SPARE_PHRASES {
            self.lexicon = Lexicon::default();
            self.segments.clear();
        }
    }

    /// What [`Forward::load`] returns, if it would have nothing to read.
    pub fn loaded(&self, searcher: &Searcher, signals: &Signals) -> Option<Vec<Option<Arc<Claims>>>> {
        let is_current =
            self.month == signals.month && searcher.generation().generation_id() <= self.generation;
        let segments = searcher.segment_readers().iter();
        is_current
            .then(|| segments.map(|segment| self.segments.get(&segment.segment_id()).cloned()).collect())?
    }

    /// The claims of each segment of `searcher` as of the month of `signals`; `None` for an empty one.
    pub fn load(
        &mut self,
        searcher: &Searcher,
        signals: &mut Signals,
    ) -> tantivy::Result<Vec<Option<Arc<Claims>>>> {
        if std::mem::replace(&mut self.month, signals.month) != signals.month || self.weights.is_empty() {
            self.weights = vec![ClaimWeights::PENDING; CLASSES];
            self.segments.clear();
        }
        self.retain(searcher);
        let mut all = Vec::new();
        for segment in searcher.segment_readers() {
            let claims = match self.segments.get(&segment.segment_id()) {
                Some(claims) => claims.clone(),
                None => Claims::read(segment, self, signals)?.map(Arc::new),
            };
            self.segments.insert(segment.segment_id(), claims.clone());
            all.push(claims);
        }
        Ok(all)
    }
}

/// The claims of one segment, in the order of the rows of its columns.
pub(super) struct Claims {
    pub columns: ClaimColumns,
    pub views: Views,
    pub phrases: Option<Phrases>,
    pub postings: Postings,
    pub lots: Lots,
    pub dictionaries: Dictionaries,
    /// These three by document, apart because most matches need only one of them. `spans` has one more, to end the last.
    strongest: Vec<f32>,
    outlines: Vec<(Outline, Work)>,
    spans: Vec<Span>,
    rows: Vec<Row>,
}

/// A person's occupations and licences, by their places in `Concepts::hinting` from 1; the rest are 0.
pub(super) type Work = [u16; 4];
/// No person has this, since places are filled from the first on.
const TOO_MUCH_WORK: Work = [0, 0, 0, 1];

#[derive(Clone, Copy)]
struct Span {
    first_row: u32,
    focus: Focus,
}

/// A claim: the number of its skill, and its class.
#[derive(Clone, Copy)]
pub(super) struct Row(u32);

impl Row {
    #[inline]
    pub fn concept(self) -> u32 {
        self.0 >> CLASS_BITS
    }

    #[inline]
    pub fn class(self) -> Class {
        Class(self.0 as usize % CLASSES)
    }
}

/// What a claim states besides skill and issuer, coarse enough to be the index of a table.
#[derive(Clone, Copy)]
pub(super) struct Class(pub usize);

impl Class {
    fn of(facts: Facts, role: WorkRole, month: u32) -> Class {
        let age = facts.awarded.map_or(0, |awarded| month.saturating_sub(awarded) as usize).min(AGES - 1);
        let (level, tier) = (usize::from(facts.level), usize::from(facts.tier));
        Class(((role as usize * TIERS + tier.min(TIERS - 1)) * AGES + age) * LEVELS + level.min(LEVELS - 1))
    }

    /// The facts of the strongest claim of this class.
    pub fn facts(self, month: u32) -> Facts {
        let (level, age, tier) = (self.0 % LEVELS, self.0 / LEVELS % AGES, self.0 / LEVELS / AGES % TIERS);
        Facts { level: level as u8, tier: tier as u8, awarded: Some(month.saturating_sub(age as u32)) }
    }

    /// The weights of that claim in a job that asks for `levels`.
    pub fn weights(self, levels: Levels, signals: &mut Signals) -> ClaimWeights {
        let facts = self.facts(signals.month);
        let tier = Tier::ALL.get(usize::from(facts.tier)).copied().unwrap_or(Tier::Claimed);
        ClaimWeights::new(facts.counted_level(), tier, signals.apply(SCALE, levels, facts, None), self.role())
    }

    pub fn role(self) -> WorkRole {
        WorkRole::ALL.get(self.0 / LEVELS / AGES / TIERS).copied().unwrap_or(WorkRole::None)
    }
}

impl Claims {
    fn read(
        segment: &SegmentReader,
        Forward { concepts, lexicon, weights, salt, .. }: &mut Forward,
        signals: &mut Signals,
    ) -> tantivy::Result<Option<Claims>> {
        let Some((views, columns)) = Views::open(segment)?.zip(ClaimColumns::open(segment)?) else {
            return Ok(None);
        };
        let (stored, month) = (focus_column(segment)?, signals.month);
        let mut skills = Vec::new();
        columns.each_skill(|uri| skills.push(Claimed::of(uri, concepts)))?;
        if concepts.count() > 1 << (u32::BITS - CLASS_BITS) {
            let message =
                format!("{} different skills are claimed; import fewer taxonomies", concepts.count());
            return Err(TantivyError::InvalidArgument(message));
        }
        if segment.max_doc() > Posting::DOCUMENTS_MAX {
            return Err(TantivyError::InvalidArgument(format!(
                "a segment has {} documents",
                segment.max_doc()
            )));
        }
        let skill = |number: &u64| skills.get(*number as usize).copied().unwrap_or_default();
        let people = segment.max_doc() as usize;
        let (mut strongest, mut outlines) = (Vec::with_capacity(people), Vec::with_capacity(people));
        let (mut spans, mut rows) = (Vec::with_capacity(people + 1), Vec::with_capacity(columns.row_count()));
        let (mut numbers, mut weighed, mut bare) = (Vec::new(), Vec::new(), Vec::new());
        for document in 0..segment.max_doc() {
            let focus = stored.as_ref().and_then(|column| u32::try_from(column.first(document)?).ok());
            let focus = focus.map_or(Focus::UNKNOWN, Focus::from_bits);
            spans.push(Span { first_row: rows.len() as u32, focus });
            let range = columns.rows(document);
            columns.skills(range.clone(), &mut numbers);
            let has_occupation = numbers.iter().any(|number| skill(number).is_occupation);
            weighed.clear();
            for (row, claimed) in range.zip(numbers.iter().map(skill)) {
                let role = WorkRole::of(claimed.is_occupation, has_occupation);
                let facts = columns.facts(row);
                let class = Class::of(facts, role, month);
                bare.push(facts.awarded.is_none() && facts.tier == Tier::Claimed as u8);
                if weights[class.0].is_pending() {
                    weights[class.0] = class.weights((Level::MIN, Level::MAX), signals);
                }
                weighed.push((weights[class.0], role));
                rows.push(Row(claimed.concept << CLASS_BITS | class.0 as u32));
            }
            let outline = Outline::of(&weighed, focus);
            strongest.push(outline.strongest());
            outlines.push((outline, work(numbers.iter().map(skill)).unwrap_or(TOO_MUCH_WORK)));
        }
        spans.push(Span { first_row: rows.len() as u32, focus: Focus::UNKNOWN });
        let (weights, claims, bare) = (&*weights, &rows, &bare);
        let entries = (0..).zip(spans.windows(2)).flat_map(|(document, span)| {
            (span[0].first_row as usize..span[1].first_row as usize).map(move |row| Entry {
                document,
                concept: claims[row].concept(),
                level: claims[row].class().facts(month).level,
                is_bare: bare[row],
                strength: weights[claims[row].class().0].strength(),
            })
        });
        Ok(Some(Claims {
            postings: Postings::new(concepts.count(), entries),
            lots: Lots::new((0..segment.max_doc()).map(|document| views.prefix(document)), *salt),
            dictionaries: Dictionaries::default(),
            columns,
            views,
            phrases: Phrases::open(segment, lexicon)?,
            strongest,
            outlines,
            spans,
            rows,
        }))
    }

    /// A document's claims.
    #[inline]
    pub fn of(&self, document: u32) -> &[Row] {
        let Some([person, next]) = self.spans.get(document as usize..document as usize + 2) else {
            return &[];
        };
        self.rows.get(person.first_row as usize..next.first_row as usize).unwrap_or_default()
    }

    /// A document's claims, each with its row in the columns.
    pub fn numbered(&self, document: u32) -> impl Iterator<Item = (u32, Row)> {
        let first = self.spans.get(document as usize).map_or(0, |person| person.first_row);
        (first..).zip(self.of(document).iter().copied())
    }

    #[inline]
    pub fn focus(&self, document: u32) -> Focus {
        self.spans.get(document as usize).map_or(Focus::UNKNOWN, |person| person.focus)
    }

    /// The strength of a person's strongest claim, as a factor.
    #[inline]
    pub fn strongest(&self, document: u32) -> f32 {
        self.strongest.get(document as usize).copied().unwrap_or_default()
    }

    /// `None` for a person with more occupations and licences than fit.
    #[inline]
    pub fn outline(&self, document: u32) -> Option<&(Outline, Work)> {
        self.outlines.get(document as usize).filter(|(_, work)| *work != TOO_MUCH_WORK)
    }

    /// Touches the claims of several documents, so that their cache misses overlap.
    pub fn prefetch(&self, documents: &[u32]) {
        let ends = |rows: &[Row]| rows.first().zip(rows.last()).map_or(0, |(first, last)| first.0 ^ last.0);
        std::hint::black_box(documents.iter().fold(0, |sum, document| sum ^ ends(self.of(*document))));
    }
}

/// What one of a segment's skills is.
#[derive(Clone, Copy, Default)]
struct Claimed {
    concept: u32,
    is_occupation: bool,
    /// Its place in `Concepts::hinting`.
    hinting: Option<usize>,
}

impl Claimed {
    fn of(uri: &str, concepts: &mut Concepts) -> Claimed {
        let concept = concepts.enter(uri);
        let is_unknown_occupation = || uri.parse().is_ok_and(|id: SkillId| id.is_occupation());
        let is_occupation = concepts.id(concept).map_or_else(is_unknown_occupation, SkillId::is_occupation);
        Claimed { concept, is_occupation, hinting: concepts.hinting().binary_search(&concept).ok() }
    }
}

fn work(claims: impl Iterator<Item = Claimed>) -> Option<Work> {
    let mut work = Work::default();
    for (at, place) in claims.filter_map(|claimed| claimed.hinting).enumerate() {
        *work.get_mut(at)? = u16::try_from(place + 1).ok()?;
    }
    Some(work)
}
