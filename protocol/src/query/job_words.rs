//! The words of a job: its title's, and an advert's keywords.
//!
//! Specification: `spec/query.md`, "Jobs".

use std::cmp::Reverse;

use crate::{
    keywords::lexicon::{self, Term},
    limits::{JOB_TITLES_MAX, JOB_WORDS_BYTES_MAX, JOB_WORDS_MAX},
    stems::normalised,
    titles,
    vocabulary::Occupation,
};

/// Words of a title that count.
const TITLE_WORDS: usize = 8;
/// The weight of the heaviest keyword.
const HEAVIEST: u32 = 99;

/// Normalised words, within their bounds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct JobWords {
    /// Each with spaces between its words; sorted.
    pub titles: Vec<String>,
    /// Heaviest first, each stem once.
    pub keywords: Vec<(Term, u32)>,
}

impl JobWords {
    /// The label of the job's main `occupation` is a second title if the first is missing, foreign, or another name of it.
    /// Without an `advert`'s keywords, the title's words weigh by rarity.
    pub fn new(title: &str, occupation: Option<&Occupation>, advert: Option<&[(String, u32)]>) -> JobWords {
        let (keywords, is_typed) = (advert.unwrap_or_default(), advert.is_none());
        let terms = |title: &str| lexicon::terms(&titles::plain(title));
        let is_other_name = occupation.is_some_and(|one| titles::is_other_name(title, one));
        let labelled = occupation.filter(|_| is_other_name || title.is_empty() || !titles::is_english(title));
        let titles = [terms(title), labelled.map(|one| terms(&one.label)).unwrap_or_default()];
        let has = |terms: &[Term], term: &Term| terms.iter().any(|own| own.stem == term.stem);
        let [own, label] = &titles;
        // Everybody in the occupation has the label's words, so an RN lacks none of a registered nurse's.
        let is_wording = |term: &Term| is_other_name && has(own, term) && !has(label, term);
        let is_named = is_other_name && own.iter().any(|term| has(label, term));
        // The rarest word of a title weighs twice as much as the heaviest of the text.
        let heaviest = keywords.first().map_or(lexicon::RARITY_MAX, |(_, weight)| 2 * weight);
        let of_title = |term: &Term| {
            let part =
                u64::from(heaviest) * u64::from(lexicon::rarity(&term.stem)) / u64::from(lexicon::RARITY_MAX);
            (term.clone(), part as u32)
        };
        let of_advert =
            keywords.iter().filter_map(|(word, weight)| Some((lexicon::terms(word).pop()?, *weight)));
        // An advert's title may name the employer.
        let is_safe = |term: &&Term| is_typed || lexicon::is_listed(&term.stem);
        let worded = own.iter().chain(label.iter().filter(|_| !is_named));
        let mut all: Vec<(Term, u32)> = worded.filter(is_safe).map(of_title).chain(of_advert).collect();
        all.retain(|(term, _)| !is_wording(term));
        all.sort_by_key(|(_, weight)| Reverse(*weight));
        let most = u64::from(all.first().map_or(1, |(_, weight)| (*weight).max(1)));
        all.iter_mut().for_each(|(_, weight)| {
            *weight = (u64::from(*weight) * u64::from(HEAVIEST) / most).max(1) as u32
        });
        let titles = titles.iter().map(|terms| terms.iter().filter(is_safe).cloned().collect());
        JobWords::bounded(titles.collect(), all)
    }

    /// Reads the words of a stranger's term.
    pub fn read(titles: &[String], keywords: &[(String, u32)]) -> JobWords {
        let titles = titles.iter().take(JOB_TITLES_MAX).map(|title| lexicon::terms(title));
        let keyword = |(word, weight): &(String, u32)| {
            Some((lexicon::terms(word).pop()?, (*weight).clamp(1, HEAVIEST)))
        };
        JobWords::bounded(titles.collect(), keywords.iter().take(JOB_WORDS_MAX).filter_map(keyword).collect())
    }

    pub fn is_empty(&self) -> bool {
        self.titles.is_empty() && self.keywords.is_empty()
    }

    /// Whether all words of a text are among them.
    pub fn has(&self, text: &str) -> bool {
        let terms = lexicon::terms(text);
        !terms.is_empty()
            && terms.iter().all(|term| self.keywords.iter().any(|(own, _)| own.stem == term.stem))
    }

    /// Strikes a word out; false if it is none of theirs.
    pub fn remove(&mut self, word: &str) -> bool {
        let [struck] = &lexicon::terms(&normalised(word))[..] else { return false };
        let (before, is_kept) = (self.clone(), |term: &Term| term.stem != struck.stem);
        let titles =
            before.titles.iter().map(|title| lexicon::terms(title).into_iter().filter(is_kept).collect());
        *self = JobWords::bounded(
            titles.collect(),
            before.keywords.iter().filter(|(term, _)| is_kept(term)).cloned().collect(),
        );
        *self != before
    }

    fn bounded(titles: Vec<Vec<Term>>, all: Vec<(Term, u32)>) -> JobWords {
        let titles = titles.iter().map(|terms| lexicon::joined(&terms[..terms.len().min(TITLE_WORDS)]));
        let mut titles: Vec<String> = titles.filter(|title| !title.is_empty()).collect();
        titles.sort();
        titles.dedup();
        let mut keywords: Vec<(Term, u32)> = Vec::new();
        for (term, weight) in all {
            if keywords.len() < JOB_WORDS_MAX && keywords.iter().all(|(known, _)| known.stem != term.stem) {
                keywords.push((term, weight));
            }
        }
        let bytes = |(term, weight): &(Term, u32)| term.word.len() + weight.to_string().len() + 2;
        while keywords.iter().map(bytes).sum::<usize>() > JOB_WORDS_BYTES_MAX {
            keywords.pop();
        }
        JobWords { titles, keywords }
    }
}
