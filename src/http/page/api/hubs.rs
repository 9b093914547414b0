//! The hubs that the home uses.

use schemars::JsonSchema;
use serde::Deserialize;

use super::input::Body;
use crate::{
    api::{
        Error,
        hub::membership::{HubChange, HubList, HubRow, UseHub},
    },
    client::Client,
};

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct LeaveHub {
    /// Its domain, name or peer id; needed if there are two.
    hub: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct MailCode {
    /// The code from the e-mail.
    code: String,
}

pub(super) async fn list(client: Client) -> Result<HubList, Error> {
    client.hub().list().await
}

pub(super) async fn use_hub(client: Client, Body(request): Body<UseHub>) -> Result<HubChange, Error> {
    client.hub().use_hub(&request).await
}

pub(super) async fn confirm(client: Client, Body(mail): Body<MailCode>) -> Result<HubRow, Error> {
    client.hub().confirm_mail(&mail.code).await
}

pub(super) async fn leave(client: Client, Body(which): Body<LeaveHub>) -> Result<HubChange, Error> {
    client.hub().leave(which.hub.as_deref()).await
}
