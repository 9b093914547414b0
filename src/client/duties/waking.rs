//! What ends a duty's sleep: the node's signals, edited settings, news at a workspace's hub, or its due time.

use std::{fs, future::pending, time::Duration};

use tokio::{
    sync::watch,
    time::{Instant, sleep, sleep_until},
};
use tracing::debug;

use super::scheduler::Duty;
use crate::{
    Client, Connection,
    api::{
        Error,
        hub::{AwaitSignals, exchange::Signals},
    },
    hub_settings::HubSettings,
    partial::Partial,
    workspace::Tenancy,
};

/// The pause before a node that sent no signals is asked again.
const SIGNALS_RETRY: Duration = Duration::from_secs(15);
/// How often the settings files are checked for edits by hand.
const SETTINGS_INTERVAL: Duration = Duration::from_secs(15);
/// How often at most a workspace is told of new summaries at its hub.
const HOST_INTERVAL: Duration = Duration::from_secs(15 * 60);

/// A reason for a pass. Unless it says "at once", the pass waits for the duty's next interval.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Wake {
    /// At once: there is something to send or fetch.
    Exchange,
    /// At once: the same in single conversations of a workspace.
    Conversations,
    /// At once: the hub's e-mails have changed.
    Mail,
    /// The home's own records or its settings have changed.
    Store,
    /// The owner looks, or a workspace's hub rings.
    Asked,
    Peers,
    Summaries,
    /// What this node's hub holds has changed.
    Served,
}

/// The node's signals, and the counters that the client adds.
#[derive(Clone, Copy, Default)]
pub struct Events {
    pub node: Signals,
    /// Something may have changed without the node's knowledge.
    pub edits: u64,
    /// A search through a workspace's hub may have another result.
    pub host: u64,
}

impl Wake {
    fn has_happened(self, seen: &Events, new: &Events) -> bool {
        let watched = |Events { node, edits, host }: &Events| match self {
            Wake::Exchange => [node.changed, node.asked, node.connected],
            Wake::Conversations => [node.conversations, 0, 0],
            Wake::Mail => [node.codes, node.mail_at.map_or(u64::MAX, |at| at.unix_ms()), 0],
            Wake::Store => [node.stored, node.changed, *edits],
            Wake::Asked => [node.asked, 0, 0],
            Wake::Peers => [node.peers, 0, 0],
            Wake::Summaries => [node.summaries, *host, 0],
            Wake::Served => [node.served, 0, 0],
        };
        watched(seen) != watched(new)
    }
}

/// Sleeps after a pass that began with the events `seen`.
pub async fn until_due(
    duty: &Duty,
    seen: Events,
    events: &mut watch::Receiver<Events>,
    mut due: Option<Instant>,
) {
    let began = Instant::now();
    loop {
        let new = *events.borrow_and_update();
        for wake in duty.wakes {
            let has_happened = wake.has_happened(&seen, &new);
            if seen.node.reset != new.node.reset
                || (has_happened && matches!(wake, Wake::Exchange | Wake::Conversations | Wake::Mail))
            {
                return;
            }
            let tick = has_happened.then(|| began + next_multiple(began.elapsed(), duty.interval));
            due = due.into_iter().chain(tick).min();
        }
        tokio::select! {
            biased;
            () = sleep_until(due.unwrap_or(began)), if due.is_some() => return,
            Ok(()) = events.changed() => {}
            else => pending().await,
        }
    }
}

fn next_multiple(time: Duration, interval: Duration) -> Duration {
    let step = interval.as_secs().max(1);
    Duration::from_secs((time.as_secs() / step + 1) * step)
}

/// Keeps `events` current, for as long as it is polled.
pub(super) async fn listen(client: &Client, events: &watch::Sender<Events>) {
    let beside = async {
        match &client.tenancy {
            Some(tenancy) => watch_host(tenancy, events).await,
            None => watch_settings(client, events).await,
        }
    };
    futures::future::join(watch_node(client, events), beside).await;
}

async fn signals_after(client: &Client, seen: Signals) -> Result<Signals, Error> {
    if let Connection::Node(node) = &client.connection
        && let Some(new) = node.signals_after(seen).await
    {
        return Ok(new);
    }
    client.call(AwaitSignals { seen }).await
}

#[knackmesh_macros::boxed]
impl Client {
    /// Waits until the node's signals differ from `seen`, and updates it. If the node sends none, it waits a while.
    #[doc(hidden)]
    pub async fn await_change(&self, seen: &mut Signals) {
        match signals_after(self, *seen).await {
            Ok(new) => *seen = new,
            Err(_) => sleep(SIGNALS_RETRY).await,
        }
    }
}

async fn watch_node(client: &Client, events: &watch::Sender<Events>) {
    loop {
        let seen = events.borrow().node;
        match signals_after(client, seen).await {
            Ok(new) => events.send_modify(|events| events.node = new),
            Err(error) => {
                debug!(%error, "the node sends no signals");
                sleep(SIGNALS_RETRY).await;
                events.send_modify(|events| events.edits += 1);
            }
        }
    }
}

async fn watch_settings(client: &Client, events: &watch::Sender<Events>) {
    let Ok(home) = client.home() else { return };
    let files = [home.settings(), HubSettings::path(home)];
    let modified = || files.each_ref().map(|file| fs::metadata(file).and_then(|found| found.modified()).ok());
    let mut seen = modified();
    loop {
        crate::clock::poll(SETTINGS_INTERVAL).await;
        if std::mem::replace(&mut seen, modified()) != seen {
            events.send_modify(|events| events.edits += 1);
        }
    }
}

/// A hub that lacks some people also searches its peers, of whose news it hears nothing.
async fn watch_host(tenancy: &Tenancy, events: &watch::Sender<Events>) {
    let (hub, mut asked_peers) = (tenancy.hub(), false);
    let mut seen = Signals::default();
    loop {
        // The default differs from the signals of a hub with peers, so that one answers at once.
        let new = signals_after(hub, if seen.has_peers { Signals::default() } else { seen })
            .await
            .or_log("the hub's signals");
        let asks_peers = new.is_some_and(|new| new.has_peers) && !tenancy.holds_everybody().await;
        let has_news = std::mem::replace(&mut asked_peers, asks_peers)
            || new.is_none_or(|new| {
                asks_peers
                    || (new.summaries, new.statuses, new.has_peers)
                        != (seen.summaries, seen.statuses, seen.has_peers)
            });
        seen = new.unwrap_or(seen);
        if has_news {
            events.send_modify(|events| events.host += 1);
        }
        sleep(HOST_INTERVAL).await;
    }
}
