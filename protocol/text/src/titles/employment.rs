//! What the dated jobs of a CV say together: the time in the main work, the latest title, and the employers.

use serde::{Deserialize, Serialize};

use super::{Period, entry::pieces, is_among, language::words, tenure::Tenure};
use crate::{career::Experience, place, stems::normalised, text::shown};

/// Words of a line that holds only a part of a job's dates.
const DATE_WORDS: usize = 3;
/// Words of an employer's name.
const NAME_WORDS: usize = 8;
/// What stands beside a job title and names nobody, normalised.
const NO_NAMES: &str = "company name city state employer remote hybrid freelance self employed full part time contract \
    permanent temporary internship to and till until date ongoing responsibilities duties achievements \
    description position role designation title duration period organisation organization location years \
    year months month held job from industry subject e mail professional work experience vollzeit teilzeit \
    bis";

/// Legal forms, and other words with which organisations' names end.
const ORGANISATIONS: &str = "ltd limited llc llp inc corp corporation co plc gmbh ag kg sa sarl srl bv pvt pte pty group trust \
    hospital bank university council";

/// Whether a job is the same work as the main one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Kinship {
    Same,
    Unclear,
    Other,
}

/// A job title with dates.
pub(super) struct Job<'c> {
    pub written: &'c str,
    /// The title as it may be published, if the CV clearly states it.
    pub own: Option<String>,
    pub line: usize,
    pub period: Period,
    pub kinship: Kinship,
}

/// A CV's work history. It quotes the document, so it is never stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Employment {
    /// The title of the latest job without its employer, and its line.
    pub latest: Option<(String, String)>,
    /// The names that stand beside the job titles, the latest first. They are guesses.
    pub employers: Vec<String>,
    /// The jobs that are or may be the main work, the latest first, each with its line.
    tenures: Vec<(Tenure, Kinship, String)>,
}

impl Employment {
    /// `jobs` are in order, the latest first. `untitled` are the lines of the work history whose dates belong to none of them.
    pub(super) fn of(jobs: &[Job<'_>], lines: &[&str], untitled: &[(usize, Kinship)]) -> Employment {
        let mut employment = Employment::default();
        for job in jobs {
            let near = [0, 1, -1, 2, -2].into_iter().filter_map(|step| job.line.checked_add_signed(step));
            let mut near = near.filter(|at| *at < lines.len());
            let dated = near.find(|at| Period::of(lines[*at]) == Some(job.period)).unwrap_or(job.line);
            if let Some(tenure) = tenure(lines, dated).filter(|_| job.kinship != Kinship::Other) {
                let line = if dated == job.line {
                    lines[dated]
                } else {
                    &format!("{}, {}", job.written, lines[dated])
                };
                employment.tenures.push((tenure, job.kinship, shown(line)));
            }
            let is_free = |at: &usize| {
                lines.get(*at).is_some_and(|line| !is_duty(line))
                    && jobs.iter().all(|other| other.line != *at)
            };
            let beside = [1, -1, 2, -2]
                .into_iter()
                .filter_map(|step| job.line.checked_add_signed(step))
                .filter(is_free);
            let names = [job.line].into_iter().chain(beside).flat_map(|at| names(lines[at], job.written));
            let name = names.min_by_key(|name| doubt(name));
            employment.employers.extend(name.filter(|name| !employment.employers.contains(name)));
        }
        for (at, kinship) in untitled {
            employment.tenures.extend(tenure(lines, *at).map(|tenure| (tenure, *kinship, shown(lines[*at]))));
        }
        let is_latest = |job: &&Job<'_>| {
            !untitled
                .iter()
                .filter_map(|(at, _)| Period::of(lines[*at]))
                .any(|period| period.ends_after(job.period))
        };
        employment.latest =
            jobs.first().filter(is_latest).and_then(|job| Some((job.own.clone()?, shown(lines[job.line]))));
        employment
    }

    /// The years in the main work up to a month, and the line of its latest job. `None` where the band depends on a job that
    /// may be other work.
    pub fn experience(&self, now: (u16, u8)) -> Option<(Experience, &str)> {
        let band = |is_counted: fn(Kinship) -> bool| {
            let counted = self.tenures.iter().filter(|(_, kinship, _)| is_counted(*kinship));
            Experience::of_years(Tenure::months(counted.map(|(tenure, ..)| *tenure), now) / 12)
        };
        let (.., line) = self.tenures.iter().find(|(_, kinship, _)| *kinship == Kinship::Same)?;
        let least = band(|kinship| kinship == Kinship::Same);
        (least == band(|_| true)).then_some((least, line))
    }
}

/// That of a line, whose end may have lines of its own.
fn tenure(lines: &[&str], at: usize) -> Option<Tenure> {
    let is_part = |line: &&&str| words(line).count() <= DATE_WORDS;
    let (before, after) = (lines[..at].iter().rev().take(2), lines[at + 1..].iter().take(2));
    let joined = |parts: Vec<&&str>| {
        Tenure::of(&parts.iter().fold(lines[at].to_owned(), |all, part| all + " " + part))
    };
    Tenure::of(lines[at])
        .or_else(|| joined(after.take_while(is_part).collect()))
        .or_else(|| joined(before.take_while(is_part).collect()))
}

/// Whether a line describes work: `Managed the stock`.
fn is_duty(line: &str) -> bool {
    line.split(' ').filter(|word| word.len() > 3 && word.chars().all(char::is_lowercase)).count() > 1
}

/// The pieces of a line that are written as names, and are neither the job's title nor a place.
fn names(line: &str, title: &str) -> Vec<String> {
    let is_place = |name: &str| {
        name.len() == 2 || place::country(name).found().is_some() || place::find(name).found().is_some()
    };
    let is_name = |name: &&str| {
        let all: Vec<&str> = name.split(' ').filter(|word| word.contains(char::is_alphabetic)).collect();
        let capitalised = all.iter().filter(|word| word.contains(char::is_uppercase)).count();
        (1..=NAME_WORDS).contains(&all.len())
            && all[0].contains(char::is_uppercase)
            && 2 * capitalised > all.len()
            && !words(&normalised(name)).all(|word| is_among(NO_NAMES, word) || is_among(ORGANISATIONS, word))
            && !super::is_title(name)
            && !is_place(name)
    };
    let pieces = pieces(&line.replacen(title, "|", 1));
    let parts =
        pieces.iter().flat_map(|piece| piece.split([',', '–', '—'])).flat_map(|part| part.split(" - "));
    parts
        .map(|part| part.trim_matches([' ', '-']).trim_start_matches("to "))
        .filter(is_name)
        .map(shown)
        .collect()
}

/// Least for a name with a legal form, and most for one that may be a department: `Investment Compliance`.
fn doubt(name: &str) -> u8 {
    let plain = normalised(name);
    match words(&plain).skip(1).any(|word| is_among(ORGANISATIONS, word)) {
        true => 0,
        false => 1 + u8::from(words(&plain).all(|word| word == "and" || super::is_title_word(word))),
    }
}
