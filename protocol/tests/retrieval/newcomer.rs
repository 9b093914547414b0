//! A new full replica beside a large one.

use knackmesh_protocol::{
    consent::Present,
    id::{Id, NodeId},
    key::PublicKey,
    message::Replica,
    peer::{Input, Output, SummaryHeader},
    skill::Tier,
};

use super::{
    network::{Machine, NOW},
    people::person,
};

/// Comparing 100,000 summaries in one go costs more than the other node's rate limit allows.
#[test]
fn it_fetches_from_a_node_with_a_hundred_thousand_summaries() {
    let claims = || vec![("urn:skill:a".parse().unwrap(), 3, Tier::Claimed)];
    let people: Vec<_> = (0..3).map(|number| person(number, claims(), Present::Ask)).collect();
    let later = people[0].body().expires().plus_ms(1);
    let mut large = Machine::new(Replica::Full, people);
    // Only headers, since signing so many takes long. They expire later, and so are compared after the three.
    for number in 0..100_000_u32 {
        let id = Id::of(&number.to_le_bytes());
        large.peer.recall(&SummaryHeader::new(PublicKey::from_bytes(id.0), id, 1, NOW, later), NOW);
    }
    assert_eq!(large.peer.summaries(), 100_003);

    let mut new = Machine::new(Replica::Full, Vec::new());
    let mut inputs = vec![Input::Connected(NodeId::from_bytes(vec![9]).unwrap())];
    while let Some(input) = inputs.pop() {
        for output in new.handle(NOW, input) {
            if let Output::Send { request, bytes, .. } = output {
                inputs.push(Input::Response { request, result: Ok(large.answer(bytes)) });
            }
        }
    }
    assert_eq!(new.peer.summaries(), 3);
}
