//! Discreet publication, further profiles, exports of personal data, and erasing.

use schemars::JsonSchema;
use serde::Deserialize;

use super::input::{Body, invalid};
use crate::{
    api::Error,
    client::{
        Client,
        inquiry::Attachment,
        privacy::{Erase, ErasePlan, EraseReport, Exposure},
        profiles::{CreatedProfile, NewProfile, ProfileRow},
    },
};

/// The switch "My employer must not recognise me".
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Discreet {
    discreet: bool,
}

/// Credentials for another profile.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CredentialsToCopy {
    /// Their ids, or the beginnings of them.
    credentials: Vec<String>,
    /// The profile's name.
    to: String,
}

/// An erasure, which cannot be undone.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct EraseOrder {
    /// What is erased: `everything`, or for one profile its name.
    confirm: String,
    /// Delete the keys although something is unconfirmed, or others depend on the home.
    #[serde(default)]
    force: bool,
    /// How long confirmations are waited for.
    wait_ms: Option<u64>,
}

impl EraseOrder {
    fn order(&self) -> Erase {
        let wait_ms = self.wait_ms.unwrap_or(Erase::default().wait_ms);
        Erase { force: self.force, wait_ms }
    }
}

/// A candidate whose data is exported.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ExportOrder {
    /// The number of an inquiry, a candidate number, a pseudonym or a DID.
    who: String,
}

pub(super) async fn exposure(client: Client) -> Result<Exposure, Error> {
    let draft = client.publication().review(None, Vec::new()).await?;
    client.privacy().exposure(draft.as_ref().map(|draft| &draft.content)).await
}

pub(super) async fn set_discreet(client: Client, Body(body): Body<Discreet>) -> Result<Exposure, Error> {
    client.privacy().set_discreet(body.discreet).await?;
    exposure(client).await
}

pub(super) async fn profiles(client: Client) -> Result<Vec<ProfileRow>, Error> {
    client.profiles().list().await
}

pub(super) async fn create(client: Client, Body(new): Body<NewProfile>) -> Result<CreatedProfile, Error> {
    client.profiles().create(new).await
}

pub(super) async fn renew(client: Client, Body(new): Body<NewProfile>) -> Result<CreatedProfile, Error> {
    client.profiles().renew(new).await
}

pub(super) async fn copy(
    client: Client,
    Body(body): Body<CredentialsToCopy>,
) -> Result<Vec<ProfileRow>, Error> {
    client.profiles().copy_credentials(&body.credentials, &body.to).await?;
    profiles(client).await
}

pub(super) async fn remove(client: Client, Body(body): Body<EraseOrder>) -> Result<EraseReport, Error> {
    client.profiles().remove(&body.confirm, body.order()).await
}

pub(super) async fn export(client: Client) -> Result<Attachment, Error> {
    Ok(Attachment::new("my-data.zip", client.privacy().export().await?.archive()?))
}

pub(super) async fn export_candidate(
    client: Client,
    Body(body): Body<ExportOrder>,
) -> Result<Attachment, Error> {
    Ok(Attachment::new("candidate.zip", client.privacy().export_candidate(&body.who).await?.archive()?))
}

pub(super) async fn erase_plan(client: Client) -> Result<ErasePlan, Error> {
    client.privacy().erase_plan().await
}

pub(super) async fn erase(client: Client, Body(body): Body<EraseOrder>) -> Result<EraseReport, Error> {
    if body.confirm != "everything" {
        return Err(invalid("confirm", "it must be `everything`"));
    }
    client.privacy().erase(body.order()).await
}
