//! The node: one loop that carries inputs to the peer and its outputs to the store, the index and the network.
//!
//! The peer decides; this module acts, in the order in which the peer said. A reply leaves only after the store was
//! flushed. When the disk refuses, the node stops with an error rather than confirm what it cannot keep.

pub(crate) mod capacity;
pub(crate) mod dispatch;
pub(crate) mod durability;
pub(crate) mod error;
pub(crate) mod events;
pub(crate) mod joining;
pub(crate) mod nominations;
pub(crate) mod obtaining;
pub(crate) mod open_home;
pub(crate) mod opened;
pub(crate) mod operations;
pub(crate) mod outbox;
pub(crate) mod recovery;
pub(crate) mod requests;
pub(crate) mod running;
pub(crate) mod scrubbing;
pub mod socket;
pub(crate) mod summary_store;
pub(crate) mod sweeps;
pub(crate) mod witness;

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    time::Duration,
};

use knackmesh_protocol::{
    id::NodeId,
    key::PublicKey,
    log::rumour,
    notice,
    peer::{
        Change, ChannelId, Command, CommandId, Failure, GossipId, Input, Lent, LookUpId, Notices, Output,
        Peer, Reach, Reply, RequestId, Verdict,
    },
};
use tokio::{
    sync::{mpsc, oneshot, watch},
    time::Instant,
};
use tracing::{debug, info, warn};

use self::{
    dispatch::Asking,
    obtaining::{Obtaining, Refresh},
    outbox::Post,
    recovery::Extent,
    requests::Wait,
    summary_store::Shelf,
};
pub use self::{
    error::NodeError, opened::Opened, requests::read_query, running::Running, summary_store::ShelfError,
    witness::Witness,
};
use crate::{
    api::{
        self, Error, Exit, IndexReport,
        admin::Stop,
        method::{Call, Erased, Method},
    },
    home::{Config, Home, HomeError},
    hub::node::withdrawals::Spreading,
    jobs::index::PostingIndex,
    network::{self, Network, NetworkError, Trial},
    open_home::OpenHome,
    socket::{Handle, Pending},
    store::{Items, Mended, Store, StoreError},
    system::{control, is_browser},
    team::node::Rounds,
    tlog::node::Calls,
};
pub use crate::{
    clock::now,
    issuer::issuance::{id_of, random_number, signer},
    names::resolve as skill_named,
    open_home::random_id,
    verify as verifying,
};

/// How long uncommitted summaries wait for company before the index commits them. Until then they are found all the same,
/// by looking at each; a commit costs milliseconds, whether of one summary or of hundreds.
const COMMIT_AFTER: Duration = Duration::from_secs(20);

/// How long the control socket rests after it refused a connection.
const ACCEPT_PAUSE: Duration = Duration::from_millis(200);

/// One home's node, with or without a network.
pub struct Node {
    pub(crate) obtaining: Obtaining,
    pub(crate) refresh: Option<Refresh>,
    pub(crate) shelf: Shelf,
    pub(crate) peer: Peer,
    /// Roles and offers, one's own and those of others.
    pub(crate) notices: Notices,
    pub(crate) posting_index: PostingIndex,
    /// The keys of postings that may be missing from the weekly counts.
    pub(crate) uncounted: BTreeSet<PublicKey>,
    pub(crate) spreading: Spreading,
    pub(crate) network: Option<Network>,
    pub(crate) inputs: VecDeque<Input>,
    pub(crate) waiting: BTreeMap<CommandId, Wait>,
    pub(crate) lookups: BTreeMap<u64, crate::search::node::Lookup>,
    pub(crate) next_command: u64,
    pub(crate) channels: BTreeMap<ChannelId, network::ReplyTo>,
    pub(crate) next_channel: u64,
    pub(crate) gossip: BTreeMap<GossipId, network::GossipId>,
    pub(crate) next_gossip: u64,
    pub(crate) commit_at: Option<Instant>,
    pub(crate) remember_at: Option<Instant>,
    pub(crate) searches: u64,
    pub(crate) job_news: crate::hiring::node::job_news::JobNews,
    pub(crate) held: crate::hub::node::held::HeldProfiles,
    pub(crate) workers: nominations::Workers,
    /// What the holder did and is not durable yet: nothing that follows it may leave before.
    pub(crate) unkept: Vec<Change>,
    /// The state of the own series, while the disk refuses it.
    pub(crate) unsaved_series: Option<api::hub::series::SeriesState>,
    /// Why the disk refused it.
    pub(crate) own_refused: Option<String>,
    /// What is to be delivered to other people.
    pub(crate) post: Post,
    /// With whom contracts of teams are compared.
    pub(crate) rounds: Rounds,
    /// What cosigners were asked.
    pub(crate) calls: Calls,
    pub(crate) asking: Asking,
    /// The hub that this node runs, if it is one.
    pub(crate) hub_server: Option<crate::hub::node::server::Server>,
    pub(crate) doorbell: crate::hub::node::workspaces::Doorbell,
    /// Whether it is a workspace on a hub, without a swarm or an index.
    pub(crate) is_hosted: bool,
    pub(crate) host: Option<crate::hub::node::workspaces::Host>,
    /// How many inquiries have news for the owner.
    pub(crate) news: watch::Sender<usize>,
    pub(crate) summaries: watch::Sender<usize>,
    pub(crate) trial: Trial,
    /// Whether it looks for peers beyond its bootstrap nodes.
    pub(crate) discovery: bool,
    pub(crate) mode: crate::hub::node::client_mode::Mode,
    pub(crate) witness: Option<Box<dyn Witness>>,
    /// Dropped last: whoever can open the home finds its other parts let go of.
    pub(crate) own: OpenHome,
}

impl Node {
    /// Makes the index of a home anew from its store.
    ///
    /// # Errors
    /// When the store or the disk cannot, or another process has the home open.
    pub fn rebuild_index(home: &Home) -> Result<IndexReport, NodeError> {
        let own = OpenHome::open(home)?;
        let rebuild = || Shelf::rebuild(own.published()?.0, &home.index(), own.vocabulary.clone());
        let shelf = Items::repairing(home, rebuild)?;
        Ok(IndexReport { summaries: shelf.indexed() })
    }

    /// Opens a home, without a network.
    ///
    /// # Errors
    /// When the home is not set up, or another process has it open.
    pub fn open(home: &Home) -> Result<Self, NodeError> {
        Self::over(OpenHome::open(home)?, Extent::All)
    }

    /// The node of a home that is open.
    pub(crate) fn over(own: OpenHome, extent: Extent) -> Result<Self, NodeError> {
        let mut seed = [0; 32];
        crate::system::random::fill(&mut seed).map_err(HomeError::Random)?;
        let (shelf, mut peer) = recovery::recover(&own, extent, seed)?;
        peer.set_hidden(own.blocklist().removed);
        let notices = Notices::new(&shelf.items.notices(), now()).with_blocklist(own.blocklist());
        let mut node = Node {
            is_hosted: own.home.host().is_some(),
            host: None,
            doorbell: Default::default(),
            own,
            spreading: Spreading::new(&shelf.items, &seed),
            obtaining: Obtaining::new(),
            refresh: None,
            shelf,
            peer,
            notices,
            posting_index: PostingIndex::default(),
            uncounted: BTreeSet::new(),
            network: None,
            inputs: VecDeque::new(),
            waiting: BTreeMap::new(),
            lookups: BTreeMap::new(),
            next_command: 0,
            channels: BTreeMap::new(),
            next_channel: 0,
            gossip: BTreeMap::new(),
            next_gossip: 0,
            commit_at: None,
            remember_at: Some(Instant::now() + joining::REMEMBER_SOON),
            searches: 0,
            job_news: Default::default(),
            held: Default::default(),
            workers: Default::default(),
            unkept: Vec::new(),
            unsaved_series: None,
            own_refused: None,
            post: Post::default(),
            rounds: Rounds::default(),
            calls: Calls::default(),
            asking: Asking::default(),
            hub_server: None,
            news: watch::Sender::new(0),
            summaries: watch::Sender::new(0),
            trial: Trial::default(),
            discovery: true,
            mode: Default::default(),
            witness: None,
        };
        node.resume_notices()?;
        Ok(node)
    }

    /// What had to be done when the home was opened, if the owner should know of it.
    pub fn notice(&self) -> Option<&'static str> {
        self.shelf.items.mended.as_ref().map(Mended::notice)
    }

    /// The same node, to be measured.
    pub fn measured(self, trial: Trial, witness: Box<dyn Witness>) -> Self {
        Node { trial, witness: Some(witness), ..self }
    }

    /// The same node, which dials only addresses that it is given.
    #[doc(hidden)]
    pub fn without_discovery(self) -> Self {
        Node { discovery: false, ..self }
    }

    /// Carries out one method without a network.
    #[doc(hidden)]
    pub async fn execute<M: Method>(&mut self, params: M) -> Result<M::Output, Error> {
        self.answer(Call::of(params)).await?.take()
    }

    pub(crate) async fn answer(&mut self, call: Call) -> Result<Erased, Error> {
        let (sender, mut receiver) = oneshot::channel();
        operations::invoke(self, call, sender).await?;
        loop {
            self.settle().await?;
            if let Ok(answer) = receiver.try_recv() {
                return answer;
            }
            let Some(at) = self.peer.wake_at() else {
                return Err(Error::new(
                    Exit::Failed,
                    "the command did not complete",
                    "start a node with `knack up`",
                ));
            };
            tokio::select! {
                brought = self.obtaining.next() => self.brought(brought),
                () = tokio::time::sleep(at.until(now())) => self.inputs.push_back(Input::Wake),
            }
        }
    }

    /// Joins the network and serves until stopped.
    ///
    /// # Errors
    /// When an address cannot be listened on, or the control socket cannot be opened.
    pub fn start(self, config: &Config) -> impl Future<Output = Result<Running, NodeError>> + Send {
        // Boxed, so that the futures of callers do not contain the node's type.
        futures::FutureExt::boxed(self.start_networked(config))
    }

    async fn start_networked(mut self, config: &Config) -> Result<Running, NodeError> {
        let listener = socket::listen(&self.own.home)?;
        self.load_hub()?;
        self.mode = crate::hub::node::client_mode::Mode::new(config, &self.own)?;
        self.set_replication(config)?;
        if let Err(error) = self.recover_withdrawals().and(self.recover_postings().map_err(Error::from)) {
            warn!(%error, "the hub may lack postings or withdrawals that it had announced");
        }
        let mut settings = self.mode.role.restrict(self.network_config(config)?);
        if self.hub_server.is_some() && settings.reach == network::Reach::Tested {
            settings.reach = network::Reach::Always;
        }
        if let Some(until) = joining::expected(&settings.bootstrap, &settings.remembered) {
            self.peer = self.peer.joining(until);
            self.hold_leases_back(until);
        }
        let (network, events) = joining::start_network(settings, &self.mode.role, self.is_hosted).await?;
        let listen = network.snapshot().await?.listen;
        self.network = Some(network.clone());
        self.review_capacity().await;
        self.refresh = config.fetch.refresh_status.map(Refresh::new);
        let (handle, pending) = Handle::of_node(self.own.receipts());
        socket::listen_in_memory(&self.own.home, &handle);
        let (stop, stopped) = watch::channel(false);
        let (summaries, news) = (self.summaries.subscribe(), self.news.subscribe());
        let task = tokio::spawn(self.run(listener, handle.clone(), pending, events, stopped));
        Ok(Running {
            handle,
            listen,
            summaries,
            news,
            network: Some(network),
            stop,
            task,
            attached: Default::default(),
        })
    }

    /// Serves without a network until stopped, so that one process keeps the home and others can ask it.
    ///
    /// # Errors
    /// When the control socket cannot be opened.
    pub fn start_alone(self) -> Result<Running, NodeError> {
        let listener = socket::listen(&self.own.home)?;
        let (handle, pending) = Handle::of_node(self.own.receipts());
        socket::listen_in_memory(&self.own.home, &handle);
        let (stop, stopped) = watch::channel(false);
        let (summaries, news) = (self.summaries.subscribe(), self.news.subscribe());
        let (silence, events) = mpsc::channel(1);
        let node = self.run(listener, handle.clone(), pending, events, stopped);
        let task = tokio::spawn(async move {
            // There is no network to tell anything; a closed channel would say that it had stopped.
            let _silence = silence;
            node.await
        });
        Ok(Running {
            handle,
            listen: Vec::new(),
            summaries,
            news,
            network: None,
            stop,
            task,
            attached: Default::default(),
        })
    }

    pub(crate) async fn run(
        mut self,
        mut listener: control::Listener,
        handle: Handle,
        mut pending: mpsc::Receiver<Pending>,
        mut events: mpsc::Receiver<network::Event>,
        mut stopped: watch::Receiver<bool>,
    ) -> Result<(), NodeError> {
        if !is_browser()
            && self.network.is_some()
            && self.own.home.server_key_file().is_some()
            && let Err(error) = self.own.home.remove_leftovers()
        {
            tracing::warn!(%error, "a file with plain keys was not deleted");
        }
        let _replication = self.own.replicate(self.network.is_some());
        self.own.recall_kept().await;
        if !is_browser() && self.shelf.has_index() {
            self.peer.defer_nominations();
        }
        if self.serves_index() {
            self.warm_index();
        }
        self.connect_joined_hubs().await;
        self.own.enforce_retention();
        self.resume_counting();
        let (mut sweeps, mut scrubs) = (sweeps::Sweeps::new(self.is_hosted), self.first_scrubs());
        self.tell_news();
        self.inputs.push_back(Input::Wake);
        let (mut pause, mut changes) = (None, 0);
        let result = loop {
            if !is_browser() {
                self.maintain_hub().await;
            }
            if let Err(e) = self.settle().await {
                break Err(e);
            }
            if let Err(e) = self.deliver().await {
                break Err(e);
            }
            let scrub = self.scrub(&mut scrubs, false);
            self.publish_signals(&handle);
            if std::mem::replace(&mut changes, self.own.store.changes()) != changes
                || !self.uncounted.is_empty()
            {
                sweeps.schedule();
            }
            let wake = self.peer.wake_at().map(|at| Instant::now() + at.until(now()));
            let refresh = self.refresh.map(|refresh| refresh.at);
            pause = pause.filter(|until| *until > Instant::now());
            let is_pausing = pause.is_some();
            let beside = self.notices.wake_at().into_iter().chain(self.spreading.wake_at()).min();
            let notices = beside.map(|at| Instant::now() + at.until(now()));
            let others = [notices, scrub, self.hub_due_at(), self.post.next_at(), self.rounds.next_at()];
            let next = [wake, self.commit_at, refresh, self.remember_at, pause].into_iter().chain(others);
            let next = next.flatten().min();
            let sleep = async {
                match next {
                    Some(at) => tokio::time::sleep_until(at).await,
                    None => std::future::pending().await,
                }
            };
            tokio::select! {
                event = events.recv() => match event {
                    Some(event) => match self.of_notices(event).await {
                        Ok(Some(event)) => self.event(event).await,
                        Ok(None) => {}
                        Err(e) => break Err(e),
                    },
                    None => break Err(NetworkError::Stopped.into()),
                },
                Some(next) = pending.recv() => match next {
                    Pending::Index(workspace, sender) => if !is_browser() {
                        drop(sender.send(self.share_index(workspace)));
                    },
                    Pending::Call(call, sender) if call.is::<Stop>() => {
                        let _ = sender.send(Ok(Erased::of(())));
                        break Ok(());
                    }
                    Pending::Call(call, sender) => {
                        if let Err(e) = operations::invoke(&mut self, call, sender).await {
                            break Err(e);
                        }
                    }
                },
                accepted = control::accept(&mut listener), if !is_pausing => match accepted {
                    Ok(stream) => {
                        let handle = handle.clone();
                        tokio::spawn(async move {
                            if let Err(e) = socket::serve(stream, handle).await {
                                debug!(error = %e, "a command hung up");
                            }
                        });
                    }
                    // Without free descriptors it would be told at once again, for as long as there are none.
                    Err(e) => {
                        warn!(error = %e, "the control socket");
                        pause = Some(Instant::now() + ACCEPT_PAUSE);
                    }
                },
                brought = self.obtaining.next() => self.brought(brought),
                ended = self.workers.next() => if let Err(e) = self.take_nominated(ended).await {
                    break Err(e);
                },
                () = sleep => {
                    self.refresh();
                    self.notices.tend(now());
                    if self.remember_at.is_some_and(|at| at <= Instant::now()) {
                        self.remember_nodes().await;
                    }
                    if self.commit_at.is_some_and(|at| at <= Instant::now()) {
                        self.commit_at = None;
                        self.commit_summaries();
                    }
                    self.inputs.push_back(Input::Wake);
                }
                () = sweeps.wait() => self.sweep(&mut sweeps, &handle),
                _ = stopped.changed() => break Ok(()),
            }
        };
        self.remember_nodes().await;
        if let Some(network) = self.network.take() {
            network.shutdown().await;
        }
        let _ = std::fs::remove_file(self.own.home.socket());
        let kept = self.keep_own().map_err(NodeError::from);
        if !is_browser() {
            self.save_statistics(true);
        }
        self.count_postings();
        self.workers.finish().await;
        self.commit_summaries();
        self.scrub(&mut scrubs, true);
        info!("stopped");
        result.and(kept)
    }

    /// Hands every input to the peer and carries out every output.
    pub(crate) async fn settle(&mut self) -> Result<(), NodeError> {
        self.own.trust.refresh();
        while let Some(input) = self.inputs.pop_front() {
            let mut outputs = self.decide(input);
            self.refuse_unstorable(&mut outputs);
            self.carry_out(outputs).await?;
        }
        self.start_nominations();
        self.look_up_index_hubs().await?;
        self.finish_client_searches().await;
        self.tell().await?;
        self.settle_notices().await?;
        // A tombstone must be judged against the summary that is held of its view.
        if self.extent() == Extent::All {
            self.settle_series().await?;
        }
        if !self.waiting.values().any(|wait| matches!(wait, Wait::Query { .. })) {
            self.own.knowledge.end_searches();
            self.own.erasures.during_search.clear();
        }
        if let Err(error) = self.keep_own() {
            warn!(%error, "local changes are not saved yet; retrying");
        }
        self.note_shared();
        if std::mem::take(&mut self.own.erasures.is_unannounced) {
            self.tell_change();
        }
        let held = self.peer.summaries();
        self.summaries.send_if_modified(|count| std::mem::replace(count, held) != held);
        if self.commit_at.is_none() && self.shelf.is_uncommitted() {
            self.commit_at = Some(Instant::now() + COMMIT_AFTER);
        }
        Ok(())
    }

    pub(crate) fn decide(&mut self, input: Input) -> Vec<Output> {
        let lent = lend(&self.shelf, &self.own);
        let Some(witness) = &mut self.witness else { return self.peer.handle(now(), input, &lent) };
        witness.enters(&input);
        if let Some(outputs) = witness.instead(&input) {
            return outputs;
        }
        let mut outputs = self.peer.handle(now(), input, &lent);
        witness.amends(&mut outputs);
        outputs
    }

    pub(crate) async fn carry_out(&mut self, outputs: Vec<Output>) -> Result<(), NodeError> {
        let mut refused: Option<StoreError> = None;
        let mut is_own = false;
        for output in outputs {
            let leaves = !matches!(output, Output::Persist(_) | Output::Verdict(..));
            if leaves && std::mem::take(&mut is_own) {
                refused = self.keep_own().err();
            }
            let output = match &refused {
                Some(error) => match self.withhold(output, error) {
                    Some(output) => output,
                    None => continue,
                },
                None => output,
            };
            if let Some(witness) = &mut self.witness {
                witness.leaves(&output);
            }
            match output {
                Output::Persist(Change::Team { exchange, from }) => self.told(*exchange, from),
                Output::Persist(Change::Survey { survey, at }) => self.surveyed(&survey, at),
                Output::Persist(change) if !self.lets_in(&change) => {}
                Output::Persist(change) => {
                    if let Change::Keep(knackmesh_protocol::message::Item::Tombstone(tombstone)) = &change {
                        self.await_series(tombstone.body().view());
                    }
                    self.shelf.apply(&change);
                    self.note_for_jobs(&change);
                    self.note_for_routes(&change);
                    self.note_for_series(&change);
                    if let Some(witness) = &mut self.witness {
                        witness.changed(&change);
                    }
                    // What other nodes publish can be fetched again; what the holder did cannot.
                    if Store::is_own(&change, &self.peer.view()) {
                        self.unkept.push(change);
                        is_own = true;
                    }
                }
                Output::Reply(id, reply) => self.reply(id, reply)?,
                Output::Verdict(id, verdict) => {
                    if let Some(message) = self.gossip.remove(&id) {
                        let verdict = match verdict {
                            Verdict::Accept => network::Verdict::Accept,
                            Verdict::Ignore => network::Verdict::Ignore,
                            Verdict::Reject => network::Verdict::Reject,
                        };
                        self.send(network::Command::GossipVerdict { message, verdict }).await?;
                    }
                }
                Output::Gossip { topic, bytes } => {
                    self.send(network::Command::Gossip { topic, bytes }).await?;
                }
                Output::Send { request, to, bytes } => self.request(request, to, bytes).await?,
                Output::Respond { channel, bytes } => {
                    if let Some(to) = self.channels.remove(&channel) {
                        self.send(network::Command::Respond { to, bytes }).await?;
                    }
                }
                Output::AnswerLog { channel, call } => {
                    if let Some(to) = self.channels.remove(&channel) {
                        let bytes = self.called(*call).encode();
                        self.send(network::Command::Respond { to, bytes }).await?;
                    }
                }
                Output::PutRecord { key, value, expires } => {
                    self.send(network::Command::PutRecord { key, value, expires }).await?;
                }
                Output::Closest { look_up, key, reach } => self.closest(look_up, key, reach).await?,
                Output::Subscribe { topics } => self.change_replication(topics).await?,
                Output::KeepRecord { key, value, expires } => {
                    self.send(network::Command::StoreRecord { key, value, expires }).await?;
                }
                Output::Obtain { search, needs } => self.obtain(search, needs),
            }
        }
        Ok(())
    }

    /// The nodes nearest to a key; nobody without a network.
    async fn closest(&mut self, look_up: LookUpId, key: Vec<u8>, reach: Reach) -> Result<(), NodeError> {
        if self.network.is_none() {
            self.inputs.push_back(Input::Closest { look_up, nodes: Vec::new(), place: 0 });
            return Ok(());
        }
        if let Some((network, count)) = self.network.as_ref().zip(self.peer.nodes_wanted(look_up)) {
            return Ok(network.find_nearest(look_up.0, key, count).await?);
        }
        let network = reach == Reach::Network;
        self.send(network::Command::Closest { token: look_up.0, key, network }).await
    }

    pub(crate) async fn request(
        &mut self,
        request: RequestId,
        to: NodeId,
        bytes: Vec<u8>,
    ) -> Result<(), NodeError> {
        if self.network.is_none() || !(self.mode.may_ask(&to) || self.peer.has_joined(&to)) {
            self.inputs.push_back(Input::Response { request, result: Err(Failure::Unreachable) });
            return Ok(());
        }
        let addresses = [self.joined_hub_addresses(&to), self.index_hub_addresses(&to)].concat();
        self.send(network::Command::Request { token: request.0, peer: to, addresses, bytes }).await
    }

    /// Without a network, what would be sent is dropped: the peer repeats what matters once it has one.
    pub(crate) async fn send(&self, command: network::Command) -> Result<(), NodeError> {
        match &self.network {
            Some(network) => network.send(command).await.map_err(NodeError::from),
            None => Ok(()),
        }
    }

    pub(crate) fn command(&mut self, command: Command, wait: Wait) {
        let id = CommandId(self.next_command);
        self.next_command += 1;
        self.waiting.insert(id, wait);
        self.inputs.push_back(Input::Command(id, command));
    }

    pub(crate) fn reply(&mut self, id: CommandId, reply: Reply) -> Result<(), NodeError> {
        let trace = self.peer.take_trace(id);
        match self.waiting.remove(&id) {
            Some(wait) => self.finish(wait, reply, trace),
            None => Ok(()),
        }
    }
}

fn lend<'a>(index: &'a Shelf, own: &'a OpenHome) -> Lent<'a> {
    let (trust, known) = (&own.trust.for_candidates, own.knowledge.lent());
    Lent { index, wallet: own, trust, known, vocabulary: &own.vocabulary }
}

/// The topics of the peer, and those of logs and notices.
fn with_others(mut topics: Vec<String>) -> Vec<String> {
    topics.extend([rumour::TOPIC, rumour::DISAVOWALS_TOPIC, notice::TOPIC].map(str::to_owned));
    topics
}
