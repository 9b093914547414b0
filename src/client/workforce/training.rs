//! The courses that close the shortfalls, and what they cost.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    growth::{Course, Need, requirements},
    limits::{PLAN_SOLVING_MAX, PLAN_STEPS_MAX, PLAN_TERMS_MAX},
    role::{Cost, Offer},
    skill::Level,
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    census::Census,
    cheapest::{self, Budget, Problem, Share},
    learners,
    shortfall::Finding,
};
use crate::{
    api::schemas,
    jobs::{GroupPrice, Offered, PassedOver},
    readers::catalogue::{drafts::Omissions, file::courses_of, introductory},
    taxonomies::relevance::{Goal, Misfit},
};

const BUDGET: Budget = Budget { steps: PLAN_STEPS_MAX, terms: PLAN_TERMS_MAX, solving: PLAN_SOLVING_MAX };

/// A course of the training plan.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Booking {
    pub title: String,
    pub provider: Option<String>,
    /// How many people take it.
    pub places: u32,
    /// The places for the lower ends of the shortfalls.
    pub places_at_least: u32,
    /// The price of one place, or of one group if there are `groups`.
    #[schemars(with = "schemas::Cost")]
    pub price: Cost,
    /// How many groups are paid for; null if the price is per person.
    pub groups: Option<u32>,
    /// The most people in a group; null if the catalogue states no limit.
    pub group_size: Option<u32>,
    /// The price of all places.
    #[schemars(with = "schemas::Cost")]
    pub cost: Cost,
    /// Null if the catalogue states no duration.
    pub days: Option<u32>,
    /// The jobs whose people take it.
    pub roles: Vec<String>,
    /// A word of its title that may name another field. It is booked since no other course teaches the skill.
    pub doubt: Option<String>,
    /// A word of its title, or its cell for the level, by which it may not reach the level that is needed.
    pub level_doubt: Option<String>,
}

/// Whether a cheaper training plan can exist.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Optimality {
    /// None does.
    Proven,
    /// The search ended at its limit. The plan is the cheapest that it found.
    SearchLimit,
    /// A map has only counts, and does not say which people lack several skills.
    CountsOnly,
    /// The level of a booked course is a guess, or that of a course that might make the plan cheaper.
    UncertainLevel,
}

impl Optimality {
    pub const fn words(self) -> &'static str {
        match self {
            Optimality::Proven => "proven to be the cheapest",
            Optimality::SearchLimit => "not proven to be the cheapest: the search ended at its limit",
            Optimality::CountsOnly => {
                "not proven to be the cheapest: a map does not say who lacks several skills, as a staff export does"
            }
            Optimality::UncertainLevel => {
                "not proven to be the cheapest: the level of some courses is a guess"
            }
        }
    }
}

/// The cheapest fitting courses for the people behind the shortfalls. Each shortfall learns how many of its people get a place,
/// and on which courses, or else which courses were passed over.
pub(super) fn plan(
    findings: &mut [Finding<'_>],
    offers: &[Offered],
    omissions: &Omissions,
    maps: &[&Census],
    vocabulary: &Vocabulary,
) -> (Vec<Booking>, Optimality) {
    let courses = courses_of(offers, vocabulary);
    let unread = |one: &Offered| omissions.of(&one.offer).and_then(|omitted| omitted.level.clone());
    let levels = Levels { unread: offers.iter().map(unread).collect(), ..Levels::default() };
    let mut ledger = Ledger {
        offers,
        omissions,
        levels,
        courses: &courses,
        problem: Problem::default(),
        rows: Vec::new(),
    };
    findings.iter_mut().enumerate().for_each(|(at, finding)| ledger.add_needs(at, finding, vocabulary));
    let prerequisites = ledger.add_courses();
    let is_unsure = learners::add(&mut ledger.problem, findings, &prerequisites, maps, vocabulary);
    let plan = ledger.problem.solve(BUDGET);
    ledger.count(&plan.shares, findings);
    let size = maps.iter().map(|map| map.people_at_most()).fold(0, u32::saturating_add);
    let bookings = ledger.bookings(plan.shares, findings, size);
    for finding in findings {
        finding.open.retain(|(_, row)| row.lacking > 0);
        finding.open.iter().for_each(|(_, row)| finding.job.widen(row));
    }
    let total = bookings.iter().map(|booking| booking.cost.amount).fold(0, u64::saturating_add);
    let is_guess = bookings.iter().any(|booking| booking.level_doubt.is_some())
        || ledger.levels.passed_over.iter().any(|at| offers[*at].offer.cost().amount < total);
    let optimality = match (is_unsure, plan.is_proven) {
        (true, _) => Optimality::CountsOnly,
        (_, true) if is_guess => Optimality::UncertainLevel,
        (_, true) => Optimality::Proven,
        _ => Optimality::SearchLimit,
    };
    (bookings, optimality)
}

/// The problem, and what its positions mean.
struct Ledger<'l> {
    offers: &'l [Offered],
    omissions: &'l Omissions,
    levels: Levels,
    courses: &'l [Course],
    problem: Problem,
    /// The first needs of the problem.
    rows: Vec<Row>,
}

/// The courses whose level could not be read.
#[derive(Default)]
struct Levels {
    /// For each course, the cell that stands in place of its level.
    unread: Vec<Option<String>>,
    /// Those that count for a need, since no other course meets it.
    relied_on: BTreeSet<usize>,
    /// Those that gave way to another.
    passed_over: BTreeSet<usize>,
}

impl Levels {
    /// Of the courses for a need, those that are known to reach its level, or else all.
    fn prefer_known(&mut self, teachers: Vec<usize>, need: &Need, courses: &[Course]) -> Vec<usize> {
        let is_known = |at: &usize| {
            let mut stated = courses[*at].gains.iter().filter(|gain| gain.level != Level::UNSTATED);
            self.unread[*at].is_none()
                || need.level() == Level::MIN
                || stated.any(|gain| need.is_met_by(&gain.holding()))
        };
        let (known, guessed): (Vec<usize>, Vec<usize>) = teachers.into_iter().partition(is_known);
        if known.is_empty() {
            self.relied_on.extend(&guessed);
            guessed
        } else {
            self.passed_over.extend(guessed);
            known
        }
    }
}

/// A shortfall.
struct Row {
    finding: usize,
    at: usize,
    /// The words of its courses' titles that may name another field.
    doubts: BTreeMap<usize, String>,
}

impl Ledger<'_> {
    /// A course whose title suggests another field, which is only a guess, counts for a need that no other meets.
    fn add_needs(
        &mut self,
        at: usize,
        Finding { job, open, work, .. }: &mut Finding<'_>,
        vocabulary: &Vocabulary,
    ) {
        if open.is_empty() {
            return;
        }
        let listed: Vec<&Offer> = self.offers.iter().map(|one| &one.offer).collect();
        // A short course counts for the first few needs, so those come last that enough of the staff meet.
        let mut order = Vec::from_iter(0..open.len());
        order.sort_by_key(|at| open[*at].1.lacking == 0);
        let needs: Vec<Need> = order.iter().map(|at| open[*at].0.clone()).collect();
        let verdicts = Goal::new(&job.role, work.iter().chain(&needs), vocabulary).verdicts(
            &needs,
            &[],
            (&listed, self.courses),
        );
        for (number, (_, row)) in open.iter_mut().enumerate() {
            let place = order.iter().position(|at| *at == number).unwrap_or_default();
            let (mut teachers, mut doubts) = (Vec::new(), BTreeMap::new());
            for ((_, course), verdict) in verdicts.range((place, 0)..(place + 1, 0)) {
                match verdict {
                    Ok(_) => teachers.push(*course),
                    Err(Misfit::OtherField(word)) => drop(doubts.insert(*course, word.clone())),
                    Err(_) => {}
                }
            }
            if teachers.is_empty() {
                teachers.extend(doubts.keys());
            }
            if teachers.is_empty() {
                row.passed_over = PassedOver::of(&verdicts, (place, &row.need), self.offers, None);
            }
            let teachers = self.levels.prefer_known(teachers, &needs[place], self.courses);
            self.problem.teachers.push(teachers);
            self.rows.push(Row { finding: at, at: number, doubts });
        }
    }

    /// Returns the prerequisites of the courses that lead to a shortfall. They become the last needs.
    fn add_courses(&mut self) -> Vec<Need> {
        let course = |Offered { offer, group, .. }: &Offered| cheapest::Course {
            price: offer.cost().amount,
            seats: group.map_or(1, GroupPrice::seats),
            asks: Vec::new(),
        };
        let Problem { courses, teachers, .. } = &mut self.problem;
        *courses = self.offers.iter().map(course).collect();
        let (mut prerequisites, mut known, mut seen) = (Vec::new(), BTreeMap::new(), BTreeSet::new());
        let mut open = teachers.concat();
        while let Some(at) = open.pop() {
            if !seen.insert(at) {
                continue;
            }
            for need in self.courses[at].needs.chunks(1).flat_map(requirements) {
                let ask = known.entry(need).or_insert_with_key(|need| {
                    let gives = |at: &usize| {
                        self.courses[*at].gains.iter().any(|gain| need.is_met_by(&gain.holding()))
                    };
                    let giving = Vec::from_iter((0..self.courses.len()).filter(gives));
                    let giving = self.levels.prefer_known(giving, need, self.courses);
                    open.extend(&giving);
                    teachers.push(giving);
                    prerequisites.push(need.clone());
                    teachers.len() - 1
                });
                courses[at].asks.push(*ask);
            }
        }
        prerequisites
    }

    /// What the people of a share lack for the quotas that they fill.
    fn chosen_for<'a>(&'a self, share: &'a Share) -> impl Iterator<Item = usize> + 'a {
        let candidacies = self.problem.cohorts[share.cohort].candidacies.iter();
        candidacies.filter(|(quota, _)| share.quotas.contains(quota)).flat_map(|(_, needs)| needs).copied()
    }

    /// The needs that a share's courses meet, each with its course.
    fn taught(&self, share: &Share) -> Vec<(usize, usize)> {
        let needs = self.problem.cohorts[share.cohort].lacks.iter().copied().chain(self.chosen_for(share));
        let course = |need: usize| share.courses.iter().find(|at| self.problem.teachers[need].contains(at));
        needs.filter_map(|need| Some((need, *course(need)?))).collect()
    }

    /// Divides the people of each shortfall into those with a place, those without, and hires.
    fn count(&self, shares: &[Share], findings: &mut [Finding<'_>]) {
        let mut learners = vec![0; self.rows.len()];
        let mut places = vec![BTreeMap::<usize, u32>::new(); self.rows.len()];
        for cohort in &self.problem.cohorts {
            cohort.lacks.iter().for_each(|need| learners[*need] += cohort.people);
        }
        for share in shares {
            self.chosen_for(share).for_each(|need| learners[need] += share.people);
            for (need, course) in self.taught(share) {
                *places[need].entry(course).or_default() += share.people;
            }
        }
        for ((Row { finding, at, .. }, learners), places) in self.rows.iter().zip(learners).zip(places) {
            let Finding { job, open, .. } = &mut findings[*finding];
            let row = &mut open[*at].1;
            let mut places = Vec::from_iter(places);
            places.sort_by_key(|(_, people)| Reverse(*people));
            row.courses = places.iter().map(|(at, _)| self.offers[*at].offer.title().to_owned()).collect();
            row.course = row.courses.first().cloned();
            row.trained = places.iter().map(|(_, people)| people).sum();
            (row.uncovered, row.hires) = (learners - row.trained, job.hires);
            row.lacking = learners + job.hires;
            row.lacking_at_least = row.lacking.saturating_sub(row.had_at_most - row.had).max(job.hires);
        }
    }

    /// The courses in the order of the shortfalls, prerequisites first. `size` is that of the staff.
    fn bookings(&self, mut shares: Vec<Share>, findings: &[Finding<'_>], size: u32) -> Vec<Booking> {
        shares.sort_by_cached_key(|share| self.taught(share).into_iter().min());
        // For each course, its people and the needs for which they take it.
        let (mut order, mut taken) = (Vec::new(), BTreeMap::<usize, (u32, BTreeSet<usize>)>::new());
        for share in &shares {
            let taught = self.taught(share);
            for course in &share.courses {
                order.extend((!taken.contains_key(course)).then_some(*course));
                let (people, needs) = taken.entry(*course).or_default();
                let is_prerequisite = taught.iter().all(|(_, at)| at != course);
                *people += share.people;
                needs.extend(
                    taught.iter().filter(|(_, at)| at == course || is_prerequisite).map(|(need, _)| need),
                );
            }
        }
        let booking = |at: usize| {
            let (Offered { provider, offer, group }, (people, needs)) = (&self.offers[at], &taken[&at]);
            // For each job, the places that the lower ends of its shortfalls would save.
            let (mut spare, mut doubt, mut is_at_its_level) = (BTreeMap::<usize, u32>::new(), None, false);
            for number in needs {
                let Row { finding, at: place, doubts } = &self.rows[*number];
                let (need, row) = &findings[*finding].open[*place];
                let least = spare.entry(*finding).or_insert(u32::MAX);
                *least = (row.lacking - row.lacking_at_least).min(*least);
                if self.problem.teachers[*number].contains(&at) {
                    doubt = doubt.or_else(|| doubts.get(&at).cloned());
                    is_at_its_level |= need.level() == Level::UNSTATED;
                }
            }
            // Counts can name one person for several needs.
            let most = spare.keys().map(|finding| findings[*finding].job.wanted).fold(0, u32::saturating_add);
            let (places, course) = (most.min(size).min(*people), &self.problem.courses[at]);
            let is_unstated =
                is_at_its_level && offer.gains().iter().all(|gain| gain.level <= Level::UNSTATED);
            let unread = self.levels.unread[at].clone().filter(|_| self.levels.relied_on.contains(&at));
            let opening = introductory::word(offer.title()).filter(|_| is_unstated).map(str::to_owned);
            let is_undated = self.omissions.of(offer).is_some_and(|omitted| omitted.days);
            Booking {
                title: offer.title().to_owned(),
                provider: provider.clone(),
                places,
                places_at_least: spare.values().fold(places, |left, spare| left.saturating_sub(*spare)),
                price: offer.cost().clone(),
                groups: group.map(|_| course.payments(places)),
                group_size: group.and_then(|group| group.size),
                cost: Cost { amount: course.cost(places), ..offer.cost().clone() },
                days: (!is_undated).then_some(offer.days()),
                roles: spare.keys().map(|finding| findings[*finding].job.role.clone()).collect(),
                doubt,
                level_doubt: unread.or(opening),
            }
        };
        order.into_iter().map(booking).collect()
    }
}
