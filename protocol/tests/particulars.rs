//! Optional levels, experience, education and wishes: what they decide, and that they earn nothing. All people are samples.

use std::sync::LazyLock;

use knackmesh_protocol::{
    consent::{Consent, Present},
    id::NodeId,
    key::SecretKey,
    limits::{AMOUNT_MAX, LEASE_DEFAULT_MS, SUMMARY_BYTES_MAX},
    money::Per,
    place::{self, Hours},
    query::{Query, parse},
    ranking,
    signed::Signed,
    skill::{Level, Rating, SkillId},
    summary::{
        Content, Contract, Education, Experience, Fluency, Particulars, PayWish, Reach, Selection, Start,
        Summary, Terms, Wishes,
    },
    time::Timestamp,
    vocabulary::Vocabulary,
    wire,
};
use proptest::{
    option,
    prelude::*,
    sample::{select, subsequence},
    test_runner::RngSeed,
};
use serde_json::json;

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);
static RANKED: LazyLock<[Query; 3]> = LazyLock::new(|| ["nurse", "title:\"Ward Manager\"", "SQL"].map(query));

fn now() -> Timestamp {
    "2026-11-23T17:00:00Z".parse().unwrap()
}

fn query(text: &str) -> Query {
    parse(text, &VOCABULARY, now()).unwrap_or_else(|e| panic!("{text}: {e}")).query
}

fn id(name: &str) -> SkillId {
    query(name).skills()[0].clone()
}

/// A nurse in Leeds who also knows SQL, both at this level.
fn person(level: Option<u8>, particulars: Particulars) -> Summary {
    rated(level.map(|n| Level::try_from(n).unwrap()).into(), particulars)
}

fn rated(rating: Rating, particulars: Particulars) -> Summary {
    static SKILLS: LazyLock<[SkillId; 2]> = LazyLock::new(|| {
        let nurse = RANKED[0].skills().into_iter().find(|id| id.is_occupation()).unwrap().clone();
        [nurse, id("SQL")]
    });
    let key = SecretKey::from_seed([1; 32]);
    let mut selection = Selection::new(&[], &SKILLS.clone().map(|skill| (skill, rating)), &VOCABULARY, &key);
    selection.set_place(place::find("Leeds, GB").found().map(|town| town.area()), None);
    selection.set_particulars(particulars);
    let terms =
        Terms { region: "GB".parse().ok(), languages: vec!["en".parse().unwrap()], ..Terms::default() };
    let (content, _) = selection.content(terms, &VOCABULARY).unwrap();
    let consent = Consent::give(key.public(), content, Present::Ask, now(), LEASE_DEFAULT_MS).unwrap();
    let reach = Reach::Direct(NodeId::of(&key.public()));
    Summary::new(&Signed::sign(consent, &key), 1, reach, now()).unwrap()
}

fn stated(json: serde_json::Value) -> Particulars {
    serde_json::from_value(json).unwrap()
}

fn finds(text: &str, summary: &Summary) -> bool {
    ranking::matches(&query(text), summary, &ranking::stated_for_anyone(summary), &VOCABULARY)
}

fn scores(summary: &Summary) -> [ranking::Score; 3] {
    let standing = ranking::stated_for_anyone(summary);
    RANKED.each_ref().map(|query| ranking::score(query, summary, &standing, &VOCABULARY, now()))
}

#[test]
fn an_absent_level_is_not_shown_meets_no_bound_and_scores_as_level_3() {
    let [absent, third] = [None, Some(3)].map(|level| person(level, Particulars::default()));
    assert!(!json!(absent.content().claims()).to_string().contains("level"));
    assert!(finds("SQL", &absent) && finds("SQL>=2", &third));
    assert!(!finds("SQL>=2", &absent) && !finds("SQL<=4", &absent) && !finds("SQL=3", &absent));
    assert_eq!(scores(&absent).map(|score| score.points), scores(&third).map(|score| score.points));
    assert!(scores(&absent).iter().flat_map(|score| &score.terms).all(|line| !line.term.contains("level 3")));
}

#[test]
fn earlier_work_has_a_weight_and_no_level() {
    let stated = person(Some(2), Particulars::default());
    assert_eq!(stated.content().claims()[0].level().map(Level::get), Some(2));
    let earlier = rated(Rating::Earlier, Particulars::default());
    let occupation = &earlier.content().claims()[0];
    assert_eq!((occupation.level(), occupation.weight().map(Level::get)), (None, Some(2)));
    assert!(scores(&earlier)[0].points <= scores(&person(None, Particulars::default()))[0].points);
    let mut weighted_skill = json!(earlier.content());
    weighted_skill["claims"][1] = json!({ "skill": id("SQL"), "weight": 2, "tier": "claimed" });
    assert!(serde_json::from_value::<Content>(weighted_skill).is_err());
}

#[test]
fn a_filter_leaves_out_only_those_who_state_the_contrary() {
    let pay = |minimum: u64, currency: &str, per: &str| json!({ "pay": { "minimum": minimum, "currency": currency, "per": per } });
    for (filter, kept, left_out) in [
        ("experience:5", json!({ "experience": "3-5" }), json!({ "experience": "1-2" })),
        ("education:master", json!({ "education": "vocational" }), json!({ "education": "bachelor" })),
        ("education:vocational", json!({ "education": "bachelor" }), json!({ "education": "school" })),
        (
            "contract:locum",
            json!({ "contracts": ["permanent", "locum"] }),
            json!({ "contracts": ["permanent"] }),
        ),
        ("sponsor:no", json!({ "needs_sponsor": false }), json!({ "needs_sponsor": true })),
        ("pay:\"40,000 GBP a year\"", pay(4_000_000, "GBP", "year"), pay(2_000, "GBP", "hour")),
        ("pay:\"40000 GBP/year\"", pay(9_000_000, "EUR", "year"), pay(4_000_001, "GBP", "year")),
    ] {
        let text = format!("nurse {filter}");
        let found = [json!({}), kept, left_out].map(|one| finds(&text, &person(None, stated(one))));
        assert_eq!(found, [true, true, false], "{filter}");
        assert_eq!(query(&query(&text).to_string()), query(&text));
        for refused in [format!("nurse -{filter}"), format!("nurse NOT (SQL {filter})"), filter.to_owned()] {
            assert!(parse(&refused, &VOCABULARY, now()).is_err(), "{refused}");
        }
    }
}

#[test]
fn her_wishes_decide_where_she_is_near() {
    let near = |wishes: serde_json::Value| {
        let person = person(None, stated(wishes));
        ["Leeds, GB + 10", "Sheffield, GB + 5", "Sheffield, GB + 100", "Plymouth, GB + 30", "Bremen + 30"]
            .map(|place| finds(&format!("nurse within:\"{place} km\""), &person))
    };
    assert_eq!(near(json!({})), [true, false, true, false, false]);
    assert_eq!(near(json!({ "travel_km": 10 })), [true, false, false, false, false]);
    assert_eq!(near(json!({ "travel_km": 60 })), [true, true, true, false, false]);
    assert_eq!(near(json!({ "travel_km": 10, "would_move": true })), [true, true, true, true, false]);
}

#[test]
fn a_start_counts_from_the_lease() {
    let [at_once, later] = ["now", "1-month"].map(|start| person(None, stated(json!({ "start": start }))));
    assert!(finds("nurse available:now", &at_once) && !finds("nurse available:now", &later));
    assert!(finds("nurse available:2026-12-23", &later));
}

#[test]
fn a_job_is_held_back_only_for_what_it_states() {
    let particulars = Particulars {
        wanted_titles: vec!["Ward Manager".to_owned()],
        contracts: vec![Contract::Permanent],
        pay: "38000 GBP a year".parse().ok(),
        ..Particulars::default()
    };
    let wishes = Wishes { particulars, hours: Some(Hours::FullTime) };
    let pay = |text: &str| text.parse::<PayWish>().unwrap().as_pay();
    assert!(wishes.name("Deputy Manager, Ward 7") && !wishes.name("Steward Manager"));
    assert!(wishes.allow("Contract Manager", None, None));
    assert!(wishes.allow("Nurse (permanent or locum)", Some(Hours::Either), Some(&pay("20 GBP an hour"))));
    for title in ["Locum Nurse", "Nurse (fixed-term contract)", "Developer (Contract)", "Koch, befristet"] {
        assert!(!wishes.allow(title, None, None), "{title}");
    }
    assert!(!wishes.allow("Nurse", Some(Hours::PartTime), None));
    assert!(!wishes.allow("Nurse", None, Some(&pay("3000 GBP a month"))));
}

#[test]
fn particulars_out_of_their_bounds_are_refused() {
    let legal = json!(person(None, Particulars::default()).content());
    for illegal in [
        json!({ "latest_role": "<b>Nurse</b>" }),
        json!({ "wanted_titles": ["A", "B", "C", "D"] }),
        json!({ "wanted_titles": ["Cook", "cook"] }),
        json!({ "contracts": ["locum", "permanent"] }),
        json!({ "travel_km": 201 }),
        json!({ "pay": { "minimum": 0, "currency": "GBP", "per": "year" } }),
        json!({ "fluency": [["en", "native"]] }),
        json!({ "nationality": "GB" }),
    ] {
        let mut content = legal.clone();
        content["particulars"] = illegal.clone();
        assert!(serde_json::from_value::<Content>(content).is_err(), "{illegal}");
    }
    for typed in ["18,50 EUR an hour", "38.000 EUR a year", "38000 a year", "38000 GBP", "0 GBP a day"] {
        assert!(typed.parse::<PayWish>().is_err(), "{typed}");
    }
}

fn pay_wish() -> impl Strategy<Value = PayWish> {
    let per = select(vec![Per::Hour, Per::Day, Per::Month, Per::Year]);
    (select(vec!["GBP", "JPY", "KWD"]), 1..=AMOUNT_MAX, per).prop_map(|(code, minimum, per)| PayWish {
        currency: code.parse().unwrap(),
        minimum,
        per,
    })
}

prop_compose! {
    fn particulars()(
        experience in option::of(select(Experience::ALL.to_vec())),
        latest_role in option::of(select(vec!["Ward Manager", "Nurse", "SQL Developer"])),
        education in option::of(select(Education::ALL.to_vec())),
        pay in option::of(pay_wish()),
        wanted in subsequence(vec!["Ward Manager", "Nurse", "SQL"], 0..=3),
        (travel_km, would_move, needs_sponsor) in (option::of(0..=200_u32), any::<bool>(), any::<Option<bool>>()),
        contracts in subsequence(Contract::ALL.to_vec(), 0..=4),
        start in option::of(select(Start::ALL.to_vec())),
        fluency in option::of(select(Fluency::ALL.to_vec())),
    ) -> Particulars {
        Particulars {
            experience, education, pay, travel_km, would_move, contracts, start, needs_sponsor,
            latest_role: latest_role.map(str::to_owned),
            wanted_titles: wanted.into_iter().map(str::to_owned).collect(),
            fluency: Vec::from_iter(fluency.map(|fluency| ("en".parse().unwrap(), fluency))),
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 64, ..ProptestConfig::default() })]

    #[test]
    fn no_particular_changes_a_score(stated in particulars()) {
        let (plain, full) = (person(None, Particulars::default()), person(None, stated.clone()));
        prop_assert!(scores(&plain)[0].points > 0);
        prop_assert_eq!(scores(&full), scores(&plain));
        let read: Content = wire::decode(&wire::encode(full.content()), SUMMARY_BYTES_MAX).unwrap();
        prop_assert_eq!(read.particulars(), &stated);
    }

    #[test]
    fn a_pay_wish_reads_back_and_no_text_breaks_its_reader(wish in pay_wish(), text in "[0-9,./ €é]{0,24}(GBP| year| ){0,4}") {
        prop_assert_eq!(wish.to_string().parse::<PayWish>(), Ok(wish));
        prop_assert!(text.parse::<PayWish>().ok().is_none_or(|read| read.is_legal()));
    }
}
