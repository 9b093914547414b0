//! A map of an organisation names nobody: not in what an employer's commands print, and not in what the employer's home keeps.

use std::{fs, path::Path};

use serde_json::Value;

use crate::harness::{Knack, finish, text, until};

const K: u64 = 5;

/// Employees, by what they can do. Of the skill `nomad` there are too few to be told.
const STAFF: [(&str, &[&str]); 7] = [
    ("ada", &["rust=4", "kubernetes=3"]),
    ("ben", &["rust=4", "nomad=5"]),
    ("cleo", &["rust=3", "kubernetes=3"]),
    ("dora", &["rust=5", "kubernetes=4"]),
    ("emil", &["rust=2", "kubernetes=3"]),
    ("fritz", &["rust=3", "kubernetes=5", "nomad=2"]),
    ("gina", &["kubernetes=3", "rust=3"]),
];

/// Every number in a report that counts people.
fn counts(report: &Value, found: &mut Vec<u64>) {
    match report {
        Value::Object(fields) => {
            for (name, value) in fields {
                if ["people", "first", "second", "had"].contains(&name.as_str()) {
                    found.extend(value.as_u64());
                }
                counts(value, found);
            }
        }
        Value::Array(values) => values.iter().for_each(|value| counts(value, found)),
        _ => {}
    }
}

/// All that lies below a folder, in one.
fn bytes_below(folder: &Path, found: &mut Vec<u8>) {
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            bytes_below(&path, found);
        } else if path.is_file() {
            found.extend(crate::harness::records::decrypted(&path).unwrap_or_default());
        }
    }
}

fn has(bytes: &[u8], name: &[u8]) -> bool {
    bytes.windows(name.len()).any(|window| window == name)
}

#[test]
#[virtual_time]
fn an_employer_learns_numbers_and_nobody_learns_of_few() {
    let [mut surveyor, mut employer] = Knack::cast(["council", "employer"]);
    surveyor.up(&[]);
    employer.up(surveyor.listen());
    let organisation = employer.did();
    let code = text(&surveyor.json(&["workforce", "survey", &organisation])["invitation"]);
    let mut staff: Vec<Knack> = STAFF.iter().map(|(name, _)| Knack::new(name)).collect();
    for (employee, (_, skills)) in staff.iter_mut().zip(STAFF) {
        let claims = skills.iter().flat_map(|skill| ["--claim", skill]);
        employee.json(&[&["profile"], claims.collect::<Vec<_>>().as_slice()].concat());
        employee.up(surveyor.listen());
    }
    let dry = staff[0].json(&["workforce", "consent", &code, "--dry-run"]);
    assert_eq!((&dry["counted"], dry["claims"].as_array().map(Vec::len)), (&Value::Bool(false), Some(2)));
    let unasked = staff[6].run(&["join", &format!("knack workforce consent {code}"), "--json"]);
    assert_eq!((unasked.code, &unasked.json()["counted"]), (Some(4), &Value::Bool(false)));
    let consents = |count: u64| {
        until("the surveyor hears who consents", || {
            (surveyor.json(&["workforce", "survey", &organisation])["people"] == count).then_some(())
        });
    };
    for employee in &staff[..4] {
        employee.json(&["workforce", "consent", &code]);
    }
    consents(4);
    assert_eq!(surveyor.run(&["workforce", "build"]).code, Some(5), "fewer than a number must stand for");
    for employee in &staff[4..] {
        employee.json(&["join", &code, "--yes"]);
    }
    consents(7);
    let map = surveyor.json(&["workforce", "build"]);
    assert_eq!(map["people"], K, "{map:#}");
    let file = surveyor.file("staff.map");
    surveyor.json(&["workforce", "export", "--out", &file]);

    let courses = employer.file("courses.csv");
    std::fs::write(&courses, "title,gains,cost,days\nMining,data mining,£400,5\n").expect("written");
    let priced = employer.json(&[
        "workforce",
        "whatif",
        &file,
        &file,
        "--want",
        "data analyst=3",
        "--offers",
        &courses,
    ]);
    assert_eq!(priced["cost"]["currency"], "GBP", "{priced:#}");

    let (csv, plot) = (employer.file("staff.csv"), employer.file("staff.svg"));
    let commands: [&[&str]; 4] = [
        &["workforce", "show", &file, "--csv", &csv],
        &["workforce", "whatif", &file, &file, "--want", "data analyst=3", "--plot", &plot],
        &["status"],
        &["node", "peers"],
    ];
    let mut said = Vec::new();
    for command in commands {
        let report = employer.json(command);
        let mut numbers = Vec::new();
        counts(&report, &mut numbers);
        assert!(numbers.iter().all(|number| number.is_multiple_of(K)), "{command:?}: {report:#}");
        said.extend(report.to_string().into_bytes());
        said.extend(finish(&mut employer.command(command)).ok().stdout.into_bytes());
    }
    for file in [&file, &csv, &plot] {
        said.extend(fs::read(file).expect("written"));
    }
    let table = fs::read_to_string(&csv).expect("a table");
    assert!(table.contains("Rust") && !table.contains("Nomad"), "{table}");
    bytes_below(employer.home(), &mut said);
    for employee in &staff {
        for name in [employee.did(), employee.view()] {
            assert!(!has(&said, name.as_bytes()), "{} is named to the employer", employee.name);
        }
    }

    // The last map stands until as many have come or gone as a number stands for.
    staff[1].json(&["workforce", "leave"]);
    consents(6);
    assert_eq!(surveyor.run(&["workforce", "build"]).code, Some(5), "the difference would be Ben");
    staff[1].json(&["workforce", "consent", &code]);
    consents(7);
    assert_eq!(surveyor.run(&["workforce", "build"]).code, Some(5), "who comes back is no difference");
    assert_eq!(surveyor.json(&["workforce", "show"])["rows"], map["rows"]);
    assert_eq!(staff[1].json(&["workforce", "leave"])["counted"], false);
    consents(6);
    assert_eq!(staff[1].run(&["workforce", "leave"]).code, Some(2), "there is nothing to leave");

    let withdrawn = staff[0].json(&["withdraw", "--all"]);
    assert_eq!(withdrawn["recalled"]["not_reached"], serde_json::json!([]), "{withdrawn:#}");
    consents(5);
}

#[test]
fn who_leaves_while_the_surveyor_is_away_is_forgotten_when_it_returns() {
    let [mut anchor, mut surveyor, mut ada] = Knack::cast(["anchor", "council", "ada"]);
    anchor.up(&[]);
    surveyor.up(anchor.listen());
    ada.json(&["profile", "--claim", "nomad=5"]);
    ada.up(anchor.listen());
    let organisation = anchor.did();
    let survey = |surveyor: &Knack| surveyor.json(&["workforce", "survey", &organisation]);
    let code = text(&survey(&surveyor)["invitation"]);
    ada.json(&["workforce", "consent", &code]);
    until("the consent comes", || (survey(&surveyor)["people"] == 1).then_some(()));
    surveyor.stop();
    ada.json(&["workforce", "leave"]);
    surveyor.up(anchor.listen());
    until("the end of it comes", || (survey(&surveyor)["people"] == 0).then_some(()));
    surveyor.stop();
    let kept =
        crate::harness::records::decrypted(surveyor.home().join("own.db")).expect("what the surveyor keeps");
    assert!(has(&kept, organisation.as_bytes()) && !has(&kept, b"urn:knackmesh:skill:nomad"));
}
