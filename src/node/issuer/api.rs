//! What an issuer asks of its node, and what it is told.

pub mod batch;
pub(crate) mod escrow;
pub mod mailing;
pub mod once;
pub mod openid4vci;
pub mod pickup;
pub mod report;
pub mod roll;

use knackmesh_protocol::{
    credential::{Format, status::Purpose},
    key::{Algorithm, Did},
    skill::Level,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

pub use crate::store::Registered;
use crate::{
    api::{Code, IssuedRow},
    clock::LocalTime,
};

crate::api::method::operations! {
    issuer::addresses, issuer::check_links, issuer::classes, issuer::collections, issuer::confirmations, issuer::copies,
    issuer::erasure, issuer::escrow, issuer::issuance, issuer::issuance::recertification, issuer::mailing,
    issuer::notices, issuer::once, issuer::openid4vci, issuer::pickups, issuer::register, issuer::roll,
    issuer::versions,
}

impl Code {
    /// The register has no credential with that id.
    pub const NOT_ISSUED: Code = Code::new("not_issued");
    /// The credential has no status, so it cannot be revoked or suspended.
    pub const NO_STATUS: Code = Code::new("no_status");
    /// The home has no status list of that name.
    pub const STATUS_LIST_UNKNOWN: Code = Code::new("status_list_unknown");
    /// The home was restored from a backup, and has not read its published status lists since.
    pub const STATUS_OUTDATED: Code = Code::new("status_outdated");
    /// An evidence policy is malformed.
    pub const EVIDENCE_POLICY: Code = Code::new("evidence_policy");
    /// The evidence for a skill reaches no level.
    pub const EVIDENCE_INSUFFICIENT: Code = Code::new("evidence_insufficient");
}

/// An achievement credential to sign.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct IssueOrder {
    /// To whom; nothing where it is to whoever has the address `email`.
    #[serde(default)]
    pub to: Option<Did>,
    /// An e-mail address, of which the credential has a salted hash.
    #[serde(default)]
    pub email: Option<String>,
    /// Skills, by URI or name.
    pub skills: Vec<String>,
    /// The level of all of them.
    pub level: Level,
    /// The achievement's name; the skills' labels when absent.
    pub achievement: Option<String>,
    /// What was achieved; made of name and level when absent.
    #[serde(default)]
    pub description: Option<String>,
    /// What had to be shown for it.
    #[serde(default)]
    pub criteria: Option<String>,
    /// The issuer's name, shown in the credential; that of `config.toml` when absent.
    pub issuer_name: Option<String>,
    /// When it was awarded, from when on it holds; now when absent.
    #[serde(default)]
    pub awarded: Option<LocalTime>,
    /// Until when it is valid, in milliseconds from now.
    pub valid_for_ms: Option<u64>,
    /// When it expires. It takes the place of `valid_for_ms`.
    #[serde(default)]
    pub valid_until: Option<LocalTime>,
    /// In which form.
    #[serde(default)]
    pub format: Format,
    /// With which key; the Ed25519 key when absent.
    #[serde(default)]
    pub algorithm: Option<Algorithm>,
    /// Whether it can be revoked and suspended.
    #[serde(default)]
    pub status: bool,
    /// A name for this very issuance. What was issued under it already is given out again, and nothing is issued.
    #[serde(default)]
    pub once: Option<String>,
    /// Other names under which it may have been issued.
    #[serde(default)]
    pub known_as: Vec<String>,
    /// What the register keeps of it besides.
    #[serde(default)]
    pub registered: Registered,
    /// The file that it will be written into, beside which the proof belongs that it is in the issuer's log.
    #[serde(default)]
    pub file: Option<String>,
}

impl IssueOrder {
    /// A credential that says no more than that.
    pub fn new(to: Did, skills: Vec<String>, level: Level) -> Self {
        IssueOrder { to: Some(to), ..IssueOrder::of(skills, level) }
    }

    /// Whom it is for, as the issuer's own table calls them.
    #[doc(hidden)]
    pub fn recipient(&self) -> String {
        let known = self.registered.name.clone().or_else(|| self.registered.email.clone());
        known.or_else(|| self.to.as_ref().map(ToString::to_string)).unwrap_or_default()
    }

    /// The same for whoever is still to be named.
    pub fn of(skills: Vec<String>, level: Level) -> Self {
        IssueOrder {
            to: None,
            email: None,
            skills,
            level,
            achievement: None,
            description: None,
            criteria: None,
            issuer_name: None,
            awarded: None,
            valid_for_ms: None,
            valid_until: None,
            format: Format::default(),
            algorithm: None,
            status: false,
            once: None,
            known_as: Vec::new(),
            registered: Registered::default(),
            file: None,
        }
    }
}

/// A document of the data model to sign.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SignOrder {
    /// The credential without a proof. Without `issuer` it gets this home's DID.
    pub document: Map<String, Value>,
    /// In which form.
    #[serde(default)]
    pub format: Format,
    /// With which key; that of the `issuer` named, when absent.
    #[serde(default)]
    pub algorithm: Option<Algorithm>,
    /// Whether it can be revoked and suspended: adds `credentialStatus`.
    #[serde(default)]
    pub status: bool,
    /// Below which URL its status lists are published; that of `config.toml` when absent.
    #[serde(default)]
    pub status_url: Option<String>,
    /// What the register keeps of it besides.
    #[serde(default)]
    pub registered: Registered,
}

/// A presentation to sign as its holder.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PresentOrder {
    /// The presentation without a proof. Without `holder` it gets this home's DID.
    pub document: Map<String, Value>,
    /// In which form.
    #[serde(default)]
    pub format: Format,
    /// What the verifier gave, to be answered once.
    #[serde(default)]
    pub challenge: Option<String>,
    /// The verifier's name.
    #[serde(default)]
    pub domain: Option<String>,
}

/// A credential that was issued, or with `dry` one that would be.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Issued {
    /// Its `id`.
    pub id: String,
    /// Its text; nothing when it was not issued.
    pub text: String,
    /// Whether it was issued before, under the same name.
    pub before: bool,
    /// Whether it was revoked since.
    #[serde(default)]
    pub revoked: bool,
    /// What it says, without a signature, where it alone was asked for and is not issued.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unsigned: Option<Map<String, Value>>,
}

/// A change of status.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StatusOrder {
    /// The credential's `id`.
    pub id: String,
    /// Revocation or suspension.
    pub purpose: Purpose,
    /// Whether it is to be revoked or suspended, or no longer.
    pub set: bool,
    /// Why, for the issuer's own memory. It is not published.
    #[serde(default)]
    pub reason: Option<String>,
}

/// A part of what was issued.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct IssuedPage {
    /// The credentials.
    pub rows: Vec<IssuedRow>,
    /// From where to ask for more; null when there is no more.
    pub next: Option<u64>,
}

/// A status list that was signed.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "StatusList")]
pub struct StatusListRow {
    /// Its name: the last part of its URL.
    pub name: String,
    /// Where it must appear.
    pub url: String,
    /// What its bits say.
    #[schemars(with = "String")]
    pub purpose: Purpose,
    /// How many credentials have a place in it.
    pub credentials: u64,
    /// How many of them are revoked or suspended by it.
    pub set: u64,
    /// The signed list; nothing where it is outdated.
    pub text: String,
    /// The home was restored from a backup, and what was published since has to be read first.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub outdated: bool,
}

/// The `purpose` of a Token Status List, which says both revocation and suspension of SD-JWT VCs.
pub fn token_purpose() -> Purpose {
    Purpose::Other("token".to_owned())
}

/// The `purpose` of the Token Status List that says the same of the copies in summaries.
pub fn copy_purpose() -> Purpose {
    Purpose::Other("copy".to_owned())
}

impl StatusListRow {
    /// Whether it is a Token Status List. It repeats the bitstring lists of its page.
    #[doc(hidden)]
    pub fn is_token(&self) -> bool {
        [token_purpose(), copy_purpose()].contains(&self.purpose)
    }
}

/// What is published under the URL of a status list.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PublishedList {
    /// The URL.
    pub url: String,
    /// The list; null when there is none.
    pub text: Option<String>,
}
