#![allow(clippy::unwrap_used)]

use super::*;

const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);
const TEMPLATE: &str =
    "achievement = \"{course}\"\nskills = [\"{skills}\"]\nlevel = \"{level}\"\nexpires = \"{end}\"\n";

fn with(template: &str, table: &str, by_email: bool) -> Result<Vec<IssueOrder>, Vec<TableFault>> {
    let template = Template::read(template).unwrap();
    let wanted: Vec<String> = template.columns().into_iter().map(str::to_owned).collect();
    let wanted: Vec<&str> = wanted.iter().map(String::as_str).collect();
    let table = Table::read(table.as_bytes(), &wanted, None).map_err(|fault| vec![fault])?;
    let (batch, rows, faults) = Batch::new(table, template, by_email, NOW);
    let orders = rows.iter().map(|row| batch.order(row, 0, false).unwrap()).collect();
    if faults.is_empty() { Ok(orders) } else { Err(faults) }
}

fn read(table: &str) -> Result<Vec<IssueOrder>, Vec<TableFault>> {
    with(TEMPLATE, table, false)
}

fn names(orders: &[IssueOrder]) -> Vec<String> {
    orders.iter().map(|order| order.once.clone().unwrap()).collect()
}

#[test]
fn an_award_is_known_again_whatever_a_spreadsheet_made_of_it() {
    let template = "batch = \"b\"\nachievement = \"Course of {day}\"\ndescription = \"{name}, {score}\"\n\
                    skills = [\"{skills}\"]\nlevel = 3\n";
    let first = "did,name,day,score,skills,email\n\
                 did:web:a.example,Zoë,2026-06-30,92.0,rust; c,a@x.org\n\
                 did:web:b.example,Ben,2026-07-01,87.5,rust,b@x.org\n";
    let names = |template: &str, table: &str| names(&with(template, table, false).unwrap());
    let known = names(template, first);
    assert_ne!(known[0], known[1]);
    let saved_again = "Summer\n\nDID;NAME;Day;Score;Skills;E-Mail\n\
                 did:web:b.example;Ben;01.07.2026;87,5;Rust;ben@x.org\n\
                 did:web:a.example\u{a0};Zoe\u{308};30.06.2026;92,0;C; rust;a@x.org\n"
        .replace("C; rust", "\"C; rust\"");
    assert_eq!(names(template, &saved_again), [known[1].clone(), known[0].clone()]);
    let mended =
        template.replace("level = 3", "level = 4\nstatus = true").replace("{name},", "{name} passed,");
    assert_eq!(names(&mended, first), known);
    assert_ne!(names(&template.replace("\"b\"", "\"c\""), first), known, "another batch");
    assert_ne!(names(template, &first.replace("2026-06-30", "2026-06-29"))[0], known[0], "another course");
}

#[test]
fn a_mended_name_is_the_same_achievement_and_a_number_is_not() {
    for (a, b, expected) in [
        ("Frist aid course", "First aid course", true),
        ("First-Aid Course", "First aid course", true),
        ("Rust I", "Rust II", false),
        ("Course 1", "Course 2", false),
        ("First aid", "Welding", false),
        ("Rust course", "Rust course advanced", false),
    ] {
        assert_eq!(is_same_achievement(a, b), expected, "{a} {b}");
    }
}

#[test]
fn every_fault_is_told_with_its_place() {
    let table = "did,course,skills,level,end\n\
                 did:web:a.example,Rust,rust,6,2y\n\
                 Ada,Rust,rust,3,2y\n\
                 did:web:a.example,,rust,3,2y\n\
                 did:web:a.example,Rust,rust,3,2001-01-01T00:00:00Z\n\
                 did:web:a.example,Rust,rust,3,soon\n\
                 did:web:a.example,Rust,rust,3,2y\n\
                 did:web:a.example,Rust,rust,3,2y\n\
                 ,Rust,rust,3,2y\n\
                 did:web:b.example,#N/A,rust,3,2y\n\
                 did:web:b.example,Rust,rust,3,18m\n\
                 did:web:b.example,Rust,rust,3,01/02/2030\n";
    let faults = read(table).unwrap_err();
    let places: Vec<_> = faults.iter().map(|f| (f.line.unwrap(), f.column.clone().unwrap())).collect();
    let expected = [
        (2, "level"),
        (3, "did"),
        (4, "course"),
        (5, "end"),
        (6, "end"),
        (8, "did"),
        (9, "did"),
        (10, "course"),
        (11, "end"),
        (12, "end"),
    ];
    assert_eq!(places, expected.map(|(line, column)| (line, column.to_owned())), "{faults:?}");
    assert!(faults[5].message.contains("line 7"), "{faults:?}");
    let lacking = read("did,course\na,b\n").unwrap_err();
    assert_eq!(lacking.len(), 3, "{lacking:?}");
    assert!(
        read("did,course,skills,level,end\na,b,c,3,2y,x\n").unwrap_err()[0].message.contains("no column")
    );
}

#[test]
fn days_of_award_and_end_are_whole() {
    let template =
        "achievement = \"x\"\nskills = [\"rust\"]\nlevel = 3\nawarded = \"{passed}\"\nexpires = \"{end?}\"\n";
    let orders = with(
        template,
        "did,passed,end\ndid:web:a.example,6/7/2026,2030-12-31\ndid:web:b.example,6/30/2026,2y\ndid:web:c.example,6/30/2026,\n",
        false,
    )
    .unwrap();
    let ends = |order: &IssueOrder| order.valid_until.map(|end| end.day().to_string());
    assert_eq!(orders[0].awarded.unwrap().day().to_string(), "2026-06-07", "the column decides");
    assert_eq!(ends(&orders[0]).as_deref(), Some("2030-12-31"));
    assert_eq!(ends(&orders[1]).as_deref(), Some("2028-06-30"));
    assert_eq!(ends(&orders[2]), None);
    assert!(
        with(template, "did,passed,end\ndid:web:a.example,2090-01-01,\n", false).unwrap_err()[0]
            .message
            .contains("in the future")
    );
}

#[test]
fn people_without_a_did_are_known_by_their_address_if_the_issuer_says_so() {
    let template = "achievement = \"x\"\nskills = [\"rust\"]\nlevel = 3\n";
    let table = "name,E-Mail\nAda,Ada@x.org\nTotal,1\n";
    let refused = with(template, table, false).unwrap_err();
    assert!(refused[0].message.contains("--by-email"), "{refused:?}");
    let orders = with(template, table, true).unwrap();
    assert_eq!((orders.len(), &orders[0].to, orders[0].email.as_deref()), (1, &None, Some("ada@x.org")));
    assert_eq!(orders[0].registered.name.as_deref(), Some("Ada"));
}

#[test]
fn what_is_wrong_in_every_row_is_told_once() {
    let text = "achievement = \"x\"\nskills = [\"rust\"]\nlevel = 9\nexpires = \"soon\"\n";
    let mut faults = with(text, "did\ndid:web:a.example\nAda\ndid:web:b.example\n", false).unwrap_err();
    faults.sort();
    let places: Vec<_> = faults.iter().map(|f| (f.line, f.column.as_deref())).collect();
    assert_eq!(places, [(None, None), (None, None), (Some(3), Some("did"))], "{faults:?}");
}

#[test]
fn a_did_without_a_key_in_it_is_no_subject() {
    for did in ["did:key:z6Mkfoo", "did:jwk:abc"] {
        let faults = read(&format!("did,course,skills,level,end\n{did},Rust,rust,3,2y\n")).unwrap_err();
        assert_eq!((faults[0].line, faults[0].column.as_deref()), (Some(2), Some("did")), "{faults:?}");
    }
}

#[test]
fn files_have_names_that_any_system_takes() {
    let did = "did:key:z6MkhaXgBZDvotDkL5257faiztiGiC2QtKLGpbnnEGta2doK";
    let name = |email: &str| stem(did, email);
    assert_eq!(name("Ada@X.org"), "ada@x.org");
    assert_eq!(name("ada~2@x.org"), "ada-2@x.org");
    assert_eq!(name("../../etc/passwd"), "-..-etc-passwd");
    assert_eq!(name("..."), "credential");
    assert_eq!(name(""), "did-key-z6mkhaxgbzdvotdkl5257faiztigic2qtklgpbnnegta2dok");
    assert!(name(&"é".repeat(500)).len() <= STEM_BYTES_MAX);
}
