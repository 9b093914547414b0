//! Plain tantivy over whole texts, with its default tokenizer: the baseline of the benchmark of typed searches.

use std::collections::BTreeSet;

use tantivy::{
    Index, Searcher, TantivyDocument, Term,
    collector::DocSetCollector,
    query::{PhrasePrefixQuery, PhraseQuery, Query, RegexQuery, TermQuery},
    schema::{FAST, Field, IndexRecordOption, Schema, TEXT},
};

use crate::{IndexError, storage, write};

const PLACE: &str = "place";

pub struct WholeTexts {
    searcher: Searcher,
    text: Field,
}

impl WholeTexts {
    pub fn new(texts: &[String]) -> Result<WholeTexts, IndexError> {
        WholeTexts::try_new(texts).map_err(|e| storage("memory", "created", &e))
    }

    /// The places of the texts that have these words in a row. A star may end them, or stand on both sides of one word.
    pub fn with(&self, words: &str) -> Result<BTreeSet<usize>, IndexError> {
        self.try_with(words).map_err(|e| storage("memory", "read", &e))
    }

    fn try_new(texts: &[String]) -> tantivy::Result<WholeTexts> {
        let mut schema = Schema::builder();
        let (text, place) = (schema.add_text_field("text", TEXT), schema.add_u64_field(PLACE, FAST));
        let index = Index::builder().schema(schema.build()).create_in_ram()?;
        let mut writer = write(&index)?;
        for (at, one) in (0..).zip(texts) {
            let mut document = TantivyDocument::new();
            document.add_text(text, one);
            document.add_u64(place, at);
            writer.add_document(document)?;
        }
        writer.commit()?;
        Ok(WholeTexts { searcher: index.reader()?.searcher(), text })
    }

    fn try_with(&self, words: &str) -> tantivy::Result<BTreeSet<usize>> {
        let (mut analyzer, mut tokens) = (self.searcher.index().tokenizer_for_field(self.text)?, Vec::new());
        analyzer.token_stream(words).process(&mut |token| tokens.push(token.text.clone()));
        let term = |token: &String| Term::from_field_text(self.text, token);
        let query: Box<dyn Query> = match (tokens.as_slice(), words.ends_with('*')) {
            ([], _) => return Ok(BTreeSet::new()),
            ([one], false) => Box::new(TermQuery::new(term(one), IndexRecordOption::Basic)),
            ([one], true) => {
                let before = if words.starts_with('*') { ".*" } else { "" };
                Box::new(RegexQuery::from_pattern(&format!("{before}{one}.*"), self.text)?)
            }
            (all, false) => Box::new(PhraseQuery::new(all.iter().map(term).collect())),
            (all, true) => Box::new(PhrasePrefixQuery::new(all.iter().map(term).collect())),
        };
        let mut places = BTreeSet::new();
        for found in self.searcher.search(&query, &DocSetCollector)? {
            let column = self.searcher.segment_reader(found.segment_ord).fast_fields().u64(PLACE)?;
            places.extend(column.first(found.doc_id).and_then(|at| usize::try_from(at).ok()));
        }
        Ok(places)
    }
}
