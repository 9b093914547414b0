//! The documents of tantivy's terms. Its `TermSetQuery` compiles an automaton first, which takes longer than looking up each of
//! a job's few hundred terms.

use std::sync::Arc;

use tantivy::{
    InvertedIndexReader, SegmentReader, Term,
    postings::{BlockSegmentPostings, TermInfo},
    schema::{Field, IndexRecordOption},
};

use super::bits::Bits;

/// The documents of a segment that have any of these terms, which are all of one field.
pub(super) fn any_of(segment: &SegmentReader, terms: &[Term]) -> tantivy::Result<Bits> {
    let mut found = Bits::none(segment.max_doc());
    if let Some(first) = terms.first() {
        let mut lists = Lists::open(segment, first.field())?;
        for term in terms {
            lists.add_term(term.serialized_value_bytes(), &mut found)?;
        }
    }
    Ok(found)
}

/// Those that have a term from the first to the last.
pub(super) fn any_between(segment: &SegmentReader, [first, last]: &[Term; 2]) -> tantivy::Result<Bits> {
    let mut found = Bits::none(segment.max_doc());
    let range = [first, last].map(Term::serialized_value_bytes);
    Lists::open(segment, first.field())?.add_range(range, |_, _| true, &mut found)?;
    Ok(found)
}

/// The posting lists of one field in one segment.
pub(super) struct Lists {
    pub inverted: Arc<InvertedIndexReader>,
    /// One for all terms: it has kilobytes of buffers.
    cursor: Option<BlockSegmentPostings>,
}

impl Lists {
    pub fn open(segment: &SegmentReader, field: Field) -> tantivy::Result<Lists> {
        Ok(Lists { inverted: segment.inverted_index(field)?, cursor: None })
    }

    /// Adds the documents of a term.
    pub fn add_term(&mut self, term: &[u8], found: &mut Bits) -> tantivy::Result<()> {
        match self.inverted.terms().get(term)? {
            Some(list) => self.add(&list, found),
            None => Ok(()),
        }
    }

    /// Adds those of each term from the first to the last that `is_wanted` accepts. That may also add them by itself.
    pub fn add_range(
        &mut self,
        [first, last]: [&[u8]; 2],
        mut is_wanted: impl FnMut(&[u8], &mut Bits) -> bool,
        found: &mut Bits,
    ) -> tantivy::Result<()> {
        let inverted = self.inverted.clone();
        let mut terms = inverted.terms().range().ge(first).le(last).into_stream()?;
        while terms.advance() {
            if is_wanted(terms.key(), found) {
                self.add(terms.value(), found)?;
            }
        }
        Ok(())
    }

    fn add(&mut self, list: &TermInfo, found: &mut Bits) -> tantivy::Result<()> {
        let block = match &mut self.cursor {
            Some(block) => {
                self.inverted.reset_block_postings_from_terminfo(list, block)?;
                block
            }
            none => {
                none.insert(self.inverted.read_block_postings_from_terminfo(list, IndexRecordOption::Basic)?)
            }
        };
        while !block.docs().is_empty() {
            block.docs().iter().for_each(|document| found.insert(*document));
            block.advance();
        }
        Ok(())
    }
}
