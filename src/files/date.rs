//! The one reader of dates: in a table's cell, behind a label, and in prose.
//!
//! It reports what is written. The caller brings the policy: the [`Order`] of day and month if it knows one, and whether a
//! date may be past or lack its year.

pub use jiff::civil::Date;
use jiff::{ToSpan, civil::date};
use knackmesh_protocol::time::Day;
use unicode_normalization::UnicodeNormalization;

use crate::is_in;

/// In English and German, then in French, Spanish, Italian, Dutch and Portuguese. Three letters or more abbreviate a name.
const MONTHS: [(&str, &str); 12] = [
    ("january januar jänner", "janvier enero gennaio januari janeiro"),
    ("february februar", "février febrero febbraio februari fevereiro"),
    ("march märz mrz", "mars marzo maart março"),
    ("april", "avril abril aprile"),
    ("may mai", "mayo maggio mei maio"),
    ("june juni", "juin junio giugno junho"),
    ("july juli", "juillet julio luglio julho"),
    ("august", "août agosto augustus"),
    ("september", "septembre septiembre settembre setembro"),
    ("october oktober", "octobre octubre ottobre outubro"),
    ("november", "novembre noviembre novembro"),
    ("december dezember", "décembre diciembre dicembre dezembro"),
];
/// Words that may come before a date, and words that may be inside one.
const OPENERS: &str = "on date dated datum am monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri sat sun";
const FILLERS: &str = "st nd rd th er of de";
const SEPARATORS: &str = "-/._年";
/// Days since the end of 1899, as which spreadsheets store dates: those of the years 2000 to 2099.
const SERIALS: std::ops::Range<i32> = 36_526..73_051;

/// How numbers with slashes or dashes between them are read. With dots the day is always first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Order {
    DayFirst,
    MonthFirst,
}

/// A date as it is written, in each [`Order`]. The default is no date.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Written {
    day_first: Option<Date>,
    month_first: Option<Date>,
    /// Whether it is a spreadsheet's number or three separate parts, without a weekday or an ordinal's ending.
    pub is_plain: bool,
}

/// A date in prose.
#[derive(Clone, Copy, Debug)]
pub struct Mention {
    pub written: Written,
    /// A month without a day is read as its first day.
    pub is_month: bool,
    pub opens_line: bool,
}

impl Written {
    /// The days that it can mean, the earlier first: two where the unknown order decides.
    pub fn days(self, order: Option<Order>) -> Vec<Date> {
        let day_first = self.day_first.filter(|_| order != Some(Order::MonthFirst));
        let month_first =
            self.month_first.filter(|day| order != Some(Order::DayFirst) && Some(*day) != day_first);
        let mut days = Vec::from_iter(day_first.into_iter().chain(month_first));
        days.sort();
        days
    }

    /// The day, unless it is ambiguous or before 1970.
    pub fn day(self, order: Option<Order>) -> Option<Day> {
        let [day] = self.days(order)[..] else { return None };
        day.to_string().parse().ok()
    }

    pub fn is_date(self) -> bool {
        self.day_first.or(self.month_first).is_some()
    }

    fn of(year: i32, month: i32, day: i32) -> Written {
        let year = if year < 100 { 2000 + year } else { year };
        let new = || Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?).ok();
        let day = new().filter(|_| year >= 1900);
        Written { day_first: day, month_first: day, is_plain: false }
    }
}

/// The order that the dates of one column or document show, unless they show both.
pub fn order(dates: impl IntoIterator<Item = Written>) -> Option<Order> {
    let mut shown = dates.into_iter().filter_map(|date| match (date.day_first, date.month_first) {
        (Some(_), None) => Some(Order::DayFirst),
        (None, Some(_)) => Some(Order::MonthFirst),
        _ => None,
    });
    shown.next().filter(|first| shown.all(|other| other == *first))
}

/// A text that is a date and nothing else, but for a weekday and a time.
pub fn read(text: &str) -> Written {
    if let Some(serial) = text.parse::<i32>().ok().filter(|serial| SERIALS.contains(serial)) {
        let day = date(1899, 12, 30).checked_add(serial.days()).ok();
        return Written { day_first: day, month_first: day, is_plain: true };
    }
    let all = without_time(parts(text));
    let is_plain = all.len() == 3 && all.iter().all(|part| !"_\0".contains(part.mark));
    let parts = significant(all);
    let parts = &parts[openers(&parts)..];
    let is_alone =
        parts.len() == if parts.first().is_some_and(|part| part.number(8, 8).is_some()) { 1 } else { 3 };
    Written { is_plain, ..with_year(parts, false).filter(|_| is_alone).unwrap_or_default() }
}

/// The date with which a text begins. With `today`, a date without a year is the next such day.
pub fn leading(text: &str, today: Option<Day>) -> Written {
    let parts = significant(without_time(parts(text)));
    let parts = &parts[openers(&parts)..];
    with_year(parts, false).or_else(|| upcoming(parts, today?.date())).unwrap_or_default()
}

/// Every date and month in a line of prose, where most numbers are none.
pub fn mentions(line: &str) -> Vec<Mention> {
    let parts = significant(parts(line));
    let opening = openers(&parts);
    let mention = |at: usize| {
        let day = with_year(&parts[at..], true).filter(|day| day.is_date());
        let written = day.or_else(|| whole_month(&parts[at..]).filter(|month| month.is_date()))?;
        Some(Mention { written, is_month: day.is_none(), opens_line: at == opening })
    };
    (0..parts.len()).filter_map(mention).collect()
}

/// Whether a word in lower case can be part of an English or German date, or introduce one.
pub fn is_date_word(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_digit()) || common_month(word).is_some() || is_in(word, OPENERS)
}

/// A run of digits or of letters, in lower case.
struct Part {
    text: String,
    /// The last sign before it; a space if there is only space, and NUL if it touches the previous part.
    mark: char,
    /// Whether no space comes before it.
    is_tight: bool,
}

impl Part {
    fn number(&self, digits_min: usize, digits_max: usize) -> Option<i32> {
        self.text.parse().ok().filter(|_| (digits_min..=digits_max).contains(&self.text.len()))
    }
}

fn parts(text: &str) -> Vec<Part> {
    let (mut parts, mut mark, mut is_tight) = (Vec::<Part>::new(), ' ', false);
    for c in text.nfkc().flat_map(char::to_lowercase) {
        match (c, parts.last_mut()) {
            ('年' | '月' | '日', _) => mark = '年',
            _ if c.is_whitespace() => (mark, is_tight) = (if mark == '\0' { ' ' } else { mark }, false),
            _ if !c.is_alphanumeric() => mark = c,
            (_, Some(last)) if mark == '\0' && last.text.starts_with(char::is_numeric) == c.is_numeric() => {
                last.text.push(c)
            }
            _ => {
                parts.push(Part { text: c.into(), mark, is_tight });
                (mark, is_tight) = ('\0', true);
            }
        }
    }
    parts
}

fn significant(mut parts: Vec<Part>) -> Vec<Part> {
    // `14th day of March`
    if let Some(at) = parts.windows(2).position(|pair| pair[0].text == "day" && pair[1].text == "of") {
        parts.remove(at);
    }
    parts.retain(|part| !is_in(&part.text, FILLERS));
    parts
}

fn openers(parts: &[Part]) -> usize {
    parts.iter().take_while(|part| is_in(&part.text, OPENERS)).count()
}

/// A time says nothing of the day, but the year may follow it: `Fri May 15 07:00:00 UTC 2026`.
fn without_time(mut parts: Vec<Part>) -> Vec<Part> {
    let is_time = |pair: &[Part]| {
        (pair[0].text == "t" && pair[0].mark == '\0')
            || (pair[0].number(1, 2).is_some() && pair[1].mark == ':' && pair[1].is_tight)
    };
    let mut time = parts.split_off(parts.windows(2).position(is_time).unwrap_or(parts.len()));
    let lacks_year = parts.len() == openers(&parts) + 2 && time.len() <= 5;
    parts.extend(time.pop().filter(|year| lacks_year && year.number(4, 4) >= Some(1900)));
    parts
}

/// The date in the first parts; `None` if they do not have the shape of one with a year.
fn with_year(parts: &[Part], is_prose: bool) -> Option<Written> {
    if let Some(digits) = parts.first()?.number(8, 8).filter(|digits| *digits >= 19_000_000) {
        return Some(Written::of(digits / 10_000, digits / 100 % 100, digits % 100));
    }
    let [a, b, c] = parts.first_chunk()?;
    let is_alone = !is_prose && parts.len() == 3;
    let is_joined = SEPARATORS.contains(b.mark) && (b.mark, b.is_tight) == (c.mark, c.is_tight);
    let is_numeric = a.number(1, 4).and(b.number(1, 2)).is_some();
    let is_separated = SEPARATORS.contains(b.mark) || SEPARATORS.contains(c.mark);
    if is_numeric && !(if is_prose { is_joined && b.is_tight } else { is_separated }) {
        return None;
    }
    if is_numeric && (a.text.len() == 4 || b.mark == '年') {
        return Some(Written::of(a.number(2, 4)?, b.number(1, 2)?, c.number(1, 2)?));
    }
    let is_short_year = match is_prose {
        // Only two digits each tell a date from a version number.
        true => {
            is_joined
                && b.is_tight
                && c.mark != '_'
                && (!is_numeric || c.mark == '/' || a.text.len() + b.text.len() == 4)
        }
        // A lower number behind a space may be an hour.
        false => {
            is_alone
                || is_joined && (is_numeric || b.is_tight)
                || " '’".contains(c.mark) && c.number(2, 2) > Some(24)
        }
    };
    let year = c.number(4, 4).or(c.number(if is_alone { 1 } else { 2 }, 2).filter(|_| is_short_year))?;
    // Beside a day and a year alone, any word that begins like a month is one: `augusti`, `marca`.
    let by_start = |word: &str| any_month(&String::from_iter(word.chars().take(3))).filter(|_| is_alone);
    in_year(a, b, year, |word| any_month(word).or_else(|| by_start(word)))
}

/// `31 January`, `31.01.`: the next such day.
fn upcoming(parts: &[Part], today: Date) -> Option<Written> {
    let [a, b] = parts.first_chunk()?;
    let is_numeric = a.number(1, 2).and(b.number(1, 2)).is_some();
    let goes_on = parts.get(2).is_some_and(|c| c.is_tight && c.number(1, 9).is_some());
    if is_numeric && (goes_on || !b.is_tight || !"./".contains(b.mark)) {
        return None;
    }
    let mut next = (0..2).filter_map(|ahead| in_year(a, b, i32::from(today.year()) + ahead, common_month));
    next.find(|written| written.days(None).last() >= Some(&today))
}

fn in_year(a: &Part, b: &Part, year: i32, month: impl Fn(&str) -> Option<i32>) -> Option<Written> {
    Some(match (a.number(1, 2), b.number(1, 2)) {
        (Some(day), Some(month)) if b.mark == '.' => Written::of(year, month, day),
        (Some(a), Some(b)) => {
            Written { month_first: Written::of(year, a, b).month_first, ..Written::of(year, b, a) }
        }
        (Some(day), None) => Written::of(year, month(&b.text)?, day),
        (None, day) => Written::of(year, month(&a.text)?, day?),
    })
}

/// `March 2024`, `2024-03`.
fn whole_month(parts: &[Part]) -> Option<Written> {
    let [a, b] = parts.first_chunk()?;
    match b.number(4, 4) {
        Some(year) => Some(Written::of(year, common_month(&a.text)?, 1)),
        None => Some(Written::of(
            a.number(4, 4)?,
            b.number(2, 2).filter(|_| b.is_tight && "-_".contains(b.mark))?,
            1,
        )),
    }
}

/// Where little else shows a date, other languages would make months of `set`, `out` and `ago`.
fn common_month(word: &str) -> Option<i32> {
    month_among(word, MONTHS.map(|names| names.0))
}

fn any_month(word: &str) -> Option<i32> {
    common_month(word).or_else(|| month_among(word, MONTHS.map(|names| names.1)))
}

fn month_among(word: &str, months: [&str; 12]) -> Option<i32> {
    let is_it =
        |names: &str| word.chars().nth(2).is_some() && names.split(' ').any(|name| name.starts_with(word));
    months.into_iter().zip(1..).find(|(names, _)| is_it(names)).map(|(_, number)| number)
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    const FORMS: &str = "2026-06-30|2026/6/30|2026.06.30|20260630|30.06.2026|30.06.26|30/06/2026|30-06-2026|30_06_2026|\
        6/30/2026|6/30/26|30-Jun-26|30. Juni 2026|June 30, 2026|30th June 2026|Tuesday, 30th day of June, 2026|30 juin 2026|\
        30 de junio de 2026|2026年6月30日|２０２６年６月３０日|2026-06-30T08:00:00Z|2026-06-30 00:00:00";

    #[test]
    fn dates_of_many_countries_are_one_wherever_they_are_written() {
        let (day, today) = ("2026-06-30".parse().ok(), "2025-01-01".parse().ok());
        for text in FORMS.split('|').chain(["30.6.26", "30. 6. 2026", "30 June 26"]) {
            assert_eq!(read(text).day(None), day, "{text}");
            assert_eq!(leading(&format!("{text} at noon"), today).day(None), day, "{text}");
        }
        for text in FORMS.split('|') {
            assert_eq!(mentions(&format!("Signed {text} in Bremen"))[0].written.day(None), day, "{text}");
        }
        for text in ["46203", "30 junij 2026", "Tue Jun 30 07:00:00 UTC 2026"] {
            assert_eq!(read(text).day(None), day, "{text}");
        }
        for other in
            "|2y|2026|31.02.2026|13/13/2026|soon|1.5|30 foo 2026|Rust 1 2026|30 June|30 6 26".split('|')
        {
            assert!(!read(other).is_date(), "{other}");
        }
        assert!(mentions("Version 1.2.24, 12 markers 2024, May 12-15").is_empty());
    }

    #[test]
    fn a_date_of_two_meanings_is_none_unless_others_decide() {
        assert_eq!(read("01/07/2026").days(None), [date(2026, 1, 7), date(2026, 7, 1)]);
        assert_eq!(read("05/05/2026").days(None), [date(2026, 5, 5)]);
        assert_eq!(order(["01/07/2026", "30/06/2026"].map(read)), Some(Order::DayFirst));
        assert_eq!(order(["7/1/2026", "6/30/2026"].map(read)), Some(Order::MonthFirst));
        assert_eq!(order(["30/06/2026", "6/30/2026"].map(read)), None);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::with_cases(256) })]

        #[test]
        fn every_day_is_read_back_with_its_year(y in 1971_i16..2090, m in 1_i8..=12, d in 1_i8..=28, rest in "\\PC{0,20}") {
            let (day, short) = (date(y, m, d).to_string(), if y < 2000 { y } else { y % 100 });
            for text in [day.clone(), format!("{d}.{m}.{y}"), format!("{m}/{d}/{y}"), format!("{d:02}.{m:02}.{short:02}")] {
                let line = format!("{text} {rest}");
                for written in [read(&text), leading(&line, "2026-12-25".parse().ok()), mentions(&line)[0].written] {
                    prop_assert_eq!(written.day(Some(Order::MonthFirst)), day.parse().ok(), "{}", line);
                }
            }
        }

        #[test]
        fn a_cell_and_a_labelled_date_agree(text in "([0-9]{1,4}|[-/.: T,ü年]|may|mon|th){0,9}") {
            let written = read(&text);
            prop_assert!(!written.is_date() || text.parse::<i32>().is_ok() || leading(&text, None).days(None) == written.days(None));
        }
    }
}
