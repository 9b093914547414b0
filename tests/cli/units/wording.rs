//! The web UI has words for everything, in every language.

use knackmesh_http::internals::*;
use knackmesh_lab::sim::{METRICS, TOPICS, statistics::Mean};

use super::texts;

#[test]
fn whatever_is_checked_has_words_in_every_language() {
    let checks = [
        "home",
        "settings",
        "addresses",
        "disk",
        "clock",
        "store",
        "index",
        "listening",
        "datagrams",
        "bootstrap",
        "peers",
        "versions",
        "gossip",
        "reachability",
        "time",
        "network",
        "hub-replica",
        "hub-reserve",
        "hub-secrets",
        "hub-stores",
        "workspaces",
        "alerts",
    ];
    for (check, ending) in checks.iter().flat_map(|check| ["", "-why", "-good"].map(|ending| (check, ending)))
    {
        let name = format!("doctor-{check}{ending}");
        for language in Language::ALL {
            assert_ne!(language.say(&name), name);
        }
    }
}

#[test]
fn every_warning_has_its_e_mail_in_every_language() {
    for warning in knackmesh_client::lifetimes::LIFETIMES.iter().flat_map(|row| row.warnings) {
        for name in ["", "-subject", "-advice", "-renew"].map(|part| format!("{}{part}", warning.message)) {
            assert!(Language::ALL.iter().all(|language| language.say(&name) != name), "{name}");
        }
    }
}

#[test]
fn every_topic_has_a_heading_in_every_language() {
    for topic in TOPICS {
        let name = format!("sim-topic-{}", topic.name);
        assert_eq!(Language::English.say(&name), topic.title);
        assert!(Language::ALL.iter().all(|language| language.say(&name) != name), "{name}");
    }
}

#[test]
fn every_number_that_is_shown_has_a_name_and_a_unit() {
    for metric in METRICS.iter().filter(|metric| metric.is_main) {
        let name = format!("metric-{}", metric.name.replace('_', "-"));
        for language in Language::ALL {
            assert_ne!(language.say(&name), name);
        }
    }
    let value = |mean| Mean { mean, half_width: None, runs: 1 };
    assert_eq!(said(Language::English, "recall_mean", &value(0.985)), "98.5 %");
    assert_eq!(said(Language::German, "query_latency_p50_ms", &value(812.0)), "0,81 s");
    let mean = Mean { mean: 120_000.0, half_width: Some(2_000.0), runs: 3 };
    assert_eq!(said(Language::English, "bytes_per_query", &mean), "120 \u{b1} 2 kB");
    assert_eq!(said(Language::English, "retrieval_bytes_mean", &mean), "120 \u{b1} 2 kB");
    assert_eq!(said(Language::English, "ranked_recall_mean", &value(0.985)), "98.5 %");
    assert_eq!(said(Language::English, "hops_mean", &value(3.0)), "3");
}

#[test]
fn every_error_code_has_a_sentence_in_each_language() {
    let sources = texts("src", "rs");
    let codes = sources.iter().flat_map(|text| text.split("= Code::new(\"").skip(1));
    let names: Vec<String> =
        codes.map(|rest| format!("error-{}", rest.split('"').next().unwrap().replace('_', "-"))).collect();
    let is_missing = |name: &&String| Language::ALL.into_iter().any(|language| language.say(name) == **name);
    let missing: Vec<&String> = names.iter().filter(is_missing).collect();
    assert!(missing.is_empty() && names.len() > 40, "{missing:?}");
}

#[test]
fn no_message_names_a_command_or_a_flag() {
    let files = texts("src", "ftl");
    let lines = files.iter().flat_map(|text| text.lines()).filter(|line| !line.starts_with('#'));
    let found: Vec<&str> =
        lines.filter(|line| ["`", " --", "knack ", "^^^"].iter().any(|mark| line.contains(mark))).collect();
    assert!(found.is_empty() && files.len() > 20, "{found:#?}");
}

/// Of the public pages' messages, the phone app has only those of the check page. It has no console.
#[test]
fn the_phone_app_has_every_message_of_its_screens() {
    let without = |folder: &str, left_out: &str, ending: &str| {
        let left_out = texts(&format!("{folder}/{left_out}"), ending);
        Vec::from_iter(texts(folder, ending).into_iter().filter(|text| !left_out.contains(text)))
    };
    let messages = without("src/http/public/words/en", "check.ftl", "ftl").concat();
    let screens = without("src/http/page", "console", "rs").concat();
    let quoted: std::collections::BTreeSet<&str> = screens.split('"').collect();
    let ids = messages.lines().filter_map(|line| Some(line.split_once(" =")?.0));
    let missing = Vec::from_iter(ids.filter(|id| quoted.contains(id)));
    assert!(missing.is_empty() && quoted.contains("hide-whom"), "{missing:?}");
}
