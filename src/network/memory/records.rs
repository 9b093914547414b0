//! The DHT of the network in memory.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{id::NodeId, limits, time::Timestamp};
use libp2p::kad::KBucketKey;

use super::Nodes;
use crate::{Effort, Event};

#[derive(Default)]
pub(super) struct Records {
    stored: BTreeMap<Vec<u8>, (Vec<u8>, Timestamp)>,
    /// The keys of its own records that wait for a first server.
    unplaced: BTreeSet<Vec<u8>>,
    is_index_hub: bool,
}

impl Records {
    pub fn store(&mut self, key: Vec<u8>, value: Vec<u8>, expires: Timestamp) {
        self.stored.insert(key, (value, expires));
    }

    pub fn count(&self) -> usize {
        self.stored.len()
    }
}

impl Nodes {
    /// The servers nearest to a key, and how many of them are nearer than the node.
    fn closest(&self, id: &NodeId, key: &[u8], count: usize) -> (Vec<NodeId>, usize) {
        let target = KBucketKey::new(key.to_vec());
        let distance = |node: &NodeId| KBucketKey::new(node.as_bytes().to_vec()).distance(&target);
        let mut nodes = Vec::from_iter(self.servers(id).cloned());
        nodes.sort_by_cached_key(distance);
        nodes.truncate(count);
        let place = nodes.partition_point(|node| distance(node) < distance(id));
        (nodes, place)
    }

    pub(super) fn find_closest(&self, id: &NodeId, token: u64, key: &[u8], count: usize) {
        let (nodes, place) = self.closest(id, key, count);
        self.running[id].emit(Event::Closest {
            token,
            nodes: nodes.into_iter().map(Into::into).collect(),
            place,
        });
    }

    pub(super) fn find_index_hubs(&mut self, id: &NodeId, token: u64, provides: bool) {
        self.get(id).records.is_index_hub |= provides;
        let hubs = self.servers(id).filter(|one| self.running[*one].records.is_index_hub);
        let nodes: Vec<_> = hubs.cloned().map(Into::into).collect();
        if !nodes.is_empty() {
            self.running[id].emit(Event::Closest { token, nodes, place: 0 });
        }
    }

    pub(super) fn put_record(&mut self, id: &NodeId, key: Vec<u8>, value: Vec<u8>, expires: Timestamp) {
        self.get(id).records.store(key.clone(), value, expires);
        self.get(id).records.unplaced.insert(key);
        self.offer_unplaced(id);
    }

    pub(super) fn offer_unplaced(&mut self, id: &NodeId) {
        if self.servers(id).next().is_none() {
            return;
        }
        for key in std::mem::take(&mut self.get(id).records.unplaced) {
            for server in self.closest(id, &key, limits::CELL_NODES_MAX).0 {
                let value = self.running[id].records.stored[&key].0.clone();
                self.running[&server].emit(Event::RecordOffered {
                    from: id.clone(),
                    key: key.clone(),
                    value,
                });
            }
        }
    }

    pub(super) fn get_record(&self, id: &NodeId, token: u64, key: &[u8], now: Timestamp) {
        let copies = self.servers(id).chain([id]).filter_map(|one| self.running[one].records.stored.get(key));
        let values =
            BTreeSet::from_iter(copies.filter(|(_, expires)| now < *expires).map(|(value, _)| value.clone()));
        self.running[id].emit(Event::RecordFound {
            token,
            values: Vec::from_iter(values),
            effort: Effort::default(),
        });
    }
}
