//! Two worlds differ only in Ada: she hides from some employers in one, and never publishes in the other.

use knackmesh_protocol::hub::audience::Hidden;

use super::*;

pub const ADVERT: &str = "Midwife\nLocation: Leeds, United Kingdom\n\nRequirements:\n- midwife\n";

/// Equals stand in an order of each hub's own, so the order of the words is left out.
fn words(page: &Browser) -> String {
    let text = page.text();
    let mut words = Vec::from_iter(text.split_whitespace());
    words.sort_unstable();
    words.join(" ")
}

fn on_screens(guild: &Association, desk: &mut Browser) -> String {
    desk.go(&guild.work("/find")).fill("Job title or skills", "midwife").press("Search");
    let searched = words(desk.sees("Sample midwife 5"));
    desk.go(&guild.work("/hire/new")).fill("Job advert", ADVERT).press("Read the advert");
    format!("{searched}\n{}", words(desk.press("Save and find matches")))
}

fn at_home(employer: &Knack) -> String {
    let report = employer.query("midwife");
    let coverage = ["matched", "largest_index", "index_summaries"].map(|name| &report["coverage"][name]);
    let views = employer.finds("midwife");
    assert_eq!(views.len(), 5, "{report}");
    format!("{views:?} {coverage:?} {:?} {}", cards_in(&report), report["partial"])
}

fn by_orders(door: &Door<'_>, root: &SecretKey) -> String {
    let counts = |response: Response| {
        let Response::Found(found) = &response else { panic!("{response:?}") };
        let cards = found.cards.iter().map(|one| Signed::<Summary>::decode(&one.0).expect("a card"));
        let mut cards = Vec::from_iter(cards.map(|card| card.body().view()));
        cards.sort();
        format!("{:?} {cards:?} {} {} {}", views_in(&response), found.matched, found.held, found.complete)
    };
    let scores = door.order(root, Action::Scores(search()));
    assert!(matches!(&scores, Response::Scores(scores) if scores.held == 5), "{scores:?}");
    let found = [
        Action::Profiles { search: search(), skip: 0, take: 5 },
        Action::Summaries(vec![key(9).public(), key(1).public()]),
        // It finds the cards.
        Action::Search(search()),
    ];
    let found = found.map(|action| door.order(root, action));
    assert!(matches!(&found[2], Response::Found(found) if found.cards.len() == 5), "{:?}", found[2]);
    format!("{scores:?} {:?}", found.map(counts))
}

fn replace_key(hub: &Knack, name: &str, home: Knack) -> Knack {
    let old = keys_of(&home).root.did();
    let code = text(&home.json(&["node", "replace-key", "--request"])["codes"][0]["code"]);
    hub.json(&["hub", "replace-key", name, "--code", &code]);
    home.json(&["node", "replace-key"]);
    assert_ne!(keys_of(&home).root.did(), old);
    home
}

/// What each employer gets from whom she hides.
fn answers(publishes: bool) -> Vec<(&'static str, String)> {
    let (guild, mut console) = Association::found();
    let (union, mut other_console) = Association::numbered(1, "Sample Union");
    union.partner_with(&mut other_console, &guild, &mut console);
    let (door, other_door) = (Door { hub: &guild.hub, number: 0 }, Door { hub: &union.hub, number: 1 });
    let mut by_name = guild.open_workspace(&mut console, "Sample Lakeside Hospital", RECRUITER, false);
    let mut by_domain =
        union.open_workspace(&mut other_console, "Sample Clinic", "hr@harbour.example", false);
    let by_did = employer(&guild.hub, "Sample Meadow Care");
    let rekeyed = [(&guild.hub, "Sample Orchard Home"), (&union.hub, "Sample Riverside Practice")]
        .map(|(hub, name)| (hub, name, employer(hub, name)));
    let agency = other_door.enter(40, "Sample Staffing", &["--name", "Sample Staffing"]);
    union.hub.json(&["hub", "readers", "Sample Staffing", "--hires", "agency"]);
    let other = door.enter(42, "Sample Surgery", &["--name", "Sample Surgery"]);

    for member in 1..=5 {
        let series = door.series(&key(member), &format!("Sample midwife {member}"), Readers::Employers);
        door.publish(&key(member), &series, None);
    }
    if publishes {
        let ada = key(9);
        let mut entries = vec![
            Hidden::Name("sample lakeside".to_owned()),
            Hidden::Domain("harbour.example".to_owned()),
            Hidden::Name("Sample Hilltop Hospice NHS Trust".to_owned()),
        ];
        let picked =
            |home: &Knack| Hidden::Organisation { did: keys_of(home).root.did(), name: String::new() };
        entries.extend([&by_did, &rekeyed[0].2, &rekeyed[1].2].map(picked));
        let list = HideList {
            view: ada.public(),
            issued: now(),
            entries,
            not_meant: Vec::new(),
            allows_agencies: false,
        };
        door.publish(&ada, &door.series(&ada, "Sample midwife 9", Readers::Employers), Some(list));
    }
    let later = employer(&union.hub, "Sample Lakeside Trust Ltd");
    let similar = other_door.enter(44, "Sample Hilltop Hospice", &["--name", "Sample Hilltop Hospice"]);
    let [replaced_here, replaced_there] = rekeyed.map(|(hub, name, home)| replace_key(hub, name, home));
    world::sleep(Duration::from_secs(180));

    let all = door.order(&other, Action::Profiles { search: search(), skip: 0, take: 20 });
    assert_eq!(views_in(&all).len(), 5 + usize::from(publishes));
    vec![
        ("hosted at her hub, by name", on_screens(&guild, &mut by_name)),
        ("hosted at a partner, by domain", on_screens(&union, &mut by_domain)),
        ("a node at her hub, by DID", at_home(&by_did)),
        ("its orders", by_orders(&door, &keys_of(&by_did).root)),
        ("a node that a partner confirmed later", at_home(&later)),
        ("its orders", by_orders(&door, &keys_of(&later).root)),
        ("a similar name that a partner confirmed later", by_orders(&door, &similar)),
        ("a key that her hub has replaced", by_orders(&door, &keys_of(&replaced_here).root)),
        ("a node whose key a partner has replaced", at_home(&replaced_there)),
        ("its orders", by_orders(&door, &keys_of(&replaced_there).root)),
        ("a partner's agency", by_orders(&door, &agency)),
    ]
}

#[test]
fn an_employer_that_she_hides_from_gets_the_answers_of_a_world_without_her() {
    let [hidden, absent] = [true, false].map(|publishes| world::run(move || answers(publishes)));
    for (hidden, absent) in hidden.iter().zip(&absent) {
        assert_eq!(hidden, absent);
    }
}
