//! What the program's lists, and the CV itself, say about a word.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::LazyLock,
};

use knackmesh_occupations::TITLES;

use super::{
    ITEM_WORDS,
    names::speaks_of_names,
    runs::{Run, Token},
};
use crate::{
    asset,
    extraction::names::{self, is_product, unqualified},
    keywords::lexicon,
    linking,
    place::{self, Lookup, Town},
    stems::{normalised, stems},
    titles,
    vocabulary::{Framework, Kind, Skill, Vocabulary, licence},
    wording,
};

/// Products from which a word that begins their names is a vendor.
const VENDOR_PRODUCTS: usize = 4;
/// Inhabitants from which a town is better known than a product of its name.
const LARGE_TOWN: u32 = 50_000;
/// Letters of a known part of a German compound, and of a word that its ending shows to be a noun.
const PART_LETTERS: usize = 5;
const NOUN_LETTERS: usize = 8;
/// A longer word in capitals may be any word.
const ACRONYM_LETTERS: usize = 4;
/// Endings of German nouns that are no names.
const GERMAN_NOUNS: &str =
    "ung ungen ion ionen keit keiten heit heiten schaft ik ie ien ment nis nisse tat taten wesen ismus";
/// Endings of English words that few names have.
const ENGLISH_ENDINGS: &str = "ion ment ing ed ic al ity ness ive ance ence er or ly able ist ism ogy";
/// A shorter piece of the word vectors is as often a syllable of a name.
const PIECE_LETTERS: usize = 4;
/// Endings of participles and past tenses that have a gender in the Romance languages and in Polish.
const GENDERED: &str = "é ée ado ada ido ida ato ata ito ita uto uta łem łam";

/// The normalised words of the German job titles, sorted. Only a German CV needs them.
static GERMAN_WORDS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let titles: &str =
        asset::text(asset!("occupations/titles/de.tsv.gz", TITLES[1].1)).replace('ß', "ss").leak();
    let mut words: Vec<&str> =
        titles.split(|c: char| !c.is_alphanumeric()).filter(|word| word.len() > 2).collect();
    words.sort_unstable();
    words.dedup();
    words
});

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sense {
    /// A word of the language, as far as skills and job titles use it.
    Ordinary,
    /// No such word, but the name of a product, a vendor, a licence or a language.
    Product,
    Unknown,
}

#[derive(Clone, Copy)]
pub(super) struct Known {
    pub sense: Sense,
    /// Whether it names a person at work in English.
    pub is_person: bool,
    /// Whether it is a vendor, or a product's whole name, as the ordinary `Excel` is.
    pub is_product: bool,
    /// Whether only products that few use have it. Schools and firms have such names as often.
    pub is_obscure: bool,
}

pub(super) struct Knowledge<'v> {
    pub language: &'static str,
    vocabulary: &'v Vocabulary,
    known: BTreeMap<String, Known>,
    /// The keys of the words that the CV has in lower case within a sentence, and of those with the word before.
    small: BTreeSet<String>,
    pairs: BTreeSet<(String, String)>,
}

impl<'v> Knowledge<'v> {
    pub fn new(language: &'static str, vocabulary: &'v Vocabulary) -> Knowledge<'v> {
        Knowledge {
            language,
            vocabulary,
            known: BTreeMap::new(),
            small: BTreeSet::new(),
            pairs: BTreeSet::new(),
        }
    }

    pub fn of(&mut self, word: &str) -> Known {
        if let Some(known) = self.known.get(word) {
            return *known;
        }
        let (plain, is_capitalised) = (plain(word), word.contains(char::is_uppercase));
        let is_ordinary = self.is_ordinary(&plain) && !(is_capitalised && self.is_only_place(word));
        let product = self.product(word);
        // Of the products that are named like a large place, only the likes of `Java` are better known.
        let is_well_known = |skill: &Skill| skill.framework != Framework::Onet || skill.is_first;
        let is_popular = product.is_some_and(is_well_known);
        let is_product = product.is_some() || !is_ordinary && self.is_vendor(word) && !is_place(word);
        // `P&L`, `R&D`
        let is_pair = word.len() < 6 && word.contains('&');
        let sense = if is_ordinary {
            Sense::Ordinary
        } else if is_popular || (is_product || is_pair || self.is_in_names(word)) && !is_large_place(word) {
            Sense::Product
        } else {
            Sense::Unknown
        };
        let is_person = sense == Sense::Ordinary && is_capitalised && titles::ends_in_person(word);
        let is_obscure = sense == Sense::Product
            && !is_popular
            && (is_pair || !self.vocabulary.about(word).into_iter().any(is_well_known));
        *self.known.entry(word.to_owned()).or_insert(Known { sense, is_person, is_product, is_obscure })
    }

    /// Notes how the CV writes its words.
    pub fn learn_usage(&mut self, runs: &[Run<'_>]) {
        for list in runs.chunk_by(|a, b| a.list == b.list).filter(|list| !list[0].is_entry) {
            let words = || list.iter().flat_map(|run| &run.words);
            // Somebody who capitalises nothing writes names so too.
            let is_sentence = list.iter().any(|run| run.words.len() > ITEM_WORDS)
                && words().any(|word| word.is_stop)
                && !words().all(Token::is_lower);
            let has_names = is_sentence && speaks_of_names(list);
            for run in list.iter().filter(|_| is_sentence) {
                for (at, word) in run.words.iter().enumerate().filter(|(_, word)| word.is_lower()) {
                    let has_article = at > 0 && run.words[at - 1].is_in("a an the");
                    if !is_place(word.text)
                        && (self.language != "en" || seems_english(word, has_article, has_names))
                    {
                        self.small.insert(word.key.clone());
                    }
                }
            }
            let pairs = list.iter().flat_map(|run| run.words.windows(2)).filter(|pair| pair[1].is_lower());
            self.pairs.extend(pairs.map(|pair| (pair[0].key.clone(), pair[1].key.clone())));
        }
    }

    pub fn is_written_small(&self, word: &Token<'_>) -> bool {
        self.small.contains(&word.key)
    }

    /// Whether two words belong together: a skill's name has them, or the CV has them in lower case.
    pub fn is_pair(&self, first: &Token<'_>, second: &Token<'_>) -> bool {
        self.pairs.contains(&(first.key.clone(), second.key.clone())) || self.is_in_label(first, second)
    }

    /// Whether the name of a skill or a product has two words in a row.
    pub fn is_in_label(&self, first: &Token<'_>, second: &Token<'_>) -> bool {
        let ([one], [other]) = (&stems(first.text)[..], &stems(second.text)[..]) else { return false };
        linking::is_in_names(one, Some(other))
            || !first.is_lower()
                && self.vocabulary.exact(&format!("{} {}", first.text, second.text)).is_some()
    }

    /// Whether a word has the gender of the CV's owner: `geprüfte Buchhalterin`, `directrice commerciale`.
    pub fn is_inflected(
        &self,
        before: Option<&Token<'_>>,
        word: &Token<'_>,
        next: Option<&Token<'_>>,
    ) -> bool {
        match self.language {
            "en" => false,
            "de" => {
                next.is_some_and(|next| next.is_person)
                    && !word.is_person
                    && ["e", "er"].iter().any(|end| word.text.ends_with(end))
                    && (word.is_lower()
                        || ["sch", "t", "lich"]
                            .iter()
                            .any(|end| word.key.trim_end_matches(['e', 'r']).ends_with(end)))
            }
            _ => {
                !word.is_person
                    && (word.is_lower() && before.is_some_and(|before| before.is_person)
                        || GENDERED.split(' ').any(|end| word.text.ends_with(end)))
            }
        }
    }

    /// Whether a word of a name says something else elsewhere. An acronym that some label has too, or a German word of
    /// which only a part is known, does not.
    pub fn is_more_than_name(&self, word: &Token<'_>) -> bool {
        let plain = plain(&word.form);
        word.is_product
            || word.is_person
            || word.sense == Sense::Ordinary
                && (self.language != "de" || is_english(&plain) || is_german_word(&plain))
    }

    /// Whether a word may be part of a name. A stem or a part of a compound that the lists know does not rule that out:
    /// `Sameer` has the stem of `same`.
    pub fn may_be_name(&self, word: &Token<'_>) -> bool {
        let is_whole_word = || {
            let plain = plain(&word.form);
            titles::is_title_word(&plain) || self.language == "de" && is_german_word(&plain)
        };
        let is_free = word.is_stop || word.is_licence || word.is_person || word.is_particle();
        !is_free
            && match word.sense {
                Sense::Unknown => true,
                Sense::Product => word.is_obscure,
                Sense::Ordinary if word.is_letter() => true,
                Sense::Ordinary if word.is_lower() => !self.is_more_than_name(word),
                Sense::Ordinary if word.is_acronym() && word.text.len() <= ACRONYM_LETTERS => false,
                Sense::Ordinary => !word.is_product && !self.is_written_small(word) && !is_whole_word(),
            }
    }

    fn is_ordinary(&self, plain: &str) -> bool {
        is_english(plain) || self.language == "de" && (is_german_word(plain) || is_german_compound(plain))
    }

    /// Whether a town or a country has this name, and no skill has it as a word in lower case. For a region that
    /// is not enough: one label is about "california footwear".
    fn is_only_place(&self, word: &str) -> bool {
        let has_it = |skill: &&Skill| {
            wording::words(&skill.label)
                .any(|own| own.text.starts_with(char::is_lowercase) && own.key() == wording::key(word))
        };
        is_place(word)
            && !titles::ends_in_person(word)
            && (place::is_region(word) && !titles::is_title_word(word)
                || !self.vocabulary.about(word).iter().any(has_it))
    }

    fn product(&self, word: &str) -> Option<&'v Skill> {
        names::skill(word, self.vocabulary).filter(|skill| {
            skill.kind == Kind::Technology || is_product(skill) && !licence::is_exact(&skill.id)
        })
    }

    fn is_vendor(&self, word: &str) -> bool {
        let is_its = |skill: &&Skill| {
            skill.kind == Kind::Technology
                && skill.label.split(' ').next().is_some_and(|own| own.eq_ignore_ascii_case(word))
        };
        is_listed(word) && self.vocabulary.about(word).into_iter().filter(is_its).count() >= VENDOR_PRODUCTS
    }

    /// Whether it names a language, is an acronym of some label, or ends the name of a vendor's product.
    fn is_in_names(&self, word: &str) -> bool {
        let names_it = |skill: &&Skill| {
            let label = unqualified(&skill.label);
            let (first, last) =
                (label.split(' ').next().unwrap_or(label), label.rsplit(' ').next().unwrap_or(label));
            let is_coined =
                |own: &str| own.eq_ignore_ascii_case(word) && own.chars().skip(1).any(char::is_uppercase);
            skill.kind == Kind::Language && label.eq_ignore_ascii_case(word)
                || !word.chars().skip(1).all(char::is_lowercase)
                    && label.split([' ', '/', '-']).any(is_coined)
                || last.eq_ignore_ascii_case(word) && (first == last || self.is_vendor(first))
        };
        is_listed(word) && self.vocabulary.about(word).iter().any(names_it)
    }
}

/// Whether a word in lower case shows that it is no name. Beside one name it is often another, so it needs more.
fn seems_english(word: &Token<'_>, has_article: bool, has_names: bool) -> bool {
    let singular = word.text.strip_suffix('s').unwrap_or(word.text);
    let has_ending =
        ENGLISH_ENDINGS.split(' ').any(|end| word.text.ends_with(end) || singular.ends_with(end));
    let is_common = singular.len() >= PIECE_LETTERS && linking::is_piece(&plain(singular));
    word.sense == Sense::Ordinary
        || word.text.starts_with(char::is_numeric)
        || (has_ending || is_common && singular != word.text || !has_names && (has_article || is_common))
            && !place::is_name(word.text)
}

/// A word as the lists have it.
pub(super) fn plain(word: &str) -> String {
    normalised(word).replace('ß', "ss")
}

/// Whether a town, a region or a country has this name.
pub(super) fn is_place(name: &str) -> bool {
    name.len() > 3
        && !name.contains(char::is_numeric)
        && (place::by_own_name(name).is_some() || place::is_region(name))
}

/// Whether it is a region, a country or a town that people think of before a product of that name.
fn is_large_place(name: &str) -> bool {
    let is_large = |town: &Town| town.inhabitants() >= LARGE_TOWN;
    is_place(name)
        && (place::is_region(name)
            || match place::by_own_name(name) {
                Some(Lookup::Found(town)) => is_large(&town),
                Some(Lookup::Ambiguous(towns)) => towns.iter().any(is_large),
                _ => false,
            })
}

fn is_listed(word: &str) -> bool {
    word.len() > 1 && stems(word).iter().any(|stem| lexicon::is_listed(stem))
}

fn is_english(plain: &str) -> bool {
    titles::is_title_word(plain) || matches!(&stems(plain)[..], [stem] if linking::is_in_names(stem, None))
}

fn is_german_word(plain: &str) -> bool {
    GERMAN_WORDS.binary_search(&plain).is_ok()
        || plain.len() >= NOUN_LETTERS && GERMAN_NOUNS.split(' ').any(|end| plain.ends_with(end))
}

/// Whether words of job titles begin with it, or with its start and with a later part that reaches to its ending.
fn is_german_compound(plain: &str) -> bool {
    let is_part = |part: &str| {
        let at = GERMAN_WORDS.partition_point(|word| *word < part);
        part.len() >= PART_LETTERS - 1 && GERMAN_WORDS.get(at).is_some_and(|word| word.starts_with(part))
    };
    let stem = ["en", "er", "es", "e", "n", "s"]
        .into_iter()
        .find_map(|end| plain.strip_suffix(end))
        .unwrap_or(plain);
    let is_head = |at: usize| stem.get(at..).is_some_and(|rest| rest.len() >= PART_LETTERS && is_part(rest));
    stem.len() >= PART_LETTERS && is_part(stem)
        || stem.len() > NOUN_LETTERS
            && ((3..stem.len()).any(is_head) || stem.get(..=PART_LETTERS).is_some_and(is_part))
}
