//! `knack node serve`.

use std::{
    net::{IpAddr, SocketAddr},
    process::ExitCode,
    time::Duration,
};

use clap::Subcommand;
use knackmesh_node::node::{Node, Running};
use knackmesh_protocol::key::SigningKey;
use serde::Serialize;

use crate::{
    Outcome, Screen,
    api::{Code, Error, Exit, method::encode},
    client,
    ending::Ending,
    fetch::{FetchConfig, Fetcher},
    home::Home,
    http::{
        Keeper,
        page::tokens,
        vc_api::{self, ServeError},
        wallets::{Scope, WalletServer},
    },
    https::WalletOptions,
    hub_settings::HttpsSettings,
    wallet_settings::{Served, WalletSettings},
};

/// Serve phone wallets, or the VC-API to other programs
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node serve wallets --public-url https://wallets.school.example
  knack node serve vc-api
  knack node serve vc-api --listen 127.0.0.1:8443 --tls-self-signed")]
pub struct Args {
    #[command(subcommand)]
    what: What,
}

#[derive(Debug, Subcommand)]
enum What {
    Wallets(Wallets),
    VcApi(VcApi),
}

/// Let phone wallets collect your pickups and answer `knack ask`
///
/// Speaks OpenID4VCI 1.0, OpenID4VP 1.0 and VCALM, and publishes the status of what it issued. It issues only what
/// waits for pickup. From its first start, certificates and e-mails carry a link and a QR code. Keep it running: others
/// verify those credentials by its status lists. It runs with or without `knack up`.
///
/// The certificate comes from Let's Encrypt unless you choose otherwise, which accepts their terms. The options are
/// saved in wallets.toml, so the next start needs none. If the URL is that of this home's hub, the hub serves it.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node serve wallets --public-url https://wallets.school.example
  knack node serve wallets --public-url https://wallets.school.example --behind-proxy
  knack node serve wallets --public-url http://127.0.0.1:8080")]
struct Wallets {
    #[command(flatten)]
    options: WalletOptions,

    /// Serve nothing, and remove wallets.toml, so that new certificates carry no QR code
    #[arg(long, conflicts_with_all = ["public_url", "contact", "certificate", "listen"])]
    off: bool,
}

/// Issue and verify over HTTP: the VC-API
///
/// Each POST needs `Authorization: Bearer TOKEN`, with a token from `knack node token new`: one that may `issue` to
/// sign credentials, `publish` to sign presentations, and `verify` to verify.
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
    /// Where to listen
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
            What::Wallets(args) => args.run(home, screen).await,
            What::VcApi(args) => args.run(home, screen).await,
        }
    }
}

/// A wallet server that is set up.
#[derive(Serialize)]
struct WalletsReady {
    url: String,
    /// The issuer of Open Badges, and of SD-JWT VCs.
    did: String,
    sd_jwt_did: String,
}

impl Wallets {
    async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if self.off {
            if Served::running(home)?.is_some() {
                return Err(Error::new(Exit::Failed, "the wallet server still runs", "stop it first"));
            }
            WalletSettings::remove(home)?;
            screen.say("new certificates carry no QR code; what wallets collected cannot be verified without the server");
            return Ok(ExitCode::SUCCESS);
        }
        let client = client(home);
        let (settings, earlier) =
            (client.issuer().plan_wallet_server(self.options.set_up())?, WalletSettings::load(home)?);
        if let Some(earlier) = earlier.filter(|earlier| earlier.url != settings.url) {
            screen.say(&format!(
                "warning: earlier links, and the status of what wallets collected, stay at {}",
                earlier.url
            ));
        }
        if settings.https.is_none() && WalletSettings::trial_address(&settings.url).is_none() {
            settings.save(home)?;
            screen.say("this home's hub serves wallets from its next start: `knack down`, then `knack up`");
            return tell_ready(home, &settings, screen).map(|()| ExitCode::SUCCESS);
        }
        announce(&settings, screen);
        match client.issuer().require_current_status().await {
            Err(error) if error.code == Code::STATUS_OUTDATED => screen.say(
                "warning: this home was restored, so its status lists are withheld: revoke again what you revoked since \
                 the backup, then run `knack issuer status-list export --out DIR --allow-missing`",
            ),
            current => _ = screen.part("the state of the status lists", current),
        }
        client.release().await;
        crate::warnings::enable();
        let mut ending = Ending::new()?;
        let mut server = WalletServer::start(home, client, settings, Scope::All).await?;
        server.settings.save(home)?;
        tell_ready(home, &server.settings, screen)?;
        screen.say(&format!("listening on {}, as {}", server.address(), server.settings.url));
        tokio::select! {
            () = ending.asked() => {}
            () = server.maintain(|line| screen.say(line)) => {}
        }
        server.stop().await;
        screen.say("stopped");
        Ok(ExitCode::SUCCESS)
    }
}

/// Says what follows from the settings of a wallet server that is about to start.
pub(crate) fn announce(settings: &WalletSettings, screen: &Screen) {
    screen.say(&match &settings.https {
        None if settings.url.starts_with("http:") => {
            "a trial: only programs on this machine reach it, and no phone".to_owned()
        }
        Some(https) if https.behind_proxy => {
            format!(
                "have your proxy pass {} to http://{} and add X-Forwarded-For",
                settings.url, https.listen
            )
        }
        Some(HttpsSettings { acme_directory: Some(directory), .. }) => {
            format!("the certificate is ordered from {directory}, which accepts that authority's terms")
        }
        _ => return,
    });
}

fn tell_ready(home: &Home, settings: &WalletSettings, screen: &Screen) -> Result<(), Error> {
    let (root, named) = (home.keys()?.root, home.config()?.issuer.did.filter(|did| did.method() == "web"));
    let [did, sd_jwt_did] = [root.did(), SigningKey::p256_beside(&root).did()]
        .map(|own| named.clone().unwrap_or(own).to_string());
    if did != sd_jwt_did {
        screen.say(&format!("verifiers know you as {did} in Open Badges, and as {sd_jwt_did} in SD-JWT VCs"));
    }
    if screen.json {
        data!("{}", encode(&WalletsReady { url: settings.url.clone(), did, sd_jwt_did })?);
    }
    Ok(())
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
        crate::warnings::enable();
        let mut ending = Ending::new()?;
        let (keeper, node) = keeper(home).await?;
        let config = vc_api::Config {
            listen: self.listen,
            tls_self_signed: self.tls_self_signed,
            public_url: self.public_url,
            status_url: settings.issuer.status_url,
            home: home.clone(),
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
        if !self.listen.ip().is_loopback() && !self.tls_self_signed {
            screen.say("warning: without TLS, others in the network can read the tokens that are sent to this address");
        }
        if tokens::all(home).is_ok_and(|all| all.is_empty()) {
            screen.say("requests need a token: `knack node token new --for NAME --may issue,verify`");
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
pub fn of_this_machine(url: &str) -> bool {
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
pub(crate) async fn keeper(home: &Home) -> Result<(Keeper, Option<Running>), Error> {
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
pub(crate) async fn ended(ending: &mut Ending, node: Option<&Running>) {
    let Some(node) = node else { return ending.asked().await };
    tokio::select! {
        () = ending.asked() => {}
        () = node.ended() => {}
    }
}

pub(crate) async fn stop(node: Option<Running>) -> Result<(), Error> {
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
