//! The signature cache: digests of the envelopes that this process has decoded and verified.
//!
//! A digest covers the statement's type and every byte of its envelope. So the cache changes what decoding costs, and never
//! its result: a forged or damaged envelope misses, and is checked in full. The body covers the envelope's words, by a hash that
//! is compared at every decoding.

use std::{
    collections::BTreeSet,
    sync::{PoisonError, RwLock},
};

use super::Envelope;
use crate::{id::Id, limits::SIGNATURE_CACHE_MAX};

pub(super) static VERIFIED: Cache = Cache::new(SIGNATURE_CACHE_MAX);

pub(super) struct Cache {
    digests: RwLock<BTreeSet<Id>>,
    capacity: usize,
}

pub(super) fn digest<T: super::Statement>(Envelope { body, signature, restricted, .. }: &Envelope) -> Id {
    let mut hasher = blake3::Hasher::new();
    for name in [T::DOMAIN, std::any::type_name::<T>()] {
        hasher.update(name.as_bytes()).update(&[0]);
    }
    Id(*hasher.update(&[u8::from(*restricted)]).update(&signature.0).update(body).finalize().as_bytes())
}

impl Cache {
    const fn new(capacity: usize) -> Self {
        Cache { digests: RwLock::new(BTreeSet::new()), capacity }
    }

    pub fn contains(&self, digest: &Id) -> bool {
        self.digests.read().unwrap_or_else(PoisonError::into_inner).contains(digest)
    }

    /// A full cache evicts the next digest in order, which is as good as a random one.
    pub fn insert(&self, digest: Id) {
        let mut digests = self.digests.write().unwrap_or_else(PoisonError::into_inner);
        if digests.len() >= self.capacity
            && let Some(evicted) = digests.range(digest..).next().or(digests.first()).copied()
        {
            digests.remove(&evicted);
        }
        digests.insert(digest);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_cache_keeps_the_newest_digest_and_its_size() {
        let cache = Cache::new(8);
        let digests = (0..100).map(|n| Id::of(&[n]));
        for digest in digests.clone() {
            cache.insert(digest);
            assert!(cache.contains(&digest));
        }
        assert_eq!(digests.filter(|digest| cache.contains(digest)).count(), 8);
    }
}
