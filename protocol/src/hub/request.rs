//! What is asked of a hub, and what it answers: the extension `hub`, and the body of `POST /hub/1`.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{
    HubAddress,
    alerts::{Alert, JobRequest},
    cases::{Decisions, Submission},
    directory::{Directory, Introduction},
    postings::{Hosted, Hosting, PostingPage},
    sealed::Sealed,
    series::{Leases, Tombstones},
};
use crate::{
    extension::Extension,
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::{
        HUB_DOCUMENT_BYTES_MAX, HUB_ORDER_BYTES_MAX, HUB_SEARCH_DEADLINE_MAX_MS, KNOWN_LEADS_MAX, LEADS_MAX,
    },
    message::{Acknowledgement, Envelope},
    query::Query,
    recovery::{Accounts, Escrow, KeptKey, Recovery},
    retrieval::Tag,
    share::{FolderKey, Upload, Uploaded},
    signed::{Signed, Statement},
    summary::Tombstone,
    terms::Region,
    time::Timestamp,
    vault, wire,
};

/// A request to a hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Request {
    /// Who are you? The answer has a challenge for orders.
    Info,
    /// Everything else.
    Order(Signed<Order>),
}

impl Extension for Request {
    const NAME: &'static str = "hub";
    type Response = Response;
}

/// A sealed request that a hub brings to its receiver: the extension `sealed`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
#[non_exhaustive]
pub struct Push(pub Stored);

impl Push {
    /// A sealed request that its sender brings itself.
    pub fn direct(message: Sealed, at: Timestamp) -> Push {
        Push(Stored { at, party: 0, message })
    }
}

impl Extension for Push {
    const NAME: &'static str = "sealed";
    type Response = Sealed;
}

/// A hub's proof of freshness: its time, and a keyed hash of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Challenge {
    /// When the hub gave it out.
    pub at: Timestamp,
    /// What only the hub can compute.
    pub tag: Id,
}

/// An action, signed for one hub and one challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Order {
    /// A member's view, the key of a conversation, or an employer's node.
    pub signer: PublicKey,
    /// The hub that is asked.
    pub hub: NodeId,
    /// From that hub's [`Info`].
    pub challenge: Challenge,
    /// What is asked.
    pub action: Action,
}

impl Order {
    /// Signs an action; `None` when it is too large for a request.
    pub fn sign(key: &SecretKey, hub: NodeId, challenge: Challenge, action: Action) -> Option<Signed<Order>> {
        let order = Order { signer: key.public(), hub, challenge, action };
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

/// What an order asks. The member signs it and the answer is [`Response::Done`], unless a variant says otherwise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Action {
    /// Opens the signer's mailbox, if it is not open. Answered by [`Response::Mailbox`].
    Open {
        /// An invitation code; empty for none.
        code: String,
        /// The member's node, which a members-only hub then admits.
        node: NodeId,
    },
    /// Asks how the mailbox stands. Answered by [`Response::Mailbox`].
    Status,
    /// Deletes the mailbox, its messages, its leases and its e-mail address.
    Close,
    /// Signed by an employer's node: a members-only hub admits that node from now on.
    Join {
        /// An invitation code for employers.
        code: String,
    },
    /// Signed by any node: makes it a guest, whose sealed requests to and from any node the hub carries. It admits to nothing.
    Guest,
    /// Signed by a member or by any node: has the hub search for candidates. Answered by [`Response::Found`].
    Search(Search),
    /// Signed by a member or by any node: has the hub pass a request on to another hub, answered by [`Response::Forwarded`].
    /// One for this hub itself is answered as if it came from the signer's node.
    Proxy {
        /// The hub that the request is for.
        hub: NodeId,
        /// An encoded [`Request`].
        #[serde(with = "wire::bytes")]
        request: Vec<u8>,
    },
    /// Signed by the key of a conversation: leaves a message for a member. The answer is the same if there is no such mailbox.
    Put {
        /// The member's view.
        member: PublicKey,
        /// The message.
        message: Sealed,
    },
    /// Like `Put`, for the response to a message of the member: it causes no e-mail.
    Receipt {
        /// The member's view.
        member: PublicKey,
        /// The message.
        message: Sealed,
    },
    /// Leaves a message for the other party of a conversation.
    Reply {
        /// The key of the conversation.
        conversation: PublicKey,
        /// The message.
        message: Sealed,
        /// Whether it is an erasure request, which is kept longer.
        erasure: bool,
    },
    /// Lists the oldest messages for the signer: the member, or the key of a conversation. Answered by [`Response::Messages`].
    Fetch {
        /// The member's view.
        member: PublicKey,
    },
    /// Deletes messages for the signer, who has made them durable.
    Acknowledge {
        /// The member's view.
        member: PublicKey,
        /// Their ids.
        ids: Vec<Id>,
    },
    /// Like `Reply`, but it is dropped unless the conversation is established, and it does not establish one.
    Report {
        /// The key of the conversation.
        conversation: PublicKey,
        /// The message.
        message: Sealed,
        /// From when it can be fetched.
        due: Timestamp,
    },
    /// Tells which process uses the mailbox. Answered by [`Response::Preceded`] if the last check-in had another token.
    CheckIn {
        /// Random, and different in each process.
        token: Id,
    },
    /// Replaces the leases that the hub announces. Answered by [`Response::Mailbox`].
    Deposit {
        /// The leases.
        leases: Leases,
        /// What withdraws them when the member presses "Hide me" without a key.
        tombstones: Tombstones,
        /// The first hub, if this one is the standby.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        standby_for: Option<HubAddress>,
    },
    /// Deletes the leases that the tombstones cover, and spreads these. Answered by [`Response::Withdrawn`].
    Withdraw(Tombstones),
    /// Signed by a member or an employer's node: replaces what the hub hosts of a posting.
    Host(Box<Hosting>),
    /// Signed by the same: ends the hosting of a posting.
    Unhost {
        /// The posting's key.
        posting: PublicKey,
        /// What the hub spreads, if the posting is withdrawn and not only moved.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        tombstone: Option<Signed<Tombstone>>,
    },
    /// Signed by the same: asks what the hub hosts for the signer. Answered by [`Response::Hosted`].
    Hosted,
    /// Signed by any key: asks for jobs and courses. Answered by [`Response::Postings`].
    Postings {
        /// Only those of this region, and those that name none.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        region: Option<Region>,
        /// [`PostingPage::next`] of the last page; 0 for the first.
        after: u64,
    },
    /// Signed by any key: asks for the advert with a digest. Answered by [`Response::Advert`].
    Advert(Id),
    /// Asks for a few jobs, or for e-mails about them.
    Jobs(JobRequest),
    /// Changes a folder. Only a member or an employer's node may add to it; any key may replace a status list or end a share.
    Upload {
        /// The folder.
        folder: FolderKey,
        /// The changes, of which all or none are made.
        uploads: Vec<Upload>,
    },
    /// Signed by any key: lists a folder. Answered by [`Response::Folder`].
    Folder {
        /// The folder.
        folder: FolderKey,
        /// The last id of the page before.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        after: Option<Id>,
    },
    /// Signed by any key: asks for a status list. Answered by [`Response::StatusList`].
    StatusList {
        /// Its folder.
        folder: FolderKey,
        /// Its name.
        name: String,
    },
    /// Signed by a member or an employer's node: has a confirmation code sent to an e-mail address.
    Notify {
        /// The address; empty to end notifications.
        address: String,
        /// The language of the e-mails: `en` or `de`.
        language: String,
    },
    /// Confirms that address.
    Confirm {
        /// The code from the e-mail.
        code: String,
    },
    /// Has the hub send a request now, so that its receiver sees no address of the member. Answered by [`Response::Forwarded`].
    Forward {
        /// The receiver.
        to: NodeId,
        /// The request, which the hub can read.
        #[serde(with = "wire::bytes")]
        request: Vec<u8>,
    },
    /// Has the hub keep a request until a node of an earlier release takes it. The response comes as a message.
    Relay {
        /// The receiver.
        to: NodeId,
        /// The request, which the hub can read.
        #[serde(with = "wire::bytes")]
        request: Vec<u8>,
    },
    /// Signed by any key: leaves a sealed request for a node, in place of the signer's last one about that topic.
    Send {
        /// The receiver.
        to: NodeId,
        /// What the request is about.
        topic: Id,
        /// The request, sealed to the receiver's key.
        message: Sealed,
        /// Whether it causes an e-mail.
        notifies: bool,
    },
    /// Signed by that key: asks for the answer. It is [`Response::Forwarded`], `Done` while the request waits, or `Absent`.
    Poll {
        /// The receiver.
        to: NodeId,
        /// What the request is about.
        topic: Id,
        /// The id of the sealed request.
        id: Id,
    },
    /// Signed by that key: deletes its request about a topic, or the answer.
    Retract {
        /// The receiver.
        to: NodeId,
        /// What the request is about.
        topic: Id,
    },
    /// Signed by a node: lists the requests that wait for it. Answered by [`Response::Messages`].
    Receive {
        /// The view that is notified of them by e-mail.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        member: Option<PublicKey>,
    },
    /// Signed by a node: replaces a request by its answer.
    Respond {
        /// The id of the sealed request.
        id: Id,
        /// The response, as it would be sent to a [`Push`].
        #[serde(with = "wire::bytes")]
        response: Vec<u8>,
    },
    /// Asks where a node listens. Answered by [`Response::Addresses`].
    Locate(NodeId),
    /// Asks for a single-use code that opens another mailbox. Answered by [`Response::Invitation`].
    Invite,
    /// Reads or changes a vault. It is answered by [`Response::Absent`] if there is none.
    Vault {
        /// The vault.
        token: vault::Token,
        /// What is asked.
        operation: vault::Operation,
    },
    /// Has the hub fetch a document that a browser cannot. Answered by [`Response::Forwarded`], or `Absent` if it is gone.
    Document {
        /// Where it is.
        url: String,
        /// What it must be.
        kind: DocumentKind,
    },
    /// Has the hub connect to the node in a collection code, which a browser cannot dial.
    Dial(HubAddress),
    /// Signed by a member or an employer's node with a confirmed address: a reply in these conversations causes an e-mail.
    Watch {
        /// Their keys.
        conversations: Vec<PublicKey>,
    },
    /// Asks whether a restored hub knows all that ended since its backup, and has it open a mailbox that the backup lacked.
    /// Answered by [`Response::Mailbox`] if so.
    Resume {
        /// As in `Open`.
        node: NodeId,
    },
    /// Signed by any key: asks for the directory of the hub or partner with this node key. Answered by [`Response::Directory`].
    Directory(PublicKey),
    /// Signed by the key that it names: tells which organisation that acts for.
    Introduce(Signed<Introduction>),
    /// Signed by any key: opens a case for the operator. Only a member can ask for a licence check.
    Submit(Submission),
    /// Deletes the signer's licence check with this id.
    WithdrawCase(Id),
    /// Signed by any key: asks what the operator has decided about it. Answered by [`Response::Decisions`].
    Decisions {
        /// Whether a member wants no e-mail about senders whom the directories do not list.
        selective: bool,
    },
    /// Replaces what the hub keeps for the recovery of a vault's key. Answered by [`Response::Absent`] without that vault.
    Escrow {
        /// The vault.
        token: vault::Token,
        /// What to keep.
        escrow: Escrow,
    },
    /// Signed by any key: asks for a sign-in key.
    Recover(Recovery),
    /// Keeps the mailbox and its e-mail address for longer, even if the member is idle.
    Keep {
        /// Until when a message may come.
        until: Timestamp,
    },
}

/// What a hub fetches for a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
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

impl Action {
    /// Whether it changes nothing that its sender has to remember.
    pub fn only_reads(&self) -> bool {
        use Action::{
            Advert, Dial, Document, Fetch, Folder, Hosted, Locate, Poll, Postings, Receive, Search, Status,
            StatusList,
        };
        matches!(
            self,
            Status
                | Search(_)
                | Fetch { .. }
                | Hosted
                | Postings { .. }
                | Advert(_)
                | Action::Jobs(_)
                | Folder { .. }
                | StatusList { .. }
                | Poll { .. }
                | Receive { .. }
                | Locate(_)
                | Document { .. }
                | Dial(_)
                | Action::Directory(_)
                | Action::Decisions { .. }
                | Action::Keep { .. }
        )
    }

    /// Whether another hub may pass it on: it holds no code, key, e-mail address or query, opens nothing, and is no such request.
    pub fn may_be_proxied(&self) -> bool {
        use Action::{
            Confirm, Folder, Guest, Invite, Join, Notify, Open, Proxy, Resume, Search, StatusList, Upload,
            Vault, Watch,
        };
        let has_key = matches!(
            self,
            Upload { .. } | Folder { .. } | StatusList { .. } | Invite | Vault { .. } | Watch { .. }
        );
        !has_key
            && !matches!(self, Action::Escrow { .. } | Action::Recover(_))
            && !matches!(
                self,
                Open { .. }
                    | Resume { .. }
                    | Join { .. }
                    | Action::Jobs(_)
                    | Guest
                    | Notify { .. }
                    | Confirm { .. }
                    | Search(_)
                    | Proxy { .. }
            )
    }
}

/// A search that a hub runs for a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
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
#[non_exhaustive]
pub struct Found {
    /// Signed summaries, best first by their stated claims.
    pub summaries: Vec<Envelope>,
    /// How many matched, returned or not.
    pub matched: u32,
    /// How many summaries the hub holds itself.
    pub held: u32,
    /// Whether it reached everything that the query needs.
    pub complete: bool,
}

/// A hub's answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum Response {
    /// To [`Request::Info`].
    Info(Info),
    /// The action is carried out and durable.
    Done,
    /// The candidates of a search.
    Found(Found),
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
}

/// What a hub says of itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Info {
    /// Its peer id and addresses.
    pub address: HubAddress,
    /// The name that its operator gave it; may be empty.
    pub name: String,
    /// Where its operator is reached; may be empty.
    pub contact: String,
    /// Whether a mailbox needs an invitation code.
    pub invited_only: bool,
    /// Whether only those who joined by a code can find and contact its members.
    pub members_only: bool,
    /// Whether it can send e-mail notifications.
    pub mail: bool,
    /// For the next orders.
    pub challenge: Challenge,
}

/// How a mailbox stands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Mailbox {
    /// Messages that wait for the member.
    pub waiting: u32,
    /// The sequence of the first deposited lease; 0 without any.
    pub series: u64,
    /// The ceiling of the last withdrawal, also of one by "Hide me"; 0 without any.
    pub withdrawn: u64,
    /// The confirmed e-mail address; empty without one.
    pub mail: String,
}

/// A message in a mailbox.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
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
#[non_exhaustive]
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
    /// The signer has no mailbox, or is not admitted.
    #[error("the hub does not know you as a member")]
    NotMember,
    /// The hub does not offer this, such as e-mail.
    #[error("the hub does not offer this")]
    Unsupported,
    /// The hub did not reach the receiver or its mail relay.
    #[error("the hub did not reach the receiver")]
    Unreachable,
}
