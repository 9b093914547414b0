//! The node's part in sending through hubs: what is to be sent and fetched where, sealing it, and waking the client's loop.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use knackmesh_protocol::{
    hub::{
        request::Action,
        rules::Work,
        sealed::{Body, Sealed, conversation_key},
    },
    id::{Id, NodeId},
    key::PublicKey,
    message::{self, Item},
    peer::Change,
    request::Request,
    signed::Signed,
    summary::Summary,
    time::Timestamp,
};
use tokio::time::Instant;
use tracing::warn;

use crate::{
    api::{
        Code, Error, Exit,
        carried::Cbor,
        hub::{
            exchange::{Channel, ChannelChanges, SealParcel, Signals},
            membership::Membership,
        },
        method::Sender,
    },
    clock::now,
    hub::contacts::HTTPS_CONTACT,
    inquiry::{delivery::waits_until, routing::Way},
    network,
    open_home::OpenHome,
    runtime::{Node, NodeError, outbox::TOO_LARGE},
    socket::Handle,
    store::{Parcel, hub::routes::SearcherRoute},
    system::is_browser,
};

/// How often at most all sent inquiries are compared with the summaries that the node holds.
const FOLLOW_INTERVAL: Duration = Duration::from_secs(300);

/// How often a member's record is looked up in the DHT, and how many are at a time.
const LOOK_UP_INTERVAL: Duration = Duration::from_secs(3600);
const LOOK_UPS_AT_ONCE: usize = 16;
/// The shortest pause between two rounds of lookups.
const LOOK_UP_PAUSE: Duration = Duration::from_secs(60);

/// What the node remembers for the exchange with hubs.
#[derive(Default)]
pub(crate) struct Exchange {
    signals: Signals,
    /// Who waits on the control socket, with the signals that it has seen.
    listeners: Vec<(Signals, Sender<Signals>)>,
    /// The numbers of peers, of nodes reached and of changed rows when the signals were last published.
    reached: (usize, usize),
    rows: Option<u64>,
    is_reset: bool,
    /// When the channels change by the clock alone.
    deadline: Option<Timestamp>,
    /// Who waits for a fetch, with the value of `Signals::asked` that it raised.
    askers: Vec<(u64, Sender<()>)>,
    /// In a workspace: the changed conversations, and whether its hub has a message for each.
    changes: BTreeMap<Id, bool>,
    /// The hubs of all channels.
    hubs: BTreeSet<NodeId>,
    /// The views from which something can still come.
    watched: BTreeSet<PublicKey>,
    /// Their summaries from the DHT, until the routes have followed them.
    found: BTreeMap<PublicKey, Signed<Summary>>,
    followed: Option<Instant>,
    looked_up: BTreeMap<PublicKey, Instant>,
}

impl Exchange {
    /// The outbox, a route or a membership has changed.
    pub fn changed(&mut self) {
        self.signals.changed += 1;
    }

    fn change_one(&mut self, inquiry: Id, has_message: bool) {
        *self.changes.entry(inquiry).or_default() |= has_message;
        self.signals.conversations += 1;
    }

    pub fn note_summary(&mut self) {
        self.signals.summaries += 1;
    }

    pub fn connected(&mut self, node: &NodeId) {
        if self.hubs.contains(node) {
            self.signals.connected += 1;
        }
    }

    /// Notices a record of the DHT that may say where a member is now.
    pub fn found(&mut self, values: &[Vec<u8>]) {
        for item in values.iter().filter_map(|value| Item::decode(value).ok()) {
            let Item::Summary(summary) = item else { continue };
            let (view, sequence) = (summary.body().view(), summary.body().sequence());
            let is_newest = self.found.get(&view).is_none_or(|held| held.body().sequence() < sequence);
            if is_newest && self.watched.contains(&view) {
                self.found.insert(view, summary);
                self.follow_soon();
            }
        }
    }

    fn follow_soon(&mut self) {
        self.followed = None;
        self.changed();
    }

    /// The hub's settings were reloaded.
    pub fn reset(&mut self) {
        (self.is_reset, self.rows) = (true, None);
    }

    pub fn next_at(&self) -> Option<Instant> {
        self.deadline.map(|at| Instant::now() + at.until(now()))
    }

    fn change_at(&mut self, at: Timestamp) {
        self.deadline = Some(self.deadline.map_or(at, |known| known.min(at)));
    }

    fn change_in(&mut self, time: Duration) {
        self.change_at(now().plus_ms(time.as_secs() * 1000));
    }
}

#[knackmesh_macros::operations]
impl Node {
    /// Tells the duties what one turn of the event loop has changed.
    pub(crate) fn publish_signals(&mut self, handle: &Handle) {
        let (reached, store) = ((self.peer.peers().len(), self.nodes_reached()), &self.own.store);
        let exchange = &mut self.post.exchange;
        if exchange.deadline.take_if(|at| *at <= now()).is_some() {
            exchange.follow_soon();
        }
        if std::mem::take(&mut exchange.is_reset) {
            handle.note_activity();
        }
        let (signals, rows) = (&mut exchange.signals, store.changes());
        signals.peers += u64::from(std::mem::replace(&mut exchange.reached, reached) != reached);
        (signals.stored, signals.has_peers) = (store.revision(), reached.0 > 0);
        if let Some(server) = self.hub_server.as_ref().filter(|_| !is_browser()) {
            (signals.served, signals.codes) = (server.served, server.mails.codes);
            signals.statuses = server.statuses;
            if exchange.rows.replace(rows) != Some(rows) {
                // What cannot be read counts as due, so that the duty tries.
                signals.mail_at =
                    server.hub.next_at(&store.mailboxes(), Work::Mails).unwrap_or(Some(Timestamp::EPOCH));
            }
        }
        handle.publish(signals);
        for (_, listener) in exchange.listeners.extract_if(.., |(seen, _)| *seen != *signals) {
            // A client that hung up does not want the answer.
            let _ = listener.send(Ok(*signals));
        }
    }

    /// The connected nodes, and the hubs that answer over HTTPS alone.
    pub(crate) fn nodes_reached(&self) -> usize {
        if self.is_hosted {
            return 1;
        }
        let (peers, contacts) = (self.peer.peers(), self.own.over_https.iter());
        peers.len()
            + contacts.filter(|(hub, at)| at.elapsed() < HTTPS_CONTACT && !peers.contains(hub)).count()
    }

    /// Notices a change that can send a conversation another way.
    pub(crate) fn note_for_routes(&mut self, change: &Change) {
        match change {
            Change::Keep(item) if self.post.exchange.watched.contains(&item.view()) => {
                self.post.exchange.follow_soon();
            }
            Change::Publication { .. } => self.own.has_posted = true,
            _ => {}
        }
    }

    /// Answers when the signals differ from `seen`.
    #[operation(Internal)]
    pub(crate) fn await_signals(&mut self, seen: Signals, sender: Sender<Signals>) -> Result<(), NodeError> {
        if self.network.is_none() {
            let error = Error::new(Exit::Network, "no node runs for this home", "start one: `knack up`");
            let _ = sender.send(Err(error.with_code(Code::NODE_STOPPED)));
            return Ok(());
        }
        self.post.exchange.listeners.push((seen, sender));
        Ok(())
    }

    /// Has every channel fetched; with `waits`, it answers when that is done.
    #[operation(role = Anyone)]
    pub(crate) fn fetch_now(&mut self, waits: bool, sender: Sender<()>) -> Result<(), NodeError> {
        let exchange = &mut self.post.exchange;
        // A workspace's hub announces its messages.
        let host = self.host.as_ref().map(|host| &host.node);
        let has_channels = exchange.hubs.iter().any(|hub| waits || Some(hub) != host);
        if has_channels {
            exchange.signals.asked += 1;
        }
        if waits && has_channels {
            exchange.askers.push((exchange.signals.asked, sender));
        } else {
            let _ = sender.send(Ok(()));
        }
        Ok(())
    }

    /// Has the duties fetch what a workspace's hub has announced.
    pub(crate) fn wake_duties(&mut self, conversations: Vec<Id>, is_for_node: bool) {
        conversations.into_iter().for_each(|inquiry| self.post.exchange.change_one(inquiry, true));
        self.post.exchange.signals.asked += u64::from(is_for_node);
    }

    /// A workspace follows a change in a member's conversation without reading the others.
    pub(crate) fn note_touched(&mut self) {
        for inquiry in std::mem::take(&mut self.own.touched) {
            let route =
                self.host.as_ref().and_then(|_| self.own.store.inquiries.searcher_route(inquiry).ok()?);
            match route.is_some_and(|route| route.newest.is_hub) {
                true => self.post.exchange.change_one(inquiry, false),
                false => self.own.has_posted = true,
            }
        }
    }

    /// Says that everything was fetched since `Signals::asked` had this value.
    ///
    /// Answers those who waited for the fetch that has ended.
    #[operation(Internal)]
    pub(crate) fn note_fetched(&mut self, asked: u64) -> Result<(), Error> {
        for (_, sender) in self.post.exchange.askers.extract_if(.., |(raised, _)| *raised <= asked) {
            let _ = sender.send(Ok(()));
        }
        Ok(())
    }

    /// Everything that is to be sent or fetched. Parcels whose time is over are given up on the way.
    #[operation(name = ListChannels, Internal)]
    pub(crate) async fn channels(&mut self) -> Result<Vec<Channel>, Error> {
        self.post.exchange.deadline = None;
        if let Some(wait) =
            self.post.exchange.followed.and_then(|at| FOLLOW_INTERVAL.checked_sub(at.elapsed()))
        {
            self.post.exchange.change_in(wait);
        } else {
            self.post.exchange.followed = Some(Instant::now());
            let followed = self.follow_members();
            if let Err(error) = self.own.commit(followed) {
                warn!(%error, "the routes of conversations were not updated");
                // Nothing has changed, and the next attempt must not begin at once.
                self.own.has_posted = false;
                self.own.touched.clear();
                self.post.exchange.change_in(FOLLOW_INTERVAL);
            }
        }
        let (memberships, routes) = (self.own.memberships()?, self.own.store.inquiries.searcher_routes()?);
        let outbox = match memberships.is_empty() && routes.is_empty() {
            true => Vec::new(),
            false => self.own.store.inquiries.outbox()?,
        };
        let channels = self.channels_of(memberships, &routes, outbox)?;
        self.post.exchange.hubs = channels.iter().map(|channel| channel.hub.node.clone()).collect();
        self.look_up_members(&channels).await?;
        Ok(channels)
    }

    /// The same for the conversations that have changed since the last call.
    #[operation(name = TakeChannelChanges, Computer, Internal)]
    pub(crate) fn channel_changes(&mut self) -> Result<ChannelChanges, Error> {
        let (mut routes, mut outbox) = (Vec::new(), Vec::new());
        for inquiry in self.post.exchange.changes.keys() {
            routes.extend(self.own.store.inquiries.searcher_route(*inquiry)?);
            outbox.extend(self.own.store.inquiries.parcels_of(*inquiry)?);
        }
        let channels = self.channels_of(Vec::new(), &routes, outbox)?;
        self.post.exchange.hubs.extend(channels.iter().map(|channel| channel.hub.node.clone()));
        let inquiries = std::mem::take(&mut self.post.exchange.changes).into_iter().collect();
        Ok(ChannelChanges { inquiries, channels })
    }

    fn channels_of(
        &mut self,
        memberships: Vec<Membership>,
        routes: &[SearcherRoute],
        outbox: Vec<(u64, Parcel)>,
    ) -> Result<Vec<Channel>, Error> {
        tracing::trace!(routes = routes.len(), "channels are listed");
        let mut parcels: BTreeMap<_, Vec<(u64, Id)>> = BTreeMap::new();
        for (number, parcel) in outbox {
            let (inquiry, hubs) = match self.own.way(&parcel)? {
                Way::Direct(_) => continue,
                Way::Put(route) => {
                    (Some(route.inquiry), route.all_hubs().into_iter().map(|hub| hub.node).collect())
                }
                Way::Reply { hubs, .. } => (None, hubs),
                Way::Held => (None, Vec::new()),
            };
            if parcel.until <= now() {
                self.expire_parcel(number, &parcel);
                continue;
            }
            self.post.exchange.change_at(parcel.until);
            if self.is_wanted(&parcel) {
                for hub in hubs {
                    parcels.entry((inquiry, hub)).or_default().push((number, parcel.inquiry));
                }
            }
        }
        for end in routes.iter().flat_map(|route| [route.open_until, route.until]).filter(|end| now() < *end)
        {
            self.post.exchange.change_at(end);
        }
        let view = self.peer.view();
        let own = memberships.into_iter().map(|one| (one.hub, view, None, true, true));
        let sent = routes.iter().flat_map(|route| {
            let (is_open, is_expected) = (now() < route.open_until, now() < route.until);
            route
                .all_hubs()
                .into_iter()
                .map(move |hub| (hub, route.view, Some(route.inquiry), is_open, is_expected))
        });
        let mut channels = Vec::new();
        for (hub, member, inquiry, is_open, is_expected) in own.chain(sent) {
            let parcels = parcels.remove(&(inquiry, hub.node.clone())).unwrap_or_default();
            if is_expected || !parcels.is_empty() {
                channels.push(Channel { hub, member, inquiry, is_open, parcels });
            }
        }
        Ok(channels)
    }

    /// Lets every sent inquiry follow the newest summary of its view.
    fn follow_members(&mut self) -> Result<(), Error> {
        let (found, mut watched) = (std::mem::take(&mut self.post.exchange.found), BTreeSet::new());
        for (number, thread) in self.own.store.inquiries.all(true)? {
            let view = thread.other();
            let held = self.shelf.items.summary(&view)?;
            let newest =
                held.iter().chain(found.get(&view)).map(Signed::body).max_by_key(|one| one.sequence());
            if self.own.update_route(number, &thread, newest)? {
                watched.insert(view);
            }
        }
        self.own.ask_to_resend()?;
        self.post.exchange.looked_up.retain(|view, _| watched.contains(view));
        self.post.exchange.watched = watched;
        Ok(())
    }

    /// Asks the DHT for the records of members: this node may hold only some of the network's summaries.
    async fn look_up_members(&mut self, channels: &[Channel]) -> Result<(), NodeError> {
        if self.peer.peers().is_empty() || self.is_hub_member() {
            return Ok(());
        }
        let looked_up = &self.post.exchange.looked_up;
        let sent = channels.iter().filter(|channel| channel.inquiry.is_some());
        let mut due: Vec<_> =
            sent.map(|channel| (looked_up.get(&channel.member).copied(), channel.member)).collect();
        let wait = |at: Option<Instant>| {
            at.map_or(Duration::ZERO, |at| LOOK_UP_INTERVAL.saturating_sub(at.elapsed()))
        };
        if let Some(next) = due.iter().map(|(at, _)| wait(*at)).min() {
            self.post.exchange.change_in(next.max(LOOK_UP_PAUSE));
        }
        due.retain(|(at, _)| wait(*at).is_zero());
        due.sort_unstable();
        due.dedup();
        for (_, view) in due.into_iter().take(LOOK_UPS_AT_ONCE) {
            self.post.exchange.looked_up.insert(view, Instant::now());
            self.post.exchange.watched.insert(view);
            let token = self.next_command;
            self.next_command += 1;
            self.send(network::Command::GetRecord { token, key: message::record_key(&view) }).await?;
        }
        Ok(())
    }

    #[operation(Internal)]
    pub(crate) fn seal_parcel(
        &mut self,
        params: &SealParcel,
    ) -> Result<Option<(Cbor<Action>, usize)>, Error> {
        let SealParcel { number, hub, step } = params;
        let Some(parcel) = self.own.store.inquiries.parcel(*number)? else { return Ok(None) };
        let (identity, requests) = (&self.own.identity, OpenHome::requests_in(&parcel));
        let (action, steps) = match self.own.way(&parcel)? {
            Way::Put(route) => {
                let (inquiries, item) = (&self.own.store.inquiries, parcel.item());
                let (is_quiet, until) = match inquiries.of_inquiry(parcel.inquiry)? {
                    Some((number, thread)) => {
                        let journal = inquiries.journal(number)?;
                        // An inquiry that came accepted, with an application, is no news to its applicant.
                        let is_quiet = journal.quiet.contains(&item)
                            || (item == parcel.inquiry && thread.acceptance().is_some());
                        (is_quiet, Some(waits_until(&thread, journal.erased.is_some(), now())))
                    }
                    None => (false, None),
                };
                let member = route.view;
                let put = |message| match is_quiet {
                    true => Action::Receipt { member, message, until },
                    false => Action::Put { member, message, until },
                };
                let root = self.own.conversation_root(route.inquiry)?;
                let (key, body) = (conversation_key(root, route.inquiry), Body::Request(parcel.request));
                let sealed = Sealed::new(root, route.view, key.public(), self.own.return_hubs()?, body);
                (sealed.map(put), 1)
            }
            Way::Reply { hubs, searcher, conversations } if hubs.contains(hub) => {
                let Some(&conversation) = conversations.get(step / requests) else { return Ok(None) };
                let request = self.own.request_of(&parcel, step % requests)?;
                let erasure = matches!(Request::decode(&request), Ok(Request::Recall(_)));
                let used = self.own.used_hubs()?.into_iter().map(|one| one.hub).collect();
                let sealed =
                    Sealed::new(&identity.view, searcher, conversation, used, Body::Request(request));
                let inquiries = &self.own.store.inquiries;
                let until = match inquiries.of_inquiry(parcel.inquiry)? {
                    Some((number, thread)) => thread.deletion(&inquiries.journal(number)?),
                    None => None,
                };
                let reply = |message| Action::Reply { conversation, message, erasure, until };
                (sealed.map(reply), requests * conversations.len())
            }
            _ => return Ok(None),
        };
        match action {
            Ok(action) => Ok(Some((Cbor(action), steps))),
            Err(error) => {
                self.settle_parcel(*number, Some(&error.to_string()));
                Ok(None)
            }
        }
    }

    /// Records that a hub took a parcel, or that it is too large for it.
    #[operation(Internal)]
    pub(crate) fn note_parcel(&mut self, number: u64, is_too_large: bool) -> Result<(), Error> {
        if is_too_large {
            self.settle_parcel(number, Some(TOO_LARGE));
        } else if let Some(parcel) = self.own.store.inquiries.parcel(number)? {
            self.own.note_at_hub(&parcel)?;
            self.tell_change();
        }
        Ok(())
    }

    /// Has a hosted node fetch these conversations. With `is_for_node` it also asks for requests and decisions.
    #[operation(Computer, Internal)]
    fn wake(
        &mut self,
        conversations: Vec<knackmesh_protocol::id::Id>,
        is_for_node: bool,
    ) -> Result<(), Error> {
        self.wake_duties(conversations, is_for_node);
        Ok(())
    }
}
