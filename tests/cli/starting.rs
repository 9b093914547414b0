//! Starting at login, and starting with one transport.

use std::{
    fs,
    net::{TcpListener, UdpSocket},
    path::{Path, PathBuf},
};

use crate::harness::{Knack, text, until, visitor::Visitor};

/// A home whose owner's folder is a temporary one.
fn user() -> Knack {
    let mut home = Knack::within("zoe", "Zoë's home");
    home.environment = vec![("HOME", home.file("user")), ("XDG_CONFIG_HOME", String::new())];
    home
}

fn entry(home: &Knack) -> PathBuf {
    let entry = PathBuf::from(text(&home.json(&["node", "autostart"])["entry"]));
    assert!(entry.starts_with(home.file("user")), "{}", entry.display());
    entry
}

#[test]
fn the_command_line_and_the_web_ui_switch_one_entry() {
    let mut home = user();
    let entry = entry(&home);
    assert_eq!(home.run(&["node", "autostart"]).ok().stdout, "off\n");
    assert_eq!(home.json(&["node", "autostart", "on"])["enabled"], true);
    let written = fs::read_to_string(&entry).expect("an entry");
    assert!(written.contains(env!("CARGO_BIN_EXE_knack")) && written.contains("Zoë"), "{written}");

    home.up(&[]);
    let browser = Visitor::of(&home);
    assert!(browser.get("/settings").contains("Knack starts when you log in"));
    browser.post("/settings/autostart", "autostart=off");
    assert!(!entry.exists());
    assert!(!browser.get("/settings").contains("Knack starts when you log in"));
    browser.post("/settings/autostart", "autostart=on");
    assert_eq!(fs::read_to_string(&entry).expect("an entry"), written);

    fs::write(&entry, written.replace(env!("CARGO_BIN_EXE_knack"), "/old/knack")).expect("written");
    assert_eq!(home.json(&["node", "autostart"])["other_program"], true);
    assert!(browser.get("/settings").contains("Knack was moved"));
    for _ in 0..2 {
        assert_eq!(home.json(&["node", "autostart", "off"])["enabled"], false);
    }
}

#[test]
fn an_entry_that_cannot_be_written_is_named() {
    let home = user();
    let entry = entry(&home);
    fs::write(Path::new(&home.file("user")), "a file in the folder's place").expect("written");
    let refused = home.run(&["node", "autostart", "on"]);
    assert_eq!(refused.code, Some(1));
    assert!(refused.stderr.contains(&entry.display().to_string()), "{}", refused.stderr);
}

#[test]
fn a_node_that_loses_one_transport_says_so_and_is_reached_by_the_other() {
    let (udp, tcp) =
        (UdpSocket::bind("127.0.0.1:0").expect("a port"), TcpListener::bind("127.0.0.1:0").expect("a port"));
    let quic_at = |port: u16| format!("/ip4/127.0.0.1/udp/{port}/quic-v1");
    let tcp_at = |port: u16| format!("/ip4/127.0.0.1/tcp/{port}");
    let taken =
        [quic_at(udp.local_addr().expect("bound").port()), tcp_at(tcp.local_addr().expect("bound").port())];
    let [mut home, mut friend] = Knack::cast(["home", "friend"]);
    for (taken, free) in taken.iter().zip([tcp_at(0), quic_at(0)]) {
        home.up_with(&["--listen", taken, "--listen", &free]);
        assert!(home.talk().contains(&format!("address in use: {taken}")), "{}", home.talk());
        assert_eq!(home.listen().len(), 1);
        friend.up(home.listen());
        until("a connection", || (home.json(&["node", "peers"]).as_array()?.len() == 1).then_some(()));
        friend.stop();
        home.stop();
    }
    // With no transport left, or with an IP address of another machine, it does not start.
    for listen in [taken, ["/ip4/203.0.113.1/tcp/0".to_owned(), quic_at(0)]] {
        let refused = home.run(&["up", "--listen", &listen[0], "--listen", &listen[1]]);
        assert!(refused.code != Some(0) && refused.stderr.contains(&listen[0]), "{}", refused.stderr);
    }
}
