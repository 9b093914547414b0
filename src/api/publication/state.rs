//! What this home has published, as opposed to its draft.

use knackmesh_protocol::{
    summary::{Claim, Content},
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{StatusReport, method::Method, rfc3339, schemas};

/// Asks for the [`PublicationState`].
#[derive(Serialize, Deserialize)]
pub(crate) struct GetPublication;

impl Method for GetPublication {
    const NAME: &'static str = "publication.get";
    type Output = PublicationState;
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) struct PublicationState {
    /// What others can read now.
    #[schemars(with = "Option<schemas::Content>")]
    pub published: Option<Content>,
    /// Whether other nodes may hold a copy: this node was connected while it was published.
    pub shared: bool,
    /// When the lease ends, once it is in its last quarter.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub lease_ending: Option<Timestamp>,
    /// When the last lease ran out, unless it was renewed or withdrawn.
    #[serde(with = "rfc3339::optional")]
    #[schemars(with = "Option<schemas::DateTime>")]
    pub lease_ended: Option<Timestamp>,
}

impl PublicationState {
    /// Whether something is published, and it is not this draft. Proofs are attached only when publishing.
    pub fn differs_from(&self, draft: &Content) -> bool {
        let stated = |claim: &Claim| {
            (claim.skill().clone(), claim.level(), claim.tier(), claim.backing().map(|b| b.issuer.clone()))
        };
        self.published.as_ref().is_some_and(|published| {
            published.terms() != draft.terms()
                || published.claims().iter().map(stated).ne(draft.claims().iter().map(stated))
        })
    }
}

/// The state of the node and of its publication.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Status")]
pub(crate) struct FullStatus<N = StatusReport, P = PublicationState> {
    #[serde(flatten)]
    pub node: N,
    #[serde(flatten)]
    pub publication: P,
}
