//! The messages of OpenID4VCI 1.0, OpenID4VP 1.0 and VCALM, for both ends of each. Nothing here reads a clock or asks a server.
//!
//! `docs/wallets.md` says what is supported, and `docs/dev/decisions/credentials.md` why.

pub mod asking;
pub mod issuing;
pub mod link;
pub mod offer;
pub mod request;
#[cfg(test)]
mod tests;
pub mod tickets;
pub mod vcalm;

use knackmesh_protocol::text::shown;
use serde_json::Value;

use crate::api::{Code, Error, Exit};

/// The grant type of a pre-authorized code.
const PRE_AUTHORIZED: &str = "urn:ietf:params:oauth:grant-type:pre-authorized_code";

/// The `typ` of a key proof, and of a signed request.
pub(crate) const PROOF_TYPE: &str = "openid4vci-proof+jwt";
pub const REQUEST_TYPE: &str = "oauth-authz-req+jwt";

/// An OAuth error response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Denial {
    pub error: &'static str,
    pub description: String,
}

impl Denial {
    pub fn new(error: &'static str, description: impl AsRef<str>) -> Self {
        // RFC 6749 section 5.2 allows printable ASCII without quotation marks and backslashes.
        let legal = |c: char| if matches!(c, ' '..='~') && !"\"\\".contains(c) { c } else { '\'' };
        Denial { error, description: shown(description.as_ref()).chars().map(legal).collect() }
    }

    pub fn invalid_request(description: impl AsRef<str>) -> Self {
        Denial::new("invalid_request", description)
    }
}

/// The texts in a list; none in anything else.
fn texts(list: &Value) -> Vec<&str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).collect()
}

/// The other party needs what this wallet cannot do.
fn unsupported(message: impl Into<String>) -> Error {
    Error::new(Exit::Refused, message, "use another wallet for this link, or ask its sender for a file")
        .with_code(Code::WALLET_UNSUPPORTED)
}

/// The other party's message breaks the standard.
pub fn malformed(message: impl Into<String>) -> Error {
    Error::new(Exit::Refused, message, "tell whoever sent you the link").with_code(Code::WALLET_PEER_REFUSED)
}
