//! What a node lends its peer for the duration of one call: whatever is local and quick.

use std::collections::BTreeMap;

use super::Objection;
use crate::{
    credential::{Credential, Known, TrustList, Verifier},
    id::Id,
    key::PublicKey,
    limits::LEAD_CARDS_MAX,
    message::{Item, Response},
    query::Query,
    ranking::Standing,
    request::Request,
    signed::Signed,
    summary::Summary,
    team::{Answer, Exchange},
    time::Timestamp,
    vocabulary::Vocabulary,
    wire::WireError,
};

/// The local index of admitted summaries: it nominates, the peer decides.
pub trait Index {
    /// Views whose summaries may match, best first by stated claims as of `now`, at most `limit`, and how many match
    /// in all.
    /// What it returns is checked again; what it omits is lost, so it must not be stricter than [`Query`].
    fn nominate(&self, query: &Query, limit: usize, now: Timestamp) -> Nominated;

    /// The summary of a view, as admitted.
    fn summary(&self, view: &PublicKey) -> Option<Signed<Summary>>;

    /// The item that exactly these bytes encode, if whoever lends this index decoded it before and so knows that its
    /// signature verifies: it is not verified again. Where many peers share a process, each item is verified once.
    /// `None`, as by default, has the peer decode and verify the bytes itself.
    fn verified(&self, _bytes: &[u8]) -> Option<Item> {
        None
    }

    /// The summary that exactly this envelope holds, as answers to searches carry it, if it was verified before.
    fn verified_lead(&self, _envelope: &[u8]) -> Option<Signed<Summary>> {
        None
    }

    /// The request that exactly these bytes encode, if they were decoded where they were sent.
    fn request(&self, _bytes: &[u8]) -> Option<Request> {
        None
    }

    /// The response that exactly these bytes encode, if they were decoded where they were sent.
    fn response(&self, _bytes: &[u8]) -> Option<Response> {
        None
    }
}

/// What an index nominates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Nominated {
    /// Summaries that are no cards, best first.
    pub summaries: Vec<Signed<Summary>>,
    /// How many of those match in all.
    pub matched: usize,
    /// The best [`Nominated::cards_wanted`] cards. They take nobody's place, and nobody takes theirs.
    pub cards: Vec<Signed<Summary>>,
}

impl Nominated {
    /// How many cards go with `found` summaries: those of one answer, or more if `limit` has room.
    pub fn cards_wanted(limit: usize, found: usize) -> usize {
        if limit == 0 { 0 } else { limit.saturating_sub(found).max(LEAD_CARDS_MAX) }
    }

    /// From all matches, best first.
    pub fn among<'a>(matching: impl IntoIterator<Item = &'a Signed<Summary>>, limit: usize) -> Self {
        let (cards, others): (Vec<_>, Vec<_>) = matching.into_iter().partition(|one| one.body().is_card());
        let matched = others.len();
        Nominated {
            summaries: others.into_iter().take(limit).cloned().collect(),
            matched,
            cards: cards.into_iter().take(Self::cards_wanted(limit, matched)).cloned().collect(),
        }
    }
}

/// The holder's credentials.
pub trait Wallet {
    /// A credential by its id.
    fn credential(&self, id: &Id) -> Option<Credential>;

    /// What there is of a team's contract that the asking node lacks; `None` where the contract is not held.
    fn team(&self, _exchange: &Exchange) -> Option<Answer> {
        None
    }

    /// The inclusion proof that is kept with one of its credentials.
    fn log_proof(&self, _credential: &Id) -> Option<String> {
        None
    }

    /// Whether this node is the hub of a member who has signed out a device, and so takes her items from no other node.
    #[doc(hidden)]
    fn is_guarded(&self, _view: &PublicKey) -> bool {
        false
    }

    /// Whether its owner has a witness policy, so that searches ask for inclusion proofs.
    fn wants_log_proofs(&self) -> bool {
        false
    }

    /// What the `wanted` views have proven to its owner in conversations, as far as that still verifies and may be kept.
    fn presented(&self, _wanted: &dyn Fn(&PublicKey) -> bool) -> BTreeMap<PublicKey, Vec<Standing>> {
        BTreeMap::new()
    }

    /// What its owner holds against a credential that `view` showed in a search, given the inclusion proofs that came with it.
    fn objection(
        &self,
        _view: &PublicKey,
        _credential: &Credential,
        _log_proofs: &[String],
    ) -> Option<Objection> {
        None
    }
}

/// What the node lends for the duration of one call.
#[derive(Clone, Copy)]
pub struct Lent<'a> {
    /// Admitted summaries.
    pub index: &'a dyn Index,
    /// Own credentials.
    pub wallet: &'a dyn Wallet,
    /// Whose credentials the seeker recognises.
    pub trust: &'a TrustList,
    /// What is known from others of issuers and their status lists.
    pub known: &'a Known,
    /// Labels and weights of skills.
    pub vocabulary: &'a Vocabulary,
}

impl<'a> Lent<'a> {
    /// The verifier that this node is at `now`.
    pub fn verifier(&self, now: Timestamp) -> Verifier<'a> {
        let verifier = Verifier::new(now, self.trust).knowing(self.known);
        Verifier { vocabulary: Some(self.vocabulary), ..verifier }
    }

    /// The item that bytes of a stranger encode, verified, be it now or before.
    pub(super) fn item(&self, bytes: &[u8]) -> Result<Item, WireError> {
        self.index.verified(bytes).map_or_else(|| Item::decode(bytes), Ok)
    }

    /// The request that they encode.
    pub(super) fn request(&self, bytes: &[u8]) -> Result<Request, WireError> {
        let decode = || Request::decode_knowing(bytes, |item| self.index.verified(item));
        self.index.request(bytes).map_or_else(decode, Ok)
    }

    /// The response that they encode.
    pub(super) fn response(&self, bytes: &[u8]) -> Result<Response, WireError> {
        let decode = || Response::decode_knowing(bytes, |item| self.index.verified(item));
        self.index.response(bytes).map_or_else(decode, Ok)
    }
}
