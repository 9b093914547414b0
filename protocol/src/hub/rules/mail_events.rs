//! What a hub's e-mails report.

use serde::{Deserialize, Serialize};

use super::AccountChange;
use crate::time::Timestamp;

/// What an e-mail reports. The names are stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MailEvent {
    /// Somebody has written to the member for the first time.
    Request,
    /// Access to her vault has changed.
    AccountChanged {
        /// How.
        change: AccountChange,
        /// What the operator finds her by.
        reference: String,
    },
    /// A restore has left the hub without her vault, since the backup had it under a revoked key.
    VaultLost,
    /// A message has come in a conversation in which she has written.
    Message,
    /// The operator has decided something that concerns her.
    Decision,
    /// The weekly e-mail of a job alert.
    #[doc(hidden)]
    Jobs(Box<crate::hub::alerts::Digest>),
    /// Her series has ended at this instant.
    Expired(Timestamp),
    /// She has not published since.
    StillExpired(Timestamp),
    /// The confirmation of her licence of this name ends at this instant.
    ConfirmationEnds(String, Timestamp),
    /// One of her shares ends at this instant.
    ShareEnds(Timestamp),
    /// What is deleted when, unless she returns.
    Deletion {
        /// Her mailbox and her address.
        mailbox: Option<Timestamp>,
        /// Her vault.
        vault: Option<Timestamp>,
    },
    /// Her certificates from the issuer of this name stop verifying at this instant.
    StatusEnds(String, Timestamp),
    /// Her consent to a staff map ends at this instant.
    StaffConsentEnds(Timestamp),
    /// Only confirmed employers read her profile from now on.
    Narrowed {
        /// Whether it was public.
        was_public: bool,
    },
}
