//! Publishing and withdrawing through a hub, as an employer sees it.

use std::fs;

use knackmesh_protocol::time::Timestamp;
use serde_json::{Value, json};

use super::fixture;
use crate::{
    harness::{Knack, text, until},
    pair::back_up,
};

fn finds(employer: &Knack, query: &str, count: usize) {
    until(&format!("{count} found for {query}"), || (employer.finds(query).len() == count).then_some(()));
}

/// The days that are left until an instant, rounded.
fn days_until(instant: &Value) -> u64 {
    let left_ms = Timestamp::nearest(&text(instant)).expect("an instant").since_ms(knackmesh::node::now());
    (left_ms + 43_200_000) / 86_400_000
}

#[test]
fn a_member_publishes_for_ninety_days_shows_less_and_withdraws() {
    let mut hub = fixture::hub("hub");
    let (mut member, mut employer) = (fixture::member("member", &hub), fixture::employer("employer", &hub));
    member.json(&["profile", "--claim", "python=3"]);
    for (args, why) in [(["--for", "91d"], "90 days"), (["--present", "anyone"], "neither your credentials")]
    {
        let refused = member.run(&[&["publish"][..], &args].concat());
        assert!(refused.code == Some(5) && refused.stderr.contains(why), "{refused:?}");
    }
    let preview = member.run(&["preview", "--verbose"]).ok();
    assert!(preview.stdout.contains(&text(&hub.status()["peer_id"])), "{preview:?}");
    assert!(
        preview.stderr.contains("can read your summary") && preview.stderr.contains("dishonest"),
        "{preview:?}"
    );

    let published = member.json(&["publish"]);
    assert_eq!(
        (days_until(&published["published_until"]), &published["hubs"][0]["confirmed"]),
        (90, &json!(true))
    );
    member.kill();
    finds(&employer, "python", 1);
    assert_eq!(days_until(&member.status()["published_until"]), 90);
    assert!(member.run(&["consent", "show", "1"]).ok().stdout.contains(&text(&hub.status()["peer_id"])));

    fixture::start_member(&mut member);
    assert_eq!(
        days_until(&member.json(&["publish", "--show", "rust", "--for", "30d"])["published_until"]),
        30
    );
    finds(&employer, "python", 0);
    finds(&employer, "rust", 1);

    let withdrawn = member.json(&["withdraw"]);
    assert_eq!((&withdrawn["acknowledged"], &withdrawn["hubs"][0]["confirmed"]), (&json!(1), &json!(true)));
    finds(&employer, "rust", 0);
    assert_eq!(member.json(&["publish"]).get("begins"), None, "a withdrawal does not delay the next series");
    finds(&employer, "rust", 1);

    // A withdrawal that no hub confirms fails, and is delivered later.
    hub.kill();
    member.kill();
    let failed = member.run(&["withdraw"]);
    assert!(failed.code == Some(6) && failed.stderr.contains("no hub has confirmed"), "{failed:?}");
    assert_eq!(member.json(&["withdraw", "status"])["waiting"].as_array().map(Vec::len), Some(1));
    employer.kill();
    fixture::start_hub(&mut hub);
    fixture::start_employer(&mut employer, &hub);
    finds(&employer, "rust", 1);
    fixture::start_member(&mut member);
    finds(&employer, "rust", 0);
    until("the hub's confirmation", || member.json(&["withdraw", "status"])["confirmed"].get(0).cloned());
}

#[test]
fn a_restored_home_learns_of_its_series_and_withdraws_it() {
    let hub = fixture::hub("hub");
    let (mut member, employer) = (fixture::member("member", &hub), fixture::employer("employer", &hub));
    back_up(&member, "backup");
    let mut copy = Knack::new("copy");
    fs::remove_dir_all(copy.home()).expect("removed");
    copy.run(&["node", "restore", &member.file("backup"), "--passphrase-file", &member.file("phrase")]).ok();
    member.json(&["publish", "--for", "60d"]);
    member.kill();
    finds(&employer, "rust", 1);

    fixture::start_member(&mut copy);
    let end = until("the copy learns of it", || {
        Some(copy.status()["published_elsewhere_until"].clone()).filter(Value::is_string)
    });
    assert!(days_until(&end) > 0);
    assert_eq!(copy.json(&["withdraw"])["was_published"], false);
    finds(&employer, "rust", 0);

    copy.kill();
    fixture::start_member(&mut member);
    until("the first home learns of it", || member.status()["published_until"].is_null().then_some(()));
}
