//! Searching, and the shortlist.

use serde::Deserialize;

use super::{Input, Json, value};
use crate::client::{Client, search::Query};

/// A search. What is left out is as for `knack query`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Search {
    query: String,
    top: Option<usize>,
    deadline_ms: Option<u64>,
    purpose: Option<String>,
    retention_days: Option<u32>,
    contact: Option<String>,
}

pub(super) async fn query(client: &Client, input: &Input) -> Json {
    let search: Search = input.json()?;
    let default = Query::new(search.query);
    let query = Query {
        top: search.top.unwrap_or(default.top),
        deadline_ms: search.deadline_ms.unwrap_or(default.deadline_ms),
        purpose: search.purpose.unwrap_or(default.purpose),
        retention_days: search.retention_days.unwrap_or(default.retention_days),
        contact: search.contact.unwrap_or(default.contact),
        ..default
    };
    value(client.search().query(query).await?)
}

pub(super) async fn shortlist(client: &Client, _: &Input) -> Json {
    value(client.search().shortlist().await?)
}
