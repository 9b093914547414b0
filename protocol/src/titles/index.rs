//! An inverted index over the job titles of one language.

use std::{collections::BTreeMap, sync::OnceLock};

use knackmesh_occupations::{PRIORS, TITLES};

use super::language::{self, ENGLISH, hash, words};
use crate::{asset, stems};

/// What a full overlap is worth, by the column of the title: preferred or everyday, ESCO's alternative, O*NET's.
const WORTH: [u32; 3] = [1000, 930, 880];

pub(super) struct TitleIndex {
    language: usize,
    titles: Vec<Title>,
    /// The hash of a feature in the upper half and a title's number in the lower, sorted.
    postings: Vec<u64>,
    /// Hashes of the words that name a person at work, sorted.
    head_words: Vec<u32>,
    /// Hashes of all words, sorted.
    words: Vec<u32>,
}

struct Title {
    occupation: u16,
    column: u8,
    /// The sum of the weights of its features.
    weight: u32,
    /// The hash of its words in any order. Stems alone do not tell "engineer" from "engineering".
    spelling: u32,
}

/// How a text overlaps with the known titles, in thousandths.
pub(super) struct Overlaps {
    /// For each occupation, the Dice coefficient with its best title. Features that no title has are ignored.
    pub by_occupation: Vec<u32>,
    /// The best coefficient when those features count as well.
    pub best: u32,
    /// Occupations that have the text as a preferred title, word for word.
    pub exact: Vec<usize>,
    /// Whether any title has just its words.
    pub is_known: bool,
}

impl TitleIndex {
    /// The index of a language, built on first use.
    pub fn of(language: usize) -> &'static TitleIndex {
        static INDEXES: [OnceLock<TitleIndex>; 9] = [const { OnceLock::new() }; 9];
        INDEXES[language].get_or_init(|| TitleIndex::build(language))
    }

    fn build(language: usize) -> TitleIndex {
        let (tag, file) = TITLES[language];
        let compounds = matches!(tag, "de" | "nl");
        let (mut titles, mut postings) = (Vec::new(), Vec::new());
        // For each word, the titles that it heads and the titles that contain it.
        let mut counts: BTreeMap<u32, (u32, u32)> = BTreeMap::new();
        for (occupation, line) in (0..).zip(asset::text(file).lines()) {
            for (column, cell) in (0..).zip(line.split('\t')) {
                for title in cell.split('|').filter(|title| !title.is_empty()) {
                    let number = titles.len() as u64;
                    for_each_feature(language, title, |feature| {
                        postings.push(u64::from(feature) << 32 | number)
                    });
                    titles.push(Title { occupation, column, weight: 0, spelling: spelling(title) });
                    let head = if language == ENGLISH || compounds {
                        words(title).last()
                    } else {
                        words(title).next()
                    };
                    for word in words(title) {
                        let count = counts.entry(hash(word.as_bytes())).or_default();
                        *count = (count.0 + u32::from(head == Some(word)), count.1 + 1);
                    }
                }
            }
        }
        postings.sort_unstable();
        postings.dedup();
        for list in postings.chunk_by(|a, b| a >> 32 == b >> 32) {
            let weight = rarity(titles.len(), list.len());
            list.iter().for_each(|posting| titles[*posting as u32 as usize].weight += weight);
        }
        let least = if language == ENGLISH { 3 } else { 1 };
        let words = counts.keys().copied().collect();
        counts.retain(|_, (heads, all)| *heads >= least && 3 * *heads > *all);
        TitleIndex { language, titles, postings, head_words: counts.into_keys().collect(), words }
    }

    /// Whether a normalised word names a person at work.
    pub fn is_head_word(&self, word: &str) -> bool {
        self.head_words.binary_search(&hash(word.as_bytes())).is_ok()
    }

    /// Whether any title has this normalised word.
    pub fn has_word(&self, word: &str) -> bool {
        self.words.binary_search(&hash(word.as_bytes())).is_ok()
    }

    /// Compares a normalised text with every title.
    pub fn overlaps(&self, text: &str) -> Overlaps {
        let mut features = Vec::new();
        for_each_feature(self.language, text, |feature| features.push(u64::from(feature)));
        features.sort_unstable();
        features.dedup();
        let (mut shared, mut touched) = (vec![0u32; self.titles.len()], Vec::new());
        let (mut known, mut unknown) = (0, 0);
        for feature in features {
            let rest = &self.postings[self.postings.partition_point(|posting| posting >> 32 < feature)..];
            let list = &rest[..rest.partition_point(|posting| posting >> 32 == feature)];
            let weight = rarity(self.titles.len(), list.len().max(1));
            *if list.is_empty() { &mut unknown } else { &mut known } += u64::from(weight);
            for title in list.iter().map(|posting| *posting as u32 as usize) {
                if shared[title] == 0 {
                    touched.push(title);
                }
                shared[title] += weight;
            }
        }
        let mut found =
            Overlaps { by_occupation: vec![0; PRIORS.len()], best: 0, exact: Vec::new(), is_known: false };
        let spelled = spelling(text);
        for number in touched {
            let Title { occupation, column, weight, spelling } = self.titles[number];
            let twice = 2 * u64::from(shared[number]) * u64::from(WORTH[usize::from(column)]);
            let total = (u64::from(weight) + known).max(1);
            let best = &mut found.by_occupation[usize::from(occupation)];
            *best = (*best).max((twice / total) as u32);
            found.best = found.best.max((twice / (total + unknown)) as u32);
            found.is_known |= spelling == spelled;
            if column == 0 && spelling == spelled {
                found.exact.push(usize::from(occupation));
            }
        }
        found
    }
}

/// Stems in English. Elsewhere character 4-grams, which cope with compounds and gendered forms.
fn for_each_feature(language: usize, text: &str, mut each: impl FnMut(u32)) {
    if language != ENGLISH {
        return language::for_each_gram(text, each);
    }
    stems::for_each_stem(text, |stem, _| each(hash(stem.as_bytes())));
    // In a job title "IT" is no stop word.
    if words(text).any(|word| word == "it") {
        each(hash(b"ict"));
    }
}

fn spelling(text: &str) -> u32 {
    words(text).filter(|word| *word != "of").fold(0, |sum: u32, word| sum.wrapping_add(hash(word.as_bytes())))
}

/// log2(all / some) in 256ths, interpolated linearly between powers of two.
fn rarity(all: usize, some: usize) -> u32 {
    let ratio = (256 * all / some).max(256) as u32;
    let doublings = ratio.ilog2() - 8;
    256 * doublings + (ratio >> doublings) - 256
}
