//! [`Client`]: every workflow of the product, for the command line, the web UI, the HTTP API and your own program.
//!
//! The client never prints, prompts, or reads standard input or the environment. Each feature has a module of its noun.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

#![allow(missing_docs, reason = "only the re-exported items need them")]

pub mod admin;
#[doc(hidden)]
pub mod association;
mod connection;
#[doc(hidden)]
pub mod console;
pub mod drafting;
pub mod duties;
mod events;
pub mod hiring;
pub mod hub;
pub mod inquiry;
#[doc(hidden)]
pub mod internals;
pub mod invitation;
pub mod issuer;
pub mod jobs;
#[doc(hidden)]
pub mod key_replacement;
#[doc(hidden)]
pub mod lifetimes;
mod mail_layout;
#[doc(hidden)]
pub mod mail_sender;
pub mod openid4vp;
pub mod partial;
pub mod privacy;
pub mod profiles;
pub mod publication;
pub mod readers;
pub mod search;
pub mod share;
#[doc(hidden)]
pub mod supervisor;
mod tables;
pub mod team;
pub mod tlog;
pub mod trust;
pub mod wallet;
pub mod webhook;
pub mod workforce;
#[doc(hidden)]
pub mod workspace;
pub mod writing;

use std::path::PathBuf;

use knackmesh_node::{
    api, app_files, backoff, backup, batch, certificates, clock, fetch, files, home, hub_settings, language,
    mail, markup, model, network, node, openid, qr, settings, socket, storage, store, system, taxonomies,
    vault, verify, wallet_settings, workspace_settings,
};
use knackmesh_protocol::{id::NodeId, message::Refusal, request::TypedRequest};

pub use self::connection::{Connection, PATIENCE};
use crate::{
    api::{
        Code, Error, Exit,
        admin::SendRequest,
        carried::Bytes,
        method::{Call, Method},
    },
    home::{Config, Home},
    node::{Node, Running},
};

/// The entry to a home: its wallet, its publication, searches, and all else that `knack` does.
///
/// Requests go to the home's node while one runs. Otherwise the client opens the home itself, without a network, and holds its lock
/// until the last clone is dropped or [`Client::release`] is called. Clones are cheap and share that state.
#[derive(Clone, Debug)]
pub struct Client {
    /// Servers that were given only a node have none.
    home: Option<Home>,
    connection: Connection,
    /// The account of a workspace that acts. Operations check its roles, and log its changes.
    actor: Option<u64>,
    /// For a hub's client, the roles of its association's account that acts.
    operator: Option<workspace::Roles>,
    /// Set for a workspace that runs in its hub's process.
    tenancy: Option<std::sync::Arc<workspace::Tenancy>>,
    contacts: hub::contacts::Contacts,
    /// Set while a workflow sends what it has prepared.
    errand: Option<std::sync::Arc<hub::errand::Errand>>,
}

#[knackmesh_macros::boxed]
impl Client {
    /// The client of an existing home.
    ///
    /// # Errors
    /// When the folder is no home.
    pub fn open(folder: impl Into<PathBuf>) -> Result<Client, Error> {
        let home = Home::find(Some(folder.into()))?;
        home.keys()?;
        Ok(Client::lazy(&home, |repair| tracing::warn!(repair)))
    }

    /// The client of a node that runs in this process.
    pub fn of_node(home: &Home, node: &Running) -> Client {
        Client::connected(Some(home), Connection::Node(node.handle.clone()))
    }

    /// A client that touches the home at its first request. `on_repair` is told what had to be repaired then.
    #[doc(hidden)]
    pub fn lazy(home: &Home, on_repair: fn(&str)) -> Client {
        home.follow_hub_zone();
        Client::connected(Some(home), Connection::to_home(home, on_repair))
    }

    /// A client that asks the home's running node alone: without one, requests fail with [`Code::NODE_STOPPED`].
    #[doc(hidden)]
    pub fn of_socket(home: &Home) -> Client {
        home.follow_hub_zone();
        Client::connected(Some(home), Connection::Socket(home.socket()))
    }

    #[doc(hidden)]
    pub fn connected(home: Option<&Home>, connection: Connection) -> Client {
        let contacts = hub::contacts::Contacts::of(home);
        Client {
            home: home.cloned(),
            connection,
            actor: None,
            operator: None,
            tenancy: None,
            contacts,
            errand: None,
        }
    }

    /// Runs the home's node and its [upkeep](Client::upkeep) in this process, as `knack up` does, until it is stopped.
    /// This client's requests go to it meanwhile.
    ///
    /// # Errors
    /// When a node runs already, or an address cannot be listened on.
    pub async fn run(&self, config: &Config) -> Result<Running, Error> {
        self.release().await;
        let home = self.home()?;
        Client::run_node(home, Node::open(home)?, config).await
    }

    /// [`Client::run`] for a node that is open already.
    #[doc(hidden)]
    pub async fn run_node(home: &Home, node: Node, config: &Config) -> Result<Running, Error> {
        let mut running = node.start(config).await?;
        let client = Client::of_node(home, &running);
        running.attach(async move { client.upkeep().await });
        Ok(running)
    }

    /// [`Client::run`] without the upkeep: the node exchanges no messages with hubs, and renews nothing.
    ///
    /// # Errors
    /// When a node runs already, or an address cannot be listened on.
    pub async fn start(&self, config: &Config) -> Result<Running, Error> {
        self.release().await;
        Ok(Node::open(self.home()?)?.start(config).await?)
    }

    /// Opens the home's node for one command. `None` if a node runs, or has started while this waited for the home.
    #[doc(hidden)]
    pub async fn open_node(&self) -> Result<Option<Node>, Error> {
        let end = tokio::time::Instant::now() + PATIENCE;
        while matches!(self.connection, Connection::Home(_)) && self.admin().node_status().await?.is_none() {
            self.release().await;
            match Node::open(self.home()?) {
                Err(error) if error.is_locked() && tokio::time::Instant::now() < end => {}
                opened => return Ok(Some(opened?)),
            }
            tokio::time::sleep(admin::LOCK_POLL).await;
        }
        Ok(None)
    }

    /// Closes the home if this client has opened it, so that a node or another program can. The next request opens it again.
    pub async fn release(&self) {
        self.connection.release().await;
    }

    /// The home and its node: status, backups and joining a network.
    pub fn admin(&self) -> admin::Admin<'_> {
        admin::Admin { client: self }
    }

    /// The holder's credentials and profile.
    pub fn wallet(&self) -> wallet::Wallet<'_> {
        wallet::Wallet { client: self }
    }

    /// Issuing and revoking credentials.
    pub fn issuer(&self) -> issuer::Issuer<'_> {
        issuer::Issuer { client: self }
    }

    /// Publishing and withdrawing the holder's summary, and the records of consent.
    pub fn publication(&self) -> publication::Publication<'_> {
        publication::Publication { client: self }
    }

    /// Further profiles, each with its own pseudonym.
    pub fn profiles(&self) -> profiles::Profiles<'_> {
        profiles::Profiles { client: self }
    }

    /// Discreet publication, exports of personal data, and erasing everything.
    pub fn privacy(&self) -> privacy::Privacy<'_> {
        privacy::Privacy { client: self }
    }

    /// Searching for people, and the shortlist.
    pub fn search(&self) -> search::Search<'_> {
        search::Search { client: self }
    }

    /// Saved jobs and their candidates.
    pub fn hiring(&self) -> hiring::Hiring<'_> {
        hiring::Hiring { client: self }
    }

    /// The trust list, and verifying credentials against it.
    pub fn trust(&self) -> trust::Trust<'_> {
        trust::Trust { client: self }
    }

    /// Inquiries between a searcher and a candidate, and their messages.
    pub fn inquiry(&self) -> inquiry::Inquiries<'_> {
        inquiry::Inquiries { client: self }
    }

    /// The issuer's transparency log, and witnessing the logs of others.
    pub fn tlog(&self) -> tlog::Tlog<'_> {
        tlog::Tlog { client: self }
    }

    /// Job and course postings, and how the holder fits them.
    pub fn jobs(&self) -> jobs::Jobs<'_> {
        jobs::Jobs { client: self }
    }

    /// Hubs, which keep a member findable and reachable while the member's computer is off.
    pub fn hub(&self) -> hub::Hubs<'_> {
        hub::Hubs { client: self }
    }

    /// Portfolios, and the links by which any browser checks them and certificates.
    pub fn shares(&self) -> share::Shares<'_> {
        share::Shares { client: self }
    }

    /// Team contracts.
    pub fn team(&self) -> team::Team<'_> {
        team::Team { client: self }
    }

    /// Workforce surveys and maps.
    pub fn workforce(&self) -> workforce::Workforce<'_> {
        workforce::Workforce { client: self }
    }

    /// Whether the home has yet to be set up. Commands that only read work without one.
    #[doc(hidden)]
    pub fn is_home_missing(&self) -> bool {
        self.home.as_ref().is_some_and(|home| !home.dir().exists())
    }

    #[doc(hidden)]
    pub fn home(&self) -> Result<&Home, Error> {
        self.home
            .as_ref()
            .ok_or_else(|| Error::new(Exit::Failed, "this server was started without a home", "report this"))
    }

    /// Has the home carry out one operation of `knackmesh::operations`, in one transaction.
    ///
    /// # Errors
    /// When the operation fails, or the home cannot be reached.
    pub async fn call<M: Method>(&self, params: M) -> Result<M::Output, Error> {
        self.connection.call(Call::of(params).by(self.actor, self.operator.clone())).await?.take()
    }

    /// Asks another node, through the running node of this home.
    pub(crate) async fn ask_peer<E: TypedRequest>(
        &self,
        node: NodeId,
        addresses: Vec<String>,
        body: &E,
    ) -> Result<E::Response, Error> {
        let request = Bytes(body.to_request());
        read_response::<E>(&self.call(SendRequest { node, addresses, request }).await?.0)
    }
}

/// Another node's response, or its refusal as an error.
fn read_response<E: TypedRequest>(bytes: &[u8]) -> Result<E::Response, Error> {
    E::read_response(bytes).map_err(|refusal| match refusal {
        Refusal::Busy => Error::new(Exit::Network, "the other node is busy", "try again in a few minutes")
            .with_code(Code::PEER_BUSY),
        Refusal::Malformed => unsupported(),
        other => Error::new(Exit::Refused, format!("the other node refused: {other:?}"), "ask its owner"),
    })
}

fn unsupported() -> Error {
    Error::new(Exit::Network, "the other node does not take this request", "ask its owner")
        .with_code(Code::PEER_UNSUPPORTED)
}

/// Secret random bytes.
pub fn random<const N: usize>() -> Result<[u8; N], Error> {
    let mut bytes = [0; N];
    crate::system::random::fill(&mut bytes).map_err(crate::home::HomeError::Random)?;
    Ok(bytes)
}

/// An answer lacks what its request guarantees.
pub(crate) fn inconsistent() -> Error {
    Error::new(
        Exit::Failed,
        "the answer does not fit the request",
        "try again; if it fails again, report this",
    )
}
