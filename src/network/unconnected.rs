//! The network of a browser, which reaches no node: as behind a firewall that only lets HTTPS out.

use knackmesh_protocol::{id::NodeId, key::SecretKey};
use tokio::sync::mpsc;

use crate::{
    Command, Effort, Event, NetworkConfig, NetworkError, Order, Protocols, Reachability, RequestFailure,
    Role, Snapshot, role::RoleOrder,
};

pub(super) struct Driver {
    node: NodeId,
}

impl Driver {
    pub(super) fn new(config: NetworkConfig, _role: &Role) -> Result<Self, NetworkError> {
        Ok(Driver { node: NodeId::of(&SecretKey::from_seed(config.key_seed).public()) })
    }

    pub(super) fn node(&self) -> &NodeId {
        &self.node
    }

    pub(super) async fn listen(&mut self) -> Result<Vec<NetworkError>, NetworkError> {
        Ok(Vec::new())
    }

    /// A send fails only if whoever asked has gone.
    pub(super) async fn run(self, mut orders: mpsc::Receiver<Order>, events: mpsc::Sender<Event>) {
        let mut locators = Vec::new();
        let send = |event| {
            let events = events.clone();
            tokio::spawn(async move { drop(events.send(event).await) });
        };
        while let Some(order) = orders.recv().await {
            match order {
                Order::Command(command) => failure_of(command).into_iter().for_each(send),
                Order::Nearest(token, ..) => send(Event::Closest { token, nodes: Vec::new(), place: 0 }),
                Order::Snapshot(reply) => drop(reply.send(snapshot())),
                Order::Role(RoleOrder::Restart(_, done)) => drop(done.send(Ok(()))),
                Order::Role(RoleOrder::Sought(locator)) => locators.push(locator),
                Order::Role(RoleOrder::Located(_) | RoleOrder::Visit(_)) | Order::BecomeServer => {}
                Order::Shutdown(done) => return done.send(()).unwrap_or_default(),
            }
        }
    }
}

fn failure_of(command: Command) -> Option<Event> {
    Some(match command {
        Command::Request { token, .. } => Event::Response { token, result: Err(RequestFailure::Unreachable) },
        Command::GetRecord { token, .. } => {
            Event::RecordFound { token, values: Vec::new(), effort: Effort::default() }
        }
        Command::Closest { token, .. } => Event::Closest { token, nodes: Vec::new(), place: 0 },
        _ => return None,
    })
}

fn snapshot() -> Snapshot {
    Snapshot {
        listen: Vec::new(),
        peers: Vec::new(),
        protocols: Protocols::default(),
        records: 0,
        contacts: 0,
        reachability: Reachability::default(),
        bootstrap: Vec::new(),
        known: Vec::new(),
        strangers: Vec::new(),
        connections: (0, 0, 0),
        crowded_out: 0,
        mesh: 0,
        requests: 0,
        counters: String::new(),
    }
}
