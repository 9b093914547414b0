//! One search of an employer's hubs and their partners: who is found, which hubs are named, and who leaves the lists.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh::{Client, operations::GetPublication};
use knackmesh_protocol::{
    consent::{Consent, Present},
    id::NodeId,
    key::SecretKey,
    limits::LEASE_MAX_MS,
    query::parse,
    ranking,
    signed::Signed,
    summary::{Reach, Summary},
    vocabulary::Vocabulary,
};
use serde_json::{Value, json};

use super::{licensing::settle, *};

const ADVERT: &str = "Senior .NET Developer\nLocation: Leeds, United Kingdom\n\nRequirements:\n- C#\n- ASP.NET\n- SQL\n- Azure\n";
const SENIOR: [&str; 14] = [
    "--claim",
    "software developer",
    "--claim",
    "C#=5",
    "--claim",
    "ASP.NET=5",
    "--claim",
    "SQL=4",
    "--title",
    "Senior .NET Developer",
    "--keyword",
    ".NET,Azure,Entity Framework",
    "--career",
    "senior",
];
const LEEDS: [&str; 2] = ["--town", "Leeds, GB"];

fn link(hub: &Knack, options: &[&str]) -> String {
    text(&hub.json(&[&["hub", "invite"], options].concat())["link"])
}

fn joining(link: &str) -> Knack {
    let home = Knack::local("home");
    home.json(&["join", link]);
    home
}

fn employer(hub: &Knack, name: &str) -> Knack {
    joining(&link(hub, &["--name", name]))
}

fn member(hub: &Knack, profile: &[&str]) -> Knack {
    let home = joining(&link(hub, &[]));
    home.json(&[&["profile"], profile].concat());
    home.json(&["publish"]);
    home
}

fn become_partners(one: (&Knack, u16), other: (&Knack, u16)) {
    one.0.json(&["hub", "partner", &hubs::domain(other.1), "--follow-partners", "no"]);
    other.0.json(&["hub", "partner", &hubs::domain(one.1), "--follow-partners", "no"]);
}

fn column(rows: &Value, field: &str) -> Vec<Value> {
    rows.as_array().expect("rows").iter().map(|row| row[field].clone()).collect()
}

fn place_of(person: &Knack, rows: &Value) -> Option<usize> {
    let view = json!(person.view());
    column(rows, "view").iter().position(|one| *one == view)
}

fn was_seen(member: &Knack) -> bool {
    let client = Client::open(member.home()).expect("a home");
    !world::block_on(client.publication().seen_by()).expect("a list").is_empty()
}

fn points_of(member: &Knack, query: &str) -> i64 {
    let client = Client::open(member.home()).expect("a home");
    let content =
        world::block_on(client.call(GetPublication)).expect("a state").published.expect("a profile");
    let (key, vocabulary) = (SecretKey::from_seed([1; 32]), Vocabulary::standard());
    let consent = Consent::give(key.public(), content, Present::Ask, now(), LEASE_MAX_MS).expect("a consent");
    let reach = Reach::Direct(NodeId::of(&key.public()));
    let summary = Summary::new(&Signed::sign(consent, &key), 1, reach, now()).expect("a summary");
    let query = parse(query, &vocabulary, now()).expect("a query").query;
    ranking::score(&query, &summary, &ranking::stated_for_anyone(&summary), &vocabulary, now()).points
}

fn save_job(employer: &Knack) {
    let advert = employer.file("advert.txt");
    fs::write(&advert, ADVERT).expect("written");
    employer.json(&["job", "save", &advert]);
}

/// The first job's matches after a new search.
fn matches(employer: &Knack) -> Value {
    let client = Client::open(employer.home()).expect("a home");
    world::block_on(client.hiring().search(1)).expect("searched");
    drop(client);
    employer.json(&["job", "candidates", "1"])
}

#[test]
#[virtual_time]
fn twelve_hubs_give_the_best_of_all_and_name_the_silent_and_the_refusing_one() {
    const QUERY: &str = "rust AND python AND sql";
    knackmesh::descriptors::raise();
    let (guild, mut console) = Association::numbered(0, "Sample Guild 0");
    let mut partners =
        Vec::from_iter((1..12).map(|number| hubs::plain(number, &format!("Sample Guild {number}"))));
    let all = Vec::from_iter([&guild.hub].into_iter().chain(&partners));
    (1..).zip(&all[1..]).for_each(|(number, hub)| become_partners((all[0], 0), (*hub, number)));
    let members = Vec::from_iter((0..54).map(|at| {
        // Three people at three hubs are equal, and the best 20 and the best 50 both end among equals.
        let levels = [
            format!("rust={}", 1 + at / 3 % 3),
            format!("python={}", 1 + at / 9 % 3),
            format!("sql={}", 1 + at / 27),
        ];
        member(all[at % 10], &Vec::from_iter(levels.iter().flat_map(|claim| ["--claim", claim])))
    }));
    let best = ["--claim", "rust=5", "--claim", "python=5", "--claim", "sql=5"];
    let (_unheard, refused) = (member(all[10], &best), member(all[11], &best));
    let works = employer(all[0], "Sample Works");
    let mut desk = guild.open_workspace(&mut console, "Sample Studio", RECRUITER, false);
    settle();
    all[11].json(&["hub", "readers", "--partner", "Sample Guild 0", "--reads", "no"]);
    partners[9].stop();

    let began = now();
    let outcome = works.run(&["query", QUERY, "--top", "20", "--json"]).ok();
    assert!(now().since_ms(began) <= 5000, "it took {} ms", now().since_ms(began));
    let report = outcome.json();
    let rows = column(&report["hubs"], "label").into_iter().zip(column(&report["hubs"], "profiles"));
    let mut missing = Vec::from_iter(rows.filter(|(_, outcome)| outcome != "complete"));
    missing.sort_by_key(|(label, _)| text(label));
    assert_eq!(json!(missing), json!([["Sample Guild 10", "unreachable"], ["Sample Guild 11", "refused"]]));
    assert_eq!((&report["partial"], &report["more_profiles"]), (&json!(true), &json!(true)));
    assert_eq!(report["first_reading"], true);
    let seen = BTreeSet::from_iter(members.iter().filter(|one| was_seen(one)).map(Knack::view));
    assert_eq!((seen.len(), was_seen(&refused)), (50, false), "only the best 50 were delivered");

    let began = now();
    let again = works.run(&["query", QUERY]).ok().stderr;
    assert!(now().since_ms(began) <= 2000, "a hub that has just failed is not waited for");
    for words in
        ["Searched 10 of 12 hubs.", "Sample Guild 10 did not answer.", "Sample Guild 11 does not show you"]
    {
        assert!(again.contains(words), "{again}");
    }
    assert!(!again.contains("see your organisation's name"), "that is said once: {again}");

    // The ranking of what the members' own homes say that they published: no hub, index or round has a part in it.
    let points = BTreeMap::from_iter(members.iter().map(|one| (one.view(), points_of(one, QUERY))));
    let mut best = Vec::from_iter(points.values().copied());
    best.sort_unstable_by(|one, other| other.cmp(one));
    let found = Vec::from_iter(column(&report["results"], "view").iter().map(|view| points[&text(view)]));
    assert_eq!(found, best[..20], "equals may take each other's places");
    let mut delivered = Vec::from_iter(seen.iter().map(|view| points[view]));
    delivered.sort_unstable_by(|one, other| other.cmp(one));
    assert_eq!(delivered, best[..50]);
    let distinct = BTreeSet::from_iter(&best[..20]).len();
    assert!((4..=7).contains(&distinct) && best[49] > best[53], "there are ties and spread: {best:?}");

    desk.go(&guild.work("/find")).fill("Job title or skills", "python").press("Search");
    assert_eq!(desk.go(&guild.work("/find/1?page=3")).results_with(""), 10);
    assert_eq!(desk.press("Show more").results_with(""), 14, "it goes on at the same page");
    assert!(!desk.text().contains("Show more"));
}

#[test]
#[virtual_time]
fn she_hides_from_her_employer_and_others_find_her_first_until_she_withdraws() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Staffing", RECRUITER, false);
    let hub = &guild.hub;
    let developer = |claim: &str, title: &str, keyword: &str| {
        let stated =
            ["--claim", "software developer", "--claim", claim, "--title", title, "--keyword", keyword];
        member(hub, &[&LEEDS[..], &stated].concat())
    };
    let stacks = [
        ("Java", "Spring"),
        ("Python", "Django"),
        ("PHP", "Laravel"),
        ("JavaScript", "React"),
        ("Swift", "iOS"),
        ("Ruby", "Rails"),
        ("C++", "Qt"),
    ];
    let others = stacks.into_iter().cycle().take(40);
    let _others = Vec::from_iter(
        others.map(|(skill, keyword)| developer(skill, &format!("{skill} Developer"), keyword)),
    );
    let _junior = developer("C#=2", "Junior .NET Developer", ".NET");
    let far = member(hub, &[&["--town", "London, GB"], &SENIOR[..]].concat());
    let senior = member(hub, &[&LEEDS[..], &SENIOR].concat());
    let (boss, other) = (employer(hub, "Sample Lakeside"), employer(hub, "Sample Works"));
    let by_town = |home: &Knack| home.json(&["query", "C#", "--near", "Leeds, GB"]);
    save_job(&boss);
    assert_eq!(place_of(&senior, &matches(&boss)["candidates"]), Some(0));

    senior.json(&["publish", "--hide-from", "Sample Lakeside"]);
    assert_eq!(place_of(&senior, &matches(&boss)["candidates"]), None);
    assert_eq!(place_of(&senior, &by_town(&boss)["results"]), None);
    save_job(&other);
    assert_eq!(place_of(&senior, &matches(&other)["candidates"]), Some(0));
    assert_eq!(place_of(&senior, &by_town(&other)["results"]), Some(0));
    assert!(!was_seen(&far), "a distant match is not fetched");

    // A close match without a town comes before the partial ones.
    let townless = member(hub, &SENIOR);
    assert!(place_of(&townless, &matches(&other)["candidates"]).is_some_and(|place| place < 2));

    senior.json(&["withdraw", "--yes"]);
    let report = by_town(&other);
    assert_eq!((place_of(&senior, &report["results"]), &report["partial"]), (None, &json!(false)));
    assert_eq!(place_of(&senior, &matches(&other)["candidates"]), None);

    // Homes that are confirmed under one name share a limit: 43 profiles for each of eight are more than a day's.
    let read_all =
        |()| employer(hub, "Sample Staffing").json(&["query", "software developer", "--top", "100"]);
    let [first, .., last] = [(); 8].map(read_all);
    assert_eq!(column(&first["hubs"], "profiles"), ["complete"]);
    assert_eq!(column(&last["hubs"], "profiles"), ["limited"]);
    desk.go(&guild.work("/find")).fill("Job title or skills", "Java").press("Search");
    desk.sees("You have reached your limit of new profiles at Sample Guild. It ends");
}

#[test]
#[virtual_time]
fn a_close_match_precedes_partial_ones_with_more_points_and_search_filters_by_pay() {
    let (guild, mut console) = Association::found();
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    let profile = [&LEEDS[..], &SENIOR].concat();
    let _partial = member(&guild.hub, &[&profile[..], &["--pay", "70000 GBP a year"]].concat());
    let stated =
        ["--claim", "software developer", "--claim", "driving licence", "--title", "Senior .NET Developer"];
    let close = member(&guild.hub, &[&LEEDS[..], &stated].concat());
    let works = employer(&guild.hub, "Sample Lakeside");
    let advert = works.file("advert.txt");
    fs::write(&advert, format!("{ADVERT}- Driving licence\n")).expect("written");
    works.json(&["job", "save", &advert]);
    let rows = &matches(&works)["candidates"];
    assert_eq!((place_of(&close, rows), column(rows, "view").len()), (Some(0), 2), "{rows}");

    settle();
    desk.go(&guild.work("/find")).fill("Job title or skills", "software developer");
    assert_eq!(desk.fill("#pay", "70,000 GBP").press("Search").results_with(""), 2);
    assert_eq!(desk.fill("#pay", "60,000 GBP").press("Search").results_with(""), 1);
    desk.fill("#pay", "plenty").expect_refusal().press("Search").sees("Enter an amount with its currency");

    // A job keeps the search's filters, also through an edit, until they are removed.
    let (job, edit) = (guild.work("/hire/1?tab=matches"), guild.work("/hire/1/edit"));
    desk.fill("#pay", "60,000 GBP").press("Search").press("Save as a job");
    desk.go(&job).sees("Matches 1").sees("Full-time pay, up to: ");
    desk.go(&edit).fill("#title", "Developer").press("Save").go(&job).sees("Matches 1");
    desk.go(&edit).tick("Remove the filters").press("Save").go(&job).sees("Matches 2");
    assert!(!desk.text().contains("Full-time pay"));
}

#[test]
#[virtual_time]
fn a_home_that_is_off_forgets_a_public_member_whom_her_hub_has_lost() {
    let hub = hubs::plain(0, "Sample Guild");
    let senior = member(&hub, &SENIOR);
    senior.json(&["publish", "--audience", "everybody"]);
    let mut stranger = joining(&hubs::domain(0));
    stranger.up_with(&[]);
    stranger.knows(1);
    stranger.stop();
    assert_eq!(stranger.finds("C#"), [senior.view()]);
    senior.json(&["withdraw", "--yes"]);
    assert!(stranger.finds("C#").is_empty());
}

#[test]
#[virtual_time]
fn cards_are_no_results_and_only_an_unconfirmed_searcher_gets_them() {
    let hub = hubs::plain(0, "Sample Guild");
    let _nurses = [(); 5].map(|()| member(&hub, &[&LEEDS[..], &["--claim", "nurse"]].concat()));
    settle();
    for home in [joining(&hubs::domain(0)), joining(&link(&hub, &["--employer"]))] {
        let outcome = home.run(&["query", "nurse", "--json"]).ok();
        let report = outcome.json();
        assert_eq!((&report["results"], &report["unconfirmed"]), (&json!([]), &json!(true)));
        assert_eq!(column(&report["cards"], "label"), ["Sample Guild"]);
        assert_eq!(column(&report["hubs"], "matched"), [0], "a card is no person");
        assert_eq!(column(&report["cards"][0]["cards"], "region"), ["GB"; 5]);
        assert!(home.run(&["query", "nurse"]).stderr.contains("no hub has confirmed you"));
        let nobody = home.json(&["query", "rust"]);
        assert_eq!((&nobody["cards"], &nobody["unconfirmed"]), (&json!([]), &json!(true)));
        save_job(&home);
        assert_eq!(matches(&home)["job"]["unconfirmed"], true);
    }
    // A node that is connected to the hub does not ask it to search.
    let mut connected = joining(&hubs::domain(0));
    connected.up_with(&[]);
    connected.knows(5);
    settle();
    assert_eq!(column(&connected.json(&["query", "nurse"])["cards"], "label"), ["Sample Guild"]);
    let report = employer(&hub, "Sample Works").json(&["query", "nurse"]);
    assert_eq!((column(&report["results"], "view").len(), &report["cards"]), (5, &json!([])));
    assert_eq!(column(&report["hubs"], "matched"), [5], "nobody counts twice");
}

#[test]
#[virtual_time]
fn a_workspace_reads_at_a_partner_and_a_joined_hub_and_keeps_a_silent_hubs_matches() {
    let (guild, mut console) = Association::found();
    let (mut union, chamber) = (hubs::plain(1, "Sample Union"), hubs::plain(2, "Sample Chamber"));
    become_partners((&guild.hub, 0), (&union, 1));
    let profile = [&LEEDS[..], &SENIOR].concat();
    let [at_home, at_partner, moving] = [&guild.hub, &union, &chamber].map(|hub| member(hub, &profile));
    let mut desk = guild.open_workspace(&mut console, "Sample Works", RECRUITER, false);
    settle();
    desk.go(&guild.work("/employer-hubs")).sees("Searches also ask their partners: Sample Union.");
    desk.fill("Invitation for employers", &link(&chamber, &["--name", "Sample Works"]));
    desk.press("Join the hub").sees("Sample Chamber");

    let job = guild.work("/hire/1?tab=matches");
    desk.go(&guild.work("/hire/new")).fill("Job advert", ADVERT).press("Read the advert");
    desk.press("Save and find matches");
    desk.go(&job).sees("Matches 3");
    at_partner.json(&["profile", "--word", "zorvex portal"]);
    at_partner.json(&["publish"]);
    let by_words =
        |query: &str| column(&guild.run_at("Sample Works", &["query", query]).ok().json()["results"], "view");
    assert_eq!(by_words("\"zorvex portal\""), [json!(at_partner.view())]);
    assert_eq!(by_words("developer NOT zorvex").len(), 2);

    at_home.json(&["publish", "--hide-from", "Sample Works"]);
    settle();
    // She goes without a search.
    desk.go(&job).sees("Matches 2");

    // Her old hub says that she is gone, and her new one is silent.
    guild.run_at("Sample Works", &["job", "rate", "1", &moving.view(), "--note", "Call in March"]).ok();
    let has_note = || {
        guild
            .run_at("Sample Works", &["job", "candidates", "1"])
            .ok()
            .json()
            .to_string()
            .contains("Call in March")
    };
    moving.json(&["hub", "use", &link(&union, &[])]);
    moving.json(&["hub", "leave", &hubs::domain(2)]);
    moving.json(&["publish"]);
    union.stop();
    desk.press("Search now").sees("Searched 2 of 3 hubs. Sample Union did not answer.");
    world::sleep(Duration::from_secs(300));
    desk.go(&job).sees("Matches 2");
    assert!(has_note());

    union.up_with(&[]);
    at_partner.json(&["withdraw", "--yes"]);
    settle();
    desk.go(&job).sees("Matches 1");
    world::sleep(Duration::from_secs(2 * 3600));
    // Partners are searched hourly.
    assert!(!desk.go(&job).text().contains("did not answer"));
    assert!(has_note());
}

#[test]
#[virtual_time]
fn an_own_node_follows_its_matches_and_ceases_to_show_those_it_has_contacted() {
    let hub = hubs::plain(0, "Sample Guild");
    let [changes, withdraws, hides] = [(); 3].map(|()| member(&hub, &[&LEEDS[..], &SENIOR].concat()));
    let mut works = employer(&hub, "Sample Works");
    works.up_with(&[]);
    save_job(&works);
    works.json(&["inquiry", "organisation", "--name", "Sample Works", "--contact", "jobs@example.org"]);
    works.json(&["job", "contact", "1", &withdraws.view(), &hides.view()]);
    let stage = |stage: &str| works.json(&["job", "candidates", "1", "--stage", stage])["candidates"].clone();
    let shown = || Vec::from_iter(column(&stage("contacted"), "profile").iter().map(Value::is_object));
    settle();
    assert_eq!(shown(), [true; 2]);

    changes.json(&["profile", "--claim", "kubernetes"]);
    changes.json(&["publish"]);
    withdraws.json(&["withdraw", "--yes"]);
    hides.json(&["publish", "--hide-from", "Sample Works"]);
    settle();
    assert!(stage("matches").to_string().contains("Kubernetes"), "{}", stage("matches"));
    assert_eq!(shown(), [false; 2]);
}
