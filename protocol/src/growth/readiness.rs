//! How ready somebody is for a job: the gap with related skills, the job's occupation and its licences.
//!
//! Specification: `spec/growth.md`, "Readiness".

use super::{Coverage, Credit, Gap, Need, NeedTerm, Scorer, gap, scoring::Mark};
use crate::{skill::SkillId, vocabulary::licence};

/// The cap in percent without a licence to practise, for somebody outside the licensed occupation.
const CAP_BARRED: u64 = 25;
/// The cap in percent without any other required licence or certificate.
const CAP_MISSING: u64 = 70;

/// A gap with its reasons.
#[derive(Clone, Debug)]
pub struct Readiness<'a> {
    /// The needs and their points.
    pub gap: Gap,
    /// For each line, the claim that earns its points. An occupation without one earns through the job's skills.
    pub credits: Vec<Option<Credit<'a>>>,
}

impl<'a> Coverage<'a> {
    /// How far the claims meet what a job requires. `usual` is as for [`gap()`].
    pub fn readiness(&self, must: &[Need], usual: impl Fn(&SkillId) -> u32) -> Readiness<'a> {
        Readiness::explaining(self.scorer(must).capped(&terms(must)), must, usual)
    }

    /// The same without caps, for what a job only prefers.
    pub fn uncapped(&self, needs: &[Need], usual: impl Fn(&SkillId) -> u32) -> Readiness<'a> {
        Readiness::explaining(self.scorer(needs).marks(&terms(needs)), needs, usual)
    }

    /// The highest readiness, in percent, if `need` is a required licence that is not held.
    pub fn cap(&self, need: &Need) -> Option<u64> {
        self.cap_of(need.any_of.iter()).filter(|_| need.is_licence())
    }

    /// The same for a need of one of these licences.
    pub(super) fn cap_of<'s>(&self, mut licences: impl Iterator<Item = &'s SkillId> + Clone) -> Option<u64> {
        let holds = |skill: &SkillId| self.credits_for(skill).iter().any(Credit::can_meet);
        let bars = |id: &SkillId| {
            licence::get(id).is_some_and(|one| {
                one.is_statutory && !one.occupations.is_empty() && !one.occupations.iter().any(holds)
            })
        };
        let is_missing = !licences.clone().any(holds);
        is_missing.then(|| if licences.all(bars) { CAP_BARRED } else { CAP_MISSING })
    }

    /// A scorer for the [`terms`] of these needs.
    fn scorer<'c>(&'c self, needs: &'c [Need]) -> Scorer<'c, 'a> {
        Scorer::new(self, needs.iter().flat_map(Need::any_of))
    }
}

impl<'a> Readiness<'a> {
    fn explaining(marks: Vec<Mark<'a>>, needs: &[Need], usual: impl Fn(&SkillId) -> u32) -> Self {
        let mut gap = gap(needs, &[], |_| 0, usual);
        for (line, mark) in gap.0.iter_mut().zip(&marks) {
            (line.share, line.points, line.state) = (mark.share, mark.points, line.state.min(mark.state));
            line.held = mark.credit.map(|credit| credit.held.clone());
        }
        Readiness { gap, credits: marks.iter().map(|mark| mark.credit).collect() }
    }
}

/// The needs with their skills numbered in order.
fn terms(needs: &[Need]) -> Vec<NeedTerm> {
    let mut terms = Vec::new();
    for need in needs {
        let start = terms.len();
        terms.extend(NeedTerm::of(start..start + need.any_of.len(), need.level, need.tier));
    }
    terms
}
