//! A profile holds a marker. Everybody who is no reader tries every order, every request between peers and every route.

use std::collections::BTreeSet;

use knackmesh_http::internals::route_table;
use knackmesh_node::network::{self, Event, NetworkConfig, Role, memory::MemoryNetwork};
use knackmesh_protocol::{
    advert::GetAdvert,
    cell::{Cell, Epoch, Half, Path as CellPath},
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
        withdrawals,
    },
    id::Id,
    index_hub::{GetChanges, Position, Probe},
    limits::LEASE_MAX_MS,
    message::{Frame, Scope},
    notice::{Announced, Notice, NoticeRequest, Posting},
    posting::Details,
    recovery::{Escrow, Recovery},
    request::{self as peer, Kind, TypedRequest},
    retrieval::{GetSummaries, Tag},
    role::{Role as Job, RoleDraft},
    share::FolderKey,
    vault::{Operation, SignInKey},
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use super::*;

const MARKER: &str = "zebrafinch";
/// In a public profile. It shows that the requests are such as would find the other.
const PUBLIC: &str = "goldcrest";
/// The `.route(` calls of a hub's site. With a new one, add its path to `paths_of_site`.
const SITE_ROUTES: usize = 38;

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
    let list = HideList { view: signer.public(), issued: now(), entries: Vec::new(), allows_agencies: false };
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

/// A query in one stored block of DEFLATE.
#[derive(Serialize, Deserialize)]
struct Packed {
    #[serde(with = "wire::bytes")]
    deflated: Vec<u8>,
    reach: u16,
}

#[derive(Serialize, Deserialize)]
struct Rank {
    cell: Cell,
    limit: u16,
    query: Packed,
}

impl TypedRequest for Rank {
    const KIND: Kind = Kind::Rank;
    type Response = ();
}

#[derive(Serialize, Deserialize)]
struct Refresh {
    known: BTreeSet<Tag>,
    limit: u16,
    query: Packed,
}

impl TypedRequest for Refresh {
    const KIND: Kind = Kind::Refresh;
    type Response = ();
}

fn packed() -> Packed {
    let bytes = wire::encode(&midwives());
    let length = u16::try_from(bytes.len()).expect("short");
    Packed {
        deflated: [&[1][..], &length.to_le_bytes(), &(!length).to_le_bytes(), &bytes].concat(),
        reach: 0,
    }
}

/// The requests of a kind by which a peer could learn of these summaries.
fn requests(kind: Kind, door: &Door<'_>, ids: &[Id], hers: &Series) -> Vec<Vec<u8>> {
    let cell = Cell { skill: midwife(), path: CellPath::ALL, half: Half::First, epoch: Epoch::of(now()) };
    // It says that the sender has nothing.
    let frame = || Frame::new(vec![0x61, 0, 0, 2, 0]).expect("a frame");
    let reconcile = |scope| peer::Request::Reconcile { as_of: now(), frame: frame(), scope }.encode();
    let find = |cell| peer::Request::Find { query: midwives(), limit: 20, skip: 0, cell }.encode();
    let old = Tombstones::sign(&key(1), hers.first().sequence() - 1, now(), now().plus_ms(DAY_MS));
    match kind {
        Kind::Find => vec![find(None), find(Some(Box::new(cell)))],
        Kind::Reconcile => {
            [Scope::All, Scope::Withdrawals, Scope::Cell(Box::new(cell))].map(reconcile).into()
        }
        Kind::Fetch => vec![peer::Request::Fetch { ids: ids.to_vec() }.encode()],
        Kind::Store => vec![peer::Request::Store { cells: vec![cell], items: Vec::new() }.encode()],
        // A node answers an old tombstone with the newer summary that it holds.
        Kind::Withdraw => vec![peer::Request::Withdraw(old.all()[0].clone()).encode()],
        Kind::Rank => vec![Rank { cell, limit: 20, query: packed() }.to_request()],
        Kind::Refresh => vec![Refresh { known: BTreeSet::new(), limit: 20, query: packed() }.to_request()],
        Kind::Summaries => vec![GetSummaries { ids: ids.to_vec() }.to_request()],
        Kind::Index => vec![Probe::default().to_request()],
        Kind::Changes => vec![GetChanges { after: Position { epoch: 0, serial: 0 } }.to_request()],
        Kind::Notices => vec![NoticeRequest::Fetch { ids: ids.to_vec() }.to_request()],
        Kind::Withdrawals => vec![withdrawals::Request::Compare(frame()).to_request()],
        Kind::Advert => vec![GetAdvert::new(ids[0]).to_request()],
        Kind::Hub => vec![door.signed(&key(99), Action::Search(search())).to_request()],
        // These are for the node's owner, as a holder, an employer, an issuer or a log. None names a query or a summary.
        Kind::Inquire
        | Kind::Letter
        | Kind::Recall
        | Kind::Team
        | Kind::Survey
        | Kind::Log
        | Kind::Sealed
        | Kind::Apply
        | Kind::Application
        | Kind::Attachment
        | Kind::LastMessage
        | Kind::Resend
        | Kind::Moved
        | Kind::Forget
        | Kind::Pickup
        | Kind::Enrol
        | Kind::Copies
        | Kind::Reissue
        | Kind::Staff => Vec::new(),
    }
}

/// What a hub answers to a node with this key.
fn answers_to_peer(hub: &Knack, seed: u8, requests: Vec<Vec<u8>>) -> Vec<Vec<u8>> {
    let (peer, addresses) = (node_of(&keys_of(hub).node), hub.listen().to_vec());
    let config =
        NetworkConfig { key_seed: [seed; 32], discovery: false, upnp: false, ..NetworkConfig::default() };
    world::block_on(async {
        let started = world::simulation().with(|all: &mut MemoryNetwork| all.start(config, &Role::Peer, now));
        let ((network, mut events), mut answers) = (started.expect("a network"), Vec::new());
        for bytes in requests {
            let (peer, addresses) = (peer.clone(), addresses.clone());
            network.send(network::Command::Request { token: 1, peer, addresses, bytes }).await.expect("sent");
            answers.push(loop {
                if let Event::Response { result, .. } = events.recv().await.expect("an event") {
                    break result.expect("a response");
                }
            });
        }
        answers
    })
}

fn paths_of_site(view: &str) -> Vec<String> {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/http");
    let files = fs::read_dir(sources.join("hub")).expect("a folder").flatten().map(|entry| entry.path());
    let texts = files.chain([sources.join("check.rs")]).filter_map(|file| fs::read_to_string(file).ok());
    assert_eq!(texts.map(|text| text.matches(".route(").count()).sum::<usize>(), SITE_ROUTES);
    let paths = "/ /about /join /workspace.js /privacy /imprint /rules /style.css /logo.png /hub/2 /.well-known/knack \
        /brand.css /healthz /jobs /jobs/* /jobs.rss /sitemap.xml /robots.txt /report /hire /check /case/* /hide/* /unsubscribe/* \
        /no-certificates/* /alerts/stop/* /app /app/ /app/* /app/files/* /app/offline.js /app/manifest.json /c/* /c/*/file \
        /c/*/status /my/* /status/*/* /status-lists/*";
    paths
        .split_whitespace()
        .map(|path| format!("{}?q=midwife&profile={view}", path.replace('*', view)))
        .collect()
}

#[test]
#[virtual_time]
fn no_order_request_route_or_disk_gives_a_profile_to_anybody_but_a_reader() {
    let (guild, mut console) = Association::found();
    let mut partner = hubs::plain(1, "Sample Union");
    partner.json(&["hub", "partner", &guild.domain()]);
    guild.hub.json(&["hub", "partner", &hubs::domain(1)]);
    let mut index = home("index");
    index.json(&["node", "config", "set", "hub.index.serve", "true"]);
    index.json(&["node", "config", "set", "hub.without", "['backup', 'mail']"]);
    index.up(guild.hub.listen());

    let (door, ada, bea) = (Door { hub: &guild.hub, number: 0 }, key(1), key(2));
    let (hers, public) =
        (door.series(&ada, MARKER, Readers::Employers), door.series(&bea, PUBLIC, Readers::Everybody));
    door.publish(&ada, &hers, None);
    door.publish(&bea, &public, None);
    index.knows(1);
    let ids = [&hers, &public].map(|series| series.leases[0].current(now()).expect("a lease").id());
    let has_marker = |bytes: &[u8]| contains(bytes, MARKER.as_bytes());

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

    door.open(&key(20), door.code(&[]));
    door.open(&key(21), format!("{VISITOR_CODE_PREFIX}{}", node_of(&key(41))));
    let unconfirmed = door.enter(50, "Sample Works", &["--employer"]);
    let barred = door.enter(52, "Sample Agency", &["--name", "Sample Agency"]);
    guild.hub.json(&["hub", "organisation", "Sample Agency", "--bar", "--reason", "A sample reason."]);
    let school = door.enter(54, "Sample College", &["--name", "Sample College", "--school"]);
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
        let (hub, mut sent) = (door.info().address.node, BTreeSet::new());
        for action in actions(&door, signer, &hers) {
            let name = plain(format!("{action:?}").split([' ', '(']).next().expect("a name"));
            let order = door.signed(signer, action);
            let proxied = Action::Proxy { hub: hub.clone(), request: wire::encode(&order) };
            for response in [door.ask(&order), door.order(signer, proxied)] {
                let bytes = wire::encode(&response);
                assert!(!has_marker(&bytes) && !matches!(response, Response::Scores(_)), "{who}: {name}");
                assert!(
                    (*who, name.as_str()) != ("a stranger", "search") || contains(&bytes, PUBLIC.as_bytes())
                );
            }
            sent.insert(name);
        }
        assert_eq!(sent, declared, "add the new action to `actions`");
    }

    // A stranger's node, and that of a reader.
    let kinds = variants::<peer::Request>()
        .into_iter()
        .map(|name| Kind::of(&[&[0xa1][..], &wire::encode(&name), &[0xf6]].concat()).expect("a kind"));
    let asked = Vec::from_iter(kinds.flat_map(|kind| requests(kind, &door, &ids, &hers)));
    for seed in [23, 41] {
        let answers = answers_to_peer(&guild.hub, seed, asked.clone());
        assert!(answers.iter().all(|bytes| !has_marker(bytes) && !contains(bytes, &ids[0].0)));
        let finds =
            answers.iter().filter(|bytes| contains(bytes, PUBLIC.as_bytes()) || contains(bytes, &ids[1].0));
        assert!(finds.count() >= 6);
    }

    let view = ada.public().to_string();
    let mut visitor = Browser::open(&guild.url("/"));
    assert!(!visitor.crawl().values().any(|page| has_marker(page)));
    for path in paths_of_site(&view) {
        assert!(!has_marker(&visitor.file_at(&guild.url(&path))), "{path}");
    }
    let mut desk = guild.open_workspace(&mut console, "Sample Hospital", RECRUITER, false);
    guild.hub.json(&["hub", "readers", "Sample Hospital", "--hires", "no"]);
    desk.go(&guild.work("/hire/new")).fill("Job advert", twins::ADVERT).press("Read the advert");
    desk.press("Save and find matches");
    desk.go(&guild.work("/find")).fill("Job title or skills", "midwife").press("Search").sees(PUBLIC);
    assert!(!desk.crawl().values().any(|page| has_marker(page)));
    for route in route_table().iter().filter(|route| !route.is_change) {
        for value in ["1", view.as_str()] {
            let parts = route.path.split('/').map(|part| if part.starts_with('{') { value } else { part });
            let path = Vec::from_iter(parts).join("/");
            assert!(!has_marker(&desk.file_at(&guild.work(&path))), "{path}");
        }
    }

    // Not even her withdrawal leaves the hub.
    assert!(has_on_disk(guild.hub.home(), MARKER.as_bytes()));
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
