//! Finding a hub again after its port, address or domain has changed. Its peer id stays, and every connection proves that.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Info, Response},
    },
    id::NodeId,
    limits::ADDRESSES_MAX,
};
use tracing::{debug, info};

use super::Hubs;
use crate::{
    api::{
        Error,
        admin::{JoinNetwork, ListPeers},
        hub::{
            AddJoinedHub, ChangeMembership, ListAllJoinedHubs, ListMemberships,
            employer::Admission,
            membership::{Change, Membership},
        },
        share::{AddFolderHub, FolderHub, ListFolderHubs},
    },
    backoff::Backoff,
    duties::{Pass, Retry},
    network::{Audience, audience, node_at},
    settings,
    system::is_browser,
};

const RETRY: Backoff = Backoff::seconds(3, 5 * 60);

/// How long somebody waits for a hub to say where its site is.
const PATIENCE: Duration = Duration::from_secs(3);

/// The known addresses, then those stated that are public or on a known host. The oldest give way, but for the first.
pub fn merged(known: &[String], stated: &[String]) -> Vec<String> {
    let host = |address: &str| address.split('/').nth(2).map(str::to_owned);
    let is_usable = |address: &&String| {
        audience(address) == Some(Audience::Internet) || known.iter().any(|one| host(one) == host(address))
    };
    let mut all = known.to_vec();
    for address in stated.iter().filter(is_usable) {
        if !all.contains(address) {
            if all.len() >= ADDRESSES_MAX {
                let Some(outdated) = all.iter().skip(1).position(|known| !stated.contains(known)) else {
                    break;
                };
                all.remove(outdated + 1);
            }
            all.push(address.clone());
        }
    }
    all
}

/// The domain in a multiaddress.
pub fn domain_in(address: &str) -> Option<&str> {
    let mut parts = address.split('/').skip(1);
    parts.next().filter(|protocol| ["dns", "dns4", "dns6"].contains(protocol)).and(parts.next())
}

impl Hubs<'_> {
    /// Asks a hub where its site is. One that does not answer soon is taken to be where it was.
    pub(crate) async fn check_site(&self, hub: &HubAddress) {
        if !is_browser() && hub.url.is_some() {
            let check = async { self.follow_site(hub, &self.info(hub).await?).await };
            if let Ok(Err(error)) = tokio::time::timeout(PATIENCE, Box::pin(check)).await {
                debug!(%error, "a hub did not say where its site is");
            }
        }
    }

    /// Takes the origin that a hub states, once the site there names that hub too.
    pub(super) async fn follow_site(&self, known: &HubAddress, info: &Info) -> Result<(), Error> {
        let stated = info.address.url.as_deref().and_then(super::location::origin);
        let is_new =
            |url: &String| url.starts_with("https:") && known.url.as_ref().is_some_and(|known| known != url);
        let Some(origin) = stated.filter(|url| !is_browser() && is_new(url)) else { return Ok(()) };
        match self.hub_at(origin.clone()).await {
            Ok(found) if found.node == known.node => self.move_site(&known.node, origin).await,
            _ => Ok(()),
        }
    }

    /// Has the membership, the admission and the links name another origin.
    pub(super) async fn move_site(&self, node: &NodeId, origin: String) -> Result<(), Error> {
        info!(hub = %node, origin, "a hub has a new site");
        self.client
            .call(ChangeMembership { hub: node.clone(), change: Change::Moved(origin.clone()) })
            .await?;
        for mut admission in
            self.client.call(ListAllJoinedHubs {}).await?.into_iter().filter(|one| one.hub.node == *node)
        {
            admission.hub.url = Some(origin.clone());
            self.client.call(AddJoinedHub { admission }).await?;
        }
        for one in self.client.call(ListFolderHubs {}).await?.into_iter().filter(|one| one.hub.node == *node)
        {
            self.client.call(AddFolderHub { hub: FolderHub { origin: origin.clone(), ..one } }).await?;
        }
        Ok(())
    }

    /// Where a member's other hub says that this one is.
    pub(super) async fn locate_hub(&self, hub: &Membership) -> Result<Option<Membership>, Error> {
        let (node, view) = (&hub.hub.node, self.client.home()?.keys()?.view);
        let others = self.client.call(ListMemberships {}).await?;
        let Some(other) = others.iter().find(|one| one.is_used() && one.hub.node != *node) else {
            return Ok(None);
        };
        let Response::Addresses(found) = self.order(&other.hub, &view, Action::Locate(node.clone())).await?
        else {
            return Ok(None);
        };
        let mut located = hub.clone();
        located.hub.addresses = merged(&hub.hub.addresses, &found);
        Ok(Some(located).filter(|one| one.hub != hub.hub && one.hub.is_legal()))
    }

    /// Asks the web sites of joined hubs and of bootstrap nodes for their addresses, while they are not connected.
    pub(crate) async fn moves_pass(self, pass: &mut Pass<'_>, retry: &mut Retry) -> Result<(), Error> {
        // The first pass only gives the node time to connect.
        if retry.due.is_none() || (retry.is_due(pass) && self.look_for_moves().await?) {
            retry.back_off(pass, RETRY);
        }
        Ok(())
    }

    /// Only sites that the owner has named are asked. Returns whether any was.
    async fn look_for_moves(&self) -> Result<bool, Error> {
        let mut bootstrap = self.client.home()?.config()?.bootstrap;
        if self.is_member().await? {
            bootstrap.clear();
        }
        let joined = self.client.call(ListAllJoinedHubs {}).await?;
        let named =
            bootstrap.iter().filter_map(|entry| Some((node_at(entry)?, domain_in(entry)?.to_owned())));
        let mut sites: BTreeMap<NodeId, String> = named.rev().collect();
        sites.extend(joined.iter().filter_map(|one| Some((one.hub.node.clone(), one.hub.url.clone()?))));
        if sites.is_empty() {
            return Ok(false);
        }
        let peers = self.client.call(ListPeers {}).await?;
        sites.retain(|node, _| peers.iter().all(|peer| peer.peer_id != node.to_string()));
        let is_any_missing = !sites.is_empty();
        for (node, site) in sites {
            match self.resolve(&site).await {
                Ok((hub, _)) if hub.node == node => self.follow_move(hub, &bootstrap, &joined).await?,
                Ok(_) => debug!(site, "another hub answers at the site"),
                Err(error) => debug!(%error, site, "a hub's site did not say where it is"),
            }
        }
        Ok(is_any_missing)
    }

    async fn follow_move(
        &self,
        mut hub: HubAddress,
        bootstrap: &[String],
        joined: &[Admission],
    ) -> Result<(), Error> {
        let node = Some(hub.node.clone());
        hub.addresses.retain(|address| node_at(address) == node);
        for known in joined.iter().filter(|known| known.hub.node == hub.node) {
            let mut admission = known.clone();
            admission.hub.addresses = merged(&known.hub.addresses, &hub.addresses);
            if admission.hub != known.hub {
                self.client.call(AddJoinedHub { admission }).await?;
            }
        }
        let known: Vec<String> = bootstrap.iter().filter(|entry| node_at(entry) == node).cloned().collect();
        let addresses = merged(&known, &hub.addresses);
        if !known.is_empty() && addresses != known {
            info!(hub = %hub.node, "a hub has new addresses");
            settings::replace_bootstrap(self.client.home()?, &known, &addresses)?;
            self.client.call(JoinNetwork { addresses }).await?;
        }
        Ok(())
    }
}
