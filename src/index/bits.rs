//! Sets of a segment's documents, a bit each: matching and counting take one step for 64 people.

use tantivy::BitSet;

/// Some documents of one segment.
#[derive(Clone)]
pub(super) struct Bits(Vec<u64>);

impl Bits {
    /// None of so many documents.
    pub fn none(documents: u32) -> Bits {
        Bits(vec![0; documents.div_ceil(64) as usize])
    }

    pub fn of(set: &BitSet) -> Bits {
        let blocks = 0..set.max_value().div_ceil(64);
        Bits(blocks.map(|at| u64::from_le_bytes(set.tinyset(at).into_bytes())).collect())
    }

    /// Inserts a document if `is_in`, without a branch.
    #[inline]
    pub fn insert_if(&mut self, document: u32, is_in: bool) {
        self.0[document as usize / 64] |= u64::from(is_in) << (document % 64);
    }

    #[inline]
    pub fn insert(&mut self, document: u32) {
        self.insert_if(document, true);
    }

    #[inline]
    pub fn contains(&self, document: u32) -> bool {
        self.0[document as usize / 64] >> (document % 64) & 1 == 1
    }

    pub fn count(&self) -> usize {
        self.0.iter().map(|block| block.count_ones() as usize).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.0.iter().all(|block| *block == 0)
    }

    pub fn and(mut self, other: &Bits) -> Bits {
        self.0.iter_mut().zip(&other.0).for_each(|(own, other)| *own &= other);
        self
    }

    pub fn add(&mut self, other: &Bits) {
        self.0.iter_mut().zip(&other.0).for_each(|(own, other)| *own |= other);
    }

    pub fn without(mut self, other: &Bits) -> Bits {
        self.0.iter_mut().zip(&other.0).for_each(|(own, other)| *own &= !other);
        self
    }

    /// The documents, ascending.
    pub fn documents(&self) -> Vec<u32> {
        let mut documents = Vec::with_capacity(self.count());
        (0..).zip(&self.0).for_each(|(at, block)| each_of(at, *block, |document| documents.push(document)));
        documents
    }

    /// Keeps the documents that `is_kept` accepts.
    pub fn filter(mut self, mut is_kept: impl FnMut(u32) -> bool) -> Bits {
        for (at, block) in (0..).zip(&mut self.0) {
            let all = *block;
            each_of(at, all, |document| *block ^= u64::from(!is_kept(document)) << (document % 64));
        }
        self
    }
}

/// The same without its empty blocks, for a set that is divided again and again.
pub(super) struct Blocks(Vec<(u32, u64)>);

impl Blocks {
    pub fn of(bits: &Bits) -> Blocks {
        let (mut blocks, mut count) = (vec![(0, 0); bits.0.len()], 0);
        for (at, block) in (0..).zip(&bits.0) {
            blocks[count] = (at, *block);
            count += usize::from(*block != 0);
        }
        blocks.truncate(count);
        Blocks(blocks)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn count(&self) -> usize {
        self.0.iter().map(|(_, block)| block.count_ones() as usize).sum()
    }

    /// Removes the documents that `other` has, and returns them. No branch depends on a block.
    pub fn take(&mut self, other: &Bits) -> Blocks {
        let (mut taken, mut count, mut left) = (vec![(0, 0); self.0.len()], 0, 0);
        for index in 0..self.0.len() {
            let (at, block) = self.0[index];
            let both = block & other.0[at as usize];
            taken[count] = (at, both);
            self.0[left] = (at, block ^ both);
            count += usize::from(both != 0);
            left += usize::from(both != block);
        }
        self.0.truncate(left);
        taken.truncate(count);
        Blocks(taken)
    }

    pub fn each(&self, mut each: impl FnMut(u32)) {
        self.0.iter().for_each(|(at, block)| each_of(*at, *block, &mut each));
    }

    /// For a segment of so many documents.
    pub fn to_bits(&self, documents: u32) -> Bits {
        let mut bits = Bits::none(documents);
        self.0.iter().for_each(|(at, block)| bits.0[*at as usize] = *block);
        bits
    }
}

#[inline]
fn each_of(at: u32, mut block: u64, mut each: impl FnMut(u32)) {
    while block != 0 {
        each(at * 64 + block.trailing_zeros());
        block &= block - 1;
    }
}
