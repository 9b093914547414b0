//! The catalogue's entries, stored once and ordered three ways: by view, by id and by expiry.
//!
//! The orders hold an entry's slot and the first eight bytes of its key, not the key's 32 bytes, which nearly halves the memory of a
//! full replica. Keys with the same prefix are told apart by their entries; a pair of them costs its maker 2^32 attempts.

use std::collections::BTreeSet;

use crate::{
    id::Id, key::PublicKey, peer::room::Standing, signed::Signed, summary::Tombstone, time::Timestamp,
};

/// One item that is held.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub view: PublicKey,
    pub id: Id,
    pub expires: Timestamp,
    pub kind: Kind,
}

#[derive(Clone, Debug)]
pub(super) enum Kind {
    Summary { sequence: u64, standing: Standing },
    Tombstone(Signed<Tombstone>),
}

impl Entry {
    /// The sequence of a summary, or the ceiling of a tombstone.
    pub fn sequence(&self) -> u64 {
        match &self.kind {
            Kind::Summary { sequence, .. } => *sequence,
            Kind::Tombstone(tombstone) => tombstone.body().ceiling(),
        }
    }

    /// By what right a summary is held; `None` for a tombstone.
    pub fn standing(&self) -> Option<Standing> {
        match self.kind {
            Kind::Summary { standing, .. } => Some(standing),
            Kind::Tombstone(_) => None,
        }
    }

    pub fn tombstone(&self) -> Option<&Signed<Tombstone>> {
        match &self.kind {
            Kind::Summary { .. } => None,
            Kind::Tombstone(tombstone) => Some(tombstone),
        }
    }
}

/// Entries with distinct ids. A view has at most one of each kind.
#[derive(Clone, Debug, Default)]
pub(super) struct Entries {
    slots: Vec<Option<Entry>>,
    free: Vec<usize>,
    views: BTreeSet<(u64, usize)>,
    ids: BTreeSet<(u64, usize)>,
    expiries: BTreeSet<(Timestamp, u64, usize)>,
}

impl Entries {
    pub fn insert(&mut self, entry: Entry) {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.slots.push(None);
            self.slots.len() - 1
        });
        self.views.insert((prefix(entry.view.as_bytes()), slot));
        self.ids.insert((prefix(&entry.id.0), slot));
        self.expiries.insert((entry.expires, prefix(&entry.id.0), slot));
        self.slots[slot] = Some(entry);
    }

    pub fn remove(&mut self, id: &Id) -> Option<Entry> {
        let slot = self.slot_of(id)?;
        let entry = self.slots[slot].take()?;
        self.views.remove(&(prefix(entry.view.as_bytes()), slot));
        self.ids.remove(&(prefix(&id.0), slot));
        self.expiries.remove(&(entry.expires, prefix(&id.0), slot));
        self.free.push(slot);
        Some(entry)
    }

    pub fn get(&self, id: &Id) -> Option<&Entry> {
        self.at(self.slot_of(id)?)
    }

    /// The part of an entry that no order depends on.
    pub fn kind_mut(&mut self, id: &Id) -> Option<&mut Kind> {
        let slot = self.slot_of(id)?;
        self.slots[slot].as_mut().map(|entry| &mut entry.kind)
    }

    /// The summary and the tombstone of a view.
    pub fn of_view(&self, view: &PublicKey) -> (Option<&Entry>, Option<&Entry>) {
        let (mut summary, mut tombstone) = (None, None);
        let alike = slots_like(&self.views, view.as_bytes()).filter_map(|slot| self.at(slot));
        for entry in alike.filter(|entry| entry.view == *view) {
            match entry.kind {
                Kind::Summary { .. } => summary = Some(entry),
                Kind::Tombstone(_) => tombstone = Some(entry),
            }
        }
        (summary, tombstone)
    }

    /// All, in the order of their views.
    pub fn by_view(&self) -> impl Iterator<Item = &Entry> {
        self.views.iter().filter_map(|(_, slot)| self.at(*slot))
    }

    /// All, in the order of their ids, from `id` on and around.
    pub fn by_id_from(&self, id: &Id) -> impl Iterator<Item = &Entry> + use<'_> {
        let first = (prefix(&id.0), 0);
        self.ids.range(first..).chain(self.ids.range(..first)).filter_map(|(_, slot)| self.at(*slot))
    }

    pub fn first_to_expire(&self) -> Option<&Entry> {
        self.at(self.expiries.first()?.2)
    }

    /// Those that live past `as_of`, in the order of their expiry.
    pub fn expiring_after(&self, as_of: Timestamp) -> impl Iterator<Item = &Entry> {
        self.expiries.range((as_of.plus_ms(1), 0, 0)..).filter_map(|(.., slot)| self.at(*slot))
    }

    fn slot_of(&self, id: &Id) -> Option<usize> {
        slots_like(&self.ids, &id.0).find(|slot| self.at(*slot).is_some_and(|entry| entry.id == *id))
    }

    fn at(&self, slot: usize) -> Option<&Entry> {
        self.slots[slot].as_ref()
    }
}

/// The slots whose keys begin as `key` does.
fn slots_like<'a>(
    order: &'a BTreeSet<(u64, usize)>,
    key: &[u8; 32],
) -> impl Iterator<Item = usize> + use<'a> {
    let wanted = prefix(key);
    order.range((wanted, 0)..).take_while(move |(prefix, _)| *prefix == wanted).map(|(_, slot)| *slot)
}

/// Big-endian, so that prefixes are ordered as their keys are.
fn prefix(key: &[u8; 32]) -> u64 {
    let [a, b, c, d, e, f, g, h, ..] = *key;
    u64::from_be_bytes([a, b, c, d, e, f, g, h])
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    /// Every fourth key has the same prefix.
    fn key(n: u8) -> [u8; 32] {
        let mut key = [n % 4; 32];
        key[31] = n;
        key
    }

    proptest! {
        #[test]
        fn entries_agree_with_a_plain_map_even_where_prefixes_collide(
            steps in proptest::collection::vec((0..16u8, 0..8u64), 0..60),
        ) {
            let (mut entries, mut model) = (Entries::default(), BTreeMap::new());
            for (n, ms) in steps {
                let (view, id) = (PublicKey::from_bytes(key(15 - n)), Id(key(n)));
                prop_assert_eq!(entries.remove(&id).map(|entry| entry.expires.unix_ms()), model.remove(&n));
                if ms > 0 {
                    let kind = Kind::Summary { sequence: ms, standing: Standing::Own };
                    entries.insert(Entry { view, id, expires: Timestamp::from_unix_ms(ms), kind });
                    model.insert(n, ms);
                }
                for n in 0..16 {
                    let (of_view, _) = entries.of_view(&PublicKey::from_bytes(key(15 - n)));
                    prop_assert_eq!(of_view.map(Entry::sequence), model.get(&n).copied());
                    prop_assert_eq!(entries.get(&Id(key(n))).map(Entry::sequence), model.get(&n).copied());
                }
                let mut later: Vec<u64> = model.values().copied().filter(|other| *other > ms).collect();
                later.sort_unstable();
                let found = entries.expiring_after(Timestamp::from_unix_ms(ms)).map(Entry::sequence);
                prop_assert_eq!(found.collect::<Vec<_>>(), later);
                prop_assert_eq!(entries.by_id_from(&id).count(), model.len());
                prop_assert!(entries.slots.len() <= 16, "slots are used again");
            }
        }
    }
}
