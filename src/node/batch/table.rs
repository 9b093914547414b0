//! A table of people: rows below a row that names the columns, whatever stands above and beside.

use std::collections::BTreeMap;

use encoding_rs::Encoding;
use knackmesh_protocol::{
    limits::{CSV_BYTES_MAX, CSV_ROWS_MAX},
    text::shown,
    time::Timestamp,
};

use super::{
    TableFault, cell, number,
    template::{DID, EMAIL},
    wording::entries,
};
use crate::{
    api::{
        Code,
        table::{RowKind, TableChoices},
    },
    files::{
        date::{self, Order},
        table::{ABOVE_MAX, Fits, Grid, TableError},
    },
};

/// How people call the columns that are known by name, in letters and digits alone.
const USUAL: [(&str, &[&str]); 2] = [
    (DID, &["did", "dids", "holderdid", "walletdid", "decentralizedidentifier"]),
    (
        EMAIL,
        &[
            "email",
            "mail",
            "emails",
            "emailaddress",
            "mailaddress",
            "eaddress",
            "emailadresse",
            "mailadresse",
            "courriel",
            "adresseemail",
            "adressemail",
            "correo",
            "correoelectronico",
            "correoelectrónico",
            "emailaddresses",
            "メールアドレス",
        ],
    ),
];

/// The heading of the column that marks rows with struck-through cells, and its mark.
const MARKS: &str = "Struck";
const MARK: &str = "crossed out";

/// A table and the names of its columns.
#[derive(Clone, Debug, Default)]
pub struct Table {
    grid: Grid,
    /// The row that names the columns.
    head: usize,
    columns: Vec<String>,
    /// The column that [`Table::mark_struck_rows`] added.
    marks: Option<usize>,
    /// The rows below it that are data, and the others.
    data: Vec<usize>,
    skipped: BTreeMap<usize, RowKind>,
}

/// Why bytes are no table.
#[derive(Debug)]
pub struct Unread {
    pub fault: TableFault,
    /// The table reader's error, if it had one.
    pub cause: Option<TableError>,
}

/// A column that is not there, or there twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Missing {
    Absent,
    Repeated,
}

impl Table {
    /// Reads a table for a template that fills its places from `wanted`, in the encoding that is named or that it shows.
    ///
    /// # Errors
    /// [`TableFault`] when there is no table, or too much of it.
    pub fn read(bytes: &[u8], wanted: &[&str], named: Option<&'static Encoding>) -> Result<Self, TableFault> {
        Self::read_by(bytes, named, &|row| fits(row, wanted), &TableChoices::default())
            .map_err(|unread| unread.fault)
    }

    /// Reads a table whose sheet and row of headings are chosen, or else the one that `fits` recognises.
    pub(super) fn read_by(
        bytes: &[u8],
        named: Option<&'static Encoding>,
        fits: Fits<'_>,
        choices: &TableChoices,
    ) -> Result<Self, Unread> {
        if bytes.len() > CSV_BYTES_MAX {
            let fault = TableFault::of_all(
                Code::TABLE_UNREADABLE,
                format!("the file has over {} MiB: export fewer columns, or split it", CSV_BYTES_MAX >> 20),
            );
            return Err(Unread { fault, cause: Some(TableError::TooLarge) });
        }
        let refuse = |e: TableError| Unread {
            fault: TableFault::of_all(Code::TABLE_UNREADABLE, e.to_string()),
            cause: Some(e),
        };
        let mut grid =
            Grid::read_sheet(bytes, named, fits, choices.sheet.as_deref(), CSV_ROWS_MAX + ABOVE_MAX)
                .map_err(refuse)?;
        let stated = choices
            .headings_row
            .map(|number| (0..grid.len()).take_while(|at| grid.number(*at) < number).count());
        let head = stated.unwrap_or_else(|| grid.find_head(fits));
        if head + 1 >= grid.len() {
            grid.notes.insert(0, "a header row and at least one data row are expected".to_owned());
            return Err(Unread {
                fault: TableFault::of_line(Code::TABLE_UNREADABLE, grid.line(head), grid.notes.join("; ")),
                cause: None,
            });
        }
        if grid.len() - head - 1 > CSV_ROWS_MAX {
            return Err(refuse(TableError::TooManyRows));
        }
        let columns = grid.cells(head).into_iter().map(str::to_owned).collect();
        Ok(Table {
            data: (head + 1..grid.len()).collect(),
            grid,
            head,
            columns,
            marks: None,
            skipped: BTreeMap::new(),
        })
    }

    /// Adds a column that marks the rows with struck-through cells, if there are any. Like every column that is not
    /// understood, it leaves open who counts.
    pub(super) fn mark_struck_rows(&mut self) {
        if self.rows().any(|row| self.grid.is_partly_struck(row)) {
            self.marks = Some(self.columns.len());
            self.columns.push(MARKS.to_owned());
        }
    }

    /// The columns' names.
    pub fn columns(&self) -> &[String] {
        &self.columns
    }

    /// The line that names them.
    pub fn head(&self) -> u64 {
        self.grid.line(self.head)
    }

    /// What must be said of how the table was read.
    pub fn notes(&self) -> &[String] {
        &self.grid.notes
    }

    /// The visible sheets of a workbook; first the one that was read.
    pub(super) fn sheets(&self) -> &[String] {
        &self.grid.sheets
    }

    /// The number that a spreadsheet gives to the row at `line`, where that is another: cells may hold several lines.
    pub fn row_at(&self, line: u64) -> Option<u64> {
        self.grid.row_at(line)
    }

    /// Where the column called `name` is.
    pub(super) fn column(&self, name: &str) -> Result<usize, Missing> {
        let columns: Vec<&str> = self.columns.iter().map(String::as_str).collect();
        position(&columns, name)
    }

    /// The cells of the column called `name`, or as people call it; `None` where there is none, or several.
    pub fn texts(&self, name: &str) -> Option<Vec<&str>> {
        let column = self.column(name).ok()?;
        Some(self.rows().map(|row| self.cell(row, column)).collect())
    }

    /// The lines with cells past the last heading, as an unquoted separator leaves them.
    #[doc(hidden)]
    pub fn overflowing(&self) -> Vec<u64> {
        self.rows().filter(|row| self.beyond(*row).is_some()).map(|row| self.line(row)).collect()
    }

    /// Reads a column's cells as instants, by their rows; a day without a time is its start in UTC.
    #[doc(hidden)]
    pub fn days(&self, column: usize) -> impl Fn(usize) -> Result<Timestamp, String> {
        self.days_in(column, None)
    }

    /// The same with an `order` of day and month for a column that shows none.
    #[doc(hidden)]
    pub fn days_in(
        &self,
        column: usize,
        order: Option<Order>,
    ) -> impl Fn(usize) -> Result<Timestamp, String> {
        let order = self.order(column).or(order);
        move |row| {
            let text = self.date(row, column);
            let refuse = || format!("`{}` is not a date: write 2026-06-30", shown(text));
            let (day, instant) = cell::instant(text, order).ok_or_else(refuse)??;
            instant.or_else(|| cell::start(day)).ok_or_else(refuse)
        }
    }

    /// Reads a column's cells as the numbers that they show: `87.5%` is 87.5.
    #[doc(hidden)]
    pub fn numbers(&self, column: usize) -> impl Fn(usize) -> Result<f64, String> {
        let mark = number::decimal_mark(self.rows().map(|row| self.cell(row, column)));
        move |row| number::measured(self.cell(row, column), self.stored_mark(row, column).or(mark))
    }

    /// The decimal mark of a workbook's cell such as `1,250`, as its stored number shows.
    #[doc(hidden)]
    pub fn stored_mark(&self, row: usize, column: usize) -> Option<char> {
        let is_small = self.grid.value(row, column)?.parse::<f64>().ok()?.abs() < 999.5;
        Some(if self.cell(row, column).contains(',') == is_small { ',' } else { '.' })
    }

    /// The number behind a cell whose format rounds it by a hundredth or more.
    #[doc(hidden)]
    pub fn unrounded(&self, row: usize, column: usize) -> Option<String> {
        let stored = format!("{:.2}", self.grid.value(row, column)?.parse::<f64>().ok()?);
        let digits =
            |text: &str| text.replace(|c: char| !c.is_ascii_digit(), "").trim_matches('0').to_owned();
        let shown = self.cell(row, column);
        (!shown.contains(':') && digits(shown) != digits(&stored)).then_some(stored)
    }

    /// What a workbook stores behind a cell, or else its text.
    pub(super) fn stored(&self, row: usize, column: usize) -> &str {
        self.grid.value(row, column).unwrap_or_else(|| self.cell(row, column))
    }

    /// The ISO date that a workbook stores behind a cell, or else its text.
    pub(super) fn date(&self, row: usize, column: usize) -> &str {
        let date = self.grid.value(row, column).filter(|value| value.parse::<f64>().is_err());
        date.unwrap_or_else(|| self.cell(row, column))
    }

    /// Takes rows out of the data, with a note.
    pub(super) fn skip(&mut self, reason: RowKind, mut rows: Vec<usize>) {
        rows.sort_unstable();
        rows.dedup();
        rows.retain(|row| !self.skipped.contains_key(row));
        self.skipped.extend(rows.iter().map(|row| (*row, reason)));
        self.data.retain(|row| rows.binary_search(row).is_err());
        self.grid.note_skipped(reason.phrase(), rows);
    }

    /// The rows that are no data, in their order.
    pub(super) fn skipped(&self) -> impl Iterator<Item = (usize, RowKind)> {
        let above = (0..self.head).map(|row| (row, RowKind::Preamble));
        above.chain(self.skipped.iter().map(|(row, reason)| (*row, *reason)))
    }

    pub(super) fn note(&mut self, note: String) {
        self.grid.notes.push(note);
    }

    /// The rows of data, by number.
    #[doc(hidden)]
    pub fn rows(&self) -> impl ExactSizeIterator<Item = usize> + Clone {
        self.data.iter().copied()
    }

    /// The number that a spreadsheet gives to a row.
    #[doc(hidden)]
    pub fn number(&self, row: usize) -> u64 {
        self.grid.number(row)
    }

    pub(super) fn headings_row(&self) -> u64 {
        self.number(self.head)
    }

    /// Whether an empty row stands above it.
    pub(super) fn follows_gap(&self, row: usize) -> bool {
        row > 0 && self.number(row) > self.number(row - 1) + 1
    }

    #[doc(hidden)]
    pub fn cells(&self, row: usize) -> Vec<&str> {
        self.grid.cells(row)
    }

    /// The line of a row.
    #[doc(hidden)]
    pub fn line(&self, row: usize) -> u64 {
        self.grid.line(row)
    }

    /// A cell of a row; empty where there is none.
    #[doc(hidden)]
    pub fn cell(&self, row: usize, column: usize) -> &str {
        match self.marks {
            Some(marks) if marks == column && self.grid.is_partly_struck(row) => MARK,
            Some(marks) if marks == column => "",
            _ => self.grid.cell(row, column),
        }
    }

    /// Cells of a row that are in no column.
    #[doc(hidden)]
    pub fn beyond(&self, row: usize) -> Option<&str> {
        let cells = self.grid.cells(row);
        cells.get(self.marks.unwrap_or(self.columns.len())..)?.iter().find(|cell| !cell.is_empty()).copied()
    }

    /// The order in which the dates of a column are written, where it shows.
    pub(super) fn order(&self, column: usize) -> Option<Order> {
        date::order(self.dates(column))
    }

    /// A column's cells as the dates that they may be.
    #[doc(hidden)]
    pub fn dates(&self, column: usize) -> impl Iterator<Item = date::Written> {
        self.rows().map(move |row| date::read(self.date(row, column)))
    }

    /// Why a column that is needed is not there, and which one is meant for it, perhaps.
    pub(super) fn lacks(&self, column: &str, why: Missing) -> String {
        if why == Missing::Repeated {
            return format!("two columns are called `{}`: rename one", shown(column));
        }
        let named: Vec<String> =
            self.columns.iter().filter(|name| !name.is_empty()).map(|name| shown(name)).collect();
        format!("there is no column `{}`, but `{}`", shown(column), named.join("`, `"))
    }
}

/// How many of `did`, `email` and the wanted columns a row names.
pub(super) fn fits(row: &[&str], wanted: &[&str]) -> usize {
    let needed = [DID, EMAIL].iter().chain(wanted.iter().filter(|name| **name != DID));
    needed.filter(|name| position(row, name).is_ok()).count()
}

/// Where `name` is among names as people write them: as it is written, or else but for case, blanks and signs.
fn position(columns: &[&str], name: &str) -> Result<usize, Missing> {
    let of = |is_it: &dyn Fn(&str) -> bool| {
        let mut found = columns.iter().enumerate().filter(|(_, column)| is_it(column)).map(|(at, _)| at);
        match (found.next(), found.next()) {
            (Some(at), None) => Ok(at),
            (Some(_), Some(_)) => Err(Missing::Repeated),
            (None, _) => Err(Missing::Absent),
        }
    };
    let plain = plain(name);
    let usual = USUAL.iter().find(|(known, _)| *known == name).map(|(_, usual)| *usual).unwrap_or_default();
    let readings: [&dyn Fn(&str) -> bool; 4] = [
        &|column| column == name,
        &|column| !plain.is_empty() && self::plain(column) == plain,
        &|column| {
            let column = self::plain(column);
            usual.iter().copied().flat_map(entries).any(|own| own == column)
        },
        &|column| name == EMAIL && is_qualified_email(&self::plain(column)),
    ];
    readings.into_iter().map(of).find(|found| *found != Err(Missing::Absent)).unwrap_or(Err(Missing::Absent))
}

/// Whether a heading such as `Work email` names the person's own address, unlike `Manager email`.
fn is_qualified_email(plain: &str) -> bool {
    const OWN: [&str; 8] =
        ["work", "business", "personal", "primary", "student", "employee", "learner", "participant"];
    plain.trim_end_matches("address").strip_suffix("email").is_some_and(|whose| OWN.contains(&whose))
}

/// Letters and digits alone, in lower case.
pub(super) fn plain(name: &str) -> String {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    fn table(text: &str) -> Result<Table, TableFault> {
        Table::read(text.as_bytes(), &["name", "Course no."], None)
    }

    #[test]
    fn columns_are_found_below_a_title_and_by_what_people_call_them() {
        for text in [
            "did,name,Course no.,email\na,Ada,7,a@x.org\n",
            "DID;NAME;course_no;E-Mail\na;Ada;7;a@x.org\n",
            "People of 2026\n\nPrinted by,Ben\nWallet DID,Name,Course No,Mail address\na,Ada,7,a@x.org\n",
            ",did,name,Course no.,,e-mail,\n,a,Ada,7,,a@x.org,\n",
        ] {
            let table = table(text).unwrap();
            let row = table.rows().next().unwrap();
            let cell = |name: &str| table.cell(row, table.column(name).unwrap());
            assert_eq!([DID, "name", "Course no.", EMAIL].map(cell), ["a", "Ada", "7", "a@x.org"], "{text}");
        }
    }

    #[test]
    fn what_is_no_table_is_refused() {
        for text in ["", "did,name\n", "\n\n,,\n"] {
            assert!(table(text).unwrap_err().message.contains("header"), "{text:?}");
        }
        let tall = format!("did\n{}", "a\n".repeat(CSV_ROWS_MAX + 1));
        assert!(table(&tall).unwrap_err().message.contains("split the table"));
        let table = table("did,name,Name\na,b,c\n").unwrap();
        assert_eq!(table.column("name"), Ok(1));
        assert_eq!(table.column("NAME"), Err(Missing::Repeated));
        assert_eq!(table.column("level"), Err(Missing::Absent));
    }

    #[test]
    fn up_to_19_title_rows_are_skipped_and_named() {
        let below =
            |titles: usize| table(&("Class of 2026,\n".repeat(titles) + "did,name\na,Ada\n")).unwrap();
        assert_eq!(below(19).texts("name"), Some(vec!["Ada"]));
        assert_eq!(below(19).notes(), ["skipped above the headings: rows 1-19"]);
        assert_eq!(below(20).texts("name"), None);
    }

    #[test]
    fn a_table_may_have_16_mib() {
        // Short rows first: the search for the headings is slow on long cells.
        let mut text = format!("did,name\n{}", "a,Ada\n".repeat(ABOVE_MAX));
        text.push_str(&format!("a,{}\n", "x".repeat(1_000_000)).repeat(16));
        text.push_str("b,");
        text.push_str(&"x".repeat((16 << 20) - text.len()));
        assert_eq!(table(&text).unwrap().rows().len(), ABOVE_MAX + 17);
        text.push('x');
        assert!(table(&text).unwrap_err().message.contains("over 16 MiB"));
    }

    #[test]
    fn a_total_is_no_person() {
        let table = table("did,name,score\na,Ada,3\n,Total:,3\n,,3.5\n,Ben,\n").unwrap();
        assert_eq!(
            table.rows().map(|row| table.is_total(row)).collect::<Vec<_>>(),
            [false, true, true, false]
        );
    }
}
