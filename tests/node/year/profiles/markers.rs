//! A profile holds a marker. Everybody who is no reader tries every order, every request between peers and every route.

mod peers;
mod routes;

use std::collections::BTreeSet;

use knackmesh_protocol::{
    growth::Need,
    hub::{
        HubAddress,
        alerts::JobRequest,
        cases::{Ground, Report, Reported, Submission},
        federation::Greeting,
        mirror::ListsWanted,
        pass::Pass,
        postings::Hosting,
        request::DocumentKind,
        rules::VISITOR_CODE_PREFIX,
        sealed::Sealed,
        series::Tombstones,
    },
    limits::LEASE_MAX_MS,
    notice::{Announced, Notice, Posting},
    posting::Details,
    recovery::{Escrow, Recovery},
    request as peer,
    role::{Role as Job, RoleDraft},
    share::FolderKey,
    vault::{Operation, SignInKey},
};
use serde::de::DeserializeOwned;

use super::*;

const MARKER: &str = "zebrafinch";
/// In a public profile. It shows that the requests are such as would find the other.
const PUBLIC: &str = "goldcrest";
/// In the word lists of the two. Each contains its profile's marker, and no search for it meets anything else.
const WORDS: [&str; 2] = ["zebrafinchery", "goldcrestery"];

fn has_marker(bytes: &[u8]) -> bool {
    contains(bytes, MARKER.as_bytes())
}

/// The names of an enum's variants, which serde lists when it meets an unknown one.
fn variants<T: DeserializeOwned + std::fmt::Debug>() -> BTreeSet<String> {
    let error = serde_json::from_str::<T>("\"?\"").expect_err("no variant").to_string();
    let names = BTreeSet::from_iter(error.split('`').skip(3).step_by(2).map(str::to_owned));
    assert!(names.len() > 20, "{error}");
    names
}

fn hosting(signer: &SecretKey, hub: &NodeId) -> Hosting {
    let draft = RoleDraft {
        title: "Midwife".to_owned(),
        must: vec![Need::of(midwife())],
        apply: Some("https://clinic.example/".to_owned()),
        ..RoleDraft::default()
    };
    let details = Details { hub_node: Some(hub.clone()), ..Details::default() };
    let posting =
        Posting { content: Announced::Role(Box::new(Job::try_from(draft).expect("a job"))), details };
    let own = signer.of_notice(0);
    let lease = Notice::sign(posting, signer, &own, now().unix_ms(), LEASE_MAX_MS, now()).expect("a posting");
    Hosting::sign(&lease, String::new(), (signer, &own), signer.public(), false).expect("a series")
}

/// One of each action at least, about her wherever it names anybody. Those that end the signer's mailbox come last.
fn actions(door: &Door<'_>, signer: &SecretKey, hers: &Series) -> Vec<Action> {
    let (hub, lease) = (door.info().address.node, &hers.leases[0].all()[0]);
    let (view, id, own) = (lease.body().view(), lease.id(), node_of(signer));
    let (hub_key, to) = (hub.key().expect("a key"), NodeId::of(&view));
    let message = || Sealed::from_bytes(vec![0; 4096]).expect("a size class");
    let (folder, sign_in) = (|| FolderKey::new(signer, &hub), SignInKey::new([1; 16]));
    let (address, language, code) =
        (|| "sample@example.org".to_owned(), || "en".to_owned(), || view.to_string());
    let list = HideList {
        view: signer.public(),
        issued: now(),
        entries: Vec::new(),
        not_meant: Vec::new(),
        allows_agencies: false,
    };
    let greeting = Greeting {
        address: HubAddress::of(own.clone()),
        name: String::new(),
        asks: false,
        versions: Vec::new(),
    };
    vec![
        Action::Status,
        Action::Search(search()),
        Action::Scores(search()),
        Action::Profiles { search: search(), skip: 0, take: 20 },
        Action::Summaries(vec![view]),
        Action::Outdated(vec![(view, knackmesh_protocol::retrieval::Tag::of(&id))]),
        Action::Proxy { hub: hub.clone(), request: wire::encode(&Request::Info) },
        Action::Put { member: view, message: message(), until: None },
        Action::Receipt { member: view, message: message(), until: None },
        Action::Reply { conversation: view, message: message(), erasure: false, until: None },
        Action::Report { conversation: view, message: message(), due: now() },
        Action::Fetch { member: view },
        Action::Acknowledge { member: view, ids: vec![id] },
        Action::CheckIn { token: id },
        deposit(signer, hers, None),
        Action::Hide(Signed::sign(list, signer)),
        Action::SeenBy,
        Action::Outlook { occupation: Some(midwife()) },
        Action::Host(Box::new(hosting(signer, &hub))),
        Action::InviteCard { card: view, posting: signer.of_notice(0).public() },
        Action::Hosted,
        Action::Unhost { posting: view, tombstone: None },
        Action::Postings { region: None, after: 0 },
        Action::Advert(id),
        Action::Jobs(JobRequest::Posting(view)),
        Action::Jobs(JobRequest::Suggestions),
        Action::Jobs(JobRequest::Search("midwife".to_owned())),
        Action::Jobs(JobRequest::Requiring(vec![midwife()])),
        Action::Jobs(JobRequest::Board { after: None }),
        Action::Upload { folder: folder(), uploads: Vec::new() },
        Action::Folder { folder: folder(), after: None },
        Action::StatusList { folder: folder(), name: "1".to_owned() },
        Action::StatusLists(ListsWanted::new(hub_key, Vec::new(), true)),
        Action::Notify { address: String::new(), language: language() },
        Action::Confirm { code: code() },
        Action::Vouch(id),
        Action::Admit { code: String::new() },
        Action::MailCode { address: address(), language: language(), code: code() },
        Action::MailInvitation { code: code() },
        Action::Forward { to: hub.clone(), request: peer::Request::find(midwives(), 20).encode() },
        Action::Send { to: to.clone(), topic: id, message: message(), notifies: false },
        Action::Poll { to: to.clone(), topic: id, id },
        Action::Retract { to: to.clone(), topic: id },
        Action::Receive { member: Some(view) },
        Action::Respond { id, response: Vec::new() },
        Action::Locate(to),
        Action::Invite,
        Action::Vault { token: sign_in.token(), operation: Operation::Part(id) },
        Action::Lock { pass: Pass::of(&sign_in, &hub, &view), folder: None },
        Action::Escrow { token: sign_in.token(), escrow: Escrow::Nothing },
        Action::Recover(Recovery::Kept(sign_in.token())),
        Action::Issuers,
        Action::Document {
            url: format!("https://{}/jobs", hubs::domain(door.number)),
            kind: DocumentKind::Keys,
        },
        Action::Dial(HubAddress::of(hub.clone())),
        Action::Watch { conversations: vec![view] },
        Action::Announce,
        Action::Directory(hub_key),
        Action::Manifest(hub_key),
        Action::Federation { known: None },
        Action::Lists { directories: vec![hub_key], manifests: vec![hub_key] },
        Action::Excerpts([0].into()),
        Action::Greet(greeting),
        Action::Introduce(Introduction::sign(
            signer,
            signer.public(),
            hub.clone(),
            ["Sample Clinic", "", ""],
        )),
        Action::Submit(Submission::Report(Report::new(Ground::Scam, code(), Reported::Sender(view.did())))),
        Action::Decisions { selective: false },
        Action::WithdrawCase(id),
        Action::Keep { until: now() },
        Action::Remind(Vec::new()),
        Action::Tickets(Vec::new()),
        Action::Guest,
        Action::Join { code: code() },
        Action::Open { code: String::new(), node: own.clone() },
        Action::Resume { node: own },
        Action::Withdraw(Tombstones::sign(signer, 1, now(), now().plus_ms(DAY_MS))),
        Action::Leave,
        Action::Erase { holder: id },
        Action::Close,
    ]
}

#[test]
#[virtual_time]
fn no_order_request_route_or_disk_gives_a_profile_to_anybody_but_a_reader() {
    let (mut guild, _console) = Association::found();
    // The site is a wallet server too, so that it has all routes.
    fs::write(guild.hub.home().join("wallets.toml"), format!("url = '{}'", guild.url(""))).expect("written");
    guild.restart();
    let mut partner = hubs::plain(1, "Sample Union");
    partner.json(&["hub", "partner", &guild.domain()]);
    guild.hub.json(&["hub", "partner", &hubs::domain(1)]);
    let mut index = Knack::local("index");
    index.json(&["node", "config", "set", "hub.index.serve", "true"]);
    index.json(&["node", "config", "set", "hub.without", "['backup', 'mail']"]);
    index.up(guild.hub.listen());

    let (door, ada, bea) = (Door { hub: &guild.hub, number: 0 }, key(1), key(2));
    let hers = door.series_with(&ada, MARKER, &WORDS[..1], Readers::Employers);
    let public = door.series_with(&bea, PUBLIC, &WORDS[1..], Readers::Everybody);
    door.publish(&ada, &hers, None);
    door.publish(&bea, &public, None);
    index.knows(1);

    // A reader gets her, directly and through its own hub.
    let through = Door { hub: &partner, number: 1 };
    let clinic = door.enter(40, "Sample Clinic", &["--name", "Sample Clinic"]);
    let surgery = through.enter(42, "Sample Surgery", &["--name", "Sample Surgery"]);
    let read = || Action::Profiles { search: search(), skip: 0, take: 20 };
    assert!(has_marker(&wire::encode(&door.order(&clinic, read()))));
    until("the partner's employer reads her", || {
        let request = wire::encode(&door.signed(&surgery, read()));
        let response = through.order(&key(43), Action::Proxy { hub: door.info().address.node, request });
        has_marker(&wire::encode(&response)).then_some(())
    });

    // Only a reader can search her words. A full replica searches those that are for everybody.
    let quoted = WORDS.map(|word| format!("\"{word}\""));
    let [for_hers, for_public] = quoted
        .each_ref()
        .map(|text| Search::new(query::parse(text, &ESCO, now()).expect("a query").query, 20, 2000));
    let response = door.order(&clinic, Action::Profiles { search: for_hers.clone(), skip: 0, take: 20 });
    assert_eq!(views_in(&response), [ada.public().to_string()]);
    assert!(contains(&wire::encode(&response), WORDS[0].as_bytes()));
    let counts = [for_hers, for_public].map(|search| match door.order(&key(23), Action::Search(search)) {
        Response::Found(found) => (found.matched, found.summaries.len(), found.cards.len()),
        other => panic!("{other:?}"),
    });
    assert_eq!(counts, [(0, 0, 0), (1, 1, 0)]);
    assert_eq!(quoted.map(|text| index.finds(&text).len()), [0, 1]);

    door.open(&key(20), door.code(&[]));
    door.open(&key(21), format!("{VISITOR_CODE_PREFIX}{}", node_of(&key(41))));
    let unconfirmed = door.enter(50, "Sample Works", &["--employer"]);
    let barred = door.enter(52, "Sample Agency", &["--name", "Sample Agency"]);
    guild.hub.json(&["hub", "organisation", "Sample Agency", "--bar", "--reason", "A sample reason."]);
    let school = door.enter(54, "Sample College", &["--name", "Sample College", "--school"]);

    // Before the orders, which end memberships.
    let leases = [&hers, &public].map(|series| series.leases[0].current(now()).expect("a lease").clone());
    for (who, signer, node) in [
        ("a stranger", 22, 22),
        ("a member", 20, 20),
        ("a visitor", 21, 21),
        ("an unconfirmed organisation", 50, 51),
        ("a barred organisation", 52, 53),
        ("the node of a reader", 41, 41),
    ] {
        peers::ask_everything(&door, who, &key(signer), node, &leases);
    }

    let all = [
        ("a stranger", key(22)),
        ("a member", key(20)),
        ("a visitor", key(21)),
        ("an unconfirmed organisation", unconfirmed),
        ("a barred organisation", barred),
        ("a school", school),
        ("the node of a reader", key(41)),
        ("the partner", keys_of(&partner).node),
    ];
    let plain = |name: &str| name.replace('_', "").to_lowercase();
    let declared = BTreeSet::from_iter(variants::<Action>().iter().map(|name| plain(name)));
    for (who, signer) in &all {
        let mut sent = BTreeSet::new();
        for action in actions(&door, signer, &hers) {
            let name = plain(format!("{action:?}").split([' ', '(']).next().expect("a name"));
            let response = door.order(signer, action);
            let bytes = wire::encode(&response);
            assert!(!has_marker(&bytes) && !matches!(response, Response::Scores(_)), "{who}: {name}");
            assert!((*who, name.as_str()) != ("a stranger", "search") || contains(&bytes, PUBLIC.as_bytes()));
            sent.insert(name);
        }
        assert_eq!(sent, declared, "add the new action to `actions`");
    }

    routes::ask_everything(&guild, [ada.public(), bea.public()]);
    assert!(has_marker(&wire::encode(&door.order(&clinic, read()))), "she was there to be found");

    // Not even her withdrawal leaves the hub.
    assert!(has_on_disk(guild.hub.home(), WORDS[0].as_bytes()));
    assert!(!has_on_disk(&guild.hub.home().join("network"), MARKER.as_bytes()));
    door.order(&ada, Action::Withdraw(hers.tombstones.clone()));
    settle();
    for other in [&mut partner, &mut index] {
        other.stop();
        assert!(
            has_on_disk(other.home(), PUBLIC.as_bytes()) && !has_on_disk(other.home(), MARKER.as_bytes())
        );
        assert!(!has_on_disk(other.home(), &hers.tombstones.all()[0].id().0));
    }
}
