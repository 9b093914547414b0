//! Restricted summaries, as peers treat them. All people are sample data.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    cell::{Cell, Epoch, Half, Path},
    consent::{Consent, Present},
    credential::{Known, TrustList},
    id::NodeId,
    key::SecretKey,
    limits::LEASE_MAX_MS,
    message::{Envelope, Item, Leads, Replica, Response},
    peer::{
        ChannelId, Command, CommandId, Contact, GossipId, Group, Identity, Input, Keeping, Lent, Memory,
        Output, Peer, Reply, RequestId, Specification, Verdict,
    },
    query::{self, Query},
    request::Request,
    signed::{self, Signed, SignedError},
    skill::Level,
    summary::{Content, Reach, Summary, SummaryError, Terms, Tombstone},
    time::Timestamp,
    vocabulary::Vocabulary,
    wire,
};

use crate::shelf::Shelf;

const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);
const HUB: u8 = 1;
const EMPLOYER: u8 = 2;
const STRANGER: u8 = 3;
const MEMBER: u8 = 4;
/// The last entry of a restricted envelope.
const MARK: &[u8] = b"\x6arestricted\xf5";

fn key(seed: u8) -> SecretKey {
    SecretKey::from_seed([seed; 32])
}

fn node(seed: u8) -> NodeId {
    NodeId::of(&key(seed).public())
}

fn contact(seed: u8) -> Contact {
    Contact { node: node(seed), group: Group::UNGROUPED }
}

fn rust() -> Query {
    query::parse("rust", &Vocabulary::sample(), NOW).unwrap().query
}

fn consent(hub: Option<u8>) -> Signed<Consent> {
    let (view, claims) = (key(MEMBER), [(rust().skills()[0].clone(), Level::MAX)]);
    let (content, _) = Content::draft(&[], &claims, Terms::default(), &Vocabulary::sample(), &view).unwrap();
    let consent = Consent::give(view.public(), content, Present::Ask, NOW, LEASE_MAX_MS).unwrap();
    let consent = match hub {
        Some(hub) => consent.for_employers_of(node(hub), false).unwrap(),
        None => consent,
    };
    Signed::sign(consent, &view)
}

fn summary(consent: &Signed<Consent>) -> Signed<Summary> {
    Summary::new(consent, 10, Reach::Direct(node(HUB)), NOW).unwrap().sign(consent.body(), &key(MEMBER))
}

fn restricted() -> Signed<Summary> {
    summary(&consent(Some(HUB)))
}

fn tombstone(ceiling: u64) -> Signed<Tombstone> {
    let view = key(MEMBER);
    Signed::sign(Tombstone::up_to(view.public(), ceiling, NOW.plus_ms(LEASE_MAX_MS), NOW), &view)
}

fn cell() -> Cell {
    Cell { skill: rust().skills()[0].clone(), path: Path::ALL, half: Half::First, epoch: Epoch::of(NOW) }
}

struct Machine {
    peer: Peer,
    stored: Shelf,
    now: Timestamp,
}

impl Machine {
    fn new(seed: u8, summaries: &[Signed<Summary>]) -> Machine {
        let identity =
            Identity { root: key(seed + 10), view: key(seed + 20), node: key(seed), node_id: node(seed) };
        let memory =
            Memory { items: summaries.iter().cloned().map(Item::Summary).collect(), ..Memory::default() };
        let summaries = summaries.iter().map(|one| (one.body().view(), one.clone())).collect();
        let stored = Shelf { summaries, ..Shelf::default() };
        Machine { peer: Peer::new(identity, [seed; 32], memory, NOW), stored, now: NOW }
    }

    fn handle(&mut self, input: Input) -> Vec<Output> {
        let (trust, known, vocabulary) = (TrustList::default(), Known::new(), Vocabulary::sample());
        let (index, wallet) = (&self.stored, &self.stored);
        let lent = Lent { index, wallet, trust: &trust, known: &known, vocabulary: &vocabulary };
        let outputs = self.peer.handle(self.now, input, &lent);
        for output in &outputs {
            if let Output::Persist(change) = output {
                self.stored.keep(change);
            }
        }
        outputs
    }

    fn ask(&mut self, request: &Request) -> Response {
        let input =
            Input::Request { from: contact(STRANGER), channel: ChannelId(7), bytes: request.encode() };
        let response = self.handle(input).into_iter().find_map(|output| match output {
            Output::Respond { bytes, .. } => Some(Response::decode(&bytes).unwrap()),
            _ => None,
        });
        response.unwrap()
    }

    /// Begins a search, and says whom it asks for leads.
    fn search(&mut self) -> BTreeMap<NodeId, RequestId> {
        let search = Command::Search(Specification::leads_only(rust(), 10, 20_000));
        let asked = |output| match output {
            Output::Send { request, to, bytes }
                if matches!(Request::decode(&bytes), Ok(Request::Find { .. })) =>
            {
                Some((to, request))
            }
            _ => None,
        };
        self.handle(Input::Command(CommandId(1), search)).into_iter().filter_map(asked).collect()
    }

    /// Answers the last open request of a search with the restricted summary, and says what the search found.
    fn finish(&mut self, request: RequestId) -> Vec<Signed<Summary>> {
        let leads =
            Leads { summaries: vec![Envelope(restricted().encode())], matched: 1, ..Leads::default() };
        let outputs = self.handle(Input::Response { request, result: Ok(Response::Leads(leads).encode()) });
        let found = outputs.into_iter().find_map(|output| match output {
            Output::Reply(_, Reply::Found(Ok(outcome))) => Some(outcome.results),
            _ => None,
        });
        found.unwrap().into_iter().map(|found| found.summary).collect()
    }

    fn holds_nothing(&self) -> bool {
        self.peer.summaries() == 0 && self.stored.summaries.is_empty()
    }
}

#[test]
fn the_mark_of_a_restricted_summary_is_signed_and_survives_storage() {
    let (restricted, public) = (restricted(), summary(&consent(None)));
    assert!(restricted.is_restricted() && !public.is_restricted());
    let bytes = restricted.encode();
    assert_eq!(Signed::<Summary>::decode(&bytes).unwrap(), restricted);
    let item = Item::Summary(restricted.clone());
    assert_eq!(Item::decode_kept(&item.encode()).unwrap(), item);
    let json = serde_json::to_string(&restricted).unwrap();
    assert_eq!(serde_json::from_str::<Signed<Summary>>(&json).unwrap(), restricted);

    let unmarked = [b"\xa2", bytes[1..].strip_suffix(MARK).unwrap()].concat();
    let marked = |envelope: Vec<u8>| [b"\xa3", &envelope[1..], MARK].concat();
    let all = signed::decode_all::<Summary>(&[&unmarked, &bytes, &marked(public.encode()), &public.encode()]);
    assert_eq!(all, [Err(SignedError::Signature), Ok(restricted), Err(SignedError::Signature), Ok(public)]);
    assert!(matches!(Signed::<Tombstone>::decode(&marked(tombstone(1).encode())), Err(SignedError::Wire(_))));
    for at in 0..bytes.len() {
        let mut changed = bytes.clone();
        changed[at] ^= 1;
        assert!(Signed::<Summary>::decode(&changed).is_err(), "byte {at}");
    }
}

#[test]
fn a_consent_for_one_hub_allows_no_summary_at_another() {
    let consent = consent(Some(HUB));
    let read: Signed<Consent> = wire::decode(&consent.encode(), usize::MAX).unwrap();
    assert_eq!(read.body().audience().hub(), Some(&node(HUB)));
    assert_eq!(Summary::new(&consent, 1, Reach::Direct(node(STRANGER)), NOW), Err(SummaryError::NoConsent));
}

#[test]
fn a_leaked_summary_is_kept_by_no_other_node() {
    let item = Item::Summary(restricted());
    for mut other in [Machine::new(STRANGER, &[]), Machine::new(HUB, &[])] {
        let (from, topic) = (contact(EMPLOYER), item.topic());
        let outputs = other.handle(Input::Gossip { message: GossipId(1), from, topic, bytes: item.encode() });
        assert!(matches!(outputs[..], [Output::Verdict(_, Verdict::Reject)]), "{outputs:?}");
        assert!(
            other.handle(Input::RecordOffered { key: item.record_key(), value: item.encode() }).is_empty()
        );
        other.ask(&Request::Store { cells: vec![cell()], items: vec![item.clone()] });
        other.handle(Input::Connected(node(EMPLOYER)));
        let asked = other.search();
        assert!(other.finish(asked[&node(EMPLOYER)]).is_empty());
        assert!(other.holds_nothing());
    }
}

#[test]
fn a_peer_forgets_a_restricted_summary_that_it_had_stored() {
    let mut hub = Machine::new(HUB, &[restricted()]);
    hub.handle(Input::Wake);
    assert!(hub.holds_nothing());
}

#[test]
fn an_employer_asks_a_joined_hub_whatever_it_keeps_and_keeps_nothing_of_the_answer() {
    for replica in [Replica::Full, Replica::None] {
        let mut employer = Machine::new(EMPLOYER, &[]);
        employer.peer = employer.peer.keeping(Keeping { replica: Some(replica), ..Keeping::default() });
        employer.peer.set_joined_hubs([node(HUB)]);
        // The member was public before.
        employer.ask(&Request::Withdraw(tombstone(9)));
        let request = employer.search()[&node(HUB)];
        employer.now = NOW.plus_ms(3000);
        assert!(!employer.handle(Input::Wake).iter().any(|output| matches!(output, Output::Reply(..))));
        assert!(employer.peer.wake_at() > Some(employer.now));
        if replica == Replica::None {
            // No cell answers, so the search lasts until half of its deadline.
            employer.now = NOW.plus_ms(10_000);
        }
        assert_eq!(employer.finish(request), [restricted()]);
        assert!(employer.holds_nothing() && !employer.peer.has_withdrawn(&key(MEMBER).public()));
    }
}
