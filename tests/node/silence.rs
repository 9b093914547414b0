//! What is reckoned at home puts no byte on the wire: a node whose one connection runs through a relay that counts.
//!
//! Connected nodes ping and compare by themselves now and then, and their bytes are encrypted. So a command is tried until the line
//! is silent for one whole run of it, which never happens to a command that sends.

use std::{
    fs,
    io::{Read, Write},
    net::{Shutdown, TcpListener, TcpStream},
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
    time::Duration,
};

use crate::{
    harness::{Knack, until},
    notices::{COURSES, ROLE, titles},
};

/// How long after a command its bytes still count. That nothing comes is no event to wait for.
const AFTER: Duration = Duration::from_millis(200);
const TCP: [&str; 2] = ["--listen", "/ip4/127.0.0.1/tcp/0"];

#[test]
fn gap_path_demand_and_matches_send_nothing() {
    let [mut hospital, mut nurse] = Knack::cast(["hospital", "nurse"]);
    let (role, courses) = (hospital.file("role.json"), hospital.file("courses.csv"));
    fs::write(&role, ROLE).expect("written");
    fs::write(&courses, COURSES).expect("written");
    hospital.json(&["job", "publish", &role, "--apply", "https://hospital.example/7"]);
    hospital.json(&["course", "publish", &courses, "--register", "https://hospital.example/b"]);
    hospital.award(&nurse, "manage budgets", 2);
    hospital.up_with(&TCP);
    let relay = Relay::to(&hospital.listen()[0]);
    nurse.up_with(&[TCP, ["--bootstrap", &relay.address]].concat());
    until("both notices have come", || {
        (titles(&nurse, "role").len() + titles(&nurse, "offer").len() == 2).then_some(())
    });

    let sent_by = |command: &[&str]| {
        let before = relay.sent.load(Ordering::SeqCst);
        nurse.json(command);
        thread::sleep(AFTER);
        relay.sent.load(Ordering::SeqCst) - before
    };
    let job = "Night ward 7";
    for command in [
        &["job", "gap", job][..],
        &["job", "path", job, "--any-issuer"],
        &["job", "demand"],
        &["job", "matches"],
        &["job", "apply", job],
    ] {
        until(&format!("{command:?} runs without a byte sent"), || (sent_by(command) == 0).then_some(()));
        // Each time: the line is alive, and the node has found no way around it.
        assert!(sent_by(&["query", "manage budgets", "--deadline", "20s"]) > 0, "a query is counted");
    }
}

/// Stands in for a node on loopback, and counts the bytes that are sent to it.
struct Relay {
    address: String,
    sent: Arc<AtomicUsize>,
}

impl Relay {
    fn to(node: &str) -> Self {
        let rest = node.strip_prefix("/ip4/127.0.0.1/tcp/").expect("an address of TCP");
        let (port, peer) = rest.split_once('/').expect("a peer id");
        let target = format!("127.0.0.1:{port}");
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = format!("/ip4/127.0.0.1/tcp/{}/{peer}", listener.local_addr().expect("bound").port());
        let sent = Arc::<AtomicUsize>::default();
        let counter = sent.clone();
        thread::spawn(move || {
            for near in listener.incoming().map_while(Result::ok) {
                let Ok(far) = TcpStream::connect(&target) else { return };
                carry(&near, &far, counter.clone());
                carry(&far, &near, Arc::default());
            }
        });
        Relay { address, sent }
    }
}

fn carry(from: &TcpStream, to: &TcpStream, counter: Arc<AtomicUsize>) {
    let [mut from, mut to] = [from, to].map(|stream| stream.try_clone().expect("a descriptor"));
    thread::spawn(move || {
        let mut buffer = [0; 16 * 1024];
        while let Ok(length @ 1..) = from.read(&mut buffer) {
            counter.fetch_add(length, Ordering::SeqCst);
            if to.write_all(&buffer[..length]).is_err() {
                break;
            }
        }
        let _ = to.shutdown(Shutdown::Both);
    });
}
