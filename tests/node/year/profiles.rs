//! Profiles for employers reach their readers, and nobody else. All people and organisations are samples.

mod markers;
mod twins;
mod upgrades;
mod words;

use std::{path::Path, sync::LazyLock};

use axum::http;
use knackmesh_protocol::{
    consent::Readers,
    hub::{
        audience::HideList,
        card::Card,
        directory::Introduction,
        request::{Action, Info, Order, Request, Response, Search},
        signing::{Plan, Series},
    },
    id::NodeId,
    key::SecretKey,
    query::{self, Query},
    signed::Signed,
    skill::{Level, SkillId},
    summary::{self, Selection, Summary, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
    wire,
    wording::WordList,
};
use serde_json::Value;

use super::{licensing::settle, *};
use crate::harness::{records::decrypted, until};

const DAY_MS: u64 = 86_400_000;
const ALONE: [&str; 2] = ["--without", "backup,mail"];

static ESCO: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);

fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed([seed; 32])
}

fn node_of(key: &SecretKey) -> NodeId {
    NodeId::of(&key.public())
}

fn midwives() -> Query {
    query::parse("midwife", &ESCO, now()).expect("a query").query
}

fn midwife() -> SkillId {
    let is_she = |id: &&SkillId| ESCO.occupation(id).is_some_and(|one| one.label == "midwife");
    midwives().skills().into_iter().find(is_she).expect("an occupation").clone()
}

fn search() -> Search {
    Search::new(midwives(), 20, 2000)
}

fn keys_of(home: &Knack) -> knackmesh::home::Keys {
    Home::find(Some(home.home().into())).expect("a home").keys().expect("keys")
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

/// Whether any file below a folder has these bytes, plain or encrypted.
fn has_on_disk(folder: &Path, part: &[u8]) -> bool {
    fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path()).any(|path| {
        if path.is_dir() {
            return has_on_disk(&path, part);
        }
        path.is_file() && decrypted(&path).is_ok_and(|bytes| contains(&bytes, part))
    })
}

/// The views in a response, in order of their text.
#[track_caller]
fn views_in(response: &Response) -> Vec<String> {
    let Response::Found(found) = response else { panic!("{response:?}") };
    let leases = found.summaries.iter().map(|one| Signed::<Summary>::decode(&one.0).expect("a summary"));
    let mut views = Vec::from_iter(leases.map(|lease| lease.body().view().to_string()));
    views.sort();
    views
}

/// The keys of the cards that a search lists.
fn cards_in(report: &Value) -> Vec<String> {
    let hubs = report["cards"].as_array().into_iter().flatten();
    let cards = hubs.flat_map(|hub| hub["cards"].as_array().expect("cards"));
    let mut keys = Vec::from_iter(cards.map(|card| text(&card["card"])));
    keys.sort();
    keys
}

/// A home that has joined with an invitation in its name, and is thus confirmed.
fn employer(hub: &Knack, name: &str) -> Knack {
    let employer = Knack::local("employer");
    employer.json(&["inquiry", "organisation", "--name", name, "--contact", "0113 496 0000"]);
    employer.json(&["join", &text(&hub.json(&["hub", "invite", "--name", name])["link"])]);
    employer
}

/// A hub's site, for people who are only keys.
struct Door<'a> {
    hub: &'a Knack,
    number: u16,
}

impl Door<'_> {
    fn ask(&self, request: &Request) -> Response {
        let url = format!("https://{}/hub/2", hubs::domain(self.number));
        let post = http::Request::post(url).header("content-type", "application/cbor");
        let body = world::request(post.body(wire::encode(request)).expect("a request")).into_body();
        wire::decode(&body, body.len()).expect("a response")
    }

    fn info(&self) -> Info {
        let Response::Info(info) = self.ask(&Request::Info) else { panic!("no hub") };
        info
    }

    fn signed(&self, signer: &SecretKey, action: Action) -> Request {
        let info = self.info();
        Request::Order(Order::sign(signer, info.address.node, info.challenge, action).expect("it fits"))
    }

    fn order(&self, signer: &SecretKey, action: Action) -> Response {
        self.ask(&self.signed(signer, action))
    }

    fn code(&self, options: &[&str]) -> String {
        text(&self.hub.json(&[&["hub", "invite"], options].concat())["code"])
    }

    #[track_caller]
    fn open(&self, view: &SecretKey, code: String) {
        let response = self.order(view, Action::Open { code, node: node_of(view) });
        assert!(matches!(response, Response::Mailbox(_)), "{response:?}");
    }

    /// An organisation joins with the node key after its root key. `options` are those of its invitation.
    #[track_caller]
    fn enter(&self, root: u8, name: &str, options: &[&str]) -> SecretKey {
        let node = key(root + 1);
        assert_eq!(self.order(&node, Action::Join { code: self.code(options) }), Response::Done);
        let introduction =
            Introduction::sign(&key(root), node.public(), self.info().address.node, [name, "", ""]);
        assert_eq!(self.order(&node, Action::Introduce(introduction)), Response::Done);
        key(root)
    }

    /// A midwife's series. It is dated midnight, so that it is the same in every run.
    fn series(&self, view: &SecretKey, introduction: &str, readers: Readers) -> Series {
        self.series_with(view, introduction, &[], readers)
    }

    fn series_with(&self, view: &SecretKey, introduction: &str, words: &[&str], readers: Readers) -> Series {
        let level = Level::try_from(1 + view.seed()[0] % 5).expect("a level");
        let mut selection = Selection::new(&[], &[(midwife(), level)], &ESCO, view);
        selection.set_introduction(&summary::Introduction::new(introduction, None).expect("legal"));
        selection.set_word_list(WordList::new(words).expect("a list"));
        let terms = Terms { region: "GB".parse().ok(), ..Terms::default() };
        let (content, _) = selection.content(terms, &ESCO).expect("a profile");
        let signed = Timestamp::from_unix_ms(now().unix_ms() / DAY_MS * DAY_MS);
        let plan = Plan::new(content, vec![self.info().address.node], signed.plus_ms(5 * DAY_MS));
        Plan { readers, ..plan }.sign(view, signed).expect("a series")
    }

    /// She becomes a member, and deposits a series with its card.
    #[track_caller]
    fn publish(&self, view: &SecretKey, series: &Series, hidden: Option<HideList>) {
        self.open(view, self.code(&[]));
        let response = self.order(view, deposit(view, series, hidden));
        assert!(matches!(response, Response::Mailbox(_)), "{response:?}");
    }
}

fn deposit(view: &SecretKey, series: &Series, hidden: Option<HideList>) -> Action {
    let leases = series.leases[0].clone();
    Action::Deposit {
        card: Card::sign(view, &leases, &ESCO).filter(|_| leases.all()[0].is_restricted()),
        partners: leases.all()[0].is_restricted(),
        leases,
        tombstones: series.tombstones.clone(),
        standby_for: None,
        standby: None,
        hidden: hidden.map(|list| Signed::sign(list, view)),
    }
}

fn member(link: &str, profile: &[&str]) -> Knack {
    let member = Knack::local("member");
    member.json(&["join", link]);
    member.json(&[&["profile", "--town", "Leeds, GB"], profile].concat());
    member.json(&["publish"]);
    member
}

#[test]
#[virtual_time]
fn a_stranger_with_the_hubs_domain_gets_cards_only() {
    let hub = hubs::plain(0, "Sample Guild");
    let link = text(&hub.json(&["hub", "invite"])["link"]);
    let profile = ["--claim", "nurse", "--title", "Ward Sister", "--introduction", "Nights on a small ward."];
    let _members = [(); 6].map(|()| member(&link, &profile));
    assert_eq!(employer(&hub, "Sample Clinic").finds("nurse").len(), 6);

    let [asker, mut listener] = ["asker", "listener"].map(Knack::local);
    for stranger in [&asker, &listener] {
        stranger.json(&["join", &hubs::domain(0)]);
    }
    let report = asker.query("nurse");
    assert_eq!(report["results"], serde_json::json!([]));
    assert!(cards_in(&report).len() >= 5, "{report}");
    assert!(!report.to_string().contains("Ward Sister"));

    listener.up(hub.listen());
    until("the cards arrive", || (listener.status()["index"]["summaries"].as_u64() >= Some(5)).then_some(()));
    listener.stop();
    assert!(!has_on_disk(listener.home(), b"small ward"));
}

#[test]
#[virtual_time]
fn the_members_link_lets_nobody_read_a_profile() {
    let mut hub = Knack::new("hub");
    hubs::set_up(&hub, 0, "Sample Midwives", &[ALONE[0], ALONE[1], "--members-only"]);
    hub.up_with(&[]);
    let link = text(&hub.json(&["hub", "invite"])["link"]);
    let _members = [(); 3].map(|()| member(&link, &["--claim", "midwife"]));
    let manager = Knack::local("manager");
    manager.json(&["join", &link]);
    let report = manager.query("midwife");
    assert_eq!((&report["results"], cards_in(&report).len()), (&serde_json::json!([]), 0));
    assert_eq!(employer(&hub, "Sample Clinic").finds("midwife").len(), 3);
}

#[test]
#[virtual_time]
fn the_index_follows_a_restart_a_later_lease_a_withdrawal_a_closing_and_the_end() {
    let mut hub = hubs::plain(0, "Sample Guild");
    let door = Door { hub: &hub, number: 0 };
    let clinic = door.enter(40, "Sample Clinic", &["--name", "Sample Clinic"]);
    let members = [1, 2, 3].map(key);
    let all = members.each_ref().map(|view| door.series(view, "", Readers::Employers));
    members.iter().zip(&all).for_each(|(view, series)| door.publish(view, series, None));
    hub.stop();
    hub.up_with(&[]);

    let door = Door { hub: &hub, number: 0 };
    let read = || door.order(&clinic, Action::Profiles { search: search(), skip: 0, take: 20 });
    let count = || {
        let Response::Found(found) = read() else { panic!("refused") };
        assert_eq!([found.matched, found.held], [found.summaries.len() as u32; 2]);
        found.held
    };
    assert_eq!(count(), 3);
    door.order(&members[0], Action::Withdraw(all[0].tombstones.clone()));
    assert_eq!(count(), 2);
    door.order(&members[1], Action::Close);
    assert_eq!(count(), 1);
    world::advance(4);
    let Response::Found(found) = read() else { panic!("refused") };
    assert_eq!(found.summaries[0].0, all[2].leases[0].current(now()).expect("a lease").encode());
    assert_ne!(found.summaries[0].0, all[2].leases[0].all()[0].encode());
    world::advance(2);
    assert_eq!(count(), 0);
}

#[test]
#[virtual_time]
fn a_standby_learns_of_a_removal_that_the_network_does_not_carry() {
    let [first, standby] = [0, 1].map(|number| hubs::plain(number, "Sample Guild"));
    let ada = Knack::local("ada");
    ada.json(&["profile", "--claim", "midwife"]);
    for hub in [&first, &standby] {
        ada.json(&["hub", "use", &text(&hub.json(&["hub", "invite"])["link"])]);
    }
    ada.json(&["publish"]);
    let series = || standby.json(&["hub", "status"])["series"].clone();
    assert_eq!(series(), 1);
    first.json(&["hub", "remove", &ada.view()]);
    until("the standby has deleted her series", || (series() == 0).then_some(()));
    assert!(!has_on_disk(&standby.home().join("network"), keys_of(&ada).view.public().as_bytes()));
}
