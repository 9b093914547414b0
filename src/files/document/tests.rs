//! Each format against the text that a person sees in it. All documents are sample data.

use std::io::{Cursor, Write};

use proptest::{prelude::*, sample::Index, test_runner::RngSeed};

use super::*;

const RTF: &str = r"{\rtf1\ansi\ansicpg1252{\fonttbl{\f0\fcharset0 Arial;}{\f1\fcharset204 Arial;}}{\*\generator Writer}
J\'f6rg {\f1 \'df} \u321?ukasz\par{\listtext\'b7\tab}First {\deleted or last }aid\par{\pict\bin2 }}}
\intbl Excel\cell\intbl Expert\cell\row{\shp{\*\shpinst{\sp{\sn a}}{\shptxt Welding\par}}{\shprslt Welding}}}";
const PAGE: &str = r#"<!DOCTYPE html><title>Welder | Sample Ltd</title><style>p { color: red }</style>
<script>if (a<b) write("<p>JavaScript")</script><nav><a>Marketing</a></nav><h1>Sample Ltd</h1><h1>Welder</h1>
<p hidden>Sales<p>TIG &amp;
 M<b>IG</b><ul><li><p>First aid<li>Rigging</ul><table><tr><td>Excel<td><td>Expert</table>
<span class=tag>Java</span><span class=tag>SQL</span><footer>Facebook</footer>"#;
const POSTING: &str = r#"{"@graph": [{"@type": ["JobPosting"], "title": "Welder", "description": "<p>R&amp;D</p>", "skills": [{"name": "TIG"}]}]}"#;
const MARKDOWN: &str = "---\ntitle: Welder\n---\n## Skills\n* **TIG**, [C#](https://a.example)\n\nSQL\nJava\n\n|Excel|Expert|\n|---|---|\n";
const WORD: &str = r#"<document><p><pPr><tabs><tab/></tabs></pPr><r><t>First </t></r><del><r><t>Sales</t></r></del>
<AlternateContent><Choice><txbxContent><p><t>Box</t></p></txbxContent></Choice><Fallback><p><t>Box</t></p></Fallback></AlternateContent>
<r><rPr><vanish/></rPr><t>hidden</t></r><instrText>PAGE</instrText><ins><t>aid</t></ins></p>
<p><pPr><pStyle val="Dot"/></pPr><t>TIG</t></p><tr><tc><p><t>Excel</t></p></tc><tc><p><t>Expert</t></p></tc></tr>
<tr><tc><p><t>Skills</t></p><p><t>SQL</t></p></tc><tc><p><t>Work</t></p></tc></tr></document>"#;

#[track_caller]
fn check(bytes: impl AsRef<[u8]>, format: Format, text: &str) {
    assert_eq!(read(bytes.as_ref()), Ok(Document { text: text.into(), format, unread_pages: Vec::new() }));
}

fn package(parts: &[(&str, &str)]) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in parts {
        writer.start_file(*name, zip::write::SimpleFileOptions::default()).unwrap();
        writer.write_all(text.as_bytes()).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

#[test]
fn word_documents_are_read_through_their_relationships() {
    let docx = package(&[
        ("_rels/.rels", r#"<r><r Type="x/officeDocument" Target="/word/main.xml"/></r>"#),
        (
            "word/_rels/main.xml.rels",
            r#"<r><r Type="x/header" Target="h.xml"/><r Type="x/styles" Target="s.xml"/></r>"#,
        ),
        ("word/s.xml", r#"<s><style styleId="Dot"><pPr><numPr><numId val="1"/></numPr></pPr></style></s>"#),
        ("word/h.xml", "<hdr><p><t>Welder</t></p></hdr>"),
        ("word/main.xml", WORD),
    ]);
    check(docx, Format::Office, "Welder\nFirst aid\nBox\n- TIG\nExcel\tExpert\nSkills\nSQL\nWork");
}

#[test]
fn open_documents_lose_deletions_and_comments() {
    let content = "<d><tracked-changes><p>Sales</p></tracked-changes>\
        <list-item><p>First<s/><annotation><p>Why?</p></annotation>aid</p></list-item></d>";
    let styles =
        "<d><master-styles><master-page><header><p>Welder</p></header></master-page></master-styles></d>";
    check(
        package(&[("content.xml", content), ("styles.xml", styles)]),
        Format::Office,
        "Welder\n- First aid",
    );
}

#[test]
fn footers_are_read() {
    let docx = package(&[
        ("_rels/.rels", r#"<r><r Type="x/officeDocument" Target="/word/main.xml"/></r>"#),
        ("word/_rels/main.xml.rels", r#"<r><r Type="x/footer" Target="f.xml"/></r>"#),
        ("word/f.xml", "<ftr><p><t>First aid</t></p></ftr>"),
        ("word/main.xml", "<document><p><t>Welder</t></p></document>"),
    ]);
    check(docx, Format::Office, "Welder\nFirst aid");
    let styles =
        "<d><master-styles><master-page><footer><p>First aid</p></footer></master-page></master-styles></d>";
    let odt = package(&[("content.xml", "<d><p>Welder</p></d>"), ("styles.xml", styles)]);
    check(odt, Format::Office, "Welder\nFirst aid");
    check(r"{\rtf1{\footer First aid\par}Welder\par}", Format::Rtf, "First aid\nWelder");
}

#[test]
fn markup_is_removed() {
    check(RTF, Format::Rtf, "Jörg Я Łukasz\n- First aid\nExcel\tExpert\n\nWelding");
    check(
        PAGE,
        Format::Html,
        "Welder\nSample Ltd\nTIG & MIG\n- First aid\n- Rigging\nExcel\t\tExpert\nJava\tSQL",
    );
    check(b"<html><meta charset=iso-8859-15><p>5 \xa4", Format::Html, "5 €");
    check(MARKDOWN, Format::Markdown, "Welder\nSkills\n- TIG, C#\nSQL\nJava\nExcel\tExpert");
}

#[test]
fn what_scripts_and_terminals_write_is_read() {
    check("{\\pard Jörg\\par}\n{\\pard Welder\\par}", Format::Rtf, "Jörg\nWelder");
    check(
        "\x1b[32mWelder\x1b[0m at Sample Ltd\0since the summer of 2020",
        Format::Text,
        "Welder at Sample Ltd since the summer of 2020",
    );
}

#[test]
fn a_job_board_page_starts_with_its_job_and_ends_before_others() {
    let duties = ["You weld pipes."; 40].join(" ");
    let page = format!(
        "<html><title>Sample Ltd | Welder</title><p>Sample Ltd<p>Welder<p>{duties}<h2>Similar jobs</h2>Cook"
    );
    check(page, Format::Html, &format!("Welder\nSample Ltd\n{duties}"));
}

#[test]
fn every_form_of_a_posting_gives_the_same_text() {
    for source in [
        POSTING,
        &format!(r#"{PAGE}<script type="application/ld+json">{POSTING}</script>"#),
        r#"{"jobs": [{"title": "Welder", "content": "&lt;p&gt;R&amp;amp;D&lt;h2&gt;Requirements&lt;/h2&gt;&lt;li&gt;TIG"}]}"#,
        r#"[{"text": "Welder", "descriptionPlain": "R&D", "lists": [{"text": "Requirements", "content": "<li>TIG</li>"}]}]"#,
    ] {
        check(source, Format::JobPosting, "Welder\nR&D\nRequirements\n- TIG");
    }
}

#[test]
fn plain_text_is_normalised_and_unwrapped() {
    for text in
        ["[NAME]\nWelder", "{{name}}\nWelder", "<Name>\nWelder", "Skills\nfirst aid\nwound care", "SQL ●●○"]
    {
        check(text, Format::Text, text);
    }
    let long = "Looked after thirty patients a day and taught infection";
    check(format!("{long}\r\ncontrol\r\nExcel"), Format::Text, &format!("{long} control\nExcel"));
    let utf_16: Vec<u8> =
        "\u{feff}K E Y  S K I L L S\r•\tﬁrst\u{a0}aid".encode_utf16().flat_map(u16::to_le_bytes).collect();
    check(utf_16, Format::Text, "KEY SKILLS\n- first aid");
}

#[test]
fn json_is_never_prose() {
    let role = "{\"title\": \"ﬁtter\",\n  \"must\": []}\n";
    check(role, Format::Json, role);
    check(&role[..20], Format::Json, &role[..20]);
    check(format!("// a\n{role}"), Format::Json, &format!("    \n{role}"));
    assert_eq!(read(format!("Draft\n{role}").as_bytes()), Err(DocumentError::TextBeforeJson));
}

#[test]
fn what_cannot_be_read_is_named() {
    let deep = format!("{}{}", "<p>".repeat(999), "</p>".repeat(999));
    for (bytes, reason) in [
        (&b"\xd0\xcf\x11\xe0\xa1\xb1"[..], ".doc"),
        (b"\x89PNG\r\n", "PNG image"),
        (b"\x01\x02\x03R\x04C", "binary"),
        (&package(&[("Index/Document.iwa", "")]), "Apple Pages"),
        (&package(&[("word/document.xml", "<p><t>Weld")]), "damaged"),
        (&package(&[("word/document.xml", &deep)]), "nested too deeply"),
        (&RTF.as_bytes()[..150], "incomplete"),
        (b"<html><script>render()</script>", "without text"),
        (br#"[{"title": "A", "content": "a"}, {"title": "B", "content": "b"}]"#, "several"),
        (br#"{"@type": "JobPosting", "title": "A"}"#, "without its description"),
    ] {
        let error = read(bytes).unwrap_err().to_string();
        assert!(error.contains(reason), "{error}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn spliced_sources_are_refused_or_give_clean_text(cut in any::<Index>(), resume in any::<Index>(), noise in "\\PC{0,2}") {
        for source in [RTF, PAGE, POSTING, MARKDOWN, WORD] {
            let spliced = [&source[..cut.index(source.len())], &noise, &source[resume.index(source.len())..]].concat();
            let bytes = if source == WORD { package(&[("word/document.xml", &spliced)]) } else { spliced.into_bytes() };
            if let Ok(Document { text, .. }) = read(&bytes) {
                prop_assert!(text.len() < 3 * source.len() && !text.contains(lines::BULLET), "{text:?}");
            }
        }
    }
}
