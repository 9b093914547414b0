//! Skills that a badge may be about, where it names none: what the extractor finds in its texts.
//!
//! These are suggestions for a person to accept, never claims.

pub use knackmesh_text::suggestion::Suggestion;

use super::{Credential, european};
use crate::{
    extraction::{self, Genre},
    json::items,
    limits::{ALIGNMENTS_MAX, SUGGESTION_TEXT_BYTES_MAX, SUGGESTIONS_MAX},
    vocabulary::Vocabulary,
};

/// The texts of a credential in which names of skills may be looked for, with the names of their places.
pub fn texts(credential: &Credential) -> Vec<(&'static str, &str)> {
    let document = credential.statements();
    let subject = items(document.get("credentialSubject")).first();
    // An SD-JWT VC has its subject's claims at the top.
    let achievement = subject.and_then(|subject| subject.get("achievement")).or(document.get("achievement"));
    let of_achievement = |name: &str| achievement.and_then(|achievement| achievement.get(name));
    // Blockcerts describe the award under `claim`.
    let of_claim = |name: &str| subject.filter(|_| credential.is_anchored())?.get("claim")?.get(name);
    let named = [
        ("name", of_claim("name")),
        ("description", of_claim("description")),
        ("name", document.get("name")),
        ("name", of_achievement("name")),
        ("description", document.get("description")),
        ("description", of_achievement("description")),
        ("criteria", of_achievement("criteria").and_then(|criteria| criteria.get("narrative"))),
    ];
    let tags = items(of_achievement("tag")).iter().take(ALIGNMENTS_MAX);
    let tags = tags.map(|tag| ("tags", Some(tag)));
    let places = named.into_iter().chain(tags);
    places
        .filter_map(|(place, value)| Some((place, value?.as_str()?)))
        .chain(european::texts(document))
        .collect()
}

/// The skills that `texts`, each with the name of its place, mention: the heaviest [`SUGGESTIONS_MAX`], by order of lines.
pub fn suggest(texts: &[(&'static str, &str)], vocabulary: &Vocabulary) -> Vec<Suggestion> {
    let (mut document, mut places) = (String::new(), Vec::new());
    for (place, text) in texts {
        let heading = if matches!(*place, "name" | "tags") { "# Skills" } else { "# Description" };
        for line in
            std::iter::once(heading).chain(extraction::prefix(text, SUGGESTION_TEXT_BYTES_MAX).lines())
        {
            document.extend([line, "\n"]);
            places.push(*place);
        }
    }
    let mut found = extraction::extract_alone(&document, Genre::Course, None, vocabulary).skills;
    found.truncate(SUGGESTIONS_MAX);
    found.sort_by_key(|proposal| proposal.line);
    found
        .into_iter()
        .filter_map(|proposal| Some(Suggestion::new(places.get(proposal.line - 1)?, proposal, vocabulary)))
        .collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    fn vocabulary() -> Vocabulary {
        let table = "urn:c\tKNACK\tC\t\t\t1\nurn:cpp\tKNACK\tC++\t\t\t1\nurn:go\tKNACK\tGo\tgolang\t\t1\n\
            urn:net\tKNACK\t.NET\t\t\t1\nurn:py\tKNACK\tPython (computer programming)\t\t\t1\n\
            urn:ml\tKNACK\tmachine learning\tML\t\t1\nurn:mle\tKNACK\tmachine learning engineering\t\t\t1\n\
            urn:a\tKNACK\tA\tboth\t\t1\nurn:b\tKNACK\tB\tboth\t\t1\nurn:ci\tKNACK\tcontinuous integration\tCI/CD\t\t1\n";
        Vocabulary::from_tsv(table).unwrap()
    }

    #[track_caller]
    fn suggests(text: &str, expected: &[&str]) {
        let found = suggest(&[("description", text)], &vocabulary());
        let words: Vec<&str> = found.iter().map(|suggestion| suggestion.words.as_str()).collect();
        assert_eq!(words, expected, "{text}");
    }

    #[test]
    fn names_are_found_as_whole_words() {
        suggests("Python, C and Machine  Learning.", &["Python", "C", "Machine Learning"]);
        suggests("machine learning engineering", &["machine learning engineering"]);
        suggests("machine learning engineers", &["machine learning"]);
        suggests("(C++) .NET/Go; ci/cd", &["C++", ".NET", "Go", "ci/cd"]);
        suggests("Pythonic, C#, C-section, R&C, C's, ASP.NET, e.g.C", &[]);
        suggests("Uses Go. And C - as well", &["Go", "C"]);
        suggests("python (computer programming)", &["python"]);
        suggests("both", &[]);
        suggests("", &[]);
    }

    #[test]
    fn short_names_count_as_the_vocabulary_writes_them() {
        suggests("where to go for ml and golang", &["golang"]);
        suggests("go", &["go"]);
        suggests("ML", &["ML"]);
    }

    #[test]
    fn each_skill_is_suggested_once_with_its_place() {
        let texts = [("name", "Go badge"), ("tags", "c++"), ("tags", "go"), ("tags", "C")];
        let found = suggest(&texts, &vocabulary());
        let found: Vec<_> = found.iter().map(|s| (s.place, s.skill.as_str(), s.label.as_str())).collect();
        assert_eq!(found, [("name", "urn:go", "Go"), ("tags", "urn:cpp", "C++"), ("tags", "urn:c", "C")]);
    }

    #[test]
    fn the_work_is_bounded() {
        let vocabulary = Vocabulary::sample();
        let labels: Vec<&str> = vocabulary.skills().iter().map(|skill| skill.label.as_str()).collect();
        assert_eq!(suggest(&[("description", &labels.join(", "))], &vocabulary).len(), SUGGESTIONS_MAX);
        let far = format!("{}C", "x ".repeat(SUGGESTION_TEXT_BYTES_MAX / 2));
        assert!(suggest(&[("description", &far)], &vocabulary).is_empty());
        for costly in ["a.", "a- ", "a,", "a", "a#", "((", "é,"] {
            let text = costly.repeat(SUGGESTION_TEXT_BYTES_MAX);
            assert!(suggest(&[("description", &text)], &vocabulary).is_empty(), "{costly}");
        }
    }

    proptest! {
        #[test]
        fn any_text_is_read(text in "(C|\\+|#|\\.|NET|Go|go|é|ß|İ| |-|machine|learning|\\(|\\)|/|.){0,40}") {
            for suggestion in suggest(&[("name", &text)], &vocabulary()) {
                prop_assert!(suggestion.words.split(' ').all(|word| text.replace('*', "").contains(word)));
            }
        }
    }
}
