//! The dates that a document or its name states. Days are counted from 1970.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::time::{Day, Timestamp};

use crate::{
    batch::{import::Import, is_date},
    drafting::letters,
    files::{
        date::{self, Mention, Order, Written},
        is_in,
    },
};

/// A document's own date is in so many first lines, on a line of at most so many words.
const HEAD_LINES: usize = 8;
const HEAD_WORDS: usize = 12;

/// Words that mark a date as that of something else.
const OTHER_DATES: &str = "born birth dob due deadline expiry expires until since next admitted founded";

pub fn day_of(at: Timestamp) -> u32 {
    Day::in_utc(at).days()
}

pub fn iso(day: u32) -> String {
    Day::try_from(day).unwrap_or(Day::MAX).to_string()
}

/// A date such as `03/04/2026`, whose day and month nothing in its files tells apart.
#[derive(Clone, Copy, Debug)]
pub struct AmbiguousDate(Written);

impl AmbiguousDate {
    pub(super) fn among(mut dates: impl Iterator<Item = Written>) -> Option<Self> {
        dates.find(|written| written.days(None).len() > 1).map(AmbiguousDate)
    }

    /// What it means in one order, as `2026-03-04`.
    pub fn day(self, order: Order) -> String {
        self.0.days(Some(order)).first().map(ToString::to_string).unwrap_or_default()
    }
}

/// The order of day and month that all dates of a table show.
pub(super) fn order_of(table: &Import) -> Option<Order> {
    let columns = (0..table.columns().len()).filter(|at| table.is_mostly(*at, is_date));
    date::order(columns.flat_map(|at| table.dates(at)))
}

/// Reads the dates of one document.
pub struct Calendar {
    pub today: u32,
    /// Its first date such as `03/04/2026`.
    pub ambiguous: Option<AmbiguousDate>,
    /// How such a date is read, where another date of the document shows it.
    pub order: Option<Order>,
    /// The letters and digits of each line that its source marks as a heading.
    headings: BTreeSet<String>,
}

impl Calendar {
    pub fn of(text: &str, today: u32) -> Self {
        let lines = text.lines().filter(|line| line.contains(['/', '-', '_']));
        let dates = Vec::from_iter(lines.flat_map(date::mentions).map(|mention| mention.written));
        let ambiguous = AmbiguousDate::among(dates.iter().copied());
        Calendar { today, ambiguous, order: date::order(dates), headings: BTreeSet::new() }
    }

    /// Takes note of the headings of a source in Markdown, which its text no longer marks.
    pub fn with_headings(self, source: &str) -> Self {
        let is_marked = |line: &&str| {
            let is_bold = line.starts_with("**") && line.ends_with("**") && line.matches("**").count() == 2;
            is_bold || line.starts_with('#') && line.trim_start_matches('#').starts_with(' ')
        };
        let headings = source.lines().map(str::trim_end).filter(is_marked).map(letters).collect();
        Calendar { headings, ..self }
    }

    /// The date of the whole document: a day in its head or its name, else the first entry's, else a month.
    pub fn document(&self, text: &str, file_name: &str) -> Option<u32> {
        let is_heading = |line: &&str| is_short(line) && !is_of_other_date(line);
        let head = text.lines().filter(|line| !line.is_empty()).take(HEAD_LINES).filter(is_heading);
        let stated: Vec<_> = head.chain(file_name.rsplit('/')).filter_map(|line| self.first(line)).collect();
        let day = stated.iter().find(|(_, date)| !date.is_month).map(|(day, _)| *day);
        day.or_else(|| self.entries(text).into_iter().flatten().next())
            .or(stated.first().map(|(day, _)| *day))
    }

    /// For each line, the day of the entry that it starts: by opening with a day, or as a heading that has one.
    ///
    /// Where nothing marks headings, they are short lines that begin alike, such as `Entry 2, 9 February 2026`. A form's
    /// `Last service: 2024-03-01` stands alone, and a field of a logbook does not outnumber the days that open lines.
    pub fn entries(&self, text: &str) -> Vec<Option<u32>> {
        let mut days: Vec<Option<u32>> = text.lines().map(|line| self.entry(line)).collect();
        let opened = days.iter().flatten().count();
        let mut series = BTreeMap::<String, Vec<(usize, u32)>>::new();
        for (at, line) in text.lines().enumerate() {
            let is_marked = !self.headings.is_empty() && self.headings.contains(&letters(line));
            let may_be_heading =
                is_short(line) && line.starts_with(char::is_uppercase) && !line.contains('\t');
            if days[at].is_some() || !(is_marked || may_be_heading) || is_of_other_date(line) {
                continue;
            }
            let mut mentions = date::mentions(line).into_iter().filter(|mention| !mention.is_month);
            let day = mentions.find_map(|mention| mention.written.day(self.order)).map(|day| day.days());
            match day.filter(|day| *day <= self.today) {
                Some(day) if is_marked => days[at] = Some(day),
                Some(day) => {
                    let words = line.split_whitespace().map(letters).filter(|word| !word.is_empty());
                    let start = words.take_while(|word| !date::is_date_word(word)).collect();
                    series.entry(start).or_default().push((at, day));
                }
                None => {}
            }
        }
        for (at, day) in series.into_values().filter(|lines| lines.len() > opened.max(1)).flatten() {
            days[at] = Some(day);
        }
        days
    }

    /// A date that might date a line's work, and whose day and month cannot be told apart.
    pub fn unclear(&self, line: &str) -> Option<Mention> {
        self.ambiguous.filter(|_| !is_of_other_date(line))?;
        let is_unclear = |mention: &Mention| mention.written.days(self.order).len() != 1;
        date::mentions(line)
            .into_iter()
            .filter(is_unclear)
            .find(|mention| mention.opens_line || is_short(line))
    }

    /// The date that opens a line, as in a logbook.
    pub fn entry(&self, line: &str) -> Option<u32> {
        self.first(line).filter(|(_, date)| date.opens_line && !date.is_month).map(|(day, _)| day)
    }

    /// The first date of a line that is not in the future.
    fn first(&self, line: &str) -> Option<(u32, Mention)> {
        let dated = |mention: Mention| Some((mention.written.day(self.order)?.days(), mention));
        date::mentions(line).into_iter().find_map(dated).filter(|(day, _)| *day <= self.today)
    }
}

fn is_short(line: &str) -> bool {
    line.split_whitespace().count() <= HEAD_WORDS && !line.ends_with('.')
}

fn is_of_other_date(line: &str) -> bool {
    line.to_lowercase().split(|c: char| !c.is_alphabetic()).any(|word| is_in(word, OTHER_DATES))
}
