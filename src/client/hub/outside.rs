//! Connected hubs that are no partners. A hub reads their directories only to tell its followers who vouches for a stranger.

use std::{collections::BTreeMap, time::Duration};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        directory::Directory,
        request::{Action, Response},
    },
    id::NodeId,
    limits::{OUTSIDE_HUBS_MAX, PARTNER_POLL_MS},
    signed::Signed,
};
use tokio::time::Instant;
use tracing::debug;

use super::{Hubs, location, transport::unexpected};
use crate::{
    api::{Code, Error, admin::ListPeers, carried::Cbor, hub::SetOutsideHubs},
    duties::Pass,
    fetch::{FetchConfig, Fetcher},
    hub_settings::HubSettings,
};

/// Peers that are asked in one pass.
const ASKED_AT_ONCE: usize = 16;

/// What is known of each connected peer that is no partner.
#[derive(Default)]
pub(crate) struct Neighbours(BTreeMap<NodeId, Neighbour>);

struct Neighbour {
    /// When it is asked next; `None` for a node that is no public hub with a site.
    due: Option<Instant>,
    /// Its proven domain, and its directory.
    found: Option<(String, Signed<Directory>)>,
}

impl Neighbours {
    fn found(&self) -> Vec<(String, Signed<Directory>)> {
        self.0.values().filter_map(|one| one.found.clone()).collect()
    }
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    pub(crate) async fn outside_pass(self, pass: &mut Pass<'_>, state: &mut Neighbours) -> Result<(), Error> {
        if HubSettings::load(self.client.home()?)?.is_none_or(|own| !own.has_board()) {
            return Ok(());
        }
        let peers = self.client.call(ListPeers {}).await?;
        let partners = self.client.console("").partners().await?;
        let mut nodes: Vec<NodeId> =
            peers.iter().filter(|peer| !peer.relayed).filter_map(|peer| peer.peer_id.parse().ok()).collect();
        nodes.retain(|node| partners.iter().all(|partner| partner.address.node != *node));
        let before = state.found();
        state.0.retain(|node, _| nodes.contains(node));
        nodes.retain(|node| {
            state.0.get(node).is_none_or(|one| one.due.is_some_and(|at| at <= Instant::now()))
        });
        if nodes.len() > ASKED_AT_ONCE {
            pass.again();
        }
        for node in nodes.into_iter().take(ASKED_AT_ONCE) {
            let known = state.0.remove(&node).and_then(|one| one.found);
            let due = Some(Instant::now() + Duration::from_millis(PARTNER_POLL_MS));
            let has_room = state.found().len() < OUTSIDE_HUBS_MAX;
            let read = if has_room { self.read_outside(&node, known.clone()).await } else { Ok(None) };
            let neighbour = match read {
                Ok(found) => Neighbour { due: due.filter(|_| found.is_some()), found },
                Err(error) => {
                    debug!(%error, "a peer's directory was not read");
                    Neighbour {
                        due: due.filter(|_| error.code == Code::HUB_UNREACHABLE || known.is_some()),
                        found: known,
                    }
                }
            };
            state.0.insert(node, neighbour);
        }
        pass.again_by(state.0.values().filter_map(|one| one.due).min());
        let found = state.found();
        if found != before {
            let hubs = Cbor(found);
            self.client.call(SetOutsideHubs { hubs }).await?;
        }
        Ok(())
    }

    async fn read_outside(
        &self,
        node: &NodeId,
        known: Option<(String, Signed<Directory>)>,
    ) -> Result<Option<(String, Signed<Directory>)>, Error> {
        let (hub, key) = (HubAddress::of(node.clone()), self.client.home()?.keys()?.node);
        if let Some((_, signed)) = &known
            && let Response::Decisions(answer) =
                self.order(&hub, &key, Action::Decisions { selective: false }).await?
            && answer.directories.first().is_some_and(|(_, issued)| *issued <= signed.body().issued)
        {
            return Ok(known);
        }
        let info = self.info(&hub).await?;
        let origin = info.address.url.as_deref().and_then(location::origin);
        let Some((origin, signer)) = origin.zip(node.key()) else { return Ok(None) };
        // Anybody can state a name or a domain, so the site has to name this node.
        let web = Fetcher::new(&FetchConfig::from(&self.client.home()?.config()?.fetch), None);
        if location::described_at(&web.map_err(super::transport::unfetched)?, origin.clone()).await?.node
            != *node
        {
            return Ok(None);
        }
        match self.order(&hub, &key, Action::Directory(signer)).await? {
            Response::Directory(signed) if signed.body().hub == signer => {
                Ok(origin.split_once("://").map(|(_, domain)| (domain.to_owned(), *signed)))
            }
            _ => Err(unexpected()),
        }
    }
}
