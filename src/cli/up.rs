//! `knack up`.

use std::{net::SocketAddr, process::ExitCode, time::Duration};

use knackmesh_node::node::{Node, Running};
use knackmesh_node::workspace_settings::WorkspaceSettings;
use knackmesh_protocol::text::counted;
use serde::Serialize;
use tempfile::NamedTempFile;
use tokio::{sync::watch, time::Instant};

use super::{Outcome, Screen, client, ending::Ending, job::fitting, profile_nodes::ProfileNodes};
use crate::{
    api::{Error, Exit},
    client::{Client, PATIENCE},
    descriptors,
    home::{Config, Home},
    http::{
        Keeper,
        hub::HubSite,
        page::{Door, Page},
    },
    hub_settings::HubSettings,
    metrics,
    network::Network,
    system, webhook,
};

/// Run your node until it is stopped
///
/// Prints the addresses it listens on, one per line, then `ready`. SIGTERM or Ctrl-C stops it cleanly. Joining shows
/// other nodes an IP address and a peer id, nothing else. It runs all your profiles.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack up
  knack up --listen /ip4/127.0.0.1/tcp/4001
  knack up --lan                                   find others in the local network
  knack up --metrics 127.0.0.1:9464
  knack up --bootstrap /ip4/192.0.2.7/udp/4001/quic-v1/p2p/12D3KooW...")]
pub struct Args {
    /// Address to listen on, instead of those in config.toml; may be repeated
    #[arg(long, value_name = "MULTIADDR")]
    listen: Vec<String>,

    /// A bootstrap node's address, in addition to those in config.toml; may be repeated (`knack join` saves it)
    #[arg(long, value_name = "MULTIADDR")]
    bootstrap: Vec<String>,

    /// Look for nodes in the local network (mDNS), and count its addresses as reachable
    #[arg(long)]
    lan: bool,

    /// Serve metrics over HTTP, for a collector on this machine (OpenMetrics, at /metrics)
    #[arg(long, value_name = "ADDRESS:PORT")]
    metrics: Option<SocketAddr>,

    /// Run a command when an inquiry or an answer arrives, such as a desktop notifier; it receives none of the content
    #[arg(long, value_name = "COMMAND")]
    notify: Option<String>,

    /// Allow a metrics address that other machines can reach
    #[arg(long, requires = "metrics")]
    metrics_public: bool,

    /// Make this node a hub, which keeps its members reachable while they are offline; the home stays one (hub.toml)
    #[arg(long)]
    hub: bool,

    /// Do not serve the web UI
    #[arg(long)]
    no_page: bool,

    /// For a service manager: exit with 75 instead of 1 if the settings are valid, so that a restart may help
    #[arg(long)]
    supervised: bool,
}

/// `EX_TEMPFAIL` of `sysexits.h`.
const EXIT_TEMPORARY: u8 = 75;

/// For how long a node that knows nobody to dial is alone before it says so.
const ALONE: Duration = Duration::from_secs(3);
/// The same of one that dials somebody.
const ALONE_DIALLING: Duration = Duration::from_secs(15);

#[derive(Serialize)]
struct Ready {
    listen: Vec<String>,
    did: String,
    /// Where metrics are served.
    #[serde(skip_serializing_if = "Option::is_none")]
    metrics: Option<String>,
    /// Opens the owner's page once.
    #[serde(skip_serializing_if = "Option::is_none")]
    page: Option<String>,
    ready: bool,
}

/// Says when the node has been alone for a while, and what to do; and when it is alone no longer. Never ends.
async fn company(
    network: Option<Network>,
    node: knackmesh_node::socket::Handle,
    dials: bool,
    screen: &Screen,
) {
    let began = Instant::now();
    let mut told = false;
    while let Some(network) = &network {
        let Ok(snapshot) = network.snapshot().await else { break };
        match snapshot.peers.len() {
            0 if !told && began.elapsed() > if dials { ALONE_DIALLING } else { ALONE } => {
                told = true;
                let why = if dials { "nobody answers yet" } else { "this node has no peers" };
                screen.say(&format!(
                    "{why}: `knack join ADDRESS` joins a friend or a domain, `knack invite` lets others join you, `knack up --lan` looks in the local network"
                ));
            }
            0 => {}
            nodes => {
                screen.say(&format!("connected with {}", counted(nodes, "node")));
                break;
            }
        }
        let pause = Duration::from_millis(500);
        if told { node.rest(pause).await } else { tokio::time::sleep(pause).await }
    }
    std::future::pending().await
}

/// Says when somebody has written, and runs the command that the owner has for that. Never ends.
pub(super) async fn tell(
    home: &Home,
    mut news: watch::Receiver<usize>,
    notify: Option<&str>,
    screen: &Screen,
) {
    let mut told = 0;
    loop {
        let count = *news.borrow_and_update();
        if count > told {
            screen.say(&match home.is_profile() {
                true => format!(
                    "you have new messages: `knack --profile '{}' inquiry inbox`",
                    home.profile_file().name
                ),
                false => "you have new messages: `knack inquiry inbox` and `knack inquiry list`".to_owned(),
            });
            if let Some(command) = notify {
                let ran =
                    tokio::process::Command::from(system::shell(command)).kill_on_drop(true).status().await;
                if let Err(error) = ran {
                    screen.say(&format!("--notify: {error}"));
                }
            }
        }
        told = count;
        if news.changed().await.is_err() {
            break;
        }
    }
    std::future::pending().await
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let has_valid_settings = || {
            home.config().is_ok() && HubSettings::load(home).is_ok() && WorkspaceSettings::load(home).is_ok()
        };
        match self.run_until_stopped(home, screen).await {
            Err(error) if self.supervised && error.exit == Exit::Failed && has_valid_settings() => {
                screen.refuse(&error);
                Ok(ExitCode::from(EXIT_TEMPORARY))
            }
            outcome => outcome,
        }
    }

    async fn run_until_stopped(&self, home: &Home, screen: &Screen) -> Outcome {
        if let Some(at) = self.metrics.filter(|at| !at.ip().is_loopback() && !self.metrics_public) {
            return Err(Error::new(
                Exit::Usage,
                format!("{at} can be reached by others"),
                "name 127.0.0.1 with --metrics, or add --metrics-public",
            ));
        }
        if self.hub {
            let client = client(home);
            client.hub().serve_by_default().await?;
            client.release().await;
        }
        crate::warnings::enable();
        let mut ending = Ending::new()?;
        let mut door = None;
        // A backup that its owner chose on the page takes the place of a home in which nothing was done.
        while let Some((archive, page)) = self.serve(home, screen, &mut ending, door).await? {
            if let Err(refusal) = client(home).admin().adopt(archive) {
                screen.say(&format!("the backup was not restored: {refusal}; {}", refusal.hint));
            }
            door = Some(page);
        }
        screen.say("stopped");
        Ok(ExitCode::SUCCESS)
    }

    fn config(&self, home: &Home) -> Result<Config, Error> {
        let mut config = home.config()?;
        if !self.listen.is_empty() {
            config.listen.clone_from(&self.listen);
        }
        config.bootstrap.extend_from_slice(&self.bootstrap);
        config.network.lan |= self.lan;
        config.network.metrics = self.metrics.is_some();
        Ok(config)
    }

    /// Runs the home's node until it is told to stop, or until its owner wants a backup in its place: an archive, and the door by which
    /// browsers stay signed in.
    async fn serve(
        &self,
        home: &Home,
        screen: &Screen,
        ending: &mut Ending,
        door: Option<Door>,
    ) -> Result<Option<(NamedTempFile, Door)>, Error> {
        let (config, is_first) = (self.config(home)?, door.is_none());
        let node = open(home).await?;
        if let Some(notice) = node.notice() {
            screen.say(notice);
        }
        if let Some(few) = descriptors::raise().filter(|allowed| *allowed < descriptors::NEEDED) {
            let needed = descriptors::NEEDED;
            screen.say(&format!(
                "the system allows {few} open files and connections, and a busy node needs {needed}: it may have to stop (`ulimit -n {needed}` before it starts)"
            ));
        }
        let running = Client::run_node(home, node, &config).await?;
        for failure in running.network.iter().flat_map(Network::failed_listeners) {
            screen.say(&format!("{failure}; continuing with the other transport"));
        }
        let mut site = match HubSite::start(home, Client::of_node(home, &running)) {
            Ok(site) => site,
            Err(error) => {
                running.stop().await?;
                return Err(error);
            }
        };
        let metrics = match self.metrics {
            Some(at) => match metrics::serve(at, running.handle.clone()).await {
                Ok(serving) => Some(serving),
                Err(e) => {
                    running.stop().await?;
                    let message = format!("metrics cannot be served at {at}: {e}");
                    return Err(Error::new(
                        Exit::Failed,
                        message,
                        "name another port with --metrics, 0 for any",
                    ));
                }
            },
            None => None,
        };
        let mut page = if self.no_page { None } else { page(home, &config, &running, door, screen) };
        if is_first {
            let ready = Ready {
                listen: running.listen.clone(),
                did: home.keys()?.root.did().to_string(),
                metrics: metrics.as_ref().map(|(at, _)| format!("http://{at}/metrics")),
                page: page.as_ref().map(|page| page.link.clone()),
                ready: true,
            };
            ready.tell(screen);
        }
        let webhook = match webhook::start(home, &config, running.handle.clone(), running.news.clone()) {
            Ok(telling) => Some(tokio::spawn(telling)),
            Err(e) => {
                screen.say(&format!("webhook events are not sent: {e}"));
                None
            }
        };
        let (network, news, node) = (running.network.clone(), running.news.clone(), running.handle.clone());
        let (mut restoring, mut door) = (None, None);
        let mut profiles = ProfileNodes::new(!self.no_page, self.notify.clone());
        let ended = async {
            let chosen = async {
                match &mut page {
                    Some(page) => page.restoring().await,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                () = ending.asked() => {}
                archive = chosen => restoring = Some(archive),
                () = company(network, node.clone(), !config.bootstrap.is_empty(), screen) => {}
                () = tell(home, news, self.notify.as_deref(), screen) => {}
                () = super::lease::announce(home, node, screen) => {}
                () = super::hub::operator::warn(home, screen) => {}
                () = fitting::tell(home, screen) => {}
                () = profiles.follow(home, screen) => {}
                () = site.maintain(|line| screen.say(line)) => {}
            }
            site.stop().await;
            if let Some(page) = page.take() {
                door = Some(page.stop().await);
            }
        };
        let ended = running.run_until(ended).await;
        profiles.stop().await;
        ended?;
        // After `knack down` the node has ended first.
        site.stop().await;
        if let Some(page) = page {
            page.stop().await;
        }
        if let Some((_, serving)) = metrics {
            serving.abort();
        }
        if let Some(telling) = webhook {
            telling.abort();
        }
        Ok(restoring.zip(door))
    }
}

impl Ready {
    fn tell(&self, screen: &Screen) {
        if let Some(url) = &self.metrics {
            screen.say(&format!("metrics at {url}"));
        }
        if let Some(link) = &self.page {
            screen.say(&format!("web UI (single-use link): {link}"));
        }
        screen.show(self, || {
            for address in &self.listen {
                data!("{address}");
            }
            data!("ready");
        });
    }
}

/// Serves the owner's page. A node works without it, so it says why there is none and goes on.
pub(super) fn page(
    home: &Home,
    config: &Config,
    running: &Running,
    door: Option<Door>,
    screen: &Screen,
) -> Option<Page> {
    Door::forget(home);
    let keeper = Keeper::Here(running.handle.clone());
    match Page::start(config.page.listen, home, keeper, running.news.clone(), door) {
        Ok(page) => Some(page),
        Err(e) => {
            screen.say(&format!("the web UI is not available: {e}"));
            screen.say("try: `knack node config set page.listen 127.0.0.1:0`, and start the node again");
            None
        }
    }
}

/// Opens the home. It waits for commands that are at work there, and not for another node.
pub(super) async fn open(home: &Home) -> Result<Node, Error> {
    let end = Instant::now() + PATIENCE;
    loop {
        match Node::open(home) {
            Err(e) if e.is_locked() => {
                if Instant::now() >= end || system::control::is_listening(&home.socket()) {
                    return Err(Error::new(
                        Exit::Failed,
                        "a node already runs for this home, or another command is using it",
                        "see `knack status`; select another home with --home DIR",
                    ));
                }
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            opened => return Ok(opened?),
        }
    }
}
