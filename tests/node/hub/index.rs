//! Index hubs pull the members of all hubs, and others search through them. All people are sample data.

use serde_json::{Value, json};

use super::fixture::{self, address};
use crate::harness::{Knack, text, until};

fn home(name: &str, settings: &[(&str, &str)]) -> Knack {
    let home = Knack::new(name);
    for (key, value) in [&[("network.upnp", "false")], settings].concat() {
        home.run(&["node", "config", "set", key, value]).ok();
    }
    home
}

fn index_hub(name: &str, args: &[&str]) -> Knack {
    let mut hub = home(name, &[("hub.index.serve", "true"), ("hub.name", name)]);
    fixture::start_hub_with(&mut hub, args);
    hub
}

/// A hub that holds only its own members.
fn guild(name: &str, index: &Knack) -> Knack {
    let mut hub = home(name, &[("keeping.replica", "none")]);
    fixture::start_hub_with(&mut hub, &["--bootstrap", &address(index)]);
    hub
}

fn member(name: &str, hub: &Knack) -> Knack {
    let mut member = home(name, &[]);
    member.json(&["profile", "--claim", "rust=4"]);
    fixture::start_member(&mut member);
    member.json(&["hub", "use", &address(hub)]);
    member
}

fn holds(index: &Knack, count: usize) {
    until(&format!("the index hub holds {count}, and is complete"), || {
        let status = &index.json(&["hub", "status"])["index"];
        (status["summaries"] == count && status["complete"] == true).then_some(())
    });
}

fn answered(report: &Value) -> Vec<String> {
    let hubs = report["hubs"].as_array().into_iter().flatten();
    let mut labels: Vec<_> =
        hubs.filter(|hub| hub["outcome"] == "complete").map(|hub| text(&hub["label"])).collect();
    labels.sort();
    labels
}

#[test]
fn a_laptop_asks_two_index_hubs_and_says_so_and_that_it_is_partial_without_them() {
    let mut north = index_hub("North", &[]);
    let mut south = index_hub("South", &["--bootstrap", &address(&north)]);
    let mut nurses = guild("nurses", &north);
    let coders = guild("coders", &south);
    let ada = member("ada", &nurses);
    ada.publish_openly(&[]);
    holds(&north, 1);
    holds(&south, 1);

    let mut laptop = home("laptop", &[("keeping.replica", "none")]);
    fixture::start_employer(&mut laptop, &coders);
    let report =
        until("both answer", || Some(laptop.query("rust")).filter(|r| answered(r) == ["North", "South"]));
    assert_eq!(report["results"][0]["view"], ada.view());
    // A search asks further nodes when these are slow, so `simulations` counts the requests, in virtual time.
    assert_eq!(report["partial"], false, "{report:#}");

    nurses.stop();
    let client = member("client", &coders);
    until("a member of another hub finds her while her hub is off", || {
        let report = client.query("rust");
        (report["results"][0]["view"] == ada.view() && report["partial"] == false).then_some(())
    });
    assert!(coders.run(&["hub", "status"]).ok().stdout.contains("North"));

    north.kill();
    assert_eq!(laptop.finds("rust"), [ada.view()]);
    south.kill();
    assert_eq!(client.query("rust")["partial"], true);
}

#[test]
fn an_index_hub_that_was_killed_or_restored_catches_up_with_new_and_withdrawn_members() {
    let mut index = index_hub("index", &[]);
    let mut hub = guild("hub", &index);
    let (ada, ben) = (member("ada", &hub), member("ben", &hub));
    ada.publish_openly(&[]);
    holds(&index, 1);
    index.stop();
    let earlier = index.file("earlier");
    let copy = |from: &str, to: &str| {
        let _ = std::fs::remove_dir_all(to);
        assert!(std::process::Command::new("cp").args(["-R", from, to]).status().expect("cp").success());
    };
    let store = index.home().join("network").display().to_string();
    copy(&store, &earlier);

    ada.json(&["withdraw"]);
    ben.publish_openly(&[]);
    hub.stop();
    fixture::start_hub(&mut hub);
    for _ in 0..2 {
        fixture::start_hub(&mut index);
        until("it has Ben, and no longer Ada", || (index.finds("rust") == [ben.view()]).then_some(()));
        holds(&index, 1);
        index.kill();
        copy(&earlier, &store);
    }
}

#[test]
#[virtual_time]
fn a_hub_is_told_that_it_is_over_its_quota_and_is_pulled_once_that_is_raised() {
    // Once it has announced them to somebody else, the index hub gets them only from the feed.
    let mut hub = home("hub", &[("keeping.replica", "none")]);
    fixture::start_hub(&mut hub);
    let mut neighbour = home("neighbour", &[]);
    fixture::start_employer(&mut neighbour, &hub);
    for name in ["ada", "ben"] {
        member(name, &hub).publish_openly(&[]);
    }
    until("both are announced", || (neighbour.status()["index"]["summaries"] == 2).then_some(()));
    neighbour.stop();
    let mut index = home("index", &[("hub.index.serve", "true"), ("hub.index.quota", "1")]);
    fixture::start_hub_with(&mut index, &["--bootstrap", &address(&hub)]);
    let id = text(&hub.status()["peer_id"]);
    until("both operators are told", || {
        let (of_index, of_hub) = (index.json(&["hub", "status"]), hub.json(&["hub", "status"]));
        (of_index["index"]["over_quota"] == json!([id]) && of_hub["index_hubs"][0]["over_quota"] == true)
            .then_some(())
    });
    index.stop();
    index.run(&["node", "config", "set", &format!("hub.index.quotas.{id}"), "50000"]).ok();
    fixture::start_hub(&mut index);
    holds(&index, 2);
    until("the notice goes", || {
        (index.json(&["hub", "status"])["index"]["over_quota"] == json!([])).then_some(())
    });
}

#[test]
#[virtual_time]
fn a_saved_job_keeps_its_matches_when_the_hub_only_confirms_them_and_gets_the_news() {
    let hub = fixture::hub("hub");
    let nurse = |name: &str| {
        let nurse = member(name, &hub);
        nurse.json(&[
            "profile",
            "--claim",
            "nurse responsible for general care=3",
            "--claim",
            "wound care=3",
        ]);
        nurse.json(&["publish"]);
        nurse
    };
    let (ada, clinic) = (nurse("ada"), member("clinic", &hub));
    hub.confirm_member(&clinic, "Sample Clinic");
    let advert = clinic.file("advert.txt");
    std::fs::write(&advert, "Registered Nurse\n\nYour profile\n- Carry out wound care\n").expect("written");
    clinic.json(&["job", "save", &advert]);
    let matches = || {
        let found = clinic.json(&["job", "candidates", "1", "--search"]);
        let mut views: Vec<_> =
            found["candidates"].as_array().expect("rows").iter().map(|row| text(&row["view"])).collect();
        views.sort();
        views
    };
    until("Ada matches", || (matches() == [ada.view()]).then_some(()));
    assert_eq!([matches(), matches()], [[ada.view()], [ada.view()]]);
    let ben = nurse("ben");
    until("Ben matches too", || (matches() == crate::harness::views(&[&ada, &ben])).then_some(()));
    ada.json(&["withdraw"]);
    until("Ada is gone", || (matches() == [ben.view()]).then_some(()));
}

#[test]
#[virtual_time]
fn a_saved_job_at_a_laptop_that_stores_nobody_has_somebody_who_withdrew_and_published_again() {
    let index = index_hub("index", &[]);
    let (ada, mut clinic) = (member("ada", &index), home("clinic", &[("keeping.replica", "none")]));
    fixture::start_employer(&mut clinic, &index);
    ada.json(&["profile", "--claim", "nurse responsible for general care=3", "--claim", "wound care=3"]);
    let advert = clinic.file("advert.txt");
    std::fs::write(&advert, "Registered Nurse\n\nYour profile\n- Carry out wound care\n").expect("written");
    clinic.json(&["job", "save", &advert]);
    let publish = ["publish", "--audience", "everybody"];
    for (command, matches) in [(&publish[..], 1), (&["withdraw"], 0), (&publish, 1)] {
        ada.json(command);
        until(&format!("{matches} after {command:?}"), || {
            (clinic.json(&["job", "candidates", "1", "--search"])["total"] == matches).then_some(())
        });
    }
}

#[test]
#[virtual_time]
fn an_index_hub_that_has_not_reached_its_network_is_not_complete() {
    let mut hub = fixture::hub("hub");
    hub.stop();
    let index = index_hub("index", &["--bootstrap", &address(&hub)]);
    let alone = index_hub("alone", &[]);
    holds(&alone, 0);
    assert_eq!(index.json(&["hub", "status"])["index"]["complete"], false);
}
