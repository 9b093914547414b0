//! A hub with many members, as a process of its own: memory, start time, processor time for each request, and bytes on disk.
//!
//! Every member is a sample person with eight claims and a series of 30 days. `KNACK_BENCH_MEMBERS` is their number (5,000).
//! `KNACK_BENCH_HOME` names a folder that keeps the filled home for the next run. It reads `/proc`, so it needs Linux.
//! In a release build it fails if the hub's peak resident memory, before a class connects, reaches 200 MB.

mod servers;

use std::{
    env, fs,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use knackmesh::{Client, home::Home};
use knackmesh_protocol::hub::{
    request::{Action, Response},
    sealed::{Body, Sealed},
};

use self::servers::{Caller, LOOPBACK, PROGRAM, Process, fill, key, random_key};
use knackmesh_node::api::admin::GetCondition;

/// Members who are sent a message, and then fetch it.
const REQUESTS: usize = 500;
/// Members who are connected at the end: a class.
const CONNECTED: usize = 300;
/// What a hub of the default size may take in a release build.
const RESIDENT_BYTES_MAX: u64 = 200_000_000;
const DEFAULT_MEMBERS: usize = 5000;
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
    let (hub, address) = Process::start(PROGRAM.as_ref(), &folder, &["--no-page", "--listen", LOOPBACK]);
    let ready = began.elapsed();
    let client = Client::open(&folder).expect("a home");
    while client.call(GetCondition {}).await.expect("the hub answers").summaries < members {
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
        puts.push(caller.sign(&conversation, Action::Put { member, message, until: None }));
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

impl Caller {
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
