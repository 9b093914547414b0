//! Every kind of request between nodes, directly and sealed.

use knackmesh_node::network::{self, Event, NetworkConfig, Role, memory::MemoryNetwork};
use knackmesh_protocol::{
    advert::GetAdvert,
    application::{Apply, Complete},
    cell::{Cell, Epoch, Half, Path as CellPath},
    copies::{GetCopies, Original},
    enrolment::Enrol,
    follow_up::{File, Resend},
    forget::Forget,
    hub::{
        moves::Moved,
        request::{Push, Stored},
        sealed::Body,
        withdrawals,
    },
    index_hub::{GetChanges, Position, Probe},
    inquiry::{Inquiry, Nonce, OrText, Purpose, Undertaking},
    key::PublicKey,
    letter::{Letter, Tidings},
    message::{self, Frame, Refusal, Scope},
    notice::NoticeRequest,
    pickup::{Claim, Collect, Secret},
    recall,
    reissue::Reissue,
    request::{Kind, TypedRequest},
    retrieval::{GetSummaries, Tag},
    staff_map::{StaffConsent, Token},
    team::Exchange,
};
use serde::{Deserialize, Serialize};

use super::*;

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

fn kinds() -> impl Iterator<Item = Kind> {
    let kind =
        |name: String| Kind::of(&[&[0xa1][..], &wire::encode(&name), &[0xf6]].concat()).expect("a kind");
    variants::<peer::Request>().into_iter().map(kind)
}

/// The request of a test vector.
fn vector(name: &str) -> Vec<u8> {
    let path = format!("{}/protocol/vectors/message/{name}.json", env!("CARGO_MANIFEST_DIR"));
    let case: Value = serde_json::from_str(&fs::read_to_string(path).expect("a vector")).expect("JSON");
    wire::unhex(&text(&case["request"])).expect("hex")
}

/// Requests of a kind, about her wherever it names anybody. `leases` are hers and the public one.
fn requests(kind: Kind, door: &Door<'_>, signer: &SecretKey, leases: &[Signed<Summary>; 2]) -> Vec<Vec<u8>> {
    let ([hers, public], ids) = (leases, Vec::from_iter(leases.iter().map(Signed::id)));
    let (view, id, own, hub) =
        (hers.body().view(), hers.id(), signer.public(), keys_of(door.hub).node.public());
    let cell = || Cell { skill: midwife(), path: CellPath::ALL, half: Half::First, epoch: Epoch::of(now()) };
    // It says that the sender has nothing.
    let frame = || Frame::new(vec![0x61, 0, 0, 2, 0]).expect("a frame");
    let reconcile = |scope| peer::Request::Reconcile { as_of: now(), frame: frame(), scope }.encode();
    let find = |cell| peer::Request::Find { query: midwives(), limit: 20, skip: 0, cell }.encode();
    let terms = || Undertaking {
        purpose: OrText::Value(Purpose::Hiring),
        retention_days: 30,
        contact: String::new(),
        host: None,
    };
    let inquiry = || {
        let asked =
            Inquiry::new(own, hers, vec![midwife()], terms(), Nonce([1; 32]), now(), now().plus_ms(60_000));
        Signed::sign(asked.expect("an inquiry"), signer)
    };
    let letter = || {
        let written = Letter::write(&inquiry(), own, 1, now(), Tidings::message("A sample message."));
        Signed::sign(written.expect("a letter"), signer)
    };
    let apply = || Apply::new(view, "Midwife".to_owned(), terms(), public.clone());
    let seal = |to: PublicKey, request: Vec<u8>| {
        let message = Sealed::new(signer, to, own, Vec::new(), Body::Request(request)).expect("it fits");
        Push(Stored { at: now(), party: 0, message }).to_request()
    };
    match kind {
        Kind::Find => vec![find(None), find(Some(Box::new(cell())))],
        Kind::Reconcile => {
            [Scope::All, Scope::Withdrawals, Scope::Cell(Box::new(cell()))].map(reconcile).into()
        }
        Kind::Fetch => vec![peer::Request::Fetch { ids }.encode()],
        Kind::Store => vec![peer::Request::Store { cells: vec![cell()], items: Vec::new() }.encode()],
        // A node answers an old tombstone with the newer summary that it holds.
        Kind::Withdraw => {
            let old = Tombstones::sign(&key(1), hers.body().sequence() - 1, now(), now().plus_ms(DAY_MS));
            vec![peer::Request::Withdraw(old.all()[0].clone()).encode()]
        }
        Kind::Rank => vec![Rank { cell: cell(), limit: 20, query: packed() }.to_request()],
        Kind::Refresh => vec![Refresh { known: BTreeSet::new(), limit: 20, query: packed() }.to_request()],
        Kind::Summaries => vec![GetSummaries { ids }.to_request()],
        Kind::Index => vec![Probe::default().to_request()],
        Kind::Changes => vec![GetChanges { after: Position { epoch: 0, serial: 0 } }.to_request()],
        Kind::Notices => vec![NoticeRequest::Fetch { ids }.to_request()],
        Kind::Withdrawals => vec![withdrawals::Request::Compare(frame()).to_request()],
        Kind::Advert => vec![GetAdvert::new(id).to_request()],
        Kind::Hub => {
            let profiles = Action::Profiles { search: search(), skip: 0, take: 20 };
            let actions = [Action::Search(search()), profiles, Action::Summaries(vec![view])];
            actions.map(|action| door.signed(signer, action).to_request()).into()
        }
        Kind::Inquire => vec![peer::Request::Inquire(inquiry()).encode()],
        Kind::Letter => vec![peer::Request::Letter { letter: Box::new(letter()), disclosure: None }.encode()],
        Kind::Recall => vec![peer::Request::Recall(recall::sign(signer, view, now())).encode()],
        Kind::Team => {
            let exchange = Exchange { contract: id, has: Vec::new(), parts: Vec::new(), nodes: Vec::new() };
            vec![peer::Request::Team(Box::new(exchange)).encode()]
        }
        Kind::Survey => vec![vector("survey")],
        Kind::Log => ["log-cosign", "log-held", "log-keep", "log-entries", "log-tell"].map(vector).into(),
        Kind::Apply => vec![apply().to_request()],
        Kind::Application => vec![Complete::new(apply(), letter(), None).to_request()],
        Kind::Attachment => {
            let part = File::after(&letter(), "cv.txt".to_owned(), 1).part(0, vec![b'.']).expect("a part");
            vec![Signed::sign(part, signer).to_request()]
        }
        Kind::LastMessage => vec![letter().to_request()],
        Kind::Resend => vec![Resend::new(inquiry().id(), now(), Vec::new()).to_request()],
        Kind::Moved => vec![Moved::new(vec![door.info().address], now()).to_request()],
        Kind::Forget => vec![Forget::new(vec![view], id).to_request()],
        Kind::Pickup => {
            let claim = Claim { holder: own, node: hub, secret: Secret::new([1; 16]), proof: None };
            vec![Collect(Signed::sign(claim, signer)).to_request()]
        }
        Kind::Enrol => vec![Enrol::new(view, name(0), address(0), now()).to_request()],
        Kind::Copies => vec![GetCopies::new(view, Original::Credential(id.to_string())).to_request()],
        Kind::Reissue => vec![Reissue::new(Vec::new(), id).to_request()],
        Kind::Staff => {
            let (token, stated, certificates) = (Token(id.0.to_vec()), Vec::new(), Vec::new());
            vec![StaffConsent { token, version: 1, until: None, stated, certificates }.to_request()]
        }
        Kind::Sealed => {
            let others = kinds().filter(|other| *other != Kind::Sealed);
            let to_hub =
                others.flat_map(|other| requests(other, door, signer, leases)).map(|one| seal(hub, one));
            to_hub.chain([seal(view, peer::Request::Inquire(inquiry()).encode())]).collect()
        }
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

/// The node with the key `node` sends the hub every kind of request. `signer` signs what is in them.
pub(super) fn ask_everything(
    door: &Door<'_>,
    who: &str,
    signer: &SecretKey,
    node: u8,
    leases: &[Signed<Summary>; 2],
) {
    // The rate limits refill.
    world::sleep(Duration::from_secs(60));
    let mut asked = Vec::new();
    for kind in kinds() {
        let own = requests(kind, door, signer, leases);
        let decoded =
            Vec::from_iter(own.iter().map(|bytes| peer::Request::decode(bytes).map(|one| one.kind())));
        assert!(!own.is_empty() && decoded.iter().all(|one| *one == Ok(kind)), "{kind:?}: {decoded:?}");
        asked.extend(own);
    }
    let (mut finds, mut opened) = (0, 0);
    for (request, mut answer) in asked.iter().zip(answers_to_peer(door.hub, node, asked.clone())) {
        let kind = Kind::of(request).expect("a kind");
        assert_ne!(answer, message::Response::Refused(Refusal::Busy).encode(), "{who}: {kind:?}");
        if let (Kind::Sealed, Ok(sealed)) = (kind, Push::read_response(&answer)) {
            answer = wire::encode(&sealed.open(signer).expect("it is for the sender"));
            opened += 1;
        }
        assert!(!has_marker(&answer) && !contains(&answer, &leases[0].id().0), "{who}: {kind:?}");
        finds += usize::from(contains(&answer, PUBLIC.as_bytes()) || contains(&answer, &leases[1].id().0));
    }
    println!(
        "{who}: {} requests, {finds} find the public profile, {opened} have a sealed answer",
        asked.len()
    );
    assert!(finds >= 5 && opened >= 10, "{who}");
}
