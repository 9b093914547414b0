//! Rate limits by key, each in a fixed window.

use std::{collections::HashMap, sync::Mutex, time::Duration};

use knackmesh_protocol::limits::SIGN_INS_MAX;
use tokio::time::Instant;

use super::server::lock;

pub(super) const MINUTE: Duration = Duration::from_secs(60);
pub(super) const QUARTER: Duration = Duration::from_secs(15 * 60);
pub(super) const HOUR: Duration = Duration::from_secs(3600);
pub(super) const DAY: Duration = Duration::from_secs(24 * 3600);

/// The end of each key's window, and its count.
#[derive(Default)]
pub struct Throttle(Mutex<HashMap<blake3::Hash, (Instant, u32)>>);

impl Throttle {
    /// Counts one use, unless the key has had `most` in its window.
    pub fn take(&self, key: &str, most: u32, window: Duration) -> bool {
        let (key, now, mut all) = (blake3::hash(key.as_bytes()), Instant::now(), lock(&self.0));
        if all.len() >= SIGN_INS_MAX && !all.contains_key(&key) {
            all.retain(|_, (end, _)| now < *end);
            // Refusing would let strangers close the door. The keys with the fewest uses have the least to remember.
            let mut least = 0;
            while all.len() > SIGN_INS_MAX / 10 * 9 {
                least += 1;
                all.retain(|_, (_, count)| *count > least);
            }
        }
        let entry = all.entry(key).or_insert((now, 0));
        if entry.0 <= now {
            *entry = (now + window, 0);
        }
        let is_free = entry.1 < most;
        entry.1 += u32::from(is_free);
        is_free
    }

    /// Takes back a use that turned out to be legitimate.
    pub fn refund(&self, key: &str) {
        if let Some((_, count)) = lock(&self.0).get_mut(&blake3::hash(key.as_bytes())) {
            *count = count.saturating_sub(1);
        }
    }
}
