//! Who keeps the home while the server runs: a node in another process, asked through its socket, or one in this process.

use std::path::PathBuf;

use knackmesh_protocol::credential::TrustList;

use crate::{
    api::{Error, Reply, Request},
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
    /// Asks the node and waits.
    ///
    /// # Errors
    /// What the node refuses, or that it has stopped.
    pub async fn ask(&self, request: Request) -> Result<Reply, Error> {
        Ok(self.client(None).request(request).await?)
    }

    /// The home's trust list, as it is now.
    ///
    /// # Errors
    /// As [`Keeper::ask`].
    pub async fn trust(&self) -> Result<TrustList, Error> {
        Ok(self.client(None).trust().verifier_list().await?)
    }

    pub(crate) fn client(&self, home: Option<&Home>) -> Client {
        let connection = match self {
            Keeper::Here(handle) => Connection::Node(handle.clone()),
            Keeper::Socket(path) => Connection::Socket(path.clone()),
        };
        Client::connected(home, connection)
    }
}
