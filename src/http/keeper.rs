//! Who keeps the home while the server runs: a node in another process, asked through its socket, or one in this process.

use std::path::PathBuf;

use knackmesh_protocol::credential::TrustList;

use crate::{
    api::Error,
    client::{Client, Connection},
    home::Home,
    socket::Handle,
};

/// The home's node.
#[derive(Clone, Debug)]
pub enum Keeper {
    /// In this process.
    Here(Handle),
    /// Behind its control socket.
    Socket(PathBuf),
}

impl Keeper {
    /// The home's trust list, as it is now.
    ///
    /// # Errors
    /// What the node refuses, or that it has stopped.
    pub async fn trust(&self) -> Result<TrustList, Error> {
        self.client(None).trust().verifier_list().await
    }

    pub(crate) fn client(&self, home: Option<&Home>) -> Client {
        let connection = match self {
            Keeper::Here(handle) => Connection::Node(handle.clone()),
            Keeper::Socket(path) => Connection::Socket(path.clone()),
        };
        Client::connected(home, connection)
    }
}
