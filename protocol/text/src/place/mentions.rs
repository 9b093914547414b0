//! The town of a CV or a job advert.

use super::{Lookup, Town, by_own_name, find, spelling::key};
use crate::titles;

/// Lines at the top in which an address is looked for, and those in which a town may stand alone.
const ADDRESS_LINES: usize = 15;
const HEADING_LINES: usize = 4;
/// Pieces of a line that are looked at.
const PIECES: usize = 24;
/// A smaller town counts only with a postcode, a region or a label, since its name may be a person's.
#[doc(hidden)]
pub const INHABITANTS_ALONE: u32 = 15_000;

/// What stands before the colon of a line that names the place.
const LABELS: &str = "location|job location|work location|place of work|based in|address|town|city|\
    ort|standort|arbeitsort|einsatzort|dienstort|wohnort|adresse|anschrift";
/// Towns that are more often ordinary words.
const WORDS: &str = "airport|bar|central|college|commerce|delta|enterprise|independence|liberty|male|man|marina|\
    mentor|metro|mission|mobile|normal|opportunity|orange|paramount|sale|spring|surprise|tel|union|university";

/// The town of a "Location:" line, or else that of the address or the title at the top. An ambiguous name gives none.
pub fn in_text(text: &str) -> Option<Town> {
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty());
    let labelled = lines().filter_map(|line| {
        let (label, value) = line.split_once(':')?;
        let label = key(label);
        LABELS.split('|').any(|known| known == label).then_some(value)
    });
    let is_likely = |piece: &str, town: Town| {
        piece.contains(',') || !is_word(town) && town.inhabitants() >= INHABITANTS_ALONE
    };
    let is_address = |piece: &str, _: Town| piece.split(|c: char| !c.is_ascii_digit()).any(is_postcode);
    let mut labelled = labelled.take(ADDRESS_LINES);
    labelled
        .find_map(|value| find(value).found().or_else(|| in_line(value, |_, _| true)))
        .or_else(|| lines().take(ADDRESS_LINES).find_map(|line| in_line(line, is_address)))
        .or_else(|| lines().take(HEADING_LINES).find_map(|line| in_line(line, is_likely)))
        // The first line may be a person's name, with the surname first.
        .or_else(|| lines().take(HEADING_LINES).skip(1).find_map(after_employer))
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
    (is_employer && !titles::is_title_word(name)).then_some(town)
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
