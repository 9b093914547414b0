//! Every operation under every adverse condition: it takes effect at the other party, or the sender is told that it failed.

use std::{env, fs, io, path::Path, process::Command};

use crate::{
    harness::{Knack, clock::shifted_clock, finish, machine, text, until, visitor::Visitor},
    hub::{fixture, mailbox::wait_for_hub},
    pair::{CONTACT, INQUIRE, back_up, join, publish, restore, sees},
};

/// In the order of one hiring, so that each prepares the next.
const OPERATIONS: [Operation; 6] = [
    Operation::Inquire,
    Operation::Accept,
    Operation::Message,
    Operation::Revoke,
    Operation::Withdraw,
    Operation::Erase,
];

macro_rules! conditions {
    ($($(#[$clock:meta])? $name:ident: $condition:expr,)*) => {$(
        #[test]
        $(#[$clock])?
        fn $name() {
            check($condition);
        }
    )*};
}

conditions! {
    #[virtual_time] restored_backup: Condition::Restored,
    slow_clock: Condition::Clock("-5m"),
    fast_clock: Condition::Clock("+5m"),
    full_disk: Condition::FullDisk,
    #[virtual_time] other_side_offline: Condition::Offline,
    #[virtual_time] lease_just_ended: Condition::LeaseEnded,
    #[virtual_time] through_a_hub: Condition::Hub,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Operation {
    Inquire,
    Accept,
    Message,
    Revoke,
    Withdraw,
    Erase,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Condition {
    Restored,
    Clock(&'static str),
    FullDisk,
    Offline,
    LeaseEnded,
    /// The two are never online together.
    Hub,
}

/// Names the folder for small disks, in a test process that has its own mount namespace.
const DISKS: &str = "KNACK_TEST_DISKS";

fn check(condition: Condition) {
    let [mut firm, mut candidate] = match (condition, env::var(DISKS)) {
        (Condition::FullDisk, Err(_)) => return machine::rerun_with_own_mounts(DISKS),
        (Condition::FullDisk, Ok(disks)) => ["firm", "candidate"].map(|name| on_small_disk(&disks, name)),
        _ => Knack::cast(["firm", "candidate"]),
    };
    firm.award(&candidate, "rust", 4);
    firm.run(&["node", "config", "set", "issuer.status_url", "https://firm.example/status"]).ok();
    firm.json(&[
        "issue",
        "--to",
        &candidate.did(),
        "--skill",
        "nomad",
        "--level",
        "3",
        "--status",
        "--out",
        &firm.file("badge.json"),
    ]);
    firm.json(&["issuer", "status-list", "export", "--out", &firm.file("lists")]);
    let hub = (condition == Condition::Hub).then(|| fixture::hub("hub"));
    match &hub {
        Some(hub) => publish_at(hub, &mut firm, &mut candidate),
        None if condition == Condition::LeaseEnded => publish(&mut firm, &mut candidate, &["--for", "20s"]),
        None => publish(&mut firm, &mut candidate, &["--for", "1h"]),
    }
    for operation in OPERATIONS {
        eprintln!("{operation:?} under {condition:?}");
        let (sender, receiver) = match operation {
            Operation::Inquire | Operation::Revoke => (&mut firm, &mut candidate),
            _ => (&mut candidate, &mut firm),
        };
        Case { operation, sender, receiver, hub: hub.as_ref() }.run(condition);
    }
}

/// Publishes the candidate at a hub for everybody, lets the firm find her there, and leaves both offline.
fn publish_at(hub: &Knack, firm: &mut Knack, candidate: &mut Knack) {
    fixture::start_member(candidate);
    candidate.json(&["hub", "use", &fixture::address(hub)]);
    candidate.publish_openly(&[]);
    candidate.stop();
    fixture::start_employer(firm, hub);
    until("the firm finds the candidate", || firm.finds("rust").pop());
    firm.stop();
}

struct Case<'a> {
    operation: Operation,
    sender: &'a mut Knack,
    receiver: &'a mut Knack,
    hub: Option<&'a Knack>,
}

impl Case<'_> {
    fn run(&mut self, condition: Condition) {
        let is_withdrawal = self.operation == Operation::Withdraw;
        assert_eq!(self.has_arrived(), is_withdrawal && condition == Condition::LeaseEnded);
        match condition {
            Condition::Restored => self.after_restore(),
            Condition::Clock(offset) => {
                self.sender.environment = shifted_clock(offset);
                self.restart();
                if is_withdrawal {
                    until("the sender knows that its clock is wrong", || {
                        self.sender.query("rust")["clock"].as_object().map(drop)
                    });
                }
                self.send();
                self.confirm();
                self.sender.environment.clear();
                self.restart();
            }
            Condition::FullDisk => self.on_full_disk(),
            Condition::Hub => self.in_turns(),
            Condition::Offline => self.while_offline(|_| {}),
            Condition::LeaseEnded if self.operation == Operation::Inquire => {
                self.while_offline(|firm| firm.knows(0))
            }
            Condition::LeaseEnded => {
                self.send();
                self.confirm();
            }
        }
    }

    fn after_restore(&mut self) {
        // The backup for these two predates the acceptance, so it does not know the recipient.
        let backup = match self.operation {
            Operation::Withdraw | Operation::Erase => Operation::Accept,
            operation => operation,
        };
        let name = format!("{backup:?}.age");
        if backup == self.operation {
            back_up(self.sender, &name);
        }
        if self.operation == Operation::Message {
            self.sender.json(&["inquiry", "message", "1", "Tuesday"]);
            sees(self.receiver, &["inquiry", "show", "1"], "/letters/1/text", "Tuesday");
        }
        restore(self.sender, &name, self.receiver);
        assert_eq!(self.send().contains("restored from a backup"), self.operation == Operation::Erase);
        self.confirm();
    }

    fn on_full_disk(&mut self) {
        let filler = self.sender.home().with_file_name("filler");
        self.sender.stop();
        io::copy(&mut io::repeat(0), &mut fs::File::create(&filler).expect("a file"))
            .expect_err("the disk is full");
        join(self.sender, self.receiver);
        let outcome = finish(&mut self.command());
        let needs_disk = self.operation != Operation::Withdraw;
        assert_eq!(outcome.code != Some(0), needs_disk, "{outcome:?}");
        assert_eq!(outcome.stderr.contains("own.db"), needs_disk, "{outcome:?}");
        assert_eq!(self.has_arrived(), !needs_disk);
        self.sender.stop();
        fs::remove_file(filler).expect("removed");
        join(self.sender, self.receiver);
        if needs_disk {
            self.send();
        }
        self.confirm();
    }

    fn while_offline(&mut self, meanwhile: impl FnOnce(&Knack)) {
        self.receiver.stop();
        let said = self.send();
        // A revocation is exported, not sent.
        assert!(said.contains("queued") || self.operation == Operation::Revoke, "{said}");
        meanwhile(self.sender);
        join(self.receiver, self.sender);
        self.confirm();
    }

    fn in_turns(&mut self) {
        let hub = self.hub.expect("a hub");
        let start = |node: &mut Knack| match node.name.as_str() {
            "firm" => fixture::start_employer(node, hub),
            _ => fixture::start_member(node),
        };
        start(self.sender);
        self.send();
        match self.operation {
            Operation::Inquire => wait_for_hub(self.sender, &["inquiry", "list"], "/0"),
            Operation::Accept | Operation::Message => wait_for_hub(self.sender, &["inquiry", "inbox"], "/0"),
            Operation::Erase => wait_for_hub(self.sender, &["withdraw", "status"], ""),
            Operation::Revoke | Operation::Withdraw => {}
        }
        self.sender.stop();
        start(self.receiver);
        until("it takes effect at the other party", || self.has_arrived().then_some(()));
        // Listing waits for the fetch, which ends with the receipts.
        self.receiver.json(&["inquiry", "list"]);
        self.receiver.stop();
        // A member sends no read receipts.
        if self.operation != Operation::Inquire {
            start(self.sender);
            self.confirm();
            self.sender.stop();
        }
    }

    fn restart(&mut self) {
        self.sender.stop();
        join(self.sender, self.receiver);
    }

    fn command(&self) -> Command {
        match self.operation {
            Operation::Inquire => self.sender.command(&INQUIRE),
            Operation::Accept => self.sender.command(&["inquiry", "accept", "1", "--contact", CONTACT]),
            Operation::Message => self.sender.command(&["inquiry", "message", "1", "Friday"]),
            Operation::Revoke => self.sender.command(&["issuer", "revoke", &self.sender.file("badge.json")]),
            Operation::Withdraw => self.sender.command(&["withdraw"]),
            Operation::Erase => self.sender.command(&["withdraw", "--all"]),
        }
    }

    fn send(&self) -> String {
        let said = finish(&mut self.command()).ok().stdout;
        if self.operation == Operation::Revoke {
            self.sender.json(&["issuer", "status-list", "export", "--out", &self.sender.file("lists")]);
        }
        said
    }

    /// Waits for the effect at the receiver, and for the sender to know of it.
    fn confirm(&self) {
        until("it takes effect at the other party", || self.has_arrived().then_some(()));
        match self.operation {
            Operation::Inquire => sees(self.sender, &["inquiry", "list"], "/0/delivery/state", "delivered"),
            Operation::Accept | Operation::Message => {
                sees(self.sender, &["inquiry", "inbox", "1"], "/delivery/state", "delivered")
            }
            Operation::Erase => until("the sender has the signed deletion", || {
                self.sender.json(&["withdraw", "status"])["confirmed"]
                    .to_string()
                    .contains("presented")
                    .then_some(())
            }),
            Operation::Revoke | Operation::Withdraw => {}
        }
    }

    fn has_arrived(&self) -> bool {
        let inquiry = || self.receiver.json(&["inquiry", "show", "1"]);
        match self.operation {
            Operation::Inquire => self.receiver.json(&["inquiry", "inbox"])[0]["role"] == "Engineer",
            Operation::Accept => {
                inquiry()["presented"]["verified"] == true && inquiry().to_string().contains(CONTACT)
            }
            Operation::Message => inquiry()["letters"]
                .as_array()
                .and_then(|all| all.last())
                .is_some_and(|last| last["text"] == "Friday"),
            Operation::Revoke => {
                let mut verify =
                    self.receiver.command(&["verify", "--offline", &self.sender.file("badge.json")]);
                for list in fs::read_dir(self.sender.file("lists")).expect("lists").flatten() {
                    if list.file_name().to_string_lossy().contains('-') {
                        verify.arg("--status-list").arg(list.path());
                    }
                }
                finish(&mut verify).code == Some(3)
            }
            Operation::Withdraw => self.receiver.status()["index"]["summaries"] == 0,
            Operation::Erase => inquiry()["presented"].is_null() && !inquiry().to_string().contains(CONTACT),
        }
    }
}

#[test]
#[virtual_time]
fn a_restored_employer_gets_lost_replies_again_unless_they_were_to_be_erased() {
    let ([mut firm, mut candidate], hub) = (Knack::cast(["firm", "candidate"]), fixture::hub("hub"));
    firm.award(&candidate, "rust", 4);
    publish_at(&hub, &mut firm, &mut candidate);
    let turn = |operation, sender: &mut Knack, receiver: &mut Knack| {
        Case { operation, sender, receiver, hub: Some(&hub) }.run(Condition::Hub);
    };
    let restore = |firm: &mut Knack| {
        fs::remove_dir_all(firm.home()).expect("removed");
        firm.run(&["node", "restore", &firm.file("early.age"), "--passphrase-file", &firm.file("phrase")])
            .ok();
        fixture::start_employer(firm, &hub);
        // Listing waits until the outbox is at the hub.
        assert_eq!(firm.json(&["inquiry", "list"])[0]["state"], "waiting");
        firm.stop();
    };
    let visit = |candidate: &mut Knack, firm: &mut Knack| {
        fixture::start_member(candidate);
        let delivery = candidate.json(&["inquiry", "inbox"])[0]["delivery"]["state"].clone();
        if delivery != "delivered" {
            wait_for_hub(candidate, &["inquiry", "inbox"], "/0");
        }
        candidate.stop();
        fixture::start_employer(firm, &hub);
        delivery
    };
    turn(Operation::Inquire, &mut firm, &mut candidate);
    back_up(&firm, "early.age");
    turn(Operation::Accept, &mut candidate, &mut firm);
    turn(Operation::Message, &mut candidate, &mut firm);

    restore(&mut firm);
    visit(&mut candidate, &mut firm);
    sees(&firm, &["inquiry", "show", "1"], "/letters/1/text", "Friday");
    sees(&firm, &["inquiry", "show", "1"], "/presented/verified", true);
    let shown = firm.json(&["inquiry", "show", "1"]);
    assert_eq!((&shown["state"], &shown["letters"][0]["contact"]), (&"accepted".into(), &CONTACT.into()));
    assert!(shown["letters"][2].is_null(), "{shown}");
    firm.stop();

    turn(Operation::Erase, &mut candidate, &mut firm);
    restore(&mut firm);
    assert_eq!(visit(&mut candidate, &mut firm), "delivered");
    assert_eq!(firm.json(&["inquiry", "list"])[0]["state"], "waiting");
}

fn on_small_disk(disks: &str, name: &str) -> Knack {
    let disk = Path::new(disks).join(name);
    fs::create_dir(&disk).expect("a folder");
    finish(Command::new("mount").args(["-t", "tmpfs", "-o", "size=24m", "tmpfs"]).arg(&disk)).ok();
    Knack::within(name, &format!("{disks}/{name}/home"))
}

fn asked() -> [Knack; 2] {
    let [mut firm, mut candidate] = Knack::cast(["firm", "candidate"]);
    candidate.json(&["profile", "--claim", "rust=4"]);
    publish(&mut firm, &mut candidate, &[]);
    firm.json(&INQUIRE);
    sees(&candidate, &["inquiry", "inbox"], "/0/state", "waiting");
    [firm, candidate]
}

#[test]
#[virtual_time]
fn queued_messages_arrive_in_order_and_one_that_is_not_stored_fails() {
    let [mut firm, mut candidate] = asked();
    candidate.stop();
    assert_eq!(candidate.json(&["inquiry", "accept", "1"])["delivery"]["state"], "queued");
    let texts = ["one", "two", "three", "four", "five"];
    for message in texts {
        candidate.json(&["inquiry", "message", "1", message]);
    }
    join(&mut candidate, &firm);
    for (index, message) in (1..).zip(texts) {
        sees(&firm, &["inquiry", "show", "1"], &format!("/letters/{index}/text"), message);
    }

    candidate.json(&["inquiry", "block", "1"]);
    firm.stop();
    firm.json(&["inquiry", "message", "1", "Tuesday?"]);
    join(&mut firm, &candidate);
    sees(&firm, &["inquiry", "show", "1"], "/letters/6/delivery/state", "failed");
    assert!(text(&firm.json(&["inquiry", "list"])[0]["delivery"]["reason"]).contains("closed"));
    assert!(Visitor::of(&firm).get("/inbox/1").contains("Not delivered"));
}

#[test]
#[virtual_time]
fn an_erasure_request_that_a_restored_outbox_repeats_spares_a_later_answer() {
    let [mut firm, mut candidate] = asked();
    let is_confirmed =
        |candidate: &Knack| sees(candidate, &["withdraw", "status"], "/confirmed/0/what", "presented");
    candidate.json(&["inquiry", "accept", "1", "--contact", CONTACT]);
    sees(&firm, &["inquiry", "show", "1"], "/letters/0/contact", CONTACT);
    firm.stop();
    candidate.json(&["withdraw", "--from", &firm.did()]);
    back_up(&candidate, "queued.age");
    join(&mut firm, &candidate);
    is_confirmed(&candidate);
    assert!(firm.json(&["inquiry", "show", "1"])["letters"][0].is_null());

    until("the firm finds the candidate", || firm.finds("rust").pop());
    firm.json(&INQUIRE);
    until("she is asked again", || candidate.json(&["inquiry", "inbox"]).get(1).map(drop));
    candidate.json(&["inquiry", "accept", "2", "--contact", CONTACT]);
    sees(&firm, &["inquiry", "show", "2"], "/letters/0/contact", CONTACT);
    restore(&mut candidate, "queued.age", &firm);
    is_confirmed(&candidate);
    assert_eq!(firm.json(&["inquiry", "show", "2"])["letters"][0]["contact"], CONTACT);
}

#[test]
fn an_undelivered_acceptance_is_not_held_against_the_firm_and_fails_in_the_end() {
    let [_firm, mut candidate] = asked();
    candidate.stop();
    candidate.json(&["inquiry", "accept", "1"]);
    for (offset, state) in [("+8d", "queued"), ("+31d", "failed")] {
        candidate.environment = shifted_clock(offset);
        candidate.json(&["node", "confirm-clock"]);
        let report = candidate.json(&["inquiry", "inbox", "1"]);
        assert_eq!(report["promises"]["broken"], 0);
        assert_eq!(report["letters"][0]["delivery"]["state"], state);
    }
}

#[test]
#[virtual_time]
fn an_inquiry_after_a_withdrawal_is_dropped_and_looks_like_a_silent_decline() {
    let [mut firm, candidate] = asked();
    assert!(candidate.json(&["inquiry", "decline", "1"])["delivery"].is_null());
    // A firm that has heard of the withdrawal has no result to ask.
    firm.stop();
    candidate.run(&["withdraw"]);
    firm.json(&INQUIRE);
    join(&mut firm, &candidate);
    for number in ["1", "2"] {
        sees(&firm, &["inquiry", "show", number], "/delivery/state", "delivered");
        sees(&firm, &["inquiry", "show", number], "/state", "waiting");
    }
    assert!(candidate.json(&["inquiry", "inbox"])[1].is_null());
}
