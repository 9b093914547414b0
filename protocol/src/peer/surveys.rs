//! One lookup for all shards in a part of the key space that the routing table can hold whole.
//!
//! A k-bucket that is not full has room for every node of its range. One lookup there (a *survey*) finds them all, and answers for
//! every key of that range. In a network of up to forty nodes, that is nearly every key.

use std::collections::BTreeMap;

use super::{
    Contact, Lent, Peer,
    contact::{Reach, place_in_table},
    crowding::leading,
    look_ups::{Near, UnderWay},
};
use crate::{
    limits::{CELL_NODES_MAX, SEARCH_TRIES_MAX, SURVEY_MS},
    time::Timestamp,
};

/// The places that begin with the same bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Range {
    bits: u32,
    prefix: u64,
}

impl Range {
    fn around(place: u64, bits: u32) -> Range {
        Range { bits, prefix: place.checked_shr(u64::BITS - bits).unwrap_or(0) }
    }

    fn count(self, nodes: &[Contact]) -> usize {
        nodes
            .iter()
            .filter(|contact| Range::around(place(contact.node.as_bytes()), self.bits) == self)
            .count()
    }

    /// Whether the nodes nearest to one of its keys include all of its nodes, and these are enough for a search.
    fn is_within(self, nearest: &[Contact]) -> bool {
        let least = if self.bits == 0 { 1 } else { SEARCH_TRIES_MAX };
        (least..CELL_NODES_MAX).contains(&self.count(nearest))
    }
}

fn place(bytes: &[u8]) -> u64 {
    leading(&place_in_table(bytes))
}

/// The surveys of a node: at most two for each k-bucket.
#[derive(Default)]
pub(super) struct Surveys {
    /// The lookups that wait, each with the routing table's nearest nodes. The first one's key is being looked up.
    running: BTreeMap<Range, Vec<(Near, Vec<Contact>)>>,
    /// Until when each is valid, and whom it found.
    done: BTreeMap<Range, (Timestamp, Vec<Contact>)>,
}

impl Surveys {
    /// The lookup for which a survey was begun.
    pub fn cause(&self, range: Range) -> Option<&Near> {
        self.running.get(&range)?.first().map(|(near, _)| near)
    }
}

impl Peer {
    /// Goes on with a search's lookup, given the routing table's nodes nearest to its key.
    pub(super) fn consult_table(&mut self, now: Timestamp, near: Near, known: &[Contact], lent: &Lent<'_>) {
        let (own, key) = (place(self.identity.node_id.as_bytes()), place(&near.key.0));
        // Below the key's bucket the table has a sample, however few nodes that is.
        let bucket_bits = ((own ^ key).leading_zeros() + 1).min(u64::BITS);
        let mut ranges = (0..=bucket_bits).map(|bits| Range::around(key, bits));
        let range = ranges.find(|range| range.count(known) < CELL_NODES_MAX);
        let Some(range) = range.filter(|range| range.is_within(known)) else {
            return self.look_up_in_network(near);
        };
        if let Some((_, surveyed)) = self.surveys.done.get(&range).filter(|(until, _)| now < *until) {
            return self.answer_from_survey(now, near, surveyed.clone(), known, lent);
        }
        let (key, waiting) = (near.key.0.to_vec(), self.surveys.running.entry(range).or_default());
        waiting.push((near, known.to_vec()));
        if waiting.len() == 1 {
            self.begin_look_up(key, Reach::Network, UnderWay::Survey(range));
        }
    }

    /// A survey has ended. If the range has more nodes than the table knew, each key is looked up by itself.
    pub(super) fn end_survey(&mut self, now: Timestamp, range: Range, nodes: &[Contact], lent: &Lent<'_>) {
        let waiting = self.surveys.running.remove(&range).unwrap_or_default();
        let is_whole = range.is_within(nodes);
        if is_whole {
            self.surveys.done.insert(range, (now.plus_ms(SURVEY_MS), nodes.to_vec()));
        }
        for (at, (near, known)) in waiting.into_iter().enumerate() {
            if at == 0 {
                self.found_in_network(now, near.widened(), (nodes, nodes.len()), lent);
            } else if is_whole {
                self.answer_from_survey(now, near, nodes.to_vec(), &known, lent);
            } else {
                self.look_up_in_network(near);
            }
        }
    }

    /// Of the routing table only connected nodes count: the others may have left, or the survey would have found them.
    fn answer_from_survey(
        &mut self,
        now: Timestamp,
        near: Near,
        mut nodes: Vec<Contact>,
        known: &[Contact],
        lent: &Lent<'_>,
    ) {
        nodes.extend(known.iter().filter(|contact| self.connected.contains(&contact.node)).cloned());
        let key = place(&near.key.0);
        nodes.sort_by_cached_key(|contact| place(contact.node.as_bytes()) ^ key);
        nodes.dedup_by(|a, b| a.node == b.node);
        nodes.truncate(CELL_NODES_MAX);
        self.found_near(now, near.widened(), (&nodes, nodes.len()), lent);
    }
}
