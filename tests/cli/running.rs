//! A home and its running node: one at a time, closed to others, at any path.

use std::{
    fs,
    io::{BufRead, BufReader, Read, Write},
    os::unix::{
        fs::PermissionsExt,
        net::{UnixListener, UnixStream},
    },
    path::Path,
    process::{Command, Stdio},
};

use serde_json::json;

use crate::harness::{Knack, finish, knack, until};
use knackmesh_node::api::{
    issuer::ListErasureRequests,
    privacy::{ListCustodians, ListRecipients},
};

fn mode(path: &Path) -> u32 {
    fs::metadata(path).unwrap_or_else(|e| panic!("{}: {e}", path.display())).permissions().mode() & 0o777
}

#[test]
fn a_home_is_open_to_its_owner_alone() {
    let mut home = Knack::new("home");
    home.up(&[]);
    for dir in ["", "keys", "index", "network"] {
        assert_eq!(mode(&home.home().join(dir)), 0o700, "{dir}");
    }
    assert_eq!(mode(&home.home().join("own.db")), 0o600);
    assert_eq!(mode(&home.home().join("control.sock")), 0o600);
    for key in ["root", "view", "node"] {
        assert_eq!(mode(&home.home().join("keys").join(key)), 0o600, "{key}");
    }
    assert!(home.stop().success());
    assert!(!home.home().join("control.sock").exists(), "a clean end leaves no socket");
}

#[test]
fn what_is_in_a_home_that_was_open_to_others_before_is_closed() {
    let dir = tempfile::tempdir().expect("a folder");
    fs::set_permissions(dir.path(), fs::Permissions::from_mode(0o755)).expect("opened");
    finish(knack().arg("--home").arg(dir.path()).arg("init")).ok();
    for inner in ["keys", "index"] {
        assert_eq!(mode(&dir.path().join(inner)), 0o700, "{inner}");
    }
}

#[test]
fn a_second_node_for_one_home_is_refused_and_the_first_goes_on() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let second = home.run(&["up", "--listen", "/ip4/127.0.0.1/tcp/0"]);
    assert_eq!(second.code, Some(1), "{second:?}");
    assert!(second.stderr.contains("a node already runs for this home"), "{second:?}");
    assert!(second.stderr.contains("--home"), "{second:?}");
    assert_eq!(home.status()["running"], true);
    home.kill();
    assert_eq!(home.status()["running"], false, "a socket left by a killed node misleads nobody");
    home.up(&[]);
    assert_eq!(home.status()["running"], true);
}

#[test]
fn down_ends_a_node_or_a_server_cleanly_and_leaves_the_home_free() {
    let home = Knack::new("home");
    let idle = home.run(&["down"]).ok();
    assert!(idle.stderr.contains("no node runs"), "{idle:?}");
    for command in [
        &["up", "--listen", "/ip4/127.0.0.1/tcp/0"][..],
        &["node", "serve", "vc-api", "--listen", "127.0.0.1:0"],
        &["issuer", "log", "serve", "--listen", "127.0.0.1:0"],
    ] {
        let mut process = home
            .command(command)
            .arg("--json")
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("the program runs");
        let mut stdout = BufReader::new(process.stdout.take().expect("piped"));
        stdout.read_line(&mut String::new()).expect("ready");
        assert_eq!(home.json(&["down"]), json!({"stopped": true}), "{command:?}");
        // This command does not wait for the lock.
        home.json(&["node", "index", "rebuild"]);
        assert!(process.wait().expect("our child").success(), "{command:?}");
        assert!(!home.home().join("control.sock").exists());
        assert_eq!(home.json(&["down"])["stopped"], false);
    }
}

/// Listens as a node of 0.6.0, which reads no line with a version.
fn listen_as_former_node(home: &Knack) {
    let node = UnixListener::bind(home.home().join("control.sock")).expect("a socket");
    std::thread::spawn(move || {
        for mut stream in node.incoming().flatten() {
            let mut line = String::new();
            if BufReader::new(&stream).read_line(&mut line).is_ok_and(|bytes| bytes > 0) {
                let error = json!({"exit": "usage", "message": "", "hint": "", "code": "version_mismatch"});
                let answer = if line.trim() == STOP { json!({"ok": null}) } else { json!({"err": error}) };
                writeln!(stream, "{answer}").expect("sent");
            }
        }
    });
}

/// The same in every version.
const STOP: &str = r#"{"method":"node.stop","params":null}"#;

#[test]
fn a_command_asks_to_restart_a_node_of_another_version_and_down_stops_it() {
    let home = Knack::new("home");
    listen_as_former_node(&home);
    let refused = home.run(&["credential", "portfolio", "list"]);
    assert!(refused.code == Some(1) && refused.stderr.contains("restart the node"), "{refused:?}");
    assert_eq!(home.json(&["down"]), json!({"stopped": true}));
}

#[test]
fn a_node_obeys_another_version_only_to_stop() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let socket = home.home().join("control.sock");
    let send = |line: &str| {
        let (mut stream, mut answer) = (UnixStream::connect(&socket).expect("it listens"), String::new());
        writeln!(stream, "{line}").expect("sent");
        BufReader::new(stream).read_line(&mut answer).map(|_| answer).unwrap_or_default()
    };
    let call = json!({"method": "list_joined_hubs", "params": {}});
    for line in [json!({"version": "99.0.0", "body": call}), call.clone()] {
        assert!(send(&line.to_string()).contains("version_mismatch"), "{line}");
    }
    let own = json!({"version": env!("CARGO_PKG_VERSION"), "body": call});
    assert_eq!(send(&own.to_string()).trim(), r#"{"ok":[]}"#);
    send(STOP);
    until("the node ends", || (!socket.exists()).then_some(()));
}

#[tokio::test]
async fn a_node_of_another_version_is_not_taken_for_one_without_issuers() {
    let home = Knack::new("home");
    listen_as_former_node(&home);
    let client = knackmesh::Client::open(home.home()).expect("a home");
    let errors = [
        client.call(ListCustodians { hosted: Vec::new() }).await.err(),
        client.call(ListErasureRequests {}).await.err(),
        client.call(ListRecipients {}).await.err(),
    ];
    assert!(errors.iter().all(Option::is_some), "{errors:?}");
}

#[test]
fn an_answer_that_cannot_be_decoded_is_an_error_and_no_empty_list() {
    let home = Knack::new("home");
    let node = UnixListener::bind(home.home().join("control.sock")).expect("a socket");
    std::thread::spawn(move || {
        for mut stream in node.incoming().map_while(Result::ok) {
            let mut request = String::new();
            if BufReader::new(&stream).read_line(&mut request).is_ok_and(|bytes| bytes > 0) {
                // It answers the request for the shortlist, and none of the typed methods.
                writeln!(stream, "{}", json!({"ok": {"shortlist": []}})).expect("sent");
            }
        }
    });
    for command in [&["shortlist", "list"][..], &["credential", "portfolio", "list"]] {
        let refused = home.run(command);
        assert!(refused.code != Some(0) && refused.stderr.contains("does not understand"), "{refused:?}");
    }
}

#[test]
fn a_home_with_a_very_long_path_has_its_socket_elsewhere_and_as_closed() {
    let long = "a-folder-with-a-rather-long-name/".repeat(6);
    let mut home = Knack::within("long", &long);
    assert!(home.home().as_os_str().len() > 150);
    home.up(&[]);
    assert_eq!(home.status()["running"], true);
    let socket = knackmesh::home::Home::find(Some(home.home().to_owned())).expect("a home").socket();
    assert_eq!((mode(&socket), mode(socket.parent().expect("a folder"))), (0o600, 0o700));
    assert!(home.stop().success());
    assert!(!socket.exists());
}

#[test]
fn noise_on_the_control_socket_is_answered_or_cut_off_and_the_node_goes_on() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let socket = home.home().join("control.sock");
    let noises: [&[u8]; 6] = [
        b"\n",
        b"{}\n",
        b"{\"command\":\"status\"",
        b"{\"command\":\"publish\",\"lease_ms\":-1}\n",
        b"\xff\xfe\x00\n",
        &[b'['; 200_000],
    ];
    for noise in noises {
        let mut stream = UnixStream::connect(&socket).expect("it listens");
        // A node that has hung up takes no more.
        let _ = stream.write_all(noise);
        stream.shutdown(std::net::Shutdown::Write).expect("shut");
        let mut answer = String::new();
        let _ = stream.read_to_string(&mut answer);
        assert!(answer.is_empty() || answer.starts_with("{\"err\":"), "{answer}");
    }
    until("the node still answers", || (home.status()["running"] == true).then_some(()));
    assert!(home.stop().success());
    assert!(!home.talk().contains("panicked"), "{}", home.talk());
}

/// A node of the home that was started under a bound on its descriptors: the bound that it has come to, and what it said.
#[cfg(target_os = "linux")]
fn descriptors_under(home: &Knack, bound: &str) -> (u64, String) {
    let of_node = home.command(&["up", "--listen", "/ip4/127.0.0.1/tcp/0", "--no-page"]);
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("{bound} && exec \"$0\" \"$@\"")]);
    shell.arg(of_node.get_program()).args(of_node.get_args()).env_remove("RUST_LOG");
    let mut node = shell.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("a shell");
    let lines = BufReader::new(node.stdout.take().expect("piped")).lines();
    let is_ready = lines.map_while(Result::ok).any(|line| line == "ready");
    let limits = fs::read_to_string(format!("/proc/{}/limits", node.id())).unwrap_or_default();
    node.kill().expect("killed");
    let said = node.wait_with_output().expect("ended").stderr;
    let said = String::from_utf8(said).expect("text");
    assert!(is_ready, "{said}");
    let open = limits.lines().find_map(|line| line.strip_prefix("Max open files")).expect("a bound");
    (open.split_whitespace().next().expect("a figure").parse().expect("a number"), said)
}

#[cfg(target_os = "linux")]
#[test]
fn a_node_takes_the_descriptors_that_it_may_and_says_when_they_are_few() {
    let home = Knack::new("home");
    let (allowed, said) = descriptors_under(&home, "ulimit -S -n 250");
    assert!(allowed >= knackmesh::descriptors::NEEDED, "{allowed}");
    assert_eq!(said, "");
    let (allowed, said) = descriptors_under(&home, "ulimit -n 250");
    assert_eq!(allowed, 250);
    assert!(said.contains("allows 250 open files") && said.contains("ulimit -n"), "{said}");
}
