//! Who takes which courses, so that the total is least. Courses, needs and quotas are positions in lists.
//!
//! A plan leaves as few needs open as it can, and is then the cheapest. The problem falls into independent parts ([`parts`]).
//! A local search plans each part ([`search`]), from the courses that one person could take ([`menu`]). An integer program
//! then finds the best plan or proves that this is it ([`exact`]), as far as the [`Budget`] allows.

#[cfg(not(target_os = "wasi"))]
mod exact;
mod menu;
mod parts;
mod search;

use self::{parts::Part, search::Search};

#[derive(Clone, Debug, Default)]
pub struct Problem {
    pub courses: Vec<Course>,
    /// For each need, the courses that meet it.
    pub teachers: Vec<Vec<usize>>,
    pub cohorts: Vec<Cohort>,
    pub quotas: Vec<Quota>,
}

#[derive(Clone, Debug)]
pub struct Course {
    pub price: u64,
    /// How many people one payment admits: 1 for a price per person, and `u32::MAX` for a group of any size.
    pub seats: u32,
    /// The needs that must be met beforehand.
    pub asks: Vec<usize>,
}

/// People who are alike.
#[derive(Clone, Debug, Default)]
pub struct Cohort {
    pub people: u32,
    /// The prerequisites that they meet, sorted.
    pub has: Vec<usize>,
    /// What all of them must learn.
    pub lacks: Vec<usize>,
    /// The quotas that they may fill, each with what they would have to learn for it.
    pub candidacies: Vec<(usize, Vec<usize>)>,
}

/// So many of its candidates are chosen. It must have enough, whichever of them earlier jobs take.
#[derive(Clone, Copy, Debug)]
pub struct Quota {
    pub people: u32,
    /// Nobody fills two jobs.
    pub is_job: bool,
}

/// Bounds on the work. They count steps and not time, so every computer gives the same plan.
#[derive(Clone, Copy, Debug)]
#[cfg_attr(target_os = "wasi", expect(dead_code, reason = "the phone app has no solver"))]
pub struct Budget {
    /// Courses that the searches look at.
    pub steps: u64,
    /// Coefficients of one integer program.
    pub terms: u64,
    /// Coefficients times branches, over all integer programs.
    pub solving: u64,
}

/// Some people of a cohort with the same courses. One person can be in several shares, which then have no course in common.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Share {
    pub cohort: usize,
    pub people: u32,
    pub quotas: Vec<usize>,
    /// Prerequisites come first.
    pub courses: Vec<usize>,
}

#[derive(Clone, Debug)]
pub struct Plan {
    pub shares: Vec<Share>,
    /// Whether no plan is better.
    pub is_proven: bool,
}

impl Course {
    /// How often the price is paid for so many people.
    pub const fn payments(&self, people: u32) -> u32 {
        people.div_ceil(self.seats)
    }

    pub const fn cost(&self, people: u32) -> u64 {
        self.price.saturating_mul(self.payments(people) as u64)
    }

    /// Whether one person's choice changes what it costs another.
    const fn is_shared(&self) -> bool {
        self.seats > 1 && self.price > 0
    }
}

impl Problem {
    pub fn solve(&self, mut budget: Budget) -> Plan {
        let (parts, mut plan) = (parts::of(self), Plan { shares: Vec::new(), is_proven: true });
        let mut kinds: u64 = parts.iter().map(|part| part.kinds.len() as u64).sum();
        // The smallest parts come first, and leave to the others what they do not use.
        for part in &parts {
            let allowed = budget.steps / kinds * part.kinds.len() as u64;
            let mut steps = allowed;
            let (shares, is_proven) = self.solve_part(part, &mut steps, &mut budget);
            budget.steps -= allowed - steps;
            kinds -= part.kinds.len() as u64;
            plan.is_proven &= is_proven;
            plan.shares.extend(part.to_cohorts(shares));
        }
        plan
    }

    #[cfg(target_os = "wasi")]
    fn solve_part(&self, part: &Part, steps: &mut u64, _: &mut Budget) -> (Vec<Share>, bool) {
        Search::run(self, part, None, steps)
    }

    #[cfg(not(target_os = "wasi"))]
    fn solve_part(&self, part: &Part, steps: &mut u64, budget: &mut Budget) -> (Vec<Share>, bool) {
        let search = |chosen: Option<&[Share]>, steps: &mut u64| {
            // A third is kept for what follows.
            let kept = *steps / 3;
            *steps -= kept;
            let found = Search::run(self, part, chosen, steps);
            *steps += kept;
            found
        };
        let (mut shares, is_proven) = search(None, steps);
        if is_proven {
            return (shares, true);
        }
        // The search fills one quota after another. A program with prices per person is small, and fills them together.
        if part.quotas().len() > 1 && part.kinds.iter().any(|kind| !kind.shared.is_empty()) {
            let mut courses = self.courses.clone();
            for (at, people) in part.reach() {
                let full = courses[at].seats.min(people);
                (courses[at].price, courses[at].seats) = (courses[at].price.div_ceil(u64::from(full)), 1);
            }
            let (teachers, quotas) = (self.teachers.clone(), self.quotas.clone());
            let simpler = Problem { courses, teachers, quotas, cohorts: Vec::new() };
            let Some((chosen, _)) = exact::solve(&simpler, part, &shares, steps, budget) else {
                return (shares, false);
            };
            let (other, _) = search(Some(&chosen), steps);
            shares = std::cmp::min_by_key(shares, other, |shares| self.rank(part, shares));
        }
        exact::solve(self, part, &shares, steps, budget).unwrap_or((shares, false))
    }

    /// The needs that stay open, and the cost.
    #[cfg(not(target_os = "wasi"))]
    fn rank(&self, part: &Part, shares: &[Share]) -> (u64, u64) {
        let mut places = std::collections::BTreeMap::<usize, u32>::new();
        for share in shares {
            share.courses.iter().for_each(|course| *places.entry(*course).or_default() += share.people);
        }
        let costs = places.into_iter().map(|(at, people)| self.courses[at].cost(people));
        let gaps = shares.iter().map(|share| u64::from(share.people) * u64::from(part.gaps(share)));
        (gaps.sum(), costs.fold(0, u64::saturating_add))
    }
}
