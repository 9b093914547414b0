//! The network of a browser or a hosted workspace, which reaches no node: as behind a firewall that only lets HTTPS out.

use knackmesh_protocol::{id::NodeId, key::SecretKey, limits};
use tokio::sync::mpsc;

use crate::{
    Command, Effort, Event, Network, NetworkConfig, Order, Protocols, Reachability, RequestFailure, Snapshot,
    role::RoleOrder,
};

impl Network {
    /// A network without a swarm.
    #[doc(hidden)]
    pub fn unconnected(config: &NetworkConfig) -> (Network, mpsc::Receiver<Event>) {
        let (orders, received) = mpsc::channel(limits::NETWORK_QUEUE_MAX);
        let (sender, events) = mpsc::channel(limits::NETWORK_QUEUE_MAX);
        tokio::spawn(run(received, sender));
        let node = NodeId::of(&SecretKey::from_seed(config.key_seed).public());
        (Network { node, orders, failed_listeners: Default::default() }, events)
    }
}

/// A send fails only if whoever asked has gone.
async fn run(mut orders: mpsc::Receiver<Order>, events: mpsc::Sender<Event>) {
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
            Order::Role(RoleOrder::Located(_) | RoleOrder::Visit(_))
            | Order::BecomeServer
            | Order::IndexHubs(..) => {}
            Order::Shutdown(done) => return done.send(()).unwrap_or_default(),
        }
    }
}

fn failure_of(command: Command) -> Option<Event> {
    Some(match command {
        Command::Request { token, .. } => Event::failed(token, RequestFailure::Unreachable),
        Command::GetRecord { token, .. } => {
            Event::RecordFound { token, values: Vec::new(), effort: Effort::default() }
        }
        Command::Closest { token, .. } => Event::Closest { token, nodes: Vec::new(), place: 0 },
        _ => return None,
    })
}

pub(super) fn snapshot() -> Snapshot {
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
