//! A cosigner that dies while it writes has signed nothing, and one that dies after it signed has written.
#![cfg(target_os = "linux")]

use std::{
    io::{Read, Write},
    net::TcpStream,
    os::unix::process::ExitStatusExt,
};

use knackmesh_protocol::{
    key::SecretKey,
    log::{Checkpoint, SignedCheckpoint, Signer, Tree, cosigning::Submission, tree},
};
use rustix::process::{Pid, Resource, Rlimit, Signal, prlimit};

use super::{Cosigner, serve};

fn log() -> Signer {
    Signer::log("school.example/log/1", SecretKey::from_seed([1; 32])).expect("a name")
}

/// Asks for a signature under a state of one of several histories; all that is answered.
fn submit(to: &Cosigner, history: u8, old: u64, size: u64) -> String {
    let tree: Tree = (0..20).map(|n| tree::leaf(&[history, n])).collect();
    let state =
        Checkpoint { origin: log().key().name().to_owned(), size, root: tree.root(size).expect("a root") };
    let (path, checkpoint) =
        (tree.consistency(old, size).expect("a path"), SignedCheckpoint::sign(state, &log()));
    let body = Submission { old, path, checkpoint }.to_string();
    let mut stream = TcpStream::connect(to.url.trim_start_matches("http://")).expect("it listens");
    let head = "POST /add-checkpoint HTTP/1.1\r\nhost: localhost\r\nconnection: close";
    write!(stream, "{head}\r\ncontent-length: {}\r\n\r\n{body}", body.len()).expect("sent");
    let mut answer = String::new();
    // One that dies resets the connection.
    let _ = stream.read_to_string(&mut answer);
    answer
}

#[test]
fn no_signature_leaves_before_the_state_is_on_the_disk() {
    let mut north = Cosigner::new("north");
    north.cosigns(&log().key().to_string());
    assert!(submit(&north, 0, 0, 5).starts_with("HTTP/1.1 200"));

    // The system ends it with its next write to a file.
    for resource in [Resource::Core, Resource::Fsize] {
        let none = Rlimit { current: Some(0), maximum: Some(0) };
        prlimit(Some(Pid::from_child(&north.process)), resource, none).expect("our child");
    }
    assert_eq!(submit(&north, 0, 5, 9), "");
    assert_eq!(north.process.wait().expect("our child").signal(), Some(Signal::XFSZ.as_raw()));
    (north.process, north.url) = serve(&north.home);
    assert!(submit(&north, 0, 5, 9).starts_with("HTTP/1.1 200"));

    north.kill();
    (north.process, north.url) = serve(&north.home);
    let behind = submit(&north, 0, 5, 7);
    assert!(behind.starts_with("HTTP/1.1 409") && behind.ends_with("\r\n9\n"), "{behind}");
    // The path of a longer history is evidence against the log, of which nothing is signed from then on.
    assert!(submit(&north, 1, 9, 12).starts_with("HTTP/1.1 422"));
    assert!(submit(&north, 0, 9, 13).starts_with("HTTP/1.1 422"));
}
