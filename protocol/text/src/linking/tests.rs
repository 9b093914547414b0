#![allow(clippy::unwrap_used)]

use super::*;

/// Numbers that the reference printed, to twelve places.
#[test]
fn the_numbers_are_those_of_the_reference() {
    let (lines, expected) = (
        include_str!("../../../vectors/linking/lines.txt"),
        include_str!("../../../vectors/linking/expected.txt"),
    );
    let mut linker = Linker::new();
    assert_eq!(lines.lines().count(), expected.lines().count());
    for (line, expected) in lines.lines().zip(expected.lines()) {
        let found = linker.link(line, 10);
        let found: Vec<String> = found.iter().map(|l| format!("{}:{:.12}", l.number, l.score)).collect();
        assert_eq!(found.join(" "), expected, "{line}");
    }
}

#[test]
fn a_skill_comes_with_the_words_that_speak_for_it() {
    let found = Linker::new().link("You will weld steel parts and read technical drawings.", 5);
    assert!(found.iter().any(|l| l.evidence.contains(&"weld".to_owned())), "{found:#?}");
    assert_eq!(found[0].confidence, Confidence::High);
}

#[test]
fn a_document_names_each_skill_once() {
    let text = "- Python; SQL\n- Python and Docker. We use Python! Python\n\n\u{7}\u{fffd}";
    let found = read(&mut Linker::new(), text, 5, 100);
    let python = found.iter().filter(|l| l.label.starts_with("Python"));
    assert_eq!(python.count(), 1);
    assert!(found.is_sorted_by(|a, b| a.score >= b.score));
}
