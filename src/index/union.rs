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
        if let Some(first) = self.0.first() {
            let inverted = segment.inverted_index(first.field())?;
            for term in &self.0 {
                let Some(mut block) = inverted.read_block_postings(term, IndexRecordOption::Basic)? else {
                    continue;
                };
                while !block.docs().is_empty() {
                    for document in block.docs() {
                        found.insert(*document);
                    }
                    block.advance();
                }
            }
        }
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
