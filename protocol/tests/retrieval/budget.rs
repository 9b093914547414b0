//! A node's budget of disk and traffic decides when it changes to shards, unless its mode is configured.

use knackmesh_protocol::{
    consent::Present,
    id::NodeId,
    message::{Item, Replica},
    peer::{Contact, GossipId, Input, Keeping, ReplicaBudget},
    skill::Tier,
};

use super::{
    network::{Machine, NOW},
    people::person,
};

/// Four typical summaries a day.
const SMALL: ReplicaBudget = ReplicaBudget::new(1_000_000, 4 * 28_000);

fn laptop(replica: Option<Replica>, budget: ReplicaBudget) -> Machine {
    let mut machine = Machine::new(Replica::Full, Vec::new());
    machine.peer.set_keeping(Keeping { replica, ..Keeping::default() });
    machine.peer.set_budget(Some(budget));
    machine
}

fn gossip(machine: &mut Machine, number: u32) -> Replica {
    let claims = vec![("urn:skill:a".parse().unwrap(), 3, Tier::Claimed)];
    let item = Item::Summary(person(number as _, claims, Present::Ask));
    let from = Contact::from(NodeId::from_bytes(vec![9]).unwrap());
    machine
        .handle(NOW, Input::Gossip { message: GossipId(0), from, topic: item.topic(), bytes: item.encode() });
    machine.peer.replica()
}

#[test]
fn too_many_people_for_the_disk_or_the_traffic_end_full_replication() {
    for budget in [SMALL, ReplicaBudget::new(64_000, u64::MAX)] {
        let mut machine = laptop(None, budget);
        let modes: Vec<Replica> = (0..4).map(|number| gossip(&mut machine, number)).collect();
        assert_eq!(modes, [Replica::Full, Replica::Full, Replica::Full, Replica::Cells]);
        assert_eq!((machine.peer.outgrown(), machine.peer.summaries()), (Some(4), 0));
    }
}

#[test]
fn so_does_more_gossip_than_the_day_allows() {
    let mut machine = laptop(None, SMALL);
    assert_eq!(gossip(&mut machine, 0), Replica::Full);
    (0..40).for_each(|_| _ = gossip(&mut machine, 0));
    assert_eq!(machine.peer.replica(), Replica::Cells);
}

#[test]
fn a_configured_mode_is_kept() {
    let mut machine = laptop(Some(Replica::Full), SMALL);
    assert!((0..40).all(|number| gossip(&mut machine, number) == Replica::Full));
    assert_eq!(machine.peer.summaries(), 40);
}

#[test]
fn a_larger_budget_starts_as_a_full_replica_again() {
    for (budget, replica) in
        [(SMALL, Replica::Cells), (ReplicaBudget::new(1_000_000, 1_000_000), Replica::Full)]
    {
        let mut machine = laptop(None, budget);
        machine.peer.recall_outgrown(Some(4));
        assert_eq!(machine.peer.replica(), replica);
    }
}
