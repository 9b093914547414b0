//! The arithmetic of readiness, on jobs whose skills are positions in a table.
//!
//! What a skill means to a person is looked up once, however many jobs ask for it. [`Coverage::readiness`] explains the
//! same marks, so a ranking and its explanations agree to the point.
//!
//! Specification: `spec/growth.md`, "Readiness".

use std::cell::OnceCell;

use super::{
    Basis, Coverage, Credit, Demand, State,
    coverage::{FULL, SHOWN, is_presumable},
    demand::most_wanted_first,
};
use crate::{
    ranking::SCALE,
    skill::{Level, SkillId, Tier},
    vocabulary::licence,
};

/// The factor of a job's skills for somebody who already works in its occupation.
const PRACTISED: u32 = 500;

/// One skill of a need. A job is a slice of these: each need's skill, followed by its alternatives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NeedTerm {
    /// Its position in the table of a [`Scorer`].
    pub skill: usize,
    level: Level,
    tier: Tier,
    /// Whether it stands in for the skill before it.
    pub is_alternative: bool,
}

/// How ready somebody is for a job, without the reasons.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    /// As [`Gap::percent`](super::Gap::percent).
    pub percent: u64,
    /// As [`Gap::ready`](super::Gap::ready).
    pub ready: u64,
    /// Needs that are met, without occupations.
    pub met: usize,
    /// Needs, without occupations.
    pub required: usize,
    /// Whether an occupation that the job asks for is met.
    pub is_own_occupation: bool,
}

/// Scores any number of jobs for one person. Its methods panic on a term whose skill is not in the table.
#[derive(Debug)]
pub struct Scorer<'c, 'a> {
    coverage: &'c Coverage<'a>,
    skills: Vec<Asked<'c, 'a>>,
}

/// What a skill means to the person, whichever job asks for it.
#[derive(Debug)]
struct Asked<'c, 'a> {
    id: &'c SkillId,
    credits: &'c [Credit<'a>],
    neighbouring: Option<Credit<'a>>,
    is_occupation: bool,
    is_licence: bool,
    weight: OnceCell<u32>,
}

/// What one need earns.
pub(super) struct Mark<'a> {
    pub share: u64,
    pub points: u64,
    /// As far as claims decide it: how usual a skill is can only improve on it.
    pub state: State,
    pub credit: Option<Credit<'a>>,
    is_occupation: bool,
}

impl NeedTerm {
    /// The terms of one need, given the positions of its skills.
    pub fn of(
        skills: impl Iterator<Item = usize>,
        level: Level,
        tier: Tier,
    ) -> impl Iterator<Item = NeedTerm> {
        skills.enumerate().map(move |(at, skill)| NeedTerm { skill, level, tier, is_alternative: at > 0 })
    }
}

impl<'c, 'a> Scorer<'c, 'a> {
    /// A scorer for jobs whose terms are positions in `skills`.
    pub fn new(coverage: &'c Coverage<'a>, skills: impl IntoIterator<Item = &'c SkillId>) -> Self {
        let asked = |id: &'c SkillId| Asked {
            id,
            credits: coverage.credits_for(id),
            neighbouring: coverage.neighbouring(id),
            is_occupation: id.is_occupation(),
            is_licence: licence::is_exact(id),
            weight: OnceCell::new(),
        };
        Scorer { coverage, skills: skills.into_iter().map(asked).collect() }
    }

    /// The totals of [`Coverage::readiness`] for what a job requires.
    pub fn totals(&self, must: &[NeedTerm]) -> Totals {
        let required = needs(must).filter(|need| !self.is_occupation(need)).count();
        // Most jobs are in other fields.
        if self.credits(must).next().is_none() {
            return Totals { required, ..Totals::default() };
        }
        let marks = self.capped(must);
        let (ready, of) = sums(marks.iter());
        let met = || marks.iter().filter(|mark| mark.state == State::Met);
        Totals {
            percent: 100 * ready / of.max(1),
            ready,
            met: met().filter(|mark| !mark.is_occupation).count(),
            required,
            is_own_occupation: met().any(|mark| mark.is_occupation),
        }
    }

    /// As [`demand`](super::demand()) of the jobs' [`requirements`](super::requirements()). Each job comes with a number for
    /// its organisation.
    pub fn demand(&self, mut jobs: Vec<(usize, &[NeedTerm])>) -> Vec<Demand> {
        // In this order an organisation is new to a skill if it is not the last that was counted.
        jobs.sort_unstable_by_key(|(by, _)| *by);
        let mut voices = vec![[(0, None); 2]; self.skills.len()];
        for (by, must) in jobs {
            let mut count = |need: &[NeedTerm], column: usize| {
                for term in need {
                    let (organisations, last) = &mut voices[term.skill][column];
                    *organisations += usize::from(last.replace(by) != Some(by));
                }
            };
            let required = || needs(must).filter(|need| !self.follows_from(need, must));
            required().for_each(|need| count(need, 0));
            let mut open = required().filter(|need| !self.is_met(need));
            if let (Some(last), None) = (open.next(), open.next()) {
                count(last, 1);
            }
        }
        let row =
            |(skill, [(organisations, _), (opens, _)]): (&Asked<'_, '_>, [(usize, Option<usize>); 2])| {
                (organisations > 0).then(|| Demand { skill: skill.id.clone(), organisations, opens })
            };
        most_wanted_first(self.skills.iter().zip(voices).filter_map(row).collect())
    }

    /// The marks of what a job requires, scaled down where a licence is missing.
    pub(super) fn capped(&self, must: &[NeedTerm]) -> Vec<Mark<'a>> {
        let mut marks = self.marks(must);
        let licences = needs(must).filter(|need| self.asked(need).all(|skill| skill.is_licence));
        let caps = licences.filter_map(|need| self.coverage.cap_of(self.asked(need).map(|skill| skill.id)));
        if let Some(cap) = caps.min() {
            let (ready, of) = sums(marks.iter());
            let allowed = (of * cap).div_ceil(100);
            if ready > allowed {
                marks.iter_mut().for_each(|mark| mark.points = (mark.points * allowed).div_ceil(ready));
            }
        }
        marks
    }

    /// A mark for each need.
    pub(super) fn marks(&self, job: &[NeedTerm]) -> Vec<Mark<'a>> {
        let mut marks = self.shares(job);
        let occupation = needs(job).filter(|need| self.is_occupation(need)).find_map(|need| {
            let meeting = self.credits(need).filter(|credit| credit.reaches(need[0].level, need[0].tier));
            meeting.max_by_key(|credit| credit.factor)
        });
        let practised = occupation.map(|credit| Credit {
            basis: Basis::Typical,
            factor: PRACTISED,
            reason: "part of that work",
            ..credit
        });
        for (mark, need) in marks.iter_mut().zip(needs(job)) {
            self.score(mark, need, practised);
        }
        self.credit_occupations_by_skills(&mut marks, job);
        marks
    }

    /// Needs share the points by rarity. Occupations share one half, all other needs the other, where there are both.
    fn shares(&self, job: &[NeedTerm]) -> Vec<Mark<'a>> {
        let weight =
            |skill: &Asked<'_, '_>| *skill.weight.get_or_init(|| self.coverage.vocabulary.idf(skill.id));
        let unscored = |need: &[NeedTerm]| Mark {
            share: self.asked(need).map(weight).max().unwrap_or_default().into(),
            points: 0,
            state: State::New,
            credit: None,
            is_occupation: self.is_occupation(need),
        };
        let mut marks: Vec<Mark<'a>> = needs(job).map(unscored).collect();
        let (_, total) = sums(marks.iter());
        let mut halves = [0, 0];
        for mark in &mut marks {
            mark.share = SCALE * mark.share / total.max(1);
            halves[usize::from(mark.is_occupation)] += mark.share;
        }
        if !halves.contains(&0) {
            for mark in &mut marks {
                mark.share = SCALE / 2 * mark.share / halves[usize::from(mark.is_occupation)];
            }
        }
        marks
    }

    /// Fills in a mark that has earned nothing yet.
    fn score(&self, mark: &mut Mark<'a>, need: &[NeedTerm], practised: Option<Credit<'a>>) {
        let NeedTerm { skill, level, tier, .. } = need[0];
        let practised = practised.filter(|_| is_presumable(self.skills[skill].id, self.coverage.vocabulary));
        let best = self.credits(need).chain(practised).rev().max_by_key(|credit| {
            (
                credit.reaches(level, tier),
                credit.points(mark.share, level, tier),
                credit.can_meet(),
                credit.held.level,
                credit.held.tier,
            )
        });
        let Some(best) = best else { return };
        mark.state = match self.credits(need).filter(Credit::can_meet).map(|credit| credit.level()).max() {
            Some(_) if best.reaches(level, tier) => State::Met,
            Some(held) if held >= level => State::Prove,
            Some(_) => State::Raise,
            None if best.basis == Basis::Typical => State::Ask,
            None => State::Near,
        };
        mark.points = best.points(mark.share, level, tier);
        mark.credit = Some(best);
    }

    /// Somebody with all of a job's skills is ready whatever their title. The square keeps a few generic skills from counting
    /// as experience; beside a neighbouring occupation they count in full.
    fn credit_occupations_by_skills(&self, marks: &mut [Mark<'a>], job: &[NeedTerm]) {
        let others = || marks.iter().filter(|mark| !mark.is_occupation);
        let (earned, of) = sums(others());
        let (of, are_met) = (of.max(1), others().all(|mark| mark.state == State::Met));
        for (mark, _) in marks.iter_mut().zip(needs(job)).filter(|(_, need)| self.follows_from(need, job)) {
            if mark.credit.is_some_and(|credit| !credit.can_meet()) {
                let most = mark.share * u64::from(SHOWN) / u64::from(FULL);
                mark.points = most.min(mark.points + mark.share * earned / of);
            }
            let points = mark.share * earned / of * earned / of;
            if points > mark.points {
                (mark.points, mark.credit) = (points, None);
            }
            if are_met {
                mark.state = State::Met;
            }
        }
    }

    fn asked(&self, terms: &[NeedTerm]) -> impl DoubleEndedIterator<Item = &Asked<'c, 'a>> + Clone {
        terms.iter().map(|term| &self.skills[term.skill])
    }

    fn credits(&self, terms: &[NeedTerm]) -> impl DoubleEndedIterator<Item = Credit<'a>> {
        self.asked(terms).flat_map(|skill| skill.credits.iter().copied().chain(skill.neighbouring))
    }

    fn is_occupation(&self, need: &[NeedTerm]) -> bool {
        self.asked(need).all(|skill| skill.is_occupation)
    }

    /// Whether the need is an occupation that is also met by meeting all skills of the job.
    fn follows_from(&self, need: &[NeedTerm], job: &[NeedTerm]) -> bool {
        self.is_occupation(need) && need[0].tier == Tier::Claimed && self.asked(job).any(Asked::has_levels)
    }

    fn is_met(&self, need: &[NeedTerm]) -> bool {
        self.asked(need).any(|skill| {
            let level = if skill.has_levels() { need[0].level } else { Level::MIN };
            skill.credits.iter().any(|credit| credit.reaches(level, need[0].tier))
        })
    }
}

impl Asked<'_, '_> {
    fn has_levels(&self) -> bool {
        !self.is_occupation && !self.is_licence
    }
}

/// The needs of a job. None is empty.
fn needs(job: &[NeedTerm]) -> impl Iterator<Item = &[NeedTerm]> {
    job.chunk_by(|_, next| next.is_alternative)
}

/// Points and shares.
fn sums<'m, 'a: 'm>(marks: impl Iterator<Item = &'m Mark<'a>>) -> (u64, u64) {
    marks.fold((0, 0), |(points, shares), mark| (points + mark.points, shares + mark.share))
}
