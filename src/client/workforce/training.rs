//! The courses that close the shortfalls, and what they cost.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    growth::{By, Course, Need, path},
    role::{Cost, Offer},
    vocabulary::Vocabulary,
};
use schemars::JsonSchema;
use serde::Serialize;

use super::shortfall::Finding;
use crate::{
    api::schemas,
    jobs::{Offered, PassedOver},
    readers::catalogue::file::courses_of,
    taxonomies::relevance::{Choice, Goal, Misfit},
};

/// A course of the training plan.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Booking {
    pub title: String,
    pub provider: Option<String>,
    pub places: u32,
    /// The places for the lower ends of the shortfalls.
    pub places_at_least: u32,
    /// The price of one place.
    #[schemars(with = "schemas::Cost")]
    pub price: Cost,
    /// The price of all places.
    #[schemars(with = "schemas::Cost")]
    pub cost: Cost,
    pub days: u32,
    /// The jobs whose people take it.
    pub roles: Vec<String>,
    /// A word of its title that may name another field. It is booked since no other course teaches the skill.
    pub doubt: Option<String>,
}

/// Lets a course count for a need that no other meets, although its title suggests another field, which is only a guess.
fn admit_doubted(choice: &mut Choice, needs: &[Need], all: &[Course]) {
    for ((place, at), verdict) in &choice.verdicts {
        let need = &needs[*place];
        if matches!(verdict, Err(Misfit::OtherField(_))) && choice.path.unoffered.contains(need) {
            let gains = all[*at].gains.iter().filter(|gain| need.is_met_by(&gain.holding()));
            choice.courses[*at].gains.extend(gains.cloned());
        }
    }
    if !choice.path.unoffered.is_empty() {
        choice.path = path(needs, &[], &choice.courses, By::Cost);
    }
}

/// For each job, the fitting courses that are cheapest for one person who lacks everything, each for as many as lack what it teaches.
/// Each shortfall gets the title of its course, or else the courses that were passed over.
pub(super) fn plan(findings: &mut [Finding], offers: &[Offered], vocabulary: &Vocabulary) -> Vec<Booking> {
    let (all, listed): (_, Vec<&Offer>) =
        (courses_of(offers, vocabulary), offers.iter().map(|one| &one.offer).collect());
    let gives =
        |course: &Course, need: &Need| course.gains.iter().any(|gain| need.is_met_by(&gain.holding()));
    let (mut bookings, mut positions) = (Vec::<Booking>::new(), BTreeMap::new());
    for Finding { job, open, work } in findings {
        let needs: Vec<Need> = open.iter().map(|(need, _)| need.clone()).collect();
        let mut choice = Goal::new(&job.role, work.iter().chain(&needs), vocabulary).choose(
            &needs,
            &[],
            (&listed, &all),
            By::Cost,
        );
        admit_doubted(&mut choice, &needs, &all);
        let mut doubts = BTreeMap::new();
        let (order, courses) = (choice.path.order.clone(), &choice.courses);
        // For each step, the most and the fewest.
        let mut places = vec![(0_u32, 0_u32); order.len()];
        let larger = |a: (u32, u32), b: (u32, u32)| (a.0.max(b.0), a.1.max(b.1));
        for (number, (need, row)) in open.iter_mut().enumerate() {
            let steps = (0..order.len()).filter(|step| gives(&courses[order[*step]], need));
            if let Some(step) = steps.min_by_key(|step| courses[order[*step]].cost) {
                places[step] = larger(places[step], (row.lacking, row.lacking_at_least));
                row.course = Some(offers[order[step]].offer.title().to_owned());
                if let Some(Err(Misfit::OtherField(word))) = choice.verdicts.get(&(number, order[step])) {
                    doubts.insert(order[step], word.clone());
                }
            } else {
                row.passed_over = PassedOver::of(&choice, (number, &row.need), offers, None);
            }
        }
        // Whoever takes a course takes its prerequisites first.
        for step in (0..order.len()).rev() {
            let asks = |later: &usize| {
                courses[order[*later]].needs.iter().any(|need| gives(&courses[order[step]], need))
            };
            places[step] =
                (step + 1..order.len()).filter(asks).map(|later| places[later]).fold(places[step], larger);
        }
        for (at, (places, fewest)) in order.into_iter().zip(places).filter(|(_, places)| places.0 > 0) {
            let Offered { provider, offer } = &offers[at];
            let position = *positions.entry(at).or_insert_with(|| {
                let (title, price) = (offer.title().to_owned(), offer.cost().clone());
                let (provider, cost) = (provider.clone(), price.clone());
                bookings.push(Booking {
                    title,
                    provider,
                    places: 0,
                    places_at_least: 0,
                    price,
                    cost,
                    days: offer.days(),
                    roles: Vec::new(),
                    doubt: None,
                });
                bookings.len() - 1
            });
            let booking = &mut bookings[position];
            booking.places = booking.places.saturating_add(places);
            booking.places_at_least = booking.places_at_least.saturating_add(fewest);
            booking.cost.amount = booking.price.amount.saturating_mul(u64::from(booking.places));
            booking.doubt = booking.doubt.take().or(doubts.remove(&at));
            booking.roles.push(job.role.clone());
        }
    }
    bookings
}
