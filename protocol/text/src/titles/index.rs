//! An inverted index over the job titles of one language.

use std::sync::OnceLock;

use knackmesh_occupations::{LANGUAGES, PRIORS, TITLES};

use super::language::{self, ENGLISH, hash, words};
use crate::{asset, keywords::lexicon::log_ratio, stems};

/// What a full overlap is worth, by the column of the title: preferred or everyday, ESCO's alternative, O*NET's.
const WORTH: [u32; 3] = [1000, 930, 880];

pub(super) struct TitleIndex {
    language: usize,
    titles: Vec<Title>,
    /// The hash of a feature in the upper half and a title's number in the lower, sorted.
    postings: Vec<u64>,
    /// Hashes of the words that name a person at work, sorted.
    head_words: Vec<u64>,
    /// Hashes of all words, sorted.
    words: Vec<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Title {
    occupation: u16,
    column: u8,
    /// The sum of the weights of its features.
    weight: u32,
    /// The hash of its words in any order. Stems alone do not tell "engineer" from "engineering".
    spelling: u32,
}

impl Title {
    /// The reverse of `pack`.
    fn unpack(bits: u64) -> Title {
        let (occupation, column) = ((bits >> 52) as u16, (bits >> 50 & 3) as u8);
        Title { occupation, column, weight: (bits >> 32) as u32 % (1 << 18), spelling: bits as u32 }
    }

    #[cfg(test)]
    fn pack(self) -> u64 {
        let Title { occupation, column, weight, spelling } = self;
        u64::from(occupation) << 52 | u64::from(column) << 50 | u64::from(weight) << 32 | u64::from(spelling)
    }
}

/// How a text overlaps with the known titles, in thousandths.
#[derive(Clone)]
pub(super) struct Overlaps {
    /// For each occupation, the Dice coefficient with its best title. Features that no title has are ignored.
    pub by_occupation: Vec<u32>,
    /// The best coefficient when those features count as well.
    pub best: u32,
    /// Occupations that have the text as a preferred title, word for word.
    pub exact: Vec<usize>,
    /// Those that have it as one of ESCO's alternative titles.
    pub alternative: Vec<usize>,
    /// For each occupation, how many of its titles have all the features.
    pub containing: Vec<u16>,
    /// Whether any title has just its words.
    pub is_known: bool,
}

impl TitleIndex {
    /// The index of a language, built on first use.
    pub fn of(language: usize) -> &'static TitleIndex {
        static INDEXES: [OnceLock<TitleIndex>; 9] = [const { OnceLock::new() }; 9];
        INDEXES[language].get_or_init(|| {
            let precomputed = (language == ENGLISH).then(TitleIndex::precomputed).flatten();
            precomputed.unwrap_or_else(|| TitleIndex::build(language))
        })
    }

    fn precomputed() -> Option<TitleIndex> {
        Some(TitleIndex {
            language: ENGLISH,
            titles: asset::precomputed("titles")?.into_iter().map(Title::unpack).collect(),
            postings: asset::precomputed("title-postings")?,
            head_words: asset::precomputed("title-heads")?,
            words: asset::precomputed("title-words")?,
        })
    }

    fn build(language: usize) -> TitleIndex {
        let tag = LANGUAGES[language];
        let compounds = matches!(tag, "de" | "nl");
        let (mut titles, mut postings) = (Vec::new(), Vec::new());
        // Each use of a word: its hash, and in the lowest bit whether it heads the title.
        let mut uses: Vec<u64> = Vec::new();
        let (text, mut parts) = (table(language), Vec::new());
        for (occupation, line) in (0..).zip(text.lines()) {
            for (column, cell) in (0..).zip(line.split('\t')) {
                for title in cell.split('|').filter(|title| !title.is_empty()) {
                    let number = titles.len() as u64;
                    parts.clear();
                    parts.extend(words(title));
                    for_each_feature(language, title, &parts, |feature| {
                        postings.push(u64::from(feature) << 32 | number)
                    });
                    titles.push(Title { occupation, column, weight: 0, spelling: spelling(&parts) });
                    let head = if language == ENGLISH || compounds { parts.last() } else { parts.first() };
                    let used =
                        |word| u64::from(hash(str::as_bytes(word))) << 1 | u64::from(head == Some(&word));
                    uses.extend(parts.iter().copied().map(used));
                }
            }
        }
        postings.sort_unstable();
        postings.dedup();
        for list in postings.chunk_by(|a, b| a >> 32 == b >> 32) {
            let weight = log_ratio(titles.len(), list.len());
            list.iter().for_each(|posting| titles[*posting as u32 as usize].weight += weight);
        }
        let least = if language == ENGLISH { 3 } else { 1 };
        uses.sort_unstable();
        let (mut words, mut head_words) = (Vec::new(), Vec::new());
        for all in uses.chunk_by(|a, b| a >> 1 == b >> 1) {
            let (word, heads) = (all[0] >> 1, all.iter().filter(|used| *used & 1 == 1).count());
            words.push(word);
            head_words.extend((heads >= least && 3 * heads > all.len()).then_some(word));
        }
        TitleIndex { language, titles, postings, head_words, words }
    }

    /// Whether a normalised word names a person at work.
    pub fn is_head_word(&self, word: &str) -> bool {
        self.head_words.binary_search(&hash(word.as_bytes()).into()).is_ok()
    }

    /// Whether any title has this normalised word.
    pub fn has_word(&self, word: &str) -> bool {
        self.words.binary_search(&hash(word.as_bytes()).into()).is_ok()
    }

    /// Compares a normalised text with every title.
    pub fn overlaps(&self, text: &str) -> Overlaps {
        let (mut features, parts) = (Vec::new(), Vec::from_iter(words(text)));
        for_each_feature(self.language, text, &parts, |feature| features.push(u64::from(feature)));
        self.compare(features, spelling(&parts))
    }

    /// The same for the first part of a compound, which lacks the 4-gram that ends a word.
    pub fn overlaps_of_prefix(&self, prefix: &str) -> Overlaps {
        let mut features = Vec::new();
        language::for_each_gram(prefix, |feature| features.push(u64::from(feature)));
        features.pop();
        self.compare(features, spelling(&[prefix]))
    }

    fn compare(&self, mut features: Vec<u64>, spelled: u32) -> Overlaps {
        features.sort_unstable();
        features.dedup();
        let (mut shared, mut touched) = (vec![0u32; self.titles.len()], Vec::new());
        let (mut known, mut unknown) = (0, 0);
        for feature in features {
            let rest = &self.postings[self.postings.partition_point(|posting| posting >> 32 < feature)..];
            let list = &rest[..rest.partition_point(|posting| posting >> 32 == feature)];
            let weight = log_ratio(self.titles.len(), list.len().max(1));
            *if list.is_empty() { &mut unknown } else { &mut known } += u64::from(weight);
            for title in list.iter().map(|posting| *posting as u32 as usize) {
                if shared[title] == 0 {
                    touched.push(title);
                }
                shared[title] += weight;
            }
        }
        let mut found = Overlaps {
            by_occupation: vec![0; PRIORS.len()],
            best: 0,
            exact: Vec::new(),
            alternative: Vec::new(),
            containing: vec![0; PRIORS.len()],
            is_known: false,
        };
        for number in touched {
            let Title { occupation, column, weight, spelling } = self.titles[number];
            let twice = 2 * u64::from(shared[number]) * u64::from(WORTH[usize::from(column)]);
            let total = (u64::from(weight) + known).max(1);
            let best = &mut found.by_occupation[usize::from(occupation)];
            *best = (*best).max((twice / total) as u32);
            found.best = found.best.max((twice / (total + unknown)) as u32);
            found.is_known |= spelling == spelled;
            found.containing[usize::from(occupation)] +=
                u16::from(u64::from(shared[number]) == known + unknown);
            match column {
                0 if spelling == spelled => found.exact.push(usize::from(occupation)),
                1 if spelling == spelled => found.alternative.push(usize::from(occupation)),
                _ => {}
            }
        }
        found
    }
}

/// The titles of a language, with a line for each occupation.
pub(super) fn table(language: usize) -> String {
    asset::text(asset!(&format!("occupations/titles/{}.tsv.gz", LANGUAGES[language]), TITLES[language].1))
}

/// Stems in English. Elsewhere character 4-grams, which cope with compounds and gendered forms.
fn for_each_feature(language: usize, text: &str, words: &[&str], mut each: impl FnMut(u32)) {
    if language != ENGLISH {
        return language::for_each_gram(text, each);
    }
    stems::for_each_stem(text, |stem, _| each(hash(stem.as_bytes())));
    // In a job title "IT" is no stop word.
    if words.contains(&"it") {
        each(hash(b"ict"));
    }
}

fn spelling(words: &[&str]) -> u32 {
    words
        .iter()
        .filter(|word| **word != "of")
        .fold(0, |sum: u32, word| sum.wrapping_add(hash(word.as_bytes())))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::asset::assert_precomputed;

    #[test]
    fn the_precomputed_index_is_that_of_the_english_titles() {
        let index = TitleIndex::build(ENGLISH);
        assert!(index.titles.iter().all(|title| Title::unpack(title.pack()) == *title));
        assert_precomputed("titles", &index.titles.iter().map(|title| title.pack()).collect::<Vec<_>>());
        assert_precomputed("title-postings", &index.postings);
        assert_precomputed("title-heads", &index.head_words);
        assert_precomputed("title-words", &index.words);
    }
}
