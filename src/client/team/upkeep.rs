//! What a home fetches for its teams without being asked: contracts that wait at a hub, and the status of credentials.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{
    credential::Credential,
    hub::{
        HubAddress,
        request::{Action, Response},
        sealed::Body,
    },
    id::Id,
    limits::STATUS_LIST_TTL_MS,
    team::invitation_key,
};
use tokio::time::Instant;
use tracing::debug;

use super::Team;
use crate::{
    api::{
        Error,
        carried::Bytes,
        team::{HasContracts, ListAwaited, ListRevocableAwards, RefreshSeats, ReviewContracts, TakeAwaited},
    },
    duties::Pass,
};

#[knackmesh_macros::boxed]
impl Team<'_> {
    /// Returns whether a contract has arrived. One that no hub has still comes from the node that invited.
    pub(crate) async fn collect_awaited(self, pass: &mut Pass<'_>) -> bool {
        let mut has_arrived = false;
        let awaited = self.client.call(ListAwaited {}).await;
        for (contract, hubs) in pass.or_retry(awaited) {
            for hub in &hubs {
                pass.again();
                match self.collect_at(hub, contract).await {
                    Ok(is_new) => has_arrived |= is_new,
                    Err(error) => debug!(%error, "a hub was not asked for a contract"),
                }
            }
        }
        has_arrived
    }

    /// The request is not answered, so it stays for the next invitee.
    async fn collect_at(self, hub: &HubAddress, contract: Id) -> Result<bool, Error> {
        let key = invitation_key(contract);
        let response = self.client.hub().order(hub, &key, Action::Receive { member: None }).await?;
        let Response::Messages { messages, .. } = response else { return Ok(false) };
        let requests = messages.iter().filter_map(|stored| match stored.message.open(&key).ok()?.body {
            Body::Request(bytes) => Some(Bytes(bytes)),
            _ => None,
        });
        let requests: Vec<Bytes> = requests.collect();
        Ok(!requests.is_empty() && self.client.call(TakeAwaited { contract, requests }).await?)
    }

    /// Fetches the outdated status lists of the owner's credentials, without which they fill no seat.
    #[doc(hidden)]
    pub async fn refresh_own(&self) -> Result<(), Error> {
        self.client.wallet().refresh_stale().await
    }

    /// Asks only the home's hubs, and the issuers that it recognises. The phone app uses the status lists that it has.
    pub(super) async fn refresh_seats(&self) -> Result<(), Error> {
        if crate::system::is_browser() {
            return Ok(());
        }
        self.client.call(RefreshSeats {}).await.map(drop)
    }

    /// Suspends the seats whose credentials were revoked, and closes the contracts that are over.
    pub(crate) async fn seats_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        if self.client.call(HasContracts {}).await? {
            self.refresh_seats().await?;
            if self.client.call(ReviewContracts {}).await? {
                pass.again();
            }
        }
        Ok(())
    }

    /// An award that can be revoked proves nothing without a recent status list. `fetched` says when each was asked for.
    pub(crate) async fn awards_pass(
        self,
        pass: &mut Pass<'_>,
        fetched: &mut BTreeMap<Id, Instant>,
    ) -> Result<(), Error> {
        fetched.retain(|_, at| at.elapsed() < Duration::from_millis(STATUS_LIST_TTL_MS));
        for text in self.client.call(ListRevocableAwards {}).await? {
            let id = Id::of(text.as_bytes());
            if fetched.contains_key(&id) {
                continue;
            }
            fetched.insert(id, Instant::now());
            if let Ok(award) = Credential::parse(&text)
                && let Err(error) = self.client.wallet().fetch_status(&award).await
            {
                debug!(%error, "the status of an award was not fetched");
            }
        }
        pass.again_by(fetched.values().min().map(|at| *at + Duration::from_millis(STATUS_LIST_TTL_MS)));
        Ok(())
    }
}
