//! The dates that a document or its name states. Days are counted from 1970.

use knackmesh_protocol::time::Timestamp;

/// The names of each month in English and German, separated by spaces.
pub const MONTHS: [&str; 12] = [
    "january jan januar",
    "february feb februar",
    "march mar märz",
    "april apr",
    "may mai",
    "june jun juni",
    "july jul juli",
    "august aug",
    "september sep sept",
    "october oct oktober okt",
    "november nov",
    "december dec dezember dez",
];

const DAY_MS: u64 = 86_400_000;
/// A document's own date is in so many first lines, on a line of at most so many words.
const HEAD_LINES: usize = 8;
const HEAD_WORDS: usize = 12;

/// Words that may stand before the date of a log entry.
const OPENERS: &str = "on date dated datum am monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri sat sun";
/// Words that mark a date as that of something else.
const OTHER_DATES: &str = "born birth dob due deadline expiry expires until since next admitted founded";

pub fn day_of(at: Timestamp) -> u32 {
    u32::try_from(at.unix_ms() / DAY_MS).unwrap_or(u32::MAX)
}

pub fn iso(day: u32) -> String {
    Timestamp::from_unix_ms(u64::from(day) * DAY_MS).to_string().chars().take(10).collect()
}

/// Whether a word in lower case can be part of a date or introduce one.
pub fn is_date_word(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_digit()) || month(word).is_some() || is_in(word, OPENERS)
}

pub fn is_in(word: &str, list: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Reads the dates of one document.
pub struct Calendar {
    pub today: u32,
    /// Whether it has a date such as `03/04/2026`.
    pub is_ambiguous: bool,
    /// Whether `03/04/2026` has the day first, where another date of the document shows it.
    pub is_day_first: Option<bool>,
}

#[derive(Clone, Copy)]
struct Stated {
    day: u32,
    /// A month without a day stands for its first day.
    is_month: bool,
    opens_line: bool,
}

impl Calendar {
    pub fn of(text: &str, today: u32) -> Self {
        let (mut day_first, mut month_first, mut is_ambiguous) = (false, false, false);
        for line in text.lines().filter(|line| line.contains(['/', '-', '_'])) {
            for (a, b, ..) in parts(line).windows(3).filter_map(year_last).filter(|date| !date.3) {
                is_ambiguous |= a <= 12 && b <= 12;
                day_first |= (13..=31).contains(&a) && b <= 12;
                month_first |= (13..=31).contains(&b) && a <= 12;
            }
        }
        Calendar { today, is_ambiguous, is_day_first: (day_first != month_first).then_some(day_first) }
    }

    /// The date of the whole document: a day in its head or its name, else the first entry's, else a month.
    pub fn document(&self, text: &str, file_name: &str) -> Option<u32> {
        let is_heading = |line: &&str| {
            line.split_whitespace().count() <= HEAD_WORDS
                && !line.ends_with('.')
                && !parts(line).iter().any(|part| is_in(&part.text, OTHER_DATES))
        };
        let head = text.lines().filter(|line| !line.is_empty()).take(HEAD_LINES).filter(is_heading);
        let stated: Vec<Stated> =
            head.chain(file_name.rsplit('/')).filter_map(|line| self.first(line)).collect();
        let day = stated.iter().find(|date| !date.is_month).map(|date| date.day);
        day.or_else(|| text.lines().find_map(|line| self.entry(line))).or(stated.first().map(|date| date.day))
    }

    /// The date that opens a line, as in a logbook.
    pub fn entry(&self, line: &str) -> Option<u32> {
        self.first(line).filter(|date| date.opens_line && !date.is_month).map(|date| date.day)
    }

    /// The first date of a line that is not in the future.
    fn first(&self, line: &str) -> Option<Stated> {
        let parts = parts(line);
        let opening = parts.iter().take_while(|part| is_in(&part.text, OPENERS)).count();
        let mut dates = (0..parts.len()).filter_map(|at| {
            let (day, is_month) = match self.day(&parts[at..]) {
                Some(day) => (day, false),
                None => (whole_month(&parts[at..])?, true),
            };
            Some(Stated { day, is_month, opens_line: at == opening })
        });
        dates.next().filter(|date| date.day <= self.today)
    }

    fn day(&self, parts: &[Part]) -> Option<u32> {
        if let Some(digits) = parts.first()?.number(8, 8) {
            return day(digits / 10_000, digits / 100 % 100, digits % 100);
        }
        let [a, b, c] = parts.first_chunk()?;
        if let Some((first, second, year, is_dotted)) = year_last(&parts[..3]) {
            let (day_first, month_first) = (day(year, second, first), day(year, first, second));
            return match (is_dotted, self.is_day_first) {
                (true, _) | (_, Some(true)) => day_first,
                (_, Some(false)) => month_first,
                _ if first == second => day_first,
                _ => day_first.xor(month_first),
            };
        }
        match (a.number(4, 4), month(&a.text), month(&b.text)) {
            (Some(year), ..) if are_joined(b, c) => day(year, b.number(1, 2)?, c.number(1, 2)?),
            (_, Some(month), _) => day(c.number(4, 4)?, month, b.number(1, 2)?),
            (.., Some(month)) => day(c.number(4, 4)?, month, a.number(1, 2)?),
            _ => None,
        }
    }
}

/// A run of digits or of letters in lower case, and the character before it.
struct Part {
    text: String,
    follows: char,
}

impl Part {
    fn number(&self, digits_min: usize, digits_max: usize) -> Option<u32> {
        self.text.parse().ok().filter(|_| (digits_min..=digits_max).contains(&self.text.len()))
    }
}

fn parts(line: &str) -> Vec<Part> {
    let (mut parts, mut previous) = (Vec::<Part>::new(), ' ');
    for c in line.chars() {
        let continues = previous.is_alphanumeric() && previous.is_numeric() == c.is_numeric();
        match parts.last_mut() {
            _ if !c.is_alphanumeric() => {}
            Some(last) if continues => last.text.extend(c.to_lowercase()),
            _ => parts.push(Part { text: c.to_lowercase().collect(), follows: previous }),
        }
        previous = c;
    }
    parts.retain(|part| !is_in(&part.text, "st nd rd th of"));
    parts
}

fn are_joined(second: &Part, third: &Part) -> bool {
    second.follows == third.follows && matches!(second.follows, '-' | '/' | '.' | '_')
}

/// The two numbers and the year of `30/06/2026` or `30.06.26`, and whether dots separate them.
fn year_last(parts: &[Part]) -> Option<(u32, u32, u32, bool)> {
    let [a, b, c] = parts else { return None };
    // With a short year, only two digits each tell a date from a version number.
    let digits = if c.follows == '/' { 1 } else { 2 };
    let short = || a.number(digits, 2).and(b.number(digits, 2)).and(c.number(2, 2)).map(|year| 2000 + year);
    let year = c.number(4, 4).or_else(|| short().filter(|_| matches!(c.follows, '.' | '/' | '-')))?;
    are_joined(b, c).then_some((a.number(1, 2)?, b.number(1, 2)?, year, b.follows == '.'))
}

fn whole_month(parts: &[Part]) -> Option<u32> {
    let [a, b] = parts.first_chunk()?;
    match month(&a.text) {
        Some(month) => day(b.number(4, 4)?, month, 1),
        None if matches!(b.follows, '-' | '_') => day(a.number(4, 4)?, b.number(2, 2)?, 1),
        None => None,
    }
}

fn month(word: &str) -> Option<u32> {
    MONTHS.iter().zip(1..).find(|(names, _)| is_in(word, names)).map(|(_, number)| number)
}

fn day(year: u32, month: u32, day: u32) -> Option<u32> {
    format!("{year:04}-{month:02}-{day:02}T00:00:00Z").parse().ok().map(day_of)
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    /// 2026-06-30.
    const TODAY: u32 = 20_634;

    fn dated(text: &str, file_name: &str) -> Option<String> {
        Calendar::of(text, TODAY).document(text, file_name).map(iso)
    }

    #[test]
    fn a_document_is_dated_by_its_head_or_its_name() {
        for (text, name, expected) in [
            ("Report, 2024-03-08", "2020-01-01.txt", Some("2024-03-08")),
            ("Report\nDate: 8th of March 2024", "a", Some("2024-03-08")),
            ("March 8, 2024", "a", Some("2024-03-08")),
            ("Bericht vom 08.03.24", "a", Some("2024-03-08")),
            ("08/03/2024\nPaid on 25/03/2024.", "a", Some("2024-03-08")),
            ("Report for March 2024", "report_20240308.pdf", Some("2024-03-08")),
            ("Report for March 2024", "a", Some("2024-03-01")),
            ("Report", "2024-03.txt", Some("2024-03-01")),
            ("08/03/2024", "a", None),
            ("Version 1.2.3\nMarketing 2024", "a", None),
            ("Date of birth: 1980-03-08\nThe lease began on 1 May 2019.", "a", None),
            ("Plan, 2027-03-08", "a", None),
        ] {
            assert_eq!(dated(text, name).as_deref(), expected, "{text}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(40), ..ProptestConfig::with_cases(64) })]

        #[test]
        fn a_written_day_is_read_back_whatever_follows(day in 0..=TODAY, rest in "\\PC{0,40}") {
            let line = format!("{} {rest}", iso(day));
            prop_assert_eq!(Calendar::of(&line, TODAY).entry(&line), Some(day));
        }
    }
}
