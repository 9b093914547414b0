//! No front end depends on the wording of a message or a score line.
//!
//! The web UI reaches its node through a proxy that rewords every text.

use std::{
    fs,
    io::{BufRead, BufReader, Write},
    os::unix::net::{UnixListener, UnixStream},
    path::Path,
    thread,
};

use knackmesh::{
    client::search::{Reason, ScoreLine, SearchReport},
    home::Home,
    http::{Keeper, page::Page},
};
use knackmesh_protocol::{
    ranking::{Recognition, Score},
    skill::{Level, Tier},
};
use serde_json::{Value, json};

use crate::harness::{Knack, until, visitor::Visitor};

const REWORDED: &str = "in other words";

fn answer(request: &str, socket: &Path) -> Value {
    let (mut node, mut line) = (UnixStream::connect(socket).expect("the node listens"), String::new());
    writeln!(node, "{request}").expect("sent");
    BufReader::new(node).read_line(&mut line).expect("an answer");
    let mut answer = serde_json::from_str(&line).unwrap_or_default();
    reword(&mut answer);
    answer
}

fn reword(value: &mut Value) {
    match value {
        Value::Array(all) => all.iter_mut().for_each(reword),
        Value::Object(fields) => {
            // The terms of a search are what the recruiter typed.
            for (name, field) in fields.iter_mut().filter(|(name, _)| *name != "terms_met") {
                if field.is_string() && ["term", "message", "hint"].contains(&name.as_str()) {
                    *field = REWORDED.into();
                }
                reword(field);
            }
        }
        _ => {}
    }
}

/// Visits in German a web UI whose node is that of `knack`, with every text reworded.
fn visit_reworded(knack: &Knack, visit: impl FnOnce(&Visitor)) {
    let home = Home::find(Some(knack.home().to_owned())).expect("a home");
    let folder = tempfile::tempdir().expect("a folder");
    let (socket, proxy) = (home.socket(), folder.path().join("proxy"));
    let listener = UnixListener::bind(&proxy).expect("a socket");
    thread::spawn(move || {
        for mut client in listener.incoming().map_while(Result::ok) {
            let socket = socket.clone();
            thread::spawn(move || {
                let mut request = String::new();
                if BufReader::new(&client).read_line(&mut request).is_ok_and(|bytes| bytes > 0) {
                    // The web UI may have stopped meanwhile.
                    let _ = writeln!(client, "{}", answer(request.trim_end(), &socket));
                }
            });
        }
    });
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    let (_news, news) = tokio::sync::watch::channel(0);
    let start = async { Page::start(([127, 0, 0, 1], 0).into(), &home, Keeper::Socket(proxy), news, None) };
    let page = runtime.block_on(start).expect("a web UI");
    visit(&Visitor::at(&page.link).in_german());
    runtime.block_on(page.stop());
}

fn location(response: &str) -> &str {
    let header = response.lines().find_map(|line| line.strip_prefix("location: "));
    header.and_then(|path| path.split('#').next()).unwrap_or_else(|| panic!("no redirect: {response}"))
}

fn assert_shows(page: &str, texts: &[&str]) {
    for text in texts {
        assert!(page.contains(text), "`{text}` is not in {page}");
    }
}

/// A clinic in Bremen that has found a part-time nurse of the next town.
fn clinic_and_nurse() -> [Knack; 2] {
    let [mut clinic, mut nurse] = Knack::cast(["clinic", "nurse"]);
    clinic.up(&[]);
    clinic.award(&nurse, "wound care", 4);
    let occupation = "nurse responsible for general care=3";
    nurse.json(&["profile", "--claim", occupation, "--town", "Delmenhorst", "--hours", "part-time"]);
    nurse.up(clinic.listen());
    nurse.json(&["publish", "--present", "anyone"]);
    clinic.knows(1);
    [clinic, nurse]
}

#[test]
fn the_web_ui_shows_area_hours_and_german_reasons_whatever_the_score_lines_say() {
    let [clinic, _nurse] = clinic_and_nurse();
    let advert = clinic.file("advert.txt");
    fs::write(&advert, "Registered Nurse, Bremen\n\nYour profile\n- Carry out wound care\n")
        .expect("written");
    clinic.json(&["job", "save", &advert]);
    until("the job has a match", || {
        clinic.json(&["job", "candidates", "1", "--search"])["candidates"][0]["view"].as_str().map(drop)
    });
    visit_reworded(&clinic, |visitor| {
        let search = visitor.post("/find", "skill=wound+care&town=Bremen&distance=30");
        let found = until("the search ends", || {
            Some(visitor.get(location(&search))).filter(|page| !page.contains("data-live=\"progress\""))
        });
        let saved = visitor.get("/hire/1");
        for page in [&found, &saved] {
            assert_shows(page, &["etwa 10 km entfernt", "Teilzeit", "wound care: im Profil"]);
            assert!(
                !page.contains(REWORDED) && !page.contains("<th scope=\"row\"><span lang=\"en\""),
                "{page}"
            );
        }
        assert_shows(&found, &["wound care: ist fortgeschritten"]);
        assert_shows(&saved, &["angegebener Beruf, passt zu", "(kein Nachweis gezeigt)"]);
    });
}

#[test]
fn a_result_has_its_data_as_fields_and_the_lines_of_earlier_releases_yield_the_same() {
    let [clinic, _nurse] = clinic_and_nurse();
    let mut printed = clinic.json(&["search", "\"wound care\"", "--near", "Bremen"]);
    // Earlier releases have no line for these.
    let proofs = printed["results"][0].as_object_mut().and_then(|result| result.shift_remove("proofs"));
    assert_eq!(proofs.expect("proofs")[0]["state"], "verified");
    let result = &printed["results"][0];
    assert_eq!(result["distance"], json!({ "km": 10, "from": "Bremen" }), "{printed:#}");
    assert_eq!((&result["hours"], &result["confirmed"]), (&json!("part-time"), &Value::Null));
    assert_eq!(result["score_lines"][1]["reason"], json!({ "kind": "level", "level": 4, "asked": 1 }));

    let report: SearchReport = serde_json::from_value(printed.clone()).expect("a report");
    let candidate = &report.results[0];
    let score = Score::from(candidate.score_lines.as_slice());
    assert!(candidate.area.is_some() && candidate.explanation.starts_with(&score.terms));
    assert_eq!(score.points, candidate.score);
    let mut stored = printed.clone();
    for later in ["area", "distance", "hours", "confirmed", "score_lines"] {
        stored["results"][0].as_object_mut().and_then(|result| result.shift_remove(later)).expect(later);
    }
    let read = |stored: &Value| knackmesh_node::former::last_query(&stored.to_string()).expect("a report");
    assert_eq!(json!(read(&stored)), printed);

    let signals = [
        Reason::Level { level: Level::MAX, asked: None },
        Reason::Proven { tier: Tier::Peer },
        Reason::Age { months: 12 },
        Reason::Issuer { recognition: Recognition::Distrusted },
    ];
    let counts_for =
        Reason::CountsFor { asked: "SQL (language)".to_owned(), relation: "a tool for it".to_owned() };
    let of_claims = [
        Reason::Claimed,
        Reason::IssuerNamed,
        Reason::Issuer { recognition: Recognition::Unlisted },
        Reason::Related,
        Reason::FurtherIssuer,
        Reason::StatedText,
        Reason::Occupation { percent: 93, with_others: true },
        Reason::Occupation { percent: 93, with_others: false },
        Reason::Other,
        counts_for.clone(),
    ];
    let line = |reason| ScoreLine::new("Unity: 3D (engine)", reason, 1);
    let mut lines = Vec::from(of_claims.map(line));
    lines.push(ScoreLine::new("", Reason::Skills { percent: 40 }, 1));
    for mut of_job in [Reason::ProofOfWork, Reason::Typical, Reason::AskedFor, counts_for].map(line) {
        of_job.signals = signals.to_vec();
        lines.push(of_job);
    }
    stored["results"][0]["explanation"] = json!(Score::from(lines.as_slice()).terms);
    assert_eq!(read(&stored).results[0].score_lines, lines);
}

#[test]
fn faults_of_a_table_are_told_apart_by_their_codes() {
    let [mut school, ada] = Knack::cast(["school", "ada"]);
    school.up(&[]);
    let did = ada.did();
    let (template, table) = (school.file("badge.toml"), school.file("people.csv"));
    fs::write(&template, "achievement = \"Course\"\nskills = [\"{skill}\"]\nlevel = \"{level}\"\n")
        .expect("written");
    let rows = format!("did,skill,level\n{did},rust,3\n{did},rust,3\n{did},zzyzx,3\n{did},python,high\n");
    fs::write(&table, rows).expect("written");
    let refused =
        school.run(&["issue", "batch", &table, "--template", &template, "--dry-run", "--json"]).json();
    let faults = refused["faults"].as_array().unwrap_or_else(|| panic!("{refused}"));
    let faults: Vec<_> =
        faults.iter().map(|fault| json!([fault["line"], fault["column"], fault["code"]])).collect();
    let expected = json!([
        [3, "did", "table_row_repeated"],
        [4, "skill", "table_skill_unknown"],
        [5, "level", "table_cell_invalid"]
    ]);
    assert_eq!(json!(faults), expected);

    // The node does not know the German name, so the web UI asks again with the skill's URI.
    let fields = [("badge", "Kurs"), ("skill", "Wundbehandlung"), ("level", "3")];
    visit_reworded(&school, |visitor| {
        let checked = visitor.upload("/award", &fields, ("table", &format!("did\n{did}\n")));
        assert_shows(&visitor.get(location(&checked)), &["1 Zertifikat kann ausgestellt werden"]);
        let twice = visitor.upload("/award", &fields, ("table", &format!("did\n{did}\n{did}\n")));
        assert_shows(&twice, &["Diese Person steht schon in einer früheren Zeile."]);
    });
}
