//! Keeping the members' profiles in an employer's lists current.
//!
//! No gossip tells of a change to a profile that the index does not hold. So the client asks the members' hubs, and brings
//! what they answer here.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{key::PublicKey, signed::Signed, summary::Summary};

use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::search::{Held, HubAnswers},
        search::listing::{ListPresence, Presence},
    },
    clock::now,
    hub::held::Lease,
    runtime::Node,
};

/// What makes a check without news cheap. It is lost with the process.
#[derive(Default)]
pub(crate) struct HeldProfiles {
    /// What the lists hold, and the count of the store's changes when they were read.
    stored: BTreeMap<PublicKey, Lease>,
    changes: Option<u64>,
    /// The latest lease that all lists have followed. A conversation and the last query keep the one that they began with.
    followed: BTreeMap<PublicKey, Lease>,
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
}
