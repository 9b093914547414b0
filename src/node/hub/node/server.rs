//! A node as a hub: carries requests to the hub's state machine, and its decisions to the store and the network.
//!
//! What a request changed is on disk before anything follows from it. A withdrawal takes effect at once, since a full disk must
//! not keep anybody listed, but it is confirmed only when it is stored.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::IpAddr,
    sync::Arc,
    time::Duration,
};

use knackmesh_protocol::{
    hub::{
        HubAddress,
        profiles::ProfileIndex,
        request::{Denial, Request, Response},
        rules::{ClockJump, Effect, Hub, Next, Outcome, Safeguard, Settings, clock_jump},
        series::Tombstones,
        storage::StorageError,
        withdrawals,
    },
    id::NodeId,
    key::PublicKey,
    limits::{HUB_DISK_RESERVE_BYTES, HUB_DOCUMENTS_AT_ONCE_MAX, MESSAGE_BYTES_MAX},
    peer::{CommandId, Contact, Group},
    request::TypedRequest,
    time::Timestamp,
};
use tokio::{sync::Semaphore, time::Instant};
use tracing::{debug, info, warn};

use super::{forwarding::Outgoing, mails::Mails, profiles::Profiles};
use crate::{
    api::{
        Error,
        carried::{Bytes, Cbor},
        hub::operation::HubStatus,
        method::{Sender, not_understood},
    },
    clock::now,
    home::HomeError,
    hub_settings::{Audience, HubSettings, Members, Senders},
    network,
    open_home::OpenHome,
    runtime::{Node, NodeError},
    store::{Mailboxes, Store, replica::Replica},
    system,
};

/// How long deleted rows may stay in the write-ahead log.
const SCRUB_AFTER: Duration = Duration::from_secs(2);

/// The hub that a node runs.
pub(crate) struct Server {
    pub(super) hub: Hub,
    pub(super) settings: HubSettings,
    pub(super) outgoing: Outgoing,
    pub(super) mails: Mails,
    pub(super) profiles: Profiles,
    /// Room for the documents that are being fetched for browsers.
    pub(super) fetches: Arc<Semaphore>,
    /// The postings that may have changed since the hub listed them.
    pub(super) unlisted: BTreeSet<PublicKey>,
    /// The clients that wait for a search.
    pub(super) searches: BTreeMap<CommandId, Requester>,
    /// When periodic work is due.
    pub(super) due_at: Instant,
    /// When the write-ahead log is emptied, if anything was written.
    pub(super) scrub_at: Option<Instant>,
    /// When the hub's own addresses are looked at again.
    pub(super) addresses_at: Instant,
    /// The jump of the clock that the operator was last told of.
    pub(super) clock_jump: Option<ClockJump>,
    /// Whether members may not know any of its ports.
    pub(super) has_moved: bool,
    /// When the directories were signed that the hub's own home last applied: its own, and its partners'.
    pub(super) applied_directories: Vec<(PublicKey, Timestamp)>,
    /// The addresses of partners that the network has been given.
    pub(super) joined_partners: BTreeMap<NodeId, BTreeSet<String>>,
    /// The ids of the paused workspaces whose own servers have not called yet.
    pub(super) awaited: BTreeMap<NodeId, String>,
    /// How many requests and rulings have changed something.
    pub(super) served: u64,
    /// How many uploads have changed the entries of a status list.
    pub(super) statuses: u64,
    pub(super) statistics: super::statistics::Unsaved,
    pub(super) counting: super::trends::Counting,
    pub(crate) health: Option<crate::api::hub::health::Health>,
    /// Why the last transaction failed.
    disk_error: Option<String>,
    /// Requests that the node denied as busy, such as for that reason. The state machine counts its own denials.
    unsaved: u64,
}

/// What the state machine decided, and whether the disk took it.
pub(super) struct Decision<T> {
    pub value: T,
    pub saved: Result<(), StorageError>,
}

/// Who waits for a response.
pub(crate) enum Requester {
    Peer(network::ReplyTo),
    Http(Sender<Cbor<Response>>),
    /// A workspace of this hub, or a command in its home.
    Workspace(Sender<Cbor<Response>>),
}

impl Server {
    fn new(own: &OpenHome, settings: HubSettings) -> Self {
        let address = HubAddress::of(own.identity.node_id.clone());
        let mut server = Server {
            hub: Hub::new(own.identity.node.clone(), Settings::new(address)),
            settings: HubSettings::default(),
            outgoing: Outgoing::default(),
            mails: Mails::new(&own.home),
            profiles: Profiles::default(),
            fetches: Arc::new(Semaphore::new(HUB_DOCUMENTS_AT_ONCE_MAX)),
            unlisted: BTreeSet::new(),
            searches: BTreeMap::new(),
            due_at: Instant::now(),
            // A killed process may have left some.
            scrub_at: Some(Instant::now() + SCRUB_AFTER),
            addresses_at: Instant::now(),
            clock_jump: None,
            has_moved: false,
            applied_directories: Vec::new(),
            joined_partners: BTreeMap::new(),
            awaited: BTreeMap::new(),
            served: 0,
            statuses: 0,
            statistics: Default::default(),
            counting: Default::default(),
            health: None,
            disk_error: None,
            unsaved: 0,
        };
        server.hub.settings_mut().document_key = document_key(own);
        // Until the store says otherwise.
        server.hub.settings_mut().trial_lacks = Safeguard::ALL.into();
        server.configure(&own.store, settings);
        server.measure_disk(own);
        if let Err(error) = server.read_register(own) {
            warn!(%error, "the register of workspaces was not read");
        }
        // The peer itself holds leases back until its neighbours have told it their tombstones.
        server.hub.resume();
        server
    }

    fn configure(&mut self, store: &Store, settings: HubSettings) {
        let mail = settings.mail.as_ref().map(|mail| mail.validate());
        if let Some(Err(error)) = &mail {
            warn!(%error, "the hub offers no e-mail notifications");
        }
        if self.hub.settings().members_only != (settings.audience == Audience::Members) {
            self.hub.resume();
            self.profiles.review();
        }
        let rules = self.hub.settings_mut();
        rules.name.clone_from(&settings.name);
        rules.contact.clone_from(&settings.contact);
        rules.address.url.clone_from(&settings.url);
        rules.members_only = settings.audience == Audience::Members;
        rules.invited_only = rules.members_only || settings.members == Members::Invited;
        (rules.board, rules.approval) = (settings.has_board(), settings.moderation.approve);
        rules.listed_senders_only = rules.members_only || settings.moderation.senders == Senders::Listed;
        rules.mail = matches!(mail, Some(Ok(())));
        rules.declined = settings.declined();
        (rules.mailboxes_max, rules.bytes_max) = (settings.quotas.mailboxes, settings.quotas.bytes);
        (self.settings, self.due_at, self.addresses_at) = (settings, Instant::now(), Instant::now());
        if let Err(error) = self.settle_trial(store, None) {
            warn!(%error, "the state of the hub's trial was not saved");
        }
    }

    /// Tells the rules which organisations act only through their workspaces.
    pub(super) fn read_register(&mut self, own: &OpenHome) -> Result<(), Error> {
        let open = own.hosted_workspaces()?.into_values().filter(|one| !one.is_closed);
        let (staying, leaving): (Vec<_>, Vec<_>) = open.partition(|one| one.leaving.is_none());
        self.hub.set_workspaces(staying.into_iter().map(|one| one.node).collect());
        self.awaited =
            leaving.into_iter().filter(|one| one.arrived.is_none()).map(|one| (one.node, one.id)).collect();
        Ok(())
    }

    /// Members name these addresses, so a hub dials none that is more private than its own.
    pub(super) fn dialable(&self, mut addresses: Vec<String>) -> Vec<String> {
        let own = self.hub.settings().address.addresses.iter();
        let nearest =
            own.filter_map(|address| network::audience(address)).max().unwrap_or(network::Audience::Internet);
        addresses.retain(|address| network::audience(address).is_some_and(|audience| audience >= nearest));
        addresses
    }

    /// Keeps room on the disk for withdrawals and acknowledgements. The write-ahead log cannot use what the store has freed.
    pub(super) fn measure_disk(&mut self, own: &OpenHome) {
        let is_low = |(free, total): (u64, u64)| {
            let reserve = HUB_DISK_RESERVE_BYTES.min(total / 20);
            free < reserve && (free < reserve / 4 || free + own.store.reusable_bytes() < reserve)
        };
        let is_low = !system::is_browser() && Replica::of(&own.home).hold_reserve().is_some_and(is_low);
        // An idle hub would report the error until its next write.
        if std::mem::replace(&mut self.hub.settings_mut().is_disk_low, is_low) && !is_low {
            self.disk_error = None;
        }
    }

    /// One call of the state machine, in one transaction.
    pub(super) fn decide<T>(
        &mut self,
        store: &Store,
        call: impl FnOnce(&mut Hub, &mut Mailboxes) -> Result<T, StorageError>,
    ) -> Result<Decision<T>, StorageError> {
        let (mut table, revision) = (store.mailboxes(), store.revision());
        let value = call(&mut self.hub, &mut table).inspect_err(|error| self.note_disk_error(error))?;
        let is_changed = table.is_changed();
        self.profiles.touch(table.changed_keys().filter_map(Hub::profile_affected_by));
        let saved = table.commit().map_err(StorageError::from);
        store.mute_since(revision);
        match &saved {
            Ok(()) if is_changed => {
                if self.disk_error.take().is_some() {
                    info!("the hub's disk takes writes again");
                }
                self.due_at = Instant::now();
            }
            Ok(()) => {}
            Err(error) => self.note_disk_error(error),
        }
        // Also after a failure: emptying the log may be what makes room.
        if is_changed {
            self.scrub_at.get_or_insert_with(|| Instant::now() + SCRUB_AFTER);
        }
        Ok(Decision { value, saved })
    }

    /// The same, where only a durable decision counts.
    pub(super) fn transact<T>(
        &mut self,
        store: &Store,
        call: impl FnOnce(&mut Hub, &mut Mailboxes) -> Result<T, StorageError>,
    ) -> Result<T, StorageError> {
        let rows = store.changes();
        let Decision { value, saved } = self.decide(store, call)?;
        self.served += u64::from(store.changes() != rows);
        saved.map(|()| value)
    }

    pub(crate) fn settings(&self) -> &HubSettings {
        &self.settings
    }

    pub(crate) fn has_site(&self) -> bool {
        self.settings.https.is_some()
    }

    pub(super) fn has_disk_error(&self) -> bool {
        self.disk_error.is_some()
    }

    fn note_disk_error(&mut self, error: &StorageError) {
        if self.disk_error.replace(error.to_string()).is_none() {
            info!(%error, "the hub denies what it cannot store");
        }
    }

    fn handle(&mut self, store: &Store, from: &Contact, bytes: &[u8], is_hosted: bool) -> Outcome {
        // `Node::answer_hub` tries a withdrawal again, and denies it if that fails too.
        let needs_no_disk = |outcome: &Outcome| {
            matches!(outcome.next, Next::Respond(Response::Messages { .. } | Response::Withdrawn(_)))
        };
        let decision = self.decide(store, |hub, table| {
            // On a full disk the rules themselves deny what needs lasting room.
            table.draw_on_reserve();
            match is_hosted {
                true => hub.handle_hosted(table, now(), from, bytes),
                false => hub.handle(table, now(), from, bytes),
            }
        });
        let outcome = match decision {
            Ok(Decision { value, saved }) => (saved.is_ok() || needs_no_disk(&value)).then_some(value),
            Err(_) => self.hub.withdrawal_without_storage(now(), bytes),
        };
        self.unsaved += u64::from(outcome.is_none());
        outcome.unwrap_or_else(|| Response::Denied(Denial::Busy).into())
    }

    pub(crate) fn status(&self, store: &Store, running: bool) -> Result<HubStatus, Error> {
        let (counted, rules) = (self.hub.statistics(&store.mailboxes())?, self.hub.settings());
        let mail = self.mails.outbox.counters();
        let mut status = HubStatus {
            peer_id: rules.address.node.to_string(),
            running,
            addresses: rules.address.addresses.clone(),
            mailboxes: counted.mailboxes,
            mailboxes_max: rules.mailboxes_max as u64,
            series: counted.series,
            profiles: self.profiles.count(),
            employers: counted.employers,
            messages: counted.messages,
            bytes: counted.bytes,
            bytes_max: rules.bytes_max,
            store_bytes: store.size_bytes(),
            requests: counted.requests,
            denials: counted.denials.iter().map(|(reason, count)| ((*reason).to_owned(), *count)).collect(),
            turned_away: Default::default(),
            mail_failures: mail.failures,
            mails_sent: mail.sent,
            mails_waiting: self.mails.outbox.waiting() as u64,
            mail_outage: mail.outage,
            disk_error: self.disk_error.clone(),
            trial_lacks: rules.trial_lacks.clone(),
            caveats: self.hub.caveats(),
            clock_jump: clock_jump(&store.mailboxes(), now())?,
            clock_behind_ms: knackmesh_protocol::hub::rules::clock_record(&store.mailboxes())?
                .map(|record| record.at(crate::clock::shown()).behind_ms())
                .filter(|ms| *ms > 0),
            has_moved: self.has_moved,
            index: None,
            index_hubs: Vec::new(),
        };
        if self.unsaved > 0 {
            *status.denials.entry("busy".to_owned()).or_default() += self.unsaved;
        }
        if rules.is_disk_low {
            status.disk_error.get_or_insert_with(|| "the disk is almost full".to_owned());
        }
        Ok(status)
    }
}

#[knackmesh_macros::operations]
impl Node {
    /// Makes the node a hub if its home has `hub.toml`.
    pub(crate) fn load_hub(&mut self) -> Result<(), HomeError> {
        if !system::is_browser()
            && let Some(settings) = HubSettings::load(&self.own.home)?
        {
            self.apply_hub_settings(settings);
        }
        Ok(())
    }

    pub(super) fn apply_hub_settings(&mut self, settings: HubSettings) {
        crate::clock::set_zone(settings.time_zone.clone());
        match &mut self.hub_server {
            Some(server) => server.configure(&self.own.store, settings),
            None => {
                self.hub_server.insert(Server::new(&self.own, settings)).unlisted.extend(self.notices.keys())
            }
        }
    }

    /// Answers the body of the request `hub`, or of `POST /hub/2`.
    pub(crate) async fn answer_hub(&mut self, from: &Contact, bytes: &[u8], requester: Requester) {
        if !matches!(requester, Requester::Workspace(_)) {
            self.notice_arrival(&from.node, bytes);
        }
        let Some(server) = &mut self.hub_server else { return };
        let rows = self.own.store.changes();
        let Outcome { next, effects, search, errand, recipient, lists, .. } =
            server.handle(&self.own.store, from, bytes, matches!(requester, Requester::Workspace(_)));
        if self.own.store.changes() != rows {
            server.served += 1;
            self.doorbell.note_report(bytes);
        }
        self.doorbell.note(recipient);
        for list in lists {
            if let Some(origin) =
                server.settings.url.as_ref().filter(|_| server.settings.workspaces.is_some())
            {
                let url = format!("{origin}{}", list.path);
                crate::fetch::share_status_list(self.own.home.served_lists(), &url, list.text);
                server.statuses += u64::from(list.is_changed);
            }
        }
        if let Some(search) = search {
            return self.begin_client_search(search, requester).await;
        }
        if let Some(errand) = errand {
            return self.run_errand(errand, requester).await;
        }
        let is_low = server.hub.settings().is_disk_low;
        let mut is_stored = true;
        for effect in effects {
            is_stored &= match effect {
                Effect::Withdraw { tombstones, is_member: false } => {
                    self.take_from_stranger(from, tombstones)
                }
                effect => self.carry_out_effect(effect),
            };
        }
        match next {
            Next::Respond(Response::Withdrawn(_)) if !is_stored => {
                let denial = if is_low { Denial::Full } else { Denial::Busy };
                self.respond_as_hub(requester, Response::Denied(denial)).await;
            }
            Next::Respond(response) => self.send_hub_response(requester, response).await,
            Next::Forward { to, request } => self.forward_request(to, request, requester).await,
            Next::Locate(node) => self.locate_node(node, requester).await,
            Next::Issuers(view) => {
                let response = self.answer_issuers(view);
                self.respond_as_hub(requester, response).await;
            }
            Next::Erase(view, holder) => {
                let response = self.answer_erase(view, holder);
                self.respond_as_hub(requester, response).await;
            }
            Next::SendCode { address, language, code } => {
                self.queue_confirmation(address, language, code, requester).await;
            }
        }
    }

    /// A request that came over HTTP.
    #[operation(name = AnswerRequest, Computer)]
    pub(crate) async fn answer_hub_over_http(
        &mut self,
        request: Bytes,
        from: IpAddr,
        sender: Sender<Cbor<Response>>,
    ) -> Result<(), NodeError> {
        self.answer_hub_call(&request.0, contact_at(from), sender, Requester::Http).await
    }

    pub(super) async fn answer_hub_call(
        &mut self,
        bytes: &[u8],
        from: Option<Contact>,
        sender: Sender<Cbor<Response>>,
        requester: fn(Sender<Cbor<Response>>) -> Requester,
    ) -> Result<(), NodeError> {
        let request = self.require_running_hub().and_then(|()| {
            let bytes = Some(bytes).filter(|bytes| bytes.len() <= MESSAGE_BYTES_MAX);
            bytes.zip(from).ok_or_else(|| not_understood("no request to a hub"))
        });
        match request {
            Ok((bytes, from)) => self.answer_hub(&from, bytes, requester(sender)).await,
            // A client that hung up does not want the answer.
            Err(error) => _ = sender.send(Err(error)),
        }
        Ok(())
    }

    /// Answers with what the node decided.
    pub(super) async fn respond_as_hub(&mut self, requester: Requester, response: Response) {
        if let Some(server) = &mut self.hub_server {
            server.unsaved += u64::from(response == Response::Denied(Denial::Busy));
        }
        self.send_hub_response(requester, response).await;
    }

    async fn send_hub_response(&mut self, requester: Requester, response: Response) {
        match requester {
            Requester::Peer(to) => self.respond_to_peer(to, Request::response(Ok(response))).await,
            Requester::Http(sender) | Requester::Workspace(sender) => {
                sender.send(Ok(Cbor(response)));
            }
        }
    }

    pub(crate) async fn respond_to_peer(&mut self, to: network::ReplyTo, bytes: Vec<u8>) {
        if let Err(error) = self.send(network::Command::Respond { to, bytes }).await {
            debug!(%error, "a request is not answered");
        }
    }

    pub(super) fn carry_out_effects(&mut self, effects: Vec<Effect>) {
        for effect in effects {
            self.carry_out_effect(effect);
        }
    }

    /// False for a withdrawal that the hub has yet to store.
    pub(super) fn carry_out_effect(&mut self, effect: Effect) -> bool {
        match effect {
            Effect::Withdraw { tombstones, .. } => {
                self.take_tombstones(&tombstones);
                return self.spreading.is_stored(&tombstones.view());
            }
            Effect::Retract(tombstones) => return self.retract(&tombstones),
            Effect::Closed(view) => {
                self.own.erasures.has_stale_copies = true;
                self.stop_announcing(&view);
            }
            // The commit has made periodic work due, and the signals wake the mail duty.
            Effect::LeasesDue | Effect::RelayDue | Effect::MailDue => {}
        }
        true
    }

    /// Deletes the deposited leases that a tombstone from the network covers. If the disk refuses, that is tried again.
    pub(super) fn hub_saw_withdrawal(&mut self, view: PublicKey, ceiling: u64) {
        let Some(server) = &mut self.hub_server else { return };
        let (store, rows) = (&self.own.store, self.own.store.changes());
        let decision = server.decide(store, |hub, table| hub.withdrawn(table, now(), &view, ceiling));
        server.served += u64::from(store.changes() != rows);
        // Only a member's withdrawal changes the table, so strangers add nothing here.
        if decision.is_ok_and(|decision| decision.saved.is_err()) {
            self.spreading.note_unstored(view, ceiling, None);
        }
    }

    /// Treats a withdrawal without a mailbox as a neighbour's offer, so that it is bounded by party. False if there is no room.
    fn take_from_stranger(&mut self, from: &Contact, tombstones: Tombstones) -> bool {
        let response = self.answer_withdrawals(from, withdrawals::Request::Offer(vec![tombstones]));
        matches!(withdrawals::Request::read_response(&response), Ok(withdrawals::Response::Taken))
            && self.spreading.is_saved()
    }
}

/// The key of licence documents, in a file that no backup holds. If that cannot be written, they last as long as the process.
fn document_key(own: &OpenHome) -> [u8; 32] {
    let file = own.home.dir().join(crate::home::LICENCE_DOCUMENTS_KEY);
    own.home.read_secret(&file).ok().and_then(|bytes| bytes.try_into().ok()).unwrap_or_else(|| {
        let mut key = [0; 32];
        if let Err(error) = crate::system::random::fill(&mut key)
            .map_err(HomeError::Random)
            .and_then(|()| own.home.write_secret(&file, &key))
        {
            warn!(%error, "the key of licence documents was not saved");
        }
        key
    })
}

/// An HTTP client as a party. Its bytes are no peer id, so it cannot pass for an admitted node.
pub(super) fn contact_at(address: IpAddr) -> Option<Contact> {
    let (group, bytes) = match address.to_canonical() {
        IpAddr::V4(ip) => (Group::v4(ip.octets()), ip.octets().to_vec()),
        IpAddr::V6(ip) => (Group::v6(ip.octets()), ip.octets().to_vec()),
    };
    Some(Contact { node: NodeId::from_bytes(bytes)?, group })
}
