//! The members' profiles in an employer's lists: saved jobs, the last query, unanswered requests and the shortlist.
//!
//! No gossip tells of a change to a profile that the index does not hold. So the client asks the members' hubs, and brings
//! what they answer here.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    hub::series::hub_of, key::PublicKey, limits::LEASE_MAX_MS, signed::Signed, summary::Summary,
    time::Timestamp,
};

use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::search::{Held, Holding, HubAnswers},
        search::listing::{ListPresence, Presence},
    },
    clock::now,
    open_home::OpenHome,
    runtime::Node,
    store::{Listed, StoreError, Thread},
};

/// Above every sequence, and still no erasure.
const ANY_SEQUENCE: u64 = u64::MAX - 1;

/// What makes a check without news cheap. It is lost with the process.
#[derive(Default)]
pub(crate) struct HeldProfiles {
    /// What the lists hold, and the count of the store's changes when they were read.
    stored: BTreeMap<PublicKey, Lease>,
    changes: Option<u64>,
    /// The latest lease that all lists have followed. A conversation and the last query keep the one that they began with.
    followed: BTreeMap<PublicKey, Lease>,
}

#[derive(Clone)]
struct Lease {
    holding: Holding,
    sequence: u64,
    expires: Timestamp,
    is_restricted: bool,
}

impl Lease {
    fn of(summary: &Signed<Summary>) -> Lease {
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

impl OpenHome {
    /// The sent requests that show a profile only for as long as it is published.
    fn threads_by_lease(&self) -> Result<Vec<(u64, Thread)>, StoreError> {
        let mut threads = self.store.inquiries.sent_within(LEASE_MAX_MS, now())?;
        threads.retain(|(_, thread)| {
            thread.acceptance().is_none() && thread.summary.as_deref().is_some_and(is_lease)
        });
        Ok(threads)
    }

    fn stored_leases(&self) -> Result<BTreeMap<PublicKey, Lease>, StoreError> {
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
}

#[knackmesh_macros::operations]
impl Node {
    /// The profiles that must be checked at their hubs: those of all lists, or only those of the shortlist.
    #[operation(name = ListHeldProfiles, Computer, role = Recruiter)]
    pub(crate) async fn held_profiles(&mut self, only_shortlist: bool) -> Result<Held, Error> {
        let changes = Some(self.own.store.changes());
        if self.held.changes != changes {
            let stored = self.own.stored_leases()?;
            self.held.followed.retain(|view, _| stored.contains_key(view));
            (self.held.stored, self.held.changes) = (stored, changes);
        }
        let listed = if only_shortlist { self.own.store.shortlist.all(now())? } else { Vec::new() };
        let listed = BTreeSet::from_iter(listed.iter().map(|(_, listed)| listed.view));
        let (mut held, mut public) = (Held::new(), Vec::new());
        for (view, stored) in &self.held.stored {
            if stored.expires > now() && (!only_shortlist || listed.contains(view)) {
                let is_of_use =
                    |one: &&Lease| one.holding.hub == stored.holding.hub || one.sequence > stored.sequence;
                let lease = self.held.followed.get(view).filter(is_of_use).unwrap_or(stored);
                held.insert(*view, lease.holding.clone());
                public.extend((!lease.is_restricted).then_some(*view));
            }
        }
        // A lease of 0.6.0 looks public, although only its hub has it.
        if !public.is_empty() {
            let views = public.iter().map(ToString::to_string).collect();
            for (view, presence) in public.iter().zip(self.presence(ListPresence { views }).await?) {
                if matches!(presence, Presence::Held | Presence::Erased) {
                    held.remove(view);
                }
            }
        }
        Ok(held)
    }

    /// Lets conversations and the shortlist follow profiles that hubs have delivered. Returns what each saved job has yet to score.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn follow_profiles(
        &mut self,
        profiles: Vec<Cbor<Signed<Summary>>>,
    ) -> Result<Vec<(u64, HubAnswers)>, Error> {
        let profiles = Vec::from_iter(profiles.into_iter().map(|Cbor(one)| one));
        let leases = Vec::from_iter(profiles.iter().map(|one| (one.body().view(), Lease::of(one))));
        let profiles = self.peer.believed_profiles(now(), profiles);
        for profile in &profiles {
            self.own.follow_summary(profile.body())?;
        }
        self.own.follow_on_shortlist(&profiles)?;
        let mut news = Vec::new();
        for number in self.own.store.saved_jobs().numbers(true)? {
            let mut answers = self.own.no_answers(number)?;
            for profile in &profiles {
                let kept = self.own.store.saved_jobs().matched(number, &profile.body().view().to_string())?;
                if kept.is_some_and(|kept| kept.summary.body().sequence() < profile.body().sequence()) {
                    answers.profiles.push(Cbor(profile.clone()));
                }
            }
            if !answers.profiles.is_empty() {
                news.push((number, answers));
            }
        }
        self.held.followed.extend(leases);
        Ok(news)
    }

    /// Takes people whom no hub delivers any more out of all lists. Whether they withdrew or hide, nobody here can tell.
    #[operation(tuple, Computer, role = Recruiter)]
    pub(crate) fn forget_unreadable(&mut self, views: &[PublicKey]) -> Result<(), Error> {
        let (own, gone) = (&mut self.own, BTreeSet::from_iter(views.iter().copied()));
        for (_, listed) in own.store.shortlist.all(now())? {
            if listed.hub.is_some() && listed.published_until > now() && gone.contains(&listed.view) {
                own.store.shortlist.put(&Listed { published_until: now(), ..listed })?;
            }
        }
        for (number, thread) in own.threads_by_lease()? {
            if gone.contains(&thread.other()) {
                own.store.inquiries.record(number, |journal| journal.is_unpublished = true)?;
            }
        }
        Ok(own.forget_withdrawn(&Vec::from_iter(views.iter().map(|view| (*view, ANY_SEQUENCE))))?)
    }
}
