//! Why a node cannot start or go on.

use super::ShelfError;
use crate::{
    api::{Error, Exit},
    home::HomeError,
    network::NetworkError,
    open_home::OpenError,
    store::StoreError,
};

/// Why a node cannot start or go on.
#[derive(Debug, thiserror::Error)]
pub enum NodeError {
    /// The home.
    #[error(transparent)]
    Home(#[from] HomeError),
    /// The store or the index.
    #[error(transparent)]
    Shelf(#[from] ShelfError),
    /// The network.
    #[error(transparent)]
    Network(#[from] NetworkError),
    /// The control socket.
    #[error("the control socket: {0}")]
    Control(#[from] std::io::Error),
}

impl NodeError {
    /// Whether another process has the home open.
    #[doc(hidden)]
    pub fn is_locked(&self) -> bool {
        matches!(self, NodeError::Shelf(ShelfError::Store(StoreError::Locked(_))))
    }
}

impl From<StoreError> for NodeError {
    fn from(e: StoreError) -> Self {
        NodeError::Shelf(e.into())
    }
}

impl From<OpenError> for NodeError {
    fn from(e: OpenError) -> Self {
        match e {
            OpenError::Home(e) => e.into(),
            OpenError::Store(e) => e.into(),
        }
    }
}

impl From<NodeError> for Error {
    fn from(e: NodeError) -> Self {
        let hint = match &e {
            NodeError::Home(e) => return Error::new(Exit::Failed, e.to_string(), e.hint()),
            NodeError::Shelf(ShelfError::Store(e)) => e.hint().to_owned(),
            NodeError::Shelf(ShelfError::Index(_)) => {
                "stop the node, then `knack node index rebuild`: the index is derived from the store"
                    .to_owned()
            }
            NodeError::Network(_) => "check --listen, --bootstrap and config.toml".to_owned(),
            NodeError::Control(_) => "check that you own the home folder".to_owned(),
        };
        let exit = match e {
            NodeError::Network(NetworkError::Address { .. } | NetworkError::Entry { .. }) => Exit::Usage,
            NodeError::Network(_) => Exit::Network,
            _ => Exit::Failed,
        };
        Error::new(exit, e.to_string(), hint)
    }
}
