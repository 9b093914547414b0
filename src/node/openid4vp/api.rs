//! OpenID4VP: asking wallets for presentations, and answering other verifiers.

use knackmesh_protocol::{credential::Format, query::Query, time::Timestamp};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::api::{Code, Error, Exit, PresentationReport, SkillRow, rfc3339};

crate::api::method::operations! {
    openid4vp,
}

impl Code {
    /// The presentation request is unknown, has expired, or was answered.
    pub const ASK_CLOSED: Code = Code::new("ask_closed");
    /// A presentation request is not authentic.
    pub const REQUEST_NOT_AUTHENTIC: Code = Code::new("request_not_authentic");
    /// The holder's credentials, or those chosen, do not answer a presentation request.
    pub const REQUEST_UNANSWERABLE: Code = Code::new("request_unanswerable");
}

/// A presentation request, as its verifier keeps it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Ask {
    /// The last part of its links. Whoever has it can answer, and cannot read the outcome.
    pub id: String,
    /// The origin of the wallet server.
    pub url: String,
    #[doc(hidden)]
    pub verifier: VerifierName,
    /// What is asked, for people.
    pub description: String,
    /// The skills that are asked for; `None` where the owner wrote the DCQL query.
    #[doc(hidden)]
    pub skills: Option<Query>,
    #[doc(hidden)]
    pub dcql: Value,
    #[doc(hidden)]
    pub nonce: String,
    /// The seed of the key that the response must be encrypted for.
    #[doc(hidden)]
    pub encryption: Option<[u8; 32]>,
    /// Until when it can be answered.
    pub expires: Timestamp,
    /// The web UI session that began it.
    #[doc(hidden)]
    pub session: Option<String>,
    /// Why the latest response was not accepted.
    pub refused: Option<String>,
    /// The wallet's answer.
    pub outcome: Option<Outcome>,
    #[doc(hidden)]
    pub viewer: Option<Viewer>,
}

impl Ask {
    /// Whether it can still be answered.
    #[doc(hidden)]
    pub fn check_open(&self, now: Timestamp) -> Result<(), Error> {
        match self.outcome {
            Some(_) => Err(closed("was already answered")),
            None if self.expires <= now => Err(closed("has expired")),
            None => Ok(()),
        }
    }
}

pub fn closed(why: &str) -> Error {
    Error::new(Exit::Refused, format!("the request {why}"), "ask for a new link").with_code(Code::ASK_CLOSED)
}

/// Who asks.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct VerifierName {
    pub client_id: String,
    pub name: Option<String>,
}

/// The holder's browser, which sees the outcome if it brings both its cookie and the response code.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Viewer {
    /// The digest of the cookie.
    pub browser: String,
    /// The digest of the response code.
    pub response_code: String,
}

/// What came of a presentation request.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Outcome {
    /// When the wallet answered.
    #[serde(with = "rfc3339")]
    pub at: Timestamp,
    /// The wallet's error code, such as `access_denied`, if it sent no presentation.
    pub declined: Option<String>,
    /// Whether the verified credentials meet the request. Self-issued ones and those of distrusted issuers do not count.
    pub meets: bool,
    /// Whether those of issuers on the trust list alone do.
    pub recognised: bool,
    /// What it sent.
    pub presentations: Vec<Received>,
}

/// A presentation with its checks.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Received {
    /// The checks.
    #[serde(flatten)]
    pub report: PresentationReport,
    /// What each credential of the report states, in the same order.
    pub stated: Vec<Stated>,
}

/// What a presented credential states.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Stated {
    /// What the issuer calls itself.
    pub issuer_name: Option<String>,
    /// Its skills.
    pub skills: Vec<SkillRow>,
    /// All that was disclosed, where the owner wrote the DCQL query.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claims: Option<Map<String, Value>>,
}

/// A verifier's request, as the holder's home answers it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ShareOrder {
    pub dcql: Value,
    pub client_id: String,
    pub nonce: String,
    /// What the consent record calls the verifier.
    pub recipient: String,
    pub proof: Format,
    /// Beginnings of the ids of the credentials that may be used; any, if there are none.
    pub only: Vec<String>,
    /// The [`SharedRow::consent`] of each row that the holder agreed to. `None` previews: nothing is recorded or returned to send.
    pub agreed: Option<Vec<String>>,
}

/// What answers a request.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Shared {
    /// The credentials that would be sent.
    pub rows: Vec<SharedRow>,
    /// Credentials that have expired or were revoked, each with the reason.
    pub left_out: Vec<String>,
}

/// One credential for one part of a request.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SharedRow {
    /// The part of the DCQL query.
    pub query: String,
    /// The credential's id in the wallet.
    pub id: String,
    /// Its name.
    pub credential: String,
    /// Its issuer's DID.
    pub issuer: String,
    /// What the issuer calls itself.
    pub issuer_name: Option<String>,
    /// Whether its format discloses all of it.
    pub whole: bool,
    /// The skills that the verifier sees.
    pub skills: Vec<SkillRow>,
    /// The other claims that are disclosed, each as `path: value`.
    pub claims: Vec<String>,
    /// Names exactly this disclosure, and begins with `id`.
    pub consent: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[doc(hidden)]
    pub presentation: String,
}
