//! What is wrong with a home and its node, and what to do: one check a function, each with a stable name.

use std::{
    fs,
    path::Path,
    time::{Duration, SystemTime},
};

use knackmesh_protocol::{
    hub::rules::TrustedTime,
    limits::{CLOCK_SKEW_MAX_MS, HOME_CLOCK_JUMP_MS},
    text::counted,
    version::OtherVersion,
};

use crate::{
    api::{CheckRow, ClockRow, ConditionReport, Error, NetworkReport, State},
    home::{self, Home},
    system::{self, Exposure},
};

/// Free space below which nothing more should be written.
const FREE_BYTES_MIN: u64 = 64 * 1024 * 1024;
/// Free space below which it is time to make room.
const FREE_BYTES_LOW: u64 = 1024 * 1024 * 1024;
/// How far ahead of the clock a file of the home may be: what a file system rounds.
const AHEAD_MAX: Duration = Duration::from_secs(120);
/// One datagram in so many may be lost for want of room where it arrives.
const DATAGRAMS_PER_LOSS_MIN: u64 = 1000;
/// Summaries that wait for the index's next commit, above which it is behind: it commits every 512.
const UNCOMMITTED_MAX: usize = 1024;

/// What the home's files, the disk and the clock say.
pub fn of_home(home: &Home) -> Vec<CheckRow> {
    vec![keys(home), settings(home), addresses(home), disk(home.dir()), clock(home)]
}

/// What the store, the index and the network say, as the node reports them, or as the opened home does.
pub fn of_node(condition: &Result<ConditionReport, Error>) -> Vec<CheckRow> {
    let report = match condition {
        Ok(report) => report,
        Err(refusal) => return vec![refused("store", refusal)],
    };
    let mut checks = vec![store(report), index(report)];
    match &report.network {
        Some(network) => checks.extend(in_the_network(network)),
        None => checks.push(row("network", State::Skipped, "no node runs for this home", "knack up")),
    }
    checks
}

/// The owner's trust entries that override a bar or a replaced key.
pub(crate) fn of_trust(overrides: &[crate::api::party::caveats::Override]) -> Option<CheckRow> {
    let hint = format!("knack trust remove {}", overrides.first()?.issuer);
    let found = overrides
        .iter()
        .map(|one| format!("{}: {}", one.issuer, one.text(crate::language::Language::English)));
    Some(row("trust list", State::Weak, Vec::from_iter(found).join(" "), hint))
}

/// Reports a jump of the clock that the home will not come to trust by itself.
pub(crate) fn note_clock_jump(checks: &mut [CheckRow], time: TrustedTime) {
    let is_far = time.ahead_ms() > HOME_CLOCK_JUMP_MS;
    if let Some(clock) =
        checks.iter_mut().find(|one| is_far && one.check == "clock" && one.state == State::Good)
    {
        let hint = "if the clock is wrong, set it; if it is right, run `knack node confirm-clock`";
        *clock = row("clock", State::Weak, "the clock has jumped ahead, so nothing is deleted by it", hint);
    }
}

pub fn row(check: &str, state: State, found: impl Into<String>, hint: impl Into<String>) -> CheckRow {
    CheckRow { check: check.to_owned(), state, found: found.into(), hint: hint.into() }
}

pub(crate) fn good(check: &str, found: impl Into<String>) -> CheckRow {
    row(check, State::Good, found, "")
}

fn refused(check: &str, refusal: &Error) -> CheckRow {
    row(check, State::Wrong, refusal.message.clone(), refusal.hint.clone())
}

fn keys(home: &Home) -> CheckRow {
    if let Err(e) = home.keys() {
        return refused("home", &e.into());
    }
    let keys = ["root", "view", "node"].map(|name| home.dir().join("keys").join(name));
    match keys.iter().find_map(|key| system::exposure(key)) {
        Some(Exposure { is_certain, cause, remedy }) => {
            row("home", if is_certain { State::Wrong } else { State::Weak }, cause, remedy)
        }
        None => good("home", format!("{} has its keys", home.dir().display())),
    }
}

fn settings(home: &Home) -> CheckRow {
    match home.config() {
        Ok(_) => good("settings", "config.toml is read"),
        Err(e) => refused("settings", &e.into()),
    }
}

/// Whether addresses given to others stay good, and reach both kinds of network.
fn addresses(home: &Home) -> CheckRow {
    let listen = home.config().unwrap_or_default().listen;
    let any = |part: &str| listen.iter().any(|address| address.contains(part));
    let found = match (any("/udp/0") || any("/tcp/0"), any("/ip6/")) {
        (true, _) => "the port changes at each start, and addresses given to others end with it",
        (false, false) if !listen.is_empty() => "the node listens on IPv4 alone",
        _ => return good("addresses", "stay the same when the node starts again"),
    };
    let port =
        listen.iter().filter_map(|address| address.split('/').nth(4)?.parse().ok()).find(|port| *port > 0);
    let listen = home::listen_at(port.unwrap_or_else(home::free_port));
    let listen = listen.iter().map(|address| format!("\"{address}\"")).collect::<Vec<_>>().join(", ");
    row("addresses", State::Weak, found, format!("knack node config set listen '[{listen}]'"))
}

fn disk(dir: &Path) -> CheckRow {
    let hint = format!("free space on the disk of {}", dir.display());
    match free_bytes(dir) {
        Some(free) if free < FREE_BYTES_MIN => {
            row("disk", State::Wrong, format!("{} MiB free", free / 1024 / 1024), hint)
        }
        Some(free) if free < FREE_BYTES_LOW => {
            row("disk", State::Weak, format!("{} MiB free", free / 1024 / 1024), hint)
        }
        Some(free) => good("disk", format!("{} MiB free", free / 1024 / 1024)),
        None => row("disk", State::Skipped, "the system does not say how much is free", ""),
    }
}

pub(crate) fn free_bytes(dir: &Path) -> Option<u64> {
    system::disk_space(dir).map(|(free, _)| free)
}

/// A clock that is behind what was written is wrong.
fn clock(home: &Home) -> CheckRow {
    let files = [home.dir().join("keys").join("root"), home.dir().join("config.toml"), home.own()];
    let times = files.iter().filter_map(|path| fs::metadata(path).ok()?.modified().ok());
    let now = SystemTime::now();
    match times.max() {
        Some(newest) if newest > now + AHEAD_MAX => row(
            "clock",
            State::Wrong,
            "the clock is behind the time at which this home was last written",
            "set the clock, and have it kept right (NTP)",
        ),
        _ => good("clock", "not earlier than the last change to this home"),
    }
}

fn store(report: &ConditionReport) -> CheckRow {
    let opens =
        format!("opens; {}, {} KiB", counted(report.credentials, "credential"), report.store_bytes / 1024);
    match &report.refused {
        Some(refused) => {
            row("store", State::Wrong, refused, "free some space; the node goes on by itself then")
        }
        None => good("store", opens),
    }
}

fn index(report: &ConditionReport) -> CheckRow {
    match report.uncommitted > UNCOMMITTED_MAX {
        true => row(
            "index",
            State::Wrong,
            format!("behind the store by {} summaries", report.uncommitted),
            "restart the node; should that not help, stop it, then `knack node index rebuild`",
        ),
        false => good("index", format!("{}, as in the store", counted(report.summaries, "summary"))),
    }
}

fn in_the_network(network: &NetworkReport) -> Vec<CheckRow> {
    vec![
        listening(network),
        datagrams(system::kernel_report("net/snmp").as_deref()),
        bootstrap(network),
        peers(network),
        versions(network),
        mesh(network),
        reachability(network),
        time(network.clock),
    ]
}

fn listening(network: &NetworkReport) -> CheckRow {
    match network.listen.len() {
        0 => row(
            "listening",
            State::Weak,
            "the node listens nowhere, so that nobody can connect to it",
            "name addresses with `listen` in config.toml, or --listen",
        ),
        count => good("listening", counted(count, "address")),
    }
}

/// Whether what QUIC carries is lost on this machine, as the system counts (Linux): a lost packet of a handshake is sent again after
/// a second. The count is of the whole machine since it started.
pub fn datagrams(counters: Option<&str>) -> CheckRow {
    let Some((received, lost)) = counters.and_then(udp) else {
        return row("datagrams", State::Skipped, "the system does not say how many it lost", "");
    };
    match lost > received / DATAGRAMS_PER_LOSS_MIN {
        true => row(
            "datagrams",
            State::Weak,
            format!(
                "{lost} of {received} UDP packets dropped by full receive buffers since the machine started, which slows QUIC"
            ),
            "sudo sysctl -w net.core.rmem_default=4194304, and start the node again",
        ),
        false => good(
            "datagrams",
            format!("{lost} of {} dropped by full receive buffers", counted(received, "UDP packet")),
        ),
    }
}

/// Datagrams received, and those that found no room, by the two lines of `/proc/net/snmp` that begin with `Udp:`.
pub fn udp(counters: &str) -> Option<(u64, u64)> {
    let mut lines = counters.lines().filter_map(|line| line.strip_prefix("Udp:"));
    let (names, values) = (lines.next()?, lines.next()?);
    let of = |name: &str| {
        let (_, value) = names.split_whitespace().zip(values.split_whitespace()).find(|(n, _)| *n == name)?;
        value.parse().ok()
    };
    Some((of("InDatagrams")?, of("RcvbufErrors")?))
}

fn bootstrap(network: &NetworkReport) -> CheckRow {
    let silent: Vec<&str> = network
        .bootstrap
        .iter()
        .filter(|node| node.answered == Some(false))
        .map(|node| node.address.as_str())
        .collect();
    let hint = "check their addresses and this machine's connection; they are dialled again by themselves";
    match (network.bootstrap.len(), silent.len()) {
        (0, _) if network.peers.is_empty() => row(
            "bootstrap",
            State::Weak,
            "no nodes to join by are named",
            "name one with `bootstrap` in config.toml or --bootstrap, or look around with --lan",
        ),
        (0, _) => good("bootstrap", "none is named, and none is needed"),
        (all, 0) => good("bootstrap", format!("none of {all} failed to answer")),
        (all, none) if none == all && network.peers.is_empty() => {
            row("bootstrap", State::Wrong, format!("none answers: {}", silent.join(", ")), hint)
        }
        (all, _) => row(
            "bootstrap",
            State::Weak,
            format!("{} of {all} did not answer: {}", silent.len(), silent.join(", ")),
            hint,
        ),
    }
}

fn peers(network: &NetworkReport) -> CheckRow {
    let relayed = network.peers.iter().filter(|peer| peer.relayed).count();
    match network.peers.len() {
        0 => row(
            "peers",
            State::Wrong,
            "no node is connected",
            "check `bootstrap`, and that UDP and TCP may leave this machine",
        ),
        count => good("peers", format!("{count} connected, {relayed} relayed")),
    }
}

fn versions(network: &NetworkReport) -> CheckRow {
    let all = &network.other_versions;
    // Only a newer node asks something of this one's owner.
    let Some((node, version)) = all.iter().find(|one| one.1 == OtherVersion::Newer).or(all.first()) else {
        return good("versions", "understood by every connected node");
    };
    let error = crate::api::Error::of_version(node, *version);
    let finding = format!("another version at {}: {}", counted(all.len(), "connected node"), error.message);
    row("versions", State::Weak, finding, &error.hint)
}

fn mesh(network: &NetworkReport) -> CheckRow {
    match (network.peers.len(), network.mesh) {
        (0, _) => row("gossip", State::Skipped, "no node is connected", ""),
        (_, 0) => row(
            "gossip",
            State::Weak,
            "no connected node is in a gossip mesh with this one yet",
            "wait a few seconds after joining; publications still arrive through synchronisation",
        ),
        (_, mesh) => good("gossip", format!("{} in the mesh", counted(mesh, "node"))),
    }
}

fn reachability(network: &NetworkReport) -> CheckRow {
    let reach = &network.reachability;
    let through = counted(reach.relays.len(), "relay");
    match (reach.serves, reach.relays.len(), reach.relays_known) {
        (true, _, _) => good("reachability", "others can connect; this node serves the DHT and relays"),
        (false, 1.., _) => good("reachability", format!("others cannot connect; reached through {through}")),
        (false, 0, 0) => row(
            "reachability",
            State::Weak,
            match reach.failed.is_empty() {
                true => "nobody has confirmed an address of this node yet, and no connected node relays",
                false => "others cannot connect, and no connected node relays",
            },
            "forward the port that the node listens on and name it with `announce` under [network], or join more nodes",
        ),
        (false, 0, _) => row(
            "reachability",
            State::Weak,
            "nobody has confirmed an address of this node, and it has no place at a relay yet",
            "wait a minute; forward a port and name it with `announce` under [network] in config.toml",
        ),
    }
}

pub fn time(clock: Option<ClockRow>) -> CheckRow {
    let Some(clock) = clock else {
        return row("time", State::Skipped, "no connected node has named its time yet", "");
    };
    let meaning = match clock.ahead_ms {
        ahead if ahead.unsigned_abs() <= CLOCK_SKEW_MAX_MS => {
            return good("time", format!("as on {}", counted(clock.nodes, "connected node")));
        }
        0.. => "they refuse what you publish",
        _ => "you miss what others published lately",
    };
    let hint = "set the clock that is wrong, and have it kept right (NTP)";
    row("time", State::Wrong, format!("{clock}: {meaning}"), hint)
}
