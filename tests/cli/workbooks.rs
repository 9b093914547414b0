//! The table reader gives cells as a spreadsheet shows them, names what it skips, and stays within its memory.

use std::{
    fs,
    io::{Cursor, Write},
    process::Command,
};

use knackmesh::batch::Table;
use knackmesh_protocol::limits::{WORKBOOK_EXPANDED_BYTES_MAX, WORKBOOK_STRINGS_MAX};
use proptest::{prelude::*, sample::Index, test_runner::RngSeed};
use serde_json::Value;
use zip::{ZipWriter, write::SimpleFileOptions};

use crate::harness::{Knack, finish, text};

pub fn sample(name: &str) -> Vec<u8> {
    fs::read(format!("{}/tests/cli/workbooks/{name}", env!("CARGO_MANIFEST_DIR"))).expect("a sample")
}

fn zipped(parts: &[(&str, &[u8])]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in parts {
        writer.start_file(*name, SimpleFileOptions::default()).expect("started");
        writer.write_all(bytes).expect("written");
    }
    writer.finish().expect("finished").into_inner()
}

const LINKS: &[u8] = br#"<Relationships><Relationship Id="1" Type="x/worksheet" Target="sheet"/>
    <Relationship Id="2" Type="x/styles" Target="styles"/><Relationship Id="3" Type="x/sharedStrings" Target="strings"/>
    </Relationships>"#;

/// A workbook with one number format and one shared string.
pub fn xlsx(format: &str, string: &str, sheet: &[u8]) -> Vec<u8> {
    let id = if format.is_empty() { 14 } else { 164 };
    let styles = format!(
        "<s><numFmts><numFmt numFmtId='164' formatCode='{format}'/></numFmts><cellXfs><xf numFmtId='{id}'/></cellXfs></s>"
    );
    zipped(&[
        ("xl/workbook.xml", b"<workbook><sheet name='People' r:id='1'/></workbook>"),
        ("xl/_rels/workbook.xml.rels", LINKS),
        ("xl/styles", styles.as_bytes()),
        ("xl/strings", format!("<sst><si><t>{string}</t><rPh><t>guide</t></rPh></si></sst>").as_bytes()),
        ("xl/sheet", sheet),
    ])
}

/// A sheet with one person, whose cell in the second column is `cell`.
fn xlsx_sheet(cell: &str) -> Vec<u8> {
    let first = |text| format!("<row><c t='inlineStr'><is><t>{text}</t></is></c>");
    format!(
        "<w>{}<c t='s'><v>0</v></c></row>{}<c>{cell}</c></row></w>",
        first("did"),
        first("did:web:a.example")
    )
    .into_bytes()
}

fn record(kind: u16, fields: &[&[u8]]) -> Vec<u8> {
    let body = fields.concat();
    let kind = if kind < 128 { vec![kind as u8] } else { vec![kind as u8 | 0x80, (kind >> 7) as u8] };
    [kind, vec![body.len() as u8], body].concat()
}

fn wide(text: &str) -> Vec<u8> {
    (text.len() as u32)
        .to_le_bytes()
        .into_iter()
        .chain(text.encode_utf16().flat_map(u16::to_le_bytes))
        .collect()
}

fn xlsb(sheet: &[u8]) -> Vec<u8> {
    let styles = [
        record(44, &[&[164, 0], &wide("0.0%")]),
        record(43, &[&[220, 0, 0, 0]]),
        record(43, &[&[220, 0, 8, 0]]),
        record(617, &[]),
        record(47, &[&[0, 0, 164, 0, 0, 0]]),
        record(47, &[&[0, 0, 164, 0, 1, 0]]),
    ];
    zipped(&[
        ("xl/workbook.bin", &record(156, &[&[0; 8], &wide("1"), &wide("People")])),
        ("xl/_rels/workbook.bin.rels", LINKS),
        ("xl/styles", &styles.concat()),
        ("xl/sheet", sheet),
    ])
}

fn xlsb_sheet() -> Vec<u8> {
    let row = |at: u8, flags: u8| record(0, &[&[at], &[0; 10], &[flags]]);
    let number = |value: f64| record(5, &[&[0; 8], &value.to_le_bytes()]);
    [row(0, 0), record(6, &[&[0; 8], &wide("name")]), row(1, 0x10), number(0.2), row(2, 0), number(0.875)]
        .concat()
}

const ODS: &str = "<d><style name='h'><table-properties display='false'/></style>
    <table name='Old' style-name='h'><table-row><table-cell><p>name</p></table-cell></table-row></table>
    <table name='Notes'><table-row><table-cell><p>Read me</p></table-cell></table-row></table>
    <table name='New'><table-column visibility='collapse'/><table-row><table-cell><p>name</p></table-cell></table-row>
    <table-row><table-cell number-rows-spanned='2'><annotation><p>late</p></annotation><p>R<s/>&amp; <span>D</span></p></table-cell>
    <table-cell number-columns-repeated='2000'/><table-cell><p>far</p></table-cell></table-row></table></d>";

fn read(bytes: &[u8]) -> Table {
    Table::read(bytes, &["name"], None).expect("a table")
}

fn batch(school: &Knack, table: &[u8], template: &str, more: &[&str]) -> Value {
    let [file, toml, out] = ["people", "course.toml", "out"].map(|name| school.file(name));
    fs::write(&file, table).expect("written");
    fs::write(&toml, format!("skills = ['first aid']\nlevel = 3\n{template}")).expect("written");
    school.json(&[&["issue", "batch", &file, "--template", &toml, "--out", &out], more].concat())
}

#[test]
fn numbers_are_read_as_shown_in_every_kind_of_workbook() {
    for name in ["formats.xlsx", "formats.ods", "formats.xls"] {
        let table = read(&sample(name));
        let cells = ["name", "number", "score", "mark", "hours"]
            .map(|column| table.texts(column).expect("a column").join("|"));
        assert_eq!(cells, ["Ada Lind", "000421", "87.5%", "1.7", "36:00"], "{name}");
    }
    let table = read(&xlsb(&xlsb_sheet()));
    assert_eq!(table.texts("name"), Some(vec!["87.5%"]));
    assert_eq!(table.notes(), ["1 hidden row was left out: row 2"]);
}

#[test]
fn number_formats_are_applied() {
    let cell = |format: &str, cell: &str| {
        read(&xlsx(format, "name", &xlsx_sheet(cell))).texts("name").expect("a column").concat()
    };
    let cases = [
        ("0%", 0.87, "87%"),
        ("0%", 0.285, "29%"),
        ("0.00", 1.005, "1.01"),
        ("0.00", -9.999, "-10.00"),
        ("000000", 4711.0, "004711"),
        ("\"No. \"000\\-00", 4711.0, "No. 047-11"),
        ("[h]:mm", 1.5625, "37:30"),
        ("[h]:mm", 1.013_888_888_888_88, "24:20"),
        ("h:mm", 0.0625, "1:30"),
        ("h:mm AM/PM", 0.75, "6:00 PM"),
        ("", 46203.0, "2026-06-30"),
        ("dd.mm.yyyy", 46203.0, "30.06.2026"),
        ("DD/MM/YYYY;@", 46203.0, "30/06/2026"),
        ("mmmm d, yyyy", 46203.0, "June 30, 2026"),
        ("[$-407]d. mmmm yyyy", 46203.0, "2026-06-30"),
        ("[$¥-411]#,##0", 45000.0, "¥45,000"),
        ("#,##0.00\\ \"€\"", 1290.5, "1,290.50 €"),
        ("_-£* #,##0.00_-;\\-£* #,##0.00_-", 450.0, "£450.00"),
        ("[&gt;=50]\"passed\";\"failed\"", 49.0, "failed"),
        ("General\" h\"", 7.5, "7.5 h"),
        ("\"No. \"General", 7.0, "No. 7"),
        ("#,##0,\"k\"", 1600.0, "2k"),
        ("# ?/?", 1.5, "1 1/2"),
    ];
    let shown = cases.map(|(format, value, _)| cell(format, &format!("<v>{value}</v>")));
    assert_eq!(shown, cases.map(|(_, _, expected)| expected));
    assert_eq!(cell("0", "<f>1+1</f><v/>"), "#UNCALCULATED!");
    assert_eq!(read(&xlsx("\"ID-\"@", "7", &xlsx_sheet(""))).columns()[1], "ID-7");
    for format in ["0.00 EUR", "00.00.00", "ss.0000000000000000000000"] {
        let table = read(&xlsx(format, "name", &xlsx_sheet("<v>5</v>")));
        assert_eq!(table.texts("name"), Some(vec!["5"]));
        assert!(table.notes()[0].contains("could not be applied"));
    }
}

#[test]
fn a_format_that_blanks_a_number_is_ignored() {
    for format in [";;;", ";;;@", "\"\"", "\" \""] {
        let table = read(&xlsx(format, "name", &xlsx_sheet("<v>5</v>")));
        assert_eq!(table.texts("name"), Some(vec!["5"]), "{format}");
        assert!(table.notes().is_empty(), "{format}: {:?}", table.notes());
    }
}

#[test]
fn conditional_formats_are_not_applied() {
    let styles = "<s><numFmts><numFmt numFmtId='164' formatCode='0.0'/></numFmts>
        <cellXfs><xf numFmtId='164'/></cellXfs><dxfs><dxf><numFmt numFmtId='164' formatCode='0%'/></dxf></dxfs></s>";
    let sheet = "<w><row><c t='inlineStr'><is><t>name</t></is></c></row><row><c><v>0.5</v></c></row>
        <row><c t='inlineStr'><is><r><rPr><strike val='0'/></rPr><t>Ada</t></r><r><t> Lind</t></r></is></c></row>
        <conditionalFormatting sqref='A2'><cfRule type='expression' dxfId='0'><formula>TRUE</formula></cfRule>
        </conditionalFormatting></w>";
    let table = read(&zipped(&[
        ("xl/workbook.xml", b"<workbook><sheet name='People' r:id='1'/></workbook>"),
        ("xl/_rels/workbook.xml.rels", LINKS),
        ("xl/styles", styles.as_bytes()),
        ("xl/strings", b"<sst/>"),
        ("xl/sheet", sheet.as_bytes()),
    ]));
    assert_eq!(table.texts("name"), Some(vec!["0.5", "Ada Lind"]));
}

#[test]
fn a_struck_row_is_left_out_and_a_struck_cell_leaves_open_who_counts() {
    let styles = "<s><fonts><font><strike val='false'/></font><font><strike/></font></fonts>
        <cellXfs><xf fontId='0'/><xf fontId='1'/></cellXfs></s>";
    let cell = |style: u8, text: &str| format!("<c s='{style}' t='inlineStr'><is><t>{text}</t></is></c>");
    let rows = [
        cell(0, "did") + &cell(0, "name"),
        cell(0, "did:web:a.example") + &cell(0, "Ada"),
        cell(1, "did:web:b.example") + &cell(1, "Ben"),
        cell(0, "did:web:c.example") + &cell(1, "Cleo"),
        cell(0, "did:web:d.example") + "<c t='s'><v>0</v></c>",
    ];
    let book = zipped(&[
        ("xl/workbook.xml", b"<workbook><sheet name='People' r:id='1'/></workbook>"),
        ("xl/_rels/workbook.xml.rels", LINKS),
        ("xl/styles", styles.as_bytes()),
        ("xl/strings", b"<sst><si><r><rPr><strike/></rPr><t>Dev</t></r></si></sst>"),
        ("xl/sheet", format!("<w><row>{}</row></w>", rows.join("</row><row>")).as_bytes()),
    ]);
    let school = Knack::new("school");
    let report = batch(&school, &book, "achievement = 'Passed'", &["--dry-run", "--only", "Struck="]);
    assert_eq!(report["would_issue"], 1, "{report}");
    assert!(report["notes"].to_string().contains("left out as struck through: row 3"), "{report}");
    let [file, toml] = ["people", "course.toml"].map(|name| school.file(name));
    let asked = school.run(&["issue", "batch", &file, "--template", &toml]);
    assert!(asked.code == Some(1) && asked.stderr.contains("`crossed out` (2)"), "{asked:?}");

    let struck = [record(0, &[&[3], &[0; 11]]), record(6, &[&[0, 0, 0, 0, 1, 0, 0, 0], &wide("Ben")])];
    assert_eq!(read(&xlsb(&[xlsb_sheet(), struck.concat()].concat())).texts("name"), Some(vec!["87.5%"]));
    let ods = "<d><style name='x'><text-properties text-line-through-style='solid'/></style><table>
        <table-row><table-cell><p>name</p></table-cell></table-row><table-row><table-cell><p>Ada</p></table-cell></table-row>
        <table-row><table-cell style-name='x'><p>Ben</p></table-cell></table-row>
        <table-row><table-cell><p><span style-name='x'>Cleo</span></p></table-cell></table-row></table></d>";
    assert_eq!(read(&zipped(&[("content.xml", ods.as_bytes())])).texts("name"), Some(vec!["Ada"]));
}

#[test]
fn hidden_people_get_no_badge_and_what_is_skipped_is_named() {
    let school = Knack::new("school");
    for (table, badges, note) in [
        (sample("filtered.xlsx"), 2, "2 hidden rows were left out"),
        (sample("filtered.ods"), 2, "2 hidden rows were left out"),
        (sample("formats.xls"), 1, "1 hidden row was left out: row 3"),
        (sample("chart-sheet.xlsx"), 1, "not read: `Chart1`"),
        (b"Class of 2026\nWork Email,name\na@x.example,Ada\n".to_vec(), 1, "above the headings: row 1"),
        (b"did,name\rdid:web:a.example,Ada\rTotal,1\r".to_vec(), 1, "as totals: row 3"),
    ] {
        let options = ["--dry-run", "--by-email", "--everybody"];
        let report = batch(&school, &table, "achievement = 'Passed'", &options);
        assert_eq!(report["would_issue"], badges, "{report}");
        assert!(report["notes"].to_string().contains(note), "{report}");
    }
    for name in ["hidden-sheet.xlsx", "formats.xls"] {
        assert!(read(&sample(name)).notes()[0].ends_with("`2026` was read; not read: `2025` (hidden)"));
    }
    let table = read(&zipped(&[("content.xml", ODS.as_bytes())]));
    assert_eq!(table.texts("name"), Some(vec!["R & D"]));
    assert_eq!(
        table.notes(),
        [
            "of the workbook's 3 sheets, `New` was read; not read: `Old` (hidden), `Notes`",
            "cells beyond column 1024 were left out: row 2",
            "a merged cell counts for its first row only: rows 2-3",
            "hidden columns are read like the others: `name`",
        ]
    );
}

#[test]
fn a_date_is_quoted_as_shown_and_counts_as_stored() {
    let school = Knack::new("school");
    let issue = |format| {
        batch(
            &school,
            &xlsx(format, "day", &xlsx_sheet("<v>45839</v>")),
            "achievement = 'Course of {day}'\nawarded = '{day}'",
            &[],
        )
    };
    let first = issue("dd/mm/yyyy");
    assert_eq!(first["credentials"][0]["achievement"], "Course of 01/07/2025");
    let badge = fs::read_to_string(school.file(&format!("out/{}", text(&first["credentials"][0]["file"]))));
    assert!(badge.expect("a badge").contains("2025-07-01T00:00:00Z"));
    assert_eq!(issue("d mmmm yyyy")["issued_before"], 1, "another format is no other award");
}

#[test]
fn a_named_code_page_is_used() {
    let table = b"did,name\ndid:web:a.example,\xa3ukasz\n";
    let report = batch(
        &Knack::new("school"),
        table,
        "achievement = '{name}'",
        &["--dry-run", "--encoding", "windows-1250"],
    );
    assert_eq!(report["credentials"][0]["achievement"], "Łukasz");
}

#[test]
fn an_open_quotation_mark_swallows_nobody() {
    let refused = Table::read(b"did,name\na,\"Ada\nb,Ben\n", &[], None).expect_err("refused");
    assert!(refused.message.contains("line 2"), "{refused:?}");
}

#[test]
fn small_files_that_expand_are_read_or_refused_within_one_gigabyte() {
    assert_eq!(read(&sample("stray-cell.ods")).texts("name"), Some(vec!["P 0", "P 1", "P 2", ""]));
    let home = Knack::new("school");
    let (file, long) = (home.file("table"), "x".repeat(30_000));
    let repeated = format!(
        "<table><table-row number-rows-repeated='1000000'><table-cell number-columns-repeated='2'><p>{long}</p></table-cell></table-row></table>"
    );
    let shared = format!("<w>{}</w>", "<row><c t='s'><v>0</v></c></row>".repeat(40_000));
    for (bytes, code, said) in [
        (sample("stray-cell.ods"), 0, "left out: P 0: "),
        (zipped(&[("content.xml", repeated.as_bytes())]), 2, "too large"),
        (xlsx("0", &long, shared.as_bytes()), 2, "too large"),
        (xlsx("0", "", "<a>".repeat(1000).as_bytes()), 2, "too large"),
        (format!("[{}0]", "0,".repeat(600_000)).into_bytes(), 2, "split the catalogue"),
    ] {
        fs::write(&file, bytes).expect("written");
        let mut capped = Command::new("sh");
        capped.args(["-c", "ulimit -d 1000000; exec \"$@\"", "sh", env!("CARGO_BIN_EXE_knack"), "--home"]);
        let outcome = finish(capped.arg(home.home()).args(["course", "new", "--from", &file]));
        assert!(outcome.code == Some(code) && outcome.stderr.contains(said), "{said}: {outcome:?}");
    }
}

#[test]
fn taxonomies_are_read_like_other_tables() {
    let home = Knack::new("plant");
    let file = home.file("skills");
    let import = |bytes: &[u8]| {
        fs::write(&file, bytes).expect("written");
        let report = home.json(&["skill", "import", &file, "--release", "1"]);
        let kept = fs::read_to_string(home.home().join("taxonomies/skills/1.tsv")).expect("kept");
        let labels: Vec<&str> = kept.lines().filter_map(|line| line.split('\t').nth(2)).collect();
        (labels.join("|"), report["notes"].to_string())
    };
    let long = format!("skill,names\nPress A,{}\n", "x".repeat(300));
    for (bytes, label, note) in [
        (&sample("taxonomy.xlsx")[..], "Coil loading", "[]"),
        (b"skill\nR\xfcsten der Presse\n", "Rüsten der Presse", "windows-1252"),
        (b"O*NET-SOC Code\tWorkplace Example\tElement ID\n29-1141.00\tWardplan\t2.E.1.a\n", "Wardplan", "[]"),
        (b"Our skills\n\nSkill name|Owner\nPress A, large|Ben\n", "Press A, large", "`Owner`"),
        ("skill\nRu\u{308}sten\n#REF!\n---\n".as_bytes(), "Rüsten", "rows 3-4"),
        (long.as_bytes(), "Press A", "names past the limits"),
    ] {
        let (labels, notes) = import(bytes);
        assert!(labels == label && notes.contains(note), "{labels} {notes}");
    }
    let (labels, _) = import("skill\nRüsten\nRösten\n".as_bytes());
    assert!(labels.contains("Rüsten") && labels.contains("Rösten"), "{labels}");
}

#[test]
fn a_taxonomy_may_be_larger_than_other_tables() {
    let home = Knack::new("plant");
    let (file, notes) = (home.file("skills"), "x".repeat(1_000_000));
    let rows: Vec<String> =
        (0..40).map(|n| format!("Press {n},{}\n", if n < 23 { "x" } else { notes.as_str() })).collect();
    let table = format!("skill,notes\n{}", rows.concat());
    assert!(Table::read(table.as_bytes(), &[], None).is_err_and(|e| e.message.contains("over 16 MiB")));
    fs::write(&file, table).expect("written");
    assert_eq!(home.json(&["skill", "import", &file, "--release", "1"])["skills"], 40);
}

#[test]
fn a_small_workbook_that_would_cost_much_work_is_refused() {
    let count = WORKBOOK_STRINGS_MAX + 1;
    let with_strings = |main: &str, workbook: &[u8], strings: &[u8], sheet: &[u8]| {
        let [main, links] = [format!("xl/{main}"), format!("xl/_rels/{main}.rels")];
        zipped(&[
            (main.as_str(), workbook),
            (links.as_str(), LINKS),
            ("xl/strings", strings),
            ("xl/sheet", sheet),
        ])
    };
    let strings = format!("<sst>{}</sst>", "<si/>".repeat(count));
    let binary_strings = record(19, &[&[0; 5]]).repeat(count);
    let binary_book = record(156, &[&[0; 8], &wide("1"), &wide("People")]);
    // Hidden rows take no memory.
    let hidden =
        "<row hidden='1'><c t='s'><v>0</v></c></row>".repeat(WORKBOOK_EXPANDED_BYTES_MAX / 1_000_000 + 1);
    let repeats = "<table-row visibility='collapse'><table-cell number-columns-repeated='1000'><p>TEXT</p></table-cell></table-row>"
        .replace("TEXT", &"a".repeat(10_000))
        .repeat(WORKBOOK_EXPANDED_BYTES_MAX / 10_000_000 + 1);
    let books = [
        with_strings("workbook.xml", b"<w><sheet name='A' r:id='1'/></w>", strings.as_bytes(), b"<w/>"),
        with_strings("workbook.bin", &binary_book, &binary_strings, &xlsb_sheet()),
        xlsx("0", &"a".repeat(1_000_000), format!("<w>{hidden}</w>").as_bytes()),
        zipped(&[("content.xml", format!("<d><table name='A'>{repeats}</table></d>").as_bytes())]),
    ];
    for (at, book) in books.iter().enumerate() {
        assert!(Table::read(book, &["name"], None).is_err_and(|e| e.message.contains("too large")), "{at}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_changed_workbook_is_read_or_refused(at: Index, byte: u8, format in "[0#?.,%/;E+ dmyhs\\[\\]$£\"\\\\_*@-]{1,12}", value in -1e6..1e7_f64) {
        let changed = |mut bytes: Vec<u8>| {
            *at.get_mut(&mut bytes) = byte;
            bytes
        };
        for book in [
            changed(sample("formats.xls")),
            xlsb(&changed(xlsb_sheet())),
            xlsx("0", "name", &changed(xlsx_sheet("<v>1</v>"))),
            zipped(&[("content.xml", &changed(ODS.into()))]),
        ] {
            let rows = Table::read(&book, &["name"], None).map(|table| table.texts("name").map_or(0, |cells| cells.len()));
            prop_assert!(rows.unwrap_or(0) <= 3);
        }
        let table = read(&xlsx(&format, "name", &xlsx_sheet(&format!("<v>{value}</v>"))));
        prop_assert!(table.columns()[0].contains("did") && table.columns()[1].contains("name"));
    }
}
