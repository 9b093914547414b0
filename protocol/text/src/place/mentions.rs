//! The town of a CV or a job advert.

use super::{Lookup, Town, by_own_name, find, spelling::key};
use crate::{
    extraction::{names_product, opens_skills},
    titles,
    vocabulary::Vocabulary,
};

/// Lines at the top in which an address is looked for, and those in which a town may stand alone.
const ADDRESS_LINES: usize = 15;
const HEADING_LINES: usize = 4;
/// Pieces of a line that are looked at.
const PIECES: usize = 24;
/// A smaller town counts only with a postcode, a region or a label, since its name may be a person's.
#[doc(hidden)]
pub const INHABITANTS_ALONE: u32 = 15_000;
/// From this size a town is meant even if a job or a product has its name: Phoenix.
const INHABITANTS_FAMOUS: u32 = 250_000;

/// What stands before the colon of a line that names the place.
const LABELS: &str = "location|job location|work location|place of work|based in|address|town|city|\
    ort|standort|arbeitsort|einsatzort|dienstort|wohnort|adresse|anschrift";
/// Towns that are more often ordinary words.
const WORDS: &str = "airport|bar|central|college|commerce|delta|enterprise|independence|liberty|male|man|marina|\
    mentor|metro|mission|mobile|normal|opportunity|orange|paramount|sale|spring|surprise|tel|union|university";
const MONTHS: &str = "january|february|march|april|may|june|july|august|september|october|november|december";

/// The town of a "Location:" line, or else that of the address or the title at the top. An ambiguous name gives none.
pub fn in_text(text: &str) -> Option<Town> {
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty());
    let labelled = lines().filter_map(|line| {
        let (label, value) = line.split_once(':')?;
        let label = key(label);
        LABELS.split('|').any(|known| known == label).then_some(value)
    });
    let is_likely = |piece: &str, town: Town| {
        has_region(piece) || !is_word(town) && town.inhabitants() >= INHABITANTS_ALONE
    };
    let is_address = |piece: &str, _: Town| piece.split(|c: char| !c.is_ascii_digit()).any(is_postcode);
    let top = Vec::from_iter(lines().take(ADDRESS_LINES));
    let unlabelled = |count: usize, accepts: &dyn Fn(&str, Town) -> bool| {
        top.iter().take(count).enumerate().find_map(|(at, line)| {
            let is_place = |piece: &str, town: Town| {
                has_region(piece) || !is_other_name(town) && !lists_skills(line, &top[..at], town)
            };
            in_line(line, |piece, town| accepts(piece, town) && is_place(piece, town))
        })
    };
    let mut labelled = labelled.take(ADDRESS_LINES);
    labelled
        .find_map(|value| find(value).found().or_else(|| in_line(value, |_, _| true)))
        .or_else(|| unlabelled(ADDRESS_LINES, &is_address))
        .or_else(|| unlabelled(HEADING_LINES, &is_likely))
        // The first line may be a person's name, with the surname first.
        .or_else(|| {
            let after =
                |at: usize| after_employer(top[at]).filter(|town| !lists_skills(top[at], &top[..at], *town));
            (1..top.len().min(HEADING_LINES)).find_map(after)
        })
}

/// Whether a state or a country follows the name. In `Cook, 2018` only a year does.
fn has_region(piece: &str) -> bool {
    piece.split_once(',').is_some_and(|(_, rest)| {
        rest.split([' ', ','])
            .any(|word| word.contains(char::is_alphabetic) && !word.contains(char::is_numeric))
    })
}

/// Whether a job, a product or a month has its name.
fn is_other_name(town: Town) -> bool {
    let name = town.name(false);
    town.inhabitants() < INHABITANTS_FAMOUS
        && (MONTHS.split('|').any(|month| month.eq_ignore_ascii_case(name))
            || titles::is_known(name)
            || names_product(name, &Vocabulary::standard()))
}

/// Whether a line is among the skills, where a name that no vocabulary has is a product too: `Windows XP, Vista`.
fn lists_skills(line: &str, above: &[&str], town: Town) -> bool {
    let label = line.split_once(':').map(|(label, _)| label);
    let vocabulary = Vocabulary::standard();
    let is_product = |item: &str| {
        let first = item.split(' ').next().unwrap_or_default();
        (names_product(item, &vocabulary) || names_product(first, &vocabulary)) && !titles::is_title(item)
    };
    // Links to GitHub share the line of an address, with other marks between.
    let lists = line.split(['|', '·', '•', '\t']).filter(|part| part.contains(town.name(false)));
    above.last().copied().into_iter().chain(label).any(opens_skills)
        || town.inhabitants() < INHABITANTS_FAMOUS
            && lists
                .flat_map(|list| list.split([',', ';', ':', '/', '(', ')']))
                .map(str::trim)
                .take(PIECES)
                .any(is_product)
}

/// Whether its name is more often an ordinary word.
#[doc(hidden)]
pub fn is_word(town: Town) -> bool {
    let name = key(town.name(false));
    WORDS.split('|').any(|word| word == name)
}

/// The small town of `Gasthof Post, Leoben`. After a job title, such a name is more often a product or an employer.
fn after_employer(line: &str) -> Option<Town> {
    let (employer, name) =
        [", ", " - ", " – ", " | ", " · "].iter().find_map(|mark| line.split_once(mark))?;
    let is_alone = name.starts_with(char::is_uppercase) && !name.contains(',');
    let town = by_own_name(name).and_then(Lookup::found).filter(|town| is_alone && !is_word(*town))?;
    let is_employer = employer.contains(' ') && !employer.contains(':') && !titles::is_title(employer);
    (is_employer && !titles::is_title_word(name) && !is_other_name(town)).then_some(town)
}

/// Four digits or more, unless they may be a year at a school or an employer.
fn is_postcode(digits: &str) -> bool {
    digits.len() > 4 || digits.len() == 4 && !("1950".."2050").contains(&digits)
}

/// The first piece of a line that is a town, with as many of the following pieces as name its state and country.
fn in_line(line: &str, accepts: impl Fn(&str, Town) -> bool) -> Option<Town> {
    let line =
        [" - ", " in ", " near ", " bei "].iter().fold(line.to_owned(), |line, mark| line.replace(mark, "|"));
    // Parentheses are first read as part of a name: Frankfurt (Oder).
    [line.clone(), line.replace(['(', ')'], "|")].iter().find_map(|line| {
        line.split(['|', '·', '•', ';', ':', '–', '—', '\t']).take(PIECES).find_map(|part| {
            let pieces: Vec<&str> = part.split(',').map(str::trim).take(PIECES).collect();
            // The `PA` after an unknown town is a state.
            let is_name = |piece: &str| {
                piece.contains(char::is_uppercase)
                    && piece.split(' ').any(|word| word.len() > 2 && !word.contains(char::is_numeric))
            };
            (0..pieces.len()).filter(|from| is_name(pieces[*from])).find_map(|from| {
                let texts =
                    (from + 1..=pieces.len().min(from + 3)).rev().map(|to| pieces[from..to].join(", "));
                let mut towns =
                    texts.filter_map(|text| Some((by_own_name(&text).and_then(Lookup::found)?, text)));
                towns.next().filter(|(town, text)| accepts(text, *town)).map(|(town, _)| town)
            })
        })
    })
}
