//! Archives, lists and PDFs: every part is read or named, in bounded memory. All documents are sample data.

use std::fs;

use knackmesh::files::{self, document};

use crate::harness::{Knack, pdf::pdf};

const UNSIGNED: &str = r#"{"@context": ["https://www.w3.org/ns/credentials/v2"], "type": "VerifiableCredential",
    "issuer": "did:web:school.example", "credentialSubject": {"name": "Ada"}}"#;
const TEXT: &str = "BT /F 10 Tf 50 700 Td (Ward manager) Tj 0 -40 Td (Skills: wound care) Tj ET";
const SCAN: &str = "600 0 0 800 0 0 cm /Scan Do";

fn zip(members: &[(&str, &str)]) -> Vec<u8> {
    let members: Vec<_> = members.iter().map(|&(name, text)| (name.to_owned(), text.to_owned())).collect();
    files::pack(&members).expect("packed")
}

/// Flips bits of a field of the last member, in its local header and in the central directory.
fn flipped(mut zip: Vec<u8>, field: usize, bits: u8) -> Vec<u8> {
    for (magic, offset) in [(b"PK\x03\x04", field), (b"PK\x01\x02", field + 2)] {
        let header = zip.windows(4).rposition(|window| window == magic).expect("a header");
        zip[header + offset] ^= bits;
    }
    zip
}

#[test]
fn a_member_that_is_not_checked_is_named_and_fails_the_command() {
    let [school, home] = Knack::cast(["school", "home"]);
    let badge = fs::read_to_string(school.issue(&home, "rust", 3)).expect("issued");
    let with = |name, text: &str| zip(&[("a.json", &badge), (name, text)]);
    let (two, file) = (with("b.json", &badge), home.file("bundle"));
    let mut same_name = two.clone();
    (0..two.len()).filter(|at| two[*at..].starts_with(b"b.json")).for_each(|at| same_name[at] = b'a');
    for (bytes, code, words) in [
        (flipped(two.clone(), 14, 1), 3, "#b.json: it is damaged"),
        (flipped(two.clone(), 6, 1), 3, "#b.json: it is protected by a password"),
        (flipped(two, 8, 4), 3, "#b.json: it is compressed with an unsupported method"),
        (same_name, 3, "the same name"),
        (with("b", &badge[..400]), 3, "#b: it is damaged"),
        (with("b.json", ""), 3, "#b.json: it is damaged"),
        (with("./.b.json", &badge.replace("Rust", "Surgery")), 3, "#./.b.json"),
        (with("b.zip", "PK\x03\x04"), 3, "#b.zip: it is an archive"),
        (with("notes.txt", "Your badge is here."), 0, "skipped: notes.txt"),
        (with("__MACOSX/._a.json", "\0\x05\x16\x07"), 0, "skipped: __MACOSX"),
        (format!(r#"[{badge}, "eyJ0eXAiOiJ2Yytqd3QifQ.e"]"#).into(), 3, "#2"),
        (format!("[{badge}, {}]", badge.replace("\"proof\"", "\"x\"")).into(), 0, "unsigned copies (1)"),
        (pdf(&[TEXT], &[("a.json", &badge), ("b.json", &badge[..400])]), 3, "#b.json: it is damaged"),
        (pdf(&[TEXT], &[("a.json", &badge), ("b.txt", "Dear reader")]), 0, "skipped: b.txt"),
    ] {
        fs::write(&file, bytes).expect("written");
        for command in ["verify", "import"] {
            let outcome = home.run(&[command, &file]);
            let is_named = outcome.stdout.contains(words) || outcome.stderr.contains(words);
            assert!(outcome.code == Some(code) && is_named, "{command}, {words}: {outcome:?}");
        }
    }
}

#[test]
fn the_first_credential_past_the_limit_stands_for_the_rest() {
    for count in [1000, 1002] {
        let members: Vec<_> = (0..count).map(|n| (format!("{n}.json"), UNSIGNED.to_owned())).collect();
        let list = format!("[{}]", vec![UNSIGNED; count].join(","));
        for bytes in [files::pack(&members).expect("packed"), list.into()] {
            let parts = files::open(&bytes).expect("opened").parts;
            let errors: Vec<_> = parts.iter().filter_map(|part| part.opened.as_ref().err()).collect();
            assert_eq!((parts.len() - errors.len(), errors.len()), (1000, usize::from(count > 1000)));
            assert!(
                errors.iter().all(|error| error.to_string().contains("left out with everything after it"))
            );
        }
    }
}

/// Asserts that `filler` leaves room for exactly one more credential.
#[track_caller]
fn assert_one_more_fits(filler: impl Iterator<Item = (String, String)>) {
    let credentials = ["a.json", "b.json", "c.json"].map(|name| (name.to_owned(), UNSIGNED.to_owned()));
    let members: Vec<_> = filler.chain(credentials).collect();
    let parts = files::open(&files::pack(&members).expect("packed")).expect("opened").parts;
    let [.., within, past] = parts.as_slice() else { panic!("{parts:?}") };
    assert_eq!([within.name("zip"), past.name("zip")], ["zip#a.json", "zip#b.json"]);
    assert!(within.opened.is_ok(), "{within:?}");
    assert!(past.opened.as_ref().is_err_and(|e| e.to_string().contains("10,000 files and 64 MiB")));
}

#[test]
fn an_archive_is_read_up_to_10_000_files() {
    assert_one_more_fits((1..10_000).map(|n| (format!("{n}.txt"), "hi".to_owned())));
}

#[test]
fn an_archive_is_read_up_to_64_mib_unpacked() {
    // These look like bzip2 files, which are counted but not parsed.
    let member = |size: usize| "BZh".to_owned() + &" ".repeat(size - 3);
    let sizes = [16 << 20, 16 << 20, 16 << 20, (16 << 20) - UNSIGNED.len()];
    assert_one_more_fits(sizes.into_iter().enumerate().map(|(n, size)| (format!("{n}.bz2"), member(size))));
}

#[test]
fn the_lines_of_a_pdf_are_given_whole_and_end_with_their_page() {
    let home = Knack::new("home");
    let file = home.file("cv.pdf");
    let long = ["Looked after thirty patients a day and trained others in"; 6].join(" ");
    let [first, second] =
        [long.as_str(), "wound care"].map(|line| format!("BT /F 3 Tf 50 700 Td ({line}) Tj ET"));
    fs::write(&file, pdf(&[first.as_str(), second.as_str()], &[])).expect("written");
    let printed = home.run(&["skill", "extract", &file, "--lines", "--json"]).ok().stdout;
    let text = |line: &str| serde_json::from_str::<serde_json::Value>(line).expect("JSON")["text"].clone();
    assert_eq!(printed.lines().map(text).collect::<Vec<_>>(), [long.as_str(), "wound care"]);
}

#[test]
fn scanned_pages_are_named() {
    let home = Knack::new("home");
    let file = home.file("cv.pdf");
    fs::write(&file, pdf(&[TEXT, SCAN, "", &format!("{TEXT} {SCAN}")], &[])).expect("written");
    for command in [&["import"][..], &["skill", "extract"], &["job", "new", "--from"]] {
        let outcome = home.run(&[command, &[file.as_str()]].concat()).ok();
        assert!(
            outcome.stdout.contains("wound care") && format!("{outcome:?}").contains("pages 2, 4 (scanned"),
            "{outcome:?}"
        );
    }
}

#[test]
fn documents_past_a_limit_are_refused_and_not_cut() {
    let attributes: String = (0..300).map(|n| format!(" a{n}='>'")).collect();
    for bytes in [
        pdf(&[TEXT; 1001], &[]),
        vec![b'a'; (4 << 20) + 1],
        vec![b'a'; (16 << 20) + 1],
        zip(&[("content.xml", &format!("<p{attributes}>Welding</p>"))]),
        zip(&[("content.xml", &format!("<p>Welding<!--{}--></p>", "<".repeat(2_000_000)))]),
        format!("%PDF-1.7\n1 0 obj [{}] endobj", "[0]".repeat(500_000)).into(),
    ] {
        assert_eq!(document::read(&bytes), Err(document::DocumentError::TooLarge));
    }
    assert!(document::read(b"From: <Saved by Blink>").is_err_and(|e| e.to_string().contains(".mhtml")));
}

#[test]
#[cfg(target_os = "linux")]
fn dense_json_is_read_under_a_memory_cap() {
    let home = Knack::new("home");
    let file = home.file("dense");
    let dense = |count| format!("[{}0]", "[[[[[[[[0]]]]]]]],".repeat(count));
    let heavy = UNSIGNED.replace("\"Ada\"", &dense(2000));
    for text in [
        dense(450_000),
        format!("<html><script type='application/ld+json'>{}</script>", dense(450_000)),
        format!("[{}]", vec![heavy; 220].join(",")),
    ] {
        fs::write(&file, text).expect("written");
        let mut shell = std::process::Command::new("sh");
        shell.args(["-c", "ulimit -d 1000000; exec \"$@\"", "sh", env!("CARGO_BIN_EXE_knack"), "--home"]);
        let outcome = crate::harness::finish(shell.arg(home.home()).args(["verify", "--offline", &file]));
        assert_eq!(outcome.code, Some(3), "{outcome:?}");
    }
}

#[test]
fn the_web_ui_names_what_it_left_out() {
    let mut home = Knack::new("home");
    home.up(&[]);
    let browser = crate::harness::visitor::Visitor::of(&home);
    // Only the comment after the header is not ASCII.
    let bytes = pdf(&[TEXT, SCAN], &[("b.json", "{")]);
    let file: String = bytes.iter().map(|byte| char::from(byte & 0x7f)).collect();
    let page = browser.upload("/profile/upload", &[], ("files", &file));
    for words in ["wound care", "page 2 (scanned", "upload#b.json", "It is damaged"] {
        assert!(page.contains(words), "{words}: {page}");
    }
    assert!(browser.upload("/grow", &[], ("jobs", &file)).contains("page 2 (scanned"));
}
