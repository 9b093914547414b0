//! What a stranger will see.

use knackmesh_protocol::{consent::Present, summary::Content};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::schemas;

/// What a stranger will see.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Preview")]
pub struct PreviewReport {
    /// The pseudonym.
    pub view: String,
    /// The node by which the holder is reached.
    pub node: String,
    /// Every published field.
    #[schemars(with = "schemas::Content")]
    pub content: Content,
    /// The same with what the holder chose to leave out; null where nothing is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<schemas::Content>")]
    pub all: Option<Content>,
    /// Who would get a presentation at once, if published so.
    #[schemars(with = "schemas::Present")]
    pub present: Present,
    /// The encoded size in bytes, without the signature.
    pub bytes: usize,
    /// Whether the proofs link the pseudonym to the DID, or to an earlier publication.
    #[serde(default)]
    pub linked: bool,
    /// Credentials that are kept and not published, and proofs that could not be attached, and why.
    pub left_out: Vec<String>,
}
