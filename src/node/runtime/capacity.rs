//! How much a node takes on: a laptop's budget or a server's limits, and whom it turned away.

use knackmesh_protocol::limits::{SERVER_CONNECTIONS_INBOUND_MAX, SERVER_CONNECTIONS_PENDING_MAX};
use tracing::{debug, warn};

use super::{Node, NodeError, with_others};
use crate::{
    api::{
        admin::{Reason, TurnedAway},
        hub::site::{Site, SiteCondition},
    },
    clock::now,
    descriptors,
    home::Config,
    network::Command,
    store::pickups::{PickupQuery, Stage},
    wallet_settings::Served,
};

/// The descriptors of a server whose connections are all taken.
const DESCRIPTORS_NEEDED: u64 =
    descriptors::NEEDED + SERVER_CONNECTIONS_INBOUND_MAX as u64 + SERVER_CONNECTIONS_PENDING_MAX as u64;

#[knackmesh_macros::operations]
impl Node {
    /// Sets what the peer replicates. A hub has no budget.
    pub(crate) fn set_replication(&mut self, config: &Config) -> Result<(), NodeError> {
        let budget = self.own.home.budget_settings()?.budget(&config.keeping);
        self.peer.set_keeping(self.keeping());
        self.peer.set_budget(budget.filter(|_| self.hub_server.is_none()));
        self.peer.recall_outgrown(self.shelf.items.outgrown());
        self.set_index_role();
        Ok(())
    }

    /// The peer has changed between a full replica and shards.
    pub(crate) async fn change_replication(&mut self, topics: Vec<String>) -> Result<(), NodeError> {
        // A command without a network knows neither the configured capacity nor the budget.
        if self.network.is_some()
            && let Err(error) = self.shelf.items.set_outgrown(self.peer.outgrown())
        {
            warn!(%error, "the replication mode was not saved");
        }
        self.send(Command::Subscribe { topics: with_others(topics) }).await
    }

    /// Gives a hub, and an issuer whose pickups wait, a server's limits.
    pub(crate) async fn review_capacity(&mut self) {
        let Some(network) = self.network.clone() else { return };
        let open = PickupQuery {
            stage: Some(Stage::Waiting),
            expired: Some((false, now())),
            ..PickupQuery::default()
        };
        let is_server = self.hub_server.is_some()
            || self.own.store.pickups().list(&open, 0, 0).is_ok_and(|(_, waiting)| waiting > 0);
        if !is_server {
            return;
        }
        if let Some(allowed) = descriptors::raise().filter(|allowed| *allowed < DESCRIPTORS_NEEDED) {
            warn!(allowed, needed = DESCRIPTORS_NEEDED, "too few open files for a server; raise `ulimit -n`");
        } else if let Err(error) = network.become_server().await {
            debug!(%error, "the network keeps its limits");
        }
    }

    /// What the node and the home's web servers refused for lack of capacity, apart from a hub's denials.
    #[operation(name = GetTurnedAway, Computer)]
    pub(crate) async fn turned_away(&self) -> TurnedAway {
        let mut counts = TurnedAway::default();
        if let Some(snapshot) = self.looked_at().await {
            counts.add(Reason::Connections, snapshot.crowded_out);
            counts.add(Reason::Requests, self.peer.rate_limited() + self.notices.rate_limited());
            counts.add(Reason::Pickups, self.asking.pickups_refused);
        }
        // A server that has stopped leaves its file behind.
        let has_site = self.network.is_some() && self.hub_server.as_ref().is_some_and(|hub| hub.has_site());
        let serves_wallets = matches!(Served::running(&self.own.home), Ok(Some(_)));
        for (site, is_running) in [(Site::Hub, has_site), (Site::Wallets, serves_wallets)] {
            if let Some(condition) = SiteCondition::load(&self.own.home, site).filter(|_| is_running) {
                counts.add(Reason::Overloaded, condition.turned_away);
                counts.add(Reason::RateLimited, condition.rate_limited);
            }
        }
        counts
    }
}
