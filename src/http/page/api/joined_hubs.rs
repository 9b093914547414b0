//! The members-only hubs that an employer has joined.

use schemars::JsonSchema;
use serde::Deserialize;

use super::input::Body;
use crate::{
    api::{Error, hub::employer::JoinedHub},
    client::Client,
};

/// An invitation for employers.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct EmployerInvitation {
    /// A link, or `ADDRESS#CODE`.
    invitation: String,
}

pub(super) async fn list(client: Client) -> Result<Vec<JoinedHub>, Error> {
    client.hub().joined().await
}

pub(super) async fn join(client: Client, Body(body): Body<EmployerInvitation>) -> Result<JoinedHub, Error> {
    client.hub().join(&body.invitation).await
}
