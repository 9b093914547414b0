//! Which requests for a job's page count as a view: a person's first of the day.

use std::{
    collections::BTreeSet,
    hash::{BuildHasher, RandomState},
    net::IpAddr,
    sync::{Arc, Mutex, PoisonError},
};

use axum::http::{HeaderMap, header};
use knackmesh_protocol::{key::PublicKey, limits::BOARD_VIEWS_REMEMBERED_MAX};

use crate::clock::now;

/// Parts of the names of crawlers and link previews. Most of them name their web page.
const ROBOTS: [&str; 6] = ["http", "bot/", "bot)", "spider", "preview", "whatsapp/"];

#[derive(Clone, Default)]
pub(super) struct Views(Arc<Mutex<Day>>);

/// Digests under a key that ends with the day. Nothing of it is stored.
#[derive(Default)]
struct Day {
    number: u64,
    key: RandomState,
    seen: BTreeSet<u64>,
}

impl Views {
    pub fn is_new(&self, job: &PublicKey, from: Option<IpAddr>, headers: &HeaderMap) -> bool {
        let agent = headers.get(header::USER_AGENT).and_then(|value| value.to_str().ok());
        let agent = agent.unwrap_or_default().to_lowercase();
        if ROBOTS.iter().any(|part| agent.contains(part)) {
            return false;
        }
        let (mut day, number) =
            (self.0.lock().unwrap_or_else(PoisonError::into_inner), now().unix_ms() / 86_400_000);
        if day.number != number || day.seen.len() >= BOARD_VIEWS_REMEMBERED_MAX {
            *day = Day { number, ..Day::default() };
        }
        let digest = day.key.hash_one((job.as_bytes(), from, agent));
        day.seen.insert(digest)
    }
}
