//! Several hubs, hubs that end, and the scenario keys for hubs and index hubs.

use knackmesh_simulations::{
    hubs::{Inquiry, Run},
    index_hubs::Settings,
    plan::{Assignment, File, Full, Plan, PlanError, Shipped},
};

const MINUTE_MS: u64 = 60_000;
/// Everybody is always online. Holders 2 and 5 use the first hub.
const SMALL: &str = r#"
title = "Three hubs"
fidelity = "hubs"
duration = "2 h"
population = { employers = 2, professionals = 6, hubs = 3 }
hubs = { end_at = "17 min", move_after = "40 min" }
queries = [{ rate = "1 /min", from = "1 min", until = "40 min" }]
"#;

fn assignments(settings: &[&str]) -> Vec<Assignment> {
    settings.iter().map(|setting| setting.parse().unwrap()).collect()
}

fn full(plan: Result<Plan, PlanError>) -> Full {
    let plan = plan.unwrap();
    assert_eq!(Plan::read(&plan.to_toml(), &[]).unwrap(), plan);
    let File::Full(file) = plan.file else { panic!("an overlay") };
    file
}

fn finished(settings: &[&str]) -> Run {
    let mut run = Run::new(&full(Plan::read(SMALL, &assignments(settings))), 1);
    run.advance(u64::MAX);
    run
}

fn inquiries(settings: &[&str]) -> Vec<Inquiry> {
    finished(settings).inquiries().to_vec()
}

#[test]
fn an_ended_hub_loses_only_the_open_inquiries_of_members_who_do_not_move() {
    let calm = inquiries(&[]);
    let (stayed, moved) = (inquiries(&["hubs.ending=1", "hubs.moving=0 %"]), inquiries(&["hubs.ending=1"]));
    let mut affected = 0;
    for ((calm, stayed), moved) in calm.iter().zip(&stayed).zip(&moved) {
        if calm.with_hub_ms.unwrap() >= 17 * MINUTE_MS && [2, 5].contains(&calm.holder) {
            affected += 1;
            assert_eq!(stayed.with_hub_ms, None);
            assert!(moved.with_hub_ms > Some(57 * MINUTE_MS), "{moved:?}");
        } else {
            assert_eq!((stayed, moved), (calm, calm));
        }
    }
    assert!(0 < affected && affected < calm.len());
    let losses = |settings: &[&str]| {
        finished(settings).losses().map(|all| [all.hubs, all.moved, all.stranded, all.inquiries])
    };
    assert_eq!(losses(&[]), None);
    assert_eq!(losses(&["hubs.ending=1", "hubs.moving=0 %"]), Some([1, 0, 2, affected]));
    assert_eq!(losses(&["hubs.ending=1"]), Some([1, 2, 0, 0]));
}

#[test]
fn nothing_is_answered_after_the_last_hub_has_ended() {
    let last = inquiries(&["hubs.ending=100 %"]).iter().filter_map(|inquiry| inquiry.with_hub_ms).max();
    assert!(last.unwrap() < 17 * MINUTE_MS);
}

#[test]
fn a_profile_for_employers_reaches_all_of_its_readers_and_nobody_else() {
    let readings = |settings: &[&str]| {
        let mut run = Run::new(&full(Shipped::named("audiences").unwrap().plan(&assignments(settings))), 1);
        run.advance(u64::MAX);
        assert_eq!(run.violation(), None);
        assert!(run.is_over() && run.inquiries().iter().any(|inquiry| inquiry.with_hub_ms.is_some()));
        run.readings().unwrap()
    };
    let mixed = readings(&[]);
    assert!([mixed.delivered, mixed.withheld, mixed.public, mixed.cards].iter().all(|n| *n > 0), "{mixed:?}");
    assert_eq!(mixed.missed, 0);
    let strangers = readings(&["hubs.audience.confirmed=0 %"]);
    assert_eq!((strangers.delivered, strangers.public, strangers.cards), (0, mixed.public, mixed.cards));
}

#[test]
fn every_key_for_index_hubs_reaches_the_engine() {
    let settings =
        ["population.hubs=5", "population.employers=7", "index_hubs.flooding_hubs=3", "index_hubs.quota=99"];
    let file = full(Shipped::named("index-hubs").unwrap().plan(&assignments(&settings)));
    let mut expected = Settings::new(2000, 5, 10);
    (expected.seed, expected.laptops, expected.minutes) = (4, 7, 20);
    (expected.down_permille, expected.liars, expected.flooders, expected.quota) = (300, 1, 3, 99);
    assert_eq!(file.index_hub_settings(4), expected);
}

#[test]
fn a_key_that_is_out_of_bounds_or_has_no_effect_is_refused() {
    for (name, setting, said) in [
        ("hubs", "population.hubs=0", "0 is not from 1"),
        ("hubs", "hubs.ending=2", "2 is not from 0 to 1"),
        ("hubs", "hubs.end_at=15 d", "the run ends"),
        ("hubs", "population.index_hubs=2", "fidelity = \"index_hubs\""),
        ("hubs", "index_hubs.down=1 %", "fidelity = \"index_hubs\""),
        ("first-steps", "population.hubs=3", "fidelity = \"hubs\""),
        ("index-hubs", "hubs.ending=1", "fidelity = \"hubs\""),
        ("index-hubs", "population.index_hubs=17", "17 is not from 1 to 16"),
        ("index-hubs", "population.professionals=9", "every hub needs a member"),
        ("index-hubs", "index_hubs.omitting=11", "11 is not from 0 to 10"),
        ("index-hubs", "index_hubs.down=0.01 %", "steps of 0.1 %"),
        ("index-hubs", "duration=150 s", "whole minutes"),
        ("index-hubs", "network.loss=1 %", "fidelity index_hubs models only"),
    ] {
        let message = Shipped::named(name).unwrap().plan(&assignments(&[setting])).unwrap_err().to_string();
        assert!(message.contains(said), "{name}, {setting}: {message}");
    }
}
