//! Links in messages. All texts are samples.

use knackmesh_http::internals::linked;
use proptest::{prelude::*, test_runner::RngSeed};

fn unescaped(html: &str) -> String {
    html.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&")
}

fn targets(line: &str) -> Vec<String> {
    linked(line).0.split("href=\"").skip(1).map(|rest| unescaped(rest.split('"').next().unwrap())).collect()
}

#[test]
fn a_link_ends_before_the_punctuation_of_its_sentence() {
    for (line, links) in [
        ("Join https://a.example/j/1?p=%7b%22a%22%7d&b=2#c.", "https://a.example/j/1?p=%7b%22a%22%7d&b=2#c"),
        ("(see http://a.example/x_(y)), or <HTTPS://b.example>", "http://a.example/x_(y) HTTPS://b.example"),
        ("Link:https://a.example/19:meeting@thread.v2/0", "https://a.example/19:meeting@thread.v2/0"),
        ("„https://a.example/ü“", "https://a.example/ü"),
        ("https://bank.example@other.example javascript:alert(1) https:// ftp://a.example", ""),
    ] {
        assert_eq!(targets(line).join(" "), links);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn nothing_is_lost_and_only_web_addresses_become_markup(line in r#"(https?://|javascript:|<b>|[ ./()@"&İß]|a{1,300}){0,30}"#) {
        let html = linked(&line).0;
        let parts = Vec::from_iter(html.split(['<', '>']));
        prop_assert_eq!(unescaped(&String::from_iter(parts.iter().step_by(2).copied())), line.as_str());
        prop_assert!(parts.iter().skip(1).step_by(2).all(|tag| *tag == "/a" || tag.starts_with("a href=\"http")));
    }
}
