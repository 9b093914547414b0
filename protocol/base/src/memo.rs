//! A bounded cache for pure functions of a text, shared by all threads.

use std::{
    collections::BTreeMap,
    sync::{PoisonError, RwLock},
};

pub struct Memo<V> {
    /// By the key's hash, which is quicker to compare. Of two keys with one hash the later one stays.
    entries: RwLock<BTreeMap<u64, (Box<str>, V)>>,
    capacity: usize,
}

impl<V: Clone> Memo<V> {
    pub const fn new(capacity: usize) -> Self {
        Memo { entries: RwLock::new(BTreeMap::new()), capacity }
    }

    /// The value of `key`. `compute` must depend on nothing else.
    pub fn get(&self, key: &str, compute: impl FnOnce() -> V) -> V {
        let hash = quick_hash(key.as_bytes());
        if let Some((known, value)) = self.entries.read().unwrap_or_else(PoisonError::into_inner).get(&hash)
            && **known == *key
        {
            return value.clone();
        }
        let value = compute();
        let mut entries = self.entries.write().unwrap_or_else(PoisonError::into_inner);
        if entries.len() >= self.capacity
            && let Some(evicted) =
                entries.range(hash..).chain(entries.range(..hash)).map(|(at, _)| *at).next()
        {
            entries.remove(&evicted);
        }
        entries.insert(hash, (key.into(), value.clone()));
        value
    }
}

/// A hash for caches whose hits are checked. It takes eight bytes at a time, and anybody can make it collide.
pub fn quick_hash(bytes: &[u8]) -> u64 {
    let mix = |hash: u64, word: u64| {
        let product = (hash ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        product ^ product >> 32
    };
    let (words, rest) = bytes.as_chunks();
    let hash = words.iter().fold(bytes.len() as u64, |hash, word| mix(hash, u64::from_le_bytes(*word)));
    mix(hash, rest.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_computed_once_and_the_capacity_holds() {
        let memo = Memo::new(8);
        assert_eq!([memo.get("nurse", || 1), memo.get("nurse", || 2)], [1, 1]);
        for n in 0..100 {
            assert_eq!(memo.get(&n.to_string(), || n), n);
        }
        assert_eq!(memo.entries.read().map(|entries| entries.len()).ok(), Some(8));
    }
}
