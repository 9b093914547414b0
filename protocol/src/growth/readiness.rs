//! How ready somebody is for a job: the gap with related skills, the job's occupation and its licences.
//!
//! Specification: `spec/growth.md`, "Readiness".

use super::{
    Basis, Coverage, Credit, Gap, Line, Need, State,
    coverage::{FULL, SHOWN, is_presumable},
    gap,
};
use crate::{ranking::SCALE, skill::SkillId, vocabulary::licence};

/// The factor of a job's skills for somebody who already works in its occupation.
const PRACTISED: u32 = 500;
/// The cap in percent without a licence to practise, for somebody outside the licensed occupation.
const CAP_BARRED: u64 = 25;
/// The cap in percent without any other required licence or certificate.
const CAP_MISSING: u64 = 70;

/// A gap with its reasons.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Readiness<'a> {
    /// The needs and their points.
    pub gap: Gap,
    /// For each line, the claim that earns its points. An occupation without one earns through the job's skills.
    pub credits: Vec<Option<Credit<'a>>>,
}

impl<'a> Coverage<'a> {
    /// How far the claims meet what a job requires. `usual` is as for [`gap()`].
    pub fn readiness(&self, must: &[Need], usual: impl Fn(&SkillId) -> u32) -> Readiness<'a> {
        let mut readiness = self.uncapped(must, usual);
        let gap = &mut readiness.gap;
        if let Some(cap) = must.iter().filter_map(|need| self.cap(need)).min() {
            let (ready, allowed) = (gap.ready(), (gap.of() * cap).div_ceil(100));
            if ready > allowed {
                gap.0.iter_mut().for_each(|line| line.points = (line.points * allowed).div_ceil(ready));
            }
        }
        readiness
    }

    /// The same without caps, for what a job only prefers.
    pub fn uncapped(&self, needs: &[Need], usual: impl Fn(&SkillId) -> u32) -> Readiness<'a> {
        let mut gap = gap(needs, &[], |skill| self.vocabulary.idf(skill), usual);
        give_occupations_half(&mut gap.0);
        let occupation = needs.iter().filter(|need| need.is_occupation()).find_map(|need| self.meeting(need));
        let practised = occupation.map(|credit| Credit {
            basis: Basis::Typical,
            factor: PRACTISED,
            reason: "part of that work",
            ..credit
        });
        let credits = gap.0.iter_mut().map(|line| self.score(line, practised)).collect();
        let mut readiness = Readiness { gap, credits };
        readiness.credit_occupations_by_skills(needs);
        readiness
    }

    /// The highest readiness, in percent, if `need` is a required licence that is not held.
    pub fn cap(&self, need: &Need) -> Option<u64> {
        let holds = |skills: &[SkillId]| self.credits(skills).any(|credit| credit.can_meet());
        let bars = |id: &SkillId| {
            licence::get(id).is_some_and(|one| {
                one.is_statutory && !one.occupations.is_empty() && !holds(&one.occupations)
            })
        };
        (need.is_licence() && !holds(&need.any_of))
            .then(|| if need.any_of.iter().all(bars) { CAP_BARRED } else { CAP_MISSING })
    }

    /// Fills in a line that has earned nothing yet.
    fn score(&self, line: &mut Line, practised: Option<Credit<'a>>) -> Option<Credit<'a>> {
        let need = &line.need;
        let practised = practised.filter(|_| is_presumable(need.skill(), self.vocabulary));
        let best = self.credits(&need.any_of).chain(practised).rev().max_by_key(|credit| {
            (
                credit.meets(need),
                credit.points(line.share, need),
                credit.can_meet(),
                credit.held.level,
                credit.held.tier,
            )
        })?;
        let level = self.credits(&need.any_of).filter(Credit::can_meet).map(|credit| credit.level()).max();
        line.state = match level {
            Some(_) if best.meets(need) => State::Met,
            Some(level) if level >= need.level => State::Prove,
            Some(_) => State::Raise,
            None if best.basis == Basis::Typical => State::Ask,
            None => line.state.min(State::Near),
        };
        line.points = best.points(line.share, need);
        line.held = Some(best.held.clone());
        Some(best)
    }
}

impl Readiness<'_> {
    /// Somebody with all of a job's skills is ready whatever their title. The square keeps a few generic skills from counting
    /// as experience; beside a neighbouring occupation they count in full.
    fn credit_occupations_by_skills(&mut self, needs: &[Need]) {
        let others = || self.gap.0.iter().filter(|line| !line.need.is_occupation());
        let earned: u64 = others().map(|line| line.points).sum();
        let of = others().map(|line| line.share).sum::<u64>().max(1);
        let are_met = others().all(|line| line.state == State::Met);
        for (line, credit) in self.gap.0.iter_mut().zip(&mut self.credits) {
            if !line.need.follows_from(needs) {
                continue;
            }
            if credit.is_some_and(|credit| !credit.can_meet()) {
                let most = line.share * u64::from(SHOWN) / u64::from(FULL);
                line.points = most.min(line.points + line.share * earned / of);
            }
            let points = line.share * earned / of * earned / of;
            if points > line.points {
                (line.points, line.held, *credit) = (points, None, None);
            }
            if are_met {
                line.state = State::Met;
            }
        }
    }
}

/// Occupations share one half, all other needs the other, where there are both.
fn give_occupations_half(lines: &mut [Line]) {
    let mut totals = [0, 0];
    for line in lines.iter() {
        totals[usize::from(line.need.is_occupation())] += line.share;
    }
    if !totals.contains(&0) {
        for line in lines {
            line.share = SCALE / 2 * line.share / totals[usize::from(line.need.is_occupation())];
        }
    }
}
