//! What this home has published, as opposed to its draft.

use knackmesh_protocol::{summary::Content, time::Timestamp};
use serde::{Deserialize, Serialize};

use super::method::Method;
use crate::report::rfc3339;

/// Asks for the [`PublicationState`].
#[derive(Serialize, Deserialize)]
pub(crate) struct GetPublication;

impl Method for GetPublication {
    const NAME: &'static str = "publication.get";
    type Output = PublicationState;
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct PublicationState {
    /// What others can read now.
    pub published: Option<Content>,
    /// Whether the lease is in its last quarter.
    pub lease_ends_soon: bool,
    /// When the last lease ran out, unless it was renewed or withdrawn.
    #[serde(with = "rfc3339::optional")]
    pub lease_ended: Option<Timestamp>,
}
