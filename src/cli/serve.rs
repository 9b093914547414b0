//! `knack node serve`.

use std::{
    net::{IpAddr, SocketAddr},
    process::ExitCode,
    time::Duration,
};

use clap::Subcommand;
use serde::Serialize;

use super::{Outcome, Screen, client, ending::Ending};
use crate::{
    api::{Error, Exit},
    fetch::{FetchConfig, Fetcher},
    home::Home,
    http::{
        Keeper,
        vc_api::{self, ServeError},
    },
    node::{Node, Running},
};

/// Serve the VC-API to other programs
///
/// The server signs with this home's key for any client that reaches it: by default, only programs on this machine.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node serve vc-api
  knack node serve vc-api --listen 127.0.0.1:8443 --tls-self-signed")]
pub struct Args {
    #[command(subcommand)]
    what: What,
}

#[derive(Debug, Subcommand)]
enum What {
    VcApi(VcApi),
}

/// Issue and verify over HTTP: the VC-API
///
/// POST to /credentials/issue, /credentials/verify, /presentations/issue and /presentations/verify, each also below
/// /jcs, /rdfc and /jwt, which choose the proof format, and /status, which adds a status that can be revoked. GET
/// /status-lists/NAME and /identifiers/DID. If a node is running for this home, it does the signing; otherwise this
/// command locks the home until it exits. Ctrl-C or SIGTERM stops it.
///
/// An `issuer` that is not this home is replaced by one of this home's DIDs, since this home signs the credential.
/// For /presentations/verify, `verified` says that the presentation's proof and every credential in it verify, as
/// the W3C's test suites expect; whether its holder is a credential's subject is `trusted_holder` in each result,
/// which `knack verify` counts. Without --public-url, and without status_url in config.toml, credentials name the
/// listen address in their status.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node serve vc-api
  knack node serve vc-api --listen 127.0.0.1:0 --json
  knack node serve vc-api --listen 127.0.0.1:8443 --tls-self-signed
  knack node serve vc-api --public-url https://issuer.example")]
struct VcApi {
    /// Where to listen. Anyone who can reach it can have anything signed
    #[arg(long, value_name = "ADDRESS:PORT", default_value = "127.0.0.1:8080")]
    listen: SocketAddr,

    /// Use TLS, with a newly generated self-signed certificate
    #[arg(long)]
    tls_self_signed: bool,

    /// The URL by which others reach it, for the status of credentials [default: its address]
    #[arg(long, value_name = "URL")]
    public_url: Option<String>,

    /// Fetch DID documents and status lists of others from the web
    #[arg(long)]
    fetch: bool,
}

#[derive(Serialize)]
struct Ready {
    url: String,
    did: String,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        match self.what {
            What::VcApi(args) => args.run(home, screen).await,
        }
    }
}

impl VcApi {
    async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let settings = home.config()?;
        let did = settings.issuer.did.unwrap_or(home.keys()?.root.did());
        let fetcher = match self.fetch {
            true => Some(Fetcher::new(&FetchConfig::from(&settings.fetch), Some(home.cache()))),
            false => None,
        };
        let ledgers = home.ledgers()?;
        let fetcher =
            fetcher.transpose().map(|one| one.map(|one| one.with_ledgers(ledgers))).map_err(|e| {
                Error::new(Exit::Failed, e.to_string(), "fix `ca` under [fetch] in the home's config.toml")
            })?;
        let mut ending = Ending::new()?;
        let (keeper, node) = keeper(home).await?;
        let config = vc_api::Config {
            listen: self.listen,
            tls_self_signed: self.tls_self_signed,
            public_url: self.public_url,
            status_url: settings.issuer.status_url,
            did: did.clone(),
            fetcher,
        };
        let started = vc_api::start(config, keeper);
        let server = match started {
            Ok(server) => server,
            Err(e) => {
                stop(node).await?;
                return Err(refusal(&e));
            }
        };
        if !self.listen.ip().is_loopback() {
            screen.say("warning: anyone who can reach this address can have anything signed with your DID");
        }
        if of_this_machine(&server.status_url) {
            screen.say(&format!(
                "warning: a credential with a status names {} for it, which others cannot reach; name a URL with --public-url, or \
                 status_url in config.toml",
                server.status_url
            ));
        }
        screen.say(&format!("listening on {}, as {}", server.address, server.url));
        if screen.json {
            let ready = Ready { url: server.url.clone(), did: did.to_string() };
            match serde_json::to_string(&ready) {
                Ok(line) => data!("{line}"),
                Err(e) => screen.say(&format!("the address cannot be serialised as JSON: {e}")),
            }
        }
        let served = server.run_until(ended(&mut ending, node.as_ref())).await;
        stop(node).await?;
        served.map_err(|e| Error::new(Exit::Failed, format!("the server: {e}"), "start it again"))?;
        screen.say("stopped");
        Ok(ExitCode::SUCCESS)
    }
}

/// Whether a URL leads to the machine that reads it, or to no machine in particular.
fn of_this_machine(url: &str) -> bool {
    let authority = url.split('/').nth(2).unwrap_or_default();
    let host = match authority.strip_prefix('[') {
        Some(rest) => rest.split(']').next().unwrap_or_default(),
        None => authority.split(':').next().unwrap_or_default(),
    };
    let address = host.parse::<IpAddr>();
    host == "localhost"
        || host.ends_with(".localhost")
        || address.is_ok_and(|address| address.is_loopback() || address.is_unspecified())
}

/// The node that runs for this home, or one that is started here, which has to be stopped.
pub(super) async fn keeper(home: &Home) -> Result<(Keeper, Option<Running>), Error> {
    for _ in 0..20 {
        if !matches!(client(home).admin().node_status().await, Ok(None)) {
            return Ok((Keeper::Socket(home.socket()), None));
        }
        match Node::open(home) {
            Ok(node) => {
                let running = node.start_alone()?;
                return Ok((Keeper::Here(running.handle.clone()), Some(running)));
            }
            // A node is starting or another command is at work: its socket will be there, or its lock gone.
            Err(e) if e.is_locked() => {
                tokio::time::sleep(Duration::from_millis(150)).await;
            }
            Err(e) => return Err(e.into()),
        }
    }
    Err(Error::new(Exit::Failed, "the home is in use", "wait for the other command to finish"))
}

/// Waits for a signal, or until the node that was started here ends, as after `knack down`.
pub(super) async fn ended(ending: &mut Ending, node: Option<&Running>) {
    let Some(node) = node else { return ending.asked().await };
    tokio::select! {
        () = ending.asked() => {}
        () = node.ended() => {}
    }
}

pub(super) async fn stop(node: Option<Running>) -> Result<(), Error> {
    match node {
        Some(node) => Ok(node.stop().await?),
        None => Ok(()),
    }
}

fn refusal(e: &ServeError) -> Error {
    let (exit, hint) = match e {
        ServeError::Listen(..) => (Exit::Failed, "name another address and port with --listen"),
        ServeError::PublicUrl(_) => (Exit::Usage, "write --public-url https://issuer.example"),
        ServeError::Certificate(_) => (Exit::Failed, "omit --tls-self-signed"),
    };
    Error::new(exit, e.to_string(), hint)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_that_leads_nowhere_for_others_is_known() {
        for url in [
            "http://127.0.0.1:8080/status-lists",
            "https://[::1]:8443/status-lists",
            "http://0.0.0.0:80",
            "http://localhost:8080",
            "https://knack.localhost/x",
        ] {
            assert!(of_this_machine(url), "{url}");
        }
        for url in
            ["https://school.example/status", "https://10.1.2.3:8443/status-lists", "https://[fd00::1]/x"]
        {
            assert!(!of_this_machine(url), "{url}");
        }
    }
}
