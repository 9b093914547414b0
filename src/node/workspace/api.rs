//! Workspaces: an organisation's accounts, who did what, and a hub's register of the workspaces that it hosts.

use std::collections::BTreeSet;

use knackmesh_protocol::{id::NodeId, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::{Code, Error, Exit};

crate::api::method::operations! {
    workspace, workspace::closing, workspace::erased_members, workspace::hosting, workspace::standing,
}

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

    /// Whether these allow all that `other` does.
    pub fn include(&self, other: &Roles) -> bool {
        (self.owner || !other.owner)
            && (self.recruits() || !other.recruiter)
            && (self.issues() || !other.issuer)
            && other.jobs.iter().all(|job| self.sees(Some(*job)))
    }

    /// Without jobs.
    pub(crate) fn of_bits(bits: u8) -> Roles {
        let [owner, recruiter, issuer, reviewer] = [8, 4, 2, 1].map(|bit| bits & bit != 0);
        Roles { owner, recruiter, issuer, reviewer, jobs: Vec::new() }
    }
}

/// Who may use a route or an operation in a workspace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    /// It is a professional's, or touches the machine: its disk, its programs, or a typed host. No workspace serves it.
    Local,
    Owner,
    Recruiter,
    Issuer,
    /// Recruiters and issuers.
    Staff,
    /// Recruiters, and the reviewers of the job that it names. Without one, the screen filters for them.
    Reviewer,
    /// Anybody who is signed in.
    Anyone,
}

impl Access {
    pub fn admits(self, roles: &Roles) -> bool {
        match self {
            Access::Local => false,
            Access::Owner => roles.owner,
            Access::Recruiter => roles.recruits(),
            Access::Issuer => roles.issues(),
            Access::Staff => roles.recruits() || roles.issues(),
            Access::Reviewer => roles.recruits() || roles.reviewer,
            Access::Anyone => true,
        }
    }
}

pub fn not_allowed() -> Error {
    Error::new(Exit::Refused, "your role does not allow this", "ask an owner of the workspace")
        .with_code(Code::NOT_ALLOWED)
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

/// An entry of the activity log. It holds no name or text of a candidate or a recipient.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Activity {
    pub at: Timestamp,
    pub account: u64,
    pub action: String,
    pub subject: Option<Subject>,
    /// Whom it concerned.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub concerned: Vec<Concerned>,
}

impl Activity {
    pub fn new(at: Timestamp, account: u64, action: &str) -> Activity {
        Activity { at, account, action: action.to_owned(), subject: None, concerned: Vec::new() }
    }
}

/// Somebody in the activity log. A recipient's name stays in the register, so that an erasure takes it from the log too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Concerned {
    /// By the number of the pickup.
    Recipient(u64),
    /// By the id of a credential that was issued to a DID.
    Holder(String),
    /// An issuer, a hub, the own organisation or a posting, as it was called then.
    Named(String),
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

/// No stop holds a code back, since its recipient asks for that.
#[derive(Clone, Serialize, Deserialize)]
pub struct PermitMail {
    pub id: String,
    pub pickup: Option<u64>,
    pub address: String,
    pub is_code: bool,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct CountMail {
    pub id: String,
    pub pickup: Option<u64>,
    pub is_refused: bool,
}
