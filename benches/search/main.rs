//! What a search costs, from the request to the page, and what index hubs do as real nodes. It needs Linux.
//!
//! `cargo bench --bench search [-- OTHER_PROGRAM..]` measures this program beside earlier ones, among 20,000 sample people.
//! `cargo bench --bench search -- index-hubs [PEOPLE]` runs two index hubs, two hubs and a laptop; 1,000,000 people take 10 GB of disk.
//!
//! `KNACK_BENCH_HOME` names a folder that keeps the people for the next run. They last three days.

#![allow(missing_docs, clippy::unwrap_used)]

#[path = "../../protocol/tests/drafts.rs"]
mod drafts;
mod index_hubs;
mod people;
#[allow(dead_code)]
#[path = "../index/population.rs"]
mod population;
mod requests;
#[path = "../servers/mod.rs"]
mod servers;
#[allow(dead_code)]
#[path = "../../tests/harness/visitor.rs"]
mod visitor;

use std::{
    env,
    path::{Path, PathBuf},
    process::Command,
};

use knackmesh::node::now;
use serde_json::Value;

use self::servers::{Caller, LOOPBACK, PROGRAM, Process};

#[tokio::main]
async fn main() {
    let args: Vec<String> = env::args().skip(1).filter(|arg| arg != "--bench").collect();
    let temporary = tempfile::tempdir().unwrap();
    let kept = env::var_os("KNACK_BENCH_HOME").map_or_else(|| temporary.path().to_owned(), PathBuf::from);
    if args.first().is_some_and(|arg| arg == "index-hubs") {
        let people = args.get(1).map_or(1_000_000, |number| number.parse().unwrap());
        index_hubs::run(&kept, temporary.path(), people).await;
    } else {
        let programs: Vec<&str> = [PROGRAM].into_iter().chain(args.iter().map(String::as_str)).collect();
        requests::run(&kept, temporary.path(), &programs).await;
    }
}

/// A home, and the program that runs it.
struct Knack {
    program: PathBuf,
    home: PathBuf,
    node: Option<Process>,
    address: Option<String>,
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn copy(from: &Path, to: &Path) {
    assert!(Command::new("cp").arg("-rT").arg(from).arg(to).status().unwrap().success());
}

impl Knack {
    fn new(program: &str, home: PathBuf) -> Self {
        let knack = Knack { program: program.into(), home, node: None, address: None };
        knack.run(&["init"]);
        knack.set("network.upnp", "false");
        knack
    }

    fn run(&self, args: &[&str]) -> Vec<u8> {
        let output = Command::new(&self.program).arg("--home").arg(&self.home).args(args).output().unwrap();
        // A node that is alone answers from its own index, and exits with 6.
        let is_answered = output.status.success() || args[0] == "query" && output.status.code() == Some(6);
        assert!(is_answered, "{args:?}: {}", String::from_utf8_lossy(&output.stderr));
        output.stdout
    }

    fn json(&self, args: &[&str]) -> Value {
        serde_json::from_slice(&self.run(&[&["--json"], args].concat())).unwrap()
    }

    fn set(&self, key: &str, value: &str) {
        self.run(&["node", "config", "set", key, value]);
    }

    /// Starts its node, on the port that it had before.
    fn up(&mut self, args: &[&str]) {
        let listen = self.address.as_deref().and_then(|address| address.split("/p2p/").next());
        let args = [&["--listen", listen.unwrap_or(LOOPBACK)], args].concat();
        let (node, address) = Process::start(&self.program, &self.home, &args);
        (self.node, self.address) = (Some(node), Some(address));
    }

    fn kill(&mut self) {
        self.node = None;
    }

    fn address(&self) -> &str {
        self.address.as_deref().unwrap()
    }

    fn process(&self) -> &Process {
        self.node.as_ref().unwrap()
    }

    async fn caller(&self) -> Caller {
        let node = self.address().rsplit('/').next().unwrap().parse().unwrap();
        Caller::connect(node, self.address().to_owned()).await
    }
}
