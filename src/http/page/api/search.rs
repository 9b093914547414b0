//! Searching, and the shortlist.

use schemars::JsonSchema;
use serde::Deserialize;

use super::input::Body;
use crate::{
    api::{Error, ListedRow, QueryReport},
    client::{Client, search::Query},
};

/// A search. What is left out is as for `knack query`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Search {
    query: String,
    top: Option<usize>,
    deadline_ms: Option<u64>,
    purpose: Option<String>,
    retention_days: Option<u32>,
    contact: Option<String>,
}

pub(super) async fn query(client: Client, Body(search): Body<Search>) -> Result<QueryReport, Error> {
    let default = Query::new(search.query);
    let query = Query {
        top: search.top.unwrap_or(default.top),
        deadline_ms: search.deadline_ms.unwrap_or(default.deadline_ms),
        purpose: search.purpose.unwrap_or(default.purpose),
        retention_days: search.retention_days.unwrap_or(default.retention_days),
        contact: search.contact.unwrap_or(default.contact),
        ..default
    };
    client.search().query(query).await
}

pub(super) async fn shortlist(client: Client) -> Result<Vec<ListedRow>, Error> {
    client.search().shortlist().await
}
