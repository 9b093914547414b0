//! The copies that a home fetches from its issuers, and whose copies its owner publishes as proofs.

use knackmesh_protocol::{
    hub::HubAddress,
    id::{Id, NodeId},
    key::{Did, PublicKey},
    skill::SkillId,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, PreviewReport};

impl Code {
    /// No credential of this home is of an issuer with that name or DID, or those of several are.
    pub const PROOF_ISSUER_UNKNOWN: Code = Code::new("proof_issuer_unknown");
}

/// An issuer whose credentials a summary can prove. It can recognise its own copy, and so learn whose summary that is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ProofOffer {
    /// Its DID.
    #[schemars(with = "String")]
    pub issuer: Did,
    /// The name that its credentials state.
    pub name: Option<String>,
    /// Whether it is proposed: it is not known to be an employer.
    pub proposed: bool,
    /// Whether the owner has said yes or no to it before.
    pub decided: bool,
    /// Whether its proofs are in this draft.
    pub chosen: bool,
    /// Whether it has sent copies. Those of a chosen issuer are added when they arrive.
    pub has_copies: bool,
    /// The claims that its proofs cover in this draft.
    #[schemars(with = "Vec<String>")]
    pub proven: Vec<SkillId>,
    /// Of a chosen issuer, the titles of the credentials that stay on request because the summary is full.
    pub on_request: Vec<String>,
}

/// A preview, and the issuers whose credentials it could prove.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "PreviewWithOffers")]
pub struct OfferedPreview {
    /// What would be published.
    #[serde(flatten)]
    pub preview: PreviewReport,
    /// The issuers.
    pub proof_offers: Vec<ProofOffer>,
}

/// Whose fetched copies a draft has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Issuers {
    /// Those that the owner chose before.
    #[default]
    Remembered,
    /// Those, and the proposed ones on which the owner has not decided.
    Proposed,
    /// These, by DID or name; or `all`, `proposed` or `none`.
    Named(Vec<String>),
}

/// A node that may be an issuer's.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    pub node: NodeId,
    pub addresses: Vec<String>,
    pub hubs: Vec<HubAddress>,
}

/// A credential that lacks its copies, and who may be asked for them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Uncopied {
    pub id: Id,
    pub text: String,
    /// What the key of its copies derives from.
    pub topic: Id,
    /// The node that it was collected from.
    pub source: Option<Source>,
    /// The key that signed it. A request that is sealed to it tells no other node anything.
    pub issuer_key: Option<PublicKey>,
    /// The nodes of the team that it was awarded in.
    pub team: Vec<Source>,
    /// Whether its issuer may learn this node's peer id: it knows it from the collection, or the owner chose it.
    pub may_dial: bool,
}
