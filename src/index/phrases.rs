//! The titles and words of each segment's people, and what they earn for the words of one job.
//!
//! Many people share a phrase, so its fit is computed once for each segment, when it is first met.

use knackmesh_protocol::ranking::{Fit, WordScorer};
use tantivy::{
    SegmentReader,
    columnar::{Column, StrColumn},
};

use super::schema::{PHRASE, PHRASE_WEIGHT};

/// The phrases of one segment.
pub(super) struct Phrases {
    texts: StrColumn,
    weights: Column<u64>,
    /// The texts by their numbers, each ended by its entry in `ends`.
    dictionary: String,
    ends: Vec<usize>,
}

impl Phrases {
    /// `None` when the segment holds none.
    pub fn open(segment: &SegmentReader) -> tantivy::Result<Option<Phrases>> {
        let columns = segment.fast_fields();
        let Some((texts, weights)) = columns.str(PHRASE)?.zip(columns.column_opt(PHRASE_WEIGHT)?) else {
            return Ok(None);
        };
        let (mut dictionary, mut ends) = (String::new(), Vec::new());
        let mut all = texts.dictionary().stream()?;
        while all.advance() {
            dictionary.push_str(str::from_utf8(all.key()).unwrap_or_default());
            ends.push(dictionary.len());
        }
        drop(all);
        Ok(Some(Phrases { texts, weights, dictionary, ends }))
    }

    fn text(&self, number: usize) -> &str {
        &self.dictionary[number.checked_sub(1).map_or(0, |before| self.ends[before])..self.ends[number]]
    }
}

/// The words of one job.
pub(super) struct Wording<'q> {
    pub scorer: &'q WordScorer,
    /// By segment, then by twice the number of a text, plus one for a title.
    fits: Vec<Vec<Option<Fit>>>,
}

impl<'q> Wording<'q> {
    pub fn new(scorer: &'q WordScorer) -> Self {
        Wording { scorer, fits: Vec::new() }
    }

    /// What a document earns.
    pub fn points(&mut self, phrases: Option<&Phrases>, segment: u32, document: u32) -> u64 {
        let Some(phrases) = phrases else { return 0 };
        self.fits.resize_with(self.fits.len().max(segment as usize + 1), Vec::new);
        let (fits, scorer) = (&mut self.fits[segment as usize], self.scorer);
        fits.resize(2 * phrases.ends.len(), None);
        let ords = phrases.texts.ords();
        scorer.points(ords.index.value_row_ids(document).map(|row| {
            let (number, weight) = (ords.values.get_val(row) as usize, phrases.weights.values.get_val(row));
            let is_title = weight & 1 == 1;
            let fit = fits[2 * number + usize::from(is_title)]
                .get_or_insert_with(|| scorer.fit(phrases.text(number), is_title));
            (*fit, is_title, (weight >> 1) as u32)
        }))
    }
}
