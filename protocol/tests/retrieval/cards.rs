//! Cards in a search: they take nobody's place, and count as nobody. All people are sample data.

use knackmesh_protocol::{
    consent::{Present, Readers},
    hub::{card::Card, signing::Plan},
    id::NodeId,
    key::SecretKey,
    limits::{LEAD_CARDS_MAX, LEASE_MAX_MS},
    message::{Replica, Response},
    request::Request,
    signed::Signed,
    skill::{Level, Tier},
    summary::{Content, Summary, Terms},
};

use super::{
    electrician,
    network::{Conduct, Machine, NOW, Network, VOCABULARY},
    people::person,
    query,
};

fn card(number: u8) -> Signed<Summary> {
    let (view, hub) = (SecretKey::from_seed([number; 32]), SecretKey::from_seed([255; 32]));
    let skills = VOCABULARY.essential(electrician()).take(3).map(|skill| skill.id.clone());
    let claims =
        Vec::from_iter([electrician().id.clone()].into_iter().chain(skills).map(|id| (id, Level::MAX)));
    let terms = Terms { region: Some("GB".parse().unwrap()), ..Terms::default() };
    let (content, _) = Content::draft(&[], &claims, terms, &VOCABULARY, &view).unwrap();
    let mut plan = Plan::new(content, vec![NodeId::of(&hub.public())], NOW.plus_ms(LEASE_MAX_MS));
    plan.readers = Readers::Employers;
    let series = plan.sign(&view, NOW).unwrap();
    Card::sign(&view, &series.leases[0], &VOCABULARY).unwrap().leases.all()[0].clone()
}

#[test]
fn cards_with_more_points_come_beside_the_best_people() {
    let claim = || vec![(electrician().id.clone(), 1, Tier::Claimed)];
    let people = (0..12).map(|number| person(number, claim(), Present::Ask));
    let all = Vec::from_iter(people.chain((100..160).map(card)));

    let searched = Network::new(&all, |_| Conduct::Honest).search(&query("electrician"), 10);
    let outcome = &searched.outcome;
    assert_eq!((outcome.results.len(), outcome.coverage.matched), (10, 12));
    assert!(outcome.results.iter().all(|found| !found.summary.body().is_card()));
    assert_eq!(searched.cards.len(), LEAD_CARDS_MAX);

    let answer = Machine::new(Replica::Full, all).answer(Request::find(query("electrician"), 10).encode());
    let Ok(Response::Leads(leads)) = Response::decode(&answer) else { panic!("no leads") };
    assert_eq!((leads.summaries.len(), leads.matched, leads.cards.len()), (10, 12, LEAD_CARDS_MAX));
}
