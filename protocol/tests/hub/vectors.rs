//! Walks `protocol/vectors/hub`, and holds the schema to the wire. `KNACK_BLESS=1` rewrites the files, otherwise they are compared.

use std::{collections::BTreeMap, env, fs, path::PathBuf};

use cddl::validate_cbor_from_slice;
use knackmesh_protocol::{
    forget::{Forget, Forgotten},
    hub::{
        HubAddress,
        alerts::JobRequest,
        audience::{Hidden, HideList, Sighting},
        mirror::{ListsWanted, tag_of},
        moves::Moved,
        pass::Pass,
        request::{Action, HostedIssuer, Order, Request, Response},
        sealed::{Body, Sealed, conversation_key},
        succession::{Succession, latest},
        withdrawals,
    },
    id::Id,
    key::{PublicKey, SecretKey},
    limits::HUB_CHALLENGE_TTL_MS,
    pickup::{Secret, Voucher},
    request::TypedRequest,
    signed::Signed,
    vault::SignInKey,
    wire::{self, hex},
};
use serde_json::{Value, json};

use super::{rules_fixture::*, rules_succession::proposal};

/// Bytes as a case states them. A long run of zeros is a repetition.
fn stated(bytes: &[u8]) -> Value {
    let Some(from) = bytes.windows(64).position(|part| part == [0; 64]) else { return json!(hex(bytes)) };
    let times = bytes[from..].iter().take_while(|byte| **byte == 0).count();
    json!([hex(&bytes[..from]), { "repeat": "00", "times": times }, stated(&bytes[from + times..])])
}

fn bytes(value: &Value) -> Vec<u8> {
    match value {
        Value::String(digits) => wire::unhex(digits).unwrap(),
        Value::Array(parts) => parts.iter().flat_map(bytes).collect(),
        part => bytes(&part["repeat"]).repeat(usize::try_from(part["times"].as_u64().unwrap()).unwrap()),
    }
}

fn referral() -> Value {
    use knackmesh_protocol::hub::cases::{Ground, Report, Reported, Submission};
    let report = Report::new(Ground::Scam, String::new(), Reported::Sender(key(9).did()));
    let both =
        [Submission::SharedReport(report.clone()), Submission::Referral { reference: Id([7; 32]), report }];
    json!(both.map(|submission| order(0, 4, Action::Submit(submission))))
}

fn secret(value: &Value) -> SecretKey {
    SecretKey::from_seed(bytes(value).try_into().unwrap())
}

fn outcome(case: &Value) -> Value {
    if let Some(request) = case.get("forget").map(bytes) {
        return match Forget::from_request(&request) {
            Some(one) => {
                let courses = Vec::from_iter(one.courses.iter().map(|course| hex(course.as_bytes())));
                json!({ "courses": courses, "nonce": hex(&one.nonce.0) })
            }
            None => json!({ "error": "illegal" }),
        };
    }
    if let Some(encoded) = case.get("voucher").map(bytes) {
        let Ok(voucher) = wire::decode::<Signed<Voucher>>(&encoded, encoded.len()) else {
            return json!({ "error": "illegal" });
        };
        let pickup = Secret::new(bytes(&case["pickup_secret"]).try_into().unwrap());
        let subject =
            Voucher::subject(&pickup, &PublicKey::from_bytes(bytes(&case["holder"]).try_into().unwrap()));
        let covers = voucher.body().covers(subject, case["address"].as_str().unwrap());
        return json!({ "hub": hex(voucher.body().hub.as_bytes()), "subject": hex(&subject.0), "covers": covers });
    }
    if let Some(link) = case.get("sign_in_key").map(bytes) {
        let view = PublicKey::from_bytes(bytes(&case["view"]).try_into().unwrap());
        let pass = Pass::of(&SignInKey::new(link.try_into().unwrap()), &node(&hub_key()), &view);
        return json!({ "pass": hex(&wire::encode(&pass)) });
    }
    if let Some(inquiry) = case.get("inquiry") {
        let key = conversation_key(&secret(&case["secret"]), Id(bytes(inquiry).try_into().unwrap()));
        return json!({ "conversation": hex(key.public().as_bytes()) });
    }
    if let Some(encoded) = case.get("successors").map(bytes) {
        let all: Vec<Succession> = wire::decode(&encoded, encoded.len()).unwrap();
        let last = latest(&all, &case["did"].as_str().unwrap().parse().unwrap());
        return match all.iter().all(Succession::is_legal) {
            true => json!({ "successor": last.map(|one| &one.new) }),
            false => json!({ "error": "illegal" }),
        };
    }
    if let Some(sealed) = case.get("sealed") {
        return match Sealed::from_bytes(bytes(sealed))
            .and_then(|sealed| sealed.open(&secret(&case["secret"])))
        {
            Ok(message) => json!({ "message": hex(&wire::encode(&message)) }),
            Err(_) => json!({ "error": "illegal" }),
        };
    }
    let mut bench = Bench::new();
    let step = |step: &Value| {
        bench.wait(start().plus_ms(step["at_ms"].as_u64().unwrap()).since_ms(bench.now));
        let mut outcome = json!({});
        if let Some(request) = step.get("request") {
            outcome["response"] = match bench.send(&party(1), &bytes(request)) {
                Response::Messages { messages, .. } => {
                    json!({ "messages": messages.iter().map(|stored| stored.message.id()).collect::<Vec<_>>() })
                }
                other => json!(other),
            };
        }
        let announced: Vec<_> = bench.announcements().iter().map(Signed::id).collect();
        if !announced.is_empty() {
            outcome["announced"] = json!(announced);
        }
        outcome
    };
    json!({ "steps": case["steps"].as_array().unwrap().iter().map(step).collect::<Vec<_>>() })
}

fn order(at_ms: u64, signer: u8, action: Action) -> Value {
    let mut bench = Bench::new();
    bench.wait(at_ms);
    json!({ "at_ms": at_ms, "request": stated(&bench.signed(&key(signer), action)) })
}

fn greeting() -> Action {
    let sender = super::rules_partners::hub(4);
    let mut greeting = sender.hub.greeting(&sender.storage).unwrap();
    greeting.versions.push((hub_key().public(), None, None));
    Action::Greet(greeting)
}

fn chain(description: &str, pairs: &[(u8, u8)]) -> Value {
    let approved = |&(old, new): &(u8, u8)| {
        let mut one = proposal(old, new, false);
        (one.hub, one.at) = (hub_key().public(), start());
        one
    };
    let all = Vec::from_iter(pairs.iter().map(approved));
    json!({ "description": description, "successors": hex(&wire::encode(&all)), "did": key(9).did() })
}

fn status_lists() -> Action {
    Action::StatusLists(ListsWanted::new(hub_key().public(), vec![tag_of("a sample list")], true))
}

fn forget() -> Forget {
    Forget::new(vec![key(5).public(), key(6).public()], Id([7; 32]))
}

fn voucher() -> Signed<Voucher> {
    Voucher::sign(&hub_key(), Voucher::subject(&Secret::new([1; 16]), &key(2).public()), "ada@example.org")
}

fn pass() -> Pass {
    Pass::of(&SignInKey::new([1; 16]), &node(&hub_key()), &key(1).public())
}

/// Erasure requests, vouchers and passes.
fn account_cases() -> Vec<(&'static str, Value)> {
    let asked =
        |description: &str, request: &[u8]| json!({ "description": description, "forget": hex(request) });
    let request = forget().to_request();
    let mut misnamed = request.clone();
    misnamed[request.windows(5).position(|word| word == b"nonce").unwrap()] = b'o';
    let vouched = |description: &str, voucher: &[u8], holder: u8, address: &str| {
        json!({ "description": description, "voucher": hex(voucher), "pickup_secret": hex(&[1; 16]),
            "holder": hex(key(holder).public().as_bytes()), "address": address })
    };
    let signed = wire::encode(&voucher());
    let mut forged = signed.clone();
    *forged.last_mut().unwrap() ^= 1;
    let passed = |description: &str, view: u8| json!({ "description": description, "sign_in_key": hex(&[1; 16]), "view": hex(key(view).public().as_bytes()) });
    let steps = |description: &str, steps: Value| json!({ "description": description, "steps": steps });
    let open = order(0, 1, opening(&key(1), ""));
    let lock = order(0, 1, Action::Lock { pass: pass(), folder: None });
    vec![
        ("forget", asked("an erasure with two enrolments", &request)),
        ("forget-no-courses", asked("one without any", &Forget::new(Vec::new(), Id([7; 32])).to_request())),
        ("bad-forget-field", asked("an unknown field in place of the nonce", &misnamed)),
        ("voucher", vouched("the case of an address is ignored", &signed, 2, "Ada@Example.org")),
        ("voucher-other-address", vouched("it is for another address", &signed, 2, "eve@example.org")),
        ("voucher-other-holder", vouched("it is for another holder", &signed, 4, "ada@example.org")),
        ("bad-voucher-bit", vouched("one bit is flipped", &forged, 2, "ada@example.org")),
        (
            "vouch-absent",
            steps("a member without an address", json!([open, order(0, 1, Action::Vouch(Id([7; 32])))])),
        ),
        ("pass", passed("the pass of a profile at the hub", 1)),
        ("pass-other-view", passed("another profile has another pass", 2)),
        ("lock-refused", steps("a lock outside a `rekey`", json!([open, lock]))),
        (
            "erase-closed",
            steps(
                "a view without a mailbox",
                json!([order(0, 1, Action::Issuers), order(0, 1, Action::Erase { holder: Id([7; 32]) })]),
            ),
        ),
    ]
}

fn cases() -> Vec<(&'static str, Value)> {
    let (view, conversation) = (key(1), key(4).public());
    let member = view.public();
    let open = order(0, 1, opening(&view, ""));
    let put = |at_ms, n| order(at_ms, 4, Action::Put { member, message: message(n), until: None });
    let fetch = |at_ms, signer| order(at_ms, signer, Action::Fetch { member });
    let reply =
        |n, erasure| order(0, 1, Action::Reply { conversation, message: message(n), erasure, until: None });
    let large = order(0, 4, Action::Put { member, message: message_of(9, 256 * 1024), until: None });
    let acknowledge = order(0, 1, Action::Acknowledge { member, ids: vec![message(1).id()] });
    let series = series(&view, start(), 9);
    let days = |days: u64| json!({ "at_ms": days * DAY_MS });
    let late = json!({ "at_ms": HUB_CHALLENGE_TTL_MS + 1, "request": open["request"] });
    let steps = |description: &str, steps: Value| json!({ "description": description, "steps": steps });

    let sealed =
        Sealed::new(&key(2), member, conversation, Vec::new(), Body::Request(b"request".to_vec())).unwrap();
    let moved = Moved::new(vec![HubAddress::of(node(&hub_key()))], start()).to_request();
    let moved =
        Sealed::new(&view, key(2).public(), key(2).public(), Vec::new(), Body::Request(moved)).unwrap();
    let board = order(0, 4, Action::Jobs(JobRequest::Board { after: None }));
    let summaries = order(0, 4, Action::Summaries(vec![member; 17]));
    let mut flipped = sealed.as_bytes().to_vec();
    flipped[100] ^= 1;
    let opened = |description: &str, receiver: u8, sealed: &[u8]| json!({ "description": description, "secret": hex(&[receiver; 32]), "sealed": hex(sealed) });
    let derived = json!({ "description": "the key of a conversation", "secret": hex(&[2; 32]), "inquiry": hex(&[7; 32]) });
    vec![
        ("conversation-key", derived),
        (
            "sealed",
            opened("a request, sealed by the key whose seed is the byte 02, 32 times", 1, sealed.as_bytes()),
        ),
        (
            "status-lists",
            steps("a hub without issuers has no status lists", json!([order(0, 4, status_lists())])),
        ),
        ("moved", opened("a member's change of address", 2, moved.as_bytes())),
        ("board", steps("anybody can read the board", json!([board]))),
        ("summaries-refused", steps("one view too many", json!([summaries]))),
        ("referral", steps("a report that may be passed on, and one that was", referral())),
        ("bad-sealed-bit", opened("one bit is flipped", 1, &flipped)),
        (
            "following",
            steps(
                "a follower reads a hub without partners",
                json!([
                    order(0, 1, Action::Federation { known: None }),
                    order(
                        0,
                        1,
                        Action::Lists { directories: vec![hub_key().public()], manifests: vec![member] }
                    ),
                    order(0, 1, Action::Excerpts([7].into())),
                    order(0, 1, Action::Excerpts((0..=512).collect())),
                ]),
            ),
        ),
        ("bad-sealed-receiver", opened("it is for somebody else", 5, sealed.as_bytes())),
        ("bad-sealed-size", opened("its length is no size class", 1, &sealed.as_bytes()[..128])),
        (
            "greeting",
            steps(
                "a hub answers a greeting with the lists that it names, and refuses one in another hub's name",
                json!([
                    order(0, 4, greeting()),
                    order(0, 5, greeting()),
                    order(0, 4, Action::Manifest(key(4).public()))
                ]),
            ),
        ),
        ("succession-twice", chain("a key was replaced twice", &[(21, 31), (9, 21)])),
        ("succession-cycle", chain("a cycle gives no successor", &[(21, 9), (9, 21)])),
        ("bad-succession-same", chain("a key replaces itself", &[(9, 9)])),
        ("challenge", steps("a challenge expires", json!([late]))),
        (
            "delivery",
            steps(
                "a message waits until it is acknowledged, and its repeat is not delivered",
                json!([
                    open,
                    put(0, 1),
                    fetch(0, 1),
                    fetch(0, 1),
                    acknowledge,
                    put(DAY_MS, 1),
                    fetch(DAY_MS, 1)
                ]),
            ),
        ),
        (
            "stranger",
            steps(
                "a stranger's limits hold without a mailbox too",
                json!([large, put(0, 1), put(0, 2), put(0, 3), put(0, 4), put(0, 5), put(0, 6), put(0, 1)]),
            ),
        ),
        (
            "established",
            steps(
                "a reply lifts the limit of size",
                json!([open, large, reply(1, false), large, fetch(0, 4)]),
            ),
        ),
        (
            "erasure",
            steps(
                "an erasure request outlives the mailbox",
                json!([
                    open,
                    reply(1, false),
                    reply(2, true),
                    order(0, 1, Action::Close),
                    fetch(300 * DAY_MS, 4)
                ]),
            ),
        ),
        (
            "series",
            steps(
                "leases are announced when they are due, and not after a withdrawal",
                json!([
                    open,
                    order(0, 1, deposit(&series)),
                    days(2),
                    days(4),
                    order(5 * DAY_MS, 1, Action::Withdraw(series.tombstones.clone())),
                    order(5 * DAY_MS, 1, deposit(&series)),
                    days(7),
                ]),
            ),
        ),
    ]
}

#[test]
fn the_files_are_the_cases_with_their_outcomes() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../vectors/hub");
    let written = cases().into_iter().chain(account_cases()).map(|(name, mut case)| {
        case["expect"] = outcome(&case);
        assert_eq!(case["expect"].get("error").is_some(), name.starts_with("bad-"), "{name}");
        (folder.join(format!("{name}.json")), format!("{case:#}\n"))
    });
    let written: BTreeMap<PathBuf, String> = written.collect();
    if env::var_os("KNACK_BLESS").is_some() {
        fs::create_dir_all(&folder).unwrap();
        written.iter().for_each(|(path, text)| fs::write(path, text).unwrap());
    }
    assert_eq!(fs::read_dir(&folder).unwrap().count(), written.len());
    for (path, text) in written {
        assert!(
            fs::read_to_string(&path).unwrap() == text,
            "{} changed; KNACK_BLESS=1 rewrites it",
            path.display()
        );
    }
}

/// Validates all samples as one map, since reading the schema takes a second.
pub(super) fn validate(samples: &[(&str, Vec<u8>)]) -> Result<(), String> {
    let (mut rule, mut document) = (String::new(), vec![0xb8, u8::try_from(samples.len()).unwrap()]);
    for (number, (name, bytes)) in samples.iter().enumerate() {
        rule += &format!("\"{number}\": {name},\n");
        document.extend(wire::encode(&number.to_string()).iter().chain(bytes));
    }
    let schema = format!("document = {{\n{rule}}}\n{}", include_str!("../../schema.cddl"));
    validate_cbor_from_slice(&schema, &document, None).map_err(|error| error.to_string())
}

#[test]
fn every_wire_type_is_as_the_schema_says() {
    let (view, to, id) = (key(1), node(&key(4)), Id([7; 32]));
    let (member, series) = (view.public(), series(&view, start(), 5));
    let mut address = HubAddress::of(to.clone());
    address.addresses = vec!["/dns/guild.example/tcp/4747".to_owned()];
    address.url = Some("https://guild.example".to_owned());
    let (leases, tombstones) = (series.leases[0].clone(), series.tombstones.clone());
    let mut bench = Bench::new();
    let (info, mut samples) = (bench.hub.info(start()), Vec::new());
    let mut responses =
        vec![Response::Info(info.clone()), Response::Forwarded(vec![1]), Response::Addresses(Vec::new())];
    for action in [
        opening(&view, ""),
        Action::Status,
        greeting(),
        Action::Manifest(hub_key().public()),
        Action::Join { code: "code".to_owned() },
        Action::Put { member, message: message(1), until: None },
        Action::Receipt { member, message: message(2), until: None },
        Action::Reply { conversation: key(4).public(), message: message(3), erasure: false, until: None },
        status_lists(),
        Action::Fetch { member },
        Action::Summaries(vec![member]),
        Action::Outdated(vec![(member, knackmesh_protocol::retrieval::Tag::of(&id))]),
        Action::Jobs(JobRequest::Board { after: Some(member) }),
        Action::Acknowledge { member, ids: vec![id] },
        Action::Deposit {
            leases,
            tombstones: tombstones.clone(),
            standby_for: Some(address.clone()),
            standby: Some(address.clone()),
            partners: true,
            hidden: None,
            card: None,
        },
        Action::Scores(super::rules_reading::search()),
        Action::Profiles { search: super::rules_reading::search(), skip: 1, take: 2 },
        Action::Withdraw(tombstones.clone()),
        Action::Notify { address: "ada@example.org".to_owned(), language: "en".to_owned() },
        Action::Confirm { code: "12345678".to_owned() },
        Action::Forward { to: to.clone(), request: vec![1] },
        Action::Close,
        Action::Locate(to.clone()),
    ] {
        let order = Order::sign(&view, node(&hub_key()), info.challenge, action).unwrap();
        samples.push(("hub-order", order.bytes().to_vec()));
        let response = bench.send(&party(1), &wire::encode(&Request::Order(order)));
        if !responses.contains(&response) {
            responses.push(response);
        }
    }
    responses.push(bench.order(&key(4), greeting()));
    let scores = knackmesh_protocol::hub::request::Scores {
        matched: 2,
        held: 3,
        best: vec![9, 8],
        limit_until: Some(start()),
    };
    responses.extend([Response::Scores(scores), Response::Outdated(vec![member])]);
    bench
        .hub
        .choose_partner(&mut bench.storage, bench.now, address.clone(), "", Default::default())
        .unwrap()
        .unwrap();
    let manifest = bench.hub.manifest(&bench.storage, &hub_key().public()).unwrap().unwrap();
    samples.push(("hub-manifest", manifest.bytes().to_vec()));
    let period = serde_json::json!({ "from": 20_458, "to": 20_464, "postings": 30, "employers": 6 });
    let share = serde_json::json!({ "permille": 250, "postings": 8, "employers": 2 });
    let trends = serde_json::json!({ "trends": {
        "sample": period, "occupations": [], "later": period, "has_enough_data": false, "incomplete_weeks": 0,
        "intervals": [period, period], "skills_total": 1,
        "skills": [{ "skill": "urn:example:sql", "label": "SQL", "trend": "too_little_data", "earlier": share,
            "later": share, "employers": 2, "series": [null, 250] }],
    } });
    responses.push(serde_json::from_value(trends).unwrap());
    let query = serde_json::json!({ "trends": { "since": 20_458, "scope": "profile", "top": 10 } });
    let action = Action::Jobs(serde_json::from_value(query).unwrap());
    samples.push((
        "hub-order",
        Order::sign(&view, node(&hub_key()), info.challenge, action).unwrap().bytes().to_vec(),
    ));
    samples.extend(responses.iter().map(|response| ("hub-response", wire::encode(response))));
    samples.push(("hub-request", wire::encode(&Request::Info)));
    samples.push(("succession", wire::encode(&proposal(9, 21, true))));
    samples.push(("hub-request", bench.signed(&view, Action::Status)));
    for body in [
        Body::Request(vec![1]),
        Body::Response { request: id, bytes: vec![1] },
        Body::Unsealed { node: to, bytes: vec![1] },
    ] {
        let message =
            Sealed::new(&view, member, member, vec![address.clone()], body).unwrap().open(&view).unwrap();
        samples.push(("mailbox-message", wire::encode(&message)));
    }
    samples.push(("moved", wire::encode(&Moved::new(vec![address.clone()], start()))));
    samples.push(("withdrawals-request", wire::encode(&withdrawals::Request::Offer(vec![tombstones]))));
    samples.push(("withdrawals-response", wire::encode(&withdrawals::Response::Taken)));
    samples.push(("forget-request", wire::encode(&forget())));
    samples
        .extend([Forgotten::Done, Forgotten::Unavailable].map(|one| ("forget-answer", wire::encode(&one))));
    let picked = Hidden::Organisation { did: key(9).did(), name: "Sample Inn".to_owned() };
    let entries = vec![picked, Hidden::Name("Sample".to_owned()), Hidden::Domain("inn.example".to_owned())];
    let hidden = Signed::sign(
        HideList { view: member, issued: start(), entries, not_meant: Vec::new(), allows_agencies: false },
        &view,
    );
    samples.push(("hide-list", wire::encode(hidden.body())));
    let day = knackmesh_protocol::time::Day::in_utc(start());
    let sighting = Sighting {
        did: key(9).did(),
        name: "Sample Inn".to_owned(),
        confirmed_by: "Sample Guild".to_owned(),
        day,
    };
    for response in [
        Response::SeenBy(vec![sighting]),
        Response::Outlook { employers: 2, own_employers: 1, pay: None },
        Response::ByText(knackmesh_protocol::job_search::ByText {
            found: vec![1, u64::MAX],
            excluded: vec![2],
        }),
    ] {
        samples.push(("hub-response", wire::encode(&response)));
    }
    samples.push(("pickup-voucher", wire::encode(voucher().body())));
    let issuer = HostedIssuer::new(key(9).did(), "Sample College".to_owned(), node(&key(9)), true);
    for response in [Response::Voucher(voucher()), Response::Issuers { found: vec![issuer], complete: true }]
    {
        samples.push(("hub-response", wire::encode(&response)));
    }
    for action in [
        Action::Issuers,
        Action::Erase { holder: id },
        Action::Vouch(id),
        Action::Jobs(JobRequest::Search("nurse -night".to_owned())),
        Action::Hide(hidden.clone()),
        Action::SeenBy,
        Action::Outlook { occupation: "urn:a".parse().ok() },
        Action::Lock { pass: pass(), folder: None },
    ] {
        let order = Order::sign_with(&view, node(&hub_key()), info.challenge, action, vec![pass()]);
        samples.push(("hub-order", order.unwrap().bytes().to_vec()));
    }
    validate(&samples).unwrap();
    samples.push(("hub-request", wire::encode(&DONE)));
    assert!(validate(&samples).is_err());
}
