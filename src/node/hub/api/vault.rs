//! The errors of the phone app's vault.

use crate::{
    api::{Code, Error, Exit},
    vault::VaultError,
};

impl Code {
    /// The text is no sign-in key.
    pub const SIGN_IN_KEY: Code = Code::new("sign_in_key");
    /// The hub has no vault for the sign-in key.
    pub const VAULT_UNKNOWN: Code = Code::new("vault_unknown");
    /// The hub was restored from a backup that lacks the vault.
    pub const VAULT_LOST: Code = Code::new("vault_lost");
    /// The vault has moved to a computer.
    pub const VAULT_MOVED: Code = Code::new("vault_moved");
    /// The sign-in key was replaced.
    pub const VAULT_REVOKED: Code = Code::new("vault_revoked");
    /// Another device has saved the vault meanwhile.
    pub const VAULT_CONFLICT: Code = Code::new("vault_conflict");
    /// The hub's vault is older than one that this device has seen.
    pub const VAULT_OUTDATED: Code = Code::new("vault_outdated");
    /// The hub's vault does not decrypt.
    pub const VAULT_DAMAGED: Code = Code::new("vault_damaged");
    /// The home is too large for a vault.
    pub const VAULT_FULL: Code = Code::new("vault_full");
}

impl From<VaultError> for Error {
    fn from(error: VaultError) -> Self {
        let (exit, code, hint) = match error {
            VaultError::Denied(denial) => return denial.into(),
            VaultError::Key(_) => {
                (Exit::Usage, Code::SIGN_IN_KEY, "copy the whole link from the app's Settings")
            }
            VaultError::Unknown => {
                (Exit::Refused, Code::VAULT_UNKNOWN, "check the link; an erased profile is gone")
            }
            VaultError::Lost { .. } => {
                (Exit::Refused, Code::VAULT_LOST, "open the app on the phone, which has a copy")
            }
            VaultError::Moved => (Exit::Refused, Code::VAULT_MOVED, "use a backup of that computer"),
            VaultError::Revoked => {
                (Exit::Refused, Code::VAULT_REVOKED, "copy the new link from the app's Settings")
            }
            VaultError::Conflict => {
                (Exit::Network, Code::VAULT_CONFLICT, "close the app on the phone, and try again")
            }
            VaultError::Outdated => (Exit::Refused, Code::VAULT_OUTDATED, "tell the hub's operator"),
            VaultError::Damaged => (Exit::Refused, Code::VAULT_DAMAGED, "tell the hub's operator"),
            VaultError::TooLarge => (Exit::Refused, Code::VAULT_FULL, "use Knack on a computer"),
            VaultError::Unreachable(_) => {
                (Exit::Network, Code::HUB_UNREACHABLE, "check the connection, and try again")
            }
        };
        Error::new(exit, error.to_string(), hint).with_code(code)
    }
}
