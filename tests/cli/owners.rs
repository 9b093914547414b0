//! A file speaks of its owner: CVs, LinkedIn's export, a badge, HR tables. All people are sample data.

use serde_json::Value;

use crate::harness::{Knack, finish, knack, sample, text};

/// The profile's labels after `--claim-all`, and what the import found.
fn claimed(file: &str) -> (String, Value) {
    let home = Knack::new("owner");
    let found = home.json(&["import", &sample(file), "--claim-all"])[0]["claims"].clone();
    (home.run(&["profile"]).ok().stdout, found)
}

#[test]
fn claim_all_takes_only_what_a_cv_says_of_its_owner() {
    for (file, has, lacks) in [
        ("cv-assistant.txt", "nurse assistant", "Registered Nurse licence"),
        ("cv-illness.txt", "electrician", "radiotherapy"),
        ("cv-oberaerztin.txt", "specialised doctor", "veterinarian"),
        ("cv-de.txt", "nurse responsible for general care", "lecturer|advisor|assistant"),
        ("cook.txt", "cook", "software"),
        ("linkedin-no-skills.zip", "nurse responsible for general care", "ACA|PMP|Java|orklift"),
        ("linkedin-whole.zip", "Registered Nurse licence|Basic Life Support|Polish", "ACA|PMP|Java|orklift"),
    ] {
        let (profile, _) = claimed(file);
        assert!(has.split('|').all(|name| profile.contains(name)), "{file}: {profile}");
        assert!(!lacks.split('|').any(|name| profile.contains(name)), "{file}: {profile}");
    }
    let (_, found) = claimed("cv-assistant.txt");
    let licence = |claim: &&Value| claim["skill"].as_str().is_some_and(|id| id.ends_with(":rn"));
    assert_eq!(
        found["skills"].as_array().expect("claims").iter().find(licence).expect("shown")["is_guess"],
        true
    );
}

#[test]
fn a_badge_is_headed_by_its_achievement() {
    let outcome = Knack::new("recruiter").run(&["verify", "--offline", &sample("badge-holder-name.json")]);
    assert!(outcome.stdout.starts_with("Certified Cluster Administrator"), "{outcome:?}");
}

#[test]
fn levels_in_hr_exports_belong_to_their_skills() {
    let home = Knack::new("firm");
    for (file, counts) in [
        ("hr-level-first.csv", ["SQL: 2 (1)", "welding techniques: 1 (0)"]),
        ("hr-workday.csv", ["first aid: 1 (0)", "welding techniques: 1 (1)"]),
    ] {
        let map = home.run(&["workforce", "build", "--from", &sample(file)]).ok().stdout;
        assert!(counts.iter().all(|count| map.contains(count)), "{map}");
    }
}

#[test]
fn a_class_list_gives_the_right_people_their_names() {
    let home = Knack::new("school");
    home.run(&["node", "config", "set", "issuer.name", "Sample School"]).ok();
    let template = sample("course.toml");
    let issue = |file, more: &[&str]| {
        home.run(
            &[
                &[
                    "issue",
                    "batch",
                    &sample(file),
                    "--template",
                    &template,
                    "--pickup",
                    "--dry-run",
                    "--json",
                ],
                more,
            ]
            .concat(),
        )
    };
    let guesses = [
        "--column=foreName=first-name",
        "--column=longName=surname",
        "--column=address.email=email",
        "--everybody",
    ];
    let asked = issue("class-webuntis.csv", &[]);
    assert!(asked.stderr.contains("--column 'foreName=first-name' --column 'longName=surname'"), "{asked:?}");
    let stopped = issue("class-moodle-completion.csv", &[]);
    assert!(stopped.code == Some(1) && stopped.stderr.contains("did not achieve pass grade"), "{stopped:?}");
    for (file, answers, names) in [
        ("class-webuntis.csv", &guesses[..], ["Max Mustermann", "Erika Beispiel", "Jonas Probe"]),
        ("class-name-order.csv", &[], ["山田 太郎", "김민준", "王伟"]),
    ] {
        let batch = issue(file, answers).ok().json();
        assert_eq!([0, 1, 2].map(|at| text(&batch["pickups"][at]["name"])), names);
    }
}

/// Under another name of her job, after a break in any wording, and in Spanish and French.
#[test]
fn the_person_who_has_what_the_advert_asks_for_is_first() {
    let report =
        finish(knack().args(["bench", "matching", "--json", "--data", &sample("relevance")])).ok().json();
    let rows = report["searches"].as_array().expect("rows");
    assert_eq!(rows.len(), 7);
    for row in rows {
        assert_eq!([&row["knackmesh"]["ndcg_at_10"], &row["listed"]["ndcg_at_10"]], [1.0; 2], "{row}");
    }
}
