//! The weekly e-mail about new jobs.

use schemars::JsonSchema;
use serde::Deserialize;

use super::input::Body;
use crate::{
    api::{Error, jobs::alerts::AlertReport, place},
    client::Client,
};

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct JobAlertChoice {
    /// False ends the alert.
    active: bool,
    /// A search, as for `knack job search`. Without one, the published profile is matched.
    #[serde(default)]
    words: String,
    /// Where distances are measured from; for a profile by default its published area.
    town: Option<String>,
    /// The greatest distance; by default the travel distance.
    within_km: Option<u32>,
}

pub(super) async fn show(client: Client) -> Result<AlertReport, Error> {
    Ok(client.hub().job_alert().await?.into())
}

pub(super) async fn change(client: Client, Body(choice): Body<JobAlertChoice>) -> Result<AlertReport, Error> {
    let hub = client.hub();
    if !choice.active {
        return hub.end_job_alert().await.map(|()| AlertReport::default());
    }
    let town = choice.town.as_deref().map(place::town).transpose()?;
    let alert = hub.draft_job_alert(&choice.words, town, choice.within_km).await?;
    hub.set_job_alert(&alert).await?;
    Ok(Some(alert).into())
}
