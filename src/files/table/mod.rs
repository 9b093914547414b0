//! The one table reader: CSV in any encoding and with any separator, or a sheet of a workbook as it is displayed.
//!
//! Whatever is left out or assumed is named in [`Grid::notes`]. Reasons: `docs/dev/decisions/reading.md`.

mod markup;
mod number_format;
mod ods;
mod package;
mod record;
mod row_set;
pub mod spreadsheet;
mod workbook;
pub mod writer;
mod xls;
mod xlsb;
mod xlsx;

use std::io::Read;

use encoding_rs::Encoding;
use knackmesh_protocol::limits::{CSV_ROWS_MAX, TABLE_MEMORY_BYTES_MAX, TABLE_RECORD_BYTES_MAX};

pub(crate) use self::row_set::RowSet;
use super::encoding;

/// Says how many of the wanted columns a row names.
pub type Fits<'f> = &'f dyn Fn(&[&str]) -> usize;

/// Why a file gives no table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TableError {
    #[error("it is neither a text in a known encoding nor a workbook; save it as CSV UTF-8")]
    NotText,
    #[error("a workbook that is damaged or protected; save it anew, or as CSV UTF-8")]
    Damaged,
    #[error("the workbook has no visible cells; hidden sheets and rows are not read")]
    NothingVisible,
    #[error(
        "the table or one of its rows is too large to read; copy the cells that you need into a new file"
    )]
    TooLarge,
    #[error("more than {CSV_ROWS_MAX} rows; split the table")]
    TooManyRows,
    #[error("it is a web page without a table; open it in your spreadsheet program, and save it as .xlsx")]
    WebPage,
    #[error("it is a PDF document, which has no cells; export the table as CSV or .xlsx")]
    Pdf,
    #[error("line {0} has a quotation mark that is never closed")]
    OpenQuote(u64),
}

/// Whether a file starts like a workbook: as a zip archive or a compound file.
pub fn is_workbook(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xd0\xcf\x11\xe0")
}

/// Whether a text is what spreadsheets show instead of a value: `#N/A`, `#BEZUG!`, `########`, `Err:502`.
pub fn is_error(text: &str) -> bool {
    let is_code = |c: char| c.is_uppercase() || c.is_ascii_digit() || "/!?¡¿#".contains(c);
    let of_excel = text.strip_prefix('#').is_some_and(|rest| {
        let is_named = rest.ends_with(['!', '?', '#']) || ["N/A", "NV", "N/D", "N/V", "ND"].contains(&rest);
        rest.len() >= 2 && is_named && rest.chars().all(is_code)
    });
    of_excel
        || text
            .strip_prefix("Err:")
            .is_some_and(|code| !code.is_empty() && code.bytes().all(|b| b.is_ascii_digit()))
}

/// Rows that may stand above the names of the columns.
pub const ABOVE_MAX: usize = 20;

/// What may separate cells; of equals the first.
const SEPARATORS: [u8; 4] = *b",;\t|";

/// Rows of cells. Rows without content are left out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Grid {
    texts: Strings,
    /// The stored numbers and dates of a workbook, and the index of each one's cell.
    values: Strings,
    valued: Vec<usize>,
    rows: Vec<Place>,
    /// The rows in which some cells are struck through, ascending. Those with no other cell are left out.
    partly_struck: Vec<usize>,
    /// What must be said of how it was read.
    pub notes: Vec<String>,
    /// The visible sheets of a workbook; first the one that was read.
    pub sheets: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Place {
    /// The line of the file, as an editor counts; of a workbook, the row.
    line: u64,
    /// The row, as a spreadsheet counts.
    row: u64,
    /// Its first cell.
    first: usize,
}

impl Grid {
    /// Reads a file. `fits` says how well a row names the columns that are needed: by that the separator and the sheet are chosen.
    pub fn read(
        bytes: &[u8],
        named: Option<&'static Encoding>,
        fits: Fits<'_>,
        rows_max: usize,
    ) -> Result<Self, TableError> {
        Self::read_sheet(bytes, named, fits, None, rows_max)
    }

    /// The same, of the named sheet if the workbook has it.
    pub fn read_sheet(
        bytes: &[u8],
        named: Option<&'static Encoding>,
        fits: Fits<'_>,
        sheet: Option<&str>,
        rows_max: usize,
    ) -> Result<Self, TableError> {
        if is_workbook(bytes) {
            return workbook::read(fits, sheet, rows_max, |book| workbook::unpack(bytes, book));
        }
        if crate::document::pdf::is_one(bytes) {
            return Err(TableError::Pdf);
        }
        let decoded = encoding::decode(bytes, named).map_err(|_| TableError::NotText)?;
        if markup::is_one(&decoded.text) {
            return workbook::read(fits, sheet, rows_max, |book| markup::read(&decoded.text, book));
        }
        let mut text = decoded.text.as_str();
        let mut lines_before = 0;
        let mut separators = SEPARATORS.to_vec();
        // Excel says in a first line what separates the cells.
        let first = text.lines().next().unwrap_or_default();
        if let Some([separator]) = first.trim().trim_matches('"').strip_prefix("sep=").map(str::as_bytes) {
            separators = vec![*separator];
            text = text.split_once('\n').map_or("", |(_, rest)| rest);
            lines_before = 1;
        }
        let head = |separator: u8| {
            let mut head = Grid::default();
            // What is wrong is told when all is read.
            let _ = head.fill(text, separator, lines_before, ABOVE_MAX);
            let rows = 0..head.len();
            rows.map(|at| (fits(&head.cells(at)), head.cells(at).len())).max().unwrap_or_default()
        };
        let best = separators.iter().rev().max_by_key(|separator| head(**separator)).copied().unwrap_or(b',');
        let mut grid = Grid::default();
        grid.fill(text, best, lines_before, rows_max)?;
        if let Some(code_page) = decoded.guessed {
            let sample = grid.sample().unwrap_or_default();
            grid.notes.push(format!(
                "the table is not in Unicode and was read as {code_page}, so that it says `{sample}`; if that is wrong, save it as CSV UTF-8 (`issue batch` also takes --encoding)"
            ));
        }
        Ok(grid)
    }

    /// A cell that is not in English letters alone.
    fn sample(&self) -> Option<String> {
        let cells = (0..self.len()).flat_map(|at| self.cells(at));
        cells.into_iter().find(|cell| !cell.is_ascii()).map(|cell| cell.chars().take(40).collect())
    }

    fn fill(
        &mut self,
        text: &str,
        separator: u8,
        lines_before: u64,
        rows_max: usize,
    ) -> Result<(), TableError> {
        // The csv crate lets an open quotation mark swallow all later rows. It then swallows this last row, too.
        const END: &str = "\n\0end";
        let mut reader = csv::ReaderBuilder::new()
            .has_headers(false)
            .flexible(true)
            .delimiter(separator)
            .from_reader(text.trim_end_matches('\u{1a}').as_bytes().chain(END.as_bytes()).take(0));
        let mut record = csv::StringRecord::new();
        let mut lines = Lines { bytes: text.as_bytes(), at: 0, line: lines_before + 1 };
        let mut within = 0;
        loop {
            reader.get_mut().set_limit(TABLE_RECORD_BYTES_MAX as u64);
            let has_row = reader.read_record(&mut record);
            if reader.get_ref().limit() == 0 || self.bytes() > TABLE_MEMORY_BYTES_MAX {
                return Err(TableError::TooLarge);
            }
            if !has_row.map_err(|_| TableError::NotText)? {
                return Ok(());
            }
            let line = lines.at(record.position().map_or(0, csv::Position::byte));
            if record.as_slice().ends_with(END) {
                return Err(TableError::OpenQuote(line));
            }
            if record.as_slice() != END.trim_start() {
                self.push(line, line - within, record.iter().map(|text| (text, None)));
            }
            if self.len() > rows_max {
                return Err(TableError::TooManyRows);
            }
            within += record.as_slice().matches('\n').count() as u64;
        }
    }

    /// Adds a row of texts with their stored values, unless it is empty.
    fn push<'c>(
        &mut self,
        line: u64,
        row: u64,
        cells: impl Iterator<Item = (&'c str, Option<&'c str>)> + Clone,
    ) {
        if cells.clone().all(|(text, _)| trimmed(text).is_empty()) {
            return;
        }
        self.rows.push(Place { line, row, first: self.texts.ends.len() });
        for (text, value) in cells {
            if let Some(value) = value {
                self.valued.push(self.texts.ends.len());
                self.values.push(value);
            }
            self.texts.push(trimmed(text));
        }
    }

    fn bytes(&self) -> usize {
        let indices = self.texts.ends.len() + 2 * self.valued.len() + self.partly_struck.len();
        self.texts.text.len()
            + self.values.text.len()
            + indices * size_of::<usize>()
            + size_of_val(self.rows.as_slice())
    }

    /// The row of headings: the first of those that fit best, and no title if none does. The rows above it are noted as skipped.
    pub fn find_head(&mut self, fits: Fits<'_>) -> usize {
        let fitness = |at: &usize| {
            let cells = self.cells(*at);
            let fit = fits(&cells);
            (fit, fit == 0 && cells.iter().filter(|cell| !cell.is_empty()).count() > 2)
        };
        let head = (0..self.len().min(ABOVE_MAX)).rev().max_by_key(fitness).unwrap_or_default();
        self.note_skipped("above the headings", 0..head);
        head
    }

    /// Notes that these rows were skipped, and why.
    pub fn note_skipped(&mut self, why: &str, rows: impl IntoIterator<Item = usize>) {
        let mut skipped = RowSet::default();
        rows.into_iter().filter_map(|at| self.rows.get(at)).for_each(|place| skipped.add(place.row, 1));
        if skipped.count() > 0 {
            self.notes.push(format!("skipped {why}: {skipped}"));
        }
    }

    /// How many rows there are.
    #[allow(clippy::len_without_is_empty, reason = "no caller asks")]
    pub fn len(&self) -> usize {
        self.rows.len()
    }

    /// The line of a row.
    pub fn line(&self, at: usize) -> u64 {
        self.rows.get(at).map_or(1, |place| place.line)
    }

    /// The number that a spreadsheet gives to a row.
    pub fn number(&self, at: usize) -> u64 {
        self.rows.get(at).map_or(1, |place| place.row)
    }

    /// The number that a spreadsheet gives to the row at `line`, where that is another.
    pub fn row_at(&self, line: u64) -> Option<u64> {
        let at = self.rows.binary_search_by_key(&line, |place| place.line).ok()?;
        Some(self.rows[at].row).filter(|row| *row != line)
    }

    /// Whether some cells of a row are struck through.
    pub fn is_partly_struck(&self, at: usize) -> bool {
        self.partly_struck.binary_search(&at).is_ok()
    }

    /// The cells of a row.
    pub fn cells(&self, at: usize) -> Vec<&str> {
        self.span(at).filter_map(|cell| self.texts.get(cell)).collect()
    }

    /// One of them, empty where the row ends before it.
    pub fn cell(&self, at: usize, column: usize) -> &str {
        self.span(at).nth(column).and_then(|cell| self.texts.get(cell)).unwrap_or_default()
    }

    /// The number or ISO 8601 date that a workbook stores behind a cell's text.
    pub fn value(&self, at: usize, column: usize) -> Option<&str> {
        self.values.get(self.valued.binary_search(&self.span(at).nth(column)?).ok()?)
    }

    fn span(&self, at: usize) -> std::ops::Range<usize> {
        let first = |at: usize| self.rows.get(at).map_or(self.texts.ends.len(), |place| place.first);
        first(at)..first(at + 1)
    }
}

/// Many strings in one allocation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Strings {
    text: String,
    ends: Vec<usize>,
}

impl Strings {
    fn push(&mut self, text: &str) {
        self.text.push_str(text);
        self.ends.push(self.text.len());
    }

    fn get(&self, index: usize) -> Option<&str> {
        let end = *self.ends.get(index)?;
        self.text.get(index.checked_sub(1).map_or(0, |before| self.ends[before])..end)
    }
}

/// A cell without what is not seen around it. Spreadsheets write `="007"` where a text must not become a number.
fn trimmed(cell: &str) -> &str {
    let is_unseen = |c: char| {
        c.is_whitespace()
            || matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{feff}')
    };
    let cell = cell.trim_matches(is_unseen);
    cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"')).unwrap_or(cell)
}

/// Counts lines, as an editor does.
struct Lines<'a> {
    bytes: &'a [u8],
    at: usize,
    line: u64,
}

impl Lines<'_> {
    /// The line of the record that begins after `start`, where the one before it ended: empty lines may come between.
    fn at(&mut self, start: u64) -> u64 {
        let start = usize::try_from(start).unwrap_or(usize::MAX);
        while let Some(byte) = self.bytes.get(self.at) {
            if self.at >= start && !matches!(byte, b'\r' | b'\n') {
                break;
            }
            self.line +=
                u64::from(*byte == b'\n' || (*byte == b'\r' && self.bytes.get(self.at + 1) != Some(&b'\n')));
            self.at += 1;
        }
        self.line
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::io::{Cursor, Write};

    use proptest::prelude::*;
    use zip::{ZipWriter, write::SimpleFileOptions};

    use super::*;

    fn fits(row: &[&str]) -> usize {
        row.iter().filter(|cell| ["did", "name"].contains(cell)).count()
    }

    fn rows(bytes: &[u8]) -> Vec<Vec<String>> {
        let grid = Grid::read(bytes, None, &fits, CSV_ROWS_MAX).unwrap();
        (0..grid.len()).map(|at| grid.cells(at).into_iter().map(str::to_owned).collect()).collect()
    }

    #[test]
    fn tables_are_read_however_they_were_saved() {
        let expected = [["did", "name"], ["a", "Müller, Jörg"]];
        for text in [
            "did,name\na,\"Müller, Jörg\"\n",
            "did;name\r\na;Müller, Jörg\r\n",
            "did\tname\na\tMüller, Jörg",
            "sep=|\ndid|name\na|Müller, Jörg",
            "\n , \n\u{a0}did\u{200b} ,name\n,,\na,\"Müller, Jörg\"",
        ] {
            assert_eq!(rows(text.as_bytes()), expected, "{text:?}");
            let utf_16: Vec<u8> =
                format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
            assert_eq!(rows(&utf_16), expected, "{text:?}");
        }
        let windows =
            encoding::named("windows-1252").unwrap().encode("did;name\na;Müller, Jörg").0.into_owned();
        assert_eq!(rows(&windows), expected);
        let grid = Grid::read(&windows, None, &fits, CSV_ROWS_MAX).unwrap();
        assert!(
            grid.notes[0].contains("windows-1252") && grid.notes[0].contains("Müller"),
            "{:?}",
            grid.notes
        );
        assert_eq!(rows(b"did;name;Name, Vorname\na;Ada;x")[0], ["did", "name", "Name, Vorname"]);
        assert_eq!(rows(b"did\n=\"007\"")[1], ["007"]);
    }

    #[test]
    fn lines_are_those_of_an_editor_and_rows_those_of_a_spreadsheet() {
        let grid = Grid::read(b"sep=,\ndid\na\n\n\"b\nb\"\nc", None, &fits, CSV_ROWS_MAX).unwrap();
        let lines: Vec<_> = (0..grid.len()).map(|at| (grid.line(at), grid.row_at(grid.line(at)))).collect();
        assert_eq!(lines, [(2, None), (3, None), (5, None), (7, Some(6))]);
    }

    /// A workbook with one sheet of these rows, which are XML.
    fn workbook(rows: &str) -> Vec<u8> {
        let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
        let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
        let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        let package = "http://schemas.openxmlformats.org/package/2006/relationships";
        for (name, text) in [
            (
                "_rels/.rels",
                format!(
                    r#"<Relationships xmlns="{package}"><Relationship Id="rId1" Type="{office}/officeDocument" Target="xl/workbook.xml"/></Relationships>"#
                ),
            ),
            (
                "xl/workbook.xml",
                format!(
                    r#"<workbook xmlns="{main}" xmlns:r="{office}"><sheets><sheet name="People" sheetId="1" r:id="rId1"/></sheets></workbook>"#
                ),
            ),
            (
                "xl/_rels/workbook.xml.rels",
                format!(
                    r#"<Relationships xmlns="{package}"><Relationship Id="rId1" Type="{office}/worksheet" Target="worksheets/sheet1.xml"/><Relationship Id="rId2" Type="{office}/styles" Target="styles.xml"/></Relationships>"#
                ),
            ),
            (
                "xl/styles.xml",
                format!(
                    r#"<styleSheet xmlns="{main}"><cellXfs count="2"><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>"#
                ),
            ),
            (
                "xl/worksheets/sheet1.xml",
                format!(r#"<worksheet xmlns="{main}"><sheetData>{rows}</sheetData></worksheet>"#),
            ),
        ] {
            writer.start_file(name, SimpleFileOptions::default()).unwrap();
            writer.write_all(text.as_bytes()).unwrap();
        }
        writer.finish().unwrap().into_inner()
    }

    #[test]
    fn a_workbook_is_read_as_it_is_seen() {
        let text = |at: &str, text: &str| format!(r#"<c r="{at}" t="inlineStr"><is><t>{text}</t></is></c>"#);
        let book = workbook(&format!(
            r#"<row r="1">{}</row><row r="3">{}{}</row><row r="4">{}<c r="B4"><v>4</v></c><c r="C4"><v>0.30000000000000004</v></c><c r="D4" s="1"><v>46203</v></c><c r="E4" t="e"><v>#N/A</v></c></row><row r="1048576"><c r="XFD1048576"><v>1</v></c></row>"#,
            text("A1", "Course of 2026"),
            text("A3", "did"),
            text("B3", "name"),
            text("A4", "a"),
        ));
        assert_eq!(
            rows(&book),
            [vec!["Course of 2026"], vec!["did", "name"], vec!["a", "4", "0.3", "2026-06-30", "#N/A"]]
        );
        assert_eq!(Grid::read(&book, None, &fits, CSV_ROWS_MAX).unwrap().line(2), 4);
        assert!(
            Grid::read(&book[..200], None, &fits, CSV_ROWS_MAX).unwrap_err().to_string().contains("workbook")
        );
    }

    #[test]
    fn web_pages_and_xml_are_read_as_workbooks() {
        let expected = [vec!["did", "", "name"], vec!["a", "x", "Ada & Ben"], vec!["", "", "Cleo"]];
        let page = "<html><style>td { }</style><table><tr><td>Menu</table><table><tr><th colspan=2>did<th>name\
            <tr><td rowspan=2>a<td>x<td><b>Ada</b>\n &amp; Ben<tr><td><td>Cleo</table>";
        let xml = r#"<?xml version="1.0"?><Workbook><Worksheet ss:Name="List"><Table>
            <Row><Cell><Data>did</Data></Cell><Cell ss:Index="3"><Data>name</Data></Cell></Row>
            <Row><Cell><Data>a</Data><Comment><Data>late</Data></Comment></Cell><Cell><Data>x</Data></Cell><Cell><Data>Ada &amp; Ben</Data></Cell></Row>
            <Row ss:Hidden="1"><Cell><Data>b</Data></Cell></Row><Row><Cell/><Cell/><Cell><Data>Cleo</Data></Cell></Row></Table></Worksheet></Workbook>"#;
        for text in [page, xml] {
            assert_eq!(rows(text.as_bytes()), expected, "{text}");
        }
        let page = "<table><tr><td>name<tr><td><s>Ada</s><tr style='text-decoration: line-through'><td>Ben<tr><td>Cleo";
        let xml = r#"<Workbook><Style ss:ID="x"><Font ss:StrikeThrough="1"/></Style><Table><Row><Cell><Data>name</Data></Cell></Row>
            <Row><Cell ss:StyleID="x"><Data>Ada</Data></Cell></Row><Row><Cell><Data>Cleo</Data></Cell></Row></Table></Workbook>"#;
        for text in [page, xml] {
            assert_eq!(rows(text.as_bytes()), [["name"], ["Cleo"]], "{text}");
        }
        let refused = |text: &str| Grid::read(text.as_bytes(), None, &fits, CSV_ROWS_MAX).unwrap_err();
        assert_eq!(["<html><frameset>", "%PDF-1.7"].map(refused), [TableError::WebPage, TableError::Pdf]);
    }

    #[test]
    fn what_is_too_large_is_refused() {
        let tall = format!("did\n{}", "a\n".repeat(CSV_ROWS_MAX + ABOVE_MAX + 1));
        assert!(
            Grid::read(tall.as_bytes(), None, &fits, CSV_ROWS_MAX).unwrap_err().to_string().contains("split")
        );
        assert!(
            Grid::read(&vec![b'a'; TABLE_RECORD_BYTES_MAX + 1], None, &fits, CSV_ROWS_MAX)
                .unwrap_err()
                .to_string()
                .contains("too large")
        );
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::with_cases(64) })]

        #[test]
        fn cells_come_out_as_they_went_in(cells in prop::collection::vec(prop::collection::vec("[a-z,;\"\n\té ]{0,6}x", 2), 1..6)) {
            let mut writer = csv::Writer::from_writer(Vec::new());
            writer.write_record(["did", "name"]).unwrap();
            cells.iter().for_each(|row| writer.write_record(row).unwrap());
            let read = rows(&writer.into_inner().unwrap());
            let expected: Vec<Vec<String>> = cells.iter().map(|row| row.iter().map(|c| trimmed(c).to_owned()).collect()).collect();
            prop_assert_eq!(&read[1..], expected.as_slice());
        }

        #[test]
        fn any_markup_is_a_table_or_none(text in "(<table>|</table>|<tr>|<td>|<td rowspan=4294967295 colspan=9999>|<Cell ss:Index=0/>|<Row ss:Index=4294967295>|é|<){0,12}") {
            let grid = Grid::read(format!("<html>{text}").as_bytes(), None, &fits, CSV_ROWS_MAX);
            prop_assert!(grid.is_err() || grid.is_ok_and(|grid| grid.len() <= 12));
        }

        #[test]
        fn any_bytes_are_a_table_or_none(bytes in prop::collection::vec(any::<u8>(), 0..80), at in 0..1200_usize) {
            let _ = Grid::read(&bytes, None, &fits, CSV_ROWS_MAX);
            let mut book = workbook("<row r=\"1\"><c r=\"A1\"><v>1</v></c></row>");
            if let Some(byte) = book.get_mut(at) {
                *byte ^= 0x55;
            }
            let _ = Grid::read(&book, None, &fits, CSV_ROWS_MAX);
        }
    }
}
