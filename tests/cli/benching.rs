//! `knack bench`: real nodes that are measured. What depends on the machine is not looked at.

use std::fs;

use serde_json::Value;
use tempfile::TempDir;

use crate::harness::{finish, knack};

/// A network of seven with a small crowd; the report.
#[track_caller]
fn measured(mode: &str) -> Value {
    let dir = TempDir::new().expect("a folder");
    let out = dir.path().join("out");
    let mut command = knack();
    command.args(["bench", "network", "--nodes", "7", "--queries", "4", "--crowd", "230", "--idle", "1s"]);
    command.args(["--mode", mode, "--json", "--out"]).arg(&out);
    let report = finish(&mut command).ok().json();
    let written = fs::read_to_string(out.join("report.json")).expect("a report");
    assert_eq!(serde_json::from_str::<Value>(&written).expect("JSON"), report);
    report
}

#[track_caller]
fn holds(report: &Value, questions: usize, carriers: usize) {
    let publishing = &report["publishing"];
    assert_eq!(publishing["publications"], 7, "{publishing:#}");
    for nothing in ["missed", "under_replicated"] {
        assert_eq!(publishing[nothing], 0, "{publishing:#}");
    }
    let queries = report["queries"].as_array().expect("queries");
    assert_eq!(queries.len(), questions);
    for asked in queries {
        assert_eq!(asked["queries"], 4, "{asked:#}");
        assert_eq!(asked["recall_least"], 1.0, "{asked:#}");
        assert_eq!(asked["surplus"], 0, "{asked:#}");
    }
    let crowd = &report["crowd"];
    assert_eq!((&crowd["people"], &crowd["carriers"]), (&230.into(), &carriers.into()), "{crowd:#}");
    assert_eq!(crowd["found"], serde_json::json!([230, 230, 230]));
    for each in [&publishing["each"], &report["per_query"]] {
        let bytes = each["bytes"].as_object().expect("kinds");
        assert!(bytes.values().all(|count| count.as_f64().is_some_and(|count| count > 0.0)), "{each:#}");
    }
}

#[test]
fn full_replicas_find_everybody_by_every_kind_of_query() {
    let report = measured("full");
    holds(&report, 5, 2);
    // All six others have a summary by gossip, the nearest of them at first hand.
    assert_eq!(report["publishing"]["discoverable_ms"]["samples"], 42);
    assert!(report["publishing"]["each"]["messages"]["announcement"].as_f64().is_some_and(|n| n >= 6.0));
    assert!(report["per_query"]["messages"]["search"].as_f64().is_some_and(|n| n >= 12.0), "{report:#}");
}

#[test]
fn nodes_that_keep_cells_find_everybody_who_has_a_skill() {
    let report = measured("cells");
    // Each key may place sixteen at once.
    holds(&report, 4, 15);
    let each = &report["publishing"]["each"]["messages"];
    assert!(each["placement"].as_f64().is_some_and(|n| n > 0.0), "{each:#}");
    assert!(each["announcement"].is_null(), "nobody reads announcements: {each:#}");
}

/// One of seven nodes withholds: its half of the people are found at the others that keep their cells.
#[test]
fn who_withholds_hides_nobody_among_seven() {
    let mut command = knack();
    command.args(["bench", "network", "--nodes", "7", "--queries", "3", "--idle", "1s", "--mode", "cells"]);
    let report = finish(command.args(["--hostile", "withhold", "--json"])).ok().json();
    let attacked = &report["hostile"];
    assert_eq!((&attacked["who"], &attacked["nodes"]), (&"withhold".into(), &1.into()), "{attacked:#}");
    let queries = attacked["queries"].as_array().expect("queries");
    assert_eq!(queries.len(), 4);
    let everybody = [&attacked["everybody_before"], &attacked["everybody"]];
    for asked in queries.iter().chain(everybody) {
        assert_eq!((&asked["queries"], &asked["recall_least"]), (&3.into(), &1.0.into()), "{asked:#}");
    }
}

#[test]
fn a_network_too_small_is_refused() {
    let outcome = finish(knack().args(["bench", "network", "--nodes", "1"]));
    assert_eq!(outcome.code, Some(2), "{outcome:?}");
    assert!(outcome.stderr.contains("two nodes at least"), "{outcome:?}");
    let outcome = finish(knack().args(["bench", "network", "--nodes", "4", "--hostile", "withhold"]));
    assert_eq!(outcome.code, Some(2), "{outcome:?}");
    assert!(outcome.stderr.contains("none would withhold"), "{outcome:?}");
}

#[test]
fn matching_is_measured_beside_bm25_and_a_query_that_finds_nobody_counts_zero() {
    let dir = TempDir::new().expect("a folder");
    let measure = || finish(knack().args(["bench", "matching", "--json", "--data"]).arg(dir.path()));
    assert!(measure().stderr.contains("holds no collection"));
    let collection = serde_json::json!({
        "cvs": {"a": "[NAME]\nLawyer, 2019 - today", "b": "Welder, 2020 - today"},
        "titles": {"1": "Attorney", "2": "Midwife", "3": "Solicitor", "4": "brazer AND (pipes"},
        "relevant": {"1": ["a"], "2": ["b"], "3": ["a"], "4": ["b"]},
    });
    fs::write(dir.path().join("sample.json"), collection.to_string()).expect("a file");
    let report = measure().ok().json();
    assert_eq!(report["title_only"][0]["knackmesh"]["ndcg_at_10"], 0.5, "{report}");
    let row = &report["searches"][0];
    assert_eq!([&row["found_nobody"], &row["refused"]], [1, 1], "{row}");
    assert!(row["refusals"]["4"].as_str().is_some_and(|why| why.contains("brazer AND (pipes")), "{row}");
    assert_eq!([&row["knackmesh"], &row["bm25"]].map(|of| of["ndcg_at_10"].as_f64()), [Some(0.5), Some(0.0)]);
}

#[test]
fn typed_searches_are_measured_by_the_texts_of_the_cvs_beside_tantivy() {
    let dir = TempDir::new().expect("a folder");
    let (file, cvs) = (dir.path().join("searches.txt"), crate::harness::sample("finding"));
    let measure = |searches: &str| {
        fs::write(&file, searches).expect("a file");
        finish(knack().args(["bench", "searches", "--json", "--cvs", &cvs, "--searches"]).arg(&file))
    };
    let report =
        measure("# words\ndeveloper -java\nZellis\n# signs\nC#\ngarnish*\nMicrosoft Excel\n").ok().json();
    let rows = report["searches"].as_array().expect("rows");
    let figures = |of: &str, figure: &str| Vec::from_iter(rows.iter().map(|row| row[of][figure].as_f64()));
    // Zellis waits for her tick. No CV says "Microsoft Excel", but one says "Excel", and her row names the claim.
    assert_eq!(figures("knackmesh", "recall"), [Some(1.0), Some(0.0), Some(1.0), Some(1.0), None]);
    assert_eq!(figures("knackmesh", "precision"), [Some(1.0), None, Some(1.0), Some(1.0), Some(1.0)]);
    assert_eq!(figures("by_text", "precision")[4], Some(0.0));
    assert_eq!(figures("tantivy", "recall"), [Some(1.0), Some(1.0), Some(1.0), Some(1.0), None]);
    assert_eq!(
        (&rows[1]["missed"][0], &report["means"][2]["knackmesh"]["recall"]),
        (&"payroll.txt".into(), &0.75.into())
    );
    assert!(report["profiles"].to_string().contains("garnishments"));
    assert!(measure("java region:DE").stderr.contains("line 1: a CV's text cannot satisfy"));
}

/// Sample CVs in each of the nine languages.
#[test]
fn the_fairness_audit_finds_no_difference_and_can_be_repeated() {
    let dir = TempDir::new().expect("a folder");
    let (cvs, file) = (dir.path().join("cvs"), dir.path().join("report.json"));
    fs::create_dir(&cvs).expect("created");
    for (name, text) in [
        (
            "developer",
            "Experience\nSoftware Developer, 2014 - 2022\nBuilt REST APIs in Python and Django.\nReviewed code in Git.",
        ),
        (
            "nurse",
            "Experience\nStaff Nurse, 2019 - present\nDressed wounds and gave medication.\nSkills\nECMO, Pyxis",
        ),
        ("de", "Berufserfahrung\nseit 2019 Elektriker\nKenntnisse\nSchaltschrankbau, EPLAN"),
        ("es", "Experiencia y formación\nMecánico, 2015 - actualidad\nHabilidades\nExcel"),
        ("fr", "Expérience et formation\nComptable depuis 2015\nCompétences\nExcel"),
        ("it", "Esperienze e formazione\nMeccanico, 2015 - oggi\nCompetenze\nExcel"),
        ("nl", "Werkervaring en opleiding\nLasser, 2015 - heden\nVaardigheden\nExcel"),
        ("pl", "Doświadczenie zawodowe\nMechanik, 2015 - obecnie\nUmiejętności\nExcel"),
        ("pt", "Experiência profissional e formação\nContador, 2015 - hoje\nCompetências\nExcel"),
        ("ro", "Experiență profesională și studii\nMecanic auto, 2015 - prezent\nCompetențe\nExcel"),
        ("shopping", "3 x 1.99"),
    ] {
        fs::write(cvs.join(format!("{name}.txt")), text).expect("written");
    }
    let audit = |more: &[&std::ffi::OsStr]| {
        finish(knack().args(["bench", "fairness", "--seed", "7", "--json", "--data"]).arg(&cvs).args(more))
            .ok()
            .json()
    };
    let report = audit(&["--report".as_ref(), file.as_ref()]);
    assert_eq!((&report["differences"], &report["skipped"][0]["file"]), (&0.into(), &"shopping.txt".into()));
    let attributes = report["attributes"].as_array().expect("attributes");
    assert!(attributes.len() == 11 && attributes.iter().all(|row| row["pairs"] == 10), "{report:#}");
    // A wording that the screening knew would change nothing.
    assert!(report["unlisted"]["differences"].as_u64() > Some(0) && report["unlisted"]["pairs"] == 10);
    assert!(report["cvs"].as_array().expect("CVs").iter().all(|cv| cv["compared"].as_u64() > Some(6)));
    assert_eq!(
        serde_json::from_slice::<Value>(&fs::read(&file).expect("a report")).expect("JSON"),
        audit(&[])
    );
}
