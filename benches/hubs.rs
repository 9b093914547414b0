//! A hub with many members, as a process of its own: memory, start time, processor time for each request, and bytes on disk.
//!
//! Every member is a sample person with eight claims and a series of 30 days. `KNACK_BENCH_MEMBERS` is their number (5,000).
//! `KNACK_BENCH_HOME` names a folder that keeps the filled home for the next run. It reads `/proc`, so it needs Linux.
//! In a release build it fails if the hub's peak resident memory, before a class connects, reaches 200 MB.

use std::{
    env, fs,
    io::{BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use knackmesh::{
    Client,
    home::Home,
    hub_settings::HubSettings,
    network::{self, Event, Network, NetworkConfig},
    node::now,
    store::Store,
};
use knackmesh_protocol::{
    extension,
    hub::{
        HubAddress,
        request::{Action, Challenge, Order, Request, Response},
        rules::{Hub, Next, Settings},
        sealed::{Body, Sealed},
        signing::Plan,
    },
    id::NodeId,
    key::SecretKey,
    limits::SERIES_DEFAULT_MS,
    peer::Contact,
    skill::{Level, SkillId},
    summary::{Content, Terms},
    vocabulary::Vocabulary,
    wire,
};
use tokio::sync::mpsc;

/// Members who are sent a message, and then fetch it.
const REQUESTS: usize = 500;
/// Members who are connected at the end: a class.
const CONNECTED: usize = 300;
/// What a hub of the default size may take in a release build.
const RESIDENT_BYTES_MAX: u64 = 200_000_000;
const DEFAULT_MEMBERS: usize = 5000;
/// Members in one transaction while the store is filled.
const BATCH: usize = 250;
/// Longer than the index waits before it commits.
const SETTLING: Duration = Duration::from_secs(25);
const PATIENCE: Duration = Duration::from_secs(1800);

#[tokio::main]
async fn main() {
    let members =
        env::var("KNACK_BENCH_MEMBERS").map_or(DEFAULT_MEMBERS, |text| text.parse().expect("a number"));
    let temporary = tempfile::tempdir().expect("a temporary folder");
    let folder = env::var_os("KNACK_BENCH_HOME").map_or_else(|| temporary.path().join("hub"), PathBuf::from);
    let home = Home::find(Some(folder.clone())).expect("a folder");
    let node = fill(&home, members);

    let began = Instant::now();
    let (hub, address) = Process::start(&folder);
    let ready = began.elapsed();
    let client = Client::open(&folder).expect("a home");
    while client.admin().condition().await.expect("the hub answers").summaries < members {
        assert!(began.elapsed() < PATIENCE, "not every lease was announced");
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    let (announced, announcing_ms) = (began.elapsed(), hub.processor_ms());
    tokio::time::sleep(SETTLING).await;

    let mut caller = Caller::connect(node.clone(), address.clone()).await;
    let count = REQUESTS.min(members);
    let (mut puts, mut fetches) = (Vec::new(), Vec::new());
    for number in 0..count {
        let (view, conversation) = (key(number), random_key());
        let (member, body) = (view.public(), Body::Request(vec![0; 600]));
        let message =
            Sealed::new(&conversation, member, conversation.public(), Vec::new(), body).expect("sealed");
        puts.push(caller.sign(&conversation, Action::Put { member, message }));
        fetches.push(caller.sign(&view, Action::Fetch { member }));
    }
    let put = caller.measure(&hub, puts, |response| *response == Response::Done).await;
    let has_messages =
        |response: &Response| matches!(response, Response::Messages { messages, .. } if !messages.is_empty());
    let fetch = caller.measure(&hub, fetches, has_messages).await;

    let (resident, peak) = (hub.memory_bytes("VmRSS:"), hub.memory_bytes("VmHWM:"));
    knackmesh::descriptors::raise();
    let connected = CONNECTED.min(members);
    for _ in 0..connected {
        let mut member = Caller::connect(node.clone(), address.clone()).await;
        tokio::spawn(async move {
            let _network = member.network;
            while member.events.recv().await.is_some() {}
        });
    }
    let peers = client.admin().status().await.expect("the hub answers").peers;
    let resident_connected = hub.memory_bytes("VmRSS:");

    println!("| a hub of {members} members | |\n|---|---|");
    println!("| ready after | {} ms |", ready.as_millis());
    println!(
        "| every lease findable after | {} ms ({announcing_ms} ms of processor time) |",
        announced.as_millis()
    );
    for (name, (elapsed, processor_ms)) in [("puts", put), ("fetches", fetch)] {
        let each = processor_ms as f64 / count as f64;
        println!(
            "| {count} {name} from one address | {} ms ({each:.2} ms of processor time each) |",
            elapsed.as_millis()
        );
    }
    println!("| resident memory | {} MB |", resident / 1_000_000);
    println!("| peak resident memory | {} MB |", peak / 1_000_000);
    println!("| resident memory with {peers} nodes connected | {} MB |", resident_connected / 1_000_000);
    println!("| on disk | {} MB |", size(&folder) / 1_000_000);
    let is_bounded = members <= DEFAULT_MEMBERS && !cfg!(debug_assertions);
    assert!(!is_bounded || peak < RESIDENT_BYTES_MAX, "the hub took over {RESIDENT_BYTES_MAX} bytes");
}

fn key(number: usize) -> SecretKey {
    SecretKey::from_seed(*blake3::hash(&number.to_le_bytes()).as_bytes())
}

fn random_key() -> SecretKey {
    let mut seed = [0; 32];
    getrandom::fill(&mut seed).expect("randomness");
    SecretKey::from_seed(seed)
}

/// Has the state machine open the mailboxes that the home lacks, without a node. Returns the hub's peer id.
fn fill(home: &Home, members: usize) -> NodeId {
    home.init().expect("a home");
    let mut settings = HubSettings::default();
    settings.quotas.mailboxes = members;
    settings.save(home).expect("saved");
    let (store, node_key) = (Store::open(home).expect("a store"), home.keys().expect("keys").node);
    let (node, vocabulary) = (NodeId::of(&node_key.public()), Vocabulary::sample());
    let rules = || {
        let mut settings = Settings::new(HubAddress::of(node.clone()));
        settings.mailboxes_max = members;
        Hub::new(node_key.clone(), settings)
    };
    let present = rules().statistics(&store.mailboxes()).expect("read").mailboxes as usize;
    for first in (present..members).step_by(BATCH) {
        // A new state machine has fresh rate limits.
        let (mut hub, mut table) = (rules(), store.mailboxes());
        for number in first..members.min(first + BATCH) {
            let view = key(number);
            let skill = |place: usize| {
                let id = format!("urn:example:skill:{}", place * 250 + (number * (2 * place + 1)) % 250);
                (id.parse::<SkillId>().expect("a URI"), Level::MAX)
            };
            let claims: Vec<_> = (0..8).map(skill).collect();
            let (content, _) =
                Content::draft(&[], &claims, Terms::default(), &vocabulary, &view).expect("a draft");
            let plan = Plan::new(content, vec![node.clone()], now().plus_ms(SERIES_DEFAULT_MS));
            let mut series = plan.sign(&view, now()).expect("a series");
            let from = Contact::from(NodeId::of(&view.public()));
            for action in [
                Action::Open { code: String::new(), node: from.node.clone() },
                Action::Deposit {
                    leases: series.leases.remove(0),
                    tombstones: series.tombstones,
                    standby_for: None,
                },
            ] {
                let order =
                    Order::sign(&view, node.clone(), hub.info(now()).challenge, action).expect("it fits");
                let outcome = hub.handle(&mut table, now(), &from, &wire::encode(&Request::Order(order)));
                assert!(matches!(outcome.expect("stored").next, Next::Respond(Response::Mailbox(_))));
            }
        }
        table.commit().expect("written");
    }
    node
}

/// The hub's process, which ends with this value.
struct Process(Child);

impl Process {
    /// Returns once the hub is ready, with its address.
    fn start(home: &Path) -> (Self, String) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_knack"));
        command.arg("--home").arg(home).args(["up", "--no-page", "--listen", "/ip4/127.0.0.1/tcp/0"]);
        let mut process = Process(command.stdout(Stdio::piped()).spawn().expect("the program runs"));
        let lines = BufReader::new(process.0.stdout.as_mut().expect("piped")).lines().map_while(Result::ok);
        let address = lines.take_while(|line| line != "ready").last().expect("the hub listens");
        (process, address)
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(format!("/proc/{}/{file}", self.0.id())).expect("Linux")
    }

    /// User and system time, which the kernel counts in hundredths of a second.
    fn processor_ms(&self) -> u64 {
        let stat = self.read("stat");
        let fields = stat.rsplit_once(") ").expect("a name").1.split(' ');
        fields.skip(11).take(2).map(|ticks| 10 * ticks.parse::<u64>().expect("a number")).sum()
    }

    fn memory_bytes(&self, field: &str) -> u64 {
        let status = self.read("status");
        let value = status.lines().find_map(|line| line.strip_prefix(field)?.strip_suffix("kB"));
        1024 * value.expect("that field").trim().parse::<u64>().expect("a number")
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A node that sends one request at a time over libp2p.
struct Caller {
    network: Network,
    events: mpsc::Receiver<Event>,
    hub: NodeId,
    address: String,
    challenge: Option<Challenge>,
}

impl Caller {
    async fn connect(hub: NodeId, address: String) -> Self {
        let key_seed = random_key().seed();
        let config = NetworkConfig { key_seed, discovery: false, upnp: false, ..NetworkConfig::default() };
        let (network, events) = Network::start(config).await.expect("a network");
        let mut caller = Caller { network, events, hub, address, challenge: None };
        if let Response::Info(info) = caller.ask(extension::request(&Request::Info)).await {
            caller.challenge = Some(info.challenge);
        }
        caller
    }

    fn sign(&self, signer: &SecretKey, action: Action) -> Vec<u8> {
        let order = Order::sign(signer, self.hub.clone(), self.challenge.expect("a challenge"), action);
        extension::request(&Request::Order(order.expect("it fits")))
    }

    async fn ask(&mut self, bytes: Vec<u8>) -> Response {
        let (peer, addresses) = (self.hub.clone(), vec![self.address.clone()]);
        self.network
            .send(network::Command::Request { token: 1, peer, addresses, bytes })
            .await
            .expect("sent");
        loop {
            if let Event::Response { result, .. } = self.events.recv().await.expect("an event") {
                return extension::read_response::<Request>(&result.expect("a response")).expect("a hub");
            }
        }
    }

    /// The time that requests take, and the hub's processor time in milliseconds.
    async fn measure(
        &mut self,
        hub: &Process,
        requests: Vec<Vec<u8>>,
        is_right: fn(&Response) -> bool,
    ) -> (Duration, u64) {
        let (began, before) = (Instant::now(), hub.processor_ms());
        for request in requests {
            let response = self.ask(request).await;
            assert!(is_right(&response), "{response:?}");
        }
        (began.elapsed(), hub.processor_ms() - before)
    }
}

fn size(path: &Path) -> u64 {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().map(|entry| size(&entry.path())).sum(),
        Err(_) => fs::metadata(path).map_or(0, |file| file.len()),
    }
}
