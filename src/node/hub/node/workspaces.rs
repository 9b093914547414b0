//! A hub's node as the host of workspaces: it answers them by a call, shares its index, and says when something has come for one.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    hub::{
        moderation::Named,
        request::{Action, Denial, Request, Response},
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::MAILBOX_ERASURE_BYTES_MAX,
    peer::{Contact, Group},
    query::Query,
    signed::Signed,
    summary::Summary,
    wire,
};

use super::server::Requester;
use crate::{
    api::{
        Error,
        carried::{Bytes, Cbor},
        method::Sender,
        workspace::{Arrivals, Hosted, HostedChange},
    },
    clock::now,
    open_home::OpenHome,
    runtime::{
        Node, NodeError,
        summary_store::{Snapshot, stored},
    },
    shared_index::{IndexReader, SharedIndex},
    socket::Handle,
    store::{ItemReader, StoreError},
};

/// The hub in whose process a workspace runs.
pub(crate) struct Host {
    pub node: NodeId,
    pub handle: Handle,
    /// Whether it had barred the workspace when it was last asked.
    pub has_barred: bool,
}

struct HubIndex {
    snapshot: Snapshot,
    items: ItemReader,
}

impl IndexReader for HubIndex {
    fn best(&self, query: &Query, limit: usize) -> Vec<PublicKey> {
        self.snapshot.best(query, limit, now()).best.into_iter().map(|(view, _)| view).collect()
    }

    fn id(&self, view: &PublicKey) -> Result<Option<Id>, StoreError> {
        self.items.summary_id(view)
    }

    fn summary(&self, view: &PublicKey) -> Option<Signed<Summary>> {
        stored(&self.items, view)
    }
}

/// What the supervisor of the workspaces has not been told yet.
#[derive(Default)]
pub(crate) struct Doorbell {
    /// `None` until a supervisor listens or a workspace asks.
    recipients: Option<BTreeSet<NodeId>>,
    has_register_changed: bool,
    has_erasures: bool,
    listener: Option<Sender<Arrivals>>,
}

impl Doorbell {
    pub fn note(&mut self, recipients: impl IntoIterator<Item = NodeId>) {
        if let Some(all) = &mut self.recipients {
            all.extend(recipients);
        }
        self.ring();
    }

    /// Has the workspaces look for withdrawn profiles and erased members.
    pub fn note_erasure(&mut self) {
        self.has_erasures = true;
        self.ring();
    }

    /// Rings for a member's report that can be fetched at once. Ringing for a held one would be a read receipt.
    pub fn note_report(&mut self, request: &[u8]) {
        // A report is small, so large orders are not decoded twice.
        if self.recipients.is_some()
            && let Ok(Request::Order(order)) = wire::decode(request, 2 * MAILBOX_ERASURE_BYTES_MAX)
            && let Action::Report { conversation, due, .. } = &order.body().action
            && *due <= now()
        {
            self.note([NodeId::of(conversation)]);
        }
    }

    fn ring(&mut self) {
        let has_news = self.has_register_changed
            || self.has_erasures
            || self.recipients.as_ref().is_some_and(|all| !all.is_empty());
        if let Some(listener) = self.listener.take_if(|listener| has_news && !listener.is_closed()) {
            let recipients = self.recipients.iter().flatten().cloned().collect();
            let arrivals = Arrivals {
                recipients,
                has_register_changed: self.has_register_changed,
                has_erasures: self.has_erasures,
            };
            if listener.send(Ok(arrivals)) {
                (self.recipients, self.has_register_changed) = (Some(BTreeSet::new()), false);
                self.has_erasures = false;
            }
        }
    }
}

#[knackmesh_macros::operations]
impl Node {
    /// The same node as a workspace of a hub in this process.
    #[doc(hidden)]
    pub fn hosted_by(mut self, node: NodeId, handle: Handle) -> Self {
        self.peer.set_host(node.clone());
        Node { host: Some(Host { node, handle, has_barred: false }), ..self }
    }

    /// Whether a search of the hub's index misses nobody.
    #[operation(Computer, Internal)]
    pub(crate) fn holds_everybody(&self) -> bool {
        self.peer.holds_everybody(now())
    }

    /// Admits one search of a workspace, which runs it on its own thread.
    pub(crate) fn share_index(&mut self, workspace: NodeId) -> Result<SharedIndex, Error> {
        let server = self.hub_server.as_mut().ok_or(Denial::Unsupported)?;
        let from = Contact { node: workspace, group: Group::UNGROUPED };
        server.decide(&self.own.store, |hub, table| hub.admit_search(table, now(), &from))?.value?;
        // The store may lack a withdrawal.
        if self.shelf.refused().is_some() {
            return Err(Denial::Busy.into());
        }
        let (items, profiles) = (self.shelf.items.reader(), self.profiles_version(&from.node)?);
        // A removal changes only the count, and a store that was made again repeats its serial numbers.
        let state = (self.shelf.items.serial(), self.peer.summaries(), items.last_id()?, profiles);
        let version = self.holds_everybody().then(|| Id::of(&wire::encode(&state)));
        let reader = Box::new(HubIndex { snapshot: self.shelf.snapshot(), items });
        Ok(SharedIndex { reader, version })
    }

    #[operation(Computer, Internal)]
    pub(crate) fn await_arrivals(&mut self, sender: Sender<Arrivals>) -> Result<(), NodeError> {
        self.doorbell.recipients.get_or_insert_default();
        self.doorbell.listener = Some(sender);
        self.doorbell.ring();
        Ok(())
    }

    pub(crate) fn change_register(
        &mut self,
        change: impl FnOnce(&mut OpenHome) -> Result<(), Error>,
    ) -> Result<(), Error> {
        change(&mut self.own)?;
        if let Some(server) = &mut self.hub_server {
            server.read_register(&self.own)?;
        }
        self.doorbell.has_register_changed = true;
        self.doorbell.ring();
        Ok(())
    }

    /// A paused workspace's node key on the network shows that its backup was restored on another server. Over HTTPS,
    /// only an order's signature shows the key.
    pub(super) fn notice_arrival(&mut self, from: &NodeId, request: &[u8]) {
        let Some(server) = self.hub_server.as_ref().filter(|server| !server.awaited.is_empty()) else {
            return;
        };
        // The orders that fetch messages are small, so large ones are not decoded twice.
        let signer = match wire::decode::<Request>(request, 2 * MAILBOX_ERASURE_BYTES_MAX) {
            Ok(Request::Order(order)) => NodeId::of(&order.body().signer),
            _ => from.clone(),
        };
        let Some(id) = server.awaited.get(from).or(server.awaited.get(&signer)).cloned() else { return };
        let noted = self.change_register(|home| home.note_arrival(&id));
        if let Err(error) = self.own.commit(noted) {
            tracing::warn!(%error, id, "a workspace's move was not recorded");
        }
    }

    /// The hub's response to a request of one of its workspaces.
    ///
    /// Each workspace is a party of its own, with its own budgets.
    #[operation(Computer, Internal)]
    pub(crate) async fn answer_hosted(
        &mut self,
        request: Bytes,
        node: NodeId,
        sender: Sender<Cbor<Response>>,
    ) -> Result<(), NodeError> {
        self.doorbell.recipients.get_or_insert_default();
        let from = Contact { node, group: Group::UNGROUPED };
        self.answer_hub_call(&request.0, Some(from), sender, Requester::Workspace).await
    }

    #[operation(Computer, Internal, role = Owner)]
    fn set_hosted_node(&mut self, id: String, node: NodeId) -> Result<(), Error> {
        self.change_register(|home| home.set_hosted_node(&id, node))
    }

    /// Registers a workspace and admits it as an employer, by an invitation if one is named.
    #[operation(Computer, WithoutIndex, role = Owner)]
    fn add_hosted(
        &mut self,
        hosted: Hosted,
        code: Option<String>,
        named: Option<Named>,
    ) -> Result<(), Error> {
        self.change_register(|home| home.add_hosted(&hosted, code.as_deref(), named.as_ref()))
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn change_hosted(&mut self, id: String, change: HostedChange) -> Result<(), Error> {
        self.change_register(|home| home.change_hosted(&id, change))
    }
}
