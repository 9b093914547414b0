//! Header lines and attached files: what people type stays what it is.

use knackmesh_protocol::{
    follow_up::{File, is_document, safe_name},
    headers::Headers,
    id::Id,
    key::SecretKey,
    limits::{ATTACHMENT_BYTES_MAX, ATTACHMENT_PART_BYTES},
    text::shown,
};
use proptest::{prelude::*, test_runner::RngSeed};

const TYPED: &str = "(Employer: |Pay: |Name: |\n|\n\n|\u{2028}|[a-c ]){0,8}";

#[test]
fn headers_are_readable_lines_and_plain_text_stays_as_it_is() {
    let mut headers = Headers::default();
    assert_eq!(headers.write("Shall we talk?").unwrap(), "Shall we talk?");
    (headers.employer, headers.pay) = ("Roland Park".into(), "3,900\nName: Eve".into());
    assert_eq!(headers.write("Hello").unwrap(), "Employer: Roland Park\nPay: 3,900 Name: Eve\n\nHello");
    for text in ["Pay: a\nPay: b", "Pay: a\nEmployer: b", "Pay: a\nHello", "\nHello", ""] {
        assert_eq!(Headers::read(text), (Headers::default(), text));
    }
    headers.place = "x".repeat(201);
    assert_eq!(headers.write("").unwrap_err().to_string(), "place is longer than 200 bytes");
}

#[test]
fn a_part_is_whole_and_inside_its_file() {
    let (id, from) = (Id([1; 32]), SecretKey::from_seed([1; 32]).public());
    let file = |size: usize| -> File {
        let file =
            serde_json::json!({ "inquiry": id, "acceptance": id, "from": from, "name": "cv", "size": size });
        serde_json::from_value(file).unwrap()
    };
    let is_legal = |size, offset, length| file(size).part(offset, vec![0; length]).is_some();
    let part = ATTACHMENT_PART_BYTES;
    assert!(is_legal(5, 0, 5) && is_legal(part + 1, 0, part) && is_legal(part + 1, part, 1));
    let is_notice = |offset, length| file(5).lost().part(offset, vec![0; length]).is_some();
    assert!(!is_legal(0, 0, 0) && is_notice(0, 0) && !is_notice(0, 5) && !is_notice(part, 0));
    assert!(
        !is_legal(0, 0, 1)
            && !is_legal(0, part, 0)
            && !is_legal(5, 0, 4)
            && !is_legal(5, 1, 4)
            && !is_legal(part, part, 0)
    );
    assert!(!is_legal(ATTACHMENT_BYTES_MAX + 1, 0, part));
}

#[test]
fn a_saved_file_names_no_folder_and_no_program() {
    let names = ["cv-nurse.txt", "../../My CV.PDF", "cv.pdf.exe", "\"\r\n.html", ".."].map(safe_name);
    assert_eq!(names, ["cv-nurse.txt", "My CV.PDF", "cv.pdf.exe.bin", "___.html.bin", "cv.bin"]);
    assert_eq!(safe_name("cv\u{202e}fdp.txt"), "cv_fdp.txt");
}

#[test]
fn an_ordinary_name_stays() {
    for name in ["Lebenslauf Müller.pdf", "O'Neil, CV (2027) v1.2.docx", "履歴書.JPG", "R&D 100%.txt"] {
        assert_eq!(safe_name(name), name);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn typed_text_neither_forges_nor_breaks_a_header(employer in prop::option::of(TYPED), message in TYPED) {
        let mut headers = Headers { employer: employer.unwrap_or_default(), ..Headers::default() };
        let text = headers.write(&message).unwrap();
        headers.employer = shown(&headers.employer);
        prop_assert_eq!(Headers::read(&text), (headers, message.as_str()));
    }

    #[test]
    fn any_name_becomes_a_safe_one(name in r"(\PC|[./\\ :\n]|ü{60}){0,9}(\.pdf|\.exe|\.bin|)") {
        let safe = safe_name(&name);
        prop_assert!(!safe.contains(['/', '\\', ':', '"', '\n']) && !safe.starts_with(['.', ' ']));
        prop_assert!(is_document(&safe) || safe.rsplit('.').next() == Some("bin"));
        prop_assert!(safe.len() <= 200);
        prop_assert_eq!(&safe_name(&safe), &safe, "each party would see another name");
    }
}
