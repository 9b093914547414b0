//! Proficiency as HR systems write it: words, ticks, fractions, and numbers on a scale.

use std::{fmt, str::FromStr};

use knackmesh_protocol::skill::Level;

/// The words for levels 1 to 5, in English and German. Model-labelled.
const WORDS: [&str; 5] = [
    "beginner|novice|awareness|aware|trainee|learner|in training|entry|anfänger|anfängerin|einsteiger|a1",
    "basic|elementary|foundation|limited|low|developing|grundkenntnisse|grundlagen|basis|gering|a2",
    "intermediate|competent|working|working knowledge|medium|moderate|trained|qualified|good|independent|practitioner|skilled|\
     conversational|gut|gute kenntnisse|erweiterte kenntnisse|mittel|kenner|b1|b2",
    "advanced|proficient|high|fluent|very good|experienced|fortgeschritten|fortgeschrittene kenntnisse|sehr gut|\
     sehr gute kenntnisse|fließend|verhandlungssicher|hoch|könner|c1",
    "expert|master|trainer|excellent|native|mother tongue|experte|expertin|expertenkenntnisse|muttersprache|ausbilder|c2",
];
const TICKS: &str = "x|y|yes|true|held|valid|✓|✔|j|ja|wahr";
const DENIALS: &str = "n|no|none|false|not trained|untrained|expired|nein|falsch|keine|keine kenntnisse|nicht vorhanden|abgelaufen";
const BLANKS: &str = "|-|–|—|n/a|na|not applicable|not rated|not assessed|k.a.";

/// What a cell says of a skill.
#[derive(Clone, Debug, PartialEq)]
pub enum Rating {
    Blank,
    /// The person lacks it.
    Absent,
    /// The person has it, at no stated level.
    Tick,
    Level(Level),
    /// A number on a scale that the cell does not state.
    Number(f64),
    Unknown(String),
}

/// The level that a word such as `Advanced` means.
pub fn word(text: &str) -> Option<Level> {
    let text = text.trim().to_lowercase();
    let at = (1_u8..).zip(WORDS).find(|(_, words)| is_among(words, &text))?;
    Level::try_from(at.0).ok()
}

/// The same for the five names of the levels alone: an issuer signs no looser word.
pub(super) fn named(text: &str) -> Option<Level> {
    word(text)
        .filter(|_| is_among("beginner|basic|intermediate|advanced|expert", &text.trim().to_lowercase()))
}

pub fn is_among(words: &str, text: &str) -> bool {
    words.split('|').any(|word| word == text)
}

impl Rating {
    pub fn read(cell: &str) -> Rating {
        let text = cell.trim().to_lowercase();
        let known = [(BLANKS, Rating::Blank), (DENIALS, Rating::Absent), (TICKS, Rating::Tick)];
        if let Some((_, rating)) = known.into_iter().find(|(words, _)| is_among(words, &text)) {
            return rating;
        }
        word(&text)
            .map(Rating::Level)
            .or_else(|| numbered(&text))
            .unwrap_or_else(|| Rating::Unknown(cell.trim().to_owned()))
    }
}

/// `3`, `3/5`, `80 %`, `Level 3`, `3 - Advanced` or `Advanced (3)`. Beside a number, a known word decides.
fn numbered(text: &str) -> Option<Rating> {
    let is_numeric = |c: char| c.is_ascii_digit() || c == '.' || c == ',';
    let start = text.find(|c: char| c.is_ascii_digit())?;
    let (before, rest) = text.split_at(start);
    let (digits, after) = rest.split_at(rest.find(|c| !is_numeric(c)).unwrap_or(rest.len()));
    let number: f64 = digits.replace(',', ".").parse().ok()?;
    let bare = |text: &'_ str| text.trim_matches(|c: char| !c.is_alphanumeric()).to_owned();
    if let Some(level) = word(&bare(before)).or_else(|| word(&bare(after))) {
        return Some(Rating::Level(level));
    }
    let after = after.trim();
    let top =
        ["/", "of", "out of", "von"].iter().find_map(|mark| after.strip_prefix(mark)?.trim().parse().ok());
    let is_labelled =
        after.starts_with(['-', '–', '=', ':', '(']) && !after.contains(|c: char| c.is_ascii_digit());
    match top.or((after == "%").then_some(100)) {
        _ if !is_among("|level|l|stufe", before.trim()) => None,
        Some(best) if best > 0 => Scale { worst: 0, best }.rate(number),
        None if after.is_empty() || is_labelled => Some(Rating::Number(number)),
        _ => None,
    }
}

/// The numbers for the worst and the best proficiency. `6-1` is a scale of German school marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scale {
    worst: u16,
    best: u16,
}

impl Scale {
    /// The smallest usual scale with room for `highest`.
    #[doc(hidden)]
    pub fn holding(highest: f64) -> Option<Scale> {
        [1, 3, 4, 5, 10, 100]
            .into_iter()
            .find(|best| highest <= f64::from(*best))
            .map(|best| Scale { worst: 0, best })
    }

    /// The scale in a heading such as `Rating (1-4)`.
    #[doc(hidden)]
    pub fn in_heading(heading: &str) -> Option<Scale> {
        heading.split(['(', ')', '[', ']']).chain(heading.split(' ')).find_map(|part| part.parse().ok())
    }

    /// `None` for a number outside the scale. Zero always means that the skill is absent.
    #[doc(hidden)]
    pub fn rate(self, number: f64) -> Option<Rating> {
        let (worst, best) = (f64::from(self.worst), f64::from(self.best));
        if number == 0.0 {
            return Some(Rating::Absent);
        }
        if !(worst.min(best)..=worst.max(best)).contains(&number) {
            return None;
        }
        if self == (Scale { worst: 0, best: 1 }) && number == 1.0 {
            return Some(Rating::Tick);
        }
        let first = if self.worst == 0 { 0.0 } else { 1.0 };
        let fifths = 5.0 * ((number - worst).abs() + first) / ((best - worst).abs() + first);
        let level = (1..=5_u8).find(|level| fifths < f64::from(*level) + 0.5).unwrap_or(5);
        Level::try_from(level).ok().map(Rating::Level)
    }
}

impl FromStr for Scale {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Scale, Self::Err> {
        let ends =
            text.split_once(['-', '–']).or_else(|| text.split_once("to")).or_else(|| text.split_once("bis"));
        let read = |(worst, best): (&str, &str)| {
            Some(Scale { worst: worst.trim().parse().ok()?, best: best.trim().parse().ok()? })
        };
        let scale = ends.and_then(read).filter(|scale| scale.worst != scale.best && scale.best > 0);
        scale.ok_or("write the worst and the best number, such as 1-4, 0-10 or 6-1")
    }
}

impl fmt::Display for Scale {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.worst, self.best)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn level(number: u8) -> Rating {
        Rating::Level(number.try_into().unwrap())
    }

    #[test]
    fn cells_are_read_as_people_write_them() {
        for (cell, rating) in [
            (" Expert ", level(5)),
            ("Grundkenntnisse", level(2)),
            ("3 - Advanced", level(4)),
            ("Basic (1)", level(2)),
            ("C1", level(4)),
            ("8/10", level(4)),
            ("60 %", level(3)),
            ("Level 2", Rating::Number(2.0)),
            ("2 = works alone", Rating::Number(2.0)),
            ("2,5", Rating::Number(2.5)),
            ("X", Rating::Tick),
            ("nein", Rating::Absent),
            ("n/a", Rating::Blank),
        ] {
            assert_eq!(Rating::read(cell), rating, "{cell}");
        }
        for cell in ["2026-03-01", "01.03.2026", "5 years", "-1", "7/5", "Guru"] {
            assert_eq!(Rating::read(cell), Rating::Unknown(cell.to_owned()));
        }
    }

    #[test]
    fn every_scale_spans_the_five_levels() {
        let rated = |scale: &str, numbers: [f64; 3]| {
            numbers.map(|n| scale.parse::<Scale>().unwrap().rate(n).unwrap())
        };
        assert_eq!(rated("1-3", [1.0, 2.0, 3.0]), [2, 3, 5].map(level));
        assert_eq!(rated("0-4", [1.0, 2.0, 3.0]), [1, 3, 4].map(level));
        assert_eq!(rated("1-5", [1.0, 3.0, 5.0]), [1, 3, 5].map(level));
        assert_eq!(rated("1-10", [1.0, 6.0, 10.0]), [1, 3, 5].map(level));
        assert_eq!(rated("6-1", [6.0, 3.0, 1.0]), [1, 3, 5].map(level));
        assert_eq!(Scale::in_heading("Rating (1 to 4)").unwrap().rate(5.0), None);
    }
}
