//! The e-mails that an issuer sends through its own SMTP relay.

use knackmesh_protocol::time::Timestamp;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    api::{Code, method::methods, rfc3339, schemas},
    mail::MailSettings,
    store::mails::{MailLanguage, MailStage},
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
#[non_exhaustive]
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
#[non_exhaustive]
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

methods! {
    /// The task that is due, else when the next one is.
    TakeAddressTask "take_address_task" {} -> Result<AddressTask, Option<Timestamp>> where Computer
        => |home, _| home.take_address_task();
    FinishAddressTask "finish_address_task" { number: u64, is_code: bool } -> () where Computer
        => |home, p| home.finish_address_task(p.number, p.is_code);
    GetRelay "get_relay" {} -> Option<MailSettings> where Computer => |home, _| home.mail_relay();
    SetRelay "set_relay" { relay: Option<MailSettings> } -> () where Computer => |home, p| home.set_mail_relay(p.relay);
    /// Queues those that are new or have failed; with `again`, all. Returns how many are queued.
    QueueMails "queue_mails" { numbers: Vec<u64>, is_german: MailLanguage, again: bool } -> u64 where Computer
        => |home, p| home.queue_mails(p);
    /// Queues an e-mail to each holder whose certificate expires soon.
    QueueExpiryMails "queue_expiry_mails" {} -> () where Computer, Internal => |home, _| home.queue_expiry_mails();
    /// The pickup whose e-mail is due, and its language.
    NextMail "next_mail" {} -> Option<(u64, MailLanguage)> where Computer => |home, _| home.next_mail();
    /// When the first queued e-mail is due.
    GetMailDue "mail_due" {} -> Option<Timestamp> where Computer, Internal => |home, _| home.next_mail_at();
    /// Moves an e-mail on, and says whether it was at `from`. Moving it back to the queue pauses the queue, unless it waits `alone`.
    SettlePickupMail "settle_pickup_mail" { number: u64, from: MailStage, to: MailStage, problem: Option<String>, alone: Option<bool> }
        -> bool where Computer => |home, p| home.settle_pickup_mail(p);
}
