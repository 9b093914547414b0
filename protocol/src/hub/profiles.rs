//! The index of a hub's profiles for employers. It is no part of the peer's catalogue, so no request between peers reaches it.
//!
//! Specification: `spec/hub.md`, "Reading profiles".

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use super::{
    rules::Hub,
    storage::{Storage, StorageError},
};
use crate::{
    id::Id,
    key::PublicKey,
    query::Query,
    ranking::{self, Ranker},
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};

/// What a node lends to [`Hub::read`]. It holds the leases that [`Hub::profile`] returns.
pub trait ProfileIndex {
    /// The best `limit` matches by their stated claims, as if it did not hold the views in `unseen`. Equals keep their order
    /// from one call to the next.
    ///
    /// # Errors
    /// When the index cannot be read.
    fn best(
        &self,
        query: &Query,
        limit: usize,
        now: Timestamp,
        unseen: &BTreeSet<PublicKey>,
    ) -> Result<Best, StorageError>;

    /// The id of the lease that it holds of a view.
    fn lease(&self, view: &PublicKey) -> Option<Id>;

    /// Whether it holds a view's profile.
    fn has(&self, view: &PublicKey) -> bool {
        self.lease(view).is_some()
    }

    /// How many profiles it holds.
    fn count(&self) -> usize;
}

/// The best matches of a query.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Best {
    /// Views with their points, best first.
    pub views: Vec<(PublicKey, u64)>,
    /// How many match in all.
    pub matched: usize,
}

/// An index that scores every profile, for simulations and small hubs in memory.
pub struct Scan<'a> {
    leases: BTreeMap<PublicKey, Signed<Summary>>,
    vocabulary: &'a Vocabulary,
}

impl<'a> Scan<'a> {
    /// The profiles that a hub has for employers at `now`.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn of(
        hub: &Hub,
        storage: &dyn Storage,
        now: Timestamp,
        vocabulary: &'a Vocabulary,
    ) -> Result<Self, StorageError> {
        let mut leases = BTreeMap::new();
        for view in hub.depositors(storage)? {
            leases.extend(hub.profile(storage, now, &view)?.map(|lease| (view, lease)));
        }
        Ok(Scan { leases, vocabulary })
    }
}

impl ProfileIndex for Scan<'_> {
    fn best(
        &self,
        query: &Query,
        limit: usize,
        now: Timestamp,
        unseen: &BTreeSet<PublicKey>,
    ) -> Result<Best, StorageError> {
        let (ranker, mut views) = (Ranker::new(query, self.vocabulary, now), Vec::new());
        for (view, lease) in self.leases.iter().filter(|(view, _)| !unseen.contains(view)) {
            let stated = ranking::stated_for_anyone(lease.body());
            if ranking::matches(query, lease.body(), &stated, self.vocabulary) {
                views.push((*view, u64::try_from(ranker.points(lease.body(), &stated)).unwrap_or(0)));
            }
        }
        let matched = views.len();
        views.sort_by_key(|(_, points)| Reverse(*points));
        views.truncate(limit);
        Ok(Best { views, matched })
    }

    fn lease(&self, view: &PublicKey) -> Option<Id> {
        self.leases.get(view).map(Signed::id)
    }

    fn count(&self) -> usize {
        self.leases.len()
    }
}
