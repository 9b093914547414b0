//! Prices and durations of courses are read right, or the course is left out by name. All schools are sample data.

use std::fs;

use serde_json::{Value, json};

use crate::{
    harness::{Knack, text, visitor::Visitor},
    workbooks::{sample, xlsx},
};

fn drafted(school: &Knack, bytes: impl AsRef<[u8]>, more: &[&str]) -> Value {
    let file = school.file("courses");
    fs::write(&file, bytes).expect("written");
    school.json(&[&["course", "new", "--from", &file], more].concat())
}

/// Each offer's amount in minor units, currency and days.
fn terms(report: &Value) -> Vec<String> {
    let line = |offer: &Value| {
        format!("{} {} {}", offer["cost"]["amount"], text(&offer["cost"]["currency"]), offer["days"])
    };
    report["offers"].as_array().expect("offers").iter().map(line).collect()
}

#[test]
fn a_price_or_duration_is_right_or_named() {
    let read = [
        ("US$450", "2.0", "45000 USD 2"),
        ("₹1,12,000", "0.5", "11200000 INR 1"),
        ("9 900 Kč", "6 hrs", "990000 CZK 1"),
        ("R$ 900", "PT2400M", "90000 BRL 5"),
        ("450 + VAT", "1.5 days", "45000 EUR 2"),
        ("450 per person", "90 minutes", "45000 EUR 1"),
        ("1.5k", "37:30", "150000 EUR 5"),
        ("¥45,000 JPY", "two weeks", "45000 JPY 14"),
        ("KWD 12.500", "half a day", "12500 KWD 1"),
        ("7", "3-5 days", "700 EUR 5"),
    ];
    let refused = [
        "$450",
        "¥45,000",
        "4 500 kr",
        "€49/month",
        "#DIV/0!",
        "from £90",
        "£90 EUR",
        "(90)",
        "50%",
        "1.2.3",
    ];
    let rows = read
        .iter()
        .map(|(cost, days, _)| (*cost, *days))
        .chain(refused.map(|cost| (cost, "2")))
        .chain([("8", "3 + 1 yrs")]);
    let rows: Vec<String> = rows.map(|(cost, days)| format!("At {cost};first aid;{cost};{days}")).collect();
    let (school, table) = (Knack::new("school"), format!("title;gains;cost;days\n{}", rows.join("\n")));
    let report = drafted(&school, &table, &[]);
    assert_eq!(terms(&report), read.map(|(_, _, expected)| expected));
    for (at, cost) in refused.iter().chain(&["8"]).enumerate() {
        assert!(text(&report["left_out"][at]).starts_with(&format!("At {cost}: ")), "{report}");
    }
    let notes = report["notes"].to_string();
    assert!(notes.contains("were read as EUR") && notes.contains("no tax was added"), "{notes}");
    assert_eq!(terms(&drafted(&school, &table, &["--currency", "CNY"]))[read.len()], "4500000 CNY 2");
}

#[test]
fn a_course_counts_once_and_a_yearly_fee_is_no_total() {
    let (school, table) =
        (Knack::new("school"), "Course,Skills,Annual Fee,Days,Topic\nA,SQL,450,2,IT\nA,SQL,450,2,Data\n");
    let report = drafted(&school, table, &[]);
    assert!(
        terms(&report).is_empty()
            && report["notes"].to_string().contains("if it is the total, rename it to `Price`"),
        "{report}"
    );
    assert_eq!(report["reading"]["skipped"][0]["reason"], "duplicate");
    assert_eq!(terms(&drafted(&school, table, &["--column", "Annual Fee=price"])), ["45000 EUR 2"]);
}

#[test]
fn headings_and_cell_formats_give_currency_and_unit() {
    let school = Knack::new("school");
    assert_eq!(
        drafted(&school, sample("price-pounds.xlsx"), &[])["offers"][0]["cost"],
        json!({"amount": 45000, "currency": "GBP"})
    );
    let catalogue = terms(&drafted(&school, sample("catalogue.csv"), &[]));
    assert_eq!((catalogue.len(), catalogue[0].as_str()), (12, "49500 GBP 2"));
    let table = "Course name,Skills,Fee (£),Duration in hours,Room\nA,SQL,450,16,R1\nB,SQL,1,200,16,R2\nC,SQL,Free,8,R3\n";
    let report = drafted(&school, table, &[]);
    assert_eq!(terms(&report), ["45000 GBP 2", "0 GBP 1"]);
    assert_eq!(report["notes"], json!(["columns that were not read: `Room`"]));
    assert!(text(&report["left_out"][0]).starts_with("B: `R2` is in no column"), "{report}");
}

#[test]
fn pounds_are_read_in_a_windows_file_and_a_rounded_price_is_named() {
    let school = Knack::new("school");
    let report = drafted(&school, b"Course,Skills,Fee,Days\nA,SQL,\xa3450,2\nB,SQL,\xa3300,1\n", &[]);
    assert_eq!(terms(&report), ["45000 GBP 2", "30000 GBP 1"]);

    let cells = |texts: &[&str]| {
        texts.iter().map(|text| format!("<c t='inlineStr'><is><t>{text}</t></is></c>")).collect::<String>()
    };
    let (head, row) = (cells(&["title", "skills", "days", "fee"]), cells(&["A", "SQL", "2 days"]));
    let sheet = format!("<w><row>{head}</row><row>{row}<c><v>49.99</v></c></row></w>");
    let report = drafted(&school, xlsx("0", "", sheet.as_bytes()), &[]);
    assert_eq!(report["notes"][0], "A: `50` was read as it is shown, but the cell holds 49.99", "{report}");
}

#[test]
fn a_page_is_read_by_the_rules_of_schema_org() {
    let course = |offers: Value, instance: Value| json!({"@type": "Course", "name": "A", "teaches": "SQL", "offers": offers, "hasCourseInstance": instance});
    let weekly = |word: &str| json!({"courseSchedule": {"duration": "PT3H", "repeatFrequency": word, "repeatCount": 6}});
    let courses = [
        course(json!({"price": "90.000", "priceCurrency": "EUR"}), json!({"courseWorkload": "PT2400M"})),
        course(json!({"category": "Free"}), weekly("Weekly")),
        course(json!({"priceSpecification": {"price": 5, "priceCurrency": "EUR"}}), weekly("P1W")),
        course(json!({"price": 1}), json!({"startDate": "2027-03-01", "endDate": "2027-03-03"})),
        course(json!({"price": 49, "category": "Subscription"}), weekly("P1W")),
    ];
    let script = "<script type='application/ld+json'>";
    let page = format!(
        "{script}{{</script>{script}{}</script>",
        json!({"hasOfferCatalog": {"itemListElement": courses}})
    );
    let report = drafted(&Knack::new("school"), page, &[]);
    assert_eq!(terms(&report), ["9000 EUR 5", "0 EUR 42", "500 EUR 42", "100 EUR 3"]);
    assert_eq!(report["incomplete"][0]["cost"], "49 (Subscription)");
    assert!(text(&report["notes"][0]).contains("script was skipped"), "{report}");
}

#[test]
fn a_description_is_drafted_and_the_school_fills_in_the_rest() {
    let school = Knack::new("school");
    let prose = "Dressings\n\nThis two-day course teaches wound care. Lunch is £12. The certificate is valid for 3 years.\n";
    assert_eq!(terms(&drafted(&school, format!("{prose}\nFee: £450 per person"), &[])), ["45000 GBP 2"]);
    let out = school.file("offers.json");
    let report = drafted(&school, prose, &["--out", &out]);
    assert!(terms(&report).is_empty() && report["incomplete"][0]["title"] == "Dressings", "{report}");
    let filled = fs::read_to_string(out).expect("saved").replace("\"cost\": null", "\"cost\": \"300 GBP\"");
    let report = drafted(&school, filled, &[]);
    assert_eq!(terms(&report), ["30000 GBP 2"]);
    assert!(report["offers"][0]["gains"].to_string().contains("wound care"), "{report}");
}

#[test]
fn the_web_ui_names_what_was_skipped_or_assumed() {
    let mut school = Knack::new("school");
    school.up(&[]);
    let table = "Spring term\nCourse,Skills,Fee,Days\nA,SQL,450,2\nB,SQL,¥900,2\n";
    let page = Visitor::of(&school).upload("/announce/courses/draft", &[], ("courses", table));
    for note in ["above the headings: row 1", "were read as EUR", "B: `¥900` fits several currencies"] {
        assert!(page.contains(note), "{note}: {page}");
    }
    let dollars = "Course,Skills,Fee,Days\nA,SQL,$450,2\n";
    let page =
        Visitor::of(&school).upload("/announce/courses/draft", &[("currency", "CAD")], ("courses", dollars));
    assert!(page.contains("450 CAD"), "{page}");
}

#[test]
fn a_catalogue_of_descriptions_gives_a_path_once_its_guesses_are_confirmed() {
    let home = Knack::new("home");
    let (role, courses) = (home.file("role.json"), home.file("courses.csv"));
    fs::write(&role, r#"{"title": "Treasurer", "must": [{"skill": "manage budgets"}]}"#).expect("written");
    let table = "Course title,Description,Fee,Duration\nBudgeting,Build and manage budgets.,£420,2 days\n";
    fs::write(&courses, table).expect("written");
    assert!(home.run(&["job", "path", &role, "--offers", &courses]).stderr.contains("--confirm"));
    let path = home.json(&["job", "path", &role, "--offers", &courses, "--confirm", "--have", "SQL=3"]);
    assert_eq!(path["cost"], serde_json::json!({"amount": 42000, "currency": "GBP"}));
}

#[test]
fn a_unit_and_a_level_may_have_columns_of_their_own() {
    let table = "Course,Skills,Level,Price,Duration,Unit\nA,first aid,1,£450,6,Weeks\n";
    let report = drafted(&Knack::new("school"), table, &[]);
    assert_eq!(terms(&report), ["45000 GBP 42"]);
    assert_eq!(report["offers"][0]["gains"][0]["level"], 1);
}
