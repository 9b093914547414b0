//! Conversations through mailboxes, between a member and an employer who are never online together. Both are sample data.

use std::{fs, path::Path, thread, time::Duration};

use serde_json::Value;

use super::fixture;
use crate::{
    harness::{Knack, until, visitor::Visitor},
    pair::{CONTACT, INQUIRE, sees},
};

/// Waits until a delivery below `pointer`, in what a command prints, is at the hub.
pub fn wait_for_hub(node: &Knack, command: &[&str], pointer: &str) {
    until(&format!("{} has left it at the hub: {command:?}", node.name), || {
        node.json(command).pointer(pointer)?.to_string().contains("at_hub").then_some(())
    });
}

#[derive(Clone, Copy, PartialEq)]
enum Party {
    Member,
    Employer,
}

/// A published member whom the employer has found. Only the hub runs between the turns.
struct Story {
    hub: Knack,
    member: Knack,
    employer: Knack,
    /// In each turn the party and the hub are killed after each of these delays, in milliseconds.
    kills: &'static [u64],
}

impl Story {
    fn new() -> Story {
        let hub = fixture::hub("hub");
        let (mut member, mut employer) =
            (fixture::member("member", &hub), fixture::employer("employer", &hub));
        employer.award(&member, "rust", 4);
        member.json(&["publish"]);
        member.stop();
        until("the employer finds the member", || employer.finds("rust").pop());
        employer.stop();
        Story { hub, member, employer, kills: &[] }
    }

    /// Starts a party, lets it do something, and stops it.
    fn turn(&mut self, party: Party, act: impl FnOnce(&Knack)) {
        let node = if party == Party::Member { &mut self.member } else { &mut self.employer };
        let start = |node: &mut Knack, hub: &Knack| match party {
            Party::Member => fixture::start_member(node),
            Party::Employer => node.up(&[fixture::address(hub)]),
        };
        for (index, delay) in self.kills.iter().enumerate() {
            start(node, &self.hub);
            thread::sleep(Duration::from_millis(*delay));
            if index % 2 == 1 {
                self.hub.kill();
                fixture::start_hub(&mut self.hub);
            }
            node.kill();
        }
        start(node, &self.hub);
        act(node);
        // Listing waits for the fetch, which ends with the receipts and the acknowledgement.
        node.json(&["inquiry", "inbox"]);
        node.stop();
    }

    /// The employer asks, and the member has the inquiry.
    fn ask(&mut self) {
        self.employer.json(&INQUIRE);
        self.turn(Party::Employer, |employer| {
            sees(employer, &["inquiry", "list"], "/0/delivery/state", "at_hub")
        });
        self.turn(Party::Member, |member| sees(member, &["inquiry", "inbox"], "/0/state", "waiting"));
    }

    /// The member accepts, and the employer has the proof.
    fn accept(&mut self) {
        self.member.json(&["inquiry", "accept", "1"]);
        self.turn(Party::Member, |member| wait_for_hub(member, &["inquiry", "inbox"], "/0"));
        self.turn(Party::Employer, |employer| {
            sees(employer, &["inquiry", "show", "1"], "/presented/verified", true)
        });
    }

    /// Each writes once more, and the other has it.
    fn correspond(&mut self) {
        self.employer.json(&["inquiry", "message", "1", "Tuesday?"]);
        self.turn(Party::Employer, |employer| {
            sees(employer, &["inquiry", "list"], "/0/delivery/state", "at_hub")
        });
        self.turn(Party::Member, |member| {
            sees(member, &["inquiry", "inbox", "1"], "/letters/1/text", "Tuesday?");
            member.json(&["inquiry", "message", "1", "Friday"]);
            sees(member, &["inquiry", "inbox"], "/0/delivery/state", "at_hub");
        });
        self.turn(Party::Employer, |employer| {
            sees(employer, &["inquiry", "show", "1"], "/letters/2/text", "Friday")
        });
        assert_eq!(count(&self.employer.json(&["inquiry", "show", "1"])["letters"]), 3);
        assert_eq!(count(&self.member.json(&["inquiry", "inbox", "1"])["letters"]), 3);
    }
}

fn count(list: &Value) -> usize {
    list.as_array().expect("a list").len()
}

fn files(folder: &Path) -> Vec<std::path::PathBuf> {
    let entries = fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path());
    entries
        .flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] })
        .filter(|path| path.is_file())
        .collect()
}

fn holds(home: &Knack, text: &str) -> bool {
    let contains = |bytes: Vec<u8>| bytes.windows(text.len()).any(|window| window == text.as_bytes());
    files(home.home()).iter().any(|path| crate::harness::records::decrypted(path).is_ok_and(contains))
}

fn whole_conversation(kills: &'static [u64]) {
    let mut story = Story { kills, ..Story::new() };
    story.ask();
    assert_eq!(
        story.employer.json(&["inquiry", "list"])[0]["delivery"]["state"],
        "at_hub",
        "no read receipts"
    );

    let (cv, saved) = (story.member.file("cv.txt"), story.employer.file("saved.txt"));
    fs::write(&cv, "Sample CV. ".repeat(30_000)).expect("written");
    assert_eq!(
        story.member.json(&["inquiry", "accept", "1", "--contact", CONTACT, "--cv", &cv])["delivery"]["state"],
        "queued"
    );
    story.turn(Party::Member, |member| {
        sees(member, &["inquiry", "inbox"], "/0/cv/delivery/state", "at_hub");
        assert!(Visitor::of(member).get("/inbox/1").contains("At the hub"));
    });
    for secret in ["Engineer", CONTACT, "Sample CV.", &story.member.did()] {
        assert!(!holds(&story.hub, secret), "the hub's files contain {secret}");
    }
    story.turn(Party::Employer, |employer| {
        sees(employer, &["inquiry", "show", "1"], "/cv/delivery/state", "delivered")
    });
    assert_eq!(story.employer.json(&["inquiry", "show", "1"])["presented"]["verified"], true);
    story.employer.run(&["inquiry", "cv", "1", "--out", &saved]).ok();
    assert_eq!(fs::read(saved).expect("saved"), fs::read(cv).expect("the CV"));

    story.correspond();
    let fetched = story.member.json(&["inquiry", "inbox", "1"]);
    assert_eq!(fetched["letters"][0]["delivery"]["state"], "delivered");
    assert_eq!(fetched["cv"]["delivery"]["state"], "delivered");
    assert_eq!(count(&story.member.json(&["inquiry", "inbox"])), 1);

    story.member.json(&["withdraw", "--from", &story.employer.did()]);
    story.turn(Party::Member, |member| {
        sees(member, &["withdraw", "status"], "/waiting/0/delivery/state", "at_hub")
    });
    story.turn(Party::Employer, |employer| {
        sees(employer, &["inquiry", "show", "1"], "/presented", Value::Null)
    });
    assert!(!holds(&story.employer, CONTACT) && !holds(&story.employer, "Sample CV."));
    story.turn(Party::Member, |member| {
        sees(member, &["withdraw", "status"], "/confirmed/0/what", "presented")
    });
}

#[test]
fn an_inquiry_a_proven_yes_with_a_cv_messages_and_an_erasure_arrive_once() {
    whole_conversation(&[]);
}

#[test]
#[ignore = "starts about 150 nodes"]
fn long_all_of_it_arrives_once_although_each_of_the_three_is_killed_at_every_step() {
    whole_conversation(&[0, 5, 15, 25, 40, 60, 90, 150]);
}

#[test]
#[virtual_time]
fn a_conversation_continues_at_a_new_hub_when_the_first_is_deleted() {
    continue_at_a_new_hub(|hub| _ = hub.stop());
}

#[test]
fn a_conversation_continues_at_a_new_hub_when_the_first_is_killed() {
    continue_at_a_new_hub(Knack::kill);
}

fn continue_at_a_new_hub(end: fn(&mut Knack)) {
    let mut story = Story::new();
    story.ask();
    story.member.json(&["inquiry", "accept", "1"]);
    story.turn(Party::Member, |member| wait_for_hub(member, &["inquiry", "inbox"], "/0"));
    let old = fixture::address(&story.hub);
    end(&mut story.hub);
    story.hub = fixture::hub("new");
    let new = fixture::address(&story.hub);
    story.turn(Party::Member, |member| {
        member.json(&["hub", "use", &new]);
        member.json(&["hub", "leave", &old]);
    });
    // Her new hub shows her only to employers that it has confirmed.
    story.hub.confirm(&story.employer);
    story.turn(Party::Employer, |employer| {
        sees(employer, &["inquiry", "show", "1"], "/presented/verified", true)
    });
    story.correspond();
}

#[test]
#[virtual_time]
fn a_conversation_continues_at_the_standby() {
    continue_at_the_standby(|hub| _ = hub.stop());
}

#[test]
fn a_conversation_continues_at_the_standby_when_the_hub_is_killed() {
    continue_at_the_standby(Knack::kill);
}

fn continue_at_the_standby(end: fn(&mut Knack)) {
    let (mut story, standby) = (Story::new(), fixture::hub("standby"));
    story.turn(Party::Member, |member| drop(member.json(&["hub", "use", &fixture::address(&standby)])));
    story.ask();
    story.accept();
    end(&mut story.hub);
    story.hub = standby;
    story.correspond();
}

#[test]
#[virtual_time]
fn a_hub_that_is_restored_from_a_backup_catches_up() {
    let mut story = Story::new();
    story.ask();
    let (phrase, backup) = (story.hub.file("phrase"), story.hub.file("hub.age"));
    fs::write(&phrase, "insecure passphrase for tests").expect("written");
    story.hub.run(&["node", "backup", &backup, "--passphrase-file", &phrase]).ok();
    story.member.json(&["inquiry", "accept", "1"]);
    story.turn(Party::Member, |member| wait_for_hub(member, &["inquiry", "inbox"], "/0"));

    story.hub.stop();
    fs::remove_dir_all(story.hub.home()).expect("removed");
    story.hub.run(&["node", "restore", &backup, "--passphrase-file", &phrase]).ok();
    fixture::start_hub(&mut story.hub);
    story.turn(Party::Member, |member| {
        member.json(&["inquiry", "message", "1", "Friday"]);
        sees(member, &["inquiry", "inbox"], "/0/delivery/state", "at_hub");
    });
    story.turn(Party::Employer, |employer| {
        sees(employer, &["inquiry", "show", "1"], "/letters/1/text", "Friday")
    });
    assert_eq!(story.employer.json(&["inquiry", "show", "1"])["presented"]["verified"], true);
}

#[test]
#[virtual_time]
fn rules_apply_when_fetching_and_an_erasure_request_overtakes_no_answer() {
    let mut story = Story::new();
    story.ask();
    story.employer.json(&["inquiry", "send", "1", "--role", "Spy", "--contact", "jobs@hidden.example"]);
    story.employer.json(&INQUIRE);
    story.turn(Party::Employer, |employer| {
        sees(employer, &["inquiry", "list"], "/2/delivery/state", "at_hub")
    });
    story.member.json(&["inquiry", "rules", "--hide-from", "hidden.example"]);
    story.turn(Party::Member, |member| {
        sees(member, &["inquiry", "inbox"], "/1/role", "Engineer");
        for number in ["1", "2"] {
            member.json(&["inquiry", "accept", number, "--contact", CONTACT]);
            sees(member, &["inquiry", "inbox", number], "/delivery/state", "at_hub");
        }
        member.json(&["withdraw", "--from", &first_sender(member)]);
        sees(member, &["withdraw", "status"], "/waiting/0/delivery/state", "at_hub");
    });
    story.turn(Party::Employer, |employer| {
        until("the erasure request arrives", || {
            employer.json(&["inquiry", "show", "1"])["erased"].is_string().then_some(())
        });
    });
    assert!(!holds(&story.employer, CONTACT));
    assert_eq!(count(&story.member.json(&["inquiry", "inbox"])), 2);
}

/// The DID of the sender of the first inquiry.
fn first_sender(member: &Knack) -> String {
    crate::harness::text(&member.json(&["inquiry", "inbox"])[0]["with"])
}

#[test]
#[virtual_time]
fn a_holder_joins_and_leaves_a_hub_in_mid_conversation() {
    let hub = fixture::hub("hub");
    let (mut member, mut employer) = (Knack::new("member"), fixture::employer("employer", &hub));
    employer.award(&member, "rust", 4);
    member.up(&[fixture::address(&hub)]);
    member.json(&["publish"]);
    until("the employer finds the holder", || employer.finds("rust").pop());
    employer.json(&INQUIRE);
    sees(&member, &["inquiry", "inbox"], "/0/state", "waiting");
    employer.stop();
    member.json(&["hub", "use", &fixture::address(&hub)]);
    member.json(&["publish"]);
    member.stop();

    let mut story = Story { hub, member, employer, kills: &[] };
    story.turn(Party::Employer, |employer| {
        until("the employer has the lease", || employer.finds("rust").pop());
        // Nothing shows when the conversation key has reached the hub.
        crate::harness::world::sleep(Duration::from_secs(3));
    });
    story.accept();
    story.correspond();

    fixture::start_member(&mut story.member);
    story.member.json(&["hub", "leave"]);
    story.member.stop();
    story.member.up(&[fixture::address(&story.hub)]);
    story.member.json(&["publish"]);
    fixture::start_employer(&mut story.employer, &story.hub);
    story.member.json(&["inquiry", "message", "1", "Without a hub"]);
    sees(&story.employer, &["inquiry", "show", "1"], "/letters/3/text", "Without a hub");
    story.employer.json(&["inquiry", "message", "1", "Directly"]);
    sees(&story.employer, &["inquiry", "list"], "/0/delivery/state", "delivered");
    sees(&story.member, &["inquiry", "inbox", "1"], "/letters/4/text", "Directly");
}
