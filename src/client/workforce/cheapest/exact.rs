//! A part as an integer program, which microlp solves by branch and bound.
//!
//! One variable counts the people of a kind who make one choice of quotas and courses. Another counts the groups of a course.

use std::collections::BTreeMap;

use microlp::{ComparisonOp, OptimizationDirection, SolveOptions, Variable};

use super::{Budget, Problem, Share, menu::Menu, parts::Part};

/// The terms that a choice has at least, on average.
const CHOICE_TERMS: u64 = 3;

/// A plan that is no worse than `start`, and whether it is the best. `None` if the part is too large.
pub(super) fn solve(
    problem: &Problem,
    part: &Part,
    start: &[Share],
    steps: &mut u64,
    budget: &mut Budget,
) -> Option<(Vec<Share>, bool)> {
    let choices = choices(problem, part, (budget.terms / CHOICE_TERMS) as usize, steps)?;
    let program = Program { problem, part, choices };
    let (mut best, mut is_proven) = (start.to_vec(), true);
    // Only jobs compete for people, so that the search may have left more open than it must.
    if part.quotas().iter().filter(|at| problem.quotas[**at].is_job).count() > 1 && program.gaps(&best) > 0 {
        (best, is_proven) = program.improve(best, Aim::Gaps, budget);
    }
    let (best, is_cheapest) = program.improve(best, Aim::Cost, budget);
    Some((best, is_proven && is_cheapest))
}

/// What one person of each kind can do, as shares of nobody.
fn choices(problem: &Problem, part: &Part, most: usize, steps: &mut u64) -> Option<Vec<Share>> {
    let mut all = Vec::new();
    for (at, kind) in part.kinds.iter().enumerate() {
        let (mut sets, is_job) = (vec![Vec::new()], |quota: &usize| problem.quotas[*quota].is_job);
        for quota in kind.candidacies.iter().map(|one| one.quota) {
            let free = sets.iter().filter(|set| !(is_job(&quota) && set.iter().any(is_job)));
            sets.extend(Vec::from_iter(free.map(|set| [&set[..], &[quota]].concat())));
            if sets.len() > most {
                return None;
            }
        }
        for quotas in sets {
            let menu = Menu::new(problem, &kind.goals(&quotas), &kind.has);
            let sets = menu.choices(problem, most.checked_sub(all.len())?, steps)?;
            all.extend(sets.into_iter().map(|courses| Share {
                cohort: at,
                people: 0,
                quotas: quotas.clone(),
                courses,
            }));
        }
    }
    Some(all)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Aim {
    /// The fewest needs that stay open.
    Gaps,
    /// The least cost without leaving more open.
    Cost,
}

struct Program<'p> {
    problem: &'p Problem,
    part: &'p Part,
    choices: Vec<Share>,
}

/// A sum of variables with their factors.
type Terms = Vec<(Variable, f64)>;

impl Program<'_> {
    fn gaps(&self, shares: &[Share]) -> u64 {
        self.problem.rank(self.part, shares).0
    }

    /// The better of `start` and the solver's plan, and whether it is the best.
    fn improve(&self, start: Vec<Share>, aim: Aim, budget: &mut Budget) -> (Vec<Share>, bool) {
        let (model, counts, terms) = self.model(&start, aim);
        if terms > budget.terms.min(budget.solving) {
            return (start, false);
        }
        let mut options = SolveOptions::default();
        // Half is left for the parts that follow.
        options.node_limit = Some(budget.solving / 2 / terms);
        options.warm_start = Some(counts.iter().copied().zip(self.as_choices(&start)).collect());
        let outcome = model.solve_with(options);
        let branches =
            outcome.as_ref().map_or(budget.solving / 2 / terms, |outcome| outcome.stats().nodes_solved);
        budget.solving = budget.solving.saturating_sub((branches + 1) * terms);
        let Some((solution, is_best)) =
            outcome.as_ref().ok().and_then(|one| Some((one.solution()?, one.is_optimal())))
        else {
            return (start, false);
        };
        let share = |(choice, count): (&Share, &Variable)| {
            let people = solution.var_value(*count).round() as u32;
            (people > 0).then(|| Share { people, ..choice.clone() })
        };
        let found: Vec<Share> = self.choices.iter().zip(&counts).filter_map(share).collect();
        // The solver computes with floats, so its plan is priced again in whole numbers.
        let rank = |shares: &[Share]| self.problem.rank(self.part, shares);
        match rank(&found).cmp(&rank(&start)) {
            std::cmp::Ordering::Less => (found, is_best),
            std::cmp::Ordering::Equal => (start, is_best),
            std::cmp::Ordering::Greater => (start, is_best && aim == Aim::Gaps),
        }
    }

    /// The people of each choice in a plan. Those whose courses are no choice get the nearest.
    fn as_choices(&self, shares: &[Share]) -> Vec<f64> {
        let mut counts = vec![0.0; self.choices.len()];
        for share in shares {
            let alike = self
                .choices
                .iter()
                .enumerate()
                .filter(|(_, one)| one.cohort == share.cohort && one.quotas == share.quotas);
            let added = |(_, one): &(usize, &Share)| {
                let courses = one.courses.iter().map(|at| (at, &self.problem.courses[*at]));
                let paid = courses.filter(|(at, course)| !(course.is_shared() && share.courses.contains(at)));
                paid.map(|(_, course)| course.price).sum::<u64>()
            };
            if let Some((at, _)) = alike.min_by_key(added) {
                counts[at] += f64::from(share.people);
            }
        }
        counts
    }

    /// The program, the variable of each choice, and the number of terms.
    fn model(&self, start: &[Share], aim: Aim) -> (microlp::Problem, Vec<Variable>, u64) {
        let (problem, part) = (self.problem, self.part);
        let mut model = microlp::Problem::new(OptimizationDirection::Minimize);
        let (mut counts, mut gaps) = (Vec::new(), Terms::new());
        let (mut kinds, mut quotas) = (vec![Terms::new(); part.kinds.len()], BTreeMap::<usize, Terms>::new());
        let mut groups = BTreeMap::<usize, BTreeMap<usize, Terms>>::new();
        for choice in &self.choices {
            let (shared, own): (Vec<usize>, Vec<usize>) =
                choice.courses.iter().partition(|at| problem.courses[**at].is_shared());
            let (open, price) =
                (f64::from(part.gaps(choice)), own.iter().map(|at| problem.courses[*at].price as f64).sum());
            let weight = if aim == Aim::Gaps { open } else { price };
            let count = model.add_integer_var(weight, (0.0, f64::from(part.people(choice.cohort))));
            counts.push(count);
            kinds[choice.cohort].push((count, 1.0));
            gaps.extend((open > 0.0).then_some((count, open)));
            choice.quotas.iter().for_each(|at| quotas.entry(*at).or_default().push((count, 1.0)));
            for at in shared.into_iter().filter(|_| aim == Aim::Cost) {
                groups.entry(at).or_default().entry(choice.cohort).or_default().push((count, 1.0));
            }
        }
        let mut rows = vec![(gaps, ComparisonOp::Le, self.gaps(start) as f64)];
        rows.extend(
            kinds
                .into_iter()
                .enumerate()
                .map(|(at, terms)| (terms, ComparisonOp::Eq, f64::from(part.people(at)))),
        );
        rows.extend(
            quotas
                .into_iter()
                .map(|(at, terms)| (terms, ComparisonOp::Eq, f64::from(problem.quotas[at].people))),
        );
        for (at, by_kind) in groups {
            let (course, most) = (&problem.courses[at], by_kind.keys().map(|kind| part.people(*kind)).sum());
            let paid = model.add_integer_var(course.price as f64, (0.0, f64::from(course.payments(most))));
            let admit = |terms: &[(Variable, f64)], seats: u32| {
                ([terms, &[(paid, -f64::from(seats))]].concat(), ComparisonOp::Le, 0.0)
            };
            if most > course.seats {
                rows.push(admit(&by_kind.values().flatten().copied().collect::<Terms>(), course.seats));
            }
            // A few people still pay for a whole group. Where groups fill up, this only makes the lower bound tighter.
            let few = by_kind.iter().filter(|(kind, _)| part.people(**kind) <= course.seats);
            rows.extend(few.map(|(kind, terms)| admit(terms, part.people(*kind))));
        }
        rows.retain(|(terms, ..)| !terms.is_empty());
        let terms = rows.iter().map(|(terms, ..)| terms.len() as u64).sum();
        for (terms, relation, bound) in rows {
            model.add_constraint(terms, relation, bound);
        }
        (model, counts, terms)
    }
}
