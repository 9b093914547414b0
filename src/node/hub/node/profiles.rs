//! A hub's second index, which has its members' profiles for employers.
//!
//! It is in memory, and follows the hub's table: each transaction names the views whose rows it has changed. So whatever
//! ends a series also ends the profile, and no file but the encrypted store has a word of it.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use knackmesh_protocol::{
    hub::{
        profiles::{Best, ProfileIndex},
        request::{Denial, Response},
        rules::Reading,
        series::Tombstones,
        storage::StorageError,
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::PROFILES_CATCH_UP_MAX,
    peer::Index,
    published,
    query::Query,
    retrieval::Tag,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};
use tracing::{debug, warn};

use crate::{
    api::Error,
    clock::now,
    index::{IndexError, Scored, SummaryIndex},
    runtime::Node,
};

/// The profiles that a hub has for employers.
#[derive(Default)]
pub(crate) struct Profiles {
    /// `None` until the first profile.
    index: Option<SummaryIndex>,
    leases: BTreeMap<PublicKey, Id>,
    /// The exclusive or of the ids of `leases`.
    digest: [u8; 32],
    uncommitted: usize,
    /// Views whose rows have changed since they were last read.
    stale: BTreeSet<PublicKey>,
    /// Whether every series has been marked as stale since the start, or since the last [`Profiles::review`].
    is_listed: bool,
}

fn toggle(digest: &mut [u8; 32], id: &Id) {
    digest.iter_mut().zip(id.0).for_each(|(byte, other)| *byte ^= other);
}

fn failed(error: &IndexError) -> StorageError {
    StorageError(error.to_string())
}

impl Profiles {
    /// These views may have another profile, or none.
    pub fn touch(&mut self, views: impl IntoIterator<Item = PublicKey>) {
        self.stale.extend(views);
    }

    /// The same for everybody.
    pub fn review(&mut self) {
        self.is_listed = false;
    }

    pub fn is_current(&self) -> bool {
        self.is_listed && self.stale.is_empty()
    }

    /// Changes with the profiles outside `unseen`, and with nothing else.
    fn digest_without(&self, unseen: &BTreeSet<PublicKey>) -> Id {
        let mut digest = self.digest;
        unseen.iter().filter_map(|view| self.leases.get(view)).for_each(|id| toggle(&mut digest, id));
        Id(digest)
    }

    fn set(
        &mut self,
        view: PublicKey,
        lease: Option<&Signed<Summary>>,
        vocabulary: &Arc<Vocabulary>,
    ) -> Result<(), IndexError> {
        if self.leases.get(&view).copied() == lease.map(Signed::id) {
            return Ok(());
        }
        let index = match &mut self.index {
            Some(index) => index,
            missing => missing.insert(SummaryIndex::in_memory(vocabulary.clone())?),
        };
        if let Some(old) = self.leases.remove(&view) {
            toggle(&mut self.digest, &old);
        }
        match lease {
            Some(lease) => {
                index.put(lease.body(), 0)?;
                self.leases.insert(view, lease.id());
                toggle(&mut self.digest, &lease.id());
            }
            None => index.remove(&view)?,
        }
        self.uncommitted += 1;
        if self.uncommitted >= PROFILES_CATCH_UP_MAX { self.commit() } else { Ok(()) }
    }

    fn commit(&mut self) -> Result<(), IndexError> {
        self.uncommitted = 0;
        self.index.as_mut().map_or(Ok(()), SummaryIndex::commit)
    }

    /// An index that has failed has lost changes, so it is made anew.
    fn check(&mut self, result: Result<(), IndexError>) -> Result<(), StorageError> {
        result.map_err(|error| {
            warn!(%error, "the index of the members' profiles is made anew");
            *self = Profiles::default();
            failed(&error)
        })
    }
}

impl ProfileIndex for Profiles {
    fn best(
        &self,
        query: &Query,
        limit: usize,
        now: Timestamp,
        unseen: &BTreeSet<PublicKey>,
    ) -> Result<Best, StorageError> {
        let Some(index) = &self.index else { return Ok(Best::default()) };
        let scored = index.snapshot().nominate_without(query, limit, now, unseen);
        let Scored { best, matched } = scored.map_err(|error| failed(&error))?;
        Ok(Best { views: best, matched })
    }

    fn lease(&self, view: &PublicKey) -> Option<Id> {
        self.leases.get(view).copied()
    }

    fn count(&self) -> usize {
        self.leases.len()
    }
}

impl Node {
    /// Brings the index up to date for at most `limit` views.
    pub(super) fn refresh_profiles(&mut self, limit: usize) -> Result<(), StorageError> {
        let Some(server) = self.hub_server.as_mut().filter(|server| !server.profiles.is_current()) else {
            return Ok(());
        };
        if !server.profiles.is_listed {
            server.profiles.touch(server.hub.depositors(&self.own.store.mailboxes())?);
            server.profiles.is_listed = true;
        }
        let views = Vec::from_iter(server.profiles.stale.iter().take(limit).copied());
        server.transact(&self.own.store, |hub, table| {
            table.draw_on_reserve();
            views.iter().try_for_each(|view| hub.narrow(table, view))
        })?;
        let blocklist = self.own.blocklist();
        views.into_iter().try_for_each(|view| self.refresh_profile(view, blocklist.hides(&view)))
    }

    fn refresh_profile(&mut self, view: PublicKey, is_hidden: bool) -> Result<(), StorageError> {
        // The store may lack a withdrawal.
        let ceiling = self.withdrawn_ceiling(&view);
        let Some(server) = &mut self.hub_server else { return Ok(()) };
        let lease = server.hub.profile(&self.own.store.mailboxes(), now(), &view)?;
        let lease = lease.filter(|lease| !is_hidden && lease.body().sequence() > ceiling);
        // As a peer does before it admits a summary. The hub's workspaces rely on that.
        let lease = lease.filter(|lease| published::verify(lease.body()).is_ok());
        let was_held = server.profiles.has(&view);
        let changed = server.profiles.set(view, lease.as_ref(), &self.own.vocabulary);
        server.profiles.check(changed)?;
        server.profiles.stale.remove(&view);
        if was_held {
            self.doorbell.note_erasure();
        }
        if was_held || lease.is_some() {
            self.post.exchange.note_summary();
        }
        if lease.is_some() {
            self.drop_public_lease(&view);
        }
        Ok(())
    }

    /// Makes every change visible to searches. It fails while a large hub is loading its profiles.
    fn catch_up_profiles(&mut self) -> Result<(), Error> {
        self.refresh_profiles(PROFILES_CATCH_UP_MAX)?;
        let server = self.hub_server.as_mut().filter(|server| server.profiles.is_current());
        let profiles = &mut server.ok_or(Denial::Busy)?.profiles;
        let committed = profiles.commit();
        Ok(profiles.check(committed)?)
    }

    /// Nobody reads without a record, so a hub whose disk refuses that is busy.
    pub(super) fn read_profiles(&mut self, reading: &Reading) -> Response {
        self.try_read_profiles(reading).unwrap_or_else(|error| {
            debug!(%error, "an employer gets no profiles now");
            Response::Denied(Denial::Busy)
        })
    }

    fn try_read_profiles(&mut self, reading: &Reading) -> Result<Response, Error> {
        self.catch_up_profiles()?;
        let server = self.hub_server.as_mut().ok_or(Denial::Unsupported)?;
        let profiles = std::mem::take(&mut server.profiles);
        let decision =
            server.decide(&self.own.store, |hub, table| hub.read(table, now(), reading, &profiles));
        let touched = std::mem::replace(&mut server.profiles, profiles).stale;
        server.profiles.touch(touched);
        let decision = decision?;
        decision.saved?;
        let mut response = decision.value;
        if let Response::Found(found) = &mut response
            && !reading.views().is_empty()
        {
            found.summaries.extend(self.public_summaries(reading.views()));
            found.complete &= self.shelf.refused().is_none();
        }
        if let Response::Outdated(views) = &mut response
            && self.shelf.refused().is_none()
        {
            let (items, tags) =
                (self.shelf.items.reader(), BTreeMap::from_iter(reading.leases().iter().copied()));
            let public = |view: &PublicKey| items.summary_id(view).ok().flatten().map(|id| Tag::of(&id));
            views.retain(|view| public(view) != tags.get(view).copied());
        }
        Ok(response)
    }

    /// `None` for an organisation that may read no profile.
    fn withheld_from(&mut self, did: &Did) -> Result<Option<BTreeSet<PublicKey>>, Error> {
        self.catch_up_profiles()?;
        let server = self.hub_server.as_ref().ok_or(Denial::Unsupported)?;
        Ok(server.hub.withheld_from(&self.own.store.mailboxes(), now(), did)?)
    }

    /// Changes with the profiles that a workspace may read. `None` if it may read none.
    pub(super) fn profiles_version(&mut self, workspace: &NodeId) -> Result<Option<Id>, Error> {
        let server = self.hub_server.as_ref().ok_or(Denial::Unsupported)?;
        let Some(did) = server.hub.organisation_at(&self.own.store.mailboxes(), workspace)? else {
            return Ok(None);
        };
        let unseen = self.withheld_from(&did)?;
        Ok(unseen
            .zip(self.hub_server.as_ref())
            .map(|(unseen, server)| server.profiles.digest_without(&unseen)))
    }

    /// Ends a restricted series at once, even if the disk refuses. Returns whether that is stored.
    pub(super) fn retract(&mut self, tombstones: &Tombstones) -> bool {
        let (view, ceiling) = (tombstones.view(), tombstones.ceiling());
        if self.shelf.summary(&view).is_some_and(|public| public.body().sequence() <= ceiling) {
            self.take_tombstones(tombstones);
        } else {
            self.keep_ceiling(view, ceiling);
        }
        // The usual refresh begins with a transaction.
        if let Err(error) = self.refresh_profile(view, self.own.blocklist().hides(&view)) {
            warn!(%error, "a withdrawn profile is not out of the index yet");
        }
        if let Some(server) = &mut self.hub_server {
            server.profiles.touch([view]);
        }
        self.doorbell.note_erasure();
        self.own.erasures.has_stale_copies = true;
        if let Err(error) = self.own.forget_withdrawn(&[(view, ceiling)]) {
            warn!(%error, "a withdrawn profile is not deleted from saved jobs yet");
        }
        self.spreading.is_stored(&view)
    }
}
