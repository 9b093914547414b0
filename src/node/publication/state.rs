//! The state of the owner's publication.

use knackmesh_protocol::{
    consent::Readers,
    hub::series::signed_at,
    limits::{CLOCK_SKEW_MAX_MS, LEASE_MAX_MS},
    summary::Summary,
    time::Timestamp,
};

use crate::{
    api::{
        Error,
        hub::{membership::Membership, series::SignedSeries},
        publication::state::{Obstacle, PublicationState},
    },
    clock::now,
    open_home::OpenHome,
    store::{Act, NETWORK, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Records, before a first publication, that no other node has a copy.
    pub(crate) fn note_unshared(&self) -> Result<(), Error> {
        if self.store.get(records::SHARED_UNTIL)?.is_none() && self.store.published()?.publication.is_none() {
            self.store.put(records::SHARED_UNTIL, &Timestamp::from_unix_ms(0))?;
        }
        Ok(())
    }

    /// Asks for the [`PublicationState`].
    #[operation(name = GetPublication, tuple)]
    pub(crate) fn publication_state(&self) -> Result<PublicationState, Error> {
        let (now, publication) = (now(), self.store.published()?.publication);
        let current =
            publication.as_ref().map(|p| p.summary.body()).filter(|summary| summary.expires() > now);
        let last = self.store.consents.last(NETWORK)?.filter(|last| last.act == Act::Published);
        let is_ending = |summary: &&Summary| {
            let began = signed_at(summary);
            summary.expires().since_ms(now) <= (summary.expires().since_ms(began) / 4).min(LEASE_MAX_MS)
        };
        let series = self.stored_series()?.series;
        let series =
            series.filter(|series| current.is_some_and(|summary| series.contains(summary.sequence())));
        let (shared, hubs) = match &series {
            Some(series) => (!series.confirmed.is_empty(), series.receipts(&self.used_hubs()?)),
            // A publication of an earlier release has no record, and may have spread.
            None => (self.store.get(records::SHARED_UNTIL)?.is_none_or(|until| until > now), Vec::new()),
        };
        let latest = now.minus_ms(self.clock_ahead_ms).plus_ms(CLOCK_SKEW_MAX_MS);
        let obstacle = match &series {
            Some(series) => series.obstacle(&self.used_hubs()?, now),
            None => current
                .filter(|summary| self.clock_ahead_ms > 0 && summary.issued() > latest)
                .map(|_| Obstacle::Clock),
        };
        let published = publication.as_ref().filter(|_| current.is_some());
        let mut removed = published.map(|one| self.expired_backers(one)).transpose()?.unwrap_or_default();
        let mut expiring = series.as_ref().map(|series| series.expiring.clone()).unwrap_or_default();
        expiring.retain(|name| !removed.contains(name));
        removed.extend(self.store.get(records::REMOVED_CLAIMS)?.unwrap_or_default());
        let (grant, used, without_list) = (self.grant()?, self.used_hubs()?, self.hubs_without_hide_list()?);
        let is_too_wide = published.map_or(Ok(false), |one| self.is_too_wide(one))?;
        let hides = !self.visibility()?.hidden.is_empty();
        let is_pending = |hub: &&Membership| is_too_wide || (hides && without_list.contains(&hub.hub.node));
        let is_changed = |series: &SignedSeries| {
            series.grant() != grant || used.iter().any(|hub| !series.hubs.contains(&hub.hub.node))
        };
        Ok(PublicationState {
            published: published.map(|one| self.published_content(one)).transpose()?,
            obstacle,
            crowded_out: Vec::from_iter(self.crowded_out(publication.as_deref())?),
            paused: current.is_none() && self.publication_pause()?.is_some(),
            expiring,
            removed: Vec::from_iter(removed),
            shared: current.is_some() && shared,
            deposited_at: hubs,
            readers: current.map(|_| series.as_ref().map_or(Readers::Everybody, |series| series.readers)),
            has_card: series.as_ref().is_some_and(|series| series.has_card),
            hides_from: self.visibility()?.hidden.len(),
            hiding_pending_at: used.iter().filter(is_pending).map(Membership::domain_or_name).collect(),
            is_audience_changed: series.as_ref().is_some_and(is_changed),
            is_audience_unconfirmed: series.as_ref().is_some_and(|series| !series.is_reviewed),
            ends_with: series.and_then(|series| series.ends_with),
            lease_ending: current.filter(is_ending).map(Summary::expires),
            lease_ended: last.and_then(|last| last.until).filter(|until| *until <= now && current.is_none()),
        })
    }
}
