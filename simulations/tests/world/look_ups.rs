//! What a search of shards spends on lookups, and what it says of shards that have nobody.

use knackmesh_simulations::{scenario::Scenario, traffic::Kind, world::World};

use super::{
    HOUR_MS,
    cells::{celled, placed},
    find_everyone, skill,
};

fn look_up_requests(world: &World, node: u32) -> u64 {
    world.node(node).site.traffic.sent(Kind::LookUp).messages
}

#[test]
fn in_a_small_network_a_few_lookups_serve_all_shards_and_later_searches() {
    let mut world = placed(Scenario { employers: 4, professionals: 20, ..celled(1) }, HOUR_MS);
    let mut requests = |skills: std::ops::Range<usize>| {
        let text = skills.map(|n| skill(&world, n)).collect::<Vec<_>>().join(" OR ");
        let before = look_up_requests(&world, 1);
        find_everyone(&mut world, 1, &text);
        look_up_requests(&world, 1) - before
    };
    // Each of the twenty keys would take twenty requests.
    assert!((1..=100).contains(&requests(0..10)));
    assert!(requests(10..20) <= 40);
}

#[test]
fn a_shard_that_has_nobody_is_answered() {
    let mut world = placed(celled(2), HOUR_MS);
    let coverage = find_everyone(&mut world, 1, "<urn:example:unclaimed>").coverage;
    let cells = coverage.cells.as_ref().unwrap();
    assert_eq!((cells.answered, cells.unreached.len(), cells.missing), (1, 0, Some(0)));
    assert!(coverage.is_complete() && coverage.refused == 0, "{coverage:?}");
}
