//! Guesses at the abbreviations of one payroll. They group its questions and order suggestions, and decide no occupation.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_files::is_in;
use knackmesh_protocol::{titles, vocabulary::Vocabulary};

use super::{CODE_LETTERS, GRADES, families::spaced, is_word};

/// What a consonant that is left out inside a word costs, and a letter that is cut from its end.
const GAP: i32 = 4;
const CUT: i32 = 1;
/// What a word gains from standing in the same payroll.
const OWN: i32 = 6;
/// What each doubling of a word's uses in the taxonomy's titles gains.
const USE: i32 = 2;
/// The letters of an abbreviation.
const SHORTEST: usize = 3;
const LONGEST: usize = 16;
const VOWELS: &[u8] = b"aeiou";

/// The words that an abbreviation may stand for, each with how likely it is.
pub struct Speller(BTreeMap<String, i32>);

impl Speller {
    /// `texts` are the payroll's titles and departments.
    pub fn new<'t>(texts: impl Iterator<Item = &'t str>, vocabulary: &Vocabulary) -> Speller {
        let mut uses = BTreeMap::<&str, u32>::new();
        for job in vocabulary.occupations() {
            let names = std::iter::once(job.label.as_str()).chain(job.alternatives.iter());
            names.flat_map(words).for_each(|word| *uses.entry(word).or_default() += 1);
        }
        let uses =
            uses.into_iter().filter(|(word, _)| word.bytes().all(|letter| letter.is_ascii_lowercase()));
        let mut all: BTreeMap<String, i32> =
            uses.map(|(word, uses)| (word.to_owned(), USE * uses.ilog2() as i32)).collect();
        let own: BTreeSet<String> = texts.flat_map(words).map(str::to_lowercase).collect();
        for word in own {
            if all.contains_key(&word)
                || is_word(&word)
                || word.len() > CODE_LETTERS && titles::is_title_word(&word)
            {
                *all.entry(word).or_default() += OWN;
            }
        }
        Speller(all)
    }

    /// The title with its unknown words written out: `Pwr Structs Mechanic` is a `power structures Mechanic`.
    pub fn in_full(&self, title: &str) -> String {
        let (title, mut full) = (spaced(title), String::new());
        let has_case = title.contains(char::is_lowercase);
        for piece in title.split_inclusive(|c: char| !c.is_alphabetic()) {
            let word = piece.trim_end_matches(|c: char| !c.is_alphabetic());
            let is_initials = !word.contains(char::is_lowercase) && (has_case || word.len() == SHORTEST);
            let long = if is_initials { None } else { self.word(&word.to_lowercase()) };
            full += long.as_deref().unwrap_or(word);
            full += &piece[word.len()..];
        }
        full
    }

    fn word(&self, short: &str) -> Option<String> {
        let is_known = !short.is_ascii()
            || !(SHORTEST..=LONGEST).contains(&short.len())
            || is_in(short, GRADES)
            || self.0.contains_key(short)
            || super::in_full(short) != short
            || short.len() > CODE_LETTERS && titles::is_title_word(short);
        if is_known {
            return None;
        }
        let is_skeleton = 4 * short.bytes().filter(|letter| VOWELS.contains(letter)).count() <= short.len();
        let fits = |long: &str| match short.len() {
            // `Act` and `Con` begin too many words.
            SHORTEST => is_skeleton && long.len() > SHORTEST + 1,
            _ => is_skeleton || long.starts_with(short) || !is_word(short),
        };
        // `Trkdrvr` is two words.
        let joined = || {
            let cuts = (SHORTEST..=short.len() - SHORTEST).filter(|_| is_skeleton);
            let halves = cuts.filter_map(|at| {
                let (a, b) =
                    (self.best(&short[..at], |_| true)?, self.best(&short[at..], titles::ends_in_person)?);
                Some((a.0 + b.0, format!("{} {}", a.1, b.1)))
            });
            halves.max().map(|(_, both)| both)
        };
        self.best(short, fits).map(|(_, long)| long.to_owned()).or_else(joined)
    }

    fn best(&self, short: &str, fits: impl Fn(&str) -> bool) -> Option<(i32, &str)> {
        let first = &short[..1];
        let alike = self.0.range(first.to_owned()..).take_while(|(long, _)| long.starts_with(first));
        let scored = alike.filter_map(|(long, gain)| Some((gain - cost(short, long)?, long.as_str())));
        scored.filter(|(_, long)| fits(long)).max()
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphabetic()).filter(|word| word.len() >= SHORTEST)
}

/// How unusual it is to shorten `long` so. People drop vowels and endings, and few consonants.
fn cost(short: &str, long: &str) -> Option<i32> {
    let (mut rest, mut gaps) = (long.as_bytes(), 0);
    for letter in short.bytes() {
        let at = rest.iter().position(|own| *own == letter)?;
        let is_sounded = |dropped: &&u8| !VOWELS.contains(dropped) && **dropped != letter;
        gaps += rest[..at].iter().filter(is_sounded).count();
        rest = &rest[at + 1..];
    }
    // Who drops letters inside a word keeps most of its end.
    let cut = if long.starts_with(short) { CUT } else { 2 * CUT };
    (gaps <= short.len() / 2).then(|| GAP * gaps as i32 + cut * rest.len() as i32)
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn abbreviations_are_written_out_and_words_and_initials_are_not() {
        let speller = Speller::new(std::iter::empty(), &Vocabulary::standard());
        for (title, expected) in [
            ("Pwr Structs Mechanic", "power structures Mechanic"),
            ("Pntr,Sr-BU", "painter,Sr-BU"),
            ("Mtlwldr", "metal welder"),
            ("EMT MECHNCL", "EMT mechanical"),
            ("Latent Print Examiner", "Latent Print Examiner"),
            ("Bäcker II", "Bäcker II"),
        ] {
            assert_eq!(speller.in_full(title), expected);
        }
    }

    #[test]
    fn a_word_of_the_same_payroll_is_preferred() {
        let (vocabulary, own) = (Vocabulary::standard(), ["Watershed Inspector"]);
        assert_eq!(Speller::new(own.into_iter(), &vocabulary).in_full("Wtrshd"), "watershed");
        assert_ne!(Speller::new(std::iter::empty(), &vocabulary).in_full("Wtrshd"), "watershed");
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::with_cases(16) })]

        #[test]
        fn no_title_gets_shorter(title in "[A-Za-zéİ2 ,-]{0,40}") {
            let speller = Speller::new([title.as_str()].into_iter(), &Vocabulary::standard());
            prop_assert!(speller.in_full(&title).len() >= title.len());
        }
    }
}
