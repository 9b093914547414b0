//! What the dated jobs of a CV say together: the time in the main work, the latest title, and the employers.

use std::cmp::Reverse;

use serde::{Deserialize, Serialize};

use super::{
    Period,
    employers::{Anchor, Employers, is_duty},
    language::words,
    tenure::Tenure,
};
use crate::{career::Experience, text::shown, vocabulary::namesakes::has_words};

/// Words of a line that holds only a part of a job's dates.
const DATE_WORDS: usize = 3;
/// Lines from a job's dates to its title, with both. The dates may take three.
const TITLE_LINES: usize = 4;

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
    /// The names that stand beside the job titles.
    pub employers: Employers,
    /// The jobs that are or may be the main work, the latest first, each with its line.
    tenures: Vec<(Tenure, Kinship, String)>,
}

impl Employment {
    /// `jobs` are in order, the latest first. `history` are the lines of the work history, and `untitled` those of them whose
    /// dates belong to no job. `titles` are the owner's own.
    pub(super) fn of(
        jobs: &[Job<'_>],
        lines: &[&str],
        history: &[usize],
        untitled: &[(usize, Kinship)],
        titles: &[String],
    ) -> Employment {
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
        }
        for (at, kinship) in untitled {
            employment.tenures.extend(tenure(lines, *at).map(|tenure| (tenure, *kinship, shown(lines[*at]))));
        }
        let titled = jobs.iter().map(|job| Anchor { line: job.line, title: job.written, period: job.period });
        // One date alone may be that of a paper or a passport.
        let dated = untitled
            .iter()
            .filter(|(at, _)| tenure(lines, *at).is_some())
            .filter_map(|(at, _)| Some(Anchor { line: *at, title: "", period: Period::of(lines[*at])? }));
        let mut anchors = Vec::from_iter(titled.chain(dated));
        anchors.sort_by_key(|anchor| Reverse(anchor.period));
        employment.latest = latest(jobs, &anchors, lines, titles);
        employment.employers = Employers::of(&anchors, lines, history);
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

/// The title of a job that ends last, with its line. Where that line runs on into the employer, the headline or another job
/// may tell which of its words are the title.
fn latest(
    jobs: &[Job<'_>],
    anchors: &[Anchor<'_>],
    lines: &[&str],
    titles: &[String],
) -> Option<(String, String)> {
    let is_last = |period: Period| !anchors.iter().any(|other| other.period.ends_after(period));
    let read =
        jobs.iter().filter(|job| is_last(job.period)).find_map(|job| Some((job.own.clone()?, job.line)));
    let repeated = || {
        let dates = anchors.iter().filter(|one| one.title.is_empty() && is_last(one.period));
        let near = dates.flat_map(|one| (one.line..lines.len()).take(TITLE_LINES));
        near.filter(|at| !is_duty(lines[*at]))
            .find_map(|at| Some((titles.iter().find(|title| has_words(lines[at], title))?.clone(), at)))
    };
    read.or_else(repeated).map(|(title, at)| (title, shown(lines[at])))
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
