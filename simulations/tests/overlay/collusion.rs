//! Disjoint paths among colluding attackers, against values that were computed without this engine.

use knackmesh_simulations::overlay::{Attack, Behaviour, Bootstrap, Manner, Settings};

use crate::run;

/// The setup of S/Kademlia's figure 4, with half of all nodes hostile.
fn half_hostile(paths: u32, look_ups: u32) -> Settings {
    Settings {
        nodes: 10_000,
        k: 16,
        alpha: 1,
        paths,
        look_ups,
        bootstrap: Bootstrap::Complete,
        learn: false,
        attack: Some(Attack { permille: 500, behaviour: Behaviour::Eclipse }),
        ..Settings::default()
    }
}

fn found(settings: &Settings) -> f64 {
    run(settings, 1).found().unwrap()
}

/// `reference` is from a separate simulation. The tolerances allow for sampling error, and for two paths also for a
/// systematic difference of 0.04.
#[track_caller]
fn agrees(paths: u32, look_ups: u32, reference: f64, tolerance: f64) {
    let found = found(&half_hostile(paths, look_ups));
    assert!((found - reference).abs() < tolerance, "{paths} paths find {found}");
}

#[test]
fn two_paths_lose_three_targets_in_ten() {
    agrees(2, 1000, 0.68, 0.07);
}

#[test]
fn four_paths_lose_about_one_target_in_ten() {
    agrees(4, 400, 0.91, 0.04);
}

#[test]
fn eight_paths_lose_about_one_target_in_a_hundred() {
    agrees(8, 100, 0.99, 0.03);
}

/// If one path succeeds with probability p, one of d independent paths does with 1 - (1 - p)^d.
#[test]
fn paths_fail_independently() {
    let found = |paths| found(&Settings { nodes: 5000, ..half_hostile(paths, 700) });
    let one = found(1);
    assert!((0.3..0.6).contains(&one), "{one}");
    let (two, expected) = (found(2), 1.0 - (1.0 - one).powi(2));
    assert!((two - expected).abs() < 0.06, "two paths find {two}, not {expected}");
}

/// A path ends when `k` nodes of its own have answered, however many the other paths took from it.
#[test]
fn each_path_costs_k_requests_or_more() {
    let outcome = run(&Settings { nodes: 2000, ..half_hostile(8, 30) }, 1);
    assert!(outcome.messages.requests >= 30 * 8 * 16, "{:?}", outcome.messages);
}

/// A libp2p lookup also asks nodes beyond the `k` nearest. Attackers that repeat themselves leave those places to
/// honest nodes; attackers that name fresh accomplices fill them.
#[test]
fn attackers_fill_the_spare_requests_of_a_libp2p_look_up() {
    let settings = Settings { k: 20, alpha: 10, manner: Manner::Libp2p, ..half_hostile(1, 400) };
    let found = found(&settings);
    assert!((0.9..0.99).contains(&found), "{found}");
}
