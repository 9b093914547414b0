//! Pickups: issuing to names and e-mail addresses, and collecting by a code.

use schemars::JsonSchema;
use serde::Deserialize;

use super::input::{Body, Path, query_parameters};
use crate::{
    api::Error,
    client::{
        Client,
        issuer::{Certificate, Collection, Pickup, PickupFilter, PickupPage, PickupRow, Prepared},
    },
};

query_parameters! {
    struct Which {
        /// Text in the name, the address or the achievement.
        text: Option<String>,
        /// The name of a batch.
        batch: Option<String>,
        /// How many rows to skip; a response has at most 256.
        from: Option<u64>,
    }
}

#[derive(Deserialize, JsonSchema)]
pub(super) struct Numbered {
    /// The pickup's number.
    number: u64,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewPickups {
    /// If one is invalid, none is created.
    certificates: Vec<Certificate>,
    /// Also for people whose earlier one was revoked.
    #[serde(default)]
    award_revoked: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewCode {
    /// A corrected e-mail address.
    email: Option<String>,
    /// How long the code is valid. Default: 30 days.
    code_valid_for_ms: Option<u64>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PickupCorrection {
    /// The recipient's correct name.
    name: String,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PickupRevocation {
    /// For your own records; it is not published.
    reason: Option<String>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PastedCode {
    /// A collection code, or a text that holds one.
    code: String,
    /// After the state `needs_code`: the code that the issuer has sent to the certificate's e-mail address.
    #[serde(default)]
    address_code: Option<String>,
}

pub(super) async fn list(client: Client, Which { text, batch, from }: Which) -> Result<PickupPage, Error> {
    client
        .issuer()
        .pickups(&PickupFilter { text, batch, skip: from.unwrap_or(0), ..PickupFilter::default() })
        .await
}

pub(super) async fn show(client: Client, Path(Numbered { number }): Path<Numbered>) -> Result<Pickup, Error> {
    client.issuer().pickup(number).await
}

pub(super) async fn create(client: Client, Body(new): Body<NewPickups>) -> Result<Vec<Prepared>, Error> {
    let plan = client.issuer().check_pickups(new.certificates, new.award_revoked).await?;
    client.issuer().create_pickups(&plan).await
}

pub(super) async fn resend(
    client: Client,
    Path(Numbered { number }): Path<Numbered>,
    Body(new): Body<NewCode>,
) -> Result<Pickup, Error> {
    client.issuer().resend_pickup(number, new.email, new.code_valid_for_ms).await
}

pub(super) async fn correct(
    client: Client,
    Path(Numbered { number }): Path<Numbered>,
    Body(correction): Body<PickupCorrection>,
) -> Result<PickupRow, Error> {
    client.issuer().correct_name(number, &correction.name).await
}

pub(super) async fn revoke(
    client: Client,
    Path(Numbered { number }): Path<Numbered>,
    Body(revocation): Body<PickupRevocation>,
) -> Result<PickupRow, Error> {
    client.issuer().revoke_pickup(number, revocation.reason).await
}

pub(super) async fn collect(client: Client, Body(pasted): Body<PastedCode>) -> Result<Collection, Error> {
    client.wallet().collect_with(&pasted.code, pasted.address_code.as_deref()).await
}

pub(super) async fn collections(client: Client) -> Result<Vec<Collection>, Error> {
    client.wallet().collections().await
}
