//! The months from which and until which a line says that a job was held.

use serde::{Deserialize, Serialize};

use super::{Period, language::words};
use crate::stems::normalised;

/// How the names of the months begin, normalised.
const MONTHS: [&str; 12] = [
    "jan ene gen sty ian",
    "feb fev lut",
    "mar mrz maa mrt",
    "apr abr avr kwi",
    "may mai mag mei maj",
    "jun juin giu cze iun",
    "jul juil lug lip iul",
    "aug ago aou sie",
    "sep set wrz",
    "oct okt ott out paz",
    "nov lis noi",
    "dec dez dic gru",
];
/// No month has a longer name.
const MONTH_BYTES: usize = 11;
/// Where only a year is stated, a job is taken to begin and end in its middle.
const MIDDLE: u32 = 6;

/// The time in a job, in months since the year 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Tenure {
    start: u32,
    /// The month after its last; `None` while it goes on.
    end: Option<u32>,
}

impl Tenure {
    /// `None` unless the line has a start, and an end or a word for the present.
    pub fn of(line: &str) -> Option<Tenure> {
        let (period, plain) = (Period::of(line)?, normalised(line));
        let all: Vec<&str> = words(&plain).collect();
        let is_iso = |year: &str, month: &str| {
            plain.contains(&format!("{year}-{month}")) && !plain.contains(&format!("{year}-{month}/"))
        };
        let date = |(at, word): (usize, &&str)| {
            let year = word.parse::<u32>().ok().filter(|year| (1900..2100).contains(year))?;
            let after = all.get(at + 1).filter(|next| next.len() == 2 && is_iso(word, next));
            let before = || at.checked_sub(1).map(|at| &all[at]);
            // In `2015-03/2018` and `03.2015-03.2018` the number belongs to the later year.
            let is_own = |month: &&&str| !plain.contains(&format!("{word}-{month}."));
            Some((year, after.filter(is_own).or_else(before).and_then(|word| month(word))))
        };
        let dates: Vec<(u32, Option<u32>)> = all.iter().enumerate().filter_map(date).collect();
        let (first, last) = (dates.iter().min()?, dates.iter().max()?);
        let start = 12 * first.0 + first.1.map_or(MIDDLE, |month| month - 1);
        let end = 12 * last.0 + last.1.unwrap_or(MIDDLE);
        (period.is_ongoing() || dates.len() > 1)
            .then(|| Tenure { start, end: (!period.is_ongoing()).then_some(end) })
    }

    /// The months in any of these jobs up to a month, from 1. Jobs at the same time count once.
    pub fn months(jobs: impl IntoIterator<Item = Tenure>, (year, month): (u16, u8)) -> u32 {
        let (now, mut jobs) = (12 * u32::from(year) + u32::from(month), Vec::from_iter(jobs));
        jobs.sort();
        let (mut months, mut counted_until) = (0, 0);
        for Tenure { start, end } in jobs {
            let end = end.map_or(now, |end| end.min(now));
            months += end.saturating_sub(start.max(counted_until));
            counted_until = counted_until.max(end);
        }
        months
    }
}

/// The month that a number or a name means, from 1.
fn month(word: &str) -> Option<u32> {
    let is_named =
        |names: &str| word.len() <= MONTH_BYTES && names.split(' ').any(|name| word.starts_with(name));
    let named = || MONTHS.iter().zip(1..).find(|(names, _)| is_named(names)).map(|(_, number)| number);
    word.parse().ok().filter(|number| (1..=12).contains(number)).or_else(named)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn months(lines: &[&str]) -> u32 {
        Tenure::months(lines.iter().filter_map(|line| Tenure::of(line)), (2027, 1))
    }

    #[test]
    fn dates_are_read_as_people_write_them() {
        for line in [
            "Cook, March 2015 - Feb. 2018",
            "03/2015 – 02/2018 Koch",
            "03.2015-02.2018",
            "03/2015-02/2018",
            "2015-03-01 - 2018-02-28",
            "März 2015 bis Februar 2018",
            "2015-2018",
        ] {
            assert_eq!(months(&[line]), 36, "{line}");
        }
        assert_eq!(months(&["Feb 2026 - present"]), 12);
        assert_eq!(months(&["Feb 2026 - till date"]), 12);
        assert_eq!(months(&["Cook, 2015", "Date of issue: 2016"]), 0);
    }

    #[test]
    fn breaks_do_not_count_and_jobs_at_one_time_count_once() {
        assert_eq!(months(&["2010 - 2012", "2020 - 2023", "2021 - 2022", "2030 - 2040"]), 60);
    }

    proptest! {
        #[test]
        fn no_job_lasts_beyond_the_present(line in "((19|20)[0-9]{2}|[0-9]{1,2}|May|now|é|[-/. ]){0,12}") {
            prop_assert!(months(&[&line]) <= 12 * 128);
        }
    }
}
