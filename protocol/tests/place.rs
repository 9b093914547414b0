//! Towns, countries and languages by name; areas in summaries and in queries. Expected readings are model-labelled.

use std::sync::LazyLock;

use knackmesh_protocol::{
    consent::{Consent, Present},
    id::NodeId,
    key::SecretKey,
    limits::{CLAIMS_MAX, LEASE_DEFAULT_MS},
    place::{self, Area, Hours, Lookup, Town, Within},
    query::{Job, Query, parse},
    ranking,
    signed::Signed,
    skill::{Level, SkillId, Tier},
    summary::{Content, Reach, Selection, Summary, Terms},
    time::Timestamp,
    vocabulary::Vocabulary,
    wire,
};
use proptest::{prelude::*, sample::Index, test_runner::RngSeed};

static VOCABULARY: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);
static TOWNS: LazyLock<Vec<Town>> = LazyLock::new(|| Town::all().collect());
const SKILL: &str = "urn:example:skill";

fn now() -> Timestamp {
    "2026-11-23T17:00:00Z".parse().unwrap()
}

fn town(name: &str) -> Town {
    place::find(name).found().unwrap_or_else(|| panic!("{name}: {:?}", place::find(name)))
}

fn query(text: &str) -> Query {
    parse(text, &VOCABULARY, now()).unwrap_or_else(|e| panic!("{text}: {e}")).query
}

fn content(skills: &[String], area: Option<Area>, hours: Option<Hours>) -> Content {
    let claims: Vec<(SkillId, Level)> = skills.iter().map(|id| (id.parse().unwrap(), Level::MAX)).collect();
    let mut selection = Selection::new(&[], &claims, &VOCABULARY, &SecretKey::from_seed([1; 32]));
    selection.set_place(area, hours);
    selection.truncate();
    selection.content(Terms::default(), &VOCABULARY).unwrap().0
}

/// The points of somebody whose one skill an issuer proved; `None` if they are not found.
fn points(query: &Query, home: Option<Town>, hours: Option<Hours>) -> Option<i64> {
    let key = SecretKey::from_seed([1; 32]);
    let content = content(&[SKILL.to_owned()], home.map(Town::area), hours);
    let consent = Consent::give(key.public(), content, Present::Ask, now(), LEASE_DEFAULT_MS).unwrap();
    let reach = Reach::Direct(NodeId::from_bytes(vec![0; 34]).unwrap());
    let summary = Summary::new(&Signed::sign(consent, &key), 1, reach, now()).unwrap();
    let mut standing = ranking::stated_for_anyone(&summary);
    standing.iter_mut().for_each(|claim| claim.tier = Tier::Issuer);
    ranking::matches(query, &summary, &standing, &VOCABULARY)
        .then(|| ranking::score(query, &summary, &standing, &VOCABULARY, now()).points)
}

#[test]
fn towns_are_found_as_people_write_them() {
    for (label, names) in [
        ("Munich, Germany", &["München", "Muenchen", "munich", "Munchen", "München, Bayern"][..]),
        ("Göttingen, Germany", &["Goettingen", "GÖTTINGEN"]),
        ("Delmenhorst, Germany", &["27749 Delmenhorst", "D-27749 Delmenhorst, Deutschland"]),
        ("Bremen, Germany", &["Bremen", "Bremen, Germany", "Bremen DE"]),
        ("Bremen, Georgia, United States", &["Bremen, USA", "Bremen, GA"]),
        ("Cologne, Germany", &["Köln", "Koeln", "Cologne"]),
        ("London, United Kingdom", &["London", "London, UK", "Londres"]),
        ("Springfield, Illinois, United States", &["Springfield, IL 62701", "Springfield Illinois"]),
        ("Frankfurt (Oder), Germany", &["Frankfurt/Oder", "Frankfurt, Brandenburg"]),
        ("Dublin, Ireland", &["Ireland - Dublin", "Dublin - Ireland", "IE-Dublin", "Ireland / Dublin"]),
        ("Santa Clara, California, United States", &["US, CA, Santa Clara", "US-CA-Santa Clara"]),
        ("Winston-Salem, North Carolina, United States", &["US-NC-Winston-Salem", "USA - Winston-Salem"]),
        (
            "Stuttgart, Germany",
            &["Baden-Württemberg, Stuttgart", "Großraum Stuttgart", "Stuttgart und Umgebung"],
        ),
        (
            "New York City, New York, United States",
            &["NYC", "New York, NY", "New York City Metropolitan Area"],
        ),
        ("San Francisco, California, United States", &["SF", "SF Bay Area", "San Francisco Bay Area"]),
        ("Los Angeles, California, United States", &["LA", "L.A.", "LA, CA"]),
        ("Washington, Washington DC, United States", &["DC", "Washington, D.C.", "Washington DC"]),
        ("London, United Kingdom", &["Greater London", "Greater London, England, United Kingdom"]),
        ("Boston, Massachusetts, United States", &["Greater Boston Area", "Greater Boston"]),
        ("Bradford, United Kingdom", &["Bradford, West Yorkshire"]),
        ("Pune, India", &["Pune, Maharashtra", "India, Maharashtra, Pune"]),
        ("Clonmel, Ireland", &["Clonmel", "Cluain Meala", "Clonmel, Co. Tipperary"]),
        ("Droichead Nua, Ireland", &["Newbridge, Ireland"]),
        ("Kapfenberg, Austria", &["Kapfenberg", "8605 Kapfenberg", "Kapfenberg, Steiermark"]),
        ("Bremen, Indiana, United States", &["Bremen, IN"]),
    ] {
        names.iter().for_each(|name| assert_eq!(town(name).to_string(), label, "{name}"));
    }
    for name in ["Springfield", "Frankfurt", "Frankfurt, Germany", "Neustadt"] {
        assert!(matches!(place::find(name), Lookup::Ambiguous(_)), "{name}");
    }
    assert_eq!(place::find("Delmenhrst"), Lookup::Unknown(vec![town("Delmenhorst")]));
    assert_eq!(place::find(""), Lookup::Unknown(Vec::new()));
    assert_eq!(place::complete("münc", 1), [town("Munich")]);
    assert_eq!(town("Munich").label(true), "München, Deutschland");
}

#[test]
fn a_region_or_a_way_of_working_is_no_town() {
    for name in [
        "Bay Area",
        "Ireland",
        "Texas",
        "Remote",
        "Home",
        "US-Remote",
        "US - Washington",
        "Bremen, France",
        "France - Bremen",
    ] {
        assert!(matches!(place::find(name), Lookup::Unknown(_)), "{name}: {:?}", place::find(name));
    }
}

#[test]
fn a_village_is_a_town_like_any_other() {
    let village = town("Kapfenberg");
    assert_eq!(Town::by_id(village.id()), Some(village));
    assert_eq!(place::complete("kapfenb", 8), [village]);
    assert_eq!(place::find("Kapfenbreg"), Lookup::Unknown(vec![village]));
}

#[test]
fn a_postcode_alone_is_refused_as_one() {
    for code in ["10115", "D-10115", "SW1A 1AA", "sw1a 1aa", "90210-1234", "K1A 0B1", "1012 LA", "90210, USA"]
    {
        assert!(place::is_postcode(code), "{code}");
        assert_eq!(place::find(code), Lookup::Unknown(Vec::new()), "{code}");
    }
    for text in ["", "LA", "10115 Berlin", "9434 Au", "10115, Berlin Mitte"] {
        assert!(!place::is_postcode(text), "{text}");
    }
    for text in [
        "nurse within:10115",
        "nurse near 10115",
        "nurse in SW1A 1AA",
        "nurse K1A 0B1 + 30 km",
        "nurse 10115 20 km",
        "nurse within 10 miles of 90210",
    ] {
        let error = parse(text, &VOCABULARY, now()).unwrap_err().to_string();
        assert!(error.contains("postcodes are not known"), "{text}: {error}");
    }
}

#[test]
fn distances_are_in_kilometres_or_miles() {
    for (text, km) in
        [("30", 30), ("30km", 30), ("30 KM", 30), ("50mi", 80), ("20 miles", 32), ("2.5 miles", 4)]
    {
        assert_eq!(place::distance_km(text), Some(km), "{text}");
    }
    for text in ["", "km", "-5", "20 minutes", "1.000 km", "20 km or so"] {
        assert_eq!(place::distance_km(text), None, "{text}");
    }
    for (text, name, km) in [
        ("nurse within 50 miles of Louisville, KY", "Louisville, KY", 80),
        ("nurse Louisville, KY + 50 miles", "Louisville, KY", 80),
        ("nurse, within a 50-mile radius of Portland, OR", "Portland, OR", 80),
        ("nurse Portland, OR + 10 miles", "Portland, OR", 16),
        ("nurse within 25 km of Bremen", "Bremen", 25),
        ("nurse 25 km from Bremen", "Bremen", 25),
        ("nurse im Umkreis von 20 km um München", "Munich", 20),
        ("nurse in Bremen im Umkreis von 20 km", "Bremen", 20),
        ("nurse Leeds 10 mi", "Leeds", 16),
        ("nurse in Leeds within 10 miles", "Leeds", 16),
        ("nurse within:\"Leeds + 10 miles\"", "Leeds", 16),
        ("nurse within:\"Leeds + 10\"", "Leeds", 10),
        ("nurse within:\"10 miles of Leeds\"", "Leeds", 16),
        ("nurse Kapfenberg 20 km", "Kapfenberg", 20),
        ("nurse Kapfenberg, Austria", "Kapfenberg", 30),
        ("nurse NYC", "NYC", 30),
        ("nurse New York", "NYC", 30),
        ("nurse in LA", "Los Angeles", 30),
        ("nurse London", "London", 30),
        ("nurse München", "Munich", 30),
        ("nurse Washington DC", "DC", 30),
        ("nurse Greater Boston Area", "Boston", 30),
        ("nurse Greater London", "London", 30),
        ("nurse Ireland - Dublin", "Dublin", 30),
        ("nurse US-CA-Santa Clara", "Santa Clara, California", 30),
    ] {
        assert_eq!(query(text), query(&format!("nurse {}", Within::new(town(name), km).term())), "{text}");
    }
    let notes = parse("nurse Leeds + 10 miles", &VOCABULARY, now()).unwrap().reading.notes();
    assert!(notes.iter().any(|note| note.contains("about 16 km (10 miles) of Leeds")), "{notes:?}");
}

/// This also shows that the asset is sorted by the keys that the program computes.
#[test]
fn a_label_names_its_own_town() {
    let is_lost =
        |town: &&Town| [false, true].iter().any(|de| place::find(&town.label(*de)) != Lookup::Found(**town));
    assert_eq!(TOWNS.iter().step_by(16).filter(is_lost).collect::<Vec<_>>(), Vec::<&Town>::new());
}

#[test]
fn the_town_of_a_cv_or_an_advert_is_that_of_its_address_or_title() {
    for (text, expected) in [
        ("Maren Okafor\nNurse\nLindenweg 4, 27749 Delmenhorst, Germany | m@example.org", Some("Delmenhorst")),
        (
            "Maren Okafor\nPflegerin\nLindenweg 4, 27749 Delmenhorst | m@example.org\nKlinik, Bremen",
            Some("Delmenhorst"),
        ),
        ("Registered Nurse (m/f/d), Surgical Ward, Bremen\n\nAbout us", Some("Bremen")),
        ("Koch (m/w/d) in Frankfurt (Oder)", Some("Frankfurt (Oder)")),
        ("Cook\nWe are from Hamburg.\nEinsatzort: Achim", Some("Achim")),
        ("Pat Doe\nMobile: 0170 1234567\nBaltimore, MD 21201", Some("Baltimore")),
        ("Pat Doe\nNurse\nSkills\nWound care\nSchool of Nursing, Hamburg, 2014", None),
        ("Pat Doe\nSales Manager\nSpringfield", None),
        ("Kellner (m/w/d)\nGasthof Sonnblick, Leoben", Some("Leoben")),
        ("Plumber\nAire & Sons Ltd - Bradford, West Yorkshire", Some("Bradford")),
        ("Eva Berger\nAhornweg 2, 8605 Kapfenberg", Some("Kapfenberg")),
        ("Welder\nLocation: Canada - London", Some("London, Ontario")),
        ("Pat Doe\n------------ Somerville MA USA", Some("Somerville, MA")),
        ("Pat Doe\nPortland, Maine United States", Some("Portland, ME")),
        ("Pat Doe\nSomerville MA Canada", None),
        ("Welder\nLocation: Home", None),
        ("Pat Doe\nSenior Developer, Leoben", None),
        ("Pat Doe\nKapfenberg\nJenkins", None),
        ("Pat Doe\n4100 Jenkins", None),
        ("Experience\nCook, 2018 - present", None),
        ("Experience\nRanger, 2018 - present", None),
        ("Pat Doe\nDriver 07700 900123", None),
        ("Pat Doe\nCertifications\nCertified Payroll Professional\nMarch 2022", None),
        ("Skills\nHTML, CSS, Ajax, jQuery", None),
        ("Pat Doe\nOperating systems: Windows 2000, XP, Vista", None),
        ("Pat Doe\nSystems Administrator\nTivoli, Nagios", None),
        ("Pat Doe\nSummary\nOracle, 11g", None),
        ("Pat Doe\nBaker, LA", Some("Baker, LA")),
        ("Pat Doe\nVista, CA 92081", Some("Vista, CA")),
        ("Pat Doe\nMarch, UK", Some("March, UK")),
        ("Pat Doe\nJava Developer, Exeter", Some("Exeter, UK")),
        ("Pat Doe\nExeter | GitHub", Some("Exeter, UK")),
    ] {
        assert_eq!(place::in_text(text), expected.map(town), "{text}");
    }
    assert_eq!(Hours::in_text("Looking for a part-time post"), Some(Hours::PartTime));
    for both in
        ["in Voll- oder Teilzeit", "full and part-time positions", "Part/full time", "full or part time"]
    {
        assert_eq!(Hours::in_text(both), Some(Hours::Either), "{both}");
    }
}

#[test]
fn countries_and_languages_have_names() {
    for (name, code) in [
        ("Germany", "DE"),
        ("deutschland", "DE"),
        ("UK", "GB"),
        ("Georgia", "GE"),
        ("Niedersachsen", "DE-NI"),
    ] {
        let region = place::country(name).found().unwrap();
        assert_eq!(region.as_str(), code);
        assert_eq!(place::country(&place::region_name(&region, true)), Lookup::Found(region));
    }
    assert_eq!(place::country("DE-BR"), Lookup::Unknown(vec!["DE".parse().unwrap()]));
    for name in ["Spanish", "Spanisch", "es"] {
        assert_eq!(place::language_name(&place::language(name).found().unwrap(), true), "Spanisch");
    }
    assert_eq!(query("rust region:Germany lang:Deutsch"), query("rust region:DE lang:de"));
}

#[test]
fn an_area_filters_and_neither_ranks_nor_selects_shards() {
    let (plain, near) =
        (query(&format!("<{SKILL}>")), query(&format!("<{SKILL}> tier:issuer Bremen + 30 km")));
    for name in ["Bremen", "Achim", "Stuhr", "Delmenhorst", "Lilienthal", "Oyten"] {
        assert_eq!(
            points(&near, Some(town(name)), None),
            Some(points(&plain, None, None).unwrap()),
            "{name}"
        );
    }
    for name in ["Hamburg", "Göttingen", "Bremerhaven"] {
        assert_eq!(points(&near, Some(town(name)), None), None, "{name}");
    }
    assert_eq!(points(&near, None, None), None);
    assert_eq!((near.skills(), near.covering_skills(|_| 1)), (plain.skills(), plain.covering_skills(|_| 1)));
    assert!(points(&query("Bremen"), Some(town("Achim")), None).is_some(), "a place alone");

    let part_time = query(&format!("<{SKILL}> tier:issuer hours:part-time"));
    let found = [None, Some(Hours::PartTime), Some(Hours::Either), Some(Hours::FullTime)];
    assert_eq!(found.map(|hours| points(&part_time, None, hours).is_some()), [true, true, true, false]);
}

#[test]
fn an_area_and_hours_are_no_skills() {
    let (bremen, hours) = (town("Bremen"), Hours::FullTime);
    let finds = |text: String| points(&query(&text), Some(bremen), Some(hours)).is_some();
    assert!(!finds(format!("<{}>", bremen.area().id())) && !finds(format!("<{}>", hours.id())));
    assert!(finds(format!("<{SKILL}> NOT <{}>", hours.id())));
}

#[test]
fn a_town_at_the_end_of_a_title_is_a_place_unless_it_is_part_of_the_work() {
    let expected = query("nurse within:\"Bremen, Germany + 30 km\"");
    for text in
        ["nurse Bremen", "nurse bremen", "nurse in Bremen", "nurse, Bremen + 30 km", "nurse Bremen +30km"]
    {
        assert_eq!(query(text), expected, "{text}");
    }
    for (text, name) in [
        ("rust>=3 Leeds region:GB", "Leeds"),
        ("Pflegefachkraft (m/w/d), Frankfurt am Main", "Frankfurt am Main"),
        ("(Senior) Buyer, Metals within:Achim hours:full-time", "Achim"),
        ("teacher in Reading, UK", "Reading, UK"),
    ] {
        assert_eq!(query(text).within().map(|within| within.town), Some(town(name)), "{text}");
    }
    for text in [
        "Developer Mobile",
        "teacher Reading",
        "Sales Manager Enterprise",
        "Apache Cordova",
        "\"Bremen\"",
        "electrician DC",
        "Developer Jenkins",
        "Driver 50 miles",
        "developer in S3",
    ] {
        assert_eq!(query(text).within(), None, "{text}");
    }
    for (text, said) in [
        ("nurse Frankfurt", "Frankfurt (Oder), Germany"),
        ("nurse Bremn + 30 km", "Bremen, Germany"),
        ("nurse Bremen + 201 km", "200 km"),
        ("nurse Bremen + 125 miles", "200 km"),
        ("nurse within 10 miles of Bremn", "Bremen, Germany"),
    ] {
        let error = parse(text, &VOCABULARY, now()).unwrap_err().to_string();
        assert!(error.contains(said), "{text}: {error}");
    }
}

#[test]
fn the_largest_radius_fits_beside_the_largest_advert() {
    let mut skills =
        VOCABULARY.skills().iter().map(|skill| skill.id.clone()).filter(|id| id.as_str().len() > 60);
    let requirements = (0..32).map(|_| (skills.by_ref().take(4).collect(), 1)).collect();
    let job = Job::of_parts(Vec::new(), requirements).unwrap();
    for name in ["Bremen", "Singapore", "Tromsø", "Suva"] {
        let within = Within::new(town(name), Within::KM_MAX);
        assert_eq!(query(&format!("{job} {} hours:part-time", within.term())).within(), Some(within));
    }
}

#[test]
fn the_area_and_the_hours_take_no_claims_room() {
    let skills: Vec<String> = (0..CLAIMS_MAX).map(|n| format!("{SKILL}:{n}")).collect();
    let sent = content(&skills, Some(town("Bremen").area()), Some(Hours::PartTime));
    let received: Content = wire::decode(&wire::encode(&sent), usize::MAX).unwrap();
    assert_eq!((&received, wire::encode(&received)), (&sent, wire::encode(&sent)));
    assert_eq!(received.claims().len(), CLAIMS_MAX);
    assert_eq!((received.area(), received.hours()), ("715-595".parse().ok(), Some(Hours::PartTime)));
    assert_eq!(received.area().and_then(Area::town), Some(town("Bremen")));
    let fewer = received.showing(|id| id.as_str().ends_with(":0"), &VOCABULARY).unwrap();
    assert_eq!((fewer.claims().len(), fewer.hours()), (1, Some(Hours::PartTime)));
    assert!(!fewer.headline().contains("area"));
}

#[test]
fn a_query_can_ask_for_one_area() {
    let asked = query(&format!("<{SKILL}> area:715-595"));
    assert_eq!(query(&asked.to_string()), asked);
    let homes = [Some(town("Bremen")), Some(town("Hamburg")), None];
    assert_eq!(homes.map(|home| points(&asked, home, None).is_some()), [true, false, false]);
}

#[test]
fn every_row_of_the_grid_has_cells_of_at_least_20_km() {
    for row in 1..899 {
        let columns =
            (0..2000).collect::<Vec<u32>>().partition_point(|c| format!("{row}-{c}").parse::<Area>().is_ok());
        let edge = (f64::from(row) * 0.2 - 89.9).abs() + 0.1;
        let width = 40_030.0 * edge.to_radians().cos() / columns as f64;
        assert!((20.0..25.0).contains(&width), "row {row}: {width}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_search_misses_nobody_in_its_radius_and_finds_nobody_far_outside(at: Index, km in 0..=Within::KM_MAX) {
        let within = Within::new(*at.get(&TOWNS), km);
        let asked = query(&format!("<{SKILL}> {}", within.term()));
        prop_assert_eq!(&query(&asked.to_string()), &asked);
        let areas: Vec<Area> = within.areas().collect();
        let near = TOWNS.iter().filter(|town| town.region() == within.town.region() && town.km_to(within.town) < km + 80);
        for town in near.step_by(7).take(40) {
            let is_asked = areas.contains(&town.area());
            prop_assert_eq!(is_asked, within.reaches(town.area()));
            prop_assert!(if is_asked { town.km_to(within.town) <= km + 33 } else { !within.contains(*town) }, "{town}");
        }
    }

    #[test]
    fn any_text_is_read_or_refused(text in "(Bremen|nurse|in|km|mi|within|of|OR|Greater|US|within:|hours:|DE|ü|İ|[0-9]{1,11}|[ ,.+()\"\n:-]| |\\PC){0,12}") {
        let _ = (place::find(&text), place::in_text(&text), place::complete(&text, 3), place::country(&text));
        let _ = (place::language(&text), text.parse::<Area>(), text.parse::<Hours>(), place::distance_km(&text));
        if let Err(error) = parse(&text, &VOCABULARY, now()) {
            prop_assert!(error.at + error.length <= text.len());
        }
    }
}
