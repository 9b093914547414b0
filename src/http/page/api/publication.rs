//! Publishing, withdrawing, and the records of consent.

use knackmesh_protocol::consent::Present;
use serde::Deserialize;

use super::{Input, Json, value};
use crate::client::{Client, publication::Publish};

/// A publication. What is left out is as for `knack publish`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Publication {
    lease_ms: Option<u64>,
    present: Option<Present>,
}

pub(super) async fn preview(client: &Client, input: &Input) -> Json {
    let present = input.parameters.parsed("present")?;
    value(client.publication().preview(Publish { present, ..Publish::default() }).await?)
}

pub(super) async fn publish(client: &Client, input: &Input) -> Json {
    let (Publication { lease_ms, present }, default) = (input.json()?, Publish::default());
    let publish = Publish { lease_ms: lease_ms.unwrap_or(default.lease_ms), present, ..default };
    value(client.publication().publish(publish).await?)
}

pub(super) async fn withdraw(client: &Client, _: &Input) -> Json {
    value(client.publication().withdraw().await?)
}

pub(super) async fn consent(client: &Client, input: &Input) -> Json {
    consents(client, input, false).await
}

pub(super) async fn seen_by(client: &Client, input: &Input) -> Json {
    consents(client, input, true).await
}

async fn consents(client: &Client, input: &Input, shown: bool) -> Json {
    let (from, end) = input.page()?;
    value(client.publication().consents(end, shown).await?.get(from..).unwrap_or_default())
}

pub(super) async fn deletions(client: &Client, _: &Input) -> Json {
    value(client.publication().deletions().await?)
}
