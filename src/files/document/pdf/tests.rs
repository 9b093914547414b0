//! One-page documents, written as content streams.

use lopdf::{Document, EncryptionState, EncryptionVersion, Permissions, dictionary};
use proptest::{prelude::*, sample::Index, test_runner::RngSeed};

use super::*;

/// A page with Helvetica as `/H`, icons as `/I`, TeX fonts as `/T` and `/B`, a composite font as `/C`, and the forms
/// `/Aid` and `/Loop`.
fn document(content: &str) -> Document {
    let mut file = Document::with_version("1.7");
    let mut stream =
        |text: &str| file.add_object(Stream::new(dictionary! { "Subtype" => "Form" }, text.into()));
    let differences =
        vec![1.into(), "unheardof".into(), "f_f_i".into(), "uni0141".into(), 28.into(), "a28".into()];
    let cmap = "1 beginbfchar <0001> <00660069> endbfchar 2 beginbfrange <0002> <0003> <0072> <0004> <0004> [<0074>] endbfrange";
    let fonts = dictionary! {
        "H" => dictionary! { "BaseFont" => "Helvetica", "Encoding" => "WinAnsiEncoding" },
        "I" => dictionary! { "BaseFont" => "FontAwesome" },
        "T" => dictionary! { "Encoding" => dictionary! { "Differences" => differences } },
        "B" => dictionary! { "FontDescriptor" => dictionary! { "FontFile" => stream("dup 12 /fi put eexec") } },
        "C" => dictionary! { "Subtype" => "Type0", "ToUnicode" => stream(cmap), "DescendantFonts" => vec![dictionary! {}.into()] },
    };
    let forms = dictionary! { "Aid" => stream("BT (aid) Tj ET"), "Loop" => stream("/Loop Do") };
    let content = stream(&format!("BT /H 10 Tf 12 TL 50 700 Td {content} ET"));
    let pages = file.new_object_id();
    let page = file.add_object(dictionary! { "Type" => "Page", "Parent" => pages, "Contents" => content });
    file.set_object(
        pages,
        dictionary! {
            "Type" => "Pages", "Kids" => vec![page.into()], "Count" => 1,
            "MediaBox" => [0, 0, 400, 800].map(Object::from).to_vec(),
            "Resources" => dictionary! { "Font" => fonts, "XObject" => forms },
        },
    );
    let catalog = file.add_object(dictionary! { "Type" => "Catalog", "Pages" => pages });
    file.trailer.set("Root", catalog);
    file
}

fn saved(mut file: Document) -> Vec<u8> {
    let mut bytes = Vec::new();
    file.save_to(&mut bytes).unwrap();
    bytes
}

fn read(file: Document) -> Result<String, DocumentError> {
    super::super::read(&saved(file)).map(|document| document.text)
}

#[track_caller]
fn check(content: &str, text: &str) {
    assert_eq!(read(document(content)).as_deref(), Ok(text));
}

#[test]
fn words_and_lines_come_from_positions() {
    check("[(W) 80 (ound) -280 (care)] TJ 0 20 Td (Skills) Tj", "Skills\nWound care");
    check("3 Tc (KEY SKILLS) Tj (SQL) '", "KEY SKILLS\nSQL");
    check("(Bold) Tj 0.3 0 Td (Bold) Tj", "Bold");
    check("(First) Tj ET 1 0 0 1 72 700 cm /Aid Do BT", "First aid");
    check("0 1 -1 0 50 50 Tm (Turned page) Tj (Next line) '", "Turned page\nNext line");
    check("(Welding) Tj ET 42 702 3 3 re f BT", "- Welding");
    check("(Seen) Tj 900 0 Td (Off the page) Tj", "Seen");
}

#[test]
fn codes_become_characters() {
    check(r"/T 10 Tf (O\002ce \003 \034rst) Tj", "Office Ł first");
    check(r"/B 10 Tf (\014rst) Tj", "first");
    check("/C 10 Tf <0001000200030004> Tj", "first");
    check(r"[(caf\264) 420 (e)] TJ", "café");
    check("/Span <</ActualText (ti)>> BDC (X) Tj EMC (me) Tj", "time");
}

#[test]
fn columns_are_read_in_turn_and_tables_by_row() {
    check("(Skills) Tj (Java) ' (SQL) ' 150 24 Td (Work) Tj (Welder) '", "Skills\nJava\nSQL\nWork\nWelder");
    check(
        "(Java) Tj 150 0 Td (Expert) Tj -150 -12 Td (SQL) Tj 150 0 Td (Basic) Tj",
        "Java\tExpert\nSQL\tBasic",
    );
    check("(Welder) Tj (Fitter) ' 280 12 Td (2020) Tj (2018) '", "Welder\t2020\nFitter\t2018");
}

#[test]
fn only_wrapped_lines_are_joined() {
    let long = "Looked after thirty patients a day and trained others in";
    for (end, next, joined) in
        [("infec-", "tion control", "infection control"), ("evidence-", "based care", "evidence-based care")]
    {
        check(&format!("({long} {end}) Tj ({next}) '"), &format!("{long} {joined}"));
    }
    check(&format!(r"(\225 {long} Microsoft) Tj 6 -12 Td (Excel) Tj"), &format!("- {long} Microsoft Excel"));
    check("(Skills) Tj (project management) ' (first aid) '", "Skills\nproject management\nfirst aid");
}

#[test]
fn a_paragraph_that_continues_in_the_next_column_stays_in_two_parts() {
    let long = "Looked after thirty patients a day and trained others in";
    check(&format!("({long}) Tj (wound care) '"), &format!("{long} wound care"));
    check(
        &format!("(Work) Tj ({long}) ' 260 12 Td (wound care) Tj (Welder) '"),
        &format!("Work\n{long}\nwound care\nWelder"),
    );
}

#[test]
fn icons_and_rating_bars_are_left_out() {
    check("/I 10 Tf (A) Tj /H 10 Tf 15 0 Td (Welding) Tj", "Welding");
    check("(Welding) Tj ET 120 700 80 6 re f 120 700 60 6 re f BT", "Welding");
}

#[test]
fn up_to_a_quarter_of_the_glyphs_may_be_unmapped() {
    check("(Welder) Tj /C 10 Tf <00080009> Tj", "Welder");
    assert_eq!(read(document("(Baker) Tj /C 10 Tf <00080009> Tj")), Err(DocumentError::UnmappedFonts));
}

#[test]
fn only_a_user_password_keeps_a_document_closed() {
    for (user_password, expected) in
        [("", Ok("Welder".to_owned())), ("secret", Err(DocumentError::Encrypted))]
    {
        let mut file = document("(Welder) Tj");
        file.trailer.set("ID", vec![Object::string_literal("sample"); 2]);
        let version = EncryptionVersion::V2 {
            document: &file,
            owner_password: "owner",
            user_password,
            key_length: 128,
            permissions: Permissions::all(),
        };
        let state = EncryptionState::try_from(version).unwrap();
        file.encrypt(&state).unwrap();
        assert_eq!(read(file), expected);
    }
}

#[test]
fn form_fields_are_read_beside_their_labels() {
    let mut file = document("(Trade) Tj");
    let place = [100, 698, 200, 710].map(Object::from).to_vec();
    let field =
        dictionary! { "Subtype" => "Widget", "Rect" => place, "V" => Object::string_literal("Welder") };
    file.get_dictionary_mut(file.get_pages()[&1]).unwrap().set("Annots", vec![field.into()]);
    assert_eq!(read(file).unwrap(), "Trade\tWelder");
}

#[test]
fn lost_text_is_an_error() {
    assert_eq!(read(document("")), Err(DocumentError::Scanned));
    assert_eq!(read(document("/C 10 Tf <00080009> Tj")), Err(DocumentError::UnmappedFonts));
    assert_eq!(read(document("/Loop Do")), Err(DAMAGED));
    assert_eq!(read(document("(Java) Tj\n(SQL Tj")), Err(DAMAGED));
    check("(Java) Tj\n--1 w\n(SQL) '", "Java\nSQL");
}

#[test]
fn the_operators_of_all_pages_count_together() {
    let pages = |count: usize| {
        let mut file = document(&format!("(Cook) Tj {}", "q Q\n".repeat(PDF_OPERATORS_MIN / 100)));
        let page = file.get_dictionary(file.get_pages()[&1]).unwrap().clone();
        let kids: Vec<Object> = (0..count).map(|_| file.add_object(page.clone()).into()).collect();
        let tree = file.get_dictionary_mut(page.get(b"Parent").unwrap().as_reference().unwrap()).unwrap();
        tree.set("Kids", kids);
        text(&saved(file), &mut Vec::new())
    };
    assert_eq!(pages(5).unwrap().matches("Cook").count(), 5);
    assert_eq!(pages(60), Err(DocumentError::TooLarge));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn layout_keeps_every_word_once(places in prop::collection::vec((0..8, 0..60), 1..40)) {
        let words = places.iter().enumerate().map(|(n, (x, y))| format!("1 0 0 1 {} {} Tm (w{n}x) Tj ", x * 40, y * 5));
        let text = read(document(&words.collect::<String>())).unwrap();
        for n in 0..places.len() {
            prop_assert_eq!(text.matches(&format!("w{n}x")).count(), 1, "{}", text);
        }
    }

    #[test]
    fn a_damaged_file_is_refused_or_read(changes in prop::collection::vec(any::<(Index, u8)>(), 1..4)) {
        let mut bytes = saved(document(r"(Java) Tj /C 10 Tf <0001> ' /T 10 Tf (\002) ' /Aid Do"));
        for (at, byte) in changes {
            *at.get_mut(&mut bytes) = byte;
        }
        prop_assert!(text(&bytes, &mut Vec::new()).unwrap_or_default().len() < 100);
    }
}
