//! What people write in cells: dates, numbers and ends, as spreadsheets of different countries write them.

use std::fmt;

use knackmesh_protocol::{skill::Level, terms::Availability, text::shown, time::Timestamp};
use unicode_normalization::UnicodeNormalization;

use crate::files::{encoding::ungarbled, table::is_error};

/// Names of months, by their first letters, in English, German, French, Spanish, Italian, Dutch and Portuguese.
const MONTHS: [&[&str]; 12] = [
    &["jan", "jän", "ene", "gen"],
    &["feb", "fév", "fev"],
    &["mar", "mär", "mrz", "maa"],
    &["apr", "avr", "abr"],
    &["may", "mai", "mag", "mei"],
    &["jun", "juin", "giu"],
    &["jul", "juil", "lug"],
    &["aug", "aoû", "ago"],
    &["sep", "set"],
    &["oct", "okt", "ott", "out"],
    &["nov"],
    &["dec", "dez", "déc", "dic"],
];

/// Days since the end of 1899, as which spreadsheets keep dates: those of the years 2000 to 2099.
const SERIALS: std::ops::Range<u32> = 36_526..73_051;

/// In which order numbers with slashes or dashes between them are a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Order {
    DayFirst,
    MonthFirst,
}

/// A day of the calendar.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Day {
    year: u32,
    month: u32,
    day: u32,
}

/// What a cell says of a day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Dated {
    Day(Day),
    /// One of two days.
    Either(Day, Day),
    Nothing,
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}-{:02}", self.year, self.month, self.day)
    }
}

impl Day {
    fn new(year: u32, month: u32, day: u32) -> Option<Self> {
        let year = if year < 100 { 2000 + year } else { year };
        let date = Day { year, month, day };
        (1900..=9999).contains(&year).then_some(date).filter(|date| date.start().is_some())
    }

    /// Its first instant, in UTC.
    pub fn start(self) -> Option<Timestamp> {
        Timestamp::nearest(&format!("{self}T00:00:00Z"))
    }

    /// Its last second.
    pub fn end(self) -> Option<Timestamp> {
        Timestamp::nearest(&format!("{self}T23:59:59Z"))
    }

    fn of_serial(serial: u32) -> Option<Self> {
        // 1970-01-01 is 25569.
        let at = Timestamp::from_unix_ms(u64::from(serial.checked_sub(25_569)?) * 86_400_000).to_string();
        let mut numbers = at.get(..10)?.split('-').map(|part| part.parse().ok());
        Day::new(numbers.next()??, numbers.next()??, numbers.next()??)
    }
}

/// The day that a cell names. `order` decides where a country's habit would.
pub(super) fn day(text: &str, order: Option<Order>) -> Dated {
    let folded: String = text.nfkc().collect::<String>().to_lowercase();
    // A time behind it says nothing of the day.
    let folded =
        folded.split_once('t').filter(|(date, _)| is_iso(date)).map_or(folded.as_str(), |(date, _)| date);
    let folded =
        folded.find(':').and_then(|time| folded[..time].rsplit_once(' ')).map_or(folded, |(date, _)| date);
    if let Some(serial) = folded.parse().ok().filter(|serial| SERIALS.contains(serial)) {
        return Day::of_serial(serial).map_or(Dated::Nothing, Dated::Day);
    }
    let one = |day: Option<Day>| day.map_or(Dated::Nothing, Dated::Day);
    let parts: Vec<&str> =
        folded.split(|c: char| !c.is_alphanumeric()).filter(|part| !part.is_empty()).collect();
    let month = |word: &str| {
        let is_name = word.chars().count() >= 3 && word.chars().all(char::is_alphabetic);
        let at = MONTHS.iter().position(|names| names.iter().any(|name| word.starts_with(name)));
        at.filter(|_| is_name).and_then(|at| u32::try_from(at + 1).ok())
    };
    let number = |text: &str| text.parse::<u32>().ok().filter(|_| text.len() <= 4);
    // 2026年6月30日.
    if let Some((year, rest)) = folded.split_once('年') {
        let (month, day) = rest.split_once('月').unwrap_or_default();
        let parts = [year, month, day.trim_end_matches('日')].map(|part| part.trim().parse().ok());
        let [Some(year), Some(month), Some(day)] = parts else { return Dated::Nothing };
        return one(Day::new(year, month, day));
    }
    let [a, b, c] = parts.as_slice() else { return Dated::Nothing };
    let is_numeric = [a, b, c].iter().all(|part| number(part).is_some());
    if is_numeric && !folded.contains(['.', '/', '-']) {
        return Dated::Nothing;
    }
    match (number(a), number(b), number(c)) {
        (Some(year), Some(month), Some(day)) if a.len() == 4 => one(Day::new(year, month, day)),
        (Some(a), Some(b), Some(year)) if folded.contains('.') => one(Day::new(year, b, a)),
        (Some(a), Some(b), Some(last)) => {
            let (mut day_first, mut month_first) = (Day::new(last, b, a), Day::new(last, a, b));
            match order {
                Some(Order::DayFirst) => month_first = None,
                Some(Order::MonthFirst) => day_first = None,
                None => {}
            }
            match (day_first, month_first) {
                (Some(first), Some(other)) if first != other => Dated::Either(first, other),
                (first, other) => one(first.or(other)),
            }
        }
        (Some(day), None, Some(year)) => one(month(b).and_then(|month| Day::new(year, month, day))),
        (None, Some(day), Some(year)) => one(month(a).and_then(|month| Day::new(year, month, day))),
        _ => Dated::Nothing,
    }
}

/// The days that a date can mean, in order: two where the country decides, and none if it is no date.
pub(crate) fn readings(text: &str) -> Vec<Availability> {
    let days = match day(text, None) {
        Dated::Day(day) => vec![day],
        Dated::Either(a, b) => vec![a.min(b), a.max(b)],
        Dated::Nothing => Vec::new(),
    };
    days.iter().filter_map(|day| day.to_string().parse().ok()).collect()
}

/// Whether a cell is written as a date. A bare number is none, though a spreadsheet may mean one by it.
pub(crate) fn is_date(text: &str) -> bool {
    text.parse::<u32>().is_err() && day(text, None) != Dated::Nothing
}

/// An item of a list that a program wrote as `['SQL', 'Excel']`.
pub(crate) fn unquoted(item: &str) -> &str {
    item.trim_matches(|c: char| c.is_whitespace() || "[]{}'\"".contains(c))
}

fn is_iso(text: &str) -> bool {
    text.len() == 10 && text.bytes().all(|b| b.is_ascii_digit() || b == b'-')
}

/// The order in which the cells of one column write their dates, where one of them can only be of one.
pub(super) fn order<'c>(cells: impl Iterator<Item = &'c str>) -> Option<Order> {
    let (mut day_first, mut month_first) = (false, false);
    for cell in cells {
        let readings = [Order::DayFirst, Order::MonthFirst].map(|order| day(cell, Some(order)));
        match readings {
            [Dated::Day(_), Dated::Nothing] => day_first = true,
            [Dated::Nothing, Dated::Day(_)] => month_first = true,
            _ => {}
        }
    }
    match (day_first, month_first) {
        (true, false) => Some(Order::DayFirst),
        (false, true) => Some(Order::MonthFirst),
        _ => None,
    }
}

/// An instant, a day or the words for why it is neither: `None` where the text is something else.
pub(super) fn instant(text: &str, order: Option<Order>) -> Option<Result<(Day, Option<Timestamp>), String>> {
    match day(text, order) {
        Dated::Nothing => None,
        Dated::Either(a, b) => Some(Err(format!("`{}` is {a} or {b}: write one of these", shown(text)))),
        Dated::Day(day) => Some(Ok((day, text.parse().ok()))),
    }
}

/// How long a text says that something holds, in milliseconds: `2y`, `18months`.
pub(super) fn duration_ms(text: &str) -> Result<u64, String> {
    let units = text.split(|c: char| !c.is_alphabetic()).filter(|unit| !unit.is_empty());
    if units.into_iter().any(|unit| unit == "m") {
        let months = text.replace('m', "months");
        return Err(format!(
            "`{}` is months or minutes: write `{}` or `{}`",
            shown(text),
            shown(&months),
            shown(&text.replace('m', "min"))
        ));
    }
    let duration = humantime::parse_duration(text).ok().and_then(|d| u64::try_from(d.as_millis()).ok());
    duration.filter(|ms| *ms > 0).ok_or_else(|| {
        format!(
            "`{}` is not a valid expiry: write a duration (2y, 18months, 90d), a day (2030-12-31) or an instant (2030-12-31T23:59:59Z)",
            shown(text)
        )
    })
}

/// A level from 1 to 5, or its name; spreadsheets write 4 as `4.0` or `4,0`, too.
pub(super) fn level(text: &str) -> Result<Level, String> {
    let whole = text
        .split_once(['.', ','])
        .filter(|(_, rest)| rest.bytes().all(|b| b == b'0'))
        .map_or(text, |(n, _)| n);
    let number = whole.trim().parse::<u8>().ok().and_then(|n| Level::try_from(n).ok());
    let number = number.or_else(|| super::proficiency::named(text));
    number.ok_or_else(|| format!("`{}` is not a level, a whole number from 1 to 5", shown(text)))
}

/// What keeps a cell from being written into a credential.
pub(crate) fn flaw(text: &str) -> Option<String> {
    if is_error(text) {
        return Some(format!("`{}` is a spreadsheet error, not a value", shown(text)));
    }
    let meant = ungarbled(text)?;
    let hint = if meant.is_empty() {
        "some characters are lost".to_owned()
    } else {
        format!("it was originally `{}`", shown(&meant))
    };
    Some(format!(
        "`{}` was saved in the wrong encoding, {hint}: fix it, or export the table again",
        shown(text)
    ))
}

/// What a cell says, however a spreadsheet wrote it: the same for `30.06.2026` and `2026-06-30`, for `87,5` and `87.50`, for
/// both ways to compose an accent, and whatever the case.
pub(super) fn meaning(text: &str, order: Option<Order>) -> String {
    date_or_number(text, order).unwrap_or_else(|| {
        let folded: String = text.nfkc().collect::<String>().to_lowercase();
        let words = folded
            .split(|c: char| !c.is_alphanumeric() && !"+#&%".contains(c))
            .filter(|word| !word.is_empty());
        let words = words.collect::<Vec<_>>().join(" ");
        date_or_number(&words, order).unwrap_or(words)
    })
}

fn date_or_number(text: &str, order: Option<Order>) -> Option<String> {
    if let Dated::Day(day) = day(text, order) {
        return Some(day.to_string());
    }
    let is_number = text.bytes().all(|b| b.is_ascii_digit() || b".,-".contains(&b))
        && text.matches(['.', ',']).count() < 2;
    text.replace(',', ".").parse::<f64>().ok().filter(|_| is_number).map(|number| number.to_string())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn dates_of_many_countries_are_one() {
        for text in [
            "2026-06-30",
            "2026/6/30",
            "2026.06.30",
            "30.06.2026",
            "30.6.26",
            "30/06/2026",
            "6/30/2026",
            "6/30/26",
            "30-Jun-26",
            "30. Juni 2026",
            "June 30, 2026",
            "30 juin 2026",
            "2026年6月30日",
            "２０２６年６月３０日",
            "2026-06-30T08:00:00Z",
            "2026-06-30 00:00:00",
            "46203",
        ] {
            let Dated::Day(day) = day(text, None) else { panic!("{text}") };
            assert_eq!(day.to_string(), "2026-06-30", "{text}");
        }
        for other in
            ["", "2y", "2026", "31.02.2026", "13/13/2026", "soon", "1.5", "30 foo 2026", "Rust 1 2026"]
        {
            assert_eq!(day(other, None), Dated::Nothing, "{other}");
        }
    }

    #[test]
    fn a_date_of_two_meanings_is_none_unless_its_column_decides() {
        assert!(matches!(day("01/07/2026", None), Dated::Either(..)));
        assert!(instant("01/07/2026", None).unwrap().unwrap_err().contains("2026-07-01 or 2026-01-07"));
        assert!(matches!(day("05/05/2026", None), Dated::Day(_)));
        assert_eq!(order(["01/07/2026", "30/06/2026"].into_iter()), Some(Order::DayFirst));
        assert_eq!(order(["7/1/2026", "6/30/2026"].into_iter()), Some(Order::MonthFirst));
        assert_eq!(order(["30/06/2026", "6/30/2026"].into_iter()), None);
        assert_eq!(meaning("7/1/2026", Some(Order::MonthFirst)), "2026-07-01");
    }

    #[test]
    fn what_a_cell_means_survives_a_spreadsheet() {
        for (a, b) in [
            ("92.0", "92"),
            ("87,5", "87.50"),
            ("30.06.2026", "2026-06-30"),
            ("Zoe\u{308} Lefe\u{300}vre", "Zoë Lefèvre"),
            ("First-aid  Course", "first aid course"),
        ] {
            assert_eq!(meaning(a, None), meaning(b, None));
        }
        for (a, b) in [("C", "C++"), ("C", "C#"), ("Rust I", "Rust II"), ("1.5", "15")] {
            assert_ne!(meaning(a, None), meaning(b, None));
        }
    }

    #[test]
    fn ends_and_levels_are_what_they_can_only_mean() {
        assert_eq!(duration_ms("2y"), Ok(63_115_200_000));
        assert!(duration_ms("18m").unwrap_err().contains("`18months` or `18min`"));
        assert_eq!(duration_ms("18months"), duration_ms("18M"));
        for text in ["4", "4.0", "4,0"] {
            assert_eq!(level(text).unwrap().get(), 4);
        }
        assert!(["4.5", "0", "6", "", "high"].iter().all(|text| level(text).is_err()));
    }

    #[test]
    fn errors_and_garbled_text_are_no_content() {
        for text in
            ["#N/A", "#REF!", "#BEZUG!", "#NAME?", "#DIV/0!", "########", "Err:502", "JÃ¶rg", "M?ller"]
        {
            assert!(flaw(text).is_some(), "{text}");
        }
        for text in ["C#", "#1", "#rust", "Jörg", "Error", "100 %", "50 €"] {
            assert_eq!(flaw(text), None, "{text}");
        }
    }

    #[test]
    fn a_number_is_one_whatever_stands_around_it() {
        assert_eq!(["07", "07 ", " 07/", "7"].map(|text| meaning(text, None)), ["7"; 4]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::with_cases(256) })]

        #[test]
        fn any_cell_is_read(text in "\\PC{0,12}", plain in "([0-9]{1,4}[./-]){2}[0-9]{1,4}|[a-zA-Z0-9éÜ .,/+-]{0,12}") {
            for text in [&text, &plain] {
                let _ = (flaw(text), duration_ms(text), level(text), instant(text, None), meaning(text, None));
            }
            let meant = meaning(&plain, None);
            prop_assert_eq!(meaning(&meant, None), meant.clone());
        }

        #[test]
        fn every_day_is_read_back(year in 1971_u32..2090, month in 1_u32..=12, day_of in 1_u32..=28) {
            let expected = Dated::Day(Day::new(year, month, day_of).unwrap());
            prop_assert_eq!(day(&format!("{year}-{month:02}-{day_of:02}"), None), expected);
            prop_assert_eq!(day(&format!("{day_of}.{month}.{year}"), None), expected);
            prop_assert_eq!(day(&format!("{month}/{day_of}/{year}"), Some(Order::MonthFirst)), expected);
        }
    }
}
