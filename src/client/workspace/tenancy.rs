//! A running workspace and its hub, which are in one process: orders are calls, and the hub says when to look.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Request, Response},
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::WORKSPACE_SEARCHES_MAX,
    time::Timestamp,
    wire,
};
use tokio::sync::{Notify, Semaphore, SemaphorePermit, watch};

use super::Workspace;
use crate::{
    Client, Connection,
    api::{
        Error,
        carried::Bytes,
        hub::{
            AddJoinedHub, AnswerHosted, AwaitArrivals, HoldsEverybody, ListAllJoinedHubs, ReportHiringTotals,
            Wake, employer::Admission, statistics::HiringTotals,
        },
        workspace::{
            CountMail, EndPickupInvitation, GetNextEnding, InviteWithPickup, MailPermit, PermitMail,
            RecallEndings, ReplayEndings,
        },
    },
    clock::now,
    duties::{Place, Scheduler},
    home::Home,
    node::{Node, Running},
    partial::Partial,
};

/// What the workspaces of a hub share.
#[derive(Debug)]
pub struct Host {
    hub: Client,
    node: NodeId,
    /// Whom to wake for each key with which a workspace has signed an order.
    listeners: Mutex<BTreeMap<NodeId, Arc<Bell>>>,
    searches: Semaphore,
    /// Held during a search that nobody waits for, so that those occupy one thread in all.
    background: Semaphore,
    /// Signals each change of the register.
    register: watch::Sender<()>,
    /// Signals that a profile was withdrawn, or a member erased.
    erasures: watch::Sender<()>,
}

#[derive(Debug, Default)]
struct Bell {
    /// The keys for which something has arrived.
    keys: Mutex<BTreeSet<NodeId>>,
    notify: Notify,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// One workspace's link to its host.
#[derive(Debug)]
pub(crate) struct Tenancy {
    host: Arc<Host>,
    id: String,
    node: NodeId,
    bell: Arc<Bell>,
    /// The inquiry of each conversation key.
    conversations: Mutex<BTreeMap<NodeId, Id>>,
}

impl Host {
    /// `hub` asks the hub's node, which runs in this process.
    pub fn new(hub: Client) -> Result<Arc<Host>, Error> {
        let node = NodeId::of(&hub.home()?.keys()?.node.public());
        Ok(Arc::new(Host {
            hub,
            node,
            listeners: Mutex::default(),
            searches: Semaphore::new(WORKSPACE_SEARCHES_MAX),
            background: Semaphore::new(1),
            register: watch::Sender::new(()),
            erasures: watch::Sender::new(()),
        }))
    }

    /// Wakes workspaces as messages arrive for them, until the register changes.
    pub async fn relay_arrivals(&self) -> Result<(), Error> {
        loop {
            let arrivals = self.hub.call(AwaitArrivals {}).await?;
            for key in arrivals.recipients {
                if let Some(bell) = lock(&self.listeners).get(&key) {
                    lock(&bell.keys).insert(key);
                    bell.notify.notify_one();
                }
            }
            if arrivals.has_erasures {
                self.erasures.send_replace(());
            }
            if arrivals.has_register_changed {
                self.register.send_replace(());
                return Ok(());
            }
        }
    }

    /// Resolves when a workspace must restart, since the operator has replaced its keys.
    pub async fn keys_replaced(&self, id: &str) {
        let mut register = self.register.subscribe();
        while self.hub.hosting().pending_keys(id).await.or_log("new keys").unwrap_or_default().is_empty() {
            // The sender lives as long as this host.
            let _ = register.changed().await;
        }
    }

    /// Resolves when a workspace's deletion is confirmed.
    pub async fn closing(&self, id: &str) {
        let mut register = self.register.subscribe();
        while !self
            .hub
            .hosting()
            .registered(id)
            .await
            .or_log("the register")
            .is_some_and(|hosted| hosted.is_closing)
        {
            // The sender lives as long as this host.
            let _ = register.changed().await;
        }
    }

    /// Starts a workspace's node without its duties, and replays what a restore has undone.
    pub async fn start(self: &Arc<Self>, id: &str, home: &Home) -> Result<(Running, Client), Error> {
        let Connection::Node(hub) = &self.hub.connection else { return Err(crate::socket::stopped()) };
        let mut register = self.hub.hosting().all().await?;
        if let Some(hosted) = register.iter_mut().find(|one| one.id == id) {
            self.hub.hosting().install_keys(hosted).await?;
            self.hub.hosting().check_keys(hosted)?;
        }
        let running =
            Node::open(home)?.hosted_by(self.node.clone(), hub.clone()).start(&home.config()?).await?;
        let node = NodeId::of(&home.keys()?.node.public());
        let tenancy = Tenancy {
            host: self.clone(),
            id: id.to_owned(),
            node,
            bell: Arc::default(),
            conversations: Mutex::default(),
        };
        let client = Client { tenancy: Some(Arc::new(tenancy)), ..Client::of_node(home, &running) };
        match Box::pin(self.prepare(id, &client)).await {
            Ok(()) => Ok((running, client)),
            Err(error) => running.stop().await.map_err(Error::from).and(Err(error)),
        }
    }

    async fn prepare(&self, id: &str, client: &Client) -> Result<(), Error> {
        let (endings, is_complete) = match client.call(GetNextEnding {}).await? {
            Some(from) => self.hub.call(RecallEndings { id: id.to_owned(), from }).await?,
            None => (Vec::new(), false),
        };
        client.call(ReplayEndings { endings, is_complete }).await?;
        client.workspace().replace_removed_contact().await?;
        client.call(crate::api::jobs::AdoptKeys {}).await?;
        // The hub's domain may have changed.
        let info = client.hub().info(&HubAddress::of(self.node.clone())).await?;
        let known =
            client.call(ListAllJoinedHubs {}).await?.into_iter().find(|known| known.hub.node == self.node);
        if known.as_ref().is_none_or(|known| known.hub != info.address || known.name != info.name) {
            let admission = Admission {
                hub: info.address,
                name: info.name,
                joined: now(),
                is_guest: false,
                mail: Default::default(),
                offers_mail: info.mail,
            };
            match client.call(AddJoinedHub { admission }).await {
                // A full disk must not keep a workspace, or the console, from starting.
                Err(error) if known.is_some() => {
                    tracing::info!(%error, id, "a workspace keeps its hub's earlier address")
                }
                added => added?,
            }
        }
        Ok(())
    }
}

impl Client {
    /// Has this home's hub answer the workspace with that node.
    pub(crate) async fn answer_hosted(&self, node: NodeId, request: &Request) -> Result<Response, Error> {
        Ok(self.call(AnswerHosted { request: Bytes(wire::encode(request)), node }).await?.0)
    }
}

impl Tenancy {
    /// The courses that the hub lists. A workspace keeps no copy of others' postings.
    pub(crate) async fn board_of_courses(&self) -> Result<crate::jobs::Board, Error> {
        self.host.hub.jobs().board_of_courses().await
    }

    pub fn is_host(&self, hub: &NodeId) -> bool {
        self.host.node == *hub
    }

    pub(super) fn workspace_id(&self) -> &str {
        &self.id
    }

    pub fn hub_id(&self) -> &NodeId {
        &self.host.node
    }

    /// The client of the hub's node.
    pub fn hub(&self) -> &Client {
        &self.host.hub
    }

    pub async fn ask(&self, request: &Request) -> Result<Response, Error> {
        if let Request::Order(order) = request {
            lock(&self.host.listeners).insert(NodeId::of(&order.body().signer), self.bell.clone());
        }
        self.host.hub.answer_hosted(self.node.clone(), request).await
    }

    /// Has a message for this key wake only its conversation.
    pub fn note_conversation(&self, key: &PublicKey, inquiry: Id) {
        lock(&self.conversations).insert(NodeId::of(key), inquiry);
    }

    fn take_arrivals(&self) -> Wake {
        let keys = std::mem::take(&mut *lock(&self.bell.keys));
        let known = lock(&self.conversations);
        let conversations: Vec<Id> = keys.iter().filter_map(|key| known.get(key).copied()).collect();
        Wake { is_for_node: conversations.len() < keys.len(), conversations }
    }

    pub async fn is_association(&self) -> Result<bool, Error> {
        Ok(self.host.hub.hosting().association().await?.as_ref() == Some(&self.id))
    }

    pub async fn report_totals(&self, totals: HiringTotals) -> Result<(), Error> {
        self.host.hub.call(ReportHiringTotals { id: self.id.clone(), totals }).await
    }

    pub async fn holds_everybody(&self) -> bool {
        self.host.hub.call(HoldsEverybody {}).await.or_log("the hub's coverage").unwrap_or(false)
    }

    /// Runs a background search after those of the other workspaces.
    pub async fn in_turn<T>(&self, search: impl Future<Output = T>) -> T {
        let _turn = self.host.background.acquire().await;
        search.await
    }

    /// Waits for one of the search slots that the hub leaves to its workspaces.
    pub async fn search_slot(&self) -> Option<SemaphorePermit<'_>> {
        self.host.searches.acquire().await.ok()
    }

    pub async fn permit_mail(&self, pickup: Option<u64>, address: &str) -> Result<MailPermit, Error> {
        let (id, address) = (self.id.clone(), address.to_owned());
        self.host.hub.call(PermitMail { id, pickup, address, is_code: false }).await
    }

    /// The same for the code that proves an address.
    pub async fn permit_code(&self, address: &str) -> Result<MailPermit, Error> {
        let (id, address) = (self.id.clone(), address.to_owned());
        self.host.hub.call(PermitMail { id, pickup: None, address, is_code: true }).await
    }

    /// The member's invitation that goes with a pickup of the association.
    pub async fn invitation(
        &self,
        pickup: u64,
        until: Timestamp,
        (address, code): (String, String),
    ) -> Result<Option<String>, Error> {
        self.host.hub.call(InviteWithPickup { id: self.id.clone(), pickup, until, address, code }).await
    }

    pub async fn end_invitation(&self, pickup: u64) -> Result<(), Error> {
        self.host.hub.call(EndPickupInvitation { id: self.id.clone(), pickup }).await
    }

    pub async fn count_mail(&self, pickup: Option<u64>, is_refused: bool) -> Result<(), Error> {
        self.host.hub.call(CountMail { id: self.id.clone(), pickup, is_refused }).await
    }
}

#[knackmesh_macros::boxed]
impl Workspace<'_> {
    /// The duties of a hosted workspace, for as long as it is polled.
    pub async fn upkeep(&self) {
        let Some(tenancy) = &self.client.tenancy else { return };
        let listening = async {
            loop {
                tenancy.bell.notify.notified().await;
                if let Err(error) = self.client.call(tenancy.take_arrivals()).await {
                    tracing::debug!(%error, "the workspace's node was not told of arrivals");
                }
            }
        };
        tokio::select! {
            () = Scheduler::default().run(self.client, Place::Workspace) => {}
            () = listening => {}
            () = self.follow_erasures(tenancy, tenancy.host.erasures.subscribe()) => {}
        }
    }
}
