//! Searching, the shortlist, and the place by which searches find the owner.

use knackmesh_protocol::place::{Hours, Within};
use schemars::JsonSchema;
use serde::Deserialize;

use super::input::Body;
use crate::{
    api::{
        Error, Exit, ListedRow,
        place::{self, GetPlace, Place, PlaceReport},
        search::GiveFeedback,
    },
    client::{
        Client,
        search::{Feedback, FeedbackReport, Query, SearchReport},
    },
};

/// A search. What is left out is as for `knack query`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Search {
    query: String,
    /// A town: only people who published an area near it.
    near: Option<String>,
    /// The distance from that town: 30 unless given, at most 200.
    within_km: Option<u32>,
    /// `full-time` or `part-time`: leaves out people who want only the other.
    #[schemars(with = "Option<String>")]
    hours: Option<Hours>,
    top: Option<usize>,
    deadline_ms: Option<u64>,
    purpose: Option<String>,
    retention_days: Option<u32>,
    contact: Option<String>,
}

pub(super) async fn query(client: Client, Body(search): Body<Search>) -> Result<SearchReport, Error> {
    let town = search.near.as_deref().map(place::town).transpose()?;
    if town.is_none() && search.within_km.is_some() {
        return Err(Error::new(Exit::Usage, "`within_km` needs a town", "add `near`"));
    }
    let default = Query::new("");
    let query = Query {
        near: town.map(|town| Within::new(town, search.within_km.unwrap_or(Within::KM_DEFAULT))),
        hours: search.hours,
        top: search.top.unwrap_or(default.top),
        deadline_ms: search.deadline_ms.unwrap_or(default.deadline_ms),
        purpose: search.purpose.map_or(default.purpose, Into::into),
        retention_days: search.retention_days.unwrap_or(default.retention_days),
        contact: search.contact.unwrap_or(default.contact),
        ..Query::new(search.query)
    };
    client.search().search(query).await
}

pub(super) async fn feedback(
    client: Client,
    Body(feedback): Body<Feedback>,
) -> Result<FeedbackReport, Error> {
    client.call(GiveFeedback { feedback }).await
}

/// A new town, travel distance and hours. What is left out is removed.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewPlace {
    town: Option<String>,
    /// At most 200.
    travel_km: Option<u32>,
    /// `full-time`, `part-time` or `either`.
    #[schemars(with = "Option<String>")]
    hours: Option<Hours>,
    /// Use the town only to filter jobs, and publish no area.
    hide_area: Option<bool>,
}

pub(super) async fn place(client: Client) -> Result<PlaceReport, Error> {
    Ok((&client.call(GetPlace).await?).into())
}

pub(super) async fn set_place(client: Client, Body(new): Body<NewPlace>) -> Result<PlaceReport, Error> {
    let town = new.town.as_deref().map(place::town).transpose()?;
    let place =
        Place { town, travel_km: new.travel_km, hours: new.hours, hide_area: new.hide_area == Some(true) };
    Ok((&client.wallet().set_place(place).await?).into())
}

pub(super) async fn shortlist(client: Client) -> Result<Vec<ListedRow>, Error> {
    client.search().shortlist().await
}
