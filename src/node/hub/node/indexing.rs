//! The node's part among index hubs: its settings for the peer, the DHT's provider records, and what the operator is shown.

use knackmesh_protocol::{
    id::NodeId,
    limits::{INDEX_SUMMARIES_DEFAULT, SERVER_SUMMARIES_MAX, SUMMARIES_MAX},
    message::Replica,
    peer::{IndexRole, IndexService, Keeping, ReplicaOutcome, SearchTrace},
};
use tracing::warn;

use crate::{
    api::hub::{
        index::{IndexHubRow, IndexHubState, IndexStatus},
        search::{HubOutcome, HubSearch},
    },
    clock::now,
    hub_settings::IndexSettings,
    network::node_at,
    runtime::{Node, NodeError},
    system::is_browser,
};

/// The token of the lookup of providers. The peer's own lookups count from 0.
pub(crate) const PROVIDERS: u64 = u64::MAX;

impl Node {
    fn index_settings(&self) -> Option<&IndexSettings> {
        self.hub_server.as_ref().map(|server| &server.settings().index)
    }

    /// What the peer keeps. A hub may have more room than a laptop, and an index hub keeps everybody.
    pub(crate) fn keeping(&self) -> Keeping {
        let (keeping, room) = (self.mode.keeping(), self.mode.config.keeping.summaries);
        let summaries_max = room.clamp(1, SERVER_SUMMARIES_MAX);
        match self.index_settings() {
            None => keeping,
            Some(index) if !index.serve => Keeping { summaries_max, ..keeping },
            Some(_) => Keeping {
                replica: Some(Replica::Full),
                summaries_max: if room == SUMMARIES_MAX { INDEX_SUMMARIES_DEFAULT } else { summaries_max },
                ..keeping
            },
        }
    }

    /// Tells the peer its part. A member leaves searches to its hubs.
    pub(crate) fn set_index_role(&mut self) {
        let index = self.index_settings().cloned().unwrap_or_default();
        let role = IndexRole {
            is_hub: self.hub_server.is_some(),
            chosen: index.hubs.iter().filter_map(|address| node_at(address)).collect(),
            service: self.hub_server.as_ref().filter(|_| index.serve).map(|server| {
                let settings = server.settings();
                let name = settings.domain().filter(|_| settings.name.is_empty()).unwrap_or(&settings.name);
                let quotas = index.quotas.iter().filter_map(|(hub, quota)| Some((hub.parse().ok()?, *quota)));
                IndexService { name: name.to_owned(), quota: index.quota, quotas: quotas.collect() }
            }),
        };
        self.peer.set_footing(role.is_hub, !self.mode.config.bootstrap.is_empty() || !role.chosen.is_empty());
        let takes_part = !(is_browser() || self.is_hosted || self.is_hub_member());
        self.peer.set_index_role(now(), takes_part.then_some(role));
        if index.serve {
            self.peer.recall_index_sources(now(), self.shelf.items.index_sources());
        }
    }

    pub(crate) fn serves_index(&self) -> bool {
        self.index_settings().is_some_and(|index| index.serve)
    }

    pub(crate) async fn look_up_index_hubs(&mut self) -> Result<(), NodeError> {
        match &self.network {
            Some(network) if self.peer.take_provider_lookup() && self.discovery => {
                Ok(network.find_index_hubs(PROVIDERS, self.serves_index()).await?)
            }
            _ => Ok(()),
        }
    }

    /// Commits the summaries, and then records how far the hubs' feeds are in them.
    pub(crate) fn commit_summaries(&mut self) {
        self.shelf.commit();
        if self.serves_index()
            && self.shelf.refused().is_none()
            && let Err(error) = self.shelf.items.set_index_sources(&self.peer.index_sources())
        {
            warn!(%error, "the positions in the hubs' feeds were not saved");
        }
    }

    /// Where to dial a node if the operator has chosen it as an index hub.
    pub(crate) fn index_hub_addresses(&self, node: &NodeId) -> Vec<String> {
        let chosen = self.index_settings().into_iter().flat_map(|index| &index.hubs);
        chosen.filter(|address| node_at(address).as_ref() == Some(node)).cloned().collect()
    }

    pub(crate) fn index_status(&self) -> Option<IndexStatus> {
        let sources = self.peer.index_sources();
        let over_quota = sources.iter().filter(|(_, source)| source.is_over_quota());
        (self.serves_index() && self.network.is_some()).then(|| IndexStatus {
            summaries: self.peer.summaries(),
            summaries_max: self.keeping().summaries_max,
            complete: self.peer.is_complete_replica(now()),
            hubs: sources.len(),
            over_quota: over_quota.map(|(hub, _)| hub.to_string()).collect(),
        })
    }

    pub(crate) fn index_hub_rows(&self) -> Vec<IndexHubRow> {
        let mut rows = Vec::new();
        for known in self.peer.index_hubs() {
            let said = known.holdings.unwrap_or_default();
            let state = match known.omitted {
                1.. => IndexHubState::Omitting,
                _ if !known.is_up => IndexHubState::Unreachable,
                _ if !said.complete => IndexHubState::Incomplete,
                _ if !known.is_used => IndexHubState::Unchecked,
                _ => IndexHubState::Used,
            };
            let (node, summaries) = (known.node.to_string(), said.held as usize);
            let label = if said.name.is_empty() { node.clone() } else { said.name };
            rows.push(IndexHubRow { node, label, summaries, state, over_quota: said.over_quota });
        }
        rows
    }

    /// The index hubs that a search has asked.
    pub(crate) fn index_hubs_asked(&self, trace: &SearchTrace) -> Vec<HubSearch> {
        let rows = self.index_hub_rows();
        let asked = trace.replicas.iter().filter_map(|replica| {
            let node = replica.node.to_string();
            let label = rows.iter().find(|row| row.node == node)?.label.clone();
            let outcome = match replica.outcome {
                ReplicaOutcome::Complete => HubOutcome::Complete,
                ReplicaOutcome::Incomplete => HubOutcome::Partial,
                ReplicaOutcome::Busy => HubOutcome::Busy,
                _ => HubOutcome::Unreachable,
            };
            Some(HubSearch::of_network(node, label, outcome, replica.matched))
        });
        asked.collect()
    }
}
