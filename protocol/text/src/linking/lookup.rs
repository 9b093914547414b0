//! A table from hashes to numbers: what a hash map does, in the same order in every run.

/// Open addressing over a power of two of places, at most half of them taken.
#[derive(Debug)]
pub(super) struct Lookup {
    entries: Vec<(u64, u32)>,
}

const FREE: u32 = u32::MAX;

impl Lookup {
    /// Room for `count` entries.
    pub fn with_room_for(count: usize) -> Lookup {
        Lookup { entries: vec![(0, FREE); (2 * count).next_power_of_two().max(2)] }
    }

    /// Keeps a number under a hash, if none is there; returns the one that is there then.
    pub fn insert(&mut self, hash: u64, number: u32) -> u32 {
        let at = self.place(hash);
        if self.entries[at].1 == FREE {
            self.entries[at] = (hash, number);
        }
        self.entries[at].1
    }

    /// The number under a hash.
    pub fn get(&self, hash: u64) -> Option<u32> {
        let (_, number) = self.entries[self.place(hash)];
        (number != FREE).then_some(number)
    }

    /// Where a hash stands, or would.
    fn place(&self, hash: u64) -> usize {
        let mask = self.entries.len() - 1;
        let mut at = (hash ^ hash >> 32) as usize & mask;
        while self.entries[at].1 != FREE && self.entries[at].0 != hash {
            at = (at + 1) & mask;
        }
        at
    }
}

/// FNV-1a, byte by byte, so that every beginning of a word has its hash on the way.
#[derive(Clone, Copy)]
pub(crate) struct Hash(pub u64);

impl Hash {
    pub const EMPTY: Hash = Hash(0xcbf2_9ce4_8422_2325);

    pub fn of(text: &str) -> Hash {
        Hash::EMPTY.then(text)
    }

    pub fn then(self, text: &str) -> Hash {
        Hash(text.bytes().fold(self.0, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)))
    }
}
