//! Workforce maps from HR exports and from surveys, and what `whatif` makes of them. All firms and people are sample data.

use std::fs;

use knackmesh::{home::Home, node::now, store::Store};
use knackmesh_protocol::{
    key::{Did, SecretKey},
    signed::Signed,
    vocabulary::{Meaning, Vocabulary},
    workforce::{Claim, Survey},
};
use serde_json::{Value, json};

use crate::harness::{Knack, finish, text, until};

pub const FIRM: &str = "did:web:mill.example";
pub const COURSES: &str = "Course title,Skills,Fee,Duration\nFood safety,apply HACCP,£180,3 days\nExcel,Microsoft Excel,£90,1 day\n";

/// An export with a row for each person, from headcounts, departments, job titles and lists of skills.
pub fn export(groups: &[(usize, &str, &str, &str)]) -> String {
    let people = groups.iter().flat_map(|group| std::iter::repeat_n(group, group.0)).enumerate();
    let rows = people.map(|(at, (_, department, title, skills))| {
        format!("Person {at},p{at}@mill.example,{department},{title},{skills}\n")
    });
    "Name,Work Email,Department,Job Title,Skills\n".to_owned() + &rows.collect::<String>()
}

fn written(home: &Knack, name: &str, content: &str) -> String {
    let file = home.file(name);
    fs::write(&file, content).expect("written");
    file
}

/// Puts consents into a surveyor's store, as its node does when they arrive.
pub fn enrol(surveyor: &Knack, people: std::ops::Range<u8>, skills: &[&str]) {
    let home = Home::find(Some(surveyor.home().to_owned())).expect("a home");
    let (store, vocabulary) = (Store::open(&home).expect("a store"), Vocabulary::standard());
    let claim = |name: &&str| {
        let skill = match vocabulary.meaning(name) {
            Some(Meaning::Skill(skill)) => skill.id.clone(),
            Some(Meaning::Occupation(occupation)) => occupation.id.clone(),
            other => panic!("{name}: {other:?}"),
        };
        Claim { skill, level: 3.try_into().expect("a level") }
    };
    let (firm, key): (Did, _) = (FIRM.parse().expect("a DID"), home.keys().expect("keys").root.public());
    for person in people.map(|seed| SecretKey::from_seed([seed; 32])) {
        let (claims, end) = (skills.iter().map(claim).collect(), now().plus_ms(3_600_000));
        let survey = Survey::join(person.public(), key, firm.clone(), claims, now(), end).expect("a consent");
        assert!(store.teams.survey(&Signed::sign(survey, &person), end).expect("kept"));
    }
    store.flush().expect("flushed");
}

fn rows<'v>(list: &'v Value, fields: &[&str]) -> Vec<Vec<&'v Value>> {
    list.as_array()
        .expect("a list")
        .iter()
        .map(|row| fields.iter().map(|field| &row[*field]).collect())
        .collect()
}

#[test]
fn two_exports_become_a_costed_plan_in_three_commands() {
    let hr = Knack::new("hr");
    let dairy = export(&[
        (8, "Kitchen", "Cook", "HACCP (Expert); Line 4 filler"),
        (2, "Kitchen", "Cook", "HACCP (Beginner)"),
    ]);
    let bakery = export(&[(6, "Canteen", "Cook", "First aid"), (3, "Finance", "Accountant", "Excel")]);
    let maps = [("dairy", dairy), ("bakery", bakery)].map(|(name, table)| {
        let map = hr.file(&format!("{name}.json"));
        let built = hr.json(&[
            "workforce",
            "build",
            "--from",
            &written(&hr, &format!("{name}.csv"), &table),
            "--out",
            &map,
        ]);
        assert_eq!((&built["source"], &built["organisation"]), (&json!("employer"), &json!(name)));
        let file = fs::read_to_string(&map).expect("a map") + &built.to_string();
        assert!(
            file.contains("employer's own data") && !file.contains("Person") && !file.contains('@'),
            "{file}"
        );
        map
    });
    let (plan, plot) = (hr.file("plan.csv"), hr.file("both.svg"));
    let courses = written(&hr, "courses.csv", COURSES);
    let report = hr.json(&[
        "workforce",
        "whatif",
        &maps[0],
        &maps[1],
        "--offers",
        &courses,
        "--plan",
        &plan,
        "--plot",
        &plot,
    ]);
    assert_eq!(
        json!(rows(&report["lacking"], &["need", "lacking", "below_level", "course"])),
        json!([
            ["first aid 3", 10, 0, null],
            ["apply HACCP 3", 8, 2, "Food safety"],
            ["Line 4 filler 3", 8, 0, null]
        ])
    );
    assert_eq!(json!(rows(&report["courses"], &["title", "places"])), json!([["Food safety", 8]]));
    assert_eq!(report["cost"], json!({"amount": 8 * 18_000, "currency": "GBP"}));
    assert_eq!(report["unoffered"], json!(["first aid 3", "Line 4 filler 3"]));
    for file in [plan, plot] {
        assert!(fs::read_to_string(file).expect("written").contains("employer's own data"));
    }
    assert_eq!(
        hr.run(&["workforce", "export", "--out", &hr.file("signed.map")]).code,
        Some(2),
        "it is no survey's map"
    );
    let forged = fs::read_to_string(&maps[0]).expect("a map").replacen('{', "{\"source\":\"consent\",", 1);
    assert_eq!(
        hr.run(&["--json", "workforce", "show", &written(&hr, "forged.json", &forged)]).json()["error"]["code"],
        "invalid_map"
    );
}

#[test]
fn overlap_does_not_depend_on_size() {
    let hr = Knack::new("hr");
    let firm = |name: &str, size: usize| {
        written(
            &hr,
            name,
            &export(&[
                (3 * size, "Kitchen", "Cook", "HACCP; First aid"),
                (size, "Finance", "Accountant", "Excel"),
            ]),
        )
    };
    assert_eq!(
        hr.json(&["workforce", "whatif", &firm("small.csv", 2), &firm("large.csv", 40)])["overlap_percent"],
        100
    );
}

#[test]
fn names_are_settled_once_for_maps_and_for_badges() {
    let hr = Knack::new("hr");
    let table = "Employee ID,Work Email,Skill,Proficiency\n1,a@mill.example,Security,Expert\n2,b@mill.example,Stock control,Advanced\n";
    let (file, out) = (written(&hr, "staff.csv", table), hr.file("badges"));
    let template = written(
        &hr,
        "badge.toml",
        "achievement = \"{Skill}\"\nskills = [\"{Skill}\"]\nlevel = \"{Proficiency}\"\n",
    );
    let issue = || hr.run(&["issue", "batch", &file, "--template", &template, "--by-email", "--out", &out]);
    let names = |more: &[&str]| {
        let built = hr.json(&[&["workforce", "build", "--from", &file], more].concat());
        json!(rows(&built["names"], &["name", "state", "label"]))
    };
    assert_eq!(
        names(&[]),
        json!([["Security", "open", "its own name"], ["Stock control", "read", "manage inventory"]])
    );
    assert!(format!("{:?}", issue()).contains("`Security` is ambiguous"));
    names(&["--skill", "security=cyber security", "--confirm"]);
    assert_eq!(
        names(&[]),
        json!([["Security", "settled", "cyber security"], ["Stock control", "settled", "manage inventory"]])
    );
    issue().ok();
    let issued = hr.json(&["issuer", "list"]).to_string();
    assert!(issued.contains("a@mill.example") && issued.contains("b@mill.example"), "{issued}");
    assert_eq!(hr.json(&["workforce", "names", "--forget", "SECURITY"]).as_array().map(Vec::len), Some(1));
}

#[test]
fn fifteen_accountants_have_an_accountants_skills_in_either_kind_of_map() {
    let hr = Knack::new("hr");
    let titles = written(
        &hr,
        "titles.csv",
        &export(&[(12, "Finance", "Accountant", ""), (3, "Finanzen", "Senior Accountant", "")]),
    );
    hr.json(&["workforce", "survey", FIRM]);
    enrol(&hr, 0..15, &["accountant", "Microsoft Excel"]);
    hr.json(&["workforce", "build"]);
    let signed = hr.file("mill.map");
    hr.json(&["workforce", "export", "--out", &signed]);
    for (map, source, at_most) in [(&titles, "employer", 15), (&signed, "consent", 19)] {
        let report = hr.json(&["workforce", "whatif", map, "--want", "accountant=20"]);
        assert_eq!((&report["first"]["source"], &report["roles"][0]["in_job"]), (&json!(source), &json!(15)));
        let lacking = rows(&report["lacking"], &["had", "had_at_most", "lacking"]);
        assert!(
            lacking.len() > 10 && lacking.iter().all(|row| json!(row) == json!([15, at_most, 5])),
            "{report:#}"
        );
    }
    let said = finish(&mut hr.command(&["workforce", "whatif", &signed, "--want", "SQL=3"])).ok().stdout;
    assert!(said.contains("0 to 4") && said.contains("consented survey"), "{said}");
}

#[test]
fn successive_maps_follow_learning_and_show_no_single_learner() {
    let council = Knack::new("council");
    council.json(&["workforce", "survey", FIRM]);
    let build = || json!(rows(&council.json(&["workforce", "build"])["rows"], &["label", "people"]));
    let count = |map: &Value, skill: &str| {
        map.as_array().and_then(|rows| rows.iter().find(|row| row[0] == skill)).map(|row| row[1].clone())
    };
    enrol(&council, 0..9, &["German", "Rust"]);
    enrol(&council, 9..20, &["German"]);
    let first = build();
    assert_eq!((count(&first, "Rust"), count(&first, "Kubernetes")), (Some(json!(5)), None));

    enrol(&council, 9..10, &["German", "Rust"]);
    enrol(&council, 10..20, &["German"]);
    assert_eq!(
        council.run(&["workforce", "build"]).code,
        Some(5),
        "one has learnt, and ten have only consented again"
    );
    enrol(&council, 15..20, &["German", "Kubernetes"]);
    let second = build();
    assert_eq!(count(&second, "Kubernetes"), Some(json!(5)));
    assert_eq!(count(&second, "Rust"), Some(json!(5)), "rounding alone would show the tenth");

    enrol(&council, 10..15, &["German", "Rust"]);
    assert_eq!(count(&build(), "Rust"), Some(json!(15)));
}

#[test]
fn a_consent_follows_what_the_employee_learns() {
    let [mut council, mut ada] = Knack::cast(["council", "ada"]);
    council.up(&[]);
    let code = text(&council.json(&["workforce", "survey", FIRM])["invitation"]);
    ada.json(&["profile", "--claim", "rust=3", "--claim", "nomad=3"]);
    ada.json(&["workforce", "consent", &code, "--leave-out", "nomad"]);
    ada.json(&["profile", "--claim", "kubernetes=4"]);
    ada.up(council.listen());
    let has = |skill: &[u8]| {
        let files = ["own.db", "own.db-wal"]
            .map(|name| crate::harness::records::decrypted(council.home().join(name)).unwrap_or_default());
        files.concat().windows(skill.len()).any(|bytes| bytes == skill)
    };
    until("the surveyor has the new skill", || has(b":kubernetes").then_some(()));
    assert!(!has(b"urn:knackmesh:skill:nomad"));
}

#[test]
fn a_licence_counts_as_its_skill_and_a_course_below_the_level_is_named() {
    let hr = Knack::new("hr");
    let (staff, courses) = (hr.file("staff.csv"), hr.file("courses.csv"));
    std::fs::write(&staff, "ID,Skills\n1,forklift licence\n2,Forklift\n3,SQL\n").expect("written");
    std::fs::write(&courses, "Course,Skills,Fee,Days\nTaster,operate forklift=1,£650,5\n").expect("written");
    let report =
        hr.json(&["workforce", "whatif", &staff, "--want", "operate forklift=3", "--offers", &courses]);
    assert_eq!(report["lacking"][0]["had"], 2);
    assert_eq!(
        report["unoffered"],
        json!(["operate forklift 3 (Taster reaches level 1, at 650 GBP a place)"])
    );
}

#[test]
fn grades_and_related_occupations_make_no_other_job() {
    let hr = Knack::new("hr");
    let firm = |name: &str, titles: [&str; 4]| {
        written(&hr, name, &export(&titles.map(|title| (1, "All", title, ""))))
    };
    let first = firm(
        "a.csv",
        ["Area Sales Manager", "Sr. Network Engineer", "Network Engineer", "Sales Representative"],
    );
    let second = firm(
        "b.csv",
        ["Regional Sales Manager", "Senior Network Engineer", "Network Engineer II", "Sales Executive"],
    );
    let other = firm("c.csv", ["Cook", "Welder II", "Sr. Accountant", "RN"]);
    let overlap =
        |second: &str| hr.json(&["workforce", "whatif", &first, second])["overlap_percent"].as_u64();
    assert!(overlap(&second) >= Some(75));
    assert_eq!(overlap(&other), Some(0));
}

#[test]
fn a_training_plan_takes_a_course_for_another_field_only_if_no_other_teaches_the_skill() {
    let hr = Knack::new("hr");
    let staff = export(&[
        (3, "Finance", "Accountant", "Excel"),
        (4, "Finance", "Accountant", "Excel; mentor individuals"),
    ]);
    let courses = "title,gains,price,duration\nLeading hospital wards,mentor individuals,90 GBP,5 days\n\
        Mentoring at work,mentor individuals,120 GBP,2 days\n";
    let plan = hr.json(&[
        "workforce",
        "whatif",
        &written(&hr, "staff.csv", &staff),
        "--offers",
        &written(&hr, "courses.csv", courses),
    ]);
    assert_eq!(plan["lacking"][0]["course"], "Mentoring at work", "{plan}");
    assert_eq!(plan["courses"][0]["doubt"], Value::Null);

    let only = written(&hr, "only.csv", &courses.lines().take(2).collect::<Vec<_>>().join("\n"));
    let said = finish(&mut hr.command(&["workforce", "whatif", &hr.file("staff.csv"), "--offers", &only]))
        .ok()
        .stdout;
    assert!(said.contains("check Leading hospital wards: it may be for another field"), "{said}");
    assert!(said.contains("270 GBP, and covers 1 of 1 lacking skills"), "{said}");
}

const TITLES: &str = "Employee ID,Department,Job Title\n1,IT,Cloud Infrastructure Architect\n2,IT,IT Coordinator\n\
    3,Science,Technical Adviser\n4,Art Galleries,Senior Curator\n5,Directorate,Company Secretary\n6,Finance,Analyst\n\
    7,Finance,Manager\n8,Human Resources,Director\n9,Human Resources,Business Partner\n10,Science,Analyst\n11,Directorate,Analyst\n";

#[test]
fn a_column_of_posts_counts_people_with_their_skills() {
    let hr = Knack::new("hr");
    let table = "Unit,Generic Job Title,Number of Posts in FTE,Skills\nVisitor Services,Cleaner,40,First aid\n\
        Finance,Accountant,2.5,\nCollections,Curator,12,\n";
    let (posts, map) = (written(&hr, "posts.csv", table), hr.file("posts.json"));
    let said = finish(&mut hr.command(&["workforce", "build", "--from", &posts, "--out", &map])).ok().stdout;
    assert!(said.contains("54.5 posts, at least 55 staff"), "{said}");
    let report = hr.json(&["workforce", "whatif", &map, "--want", "accountant=5"]);
    assert_eq!((&report["first"]["people"], &report["roles"][0]["in_job"]), (&json!(55), &json!(3)));
    assert_eq!(json!(rows(&report["skills"], &["label", "first"])), json!([["first aid", 40]]));

    let large =
        written(&hr, "large.csv", "Department,Job Title,Headcount\nFinance,Analyst,33\nIT,Analyst,60000\n");
    hr.json(&["workforce", "build", "--from", &large, "--out", &map]);
    assert_eq!(
        hr.json(&["workforce", "whatif", &map, "--want", "financial analyst=40"])["roles"][0]["in_job"],
        33
    );
}

#[test]
fn the_department_decides_a_title_and_a_doubtful_one_is_asked_about() {
    let hr = Knack::new("hr");
    let file = written(&hr, "titles.csv", TITLES);
    let names = |more: &[&str], state: &str| {
        let built = hr.json(&[&["workforce", "build", "--from", &file], more].concat());
        let names = rows(&built["names"], &["state", "name", "department", "label"]);
        json!(names.iter().filter(|row| row[0] == state).map(|row| &row[1..]).collect::<Vec<_>>())
    };
    assert_eq!(
        names(&[], "read"),
        json!([
            ["Analyst", "Finance", "financial analyst"],
            ["Business Partner", "Human Resources", "human resources officer"],
            ["Cloud Infrastructure Architect", null, "ICT system architect"],
            ["Director", "Human Resources", "human resources manager"],
            ["Manager", "Finance", "financial manager"],
            ["Senior Curator", null, "exhibition curator"]
        ])
    );
    let open = ["Analyst", "Company Secretary", "IT Coordinator", "Technical Adviser"];
    let open = json!(open.map(|title| json!([title, null, "its own name"])));
    assert_eq!(names(&[], "open"), open);

    let settled = names(&["--title", "analyst=data analyst", "--in-department", "science"], "settled");
    assert_eq!(settled, json!([["Analyst", "Science", "data analyst"]]));
    assert_eq!(names(&["--confirm"], "open"), open, "the directorate's analyst is still open");
    let settled = names(&["--title", "Analyst=business analyst"], "settled");
    assert_eq!(
        json!([settled[0], settled[1], settled[2]]),
        json!([
            ["Analyst", null, "business analyst"],
            ["Analyst", "Finance", "financial analyst"],
            ["Analyst", "Science", "data analyst"]
        ])
    );
    assert!(
        !hr.json(&["workforce", "names", "--forget", "Analyst"])
            .to_string()
            .to_lowercase()
            .contains("analyst")
    );
}

#[test]
fn without_a_wanted_job_no_plan_is_costed() {
    let hr = Knack::new("hr");
    let (file, courses) = (written(&hr, "titles.csv", TITLES), written(&hr, "courses.csv", COURSES));
    let said =
        finish(&mut hr.command(&["workforce", "whatif", &file, &file, "--offers", &courses])).ok().stdout;
    assert!(
        said.contains("no training plan was made, since nothing is wanted") && !said.contains("costs"),
        "{said}"
    );
}

#[test]
fn levels_are_read_before_their_skill_and_from_workday() {
    let hr = Knack::new("hr");
    let built = |table: &str| hr.json(&["workforce", "build", "--from", &written(&hr, "staff.csv", table)]);
    let skills =
        |built: &Value, at: usize| json!(rows(&built["departments"][at]["skills"], &["label", "at_least"]));
    let first = built(
        "Level,Skill,Name,Employee ID\n5,SQL,Ada Example,101\n1,SQL,Ben Example,102\n2,welding,Cleo Example,103\n",
    );
    assert_eq!(skills(&first, 0), json!([["SQL", [2, 1, 1, 1, 1]], ["welding techniques", [1, 1, 0, 0, 0]]]));
    let workday = built(
        "Worker,Employee ID,Supervisory Organization,Business Title,Worker Status,Skill Item,Skill Rating\n\
         Ada Example (101),101,Workshop (Ben Example),Welder,Active,Welding,4 - Advanced\n\
         Ada Example (101),101,Workshop (Ben Example),Welder,Active,First Aid,1 - Beginner\n\
         Cleo Example (Terminated) (102),102,Finance (Dev Example),Accountant,Terminated,SQL,5 - Expert\n\
         Eva Example (On Leave) (103),103,Finance (Dev Example),Data Analyst,On Leave,SQL,2 - Intermediate\n",
    );
    assert_eq!(skills(&workday, 0), json!([["SQL", [1, 1, 1, 0, 0]]]));
    assert_eq!(
        skills(&workday, 1),
        json!([["welding techniques", [1, 1, 1, 1, 0]], ["first aid", [1, 0, 0, 0, 0]]])
    );
    assert!(!workday.to_string().contains("Example"), "a manager is named: {workday}");
}

#[test]
fn a_shortfall_is_a_range_until_the_titles_that_could_fill_it_are_settled() {
    let hr = Knack::new("hr");
    let table = "Department,Job Title,Headcount\nProduction,Production Manager,9\nPlant,Production Manager,2\n\
        Fire,Firefighter,30\nFire,Fire Private II,45\nFire,Fire Driver,25\nSchools,Teacher,40\nSchools,Substitute Teacher,10\n";
    let map = hr.file("city.json");
    hr.json(&["workforce", "build", "--from", &written(&hr, "city.csv", table), "--out", &map]);
    let ask = || {
        hr.json(&[
            "workforce",
            "whatif",
            &map,
            "--want",
            "firefighter=90",
            "--want",
            "industrial production manager=11",
        ])
    };
    let ranges = |report: &Value| json!(rows(&report["roles"], &["short_by_at_least", "short_by"]));
    let report = ask();
    assert_eq!(ranges(&report), json!([[0, 60], [0, 0]]));
    assert_eq!(
        json!(rows(&report["roles"][0]["could_fill"], &["title", "people"])),
        json!([["Fire Private II", 45], ["Fire Driver", 25]])
    );
    assert_eq!(report["titles"][0]["unsettled"], 120);
    assert_eq!(json!(rows(&report["questions"], &["people"])), json!([[50], [45], [25]]));
    assert_eq!(report["questions"][1]["suggestions"][0], "firefighter");

    hr.json(&["workforce", "names", "--title", "Fire Private II=firefighter", "--title", "Fire Driver=own"]);
    let report = ask();
    assert_eq!((ranges(&report), &report["titles"][0]["unsettled"]), (json!([[15, 15], [0, 0]]), &json!(50)));
}

#[test]
fn a_merger_of_titles_trains_only_the_people_who_can_use_a_usual_skill() {
    let hr = Knack::new("hr");
    let port = written(&hr, "port.csv", "Job Title,Headcount\nFirefighter,50\nAccountant,50\n");
    let mall = written(&hr, "mall.csv", "Job Title,Headcount\nSecurity Guard,8\nAccountant,12\n");
    let courses = "Course title,Skills,Fee,Duration\nFirst aid,provide first aid,£100,1 day\n\
        Search and rescue,perform search and rescue missions,£900,5 days\n";
    let (courses, plan) = (written(&hr, "courses.csv", courses), hr.file("plan.csv"));
    let report = hr.json(&["workforce", "whatif", &port, &mall, "--offers", &courses, "--plan", &plan]);
    assert!(matches!(report["usual"]["overlap_percent"].as_u64(), Some(20..=70)), "{report:#}");
    assert_eq!(
        json!(rows(&report["courses"], &["title", "places", "roles"])),
        json!([["First aid", 8, ["security guard (mall)"]]])
    );
    assert!(report["unoffered"].to_string().contains("fire safety regulations"), "{report:#}");
    let guards = rows(&report["lacking"], &["need", "in_job", "usual_for"]);
    let source = json!({"occupation": "firefighter", "organisation": "port", "people": 50});
    assert!(guards.iter().any(|row| json!(row) == json!(["provide first aid", 8, source])), "{guards:?}");
    let plan = fs::read_to_string(plan).expect("written");
    assert!(plan.contains("firefighter (50 in port)"), "{plan}");
    assert!(
        plan.contains("no course")
            && plan
                .lines()
                .skip(1)
                .all(|line| line.contains(",employer's own data,")
                    && line.contains("usual for the occupation,"))
    );
}

#[test]
fn the_same_work_under_another_name_is_no_gap() {
    let hr = Knack::new("hr");
    hr.json(&[
        "workforce",
        "names",
        "--title",
        "Trial Attorney=prosecutor",
        "--title",
        "City Attorney=lawyer",
    ]);
    let sources = |north: &str, south: &str| {
        let [north, south] = [("north.csv", north), ("south.csv", south)].map(|(name, rows)| {
            written(&hr, name, &format!("Department,Job Title,Headcount\nKitchen,Cook,50\n{rows}\n"))
        });
        let report = hr.json(&["workforce", "whatif", &north, &south]);
        assert!(rows(&report["titles"], &["percent"]).iter().all(|row| row[0] == 100), "{report:#}");
        json!(rows(&report["lacking"], &["usual_for"])).to_string()
    };
    let police = "Police,Police Officer,40";
    for (north, south) in [
        ("Waste,Refuse Vehicle Driver,20", "Streets,Refuse Collector,20"),
        ("Law,City Attorney,20", "Courts,Trial Attorney,20"),
        ("Care,Social Worker,20", "Care,Social Worker,20\nHealth,Clinical Social Worker,20"),
        (police, &format!("{police}\nPolice,Crossing Guard,10")),
    ] {
        assert_eq!(sources(north, south), "[]", "{north}");
    }
    assert!(sources(police, &format!("{police}\nSchools,Crossing Guard,10")).contains("crossing guard"));
}

#[test]
fn a_question_names_the_payrolls_that_have_its_titles() {
    let hr = Knack::new("hr");
    let north = written(&hr, "north.csv", "Job Title,Headcount\nZone Hand I,5\nZone Hand II,4\n");
    let south = written(&hr, "south.csv", "Job Title,Headcount\nZone Hand I,3\n");
    assert_eq!(
        hr.json(&["workforce", "whatif", &north, &south])["questions"][0]["organisations"],
        json!({"Zone Hand I": ["north", "south"], "Zone Hand II": ["north"]})
    );
}

#[test]
fn a_larger_share_of_the_same_occupation_is_no_gap() {
    let hr = Knack::new("hr");
    let staff = |name: &str, police: u32| {
        let rows =
            format!("Police Officer,{police}\nParking Enforcement Aide,10\nAccountant,{}", 90 - police);
        written(&hr, name, &format!("Job Title,Headcount\n{rows}\n"))
    };
    let lacking =
        |own: &str| hr.json(&["workforce", "whatif", own, &staff("south.csv", 60)])["lacking"].to_string();
    assert!(!lacking(&staff("north.csv", 20)).contains("civil enforcement officer (north)"));
    assert!(lacking(&staff("north.csv", 1)).contains("civil enforcement officer (north)"));
}

#[test]
fn an_abbreviated_title_is_asked_about_with_the_suggestions_of_its_full_words() {
    let hr = Knack::new("hr");
    let staff =
        "Department,Job Title,Headcount\nShops,Pntr,9\nGrid,Pwr Dispatcher,5\nGrid,Power Dispatcher II,2\n";
    let report =
        hr.json(&["workforce", "whatif", &written(&hr, "city.csv", staff), "--want", "electrician=1"]);
    let questions = &report["questions"];
    assert_eq!(report["titles"][0]["with_occupation"], 0, "a guess answers nothing");
    assert!(questions[0]["suggestions"].to_string().contains("painter"), "{questions:#}");
    assert_eq!(questions[1]["people"], 7, "{questions:#}");
}
