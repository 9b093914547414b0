//! Shards by area: a shard is a prefix of the area's Z-order followed by the hash of the view, and is halved when it grows too large.

use knackmesh_protocol::{limits::CELL_REPLICAS, place::Area};
use rand_chacha::ChaCha20Rng;

use super::{Advert, Layout, Person, Sample, Servers, Settings};

const SPLIT_ABOVE: f64 = 100_000.0;
/// Bits of a row or a column of the grid.
const AXIS_BITS: u32 = 11;
const AREA_BITS: u32 = 2 * AXIS_BITS;

struct Shard {
    /// Its first key. The next shard's ends it.
    first: u64,
    size: f64,
    areas: Vec<Area>,
    groups: [Vec<usize>; 2],
}

pub(super) struct Shards<'m> {
    servers: &'m Servers,
    /// By ascending key.
    shards: Vec<Shard>,
    loads: Vec<f64>,
}

impl<'m> Shards<'m> {
    pub fn new(sample: &Sample, settings: &Settings, servers: &'m Servers) -> Self {
        let mut people: Vec<(u64, Area)> =
            sample.people.iter().map(|person| (key(person), person.town.area())).collect();
        people.sort_unstable();
        let mut shards = Vec::new();
        split(&people, (0, 0), settings.profiles() / people.len() as f64, &mut shards);
        let count = servers.places.len();
        let (mut loads, mut stored) = (vec![0.0; count], vec![0.0; count]);
        // Every shard gets its first copy before any gets a second. A full server refuses, and the next nearest is asked.
        for copy in 0..2 * CELL_REPLICAS {
            for shard in &mut shards {
                let nearest = servers.nearest(&shard.first.to_string(), copy % 2, count);
                let free = || {
                    nearest
                        .iter()
                        .copied()
                        .filter(|server| shard.groups.iter().all(|group| !group.contains(server)))
                };
                let taker = free().find(|server| stored[*server] + shard.size <= f64::from(settings.room));
                if let Some(server) = taker.or_else(|| free().next()) {
                    loads[server] += shard.size;
                }
                if let Some(server) = taker {
                    stored[server] += shard.size;
                    shard.groups[copy % 2].push(server);
                }
            }
        }
        Shards { servers, shards, loads }
    }
}

impl Layout for Shards<'_> {
    fn loads(&self) -> &[f64] {
        &self.loads
    }

    fn holders(&self, person: &Person, _: &mut ChaCha20Rng) -> Vec<usize> {
        let after = self.shards.partition_point(|shard| shard.first <= key(person));
        self.shards[after - 1].groups.concat()
    }

    fn asked(&self, advert: &Advert, is_local: bool, _: &mut ChaCha20Rng) -> Vec<usize> {
        let is_touched =
            |shard: &&Shard| shard.areas.iter().any(|area| !is_local || advert.within.reaches(*area));
        let groups = self.shards.iter().filter(is_touched).flat_map(|shard| &shard.groups);
        groups.filter_map(|group| self.servers.running(group).next()).collect()
    }
}

/// Makes the sorted `people` with one prefix, given by its first key and its bits, into shards.
fn split(people: &[(u64, Area)], (first, bits): (u64, u32), weight: f64, into: &mut Vec<Shard>) {
    let size = people.len() as f64 * weight;
    if size <= SPLIT_ABOVE || people.len() == 1 || bits == u64::BITS {
        let mut areas: Vec<Area> = people.iter().map(|(_, area)| *area).collect();
        areas.dedup();
        return into.push(Shard { first, size, areas, groups: Default::default() });
    }
    let middle = first | 1 << (u64::BITS - 1 - bits);
    let (low, high) = people.split_at(people.partition_point(|(key, _)| *key < middle));
    split(low, (first, bits + 1), weight, into);
    split(high, (middle, bits + 1), weight, into);
}

fn key(person: &Person) -> u64 {
    let area = person.town.area().to_string();
    let axes: Vec<u64> = area.split('-').filter_map(|number| number.parse().ok()).collect();
    let bits = (0..AXIS_BITS).rev().flat_map(|bit| axes.iter().map(move |axis| axis >> bit & 1));
    bits.fold(0, |order, bit| order << 1 | bit) << (u64::BITS - AREA_BITS) | person.hash >> AREA_BITS
}
