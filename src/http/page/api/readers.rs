//! Who reads members' profiles at a hub.

use knackmesh_protocol::hub::directory::Hires;
use schemars::JsonSchema;
use serde::Deserialize;

use super::input::Body;
use crate::{
    api::{Error, schemas},
    client::{Client, console::readers::HubReaders},
};

/// Who the operator's log names.
const BY: &str = "API";

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ReaderChange {
    /// Its name or DID.
    organisation: String,
    /// For whom it hires.
    #[schemars(with = "Option<schemas::Hires>")]
    #[serde(default)]
    hires: Option<Hires>,
    /// By how much the usual limits are multiplied.
    factor: Option<u32>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PartnerReadingChange {
    /// Its domain, name or peer id.
    partner: String,
    /// Whether the employers that it has confirmed read profiles.
    reads: Option<bool>,
    /// By how much the usual limit for all of them is multiplied.
    factor: Option<u32>,
}

pub(super) async fn list(client: Client) -> Result<HubReaders, Error> {
    client.operated_hub().await?.console(BY).readers().await
}

pub(super) async fn organisation(
    client: Client,
    Body(change): Body<ReaderChange>,
) -> Result<HubReaders, Error> {
    client
        .operated_hub()
        .await?
        .console(BY)
        .change_reader(&change.organisation, change.hires, change.factor)
        .await?;
    list(client).await
}

pub(super) async fn partner(
    client: Client,
    Body(change): Body<PartnerReadingChange>,
) -> Result<HubReaders, Error> {
    client
        .operated_hub()
        .await?
        .console(BY)
        .change_partner_reading(&change.partner, change.reads, change.factor)
        .await?;
    list(client).await
}
