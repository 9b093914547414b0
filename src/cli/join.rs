//! `knack join`.

use std::{
    process::ExitCode,
    time::{Duration, Instant},
};

use serde::Serialize;

use super::{Outcome, Screen, mismatch};
use crate::{
    api::{Error, Exit, NetworkReport, Reply, Request},
    home::Home,
    network::{NetworkError, check_entry},
    node::Node,
    settings,
    socket::{self, Handle},
};

/// For how long somebody may take to answer: a connection through a relay takes seconds.
const PATIENCE: Duration = Duration::from_secs(20);
/// For how long after the first answer further nodes are waited for.
const COMPANY: Duration = Duration::from_secs(2);
/// Between two looks at how many there are.
const POLL: Duration = Duration::from_millis(200);

/// Join a network by a friend's invitation or a domain
///
/// Takes what `knack invite` printed elsewhere, or a domain that names nodes in its `_dnsaddr` text records. It is kept in the settings, so that the
/// node finds the network again. Exits with 6 when nobody answers.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack join /ip4/203.0.113.7/udp/4001/quic-v1/p2p/12D3KooW...
  knack join example.org")]
pub struct Args {
    /// Addresses of a node, or a domain
    #[arg(required = true, value_name = "ADDRESS|DOMAIN")]
    to: Vec<String>,
}

#[derive(Serialize)]
struct Report {
    joined: bool,
    /// Nodes connected with.
    nodes: usize,
    addresses: Vec<String>,
    /// Whether a node runs on.
    running: bool,
}

/// Who dials: the home's running node, or one that runs for as long as this command.
enum Dialler {
    Running(Home),
    Own(Handle),
}

impl Dialler {
    async fn ask(&self, request: Request) -> Result<NetworkReport, Error> {
        let answer = match self {
            Dialler::Own(handle) => handle.request(request).await,
            Dialler::Running(home) => socket::request(&home.socket(), &request).await.unwrap_or_else(|| {
                Err(Error::new(Exit::Failed, "the node has stopped", "start it again with `knack up`"))
            }),
        };
        match answer? {
            Reply::Condition(condition) => condition.network.ok_or_else(mismatch),
            _ => Err(mismatch()),
        }
    }

    /// Waits until one of the addresses answers, and a little longer for others that are met there.
    async fn company(&self, addresses: &[String]) -> Result<usize, Error> {
        let began = Instant::now();
        let mut until = began + PATIENCE;
        let mut nodes = 0;
        while Instant::now() < until {
            let network = self.ask(Request::Condition).await?;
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

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        home.keys()?;
        let entries = self.to.iter().map(|text| check_entry(text)).collect::<Result<Vec<_>, _>>();
        let addresses = entries.map_err(|e: NetworkError| {
            Error::new(Exit::Usage, e.to_string(), "paste what `knack invite` printed for your friend, whole")
        })?;
        settings::add_bootstrap(home, &addresses)?;
        let progress = screen.progress("dialling");
        let request = Request::Join { addresses: addresses.clone() };
        let (nodes, running) = match socket::request(&home.socket(), &request).await {
            Some(answer) => {
                answer?;
                (Dialler::Running(home.clone()).company(&addresses).await?, true)
            }
            None => {
                let node = Node::open(home)?.start(&home.config()?).await?;
                let nodes = Dialler::Own(node.handle.clone()).company(&addresses).await;
                node.stop().await?;
                (nodes?, false)
            }
        };
        progress.finish_and_clear();
        if nodes == 0 {
            return Err(Error::new(
                Exit::Network,
                format!("nobody answers at {}", self.to.join(" ")),
                "check that their node runs and this machine is online; the address is kept, and a running node tries it again",
            ));
        }
        let report = Report { joined: true, nodes, addresses, running };
        screen.show(&report, || {
            data!("joined: {nodes} node{}", if nodes == 1 { "" } else { "s" });
            if !running {
                screen.say("next: `knack up` runs your node, so that others find you");
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}
