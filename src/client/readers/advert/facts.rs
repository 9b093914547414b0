//! An advert's title, place, pay, hours, mode and closing date, read together: the currency and the language help to find
//! the town, and its country decides the currency and the order of a date.

use std::ops::Range;

use knackmesh_protocol::{
    place::{self, Hours, Town},
    summary::CareerStage,
    terms::WorkMode,
    time::Day,
    titles,
};

use super::{
    lines::{self, Line, Zone},
    location::{self, Location},
    pay,
};
use crate::{
    api::jobs::{Advert, AdvertAnswer, AdvertQuestion, Doubt},
    files::date::{self, Order, Written},
    readers::money::has,
};

/// The most answers that a question offers.
pub(super) const QUESTION_ANSWERS: usize = 4;

const EURO_COUNTRIES: &str = "AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MT NL PT SI SK";
/// Where adverts in a language come from. Spanish and Portuguese have too many countries to tell anything.
const LANGUAGE_COUNTRIES: [(&str, &str); 6] = [
    ("de", "DE AT CH LI LU"),
    ("fr", "FR BE CH CA LU"),
    ("it", "IT CH"),
    ("nl", "NL BE"),
    ("pl", "PL"),
    ("ro", "RO MD"),
];

/// For each mode: what a line at the top or a labelled one says, and what prose says. Model-labelled.
const MODES: [(WorkMode, &str, &[&str]); 2] = [
    (
        WorkMode::Hybrid,
        "hybrid hybride",
        &["hybrid work", "hybrid role", "hybrid position", "(hybrid)", "hybrides arbeiten"],
    ),
    (
        WorkMode::Remote,
        "remote",
        &[
            "fully remote",
            "100% remote",
            "100 % remote",
            "(remote)",
            "remote position",
            "remote role",
            "homeoffice",
        ],
    ),
];
/// What else such a line may say beside the mode.
const MODE_WORDS: &str = "fully 100 work working position role only first in";
const MODE_LABELS: &str = "location workplace mode model arrangement standort arbeitsort";
const BEGINNERS: [&str; 6] =
    ["entry-level", "entry level", "0 to 2 years", "0-2 years", "0-1 year", "berufseinsteiger"];

/// Nouns that a grade's number or letter follows.
const GRADES: &str = "band grade level tier class scale eg entgeltgruppe stufe";

/// Weekly hours from which a job is full time.
const FULL_TIME_HOURS: Range<u32> = 35..60;
/// Weekly hours that mean part time. Fewer are more often those of one duty.
const PART_TIME_HOURS: Range<u32> = 10..30;

const CLOSING_CUES: [&str; 5] = ["apply", "application", "closing", "deadline", "bewerb"];
const CLOSING_WORDS: &str =
    "by before until closing close closes deadline bis bewerbungsfrist bewerbungsschluss";
/// Words after those among which the date begins, and the most words of a date.
const DATE_WORDS: usize = 7;

/// What was found of one fact.
pub(super) enum Found<T> {
    /// With its line.
    Value(T, usize),
    Question(AdvertQuestion),
    Nothing,
}

impl<T> Found<T> {
    pub fn asking(doubt: Doubt, line: Option<usize>, answers: Vec<AdvertAnswer>) -> Self {
        Found::Question(AdvertQuestion { doubt, line, answers })
    }

    /// The value and its line. A question goes to `questions`.
    fn take(self, questions: &mut Vec<AdvertQuestion>) -> (Option<T>, Option<usize>) {
        match self {
            Found::Value(value, line) => return (Some(value), Some(line)),
            Found::Question(question) => questions.push(question),
            Found::Nothing => {}
        }
        (None, None)
    }
}

/// An advert with the facts of its text. `aside` are the lines about the employer and the benefits.
pub fn read(text: String, headline: &str, language: &str, aside: &[Range<usize>], today: Day) -> Advert {
    let (lines, mut advert) = (lines::of(&text, aside), Advert::default());
    let amounts = pay::amounts(&lines);
    let Location { town, countries } =
        location::read(&lines, &hints(&pay::likely_currencies(&amounts), language));
    let (questions, sources) = (&mut advert.questions, &mut advert.sources);
    (advert.town, sources.town) = town.take(questions);
    let (found, written) = pay::settle(&amounts, &countries);
    let written = written.or_else(|| pay::without_amount(&lines).filter(|_| matches!(found, Found::Nothing)));
    (advert.pay, sources.pay) = found.take(questions);
    if let Some((words, line)) = written {
        (advert.pay_wording, sources.pay) = (Some(words), Some(line));
    }
    let mode;
    (mode, sources.mode) = self::mode(&lines).take(questions);
    (advert.closes, sources.closes) = closes(&lines, &countries, today).take(questions);
    (advert.hours, sources.hours) = hours(&lines).take(questions);
    if mode == Some(WorkMode::Remote) {
        questions.retain(|question| question.doubt != Doubt::Town);
    }
    sources.title = lines
        .iter()
        .find(|line| !headline.is_empty() && line.text.contains(headline))
        .map(|line| line.number);
    let is_for_beginners = |line: &Line<'_>| {
        let lower = line.text.to_lowercase();
        line.zone != Zone::Aside && BEGINNERS.iter().any(|cue| lower.contains(cue))
    };
    advert.career = lines.iter().any(is_for_beginners).then_some(CareerStage::Entry);
    (advert.title, advert.modes) = (title(headline, advert.town), Vec::from_iter(mode));
    advert.text = text;
    advert
}

/// The countries that the language suggests, or else the currencies. A currency's code begins with that of its country.
fn hints(currencies: &[&'static str], language: &str) -> Vec<&'static str> {
    match (LANGUAGE_COUNTRIES.iter().find(|(own, _)| *own == language), currencies) {
        (Some((_, countries)), _) => countries.split(' ').collect(),
        (None, ["EUR"]) => EURO_COUNTRIES.split(' ').collect(),
        (None, _) => currencies.iter().map(|code| &code[..2]).collect(),
    }
}

fn mode(lines: &[Line<'_>]) -> Found<WorkMode> {
    let stated = |line: &Line<'_>| {
        let lower = line.value.to_lowercase().replace(" - ", "|").replace(" in ", "|");
        let says = |part: &str, names: &str| {
            let words = || part.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
            words().any(|word| has(names, word))
                && words().all(|word| has(names, word) || has(MODE_WORDS, word) || word == "remote")
        };
        let parts = || lower.split(['(', ')', '|', '·', ',', ';', '/', '–', '\t']);
        MODES
            .iter()
            .find(|(_, names, _)| parts().any(|part| says(part, names)))
            .map(|(mode, ..)| (*mode, line.number))
    };
    let facts = lines.iter().filter(|line| line.zone == Zone::Head || line.is_labelled(MODE_LABELS));
    if let Some((mode, line)) = facts.filter_map(stated).min_by_key(|(mode, _)| *mode == WorkMode::Remote) {
        return Found::Value(mode, line);
    }
    let prose: Vec<(String, usize)> = lines
        .iter()
        .filter(|line| line.zone != Zone::Aside)
        .map(|line| (line.text.to_lowercase(), line.number))
        .collect();
    let mentioned = MODES.iter().find_map(|(mode, names, cues)| {
        // `Hybrid (2 days in the office).`
        let is_alone = |sentence: &str| {
            sentence
                .split(['(', '.', '–'])
                .flat_map(|part| part.split(" - "))
                .next()
                .is_some_and(|first| has(names, first.trim()))
        };
        prose
            .iter()
            .find(|(text, _)| cues.iter().any(|cue| text.contains(cue)) || text.split(". ").any(is_alone))
            .map(|(_, line)| (*mode, *line))
    });
    match mentioned {
        Some((WorkMode::Remote, line)) => Found::asking(
            Doubt::Remote,
            Some(line),
            [WorkMode::Remote, WorkMode::Hybrid].map(AdvertAnswer::Mode).into(),
        ),
        Some((mode, line)) => Found::Value(mode, line),
        None => Found::Nothing,
    }
}

/// Those at the top or under a label, or else the first that the description names.
fn hours(lines: &[Line<'_>]) -> Found<Hours> {
    let is_stated = |line: &Line<'_>| {
        line.zone == Zone::Head || line.is_labelled("type types hours schedule arbeitszeit")
    };
    let named = lines.iter().filter(|line| line.zone != Zone::Aside || is_stated(line));
    let named = named.filter_map(|line| Some((line, Hours::in_text(line.text)?)));
    named
        .min_by_key(|(line, _)| !is_stated(line))
        .or_else(|| {
            let own = lines.iter().filter(|line| line.zone != Zone::Aside || is_stated(line));
            let weeks = own
                .filter_map(|line| Some((line, weekly_hours(line.text).or_else(|| labelled_hours(line))?)));
            let (line, most) = weeks.max_by_key(|(_, most)| *most)?;
            let full =
                (FULL_TIME_HOURS.contains(&most) && line.is_labelled("hours")).then_some(Hours::FullTime);
            Some((line, PART_TIME_HOURS.contains(&most).then_some(Hours::PartTime).or(full)?))
        })
        .map_or(Found::Nothing, |(line, hours)| Found::Value(hours, line.number))
}

/// The whole hours of `15-20 hours per week`, unless they are a share of the work: `10 hours a week on site`.
fn weekly_hours(text: &str) -> Option<u32> {
    let text = text.to_lowercase().replace('/', " per ");
    let words = Vec::from_iter(text.split_whitespace());
    let stated = |at: usize| {
        let [number, unit, per, week, rest @ ..] = &words[at..] else { return None };
        let is_share =
            *week == "week" && rest.first().is_some_and(|next| has("of in on for at to with", next));
        let is_weekly = has("hours hrs", unit) && has("per a", per) && week.starts_with("week");
        let last = number.rsplit(['-', '–', '~']).next().filter(|_| is_weekly && !is_share)?;
        last.split(['.', ',']).next()?.parse::<u32>().ok()
    };
    (0..words.len()).filter_map(stated).max().filter(|_| !text.contains("overtime"))
}

/// The same where the label has the unit: `Hours: 22.5 per week`.
fn labelled_hours(line: &Line<'_>) -> Option<u32> {
    let value = Some(line.value).filter(|_| line.is_labelled("hours"))?;
    let (number, rest) = value.split_at(value.find([' ', '/']).unwrap_or(value.len()));
    let is_weekly =
        rest.is_empty() && line.is_labelled("weekly week") || matches!(rest.trim(), "weekly" | "pw");
    weekly_hours(&format!("{number} hours{}", if is_weekly { " per week" } else { rest }))
}

/// The last day for applications, in the order of day and month that the job's country has.
fn closes(lines: &[Line<'_>], countries: &[String], today: Day) -> Found<Day> {
    let order = match countries {
        [only] if only == "US" => Some(Order::MonthFirst),
        [only] if only != "CA" => Some(Order::DayFirst),
        _ => None,
    };
    let Some((written, line)) =
        lines.iter().find_map(|line| Some((closing_date(line.text, today)?, line.number)))
    else {
        return Found::Nothing;
    };
    if let Some(day) = written.day(None).or(written.day(order)) {
        return Found::Value(day, line);
    }
    let days = [Order::DayFirst, Order::MonthFirst].into_iter().filter_map(|order| written.day(Some(order)));
    Found::asking(Doubt::Closes, Some(line), days.map(AdvertAnswer::Closes).collect())
}

/// Where the first part of a headline ends. Separators within brackets do not count.
fn cut(text: &str) -> Option<usize> {
    let mut depth = 0_usize;
    text.char_indices().find_map(|(at, letter)| {
        depth = (depth + usize::from(letter == '(')).saturating_sub(usize::from(letter == ')'));
        let is_separator = [", ", " - ", " – ", " — ", " | "].iter().any(|mark| text[at..].starts_with(mark));
        (depth == 0 && is_separator).then_some(at)
    })
}

/// The job title in an advert's headline: without `(m/f/d)`, and without a department or town behind it.
pub fn title(headline: &str, town: Option<Town>) -> String {
    let title = titles::without_gender_marks(headline.trim_end_matches("- job post"));
    // An abbreviation alone says little: `CNA - Surgical Floor`.
    let is_whole =
        |head: &str| titles::is_title(head) && (head.len() > 4 || head.contains(char::is_lowercase));
    let is_town = |name: &str| town.is_some() && place::find(name).found() == town;
    // A broad word needs its field: `Manager, Clinical Trials`.
    let with_field = title.split_once(", ").and_then(|(head, rest)| {
        let field = &rest[..cut(rest).unwrap_or(rest.len())];
        let is_field = field.starts_with(char::is_uppercase)
            && place::namesakes(field, false).is_empty()
            && Hours::in_text(field).is_none();
        (!head.contains(' ') && is_field && !titles::is_certain(head, None))
            .then_some(head.len() + ", ".len() + field.len())
    });
    let end = cut(&title).filter(|at| is_whole(&title[..*at])).map(|at| with_field.unwrap_or(at));
    let title = &title[..end.unwrap_or(title.len())];
    // Brackets are kept or dropped whole: `Designer (Full-Time, San Francisco)`.
    let is_fact = |part: &str| Hours::in_text(part).is_some() || is_town(part.trim());
    let title = match title.strip_suffix(')').and_then(|rest| rest.rsplit_once(" (")) {
        Some((head, inner)) if cut(inner).is_some() && inner.split([',', '|']).any(is_fact) => head,
        _ => title,
    };
    title.rsplit_once(" in ").filter(|(_, name)| is_town(name)).map_or(title, |(head, _)| head).to_owned()
}

/// A title with the endings of its headline that say who may apply and at which grade: `(m/w/d)`, `- Band 5`.
pub(super) fn with_endings(title: &str, headline: &str) -> String {
    let spaced = headline.replace('(', " (");
    let marks = spaced
        .split_whitespace()
        .filter(|word| titles::is_gender_mark(word))
        .map(|word| word.trim_matches(','));
    let mark = marks.chain(headline.contains("(all genders)").then_some("(all genders)")).next();
    let bare = titles::without_gender_marks(headline);
    let (mut whole, mut rest) = (title.to_owned(), bare.strip_prefix(title).unwrap_or_default());
    whole.extend(mark.filter(|_| !title.is_empty()).map(|mark| format!(" {mark}")));
    while !title.is_empty() && cut(rest) == Some(0) {
        let start = rest.find(char::is_alphanumeric).unwrap_or(rest.len());
        let end = cut(&rest[start..]).map_or(rest.len(), |at| start + at);
        let part = Vec::from_iter(rest[start..end].split(' '));
        let is_grade = matches!(part[..], [noun, _] | [noun, _, _] if has(GRADES, &noun.to_lowercase()));
        whole.extend(is_grade.then_some(&rest[..end]));
        rest = &rest[end..];
    }
    whole
}

/// The closing date in a line. Without a year it is the next such day.
pub(super) fn closing_date(line: &str, today: Day) -> Option<Written> {
    let line = Some(line.to_lowercase()).filter(|line| CLOSING_CUES.iter().any(|cue| line.contains(cue)))?;
    // A label may touch its date, and the colon of a time must stay.
    let spaced = |piece: &str| match piece.strip_suffix(':') {
        Some(label) if label.ends_with(char::is_alphabetic) => format!("{label} "),
        _ => piece.to_owned(),
    };
    let line: String = line.split_inclusive(':').map(spaced).collect();
    let words: Vec<&str> = line.split_whitespace().collect();
    let cues = (0..words.len()).filter(|at| has(CLOSING_WORDS, words[*at].trim_matches(',')));
    let starts = cues.flat_map(|cue| cue + 1..words.len().min(cue + 1 + DATE_WORDS));
    let from = |at: usize| words[at..words.len().min(at + DATE_WORDS)].join(" ");
    let is_day = |written: &Written| {
        [Order::DayFirst, Order::MonthFirst].iter().any(|order| written.day(Some(*order)).is_some())
    };
    starts.map(|at| date::leading(&from(at), Some(today))).find(is_day)
}
