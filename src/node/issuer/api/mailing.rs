//! The e-mails that an issuer sends through its own SMTP relay.

use knackmesh_protocol::{hub::HubAddress, time::Timestamp};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{Code, rfc3339, schemas},
    store::mails::MailLanguage,
};

impl Code {
    /// The home has no SMTP relay, or its settings are invalid.
    pub const RELAY_INVALID: Code = Code::new("relay_invalid");
    /// The SMTP relay was not reached, or refused the login.
    pub const RELAY_UNREACHABLE: Code = Code::new("relay_unreachable");
    /// The account at the SMTP relay takes no password, and needs OAuth.
    pub const RELAY_NEEDS_TOKEN: Code = Code::new("relay_needs_token");
}

/// How far a pickup's e-mail has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum MailState {
    /// It waits in the outbox.
    Queued,
    /// The relay has accepted it.
    Sent,
    /// The relay was given it and has not answered, so it may have been sent. It is not sent again unasked.
    Unconfirmed,
    /// The relay has refused it.
    Failed,
}

impl MailState {
    #[doc(hidden)]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Queued => "queued",
            Self::Sent => "sent",
            Self::Unconfirmed => "unconfirmed",
            Self::Failed => "failed",
        }
    }
}

/// The delivery of a pickup's e-mail.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct MailDelivery {
    /// How far it has come.
    pub state: MailState,
    /// Since when.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub at: Timestamp,
    /// Why it failed, or why it waits.
    pub problem: Option<String>,
}

/// What an issuer tells somebody without handing anything over. The names are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NoticeKind {
    Failed,
    Declined,
    Revoked,
    Suspended,
    /// Its time in the member roll has ended.
    Lapsed,
    Reinstated,
}

/// An e-mail about a result, or about the status of a certificate.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Notice {
    pub kind: NoticeKind,
    pub address: String,
    /// Of the course or the certificate.
    pub title: String,
    /// That of the recipient's last e-mail.
    pub language: Option<MailLanguage>,
}

/// What the proof of a pickup's address leaves to do.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum AddressTask {
    SendCode(CodeMail),
    /// Ends the hub's invitation that went with the pickup of this number.
    EndInvitation(u64),
}

/// The e-mail with the code that proves a pickup's address.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CodeMail {
    pub number: u64,
    pub address: String,
    pub code: String,
    pub issuer_name: String,
    /// What the holder's home calls the collection.
    pub collection: String,
    /// That of the pickup's own e-mail, if Knack has sent that.
    pub language: Option<String>,
    pub was_mailed: bool,
}

/// Whom a secret was sent to, and the code that proves it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Recipient {
    pub address: String,
    /// What a stranger may see of the address.
    pub masked: String,
    pub code: String,
}

/// A hub that e-mails codes for an issuer without a relay.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CodeHub {
    pub hub: HubAddress,
    pub is_member: bool,
}

/// Queues those that are new or have failed; with `again`, all. Returns how many are queued.
#[derive(Clone, Serialize, Deserialize)]
pub struct QueueMails {
    pub numbers: Vec<u64>,
    pub is_german: MailLanguage,
    pub again: bool,
}
