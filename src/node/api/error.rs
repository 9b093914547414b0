//! Why a request failed.

use std::{borrow::Cow, fmt};

use knackmesh_protocol::version::OtherVersion;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{home::HomeError, mail::MailError, store::StoreError, taxonomies::TaxonomyError};

/// Exit codes of the command line. They are stable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[repr(u8)]
pub enum Exit {
    /// Something failed.
    Failed = 1,
    /// The command was not understood.
    Usage = 2,
    /// A credential is not verified, or its status is stale.
    NotVerified = 3,
    /// There is no consent.
    NoConsent = 4,
    /// Refused by policy.
    Refused = 5,
    /// The network was not reached.
    Network = 6,
}

/// The stable name of an error, such as `node_stopped`. Programs match on it, and the web UI words its own advice by it.
///
/// An error without a name of its own has that of its exit code. A later version may give it a more specific one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct Code(Cow<'static, str>);

impl Code {
    /// The node ended while it was needed.
    pub const NODE_STOPPED: Code = Code::new("node_stopped");
    /// The node runs another version than the command, and must be restarted.
    pub const VERSION_MISMATCH: Code = Code::new("version_mismatch");
    /// The phone app lacks the operation.
    pub const NEEDS_COMPUTER: Code = Code::new("needs_computer");

    /// Another node was not reached.
    pub const PEER_UNREACHABLE: Code = Code::new("peer_unreachable");
    /// Another node or a hub runs an older version, and must be upgraded.
    pub const PEER_OUTDATED: Code = Code::new("peer_outdated");
    /// Another node or a hub runs a newer version, so this program must be upgraded.
    pub const UPGRADE_NEEDED: Code = Code::new("upgrade_needed");
    /// Another node does not take this kind of request.
    pub const PEER_UNSUPPORTED: Code = Code::new("peer_unsupported");
    /// Another node is over its rate limit or capacity.
    pub const PEER_BUSY: Code = Code::new("peer_busy");

    #[doc(hidden)]
    pub const fn new(name: &'static str) -> Code {
        Code(Cow::Borrowed(name))
    }

    /// The name, in snake case.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl From<Exit> for Code {
    fn from(exit: Exit) -> Code {
        Code::new(match exit {
            Exit::Failed => "failed",
            Exit::Usage => "usage",
            Exit::NotVerified => "not_verified",
            Exit::NoConsent => "no_consent",
            Exit::Refused => "refused",
            Exit::Network => "network",
        })
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Why an operation failed, and what to try.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema, thiserror::Error)]
#[error("{message}")]
#[schemars(rename = "Refusal")]
pub struct Error {
    /// The exit code of a command that fails so.
    pub exit: Exit,
    /// What failed.
    pub message: String,
    /// What to try.
    pub hint: String,
    /// Its stable name.
    pub code: Code,
}

impl From<MailError> for Error {
    fn from(error: MailError) -> Self {
        let (exit, hint) = match error {
            MailError::Settings(_) => (Exit::Usage, "correct [mail] in hub.toml"),
            MailError::Recipient => (Exit::Usage, "give an address such as you@example.org"),
            MailError::NeedsToken(_) => (Exit::Refused, crate::mail::TOKEN_HINT),
            MailError::Address(_) | MailError::Mailbox(_) => {
                (Exit::Refused, "check the address, or try another")
            }
            MailError::Account(_)
            | MailError::Refused(_)
            | MailError::Deferred(_)
            | MailError::Busy(_)
            | MailError::Expired
            | MailError::Unconfirmed(_) => {
                (Exit::Refused, "check the login and the sender under [mail] in hub.toml")
            }
            MailError::OwnDomainsOnly(_) => (
                Exit::Refused,
                "log in at the relay, or have it trust this machine (`mynetworks` in Postfix)",
            ),
            MailError::Command(_) => {
                (Exit::Failed, "see the hub's log; after a change of `command`, run `knack hub set-up` again")
            }
            MailError::Unreachable(_) => {
                (Exit::Network, "check the host, port, TLS and `ca` under [mail] in hub.toml")
            }
        };
        Error::new(exit, error.to_string(), hint)
    }
}

impl Error {
    /// Says which side must upgrade. `who` names the other.
    #[doc(hidden)]
    pub fn of_version(who: &str, version: OtherVersion) -> Error {
        let (hint, code) = match version {
            OtherVersion::Older => ("ask whoever runs it to install the newest release", Code::PEER_OUTDATED),
            OtherVersion::Newer => ("install the newest release", Code::UPGRADE_NEEDED),
        };
        Error::new(Exit::Network, format!("{who} {version}"), hint).with_code(code)
    }

    /// The other side's version, if that is the cause.
    pub fn other_version(&self) -> Option<OtherVersion> {
        match &self.code {
            code if *code == Code::PEER_OUTDATED => Some(OtherVersion::Older),
            code if *code == Code::UPGRADE_NEEDED => Some(OtherVersion::Newer),
            _ => None,
        }
    }

    #[doc(hidden)]
    pub fn new(exit: Exit, message: impl Into<String>, hint: impl Into<String>) -> Self {
        Error { exit, message: message.into(), hint: hint.into(), code: exit.into() }
    }

    #[doc(hidden)]
    pub fn with_code(self, code: Code) -> Self {
        Error { code, ..self }
    }
}

impl From<HomeError> for Error {
    fn from(e: HomeError) -> Self {
        Error::new(Exit::Failed, e.to_string(), e.hint())
    }
}

impl From<TaxonomyError> for Error {
    fn from(e: TaxonomyError) -> Self {
        Error::new(Exit::Usage, e.message, e.hint)
    }
}

impl From<StoreError> for Error {
    fn from(e: StoreError) -> Self {
        Error::new(Exit::Failed, e.to_string(), e.hint())
    }
}
