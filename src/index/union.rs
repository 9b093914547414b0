//! The union of many terms, as a bitset. tantivy's `TermSetQuery` compiles an automaton first, which takes longer than
//! looking up each of a job's few hundred terms.

use tantivy::{
    BitSet, DocId, DocSet, Score, SegmentReader, TantivyError, Term,
    query::{BitSetDocSet, ConstScorer, EnableScoring, Explanation, Query, Scorer, Weight},
    schema::IndexRecordOption,
};

/// Finds the documents that have any of these terms, which are all of one field.
#[derive(Clone, Debug)]
pub(super) struct Union(pub Vec<Term>);

impl Query for Union {
    fn weight(&self, _: EnableScoring<'_>) -> tantivy::Result<Box<dyn Weight>> {
        Ok(Box::new(self.clone()))
    }
}

impl Weight for Union {
    fn scorer(&self, segment: &SegmentReader, boost: Score) -> tantivy::Result<Box<dyn Scorer>> {
        let mut found = BitSet::with_max_value(segment.max_doc());
        each_block(segment, self.0.iter(), |_, block| {
            for document in block {
                found.insert(*document);
            }
        })?;
        Ok(Box::new(ConstScorer::new(BitSetDocSet::from(found), boost)))
    }

    fn explain(&self, segment: &SegmentReader, document: DocId) -> tantivy::Result<Explanation> {
        let mut found = self.scorer(segment, 1.0)?;
        if found.doc() > document || found.seek(document) != document {
            return Err(TantivyError::InvalidArgument(format!("document {document} does not match")));
        }
        Ok(Explanation::new("has one of the terms", 1.0))
    }
}

/// Calls `each` with the place of each term, all of one field, and with its documents in a segment, block by block.
pub(super) fn each_block<'t>(
    segment: &SegmentReader,
    terms: impl Iterator<Item = &'t Term>,
    mut each: impl FnMut(usize, &[DocId]),
) -> tantivy::Result<()> {
    let mut terms = terms.peekable();
    let Some(first) = terms.peek() else { return Ok(()) };
    let inverted = segment.inverted_index(first.field())?;
    // One cursor for all terms: it has kilobytes of buffers.
    let mut cursor = None;
    for (at, term) in terms.enumerate() {
        let Some(found) = inverted.get_term_info(term)? else { continue };
        let block = match &mut cursor {
            None => {
                cursor.insert(inverted.read_block_postings_from_terminfo(&found, IndexRecordOption::Basic)?)
            }
            Some(block) => {
                inverted.reset_block_postings_from_terminfo(&found, block)?;
                block
            }
        };
        while !block.docs().is_empty() {
            each(at, block.docs());
            block.advance();
        }
    }
    Ok(())
}
