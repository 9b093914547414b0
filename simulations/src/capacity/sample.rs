//! The people from whom loads are scaled up, and adverts with scored candidates.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    place::{Town, Within},
    query::{self, Query},
    ranking::{JobScorer, Relevance, SCALE, Shares, signals},
    skill::{SkillId, Tier},
};
use rand_chacha::ChaCha20Rng;

use super::TOP;
use crate::{
    population::Population,
    scenario::{START, Scenario},
    streams::{below, bytes, entry, place},
};

/// Of a hundred claims, those that a credential proves.
const PROVEN_PERCENT: u32 = 10;

/// What placement depends on.
#[derive(Clone)]
pub(super) struct Person {
    /// The main occupation first.
    pub claims: Vec<SkillId>,
    pub town: Town,
    /// The hash of the view.
    pub hash: u64,
}

pub(super) struct Advert {
    /// The shards of its search, each with whether one replica group is enough.
    pub shards: Vec<(SkillId, bool)>,
    pub within: Within,
    /// The share of all people who have its main occupation.
    share: f64,
    /// Some of them, with their scores.
    candidates: Vec<(u64, Person)>,
}

/// A drawn labour market, for networks of any size.
pub struct Sample {
    pub(super) seed: u64,
    pub(super) people: Vec<Person>,
    pub(super) adverts: Vec<Advert>,
}

impl Sample {
    /// Draws people, adverts, and for each advert so many candidates of its main occupation; at least one of each.
    pub fn draw(seed: u64, people: usize, adverts: usize, candidates: usize) -> Sample {
        let population = Population::of_esco(&Scenario { seed, skills: 500, ..Scenario::default() });
        let rng = &mut entry(seed, "capacity", 0);
        let people: Vec<Person> = (0..people.max(1)).filter_map(|_| person(&population, None, rng)).collect();
        let adverts = (0..adverts.max(1))
            .filter_map(|_| advert(&population, &people, candidates.max(1), rng))
            .collect();
        Sample { seed, people, adverts }
    }

    /// The best ten for an advert in a network of `people`: the more candidates there are, the better they fit.
    pub(super) fn best(
        &self,
        advert: &Advert,
        is_local: bool,
        people: u32,
        rng: &mut ChaCha20Rng,
    ) -> Vec<Person> {
        let towns = self.people.iter().map(|person| person.town);
        let towns: Vec<Town> = towns.filter(|town| !is_local || advert.within.contains(*town)).collect();
        let count = f64::from(people) * advert.share * towns.len() as f64 / self.people.len() as f64;
        let mut best: Vec<&(u64, Person)> =
            advert.candidates.iter().take((count as usize).max(TOP)).collect();
        best.sort_by_key(|(points, _)| std::cmp::Reverse(*points));
        let settle =
            |(_, person): &(u64, Person)| Person { town: towns[place(rng, towns.len())], ..person.clone() };
        best.into_iter().take(TOP).map(settle).collect()
    }
}

fn person(population: &Population, main: Option<&SkillId>, rng: &mut ChaCha20Rng) -> Option<Person> {
    let career = population.market.as_ref()?.career(main, rng);
    let mut claims = [career.occupations, career.skills].concat();
    for _ in 0..=below(rng, 3) {
        claims.extend(Some(population.skill(rng)).filter(|common| !claims.contains(common)));
    }
    Some(Person { claims, town: career.town, hash: u64::from_be_bytes(bytes(rng)) })
}

fn advert(
    population: &Population,
    people: &[Person],
    candidates: usize,
    rng: &mut ChaCha20Rng,
) -> Option<Advert> {
    let vocabulary = &population.vocabulary;
    let query: Query = query::parse(&population.job_advert(rng)?, vocabulary, START).ok()?.query;
    let scorer = scorer(&Shares::of(&query, vocabulary), population)?;
    let shards = query.shards(vocabulary);
    let main = shards.first()?.0.clone();
    let mut relevances: BTreeMap<SkillId, Relevance> = BTreeMap::new();
    let mut candidate = || {
        let person = person(population, Some(&main), rng)?;
        for id in &person.claims {
            relevances.entry(id.clone()).or_insert_with(|| scorer.relevance(id, vocabulary));
        }
        let claim = |id: &SkillId| match below(rng, 100) < PROVEN_PERCENT && !id.is_occupation() {
            true => relevances[id].claimed(3, Tier::Issuer, SCALE),
            false => relevances[id].claimed(3, Tier::Claimed, SCALE * signals::BARE_WORD / 1000),
        };
        Some((scorer.points(&person.claims.iter().map(claim).collect::<Vec<_>>()), person))
    };
    let candidates = (0..candidates).filter_map(|_| candidate()).collect();
    let colleagues = people.iter().filter(|person| person.claims.first() == Some(&main)).count();
    let within = Within::new(people[place(rng, people.len())].town, Within::KM_DEFAULT);
    Some(Advert { shards, within, share: colleagues as f64 / people.len() as f64, candidates })
}

fn scorer(shares: &Shares<'_>, population: &Population) -> Option<JobScorer> {
    match shares {
        Shares::Job(term, share) => Some(JobScorer::new(term, *share, &population.vocabulary)),
        Shares::Sum(parts) | Shares::Best(parts) => parts.iter().find_map(|part| scorer(part, population)),
        Shares::Skill(..) | Shares::Text(..) | Shares::Words(..) => None,
    }
}
