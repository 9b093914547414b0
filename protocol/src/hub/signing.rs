//! Signing a series of leases in one act of consent.
//!
//! Specification: `spec/series.md`.

use super::series::{Leases, Tombstones, hub_of, signed_at};
use crate::{
    consent::{Consent, ConsentError, Present, Readers},
    id::NodeId,
    key::{PublicKey, SecretKey, SigningKey},
    limits::{HUBS_MAX, LEASE_MAX_MS, LEASE_MIN_MS, SERIES_LENGTH_MAX, SERIES_MAX_MS, SERIES_STEP_MS},
    peer::Publication,
    published::{self, ProofRejection, PublishedProof},
    signed::Signed,
    summary::{Content, Opening, Reach, Summary, SummaryError},
    time::Timestamp,
};

/// How long after its signing a series begins. It keeps each sequence below the time of issue.
pub(super) const LEAD_MS: u64 = 1000;

/// How long a lease outlasts the issue of the next one, at least, so that the next can spread.
const OVERLAP_MS: u64 = 3_600_000;

/// The sequences of one act of signing lie less than this above its first.
pub const SEQUENCE_SPAN: u64 = (HUBS_MAX * SERIES_LENGTH_MAX) as u64;

/// What a holder agrees to publish through hubs.
#[derive(Clone)]
pub struct Plan {
    /// What each lease says.
    pub content: Content,
    /// When credentials behind the content expire, in order, each with the content that is left. No lease outlasts its content.
    pub stages: Vec<(Timestamp, Content)>,
    /// The first hub, then the standby.
    pub hubs: Vec<NodeId>,
    /// The chosen end. A proof in the last stage that expires earlier ends the series with it.
    pub end: Timestamp,
    /// The greatest sequence or ceiling that the view may have signed.
    pub last_sequence: u64,
    /// The greatest expiry that the view may have signed.
    pub greatest_expiry: Timestamp,
    /// Who may read the leases.
    pub readers: Readers,
    /// The keys that the proofs in the content are bound to.
    pub proof_keys: Vec<SigningKey>,
}

/// The result of one act of signing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    /// The leases for each hub, in the order of the plan.
    pub leases: Vec<Leases>,
    /// What withdraws all of them, for "Hide me".
    pub tombstones: Tombstones,
    /// The consent of the first hub's last lease.
    pub consent: Signed<Consent>,
}

/// Why no series was signed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SigningError {
    /// No hub, too many, or one twice.
    #[error("a series is signed for 1 to {HUBS_MAX} different hubs")]
    Hubs,
    /// The end is too far away.
    #[error("a publication through a hub lasts at most {} days", SERIES_MAX_MS / 86_400_000)]
    TooLong,
    /// The end comes before the first lease, which would be issued at this instant.
    #[error("the publication would end before it can begin, at {0}")]
    TooShort(Timestamp),
    /// A consent is not legal.
    #[error(transparent)]
    Consent(#[from] ConsentError),
    /// A summary is not legal.
    #[error(transparent)]
    Summary(#[from] SummaryError),
    /// A proof does not hold, or its key is missing.
    #[error(transparent)]
    Proof(#[from] ProofRejection),
}

impl Plan {
    /// A public series of a view that has signed nothing yet.
    pub fn new(content: Content, hubs: Vec<NodeId>, end: Timestamp) -> Self {
        Plan {
            content,
            stages: Vec::new(),
            hubs,
            end,
            last_sequence: 0,
            greatest_expiry: Timestamp::EPOCH,
            readers: Readers::Everybody,
            proof_keys: Vec::new(),
        }
    }

    /// Signs the leases for every hub, and their tombstones.
    ///
    /// # Errors
    /// When the end is out of bounds, or a lease would be illegal.
    pub fn sign(&self, view: &SecretKey, now: Timestamp) -> Result<Series, SigningError> {
        if self.hubs.len() > HUBS_MAX || self.hubs.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(SigningError::Hubs);
        }
        if self.end.since_ms(now) > SERIES_MAX_MS {
            return Err(SigningError::TooLong);
        }
        let last = self.stages.last().map_or(&self.content, |(_, content)| content);
        let proofs = last.proofs().iter().filter_map(|text| PublishedProof::parse(text).ok());
        let end = proofs.filter_map(|proof| proof.credential().valid_until()).fold(self.end, Timestamp::min);
        let start = now.unix_ms().max(self.last_sequence.saturating_add(1));
        let begins = Timestamp::from_unix_ms(start).plus_ms(LEAD_MS);
        let Some(room_ms) = end.since_ms(begins).checked_sub(LEASE_MIN_MS) else {
            return Err(SigningError::TooShort(begins));
        };
        let (mut leases, mut consent) = (vec![Vec::new(); self.hubs.len()], None);
        let mut ceiling = start;
        let last_step = room_ms / SERIES_STEP_MS;
        for step in 0..=last_step {
            let issued = begins.plus_ms(step * SERIES_STEP_MS);
            let needed =
                if step == last_step { end } else { end.min(issued.plus_ms(SERIES_STEP_MS + OVERLAP_MS)) };
            let (content, expiry) = self.content_until(needed);
            let content = rebind(content, &self.proof_keys, &view.public(), issued)?;
            for (rank, (hub, leases)) in (0..).zip(self.hubs.iter().zip(&mut leases)) {
                let lease_ms = expiry.map_or(end, |at| at.min(end)).since_ms(issued).min(LEASE_MAX_MS);
                let given = Consent::give(view.public(), content.clone(), Present::Ask, issued, lease_ms)?;
                let given = match self.readers {
                    Readers::Everybody => given,
                    readers => given.for_employers_of(hub.clone(), readers == Readers::Employers)?,
                };
                let given = Signed::sign(given, view);
                ceiling = start + step * HUBS_MAX as u64 + rank;
                let lease = Summary::new(&given, ceiling, Reach::Direct(hub.clone()), issued)?;
                if step == 0 {
                    published::verify(&lease)?;
                }
                leases.push(lease.sign(given.body(), view));
                if rank == 0 {
                    consent = Some(given);
                }
            }
        }
        let leases: Result<Vec<Leases>, _> = leases.into_iter().map(Leases::try_from).collect();
        Ok(Series {
            leases: leases.map_err(|_| SigningError::TooLong)?,
            tombstones: Tombstones::sign(view, ceiling, now, end.max(self.greatest_expiry)),
            consent: consent.ok_or(SigningError::Hubs)?,
        })
    }

    /// The fullest content that holds until `needed`, and when it expires.
    fn content_until(&self, needed: Timestamp) -> (&Content, Option<Timestamp>) {
        let (past, coming) = self.stages.split_at(self.stages.partition_point(|(at, _)| *at < needed));
        (past.last().map_or(&self.content, |(_, content)| content), coming.first().map(|(at, _)| *at))
    }
}

impl Series {
    /// The first hub's first lease.
    pub fn first(&self) -> &Summary {
        self.leases[0].first()
    }

    /// When the series ends.
    pub fn end(&self) -> Timestamp {
        self.consent.body().expires()
    }

    /// The holder's own record of the series: its last lease, which ends with it.
    pub fn publication(&self, openings: Vec<Opening>) -> Publication {
        let leases = self.leases[0].all();
        Publication { consent: self.consent.clone(), summary: leases[leases.len() - 1].clone(), openings }
    }
}

/// The content with each proof bound anew at `at`, by whichever of `keys` is its holder's.
///
/// # Errors
/// When a proof cannot be read, or its key is missing.
pub fn rebind(
    content: &Content,
    keys: &[SigningKey],
    view: &PublicKey,
    at: Timestamp,
) -> Result<Content, SigningError> {
    let mut proofs = Vec::new();
    for (index, text) in content.proofs().iter().enumerate() {
        let proof = PublishedProof::parse(text)?;
        let bound = keys.iter().find_map(|key| proof.rebind(key, view, at).ok());
        let claims = content.claims().iter().filter(|claim| claim.proof() == Some(index));
        let skills = claims.map(|claim| claim.skill().clone()).collect();
        proofs.push((bound.ok_or(ProofRejection::Unbound)?, skills));
    }
    Ok(content.clone().with_proofs(proofs)?)
}

/// The greatest sequence and expiry of all that may have been signed together with a summary.
pub fn extent(summary: &Summary) -> (u64, Timestamp) {
    match hub_of(summary) {
        Some(_) => (
            summary.sequence().saturating_add(SEQUENCE_SPAN),
            signed_at(summary).plus_ms(SERIES_MAX_MS).max(summary.expires()),
        ),
        None => (summary.sequence(), summary.expires()),
    }
}
