//! The live staff map: the employer's counts, and an employee's consents.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    id::Id,
    key::PublicKey,
    staff_map::{Receipt, StatusTicket},
    time::Timestamp,
    wire,
    workforce::{Claim, Row},
};
use serde::{Deserialize, Serialize};

use crate::api::{carried::Bytes, method::methods};

/// The screen of the phone app that an employer's link opens.
pub const CONSENT_PATH: &str = "/staff-consent";

/// What the map's sources count today. Nothing in it is about one person.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct StaffCounts {
    pub organisation: String,
    /// The map file of the uploaded table.
    pub table: Option<String>,
    pub counts_issued: bool,
    /// The people with a valid certificate of the organisation.
    pub issued: SourceCounts,
    /// Rounded down, and as of the last time that enough lists had changed.
    pub consented: SourceCounts,
}

/// The counts of one source.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct SourceCounts {
    pub people: u32,
    /// Stated or certified.
    pub all: Vec<Row>,
    pub certified: Vec<Row>,
    /// Without a certificate.
    pub stated: Vec<Row>,
    /// Certified only by certificates that expire soon.
    pub expiring: Vec<Row>,
    /// `all` with narrower skills and substitutes, if that was asked for.
    pub pooled: Vec<Row>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum StaffChange {
    /// Stores the map file of a table, or deletes it.
    Table(Option<String>),
    CountIssued(bool),
    /// Deletes all consents too: nobody can tell which are those of outsiders and leavers.
    ReplaceLink,
}

/// What an employee has chosen to be counted with.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Selection {
    pub stated: Vec<Claim>,
    /// Whether each certificate is counted, by its [`CountableCertificate::key`].
    #[serde(default)]
    pub certificates: BTreeMap<String, bool>,
    /// The titles that she unticked in a consent without `certificates`.
    pub left_out: BTreeSet<String>,
}

impl Selection {
    /// Whether a certificate is counted; `None` if she has not been asked about it.
    pub fn answer(&self, certificate: &CountableCertificate) -> Option<bool> {
        let by_title = self.left_out.contains(&certificate.title).then_some(false);
        self.certificates.get(&certificate.key()).copied().or(by_title)
    }
}

/// Another issuer's valid certificate, as she is asked about it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct CountableCertificate {
    pub title: String,
    pub claims: Vec<Claim>,
}

impl CountableCertificate {
    /// It outlasts a renewal with the same title and claims.
    pub fn key(&self) -> String {
        wire::hex(&Id::of(&wire::encode(self)).0)
    }
}

/// What she can choose from.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Countable {
    pub certificates: BTreeSet<CountableCertificate>,
    /// The claims of her profile.
    pub suggested: Vec<Claim>,
}

/// A consent as its giver sees it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Participation {
    /// The fragment of the link.
    pub code: String,
    pub employer: PublicKey,
    pub name: String,
    pub selection: Selection,
    /// The names of all that is counted.
    pub counted: BTreeSet<String>,
    /// The titles of later certificates, which wait for her answer.
    #[serde(default)]
    pub unanswered: BTreeSet<String>,
    pub given: Timestamp,
    pub until: Timestamp,
    pub is_ended: bool,
    /// The employer's answer to its latest version.
    pub receipt: Option<Receipt>,
}

impl Participation {
    pub fn is_active(&self) -> bool {
        !self.is_ended && self.receipt != Some(Receipt::Refused)
    }
}

methods! {
    /// The fragment of the link, for the hub with this key. `None` while the organisation has no name.
    GetStaffCode "staff_map.code" { hub: PublicKey } -> Option<String> where Computer => |home, p| home.staff_code(p.hub);
    ChangeStaffMap "staff_map.change" (StaffChange) -> () where Computer => |home, p| home.change_staff_map(p.0);
    CountStaff "staff_map.count" { pools: bool } -> StaffCounts where Computer => |home, p| home.count_staff(p.pools);
    /// The status tickets to ask the hub about, each with its hash.
    ListDueTickets "staff_map.tickets" {} -> Vec<(Id, StatusTicket)> where Computer => |home, _| home.due_tickets();
    /// Records whether each is revoked, where the hub knew.
    NoteTickets "staff_map.note_tickets" { answers: Vec<(Id, Option<bool>)> } -> () where Computer
        => |home, p| home.note_tickets(&p.answers);
    EraseExpiredStaff "staff_map.erase_expired" {} -> () where Computer, Internal => |home, _| home.erase_expired_staff();

    HasStaffConsents "staff_consent.any" {} -> bool => |home, _| home.has_staff_consents();
    ListStaffConsents "staff_consent.list" {} -> Vec<Participation> => |home, _| home.participations();
    GetCountable "staff_consent.countable" { code: String } -> Countable => |home, p| home.countable(&p.code).await;
    /// Gives, changes or renews a consent, and returns its end.
    GiveStaffConsent "staff_consent.give" { code: String, selection: Selection } -> Timestamp
        => |home, p| home.give_staff_consent(&p.code, p.selection).await;
    /// Ends the consent to one employer, or to all.
    EndStaffConsent "staff_consent.end" { employer: Option<PublicKey> } -> () => |home, p| home.end_staff_consent(p.employer);
    /// Brings the consents up to the wallet, and returns each with its request.
    RefreshStaffConsents "staff_consent.refresh" {} -> Vec<(Participation, Bytes)>
        => |home, _| home.refresh_staff_consents().await;
    /// Records the answer to the request with this hash.
    NoteStaffReceipt "staff_consent.receipt" { request: Id, receipt: Receipt } -> ()
        => |home, p| home.note_staff_receipt(p.request, p.receipt);
}
