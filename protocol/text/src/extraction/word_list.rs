//! The words of a CV by which its owner can be found.
//!
//! A word is published only for a reason, and never as part of a name. The likeliest of the others wait for her tick.

mod knowledge;
mod letters;
mod names;
mod runs;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use self::{
    knowledge::{Knowledge, Sense},
    runs::{Run, Token},
};
use super::{Genre, sections::Outline};
use crate::{
    limits::{WORD_LIST_BYTES_MAX, WORD_LIST_OFFERS_MAX, WORD_LIST_TERM_WORDS_MAX},
    titles::{self, Employers},
    vocabulary::Vocabulary,
    wording::{self, Gap, WordList},
};

/// Words of an item of a list, and of one that may be an unknown tool.
const ITEM_WORDS: usize = 3;
const TOOL_WORDS: usize = 2;
/// A list of tools has so many items, and so many known products among those within reach.
const LIST_ITEMS: usize = 4;
const LIST_PRODUCTS: usize = 2;
const LIST_REACH: usize = 12;
/// The weights of a title, a licence or a listed skill; of a term with a rare word; and from which a term goes before
/// single words.
const LISTED: u32 = 8;
const RARE: u32 = 4;
const WEIGHTY: u32 = 2;

/// Unknown names among which the likeliest are chosen.
const CANDIDATES: usize = 256;
/// What a CV may fill of a list. The rest is for the words that its owner ticks or types.
const BYTES_MAX: usize = WORD_LIST_BYTES_MAX - 256;

/// What follows the acronym of a tool or a rule.
const AFTER_TOOL: &str = "system software application database platform tool module framework compliance regulation \
    standard guideline certified certification certificate licence license";
/// What shows a list in a sentence to be one of organisations.
const CUSTOMERS: &str = "client customer account partner brand company corporation bank firm employer kunden";
/// What stands before a tool's name.
const BEFORE_TOOL: &str = "using used use with in on via including like mit";

/// The words of a CV.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CvWords {
    /// What may be published without a further question.
    pub list: WordList,
    /// Names that no list has and that may be tools, as they are written, the likeliest first.
    pub waiting: Vec<String>,
    /// The keys of the words that are, or may be, only names of people, places or organisations.
    names: BTreeSet<String>,
}

impl CvWords {
    /// Whether a keyword has a word that the CV uses as a name, or that nothing shows to be something else.
    pub fn has_name(&self, keyword: &str) -> bool {
        wording::words(keyword).any(|word| self.names.contains(&word.key()))
    }
}

/// Reads the words of a CV, without its personal details and the names of people, places and `employers`.
pub fn cv_words(text: &str, employers: &Employers, vocabulary: &Vocabulary) -> CvWords {
    let outline = Outline::of(text, Genre::Cv);
    let mut knowledge = Knowledge::new(outline.language, vocabulary);
    let mut runs = runs::of(&outline, &mut knowledge);
    knowledge.learn_usage(&runs);
    letters::hide(&mut runs);
    let mut names = names::hide(&mut runs, &outline, employers, &knowledge);
    let (mut terms, mut waiting, mut beside_tools) = (BTreeMap::new(), Vec::new(), BTreeSet::<&str>::new());
    for (at, run) in runs.iter().enumerate() {
        let (items, products) = list_around(&runs, at);
        let is_tool = run.words.len() <= TOOL_WORDS && items >= LIST_ITEMS && products >= LIST_PRODUCTS;
        let has_tools = products > usize::from(run.words.len() <= ITEM_WORDS && run.names_product());
        if products > 0 && run.words.len() <= ITEM_WORDS {
            beside_tools.extend(run.words.iter().map(|word| word.key.as_str()));
        }
        let reasons: Vec<bool> = (0..run.words.len())
            .map(|at| !run.words[at].is_hidden && (is_tool || has_reason(run, at, has_tools, &knowledge)))
            .collect();
        for term in cut(run, &reasons, &knowledge) {
            let is_rare = term.iter().any(|word| word.sense != Sense::Ordinary && !word.is_lower());
            let is_listed = run.is_listed || run.is_entry || term.iter().any(|word| word.is_licence);
            let weight = if is_listed {
                LISTED
            } else if is_rare {
                RARE
            } else {
                1
            };
            let keys: Vec<&str> = term.iter().map(|word| word.key.as_str()).collect();
            terms.entry(keys).or_insert((term, 0)).1 += weight;
        }
        wait(run, &reasons, &mut waiting);
    }
    let published: BTreeSet<&str> = terms.keys().flatten().copied().collect();
    // In other languages, the lists lack too many ordinary words for this.
    let doubtful = runs.iter().flat_map(|run| &run.words).filter(|word| {
        let key = word.key.as_str();
        outline.language == "en"
            && is_doubtful(word)
            && !published.contains(key)
            && !beside_tools.contains(key)
    });
    names.extend(doubtful.map(|word| word.key.clone()));
    waiting.retain(|(name, _): &(String, u32)| {
        wording::words(name).any(|word| !published.contains(&*word.key()))
    });
    waiting.sort_by_key(|(_, likelihood)| Reverse(*likelihood));
    CvWords {
        list: fitting(terms.into_values().collect()),
        waiting: waiting.into_iter().take(WORD_LIST_OFFERS_MAX).map(|(name, _)| name).collect(),
        names,
    }
}

/// Whether a word is written as a name, and no list says what else it is.
fn is_doubtful(word: &Token<'_>) -> bool {
    word.sense == Sense::Unknown
        && !word.is_stop
        && !word.is_lower()
        && word.text.chars().all(char::is_alphabetic)
}

/// The numbers of short items and of known products around a run. An entry and a list of customers have none.
fn list_around(runs: &[Run<'_>], at: usize) -> (usize, usize) {
    let is_near = |run: &&Run<'_>| run.list == runs[at].list;
    let before = runs[..at].iter().rev().take(LIST_REACH).take_while(is_near);
    let near = before.chain(runs[at..].iter().take(LIST_REACH).take_while(is_near));
    let mut items: Vec<&Run<'_>> = near.collect();
    let is_customer = |word: &Token<'_>| word.is_in(CUSTOMERS);
    if runs[at].is_entry || !runs[at].is_listed && items.iter().any(|run| run.words.iter().any(is_customer)) {
        return (0, 0);
    }
    items.retain(|run| run.words.len() <= ITEM_WORDS);
    let products = items.iter().filter(|run| run.names_product()).map(|run| &run.words[0].key);
    (items.len(), products.collect::<BTreeSet<_>>().len())
}

/// `has_tools` says that its list names another product.
fn has_reason(run: &Run<'_>, at: usize, has_tools: bool, knowledge: &Knowledge<'_>) -> bool {
    let word = &run.words[at];
    let next = run.words.get(at + 1).filter(|_| !run.is_entry && word.is_acronym());
    let is_used = || run.words[..at].iter().rev().take(TOOL_WORDS).any(|word| word.is_in(BEFORE_TOOL));
    word.sense != Sense::Unknown && !word.is_obscure
        || word.is_obscure
            && !run.is_entry
            && (run.is_listed || has_tools || word.text.contains('&') || is_used())
        || word.is_licence
        || knowledge.is_written_small(word)
        || next.is_some_and(|next| next.is_in(AFTER_TOOL))
        || at > 0 && !run.words[at - 1].is_hidden && knowledge.is_in_label(&run.words[at - 1], word)
}

/// The terms of a run. Two capitalised words, or two of an entry, may be a name. They stay together only for a reason.
fn cut<'r, 't>(run: &'r Run<'t>, reasons: &[bool], knowledge: &Knowledge<'_>) -> Vec<&'r [Token<'t>]> {
    let belong = |first: &Token<'_>, second: &Token<'_>| {
        if names::is_marker(second) && !second.is_person {
            return knowledge.is_in_label(first, second);
        }
        !run.is_entry && (first.is_lower() || second.is_lower())
            || titles::is_noise(first.text) && !first.is_letter()
            || first.is_product && second.is_product && second.gap == Gap::Joint
            || second.is_person
            || first.is_licence && second.is_licence
            || !run.is_entry
                && (second.gap == Gap::Joint || first.sense == Sense::Product && !first.is_obscure)
            || knowledge.is_pair(first, second)
    };
    let (mut terms, mut start) = (Vec::new(), 0);
    for end in 1..=run.words.len() {
        let goes_on = reasons.get(end) == Some(&true)
            && end - start < WORD_LIST_TERM_WORDS_MAX
            && belong(&run.words[end - 1], &run.words[end]);
        if !reasons[end - 1] || !goes_on {
            terms.extend(reasons[end - 1].then(|| &run.words[start..end]));
            start = end;
        }
    }
    terms.retain(|term| says_something(term));
    terms
}

fn says_something(term: &[Token<'_>]) -> bool {
    let is_stray = matches!(term, [only] if only.is_letter() && !letters::is_language_letter(only));
    !is_stray && !term.iter().all(Token::is_particle)
}

/// Notes the unknown names of a run, each with how likely it is a tool.
fn wait(run: &Run<'_>, reasons: &[bool], waiting: &mut Vec<(String, u32)>) {
    let is_open = |at: &usize| !reasons[*at] && !run.words[*at].is_hidden && !run.is_entry;
    let places: Vec<usize> = (0..run.words.len()).filter(is_open).collect();
    for name in places.chunk_by(|a, b| a + 1 == *b).filter(|name| name.len() <= ITEM_WORDS) {
        let words = &run.words[name[0]..name[0] + name.len()];
        let text = spelled(words, |word| word.text);
        let is_used = name[0] > 0 && run.words[name[0] - 1].is_in(BEFORE_TOOL);
        let is_code = words.iter().any(|word| word.text.chars().skip(1).any(char::is_uppercase));
        // A sentence's first word has a capital anyway.
        let is_name = is_code || name[0] > 0;
        let is_item = run.is_listed && run.words.len() <= ITEM_WORDS;
        // `Pastel Accounting`, on a line of its own
        let is_line = run.mark.is_empty()
            && run.words.len() <= ITEM_WORDS
            && run.words.iter().any(|word| word.sense == Sense::Ordinary && !word.is_hidden);
        let likelihood = [(is_name, 1), (is_code, 1), (is_item, 3), (is_name && is_used || is_line, 2)];
        let likelihood: u32 = likelihood.iter().filter(|(holds, _)| *holds).map(|(_, points)| points).sum();
        let is_offered =
            likelihood > 0 && text.len() > 2 && waiting.len() < CANDIDATES && WordList::term(&text).is_ok();
        match waiting.iter_mut().find(|(known, _)| known.eq_ignore_ascii_case(&text)) {
            Some((_, known)) => *known += likelihood,
            None => waiting.extend(is_offered.then_some((text, likelihood))),
        }
    }
}

fn spelled<'w, 't>(words: &'w [Token<'t>], form: fn(&'w Token<'t>) -> &'w str) -> String {
    let mut text = String::new();
    for word in words {
        text.extend((!text.is_empty()).then_some(if word.gap == Gap::Joint { '-' } else { ' ' }));
        text += form(word);
    }
    text
}

/// The list of the terms that fit: weighty ones, single words, other phrases, then those with verbs and adverbs. None
/// repeats what the others say.
fn fitting(mut terms: Vec<(&[Token<'_>], u32)>) -> WordList {
    terms.sort_by_key(|(term, weight)| Reverse((*weight, term.len())));
    let is_plain = |term: &&[Token<'_>]| !term.iter().any(|word| word.is_filler);
    let all = || terms.iter().map(|(term, _)| *term);
    let weighty =
        terms.iter().filter(|(_, weight)| *weight >= WEIGHTY).map(|(term, _)| *term).filter(is_plain);
    let singles = || all().flat_map(|term| term.chunks(1)).filter(|word| says_something(word));
    let (nouns, phrases) = (singles().filter(is_plain), all().filter(is_plain));
    let (mut kept, mut keys, mut bytes) = (BTreeMap::<Vec<&str>, String>::new(), BTreeSet::new(), 0);
    for term in weighty.chain(nouns).chain(phrases).chain(singles()).chain(all()) {
        let own: Vec<&str> = term.iter().map(|word| word.key.as_str()).collect();
        let parts: Vec<&[&str]> = (1..=own.len()).flat_map(|length| own.windows(length)).collect();
        let is_new = parts.iter().any(|part| part.len() <= 2 && !keys.contains(*part));
        let Ok(text) = WordList::term(&spelled(term, |word| &word.form)) else { continue };
        let covered: BTreeSet<&[&str]> =
            parts.iter().copied().filter(|part| kept.contains_key(*part)).collect();
        let freed: usize = covered.iter().map(|part| kept[*part].len() + 1).sum();
        if is_new && bytes + text.len() + 1 - freed <= BYTES_MAX {
            bytes = bytes + text.len() + 1 - freed;
            covered.iter().for_each(|part| drop(kept.remove(*part)));
            keys.extend(parts.iter().map(|part| part.to_vec()));
            kept.insert(own, text);
        }
    }
    WordList::new(kept.values()).unwrap_or_default()
}
