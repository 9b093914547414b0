//! Commands of a member whose hub is down.

use std::net::TcpListener;

use super::fixture::{self, Cast};
use crate::{
    harness::{Knack, until},
    pair::INQUIRE,
};

fn shows_the_inquiry_with_one_note(member: &Knack) {
    let shown = member.run(&["inquiry", "inbox", "--json"]).ok();
    assert_eq!(shown.json().as_array().map(Vec::len), Some(1));
    let notes = Vec::from_iter(shown.stderr.lines());
    assert!(
        matches!(notes[..], [note] if note.ends_with("was not reached; `knack up` keeps trying")),
        "{notes:?}"
    );
}

#[test]
fn the_inbox_is_shown_with_one_note_beside_a_refusing_or_silent_hub() {
    let Cast { mut hub, mut member, mut employer } = fixture::cast();
    employer.json(&INQUIRE);
    until("the inquiry arrives", || member.json(&["inquiry", "inbox"]).get(0).cloned());
    for node in [&mut member, &mut employer, &mut hub] {
        node.stop();
    }
    shows_the_inquiry_with_one_note(&member);

    let port = fixture::address(&hub).split('/').nth(4).and_then(|port| port.parse::<u16>().ok());
    let _silent = TcpListener::bind(("127.0.0.1", port.expect("a port"))).expect("the hub's port is free");
    shows_the_inquiry_with_one_note(&member);
    fixture::start_member(&mut member);
    shows_the_inquiry_with_one_note(&member);
}
