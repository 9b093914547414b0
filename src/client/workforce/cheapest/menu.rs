//! The sets of courses by which one person meets some needs: the cheapest at given prices, or all that a best plan could use.

use std::collections::{BTreeMap, BTreeSet};

use super::Problem;

/// Prices are multiplied by this, so that their parts are whole for most numbers of needs and seats.
pub(super) const SCALE: u64 = 720;

/// The courses that lead to some needs, and that somebody who `has` these prerequisites can come to take. They are sorted.
pub(super) fn ways(problem: &Problem, needs: impl IntoIterator<Item = usize>, has: &[usize]) -> Vec<usize> {
    let asks =
        |course: usize| problem.courses[course].asks.iter().filter(|ask| has.binary_search(ask).is_err());
    let (mut open, mut left, mut taken) = (Vec::from_iter(needs), Vec::new(), Vec::new());
    let (mut is_seen, mut is_taken) =
        (vec![false; problem.courses.len()], vec![false; problem.courses.len()]);
    while let Some(need) = open.pop() {
        for course in problem.teachers[need].iter().copied() {
            if !std::mem::replace(&mut is_seen[course], true) {
                left.push(course);
                open.extend(asks(course));
            }
        }
    }
    let mut before = usize::MAX;
    while left.len() < before {
        before = left.len();
        left.retain(|course| {
            is_taken[*course] =
                asks(*course).all(|ask| problem.teachers[*ask].iter().any(|one| is_taken[*one]));
            taken.extend(is_taken[*course].then_some(*course));
            !is_taken[*course]
        });
    }
    taken.sort_unstable();
    taken
}

/// The courses that matter to one person. Its own courses and needs are numbered from 0, the goals first.
pub(super) struct Menu {
    /// Their positions in the problem, sorted.
    pub courses: Vec<usize>,
    goals: usize,
    teachers: Vec<Vec<usize>>,
    teaches: Vec<Vec<usize>>,
    asks: Vec<Vec<usize>>,
}

impl Menu {
    /// One of its [`ways`] must teach each goal.
    pub fn new(problem: &Problem, goals: &BTreeSet<usize>, has: &[usize]) -> Menu {
        let courses = ways(problem, goals.iter().copied(), has);
        let mut needs: BTreeMap<usize, usize> = goals.iter().copied().zip(0..).collect();
        let mut asks = Vec::new();
        for course in &courses {
            let unmet = problem.courses[*course].asks.iter().filter(|ask| has.binary_search(ask).is_err());
            let own = unmet.map(|ask| {
                let next = needs.len();
                *needs.entry(*ask).or_insert(next)
            });
            asks.push(own.collect());
        }
        let (mut teachers, mut teaches) = (vec![Vec::new(); needs.len()], vec![Vec::new(); courses.len()]);
        for (need, own) in needs {
            for course in problem.teachers[need].iter().filter_map(|one| courses.binary_search(one).ok()) {
                teachers[own].push(course);
                teaches[course].push(own);
            }
        }
        Menu { courses, goals: goals.len(), teachers, teaches, asks }
    }

    /// The cheapest courses and their price. When `steps` reaches 0, they are the cheapest that were found.
    pub fn cheapest(&self, price: impl Fn(usize) -> u64, steps: &mut u64) -> (Vec<usize>, u64) {
        let mut walk = Walk::new(self, price, None, steps);
        walk.descend(0);
        (walk.found.pop().unwrap_or_default(), walk.ceiling.unwrap_or_default())
    }

    /// The sets of courses that no other set beats whatever the colleagues take. `None` if there are more than `most`, or the
    /// steps ran out.
    #[cfg(not(target_os = "wasi"))]
    pub fn choices(&self, problem: &Problem, most: usize, steps: &mut u64) -> Option<Vec<Vec<usize>>> {
        let (course, full) =
            (|at: usize| &problem.courses[at], |at: usize| SCALE * problem.courses[at].price);
        let own = |at: usize| if course(at).is_shared() { 0 } else { full(at) };
        let (alone, ceiling) = self.cheapest(full, steps);
        let mut walk = Walk::new(self, own, Some(ceiling), steps);
        walk.descend(0);
        let mut found = walk.found;
        found.insert(0, alone);
        let sum = |set: &[usize], price: &dyn Fn(usize) -> u64| set.iter().map(|at| price(*at)).sum::<u64>();
        found.sort_by_cached_key(|set| (sum(set, &full), set.len()));
        let mut kept: Vec<Vec<usize>> = Vec::new();
        for set in found {
            *steps = steps.saturating_sub(kept.len() as u64);
            // At worst, a change to the other set pays in full for each group that it newly joins.
            let (saved, paid) =
                (sum(&set, &own), |at: usize| if set.contains(&at) { own(at) } else { full(at) });
            if kept.iter().all(|other| sum(other, &paid) > saved) {
                kept.push(set);
            }
            if *steps == 0 || kept.len() > most {
                return None;
            }
        }
        Some(kept)
    }
}

/// A depth-first search with a lower bound. It takes a course for the open need that has the fewest.
struct Walk<'w> {
    menu: &'w Menu,
    prices: Vec<u64>,
    /// For each need, how many of the taken courses teach it, and how many of them or of the goals ask for it.
    taught: Vec<u32>,
    asked: Vec<u32>,
    /// Courses that are taken, or that an earlier branch has tried.
    is_barred: Vec<bool>,
    taken: Vec<usize>,
    /// Only cheaper sets are found. Unless the walk lists them all, each one lowers it.
    ceiling: Option<u64>,
    is_listing: bool,
    found: Vec<Vec<usize>>,
    steps: &'w mut u64,
}

impl<'w> Walk<'w> {
    fn new(menu: &'w Menu, price: impl Fn(usize) -> u64, ceiling: Option<u64>, steps: &'w mut u64) -> Self {
        *steps = steps.saturating_sub(menu.courses.len() as u64);
        Walk {
            menu,
            prices: menu.courses.iter().map(|at| price(*at)).collect(),
            taught: vec![0; menu.teachers.len()],
            asked: (0..menu.teachers.len()).map(|need| u32::from(need < menu.goals)).collect(),
            is_barred: vec![false; menu.courses.len()],
            taken: Vec::new(),
            is_listing: ceiling.is_some(),
            ceiling,
            found: Vec::new(),
            steps,
        }
    }

    fn descend(&mut self, paid: u64) {
        let menu = self.menu;
        let (mut least, mut narrowest, mut looked) = (paid, None, menu.teachers.len());
        for need in (0..menu.teachers.len()).filter(|need| self.is_open(*need)) {
            let rates =
                menu.teachers[need].iter().filter(|at| !self.is_barred[**at]).map(|at| self.rate(*at));
            let (count, rate) =
                rates.fold((0, u64::MAX), |(count, least), rate| (count + 1, rate.min(least)));
            least = least.saturating_add(rate);
            looked += count;
            narrowest = Some(narrowest.unwrap_or((count, need)).min((count, need)));
        }
        *self.steps = self.steps.saturating_sub(looked as u64);
        let is_worth = |ceiling: Option<u64>| ceiling.is_none_or(|ceiling| least < ceiling);
        if !is_worth(self.ceiling) {
            return;
        }
        let mut next =
            match narrowest.map_or_else(|| self.in_order(), |(_, need)| Err(menu.teachers[need].clone())) {
                Err(next) => next,
                Ok(order) => {
                    self.ceiling = if self.is_listing { self.ceiling } else { Some(paid) };
                    return self.found.push(order);
                }
            };
        next.retain(|at| !self.is_barred[*at]);
        // Of equal ones, the course that teaches most saves places.
        next.sort_by_key(|at| (self.rate(*at), std::cmp::Reverse(self.prices[*at])));
        for at in &next {
            // The first descent always ends, so that there is a plan.
            if !is_worth(self.ceiling) || (*self.steps == 0 && self.ceiling.is_some()) {
                break;
            }
            self.is_barred[*at] = true;
            self.count(*at, |count| *count += 1);
            self.taken.push(*at);
            self.descend(paid.saturating_add(self.prices[*at]));
            self.taken.pop();
            self.count(*at, |count| *count -= 1);
        }
        next.into_iter().for_each(|at| self.is_barred[at] = false);
    }

    fn is_open(&self, need: usize) -> bool {
        self.asked[need] > 0 && self.taught[need] == 0
    }

    /// A course's price for each open need that it meets.
    fn rate(&self, course: usize) -> u64 {
        let met = self.menu.teaches[course].iter().filter(|need| self.is_open(**need)).count();
        self.prices[course] / met.max(1) as u64
    }

    fn count(&mut self, course: usize, change: impl Fn(&mut u32)) {
        self.menu.teaches[course].iter().for_each(|need| change(&mut self.taught[*need]));
        self.menu.asks[course].iter().for_each(|need| change(&mut self.asked[*need]));
    }

    /// The taken courses by their positions in the problem, each after its prerequisites. If some wait for each other, the
    /// error lists the courses that would let one of them begin.
    fn in_order(&self) -> Result<Vec<usize>, Vec<usize>> {
        let menu = self.menu;
        let (mut left, mut order, mut is_met) =
            (self.taken.clone(), Vec::new(), vec![false; menu.teachers.len()]);
        while let Some(at) = left.iter().position(|one| menu.asks[*one].iter().all(|ask| is_met[*ask])) {
            let course = left.remove(at);
            menu.teaches[course].iter().for_each(|need| is_met[*need] = true);
            order.push(menu.courses[course]);
        }
        let unmet = left.iter().flat_map(|one| &menu.asks[*one]).filter(|ask| !is_met[**ask]);
        let next = BTreeSet::from_iter(unmet.flat_map(|ask| &menu.teachers[*ask]).copied());
        if left.is_empty() { Ok(order) } else { Err(next.into_iter().collect()) }
    }
}
