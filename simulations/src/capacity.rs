//! Millions of people who are members of hubs, on a few hundred servers: shards by skill, as the peer has them, beside shards by area.
//!
//! People are no nodes here, and no time passes. Loads are scaled up from a sample of people. Each advert's best ten are chosen by the
//! product's scores, and one of them is found if a server that the search asks holds them.
//!
//! `simulations/results.md` has the assumptions and the results.

mod by_area;
mod by_skill;
mod sample;

use knackmesh_protocol::limits::{CELL_REPLICAS, SUMMARIES_MAX};
use rand_chacha::ChaCha20Rng;

pub use self::sample::Sample;
use self::sample::{Advert, Person};
use crate::streams::{Weights, below, bytes, entry};

/// How the index is sharded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Design {
    /// A shard for each skill, as in the peer.
    BySkill,
    /// A shard for each range of areas. No peer does this.
    ByArea,
}

/// The size of a network, and what happens to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Members of all hubs together.
    pub people: u32,
    /// Servers. Each is a hub, and stores shards.
    pub servers: u32,
    /// Summaries that each can store.
    pub room: u32,
    /// Of a thousand servers, those that have failed since the last repair.
    pub failed_permille: u32,
    /// Subnets from which fake profiles come, 50,000 from each: as many as a regional hub has members.
    pub flooding_subnets: u32,
}

impl Settings {
    /// Servers with the default capacity, none of which fails, and no flood.
    pub fn new(people: u32, servers: u32) -> Self {
        let room = u32::try_from(SUMMARIES_MAX).unwrap_or(u32::MAX);
        Settings { people, servers, room, failed_permille: 0, flooding_subnets: 0 }
    }

    /// People and fake profiles.
    fn profiles(&self) -> f64 {
        f64::from(self.people) + f64::from(self.flooding_subnets) * FAKES_PER_SUBNET
    }
}

const FAKES_PER_SUBNET: f64 = 50_000.0;
/// Results of each search.
const TOP: usize = 10;

/// What a design comes to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Figures {
    /// Servers on which a summary belongs, in the mean.
    pub copies: f64,
    /// Summaries that belong on a server, in the mean.
    pub load: f64,
    /// The share of the servers that cannot store all that belongs on them.
    pub overloaded: f64,
    /// Searches within 30 km of a town.
    pub local: Searches,
    /// Searches without a place.
    pub national: Searches,
}

/// Means over the adverts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Searches {
    /// The share of the best ten that is found.
    pub recall: f64,
    /// Requests to servers.
    pub requests: f64,
}

/// Where a design stores people, and whom it asks.
trait Layout {
    /// How many summaries belong on each server.
    fn loads(&self) -> &[f64];
    /// The servers that store a person.
    fn holders(&self, person: &Person, rng: &mut ChaCha20Rng) -> Vec<usize>;
    /// The server of each request of a search.
    fn asked(&self, advert: &Advert, is_local: bool, rng: &mut ChaCha20Rng) -> Vec<usize>;
}

/// The servers' places in the DHT, and which of them run.
struct Servers {
    places: Vec<u64>,
    runs: Vec<bool>,
    /// Members of each hub, by the inverse square root of its rank.
    members: Vec<f64>,
    by_members: Weights,
}

impl Servers {
    fn new(settings: &Settings, seed: u64) -> Self {
        let (rng, count) = (&mut entry(seed, "servers", 0), settings.servers.max(1));
        let weights: Vec<f64> = (1..=count).map(|rank| 1.0 / f64::from(rank).sqrt()).collect();
        let scale = f64::from(settings.people) / weights.iter().sum::<f64>();
        Servers {
            places: (0..count).map(|_| u64::from_be_bytes(bytes(rng))).collect(),
            runs: (0..count).map(|_| below(rng, 1000) >= settings.failed_permille).collect(),
            members: weights.iter().map(|weight| weight * scale).collect(),
            by_members: Weights::of(weights.iter().map(|weight| (weight * 1e5) as u32)),
        }
    }

    /// The `count` servers nearest to one replica group of a shard, nearest first.
    fn nearest(&self, shard: &str, group: usize, count: usize) -> Vec<usize> {
        let hash = blake3::hash(format!("{shard} {group}").as_bytes());
        let key = u64::from_be_bytes(*hash.as_bytes().first_chunk().unwrap_or(&[0; 8]));
        let mut all: Vec<(u64, usize)> = self.places.iter().map(|place| place ^ key).zip(0..).collect();
        if count < all.len() {
            all.select_nth_unstable(count);
            all.truncate(count);
        }
        all.sort_unstable();
        all.into_iter().map(|(_, server)| server).collect()
    }

    fn replicas(&self, shard: &str) -> [Vec<usize>; 2] {
        [0, 1].map(|group| self.nearest(shard, group, CELL_REPLICAS))
    }

    fn running<'s>(&'s self, servers: &'s [usize]) -> impl Iterator<Item = usize> + 's {
        servers.iter().copied().filter(|server| self.runs[*server])
    }
}

/// Estimates what a design comes to. The same sample and settings give the same figures.
pub fn estimate(sample: &Sample, design: Design, settings: &Settings) -> Figures {
    let servers = Servers::new(settings, sample.seed);
    let layout: Box<dyn Layout> = match design {
        Design::BySkill => Box::new(by_skill::Shards::new(sample, settings, &servers)),
        Design::ByArea => Box::new(by_area::Shards::new(sample, settings, &servers)),
    };
    let searches = |is_local: bool| {
        let rng = &mut entry(sample.seed, "searches", usize::from(is_local));
        let (mut found, mut sought, mut requests) = (0, 0, 0);
        for advert in &sample.adverts {
            let asked = layout.asked(advert, is_local, rng);
            requests += asked.len();
            for person in sample.best(advert, is_local, settings.people, rng) {
                sought += 1;
                found +=
                    usize::from(layout.holders(&person, rng).iter().any(|server| asked.contains(server)));
            }
        }
        Searches {
            recall: found as f64 / f64::from(sought),
            requests: requests as f64 / sample.adverts.len() as f64,
        }
    };
    let loads = layout.loads();
    let (total, count) = (loads.iter().sum::<f64>(), loads.len() as f64);
    Figures {
        copies: total / settings.profiles(),
        load: total / count,
        overloaded: loads.iter().filter(|load| **load > f64::from(settings.room)).count() as f64 / count,
        local: searches(true),
        national: searches(false),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn skill_shards_fill_servers_that_area_shards_do_not() {
        let sample = Sample::draw(1, 400, 4, 40);
        let figures = |design, people, failed_permille, flooding_subnets| {
            estimate(
                &sample,
                design,
                &Settings { failed_permille, flooding_subnets, ..Settings::new(people, 100) },
            )
        };
        let small = figures(Design::BySkill, 20_000, 0, 0);
        assert_eq!((small.overloaded, small.national.recall), (0.0, 1.0));
        assert!(small.copies > 40.0 && small.copies < 100.0, "{small:?}");
        assert!(figures(Design::BySkill, 1_000_000, 0, 0).overloaded > 0.5);
        assert!(figures(Design::BySkill, 20_000, 0, 20).overloaded > 0.5);

        let areas = figures(Design::ByArea, 1_000_000, 0, 0);
        assert_eq!((areas.local.recall, areas.national.recall), (1.0, 1.0));
        assert!(
            (areas.copies - 8.0).abs() < 0.01 && areas.local.requests < areas.national.requests,
            "{areas:?}"
        );
        assert_eq!(areas, figures(Design::ByArea, 1_000_000, 0, 0));
        for design in [Design::BySkill, Design::ByArea] {
            assert_eq!(figures(design, 20_000, 1000, 0).national.recall, 0.0);
        }
    }
}
