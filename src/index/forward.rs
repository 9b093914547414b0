//! The forward index: each segment's claims in memory, four bytes each, read from its columns at the first query.
//!
//! Scoring a match needs all of the person's claims. From the bit-packed columns that takes several times as long.

use std::{collections::BTreeMap, sync::Arc};

use knackmesh_protocol::{
    ranking::{Focus, WorkRole},
    skill::SkillId,
    vocabulary::Vocabulary,
};
use tantivy::{Searcher, SegmentReader, TantivyError, index::SegmentId};

use super::{
    concepts::{Concepts, UNKNOWN},
    schema::{ClaimColumns, Facts, Views, focus_column},
};

/// Ages in months that a class tells apart. An older award counts as the oldest of these, which is never less.
const AGES: usize = 64;
/// Levels and tiers there are.
const GRADES: usize = 5;
/// All classes are below this.
pub(super) const CLASSES: usize = 1 << CLASS_BITS;
const CLASS_BITS: u32 = 13;
const _: () = assert!(WorkRole::ALL.len() * GRADES * GRADES * AGES <= CLASSES);

/// The claims of every segment that a query has met.
pub(super) struct Forward {
    pub concepts: Concepts,
    /// The month, since 1970-01, that ages count from.
    month: u32,
    segments: BTreeMap<SegmentId, Arc<Claims>>,
}

impl Forward {
    pub fn new(vocabulary: Arc<Vocabulary>) -> Self {
        Forward { concepts: Concepts::new(vocabulary), month: 0, segments: BTreeMap::new() }
    }

    /// Drops the segments that were merged away.
    pub fn retain(&mut self, searcher: &Searcher) {
        self.segments.retain(|id, _| searcher.segment_readers().iter().any(|s| s.segment_id() == *id));
    }

    /// The claims of each segment of `searcher` as of `month`; `None` for an empty one.
    pub fn load(&mut self, searcher: &Searcher, month: u32) -> tantivy::Result<Vec<Option<Arc<Claims>>>> {
        if std::mem::replace(&mut self.month, month) != month {
            self.segments.clear();
        }
        let mut all = Vec::new();
        for segment in searcher.segment_readers() {
            if !self.segments.contains_key(&segment.segment_id())
                && let Some(claims) = Claims::read(segment, &mut self.concepts, month)?
            {
                self.segments.insert(segment.segment_id(), Arc::new(claims));
            }
            all.push(self.segments.get(&segment.segment_id()).cloned());
        }
        Ok(all)
    }
}

/// The claims of one segment, in the order of the rows of its columns.
pub(super) struct Claims {
    pub columns: ClaimColumns,
    pub views: Views,
    /// One for each document, and one that ends the last.
    people: Vec<Person>,
    rows: Vec<Row>,
}

#[derive(Clone, Copy)]
struct Person {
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
        let (level, tier) = (usize::from(facts.level.saturating_sub(1)), usize::from(facts.tier));
        Class(((role as usize * GRADES + tier.min(GRADES - 1)) * AGES + age) * GRADES + level.min(GRADES - 1))
    }

    /// The facts of the strongest claim of this class.
    pub fn facts(self, month: u32) -> Facts {
        let (level, age, tier) = (self.0 % GRADES, self.0 / GRADES % AGES, self.0 / GRADES / AGES % GRADES);
        Facts { level: level as u8 + 1, tier: tier as u8, awarded: Some(month.saturating_sub(age as u32)) }
    }

    pub fn role(self) -> WorkRole {
        WorkRole::ALL.get(self.0 / GRADES / AGES / GRADES).copied().unwrap_or(WorkRole::None)
    }
}

impl Claims {
    fn read(segment: &SegmentReader, concepts: &mut Concepts, month: u32) -> tantivy::Result<Option<Claims>> {
        let Some((views, columns)) = Views::open(segment)?.zip(ClaimColumns::open(segment)?) else {
            return Ok(None);
        };
        let focuses = focus_column(segment)?;
        let mut skills: Vec<(u32, bool)> = Vec::new();
        columns.each_skill(|uri| {
            let number = concepts.enter(uri);
            let is_unknown_occupation = || uri.parse().is_ok_and(|id: SkillId| id.is_occupation());
            skills.push((
                number,
                concepts.id(number).map_or_else(is_unknown_occupation, SkillId::is_occupation),
            ));
        })?;
        if concepts.count() > 1 << (u32::BITS - CLASS_BITS) {
            let message =
                format!("{} different skills are claimed; import fewer taxonomies", concepts.count());
            return Err(TantivyError::InvalidArgument(message));
        }
        let skill = |number: &u64| skills.get(*number as usize).copied().unwrap_or((UNKNOWN, false));
        let mut people = Vec::with_capacity(segment.max_doc() as usize + 1);
        let mut rows = Vec::with_capacity(columns.row_count());
        let mut numbers = Vec::new();
        for document in 0..segment.max_doc() {
            let focus = focuses.as_ref().and_then(|column| u32::try_from(column.first(document)?).ok());
            let focus = focus.map_or(Focus::UNKNOWN, Focus::from_bits);
            people.push(Person { first_row: rows.len() as u32, focus });
            let range = columns.rows(document);
            columns.skills(range.clone(), &mut numbers);
            let has_occupation = numbers.iter().any(|number| skill(number).1);
            rows.extend(range.zip(numbers.iter().map(skill)).map(|(row, (concept, is_occupation))| {
                let class = Class::of(columns.facts(row), WorkRole::of(is_occupation, has_occupation), month);
                Row(concept << CLASS_BITS | class.0 as u32)
            }));
        }
        people.push(Person { first_row: rows.len() as u32, focus: Focus::UNKNOWN });
        Ok(Some(Claims { columns, views, people, rows }))
    }

    /// A document's claims.
    #[inline]
    pub fn of(&self, document: u32) -> &[Row] {
        let Some([person, next]) = self.people.get(document as usize..document as usize + 2) else {
            return &[];
        };
        self.rows.get(person.first_row as usize..next.first_row as usize).unwrap_or_default()
    }

    /// Touches the claims of several documents, so that their cache misses overlap.
    #[inline]
    pub fn prefetch(&self, documents: &[u32]) {
        let ends = |rows: &[Row]| rows.first().zip(rows.last()).map_or(0, |(first, last)| first.0 ^ last.0);
        std::hint::black_box(documents.iter().fold(0, |sum, document| sum ^ ends(self.of(*document))));
    }

    /// A document's claims, each with its row in the columns.
    pub fn numbered(&self, document: u32) -> impl Iterator<Item = (u32, Row)> {
        let first = self.people.get(document as usize).map_or(0, |person| person.first_row);
        (first..).zip(self.of(document).iter().copied())
    }

    #[inline]
    pub fn focus(&self, document: u32) -> Focus {
        self.people.get(document as usize).map_or(Focus::UNKNOWN, |person| person.focus)
    }
}
