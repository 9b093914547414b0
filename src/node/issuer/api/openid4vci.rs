//! OpenID4VCI: handing pickups to wallets, and collecting what other issuers offer.

use knackmesh_protocol::{
    credential::Format,
    key::{Algorithm, Did},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::Code;

impl Code {
    /// A text is no link for a wallet, or a damaged one.
    pub const WALLET_LINK_INVALID: Code = Code::new("wallet_link_invalid");
    /// The other party needs something that this wallet does not support.
    pub const WALLET_UNSUPPORTED: Code = Code::new("wallet_unsupported");
    /// The other party's server refused, or its answer is malformed.
    pub const WALLET_PEER_REFUSED: Code = Code::new("wallet_peer_refused");
    /// The home has no wallet server, or it does not run.
    pub const WALLET_SERVER_NEEDED: Code = Code::new("wallet_server_needed");
    /// A file is an issuer's e-mail or printable certificate, with a code or link that collects the credential.
    pub const CERTIFICATE_TO_COLLECT: Code = Code::new("certificate_to_collect");
    /// The issuer asks for a transaction code.
    pub const PIN_NEEDED: Code = Code::new("pin_needed");
    /// The transaction code is wrong.
    pub const PIN_WRONG: Code = Code::new("pin_wrong");
}

/// How a phone wallet collects a pickup. It also takes the PIN, or a code that is e-mailed to the recipient.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct WalletLinks {
    /// The interaction URL, which the QR code holds. A browser shows a page with a button for each kind of wallet.
    pub url: String,
    /// The credential offer of an SD-JWT VC (`dc+sd-jwt`).
    pub sd_jwt_offer: String,
    /// The credential offer of an Open Badge 3.0 (`ldp_vc`).
    pub ldp_offer: String,
    /// The transaction code. Give it to the recipient by another channel than the link.
    pub pin: Option<String>,
}

/// What a pickup's link leads to.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Offered {
    pub achievement: String,
    pub issuer_name: String,
    pub preferred: Format,
    pub has_pin: bool,
    pub expires: Timestamp,
    /// The credential, if it was just collected in a VCALM exchange. Nothing else is offered then.
    pub redelivery: Option<String>,
    /// Whether a wallet collected it by OpenID4VCI, in the format `preferred`. Only that wallet's key gets it again.
    #[serde(default)]
    pub is_collected: bool,
    /// Whether it is work evidence, which has no form as an SD-JWT.
    #[serde(default)]
    pub is_evidence: bool,
    /// The first letter and the domain of the address whose code the link still lacks.
    #[serde(default)]
    pub unproven: Option<String>,
}

/// A wallet that has proven control of a DID.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct WalletClaim {
    /// The last part of the pickup's link.
    pub id: String,
    pub holder: Did,
    pub format: Format,
    /// The origin of the wallet server, which publishes the credential's status.
    pub url: String,
    /// Whether it came by a VCALM exchange, which asks for no transaction code.
    pub by_exchange: bool,
    /// The holder's verification method, if its key proof named that.
    #[serde(default)]
    pub kid: Option<String>,
    /// When its access token was minted; `None` in an exchange.
    #[serde(default)]
    pub started: Option<Timestamp>,
}

/// How a key proof names the holder's key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum KeyBinding {
    Jwk,
    DidKey,
    DidJwk,
}

/// What a key proof states.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct KeyProof {
    pub algorithm: Algorithm,
    pub binding: KeyBinding,
    pub audience: String,
    pub nonce: Option<String>,
    pub client_id: Option<String>,
}
