//! A hub, a member and an employer on loopback, all sample data.

use std::fs;

use crate::harness::{Knack, machine::reserved_address, until};

/// A new home that runs as a hub.
pub fn hub(name: &str) -> Knack {
    let mut hub = Knack::new(name);
    start_hub(&mut hub);
    hub
}

/// Starts a hub, on the port that it had before.
pub fn start_hub(hub: &mut Knack) {
    start_hub_with(hub, &[]);
}

/// Starts a hub with further arguments of `up`.
pub fn start_hub_with(hub: &mut Knack, args: &[&str]) {
    let before = fs::read_to_string(hub.file("address")).unwrap_or_else(|_| {
        hub.json(&["node", "config", "set", "hub.without", "['backup', 'mail']"]);
        reserved_address()
    });
    let listen = before.split("/p2p/").next().expect("an address");
    hub.up_with(&[&["--hub", "--listen", listen], args].concat());
    let address = hub.listen().iter().find(|line| line.contains("/p2p/")).expect("the hub listens");
    fs::write(hub.file("address"), address).expect("written");
}

/// The hub's multiaddress, also while it is down.
pub fn address(hub: &Knack) -> String {
    fs::read_to_string(hub.file("address")).expect("the hub was started")
}

/// A running member of the hub, who claims Rust and has not published yet.
pub fn member(name: &str, hub: &Knack) -> Knack {
    let mut member = Knack::new(name);
    member.json(&["profile", "--claim", "rust=4"]);
    start_member(&mut member);
    member.json(&["hub", "use", &address(hub)]);
    member
}

/// Starts a member's node.
pub fn start_member(member: &mut Knack) {
    member.up(&[]);
}

/// A running node that is connected to the hub, which knows nothing else of it.
pub fn stranger(name: &str, hub: &Knack) -> Knack {
    let mut stranger = Knack::new(name);
    start_employer(&mut stranger, hub);
    stranger
}

/// A running employer that the hub has confirmed.
pub fn employer(name: &str, hub: &Knack) -> Knack {
    let employer = stranger(name, hub);
    hub.confirm(&employer);
    employer
}

/// Starts an employer's node, and waits until it is connected.
pub fn start_employer(employer: &mut Knack, hub: &Knack) {
    employer.up(&[address(hub)]);
    until("the employer is connected", || (employer.status()["peers"] != 0).then_some(()));
}

/// The three parties, running.
pub struct Cast {
    pub hub: Knack,
    pub member: Knack,
    pub employer: Knack,
}

/// A member who has published through a hub, and a confirmed employer whose last search, for Rust, found that member.
pub fn cast() -> Cast {
    let hub = hub("hub");
    let (member, employer) = (member("member", &hub), employer("employer", &hub));
    member.json(&["publish"]);
    until("the employer finds the member", || employer.finds("rust").pop());
    Cast { hub, member, employer }
}

/// The same on the open network: the member has published for everybody, and the employer is a stranger to the hub.
pub fn open_cast() -> Cast {
    let hub = hub("hub");
    let (member, employer) = (member("member", &hub), stranger("employer", &hub));
    member.publish_openly(&[]);
    until("the employer finds the member", || employer.finds("rust").pop());
    Cast { hub, member, employer }
}
