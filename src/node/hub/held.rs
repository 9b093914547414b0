//! The members' profiles in an employer's lists: saved jobs, the last query, unanswered requests and the shortlist.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    hub::series::hub_of, key::PublicKey, limits::LEASE_MAX_MS, signed::Signed, summary::Summary,
    time::Timestamp,
};

use crate::{
    api::{Error, hub::search::Holding},
    clock::now,
    open_home::OpenHome,
    store::{Listed, StoreError, Thread},
};

/// Above every sequence, and still no erasure.
const ANY_SEQUENCE: u64 = u64::MAX - 1;

/// What a list knows of a member's profile.
pub(crate) struct Lease {
    pub holding: Holding,
    pub sequence: u64,
    pub expires: Timestamp,
    pub is_restricted: bool,
}

impl Lease {
    pub fn of(summary: &Signed<Summary>) -> Lease {
        Lease {
            holding: Holding::of(summary),
            sequence: summary.body().sequence(),
            expires: summary.body().expires(),
            is_restricted: summary.is_restricted(),
        }
    }
}

/// Whether a summary is a member's publication, and not an application.
fn is_lease(summary: &Signed<Summary>) -> bool {
    hub_of(summary.body()).is_some() && summary.body().application().is_none()
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The sent requests that show a profile only for as long as it is published.
    fn threads_by_lease(&self) -> Result<Vec<(u64, Thread)>, StoreError> {
        let mut threads = self.store.inquiries.sent_within(LEASE_MAX_MS, now())?;
        threads.retain(|(_, thread)| {
            thread.acceptance().is_none() && thread.summary.as_deref().is_some_and(is_lease)
        });
        Ok(threads)
    }

    pub(crate) fn stored_leases(&self) -> Result<BTreeMap<PublicKey, Lease>, StoreError> {
        let mut summaries = self.queried_summaries()?;
        for (number, thread) in self.threads_by_lease()? {
            if !self.store.inquiries.journal(number)?.is_unpublished {
                summaries.extend(thread.summary.map(|summary| *summary));
            }
        }
        // They come last and so prevail, since searches keep them current.
        summaries.extend(self.store.saved_jobs().oldest_matches()?);
        summaries.retain(|one| is_lease(one) && one.body().expires() > now());
        let mut leases = BTreeMap::from_iter(summaries.iter().map(|one| (one.body().view(), Lease::of(one))));
        let of_conversations = self.store.shortlist.followed()?;
        for (number, listed) in self.store.shortlist.all(now())? {
            let expires = match listed.hub {
                Some(_) => listed.published_until,
                None if listed.grounds.is_empty() && !of_conversations.contains_key(&number) => listed.until,
                None => continue,
            };
            // An entry does not say which lease it has followed.
            if let Some(lease) = leases.get_mut(&listed.view) {
                lease.holding.tag = None;
            } else {
                let holding = Holding { hub: listed.hub, tag: None };
                leases.insert(
                    listed.view,
                    Lease { holding, sequence: 0, expires, is_restricted: listed.is_restricted },
                );
            }
        }
        Ok(leases)
    }

    /// Takes people whom no hub delivers any more out of all lists. Whether they withdrew or hide, nobody here can tell.
    ///
    /// The `doubtful` may have moved to a hub that has not answered. A later search would find them again, but not what the
    /// recruiter has recorded about them, so those with such a record stay. They are returned.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn forget_unreadable(
        &mut self,
        gone: Vec<PublicKey>,
        doubtful: Vec<PublicKey>,
    ) -> Result<Vec<PublicKey>, Error> {
        let (mut gone, mut kept) = (BTreeSet::from_iter(gone), Vec::new());
        let shortlist = self.store.shortlist.all(now())?;
        for view in doubtful {
            // A conversation keeps its notes in any case.
            let is_marked = self
                .store
                .saved_jobs()
                .applications_of(&view.to_string())?
                .iter()
                .any(|(_, one)| !one.is_asked);
            if is_marked || shortlist.iter().any(|(_, listed)| listed.view == view) {
                kept.push(view);
            } else {
                gone.insert(view);
            }
        }
        for (_, listed) in shortlist {
            if listed.hub.is_some() && listed.published_until > now() && gone.contains(&listed.view) {
                self.store.shortlist.put(&Listed { published_until: now(), ..listed })?;
            }
        }
        for (number, thread) in self.threads_by_lease()? {
            if gone.contains(&thread.other()) {
                self.store.inquiries.record(number, |journal| journal.is_unpublished = true)?;
            }
        }
        self.forget_withdrawn(&Vec::from_iter(gone.iter().map(|view| (*view, ANY_SEQUENCE))))?;
        Ok(kept)
    }
}
