//! A member's node is a client of its hubs: it listens nowhere, keeps no replica, and by itself asks nobody else.

use knackmesh_protocol::{id::NodeId, message::Replica, peer::Keeping};
use tracing::debug;

use crate::{
    api::{Error, hub::membership::Membership, method::Sender},
    home::Config,
    network::{Contact, NetworkError, Role},
    open_home::OpenHome,
    runtime::{Node, NodeError},
    socket,
    store::StoreError,
};

/// The node's role, and the settings that it was started with.
#[derive(Default)]
pub(crate) struct Mode {
    pub role: Role,
    pub config: Config,
}

impl Mode {
    pub fn new(config: &Config, home: &OpenHome) -> Result<Mode, StoreError> {
        let (used, left): (Vec<_>, Vec<_>) = home.memberships()?.into_iter().partition(Membership::is_used);
        let contact = |one: Membership| Contact { node: one.hub.node, addresses: one.hub.addresses };
        let role = match used.is_empty() {
            true => Role::Peer,
            false => Role::Client {
                used: used.into_iter().map(contact).collect(),
                left: left.into_iter().map(|one| one.hub.node).collect(),
            },
        };
        Ok(Mode { role, config: config.clone() })
    }

    /// What the peer keeps of the network.
    pub fn keeping(&self) -> Keeping {
        let keeping = self.config.keeping.keeping();
        match self.role {
            Role::Peer => keeping,
            Role::Client { .. } => Keeping { replica: Some(Replica::None), ..keeping },
        }
    }

    /// Whether the peer may send a request to this node by itself.
    pub fn may_ask(&self, node: &NodeId) -> bool {
        match &self.role {
            Role::Peer => true,
            Role::Client { used, .. } => used.iter().any(|hub| hub.node == *node),
        }
    }
}

#[knackmesh_macros::operations]
impl Node {
    /// Whether the network is in client mode.
    pub(crate) fn is_hub_member(&self) -> bool {
        self.mode.role != Role::Peer
    }

    /// Gives the running network the role that the stored memberships call for.
    #[operation]
    pub(crate) async fn apply_memberships(&mut self, sender: Sender<()>) -> Result<(), NodeError> {
        let result = self.switch_role().await.map_err(Error::from);
        // A client that hung up does not want the answer.
        let _ = sender.send(result);
        Ok(())
    }

    async fn switch_role(&mut self) -> Result<(), NodeError> {
        let Some(network) = self.network.clone() else { return Ok(()) };
        let mut mode = Mode::new(&self.mode.config, &self.own)?;
        if mode.role == self.mode.role {
            return Ok(());
        }
        self.remember_nodes().await;
        // `knack join` may have added some since the start.
        for address in self.own.home.config().map(|saved| saved.bootstrap).unwrap_or_default() {
            if !mode.config.bootstrap.contains(&address) {
                mode.config.bootstrap.push(address);
            }
        }
        self.peer.set_keeping(mode.keeping());
        let config = self.network_config(&mode.config)?;
        self.mode = mode;
        self.set_index_role();
        Ok(network.restart(config, self.mode.role.clone()).await?)
    }

    /// Waits until a member's node needs the addresses of other nodes.
    ///
    /// Answers once the network lacks the addresses of nodes.
    #[operation(Computer, Internal)]
    pub(crate) fn await_sought(&self, sender: Sender<Vec<NodeId>>) -> Result<(), NodeError> {
        let network = self.network.clone();
        tokio::spawn(async move {
            let sought = match network {
                Some(network) => network.sought().await,
                None => Err(NetworkError::Stopped),
            };
            let _ = sender.send(sought.map_err(|_| socket::stopped()));
        });
        Ok(())
    }

    /// Tells the network where a hub says that a node is.
    #[operation(name = TellLocation, Computer)]
    pub(crate) async fn take_location(
        &mut self,
        node: NodeId,
        addresses: Vec<String>,
        sender: Sender<()>,
    ) -> Result<(), NodeError> {
        if let Some(network) = &self.network {
            network.located(Contact { node, addresses }).await?;
        }
        let _ = sender.send(Ok(()));
        Ok(())
    }

    /// Connects to the other parties of direct conversations, who cannot dial a client.
    #[operation(Internal)]
    pub(crate) async fn visit_correspondents(&mut self, sender: Sender<()>) -> Result<(), NodeError> {
        if let Some(network) = self.network.clone().filter(|_| self.is_hub_member()) {
            let nodes = self.own.direct_correspondents().unwrap_or_else(|error| {
                debug!(%error, "the direct conversations were not read");
                Default::default()
            });
            for node in nodes {
                network.visit(node).await?;
            }
        }
        let _ = sender.send(Ok(()));
        Ok(())
    }
}
