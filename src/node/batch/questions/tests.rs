//! All people are samples. The layouts follow those of membership programs, and the right results are model-labelled.

#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use proptest::prelude::*;

use crate::{
    api::{
        Code,
        table::{ColumnRole, TableChoices, TableReading, Topic},
    },
    batch::{
        expiry::last_day,
        members::{Listed, MemberList},
        people::{Columns, read_list},
        wording::ARE_LISTS_EMPTY,
    },
};

/// More headings and their cells, the open questions, their answers, and who then counts until when. `~` marks a paid period.
const MEMBERS: &[(&str, &str, &[Topic], &str, &str)] = {
    use Topic::*;
    &[
        ("Licence expires", "2090-01-20|2020-01-20", &[], "", "a 2090-01-20|b 2020-01-20"),
        (
            "City;Licence expires",
            "Dayton;46660|Akron;06/2024|Akron;31.12.9999",
            &[],
            "",
            "a 2027-09-30|b 2024-06-30|c",
        ),
        ("Member ID;Paid through", "7;12/31/2090", &[], "", "a ~2090-12-31"),
        ("Membership status", "Revoked|Revoked", &[WhoCounts], "only Membership status!=Revoked", ""),
        ("Deceased;Do Not Email", "0;0|0;1|1;0", &[WhoCounts], "only Deceased=0|ignore-others", "a|b"),
        (
            "eintritt;austritt;sterbetag",
            "1.1.2015;;|1.1.2015;31.12.2023;|1.1.2015;;17.2.2025",
            &[WhoCounts, Until],
            "column austritt=left|column sterbetag=left|everybody",
            "a|b 2023-12-31|c 2025-02-17",
        ),
        (
            "renew_dt;expire_dt",
            "2026-09-14 09:00:00;2090-09-14 09:00:00",
            &[WhoCounts, Until],
            "column expire_dt=paid-until|everybody",
            "a ~2090-09-14",
        ),
        (
            "Status;Renewal due",
            "Active;14 Mar 2090|Active;Never|Pending;",
            &[WhoCounts, Until],
            "only Status=Active|column Renewal due=paid-until|no-end-if Renewal due=never",
            "a ~2090-03-14|b",
        ),
        (
            "Licence expires",
            "2090-01-20||revoked",
            &[Until],
            "only Licence expires!=revoked,",
            "a 2090-01-20",
        ),
        ("Licence expires", "01/02/2090", &[DateOrder], "dates month-first", "a 2090-01-02"),
        ("Joined", "2015-01-01", &[WhoCounts, Until], "everybody|no-end", "a"),
    ]
};

/// A class list's column that may say who passed, and one that is understood.
const UNREAD: &[(&str, &str)] = &[
    ("Result", "Pass|Distinction|Fail|Absent"),
    ("Attended", "Yes|No"),
    ("Ergebnis", "bestanden|nicht bestanden"),
    ("Calificación", "Apto|No apto"),
    ("Résultat", "Admis|Ajourné"),
    ("Esito", "Idoneo|Ritirato"),
    ("Uitslag", "voldoende|onvoldoende"),
    ("Wynik", "zaliczony|niezaliczony"),
    ("Situação", "Aprovado|Trancado"),
    ("Calificativ", "Admis|Respins"),
    ("Result", "Grün|Rot"),
    ("Result", "Fail|Fail"),
    ("Remarks", "|did not attend day 2"),
    ("Module 4", "godkendt|ikke godkendt"),
    ("First aid", "x|"),
    ("Accomplished", "Gold|None"),
    ("Module 4", "fine|missed"),
    ("Grade", "A|B|F"),
    ("Final score", "92|12"),
    ("Final score", "92|"),
    ("Note", "1,3|5,0"),
    ("Kurs gesamt (Punkte)", "22.22|3"),
    ("Course progress", "100%|80%"),
    ("Completed on", "2026-06-30|"),
    ("Completed", "1|0"),
    ("Role", "Attendee|Organizer"),
    ("Final quiz", "Completed (achieved pass grade)|Completed (did not achieve pass grade)"),
    ("Kurs", "mit Erfolg besucht|ohne Erfolg besucht"),
    ("Absent", "yes|yes"),
    ("Status", "Active|Active"),
    ("Final score", "92|77"),
    ("Tulos", "hylätty|hylätty"),
    ("CPE hours", "8|0"),
];
const UNDERSTOOD: &[(&str, &str)] = &[
    ("Class", "A|B|F"),
    ("Department", "Finance|Quality|Nursing"),
    ("Abteilung", "Pflege|Küche"),
    ("Gender", "F|M"),
    ("Country", "NO|DE"),
    ("Result", "Pass|Distinction"),
    ("Attended", "yes|yes"),
    ("Remarks", "|"),
    ("Valid until", "2090-01-31|2091-01-31"),
    ("CPE hours", "8|8"),
];

/// A list with more columns, whose rows are separated by `|`.
fn list(headings: &str, cells: &str) -> String {
    let rows = cells
        .split('|')
        .zip('a'..)
        .map(|(cell, letter)| format!("Sample {letter};{letter}@example.org;{cell}\n"));
    format!("Name;Email;{headings}\n{}", String::from_iter(rows))
}

/// The command's flags, separated by `|`.
fn choices(flags: &str) -> TableChoices {
    let mut choices = TableChoices::default();
    for flag in flags.split('|').filter(|flag| !flag.is_empty()) {
        let (name, value) = flag.split_once(' ').unwrap_or((flag, ""));
        match name {
            "column" => choices.columns.push(value.to_owned()),
            "only" => choices.only.push(value.to_owned()),
            "everybody" => choices.answers.everybody = true,
            "ignore-others" => choices.answers.ignore_others = true,
            "no-end" => choices.answers.no_end = true,
            "no-end-if" => choices.answers.no_end_if.push(value.to_owned()),
            "dates" => choices.answers.date_order = serde_json::from_value(value.into()).unwrap(),
            _ => choices.answers.name_order = serde_json::from_value(value.into()).unwrap(),
        }
    }
    choices
}

fn members(text: &str, flags: &str) -> MemberList {
    MemberList::read(text.as_bytes(), &choices(flags)).unwrap()
}

fn open(reading: &TableReading) -> Vec<Topic> {
    reading.questions.iter().filter(|one| one.is_open).map(|one| one.topic).collect()
}

fn counted(list: &MemberList) -> String {
    let line = |one: &Listed| {
        let days = [(" ", one.ends), (" ~", one.paid_until)]
            .map(|(mark, end)| Some(format!("{mark}{:.10}", end?.to_string())));
        one.name.replace("Sample ", "") + &String::from_iter(days.into_iter().flatten())
    };
    list.members.iter().filter(|one| one.counts).map(line).collect::<Vec<_>>().join("|")
}

#[test]
fn nobody_counts_until_the_questions_are_answered() {
    for (headings, cells, questions, flags, expected) in MEMBERS {
        let (asked, answered) = (members(&list(headings, cells), ""), members(&list(headings, cells), flags));
        assert_eq!(open(&asked.reading), *questions, "{headings}");
        assert_eq!(counted(&asked), if questions.is_empty() { *expected } else { "" });
        assert!(answered.question.is_none(), "{headings}: {:?}", answered.question);
        assert_eq!(
            (counted(&answered).as_str(), answered.members.len()),
            (*expected, cells.split('|').count())
        );
    }
}

#[test]
fn accepting_every_guess_does_not_say_who_counts() {
    for (headings, cells, ..) in MEMBERS.iter().filter(|case| case.2.contains(&Topic::WhoCounts)) {
        let reading = members(&list(headings, cells), "").reading;
        let guessed = reading.columns.iter().filter(|column| reading.kind.roles().contains(&column.role));
        let flags =
            String::from_iter(guessed.map(|column| format!("column {}={}|", column.heading, column.role)));
        assert!(
            open(&members(&list(headings, cells), &flags).reading).contains(&Topic::WhoCounts),
            "{headings}"
        );
    }
    let refusal =
        members(&list("Status;Kuollut", "Active;0|Active;1"), "only Status=Active").question.unwrap();
    assert!(refusal.message.contains("`Kuollut`") && refusal.hint.contains("--ignore-others"), "{refusal:?}");
}

#[test]
fn with_the_word_lists_emptied_there_are_more_questions_and_nothing_else_is_signed() {
    let read_all = |named: &str| {
        let of_members = MEMBERS.iter().flat_map(|(headings, cells, _, flags, _)| {
            ["", *flags].map(|flags| {
                let read = members(&list(headings, cells), &format!("{named}|{flags}"));
                (open(&read.reading).len(), counted(&read))
            })
        });
        let of_classes = UNREAD.iter().chain(UNDERSTOOD).map(|(heading, cells)| {
            let read = read_list(list(heading, cells).as_bytes(), &choices(named)).unwrap();
            let questions = read.open_questions().len();
            (
                questions,
                if questions == 0 {
                    format!("{:?}", Columns::of(&read).people(&read))
                } else {
                    String::new()
                },
            )
        });
        of_members.chain(of_classes).collect::<Vec<_>>()
    };
    for named in ["", "column Name=name|column Email=email"] {
        let usual = read_all(named);
        ARE_LISTS_EMPTY.set(true);
        let emptied = read_all(named);
        ARE_LISTS_EMPTY.set(false);
        for (usual, emptied) in usual.iter().zip(&emptied) {
            assert!(
                emptied.0 >= usual.0 && (emptied.1.is_empty() || emptied.1 == usual.1),
                "{usual:?} {emptied:?}"
            );
        }
        assert!(usual.iter().zip(&emptied).any(|(usual, emptied)| emptied.0 > usual.0));
        assert_eq!(emptied.iter().any(|(_, signed)| !signed.is_empty()), !named.is_empty());
    }
}

#[test]
fn a_remembered_answer_covers_only_what_was_seen() {
    let headings = "Status;Deceased;Remark;Joined";
    let first = list(headings, "Active;0;;2015-01-01|Lapsed;0;;2016-01-01");
    let remembered =
        Arc::new(Vec::from_iter(members(&first, "only Status=Active|ignore-others|no-end").reading.layout));
    let next = |cells: &str, subject: &str| {
        let choices =
            TableChoices { remembered: remembered.clone(), subject: subject.to_owned(), ..choices("") };
        MemberList::read(list(headings, cells).as_bytes(), &choices).unwrap()
    };
    assert_eq!(counted(&next("Lapsed;0;;2015-01-01|Active;0;;2020-05-05", "")), "b");
    for (cells, subject, column) in [
        ("Revoked;0;;2015-01-01", "", "`Status`"),
        ("Active;1;;2015-01-01", "", "`Deceased`"),
        ("Active;0;2025-02-17;2015-01-01|Active;0;;2015-01-01", "", "`Remark`"),
        ("Active;0;2025-02-17;2015-01-01", "", "`Remark`"),
        ("Active;0;;2015-01-01", "another licence", "`Status`"),
    ] {
        let asked = next(cells, subject);
        assert!(asked.question.is_some_and(|one| one.message.contains(column)), "{cells}");
        assert!(!asked.reading.answers.ignore_others, "a form would accept it unseen");
    }
}

#[test]
fn of_a_members_rows_the_latest_period_decides() {
    let text = "Member,Member Name,Email,Member type,Status,Paid through\n\
        M-1,Ada Voigt,old@example.org,Student,Active,2089-09-30\nM-1,Ada Voigt,ada@example.org,Fellow,Active,2090-09-30\n\
        M-2,Ben Okoro,ben@example.org,Fellow,Revoked,2090-06-30\nM-2,Ben Okoro,ben@example.org,Fellow,Active,2089-06-30\n";
    let read = members(text, "only Status=Active|ignore-others");
    assert_eq!((counted(&read).as_str(), read.members.len()), ("Ada Voigt ~2090-09-30", 2));
    let Listed { number, email, grade, .. } = &read.members[0];
    assert_eq!([number, email, grade], ["M-1", "ada@example.org", "Fellow"]);
    let licences =
        "Name,Email,Licence,Expires\nAda,a@example.org,RN,2089-01-31\nAda,a@example.org,LPN,2090-01-31\n";
    assert_eq!(counted(&members(licences, "only Licence=RN")), "Ada 2089-01-31");
}

#[test]
fn names_stay_as_written_unless_the_owner_says_otherwise() {
    let letters = "Name;Email\nBen Okoro, BSN;b@example.org\nDev Patel, Jr.;d@example.org\n";
    assert_eq!(counted(&members(letters, "")), "Ben Okoro, BSN|Dev Patel, Jr.");
    for (text, topic, flags, expected) in [
        ("Name;Email\nPatel, Dev, Jr.", Topic::NameOrder, "names surname-first", "Dev Patel, Jr."),
        ("Name;Email\nVoigt, Ada", Topic::NameOrder, "names as-written", "Voigt, Ada"),
        (
            "Roepnaam;Tussenvoegsel;Achternaam;Email\nSara;de;Vries",
            Topic::Name,
            "column Roepnaam=first-name",
            "Sara de Vries",
        ),
        ("Name;Sponsor email\nAda Voigt", Topic::Email, "column Sponsor email=email", "Ada Voigt"),
    ] {
        let text = format!("{text};a@example.org\n");
        assert_eq!(open(&members(&text, "").reading), [topic], "{text}");
        assert_eq!(counted(&members(&text, flags)), expected);
    }
}

#[test]
fn the_guessed_address_is_the_one_that_most_members_have() {
    let text = "Name;Login;Kontakt\nAda;a@x.org;a@x.org\nBen;ben;b@x.org\nCleo;c@x.org;c@x.org\n";
    assert!(members(text, "").question.unwrap().hint.contains("--column 'Kontakt=email'"));
}

#[test]
fn a_class_list_stops_for_every_column_that_is_not_understood() {
    for (cases, stops) in [(UNREAD, true), (UNDERSTOOD, false)] {
        for (heading, cells) in cases {
            let read = read_list(list(heading, cells).as_bytes(), &choices("")).unwrap();
            assert_eq!(read.reading().is_open(), stops, "{heading}: {cells}");
        }
    }
}

#[test]
fn a_list_that_is_too_large_is_refused_with_the_limit() {
    for (text, limit) in [("Ada,a\n".repeat(50_001), "50000 rows"), ("x".repeat(19_000_000), "16 MiB")] {
        let refusal = MemberList::read(format!("Name,Email\n{text}").as_bytes(), &choices("")).unwrap_err();
        assert!(refusal.code == Code::TABLE_TOO_LARGE && refusal.message.contains(limit), "{refusal:?}");
    }
}

#[test]
fn conditions_choose_rows() {
    let kept = |cells: &str, only: &[&str]| {
        let choices = TableChoices::new(Vec::new(), only.iter().map(|text| (*text).to_owned()).collect());
        let list = read_list(list("Result", cells).as_bytes(), &choices)
            .map_err(|error| error.message + &error.hint)?;
        assert!(list.open.is_empty(), "{only:?}");
        Ok::<_, String>(list.texts("Result").unwrap().join("|"))
    };
    for (cells, only, expected) in [
        ("Pass|Merit|Fail|", &["result=pass, MERIT"][..], "Pass|Merit"),
        ("Pass|Merit|Fail", &["Result=Pass", "#3=Merit"], "Pass|Merit"),
        ("Pass, just|Pass|Fail", &["Result=Pass, just"], "Pass, just"),
        ("Pass, just|Pass|Merit", &["Result=Merit, \"Pass, just\""], "Pass, just|Merit"),
        ("Pass|Fail|", &["Result!=Fail", "Result=*"], "Pass"),
        ("49|50|8/10|-|87,5 %", &["Result>=50"], "50|87,5 %"),
        ("Ｐａｓｓ|re\u{301}ussi|Fail", &["Result!=pass,réussi"], "Fail"),
        ("1,3|5,0", &["Result<=4"], "1,3"),
    ] {
        assert_eq!(kept(cells, only).unwrap(), expected);
    }
    for (only, cause) in
        [("Result=Passed", "`Pass` (1)"), ("Outcome=Pass", "`Result`"), ("Result>=high", "not a number")]
    {
        assert!(kept("Pass|Fail", &[only]).unwrap_err().contains(cause), "{only}");
    }
}

#[test]
fn a_date_that_few_members_have_is_not_taken_for_an_end() {
    for heading in ["debarred", "Barred until"] {
        let text = list(&format!("Expires;{heading}"), "2090-01-20;|2090-01-20;9999-12-31");
        let asked = members(&text, "");
        assert_eq!(asked.reading.columns[3].role, ColumnRole::Unread);
        assert!(asked.question.unwrap().hint.contains(&format!("- --only '{heading}='")));
        assert_eq!(counted(&members(&text, &format!("only {heading}="))), "a 2090-01-20");
    }
}

#[test]
fn a_member_number_is_guessed_from_the_cells_and_answers_nothing() {
    for (cells, number) in [
        ("901|902|903", "901"),
        ("RN9001|RN17|RN350", "RN9001"),
        ("901|901|903", ""),
        ("901||903", ""),
        ("1|2|3|4|5|6|7|8|9|10", ""),
        ("2015-01-01|2016-01-01|2017-01-01", ""),
        ("937-555-0101|937-555-0102|937-555-0103", ""),
    ] {
        let read = members(&list("Kortti", cells), "");
        assert_eq!(read.members[0].number, number, "{cells}");
        assert!(open(&read.reading).contains(&Topic::WhoCounts), "{cells}");
    }
}

#[test]
fn every_value_of_a_column_that_may_decide_is_offered() {
    let rows = String::from_iter(
        (b'a'..=b'x')
            .cycle()
            .take(60)
            .enumerate()
            .map(|(n, town)| format!("Ada Voigt;a{n}@example.org;Mitglied {}\n", char::from(town))),
    );
    let reading = members(&format!("Name;Email;Rollen\n{rows}"), "").reading;
    assert_eq!((reading.columns[2].values.len(), reading.columns[2].more_values), (24, 0));
}

#[test]
fn hints_show_the_resulting_name_and_propose_no_count() {
    let asked = |text: &str| members(text, "").question.unwrap();
    let parts = asked("nom_adh;prenom_adh;Email\nDURAND;Amélie;a@example.org\n");
    assert!(parts.message.contains("`Amélie DURAND`") && parts.hint.contains("nom_adh=surname"), "{parts:?}");
    let word = asked("nom_adh;Email\nDURAND;a@example.org\n");
    assert!(word.message.contains("`DURAND`") && word.hint.contains("=first-name"), "{word:?}");
    assert!(!asked(&list("expired_txn_count", "1|0")).hint.contains("expired_txn_count"));
}

#[test]
fn a_row_that_is_left_out_names_its_person() {
    let text = "Code;Rank;Status;Name;Email\n17;RN;Clear;Ada Voigt;a@example.org\n17;RN;Void;Ben Okoro;b@example.org\n";
    assert_eq!(members(text, "only Status=Clear").reading.skipped[0].text, "Ben Okoro, 17, RN");
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, rng_seed: proptest::test_runner::RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn every_row_is_data_or_is_named(
        rows in prop::collection::vec("(Ada|Total|Name|Email|Fail|é:|7|a@x\\.org|,|,|,){0,6}", 1..8),
        only in prop::option::of("(Name|#3|=|!=|>=|\\*|,|7|é){0,4}"),
    ) {
        let choices = TableChoices::new(Vec::new(), only.into_iter().collect());
        if let Ok(list) = read_list(format!("Name,Email,Result\n{}", rows.join("\n")).as_bytes(), &choices) {
            let (reading, filled) = (list.reading(), rows.iter().filter(|row| row.contains(|c| c != ',')).count());
            prop_assert_eq!(reading.rows + reading.skipped.len(), filled);
        }
    }

    #[test]
    fn a_month_ends_on_its_last_day_and_no_cell_panics(year in 1990..2100_i16, month in 1..=12_i8, text in "[0-9./ é-]{0,12}") {
        let last = jiff::civil::date(year, month, 1).last_of_month();
        for form in ["%m/%Y", "%Y-%m", "%B %Y", "%d.%m.%Y"] {
            prop_assert_eq!(last_day(&last.strftime(form).to_string(), None), Some(last));
        }
        prop_assert!(last_day(&text, None).is_none_or(|day| day.year() >= 1900));
    }
}
