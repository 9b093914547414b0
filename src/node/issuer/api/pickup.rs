//! Pickups: credentials that wait until somebody brings their collection code.

use knackmesh_protocol::{
    credential::Format, key::Algorithm, pickup::Handover, skill::Level, time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Code, Error, Exit, Standing,
        issuer::{batch::SkipReason, mailing::MailDelivery, roll::Oversight},
        openid4vci::WalletLinks,
        rfc3339, schemas,
        share::{CheckLink, Employment, WorkEvidence},
    },
    clock::LocalTime,
};

impl Code {
    /// The home has no pickup with that number.
    pub const PICKUP_NOT_FOUND: Code = Code::new("pickup_not_found");
    /// A recipient's name is empty, too long or garbled.
    pub const PICKUP_NAME: Code = Code::new("pickup_name");
    /// A recipient's e-mail address is invalid.
    pub const PICKUP_EMAIL: Code = Code::new("pickup_email");
    /// The date of the award is in the future, or the certificate would have expired.
    pub const PICKUP_DATE: Code = Code::new("pickup_date");
    /// A list names the same person twice for one certificate.
    pub const PICKUP_DUPLICATE: Code = Code::new("pickup_duplicate");
    /// The issuer has no name.
    pub const PICKUP_NO_ISSUER: Code = Code::new("pickup_no_issuer");
    /// The issuer's node does not run, or has no address for the code.
    pub const PICKUP_NO_ADDRESS: Code = Code::new("pickup_no_address");
    /// The pickup was collected or revoked, so it gets no new code.
    pub const PICKUP_CLOSED: Code = Code::new("pickup_closed");
    /// Status lists cannot be published at this URL.
    pub const STATUS_URL_INVALID: Code = Code::new("status_url_invalid");
    /// Pickups that can still be collected need the status URL.
    pub const STATUS_URL_NEEDED: Code = Code::new("status_url_needed");
    /// A text holds no collection code, or a damaged one.
    pub const COLLECTION_INVALID: Code = Code::new("collection_invalid");
    /// A text holds several collection codes.
    pub const COLLECTION_SEVERAL: Code = Code::new("collection_several");
    /// The issuer does not know the code.
    pub const COLLECTION_UNKNOWN: Code = Code::new("collection_unknown");
    /// The code has expired.
    pub const COLLECTION_EXPIRED: Code = Code::new("collection_expired");
    /// A newer code took its place.
    pub const COLLECTION_REPLACED: Code = Code::new("collection_replaced");
    /// The certificate was revoked.
    pub const COLLECTION_REVOKED: Code = Code::new("collection_revoked");
    /// The certificate was suspended before it was collected, such as when a membership ends.
    pub const COLLECTION_SUSPENDED: Code = Code::new("collection_suspended");
    /// Another DID collected with the code.
    pub const COLLECTION_TAKEN: Code = Code::new("collection_taken");
    /// The issuer was restored from a backup, and has to send a new code.
    pub const COLLECTION_RESTORED: Code = Code::new("collection_restored");
    /// The code that was to prove the certificate's e-mail address is wrong.
    pub const COLLECTION_ADDRESS_CODE: Code = Code::new("collection_address_code");
    /// Too many codes wait in this home.
    pub const COLLECTIONS_FULL: Code = Code::new("collections_full");
}

/// A certificate for somebody who is known by name and e-mail address. Neither gets into the collected credential.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Certificate {
    /// The recipient's name, for the printed certificate.
    pub name: String,
    /// The recipient's e-mail address. Without one, the code is only on the printed certificate.
    #[serde(default)]
    pub email: String,
    /// The achievement's name; the skills' names when empty.
    #[serde(default)]
    pub achievement: String,
    /// The class. A person gets an achievement once in each.
    pub batch: Option<String>,
    /// What was achieved.
    pub description: Option<String>,
    /// What had to be shown for it.
    pub criteria: Option<String>,
    /// Skills, licences or occupations, by URI or name.
    #[serde(default)]
    pub skills: Vec<String>,
    /// The level of all of them, from 1 to 5; required for skills.
    #[schemars(with = "Option<u8>")]
    pub level: Option<Level>,
    /// The issuer's name. Default: the organisation's, else that of `config.toml`.
    pub issuer_name: Option<String>,
    /// When it was awarded. The day is the one that is written here. Default: now.
    #[serde(default)]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub awarded: Option<LocalTime>,
    /// When the credential expires. The day is the one that is written here. Default: never.
    #[serde(default)]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub valid_until: Option<LocalTime>,
    /// Whether the credential gets a status, by which others learn of a revocation. Needs a status URL.
    /// With a site or a hub it always gets one.
    #[serde(default)]
    pub status: bool,
    /// How the credential is secured, unless the wallet chooses.
    #[serde(default)]
    #[schemars(with = "String")]
    pub format: Format,
    /// Which of the home's keys signs. Default: Ed25519.
    #[schemars(with = "Option<String>")]
    pub algorithm: Option<Algorithm>,
    /// How long the code is valid. Default: 30 days.
    pub code_valid_for_ms: Option<u64>,
    /// Whether collecting needs a PIN besides the link. Needs a wallet server; such a pickup has no collection code.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pin: bool,
    /// Makes it an employment reference, with the role as its `achievement`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub employment: Option<Employment>,
    /// The hours of training, such as continuing education hours. They are rounded to two decimals.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hours: Option<f64>,
    /// Makes it work evidence, which states no licence and no level above 3.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<WorkEvidence>,
}

impl Certificate {
    #[doc(hidden)]
    pub const HOURS: std::ops::RangeInclusive<f64> = 0.01..=100_000.0;

    /// A certificate that states an achievement and no skill.
    pub fn new(name: impl Into<String>, email: impl Into<String>, achievement: impl Into<String>) -> Self {
        Certificate {
            name: name.into(),
            email: email.into(),
            achievement: achievement.into(),
            ..Self::default()
        }
    }

    /// An employment reference. Its class is its period, so that one person can get one for each.
    pub fn reference(
        name: impl Into<String>,
        email: impl Into<String>,
        role: impl Into<String>,
        period: Employment,
    ) -> Self {
        let batch =
            format!("{}/{}", period.from, period.until.map(|day| day.to_string()).unwrap_or_default());
        Certificate { batch: Some(batch), employment: Some(period), ..Certificate::new(name, email, role) }
    }
}

/// How a pickup stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum PickupState {
    /// Its code is valid.
    Waiting,
    /// Its code has expired.
    Expired,
    /// Its code was stopped by a restore, since it may have been used after the backup.
    Restored,
    /// The credential was issued.
    Collected,
    /// It was revoked, before or after collection.
    Revoked,
}

impl PickupState {
    #[doc(hidden)]
    pub const ALL: [Self; 5] = [Self::Waiting, Self::Expired, Self::Restored, Self::Collected, Self::Revoked];

    #[doc(hidden)]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Waiting => "waiting",
            Self::Expired => "expired",
            Self::Restored => "restored",
            Self::Collected => "collected",
            Self::Revoked => "revoked",
        }
    }

    /// Whether it can get a new code.
    #[doc(hidden)]
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Waiting | Self::Expired | Self::Restored)
    }
}

/// A pickup, without its code.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct PickupRow {
    /// Its number, from 1.
    pub number: u64,
    /// The recipient's name.
    pub name: String,
    /// The recipient's e-mail address; empty if there is none.
    pub email: String,
    /// The achievement's name.
    pub achievement: String,
    /// The class; may be empty.
    pub batch: String,
    /// The names of its skills.
    pub skills: Vec<String>,
    /// Their level.
    #[schemars(with = "u8")]
    pub level: Level,
    /// The issuer's name.
    pub issuer_name: String,
    /// When it was awarded.
    #[schemars(with = "schemas::DateTime")]
    pub awarded: LocalTime,
    /// When the credential expires.
    #[schemars(with = "Option<schemas::DateTime>")]
    pub valid_until: Option<LocalTime>,
    /// How it stands.
    pub state: PickupState,
    /// When its code expires.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub code_expires: Timestamp,
    /// When it was collected.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub collected: Option<Timestamp>,
    /// The DID that collected it.
    pub holder: Option<String>,
    /// The `id` of the credential that was issued.
    pub credential: Option<String>,
    /// How that credential stands. With `no_status`, others cannot learn of a revocation.
    pub standing: Option<Standing>,
    /// Whether it was collected at the wallet server, which then publishes its status.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub in_wallet: bool,
    /// The period, if it is an employment reference.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub employment: Option<Employment>,
    /// The link by which anybody can check it, if the home has a site or a hub.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub check: Option<CheckLink>,
    /// The delivery of its e-mail, if Knack was asked to send that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail: Option<MailDelivery>,
    /// The hours of training.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hours: Option<f64>,
    /// Whether its holder has yet to fetch a newer version. It then has a code, for that holder alone.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_update: bool,
    /// Whether that code is for another account of its holder, who has asked to collect it again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_released: bool,
    /// Whether collecting needs a PIN.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_pin: bool,
    /// When the member roll ends it or has ended it, with any grace period. A later list can extend that.
    #[serde(default, with = "rfc3339::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub confirmed_until: Option<Timestamp>,
    /// Who may change it, if it is a membership or a licence of a hub's association.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub oversight: Option<Oversight>,
}

impl PickupRow {
    /// Whether a revocation would reach anybody: it is not collected yet, or has a status or a check link.
    #[doc(hidden)]
    pub fn is_revocable(&self) -> bool {
        self.standing != Some(Standing::NoStatus) || self.check.is_some()
    }

    /// Whether there is something to collect.
    #[doc(hidden)]
    pub fn has_code(&self) -> bool {
        !self.has_left_roll() && (self.state == PickupState::Waiting || self.has_update)
    }

    /// Whether the member roll has ended it.
    #[doc(hidden)]
    pub fn has_left_roll(&self) -> bool {
        self.confirmed_until.is_some_and(|end| end <= crate::clock::now())
    }

    /// Why it gets no new code, if that is so.
    #[doc(hidden)]
    pub fn resend_refusal(&self) -> Option<Error> {
        if !self.state.is_open() {
            let message = format!("pickup {} was {}, so it gets no new code", self.number, self.state.name());
            let hint = "to award it again, revoke it and issue it with --award-revoked";
            Some(Error::new(Exit::Refused, message, hint).with_code(Code::PICKUP_CLOSED))
        } else if self.has_left_roll() {
            Some(roll_lapsed())
        } else {
            self.check.as_ref().is_some_and(|link| link.is_barred).then(link_barred)
        }
    }

    /// The expiry of a collected certificate that is in force, and has no newer version.
    #[doc(hidden)]
    pub fn final_expiry(&self) -> Option<LocalTime> {
        let is_in_force = !matches!(self.standing, Some(Standing::Suspended | Standing::Revoked));
        self.valid_until.filter(|_| self.state == PickupState::Collected && !self.has_update && is_in_force)
    }
}

/// A pickup with its code.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Pickup {
    /// The pickup.
    #[serde(flatten)]
    pub row: PickupRow,
    /// The collection code, while it is valid. If the home can send e-mail, collecting also takes a proof of `email`.
    pub code: Option<String>,
    /// The links for phone wallets, while they are valid, if the home has a wallet server.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wallet: Option<WalletLinks>,
    /// The recipient's own page, while the check link works. Whoever has it can end that link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub personal_link: Option<String>,
}

impl Pickup {
    /// Whether it has a valid code or link.
    #[doc(hidden)]
    pub fn is_collectable(&self) -> bool {
        self.code.is_some() || self.wallet.is_some()
    }

    /// Whether there is an address to send that to.
    #[doc(hidden)]
    pub fn is_mailed(&self) -> bool {
        self.is_collectable() && !self.row.email.is_empty()
    }
}

/// Which pickups are listed. The default lists the newest 256.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct PickupFilter {
    /// Text in the name, the address or the achievement. Case is ignored.
    pub text: Option<String>,
    /// The class.
    pub batch: Option<String>,
    /// The achievement's exact name.
    pub achievement: Option<String>,
    /// The state.
    pub state: Option<PickupState>,
    /// Only people without an e-mail address.
    #[serde(default)]
    pub without_email: bool,
    /// How many to skip.
    pub skip: u64,
    /// How many to list, at most 256.
    pub most: Option<u64>,
}

/// Some pickups, newest first.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct PickupPage {
    /// The pickups.
    pub rows: Vec<PickupRow>,
    /// How many match.
    pub total: u64,
}

/// The pickups of one achievement in one batch.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Class {
    pub newest: PickupRow,
    pub issued: u64,
    pub collected: u64,
    pub revoked: u64,
}

/// What becomes of a certificate that is to be issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "PickupVerdict")]
pub enum Verdict {
    /// It gets a new pickup.
    New,
    /// The person has a pickup for it already.
    Existing,
    /// The person got this badge without a pickup.
    Held,
    /// The person's earlier one was revoked.
    Revoked,
    /// The person's earlier one is suspended.
    Suspended,
}

/// A certificate's verdict, with its pickup: the new one, the earlier one, or with number 0 the one that it would get.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "PreparedPickup")]
pub struct Prepared {
    /// What becomes of it.
    pub verdict: Verdict,
    /// The pickup.
    #[serde(flatten)]
    pub pickup: Pickup,
}

impl Prepared {
    /// The pickup, or why the person gets none.
    #[doc(hidden)]
    pub fn granted(self) -> Result<Pickup, Error> {
        let (why, advice) = match self.verdict {
            Verdict::New | Verdict::Existing => return Ok(self.pickup),
            Verdict::Held => ("the badge was issued before, without a code", "another batch awards it again"),
            Verdict::Revoked => SkipReason::Revoked.explain(),
            Verdict::Suspended => SkipReason::Suspended.explain(),
        };
        Err(Error::new(Exit::Refused, why, advice))
    }
}

/// How a code stands with its holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum CollectionState {
    /// The issuer was not reached. A running node tries again.
    Waiting,
    /// The credential is in the wallet.
    Collected,
    /// It was refused.
    Refused,
    /// The issuer has sent a code to the certificate's e-mail address, and waits for it.
    NeedsCode,
}

/// A code that this home's owner pasted.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Collection {
    /// A name for the code that reveals nothing.
    pub id: String,
    /// How it stands.
    pub state: CollectionState,
    /// The achievement's name, once it is collected.
    pub achievement: Option<String>,
    /// The issuer's DID.
    pub issuer: Option<String>,
    /// The name that the issuer states in the credential.
    pub issuer_name: Option<String>,
    /// The credential's id in the wallet.
    pub credential: Option<String>,
    /// Whether a hub keeps the claim for the issuer while it waits.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub at_hub: bool,
    /// The first letter and the domain of the address that the issuer sends its code to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code_sent_to: Option<String>,
    /// Why it was refused, or why the last attempt failed.
    pub error: Option<Error>,
    /// When it was pasted.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub since: Timestamp,
}

/// A collection as the home keeps it: with its code for as long as it waits.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct KeptCollection {
    pub collection: Collection,
    pub code: Option<String>,
    /// The code from the e-mail to the certificate's address, until the issuer has answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address_code: Option<String>,
}

pub(crate) fn roll_lapsed() -> Error {
    Error::new(Exit::Refused, "the member roll does not confirm this person now", "upload a list that does")
        .with_code(Code::ROLL_LAPSED)
}

/// The refusal of a new link or code for a certificate whose link is barred.
pub fn link_barred() -> Error {
    let message =
        "the hub's operator has switched this certificate's link off, so it gets no new link or code";
    Error::new(Exit::Refused, message, "ask the hub's operator why").with_code(Code::SHARE_BARRED)
}

/// The refusal of a code that was to prove an address.
pub fn wrong_address_code() -> Error {
    let hint = "enter the code from the issuer's latest e-mail, such as 4d1f-a93c-77e0";
    Error::new(Exit::Refused, "this is not the code that was sent to the certificate's address", hint)
        .with_code(Code::COLLECTION_ADDRESS_CODE)
}

/// Why an issuer hands nothing over.
pub fn refusal_of(handover: &Handover) -> Error {
    const ASK: &str = "ask the issuer for a new code";
    let (code, message, hint) = match handover {
        Handover::Unknown => (Code::COLLECTION_UNKNOWN, "the issuer does not know this code", ASK),
        Handover::Expired => (Code::COLLECTION_EXPIRED, "this code has expired", ASK),
        Handover::Replaced => (
            Code::COLLECTION_REPLACED,
            "this code was replaced",
            "use the code in the issuer's latest e-mail",
        ),
        Handover::Revoked => (Code::COLLECTION_REVOKED, "this certificate was revoked", "ask the issuer why"),
        Handover::Suspended => {
            (Code::COLLECTION_SUSPENDED, "the issuer no longer confirms this", "ask the issuer why")
        }
        Handover::Taken => (
            Code::COLLECTION_TAKEN,
            "this code was already used by another DID",
            "if that was not you, tell the issuer, who can revoke that certificate and send you a new one",
        ),
        Handover::Restored => {
            (Code::COLLECTION_RESTORED, "the issuer restored a backup, which stopped this code", ASK)
        }
        _ => return Error::new(Exit::Network, "the issuer cannot sign right now", "try again later"),
    };
    Error::new(Exit::Refused, message, hint).with_code(code)
}

// `addresses` are those of the own node, for codes; without any, no code is returned.
#[derive(Clone, Serialize, Deserialize)]
pub struct CreatePickups {
    pub certificates: Vec<Certificate>,
    pub award_revoked: bool,
    pub addresses: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct GetPickups {
    pub numbers: Vec<u64>,
    pub addresses: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct ResendPickup {
    pub number: u64,
    pub email: Option<String>,
    pub code_valid_for_ms: Option<u64>,
    pub addresses: Vec<String>,
}

/// Without `kept`, forgets it.
#[derive(Clone, Serialize, Deserialize)]
pub struct SetCollection {
    pub id: String,
    pub kept: Option<KeptCollection>,
}
