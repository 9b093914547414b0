//! Ninety days of a member who is offline.

use std::{fs, path::Path, process::Command};

use knackmesh::node::now;

use super::fixture;
use crate::{
    harness::{Knack, clock::shifted_clock, finish, until, world},
    pair::sees,
};

type Clock = Vec<(&'static str, String)>;

/// Goes on to a day. In real time, the nodes that start with the result do.
fn on_day(day: u32) -> Clock {
    if !world::is_virtual() {
        return shifted_clock(&format!("+{day}d"));
    }
    world::advance(day - world::day_of(now()));
    Clock::new()
}

/// Whether a searcher finds the member once it has compared its index with the hub's. Its node keeps running.
fn visit(searcher: &mut Knack, hub: &Knack) -> bool {
    searcher.environment.clone_from(&hub.environment);
    searcher.up(&[fixture::address(hub)]);
    until("the searcher has reconciled", || searcher.query("rust")["coverage"]["index_age_seconds"].as_u64());
    !searcher.finds("rust").is_empty()
}

fn copy(from: &Path, to: &Path) {
    let _ = fs::remove_dir_all(to);
    finish(Command::new("cp").arg("-a").arg(from).arg(to)).ok();
}

/// Waits until a home's files hold more tombstones than single ones can account for.
fn await_series(home: &Path) {
    until("the series is on the disk", || {
        let bytes = fs::read(home.join("network/db")).ok()?;
        (bytes.windows(7).filter(|word| word == b"ceiling").count() >= 8).then_some(())
    });
}

/// Starts the hub from a copy of its home.
fn start_from(hub: &mut Knack, name: &str, clock: &Clock) {
    copy(Path::new(&hub.file(name)), hub.home());
    hub.environment.clone_from(clock);
    fixture::start_hub(hub);
}

#[test]
fn a_series_of_tombstones_reaches_a_neighbour_and_outlasts_its_restart() {
    let later = shifted_clock("+18d");
    let fixture::Cast { mut hub, mut member, mut employer } = fixture::open_cast();
    let confirmed = employer.query("rust")["results"][0]["explanation"].to_string();
    assert!(confirmed.contains("confirmed today ("), "{confirmed}");
    hub.stop();
    copy(hub.home(), Path::new(&hub.file("before")));
    fixture::start_hub(&mut hub);
    employer.stop();
    fixture::start_employer(&mut employer, &hub);
    until("the hub confirms the withdrawal", || (member.run(&["withdraw"]).code == Some(0)).then_some(()));
    member.stop();
    employer.knows(0);
    await_series(employer.home());

    // The hub is restored from before the withdrawal, and the first tombstone has ended. Only the employer has the series.
    hub.stop();
    employer.stop();
    start_from(&mut hub, "before", &later);
    until("the restored hub announces the member", || hub.finds("rust").pop());
    assert!(hub.run(&["query", "rust", "--verbose"]).stdout.contains("confirmed 18 days ago"));
    employer.environment = later;
    fixture::start_employer(&mut employer, &hub);
    hub.knows(0);
    assert_eq!(employer.finds("rust"), [""; 0]);
}

#[test]
#[virtual_time]
fn a_saved_job_reports_a_member_once_although_a_lease_ended_in_between() {
    let fixture::Cast { mut hub, mut member, mut employer } = fixture::cast();
    member.stop();
    fs::write(employer.file("advert.txt"), "Sample job\n\nRequirements:\n- Rust\n").expect("written");
    employer.json(&["job", "save", &employer.file("advert.txt")]);
    sees(&employer, &["job", "saved"], "/0/counts/new", 1);
    employer.json(&["job", "candidates", "1"]);
    employer.stop();
    hub.stop();
    world::advance(18);
    employer.up(&[]);
    assert!(employer.json(&["job", "candidates", "1", "--search"])["candidates"][0].is_null());
    employer.stop();
    fixture::start_hub(&mut hub);
    fixture::start_employer(&mut employer, &hub);
    let found = until("the job has its match again", || {
        let found = employer.json(&["job", "candidates", "1", "--search"])["candidates"][0].take();
        found.is_object().then_some(found)
    });
    assert_eq!(found["is_new"], false, "{found}");
    assert!(found["profile"]["confirmed"].is_string(), "{found}");
}

#[test]
#[ignore = "starts about fifty nodes"]
fn long_a_member_is_found_for_ninety_days_and_only_a_series_of_tombstones_ends_that() {
    ninety_days();
}

#[test]
#[virtual_time]
fn a_member_is_found_for_ninety_days_and_only_a_series_of_tombstones_ends_that() {
    ninety_days();
}

fn ninety_days() {
    let mut hub = fixture::hub("hub");
    let mut member = fixture::member("member", &hub);
    member.publish_openly(&["--for", "90d"]);
    member.stop();
    hub.stop();
    // From this copy, the hub never learns of the withdrawal.
    copy(hub.home(), Path::new(&hub.file("dishonest")));
    // It meets the honest hub only on day 10.
    let mut witness = Knack::new("searcher");

    for day in [0, 5, 9, 10, 16, 18, 45, 89, 90] {
        let clock = on_day(day);
        if day == 10 {
            start_from(&mut hub, "dishonest", &clock);
            member.environment.clone_from(&clock);
            fixture::start_member(&mut member);
            until("the hub confirms the withdrawal", || {
                (member.run(&["withdraw"]).code == Some(0)).then_some(())
            });
            member.stop();
            visit(&mut witness, &hub);
            await_series(witness.home());
            witness.stop();
            hub.stop();
            copy(hub.home(), Path::new(&hub.file("honest")));
        }

        let mut searcher = Knack::new("searcher");
        start_from(&mut hub, "dishonest", &clock);
        hub.knows(u64::from(day < 90));
        assert_eq!(visit(&mut searcher, &hub), day < 90, "not withdrawn, day {day}");
        searcher.stop();

        assert_eq!(visit(&mut witness, &hub), day < 10, "one meeting, day {day}");
        witness.stop();
        hub.stop();

        for home in ["honest", "dishonest"].into_iter().filter(|_| day >= 10) {
            start_from(&mut hub, home, &clock);
            assert!(!visit(&mut searcher, &hub), "a series of tombstones, day {day}, at the {home} hub");
            searcher.stop();
            hub.stop();
        }
    }
}
