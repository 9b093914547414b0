//! How well a curriculum says that a skill is mastered: in numbers, parts of a whole, or words of several languages.

use serde_json::Value;

use crate::{skill::Level, text::shown};

/// What a curriculum says of a level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stated {
    /// Nothing.
    Nothing,
    /// One of the five.
    Level(Level),
    /// Something that is not understood, fit to be shown.
    Unclear(String),
}

/// Words for the five levels, in lower case.
const WORDS: [(u8, &[&str]); 5] = [
    (
        1,
        &[
            "novice",
            "beginner",
            "basic",
            "basics",
            "anfänger",
            "anfängerin",
            "grundkenntnisse",
            "grundlagen",
            "débutant",
            "débutante",
            "notions",
            "principiante",
            "básico",
            "base",
            "basis",
            "iniciante",
            "podstawowy",
            "初級",
        ],
    ),
    (
        2,
        &[
            "advanced beginner",
            "elementary",
            "fair",
            "erweiterte grundkenntnisse",
            "élémentaire",
            "elemental",
        ],
    ),
    (
        3,
        &[
            "competent",
            "intermediate",
            "good",
            "mittel",
            "gut",
            "gute kenntnisse",
            "intermédiaire",
            "bon",
            "intermedio",
            "intermediário",
            "gemiddeld",
            "średniozaawansowany",
            "中級",
        ],
    ),
    (
        4,
        &[
            "proficient",
            "advanced",
            "very good",
            "fortgeschritten",
            "sehr gut",
            "sehr gute kenntnisse",
            "avancé",
            "avancée",
            "très bon",
            "confirmé",
            "avanzado",
            "avanzato",
            "avançado",
            "gevorderd",
            "zaawansowany",
            "上級",
        ],
    ),
    (
        5,
        &[
            "expert",
            "master",
            "excellent",
            "experte",
            "expertin",
            "ausgezeichnet",
            "experte",
            "experta",
            "experto",
            "esperto",
            "esperta",
            "especialista",
            "ekspert",
        ],
    ),
];

/// Of how many the numbers in a curriculum are: of five, unless one of them is greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Scale(u32);

impl Scale {
    pub fn of<'v>(levels: impl Iterator<Item = &'v Value>) -> Self {
        let greatest = levels.filter_map(number).fold(0.0, f64::max);
        Scale(match greatest {
            n if n <= 5.0 => 5,
            n if n <= 10.0 => 10,
            _ => 100,
        })
    }

    /// What `value` says.
    pub fn read(self, value: Option<&Value>) -> Stated {
        let Some(value) = value.filter(|value| !value.is_null() && *value != "") else {
            return Stated::Nothing;
        };
        let level = match (number(value), value.as_str()) {
            (Some(number), _) => part(number, f64::from(self.0)),
            (None, Some(text)) => of_text(text),
            (None, None) => None,
        };
        match level {
            Some(level) => Stated::Level(level),
            // Zero is how forms write that nothing was chosen.
            None if number(value) == Some(0.0) => Stated::Nothing,
            None => Stated::Unclear(shown(value.as_str().unwrap_or(&value.to_string()))),
        }
    }
}

/// A bare number, as a number or as text.
fn number(value: &Value) -> Option<f64> {
    value.as_f64().or_else(|| decimal(value.as_str()?))
}

fn decimal(text: &str) -> Option<f64> {
    let is_plain = |c: char| c.is_ascii_digit() || matches!(c, '.' | ',');
    let text = text.trim();
    text.chars().all(is_plain).then(|| text.replace(',', ".").parse().ok())?
}

/// `number` of `whole` as one of five: 80 of 100 is 4, and so is 8 of 10.
fn part(number: f64, whole: f64) -> Option<Level> {
    let is_part = number > 0.0 && number <= whole && whole <= 1000.0;
    let fifths = (number * 5.0 / whole - 1e-9).ceil();
    is_part.then(|| Level::try_from(fifths.clamp(1.0, 5.0) as u8).ok())?
}

/// The level that a whole text states: `expert`, `4/5`, `★★★☆☆`.
pub(super) fn of_text(text: &str) -> Option<Level> {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase();
    if let Some(percent) = text.strip_suffix('%') {
        return part(decimal(percent)?, 100.0);
    }
    for between in ["/", " of ", " out of ", " von ", " sur ", " de ", " su ", " van "] {
        if let Some((number, whole)) =
            text.split_once(between).and_then(|(n, w)| Some((decimal(n)?, decimal(w)?)))
        {
            return part(number, whole);
        }
    }
    let stars = text.chars().filter(|c| matches!(c, '★' | '●' | '⭐')).count();
    if stars > 0 && text.chars().all(|c| matches!(c, '★' | '☆' | '●' | '○' | '⭐' | ' ')) {
        return part(stars as f64, text.chars().filter(|c| *c != ' ').count().max(5) as f64);
    }
    let (level, _) = WORDS.iter().find(|(_, words)| words.contains(&text.as_str()))?;
    Level::try_from(*level).ok()
}

/// The level that a line gives to the skills below it: `Expert`, `Familiar with:`.
pub(super) fn of_heading(text: &str) -> Option<Level> {
    let text = text.trim_end_matches([':', ' ']);
    let text = [" in", " with"].iter().find_map(|link| text.strip_suffix(link)).unwrap_or(text);
    if text.eq_ignore_ascii_case("familiar") {
        return Level::try_from(2).ok();
    }
    text.starts_with(char::is_alphabetic).then(|| of_text(text))?
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;
    use serde_json::json;

    use super::*;

    #[test]
    fn levels_are_read_as_people_write_them() {
        let of_five = Scale(5);
        for (value, level) in [
            (json!("5"), 5),
            (json!(4), 4),
            (json!("3.0"), 3),
            (json!("80%"), 4),
            (json!("75 %"), 4),
            (json!("8/10"), 4),
            (json!("5 of 5"), 5),
            (json!("2 von 5"), 2),
            (json!("★★★☆☆"), 3),
            (json!("  Advanced  Beginner "), 2),
            (json!("Fortgeschritten"), 4),
            (json!("EXPERT"), 5),
            (json!("Avancé"), 4),
        ] {
            assert_eq!(of_five.read(Some(&value)), Stated::Level(Level::try_from(level).unwrap()), "{value}");
        }
        for nothing in [None, Some(&json!("")), Some(&Value::Null), Some(&json!(0))] {
            assert_eq!(of_five.read(nothing), Stated::Nothing, "{nothing:?}");
        }
        for unclear in [json!("Senior"), json!("6/5"), json!("120%"), json!(-1), json!([3])] {
            assert!(matches!(of_five.read(Some(&unclear)), Stated::Unclear(_)), "{unclear}");
        }
    }

    #[test]
    fn the_greatest_number_says_of_how_many_they_are() {
        let scale = |levels: &[Value]| Scale::of(levels.iter());
        assert_eq!(scale(&[json!("4"), json!("80%"), json!("Expert")]), Scale(5));
        assert_eq!(scale(&[json!(4), json!("9")]), Scale(10));
        assert_eq!(scale(&[json!(90), json!(5)]), Scale(100));
        assert_eq!(Scale(100).read(Some(&json!(90))), Stated::Level(Level::MAX));
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(128))]

        #[test]
        fn any_text_is_a_level_or_none(text in "[0-9]{0,3}(%|/| of |,|\\.|x|★| )?[0-9]{0,3}|\\PC{0,8}") {
            if let Stated::Level(level) = Scale(5).read(Some(&json!(text))) {
                prop_assert!((1..=5).contains(&level.get()));
            }
        }
    }
}
