//! Fetching the status of credentials, with the owner's hubs as mirrors.

use futures::future::join_all;
use knackmesh_protocol::{
    credential::{Credential, status::hosted_at},
    limits::STATUS_AGE_DEFAULT_MS,
};

use super::{Wallet, source};
use crate::{
    api::{Error, search::ListMirrors, wallet::ListStaleCredentials},
    fetch::Fetcher,
    verify::status_urls,
};

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    pub(crate) async fn status_fetcher(&self) -> Result<Fetcher, Error> {
        let mirrors = self.client.call(ListMirrors {}).await?;
        Ok(source::fetcher(Some(self.client.home()?), false)?.with_mirrors(mirrors))
    }

    /// Fetches the status of a credential that was issued to the owner's DID, if a hub serves its lists. Every credential from
    /// there has a status, and would prove nothing without it. Only somebody who knows her DID can cause this request.
    pub(super) async fn fetch_hosted_status(&self, text: &str) -> Result<(), Error> {
        let Ok(credential) = Credential::parse(text) else { return Ok(()) };
        let urls = status_urls(&credential);
        if !urls.is_empty()
            && urls.iter().all(|url| hosted_at(url).is_some())
            && credential.subject() == Some(&self.client.home()?.keys()?.root.did())
        {
            // If the hub is not reached, the credential's checks say so.
            let _ =
                source::fetch_one(text, STATUS_AGE_DEFAULT_MS, &self.status_fetcher().await?, &|_| {}).await;
        }
        Ok(())
    }

    /// Fetches the lists that a publication lacks. It asks the owner's hubs, and those of issuers that she recognises,
    /// has collected from, or that have issued to her DID.
    pub(crate) async fn refresh_stale(&self) -> Result<(), Error> {
        let stale = self.client.call(ListStaleCredentials {}).await?;
        if stale.is_empty() {
            return Ok(());
        }
        let collected =
            Vec::from_iter(self.collections().await?.into_iter().filter_map(|one| one.credential));
        let fetcher = self.status_fetcher().await?;
        let mut fetching = Vec::new();
        for (id, text, is_chosen) in &stale {
            if *is_chosen || collected.contains(id) {
                fetching.push(source::fetch_all(std::slice::from_ref(text), &fetcher, &|_| {}));
            }
        }
        join_all(fetching).await;
        Ok(())
    }
}
