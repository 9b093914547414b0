//! A job's details and attached files: what people type stays what it is.

use knackmesh_protocol::{
    follow_up::{File, is_document, safe_name},
    id::Id,
    inquiry::Job,
    key::SecretKey,
    limits::{ATTACHMENT_BYTES_MAX, ATTACHMENT_PART_BYTES},
    text::shown,
};
use proptest::{prelude::*, test_runner::RngSeed};

const TYPED: &str = "(Employer: |Pay: |Name: |\n|\n\n|\u{2028}|[a-c ]){0,8}";

#[test]
fn a_job_prints_as_lines_above_the_message() {
    let mut job = Job::default();
    assert_eq!(job.above("Shall we talk?"), "Shall we talk?");
    (job.employer, job.pay) = ("Roland Park".into(), Some("3,900\nName: Eve".into()));
    assert_eq!(job.above("Hello"), "Employer: Roland Park\nPay: 3,900 Name: Eve\n\nHello");
    assert!(job.check().is_err() && job.shown().check().is_ok());
    job.place = "x".repeat(201);
    assert!(job.shown().check().unwrap_err().to_string().starts_with("place is longer than 200 bytes"));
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
    fn a_typed_field_prints_as_one_line(employer in TYPED) {
        let line = Some(shown(&employer)).filter(|name| !name.is_empty()).map(|name| format!("Employer: {name}"));
        prop_assert_eq!(Job { employer, ..Job::default() }.above(""), line.unwrap_or_default());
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
