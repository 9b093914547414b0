//! What a node is in the network, a peer or a hub's client, and what its owner's program asks about that.

use knackmesh_protocol::id::NodeId;
use tokio::sync::oneshot;

use crate::{Contact, Network, NetworkConfig, NetworkError, Order, Reach, address};

/// What a node is in the network.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Role {
    /// One among equals.
    #[default]
    Peer,
    /// A client of hubs.
    Client {
        /// Those that it stays connected to.
        used: Vec<Contact>,
        /// Those that it only drains.
        left: Vec<NodeId>,
    },
}

impl Role {
    /// What is left of a configuration in this role.
    pub fn restrict(&self, config: NetworkConfig) -> NetworkConfig {
        let Role::Client { used, .. } = self else { return config };
        let named = |hub: &Contact| {
            let peer = address::peer_of(&hub.node);
            let addresses = address::parse_all(&hub.addresses).into_iter();
            addresses.filter_map(move |one| Some(address::bare(one).with_p2p(peer?).ok()?.to_string()))
        };
        NetworkConfig {
            listen: Vec::new(),
            announce: Vec::new(),
            bootstrap: used.iter().flat_map(named).collect(),
            remembered: Vec::new(),
            discovery: false,
            reach: Reach::Never,
            lan: false,
            upnp: false,
            ..config
        }
    }
}

/// What handles ask about the role.
#[derive(Debug)]
pub(super) enum RoleOrder {
    Restart(Box<(NetworkConfig, Role)>, oneshot::Sender<Result<(), NetworkError>>),
    Sought(oneshot::Sender<Vec<NodeId>>),
    Located(Contact),
    Visit(NodeId),
}

/// The node that a direct multiaddress names with its `/p2p/`.
pub fn node_at(text: &str) -> Option<NodeId> {
    address::node_of(&address::peer_in(&address::parse(text).ok()?)?)
}

impl Network {
    /// Goes on with another configuration and role. All connections are closed, unless a client keeps its hubs; handles and
    /// events stay valid.
    ///
    /// After an error about listening it runs without those addresses.
    #[doc(hidden)]
    pub async fn restart(&self, config: NetworkConfig, role: Role) -> Result<(), NetworkError> {
        let (reply, done) = oneshot::channel();
        self.order(RoleOrder::Restart(Box::new((config, role)), reply)).await?;
        done.await.map_err(|_| NetworkError::Stopped)?
    }

    /// Waits until a client lacks the addresses of nodes. Each is to be answered by [`Network::located`]. All who wait are told.
    #[doc(hidden)]
    pub async fn sought(&self) -> Result<Vec<NodeId>, NetworkError> {
        let (reply, sought) = oneshot::channel();
        self.order(RoleOrder::Sought(reply)).await?;
        sought.await.map_err(|_| NetworkError::Stopped)
    }

    /// Tells what a hub knows of a node that is sought; no addresses if nothing.
    #[doc(hidden)]
    pub async fn located(&self, found: Contact) -> Result<(), NetworkError> {
        self.order(RoleOrder::Located(found)).await
    }

    /// Connects to a node, so that it can deliver what it holds for a node that cannot be dialled.
    #[doc(hidden)]
    pub async fn visit(&self, node: NodeId) -> Result<(), NetworkError> {
        self.order(RoleOrder::Visit(node)).await
    }

    async fn order(&self, order: RoleOrder) -> Result<(), NetworkError> {
        self.orders.send(Order::Role(order)).await.map_err(|_| NetworkError::Stopped)
    }
}
