//! The settings that a hub's rules depend on.

use std::collections::BTreeSet;

use super::Safeguard;
use crate::{
    hub::{HubAddress, moderation::Approval},
    limits::{HUB_BYTES_DEFAULT, HUB_MAILBOXES_DEFAULT},
};

/// What the operator decides.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The hub's name; may be empty.
    pub name: String,
    /// Where the operator is reached; may be empty.
    pub contact: String,
    /// Where the hub is.
    pub address: HubAddress,
    /// Whether a mailbox needs an invitation code.
    pub invited_only: bool,
    /// Whether the hub announces no cards and no public profiles.
    pub members_only: bool,
    /// Whether the hub has a public job board. Without one, strangers also get no lists of its organisations, and no trends.
    pub board: bool,
    /// Whether e-mail can be sent.
    pub mail: bool,
    /// What the operator has chosen to run the hub without.
    pub declined: BTreeSet<Safeguard>,
    /// What the hub's trial waits for; empty if it is none.
    pub trial_lacks: BTreeSet<Safeguard>,
    /// The quota of mailboxes.
    pub mailboxes_max: usize,
    /// The quota of bytes: messages, leases, folders, vaults and remembered ids.
    pub bytes_max: u64,
    /// Whether the disk is nearly full. The hub then acts as if its quota of bytes were used up.
    pub is_disk_low: bool,
    /// Whose jobs wait for the operator before the board shows them.
    #[doc(hidden)]
    pub approval: Approval,
    /// Whether only organisations that the directories list can begin a conversation with a member.
    #[doc(hidden)]
    pub listed_senders_only: bool,
    /// What licence documents are stored under, besides their seal. It is in no backup.
    #[doc(hidden)]
    pub document_key: [u8; 32],
}

impl Settings {
    /// A hub for anyone, with the default quotas and without e-mail.
    pub fn new(address: HubAddress) -> Self {
        Settings {
            name: String::new(),
            contact: String::new(),
            address,
            invited_only: false,
            members_only: false,
            board: true,
            mail: false,
            declined: BTreeSet::new(),
            trial_lacks: BTreeSet::new(),
            mailboxes_max: HUB_MAILBOXES_DEFAULT,
            bytes_max: HUB_BYTES_DEFAULT,
            is_disk_low: false,
            approval: Approval::default(),
            listed_senders_only: false,
            document_key: [0; 32],
        }
    }
}
