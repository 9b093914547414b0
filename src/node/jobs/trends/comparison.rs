//! Two periods compared: each skill's share in both, and whether its change is a trend.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    hub::trends::{Period, Row, Share, Trends, Verdict},
    limits::TREND_INTERVALS_MAX,
    skill::SkillId,
    time::Day,
    vocabulary::Vocabulary,
};

use super::{
    significance::{Fisher, Votes, threshold},
    week::{WeekCounts, monday_of, sunday_of},
};
use crate::api::jobs::trends::EMPLOYERS_MIN;

/// A skill that fewer employers ask for is not tested, and an interval with fewer has no point in the chart.
const FEW_EMPLOYERS: usize = 5;

/// The sums of some weeks.
#[derive(Default)]
struct Tally<'w> {
    postings: u64,
    employers: usize,
    skills: BTreeMap<&'w SkillId, Asked>,
}

#[derive(Clone, Copy, Default)]
struct Asked {
    votes: f64,
    postings: u64,
    employers: usize,
}

/// Compares the earlier of these weeks with the later. They are in order, none is before `since`, and each has postings.
pub(super) fn compare(
    weeks: &[(u32, WeekCounts)],
    since: u32,
    top: usize,
    today: Day,
    vocabulary: &Vocabulary,
) -> Trends {
    let whole = Tally::of(weeks.iter().map(|(_, counts)| counts));
    let empty = Trends {
        sample: whole.period(monday_of(since), today),
        occupation: None,
        occupations: Vec::new(),
        earlier: None,
        later: None,
        has_enough_data: false,
        incomplete_weeks: 0,
        intervals: Vec::new(),
        skills_total: 0,
        skills: Vec::new(),
    };
    let (Some(&(first, _)), Some(&(last, _))) = (weeks.first(), weeks.last()) else { return empty };
    let tally = |from: u32, to: u32| {
        let sums =
            Tally::of(weeks.iter().filter(|(week, _)| (from..=to).contains(week)).map(|(_, counts)| counts));
        let (from, to) = (monday_of(from), sunday_of(to).min(today.max(monday_of(to))));
        (sums.period(from, to), sums)
    };
    let middle = first_later_week(weeks).unwrap_or(first);
    let (earlier_period, earlier) = (middle > first).then(|| tally(first, middle - 1)).unzip();
    let (earlier, (later_period, later)) = (earlier.unwrap_or_default(), tally(middle, last));
    let has_enough_data = earlier.employers.min(later.employers) >= EMPLOYERS_MIN;

    let skills: BTreeSet<&SkillId> = earlier.skills.keys().chain(later.skills.keys()).copied().collect();
    let trends = if has_enough_data { trends(&skills, &earlier, &later) } else { BTreeMap::new() };
    let row = |skill: &&SkillId| Row {
        skill: (*skill).clone(),
        label: vocabulary.display_name(skill).into_owned(),
        trend: trends.get(*skill).copied().unwrap_or(Verdict::TooLittleData),
        earlier: earlier.share(skill),
        later: later.share(skill),
        employers: whole.asked(skill).employers as u32,
        series: Vec::new(),
    };
    let mut rows: Vec<Row> = skills.iter().map(row).collect();
    let is_clear = |row: &Row| matches!(row.trend, Verdict::Rising | Verdict::Falling);
    let size = |row: &Row| match is_clear(row) {
        true => f64::from(row.later.permille.abs_diff(row.earlier.permille)),
        // Weighted, or a period with a single employer would decide the order.
        false => earlier.asked(&row.skill).votes + later.asked(&row.skill).votes,
    };
    rows.sort_by(|a, b| is_clear(b).cmp(&is_clear(a)).then(size(b).total_cmp(&size(a))));
    rows.truncate(top);

    // A small sample gets fewer points, so that the chart does not show mostly noise.
    let points = ((earlier.employers + later.employers) / EMPLOYERS_MIN).clamp(2, TREND_INTERVALS_MAX);
    let step = (last - first + 1).div_ceil(points as u32);
    let mut intervals = Vec::new();
    for from in (first..=last).step_by(step as usize) {
        let (period, sums) = tally(from, last.min(from + step - 1));
        for row in &mut rows {
            row.series.push((sums.employers >= FEW_EMPLOYERS).then(|| sums.share(&row.skill).permille));
        }
        intervals.push(period);
    }
    let (earlier, later, skills_total) = (earlier_period, Some(later_period), skills.len() as u32);
    Trends { earlier, later, has_enough_data, intervals, skills_total, skills: rows, ..empty }
}

/// The week that divides the employers most evenly. It does not depend on any skill, or on the number of postings.
fn first_later_week(weeks: &[(u32, WeekCounts)]) -> Option<u32> {
    let employers =
        |counts: &WeekCounts| counts.groups.iter().map(|group| group.employer).collect::<BTreeSet<_>>().len();
    let sizes: Vec<usize> = weeks.iter().map(|(_, counts)| employers(counts)).collect();
    let all: usize = sizes.iter().sum();
    let at = (1..weeks.len()).min_by_key(|at| all.abs_diff(2 * sizes[..*at].iter().sum::<usize>()))?;
    Some(weeks[at].0)
}

/// The trend of each skill that enough employers ask for.
fn trends<'w>(
    skills: &BTreeSet<&'w SkillId>,
    earlier: &Tally<'_>,
    later: &Tally<'_>,
) -> BTreeMap<&'w SkillId, Verdict> {
    let fisher = Fisher::new(earlier.employers + later.employers);
    let tested: Vec<(&SkillId, f64)> = skills
        .iter()
        .filter(|skill| earlier.asked(skill).employers + later.asked(skill).employers >= FEW_EMPLOYERS)
        .map(|skill| (*skill, fisher.p_value(earlier.votes(skill), later.votes(skill))))
        .collect();
    let most = threshold(tested.iter().map(|(_, p)| *p).collect());
    let trend = |skill: &SkillId, p: f64| match most.is_some_and(|most| p <= most) {
        true if later.fraction(skill) > earlier.fraction(skill) => Verdict::Rising,
        true => Verdict::Falling,
        false => Verdict::NoClearChange,
    };
    tested.into_iter().map(|(skill, p)| (skill, trend(skill, p))).collect()
}

impl<'w> Tally<'w> {
    fn of(weeks: impl Iterator<Item = &'w WeekCounts>) -> Self {
        let mut employers: BTreeMap<u64, (u64, BTreeMap<&SkillId, u64>)> = BTreeMap::new();
        for counts in weeks {
            for group in &counts.groups {
                let (postings, skills) = employers.entry(group.employer).or_default();
                *postings += u64::from(group.postings);
                for (skill, count) in
                    group.skills.iter().filter_map(|(at, n)| Some((counts.skills.get(*at)?, *n)))
                {
                    *skills.entry(skill).or_default() += u64::from(count);
                }
            }
        }
        let mut tally = Tally { employers: employers.len(), ..Tally::default() };
        for (postings, skills) in employers.into_values() {
            tally.postings += postings;
            for (skill, count) in skills {
                let asked = tally.skills.entry(skill).or_default();
                asked.votes += count as f64 / postings as f64;
                asked.postings += count;
                asked.employers += 1;
            }
        }
        tally
    }

    fn period(&self, from: Day, to: Day) -> Period {
        Period { from, to, postings: self.postings as u32, employers: self.employers as u32 }
    }

    fn asked(&self, skill: &SkillId) -> Asked {
        self.skills.get(skill).copied().unwrap_or_default()
    }

    fn votes(&self, skill: &SkillId) -> Votes {
        Votes { asking: self.asked(skill).votes, employers: self.employers }
    }

    fn fraction(&self, skill: &SkillId) -> f64 {
        self.asked(skill).votes / self.employers.max(1) as f64
    }

    fn share(&self, skill: &SkillId) -> Share {
        let Asked { postings, employers, .. } = self.asked(skill);
        let permille = (1000.0 * self.fraction(skill)).round() as u16;
        Share { permille, postings: postings as u32, employers: employers as u32 }
    }
}
