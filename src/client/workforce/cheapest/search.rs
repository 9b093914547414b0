//! A good plan for a part of any size.
//!
//! Each quota takes the candidates who cost least. A place in a group is first priced as if the group were full, and then at
//! what it cost in the last round (slope scaling). After that, groups are closed and opened while that saves money.

use std::collections::BTreeMap;

use super::{
    Problem, Share,
    menu::{Menu, SCALE},
    parts::Part,
};

/// Rounds of repricing.
const ROUNDS: usize = 6;
/// The price of a course that is to be avoided. The sum of any number of them saturates.
const AVOIDED: u64 = u64::MAX >> 12;

/// People of one kind who fill the same quotas.
struct Class {
    kind: usize,
    quotas: Vec<usize>,
    menu: Menu,
}

impl Class {
    fn new(problem: &Problem, part: &Part, kind: usize, quotas: Vec<usize>) -> Class {
        let menu = Menu::new(problem, &part.kinds[kind].goals(&quotas), &part.kinds[kind].has);
        Class { kind, quotas, menu }
    }
}

/// How many people of a class take these courses.
type Places = BTreeMap<Vec<usize>, u32>;

/// So many people of a class change from some courses to others.
struct Move {
    class: usize,
    people: u32,
    from: Vec<usize>,
    to: Vec<usize>,
}

pub(super) struct Search<'s> {
    problem: &'s Problem,
    classes: Vec<Class>,
    places: Vec<Places>,
    /// The people on each course.
    loads: Vec<u32>,
    total: u128,
    /// Whether no search for a person's cheapest courses was cut short.
    is_complete: bool,
    steps: &'s mut u64,
}

impl<'s> Search<'s> {
    /// The shares, and whether they are certainly the best. The quotas are filled as in the `chosen` shares, if there are any.
    pub fn run(
        problem: &'s Problem,
        part: &Part,
        chosen: Option<&[Share]>,
        steps: &'s mut u64,
    ) -> (Vec<Share>, bool) {
        let reach = part.reach();
        let loads = vec![0; problem.courses.len()];
        let mut search = Search {
            problem,
            classes: Vec::new(),
            places: Vec::new(),
            loads,
            total: 0,
            is_complete: true,
            steps,
        };
        let full =
            |(at, people): (&usize, &u32)| (*at, search.rate(*at, problem.courses[*at].seats.min(*people)));
        let rates: BTreeMap<usize, u64> = reach.iter().map(full).collect();
        let classes = match chosen {
            Some(chosen) => {
                let class =
                    |one: &Share| (Class::new(problem, part, one.cohort, one.quotas.clone()), one.people);
                chosen.iter().map(class).collect()
            }
            None => search.fill_quotas(part, &rates),
        };
        let unplaced = |(class, people)| (class, Places::from([(Vec::new(), people)]));
        (search.classes, search.places) = classes.into_iter().map(unplaced).unzip();
        search.reprice(rates);
        search.regroup(&Vec::from_iter(reach.keys().copied()));
        let mut shares = Vec::new();
        for (class, places) in search.classes.iter().zip(search.places) {
            let share = |(courses, people)| Share {
                cohort: class.kind,
                people,
                quotas: class.quotas.clone(),
                courses,
            };
            shares.extend(places.into_iter().map(share));
        }
        // With prices per person, the cheapest candidates are the best for a single quota.
        (shares, search.is_complete && reach.is_empty() && part.quotas().len() <= 1)
    }

    /// What a place costs when so many take the course.
    fn rate(&self, course: usize, people: u32) -> u64 {
        let people = people.max(1);
        self.problem.courses[course].cost(people).saturating_mul(SCALE) / u64::from(people)
    }

    /// The cheapest courses of a menu, where `rates` has the prices of places in groups. It takes its share of the steps among
    /// so many `menus`, and says whether these were enough.
    fn cheapest(
        (problem, steps): (&Problem, &mut u64),
        menu: &Menu,
        rates: &BTreeMap<usize, u64>,
        menus: usize,
    ) -> (Vec<usize>, u64, bool) {
        let allowed = *steps / menus as u64;
        let mut left = allowed;
        let price = |at: usize| rates.get(&at).copied().unwrap_or(SCALE * problem.courses[at].price);
        let (courses, price) = menu.cheapest(price, &mut left);
        *steps -= allowed - left;
        (courses, price, left > 0)
    }

    /// The classes with their people.
    fn fill_quotas(&mut self, part: &Part, rates: &BTreeMap<usize, u64>) -> Vec<(Class, u32)> {
        let problem = self.problem;
        let class = |kind: usize, quotas: Vec<usize>| Class::new(problem, part, kind, quotas);
        let mut classes =
            Vec::from_iter((0..part.kinds.len()).map(|at| (class(at, Vec::new()), part.people(at))));
        let quotas = part.quotas();
        for quota in quotas.iter().copied() {
            let (is_job, mut ranked) = (|quota: &usize| problem.quotas[*quota].is_job, Vec::new());
            for (at, (old, _)) in classes.iter().enumerate() {
                let candidacy = part.kinds[old.kind].candidacies.iter().find(|one| one.quota == quota);
                let Some(candidacy) =
                    candidacy.filter(|_| !(is_job(&quota) && old.quotas.iter().any(is_job)))
                else {
                    continue;
                };
                let new = class(old.kind, [&old.quotas[..], &[quota]].concat());
                let [(_, before, is_sure), (_, after, is_also)] = [old, &new].map(|one| {
                    Search::cheapest(
                        (problem, self.steps),
                        &one.menu,
                        rates,
                        2 * classes.len() * quotas.len(),
                    )
                });
                self.is_complete &= is_sure && is_also;
                ranked.push((candidacy.gaps, after.saturating_sub(before), at, new));
            }
            ranked.sort_by_key(|(gaps, price, ..)| (*gaps, *price));
            let mut open = problem.quotas[quota].people;
            for (.., at, new) in ranked {
                let people = open.min(classes[at].1);
                (open, classes[at].1) = (open - people, classes[at].1 - people);
                classes.push((new, people));
            }
            classes.retain(|(_, people)| *people > 0);
        }
        classes
    }

    /// Gives each class its cheapest courses in several rounds, and keeps the best round.
    fn reprice(&mut self, mut rates: BTreeMap<usize, u64>) {
        let (mut best, mut since, count) = (u128::MAX, Vec::new(), self.classes.len());
        for round in 0..ROUNDS {
            for class in 0..count {
                let menus = (count - class) * if rates.is_empty() { 1 } else { 2 * ROUNDS };
                let (to, _, is_sure) =
                    Search::cheapest((self.problem, self.steps), &self.classes[class].menu, &rates, menus);
                self.is_complete &= is_sure;
                for (from, people) in self.places[class].clone() {
                    since.push(self.apply(Move { class, people, from, to: to.clone() }));
                }
            }
            if self.total < best {
                best = self.total;
                since.clear();
            }
            let last = rates.clone();
            for (at, rate) in rates.iter_mut().filter(|(at, _)| self.loads[**at] > 0) {
                *rate = self.rate(*at, self.loads[*at]);
            }
            if rates == last || (round > 0 && *self.steps == 0) {
                break;
            }
        }
        self.undo(since);
    }

    fn regroup(&mut self, shared: &[usize]) {
        let mut users = BTreeMap::<usize, Vec<usize>>::new();
        for (at, class) in self.classes.iter().enumerate() {
            let own = class.menu.courses.iter().filter(|course| shared.binary_search(course).is_ok());
            own.for_each(|course| users.entry(*course).or_default().push(at));
        }
        let mut before = u128::MAX;
        while self.total < before {
            before = self.total;
            for (course, classes) in &users {
                for is_closing in [true, false] {
                    if *self.steps > 0 {
                        self.shift(*course, classes, is_closing);
                    }
                }
            }
        }
    }

    /// Moves people off a course or onto it, those first who gain most. It keeps the moves up to the lowest total.
    fn shift(&mut self, course: usize, classes: &[usize], is_closing: bool) {
        let mut ranked = Vec::new();
        for class in classes.iter().copied() {
            for from in Vec::from_iter(self.places[class].keys().cloned()) {
                if from.contains(&course) == is_closing
                    && let Some((_, loss)) = self.other_courses(class, &from, course)
                    && (is_closing || loss <= 0)
                {
                    ranked.push((loss, class, from));
                }
            }
        }
        ranked.sort();
        let seats = self.problem.courses[course].seats;
        let (mut best, mut since, mut moved) = (self.total, Vec::new(), 0_u32);
        for (_, class, from) in ranked {
            // Two groups without a saving end the attempt.
            while moved / 2 < seats
                && let Some(present) = self.places[class].get(&from).copied()
                && let Some((to, _)) = self.other_courses(class, &from, course)
            {
                // The total can only be lowest where a group has just become full or empty.
                let seats = |at: &usize| Some(self.problem.courses[*at].seats).filter(|seats| *seats > 1);
                let joined = to.iter().filter(|at| !from.contains(at));
                let joined = joined.filter_map(|at| seats(at).map(|seats| seats - self.loads[*at] % seats));
                let left = from.iter().filter(|at| !to.contains(at));
                let left = left.filter_map(|at| seats(at).map(|seats| (self.loads[*at] - 1) % seats + 1));
                let people = joined.chain(left).fold(present, u32::min);
                since.push(self.apply(Move { class, people, from: from.clone(), to }));
                moved += people;
                if self.total < best {
                    (best, moved) = (self.total, 0);
                    since.clear();
                }
            }
        }
        self.undo(since);
    }

    /// The best courses for somebody who leaves or joins `course`, and by how much they seem dearer than the present ones.
    fn other_courses(&mut self, class: usize, from: &[usize], course: usize) -> Option<(Vec<usize>, i128)> {
        let price = |at: usize| {
            let (one, load) = (&self.problem.courses[at], self.loads[at]);
            match () {
                () if !one.is_shared() => SCALE * one.price,
                () if at == course => 0,
                // Leaving a group helps to close it.
                () if from.contains(&at) => SCALE * one.price / u64::from(one.seats.min(load)),
                () if load % one.seats > 0 => 0,
                () => SCALE * one.price / u64::from(one.seats.min(load.max(1))),
            }
        };
        let is_closing = from.contains(&course);
        let allowed = *self.steps / 64;
        let mut left = allowed;
        let avoiding = |at: usize| if is_closing && at == course { AVOIDED } else { price(at) };
        let (to, after) = self.classes[class].menu.cheapest(avoiding, &mut left);
        let before: u64 = from.iter().map(|at| price(*at)).sum();
        *self.steps = self.steps.saturating_sub((allowed - left).max(1));
        (*self.steps > 0 && to.contains(&course) != is_closing)
            .then(|| (to, i128::from(after) - i128::from(before)))
    }

    /// Returns the move that undoes it.
    fn apply(&mut self, Move { class, people, from, to }: Move) -> Move {
        for (courses, is_joined) in [(&from, false), (&to, true)] {
            let changed = |count: u32| if is_joined { count + people } else { count - people };
            for at in courses {
                let (course, load) = (&self.problem.courses[*at], &mut self.loads[*at]);
                self.total -= u128::from(course.cost(*load));
                *load = changed(*load);
                self.total += u128::from(course.cost(*load));
            }
            let count = changed(self.places[class].remove(courses).unwrap_or_default());
            self.places[class].extend((count > 0).then(|| (courses.clone(), count)));
        }
        Move { class, people, from: to, to: from }
    }

    fn undo(&mut self, moves: Vec<Move>) {
        moves.into_iter().rev().for_each(|one| drop(self.apply(one)));
    }
}
