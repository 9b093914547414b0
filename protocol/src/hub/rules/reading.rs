//! The one way by which a profile for employers leaves a hub.
//!
//! Invariant: what a reader may not see is taken out before the best are chosen and before anything is counted.
//!
//! Specification: `spec/hub.md`, "Reading profiles".

use std::collections::BTreeSet;

use super::{Errand, Failure, Hub, Outcome, Result, organisations, readers::Reader, require};
use crate::{
    hub::{
        profiles::ProfileIndex,
        request::{Denial, Found, Response, Scores, Search},
        storage::Storage,
    },
    id::NodeId,
    key::{Did, PublicKey},
    limits::{HUB_OUTDATED_MAX, HUB_SUMMARIES_MAX, LEADS_MAX},
    peer::{count, envelopes},
    retrieval::Tag,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};

/// An order to read profiles, which [`Hub::read`] answers. Only a verified order yields one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    root: PublicKey,
    wanted: Wanted,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Wanted {
    Scores(Box<Search>),
    Profiles { search: Box<Search>, skip: usize, take: usize },
    Summaries(Vec<PublicKey>),
    Outdated(Vec<(PublicKey, Tag)>),
}

impl Wanted {
    fn is_legal(&self) -> bool {
        match self {
            Wanted::Scores(search) => search.is_legal(),
            Wanted::Profiles { search, skip, take } => search.is_legal() && skip + take <= LEADS_MAX,
            Wanted::Summaries(views) => views.len() <= HUB_SUMMARIES_MAX,
            Wanted::Outdated(leases) => leases.len() <= HUB_OUTDATED_MAX,
        }
    }
}

impl Reading {
    /// The views that it names. The node adds their public summaries to the answer.
    pub fn views(&self) -> &[PublicKey] {
        match &self.wanted {
            Wanted::Summaries(views) => views,
            Wanted::Scores(_) | Wanted::Profiles { .. } | Wanted::Outdated(_) => &[],
        }
    }

    /// The leases that it asks about. The node takes those out of the answer that it holds as public summaries.
    pub fn leases(&self) -> &[(PublicKey, Tag)] {
        match &self.wanted {
            Wanted::Outdated(leases) => leases,
            Wanted::Scores(_) | Wanted::Profiles { .. } | Wanted::Summaries(_) => &[],
        }
    }
}

impl Hub {
    /// Answers a [`Reading`], and records what it delivers. Send the answer only if the transaction is committed.
    pub fn read(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        reading: &Reading,
        index: &dyn ProfileIndex,
    ) -> Result<Response> {
        match self.try_read(storage, now, reading, index) {
            Ok(response) => Ok(response),
            Err(Failure::Denied(denial)) => Ok(Response::Denied(denial)),
            Err(Failure::Storage(error)) => Err(error),
        }
    }

    /// The views whose profiles an organisation does not get; `None` if it may read none.
    #[doc(hidden)]
    pub fn withheld_from(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        did: &Did,
    ) -> Result<Option<BTreeSet<PublicKey>>> {
        self.find_reader(storage, now, did)?.map(|reader| self.unseen(storage, now, &reader)).transpose()
    }

    /// The organisation for which a node acts.
    #[doc(hidden)]
    pub fn organisation_at(&self, storage: &dyn Storage, node: &NodeId) -> Result<Option<Did>> {
        Ok(organisations::of_node(storage, node)?.map(|record| record.did))
    }

    pub(super) fn order_reading(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        root: PublicKey,
        wanted: Wanted,
    ) -> Result<Outcome, Failure> {
        require(wanted.is_legal(), Denial::Illegal)?;
        self.reader(storage, now, &root)?;
        let errand = Some(Errand::Read(Reading { root, wanted }));
        Ok(Outcome { errand, ..Outcome::from(Response::Denied(Denial::Unsupported)) })
    }

    fn try_read(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        Reading { root, wanted }: &Reading,
        index: &dyn ProfileIndex,
    ) -> Result<Response, Failure> {
        let reader = self.reader(storage, now, root)?;
        if matches!(wanted, Wanted::Scores(_) | Wanted::Profiles { .. }) {
            self.charge_reading(storage, now, &reader)?;
        }
        let unseen = self.unseen(storage, now, &reader)?;
        let held = count(index.count() - unseen.iter().filter(|view| index.has(view)).count());
        Ok(match wanted {
            Wanted::Scores(search) => {
                let best = index.best(&search.query, search.top.into(), now, &unseen)?;
                let points = best.views.iter().map(|(_, points)| u32::try_from(*points).unwrap_or(u32::MAX));
                let limit_until = self.reading_limit(storage, now, &reader)?;
                let matched = count(best.matched);
                Response::Scores(Scores { matched, held, best: points.collect(), limit_until })
            }
            Wanted::Profiles { search, skip, take } => {
                let best = index.best(&search.query, skip + take, now, &unseen)?;
                let views = best.views.into_iter().skip(*skip).map(|(view, _)| view).collect();
                let found = self.send_profiles(storage, now, &reader, views, &search.known)?;
                Response::Found(Found { matched: count(best.matched), held, ..found })
            }
            // Only somebody who has a lease knows its tag, so this needs no record.
            Wanted::Outdated(leases) => {
                let stands = |(view, tag): &(PublicKey, Tag)| {
                    !unseen.contains(view) && index.lease(view).is_some_and(|id| Tag::of(&id) == *tag)
                };
                Response::Outdated(leases.iter().filter(|one| !stands(one)).map(|(view, _)| *view).collect())
            }
            Wanted::Summaries(views) => {
                let views = BTreeSet::from_iter(views.iter().copied());
                let views =
                    views.into_iter().filter(|view| index.has(view) && !unseen.contains(view)).collect();
                Response::Found(self.send_profiles(storage, now, &reader, views, &BTreeSet::new())?)
            }
        })
    }

    /// Records only what fits into the answer, and answers only with what is recorded.
    fn send_profiles(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        reader: &Reader,
        views: Vec<PublicKey>,
        known: &BTreeSet<Tag>,
    ) -> Result<Found, Failure> {
        let mut leases: Vec<Signed<Summary>> = Vec::new();
        for view in views {
            leases.extend(self.profile(storage, now, &view)?);
        }
        let fitting = envelopes(leases.iter(), known);
        let complete = fitting.len() == leases.len();
        let views = Vec::from_iter(leases.iter().take(fitting.len()).map(|lease| lease.body().view()));
        let delivery = self.deliver(storage, now, reader, &views)?;
        let delivered = fitting.into_iter().zip(&views).filter(|(_, view)| delivery.views.contains(view));
        let summaries = delivered.map(|(envelope, _)| envelope).collect();
        Ok(Found { summaries, complete, limit_until: delivery.limit_until, ..Found::default() })
    }
}
