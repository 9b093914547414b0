//! The node, the wallet, the issuer's register and the trust list.

use super::{AT_ONCE, Input, Json, value};
use crate::{
    api::{ProfileOrder, publication::state::FullStatus},
    client::Client,
};

pub(super) async fn status(client: &Client, _: &Input) -> Json {
    let (node, publication) = client.admin().full_status().await?;
    value(FullStatus { node: &node, publication: &publication })
}

pub(super) async fn peers(client: &Client, _: &Input) -> Json {
    value(client.admin().peers().await?)
}

pub(super) async fn profile(client: &Client, _: &Input) -> Json {
    value(client.wallet().profile(ProfileOrder::default()).await?)
}

pub(super) async fn credentials(client: &Client, input: &Input) -> Json {
    let (from, _) = input.page()?;
    value(client.wallet().credentials_page(Vec::new(), from, Some(AT_ONCE)).await?)
}

pub(super) async fn disclosures(client: &Client, input: &Input) -> Json {
    let (from, end) = input.page()?;
    value(client.wallet().disclosures(end).await?.get(from..).unwrap_or_default())
}

pub(super) async fn issued(client: &Client, input: &Input) -> Json {
    let (from, _) = input.page()?;
    value(client.issuer().issued_page(from as u64).await?)
}

pub(super) async fn trust(client: &Client, _: &Input) -> Json {
    value(client.trust().list().await?.entries)
}
