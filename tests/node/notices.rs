//! Notices between real nodes: announced, withdrawn, and read at home.

use std::fs;

use serde_json::{Value, json};

use crate::harness::{Knack, text, until};

pub const ROLE: &str =
    r#"{"title": "Night ward 7", "must": [{"skill": "manage budgets"}], "terms": {"region": "DE"}}"#;
pub const COURSES: &str = "title,gains,cost,days\nBudgets,manage budgets,900 EUR,5\n";

pub fn titles(knack: &Knack, list: &str) -> Vec<String> {
    let rows = knack.json(&[if list == "role" { "job" } else { "course" }, "list"]);
    let title = |row: &Value| row["content"][list]["title"].as_str().expect("a title").to_owned();
    rows.as_array().expect("rows").iter().map(title).collect()
}

#[test]
#[virtual_time]
fn a_role_and_an_offer_reach_all_and_vanish_when_withdrawn_or_with_their_lease() {
    let mut nodes: Vec<Knack> = (0..10).map(|n| Knack::new(&format!("node-{n}"))).collect();
    nodes[0].up(&[]);
    let bootstrap = nodes[0].listen().to_vec();
    // The last one joins when all is announced.
    for node in &mut nodes[1..9] {
        node.up(&bootstrap);
    }
    let (role, courses) = (nodes[1].file("role.json"), nodes[2].file("courses.csv"));
    fs::write(&role, ROLE).expect("written");
    fs::write(&courses, COURSES).expect("written");
    nodes[1].json(&["job", "publish", &role, "--apply", "https://hospital.example/7"]);
    nodes[2].json(&["course", "publish", &courses, "--register", "https://college.example/b"]);
    nodes[9].up(&bootstrap);
    for node in &nodes {
        until(&format!("{} knows both", node.name), || {
            (titles(node, "role") == ["Night ward 7"] && titles(node, "offer") == ["Budgets"]).then_some(())
        });
    }
    let seeker = &nodes[9];
    let matches = seeker.json(&["job", "matches", "--have", "SQL=3"]);
    assert_eq!(
        (&matches[0]["gap"]["title"], &matches[0]["gap"]["percent"]),
        (&"Night ward 7".into(), &0.into())
    );
    let path = seeker.json(&["job", "path", "Night ward 7", "--have", "SQL=3", "--any-issuer"]);
    assert_eq!((&path["steps"][0]["title"], &path["percent_after"]), (&"Budgets".into(), &100.into()));
    let demand = seeker.json(&["job", "demand", "--have", "SQL=3", "--region", "DE"]);
    assert_eq!(
        (&demand["skills"][0]["label"], &demand["skills"][0]["opens"]),
        (&"manage budgets".into(), &1.into())
    );
    nodes[1].json(&["job", "withdraw", "Night ward 7"]);
    for node in &nodes {
        until(&format!("{} forgot the role", node.name), || titles(node, "role").is_empty().then_some(()));
    }
    assert_eq!(titles(&nodes[4], "offer"), ["Budgets"]);

    // A short lease takes the place of the long one, and nobody withdraws it.
    nodes[2].json(&["course", "publish", &courses, "--register", "https://college.example/b", "--for", "5s"]);
    for node in &nodes {
        until(&format!("the offer has ended at {}", node.name), || {
            titles(node, "offer").is_empty().then_some(())
        });
    }
}

#[test]
#[virtual_time]
fn strangers_neither_get_an_application_by_a_title_nor_lead_the_demand() {
    let [mut nurse, hospital, one, other] = Knack::cast(["nurse", "hospital", "one", "other"]);
    nurse.json(&["trust", "add", &hospital.did()]);
    hospital.award(&nurse, "manage budgets", 2);
    nurse.up(&[]);
    let mut employers = [(hospital, "manage budgets"), (one, "SQL"), (other, "SQL")];
    for (employer, skill) in &mut employers {
        let role = employer.file("role.json");
        fs::write(&role, ROLE.replace("manage budgets", skill)).expect("written");
        employer.json(&["job", "publish", &role, "--apply", "https://hospital.example/7"]);
        employer.up(nurse.listen());
    }
    until("all three are known", || (titles(&nurse, "role").len() == 3).then_some(()));

    let refused = nurse.run(&["job", "apply", "Night ward 7"]);
    assert!(refused.stderr.contains("3 job postings are called"), "{refused:?}");
    let id = text(&nurse.json(&["job", "matches"])[0]["notice"]["id"]);
    let application = nurse.json(&["job", "apply", &id[..8]]);
    assert_eq!(application["by"], employers[0].0.did());
    assert_eq!(application["shows"].as_array().map(Vec::len), Some(1));

    let skills = &nurse.json(&["job", "demand"])["skills"];
    let voices =
        |row: &Value| json!([row["label"], row["organisations"], row["recognised"]["organisations"]]);
    assert_eq!(
        [voices(&skills[0]), voices(&skills[1])],
        [json!(["manage budgets", 1, 1]), json!(["SQL", 2, 0])]
    );
}

#[test]
fn what_was_announced_outlives_a_crash_and_is_announced_again() {
    let [mut hospital, mut other] = Knack::cast(["hospital", "other"]);
    let role = hospital.file("role.json");
    fs::write(&role, ROLE).expect("written");
    // Without a node, and then with one that is killed.
    hospital.json(&["job", "publish", &role, "--apply", "https://hospital.example/7"]);
    hospital.up(&[]);
    hospital.kill();
    hospital.up(&[]);
    other.up(hospital.listen());
    until("the other knows the role", || (titles(&other, "role") == ["Night ward 7"]).then_some(()));
    hospital.stop();
    other.stop();
    assert_eq!(titles(&other, "role"), ["Night ward 7"], "kept at home");
    other.run(&["profile", "--claim", "manage budgets=4"]).ok();
    other.up(&[]);
    until("the node says that it fits", || {
        other.talk().contains("a job fits you: Night ward 7").then_some(())
    });
}

#[test]
#[virtual_time]
fn a_path_uses_a_school_only_within_the_scope_of_trust() {
    let [mut learner, mut school] = Knack::cast(["learner", "school"]);
    let (role, courses) = (learner.file("role.json"), school.file("courses.csv"));
    let both = r#"{"title": "Analyst", "must": [{"skill": "manage budgets"}, {"skill": "SQL"}]}"#;
    fs::write(&role, both).expect("written");
    fs::write(&courses, format!("{COURSES}Both,manage budgets; SQL,950 EUR,5\n")).expect("written");
    school.json(&["course", "publish", &courses, "--register", "https://college.example/b"]);
    learner.up(&[]);
    school.up(learner.listen());
    until("both courses are known", || (titles(&learner, "offer").len() == 2).then_some(()));
    let path = |more: &[&str]| {
        let path = learner.json(&[&["job", "path", role.as_str(), "--have", "first aid=3"], more].concat());
        json!([path["steps"][0]["title"], path["unoffered"][0]["label"]])
    };

    learner.json(&["trust", "add", &school.did()]);
    assert_eq!(path(&[]), json!(["Both", null]));
    learner.json(&["trust", "add", &school.did(), "--skill", "manage budgets"]);
    assert_eq!(path(&[]), json!(["Budgets", "SQL"]));
    assert_eq!(path(&["--any-issuer"]), json!(["Both", null]));
    learner.json(&["trust", "add", &school.did(), "--distrust"]);
    assert!(learner.run(&["job", "path", &role, "--any-issuer"]).stderr.contains("no usable course"));
}
