//! Publishing, withdrawing, and the records of consent.

use knackmesh_protocol::consent::Present;
use schemars::JsonSchema;
use serde::Deserialize;

use super::input::{Body, Page, query_parameters};
use crate::{
    api::{
        ConsentRow, Error,
        publication::{
            GetLevelChoices,
            certified::{ChooseLevel, LevelChoice},
            proofs::OfferedPreview,
            report::{PublishReport, WithdrawReport},
            visibility::{SightingRow, Visibility, VisibilityReport},
        },
        schemas,
    },
    client::{Client, publication::Publish},
};

query_parameters! {
    struct Policy {
        /// Who would get a presentation at once.
        #[schemars(with = "Option<schemas::Present>")]
        present: Option<Present>,
    }
}

/// A publication. What is left out is as for `knack publish`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Publication {
    lease_ms: Option<u64>,
    /// When absent, the policy of the last publication; at first `ask`.
    #[schemars(with = "Option<schemas::Present>")]
    present: Option<Present>,
    /// The issuers whose credentials are proven from now on, by name or DID; or `all`, `proposed` or `none`. When absent, the
    /// last choice; at first nobody.
    proofs_from: Option<Vec<String>>,
    /// Who may read it from now on. When absent, the last choice; at first confirmed employers, or everybody without a hub.
    visibility: Option<Visibility>,
}

/// A new choice of readers.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct VisibilityChange {
    /// It replaces all that `GET /visibility` returns.
    visibility: Visibility,
}

pub(super) async fn preview(client: Client, Policy { present }: Policy) -> Result<OfferedPreview, Error> {
    client.publication().preview_with_offers(Publish { present, ..Publish::default() }).await
}

pub(super) async fn publish(client: Client, Body(body): Body<Publication>) -> Result<PublishReport, Error> {
    let lease_ms = match body.lease_ms {
        Some(lease_ms) => lease_ms,
        None => client.publication().default_lease_ms().await?,
    };
    client
        .publication()
        .publish(Publish {
            lease_ms,
            present: body.present,
            proofs_from: body.proofs_from,
            visibility: body.visibility,
            ..Publish::default()
        })
        .await
}

pub(super) async fn visibility(client: Client) -> Result<Visibility, Error> {
    client.publication().visibility().await
}

pub(super) async fn set_visibility(
    client: Client,
    Body(body): Body<VisibilityChange>,
) -> Result<VisibilityReport, Error> {
    client.publication().set_visibility(body.visibility).await
}

pub(super) async fn sightings(client: Client, page: Page) -> Result<Vec<SightingRow>, Error> {
    Ok(page.of(client.publication().seen_by().await?.into_iter().map(Into::into).collect()))
}

pub(super) async fn levels(client: Client) -> Result<Vec<LevelChoice>, Error> {
    client.call(GetLevelChoices).await
}

pub(super) async fn choose_level(
    client: Client,
    Body(choice): Body<ChooseLevel>,
) -> Result<Vec<LevelChoice>, Error> {
    client.call(choice).await?;
    levels(client).await
}

pub(super) async fn withdraw(client: Client) -> Result<WithdrawReport, Error> {
    client.publication().withdraw().await
}

pub(super) async fn consent(client: Client, page: Page) -> Result<Vec<ConsentRow>, Error> {
    Ok(page.of(client.publication().consents(page.end(), false).await?))
}

pub(super) async fn seen_by(client: Client, page: Page) -> Result<Vec<ConsentRow>, Error> {
    Ok(page.of(client.publication().consents(page.end(), true).await?))
}
