//! Renewing a publication through a hub: the same content, for the period that its owner chose.

use super::Publication;
use crate::api::{Error, hub::Renew, publication::GetPublication};

#[doc(hidden)]
#[knackmesh_macros::boxed]
impl Publication<'_> {
    /// Publishes the last series again, without later edits and without the claims of credentials that have ended.
    /// Returns false, and signs nothing, if the owner has to review her profile.
    pub async fn renew(&self) -> Result<bool, Error> {
        let hubs = self.client.hub();
        Box::pin(hubs.observe_all()).await?;
        hubs.deliver_series().await?;
        let is_signed = self.client.call(Renew {}).await?;
        hubs.deliver_series().await.map(|_| is_signed)
    }

    /// The names of the other profiles whose publication is about to expire, or has expired.
    pub async fn expiring_others(&self) -> Result<Vec<String>, Error> {
        let states = self
            .client
            .profiles()
            .ask_others(|other| async move { other.call(GetPublication).await })
            .await?;
        let expiring =
            states.into_iter().filter(|(_, state)| state.lease_ending.or(state.lease_ended).is_some());
        Ok(expiring.map(|(name, _)| name).collect())
    }
}
