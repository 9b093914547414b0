//! Real nodes in a network that has outgrown full replication. All people are sample data.

use serde_json::json;

use crate::{
    harness::{Knack, until},
    pair::sees,
};

fn set(home: &Knack, key: &str, value: &str) {
    home.run(&["node", "config", "set", key, value]).ok();
}

#[test]
fn the_change_to_shards_survives_a_restart_and_a_new_node_says_what_it_may_miss() {
    let [mut small, mut ada, mut ben, mut new] = Knack::cast(["small", "ada", "ben", "new"]);
    set(&small, "keeping.summaries", "2");
    small.up(&[]);
    for (person, claim) in [(&mut ada, "rust=4"), (&mut ben, "python=3")] {
        set(person, "keeping.replica", "cells");
        person.json(&["profile", "--claim", claim]);
        person.up(small.listen());
        until("they are connected", || (person.status()["peers"] != 0).then_some(()));
        person.json(&["publish", "--for", "24h"]);
    }
    sees(&small, &["status"], "/index/replica", "cells");
    ben.json(&["withdraw"]);
    small.stop();
    small.up(ada.listen());
    assert_eq!(small.status()["index"]["replica"], "cells");
    assert!(small.run(&["status"]).ok().stdout.contains("outgrown"));

    new.up(ada.listen());
    let report = until("the shards are asked", || {
        Some(new.query("rust"))
            .filter(|report| report["coverage"]["cells"].is_object() && report["results"] != json!([]))
    });
    // Somebody may have the word without the claim, and words have no shard.
    assert_eq!(json!([report["results"][0]["view"], report["partial"]]), json!([ada.view(), true]));
    let claimed = new.query("<urn:knackmesh:onet:43232402:rust>");
    assert_eq!(json!([claimed["results"][0]["view"], claimed["partial"]]), json!([ada.view(), false]));
    let nobody = new.query("<urn:knackmesh:onet:43232402:kotlin>");
    assert_eq!(json!([nobody["coverage"]["cells"]["unreached"], nobody["partial"]]), json!([[], false]));
    assert_eq!(new.query("text:zzyzx")["partial"], true);

    small.stop();
    set(&small, "keeping.summaries", "100");
    small.up(ada.listen());
    assert_eq!(small.status()["index"]["replica"], "full");
}
