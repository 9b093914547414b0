//! Joining a network, inviting others, and the connected nodes.

use std::time::{Duration, Instant};

use super::{Admin, InviteReport, JoinReport};
use crate::{
    api::{Code, Error, Exit, PeerRow, Reply, Request},
    client::{Client, Connection, mismatch},
    network::check_entry,
    node::Node,
    settings,
};

/// For how long somebody may take to answer: a connection through a relay takes seconds.
const PATIENCE: Duration = Duration::from_secs(20);
/// For how long after the first answer further nodes are waited for.
const COMPANY: Duration = Duration::from_secs(2);
/// Between two looks at how many there are.
const POLL: Duration = Duration::from_millis(200);

impl Admin<'_> {
    /// Joins a network by an invitation: addresses of a node or a domain, with or without `knack join` before them. They are kept in
    /// the settings. Without a running node, one runs for as long as this call.
    ///
    /// # Errors
    /// [`Code::INVALID_INVITATION`]; or [`Exit::Network`] when nobody answers within 20 seconds.
    pub async fn join(&self, invitation: &str) -> Result<JoinReport, Error> {
        let home = self.client.home()?;
        home.keys()?;
        let invitation = invitation.trim();
        let invitation = invitation.strip_prefix(InviteReport::COMMAND).unwrap_or(invitation);
        // An empty invitation is refused as its only entry.
        let entries = invitation.split_whitespace().chain(invitation.is_empty().then_some(""));
        let addresses = entries.map(check_entry).collect::<Result<Vec<_>, _>>().map_err(|e| {
            Error::new(Exit::Usage, e.to_string(), "paste what `knack invite` printed for your friend, whole")
                .with_code(Code::INVALID_INVITATION)
        })?;
        settings::add_bootstrap(home, &addresses)?;
        let node = self.node()?;
        let may_start = matches!(self.client.connection, Connection::Home(_));
        let (nodes, running) = match node.request(Request::Join { addresses: addresses.clone() }).await {
            Ok(_) => (node.admin().company(&addresses).await?, true),
            Err(error) if error.code == Code::NODE_STOPPED && may_start => {
                self.client.release().await;
                let config = home.config()?;
                let node = Box::pin(Node::open(home)?.start(&config)).await?;
                let nodes = Client::of_node(home, &node).admin().company(&addresses).await;
                node.stop().await?;
                (nodes?, false)
            }
            Err(error) => return Err(error),
        };
        if nodes == 0 {
            return Err(Error::new(
                Exit::Network,
                format!("nobody answers at {invitation}"),
                "check that their node runs and this machine is online; the address is kept, and a running node tries it again",
            )
            .with_code(Code::INVITATION_UNANSWERED));
        }
        Ok(JoinReport { joined: true, nodes, addresses, running })
    }

    /// The invitation by which somebody else joins this node's network.
    ///
    /// # Errors
    /// When no node runs, or it has no address that others could dial.
    pub async fn invite(&self) -> Result<InviteReport, Error> {
        let Some(network) = self.condition().await?.network else {
            return Err(Error::new(
                Exit::Failed,
                "no node runs for this home, so there is nobody to be joined",
                "start one with `knack up`, and run this beside it",
            ));
        };
        InviteReport::of(&network).ok_or_else(|| {
            Error::new(
                Exit::Network,
                "this node has no address that others could dial",
                "name addresses with `listen` in config.toml; `knack doctor` says more",
            )
        })
    }

    /// The connected nodes.
    ///
    /// # Errors
    /// As [`Admin::status`].
    pub async fn peers(&self) -> Result<Vec<PeerRow>, Error> {
        reply!(self, Request::Peers, Reply::Peers(peers) => peers)
    }

    /// Waits until one of the addresses answers, and a little longer for others that are met there.
    async fn company(&self, addresses: &[String]) -> Result<usize, Error> {
        let began = Instant::now();
        let mut until = began + PATIENCE;
        let mut nodes = 0;
        while Instant::now() < until {
            let network = self.condition().await?.network.ok_or_else(mismatch)?;
            let asked = network.bootstrap.iter().filter(|known| addresses.contains(&known.address));
            let answers: Vec<_> = asked.map(|known| known.answered).collect();
            if answers.contains(&Some(true)) && network.peers.len() > nodes {
                nodes = network.peers.len();
                until = Instant::now() + COMPANY;
            } else if began.elapsed() > COMPANY && answers.iter().all(|answer| *answer == Some(false)) {
                break;
            }
            tokio::time::sleep(POLL).await;
        }
        Ok(nodes)
    }
}
