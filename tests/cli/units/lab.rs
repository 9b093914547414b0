//! Benchmarks, the demo, sweeps and the validation of the simulator.

use std::{
    cell::RefCell,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use knackmesh_lab::{
    bench::{
        network::Mode,
        process::{Memory, Taken, cpu_percent},
    },
    internals::*,
    sim::{Folder, Kind, Seeds, jobs, scenario, sweep, validating::Verdict},
};
use knackmesh_node::{
    api::{Error, Exit},
    clock::now,
    home::Home,
};
use knackmesh_protocol::{
    cell::{Cell, Epoch, Half, Path},
    id::NodeId,
    key::SecretKey,
    peer::{self, Contact, GossipId, Group, Input, Output, place_in_table},
};
use knackmesh_simulations::{
    attacks::Attack,
    extension::Extension,
    plan::{File, Shipped},
    scenario::START,
};

#[test]
fn a_node_is_honest_until_the_attack_begins() {
    let dir = tempfile::TempDir::new().unwrap();
    let home = Home::find(Some(dir.path().join("home"))).unwrap();
    let key = SecretKey::from_seed([3; 32]);
    home.init_with_node_key(&key).unwrap();
    assert_eq!(home.keys().unwrap().node.public(), key.public());
    let begun = Arc::default();
    let mut turned = turned(Attack::Sybil, &home, Mode::Cells, &begun).unwrap();
    let from = Contact { node: NodeId::of(&key.public()), group: Group::UNGROUPED };
    let message = GossipId(1);
    let input = Input::Gossip { message, from, topic: String::new(), bytes: Vec::new() };
    assert!(turned.instead(&input).is_none());
    begun.store(true, Ordering::Relaxed);
    let instead = turned.instead(&input).unwrap();
    assert!(matches!(*instead, [Output::Verdict(id, peer::Verdict::Ignore)] if id == message));
}

#[test]
fn who_crowds_is_nearer_to_a_cell_than_nodes_are_to_each_other() {
    let skill = "https://example.org/skills/rust".parse().unwrap();
    let cell = Cell { skill, path: Path::ALL, half: Half::BOTH[0], epoch: Epoch::of(now()) };
    let (near, there) = (near(&cell, u64::MAX / 64, 1, 0), place_in_table(&cell.key().0));
    assert_eq!((place_in_table(NodeId::of(&near.public()).as_bytes())[0] ^ there[0]) >> 2, 0);
}

#[cfg(target_os = "linux")]
#[test]
fn a_process_that_works_and_allocates_is_seen_to() {
    // Resident memory belongs to the whole process, in which other tests free theirs. So this one runs alone.
    if std::env::var_os("KNACK_TEST_ALONE").is_none() {
        let mut alone = std::process::Command::new(std::env::current_exe().unwrap());
        alone.arg("a_process_that_works_and_allocates_is_seen_to").env("KNACK_TEST_ALONE", "1");
        let printed = String::from_utf8(alone.output().unwrap().stdout).unwrap();
        assert!(printed.contains(" 1 passed"), "{printed}");
        return;
    }
    let before = Taken::now();
    let filled = vec![1_u8; 32 * 1024 * 1024];
    while cpu_seconds().unwrap() - before.cpu_seconds.unwrap() < 0.05 {
        std::hint::black_box(filled.iter().map(|b| u64::from(*b)).sum::<u64>());
    }
    let after = Taken::now();
    assert!(after.resident_bytes.unwrap() > before.resident_bytes.unwrap() + 16 * 1024 * 1024);
    assert!(cpu_percent(&before, &after).unwrap() > 0.0);
    assert!(before.descriptors.unwrap() >= 3);
    assert!(Memory::this().total_bytes.unwrap() > 64 * 1024 * 1024);
}

#[test]
fn a_relevant_document_that_is_not_found_counts_against_both_metrics() {
    let quality = Quality::of([true, false, true].into_iter(), 3);
    assert!((quality.ndcg_at_10 - 1.5 / 2.130_93).abs() < 1e-5);
    assert!((quality.map - 5.0 / 9.0).abs() < 1e-9);
}

#[test]
fn bm25_follows_its_formula() {
    let scores = Bm25::new(&["Wound care".to_owned(), "car repair".to_owned()]).scores("wound");
    assert_eq!(scores.len(), 1);
    assert!((scores[0].1 - 2f64.ln() / 2.2).abs() < 1e-9);
}

#[tokio::test]
async fn only_a_network_failure_is_retried() {
    let failure = |exit| Err(Error::new(exit, "failed", "try again"));
    let answers = RefCell::new([failure(Exit::Network), Ok(1), failure(Exit::Refused), Ok(2)].into_iter());
    let request = || async { answers.borrow_mut().next().unwrap() };
    assert_eq!(retrying(request).await.ok(), Some(1));
    assert_eq!(retrying(request).await.unwrap_err().exit, Exit::Refused);
}

#[test]
fn the_sample_data_has_known_towns_one_visitor_and_reserved_domains() {
    let (people, Organisations { employers, school }) = (people().unwrap(), organisations().unwrap());
    for person in &people {
        town(&person.town).unwrap();
        level(person.level).unwrap();
    }
    assert_eq!(people.iter().filter(|person| person.answer == Answer::Visitor).count(), 1);
    assert!(employers.iter().all(|employer| employer.contact.ends_with(".example")));
    assert!(school.contact.ends_with(".example"));
}

#[test]
fn an_added_metric_cannot_replace_a_built_in_metric_or_column() {
    for name in ["recall_mean", "seed"] {
        Extension::metric(name, "mine", |_| Some(0.5)).register();
        let setting = format!("extensions.metrics=['{name}']").parse().expect("a setting");
        let refused = scenario("first-steps", &[setting]).expect_err("a taken name").to_string();
        assert!(refused.contains(&format!("built-in `{name}`")), "{refused}");
    }
}

#[test]
fn seeds_are_ranges_and_lists() {
    let seeds = |text: &str| text.parse::<Seeds>().map(|seeds| seeds.0);
    assert_eq!(seeds("1..4").unwrap(), [1, 2, 3, 4]);
    assert_eq!(seeds("7").unwrap(), [7]);
    assert_eq!(seeds("3, 1..2,2").unwrap(), [1, 2, 3]);
    for text in ["", "4..1", "1..", "a", "-1", "1..99999999999"] {
        assert!(seeds(text).unwrap_err().contains("1..20"), "{text}");
    }
}

#[test]
fn jobs_are_each_value_with_each_seed() {
    let (named, plan, _) = scenario("loss", &[]).unwrap();
    let jobs = jobs(&named, &plan, &[], &Seeds(vec![1, 2])).unwrap();
    assert_eq!(jobs.len(), 10);
    assert_eq!((jobs[3].values.as_slice(), jobs[3].seed), (["2 %".to_owned()].as_slice(), 2));
    let text = jobs[3].plan.to_toml();
    assert!(text.contains("loss = \"2 %\""), "{text}");
}

#[test]
fn a_time_may_be_a_tenth_off_and_a_count_a_twentieth() {
    let run = |time: f64, duplicates: f64| Measured {
        delivery: vec![time; 20],
        messages: 1.0,
        announcements: 1.0,
        duplicates,
        ..Measured::default()
    };
    let verdict = |time: f64, duplicates: f64, what: &str| {
        let rows = rows(&[run(time, duplicates)], &[run(100.0, 100.0)]);
        rows.into_iter().find(|row| row.what == what).unwrap().verdict
    };
    for (time, verdict_of_time) in
        [(109.0, Verdict::Holds), (111.0, Verdict::Differs), (91.0, Verdict::Holds), (89.0, Verdict::Differs)]
    {
        assert_eq!(verdict(time, 100.0, "gossip delivery, p50"), verdict_of_time, "{time}");
        assert_eq!(verdict(time, 100.0, "gossip delivery, p95"), verdict_of_time, "{time}");
    }
    for (count, verdict_of_count) in
        [(104.0, Verdict::Holds), (106.0, Verdict::Differs), (94.0, Verdict::Differs)]
    {
        assert_eq!(verdict(100.0, count, "duplicates of an announcement"), verdict_of_count, "{count}");
    }
    assert_eq!(verdict(100.0, 100.0, "receipts of a message"), Verdict::Holds);
}

#[test]
fn the_scenarios_for_it_can_be_validated_and_others_say_why_not() {
    let refused = |name: &str, settings: &[&str]| {
        let settings: Vec<_> = settings.iter().map(|text| text.parse().unwrap()).collect();
        check(&Shipped::named(name).unwrap().plan(&settings).unwrap().file).err().map(|unfit| unfit.0)
    };
    assert_eq!(refused("validation", &[]), None);
    assert_eq!(refused("validation-look-ups", &[]), None);
    for (name, setting, why) in [
        ("validation", "population.professionals=200", "more than 100 nodes"),
        ("validation", "network.loss=1 %", "loss"),
        ("validation", "network.latency.line.jitter=5 ms", "jitter"),
        ("validation", "keeping.replication_factor=2", "replication factor"),
        ("validation", "keeping.slow=10 %", "slow"),
        ("validation", "publications.0.at=1 s", "settled"),
        ("validation-look-ups", "population.nodes=60", "connected"),
        ("validation-look-ups", "network.loss=1 %", "loss"),
        ("validation-look-ups", "network.latency.uniform.max=130 ms", "differ"),
    ] {
        let said = refused(name, &[setting]).unwrap_or_default();
        assert!(said.contains(why), "{name} {setting}: {said}");
    }
    assert!(refused("churn", &[]).is_some() && refused("kademlia-lookups", &[]).is_some());
}

#[test]
fn the_model_is_of_the_day_that_it_is_told() {
    let plan = Shipped::named("validation").unwrap().plan(&[]).unwrap();
    let File::Full(file) = plan.file else { panic!("people") };
    let on = |day: u64| model(&file, 1, START.plus_ms(day * 24 * 3600 * 1000)).unwrap();
    let (today, tomorrow) = (on(0), on(1));
    let searches = |day: &Measured| day.received.get(Kind::Search.name()).copied();
    assert_eq!(searches(&today), searches(&tomorrow));
    assert_eq!((today.messages, today.discoverable.len()), (tomorrow.messages, tomorrow.discoverable.len()));
    assert!(tomorrow.discoverable.iter().all(|ms| (1.0..1000.0).contains(ms)), "since the day began");
    let placed = |day: &Measured| day.received.get(Kind::Placement.name()).copied();
    assert_ne!(placed(&today), placed(&tomorrow), "cells are elsewhere");
}

#[test]
fn no_table_or_metric_depends_on_the_size_of_the_parts() {
    for (name, settings) in [
        ("withdrawal", &["population.professionals=6", "queries.0.until=40 s", "duration=115 s"][..]),
        ("hubs", &["duration=2 d", "queries.0.until=30 h"]),
        ("index-hubs", &["duration=2 min", "population.professionals=20", "population.index_hubs=2"]),
        ("kademlia-lookups", &["population.nodes=200", "look_ups=100"]),
    ] {
        let settings: Vec<_> = settings.iter().map(|text| text.parse().unwrap()).collect();
        let (_, plan, _) = scenario(name, &settings).unwrap();
        let run = |size| run_in_parts(&plan, 7, &AtomicBool::new(false), &mut |_, _, _| size);
        let whole = run(u64::MAX);
        for size in [if name.ends_with("hubs") { 9_973 } else { 1 }, 777] {
            let mut cut = run(size);
            assert_eq!(
                (&cut.manifest.trace_hash, &cut.summary),
                (&whole.manifest.trace_hash, &whole.summary)
            );
            cut.manifest = whole.manifest.clone();
            assert!(cut == whole && !whole.manifest.partial, "{name} in parts of {size}");
        }
    }
}

#[test]
fn a_sweep_that_breaks_has_the_same_runs_on_any_number_of_threads() {
    let settings = ["population.nodes=200", "look_ups=500"].map(|text| text.parse().unwrap());
    let (named, plan, _) = scenario("kademlia-lookups", &settings).unwrap();
    let seeds = Seeds(vec![1, 2, 3]);
    let mut jobs = jobs(&named, &plan, &settings, &seeds).unwrap();
    let File::Overlay(second) = &mut jobs[1].plan.file else { panic!("an overlay") };
    second.population.nodes = 0;
    for threads in [1, 3] {
        let dir = tempfile::tempdir().unwrap();
        let (folder, stop) = (Folder::at(dir.path()), AtomicBool::new(false));
        let (swept, _) = sweep(&plan, &jobs, &seeds, threads, &folder, &stop, &|_| {}).unwrap();
        assert_eq!(Vec::from_iter(swept.runs.iter().map(|run| run.partial)), [false, true]);
        assert!(!dir.path().join(&jobs[2].folder).exists());
    }
}
