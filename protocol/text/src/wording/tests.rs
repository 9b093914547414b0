#![allow(clippy::unwrap_used)]

use proptest::prelude::*;

use super::*;

#[test]
fn words_are_found_however_they_are_written() {
    for (asked, text, is_found) in [
        ("Distributed-Systems", "Engineer of DISTRIBUTED systems, Berlin", true),
        ("distributed systems", "distributed and other systems", false),
        ("accounts payable", "accounts, payable", false),
        ("director of nursing", "nursing director", true),
        ("nurses", "Staff Nurse", true),
        ("KPI", "kpis", true),
        ("cache", "caches", true),
        ("policy review", "Policies Review", true),
        ("box", "boxes", true),
        ("nursing", "nurse", false),
        ("java", "JavaScript", false),
        ("RN", "Intern", false),
        ("C", "C++ and C#", false),
        ("C++", "C/C++", true),
        ("C#", "C#.NET", true),
        (".NET", "ASP.NET", true),
        (".NET", "Network, net profit", false),
        ("P&L", "P & L", true),
        ("R", "R & D", false),
        ("java", "Java+SQL", true),
        ("CI/CD", "ci cd", true),
        ("frontend", "Front-End", true),
        ("nodejs", "Node.js", true),
        ("childrens nurse", "Children’s Nurse", true),
        ("children's nurse", "Childrens Nurse", true),
        ("infirmiere", "Infirmière", true),
        ("Burokauffrau", "Bürokauffrau", true),
        ("Buerokauffrau", "Bu\u{308}rokauffrau", true),
        ("Bu\u{308}ro", "Büro", true),
        ("schweissen", "Schweißen", true),
        ("*schweiß*", "Schutzgasschweisser", true),
        ("recruit*", "recruitment", true),
        ("sales*", "sales", true),
        ("sales*", "salem", false),
        ("care*", "car engine", false),
        ("project manag*", "project management", true),
        ("project manag*", "project, management", false),
        ("*buchhalt*", "Finanzbuchhaltung", true),
        ("*küche*", "Großküche", true),
    ] {
        let words = asked.parse::<Words>().unwrap();
        assert_eq!(
            [words.occur_in(text), WordSet::from_iter([text]).has(&words)],
            [is_found; 2],
            "{asked} in {text}"
        );
    }
}

#[test]
fn a_pronoun_is_no_acronym() {
    let has_it = |text: &str| {
        let mut set = WordSet::default();
        set.add_prose(text);
        set.has(&"IT".parse().unwrap())
    };
    assert!(has_it("Join our IT team.") && !has_it("It pays, and you will like it in the United Kingdom."));
}

#[test]
fn what_is_no_phrase_is_refused() {
    assert_eq!("&& - !".parse::<Words>(), Err(NotWords::Empty));
    assert_eq!("x".repeat(129).parse::<Words>(), Err(NotWords::TooLong));
    for text in ["re*", "re*cruit", "*two words*"] {
        assert_eq!(text.parse::<Words>(), Err(NotWords::Star), "{text}");
    }
}

#[test]
fn a_list_has_one_form() {
    let list = WordList::new(["Wound care", "C++", "front-end", "wound  CARE"]).unwrap();
    assert_eq!(list.as_str(), "c++\nfront-end\nwound care\n");
    assert_eq!(WordList::try_from("b\na\n".to_owned()), Err(WordListError::Form));
    assert_eq!(WordList::try_from("a@b.example\n".to_owned()), Err(WordListError::Form));
    assert!(matches!(WordList::new(["one two three four five"]), Err(WordListError::Term(_))));
    assert_eq!(WordList::new((0..999).map(|n| format!("word{n}"))), Err(WordListError::TooLarge));
}

proptest! {
    #[test]
    fn words_and_lists_read_back_as_they_are_written(
        text in r"(\.net|[a-cs]|[ .&+#*'/-]|[İẞüΣ5\x{308}]|\PC){0,12}",
    ) {
        if let Ok(words) = text.parse::<Words>() {
            prop_assert_eq!(words.as_str().parse(), Ok(words.clone()));
            prop_assert!(words.is_open() || words.occur_in(words.as_str()));
        }
        if let Ok(list) = WordList::new([&text]) {
            prop_assert_eq!(WordList::try_from(list.as_str().to_owned()), Ok(list));
        }
    }
}
