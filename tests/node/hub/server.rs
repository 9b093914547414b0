//! What a real hub has acknowledged is not lost, whatever else it is sent.

use std::{env, fs, io, path::Path, process::Command};

use knackmesh::{
    home::Home,
    network::{self, Event, Network, NetworkConfig},
    node::now,
};
use knackmesh_node::{
    api::admin::GetMetrics,
    store::{Store, replica::Replica},
    system::{disk_space, set_aside},
};
use knackmesh_protocol::{
    hub::{
        request::{Action, Challenge, Denial, Order, Request, Response},
        sealed::{Body, Sealed},
        series::Tombstones,
        signing::Plan,
        storage::Storage,
    },
    id::NodeId,
    key::SecretKey,
    limits::{MAILBOX_MESSAGES_MAX, SERIES_DEFAULT_MS, STRANGER_MESSAGES_PER_MAILBOX},
    request::TypedRequest,
    signed::Signed,
    skill::Level,
    summary::{Content, Summary, Terms},
    vocabulary::Vocabulary,
};
use tokio::{runtime::Runtime, sync::mpsc};

use super::fixture;
use crate::{
    harness::{Knack, finish, machine, text, until},
    pair::{INQUIRE, sees},
    people::skill,
};

/// Names the folder for a small disk, in a test process that has its own mount namespace.
const DISK: &str = "KNACK_TEST_DISKS";

const SECRET: &str = "night shifts on the cardiac ward";

fn key(number: u16) -> SecretKey {
    SecretKey::from_seed(*blake3::hash(&number.to_le_bytes()).as_bytes())
}

fn member() -> SecretKey {
    key(0)
}

/// A message for the member in a conversation.
fn sealed(conversation: &SecretKey, bytes: Vec<u8>) -> Sealed {
    Sealed::new(conversation, member().public(), conversation.public(), Vec::new(), Body::Request(bytes))
        .expect("sealed")
}

/// A node on loopback that sends one request at a time to a hub.
struct Caller {
    network: Network,
    events: mpsc::Receiver<Event>,
    runtime: Runtime,
    hub: NodeId,
    address: String,
    challenge: Option<Challenge>,
}

impl Caller {
    fn new(hub: &Knack, seed: u8) -> Self {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let config =
            NetworkConfig { key_seed: [seed; 32], discovery: false, upnp: false, ..NetworkConfig::default() };
        let (network, events) = runtime.block_on(Network::start(config)).expect("a network");
        let address = fixture::address(hub);
        let hub = address.rsplit('/').next().and_then(|id| id.parse().ok()).expect("a peer id");
        Caller { network, events, runtime, hub, address, challenge: None }
    }

    fn send(&mut self, bytes: Vec<u8>) -> Vec<u8> {
        let (peer, addresses) = (self.hub.clone(), vec![self.address.clone()]);
        self.runtime.block_on(async {
            self.network
                .send(network::Command::Request { token: 1, peer, addresses, bytes })
                .await
                .expect("sent");
            loop {
                if let Event::Response { result, .. } = self.events.recv().await.expect("an event") {
                    return result.expect("a response");
                }
            }
        })
    }

    fn ask(&mut self, bytes: Vec<u8>) -> Response {
        Request::read_response(&self.send(bytes)).expect("a hub's response")
    }

    fn sign(&mut self, signer: &SecretKey, action: Action) -> Vec<u8> {
        let challenge = self.challenge.unwrap_or_else(|| match self.ask(Request::Info.to_request()) {
            Response::Info(info) => info.challenge,
            other => panic!("{other:?}"),
        });
        self.challenge = Some(challenge);
        Request::Order(Order::sign(signer, self.hub.clone(), challenge, action).expect("it fits"))
            .to_request()
    }

    fn order(&mut self, signer: &SecretKey, action: Action) -> Response {
        let bytes = self.sign(signer, action);
        self.ask(bytes)
    }

    fn put(&mut self, conversation: &SecretKey, message: &Sealed) -> Response {
        self.order(
            conversation,
            Action::Put { member: member().public(), message: message.clone(), until: None },
        )
    }

    /// Opens the member's mailbox and deposits a series; returns its first lease and what withdraws it.
    fn publish(&mut self) -> (Signed<Summary>, Tombstones) {
        let open = Action::Open { code: String::new(), node: self.network.node_id().clone() };
        assert!(matches!(self.order(&member(), open), Response::Mailbox(_)));
        let claims = [(skill(), Level::MAX)];
        let (content, _) = Content::draft(&[], &claims, Terms::default(), &Vocabulary::sample(), &member())
            .expect("a draft");
        let plan = Plan::new(content, vec![self.hub.clone()], now().plus_ms(SERIES_DEFAULT_MS));
        let mut series = plan.sign(&member(), now()).expect("a series");
        let (leases, tombstones) = (series.leases.remove(0), series.tombstones);
        let first = leases.all()[0].clone();
        let deposit = Action::Deposit {
            leases,
            tombstones: tombstones.clone(),
            standby_for: None,
            standby: None,
            partners: false,
            hidden: None,
            card: None,
        };
        assert!(matches!(self.order(&member(), deposit), Response::Mailbox(_)));
        (first, tombstones)
    }

    fn fetch(&mut self) -> Vec<Sealed> {
        match self.order(&member(), Action::Fetch { member: member().public() }) {
            Response::Messages { messages, .. } => {
                messages.into_iter().map(|stored| stored.message).collect()
            }
            other => panic!("{other:?}"),
        }
    }

    /// Fetches and acknowledges until the mailbox is empty.
    fn drain(&mut self) -> Vec<Sealed> {
        let mut all = Vec::new();
        loop {
            let messages = self.fetch();
            if messages.is_empty() {
                return all;
            }
            let ids = messages.iter().map(Sealed::id).collect();
            assert_eq!(
                self.order(&member(), Action::Acknowledge { member: member().public(), ids }),
                Response::Done
            );
            all.extend(messages);
        }
    }

    fn withdraw(&mut self, hub: &Knack, tombstones: Tombstones) {
        hub.knows(1);
        assert!(matches!(self.order(&member(), Action::Withdraw(tombstones)), Response::Withdrawn(_)));
        hub.knows(0);
    }
}

fn holds(folder: &Path, needle: &[u8]) -> bool {
    fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()).any(|path| {
        match path.is_dir() {
            true => holds(&path, needle),
            false => crate::harness::records::decrypted(&path)
                .is_ok_and(|bytes| bytes.windows(needle.len()).any(|window| window == needle)),
        }
    })
}

#[test]
fn oversized_and_forged_requests_a_flood_and_a_kill_lose_no_acknowledged_message() {
    let mut hub = fixture::hub("hub");
    let mut caller = Caller::new(&hub, 1);
    let (_, tombstones) = caller.publish();
    let first = sealed(&key(1), SECRET.into());
    assert_eq!(caller.put(&key(1), &first), Response::Done);

    let mut stranger = Caller::new(&hub, 2);
    assert_eq!(stranger.put(&key(2), &sealed(&key(2), vec![0; 100_000])), Response::Denied(Denial::TooLarge));
    let delete = || Action::Acknowledge { member: member().public(), ids: vec![first.id()] };
    stranger.order(&key(2), delete());
    // The stranger's signature under the member's name.
    let mut forged = stranger.sign(&key(2), delete());
    let at = forged.windows(32).position(|bytes| bytes == key(2).public().as_bytes()).expect("the signer");
    forged[at..at + 32].copy_from_slice(member().public().as_bytes());
    assert_eq!(stranger.ask(forged), Response::Denied(Denial::Illegal));

    // More than strangers have room for, from many parties and beyond the daily limit of each.
    let parties = MAILBOX_MESSAGES_MAX / 2 / STRANGER_MESSAGES_PER_MAILBOX + 2;
    for party in 10..10 + u8::try_from(parties).expect("few") {
        let mut flooder = Caller::new(&hub, party);
        for number in 0..=STRANGER_MESSAGES_PER_MAILBOX {
            let conversation = key(u16::from(party) * 100 + number as u16);
            let junk = Sealed::from_bytes(conversation.seed().repeat(128)).expect("a size class");
            flooder.put(&conversation, &junk);
        }
    }
    let late = sealed(&key(3), SECRET.into());
    assert_eq!(stranger.put(&key(3), &late), Response::Done);
    let status = hub.json(&["hub", "status"]).to_string();
    assert!(status.contains("too_large") && status.contains("illegal"), "{status}");
    Caller::new(&hub, 1).withdraw(&hub, tombstones);

    hub.kill();
    assert!(!holds(hub.home(), SECRET.as_bytes()));
    assert!(holds(hub.home(), &first.as_bytes()[..32]));
    fixture::start_hub(&mut hub);
    let fetched = Caller::new(&hub, 1).drain();
    assert!(fetched.contains(&first) && fetched.contains(&late));
    assert!(fetched.len() <= MAILBOX_MESSAGES_MAX / 2);
    until("the message has left the files", || (!holds(hub.home(), &first.as_bytes()[..32])).then_some(()));
    hub.knows(0);
}

#[test]
fn an_unsealed_inquiry_that_waited_in_a_mailbox_opens_and_is_answered_once_its_sender_seals() {
    let fixture::Cast { mut hub, member, mut employer } = fixture::cast();
    employer.stop();
    hub.stop();
    employer.json(&INQUIRE);
    fixture::start_hub(&mut hub);
    let home = |node: &Knack| Home::find(Some(node.home().to_owned())).expect("a home");
    let outbox = Store::open(&home(&employer)).expect("a store").inquiries.outbox().expect("read");
    let [own, to] = [&hub, &member].map(|node| home(node).keys().expect("keys"));
    let body = Body::Unsealed { node: NodeId::of(&key(1).public()), bytes: outbox[0].1.request.clone() };
    let message =
        Sealed::new(&own.node, to.view.public(), own.node.public(), Vec::new(), body).expect("sealed");
    let put = Action::Put { member: to.view.public(), message, until: None };
    assert_eq!(Caller::new(&hub, 1).order(&key(1), put), Response::Done);

    sees(&member, &["inquiry", "inbox"], "/0/unsealed", true);
    assert_eq!(member.json(&["inquiry", "accept", "1", "--bare"])["delivery"]["state"], "queued");
    fixture::start_employer(&mut employer, &hub);
    until("the answer arrives", || {
        member.json(&["inquiry", "inbox"]);
        (employer.json(&["inquiry", "list"])[0]["state"] == "accepted").then_some(())
    });
}

#[test]
fn a_full_disk_takes_no_message_loses_none_and_lets_a_member_withdraw() {
    let Ok(disk) = env::var(DISK) else { return machine::rerun_with_own_mounts(DISK) };
    finish(Command::new("mount").args(["-t", "tmpfs", "-o", "size=24m", "tmpfs", &disk])).ok();
    let mut hub = Knack::within("hub", &format!("{disk}/home"));
    fixture::start_hub(&mut hub);
    let mut caller = Caller::new(&hub, 1);
    let (_, tombstones) = caller.publish();
    let mut acknowledged = vec![sealed(&key(1), SECRET.into())];
    assert_eq!(caller.put(&key(1), &acknowledged[0]), Response::Done);
    hub.knows(1);

    let filler = Path::new(&disk).join("filler");
    let mut file = fs::File::create(&filler).expect("a file");
    let refused = (2..5).find_map(|number| {
        // The hub frees some room when it empties its write-ahead log.
        io::copy(&mut io::repeat(0), &mut file).expect_err("the disk is full");
        let message = sealed(&key(number), vec![1; 60_000]);
        match caller.put(&key(number), &message) {
            Response::Done => acknowledged.push(message),
            Response::Denied(Denial::Busy | Denial::Full) => return Some((key(number), message)),
            other => panic!("{other:?}"),
        }
        None
    });
    let (conversation, refused) = refused.expect("a denial");
    assert_eq!(caller.fetch(), acknowledged);
    caller.withdraw(&hub, tombstones);

    drop(file);
    fs::remove_file(filler).expect("removed");
    until("the hub takes messages again", || {
        (caller.put(&conversation, &refused) == Response::Done).then_some(())
    });
    acknowledged.push(refused);
    hub.stop();
    fixture::start_hub(&mut hub);
    assert_eq!(Caller::new(&hub, 1).drain(), acknowledged);
    let status = Caller::new(&hub, 2).order(&member(), Action::Status);
    assert!(matches!(&status, Response::Mailbox(mailbox) if mailbox.series == 0), "{status:?}");
}

#[test]
fn a_full_hub_is_backed_up_to_another_disk_and_uses_the_room_of_fetched_messages_again() {
    let Ok(disk) = env::var(DISK) else { return machine::rerun_with_own_mounts(DISK) };
    finish(Command::new("mount").args(["-t", "tmpfs", "-o", "size=24m", "tmpfs", &disk])).ok();
    let mut hub = Knack::within("hub", &format!("{disk}/home"));
    fixture::start_hub(&mut hub);
    let mut caller = Caller::new(&hub, 1);
    caller.publish();
    let put = |seed: u8| {
        let conversation = key(seed.into());
        Caller::new(&hub, seed + 1).put(&conversation, &sealed(&conversation, vec![1; 60_000]))
    };
    (1..=16).for_each(|number| assert_eq!(put(number), Response::Done));
    let mut filler = fs::File::create(Path::new(&disk).join("filler")).expect("a file");
    let refused = (17..60).find(|number| {
        io::copy(&mut io::repeat(0), &mut filler).expect_err("the disk is full");
        put(*number) != Response::Done
    });
    let refused = refused.expect("a denial");

    let copy = Knack::new("copy");
    let [file, phrase] = ["backup", "phrase"].map(|name| copy.file(name));
    fs::write(&phrase, "insecure passphrase for tests").expect("written");
    hub.json(&["node", "backup", &file, "--passphrase-file", &phrase]);
    copy.json(&["node", "restore", &file, "--passphrase-file", &phrase]);
    assert_eq!(copy.json(&["hub", "status"])["messages"], refused - 1);

    // Even deleting needs room, which the hub keeps free unless another program takes it.
    let mut leave_free = |bytes: u64| {
        io::copy(&mut io::repeat(0), &mut filler).expect_err("the disk is full");
        let length = filler.metadata().expect("a file").len() - bytes;
        filler
            .set_len(length)
            .and_then(|()| io::Seek::seek(&mut filler, io::SeekFrom::End(0)))
            .expect("shortened");
    };
    leave_free(8_000_000);
    assert_eq!(caller.drain().len(), usize::from(refused - 1));
    // Less is left than the twentieth of the disk that the hub keeps free, and perhaps than its next checkpoint needs.
    hub.json(&["node", "backup", &copy.file("later"), "--passphrase-file", &phrase]);
    leave_free(900_000);
    until("the hub takes messages again", || (put(refused) == Response::Done).then_some(()));
}

/// The store of a hub on a small disk, with 1.1 MB in its write-ahead log. Then the disk is filled, except for 500 kB.
fn store_with_long_log(disk: &str, has_reserve: bool) -> (Home, Store) {
    finish(Command::new("mount").args(["-t", "tmpfs", "-o", "size=24m", "tmpfs", disk])).ok();
    let home = Home::find(Some(Path::new(disk).join("home"))).expect("a home");
    home.init().expect("set up");
    fs::write(home.dir().join("hub.toml"), "").expect("written");
    let store = Store::open(&home).expect("a store");
    store.flush_erased().expect("an empty log");
    if has_reserve {
        Replica::of(&home).hold_reserve();
    }
    let mut table = store.mailboxes();
    table.put(b"sample", &vec![1; 1_100_000]).expect("put");
    table.commit().expect("committed");
    let (free, _) = disk_space(home.dir()).expect("a disk");
    set_aside(&Path::new(disk).join("filler"), free - 500_000).expect("filled");
    (home, store)
}

#[test]
fn a_checkpoint_that_needs_more_room_than_is_free_empties_the_log() {
    let Ok(disk) = env::var(DISK) else { return machine::rerun_with_own_mounts(DISK) };
    let (home, store) = store_with_long_log(&disk, true);
    store.flush_erased().expect("the reserve has room for the checkpoint");
    assert_eq!(fs::metadata(home.dir().join("own.db-wal")).expect("a log").len(), 0);
    let (free, _) = Replica::of(&home).hold_reserve().expect("a disk");
    assert!((400_000..600_000).contains(&free), "the reserve is whole again: {free}");
}

#[test]
fn a_store_whose_checkpoint_the_full_disk_has_interrupted_is_still_checked() {
    let Ok(disk) = env::var(DISK) else { return machine::rerun_with_own_mounts(DISK) };
    let (home, store) = store_with_long_log(&disk, false);
    store.flush_erased().expect_err("the file cannot grow");
    Replica::of(&home).check_all_stores().expect("it is whole with its log");
    let mut file = fs::File::options().write(true).open(home.own()).expect("opened");
    io::Seek::seek(&mut file, io::SeekFrom::Start(20 * 4096)).expect("a page");
    io::Write::write_all(&mut file, &[0; 4096]).expect("written");
    let error = Replica::of(&home).check_all_stores().expect_err("a page is damaged");
    assert!(error.to_string().ends_with("own.db is damaged"), "{error}");
}

#[test]
fn settings_make_a_home_a_hub_and_its_quota_and_metrics_follow_them() {
    let mut hub = Knack::new("hub");
    hub.run(&["node", "config", "unset", "hub.name"]).ok();
    assert!(hub.json(&["node", "config", "show"])["hub"].is_null());
    for (key, value) in
        [("hub.url", "https://guild.example/path"), ("hub.members", "all"), ("hub.nmae", "Guild")]
    {
        assert_eq!(hub.run(&["node", "config", "set", key, value]).code, Some(2), "{key}");
    }
    hub.run(&["node", "config", "set", "hub.quotas.mailboxes", "1"]).ok();
    hub.run(&["node", "config", "set", "hub.mail.smtp", "smtp://user:hunter2@127.0.0.1:1"]).ok();
    let shown = hub.run(&["node", "config", "show"]).ok().stdout;
    assert!(shown.contains("mailboxes = 1\n") && !shown.contains("hunter2"), "{shown}");
    assert_eq!(text(&hub.json(&["node", "config", "show"])["hub"]["members"]), "anyone");

    fixture::start_hub(&mut hub);
    let mut caller = Caller::new(&hub, 1);
    caller.publish();
    let open = Action::Open { code: String::new(), node: caller.network.node_id().clone() };
    assert_eq!(caller.order(&key(1), open), Response::Denied(Denial::Full));
    let client = knackmesh::Client::open(hub.home()).expect("a home");
    let metrics = caller.runtime.block_on(client.call(GetMetrics {})).expect("metrics");
    for line in ["knack_hub_mailboxes 1\n", "knack_hub_denials_total{reason=\"full\"} 1\n"] {
        assert!(metrics.contains(line), "{metrics}");
    }
    hub.knows(1);
    caller.runtime.block_on(client.hub().remove(member().public())).expect("removed");
    hub.knows(0);
    assert_eq!(caller.order(&member(), Action::Status), Response::Denied(Denial::NotMember));
}
