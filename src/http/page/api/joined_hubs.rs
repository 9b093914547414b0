//! The hubs that an employer has joined.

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

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct EmployerMail {
    /// The peer id, name or domain of a joined hub.
    hub: String,
    /// Empty to end notifications.
    address: String,
    /// `en` or `de`.
    language: Option<String>,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct EmployerMailCode {
    /// From the e-mail.
    code: String,
}

pub(super) async fn set_mail(client: Client, Body(body): Body<EmployerMail>) -> Result<JoinedHub, Error> {
    client.hub().set_joined_mail(&body.hub, &body.address, body.language.as_deref().unwrap_or("en")).await
}

pub(super) async fn confirm(client: Client, Body(body): Body<EmployerMailCode>) -> Result<JoinedHub, Error> {
    client.hub().confirm_joined_mail(&body.code).await
}
