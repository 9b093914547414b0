//! Typed searches, and whom they find in the search field, the command, the HTTP API and the benchmarks.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh::{Client, operations::GetPublication};
use knackmesh_client::{
    hiring::finding::Find,
    wallet::{claims, draft::ProfileDraft},
};
use knackmesh_lab::bench::applicant;
use knackmesh_node::api::{ProfileOrder, publication::SetWordList};
use knackmesh_protocol::{
    credential::cv::CvFormat,
    place::{self, Within},
    summary::Summary,
    vocabulary::Vocabulary,
};
use serde_json::{Value, json};

use super::{integrations::System, licensing::settle, *};
use crate::harness::sample;

const FIELD: &str = "Job title or skills";
const LEEDS: &str = "Leeds, GB";
const LONDON: &str = "London, GB";
const GLASGOW: &str = "Glasgow, GB";

/// They live in Leeds, and publish what the main buttons take from their CVs.
const CVS: &str = "java python csharp payroll pastry grill cook principal rn registered-1 registered-2 cpa";
/// The name, town, title, claims and keywords of those who have no CV.
const TYPED: [[&str; 5]; 9] = [
    ["keywords", GLASGOW, "Staff Nurse", "nurse", "triage,Excel,phlebotomy,Informatica,recruiting"],
    ["kafka", LONDON, "Java Developer", "software developer,Java=4,SQL=3", "Spring,Kafka"],
    ["django", LONDON, "Python Developer", "software developer,Python=4,SQL=3,machine learning=3", "Django"],
    ["net", LONDON, ".NET Developer", "software developer,C#=4", ".NET,Azure DevOps"],
    ["firmware", LONDON, "Firmware Engineer", "software developer,C++=4", "Qt,CI/CD,Node.js"],
    ["staff", LONDON, "Staff Nurse", "nurse,RN,wound care=4", "triage,A&E"],
    ["children", LONDON, "Children's Nurse", "nurse", "PICU"],
    ["manager", LONDON, "Project Manager", "project manager,project management=4", "PRINCE2,ISO 9001,R&D"],
    [
        "accountant",
        LONDON,
        "Management Accountant",
        "accountant,Microsoft Excel=4",
        "FP&A,Sage 50,month-end close,SAP S/4HANA",
    ],
];

/// A town, searches, and the matches of each of them.
const SEARCHES: &[(&str, &[&str], &str)] = &[
    (
        LEEDS,
        &["developer NOT java", "developer -java", "developer AND NOT java", "developer UND NICHT java"],
        "python csharp",
    ),
    (LEEDS, &["chef NOT pastry", "chef -pastry", "chef AND catering"], "grill"),
    (LEEDS, &["SQL NOT Oracle"], "csharp"),
    (LEEDS, &["(java OR python) django"], "python"),
    (
        LEEDS,
        &["java or python", "java OR python", "(java OR python) AND (oracle OR postgresql)"],
        "java python",
    ),
    (LEEDS, &["chef AND developer", "Zellis", "Informatica"], ""),
    (LEEDS, &["\"java developer\""], "java"),
    (
        LEEDS,
        &["Python Developer, Reporting Team", "Full Stack Developer (Python, Django, React JS)"],
        "python java csharp",
    ),
    (
        LEEDS,
        &["Moorepay", "Staffology", "\"accounts payable\"", "garnishments", "garnish*", "reconcil*"],
        "payroll",
    ),
    (LEEDS, &["CPA"], "cpa"),
    (LEEDS, &["RN"], "rn registered-1 registered-2"),
    (GLASGOW, &["triage", "Excel", "phlebotomy", "Informatica", "recruit*"], "keywords"),
    (GLASGOW, &["nurse NOT triage"], ""),
    (LONDON, &["Kafka", "Spring", "Kaf*", "\"Java\" \"SQL\"", "Java, SQL", "Java; SQL"], "kafka"),
    (LONDON, &["Java and SQL", "Java & SQL", "Java + SQL", "+Java +SQL"], "kafka"),
    (LONDON, &["Django", "SQL -Java", "SQL –Java", "SQL NOT Java", "SQL AND NOT Java"], "django"),
    (LONDON, &["“machine learning”", "„machine learning“", "«machine learning»"], "django"),
    (LONDON, &["Azure DevOps", "C#", ".NET"], "net"),
    (LONDON, &["Qt", "CI/CD", "Node.js", "C++"], "firmware"),
    (LONDON, &["triage", "A&E", "Wundversorgung"], "staff"),
    (LONDON, &["PRINCE2", "ISO 9001"], "manager"),
    (LONDON, &["Kafka."], "kafka"),
    (LONDON, &["FP&A", "Sage 50", "month-end close", "Excel"], "accountant"),
    (LONDON, &["developer NOT java"], "django net firmware"),
    (
        LONDON,
        &["(Java OR Python) SQL", "(Java OR Python) AND SQL", "\"Java Developer\" OR \"Python Developer\""],
        "kafka django",
    ),
    (
        LONDON,
        &["Java or Python", "Java ODER Python", "Java | Python", "Java/Python", "Java\u{a0}OR\u{a0}Python"],
        "kafka django",
    ),
    (LONDON, &["nurse picu"], "staff children"),
    (LONDON, &["nurse, accountant"], "staff children accountant"),
];

/// The pseudonyms of a list, each with whether it is under Further people.
type List = Vec<(String, bool)>;

struct People {
    names: BTreeMap<String, &'static str>,
    views: Vec<String>,
    summaries: Vec<Option<Summary>>,
}

impl People {
    fn publish(guild: &Association) -> People {
        let (mut homes, vocabulary) = (Vec::new(), Vocabulary::standard());
        for name in CVS.split(' ') {
            let home = guild.computer(name, &[]);
            let cv = sample(&format!("finding/{name}.txt"));
            let read =
                claims::read("", CvFormat::Text, &fs::read_to_string(&cv).expect("a file"), &vocabulary);
            let draft = ProfileDraft::of_cv(&read.expect("a CV"), &vocabulary);
            let own = draft.words(&vocabulary);
            let mut order = vec!["profile", "--town", LEEDS];
            order.extend(own.titles().iter().flat_map(|title| ["--title", title]));
            order.extend(own.keywords().iter().flat_map(|keyword| ["--keyword", keyword]));
            home.json(&order);
            let claim = draft.claims().into_iter().map(|(id, rating)| (id.to_string(), rating)).collect();
            let client = Client::open(home.home()).expect("a home");
            world::block_on(client.wallet().profile(ProfileOrder { claim, ..ProfileOrder::default() }))
                .expect("claimed");
            world::block_on(client.call(SetWordList { list: draft.word_list() })).expect("kept");
            drop(client);
            homes.push((name, home));
        }
        for [name, town, title, claims, keywords] in TYPED {
            let mut order = vec!["profile", "--town", town, "--title", title, "--keyword", keywords];
            order.extend(claims.split(',').flat_map(|claim| ["--claim", claim]));
            let home = guild.computer(name, &[]);
            home.json(&order);
            homes.push((name, home));
        }
        let mut people = People { names: BTreeMap::new(), views: Vec::new(), summaries: Vec::new() };
        for (name, home) in homes {
            let view = text(&home.json(&["publish"])["view"]);
            let client = Client::open(home.home()).expect("a home");
            let published = world::block_on(client.call(GetPublication)).expect("a state").published;
            people.summaries.push(applicant::summary_of(published.expect("a profile")));
            people.names.insert(view.clone(), name);
            people.views.push(view);
        }
        settle();
        people
    }

    /// The names of the matches and of the further people.
    fn named(&self, list: &[(String, bool)]) -> [BTreeSet<&str>; 2] {
        assert!(list.is_sorted_by_key(|(_, is_further)| *is_further), "the matches come first: {list:?}");
        [false, true]
            .map(|part| list.iter().filter(|one| one.1 == part).map(|one| self.names[&one.0]).collect())
    }

    fn in_benchmark(&self, town: &str, typed: &str) -> List {
        let within = place::find(town).found().map(|town| Within::new(town, Within::KM_DEFAULT));
        let vocabulary = Vocabulary::standard();
        let asked =
            Find { text: typed.to_owned(), within, ..Find::default() }.read(&vocabulary).expect("a search");
        let listed = applicant::list(&asked, &self.summaries, &vocabulary);
        listed.iter().map(|one| (self.views[one.at].clone(), one.part.is_further)).collect()
    }
}

impl Association {
    /// A member who has published this among the words of her CV, and nowhere else.
    pub(super) fn with_word(&self, word: &str) -> Knack {
        let home = self.computer(word, &[]);
        home.json(&["profile", "--claim", "midwife", "--word", word]);
        home.json(&["publish"]);
        settle();
        home
    }

    pub(super) fn found_by_word(&self, workspace: &str, word: &str) -> Vec<String> {
        list_of(&self.run_at(workspace, &["query", word]).ok().json())
            .into_iter()
            .map(|(view, _)| view)
            .collect()
    }
}

fn list_of(report: &Value) -> List {
    let rows = report["results"].as_array().unwrap_or_else(|| panic!("no results: {report}"));
    rows.iter().map(|row| (text(&row["view"]), row["is_further"] == true)).collect()
}

fn search<'b>(desk: &'b mut Browser, town: &str, typed: &str) -> &'b mut Browser {
    desk.go(&format!("{WORK}/find")).fill(FIELD, typed).fill("#town", town).press("Search")
}

#[test]
#[virtual_time]
fn a_search_finds_the_same_people_everywhere_and_says_how_it_was_read() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let system = System::of(&mut desk, &["Search, and save jobs"]);
    let office = guild.computer("office", &["--name", "Sample Office"]);
    let people = People::publish(&guild);

    let mut faults = Vec::new();
    for (town, spellings, expected) in SEARCHES {
        for (at, typed) in spellings.iter().enumerate() {
            let in_field = people.named(&search(&mut desk, town, typed).results());
            if in_field[0] != BTreeSet::from_iter(expected.split_whitespace()) {
                faults.push(format!("`{typed}` in {town} finds {in_field:?}, not `{expected}`"));
            }
            let mut others = vec![("benchmark", people.in_benchmark(town, typed))];
            // These ask the hub again, which takes most of the test's time.
            if at == 0 {
                let by_command = office.json(&["query", typed, "--near", town, "--top", "50"]);
                let by_api = system.send("query", Some(json!({"query": typed, "near": town, "top": 50}))).1;
                assert_eq!(by_command["reading"], by_api["reading"], "{typed}");
                others.extend([("command", list_of(&by_command)), ("API", list_of(&by_api))]);
            }
            for (path, list) in others.iter().filter(|(_, list)| people.named(list) != in_field) {
                faults.push(format!(
                    "`{typed}`: the {path} finds {:?}, the field {in_field:?}",
                    people.named(list)
                ));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));

    the_order_and_the_further_people(&mut desk, &people);
    the_reading_and_the_rows(&mut desk, &people);
    a_saved_search_keeps_its_matches(&mut desk);
    her_tick_publishes_a_name_that_waited(&mut desk, &guild);

    let explained = office.json(&["query", "developer -java", "--near", LEEDS, "--explain"]);
    let report = office.json(&["query", "developer -java", "--near", LEEDS]);
    assert_eq!(
        (&report["reading"], &report["reading"]["all"][1]["not"]["term"]["typed"]),
        (&explained["reading"], &json!("java"))
    );
    assert!(
        office
            .run(&["query", "developer -java", "--explain"])
            .stdout
            .starts_with("With developer. Without java.\n")
    );
    let said = office.run(&["query", "nurse picu", "--near", LONDON]);
    assert!(said.stderr.starts_with("Work like specialist nurse, preferably with picu.\n"), "{said:?}");
    assert!(
        said.stdout.contains("#1 picu: \"PICU\"") && said.stdout.contains("#2 picu: not listed"),
        "{said:?}"
    );
    let met = &office.json(&["query", "Moorepay"])["results"][0]["terms_met"][0];
    assert_eq!((&met["term"], &met["by"]["kind"]), (&json!("moorepay"), &json!("words")));
    let refusal = office.run(&["query", "java AND (spring", "--near", LEEDS]).stderr;
    assert!(refusal.contains("  java AND (spring\n           ^\n"), "{refusal}");

    // Her words are for confirmed employers.
    let stranger = guild.computer("stranger", &["--employer"]);
    let report = stranger.json(&["query", "Moorepay"]);
    assert_eq!((&report["results"], &report["cards"]), (&json!([]), &json!([])));
}

fn the_order_and_the_further_people(desk: &mut Browser, people: &People) {
    let mut names = |town: &str, typed: &str| {
        Vec::from_iter(
            search(desk, town, typed)
                .results()
                .iter()
                .map(|(view, is_further)| (people.names[view], *is_further)),
        )
    };
    assert_eq!(names(LEEDS, "SQL NOT Oracle"), [("csharp", false), ("python", true)]);
    assert!(names(LEEDS, "developer -java").iter().all(|(name, _)| *name != "java"));
    assert!(names(LEEDS, "chef -pastry").iter().all(|(name, _)| *name != "pastry"));
    assert_eq!(names(LEEDS, "java OR django OR airflow")[..2], [("python", false), ("java", false)]);
    assert_eq!(names(LEEDS, "Python Developer, Reporting Team")[0], ("python", false));
    assert_eq!(names(LONDON, "Java Developer, Kafka")[0], ("kafka", false));
    for (town, typed, first) in [
        (LONDON, "nurse picu", "children"),
        (LONDON, "nurse triage", "staff"),
        (LEEDS, "software developer hibernate", "java"),
    ] {
        assert_eq!(names(town, typed)[0], (first, false), "{typed}");
    }

    let advert = "Registered Nurse\nLocation: Leeds, United Kingdom\n\nRequirements:\n- Wound care\n";
    desk.go(&format!("{WORK}/find")).fill("Job advert", advert).press("Search");
    assert_eq!(people.names[&desk.results()[0].0], "rn");
    assert_eq!(desk.results_with("Registered Nurse not listed"), 0, "{}", desk.text());
    desk.fill(FIELD, "NOT triage").press("Search").sees("Without triage");
    assert_eq!(people.named(&desk.results())[0], BTreeSet::from(["registered-1", "registered-2"]));
}

fn the_reading_and_the_rows(desk: &mut Browser, people: &People) {
    let reading = search(desk, LEEDS, "developer NOT java").text_of("reading");
    assert!(reading.contains("With developer") && reading.contains("Without java"), "{reading}");
    desk.sees("developer: software developer").sees("These words, or the occupation: software developer");
    search(desk, LONDON, "nurse picu").sees("Preferably with picu").sees("picu: “PICU” in their own words");
    assert_eq!(desk.results_with("picu: Not listed"), 1, "{}", desk.text());
    desk.press("Search for the exact words").sees("With nurse").sees("With picu");
    assert_eq!(people.named(&desk.results())[0], BTreeSet::from(["children"]));
    assert_eq!(search(desk, LONDON, "Kafka OR Django").sees("2 people").results_with("Not listed"), 0);
    search(desk, LEEDS, "SQL").sees("sql: “SQL Server” in their own words").sees("(similar: PostgreSQL)");
    search(desk, LEEDS, "Java Developer")
        .sees("Work like software developer")
        .press("Search for the exact words");
    assert_eq!(people.named(&desk.results())[0], BTreeSet::from(["java"]));
    search(desk, LONDON, "Excel")
        .sees("These words, or the skill: Microsoft Excel")
        .sees("excel: Microsoft Excel");
    assert_eq!(search(desk, LEEDS, "RN").results_with("licence not stated"), 3);
    assert_eq!(search(desk, LEEDS, "CPA").results_with("licence not stated"), 1);
    assert_eq!(search(desk, LONDON, "RN").results_with("licence not stated"), 0);
    assert_eq!(
        search(desk, LONDON, "Java Developer, Kafka").results_with("2 of 2 required"),
        1,
        "{}",
        desk.text()
    );

    let address = Vocabulary::standard()
        .skills()
        .iter()
        .find(|one| one.label == "machine learning")
        .expect("a skill")
        .id
        .to_string();
    assert_eq!(people.named(&search(desk, LONDON, &address).results())[0], BTreeSet::from(["django"]));

    search(desk, LEEDS, "Postgersql").sees("0 people").press("Did you mean PostgreSQL?").sees("1 person");
    search(desk, LEEDS, "qzxwvk").sees("no matching profile mentions it: qzxwvk");
    let number = knackmesh_node::api::search::number::person(&people.views[0]);
    for typed in [format!("Candidate {number}"), number] {
        search(desk, LEEDS, &typed).sees("Candidate numbers cannot be searched");
    }
    desk.go(&format!("{WORK}/find")).fill(FIELD, "java AND (spring").fill("#town", LEEDS).expect_refusal();
    desk.press("Search")
        .sees("This search has a mistake at character 10.")
        .sees("This bracket is never closed.")
        .sees("Nothing was searched.");
    let page = desk.text();
    assert_eq!(page.matches("at character 10").count(), 1, "{page}");
    assert!(page.find("never closed") < page.find("More filters"), "it stands at the field: {page}");

    desk.fill(FIELD, "-java").expect_refusal().press("Search").sees("This search only excludes people.");

    // A level is asked of claims, so a keyword does not meet it.
    search(desk, "", "Excel").sees("3 people").fill("#level", "advanced").press("Search").sees("1 person");
}

/// `Zellis` stands in a sentence with a capital, and is on no list.
fn her_tick_publishes_a_name_that_waited(desk: &mut Browser, guild: &Association) {
    let home = guild.computer("ticking", &[]);
    let rows = home.json(&["import", &sample("finding/payroll.txt"), "--claim-all", "--words"]);
    let mut waiting = rows[0]["claims"]["offers"]["waiting"].as_array().expect("names").iter().map(text);
    let name = waiting.find(|name| name.contains("Zellis")).expect("it is offered");
    home.json(&["profile", "--town", LEEDS, "--word", &name]);
    home.json(&["publish"]);
    settle();
    assert_eq!(search(desk, LEEDS, "Zellis").results(), [(home.view(), false)]);
    home.json(&["withdraw", "--yes"]);
    settle();
}

fn a_saved_search_keeps_its_matches(desk: &mut Browser) {
    for (number, typed, matches) in
        [(1, "developer NOT java", "Matches 2"), (2, "Moorepay or Kafka", "Matches 1")]
    {
        search(desk, LEEDS, typed).press("Save as a job");
        desk.go(&format!("{WORK}/hire/{number}?tab=matches")).sees(matches).sees(&format!("Search: {typed}"));
    }
}
