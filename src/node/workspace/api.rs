//! Workspaces: an organisation's accounts, who did what, and a hub's register of the workspaces that it hosts.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    hub::{moderation::Named, request::Response},
    id::NodeId,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::api::carried::{Bytes, Cbor};
use crate::api::{Code, Error, Exit, method::methods};

impl Code {
    /// A workspace must keep one owner.
    pub const LAST_OWNER: Code = Code::new("last_owner");
    /// A workspace or its host has no room for more people, data or workspaces.
    pub const WORKSPACE_FULL: Code = Code::new("workspace_full");
    /// An invitation to a workspace is unknown, used or expired.
    pub const INVITATION_ENDED: Code = Code::new("invitation_ended");
    /// The account's roles do not allow this.
    pub const NOT_ALLOWED: Code = Code::new("not_allowed");
    /// The workspace has reached a rate limit.
    pub const WORKSPACE_BUSY: Code = Code::new("workspace_busy");
    /// The workspace is paused, to be moved to another server.
    pub const WORKSPACE_PAUSED: Code = Code::new("workspace_paused");
    /// The workspace requires an authenticator app, and the account has none.
    pub const AUTHENTICATOR_REQUIRED: Code = Code::new("authenticator_required");
    /// The account was removed or reset, or waits for an owner after a restore.
    pub const ACCOUNT_CLOSED: Code = Code::new("account_closed");
    /// The e-mail address has an account in another workspace of the server.
    pub const ADDRESS_TAKEN: Code = Code::new("address_taken");
    /// The identity provider was not reached, or its answer was not valid.
    pub const PROVIDER_FAILED: Code = Code::new("provider_failed");
    /// The identity provider named another person than the account's.
    pub const OTHER_IDENTITY: Code = Code::new("other_identity");
    /// An upload takes too long or too much memory to read.
    pub const UPLOAD_TOO_HEAVY: Code = Code::new("upload_too_heavy");
}

/// What an account may do. An owner may do everything; its other roles choose its menu.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Roles {
    pub owner: bool,
    pub recruiter: bool,
    pub issuer: bool,
    pub reviewer: bool,
    /// The saved jobs whose candidates a reviewer sees.
    pub jobs: Vec<u64>,
}

impl Roles {
    pub fn recruits(&self) -> bool {
        self.owner || self.recruiter
    }

    pub fn issues(&self) -> bool {
        self.owner || self.issuer
    }

    /// Whether it sees the candidates of a job, or those that have none.
    pub fn sees(&self, job: Option<u64>) -> bool {
        self.recruits() || (self.reviewer && job.is_some_and(|job| self.jobs.contains(&job)))
    }

    /// Without jobs.
    pub(crate) fn of_bits(bits: u8) -> Roles {
        let [owner, recruiter, issuer, reviewer] = [8, 4, 2, 1].map(|bit| bits & bit != 0);
        Roles { owner, recruiter, issuer, reviewer, jobs: Vec::new() }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AccountState {
    /// With the digest of its invitation, and the account that made that.
    Invited {
        digest: String,
        until: Timestamp,
        by: Option<u64>,
    },
    Active {
        since: Timestamp,
    },
    #[default]
    Removed,
}

/// A colleague. It is never deleted, so that its name stays on its work.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Account {
    pub number: u64,
    /// In lower case.
    pub email: String,
    pub name: String,
    pub roles: Roles,
    pub state: AccountState,
    /// A session is valid only for the value that it began with.
    pub epoch: u32,
    /// An Argon2id hash in PHC form.
    pub password: Option<String>,
    /// The TOTP secret in base32, and the last step that was used.
    pub authenticator: Option<(String, u64)>,
    /// `iss` and `sub` at the identity provider.
    pub identity: Option<(String, String)>,
    pub seen: Option<Timestamp>,
    /// The tag of the language in which it last signed in; empty for the default.
    pub language: String,
    /// Whether it gets no e-mail about what waits.
    pub is_quiet: bool,
}

impl Account {
    pub fn is_active(&self) -> bool {
        matches!(self.state, AccountState::Active { .. })
    }

    /// Its name, or its address until it has one.
    pub fn label(&self) -> &str {
        if self.name.is_empty() { &self.email } else { &self.name }
    }

    /// Ends its sessions, and forgets every way in.
    pub fn reset(&mut self, state: AccountState) {
        (self.state, self.epoch) = (state, self.epoch + 1);
        (self.password, self.authenticator, self.identity) = (None, None, None);
    }
}

/// An OpenID Connect provider.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Provider {
    pub issuer: String,
    pub client_id: String,
    pub secret: String,
    pub is_required: bool,
}

/// A workspace's accounts, and how they sign in.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Team {
    pub revision: u64,
    pub accounts: Vec<Account>,
    pub requires_authenticator: bool,
    pub provider: Option<Provider>,
    /// The time of the last restore whose endings were replayed, or found missing.
    pub restored: Option<Timestamp>,
    /// The time of the backup, while a restore may have undone endings. Only owners sign in meanwhile.
    pub in_doubt_since: Option<Timestamp>,
    /// Whether it is paused for a move, so that nothing ends after its backup.
    pub is_moving: bool,
    /// The time of the backup of the last restore that was no move.
    pub restored_to: Option<Timestamp>,
    /// Whether the key was replaced, and an owner has yet to review the register.
    pub awaits_review: bool,
    pub notified: Notified,
}

/// What still waits in a workspace, and its colleagues were e-mailed about.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Notified {
    /// The time of the last e-mails.
    pub at: Option<Timestamp>,
    pub items: BTreeSet<Waiting>,
}

/// Something that waits for a colleague, by its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Waiting {
    /// An unread reply or application, by a digest of its conversation and its time.
    Conversation(u64),
    /// A conversation that was erased for its candidate, by the same kind of digest.
    Recall(u64),
    /// Students without a result, by the count of all enrolments so far.
    Enrolment(u64),
    /// A report, or an organisation's request to be confirmed.
    Case(u64),
    /// A member's licence to be checked.
    Licence(u64),
    /// A request to be erased from the register, by its pickup.
    Erasure(u64),
    /// An owner's request for a new key, by its time.
    Key(u64),
    /// A workspace's request to be listed as a school, by the time of its creation.
    School(u64),
    /// An applicant for a project, or a seat that must be filled again, by a digest.
    Project(u64),
}

impl Waiting {
    pub fn concerns(self, roles: &Roles) -> bool {
        match self {
            Waiting::Conversation(_) | Waiting::Recall(_) | Waiting::Project(_) => roles.recruits(),
            Waiting::Case(_) | Waiting::Key(_) | Waiting::School(_) => roles.owner,
            Waiting::Licence(_) | Waiting::Enrolment(_) | Waiting::Erasure(_) => roles.issues(),
        }
    }
}

impl Team {
    pub fn account(&self, number: u64) -> Option<&Account> {
        self.accounts.iter().find(|account| account.number == number)
    }

    pub fn account_mut(&mut self, number: u64) -> Result<&mut Account, Error> {
        let found = self.accounts.iter_mut().find(|account| account.number == number);
        found.ok_or_else(|| Error::new(Exit::Usage, "there is no such colleague", "reload the page"))
    }

    /// An account that may use the workspace now.
    pub fn admitted(&self, number: u64) -> Option<&Account> {
        self.account(number)
            .filter(|one| one.is_active() && (one.roles.owner || self.in_doubt_since.is_none()))
    }

    pub fn owners(&self) -> impl Iterator<Item = &Account> {
        self.accounts.iter().filter(|account| account.is_active() && account.roles.owner)
    }

    /// Deactivates an account, with the invitations that it made.
    pub fn remove(&mut self, number: u64) {
        self.cancel_invitations_of(number);
        self.accounts
            .iter_mut()
            .filter(|one| one.number == number)
            .for_each(|one| one.reset(AccountState::Removed));
    }

    /// The invitations of somebody who is not an owner end.
    pub fn set_roles(&mut self, number: u64, roles: &Roles) -> Result<(), Error> {
        if !roles.owner {
            self.cancel_invitations_of(number);
        }
        self.account_mut(number).map(|account| account.roles = roles.clone())
    }

    pub fn cancel_invitations_of(&mut self, number: u64) {
        let is_hers =
            |one: &&mut Account| matches!(one.state, AccountState::Invited { by, .. } if by == Some(number));
        self.accounts.iter_mut().filter(is_hers).for_each(|one| one.reset(AccountState::Removed));
    }
}

/// An entry of the activity log. It holds no candidate's name or text.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Activity {
    pub at: Timestamp,
    pub account: u64,
    pub action: String,
    pub subject: Option<Subject>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    Job(u64),
    Conversation(u64),
    Account(u64),
}

/// Something that shows who wrote it last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    Organisation,
    Job(u64),
    Note { view: String, job: Option<u64> },
    Verdict { view: String, job: u64 },
    Letter { inquiry: u64, index: usize },
}

/// A browser's session, under the digest of its cookie.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SessionRow {
    /// JSON.
    pub data: String,
    pub until: Timestamp,
}

/// A workspace that a hub hosts.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Hosted {
    pub id: String,
    pub name: String,
    pub node: NodeId,
    pub created: Timestamp,
    /// Since when it is paused, to be moved elsewhere.
    pub leaving: Option<Timestamp>,
    /// When the organisation's own server first called during that pause, which completes the move.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub arrived: Option<Timestamp>,
    /// Whether its deletion is confirmed, and it only tells its applicants.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_closing: bool,
    pub is_closed: bool,
    /// Whether it is the association's own, which has the console.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_association: bool,
    /// Whether it wants to be listed as a school.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub asks_as_school: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_request: Option<crate::api::key_replacement::KeyRequest>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HostedChange {
    Leave,
    Stay,
    BeginClosing,
    /// One that has moved stays an employer of the hub.
    Close,
}

/// What a hub's node has for its workspaces.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Arrivals {
    /// The keys for which a message or a request has come.
    pub recipients: Vec<NodeId>,
    pub has_register_changed: bool,
    /// A profile was withdrawn, or the operator has erased a member.
    pub has_erasures: bool,
}

/// What a sender is to the owner of its mail relay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MailStanding {
    /// The association at its hub, or an organisation with its own relay.
    Owner,
    Confirmed,
    Unconfirmed,
    Barred,
}

/// Whether a hub sends an e-mail for a workspace.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MailPermit {
    /// With the token of its unsubscribe link.
    Granted(String),
    Later(String),
    Never(String),
}

methods! {
    GetTeam "workspace.team" {} -> Team where Computer => |home, _| home.workspace_team();
    /// False if the stored revision is another.
    PutTeam "workspace.put_team" { team: Team } -> bool where Computer => |home, p| home.put_team(p.team);
    RecordActivity "workspace.record" { activity: Activity, topics: Vec<Topic> } -> () where Computer, Internal
        => |home, p| home.record_activity(&p.activity, &p.topics);
    /// The latest first, each with the position that continues after it.
    ListActivity "workspace.activity" { before: Option<String>, most: usize } -> Vec<(String, Activity)> where Computer, Internal
        => |home, p| home.list_activity(p.before.as_deref(), p.most);
    GetAuthors "workspace.authors" { topics: Vec<Topic> } -> Vec<Option<u64>> where Computer, Internal
        => |home, p| home.authors(&p.topics);
    GetSession "workspace.session" { digest: String } -> Option<SessionRow> where Computer, Internal
        => |home, p| home.browser_session(&p.digest);
    PutSession "workspace.put_session" { digest: String, row: Option<SessionRow> } -> () where Computer, Internal
        => |home, p| home.put_browser_session(&p.digest, p.row.as_ref());

    /// The number of the next ending, if an earlier release ran the workspace last.
    GetNextEnding "workspace.next_ending" {} -> Option<u64> where Computer, Internal => |home, _| home.store.next_ending();
    BeginWithoutHost "workspace.begin_without_host" {} -> () where Computer, Internal => |home, _| home.begin_without_host();
    /// Acts once after a restore from a backup. Unless the endings are complete, an owner must check the workspace.
    ReplayEndings "workspace.replay" { endings: Vec<u64>, is_complete: bool } -> () where Computer, Internal
        => |home, p| home.replay_endings(&p.endings, p.is_complete);
    /// An owner has repeated what came after the backup.
    ConfirmRestore "workspace.confirm_restore" {} -> () where Computer, Internal => |home, _| home.confirm_restore();
    /// Has a hosted node fetch these conversations. With `is_for_node` it also asks for requests and decisions.
    Wake "workspace.wake" { conversations: Vec<knackmesh_protocol::id::Id>, is_for_node: bool } -> () where Computer, Internal
        => |node, p| { node.wake_duties(p.conversations, p.is_for_node); Ok(()) };
    /// The replies and enrolments that wait.
    ListUnread "workspace.unread" {} -> Vec<Waiting> where Computer, Internal => |home, _| home.unread_news();
    /// Ends all conversations with candidates, undecided ones with this message. Returns the numbers of all.
    CloseConversations "workspace.close_conversations" { message: String } -> Vec<u64> where Computer, Internal
        => |home, p| home.close_conversations(&p.message);

    ListHosted "hosting.list" {} -> BTreeMap<String, Hosted> where Computer => |home, _| home.hosted_workspaces();
    /// The workspaces that are confirmed as employers, and whose certificates the hub does not recognise.
    ListHostedEmployers "hosting.employers" {} -> Vec<(Hosted, knackmesh_protocol::hub::moderation::OrganisationRecord)> where Computer
        => |home, _| home.hosted_employers();
    SetSchoolRequest "hosting.set_school_request" { id: String, asks: bool } -> () where Computer
        => |home, p| home.set_school_request(&p.id, p.asks);
    IsEmployerCode "hosting.is_code" { code: String } -> bool where Computer, Internal => |home, p| home.is_employer_code(&p.code);
    /// Registers a workspace and admits it as an employer, by an invitation if one is named.
    AddHosted "hosting.add" { hosted: Hosted, code: Option<String>, named: Option<Named> } -> () where Computer, WithoutIndex
        => |node, p| node.change_register(|home| home.add_hosted(&p.hosted, p.code.as_deref(), p.named.as_ref()));
    ChangeHosted "hosting.change" { id: String, change: HostedChange } -> () where Computer, WithoutIndex
        => |node, p| node.change_register(|home| home.change_hosted(&p.id, p.change));
    AwaitArrivals "hosting.await_arrivals" {} -> Arrivals where Computer, Internal => |node, _, sender| node.await_arrivals(sender);
    /// Whether a search of the hub's index misses nobody.
    HoldsEverybody "hosting.holds_everybody" {} -> bool where Computer, Internal => |node, _| Ok(node.holds_everybody());
    /// The hub's response to a request of one of its workspaces.
    AnswerHosted "hosting.answer" { request: Bytes, node: NodeId } -> Cbor<Response> where Computer, Internal
        => |node, p, sender| node.answer_hosted(p, sender).await;
    /// The endings from a number on, and whether those are all.
    RecallEndings "hosting.recall_endings" { id: String, from: u64 } -> (Vec<u64>, bool) where Computer, Internal
        => |home, p| home.recall_endings(&p.id, p.from);
    /// No stop holds a code back, since its recipient asks for that.
    PermitMail "hosting.permit_mail" { id: String, pickup: Option<u64>, address: String, is_code: bool } -> MailPermit
        where Computer, Internal => |home, p| home.permit_mail(&p);
    /// The member's invitation that goes with a pickup, if the workspace is the association's.
    InviteWithPickup "hosting.invite" { id: String, pickup: u64, until: Timestamp, address: String, code: String }
        -> Option<String> where Computer, Internal
        => |home, p| home.invite_with_pickup(&p.id, p.pickup, p.until, (&p.address, &p.code));
    /// Ends that invitation.
    EndPickupInvitation "hosting.end_invitation" { id: String, pickup: u64 } -> () where Computer, Internal
        => |home, p| home.end_pickup_invitation(&p.id, p.pickup);
    /// A workspace's name and standing in the directory.
    GetMailStanding "hosting.mail_standing" { id: String } -> (String, MailStanding) where Computer, Internal
        => |home, p| home.mail_standing(&p.id);
    CountMail "hosting.count_mail" { id: String, pickup: Option<u64>, is_refused: bool } -> () where Computer, Internal
        => |home, p| home.count_mail(&p);
    /// Whether a token is genuine. With `acts`, its address gets no more e-mails from the hub or its workspaces.
    StopMails "hosting.stop_mails" { token: String, acts: bool } -> bool where Computer, Internal
        => |home, p| home.stop_mails(&p.token, p.acts);
}
