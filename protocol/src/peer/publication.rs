//! Publication: from consent to a signed summary, and its end.

use serde::{Deserialize, Serialize};

use super::{Change, CommandId, Output, Peer, Reply, admission::Source};
use crate::{
    consent::{Consent, ConsentError, Present},
    hub::{series::hub_of, signing::Series},
    limits::{CLOCK_SKEW_MAX_MS, HUBS_MAX},
    message::Item,
    published::{self, ProofRejection},
    signed::Signed,
    summary::{Content, Opening, Reach, Summary, SummaryError, Tombstone},
    time::Timestamp,
};

/// What a holder has published: the consent, the summary made from it, and what opens its commitments.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Publication {
    /// What the holder agreed to. Never leaves the machine.
    pub consent: Signed<Consent>,
    /// What the network sees.
    pub summary: Signed<Summary>,
    /// What a presentation shows.
    pub openings: Vec<Opening>,
}

impl Publication {
    /// Whether it stands for a series, as its last lease. Hubs announce a series; the holder's peer does not.
    pub fn is_series(&self) -> bool {
        hub_of(self.summary.body()).is_some()
    }
}

/// A publication was made durable and handed to the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Published {
    /// The signed summary.
    pub summary: Signed<Summary>,
    /// Nodes connected at that moment; others learn of it by reconciliation.
    pub peers: usize,
}

/// Why nothing was published.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PublishError {
    /// The consent is not legal.
    #[error(transparent)]
    Consent(#[from] ConsentError),
    /// The summary is not legal.
    #[error(transparent)]
    Summary(#[from] SummaryError),
    /// A proof in it does not hold, so that no node would keep it.
    #[error(transparent)]
    Proof(#[from] ProofRejection),
}

impl Peer {
    /// Takes up after a start. The process may have been killed between two changes, and time has passed.
    pub(super) fn resume(&mut self, now: Timestamp) {
        if self.publication.as_ref().is_some_and(Publication::is_series) {
            self.end_series_if_over(now);
        } else if let Some(publication) = &self.publication {
            let summary = publication.summary.clone();
            let expired = summary.body().expires() <= now;
            let superseded = matches!(
                self.admit(now, &Item::Summary(summary), &Source::OWN),
                Err(super::Rejection::Withdrawn | super::Rejection::Outdated)
            );
            if expired || superseded {
                self.publication = None;
                self.persist_publication();
            } else {
                self.places.begin(now);
            }
        }
    }

    /// The greatest sequence or ceiling of the own view that is known here.
    pub fn last_sequence(&self) -> u64 {
        self.last_sequence.max(self.catalogue.sequence(&self.view()))
    }

    /// The greatest expiry that the own view is known to have signed.
    pub fn greatest_expiry(&self) -> Timestamp {
        let held = self.catalogue.summary_of(&self.view());
        held.map_or(self.greatest_expiry, |(_, expires)| expires.max(self.greatest_expiry))
    }

    /// Makes a series the publication. What is to be persisted comes with the next [`Peer::handle`].
    pub fn adopt_series(&mut self, series: &Series, openings: Vec<Opening>) {
        self.last_sequence = self.last_sequence.max(series.tombstones.ceiling());
        self.greatest_expiry = self.greatest_expiry.max(series.end());
        self.publication = Some(series.publication(openings));
        self.places.end();
        self.places.forget_keepers();
        // A direct summary names this node, which must not hand it out any more.
        self.let_go(&self.view());
        self.persist_publication();
    }

    /// Ends a series that has expired, or was withdrawn or replaced. Only its holder signs one anew.
    pub(super) fn end_series_if_over(&mut self, now: Timestamp) {
        let Some(last) = self.publication.as_ref().filter(|p| p.is_series()).map(|p| p.summary.body()) else {
            return;
        };
        let withdrawn = self.catalogue.tombstone(&last.view()).map_or(0, |t| t.body().ceiling());
        // The sequences just above are the standby's.
        let is_replaced = self.catalogue.sequence(&last.view()) >= last.sequence() + HUBS_MAX as u64;
        if last.expires() <= now || withdrawn >= last.sequence() || is_replaced {
            self.publication = None;
            self.persist_publication();
        }
    }

    pub(super) fn publish(
        &mut self,
        now: Timestamp,
        id: CommandId,
        content: Content,
        openings: Vec<Opening>,
        present: Present,
        lease_ms: u64,
    ) {
        let published = self.try_publish(now, content, openings, present, lease_ms);
        self.outputs.push(Output::Reply(id, Reply::Published(published)));
    }

    fn try_publish(
        &mut self,
        now: Timestamp,
        content: Content,
        openings: Vec<Opening>,
        present: Present,
        lease_ms: u64,
    ) -> Result<Published, PublishError> {
        let view = &self.identity.view;
        let consent = Signed::sign(Consent::give(view.public(), content, present, now, lease_ms)?, view);
        self.publish_under(now, consent, openings)
    }

    /// Publishes what a consent covers, above all that is known of the view.
    pub(super) fn publish_under(
        &mut self,
        now: Timestamp,
        consent: Signed<Consent>,
        openings: Vec<Opening>,
    ) -> Result<Published, PublishError> {
        let view = &self.identity.view;
        // What the catalogue holds of our view counts as well: a home restored from a copy may remember less.
        let sequence = now.unix_ms().max(self.last_sequence().saturating_add(1));
        let reach = Reach::Direct(self.identity.node_id.clone());
        let summary = Summary::new(&consent, sequence, reach, now)?;
        published::verify(&summary)?;
        let summary = Signed::sign(summary, view);
        let outlived =
            self.publication.take().filter(|p| p.summary.body().expires() > summary.body().expires());
        if let Some(outlived) = outlived {
            self.retract(now, &outlived);
        }
        self.last_sequence = sequence;
        self.greatest_expiry = self.greatest_expiry.max(summary.body().expires());
        self.publication = Some(Publication { consent, summary: summary.clone(), openings });
        self.persist_publication();
        self.announce(now, Item::Summary(summary.clone()));
        self.places.begin(now);
        Ok(Published { summary, peers: self.connected.len() })
    }

    /// Withdraws a publication that would outlive the one that replaces it: once that has ended, whoever replayed the
    /// earlier one would be believed.
    fn retract(&mut self, now: Timestamp, outlived: &Publication) {
        let tombstone = Tombstone::new(outlived.summary.body(), self.greatest_expiry, now);
        let item = Item::Tombstone(Signed::sign(tombstone, &self.identity.view));
        self.keep_own(now, &item);
        self.outputs.push(Output::Gossip { topic: item.topic(), bytes: item.encode() });
    }

    /// Ends what has expired, and repeats the record.
    pub(super) fn tend_publication(&mut self, now: Timestamp) {
        self.end_series_if_over(now);
        if self.publication.as_ref().is_some_and(|p| p.summary.body().expires() <= now) {
            self.publication = None;
            self.record_due = None;
            self.places.end();
            self.persist_publication();
        }
        if !self.connected.is_empty() && self.record_due.is_some_and(|due| due <= now) {
            self.record_due = None;
            let withdrawn = || self.catalogue.tombstone(&self.identity.view.public()).cloned();
            let newest = match &self.publication {
                Some(publication) if publication.is_series() => None,
                Some(publication) => Some(Item::Summary(publication.summary.clone())),
                None => withdrawn().map(Item::Tombstone),
            };
            if let Some(item) = newest {
                self.put_record(&item);
            }
        }
    }

    /// Publishes anew, for as long, what was signed by a clock that was ahead and has been set right: nobody else would keep it yet.
    pub(super) fn correct_publication(&mut self, now: Timestamp) {
        let is_ahead =
            |p: &&Publication| !p.is_series() && p.summary.body().issued() > now.plus_ms(CLOCK_SKEW_MAX_MS);
        if let Some(publication) = self.publication.as_ref().filter(is_ahead).cloned() {
            let summary = publication.summary.body();
            let lease_ms = summary.expires().since_ms(summary.issued());
            let content = summary.content().clone();
            // What was legal then is legal now.
            let _ = self.try_publish(now, content, publication.openings, summary.present(), lease_ms);
        }
    }

    /// Keeps our own item like anybody's, and hands it to gossip and hash table.
    pub(super) fn announce(&mut self, now: Timestamp, item: Item) {
        self.keep_own(now, &item);
        self.outputs.push(Output::Gossip { topic: item.topic(), bytes: item.encode() });
        if self.connected.is_empty() {
            self.record_due = Some(now);
        } else {
            self.put_record(&item);
        }
    }

    /// What is refused, because the catalogue is full or a copy of this home said something newer, is announced all the
    /// same.
    pub(super) fn keep_own(&mut self, now: Timestamp, item: &Item) {
        let _ = self.admit(now, item, &Source::OWN);
    }

    fn put_record(&mut self, item: &Item) {
        let (key, value, expires) = (item.record_key(), item.encode(), item.expires());
        self.outputs.push(Output::PutRecord { key, value, expires });
        self.record_due = None;
    }

    pub(super) fn persist_publication(&mut self) {
        self.outputs.push(Output::Persist(Change::Publication {
            publication: self.publication.clone().map(Box::new),
            last_sequence: self.last_sequence,
            greatest_expiry: self.greatest_expiry,
        }));
    }
}
