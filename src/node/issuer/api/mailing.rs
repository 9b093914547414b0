//! The e-mails that an issuer sends through its own SMTP relay.

use knackmesh_protocol::{hub::HubAddress, share::ControlKey, time::Timestamp};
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

methods! {
    ListCodeHubs "list_code_hubs" {} -> Vec<CodeHub> where Computer => |home, _| home.code_hubs();
    /// With the end of its collection code.
    GetPickupRecipient "get_pickup_recipient" { number: u64 } -> (Recipient, Timestamp) where Computer
        => |home, p| home.pickup_recipient(p.number);
    /// `None` if that personal link needs no proof.
    GetLinkRecipient "get_link_recipient" { control: ControlKey } -> Option<Recipient> where Computer
        => |home, p| home.link_recipient(p.control);
    CountLinkCode "count_link_code" { control: ControlKey } -> bool where Computer
        => |home, p| home.count_link_code(p.control);
    TieEarlierLinks "tie_earlier_links" {} -> Option<Vec<u64>> where Computer => |home, _| home.tie_earlier_links();
    FinishTying "finish_tying" {} -> () where Computer => |home, _| home.finish_tying();
    /// Some of those that have not left, by key.
    ListNotices "issuer.notices" {} -> Vec<(String, Notice)> where Computer, Internal => |home, _| home.due_notices();
    /// Deletes one, unless one of another kind has replaced it.
    SettleNotice "issuer.settle_notice" { key: String, kind: NoticeKind } -> () where Computer, Internal
        => |home, p| home.settle_notice(&p.key, p.kind);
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
