//! What the node says of itself to its owner: how it stands in the network, and what is counted.

use std::{collections::BTreeMap, fmt::Write};

use knackmesh_protocol::{message, peer::ClockDifference, time::Timestamp};

use crate::{
    api::{
        BootstrapRow, ClockRow, ConditionReport, ConnectionsRow, Error, IndexRow, NetworkReport, PeerRow,
        PlacementRow, ProtocolsRow, ReachabilityRow, State, StatusReport,
        hub::{health::Health, operation::HubStatus},
    },
    network::{self, Protocols, Snapshot},
    runtime::{Node, requests::Wait},
    store::StoreError,
};

/// The end of a text in the OpenMetrics format.
const END: &str = "# EOF\n";

/// What is said of a home in which nothing can be written.
const READ_ONLY: &str = "the home cannot be written to";

#[knackmesh_macros::operations]
impl Node {
    /// Connected nodes.
    #[operation(name = ListPeers, WithoutIndex)]
    pub(crate) async fn peers(&self) -> Result<Vec<PeerRow>, Error> {
        let peers = self.looked_at().await.map(|snapshot| snapshot.peers).unwrap_or_default();
        Ok(peers.into_iter().map(peer_row).collect())
    }

    /// It vouches for the index, so it needs that.
    ///
    /// How the home is.
    #[operation(name = GetCondition)]
    pub(crate) async fn condition(&self) -> Result<ConditionReport, Error> {
        let snapshot = self.looked_at().await;
        Ok(self.condition_of(snapshot)?)
    }

    /// What is counted, as OpenMetrics text. Nothing in it names a person, a peer or a query.
    #[operation(name = GetMetrics, WithoutIndex)]
    pub(crate) async fn metrics(&self) -> Result<String, Error> {
        let snapshot = self.looked_at().await;
        let counted = snapshot.as_ref().map(|s| s.counters.clone()).unwrap_or_default();
        let running = self.waiting.values().filter(|wait| matches!(wait, Wait::Query { .. })).count();
        let own = metrics_of(&self.condition_of(snapshot)?, running);
        let mut text = counted.strip_suffix(END).unwrap_or(&counted).to_owned();
        text.push_str(&own);
        let help = "Connections and requests that were refused for lack of capacity";
        write_reasons(&mut text, "turned_away", help, &self.turned_away().await.0);
        if let Some(server) = &self.hub_server {
            write_hub_metrics(&mut text, &server.status(&self.own.store, self.network.is_some())?);
            server.health.iter().for_each(|health| write_health_metrics(&mut text, health));
        }
        text.push_str(END);
        Ok(text)
    }

    #[operation(Computer, Internal)]
    pub(crate) fn note_health(&mut self, health: Health) -> Result<(), Error> {
        if let Some(server) = &mut self.hub_server {
            server.health = Some(health);
        }
        Ok(())
    }

    /// `None` until the checks have run.
    #[operation(name = GetHealth, Computer, Internal)]
    pub(crate) fn health(&self) -> Option<Health> {
        self.hub_server.as_ref()?.health.clone()
    }

    pub(crate) async fn looked_at(&self) -> Option<Snapshot> {
        match &self.network {
            Some(network) => network.snapshot().await.ok(),
            None => None,
        }
    }

    /// What the disk does not keep now.
    fn refused(&self) -> Option<String> {
        let own =
            self.own_refused.clone().or_else(|| self.own.store.is_read_only().then(|| READ_ONLY.to_owned()));
        // A folder that was made anew keeps everything again.
        let unkept = self.notice().filter(|_| self.shelf.items.mended != Some(crate::store::Mended::Renewed));
        own.or_else(|| self.shelf.refused().or(unkept).map(str::to_owned))
    }

    fn condition_of(&self, snapshot: Option<Snapshot>) -> Result<ConditionReport, StoreError> {
        Ok(ConditionReport {
            running: self.network.is_some(),
            summaries: self.summaries_held()?,
            uncommitted: self.shelf.uncommitted(),
            store_bytes: self.own.store.size_bytes() + self.shelf.items.size_bytes(),
            credentials: self.own.store.credential_count().unwrap_or_default(),
            refused: self.refused(),
            searches: self.searches,
            network: snapshot.map(|snapshot| network_report(snapshot, self.clock_difference())),
        })
    }

    /// How far the clock is off, where that matters.
    pub(crate) fn wrong_clock(&self) -> Option<ClockRow> {
        self.clock_difference().filter(ClockDifference::is_wrong).map(Into::into)
    }

    /// Joins a network by these addresses, until the node ends.
    #[operation]
    pub(crate) async fn join_network(&mut self, addresses: Vec<String>) -> Result<(), Error> {
        Ok(self.send(network::Command::Join { addresses }).await?)
    }

    #[operation(name = GetStatus, WithoutIndex, role = Anyone)]
    pub(crate) async fn status(&mut self) -> Result<StatusReport, Error> {
        self.own.enforce_retention();
        let snapshot = match &self.network {
            Some(network) => network.snapshot().await.ok(),
            None => None,
        };
        let protocols = Protocols::default();
        Ok(StatusReport {
            running: self.network.is_some(),
            did: self.own.identity.root.did().to_string(),
            view: self.peer.view().to_string(),
            peer_id: self.own.identity.node_id.to_string(),
            listen: snapshot.map(|s| s.listen).unwrap_or_default(),
            peers: self.nodes_reached(),
            index: IndexRow {
                summaries: self.summaries_held()?,
                replica: self.peer.replica(),
                cells: self.peer.cells().count(),
            },
            published_until: self.peer.publication().map(|p| p.summary.body().expires()),
            published_elsewhere_until: self.series_elsewhere()?.or(self.peer.published_elsewhere()),
            placement: self
                .peer
                .publication()
                .filter(|publication| !publication.is_series())
                .map(|_| PlacementRow::new(self.peer.placement(), self.peer.is_placing())),
            credentials: self.own.store.credential_count()?,
            issued: self.own.store.issued.count()?,
            backed_up: self.own.store.backed_up()?,
            news: self.own.news()?,
            blank: self.own.store.is_blank()?,
            protocols: ProtocolsRow {
                kad: protocols.kad,
                rpc: protocols.rpc,
                identify: protocols.identify,
                gossip: message::TOPIC_PREFIX.to_owned(),
            },
        })
    }
}

fn peer_row(peer: network::PeerInfo) -> PeerRow {
    PeerRow {
        peer_id: peer.node.to_string(),
        address: peer.address,
        outbound: peer.outbound,
        relayed: peer.relayed,
        rtt_ms: peer.rtt.map(|rtt| (rtt.as_secs_f64() * 1e6).round() / 1e3),
        agent: peer.agent,
        protocol: peer.protocol,
        connected_seconds: peer.connected.as_secs(),
        meshes: peer.meshes,
        serves: peer.serves,
    }
}

fn network_report(snapshot: Snapshot, clock: Option<ClockDifference>) -> NetworkReport {
    let reach = snapshot.reachability;
    let (inbound, outbound, relayed) = snapshot.connections;
    let bootstrap = snapshot.bootstrap.into_iter();
    NetworkReport {
        listen: snapshot.listen,
        peers: snapshot.peers.into_iter().map(peer_row).collect(),
        other_versions: snapshot.strangers.iter().map(|one| (one.node.to_string(), one.version)).collect(),
        strangers: snapshot.strangers.into_iter().map(|one| one.protocol).collect(),
        reachability: ReachabilityRow {
            serves: reach.serves,
            confirmed: reach.confirmed,
            failed: reach.failed,
            relays: reach.relays.iter().map(ToString::to_string).collect(),
            relays_known: reach.relays_known,
            guests: reach.guests,
            upgraded: reach.upgraded,
            mapped: reach.mapped,
        },
        bootstrap: bootstrap.map(|(address, answered)| BootstrapRow { address, answered }).collect(),
        connections: ConnectionsRow { inbound, outbound, relayed, crowded_out: snapshot.crowded_out },
        contacts: snapshot.contacts,
        records: snapshot.records,
        mesh: snapshot.mesh,
        requests: snapshot.requests,
        clock: clock.map(Into::into),
    }
}

fn write_figure(text: &mut String, name: &str, kind: &str, help: &str, values: &[(&str, u64)]) {
    let suffix = if kind == "counter" { "_total" } else { "" };
    // Writing to a string cannot fail.
    let _ = write!(text, "# HELP knack_{name} {help}.\n# TYPE knack_{name} {kind}\n");
    for (labels, value) in values {
        let _ = writeln!(text, "knack_{name}{suffix}{labels} {value}");
    }
}

fn write_hub_metrics(text: &mut String, hub: &HubStatus) {
    for (name, help, value) in [
        ("hub_mailboxes", "Open mailboxes", hub.mailboxes),
        ("hub_mailboxes_max", "The quota of mailboxes", hub.mailboxes_max),
        ("hub_series", "Members whose leases are deposited", hub.series),
        ("hub_messages", "Stored messages", hub.messages),
        ("hub_bytes", "Bytes of stored messages", hub.bytes),
        ("hub_bytes_max", "The quota of bytes", hub.bytes_max),
        ("hub_mails_waiting", "E-mails in the outbox", hub.mails_waiting),
        ("hub_disk_error", "Whether the disk is full or refuses writes", u64::from(hub.disk_error.is_some())),
        (
            "hub_clock_jump",
            "Whether the hub distrusts a jump of its clock",
            u64::from(hub.clock_doubt().is_some()),
        ),
    ] {
        write_figure(text, name, "gauge", help, &[("", value)]);
    }
    write_figure(text, "hub_requests", "counter", "Requests to the hub", &[("", hub.requests)]);
    write_reasons(text, "hub_denials", "Requests that the hub denied", &hub.denials);
    write_reasons(text, "hub_mail_failures", "E-mails that the relay did not take", &hub.mail_failures);
    write_figure(text, "hub_mails_sent", "counter", "E-mails that the relay took", &[("", hub.mails_sent)]);
}

fn write_health_metrics(text: &mut String, health: &Health) {
    let (figures, seconds) = (health.figures, |at: Timestamp| at.unix_ms() / 1000);
    for (name, help, value) in [
        ("hub_healthy", "Whether no check fails", Some(u64::from(health.is_healthy()))),
        ("hub_disk_free_bytes", "Free space on the home's disk", figures.disk_free_bytes),
        ("hub_backup_timestamp_seconds", "Time of the latest backup", figures.backed_up.map(seconds)),
        (
            "hub_replica_lag_seconds",
            "How long the replica has been failing",
            figures.replica_lag_ms.map(|ms| ms / 1000),
        ),
        ("hub_replica_waiting_bytes", "Bytes that the replica lacks", figures.replica_waiting_bytes),
        (
            "hub_certificate_expiry_timestamp_seconds",
            "When the first certificate expires",
            figures.certificate_expires.map(seconds),
        ),
        ("hub_workspaces", "Open workspaces", figures.workspaces),
        ("hub_workspaces_stopped", "Workspaces that do not answer", figures.workspaces_stopped),
    ] {
        if let Some(value) = value {
            write_figure(text, name, "gauge", help, &[("", value)]);
        }
    }
    let labels: Vec<_> = health.checks.iter().map(|row| format!("{{check=\"{}\"}}", row.check)).collect();
    let failing = health.checks.iter().map(|row| u64::from(row.state == State::Wrong));
    let values: Vec<_> = labels.iter().map(String::as_str).zip(failing).collect();
    write_figure(text, "hub_check_failing", "gauge", "Whether a check fails", &values);
}

fn write_reasons(text: &mut String, name: &str, help: &str, counts: &BTreeMap<String, u64>) {
    let labels: Vec<_> = counts.keys().map(|reason| format!("{{reason=\"{reason}\"}}")).collect();
    let values: Vec<_> = labels.iter().map(String::as_str).zip(counts.values().copied()).collect();
    write_figure(text, name, "counter", help, &values);
}

/// The node's own figures, without an end.
fn metrics_of(report: &ConditionReport, searches_running: usize) -> String {
    let mut text = String::new();
    let mut figure = |name: &str, kind: &str, help: &str, values: &[(&str, u64)]| {
        write_figure(&mut text, name, kind, help, values);
    };
    let count = |n: usize| n as u64;
    figure("summaries", "gauge", "Summaries held", &[("", count(report.summaries))]);
    let uncommitted = count(report.uncommitted);
    figure("index_uncommitted", "gauge", "Summaries that the index has not committed", &[("", uncommitted)]);
    figure("store_bytes", "gauge", "Bytes of the store on disk", &[("", report.store_bytes)]);
    figure("searches", "counter", "Searches of this home", &[("", report.searches)]);
    figure("searches_running", "gauge", "Searches under way", &[("", count(searches_running))]);
    if let Some(network) = &report.network {
        let c = network.connections;
        let directions =
            [("{direction=\"inbound\"}", count(c.inbound)), ("{direction=\"outbound\"}", count(c.outbound))];
        figure("connections", "gauge", "Connections", &directions);
        figure("connections_relayed", "gauge", "Connections through relays", &[("", count(c.relayed))]);
        let refused = "Inbound connections refused because their subnet, or the node, had too many";
        figure("connections_crowded_out", "counter", refused, &[("", c.crowded_out)]);
        figure(
            "peers",
            "gauge",
            "Connected nodes that support our request protocol",
            &[("", count(network.peers.len()))],
        );
        let strangers = count(network.strangers.len());
        figure("peers_of_other_versions", "gauge", "Connected nodes of other versions", &[("", strangers)]);
        figure("mesh_peers", "gauge", "Peers in a gossip mesh", &[("", count(network.mesh))]);
        figure("kad_contacts", "gauge", "Peers in the routing table", &[("", count(network.contacts))]);
        figure("kad_records", "gauge", "Records in the DHT store", &[("", count(network.records))]);
        figure("requests_under_way", "gauge", "Own requests under way", &[("", count(network.requests))]);
        let reach = &network.reachability;
        figure(
            "reachable",
            "gauge",
            "Whether others can connect to this node",
            &[("", u64::from(reach.serves))],
        );
        figure(
            "relays",
            "gauge",
            "Relays at which the node has a reservation",
            &[("", count(reach.relays.len()))],
        );
        figure(
            "relay_guests",
            "gauge",
            "Peers with a reservation at this relay",
            &[("", count(reach.guests))],
        );
        let upgraded = "Direct connections that replaced a relayed one";
        figure("hole_punched", "counter", upgraded, &[("", reach.upgraded)]);
    }
    text
}
