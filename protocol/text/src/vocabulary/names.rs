//! Further names of one thing, and the index that finds things by name.

use std::{borrow::Cow, fmt};

/// Several names in the room of one text: a classification has a hundred thousand of them.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Names(Cow<'static, str>);

impl Names {
    /// Names that `|` separates; none of an empty text.
    pub(crate) fn of(joined: &str) -> Names {
        Names(joined.to_owned().into())
    }

    /// The same without a copy.
    pub(super) const fn embedded(joined: &'static str) -> Names {
        Names(Cow::Borrowed(joined))
    }

    /// Each name, in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &str> + Clone {
        self.0.split('|').filter(|name| !name.is_empty())
    }

    /// The same with `first` before them and `last` after them, each name once whatever its case.
    pub(super) fn with<'a>(
        &'a self,
        first: impl IntoIterator<Item = &'a str>,
        last: impl IntoIterator<Item = &'a str>,
    ) -> Names {
        let mut seen = std::collections::BTreeSet::new();
        let all = first.into_iter().chain(self.iter()).chain(last);
        let names: Vec<&str> = all.filter(|name| !name.is_empty() && seen.insert(fold(name))).collect();
        Names::of(&names.join("|"))
    }

    /// The names with `|` between them.
    pub fn joined(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Names {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

/// Lower case, single spaces.
pub(super) fn fold(name: &str) -> String {
    let mut out = String::with_capacity(name.len());
    for word in name.split_whitespace() {
        if !out.is_empty() {
            out.push(' ');
        }
        if word.is_ascii() {
            out.extend(word.chars().map(|c| c.to_ascii_lowercase()));
        } else {
            out.push_str(&word.to_lowercase());
        }
    }
    out
}

/// A folded name without the qualifier in parentheses at its end.
pub(super) fn unqualified(folded: &str) -> Option<&str> {
    let (name, qualifier) = folded.strip_suffix(')')?.rsplit_once('(')?;
    let name = name.trim_end();
    (!name.is_empty() && !qualifier.contains(')')).then_some(name)
}

/// Places by folded name, the best rank first. Names are not kept, only their hashes: what is found is compared again.
#[derive(Clone, Debug, Default)]
pub(super) struct NameIndex(pub Vec<u64>);

/// An entry has the upper bits of the hash, then the rank, then the place.
const PLACE_BITS: u32 = 24;
const HASH_SHIFT: u32 = PLACE_BITS + 4;

impl NameIndex {
    /// An index of names, each folded, with its rank (the best is 0, the worst 15) and the place that it leads to.
    pub fn new(names: impl Iterator<Item = (u64, u8, usize)>) -> NameIndex {
        let entry = |(hash, rank, at): (u64, u8, usize)| {
            key(hash) << HASH_SHIFT | u64::from(rank) << PLACE_BITS | at as u64
        };
        let mut entries: Vec<u64> = names.filter(|(.., at)| at >> PLACE_BITS == 0).map(entry).collect();
        entries.sort_unstable();
        entries.dedup();
        NameIndex(entries)
    }

    /// Places whose names have the hash of `folded`, with their ranks, the best first.
    pub fn find(&self, folded: &str) -> impl Iterator<Item = (u8, usize)> {
        let key = key(hash(folded));
        let begin = self.0.partition_point(|entry| entry >> HASH_SHIFT < key);
        let found = self.0[begin..].iter().take_while(move |entry| *entry >> HASH_SHIFT == key);
        found.map(|entry| ((entry >> PLACE_BITS & 0xf) as u8, (entry % (1 << PLACE_BITS)) as usize))
    }
}

/// The part of a hash that an entry has. FNV's last byte reaches few of its upper bits, so both ends count.
fn key(hash: u64) -> u64 {
    (hash ^ hash << HASH_SHIFT) >> HASH_SHIFT
}

/// FNV-1a: quick, and the same everywhere.
pub(super) fn hash(text: &str) -> u64 {
    hash_bytes(text.bytes())
}

/// The hash of a name as [`fold`] would write it, mostly without writing it.
pub(super) fn hash_folded(name: &str) -> u64 {
    let is_folded = name.is_ascii() && !name.contains("  ") && !name.starts_with(' ') && !name.ends_with(' ');
    if is_folded { hash_bytes(name.bytes().map(|b| b.to_ascii_lowercase())) } else { hash(&fold(name)) }
}

fn hash_bytes(bytes: impl Iterator<Item = u8>) -> u64 {
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}
