//! What a professional is told about being found is what an employer finds.

use serde_json::json;

use crate::harness::{Knack, until, visitor::Visitor};

#[test]
fn the_owner_sees_whether_she_is_connected_and_what_is_published_apart_from_the_draft() {
    let [mut nurse, mut employer] = Knack::cast(["nurse", "employer"]);
    nurse.up(&[]);
    let browser = Visitor::of(&nurse);
    nurse.json(&["profile", "--claim", "wound care=4", "--claim", "palliative care=4"]);
    assert!(browser.get("/others-see").contains("What everybody sees"));
    nurse.json(&["publish", "--present", "anyone"]);
    assert!(browser.get("/others-see").contains(r#"value="anyone" checked"#));
    let home = browser.get("/");
    assert!(
        home.contains("Not visible yet: you are not connected") && !home.contains("Visible until"),
        "{home}"
    );
    assert!(nurse.run(&["status"]).ok().stdout.contains("not yet: you are not connected"));

    employer.up(nurse.listen());
    employer.knows(1);
    until("she is told that she can be found", || {
        browser.get("/").contains("You can be found").then_some(())
    });
    assert!(!browser.get("/others-see").contains("Published now"));
    for dropped in ["palliative care", "wound care"] {
        assert!(
            nurse.run(&["profile", "--drop", dropped]).ok().stderr.contains("differs from what is published")
        );
        assert_eq!(employer.finds(dropped), [nurse.view()]);
        let page = browser.get("/others-see");
        assert!(page.contains("Published now") && page.contains(dropped), "{page}");
        assert!(nurse.run(&["status"]).ok().stdout.contains(dropped));
    }

    employer.stop();
    nurse.stop();
    assert!(nurse.run(&["status"]).ok().stdout.contains("only on nodes that have a copy"));
}

#[test]
#[virtual_time]
fn the_end_of_a_lease_is_announced_before_and_after() {
    let mut nurse = Knack::new("nurse");
    nurse.up(&[]);
    nurse.json(&["profile", "--claim", "wound care=4"]);
    nurse.json(&["publish", "--for", "24s"]);
    until("the warning", || nurse.talk().contains("your lease expires soon").then_some(()));
    until("the end", || nurse.talk().contains("your lease expired").then_some(()));
    assert!(nurse.run(&["status"]).ok().stdout.contains("your lease expired"));
    assert!(Visitor::of(&nurse).get("/").contains("Your profile has expired"));
    nurse.json(&["publish"]);
    let status = nurse.status();
    assert_eq!([&status["lease_ending"], &status["lease_ended"]], [&json!(null); 2]);
}
