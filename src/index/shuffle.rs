//! The order of equals.
//!
//! An index puts each person into one of 256 *lots*, by a salted hash. A query orders the lots, and the people within each, by
//! hashes of its own. So the first of many equals are found in a few lots, without a hash of everybody.

use knackmesh_protocol::key::PublicKey;

use super::schema::prefix_of;

/// An order of equals, by keyed hashes of the view, so that no one is always last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shuffle {
    pub(super) salt: u64,
    pub(super) seed: u64,
}

impl Shuffle {
    /// Where a view stands among its equals: before those with more.
    pub fn place(self, view: &PublicKey) -> u64 {
        self.of(prefix_of(view))
    }

    pub(super) fn of(self, prefix: u64) -> u64 {
        self.least(lot_of(prefix, self.salt)) | mixed(prefix ^ self.seed) >> 32
    }

    /// All lots in their order, each with a place that nobody in it stands before.
    pub(super) fn lots(self) -> Vec<(u64, u8)> {
        let mut lots: Vec<(u64, u8)> = (0..=u8::MAX).map(|lot| (self.least(lot), lot)).collect();
        lots.sort_unstable();
        lots
    }

    fn least(self, lot: u8) -> u64 {
        mixed(u64::from(lot) ^ self.seed) << 32
    }
}

/// The documents of one segment, by lot.
pub(super) struct Lots(Vec<Vec<u32>>);

impl Lots {
    /// From the first bytes of each document's view.
    pub fn new(prefixes: impl Iterator<Item = u64>, salt: u64) -> Lots {
        let mut lots = vec![Vec::new(); 1 << u8::BITS];
        (0..)
            .zip(prefixes)
            .for_each(|(document, prefix)| lots[usize::from(lot_of(prefix, salt))].push(document));
        lots.iter_mut().for_each(Vec::shrink_to_fit);
        Lots(lots)
    }

    pub fn of(&self, lot: u8) -> &[u32] {
        &self.0[usize::from(lot)]
    }
}

fn lot_of(prefix: u64, salt: u64) -> u8 {
    mixed(prefix ^ salt) as u8
}

/// The finaliser of SplitMix64 (Steele, Lea, Flood 2014): every bit of the input changes half of the output.
fn mixed(n: u64) -> u64 {
    let n = (n ^ n >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let n = (n ^ n >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    n ^ n >> 31
}
