//! What `config.toml` says.

use std::{
    net::{Ipv4Addr, SocketAddr, TcpListener, UdpSocket},
    num::NonZeroU32,
    path::PathBuf,
    time::Duration,
};

use knackmesh_protocol::{
    key::Did,
    limits::SUMMARIES_MAX,
    message::Replica,
    peer::{Keeping, ReplicaBudget},
};
use serde::{Deserialize, Serialize};
use toml_edit::{DocumentMut, Item};

use crate::fetch::{FetchConfig, LedgerSettings};

/// What `config.toml` says.
#[derive(Clone, Debug, Serialize, Deserialize, PartialEq, Eq)]
#[serde(from = "ConfigFile")]
pub struct Config {
    /// Multiaddresses to listen on.
    pub listen: Vec<String>,
    /// Multiaddresses of nodes to join the network by.
    pub bootstrap: Vec<String>,
    /// How the node stands in the network.
    pub network: NetworkSettings,
    /// How much of what others publish is kept.
    pub keeping: KeepingSettings,
    /// How documents are fetched from the web.
    pub fetch: FetchSettings,
    /// As what this home issues.
    pub issuer: IssuerSettings,
    /// Where its owner's page is.
    pub page: PageSettings,
}

/// The whole file. [`Config`] cannot gain fields, since programs construct it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(super) struct ConfigFile {
    listen: Vec<String>,
    bootstrap: Vec<String>,
    network: NetworkSettings,
    keeping: KeepingSettings,
    fetch: FetchSettings,
    issuer: IssuerSettings,
    page: PageSettings,
    pub ledgers: LedgerSettings,
    pub model: ModelSettings,
    pub budget: BudgetSettings,
}

impl Default for ConfigFile {
    fn default() -> Self {
        let Config { listen, bootstrap, network, keeping, fetch, issuer, page } = Config::default();
        ConfigFile {
            listen,
            bootstrap,
            network,
            keeping,
            fetch,
            issuer,
            page,
            ledgers: LedgerSettings::default(),
            model: ModelSettings::default(),
            budget: BudgetSettings::default(),
        }
    }
}

/// Release 0.1.0 wrote every default into the file, and `upnp = true` among them. Removes that line, and another default so that
/// a later `upnp = true` counts as the owner's. Returns whether it did.
pub(crate) fn drop_unasked_upnp(settings: &mut DocumentMut) -> bool {
    let Some(network) = settings.as_table_mut().get_mut("network").and_then(Item::as_table_mut) else {
        return false;
    };
    let flag = |key: &str| network.get(key).and_then(Item::as_bool);
    let is_unasked = (flag("upnp"), flag("count_loopback")) == (Some(true), Some(false))
        && ["announce", "reachable", "lan", "connections_per_group"]
            .iter()
            .all(|key| network.contains_key(key));
    if is_unasked {
        network.remove("upnp");
        network.remove("count_loopback");
    }
    is_unasked
}

impl ConfigFile {
    pub(super) fn parse(text: &str) -> Result<Self, toml::de::Error> {
        let mut file: ConfigFile = toml::from_str(text)?;
        if file.network.upnp {
            file.network.upnp =
                !text.parse::<DocumentMut>().is_ok_and(|mut settings| drop_unasked_upnp(&mut settings));
        }
        Ok(file)
    }

    /// The settings of a workspace on a hub. Every key is named, so that a new one does not build until it is classified.
    pub(super) fn hosted_at(self, hub: ConfigFile) -> ConfigFile {
        let ConfigFile { fetch, ledgers, .. } = hub;
        ConfigFile {
            // Its own.
            issuer: self.issuer,
            // The hub's.
            fetch: FetchSettings { refresh_status: None, ..fetch },
            ledgers,
            // It listens nowhere, dials nobody, stores nothing for others, and calls no model and no webhook.
            listen: Vec::new(),
            bootstrap: Vec::new(),
            network: NetworkSettings { upnp: false, lan: false, ..NetworkSettings::default() },
            keeping: KeepingSettings { replica: ReplicaSetting::None, ..KeepingSettings::default() },
            budget: BudgetSettings::default(),
            page: PageSettings::default(),
            model: ModelSettings::default(),
        }
    }
}

impl From<ConfigFile> for Config {
    fn from(file: ConfigFile) -> Self {
        let ConfigFile {
            listen,
            bootstrap,
            network,
            keeping,
            fetch,
            issuer,
            page,
            ledgers: _,
            model: _,
            budget: _,
        } = file;
        Config { listen, bootstrap, network, keeping, fetch, issuer, page }
    }
}

impl Config {
    /// The settings of a further profile, which talks to its hubs alone.
    pub(super) fn of_profile(self) -> Config {
        let network = NetworkSettings { announce: Vec::new(), upnp: false, lan: false, ..self.network };
        let (issuer, page) = Default::default();
        Config { listen: Vec::new(), bootstrap: Vec::new(), network, issuer, page, ..self }
    }
}

/// What `config.toml` says under `[model]`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ModelSettings {
    /// The base of an OpenAI-compatible API, such as `http://localhost:11434/v1`. Without it no model is used.
    pub url: Option<String>,
    /// The model's name there.
    pub name: Option<String>,
    /// Whether it reads pictures.
    pub vision: bool,
    /// A file with the API key.
    pub key_file: Option<PathBuf>,
}

/// What `config.toml` says under `[page]`.
#[derive(Clone, Debug, Serialize, Deserialize, PartialEq, Eq)]
#[serde(deny_unknown_fields, default)]
pub struct PageSettings {
    /// The address, on this machine alone; port 0 is any free port, another one at each start.
    pub listen: SocketAddr,
    /// A URL that is told of new inquiries and answers: https, or http on this machine.
    pub webhook: Option<String>,
}

impl Default for PageSettings {
    fn default() -> Self {
        PageSettings { listen: (Ipv4Addr::LOCALHOST, 0).into(), webhook: None }
    }
}

/// What `config.toml` says under `[budget]`: what a node spends on other people's summaries.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, PartialEq, Eq)]
#[serde(deny_unknown_fields, default)]
pub struct BudgetSettings {
    /// Megabytes on disk.
    #[serde(deserialize_with = "megabytes")]
    pub disk_mb: NonZeroU32,
    /// Megabytes a day, in both directions together.
    #[serde(deserialize_with = "megabytes")]
    pub daily_traffic_mb: NonZeroU32,
}

fn megabytes<'de, D: serde::Deserializer<'de>>(from: D) -> Result<NonZeroU32, D::Error> {
    NonZeroU32::deserialize(from)
        .map_err(|_| serde::de::Error::custom("expected whole megabytes, at least 1, such as 1000"))
}

impl Default for BudgetSettings {
    fn default() -> Self {
        /// Room for 50,000 of the largest summaries with their words.
        const DISK_MB: NonZeroU32 = NonZeroU32::new(800).expect("not zero");
        const DAILY_TRAFFIC_MB: NonZeroU32 = NonZeroU32::new(500).expect("not zero");
        BudgetSettings { disk_mb: DISK_MB, daily_traffic_mb: DAILY_TRAFFIC_MB }
    }
}

impl BudgetSettings {
    /// The budget in the protocol's terms. There is none where the owner has configured `[keeping]`.
    pub fn budget(self, keeping: &KeepingSettings) -> Option<ReplicaBudget> {
        let [disk, daily] = [self.disk_mb, self.daily_traffic_mb].map(|mb| u64::from(mb.get()) * 1_000_000);
        (*keeping == KeepingSettings::default()).then_some(ReplicaBudget::new(disk, daily))
    }
}

/// What `config.toml` says under `[keeping]`.
#[derive(Clone, Debug, Serialize, Deserialize, PartialEq, Eq)]
#[serde(deny_unknown_fields, default)]
pub struct KeepingSettings {
    /// Which summaries of others are kept.
    pub replica: ReplicaSetting,
    /// Summaries for which there is room: at most 200,000, or on a hub 20,000,000.
    pub summaries: usize,
}

impl Default for KeepingSettings {
    fn default() -> Self {
        KeepingSettings { replica: ReplicaSetting::default(), summaries: Keeping::default().summaries_max }
    }
}

impl KeepingSettings {
    /// The settings in the protocol's terms.
    pub fn keeping(&self) -> Keeping {
        Keeping {
            replica: match self.replica {
                ReplicaSetting::Auto => None,
                ReplicaSetting::Full => Some(Replica::Full),
                ReplicaSetting::Cells => Some(Replica::Cells),
                ReplicaSetting::None => Some(Replica::None),
            },
            summaries_max: self.summaries.clamp(1, SUMMARIES_MAX),
            ..Keeping::default()
        }
    }
}

/// Which summaries of others a node keeps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReplicaSetting {
    /// All while there is room, and cells from then on.
    #[default]
    Auto,
    /// All, as long as there is room.
    Full,
    /// Those of the cells that the network places on the node.
    Cells,
    /// None.
    None,
}

/// What `config.toml` says under `[network]`.
#[derive(Clone, Debug, Serialize, Deserialize, PartialEq, Eq)]
#[serde(deny_unknown_fields, default)]
pub struct NetworkSettings {
    /// Multiaddresses under which the node can be reached although it does not listen on them: ports that a router forwards.
    pub announce: Vec<String>,
    /// Whether others can connect to this node: as they find (`tested`), or by the owner's word.
    pub reachable: Reachable,
    /// Whether the router may be asked to let connections in (UPnP).
    pub upnp: bool,
    /// Whether this is the network of a local network: nodes are looked for there, and its addresses count as reachable.
    pub lan: bool,
    /// Inbound connections that one address group (IPv4 /24, IPv6 /48) may have.
    pub connections_per_group: usize,
    /// Whether this machine itself counts as such a group, for tests.
    pub count_loopback: bool,
    /// Whether connections and messages are counted, for `knack up --metrics`, which sets it.
    #[serde(skip)]
    pub metrics: bool,
}

impl Default for NetworkSettings {
    fn default() -> Self {
        NetworkSettings {
            announce: Vec::new(),
            reachable: Reachable::default(),
            upnp: false,
            lan: false,
            connections_per_group: knackmesh_protocol::limits::CONNECTIONS_PER_GROUP_MAX,
            count_loopback: false,
            metrics: false,
        }
    }
}

/// Whether others can connect to a node.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "snake_case")]
pub enum Reachable {
    /// As others find when they try.
    #[default]
    Tested,
    /// Yes.
    Always,
    /// No.
    Never,
}

/// What `config.toml` says under `[issuer]`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, PartialEq, Eq)]
#[serde(deny_unknown_fields, default)]
pub struct IssuerSettings {
    /// The issuer's DID: a `did:web` whose document lists this home's keys. This home's `did:key` when absent.
    pub did: Option<Did>,
    /// The fragment under which that document lists the Ed25519 key, without `#`. As `knack issuer did web` writes it when absent.
    pub key: Option<String>,
    /// The fragment under which that document lists the P-256 key, which ES256 signs with.
    pub p256_key: Option<String>,
    /// What the issuer calls itself in credentials.
    pub name: Option<String>,
    /// The URL below which status lists are published. Without it, credentials have no status.
    pub status_url: Option<String>,
}

/// What `config.toml` says under `[fetch]`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, PartialEq, Eq)]
#[serde(deny_unknown_fields, default)]
pub struct FetchSettings {
    /// A PEM file with certificates of authorities to trust besides the built-in ones.
    pub ca: Option<PathBuf>,
    /// Whether URLs may lead to this machine itself, with http as well.
    pub allow_loopback: bool,
    /// How old a status list of a kept credential gets before the running node fetches it again, so that what it presents is
    /// fresh: a duration such as `12h`, a second at least. Never when absent: whoever publishes the list learns that the
    /// node is up.
    #[serde(with = "duration", skip_serializing_if = "Option::is_none")]
    pub refresh_status: Option<Duration>,
}

impl From<&FetchSettings> for FetchConfig {
    fn from(settings: &FetchSettings) -> Self {
        let FetchSettings { ca, allow_loopback, refresh_status: _ } = settings.clone();
        FetchConfig { ca, allow_loopback, ..FetchConfig::default() }
    }
}

/// Durations as people write them.
mod duration {
    use std::time::Duration;

    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    pub fn serialize<S: Serializer>(duration: &Option<Duration>, s: S) -> Result<S::Ok, S::Error> {
        match duration {
            Some(duration) => s.collect_str(&humantime::format_duration(*duration)),
            None => s.serialize_none(),
        }
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Option<Duration>, D::Error> {
        let text = String::deserialize(d)?;
        let duration = humantime::parse_duration(&text).map_err(D::Error::custom)?;
        if duration < Duration::from_secs(1) {
            return Err(D::Error::custom("at least one second"));
        }
        Ok(Some(duration))
    }
}

/// Every address of this machine, with QUIC and TCP.
pub fn listen_at(port: u16) -> Vec<String> {
    let ips = ["/ip4/0.0.0.0", "/ip6/::"];
    ips.iter().flat_map(|ip| [format!("{ip}/udp/{port}/quic-v1"), format!("{ip}/tcp/{port}")]).collect()
}

/// A port that nobody uses now, below those that systems give to outgoing connections; 0, which means any, where none is found.
pub fn free_port() -> u16 {
    let is_free = |port: &u16| {
        let at = (Ipv4Addr::UNSPECIFIED, *port);
        TcpListener::bind(at).is_ok() && UdpSocket::bind(at).is_ok()
    };
    let drawn = || crate::system::random::u32().map_or(0, |random| 10_240 + (random % 22_528) as u16);
    std::iter::repeat_with(drawn).take(64).find(is_free).unwrap_or_default()
}

/// What `config.toml` says at first: only what this home has of its own, so that whatever is added stands beside nothing else.
pub(super) fn first_settings() -> String {
    let listen =
        listen_at(free_port()).into_iter().map(|address| format!("    \"{address}\",\n")).collect::<String>();
    format!(
        "# Settings of this home. An absent key has its default; docs/configuration.md lists them all.\n\n\
         # Where the node listens. The port was chosen at random once, so that addresses given to others stay valid.\n\
         listen = [\n{listen}]\n"
    )
}

impl Default for Config {
    fn default() -> Self {
        Config {
            listen: listen_at(0),
            bootstrap: Vec::new(),
            network: NetworkSettings::default(),
            keeping: KeepingSettings::default(),
            fetch: FetchSettings::default(),
            issuer: IssuerSettings::default(),
            page: PageSettings::default(),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn settings_of_an_earlier_version_and_of_each_part_are_read() {
        let plain: Config = toml::from_str("listen = []").unwrap();
        assert_eq!(plain.fetch, FetchSettings::default());
        let text = "[fetch]\nca = \"/etc/ca.pem\"\nallow_loopback = true\n";
        let fetch = toml::from_str::<Config>(text).unwrap().fetch;
        let expected =
            FetchSettings { ca: Some("/etc/ca.pem".into()), allow_loopback: true, refresh_status: None };
        assert_eq!(fetch, expected);
        let refresh = |text: &str| toml::from_str::<Config>(text).map(|config| config.fetch.refresh_status);
        let settings = Config {
            fetch: FetchSettings { refresh_status: Some(Duration::from_secs(43_200)), ..expected },
            ..Config::default()
        };
        assert_eq!(refresh("[fetch]\nrefresh_status = \"12h\"").unwrap(), settings.fetch.refresh_status);
        assert_eq!(toml::from_str::<Config>(&toml::to_string(&settings).unwrap()).unwrap(), settings);
        assert!(
            refresh("[fetch]\nrefresh_status = \"10ms\"").is_err()
                && refresh("[fetch]\nrefresh_status = true").is_err()
        );
        assert!(toml::from_str::<Config>("[fetch]\nallow_privat = true").is_err());
        let text = "[network]\nreachable = \"never\"\nupnp = true\n";
        let network = toml::from_str::<Config>(text).unwrap().network;
        let expected =
            NetworkSettings { reachable: Reachable::Never, upnp: true, ..NetworkSettings::default() };
        assert_eq!(network, expected);
        let text = "[issuer]\ndid = \"did:web:school.example\"\nname = \"School\"\n";
        let issuer = toml::from_str::<Config>(text).unwrap().issuer;
        assert_eq!(issuer.did, "did:web:school.example".parse().ok());
        assert!(toml::from_str::<Config>("[issuer]\ndid = \"school.example\"").is_err());
        let written = toml::to_string(&Config::default()).unwrap();
        assert_eq!(toml::from_str::<Config>(&written).unwrap(), Config::default());
    }

    #[test]
    fn a_new_home_keeps_its_port_and_takes_a_table_at_the_end_of_its_settings() {
        let first = first_settings();
        let read: Config = toml::from_str(&first).unwrap();
        assert_eq!(read.listen.len(), 4);
        assert!(!read.listen.iter().any(|address| address.split('/').any(|part| part == "0")), "{first}");
        let more: Config = toml::from_str(&format!("{first}[issuer]\nname = \"School\"\n")).unwrap();
        assert_eq!((more.issuer.name.as_deref(), more.listen), (Some("School"), read.listen));
    }

    #[test]
    fn the_default_budget_applies_unless_keeping_is_configured() {
        let budget =
            |text: &str| toml::from_str::<ConfigFile>(text).map(|file| file.budget.budget(&file.keeping));
        let default = budget("").expect("legal").expect("a budget");
        assert_eq!((default.full_summaries(), default.summaries()), (17_857, 50_000));
        assert_eq!(budget("keeping.replica = 'full'"), Ok(None));
        assert_eq!(budget("keeping.summaries = 100000"), Ok(None));
        assert_eq!(budget("budget.disk_mb = 1"), Ok(Some(ReplicaBudget::new(1_000_000, 500_000_000))));
        assert!(budget("budget.disk_mb = 0").is_err());
    }
}
