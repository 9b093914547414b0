//! Series: ordinary summaries or tombstones, signed at once and issued one after the other.
//!
//! A lease takes its sequence from the time of signing, not of issue. One ceiling therefore covers a whole series, and anything signed
//! later replaces it.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use crate::{
    id::NodeId,
    key::{PublicKey, SecretKey},
    limits::{LEASE_MAX_MS, SERIES_LENGTH_MAX, SERIES_MAX_MS, SERIES_STEP_MS},
    signed::{self, Signed},
    summary::{Summary, Tombstone},
    time::Timestamp,
};

/// The hub of a summary that is a lease of a series. Only those have a sequence below their time of issue.
pub fn hub_of(summary: &Summary) -> Option<&NodeId> {
    is_lease(summary.issued(), summary.sequence()).then(|| summary.reach().node())
}

/// Whether a summary with this time of issue and this sequence is a lease of a series.
pub(crate) fn is_lease(issued: Timestamp, sequence: u64) -> bool {
    (1..=SERIES_MAX_MS + SERIES_STEP_MS).contains(&issued.unix_ms().saturating_sub(sequence))
}

/// When the holder signed a summary: for a lease, to within a few milliseconds.
pub fn signed_at(summary: &Summary) -> Timestamp {
    hub_of(summary).map_or(summary.issued(), |_| Timestamp::from_unix_ms(summary.sequence()))
}

/// A list that is no series.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a series has 1 to {SERIES_LENGTH_MAX} items of one view, in order")]
pub struct NotASeries;

/// The leases of one view at one hub, in order. They have one word list, which is encoded once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leases(Vec<Signed<Summary>>);

impl Serialize for Leases {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        signed::serialize_sharing(&self.0, s)
    }
}

impl<'de> Deserialize<'de> for Leases {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        let leases: Vec<Signed<Summary>> = signed::deserialize_sharing(d, SERIES_LENGTH_MAX)?;
        Leases::try_from(leases).map_err(de::Error::custom)
    }
}

impl TryFrom<Vec<Signed<Summary>>> for Leases {
    type Error = NotASeries;

    fn try_from(leases: Vec<Signed<Summary>>) -> Result<Self, NotASeries> {
        let follows = |a: &Summary, b: &Summary| {
            (a.view(), a.reach()) == (b.view(), b.reach())
                && a.content().word_list() == b.content().word_list()
                && a.sequence() < b.sequence()
                && a.issued().plus_ms(SERIES_STEP_MS) == b.issued()
        };
        let is_series = (1..=SERIES_LENGTH_MAX).contains(&leases.len())
            && leases.iter().all(|lease| hub_of(lease.body()).is_some())
            && leases.windows(2).all(|pair| follows(pair[0].body(), pair[1].body()));
        if is_series { Ok(Leases(leases)) } else { Err(NotASeries) }
    }
}

impl Leases {
    /// Every lease.
    pub fn all(&self) -> &[Signed<Summary>] {
        &self.0
    }

    /// The first lease.
    pub fn first(&self) -> &Summary {
        self.0[0].body()
    }

    /// The last lease, which has the greatest sequence.
    pub fn last(&self) -> &Summary {
        self.0[self.0.len() - 1].body()
    }

    /// The latest lease that is issued by `now`, unless it has ended.
    pub fn current(&self, now: Timestamp) -> Option<&Signed<Summary>> {
        self.0.iter().rfind(|lease| lease.body().issued() <= now).filter(|lease| now < lease.body().expires())
    }

    /// When the next lease is issued.
    pub fn next_at(&self, now: Timestamp) -> Option<Timestamp> {
        self.0.iter().map(|lease| lease.body().issued()).find(|issued| now < *issued)
    }
}

/// Tombstones of one view with one ceiling, in order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<Signed<Tombstone>>")]
pub struct Tombstones(Vec<Signed<Tombstone>>);

impl TryFrom<Vec<Signed<Tombstone>>> for Tombstones {
    type Error = NotASeries;

    fn try_from(tombstones: Vec<Signed<Tombstone>>) -> Result<Self, NotASeries> {
        let follows = |a: &Tombstone, b: &Tombstone| {
            (a.view(), a.ceiling()) == (b.view(), b.ceiling())
                && a.issued().plus_ms(SERIES_STEP_MS) == b.issued()
        };
        let is_series = (1..=SERIES_LENGTH_MAX).contains(&tombstones.len())
            && tombstones.windows(2).all(|pair| follows(pair[0].body(), pair[1].body()));
        if is_series { Ok(Tombstones(tombstones)) } else { Err(NotASeries) }
    }
}

impl Tombstones {
    /// Withdraws everything up to `ceiling`, from `from` until `until`, the greatest expiry that the view may have signed.
    pub fn sign(view: &SecretKey, ceiling: u64, from: Timestamp, until: Timestamp) -> Self {
        let steps = until.since_ms(from).saturating_sub(LEASE_MAX_MS).div_ceil(SERIES_STEP_MS);
        let sign = |step: u64| {
            let issued = from.plus_ms(step * SERIES_STEP_MS);
            Signed::sign(Tombstone::up_to(view.public(), ceiling, until, issued), view)
        };
        Tombstones((0..=steps).take(SERIES_LENGTH_MAX).map(sign).collect())
    }

    /// Every tombstone.
    pub fn all(&self) -> &[Signed<Tombstone>] {
        &self.0
    }

    /// The view that withdraws.
    pub fn view(&self) -> PublicKey {
        self.0[0].body().view()
    }

    /// Summaries up to this sequence are withdrawn.
    pub fn ceiling(&self) -> u64 {
        self.0[0].body().ceiling()
    }

    /// Until when the last tombstone is kept.
    pub fn kept_until(&self) -> Timestamp {
        self.0[self.0.len() - 1].body().kept_until()
    }

    /// The latest tombstone that is issued by `now`, unless it has ended.
    pub fn current(&self, now: Timestamp) -> Option<&Signed<Tombstone>> {
        self.0.iter().rfind(|one| one.body().issued() <= now).filter(|one| now < one.body().kept_until())
    }

    /// When the next tombstone is issued.
    pub fn next_at(&self, now: Timestamp) -> Option<Timestamp> {
        self.0.iter().map(|one| one.body().issued()).find(|issued| now < *issued)
    }
}
