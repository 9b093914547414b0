//! Words in an introduction that may tell who wrote it. They are pointed out to the writer, and nothing is removed.

use serde::{Deserialize, Serialize};

use super::Introduction;
use crate::{keywords::lexicon, titles};

/// Words after which a capitalised one is likely the name of a person or an employer.
const NAME_CUES: [&str; 18] = [
    "am", "i'm", "i’m", "is", "me", "called", "at", "mr", "mrs", "ms", "dr", "bin", "ist", "heiße", "heisse",
    "bei", "frau", "herr",
];
const YEARS: [&str; 6] = ["year", "years", "yrs", "jahr", "jahre", "jahren"];
const AGE_CUES: [&str; 5] = ["age", "aged", "am", "i'm", "bin"];
/// German capitalises every noun, so there a capital letter alone says nothing.
const GERMAN: [&str; 12] =
    ["ich", "und", "mit", "für", "der", "die", "das", "auf", "im", "als", "bei", "von"];

/// What a part of a text may be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Identifier {
    /// An e-mail address, a phone number, a web address or a handle.
    Contact,
    /// The name of a person, an employer or a place.
    Name,
    /// An age, a year or a number of years.
    Years,
}

impl Introduction {
    /// The parts of the text that may identify its writer, in their order. It can miss some.
    pub fn identifiers(&self) -> Vec<(Identifier, String)> {
        let typed: Vec<&str> = self.text().split(' ').collect();
        let words: Vec<&str> = typed
            .iter()
            .map(|word| word.trim_matches(|c: char| !c.is_alphanumeric() && !"@+".contains(c)))
            .collect();
        let is_among = |at: Option<usize>, list: &[&str]| {
            at.and_then(|at| words.get(at)).is_some_and(|word| list.contains(&word.to_lowercase().as_str()))
        };
        let is_german = (0..words.len()).any(|at| is_among(Some(at), &GERMAN));
        let (mut found, mut at) = (Vec::new(), 0);
        while let Some(word) = words.get(at) {
            let run = |is_part: fn(&str) -> bool| {
                let count = words[at..].iter().take_while(|word| is_part(word)).count();
                let ends = typed[at..at + count].iter().position(|word| word.ends_with(['.', ',', '!', '?']));
                &words[at..at + ends.map_or(count, |last| last + 1)]
            };
            let (numbers, capitals, before) = (run(is_number), run(is_capitalised), at.checked_sub(1));
            let digits = numbers.concat().matches(char::is_numeric).count();
            let begins_sentence = before.is_none_or(|before| typed[before].ends_with(['.', '!', '?', ':']));
            let is_name = capitals.iter().any(|word| !is_known(word))
                && (capitals.len() > 1 + usize::from(is_german && begins_sentence && at > 0)
                    || is_among(before, &NAME_CUES)
                    || !(is_german || begins_sentence));
            let (kind, count) = if is_address(word) {
                (Some(Identifier::Contact), 1)
            } else if digits >= 7 && !numbers.iter().all(|word| has_year(word)) {
                (Some(Identifier::Contact), numbers.len())
            } else if is_among(Some(at + 1), &YEARS) {
                (Some(Identifier::Years), 2)
            } else if has_year(word) || (digits == 2 && is_among(before, &AGE_CUES)) {
                (Some(Identifier::Years), 1)
            } else if is_name {
                (Some(Identifier::Name), capitals.len())
            } else {
                (None, 1)
            };
            found.extend(kind.map(|kind| (kind, words[at..at + count].join(" "))));
            at += count;
        }
        found
    }
}

fn is_address(word: &str) -> bool {
    let host = word.split('/').next().unwrap_or_default();
    let has_domain = host.rsplit_once('.').is_some_and(|(name, end)| {
        name.len() > 2
            && (2..=7).contains(&end.len())
            && end != "js"
            && end.chars().all(|c| c.is_ascii_lowercase())
    });
    has_domain || word.contains('@') || word.contains("://")
}

fn is_number(word: &str) -> bool {
    word.contains(char::is_numeric) && word.chars().all(|c| c.is_numeric() || "+-/.()".contains(c))
}

fn has_year(word: &str) -> bool {
    let is_year =
        |part: &str| part.len() == 4 && part.parse().is_ok_and(|year: u16| (1940..2100).contains(&year));
    word.split(|c: char| !c.is_ascii_digit()).any(is_year)
}

fn is_capitalised(word: &str) -> bool {
    word.starts_with(char::is_uppercase)
        && word.contains(char::is_lowercase)
        && !word.starts_with("I'")
        && !word.starts_with("I’")
}

/// Whether it is a word of some skill or job title.
fn is_known(word: &str) -> bool {
    titles::is_known(word) || lexicon::terms(word).iter().all(|term| lexicon::is_listed(&term.stem))
}

#[cfg(test)]
mod tests {
    use super::{Identifier::*, *};

    #[test]
    fn names_contact_details_and_years_are_pointed_out() {
        let cases: [(&str, &[(Identifier, &str)]); 8] = [
            ("I like testing and fault finding. Looking for less time away from home.", &[]),
            ("Ich arbeite gern im Team und suche eine Stelle im Nachtdienst.", &[]),
            ("Backend developer, mostly Python and Node.js.", &[]),
            (
                "I'm Nadia Thornber, call 0421 555 0199.",
                &[(Name, "Nadia Thornber"), (Contact, "0421 555 0199")],
            ),
            (
                "Write to n.t@example.org or see example.org/me",
                &[(Contact, "n.t@example.org"), (Contact, "example.org/me")],
            ),
            ("Ich heiße Gudrun und bin 54.", &[(Name, "Gudrun"), (Years, "54")]),
            (
                "Eight years at Brightwharf, since 2019.",
                &[(Years, "Eight years"), (Name, "Brightwharf"), (Years, "2019")],
            ),
            ("Ich bin Köchin. Tel. +49 421 5550199", &[(Contact, "+49 421 5550199")]),
        ];
        for (text, expected) in cases {
            let found = Introduction::new(text, None).map(|one| one.identifiers()).unwrap_or_default();
            let found: Vec<_> = found.iter().map(|(kind, part)| (*kind, part.as_str())).collect();
            assert_eq!(found, expected, "{text}");
        }
    }
}
