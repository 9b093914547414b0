//! Ranked retrieval: what a search of shards for a job finds and costs, also among slow and lying replicas.

mod budget;
mod cards;
mod network;
mod newcomer;
mod people;

use knackmesh_protocol::{
    cell::{Cell, Epoch, Half, Path},
    consent::Present,
    credential::TrustList,
    id::Id,
    limits::{MESSAGE_BYTES_MAX, RANKING_ENTRIES_MAX, SUMMARY_IDS_MAX},
    message::{Refusal, Replica},
    published::Published,
    query::{Job, Query, parse},
    ranking::{self, Ranker},
    request::{Kind, TypedRequest},
    retrieval::{self, GetSummaries, Rank},
    skill::Tier,
    vocabulary::Occupation,
    wire,
};
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use self::{
    network::{Conduct, Delivery, Machine, NOW, Network, Searched, VOCABULARY},
    people::{PEOPLE, person, skills_of},
};

const BYTES_MAX: usize = 500_000;

/// The value of another type with the same encoding.
fn recoded<T: DeserializeOwned + Serialize>(value: &impl Serialize) -> T {
    wire::decode(&wire::encode(value), MESSAGE_BYTES_MAX).unwrap()
}

fn query(text: &str) -> Query {
    parse(text, &VOCABULARY, NOW).unwrap().query
}

fn electrician() -> &'static Occupation {
    VOCABULARY.occupations().iter().find(|one| one.label == "electrician").unwrap()
}

/// An advert with twelve requirements.
fn advert() -> String {
    let requirements = skills_of(electrician()).into_iter().step_by(2).take(12).map(|skill| (vec![skill], 1));
    Job::of_parts(vec![(electrician().id.clone(), 1)], requirements.collect()).unwrap().to_string()
}

/// Searches, and requires the scores that ranking everybody gives.
fn find_the_best(network: &mut Network<'_>, text: &str, top: usize) -> Searched {
    let (best, found, searched) = compare(network, text, top);
    assert_eq!(found, best, "{:?}", searched.outcome.coverage);
    searched
}

/// The best scores of all, and those that a search finds.
fn compare(network: &mut Network<'_>, text: &str, top: usize) -> (Vec<i64>, Vec<i64>, Searched) {
    let query = query(text);
    let ranker = Ranker::new(&query, &VOCABULARY, NOW);
    let mut all = Vec::new();
    for summary in PEOPLE.iter().map(|summary| summary.body()) {
        let mut standing = ranking::standing(summary, None, &Published::default(), &TrustList::default());
        ranking::name_issuers(&mut standing, summary);
        if ranking::matches(&query, summary, &standing, &VOCABULARY) {
            all.push(ranker.points(summary, &standing));
        }
    }
    all.sort_unstable_by(|a, b| b.cmp(a));
    assert!(all.len() > top, "{} match", all.len());
    let searched = network.search(&query, top);
    let honest = searched.outcome.results.iter().filter(|found| PEOPLE.contains(&found.summary));
    let found: Vec<i64> = honest.map(|found| found.score.points).collect();
    (all[..top].to_vec(), found, searched)
}

fn shards(searched: &Searched) -> usize {
    searched.outcome.coverage.cells.as_ref().unwrap().asked
}

#[test]
fn an_occupation_takes_few_bytes_and_stops_when_further_shards_add_nobody() {
    let searched = find_the_best(&mut Network::new(&PEOPLE, |_| Conduct::Honest), "electrician", 10);
    assert!(searched.bytes < BYTES_MAX && shards(&searched) <= 44, "{} bytes", searched.bytes);
    let cells = searched.outcome.coverage.cells.unwrap();
    assert_eq!((cells.compared, cells.differing, cells.missing), (cells.asked, 0, Some(0)));
}

#[test]
fn an_advert_near_a_town_takes_few_bytes() {
    let text = format!("{} within:\"Bremen + 50 km\"", advert());
    let searched = find_the_best(&mut Network::new(&PEOPLE, |_| Conduct::Honest), &text, 10);
    assert!(searched.bytes < BYTES_MAX, "{} bytes", searched.bytes);
}

#[test]
fn slow_lookups_and_slow_replicas_cost_no_result_and_few_bytes() {
    let mut network = Network::new(&PEOPLE, |n| if n % 100 < 50 { Conduct::Slow } else { Conduct::Honest });
    network.look_up_ms = 1000;
    let searched = find_the_best(&mut network, &advert(), 10);
    assert!(searched.bytes < BYTES_MAX && searched.outcome.elapsed_ms <= 3750, "{} bytes", searched.bytes);
}

#[test]
fn rankings_that_come_just_before_half_the_deadline_are_still_fetched() {
    let mut network = Network::new(&PEOPLE, |_| Conduct::Honest);
    network.look_up_ms = 2430;
    assert!(find_the_best(&mut network, "electrician", 10).outcome.elapsed_ms > 2500);
}

#[test]
fn most_shards_of_a_job_take_one_narrow_lookup_and_a_plain_skill_takes_two_whole_ones() {
    let mut network = Network::new(&PEOPLE, |_| Conduct::Honest);
    let searched = find_the_best(&mut network, &advert(), 10);
    assert_eq!(searched.look_ups, [2, shards(&searched) - 1]);
    assert_eq!(network.search(&query(&advert()), 10).look_ups, [0, 0]);
    assert_eq!(network.search(&query("<urn:example:skill>"), 10).look_ups, [2, 0]);
}

#[test]
fn the_other_replica_group_is_asked_where_one_is_gone() {
    let mut network = Network::new(&PEOPLE, |_| Conduct::Honest);
    network.finds_few = false;
    let searched = find_the_best(&mut network, &advert(), 10);
    assert_eq!(searched.look_ups, [shards(&searched) + 1, shards(&searched) - 1]);
    assert!(searched.outcome.coverage.is_complete());
}

#[test]
fn a_strict_term_reaches_the_shards_of_its_claims_and_says_that_words_have_none() {
    let mut network = Network::new(&PEOPLE, |_| Conduct::Honest);
    let name = format!("\"{}\"", VOCABULARY.label(&skills_of(electrician())[0]));
    for text in [name.clone(), format!("{name} OR moorepay")] {
        let coverage = find_the_best(&mut network, &text, 3).outcome.coverage;
        let cells = coverage.cells.as_ref().unwrap();
        assert!(cells.answered > 0 && cells.unreached.is_empty() && cells.lacks_words, "{coverage:?}");
        assert_eq!((coverage.is_complete(), cells.missing), (false, None));
    }
}

#[test]
fn words_that_name_nothing_are_in_no_shard() {
    let mut network = Network::new(&PEOPLE, |_| Conduct::Honest);
    let searched = network.search(&query("lighthouse night shifts"), 10);
    assert!(searched.look_ups != [0, 0] && !searched.outcome.coverage.is_complete());
}

#[test]
fn a_large_top_is_filled() {
    // Far down the list, somebody of a related trade may be in a shard that is not asked.
    let (best, found, _) = compare(&mut Network::new(&PEOPLE, |_| Conduct::Honest), "electrician", 100);
    assert_eq!((found.len(), &found[..80]), (100, &best[..80]));
    assert!(best.iter().filter(|points| !found.contains(points)).count() <= 3, "{found:?}");
}

#[test]
fn replicas_that_hide_their_shard_are_noticed_and_hide_nobody() {
    let mut network = Network::new(&PEOPLE, |n| if n % 100 < 40 { Conduct::Hides } else { Conduct::Honest });
    let searched = find_the_best(&mut network, "electrician", 10);
    assert!(searched.outcome.coverage.cells.unwrap().differing > 0);
}

/// One replica in three lies, and all of them tell the same lie.
fn among_liars(lie: Conduct) {
    let mut network = Network::new(&PEOPLE, move |n| if n % 100 < 33 { lie } else { Conduct::Honest });
    let weak =
        |number| person(number, vec![(skills_of(electrician()).remove(0), 1, Tier::Claimed)], Present::Ask);
    network.bait = (1000..1060).map(weak).collect();
    find_the_best(&mut network, "electrician", 10);
}

#[test]
fn inflated_scores_displace_nobody() {
    among_liars(Conduct::Baits(Delivery::Prompt));
}

#[test]
fn offers_that_are_never_delivered_displace_nobody() {
    among_liars(Conduct::Baits(Delivery::Never));
}

#[test]
fn broken_copies_of_the_best_displace_nobody() {
    among_liars(Conduct::Corrupts);
}

#[test]
fn people_whom_one_replica_invents_displace_nobody() {
    // The first node asked is the liar. Its people state the best credentials, and prove none.
    let first = std::cell::OnceCell::new();
    let conduct = move |n| match *first.get_or_init(|| n) == n {
        true => Conduct::Baits(Delivery::Prompt),
        false => Conduct::Honest,
    };
    let mut network = Network::new(&PEOPLE, conduct);
    let stated = || skills_of(electrician()).into_iter().take(3).map(|skill| (skill, 5, Tier::Accredited));
    let boast = |number| person(number, stated().collect(), Present::Anyone);
    network.bait = (1000..1060).map(boast).collect();
    find_the_best(&mut network, "electrician", 10);
}

#[derive(Serialize, Deserialize)]
struct AskSummaries {
    ids: Vec<Id>,
}

impl TypedRequest for AskSummaries {
    const KIND: Kind = GetSummaries::KIND;
    type Response = ();
}

#[derive(Serialize, Deserialize)]
struct AskRanking {
    cell: Cell,
    limit: usize,
    query: Packed,
}

#[derive(Serialize, Deserialize)]
struct Packed {
    #[serde(with = "wire::bytes")]
    deflated: Vec<u8>,
    reach: u16,
}

impl TypedRequest for AskRanking {
    const KIND: Kind = Rank::KIND;
    type Response = ();
}

/// A request written from the specification, with the query in one stored block of DEFLATE.
fn ask_ranking(limit: usize) -> Vec<u8> {
    let bytes = wire::encode(&query("electrician match:exact"));
    let length = u16::try_from(bytes.len()).unwrap();
    let deflated = [&[1][..], &length.to_le_bytes(), &(!length).to_le_bytes(), &bytes].concat();
    let cell =
        Cell { skill: electrician().id.clone(), path: Path::ALL, half: Half::First, epoch: Epoch::of(NOW) };
    AskRanking { cell, limit, query: Packed { deflated, reach: 188 } }.to_request()
}

fn accepts(root: &str, bytes: &[u8]) {
    let schema = format!("document = {root}\n{}", include_str!("../../schema.cddl"));
    cddl::validate_cbor_from_slice(&schema, bytes, None).unwrap_or_else(|error| panic!("{root}: {error}"));
}

#[test]
fn the_messages_are_as_the_schema_says() {
    let mut replica = Machine::new(Replica::Full, PEOPLE[..20].to_vec());
    let request = ask_ranking(3);
    let ranking = Rank::read_response(&replica.answer(request.clone())).unwrap();
    assert!(ranking.best.len() == 3 && ranking.best.is_sorted_by(|a, b| a.1 >= b.1), "{ranking:?}");
    let fetch = AskSummaries { ids: ranking.best.iter().map(|entry| entry.0).collect() }.to_request();
    let summaries = GetSummaries::read_response(&replica.answer(fetch.clone())).unwrap();
    assert!(summaries.len() == 3);
    accepts("rank", Kind::Rank.body_of(&request).unwrap());
    accepts("ranking", &wire::encode(&ranking));
    accepts("get-summaries", Kind::Summaries.body_of(&fetch).unwrap());
    accepts("summaries", &wire::encode(&summaries));
}

#[test]
fn requests_over_their_bounds_are_refused() {
    let refusal = |replica: &mut Machine, request| Rank::read_response(&replica.answer(request)).err();
    let ask_summaries = |count| AskSummaries { ids: vec![PEOPLE[0].id(); count] }.to_request();
    let mut replica = Machine::new(Replica::Full, PEOPLE[..20].to_vec());
    assert_eq!(refusal(&mut replica, ask_ranking(RANKING_ENTRIES_MAX)), None);
    assert_eq!(refusal(&mut replica, ask_ranking(RANKING_ENTRIES_MAX + 1)), Some(Refusal::Malformed));
    let many = GetSummaries::read_response(&replica.answer(ask_summaries(SUMMARY_IDS_MAX + 1)));
    assert_eq!(many, Err(Refusal::Malformed));
    assert_eq!(
        refusal(&mut Machine::new(Replica::Cells, Vec::new()), ask_ranking(3)),
        Some(Refusal::NotKept)
    );
}

#[test]
fn a_replica_ranks_a_query_once_for_all_the_shards_that_it_is_asked_for() {
    let mut replica = Machine::new(Replica::Full, PEOPLE[..20].to_vec());
    let first = replica.answer(ask_ranking(3));
    replica.peer.defer_nominations();
    assert_eq!(replica.answer(ask_ranking(3)), first);
    replica.answer(ask_ranking(10));
    assert_eq!(replica.peer.take_nominations().len(), 0);
}

#[derive(Serialize, Deserialize)]
struct AskAgain {
    known: std::collections::BTreeSet<retrieval::Tag>,
    limit: usize,
    query: Packed,
}

impl TypedRequest for AskAgain {
    const KIND: Kind = retrieval::Refresh::KIND;
    type Response = ();
}

#[test]
fn a_repeated_search_is_answered_with_tags_for_what_it_has() {
    let mut replica = Machine::new(Replica::Full, PEOPLE[..20].to_vec());
    let mut ask = |known| {
        let AskRanking { query, .. } = AskRanking::from_request(&ask_ranking(3)).unwrap();
        let answer = replica.answer(AskAgain { known, limit: 3, query }.to_request());
        retrieval::Refresh::read_response(&answer).unwrap().summaries
    };
    let whole = ask([].into());
    let second = PEOPLE.iter().find(|one| one.encode() == whole[1].0).unwrap();
    let tag = retrieval::Tag::of(&second.id());
    let again = ask([tag].into());
    assert_eq!(
        (&again[0], retrieval::Tag::referenced_by(&again[1]), &again[2]),
        (&whole[0], Some(tag), &whole[2])
    );
}

#[test]
fn the_messages_of_index_hubs_are_as_the_schema_says() {
    use knackmesh_protocol::{
        index_hub::Probe,
        peer::{IndexRole, IndexService},
    };

    let (mut hub, mut role, mut probe) =
        (Machine::new(Replica::Full, Vec::new()), IndexRole::default(), Probe::default());
    (role.is_hub, role.service) = (true, Some(IndexService::default()));
    hub.peer.set_index_role(NOW, Some(role));
    (probe.head, probe.is_index, probe.wants_hubs) = (Some(Default::default()), true, true);
    let status = Probe::read_response(&hub.answer(probe.to_request())).unwrap();
    assert!(status.index.as_ref().is_some_and(|index| !index.complete), "it has only just started");
    accepts("index", &wire::encode(&probe));
    accepts("index-answer", &wire::encode(&status));
    accepts("changes-answer", &wire::encode(&knackmesh_protocol::index_hub::Changes::default()));
}

#[test]
fn a_node_that_has_lost_its_neighbours_wakes_only_to_look_for_index_hubs() {
    use knackmesh_protocol::{
        id::NodeId,
        limits::INDEX_REFRESH_MS,
        peer::{IndexRole, Input},
    };

    let (mut node, neighbour) =
        (Machine::new(Replica::Full, Vec::new()), NodeId::from_bytes(vec![9]).unwrap());
    node.peer.set_index_role(NOW, Some(IndexRole::default()));
    node.handle(NOW, Input::Connected(neighbour.clone()));
    node.handle(NOW, Input::Disconnected(neighbour));
    let mut wakes = 0;
    while let Some(at) = node.peer.wake_at().filter(|at| *at < NOW.plus_ms(6 * INDEX_REFRESH_MS)) {
        node.handle(at, Input::Wake);
        assert!(node.peer.take_provider_lookup());
        wakes += 1;
    }
    assert_eq!(wakes, 6);
}
