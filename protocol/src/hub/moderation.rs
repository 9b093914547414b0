//! What a hub keeps for its operator, and what the operator can decide. None of it is on the wire.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{
    HubAddress,
    audience::own_domain_in,
    cases::{Decision, Outcome, Report, Reported},
    directory::{Hires, Kind},
};
use crate::{
    id::Id,
    key::{Did, PublicKey},
    limits::{DIRECTORY_DOMAINS_MAX, DIRECTORY_RENEWAL_MS, PARTNER_SILENCE_MS},
    notice::Notice,
    signed::Signed,
    skill::SkillId,
    summary::Summary,
    time::Timestamp,
    version::OtherVersion,
};

/// Whose jobs wait for the operator before the board shows them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Approval {
    /// Those of organisations that are neither confirmed nor invited.
    #[default]
    Uninvited,
    /// Those of all that are not confirmed.
    Unconfirmed,
    /// Everybody's.
    All,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// It has a member's mailbox, and states an organisation's name.
    Waiting,
    /// It joined by an employer's invitation that names nobody.
    Invited,
    Confirmed,
    Declined,
    Barred,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrganisationRecord {
    pub did: Did,
    pub name: String,
    pub kind: Kind,
    pub status: Status,
    pub since: Timestamp,
    /// As it states them.
    pub website: String,
    pub contact: String,
    /// The website's domain, once the hub has found it linked to the DID.
    pub domain: Option<String>,
    pub checked: Option<Timestamp>,
    /// The node keys and views by which it gives orders.
    pub keys: Vec<PublicKey>,
    /// The statutory licences that count from it while it is confirmed; `None` until the operator has said.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub licences: Option<Vec<SkillId>>,
    /// The domains that it has once proven.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub proven: Vec<String>,
    /// The status that it would have without a barred organisation's domain or name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub held: Option<Status>,
    /// Whether it was declined or barred before the hub ever showed its name. The name may then be another's.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub only_states_name: bool,
    /// For whom it hires; `None` until the operator has said.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hires: Option<Hires>,
    /// The domains that the operator knew when confirming it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub confirmed_with: Vec<String>,
    /// The domains of the first website and the first contact that it had while confirmed. If it could change them, it could
    /// try out who hides from which domain.
    #[serde(default)]
    pub first_stated: (Option<String>, Option<String>),
}

impl OrganisationRecord {
    pub fn hires(&self) -> Hires {
        self.hires.unwrap_or(self.kind.hires())
    }

    /// Whether the operator has yet to say if it hires.
    pub fn awaits_hires(&self) -> bool {
        self.hires.is_none() && self.is_listed()
    }

    /// What `first_stated` is with the present website and contact.
    pub(super) fn stated_domains(&self) -> (Option<String>, Option<String>) {
        let (website, contact) =
            if self.status == Status::Confirmed { self.first_stated.clone() } else { (None, None) };
        (website.or_else(|| own_domain_in(&self.website)), contact.or_else(|| own_domain_in(&self.contact)))
    }

    /// The domains of its entry in the directory.
    pub fn listed_domains(&self) -> Vec<String> {
        let (website, contact) =
            if self.status == Status::Confirmed { self.stated_domains() } else { (None, None) };
        let known = self.confirmed_with.iter().chain(&website).chain(&contact);
        let mut all: Vec<String> = Vec::new();
        for domain in self.domain.iter().chain(known).chain(&self.proven) {
            if !all.contains(domain) && all.len() < DIRECTORY_DOMAINS_MAX {
                all.push(domain.clone());
            }
        }
        all
    }

    /// Takes what the operator has said when confirming it.
    pub(super) fn take_named(&mut self, Named { name, kind, hires, domains }: Named) {
        let kept = self.hires.filter(|_| self.kind == kind);
        (self.name, self.kind, self.hires) = (name, kind, hires.or(kept).or(Some(kind.hires())));
        if !domains.is_empty() {
            self.confirmed_with = domains;
        }
    }

    /// Whether it is a confirmed school of which the operator has not said which licences count.
    pub fn awaits_licences(&self) -> bool {
        self.status == Status::Confirmed && self.kind == Kind::School && self.licences.is_none()
    }

    /// Whether the hub treats it as barred until the operator decides.
    pub fn is_held(&self) -> bool {
        self.status == Status::Waiting && self.held.is_some()
    }

    /// Whether its bar also covers others who use its name.
    pub fn bars_name(&self) -> bool {
        self.status == Status::Barred && !self.only_states_name && self.name.contains(char::is_alphanumeric)
    }

    /// As it is after the operator has given it a status.
    pub(super) fn decided(self, status: Status, now: Timestamp) -> Self {
        let only_states_name = match self.held.unwrap_or(self.status) {
            _ if status == Status::Confirmed => false,
            Status::Waiting => true,
            Status::Invited | Status::Confirmed => false,
            Status::Declined | Status::Barred => self.only_states_name,
        };
        OrganisationRecord { status, since: now, held: None, only_states_name, ..self }
    }

    /// With the operator's decisions as they were `before`.
    pub(super) fn decided_as(self, before: Self) -> Self {
        let OrganisationRecord {
            name,
            kind,
            status,
            since,
            held,
            only_states_name,
            hires,
            confirmed_with,
            ..
        } = before;
        OrganisationRecord {
            name,
            kind,
            status,
            since,
            held,
            only_states_name,
            hires,
            confirmed_with,
            ..self
        }
    }

    pub fn is_stopped(&self) -> bool {
        self.status == Status::Barred || self.is_held()
    }

    pub fn domains(&self) -> impl Iterator<Item = &String> {
        self.proven.iter().chain(&self.domain)
    }

    pub fn is_listed(&self) -> bool {
        matches!(self.status, Status::Invited | Status::Confirmed) && !self.name.is_empty()
    }
}

/// The organisation that an invitation confirms.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Named {
    pub name: String,
    pub kind: Kind,
    /// Without this, its kind decides.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hires: Option<Hires>,
    /// Those of the website and e-mail address that the operator knows it by.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub domains: Vec<String>,
}

impl Named {
    pub fn new(name: impl Into<String>, kind: Kind) -> Self {
        Named { name: name.into(), kind, hires: None, domains: Vec::new() }
    }

    pub fn hiring(self, hires: Option<Hires>) -> Self {
        Named { hires: hires.or(self.hires), ..self }
    }

    /// Adds the domain of a website or an e-mail address, unless it is a mail provider's.
    pub fn known_by(mut self, address: &str) -> Self {
        let is_new =
            |domain: &String| !self.domains.contains(domain) && self.domains.len() < DIRECTORY_DOMAINS_MAX;
        let new = own_domain_in(address).filter(is_new);
        self.domains.extend(new);
        self
    }
}

/// Whether and how much the employers that a partner has confirmed read members' profiles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartnerReading {
    pub reads: bool,
    /// By how much the limit for all of them is multiplied.
    pub factor: u32,
}

/// A limit on what employers do at a hub.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Limit {
    ProfilesOfDay,
    Profiles,
    /// The profiles of all employers that a partner has confirmed.
    Partner,
    Searches,
    Messages,
}

/// An organisation that has reached a limit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LimitReached {
    pub did: Did,
    pub name: String,
    /// The name of the hub that has confirmed it.
    pub confirmed_by: String,
    /// That hub's key, if the limit is for all its employers.
    pub partner: Option<PublicKey>,
    pub limit: Limit,
    pub until: Timestamp,
    /// Whether the operator has had an e-mail.
    pub is_told: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvitationRecord {
    /// The beginning of its code's hash.
    pub id: String,
    pub for_employers: bool,
    pub named: Option<Named>,
    pub uses_left: u32,
    pub expires: Timestamp,
}

/// A posting that the hub hosts or passes on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PostingRecord {
    pub lease: Signed<Notice>,
    pub is_hosted: bool,
    pub is_on_board: bool,
    pub awaits_approval: bool,
    /// The digest of all that a reader sees of it. A renewal or a later closing date keeps it.
    pub revision: Id,
}

/// What a hub holds for a user of the phone app, without contents and keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VaultRecord {
    pub bytes: u64,
    pub until: Timestamp,
    pub has_moved: bool,
    /// The address for which the hub keeps her sign-in key.
    pub recovery_address: Option<String>,
    pub has_passkey: bool,
}

/// All that a hub holds about a member, without the contents of sealed messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberRecord {
    pub view: PublicKey,
    pub node: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub vault: Option<VaultRecord>,
    pub seen: Timestamp,
    pub address: Option<String>,
    pub messages: u64,
    pub is_findable: bool,
    #[serde(default)]
    pub job_alert: Option<super::alerts::Alert>,
    pub decisions: Vec<Decision>,
    #[serde(default)]
    pub seen_by: Vec<super::audience::Sighting>,
}

/// Another hub, as this one stands to it. The defaults are those of a row that an earlier release wrote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Partner {
    pub address: HubAddress,
    pub name: String,
    /// When the directory that the hub has of it was signed.
    pub issued: Option<Timestamp>,
    /// When its manifest was signed.
    #[serde(default)]
    pub manifest: Option<Timestamp>,
    #[serde(default)]
    pub relation: Relation,
    #[serde(default = "PartnerTerms::released")]
    pub terms: PartnerTerms,
    /// Whether it follows this hub in return.
    #[serde(default)]
    pub is_mutual: bool,
    #[serde(default)]
    pub last_contact: Option<Timestamp>,
    /// When it is greeted next; `None` for at once.
    #[serde(default)]
    pub due: Option<Timestamp>,
    #[serde(default)]
    pub alarm: Alarm,
    /// Set while it speaks another version.
    #[serde(default)]
    pub other_version: Option<OtherVersion>,
}

/// The e-mail that tells the operator of a hub's request, or of a partner's silence or version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Alarm {
    #[default]
    Off,
    Due,
    Sent,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Relation {
    /// The operator has added it.
    #[default]
    Direct,
    /// It is followed through the direct partner with this key.
    Through(PublicKey),
    /// It has asked to become a partner.
    Requested,
    /// The operator has removed or declined it.
    Excluded,
}

/// What a hub takes from a partner besides confirmations, bars and status lists.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartnerTerms {
    /// Its own partners.
    pub partners: bool,
    /// The issuers that it names for statutory licences.
    pub licences: bool,
    /// Its jobs, for the board.
    pub jobs: bool,
}

impl PartnerTerms {
    pub fn new(partners: bool, licences: bool, jobs: bool) -> Self {
        PartnerTerms { partners, licences, jobs }
    }

    pub(super) fn released() -> Self {
        PartnerTerms::new(false, true, false)
    }
}

impl Partner {
    pub fn key(&self) -> Option<PublicKey> {
        self.address.node.key()
    }

    /// Its name, or else its peer id.
    pub fn label(&self) -> String {
        if self.name.is_empty() { self.address.node.to_string() } else { self.name.clone() }
    }

    /// The partner through which it is followed.
    pub fn introducer<'a>(&self, all: &'a [Partner]) -> Option<&'a Partner> {
        let Relation::Through(first) = self.relation else { return None };
        let first = crate::id::NodeId::of(&first);
        all.iter().find(|one| one.address.node == first)
    }

    pub fn awaits_agreement(&self) -> bool {
        self.relation == Relation::Direct && !self.is_mutual
    }

    /// Whether there has been no sign of it for a day. Without any contact, the sign is a renewed directory.
    pub fn is_silent(&self, now: Timestamp) -> bool {
        let last = self.last_contact.or(self.issued.map(|at| at.plus_ms(DIRECTORY_RENEWAL_MS)));
        self.is_followed() && last.is_some_and(|at| now.since_ms(at) >= PARTNER_SILENCE_MS)
    }

    pub fn is_followed(&self) -> bool {
        matches!(self.relation, Relation::Direct | Relation::Through(_))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Matter {
    Report(Report),
    /// An organisation asks to be confirmed. The case has its address.
    Request {
        named: Named,
        website: String,
    },
    /// The sealed check is a row of its own, which no backup can open.
    Licence,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Case {
    pub number: u64,
    pub id: Id,
    pub at: Timestamp,
    pub matter: Matter,
    /// A member's view or an employer's node key.
    pub sender: Option<PublicKey>,
    /// A visitor's e-mail address; may be empty.
    pub email: String,
    /// The log entry that closed it, and what its sender was told.
    pub closed: Option<(u64, Decision)>,
    /// The name of the partner that has passed it on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from_hub: Option<String>,
    /// The hubs to which it is passed on, by name, and whether each has it.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub passed_to: BTreeMap<String, bool>,
}

/// A report on its way to another hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Referral {
    pub reference: Id,
    pub to: HubAddress,
    pub report: Report,
}

/// How an attempt to deliver a [`Referral`] has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Attempt {
    Failed,
    Delivered,
}

/// Whom or what a report is against.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Target {
    Organisation(Did),
    Member(PublicKey),
    Link(String),
}

impl Case {
    pub fn item(&self) -> Option<&Reported> {
        if let Matter::Report(report) = &self.matter { Some(&report.item) } else { None }
    }

    pub fn posting(&self) -> Option<&Signed<Notice>> {
        if let Reported::Posting(lease) = self.item()? { Some(lease) } else { None }
    }

    /// A posting that only states its DID accuses nobody.
    pub fn target(&self) -> Option<Target> {
        match self.item()? {
            Reported::Posting(lease) => {
                lease.body().is_vouched().then(|| Target::Organisation(lease.body().by().clone()))
            }
            Reported::Request { inquiry, .. } => Some(Target::Organisation(inquiry.body().seeker().did())),
            Reported::Profile(summary) => Some(Target::Member(summary.body().view())),
            Reported::Link(key) => Some(Target::Link(key.clone())),
            Reported::Sender(did) => Some(Target::Organisation(did.clone())),
            Reported::Nothing => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Measure {
    Confirm(Did, Named),
    /// Names a confirmed organisation for these statutory licences, and no others.
    Authorise(Did, Vec<SkillId>),
    /// Says for whom organisations hire.
    Hires(Vec<(Did, Hires)>),
    /// Moves an organisation to a new key, for good.
    ReplaceKey(super::succession::Succession),
    Decline(Did),
    Bar(Did),
    /// Ends a bar. The organisation is then not confirmed.
    Lift(Did),
    Warn(Target),
    /// With a [revision](PostingRecord::revision), only that one is approved.
    Approve(PublicKey, Option<Id>),
    TakeDown(PublicKey),
    EndInvitation(String),
    /// Hides a member's profile and closes her mailbox. Her vault and links stay.
    Remove(PublicKey),
    /// Also deletes those.
    Erase(PublicKey),
    EndLink(String),
    /// Leaves a profile that is no member's out of followers' searches.
    Hide {
        profile: Box<Signed<Summary>>,
        tells_hub: bool,
    },
    /// Passes the report with this number on, with the reason as its note. It stays open.
    PassOn(u64),
    /// Closes the case with this outcome, and a collection code.
    Close(Outcome, Option<String>),
    /// Only logs what was done elsewhere.
    Record(String),
    /// The same with the [`Entry::recipients`] that it concerned.
    RecordRecipients(String, Vec<u64>),
    Undo(u64),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ruling {
    pub measure: Measure,
    /// Who decides.
    pub by: String,
    pub reason: String,
    /// What the log calls its subject, where the hub knows no name.
    pub subject: String,
    /// The case that it closes.
    pub case: Option<u64>,
}

/// An entry of the moderation log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub number: u64,
    pub at: Timestamp,
    pub by: String,
    /// Such as `bar` or `take_down`.
    pub action: String,
    pub subject: String,
    pub reason: String,
    /// Whom it concerned, by their numbers in the association's register. An erasure there leaves no name here.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub recipients: Vec<u64>,
    pub can_be_undone: bool,
    /// The entry that has undone it.
    pub undone_by: Option<u64>,
}

/// A ruling that was carried out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ruled {
    pub entry: Entry,
    /// Decisions for e-mail addresses.
    pub letters: Vec<(String, Decision)>,
    pub effects: Vec<super::rules::Effect>,
    /// A posting that is no longer taken down.
    pub restored: Option<Signed<Notice>>,
}

/// Why a ruling is not carried out. Nothing has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Objection {
    /// The hub knows no such organisation, posting, invitation, member, link, case or entry.
    Unknown,
    /// The case is closed, the entry cannot be undone, or the organisation stands so already.
    Settled,
    /// A text is empty or too long, or the measure is against the association itself.
    Illegal,
    /// The directory is full.
    Full,
    /// The organisation is barred, and only [`Measure::Lift`] or an undo ends that.
    Barred,
    /// The posting has another revision than the one that was read.
    Changed,
}
