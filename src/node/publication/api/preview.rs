//! What the readers of a profile will see.

use knackmesh_protocol::{
    consent::{Present, Readers},
    hub::audience::Hidden,
    summary::Content,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::visibility::{Field, Withheld};
use crate::api::schemas;

/// What the readers of a profile will see, and who they are.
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
    /// Who can read it.
    #[schemars(with = "schemas::Readers")]
    pub readers: Readers,
    /// Whom the owner hides from.
    #[schemars(with = "Vec<schemas::Hidden>")]
    pub hidden: Vec<Hidden>,
    /// How many employers her hub has for that audience; null for everybody, or if it did not answer.
    pub employers: Option<u32>,
    /// What strangers get in place of a profile for employers; null for nothing.
    #[schemars(with = "Option<schemas::Content>")]
    pub card: Option<Content>,
    /// The credentials of issuers that she hides from.
    pub withheld: Vec<Withheld>,
    /// The fields that she has stated, and not ticked for everybody.
    pub unticked: Vec<Field>,
}
