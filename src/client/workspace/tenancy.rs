//! A running workspace and its hub, which are in one process: orders are calls, and the hub says when to look.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Request, Response},
    },
    id::NodeId,
    limits::{MESSAGE_BYTES_MAX, WORKSPACE_SEARCHES_MAX},
    time::Timestamp,
    wire,
};
use tokio::sync::{Notify, Semaphore, SemaphorePermit};

use super::Workspace;
use crate::{
    Client,
    api::{
        Error,
        hub::employer::{AddJoinedHub, Admission},
        workspace::{
            AnswerHosted, AwaitArrivals, BeginEndings, CountMail, InviteWithPickup, MailPermit, PermitMail,
            RecallEndings, ReplayEndings, ReportEndings, TakeEndings, Wake,
        },
    },
    clock::now,
    duties::{Place, Scheduler},
    home::Home,
    mismatch,
    node::{Node, Running},
};

/// What the workspaces of a hub share.
#[derive(Debug)]
pub struct Host {
    hub: Client,
    node: NodeId,
    /// Whom to wake for each key with which a workspace has signed an order.
    listeners: Mutex<BTreeMap<NodeId, Arc<Notify>>>,
    searches: Semaphore,
}

/// One workspace's link to its host.
#[derive(Debug)]
pub(crate) struct Tenancy {
    host: Arc<Host>,
    id: String,
    node: NodeId,
    bell: Arc<Notify>,
}

impl Host {
    /// `hub` asks the hub's running node.
    pub fn new(hub: Client) -> Result<Arc<Host>, Error> {
        let node = NodeId::of(&hub.home()?.keys()?.node.public());
        Ok(Arc::new(Host {
            hub,
            node,
            listeners: Mutex::default(),
            searches: Semaphore::new(WORKSPACE_SEARCHES_MAX),
        }))
    }

    fn listeners(&self) -> MutexGuard<'_, BTreeMap<NodeId, Arc<Notify>>> {
        self.listeners.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Wakes workspaces as messages arrive for them, until the register changes.
    pub async fn relay_arrivals(&self) -> Result<(), Error> {
        loop {
            let arrivals = self.hub.call(&AwaitArrivals {}).await?;
            let listeners = self.listeners();
            arrivals
                .recipients
                .iter()
                .filter_map(|key| listeners.get(key))
                .for_each(|bell| bell.notify_one());
            if arrivals.has_register_changed {
                return Ok(());
            }
        }
    }

    /// Starts a workspace's node without its duties, and replays what a restore has undone.
    pub async fn start(self: &Arc<Self>, id: &str, home: &Home) -> Result<(Running, Client), Error> {
        let running = Node::open(home)?.start(&home.config()?).await?;
        let node = NodeId::of(&home.keys()?.node.public());
        let tenancy = Tenancy { host: self.clone(), id: id.to_owned(), node, bell: Arc::default() };
        let client = Client { tenancy: Some(Arc::new(tenancy)), ..Client::of_node(home, &running) };
        match Box::pin(self.prepare(id, &client)).await {
            Ok(()) => Ok((running, client)),
            Err(error) => running.stop().await.map_err(Error::from).and(Err(error)),
        }
    }

    async fn prepare(&self, id: &str, client: &Client) -> Result<(), Error> {
        if let Some(from) = client.call(&BeginEndings {}).await? {
            let (endings, is_complete) = self.hub.call(&RecallEndings { id: id.to_owned(), from }).await?;
            client.call(&ReplayEndings { endings, is_complete }).await?;
        }
        // The hub's domain may have changed.
        let info = client.hub().info(&HubAddress::of(self.node.clone())).await?;
        if !client
            .hub()
            .admissions()
            .await?
            .iter()
            .any(|known| known.hub == info.address && known.name == info.name)
        {
            let admission = Admission {
                hub: info.address,
                name: info.name,
                joined: now(),
                is_guest: false,
                mail: Default::default(),
            };
            client.call(&AddJoinedHub { admission }).await?;
        }
        Ok(())
    }
}

impl Tenancy {
    pub fn is_host(&self, hub: &NodeId) -> bool {
        self.host.node == *hub
    }

    /// The client of the hub's node.
    pub fn hub(&self) -> &Client {
        &self.host.hub
    }

    pub async fn ask(&self, request: &Request) -> Result<Response, Error> {
        if let Request::Order(order) = request {
            self.host.listeners().insert(NodeId::of(&order.body().signer), self.bell.clone());
        }
        let asked = AnswerHosted { request_hex: wire::hex(&wire::encode(request)), node: self.node.clone() };
        let bytes = wire::unhex(&self.host.hub.call(&asked).await?).ok_or_else(mismatch)?;
        wire::decode(&bytes, MESSAGE_BYTES_MAX).map_err(|_| mismatch())
    }

    /// Waits for one of the search slots that the hub leaves to its workspaces.
    pub async fn search_slot(&self) -> Option<SemaphorePermit<'_>> {
        self.host.searches.acquire().await.ok()
    }

    pub async fn permit_mail(&self, pickup: Option<u64>, address: &str) -> Result<MailPermit, Error> {
        self.host.hub.call(&PermitMail { id: self.id.clone(), pickup, address: address.to_owned() }).await
    }

    /// The member's invitation that goes with a pickup of the association.
    pub async fn invitation(&self, pickup: u64, until: Timestamp) -> Result<Option<String>, Error> {
        self.host.hub.call(&InviteWithPickup { id: self.id.clone(), pickup, until }).await
    }

    pub async fn count_mail(&self, pickup: Option<u64>, is_refused: bool) -> Result<(), Error> {
        self.host.hub.call(&CountMail { id: self.id.clone(), pickup, is_refused }).await
    }
}

#[knackmesh_macros::boxed]
impl Workspace<'_> {
    /// The duties of a hosted workspace, for as long as it is polled.
    pub async fn upkeep(&self) {
        let Some(tenancy) = &self.client.tenancy else { return };
        let listening = async {
            loop {
                tenancy.bell.notified().await;
                // It fails only if the node has stopped.
                let _ = self.client.call(&Wake {}).await;
            }
        };
        tokio::select! {
            () = Scheduler::default().run(self.client, Place::Workspace) => {}
            () = listening => {}
        }
    }

    /// Enters the workspace's endings in its hub's log.
    pub async fn report_endings(self) -> Result<(), Error> {
        let Some(tenancy) = &self.client.tenancy else { return Ok(()) };
        let mut reported = None;
        loop {
            let endings = self.client.call(&TakeEndings { reported }).await?;
            reported = endings.last().map(|(number, _)| *number);
            if reported.is_none() {
                return Ok(());
            }
            tenancy.host.hub.call(&ReportEndings { id: tenancy.id.clone(), endings }).await?;
        }
    }
}
