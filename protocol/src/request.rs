//! Every request from one node to another. Each is a map of one entry: the name of its [`Kind`], and its body.
//!
//! The kind is read without decoding the body, so that a rate limit applies before any signature is verified.
//!
//! Specification: `spec/message.md`, "Requests" and "Typed requests".

use std::borrow::Cow;

use serde::{Deserialize, Serialize, de::DeserializeOwned};

use crate::{
    advert::GetAdvert,
    application::{Applied, Apply, Complete},
    cell::Cell,
    copies::{Copies, GetCopies},
    enrolment::{Enrol, Progress},
    follow_up::{Part, Resend},
    forget::{Forget, Forgotten},
    former,
    hub::{self, moves::Moved, request::Push, sealed::Sealed, withdrawals},
    id::Id,
    index_hub::{Changes, GetChanges, Probe, Status},
    inquiry::{Disclosure, Inquiry},
    letter::Letter,
    limits::{FETCH_IDS_MAX, FIND_SKIP_MAX, LEADS_MAX, MESSAGE_BYTES_MAX, STORE_CELLS_MAX, STORE_ITEMS_MAX},
    log::call,
    message::{self, Envelope, Frame, Item, Leads, Refusal, Response, Scope, StatedItem, TooMuch},
    notice::{NoticeRequest, NoticeResponse},
    pickup::{Collect, Handover},
    query::Query,
    recall::Recall,
    reissue::{Reissue, Reissued},
    retrieval::{GetSummaries, Rank, Ranking, Refresh},
    signed::Signed,
    staff_map::{Receipt, StaffConsent},
    summary::Tombstone,
    team,
    time::Timestamp,
    wire::{self, WireError},
    workforce::Survey,
};

/// Declares [`Request`] and [`Kind`]. A request of the first list is answered by a [`Response`]. One of the second is a
/// [`TypedRequest`], with a response of its own.
macro_rules! requests {
    (
        { $($(#[$doc:meta])* $kind:ident = $name:literal $fields:tt,)* }
        { $($(#[$typed_doc:meta])* $typed:ident = $typed_name:literal: $body:ty => $response:ty,)* }
    ) => {
        /// A request to another node.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Request {
            $($(#[$doc])* #[serde(rename = $name)] $kind $fields,)*
            $($(#[$typed_doc])* #[serde(rename = $typed_name)] $typed(Box<$body>),)*
        }

        /// The variant of a [`Request`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Kind {
            $($(#[$doc])* $kind,)*
            $($(#[$typed_doc])* $typed,)*
        }

        impl Kind {
            const ALL: &'static [Kind] = &[$(Kind::$kind,)* $(Kind::$typed,)*];

            /// Its name on the wire.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Kind::$kind => $name,)*
                    $(Kind::$typed => $typed_name,)*
                }
            }
        }

        impl Request {
            /// Its kind.
            pub const fn kind(&self) -> Kind {
                match self {
                    $(Request::$kind { .. } => Kind::$kind,)*
                    $(Request::$typed(_) => Kind::$typed,)*
                }
            }
        }

        $(impl TypedRequest for $body {
            const KIND: Kind = Kind::$typed;
            type Response = $response;
        })*
    };
}

requests! {
    {
        /// Who of the summaries you hold matches?
        Find = "find" {
            /// The query, names resolved.
            query: Query,
            /// At most so many leads.
            limit: u16,
            /// How many of the best are had already.
            #[serde(default, skip_serializing_if = "is_zero")]
            skip: u16,
            /// The cell that is asked for; who does not keep it refuses.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            cell: Option<Box<Cell>>,
        },
        /// Prove it to me.
        Inquire = "inquire" (Signed<Inquiry>),
        /// Something that one of the two writes about an inquiry.
        Letter = "letter" {
            /// What is written.
            letter: Box<Signed<Letter>>,
            /// The proof that comes with the holder's consent.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            disclosure: Option<Box<Disclosure>>,
        },
        /// Delete what this holder presented to you.
        Recall = "recall" (Signed<Recall>),
        /// Delete this holder's summaries.
        Withdraw = "withdraw" (Signed<Tombstone>),
        /// Compare what we hold, as of an instant.
        Reconcile = "reconcile" {
            /// Both sides leave out what has expired by then.
            as_of: Timestamp,
            /// The session's next frame.
            frame: Frame,
            /// Of what.
            #[serde(default, skip_serializing_if = "Scope::is_all")]
            scope: Scope,
        },
        /// Send me these items.
        Fetch = "fetch" {
            /// Ids of signed statements.
            ids: Vec<Id>,
        },
        /// Compare what we hold of a team's contract.
        Team = "team" (Box<team::Exchange>),
        /// An employee takes part in a survey, or leaves it.
        Survey = "survey" (Box<Signed<Survey>>),
        /// Something about a log.
        Log = "log" (call::Call),
        /// Keep these items in these cells.
        Store = "store" {
            /// At most [`STORE_CELLS_MAX`].
            cells: Vec<Cell>,
            /// At most [`STORE_ITEMS_MAX`].
            #[serde(deserialize_with = "message::items")]
            items: Vec<Item>,
        },
    }
    {
        /// A shard's best candidates, by id and score.
        Rank = "rank": Rank => Ranking,
        /// Those of the named summaries that are held.
        Summaries = "summaries": GetSummaries => Vec<Envelope>,
        /// A repeated search.
        Refresh = "refresh": Refresh => Leads,
        /// Are you an index hub?
        Index = "index": Probe => Status,
        /// A page of a hub's feed.
        Changes = "changes": GetChanges => Changes,
        /// Compare or fetch notices.
        Notices = "notices": NoticeRequest => NoticeResponse,
        /// Compare or offer series of tombstones.
        Withdrawals = "withdrawals": withdrawals::Request => withdrawals::Response,
        /// Something for a hub.
        Hub = "hub": hub::request::Request => hub::request::Response,
        /// A request that is sealed to its receiver.
        Sealed = "sealed": Push => Sealed,
        /// The text of a posting; `None` unless an open posting of the node has it.
        Advert = "advert": GetAdvert => Option<String>,
        /// An application without its acceptance.
        Apply = "apply": Apply => Applied,
        /// An application with its acceptance.
        Application = "application": Complete => Applied,
        /// A part of the file that follows an acceptance.
        Attachment = "attachment": Signed<Part> => (),
        /// A `wrote` letter that ends an invitation which may not have been answered.
        LastMessage = "last-message": Signed<Letter> => (),
        /// The letters that a restore has lost.
        Resend = "resend": Resend => (),
        /// A member has changed hubs.
        Moved = "moved": Moved => (),
        /// The sender erases her account.
        Forget = "forget": Forget => Forgotten,
        /// Collects a credential by its code.
        Pickup = "pickup": Collect => Handover,
        /// Enrols in a course, or asks for the result.
        Enrol = "enrol": Enrol => Progress,
        /// The copies of a credential.
        Copies = "copies": GetCopies => Copies,
        /// The current versions of credentials.
        Reissue = "reissue": Reissue => Reissued,
        /// Gives or withdraws a consent to a staff map.
        Staff = "staff": StaffConsent => Receipt,
    }
}

impl Kind {
    /// The kind that bytes are meant as. Nothing of the body is decoded.
    pub fn of(request: &[u8]) -> Option<Kind> {
        Kind::split(request).map(|(kind, _)| kind)
    }

    /// The bytes of the body, if the request is of this kind.
    pub fn body_of(self, request: &[u8]) -> Option<&[u8]> {
        Kind::split(request).filter(|(kind, _)| *kind == self).map(|(_, body)| body)
    }

    /// Whether it is a step of [ranked retrieval](crate::retrieval).
    pub const fn is_retrieval(self) -> bool {
        matches!(self, Kind::Rank | Kind::Summaries | Kind::Refresh)
    }

    /// Whether the [`Peer`](crate::peer::Peer) answers it. The node around the peer answers the others.
    pub const fn is_for_peer(self) -> bool {
        use Kind::{
            Changes, Fetch, Find, Index, Inquire, Letter, Log, Recall, Reconcile, Store, Survey, Team,
            Withdraw,
        };
        self.is_retrieval()
            || matches!(self, Find | Inquire | Letter | Recall | Withdraw | Reconcile | Fetch | Store)
            || matches!(self, Team | Survey | Log | Index | Changes)
    }

    /// Whether it passes between two parties, so that a hub may carry it in place of a direct request.
    pub const fn is_sealable(self) -> bool {
        use Kind::{
            Advert, Application, Apply, Attachment, Enrol, Inquire, LastMessage, Letter, Moved, Pickup,
            Recall, Staff, Survey, Team,
        };
        matches!(self, Inquire | Letter | Recall | Attachment | LastMessage | Moved | Team | Survey)
            || matches!(self, Advert | Apply | Application | Pickup | Enrol | Staff)
    }

    fn split(request: &[u8]) -> Option<(Kind, &[u8])> {
        let (name, body) = former::request::parts(request).or_else(|| {
            let [MAP_OF_ONE, text, rest @ ..] = request else { return None };
            rest.split_at_checked(usize::from(text.checked_sub(SHORT_TEXT)?))
        })?;
        Kind::ALL.iter().find(|kind| kind.name().as_bytes() == name).map(|kind| (*kind, body))
    }

    fn with_body(self, body: &[u8]) -> Vec<u8> {
        let name = self.name().as_bytes();
        [&[MAP_OF_ONE, SHORT_TEXT + name.len() as u8][..], name, body].concat()
    }
}

/// The first byte of a map of one entry.
const MAP_OF_ONE: u8 = 0xa1;
/// The first byte of a text of fewer than 24 bytes, less its length.
const SHORT_TEXT: u8 = 0x60;

impl Request {
    /// Asks for the best leads among all that a node holds.
    pub fn find(query: Query, limit: u16) -> Self {
        Request::Find { query, limit, skip: 0, cell: None }
    }

    /// Begins or continues a comparison of all that is held.
    pub fn reconcile(as_of: Timestamp, frame: Frame) -> Self {
        Request::Reconcile { as_of, frame, scope: Scope::All }
    }

    /// Decodes a request.
    ///
    /// # Errors
    /// When the bytes are illegal, over a bound, or a signature does not verify.
    pub fn decode(bytes: &[u8]) -> Result<Self, WireError> {
        let lifted = former::request::parts(bytes).and_then(|_| Kind::split(bytes));
        let bytes = lifted.map_or(Cow::Borrowed(bytes), |(kind, body)| Cow::Owned(kind.with_body(body)));
        wire::decode::<Request>(&bytes, MESSAGE_BYTES_MAX)?.bounded()
    }

    /// Decodes a request without verifying again the items to be stored that `known` names by their bytes.
    ///
    /// # Errors
    /// As for [`Request::decode`].
    pub fn decode_knowing(bytes: &[u8], known: impl Fn(&[u8]) -> Option<Item>) -> Result<Self, WireError> {
        if Kind::of(bytes) != Some(Kind::Store) {
            return Request::decode(bytes);
        }
        let StatedRequest::Store { cells, items } = wire::decode(bytes, MESSAGE_BYTES_MAX)?;
        let items = message::verified(items, |item| known(&wire::encode(item))).map_err(illegal)?;
        Request::Store { cells, items }.bounded()
    }

    /// Canonical bytes.
    pub fn encode(&self) -> Vec<u8> {
        wire::encode(self)
    }

    fn bounded(self) -> Result<Self, WireError> {
        let part = match &self {
            Request::Find { limit, .. } if usize::from(*limit) > LEADS_MAX => "limit",
            Request::Find { skip, .. } if usize::from(*skip) > FIND_SKIP_MAX => "number of leads to skip",
            Request::Fetch { ids } if ids.len() > FETCH_IDS_MAX => "list of ids",
            Request::Store { cells, .. } if cells.len() > STORE_CELLS_MAX => "list of cells",
            Request::Store { items, .. } if items.len() > STORE_ITEMS_MAX => "list of items",
            _ => return Ok(self),
        };
        Err(illegal(TooMuch(part)))
    }
}

/// The body of a request whose response has a type of its own.
pub trait TypedRequest: Serialize + DeserializeOwned {
    /// Its kind.
    const KIND: Kind;
    /// The body of its response.
    type Response: Serialize + DeserializeOwned;

    /// The bytes of the request.
    fn to_request(&self) -> Vec<u8> {
        Self::KIND.with_body(&wire::encode(self))
    }

    /// The body, if the request is a legal one of this kind. Any other is not decoded.
    fn from_request(request: &[u8]) -> Option<Self> {
        wire::decode(Self::KIND.body_of(request)?, MESSAGE_BYTES_MAX).ok()
    }

    /// The bytes of a response, or of a refusal.
    fn response(result: Result<Self::Response, Refusal>) -> Vec<u8> {
        match result {
            Ok(body) => [ANSWER, wire::encode(&body).as_slice()].concat(),
            Err(refusal) => Response::Refused(refusal).encode(),
        }
    }

    /// Decodes a response.
    ///
    /// # Errors
    /// The other node's refusal; `Malformed` also for a response that is illegal.
    fn read_response(bytes: &[u8]) -> Result<Self::Response, Refusal> {
        match bytes.strip_prefix(ANSWER).or_else(|| former::request::answer(bytes)) {
            Some(body) => wire::decode(body, MESSAGE_BYTES_MAX).map_err(|_| Refusal::Malformed),
            None => Err(wire::decode(bytes, Refused::BYTES_MAX)
                .map_or(Refusal::Malformed, |Refused::Refused(refusal)| refusal)),
        }
    }
}

/// How the response to a [`TypedRequest`] begins: a map of one entry, its name.
const ANSWER: &[u8] = b"\xa1\x66answer";

/// Whether a sealed response that names the request `id` is to this one.
pub fn has_id(request: &[u8], id: Id) -> bool {
    let former_id = |(kind, body): (Kind, &[u8])| former::request::id(kind.name(), body);
    Id::of(request) == id || Kind::split(request).map(former_id) == Some(id)
}

/// The one [`Response`] that a [`TypedRequest`] can get.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Refused {
    Refused(Refusal),
}

impl Refused {
    /// Longer bytes are some other response, and are not read.
    const BYTES_MAX: usize = 32;
}

/// A request to store before anything of it is verified.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum StatedRequest {
    Store { cells: Vec<Cell>, items: Vec<StatedItem> },
}

fn illegal(reason: impl std::fmt::Display) -> WireError {
    WireError::Illegal { kind: "Request", reason: reason.to_string() }
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde asks by reference")]
fn is_zero(number: &u16) -> bool {
    *number == 0
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    fn advert() -> GetAdvert {
        GetAdvert::new(Id([7; 32]))
    }

    /// As 0.6.0 wrote it, and as it waits in outboxes and at hubs.
    fn stored(name: &str, body: &[u8]) -> Vec<u8> {
        let (length, text) = ([0x58, body.len() as u8], [SHORT_TEXT + name.len() as u8]);
        [&b"\xa1\x69extension\xa2\x64body"[..], &length, body, b"\x64name", &text, name.as_bytes()].concat()
    }

    #[test]
    fn a_request_and_its_response_cross_the_wire() {
        let (bytes, request) = (advert().to_request(), Request::Advert(Box::new(advert())));
        assert_eq!((request.encode(), request.kind()), (bytes.clone(), Kind::Advert));
        assert_eq!(Request::decode(&bytes), Ok(request));
        assert_eq!((GetAdvert::from_request(&bytes), Forget::from_request(&bytes)), (Some(advert()), None));
        for result in [Ok(Some("text".to_owned())), Ok(None), Err(Refusal::Busy)] {
            assert_eq!(GetAdvert::read_response(&GetAdvert::response(result.clone())), result);
        }
        assert_eq!(GetAdvert::read_response(&Response::Received.encode()), Err(Refusal::Malformed));
    }

    #[test]
    fn every_kind_is_read_without_its_body() {
        for kind in Kind::ALL {
            let bytes = kind.with_body(&[0]);
            assert_eq!((Kind::of(&bytes), wire::check_canonical(&bytes)), (Some(*kind), Ok(())));
        }
    }

    #[test]
    fn a_stored_request_and_response_of_format_1_are_read() {
        let bytes = stored("advert", &wire::encode(&advert()));
        assert_eq!(Request::decode(&bytes), Ok(Request::Advert(Box::new(advert()))));
        assert_eq!(GetAdvert::from_request(&bytes), Some(advert()));
        assert!(has_id(&advert().to_request(), Id::of(&bytes)) && has_id(&bytes, Id::of(&bytes)));
        assert!(!has_id(&GetAdvert::new(Id([8; 32])).to_request(), Id::of(&bytes)));
        assert_eq!(GetAdvert::read_response(b"\xa1\x69extension\x61a"), Ok(Some("a".to_owned())));
        // It never waited anywhere.
        assert_eq!(Kind::of(&stored("hub", &wire::encode(&advert()))), None);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_changed_request_is_refused_or_another_one(is_stored: bool, at: prop::sample::Index, flip in 1..=255_u8) {
            let mut bytes = if is_stored { stored("advert", &wire::encode(&advert())) } else { advert().to_request() };
            let at = at.index(bytes.len());
            bytes[at] ^= flip;
            prop_assert_ne!(GetAdvert::from_request(&bytes), Some(advert()));
            prop_assert_ne!(Request::decode(&bytes), Ok(Request::Advert(Box::new(advert()))));
        }
    }
}
