//! What is asked of a hub, and what it answers: the request `hub`, and the body of `POST /hub/2`.

mod action;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

pub use self::action::Action;
use super::{
    HubAddress,
    alerts::Alert,
    cases::Decisions,
    directory::Directory,
    federation::{Manifest, Update},
    following::{Excerpt, Federation},
    pass::Pass,
    postings::{Hosted, PostingPage},
    sealed::Sealed,
};
use crate::{
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::{
        HUB_DOCUMENT_BYTES_MAX, HUB_ORDER_BYTES_MAX, HUB_SEARCH_DEADLINE_MAX_MS, HUB_TRIAL_ACCOUNTS_MAX,
        KNOWN_LEADS_MAX, LEADS_MAX,
    },
    message::{Acknowledgement, Envelope},
    query::Query,
    recovery::{Accounts, Kept, KeptKey},
    retrieval::Tag,
    share::Uploaded,
    signed::{Signed, Statement},
    time::Timestamp,
    vault, wire,
};

/// A request to a hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Request {
    /// Who are you? The answer has a challenge for orders.
    Info,
    /// Everything else.
    Order(Signed<Order>),
}

/// A sealed request that a hub brings to its receiver: the request `sealed`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Push(pub Stored);

impl Push {
    /// A sealed request that its sender brings itself.
    pub fn direct(message: Sealed, at: Timestamp) -> Push {
        Push(Stored { at, party: 0, message })
    }
}

/// A hub's proof of freshness: its time, and a keyed hash of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Challenge {
    /// When the hub gave it out.
    pub at: Timestamp,
    /// What only the hub can compute.
    pub tag: Id,
}

/// An action, signed for one hub and one challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Order {
    /// A member's view, the key of a conversation, or an employer's node.
    pub signer: PublicKey,
    /// The hub that is asked.
    pub hub: NodeId,
    /// From that hub's [`Info`].
    pub challenge: Challenge,
    /// What is asked.
    pub action: Action,
    /// A signer whose other devices were signed out needs one that the hub expects.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub passes: Vec<Pass>,
}

impl Order {
    /// Signs an action; `None` when it is too large for a request.
    pub fn sign(key: &SecretKey, hub: NodeId, challenge: Challenge, action: Action) -> Option<Signed<Order>> {
        Order::sign_with(key, hub, challenge, action, Vec::new())
    }

    /// The same, with passes.
    pub fn sign_with(
        key: &SecretKey,
        hub: NodeId,
        challenge: Challenge,
        action: Action,
        passes: Vec<Pass>,
    ) -> Option<Signed<Order>> {
        let order = Order { signer: key.public(), hub, challenge, action, passes };
        (wire::encode(&order).len() <= HUB_ORDER_BYTES_MAX).then(|| Signed::sign(order, key))
    }
}

impl Statement for Order {
    const DOMAIN: &'static str = "hub";
    const BYTES_MAX: usize = HUB_ORDER_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.signer
    }
}

/// What a hub fetches for a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DocumentKind {
    /// A status list, as a credential or a token.
    StatusList,
    /// A DID document.
    DidDocument,
    /// A domain's DID configuration.
    DidConfiguration,
    /// Public keys, or an issuer's profile with them.
    Keys,
    /// A part of a hosted Open Badge.
    Badge,
}

impl DocumentKind {
    /// Whether a server's answer has the form of this kind, so that a hub is no proxy for anything else. Nothing is verified.
    pub fn admits(self, bytes: &[u8]) -> bool {
        let Ok(text) = std::str::from_utf8(bytes) else { return false };
        let text = text.trim_start_matches('\u{feff}').trim();
        let payload = || crate::jose::decode(text.split('.').nth(1)?);
        let object =
            |bytes: &[u8]| serde_json::from_slice::<serde_json::Map<String, serde_json::Value>>(bytes).ok();
        let Some(object) = object(text.as_bytes()).or_else(|| object(&payload()?)) else { return false };
        let members: &[&str] = match self {
            DocumentKind::StatusList => &["credentialSubject", "vc", "status_list"],
            DocumentKind::DidDocument => &["verificationMethod", "assertionMethod", "publicKey"],
            DocumentKind::DidConfiguration => &["linked_dids"],
            DocumentKind::Keys => &["keys", "kty", "jwks", "jwks_uri", "@context", "verificationMethod"],
            DocumentKind::Badge => &["@context", "revoked", "revokedAssertions"],
        };
        bytes.len() <= HUB_DOCUMENT_BYTES_MAX && members.iter().any(|name| object.contains_key(*name))
    }
}

/// A search that a hub runs for a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Search {
    /// The query, names resolved.
    pub query: Query,
    /// How many results the client wants. The hub returns more leads than that, since the client ranks them itself.
    pub top: u16,
    /// How long the client waits. The hub gathers for at most three quarters of that.
    pub deadline_ms: u64,
    /// The summaries that the client has from its last answer. This answer names them by their tags alone.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub known: BTreeSet<Tag>,
}

impl Search {
    /// A search, with `top` and the deadline brought within their bounds.
    pub fn new(query: Query, top: usize, deadline_ms: u64) -> Self {
        let top = u16::try_from(top.clamp(1, LEADS_MAX)).unwrap_or(u16::MAX);
        Search {
            query,
            top,
            deadline_ms: deadline_ms.clamp(1, HUB_SEARCH_DEADLINE_MAX_MS),
            known: BTreeSet::new(),
        }
    }

    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        (1..=LEADS_MAX).contains(&self.top.into())
            && (1..=HUB_SEARCH_DEADLINE_MAX_MS).contains(&self.deadline_ms)
            && self.known.len() <= KNOWN_LEADS_MAX
    }
}

/// What a hub found for a client, and what it reached.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Found {
    /// Signed summaries, best first by their stated claims.
    pub summaries: Vec<Envelope>,
    /// How many matched, returned or not.
    pub matched: u32,
    /// How many summaries the hub holds itself.
    pub held: u32,
    /// Whether it reached everything that the query needs.
    pub complete: bool,
    /// When a limit on reading ends, if one has withheld profiles.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit_until: Option<Timestamp>,
    /// The best matching cards, at most [`LEAD_CARDS_MAX`](crate::limits::LEAD_CARDS_MAX). `matched` does not count them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cards: Vec<Envelope>,
}

/// How well a hub's profiles for employers match a search. It names nobody.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scores {
    /// How many match.
    pub matched: u32,
    /// How many profiles the hub holds for this reader.
    pub held: u32,
    /// The points of the best [`Search::top`] by their stated claims, descending. They depend on no other profile.
    pub best: Vec<u32>,
    /// When a limit on reading ends, if the reader has reached one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit_until: Option<Timestamp>,
}

/// A hub's answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Response {
    /// To [`Request::Info`].
    Info(Info),
    /// The action is carried out and durable.
    Done,
    /// The candidates of a search.
    Found(Found),
    /// To [`Action::Scores`].
    Scores(Scores),
    /// To [`Action::Outdated`]: the views of those leases.
    Outdated(Vec<PublicKey>),
    /// How the signer's mailbox stands.
    Mailbox(Mailbox),
    /// Messages, oldest first.
    Messages {
        /// As many as fit.
        messages: Vec<Stored>,
        /// Whether more are waiting.
        more: bool,
    },
    /// The check-in before this one.
    Preceded {
        /// Its token.
        token: Id,
        /// How long ago it was; it may have been repeated for another hour.
        ago_ms: u64,
    },
    /// The hub's signed confirmation, which names the first tombstone.
    Withdrawn(Signed<Acknowledgement>),
    /// What the hub hosts for the signer.
    Hosted {
        /// By ascending key.
        postings: Vec<Hosted>,
        /// The signer's postings whose tombstones the hub was given, until those expire.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        withdrawn: Vec<PublicKey>,
        /// The origin of the site with its job board, if it has one.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        board: Option<String>,
    },
    /// Jobs, courses and their withdrawals.
    Postings(PostingPage),
    /// The text, if the hub has it.
    Advert(Option<String>),
    /// The signer's job alert.
    Alert(Alert),
    /// A page of a folder, by ascending id. One that is not full is the last.
    Folder(Vec<Uploaded>),
    /// The list, if the hub has it.
    StatusList(Option<String>),
    /// The receiver's response.
    Forwarded(#[serde(with = "wire::bytes")] Vec<u8>),
    /// The hub has neither that request nor its answer.
    Absent,
    /// Multiaddresses.
    Addresses(Vec<String>),
    /// Nothing was changed.
    Denied(Denial),
    /// An invitation code.
    Invitation(String),
    /// The hub's word on the member's confirmed address.
    Voucher(Signed<crate::pickup::Voucher>),
    /// The hosted issuers that have the member's address.
    Issuers {
        /// At most [`HOSTED_ISSUERS_MAX`](crate::limits::HOSTED_ISSUERS_MAX).
        found: Vec<HostedIssuer>,
        /// Whether every workspace has answered, and none is left out.
        complete: bool,
    },
    /// How a vault stands.
    Vault(vault::State),
    /// The hub's backup lacked the last version of a vault.
    Restored {
        /// When the backup was made.
        made: Timestamp,
        /// Whether the client's version is known to be that one.
        is_latest: bool,
    },
    /// A signed directory.
    Directory(Box<Signed<Directory>>),
    /// What the hub has for the signer.
    Decisions(Decisions),
    /// The sign-in keys of an e-mail address, oldest first.
    Keys(Vec<KeptKey>),
    /// The accounts of an e-mail address.
    Accounts(Accounts),
    /// For whom a vault's key is kept.
    Kept(Kept),
    /// The hubs whose lists this one passes on.
    Federation(Box<Signed<Federation>>),
    /// One for each hub that says something of the DIDs.
    Excerpts(Vec<Excerpt>),
    /// What a hub has for its partner.
    Update(Update),
    /// A signed manifest.
    Manifest(Box<Signed<Manifest>>),
    /// A page of signed status lists.
    StatusLists {
        /// Their texts.
        lists: Vec<String>,
        /// Whether further ones did not fit.
        more: bool,
    },
    /// A page of the keys of the hub's own jobs on its board. One that is not full is the last.
    Board(Vec<PublicKey>),
    /// What adverts change about a search for jobs.
    ByText(crate::job_search::ByText),
    /// The organisations that have received the signer's profile, the latest first.
    SeenBy(Vec<super::audience::Sighting>),
    /// What a member can expect of publishing here.
    Outlook {
        /// The organisations that may read, without those on her hide list.
        employers: u32,
        /// Those of them that the hub has confirmed itself.
        own_employers: u32,
        /// The median of the hub's jobs in the occupation, if enough of them state their pay.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        pay: Option<crate::money::Pay>,
    },
    /// The positions of the status tickets that the hub has the lists for.
    #[doc(hidden)]
    Tickets {
        /// Revoked or suspended.
        revoked: Vec<usize>,
        /// Neither.
        valid: Vec<usize>,
    },
    /// A report from the hub's counts of jobs.
    #[doc(hidden)]
    Trends(Box<super::trends::Trends>),
}

/// What a hub says of itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Info {
    /// Its peer id and addresses.
    pub address: HubAddress,
    /// The name that its operator gave it; may be empty.
    pub name: String,
    /// Where its operator is reached; may be empty.
    pub contact: String,
    /// Whether a mailbox needs an invitation code.
    pub invited_only: bool,
    /// Whether it announces no cards and no public profiles.
    pub members_only: bool,
    /// Whether it can send e-mail notifications.
    pub mail: bool,
    /// What people must be shown before they join.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub caveats: BTreeSet<Caveat>,
    /// For the next orders.
    pub challenge: Challenge,
}

/// Why a member cannot fully rely on a hub.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Caveat {
    /// Its backup or its e-mail has not been shown to work, so it admits few accounts.
    Trial,
    /// Its operator has declined backups.
    NoBackup,
    /// Its operator has declined e-mail.
    NoMail,
}

/// How a mailbox stands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mailbox {
    /// Messages that wait for the member.
    pub waiting: u32,
    /// The sequence of the first deposited lease; 0 without any.
    pub series: u64,
    /// The ceiling of the last withdrawal, also of one by "Hide me"; 0 without any.
    pub withdrawn: u64,
    /// The confirmed e-mail address; empty without one.
    pub mail: String,
    /// Whether the relay refused the last e-mail to it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mail_refused: bool,
    /// Whether the member has stopped her e-mails, and confirmed no address since.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mail_stopped: bool,
    /// Whether its owner lacks an invitation, and so publishes nothing here.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_visitor: bool,
    /// When the hide list that the hub holds was signed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hide_list: Option<Timestamp>,
}

/// An issuer that a hub hosts, and whose register has a member's address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HostedIssuer {
    /// What signs its certificates.
    pub did: crate::key::Did,
    /// The name of its workspace.
    pub name: String,
    /// Where it takes requests.
    pub node: NodeId,
    /// Whether any of those certificates was collected.
    pub collected: bool,
}

impl HostedIssuer {
    /// With all of its fields.
    pub fn new(did: crate::key::Did, name: String, node: NodeId, collected: bool) -> Self {
        HostedIssuer { did, name, node, collected }
    }
}

/// A message in a mailbox.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stored {
    /// When the hub took it.
    pub at: Timestamp,
    /// A keyed hash of the sender's address group, different in each mailbox, so that the member can share its inbox fairly.
    pub party: u64,
    /// The message, whose id acknowledges it.
    pub message: Sealed,
}

/// Why a hub refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum Denial {
    /// The order is for another hub, out of bounds, or not the signer's to give.
    #[error("the hub does not accept this request")]
    Illegal,
    /// Ask for a new challenge.
    #[error("the hub's challenge has expired")]
    Stale,
    /// A rate limit, or the disk; try later.
    #[error("the hub is busy")]
    Busy,
    /// The mailbox or the hub is full; try later.
    #[error("the hub has no room")]
    Full,
    /// A first message is larger than a stranger's may be.
    #[error("the message is too large for the hub")]
    TooLarge,
    /// The code is missing, wrong, used up or expired.
    #[error("the code is missing, wrong, used up or expired")]
    Code,
    /// The invitation is for an e-mail address, which the signer has not proven.
    #[error("this invitation works only for the e-mail address that it was sent to")]
    Unproven,
    /// The signer has no mailbox, or is not admitted.
    #[error("the hub does not know you as a member")]
    NotMember,
    /// The hub does not offer this, such as e-mail.
    #[error("the hub does not offer this")]
    Unsupported,
    /// The hub did not reach the receiver or its mail relay.
    #[error("the hub did not reach the receiver")]
    Unreachable,
    /// The order lacks the pass that the signer's last sign-out of other devices has made necessary.
    #[error("the hub refuses this copy of the keys, because their owner has signed out her other devices")]
    SignedOut,
    /// The hub is a trial, and has all the mailboxes that one may have.
    #[error("the hub is a trial, and all of its {HUB_TRIAL_ACCOUNTS_MAX} accounts are taken")]
    Trial,
}
