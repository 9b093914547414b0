//! An advert's text as HTML. All texts are samples.

use knackmesh_http::internals::{Language, advert_markup, folded_advert};
use proptest::{prelude::*, test_runner::RngSeed};

const PROSE: &str = "We bake bread for forty shops, and we look for somebody who starts early.";

#[test]
fn the_shape_of_a_line_makes_a_heading_or_a_list() {
    for (text, html) in [
        ("## Tasks\n- Knead\n\n• Bake", "<h3>Tasks</h3><ul><li>Knead</li><li>Bake</li></ul>"),
        (
            "Ihr Profil\n\n* Freude am\n  Backen\nDanke.",
            "<h3>Ihr Profil</h3><ul><li>Freude am Backen</li></ul><p>Danke.</p>",
        ),
        (
            "**Steps**\n1. Call\n3) Visit",
            r#"<h3>Steps</h3><ol><li value="1">Call</li><li value="3">Visit</li></ol>"#,
        ),
        ("Benefits:\nPension\nParking", "<h3>Benefits:</h3><p>Pension<br>Parking</p>"),
        ("About us\nPROSE", "<h3>About us</h3><p>PROSE</p>"),
        ("Leeds, UK\nPROSE", "<p>Leeds, UK<br>PROSE</p>"),
        ("Location: Leeds\n- Knead", "<p>Location: Leeds</p><ul><li>Knead</li></ul>"),
        ("#1 bakery\n-5 °C\n3.5 days\n2027. Soon", "<p>#1 bakery<br>-5 °C<br>3.5 days<br>2027. Soon</p>"),
        ("## <b>\n- [a](https://a.example)", "<h3>&lt;b&gt;</h3><ul><li>[a](https://a.example)</li></ul>"),
    ] {
        assert_eq!(advert_markup(&text.replace("PROSE", PROSE)).0, html.replace("PROSE", PROSE));
    }
}

#[test]
fn a_long_advert_of_any_shape_has_a_short_opening() {
    for part in ["word ", "x", "職", "A sentence. ", "- item\n", "line\n\n", "## Heading\nText.\n"] {
        assert!(!folded_advert(part, Language::ALL[0]).0.contains("<details"));
        let html = folded_advert(&part.repeat(1000), Language::ALL[0]).0;
        let opening = html.split_once("<details").unwrap().0;
        assert!(
            (100..600).contains(&opening.chars().count()) && !opening.ends_with("</h3></div>"),
            "{opening}"
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn no_letter_is_lost_and_none_becomes_markup(text in r"(\n|\n- |\n## |\n2\. |\*\*|<Ä>|[:. •]|[Äß職]{1,9}|ß{200}){0,60}") {
        let letters = |text: &str| String::from_iter(text.chars().filter(|c| "Äß職".contains(*c)));
        for html in [advert_markup(&text).0, folded_advert(&text, Language::ALL[0]).0] {
            prop_assert_eq!(letters(&html), letters(&text));
            prop_assert!(!html.contains("<Ä"));
        }
    }
}
