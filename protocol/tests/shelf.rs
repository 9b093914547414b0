//! A node's store, index and wallet, in memory.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::Credential,
    id::Id,
    key::PublicKey,
    message::Item,
    peer::{Change, Index, Memory, Nominated, Wallet},
    query::Query,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};

/// Its index nominates every summary.
#[derive(Clone, Default)]
pub struct Shelf {
    pub memory: Memory,
    pub summaries: BTreeMap<PublicKey, Signed<Summary>>,
    pub credentials: Vec<Credential>,
}

impl Shelf {
    pub fn keep(&mut self, change: &Change) {
        match change {
            Change::Keep(item) => {
                self.keep(&Change::Forget(item.view()));
                self.memory.items.push(item.clone());
                if let Item::Summary(summary) = item {
                    self.summaries.insert(item.view(), summary.clone());
                }
            }
            Change::Forget(view) => {
                self.memory.items.retain(|held| held.view() != *view);
                self.summaries.remove(view);
            }
            Change::Publication { publication, last_sequence, greatest_expiry } => {
                self.memory.publication = publication.as_deref().cloned();
                self.memory.last_sequence = *last_sequence;
                self.memory.greatest_expiry = *greatest_expiry;
            }
            _ => {}
        }
    }
}

impl Index for Shelf {
    fn nominate(&self, _: &Query, limit: usize, _: Timestamp) -> Nominated {
        Nominated::among(self.summaries.values(), limit)
    }

    fn summary(&self, view: &PublicKey) -> Option<Signed<Summary>> {
        self.summaries.get(view).cloned()
    }
}

impl Wallet for Shelf {
    fn credential(&self, id: &Id) -> Option<Credential> {
        self.credentials.iter().find(|credential| credential.id() == *id).cloned()
    }
}
