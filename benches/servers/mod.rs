//! Nodes as processes, a hub's sample members, and a caller. It reads `/proc`, so it needs Linux.

use std::{
    fs,
    io::{BufRead, BufReader},
    path::Path,
    process::{Child, Command, Stdio},
};

use knackmesh::{
    home::Home,
    hub_settings::HubSettings,
    network::{self, Event, Network, NetworkConfig},
    node::now,
    store::Store,
};
use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Challenge, Order, Request, Response},
        rules::{Hub, Next, Settings},
        signing::Plan,
    },
    id::NodeId,
    key::SecretKey,
    peer::Contact,
    request::TypedRequest,
    skill::{Level, SkillId},
    summary::{Content, Terms},
    vocabulary::Vocabulary,
    wire,
};
use tokio::sync::mpsc;

pub const PROGRAM: &str = env!("CARGO_BIN_EXE_knack");
pub const LOOPBACK: &str = "/ip4/127.0.0.1/tcp/0";
/// Members in one transaction while the store is filled.
const BATCH: usize = 250;

pub fn key(number: usize) -> SecretKey {
    SecretKey::from_seed(*blake3::hash(&number.to_le_bytes()).as_bytes())
}

pub fn random_key() -> SecretKey {
    let mut seed = [0; 32];
    getrandom::fill(&mut seed).expect("randomness");
    SecretKey::from_seed(seed)
}

/// Has the state machine open the mailboxes that the home lacks, without a node. Returns the hub's peer id.
pub fn fill(home: &Home, members: usize) -> NodeId {
    home.init().expect("a home");
    let mut settings = HubSettings::default();
    settings.quotas.mailboxes = members;
    settings.without = knackmesh::client::hub::Safeguard::ALL.into();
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
            let plan = Plan::new(content, vec![node.clone()], now().plus_ms(30 * 86_400_000));
            let mut series = plan.sign(&view, now()).expect("a series");
            let from = Contact::from(NodeId::of(&view.public()));
            for action in [
                Action::Open { code: String::new(), node: from.node.clone() },
                Action::Deposit {
                    leases: series.leases.remove(0),
                    tombstones: series.tombstones,
                    standby_for: None,
                    standby: None,
                    partners: false,
                    hidden: None,
                    card: None,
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

/// A node's process, which ends with this value.
pub struct Process(Child);

impl Process {
    /// Runs `up`, and returns once the node is ready, with its address.
    pub fn start(program: &Path, home: &Path, args: &[&str]) -> (Self, String) {
        let mut command = Command::new(program);
        command.arg("--home").arg(home).arg("up").args(args).stderr(Stdio::null());
        let mut process = Process(command.stdout(Stdio::piped()).spawn().expect("the program runs"));
        let lines = BufReader::new(process.0.stdout.as_mut().expect("piped")).lines().map_while(Result::ok);
        let address = lines.take_while(|line| line != "ready").filter(|line| line.contains("/p2p/")).last();
        let address = address.expect("the node listens");
        (process, address)
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(format!("/proc/{}/{file}", self.0.id())).expect("Linux")
    }

    /// User and system time, which the kernel counts in hundredths of a second.
    pub fn processor_ms(&self) -> u64 {
        let stat = self.read("stat");
        let fields = stat.rsplit_once(") ").expect("a name").1.split(' ');
        fields.skip(11).take(2).map(|ticks| 10 * ticks.parse::<u64>().expect("a number")).sum()
    }

    pub fn memory_bytes(&self, field: &str) -> u64 {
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
pub struct Caller {
    pub network: Network,
    pub events: mpsc::Receiver<Event>,
    hub: NodeId,
    address: String,
    challenge: Option<Challenge>,
}

impl Caller {
    pub async fn connect(hub: NodeId, address: String) -> Self {
        let key_seed = random_key().seed();
        let config = NetworkConfig { key_seed, discovery: false, upnp: false, ..NetworkConfig::default() };
        let (network, events) = Network::start(config).await.expect("a network");
        let mut caller = Caller { network, events, hub, address, challenge: None };
        if let Response::Info(info) = caller.ask(Request::Info.to_request()).await {
            caller.challenge = Some(info.challenge);
        }
        caller
    }

    pub fn sign(&self, signer: &SecretKey, action: Action) -> Vec<u8> {
        let order = Order::sign(signer, self.hub.clone(), self.challenge.expect("a challenge"), action);
        Request::Order(order.expect("it fits")).to_request()
    }

    pub async fn ask(&mut self, bytes: Vec<u8>) -> Response {
        Request::read_response(&self.exchange(bytes).await).expect("a hub")
    }

    pub async fn exchange(&mut self, bytes: Vec<u8>) -> Vec<u8> {
        let (peer, addresses) = (self.hub.clone(), vec![self.address.clone()]);
        self.network
            .send(network::Command::Request { token: 1, peer, addresses, bytes })
            .await
            .expect("sent");
        loop {
            if let Event::Response { result, .. } = self.events.recv().await.expect("an event") {
                return result.expect("a response");
            }
        }
    }
}
