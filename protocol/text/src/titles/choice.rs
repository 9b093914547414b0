//! The occupations to offer somebody who types her own job title.

use std::cmp::Reverse;

use knackmesh_occupations::LANGUAGES;

use super::{BROAD, ENGLISH, KNOWN, Title, TitleIndex, best, index, is_among, is_head_word, language::words};
use crate::{
    linking::occupation_id,
    skill::SkillId,
    stems::normalised,
    vocabulary::{Kind, Meaning, Vocabulary},
};

/// Points for having the very title, and for sharing the word for the person with an unknown one.
const LISTED: i32 = 150;
const SAME_HEAD: i32 = 300;
/// Points behind the best within which an occupation is offered.
const SPAN: i32 = 1200;
/// The overlap below which a title without a known word resembles others by chance.
const CHANCE_OVERLAP: u32 = 350;
/// Letters of an abbreviation, and the least of a part of a compound.
const ABBREVIATION_LETTERS: std::ops::RangeInclusive<usize> = 3..=5;
const PART_LETTERS: usize = 4;

/// At most `most` occupations that a title may mean, best first; none if nothing in it is known. `language` is a hint, such
/// as `de`. A browser uses no embeddings, which it would have to download.
pub fn closest(title: &str, language: Option<&str>, most: usize) -> Vec<SkillId> {
    ranked(title, language, most, !cfg!(target_os = "wasi"))
}

/// Whether a title names one occupation, so that its owner need not be asked.
pub fn is_certain(title: &str, language: Option<&str>) -> bool {
    let Title { text, language, overlaps } = typed(title, numbered(language));
    // ESCO also gives the title to narrower work, such as `Koch` to `Privatkoch`. In English the everyday titles settle it.
    let are_narrower = |first: usize| {
        let table = index::table(language);
        let mut others =
            table.lines().enumerate().filter(|(at, _)| *at != first && overlaps.alternative.contains(at));
        others.all(|(_, line)| preferred(line).any(|other| other.contains(&text)))
    };
    // A teacher may teach anybody, whereas nursing has a general occupation.
    let is_broad = is_among(BROAD, &text) && text != "nurse";
    !is_broad
        && overlaps.exact.first().is_some_and(|first| {
            overlaps.exact.iter().all(|other| other == first) && (language == ENGLISH || are_narrower(*first))
        })
}

fn ranked(written: &str, language: Option<&str>, most: usize, has_embeddings: bool) -> Vec<SkillId> {
    let hint = numbered(language);
    let title = typed(written, hint);
    let title = super::rank::discounted(&title).unwrap_or(title);
    let title = has_embeddings.then(|| without_product(&title)).flatten().unwrap_or(title);
    let searched = if has_embeddings { title.points() } else { title.points_by_words() };
    let mut points = searched.clone();
    let (index, overlaps) = (TitleIndex::of(title.language), &title.overlaps);
    let head =
        words(&title.text).last().filter(|last| !overlaps.is_known && is_head_word(title.language, last));
    let with_head = head.map(|head| index.overlaps(head).containing).unwrap_or_default();
    for (number, overlap) in overlaps.by_occupation.iter().enumerate() {
        points[number] += LISTED * i32::from(overlaps.is_known && *overlap >= KNOWN)
            + SAME_HEAD * i32::from(with_head.get(number).is_some_and(|titles| *titles > 1));
    }
    let mut found = if overlaps.is_known { Vec::new() } else { abbreviated(written, &title, hint) };
    found.sort_by_key(|number| Reverse(points[*number]));
    if overlaps.best >= CHANCE_OVERLAP || words(&title.text).any(|word| index.has_word(word)) {
        let similar = best(&points, points.len(), SPAN).into_iter().map(|(number, _)| number);
        let mut similar =
            Vec::from_iter(similar.filter(|at| overlaps.by_occupation[*at] > 0 && !found.contains(at)));
        if has_embeddings && title.language == ENGLISH && !title.is_exact() {
            put_searched_first(&mut similar, &title, &searched);
        }
        found.extend(similar);
    }
    found.into_iter().take(most).map(occupation_id).collect()
}

/// She is filed where a search for her title looks, unless the best offer is called by her noun. Some title of nearly every
/// occupation has a noun such as `consultant`, which must not make a payroll consultant an occupational analyst.
fn put_searched_first(offers: &mut [usize], title: &Title, points: &[i32]) {
    let Some(first) = offers.first().map(|number| occupation_id(*number)) else { return };
    let label = normalised(Vocabulary::standard().label(&first));
    let searched = (0..offers.len()).min_by_key(|at| Reverse(points[offers[*at]]));
    if let Some(at) = searched.filter(|_| words(&label).last() != words(&title.text).last()) {
        offers[..=at].rotate_right(1);
    }
}

/// The preferred title after a product's name in an unknown one: a Rust developer is no rustproofer.
fn without_product(title: &Title) -> Option<Title> {
    let (first, rest) =
        title.text.split_once(' ').filter(|_| title.language == ENGLISH && !title.overlaps.is_known)?;
    let vocabulary = Vocabulary::standard();
    let is_product =
        matches!(vocabulary.meaning(first), Some(Meaning::Skill(skill)) if skill.kind == Kind::Technology);
    // Any other product gives the title its field.
    (is_product && super::is_title_word(first))
        .then(|| Title::new(rest, Some(ENGLISH)))
        .filter(Title::is_exact)
}

/// The preferred titles in an occupation's line of a table.
fn preferred(line: &str) -> impl Iterator<Item = &str> {
    line.split('\t').take(1).flat_map(|cell| cell.split('|'))
}

fn numbered(language: Option<&str>) -> Option<usize> {
    LANGUAGES.iter().position(|tag| Some(*tag) == language)
}

fn typed(written: &str, hint: Option<usize>) -> Title {
    let title = Title::leading(written).unwrap_or_else(|| Title::new(written, None));
    let hinted = hint.filter(|hint| ![ENGLISH, title.language].contains(hint));
    let hinted = hinted.map(|hint| Title::new(written, Some(hint)));
    let is_better = |hinted: &Title| {
        hinted.overlaps.best >= title.overlaps.best && (hinted.overlaps.is_known || title.language != ENGLISH)
    };
    hinted.filter(is_better).unwrap_or(title)
}

/// The occupations with a preferred title that has the typed words, and further ones with the typed initials: `MFA`,
/// `Anlagenmechaniker SHK`.
fn abbreviated(written: &str, title: &Title, hint: Option<usize>) -> Vec<usize> {
    let is_short = |word: &&str| {
        ABBREVIATION_LETTERS.contains(&word.len()) && word.bytes().all(|letter| letter.is_ascii_uppercase())
    };
    let short = words(written).find(is_short).map(normalised);
    let Some(short) = short.filter(|short| !TitleIndex::of(title.language).has_word(short)) else {
        return Vec::new();
    };
    let spelled: Vec<&str> = words(&title.text).filter(|word| *word != short).collect();
    let in_language = |language: usize| {
        let fits = |known: &str| {
            let rest =
                words(known).filter(|word| !spelled.contains(word) && !is_among(super::own::JOINING, word));
            spelled.iter().all(|word| words(known).any(|other| other == *word))
                && are_initials(&short, &Vec::from_iter(rest), language)
        };
        let has_one = |line: &str| preferred(line).any(fits);
        let table = index::table(language);
        Vec::from_iter(table.lines().enumerate().filter(|(_, line)| has_one(line)).map(|(number, _)| number))
    };
    // Initials alone do not show their language.
    let languages =
        hint.into_iter().chain([title.language]).chain(numbered(Some("de")).filter(|_| spelled.is_empty()));
    languages.map(in_language).find(|found| !found.is_empty()).unwrap_or_default()
}

/// Whether the letters begin the words. The last part of a compound may have a letter of its own.
fn are_initials(letters: &str, words: &[&str], language: usize) -> bool {
    let [word, others @ ..] = words else { return letters.is_empty() };
    let Some(rest) = letters.strip_prefix(|letter| word.starts_with(letter)) else { return false };
    are_initials(rest, others, language)
        || compounds(word, language).any(|(_, last)| {
            rest.strip_prefix(|letter| last.starts_with(letter))
                .is_some_and(|rest| are_initials(rest, others, language))
        })
}

/// The ways to split a German or Dutch word before a word of some title, the longest such word first.
pub(super) fn compounds(word: &str, language: usize) -> impl Iterator<Item = (&str, &str)> {
    let end =
        if is_among("de nl", LANGUAGES[language]) { word.len().saturating_sub(PART_LETTERS) } else { 0 };
    let splits = (PART_LETTERS..=end).filter_map(|at| word.split_at_checked(at));
    splits.filter(move |(_, last)| TitleIndex::of(language).has_word(last))
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    /// The expected occupations are model-labelled.
    #[test]
    fn the_everyday_meaning_is_offered_with_and_without_embeddings() {
        let vocabulary = Vocabulary::standard();
        for (title, label, among) in [
            ("Java Developer", "software developer", 1),
            ("Rust Developer", "software developer", 1),
            ("Learning Support Assistant", "special educational needs assistant", 2),
            ("Maintenance Specialist", "handyman", 3),
            ("fitness coach", "fitness instructor", 4),
            ("Steuerfachangestellte", "tax advisor", 1),
            ("MFA", "doctors' surgery assistant", 1),
            ("ZFA", "dental chairside assistant", 1),
            ("Anlagenmechaniker SHK", "plumber", 2),
            ("teaching assistant", "primary school teaching assistant", 2),
            ("gas engineer", "gas service technician", 5),
            ("Erzieherin", "early years teacher", 1),
        ] {
            for (hint, has_embeddings) in [(None, true), (Some("en"), false), (Some("de"), true)] {
                let found = ranked(title, hint, among, has_embeddings);
                let labels = Vec::from_iter(found.iter().map(|id| vocabulary.label(id)));
                assert!(labels.contains(&label), "{title}, {hint:?}: {labels:?}");
            }
        }
        assert_eq!(closest("xqzzy", None, 5), []);
    }

    #[test]
    fn an_unclear_title_is_filed_where_a_search_for_it_looks() {
        let vocabulary = Vocabulary::standard();
        for (title, label) in [
            ("Payroll Consultant", "payroll clerk"),
            ("Architectural Assistant", "architectural drafter"),
            ("Financial Analysis Specialist", "financial analyst"),
        ] {
            let found =
                [closest(title, None, 1).remove(0), super::super::read(title, None).occupations.remove(0).0];
            assert_eq!(found.each_ref().map(|id| vocabulary.label(id)), [label; 2], "{title}");
        }
        let assistant = closest("Learning Support Assistant", None, 1).remove(0);
        assert_eq!(vocabulary.label(&assistant), "special educational needs assistant");
    }

    #[test]
    fn only_a_title_with_one_meaning_is_certain() {
        for title in ["electrician", "Senior Staff Accountant", "Köchin", "Pflegefachkraft"] {
            assert!(is_certain(title, None), "{title}");
        }
        for title in
            ["teaching assistant", "gas engineer", "Erzieherin", "Member Advocate", "MFA", "teacher", ""]
        {
            assert!(!is_certain(title, None), "{title}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { cases: 32, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_title_with_a_known_word_has_a_reading(rest in "((SHK|for|our|Fußpfleger|\\PC) ?){0,6}") {
            let found = closest(&format!("welder {rest}"), Some("de"), 3);
            prop_assert!((1..=3).contains(&found.len()));
        }
    }
}
