//! The live staff map: the employer's counts, and an employee's consents.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    id::Id,
    key::PublicKey,
    staff_map::Receipt,
    time::Timestamp,
    wire,
    workforce::{Claim, Row},
};
use serde::{Deserialize, Serialize};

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
