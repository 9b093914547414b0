//! The node, the wallet, the issuer's register and the trust list.

use super::input::{Page, query_parameters};
use crate::{
    api::{
        CredentialRow, DisclosedRow, Error, IssuedPage, ProfileOrder, ProfileReport, TrustRow,
        issuer::ListIssued,
        publication::state::FullStatus,
        wallet::{ListCredentials, ListDisclosures},
    },
    client::Client,
};

query_parameters! {
    struct Cursor {
        /// The value of `next` in the previous response.
        from: Option<u64>,
    }
}

pub(super) async fn status(client: Client) -> Result<FullStatus, Error> {
    let (node, publication) = client.admin().full_status().await?;
    Ok(FullStatus { node, publication, hubs: client.hub().list().await?.hubs })
}

pub(super) async fn profile(client: Client) -> Result<ProfileReport, Error> {
    client.wallet().profile(ProfileOrder::default()).await
}

pub(super) async fn credentials(client: Client, page: Page) -> Result<Vec<CredentialRow>, Error> {
    client.call(ListCredentials { names: Vec::new(), skip: page.start(), most: Some(Page::ROWS) }).await
}

pub(super) async fn disclosures(client: Client, page: Page) -> Result<Vec<DisclosedRow>, Error> {
    Ok(page.of(client.call(ListDisclosures { newest: page.end() }).await?))
}

pub(super) async fn issued(client: Client, Cursor { from }: Cursor) -> Result<IssuedPage, Error> {
    client.call(ListIssued { from: from.unwrap_or(0) }).await
}

pub(super) async fn trust(client: Client) -> Result<Vec<TrustRow>, Error> {
    Ok(client.trust().list().await?.entries)
}
