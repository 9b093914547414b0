//! Shards by skill, with the peer's bounds: how they split, what a full server evicts, and which a search asks.

use std::{
    cell::RefCell,
    collections::{BTreeMap, VecDeque},
};

use knackmesh_protocol::{
    limits::{CELL_SPLIT_ABOVE, SEARCH_CELLS_MAX},
    skill::SkillId,
};
use rand_chacha::ChaCha20Rng;

use super::{Advert, FAKES_PER_SUBNET, Layout, Person, Sample, Servers, Settings};
use crate::streams::{below, place};

/// Shards that a search asks before any sub-shard.
const ROOTS_MAX: usize = SEARCH_CELLS_MAX - 8;

pub(super) struct Shards<'m> {
    servers: &'m Servers,
    /// The holders of each skill, by country.
    counts: BTreeMap<&'m SkillId, BTreeMap<String, f64>>,
    replicas: RefCell<BTreeMap<String, [Vec<usize>; 2]>>,
    loads: Vec<f64>,
    /// For each server, the size up to which it keeps all that a hub or a subnet brings.
    quotas: Vec<f64>,
}

impl<'m> Shards<'m> {
    pub fn new(sample: &'m Sample, settings: &Settings, servers: &'m Servers) -> Self {
        let weight = settings.profiles() / sample.people.len() as f64;
        let mut counts: BTreeMap<&SkillId, BTreeMap<String, f64>> = BTreeMap::new();
        for person in &sample.people {
            for skill in &person.claims {
                *counts.entry(skill).or_default().entry(country(person)).or_default() += weight;
            }
        }
        let mut shards =
            Shards { servers, counts, replicas: RefCell::default(), loads: Vec::new(), quotas: Vec::new() };
        let mut loads = vec![0.0; servers.places.len()];
        for person in &sample.people {
            shards.offered(person).into_iter().for_each(|server| loads[server] += weight);
        }
        let fakes = (0..settings.flooding_subnets).map(|_| FAKES_PER_SUBNET);
        let mut parties: Vec<f64> = servers.members.iter().copied().chain(fakes).collect();
        parties.sort_by(f64::total_cmp);
        let fitting = |load: &f64| settings.profiles() * f64::from(settings.room) / load;
        shards.quotas = loads.iter().map(|load| fair_share(&parties, fitting(load))).collect();
        Shards { loads, ..shards }
    }

    /// The countries of a shard that is split, each with the bits of the view by which it is split further.
    fn splits(&self, skill: &SkillId) -> impl Iterator<Item = (&String, u32)> {
        let limit = CELL_SPLIT_ABOVE as f64;
        let countries = self.counts.get(skill).filter(|countries| countries.values().sum::<f64>() > limit);
        let bits = move |count: f64| ((count / limit).ceil() as u64).next_power_of_two().ilog2();
        countries.into_iter().flatten().map(move |(country, count)| (country, bits(*count)))
    }

    fn replicas_of(&self, shard: String) -> [Vec<usize>; 2] {
        self.replicas
            .borrow_mut()
            .entry(shard)
            .or_insert_with_key(|shard| self.servers.replicas(shard))
            .clone()
    }

    /// The servers on which a person belongs.
    fn offered(&self, person: &Person) -> Vec<usize> {
        let own = country(person);
        let shard = |skill: &SkillId| match self.splits(skill).find(|(country, _)| **country == own) {
            Some((_, bits)) => {
                part(skill, &own, bits, person.hash.checked_shr(u64::BITS - bits).unwrap_or(0))
            }
            None => skill.to_string(),
        };
        let mut servers: Vec<usize> =
            person.claims.iter().flat_map(|skill| self.replicas_of(shard(skill)).concat()).collect();
        servers.sort_unstable();
        servers.dedup();
        servers
    }
}

impl Layout for Shards<'_> {
    fn loads(&self) -> &[f64] {
        &self.loads
    }

    fn holders(&self, person: &Person, rng: &mut ChaCha20Rng) -> Vec<usize> {
        let members = self.servers.members[self.servers.by_members.draw(rng)];
        let mut servers = self.offered(person);
        servers.retain(|server| f64::from(below(rng, 1000)) < 1000.0 * self.quotas[*server] / members);
        servers
    }

    /// A place changes nothing: shards are chosen by skill, and their servers apply the filter.
    fn asked(&self, advert: &Advert, _: bool, rng: &mut ChaCha20Rng) -> Vec<usize> {
        let roots = advert.shards.iter().take(ROOTS_MAX);
        let mut shards: VecDeque<(String, bool)> =
            roots.clone().map(|(skill, one)| (skill.to_string(), *one)).collect();
        for (skill, one) in roots {
            shards.extend(self.splits(skill).map(|(country, _)| (part(skill, country, 0, 0), *one)));
        }
        let mut asked = Vec::new();
        for (shard, is_redundant) in shards.into_iter().take(SEARCH_CELLS_MAX) {
            let mut groups =
                self.replicas_of(shard).map(|group| self.servers.running(&group).collect::<Vec<_>>());
            groups.rotate_left(place(rng, 2));
            for mut group in
                groups.into_iter().filter(|group| !group.is_empty()).take(if is_redundant { 1 } else { 2 })
            {
                // One replica answers, and another cross-checks it.
                for _ in 0..group.len().min(2) {
                    asked.push(group.swap_remove(place(rng, group.len())));
                }
            }
        }
        asked
    }
}

fn country(person: &Person) -> String {
    person.town.region().country().to_owned()
}

fn part(skill: &SkillId, country: &str, bits: u32, prefix: u64) -> String {
    format!("{skill} {country} {bits} {prefix}")
}

/// The size to which the largest parties are cut so that all fit into `room`. `parties` is ascending.
fn fair_share(parties: &[f64], mut room: f64) -> f64 {
    for (at, size) in parties.iter().enumerate() {
        let share = room / (parties.len() - at) as f64;
        if share < *size {
            return share;
        }
        room -= size;
    }
    f64::INFINITY
}
