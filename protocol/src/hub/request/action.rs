//! The actions of an order.

use serde::{Deserialize, Serialize};

use super::{DocumentKind, Search};
#[cfg(doc)]
use super::{Push, Request, Response};
#[cfg(doc)]
use crate::hub::postings::PostingPage;
use crate::{
    hub::{
        HubAddress,
        alerts::JobRequest,
        audience::HideList,
        card::Card,
        cases::Submission,
        directory::Introduction,
        federation::Greeting,
        pass::Pass,
        postings::Hosting,
        sealed::Sealed,
        series::{Leases, Tombstones},
    },
    id::{Id, NodeId},
    key::PublicKey,
    recovery::{Escrow, Recovery},
    retrieval::Tag,
    share::{FolderKey, Upload},
    signed::Signed,
    summary::Tombstone,
    terms::Region,
    time::Timestamp,
    vault, wire,
};

/// What an order asks. The member signs it and the answer is [`Response::Done`], unless a variant says otherwise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Action {
    /// Opens the signer's mailbox, if it is not open. Answered by [`Response::Mailbox`].
    Open {
        /// An invitation code; empty for none.
        code: String,
        /// The member's node, which the hub then admits.
        node: NodeId,
    },
    /// Asks how the mailbox stands. Answered by [`Response::Mailbox`].
    Status,
    /// Deletes the mailbox, its messages, its leases and its e-mail address.
    Close,
    /// Signed by an employer's node: the hub admits that node from now on.
    Join {
        /// An invitation code for employers.
        code: String,
    },
    /// Signed by any node: makes it a guest, whose sealed requests to and from any node the hub carries. It admits to nothing.
    Guest,
    /// Signed by a member or by any node: has the hub search the open network. Answered by [`Response::Found`].
    Search(Search),
    /// Signed by an employer's root key: asks how well the hub's profiles for employers match. Answered by
    /// [`Response::Scores`].
    Scores(Search),
    /// Signed by the same: asks for some of those profiles, in the order of their scores. Answered by [`Response::Found`].
    Profiles {
        /// As for `Scores`.
        search: Search,
        /// How many of the best to pass over.
        skip: u16,
        /// How many to return.
        take: u16,
    },
    /// Signed by a member or by any node: has the hub pass a request on to another hub, answered by [`Response::Forwarded`].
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
        /// Until when its conversation needs it. Without this, it waits as long as any message.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        until: Option<Timestamp>,
    },
    /// Like `Put`, for the response to a message of the member: it causes no e-mail.
    Receipt {
        /// The member's view.
        member: PublicKey,
        /// The message.
        message: Sealed,
        /// As in `Put`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        until: Option<Timestamp>,
    },
    /// Leaves a message for the other party of a conversation.
    Reply {
        /// The key of the conversation.
        conversation: PublicKey,
        /// The message.
        message: Sealed,
        /// Whether it is an erasure request, which is kept longer.
        erasure: bool,
        /// As for `Put`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        until: Option<Timestamp>,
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
    /// Replaces the leases that the hub keeps. Answered by [`Response::Mailbox`].
    Deposit {
        /// The leases.
        leases: Leases,
        /// What withdraws them when the member presses "Hide me" without a key.
        tombstones: Tombstones,
        /// The first hub, if this one is the standby.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        standby_for: Option<HubAddress>,
        /// The standby, if this one is the first hub. It is told when restricted leases are withdrawn here.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        standby: Option<HubAddress>,
        /// Whether the employers of the hubs that this one follows may read the leases. Public leases with it are not
        /// announced.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        partners: bool,
        /// Whom she hides from, which may be nobody. `None` if she has not confirmed who reads her.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        hidden: Option<Signed<HideList>>,
        /// What strangers get in place of restricted leases.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        card: Option<Card>,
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
    /// Asks for the hub's word on the member's confirmed address, for a [`subject`](crate::pickup::Voucher::subject).
    /// Answered by [`Response::Voucher`], or [`Response::Absent`].
    Vouch(Id),
    /// Makes a member of a visitor who has opened the link of a member list, if she proves its address. Answered by
    /// [`Response::Mailbox`].
    Admit {
        /// The code that was sent to that address; empty if it is her confirmed one.
        code: String,
    },
    /// Signed by a member or an employer's node: has the hub e-mail the code that proves a certificate's address.
    MailCode {
        /// To whom.
        address: String,
        /// `en` or `de`.
        language: String,
        /// An [`AddressCode`](crate::pickup::AddressCode).
        code: String,
    },
    /// Has the hub send an employer's invitation to its address again, in a form that admits only the signer.
    MailInvitation {
        /// The invitation's code.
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
    /// Only as a part of a vault's `Rekey`: the hub demands this pass of the signer from now on.
    Lock {
        /// The pass.
        pass: Pass,
        /// A folder for which it is demanded too, whoever signs.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        folder: Option<FolderKey>,
    },
    /// Says that the member now publishes and writes elsewhere, until her next `Open`. Her mailbox stays.
    Leave,
    /// Asks which hosted issuers have the member's confirmed address in their register. Answered by [`Response::Issuers`],
    /// or by `Done` if she is to ask again.
    Issuers,
    /// Says that the member erases her account. The hosted issuers are asked about the certificates to her address that
    /// nobody else has collected.
    Erase {
        /// The [`holder_tag`](crate::forget::holder_tag) of her DID.
        holder: Id,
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
    /// Signed by the same: causes that e-mail, for a reply that came another way.
    Announce,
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
    /// Like `Directory`: asks whose lists the hub passes on. Answered by [`Response::Federation`].
    Federation {
        /// The digest of the entries that the signer has. While they are current, the answer is [`Response::Done`].
        #[serde(default, skip_serializing_if = "Option::is_none")]
        known: Option<Id>,
    },
    /// Asks for some of those lists, by their hubs' node keys. Answered by [`Response::Update`].
    Lists {
        /// Whose directories.
        directories: Vec<PublicKey>,
        /// Whose manifests.
        manifests: Vec<PublicKey>,
    },
    /// Asks what those lists say of the DIDs with these hash prefixes. Answered by [`Response::Excerpts`].
    Excerpts(std::collections::BTreeSet<u16>),
    /// Signed by a hub's node: compares its lists with this hub's. Answered by [`Response::Update`].
    Greet(Greeting),
    /// Like `Directory`, for that hub's manifest. Answered by [`Response::Manifest`].
    Manifest(PublicKey),
    /// Signed by a hub's node: asks for status lists to mirror. Answered by [`Response::StatusLists`].
    StatusLists(crate::hub::mirror::ListsWanted),
    /// Signed by a member or by any node: asks for the summaries of these views. Answered by [`Response::Found`], which has
    /// restricted ones only for the root key of an employer that may read them.
    Summaries(Vec<PublicKey>),
    /// Signed by an employer's root key: asks which of these leases, each named by its view and its tag, the hub would not
    /// deliver now. Answered by [`Response::Outdated`].
    Outdated(Vec<(PublicKey, Tag)>),
    /// Replaces the signer's hide list. One that is earlier than the hub's is refused.
    Hide(Signed<crate::hub::audience::HideList>),
    /// Asks who has received the signer's profile. Answered by [`Response::SeenBy`].
    SeenBy,
    /// Asks how many employers may read profiles. Answered by [`Response::Outlook`].
    Outlook {
        /// The occupation whose usual pay is wanted.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        occupation: Option<crate::skill::SkillId>,
    },
    /// Signed by the posting's key: invites the member behind a card to apply. The answer is the same for any `card`; it is
    /// [`Response::Absent`] if the hub does not list the posting.
    InviteCard {
        /// The card's key.
        card: PublicKey,
        /// The key of a posted job.
        posting: PublicKey,
    },
    /// Replaces the ends of the signer's consents to staff maps. The hub e-mails her before each.
    Remind(Vec<Timestamp>),
    /// Signed by a member or an employer's node: asks which of these certificates are revoked or suspended.
    #[doc(hidden)]
    Tickets(Vec<crate::staff_map::StatusTicket>),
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
                | Action::Issuers
                | Action::Summaries(_)
                | Action::Outdated(_)
                | Action::Scores(_)
                | Action::Profiles { .. }
                | Action::Jobs(_)
                | Folder { .. }
                | StatusList { .. }
                | Action::StatusLists(_)
                | Poll { .. }
                | Receive { .. }
                | Locate(_)
                | Document { .. }
                | Dial(_)
                | Action::Federation { .. }
                | Action::Lists { .. }
                | Action::Excerpts(_)
                | Action::Directory(_)
                | Action::Manifest(_)
                | Action::Decisions { .. }
                | Action::Keep { .. }
                | Action::Remind(_)
                | Action::Vouch(_)
                | Action::SeenBy
                | Action::Outlook { .. }
                | Action::Tickets(_)
        )
    }

    /// Whether another hub may pass it on: it holds no code, key or e-mail address, opens nothing, and is neither such a
    /// request nor a search of the open network.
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
            && !matches!(
                self,
                Action::Escrow { .. }
                    | Action::Recover(_)
                    | Action::MailInvitation { .. }
                    | Action::MailCode { .. }
                    | Action::Admit { .. }
                    | Action::Lock { .. }
            )
            && !matches!(
                self,
                Open { .. }
                    | Resume { .. }
                    | Join { .. }
                    | Action::Jobs(_)
                    | Action::Announce
                    | Guest
                    | Action::Excerpts(_)
                    | Notify { .. }
                    | Confirm { .. }
                    | Search(_)
                    | Proxy { .. }
            )
    }
}
