//! The text of a posted job. The posting states its digest, and the employer's node serves it on request.
//!
//! Specification: `spec/notice.md`, "Adverts".

use serde::{Deserialize, Serialize};

use crate::{id::Id, limits::ADVERT_TEXT_BYTES_MAX, text::is_visible};

/// Asks for the text with a digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GetAdvert {
    /// The digest that the posting states.
    pub digest: Id,
}

impl GetAdvert {
    /// A request for the text with this digest.
    pub fn new(digest: Id) -> GetAdvert {
        GetAdvert { digest }
    }

    /// The text fit to be shown, if it is the one that was asked for and within its bound.
    pub fn accept(&self, text: &str) -> Option<String> {
        (text.len() <= ADVERT_TEXT_BYTES_MAX && digest(text) == self.digest).then(|| plain(text))
    }
}

/// The digest by which a posting names its text.
pub fn digest(text: &str) -> Id {
    Id::of(text.as_bytes())
}

/// A text without control or invisible characters, and with at most one blank line in a row.
pub fn plain(text: &str) -> String {
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        let spaced = line.chars().map(|c| if c.is_whitespace() { ' ' } else { c });
        lines.push(spaced.filter(|c| is_visible(*c)).collect::<String>().trim_end().to_owned());
    }
    lines.dedup_by(|a, b| a.is_empty() && b.is_empty());
    lines.join("\n").trim().to_owned()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_text_over_its_bound_is_refused_although_it_has_the_digest() {
        let long = "a".repeat(ADVERT_TEXT_BYTES_MAX + 1);
        assert_eq!(GetAdvert::new(digest(&long)).accept(&long), None);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn only_the_posted_text_is_accepted_and_it_is_shown_plain(text in "[aü \t\r\n\u{1b}\u{202e}]{0,30}") {
            let (request, shown) = (GetAdvert::new(digest(&text)), plain(&text));
            prop_assert_eq!(request.accept(&(text.clone() + "a")), None);
            prop_assert!(shown.chars().all(|c| "aü \n".contains(c)) && !shown.contains("\n\n\n"));
            prop_assert_eq!(plain(&shown), shown.clone());
            prop_assert_eq!(request.accept(&text), Some(shown));
        }
    }
}
