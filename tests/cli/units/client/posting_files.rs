//! Files of past postings. All postings are samples.

use std::fs;

use knackmesh_client::{
    Client,
    jobs::inputs::Input,
    readers::posting_files::{PostingFiles, day, region},
};
use knackmesh_node::{
    api::jobs::{ForgetImported, trends::DatedJob},
    clock::today,
    files::document::listing::{Address, Listing},
};
use knackmesh_protocol::vocabulary::Vocabulary;
use proptest::prelude::*;
use serde_json::{Value, json};

fn posting(title: &str) -> Value {
    json!({
        "@type": "JobPosting", "title": title, "datePosted": "2026-03-02T23:30:00-08:00",
        "description": "<p>Requirements:</p><ul><li>Python</li><li>SQL</li></ul>",
        "hiringOrganization": { "@type": "Organization", "name": "Müller & Söhne GmbH" },
        "jobLocation": { "address": { "addressLocality": "Munich", "addressCountry": "DE" } },
    })
}

fn read(bytes: &[u8]) -> PostingFiles {
    static VOCABULARY: std::sync::LazyLock<Vocabulary> = std::sync::LazyLock::new(Vocabulary::standard);
    let mut files = PostingFiles::default();
    files.add(Input::new("jobs", bytes), &VOCABULARY);
    files
}

fn jobs(text: &str) -> Vec<DatedJob> {
    let files = read(text.as_bytes());
    assert_eq!(files.skipped, [""; 0], "{text}");
    files.jobs.into_iter().map(|(_, job)| job).collect()
}

#[test]
fn every_form_of_a_file_gives_the_same_postings() {
    let (a, b) = (posting("Data analyst"), posting("Software developer"));
    let expected = jobs(&json!([a, b]).to_string());
    assert_eq!(
        (expected.len(), expected[0].day.to_string(), expected[0].skills.len()),
        (2, "2026-03-02".into(), 3)
    );
    assert_eq!((&*expected[0].employer, expected[0].regions[0].as_str()), ("müllersöhne", "DE"));
    let mut referring = b.clone();
    referring["hiringOrganization"] = json!({ "@id": "#us" });
    let script = |job: &Value| format!("<script type=\"application/ld+json\">{job}</script>");
    for text in [
        format!("{a}\r\n\r\n{b}\r\n"),
        format!("{a:#}\n{b:#}"),
        format!("{a}\n{b}").replace('ü', "u\u{308}"),
        format!("{a}\n{b}").replace("description", "jobDescription").replace("\"name", "\"organizationName"),
        format!("[\n{a},\n{b}\n]"),
        json!({ "@graph": [a, referring, { "@id": "#us", "name": "MÜLLER &amp; SÖHNE" }] }).to_string(),
        json!({ "itemListElement": [{ "item": a }, { "item": b }] }).to_string(),
        json!([a, b]).to_string().replace("datePosted", "DatePosted").replace("\"title", "\"schema:title"),
        format!("<!doctype html><html><head>{}{}</head><body>Jobs</body></html>", script(&a), script(&b)),
    ] {
        assert_eq!(jobs(&text), expected, "{text}");
    }
    let utf_16: Vec<u8> = format!("\u{feff}{a}\n{b}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(read(&utf_16).jobs[1].1, expected[1]);
}

#[test]
fn what_cannot_be_counted_is_named() {
    let dated = |date: Value| {
        let mut job = posting("Cook");
        job["datePosted"] = date;
        job
    };
    let (undated, unclear, future) =
        (dated(Value::Null), dated("03/04/2026".into()), dated("2999-01-01".into()));
    let files =
        read(format!("{undated}\n{{\"title\": \n{unclear}\n{{}}\n{future}\n{}", posting("Cook")).as_bytes());
    assert_eq!(files.jobs.len(), 1);
    assert_eq!(
        files.skipped,
        [
            "jobs: line 2: invalid JSON at column 10",
            "jobs: line 4: no JobPosting",
            "jobs: posting 1 \"Cook\": it has no datePosted",
            "jobs: posting 2 \"Cook\": datePosted \"03/04/2026\" is not a clear date; write YYYY-MM-DD",
            "jobs: posting 3 \"Cook\": datePosted \"2999-01-01\" is in the future",
        ]
    );
    assert_eq!(
        read(b"Cook wanted").skipped,
        ["jobs: it has no schema.org JobPosting in JSON-LD, and is no table"]
    );
    assert!(read(b"[{\"a\": 1},").skipped[0].starts_with("jobs: invalid JSON: EOF"));
}

#[test]
fn dates_are_read_as_sites_write_them() {
    let dates = "2026-05-15|2026-5-15|2026/05/15 08:00|2026-05-15T23:00:00.000+09:00|20260515|1778846400|1778846400000|\
        15.05.2026|05/15/2026|15-05-2026|May 15, 2026|15-May-2026|Fri, 15 May 2026 10:00:00 GMT|Fri May 15 07:00:00 UTC 2026";
    for text in dates.split('|') {
        assert_eq!(day(text), "2026-05-15".parse().ok(), "{text}");
    }
    for text in ["05/06/2026", "15 May", "15/05/26", "2026-02-30", "2026", "3 days ago", ""] {
        assert_eq!(day(text), None, "{text}");
    }
}

#[test]
fn addresses_become_states_or_countries() {
    for (parts, expected) in [
        (["US", "CA", "San Jose"], "US-CA"),
        (["United States", "Texas", ""], "US-TX"),
        (["USA", "", ""], "US"),
        (["Deutschland", "Bayern", ""], "DE-BY"),
        (["UK", "Nowhere", "Leeds"], "GB"),
        (["", "CA", "San Francisco"], "US-CA"),
        (["", "", "Bremen"], "DE"),
        (["", "", "1 Rue Inconnue, Petitbourg, France"], "FR"),
        (["Markham, Wales, United Kingdom", "", ""], "GB"),
        (["", "", "Remote"], ""),
    ] {
        let [country, state, locality] = parts.map(str::to_owned);
        assert_eq!(region(&Address { country, region: state, locality }), expected.parse().ok(), "{parts:?}");
    }
}

#[tokio::test]
async fn a_folder_imported_twice_counts_once_and_can_be_forgotten() {
    let (folder, vocabulary) = (tempfile::tempdir().unwrap(), Vocabulary::standard());
    let (client, saved) = (Client::init(folder.path().join("home")).unwrap(), folder.path().join("saved"));
    fs::create_dir_all(saved.join("copies")).unwrap();
    let mut job = posting("Data analyst");
    job["datePosted"] = today().to_string().into();
    for name in ["a.json", "copies/a.json"] {
        fs::write(saved.join(name), job.to_string()).unwrap();
    }
    job["datePosted"] = "2001-01-01".into();
    fs::write(saved.join("old.json"), job.to_string()).unwrap();
    for expected in [(1, 1), (0, 2)] {
        let mut files = PostingFiles::default();
        for path in files.find(std::slice::from_ref(&saved)).unwrap() {
            files.add(Input::open(&path), &vocabulary);
        }
        let report = client.jobs().import_postings(files).await.unwrap();
        assert_eq!((report.added, report.known), expected);
        assert!(matches!(&report.skipped[..], [old] if old.ends_with("not within the last 260 weeks")));
        assert_eq!(client.jobs().trends("4w", None, None, 5).await.unwrap().samples.imported.postings, 1);
    }
    client.call(ForgetImported {}).await.unwrap();
    assert_eq!(client.jobs().trends("4w", None, None, 5).await.unwrap().later, None);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_line_is_reported_and_spares_the_others(at: prop::sample::Index, piece in "[\\[\\]{}\",:ü\\\\]{0,3}") {
        let good = posting("Cook").to_string();
        let mut chars: Vec<char> = good.chars().collect();
        let at = at.index(chars.len());
        drop(chars.splice(at..=at, piece.chars()));
        let listing = Listing::read(format!("{good}\n{}\n{good}", String::from_iter(chars)).as_bytes()).unwrap();
        prop_assert!(listing.postings.len() >= 2);
        prop_assert_eq!(listing.postings.len() + listing.faults.len(), 3);
    }

    #[test]
    fn a_day_is_read_only_with_its_year(text in "([0-9]{1,4}|[-/.: T,ü]|may|mon){0,9}") {
        let is_number = text.trim().bytes().all(|byte| byte.is_ascii_digit());
        prop_assert!(day(&text).is_none_or(|day| is_number || text.contains(&day.to_string()[..4])), "{}", text);
    }
}
