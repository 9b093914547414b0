//! What goes into a peer, and what comes out.

use super::{
    Change, ChannelId, CommandId, Contact, GossipId, LookUpId, Outcome, Publication, PublishError, Published,
    Reach, RequestId, SearchError, Specification, Withdrawn,
};
use crate::{
    cell::Cell,
    consent::Present,
    credential::Need,
    id::NodeId,
    log::call::Call,
    message::Item,
    summary::{Content, Opening},
    time::Timestamp,
};

/// What the operator asks of the peer.
#[derive(Clone, Debug)]
pub enum Command {
    /// Publish what the holder consented to.
    Publish {
        /// The exact content.
        content: Content,
        /// How its commitments are opened; kept, not published.
        openings: Vec<Opening>,
        /// Who gets a presentation at once.
        present: Present,
        /// For how long, in milliseconds.
        lease_ms: u64,
    },
    /// End the publication everywhere.
    Withdraw,
    /// Ask the network.
    Search(Specification),
}

/// Why a request of ours got no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Failure {
    /// The node could not be reached.
    Unreachable,
    /// It did not answer in time.
    Timeout,
}

/// What happens to a peer.
#[derive(Clone, Debug)]
pub enum Input {
    /// The operator wants something.
    Command(CommandId, Command),
    /// A node that speaks our protocol is connected.
    Connected(NodeId),
    /// It no longer is.
    Disconnected(NodeId),
    /// A gossip message, forwarded by `from`.
    Gossip {
        /// For the verdict.
        message: GossipId,
        /// The neighbour that forwarded it.
        from: Contact,
        /// On which topic.
        topic: String,
        /// What it carries.
        bytes: Vec<u8>,
    },
    /// A request of another node.
    Request {
        /// Who asks.
        from: Contact,
        /// For the response.
        channel: ChannelId,
        /// What it carries.
        bytes: Vec<u8>,
    },
    /// The response to a request of ours.
    Response {
        /// Which request.
        request: RequestId,
        /// What came back.
        result: Result<Vec<u8>, Failure>,
    },
    /// Another node offers a record of the hash table for keeping.
    RecordOffered {
        /// Its key.
        key: Vec<u8>,
        /// Its value.
        value: Vec<u8>,
    },
    /// A look-up came to an end; also when it found nobody.
    Closest {
        /// Which.
        look_up: LookUpId,
        /// The nodes nearest to the key that anybody can reach and that speak our protocol, nearest first, without this one.
        nodes: Vec<Contact>,
        /// How many of them are nearer to the key than this node.
        place: usize,
    },
    /// What was to be obtained for a search has been, as far as it could be had: it is now among what is lent.
    Obtained {
        /// The command that began the search.
        search: CommandId,
        /// What was asked for.
        needs: Vec<Need>,
    },
    /// Time has passed.
    Wake,
}

/// A verdict on a gossip message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Valid and new: forward it.
    Accept,
    /// Known or outdated: do not forward it, blame nobody.
    Ignore,
    /// Illegal: whoever forwarded it should have refused it.
    Reject,
}

/// What a peer wants done.
#[derive(Clone, Debug)]
pub enum Output {
    /// Make a change durable.
    Persist(Change),
    /// Answer the operator.
    Reply(CommandId, Reply),
    /// Spread an item by gossip.
    Gossip {
        /// The topic.
        topic: String,
        /// An encoded [`Item`].
        bytes: Vec<u8>,
    },
    /// Judge a gossip message.
    Verdict(GossipId, Verdict),
    /// Send a request; its response comes back as [`Input::Response`].
    Send {
        /// For the response.
        request: RequestId,
        /// To whom.
        to: NodeId,
        /// An encoded [`Request`](crate::request::Request).
        bytes: Vec<u8>,
    },
    /// Answer a request.
    Respond {
        /// Which.
        channel: ChannelId,
        /// An encoded [`Response`](crate::message::Response).
        bytes: Vec<u8>,
    },
    /// Answer a request about logs, which is within its budget. The home does that itself: it must write before it may sign.
    AnswerLog {
        /// Where the [`Response::Log`](crate::message::Response::Log) goes.
        channel: ChannelId,
        /// What is asked.
        call: Box<Call>,
    },
    /// Obtain what a verification lacks, from the web or from what was fetched earlier; it comes back as [`Input::Obtained`].
    /// Only searches of the operator cause it, and only the operator allows that servers are asked, which others chose and
    /// which learn that somebody verifies. Whoever drives the peer may decline by saying at once that it is done.
    Obtain {
        /// The command that began the search.
        search: CommandId,
        /// What is lacking.
        needs: Vec<Need>,
    },
    /// Look for the nodes nearest to a key; comes back as [`Input::Closest`], always.
    Closest {
        /// For the answer.
        look_up: LookUpId,
        /// The key, as the hash table takes it: its place there is its SHA-256.
        key: Vec<u8>,
        /// How far to look.
        reach: Reach,
    },
    /// Read these topics of gossip and no others.
    Subscribe {
        /// Their names.
        topics: Vec<String>,
    },
    /// Put a record into the hash table, at the nodes nearest to its key.
    PutRecord {
        /// Its key.
        key: Vec<u8>,
        /// An encoded [`Item`].
        value: Vec<u8>,
        /// When it ends.
        expires: Timestamp,
    },
    /// Keep a record that was offered: it is valid and not outdated.
    KeepRecord {
        /// Its key.
        key: Vec<u8>,
        /// Its value.
        value: Vec<u8>,
        /// When it ends.
        expires: Timestamp,
    },
}

/// The answer to a command.
#[derive(Clone, Debug)]
pub enum Reply {
    /// To `Publish`.
    Published(Result<Published, PublishError>),
    /// To `Withdraw`.
    Withdrawn(Withdrawn),
    /// To `Search`.
    Found(Result<Box<Outcome>, SearchError>),
}

/// What a peer remembers from before it was started.
#[derive(Clone, Debug, Default)]
pub struct Memory {
    /// Its publication.
    pub publication: Option<Publication>,
    /// Its view's last sequence.
    pub last_sequence: u64,
    /// The greatest expiry its view ever signed.
    pub greatest_expiry: Timestamp,
    /// Every item it keeps.
    pub items: Vec<Item>,
    /// Cells it keeps.
    pub cells: Vec<Cell>,
}
