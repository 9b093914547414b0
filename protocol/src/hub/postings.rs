//! Postings that a hub hosts for their owner, and those that it lists for its clients.
//!
//! Specification: `spec/hub-postings.md`.

use serde::{Deserialize, Serialize};

use crate::{
    advert,
    id::NodeId,
    key::{PublicKey, SecretKey},
    limits::{ADVERT_TEXT_BYTES_MAX, LEASE_MAX_MS, SERIES_LENGTH_MAX},
    notice::{Announced, IllegalNotice, Notice, NoticeItem},
    posting::Details,
    signed::{Signed, Statement},
    terms::WorkMode,
    time::Timestamp,
};

/// The word of a posting's key that a hub may host it. Leases are public, so without it anybody could put one on a job board.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mandate {
    /// The posting's key.
    pub posting: PublicKey,
    /// Who gives the hub its orders: a member's view, or an employer's node key.
    pub owner: PublicKey,
    /// Whether the posting is to be shown on the hub's job board.
    pub board: bool,
}

impl Statement for Mandate {
    const DOMAIN: &'static str = "posting mandate";
    const BYTES_MAX: usize = 256;

    fn signer(&self) -> PublicKey {
        self.posting
    }
}

/// All that a hub needs to keep a posting open while its owner is offline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hosting {
    /// Who may order it.
    pub mandate: Signed<Mandate>,
    /// The present lease, then its renewals.
    pub leases: Vec<Signed<Notice>>,
    /// The advert; empty if the posting states no digest.
    pub text: String,
}

/// A posting that a hub hosts, as its owner is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Hosted {
    /// The posting's key.
    pub posting: PublicKey,
    /// The sequence of its last lease.
    pub last: u64,
    /// As in its [`Mandate`].
    pub board: bool,
}

/// A part of the postings and withdrawals that a hub has seen, in the order of their arrival.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PostingPage {
    /// May be empty although there are more.
    pub items: Vec<NoticeItem>,
    /// The `after` of the next request, now or later.
    pub next: u64,
    /// Whether that request would bring more now.
    pub more: bool,
}

impl Hosting {
    /// Signs the renewals of `present`, whose key is `key` and whose organisation's key is `root`.
    ///
    /// # Errors
    /// When a renewal would be illegal.
    pub fn sign(
        present: &Signed<Notice>,
        text: String,
        (root, key): (&SecretKey, &SecretKey),
        owner: PublicKey,
        board: bool,
    ) -> Result<Hosting, IllegalNotice> {
        let mut leases = vec![present.clone()];
        for renewal in renewals(present.body()).take(SERIES_LENGTH_MAX - 1) {
            leases.push(renewal.sign(present.body(), root, key)?);
        }
        let mandate = Signed::sign(Mandate { posting: key.public(), owner, board }, key);
        Ok(Hosting { mandate, leases, text })
    }

    /// Whether the leases are one posting that names `hub`, without a gap, and the text is its advert.
    pub(super) fn is_legal(&self, hub: &NodeId) -> bool {
        let Some(first) = self.leases.first().map(Signed::body) else { return false };
        let details = first.details();
        let follows = |pair: &[Signed<Notice>]| {
            let (before, lease) = (pair[0].body(), pair[1].body());
            (lease.view(), lease.by()) == (first.view(), first.by())
                && lease.announces_same(first)
                && before.sequence().checked_add(1) == Some(lease.sequence())
                && (before.issued() < lease.issued() && lease.issued() <= before.expires())
                && before.expires() <= lease.expires()
        };
        self.leases.len() <= SERIES_LENGTH_MAX
            && self.leases.windows(2).all(follows)
            && self.mandate.body().posting == first.view()
            && details.hub_node.as_ref() == Some(hub)
            && self.text.len() <= ADVERT_TEXT_BYTES_MAX
            && details.text == (!self.text.is_empty()).then(|| advert::digest(&self.text))
    }
}

/// A later lease of a hosted posting. It follows from the lease before it, so the owner's node and its hub announce the same bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Renewal {
    /// One above that of the lease before.
    pub sequence: u64,
    /// The middle of the lease before.
    pub issued: Timestamp,
    /// A week later, or the end of the closing day.
    pub expires: Timestamp,
}

impl Renewal {
    /// Signs it with the content of `earlier`.
    ///
    /// # Errors
    /// As for [`Notice::sign`].
    pub fn sign(
        self,
        earlier: &Notice,
        root: &SecretKey,
        key: &SecretKey,
    ) -> Result<Signed<Notice>, IllegalNotice> {
        let lease_ms = self.expires.since_ms(self.issued);
        Notice::sign(earlier.posting(), root, key, self.sequence, lease_ms, self.issued)
    }
}

/// The leases that follow `present` until its closing date.
pub fn renewals(present: &Notice) -> impl Iterator<Item = Renewal> + use<> {
    let end = present.details().end().unwrap_or(Timestamp::EPOCH);
    let next = move |before: &Renewal| {
        let issued = before.issued.plus_ms(before.expires.since_ms(before.issued).div_ceil(2));
        let (sequence, expires) = (before.sequence.checked_add(1)?, end.min(issued.plus_ms(LEASE_MAX_MS)));
        (before.expires < end).then_some(Renewal { sequence, issued, expires })
    };
    let first =
        Renewal { sequence: present.sequence(), issued: present.issued(), expires: present.expires() };
    std::iter::successors(Some(first), next).skip(1)
}

/// The sequence of the last lease that [`Hosting::sign`] signs.
pub fn last_sequence(present: &Notice) -> u64 {
    renewals(present).take(SERIES_LENGTH_MAX - 1).last().map_or(present.sequence(), |last| last.sequence)
}

/// Whether a posting has what a job board needs: it is a job with an advert and an employer's name, and it is remote or has
/// a town or a region.
pub fn suits_board(content: &Announced, details: &Details) -> bool {
    let Announced::Role(role) = content else { return false };
    let terms = role.terms();
    let has_place =
        details.town().is_some() || terms.region.is_some() || terms.modes.contains(&WorkMode::Remote);
    has_place && details.text.is_some() && details.organisation.is_some()
}
