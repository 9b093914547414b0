//! Publishing a summary, and the consent behind it.

pub mod certified;
pub mod consent;
pub(crate) mod preview;
pub mod proofs;
pub mod report;
pub mod state;
pub mod visibility;

use serde::{Deserialize, Serialize};

pub use self::visibility::{
    Field, HiddenMatch, HideOffer, HideReason, Outlook, Visibility, VisibilityReport, Withheld,
};
use crate::api::Code;
pub use crate::store::{NETWORK, Shared};

crate::api::method::operations! {
    publication::certified, publication::consent, publication::consent_record, publication::draft,
    publication::exposure, publication::hiding, publication::node, publication::offers, publication::proofs,
    publication::renewal, publication::state, publication::visibility, publication::words,
}

impl Code {
    /// The number or DID names no entry in the record of consent.
    pub const CONSENT_NOT_FOUND: Code = Code::new("consent_not_found");
}

/// Whether proofs are attached to what is published.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProofsOrder {
    /// Whether any are.
    pub attach: bool,
    /// Whether by such as link the pseudonym to the home's DID, or to an earlier publication.
    pub linkable: bool,
}

/// Which claims are published. Where nothing is said, as in the last publication.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClaimsOrder {
    /// These alone, by URI or name; all of them where `all` is the only one.
    #[serde(default)]
    pub show: Vec<String>,
    /// All but these, by URI, name or number in the preview.
    #[serde(default)]
    pub leave_out: Vec<String>,
}
