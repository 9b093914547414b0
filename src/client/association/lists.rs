//! Fetching the lists of a hub and of the hubs that it follows.

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Response},
    },
    id::NodeId,
    key::{Did, SecretKey},
    limits::EXCERPT_PREFIXES_MAX,
};
use tracing::debug;

use super::Associations;
use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::{ListMissingExcerpts, TakeLists, directory::TakeExcerpts},
    },
    hub::transport::unexpected,
    partial::Partial,
    system::is_browser,
};

#[knackmesh_macros::boxed]
impl Associations<'_> {
    /// Stores the lists that have changed.
    pub(super) async fn fetch_lists(&self, hub: &HubAddress, key: &SecretKey) -> Result<(), Error> {
        let hubs = self.client.hub();
        let take = |federation, update| TakeLists { hub: hub.node.clone(), federation, update };
        let mut missing = self.client.call(take(None, None)).await?;
        if let Response::Federation(signed) =
            hubs.order(hub, key, Action::Federation { known: missing.known }).await?
        {
            missing = self.client.call(take(Some(Cbor(*signed)), None)).await?;
        }
        while missing.known.is_some() && missing.count() > 0 {
            let count = missing.count();
            let action = Action::Lists { directories: missing.directories, manifests: missing.manifests };
            let Response::Update(update) = hubs.order(hub, key, action).await? else {
                return Err(unexpected());
            };
            let more = update.more;
            missing = self.client.call(take(None, Some(Cbor(update)))).await?;
            if !more || missing.count() >= count {
                break;
            }
        }
        Ok(())
    }

    /// Has a phone learn what further hubs say of `shown`, and of everybody with whom its owner deals. Says whether it asked.
    pub async fn look_up(&self, shown: Vec<Did>) -> bool {
        if !is_browser() {
            return false;
        }
        // The hub must not learn which postings a discreet profile looks at.
        let all_posters = !shown.is_empty()
            && self.client.privacy().is_discreet().await.or_log("discretion").unwrap_or(true);
        let missing = self.client.call(ListMissingExcerpts { shown, all_posters }).await;
        let mut has_asked = false;
        for (hub, prefixes) in missing.or_log("missing excerpts").unwrap_or_default() {
            match self.fetch_excerpts(hub, prefixes).await {
                Ok(()) => has_asked = true,
                Err(error) => debug!(%error, "a hub is asked later what its partners say"),
            }
        }
        has_asked
    }

    async fn fetch_excerpts(&self, hub: NodeId, prefixes: Vec<u16>) -> Result<(), Error> {
        let hubs = self.client.hub();
        let own =
            hubs.gateways().await?.into_iter().find(|own| own.hub.node == hub).ok_or_else(unexpected)?;
        let (key, mut excerpts) = (own.key(self.client.home()?.keys()?), Vec::new());
        for part in prefixes.chunks(EXCERPT_PREFIXES_MAX) {
            let action = Action::Excerpts(part.iter().copied().collect());
            let Response::Excerpts(found) = hubs.order(&own.hub, &key, action).await? else {
                return Err(unexpected());
            };
            excerpts.extend(found.into_iter().map(Cbor));
        }
        self.client.call(TakeExcerpts { hub, prefixes, excerpts }).await
    }
}
