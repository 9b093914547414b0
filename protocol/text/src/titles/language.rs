//! Language identification: of a document by its common words, of a job title by its character 4-grams.

use knackmesh_occupations::{LANGUAGE_COSTS, LANGUAGES};

use crate::stems::normalised;

/// Languages are numbered as in [`LANGUAGES`].
pub(super) const ENGLISH: usize = 0;

/// Function words, and words of most CVs and adverts, normalised.
const COMMON_WORDS: [&str; 9] = [
    "the and of to for with in on at you we our experience education skills work present today years",
    "und der die das von mit fur bei im in wir sie berufserfahrung ausbildung kenntnisse heute seit aufgaben lebenslauf",
    "y de del la el los las en con para experiencia formacion habilidades hoy actualidad anos requisitos",
    "et de des du la le les en avec pour vous nous experience formation competences aujourd depuis",
    "di del della dei delle il la con per in presso esperienza esperienze formazione competenze oggi",
    "en van de het een met voor bij in je wij werkervaring opleiding vaardigheden heden",
    "oraz na dla sie w z do pracy doswiadczenie zawodowe wyksztalcenie umiejetnosci obecnie wymagania",
    "de do da dos das em na para experiencia profissional formacao competencias hoje atual anos requisitos",
    "si de la cu pentru din in experienta profesionala educatie studii competente prezent cerinte",
];

/// Words of a document that decide its language.
const SAMPLE_WORDS: usize = 2000;

/// The language of a document: `en`, `de`, `es`, `fr`, `it`, `nl`, `pl`, `pt` or `ro`. English where nothing tells.
pub fn language(text: &str) -> &'static str {
    LANGUAGES[of_document([text])]
}

pub(super) fn of_document<'a>(lines: impl IntoIterator<Item = &'a str>) -> usize {
    let mut sample: Vec<String> =
        lines.into_iter().flat_map(words).take(SAMPLE_WORDS).map(normalised).collect();
    sample.sort_unstable();
    let count = |word: &str| {
        sample.partition_point(|w| w.as_str() <= word) - sample.partition_point(|w| w.as_str() < word)
    };
    // English starts ahead, so that a name such as "de la Cruz" decides nothing.
    let hits = |language: usize| {
        let weight = |word: &str| count(word) * if word.len() > 4 { 3 } else { 1 };
        COMMON_WORDS[language].split(' ').map(weight).sum::<usize>() + 2 * usize::from(language == ENGLISH)
    };
    (0..LANGUAGES.len()).rev().max_by_key(|language| hits(*language)).unwrap_or(ENGLISH)
}

/// The languages that a normalised title may be in, the likeliest first (naive Bayes).
pub(super) fn of_title(title: &str) -> Vec<usize> {
    /// How much dearer than the likeliest a language may be for each 4-gram, in eighths of a nat.
    const MARGIN: u32 = 8;
    let table = asset!("occupations/languages.u8", LANGUAGE_COSTS);
    let buckets = table.len() / LANGUAGES.len();
    let mut costs: Vec<(u32, usize)> = (0..LANGUAGES.len()).map(|language| (0, language)).collect();
    let mut grams = 0;
    for_each_gram(title, |gram| {
        grams += 1;
        for (cost, language) in &mut costs {
            *cost += u32::from(table[*language * buckets + gram as usize % buckets]);
        }
    });
    costs.sort_unstable();
    let most = costs[0].0 + MARGIN * grams;
    costs.into_iter().take(3).filter(|(cost, _)| *cost <= most).map(|(_, language)| language).collect()
}

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// The hash of every run of four bytes in each word, padded with a space at both ends.
pub(super) fn for_each_gram(text: &str, mut each: impl FnMut(u32)) {
    for word in words(text) {
        let padded = [b" ", word.as_bytes(), b" "].concat();
        padded.windows(padded.len().min(4)).for_each(|gram| each(hash(gram)));
    }
}

/// FNV-1a with 32 bits, as in the generator of the tables.
pub(super) fn hash(bytes: &[u8]) -> u32 {
    bytes.iter().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193))
}
