//! Without consent not one byte of a summary leaves: not over the wire, not into anybody's home.

use std::{fs, path::Path};

use knackmesh_protocol::{
    consent::Present,
    extraction::{Genre, extract},
    id::Id,
    inquiry::Undertaking,
    key::Did,
    limits::SEARCH_PEERS_MAX,
    linking::Linker,
    message::{Frame, Item, Response},
    peer::{ChannelId, Command, CommandId, GossipId, Input, Output, Specification},
    query::{self, Job},
    request::Request,
    vocabulary::Vocabulary,
    wire::WireError,
};

use crate::{
    harness::Knack,
    people::{Holder, NOW, World, identity, inquiry},
};

/// Asserts that no home among `others` holds a trace of `who`; `published` shows that a trace would be seen. Their `issuer` knows
/// the DID to which it issued, from the issuing, and must know nothing else.
pub fn nobody_holds(who: &Knack, others: &[&Knack], published: &Knack, issuer: &Knack) {
    for other in others {
        let of_view = traces_of(&who.view());
        for trace in if other.name == issuer.name { of_view } else { traces(who) } {
            let found = holding(other.home(), &trace);
            assert!(found.is_empty(), "{} holds a trace of {}: {found:?}", other.name, who.name);
        }
    }
    let seen = others.iter().filter(|o| o.name != published.name);
    let seen = seen.filter(|o| traces(published).iter().any(|trace| !holding(o.home(), trace).is_empty()));
    assert!(seen.count() > 0, "a published view leaves a trace");
}

/// The view as text and as key, and the DID as text and as key.
fn traces(who: &Knack) -> Vec<Vec<u8>> {
    [traces_of(&who.view()), traces_of(&who.did())].concat()
}

pub fn traces_of(did: &str) -> Vec<Vec<u8>> {
    let parsed: Did = did.parse().expect("a DID");
    let key = parsed.public_key().expect("a did:key").as_bytes().to_vec();
    vec![key, did.as_bytes().to_vec()]
}

/// Files below `dir` that contain `trace`.
pub fn holding(dir: &Path, trace: &[u8]) -> Vec<String> {
    let mut found = Vec::new();
    for entry in fs::read_dir(dir).into_iter().flatten().flatten() {
        let path = entry.path();
        match entry.file_type() {
            Ok(kind) if kind.is_dir() => found.extend(holding(&path, trace)),
            Ok(kind) if kind.is_file() => {
                let bytes = crate::harness::records::decrypted(&path).unwrap_or_default();
                if contains(&bytes, trace) {
                    found.push(path.display().to_string());
                }
            }
            _ => {}
        }
    }
    found
}

fn contains(bytes: &[u8], trace: &[u8]) -> bool {
    bytes.windows(trace.len()).any(|window| window == trace)
}

/// Everything that a peer would hand to the network, as bytes.
fn leaving(outputs: &[Output]) -> Vec<Vec<u8>> {
    let bytes = outputs.iter().filter_map(|output| match output {
        Output::Gossip { bytes, .. } | Output::Send { bytes, .. } | Output::Respond { bytes, .. } => {
            Some(vec![bytes.clone()])
        }
        Output::PutRecord { key, value, .. } | Output::KeepRecord { key, value, .. } => {
            Some(vec![key.clone(), value.clone()])
        }
        // Whoever is asked for those nearest to a key learns which skill a cell is of that was looked for.
        Output::Closest { key, .. } => Some(vec![key.clone()]),
        Output::Persist(_)
        | Output::Reply(..)
        | Output::Verdict(..)
        | Output::Subscribe { .. }
        | Output::AnswerLog { .. }
        | Output::Obtain { .. } => None,
    });
    bytes.flatten().collect()
}

fn responses(outputs: &[Output]) -> Vec<Result<Response, WireError>> {
    let responses = outputs.iter().filter_map(|output| match output {
        Output::Respond { bytes, .. } => Some(Response::decode(bytes)),
        _ => None,
    });
    responses.collect()
}

/// Whatever other nodes ask, in whatever order: connections, searches, inquiries, comparisons, fetches, time.
fn curiosity(holder: &Holder) -> Vec<Input> {
    let seeker = identity(3);
    let rust = query::parse("rust", &Vocabulary::sample(), NOW).expect("a query").query;
    let requests = [
        Request::find(rust, 50),
        Request::Inquire(inquiry(&seeker, &holder.summary, "recruitment", 1)),
        Request::Fetch { ids: vec![holder.summary.id(), holder.credential.id(), Id([0; 32])] },
        Request::reconcile(NOW, Frame::new(vec![0x61]).expect("a frame")),
    ];
    let ask = |(channel, request): (u64, &Request)| Input::Request {
        from: seeker.node_id.clone().into(),
        channel: ChannelId(channel),
        bytes: request.encode(),
    };
    let mut inputs = vec![Input::Wake, Input::Connected(seeker.node_id.clone())];
    inputs.extend((0..).zip(&requests).map(ask));
    inputs.push(Input::Gossip {
        message: GossipId(1),
        from: seeker.node_id.clone().into(),
        topic: String::new(),
        bytes: vec![1, 2, 3],
    });
    inputs.push(Input::Disconnected(seeker.node_id.clone()));
    inputs.push(Input::Wake);
    inputs
}

#[test]
fn a_peer_that_never_published_sends_nothing_that_names_it() {
    let holder = Holder::new(1, 2);
    let mut world =
        World::new(holder.identity.clone(), Default::default(), vec![holder.credential.clone()], NOW);
    let traces = [
        holder.identity.view.public().as_bytes().to_vec(),
        holder.identity.root.public().as_bytes().to_vec(),
        holder.identity.view.did().to_string().into_bytes(),
        holder.identity.root.did().to_string().into_bytes(),
        holder.credential.id().0.to_vec(),
    ];
    for (at, input) in curiosity(&holder).into_iter().enumerate() {
        let inquired = matches!(&input, Input::Request { channel: ChannelId(1), .. });
        let outputs = world.handle(NOW.plus_ms(at as u64 * 200_000), input);
        for bytes in leaving(&outputs) {
            assert!(traces.iter().all(|trace| !contains(&bytes, trace)), "input {at} lets a trace leave");
        }
        if inquired {
            // Hidden and unknown look alike.
            assert_eq!(responses(&outputs), [Ok(Response::Received)]);
        }
    }

    // The same questions after consent do let the view leave, so they would have shown a leak.
    let (content, openings) = crate::people::draft(&holder.identity, &holder.credential);
    let command = Command::Publish { content, openings, present: Present::Anyone, lease_ms: 3_600_000 };
    let outputs = world.handle(NOW, Input::Command(CommandId(1), command));
    assert!(leaving(&outputs).iter().any(|bytes| contains(bytes, &traces[0])));
    let published = outputs.iter().find_map(|o| match o {
        Output::Gossip { bytes, .. } => Item::decode(bytes).ok(),
        _ => None,
    });
    assert_eq!(published.expect("an item").view(), holder.identity.view.public());
}

#[test]
fn asking_first_is_the_default_and_shows_nobody_anything() {
    let holder = Holder::new(1, 2);
    let mut world =
        World::new(holder.identity.clone(), Default::default(), vec![holder.credential.clone()], NOW);
    let (content, openings) = crate::people::draft(&holder.identity, &holder.credential);
    let command = Command::Publish { content, openings, present: Present::default(), lease_ms: 3_600_000 };
    let outputs = world.handle(NOW, Input::Command(CommandId(1), command));
    let summary = outputs.iter().find_map(|o| match o {
        Output::Gossip { bytes, .. } => match Item::decode(bytes) {
            Ok(Item::Summary(summary)) => Some(summary),
            _ => None,
        },
        _ => None,
    });
    let seeker = identity(3);
    let asked = inquiry(&seeker, &summary.expect("published"), "recruitment", 1);
    let request = Request::Inquire(asked).encode();
    let input = Input::Request { from: seeker.node_id.clone().into(), channel: ChannelId(1), bytes: request };
    let outputs = world.handle(NOW.plus_ms(1), input);
    assert_eq!(responses(&outputs), [Ok(Response::Received)]);
}

#[test]
fn a_consent_to_present_ends_with_its_publication() {
    let (holder, seeker, lease_ms) = (Holder::new(1, 2), identity(3), 3_600_000);
    // The same question is asked at the same instant, once before the consent's end and once after it.
    let is_answered = |left_ms: u64| {
        let start = NOW.plus_ms(left_ms).minus_ms(lease_ms);
        let mut world =
            World::new(holder.identity.clone(), Default::default(), vec![holder.credential.clone()], start);
        let (content, openings) = crate::people::draft(&holder.identity, &holder.credential);
        let command = Command::Publish { content, openings, present: Present::Anyone, lease_ms };
        let summary =
            world.handle(start, Input::Command(CommandId(1), command)).iter().find_map(|o| match o {
                Output::Gossip { bytes, .. } => match Item::decode(bytes) {
                    Ok(Item::Summary(summary)) => Some(summary),
                    _ => None,
                },
                _ => None,
            });
        let bytes =
            Request::Inquire(inquiry(&seeker, &summary.expect("published"), "recruitment", 1)).encode();
        let input = Input::Request { from: seeker.node_id.clone().into(), channel: ChannelId(1), bytes };
        matches!(responses(&world.handle(NOW.plus_ms(2_000), input))[..], [Ok(Response::Disclosed(_))])
    };
    assert_eq!([is_answered(3_000), is_answered(1_000)], [true, false]);
}

#[test]
fn the_consent_to_a_publication_never_leaves() {
    let mut holder = Holder::new(1, 2);
    let mut world =
        World::new(holder.identity.clone(), Default::default(), vec![holder.credential.clone()], NOW);
    let (content, openings) = crate::people::draft(&holder.identity, &holder.credential);
    let command = Command::Publish { content, openings, present: Present::Anyone, lease_ms: 3_600_000 };
    let mut outputs = world.handle(NOW, Input::Command(CommandId(1), command));
    let publication = world.shelf.memory.publication.clone().expect("a publication");
    holder.summary = publication.summary;
    for input in curiosity(&holder) {
        outputs.extend(world.handle(NOW.plus_ms(1), input));
    }
    assert!(responses(&outputs).iter().any(|response| matches!(response, Ok(Response::Disclosed(_)))));
    outputs.extend(world.handle(NOW.plus_ms(2), Input::Command(CommandId(2), Command::Withdraw)));
    let sent = leaving(&outputs);
    let leaves = |record: &[u8]| sent.iter().any(|bytes| contains(bytes, record));
    assert!(leaves(holder.summary.bytes()));
    assert!(!leaves(publication.consent.bytes()));
}

#[test]
fn a_search_by_advert_asks_a_limited_number_of_nodes_and_sends_no_sentence_or_employer() {
    const ADVERT: &str = "Staff Nurse at Quillfeather\n\nRequirements\n- Knowledge of infection control";
    let vocabulary = Vocabulary::standard();
    let advert = extract(ADVERT, Genre::Advert, &mut Linker::new(), &vocabulary);
    let job = Job::of_advert(&advert).expect("a job");
    let query = query::parse(&job.to_string(), &vocabulary, NOW).expect("a query").query;
    let mut world = World::new(identity(0), Default::default(), Vec::new(), NOW);
    for n in (1..=u8::MAX).take(SEARCH_PEERS_MAX + 1) {
        world.handle(NOW, Input::Connected(identity(n).node_id));
    }
    let undertaking =
        Undertaking { purpose: "recruitment".into(), retention_days: 1, contact: String::new(), host: None };
    let search = Specification { query, top: 5, deadline_ms: 5_000, undertaking };
    let mut sent = leaving(&world.handle(NOW, Input::Command(CommandId(1), Command::Search(search))));
    for text in ["quillfeather", "knowledge of"] {
        assert!(sent.iter().all(|bytes| !contains(&bytes.to_ascii_lowercase(), text.as_bytes())), "{text}");
    }
    sent.retain(|bytes| matches!(Request::decode(bytes), Ok(Request::Find { .. })));
    assert_eq!(sent.len(), SEARCH_PEERS_MAX);
    assert!(sent.iter().all(|bytes| contains(bytes, b"esco/occupation/")));
}
