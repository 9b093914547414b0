//! The matches of a query in a segment. A job's union of skills is read from the lists in memory; tantivy does the rest.

use knackmesh_protocol::{
    query::{Expr, Query, SkillTerm},
    ranking::Concept,
    skill::Level,
};
use tantivy::{
    Searcher, SegmentReader, TERMINATED, Term,
    query::{BooleanQuery, EnableScoring, Query as Search, Weight},
};

use super::{concepts::Concepts, plan, postings::Postings, schema::Fields, union::each_block};

/// How one query's matches are found.
pub(super) struct Matcher {
    /// A match has one of these, if there is such a part.
    skills: Option<Skills>,
    /// And it matches this, if there is such a part.
    rest: Option<Box<dyn Weight>>,
}

struct Skills {
    /// The number of each, with the least level that counts.
    numbered: Vec<(u32, Level)>,
    /// The terms of what the vocabulary does not know.
    others: Vec<Term>,
}

impl Matcher {
    pub fn new(
        query: &Query,
        concepts: &Concepts,
        fields: &Fields,
        searcher: &Searcher,
    ) -> tantivy::Result<Self> {
        let weight = |search: &dyn Search| search.weight(EnableScoring::disabled_from_searcher(searcher));
        let parts = match query.expr() {
            Expr::And(parts) => parts.as_slice(),
            other => std::slice::from_ref(other),
        };
        // These narrow which claims count for the other parts.
        let is_scoped = parts.iter().any(|part| matches!(part, Expr::Tier(_) | Expr::Issuer(_)));
        let unions = parts.iter().enumerate().filter_map(|(at, part)| Some((at, alternatives(part)?)));
        let widest =
            unions.max_by_key(|(_, terms)| terms.iter().map(|term| term.any_of.len()).sum::<usize>());
        let Some((at, terms)) = widest.filter(|_| !is_scoped) else {
            return Ok(Matcher { skills: None, rest: Some(weight(&*plan::search(query, fields))?) });
        };
        let mut skills = Skills { numbered: Vec::new(), others: Vec::new() };
        for (id, min) in terms.iter().flat_map(|term| term.any_of.iter().map(|id| (id, term.min))) {
            match concepts.number(id) {
                Some(number) => skills.numbered.push((number, min)),
                None if Concept::is_known(id, concepts.vocabulary()) => {}
                None => skills.others.push(fields.grade(id, min)),
            }
        }
        let rest = parts.iter().enumerate().filter(|(other, _)| *other != at);
        let rest: Vec<_> = rest.map(|(_, part)| plan::part(part, fields)).collect();
        let rest = (!rest.is_empty()).then(|| weight(&BooleanQuery::intersection(rest))).transpose()?;
        Ok(Matcher { skills: Some(skills), rest })
    }

    /// The documents of a segment that match, ascending, deleted ones included.
    pub fn documents(&self, segment: &SegmentReader, postings: &Postings) -> tantivy::Result<Vec<u32>> {
        let Some(skills) = &self.skills else {
            return self.rest.as_ref().map_or(Ok(Vec::new()), |rest| all_of(&**rest, segment));
        };
        let mut bits = vec![0_u64; segment.max_doc().div_ceil(64) as usize];
        for (number, min) in &skills.numbered {
            for posting in postings.of(*number) {
                bits[posting.doc_id() as usize / 64] |=
                    u64::from(posting.reaches(*min)) << (posting.doc_id() % 64);
            }
        }
        each_block(segment, skills.others.iter(), |_, block| {
            block.iter().for_each(|document| bits[*document as usize / 64] |= 1 << (document % 64));
        })?;
        let mut documents = Vec::with_capacity(bits.iter().map(|word| word.count_ones() as usize).sum());
        let Some(rest) = &self.rest else {
            for (first, mut word) in (0..).step_by(64).zip(bits) {
                while word != 0 {
                    documents.push(first + word.trailing_zeros());
                    word &= word - 1;
                }
            }
            return Ok(documents);
        };
        let mut rest = rest.scorer(segment, 1.0)?;
        let mut document = rest.doc();
        while document != TERMINATED
            && let Some(next) = first_from(&bits, document)
        {
            if next == document {
                documents.push(document);
            }
            document = if next == document { rest.advance() } else { rest.seek(next) };
        }
        Ok(documents)
    }
}

/// The documents of a segment that a search finds, ascending.
pub(super) fn all_of(weight: &dyn Weight, segment: &SegmentReader) -> tantivy::Result<Vec<u32>> {
    let mut documents = Vec::new();
    weight.for_each_no_score(segment, &mut |block| documents.extend_from_slice(block))?;
    Ok(documents)
}

/// The skill terms of which `expr` asks for any, if it is no more than that.
fn alternatives(expr: &Expr) -> Option<Vec<&SkillTerm>> {
    match expr {
        Expr::Or(parts) => Some(parts.iter().map(alternatives).collect::<Option<Vec<_>>>()?.concat()),
        _ => expr.claims().filter(|term| term.max == Level::MAX).map(|term| vec![term]),
    }
}

/// The first bit that is set, from `from` on.
fn first_from(bits: &[u64], from: u32) -> Option<u32> {
    let mut words = (from / 64..).zip(bits.get(from as usize / 64..)?);
    words.find_map(|(at, word)| {
        let word = if at == from / 64 { word & u64::MAX << (from % 64) } else { *word };
        (word != 0).then(|| at * 64 + word.trailing_zeros())
    })
}
