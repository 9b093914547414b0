//! The state that all workbook formats share: strings, styles, the choice of a sheet, and notes on what was left out.
//!
//! A format's reader streams sheets, rows and cells into [`Workbook`]. Only visible cells with content take memory.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    limits::{
        TABLE_MEMORY_BYTES_MAX, WORKBOOK_COLUMNS_MAX, WORKBOOK_ENTRIES_MAX, WORKBOOK_EXPANDED_BYTES_MAX,
        WORKBOOK_NAME_BYTES_MAX, WORKBOOK_STRINGS_MAX,
    },
    text::shown,
};

use super::{
    ABOVE_MAX, Fits, Grid, RowSet, Strings, TableError, number_format::Styles, ods, package::Package, xls,
    xlsb, xlsx,
};

/// A cell as it is displayed, and the number or ISO 8601 date behind it.
#[derive(Clone, Debug, Default)]
pub(super) struct Cell {
    pub text: String,
    pub value: Option<String>,
}

impl Cell {
    pub fn text(text: impl Into<String>) -> Self {
        Cell { text: text.into(), value: None }
    }

    pub fn boolean(value: bool) -> Self {
        Cell::text(if value { "TRUE" } else { "FALSE" })
    }

    /// A formula that was saved without its result. It reads as a spreadsheet error.
    pub fn uncalculated() -> Self {
        Cell::text("#UNCALCULATED!")
    }
}

#[derive(Default)]
struct Sheet {
    name: String,
    grid: Grid,
    fit: usize,
    is_too_long: bool,
    hidden_rows: RowSet,
    struck_rows: RowSet,
    partly_struck_rows: RowSet,
    wide_rows: RowSet,
    merged_rows: RowSet,
    hidden_columns: BTreeSet<usize>,
}

/// A workbook while it is read. Rows and columns count from 0.
pub(super) struct Workbook<'f> {
    pub styles: Styles,
    strings: Strings,
    string_count: usize,
    fits: Fits<'f>,
    wanted: Option<&'f str>,
    rows_max: usize,
    bytes: usize,
    expanded_bytes: usize,
    /// Every sheet, and whether it is hidden.
    names: Vec<(String, bool)>,
    best: Option<Sheet>,
    sheet: Sheet,
    row: Vec<Cell>,
    row_bytes: usize,
    is_row_wide: bool,
    /// Whether the row has a cell with struck-through text, and one without.
    has_struck: bool,
    has_plain: bool,
}

/// Reads the visible sheet that is `wanted`, or else the one whose headings fit best; of equals, the first.
pub(super) fn read(
    fits: Fits<'_>,
    wanted: Option<&str>,
    rows_max: usize,
    fill: impl FnOnce(&mut Workbook<'_>) -> Result<(), TableError>,
) -> Result<Grid, TableError> {
    let mut book = Workbook {
        styles: Styles::default(),
        strings: Strings::default(),
        string_count: 0,
        fits,
        wanted,
        rows_max,
        bytes: 0,
        expanded_bytes: 0,
        names: Vec::new(),
        best: None,
        sheet: Sheet::default(),
        row: Vec::new(),
        row_bytes: 0,
        is_row_wide: false,
        has_struck: false,
        has_plain: false,
    };
    fill(&mut book)?;
    book.finish()
}

/// Streams the sheets of a zip archive or a compound file.
pub(super) fn unpack(bytes: &[u8], book: &mut Workbook<'_>) -> Result<(), TableError> {
    if !bytes.starts_with(b"PK") {
        return xls::read(bytes, book);
    }
    let mut package = Package::open(bytes)?;
    if package.has("content.xml") {
        ods::read(&mut package, book)
    } else {
        let main = package.main_part()?;
        let read = if main.ends_with(".bin") { xlsb::read } else { xlsx::read };
        read(&mut package, &main, book)
    }
}

/// Checks that a list with `len` entries may take one more with these names.
pub(super) fn check_entry(len: usize, names: &[&str]) -> Result<(), TableError> {
    let fits = len < WORKBOOK_ENTRIES_MAX && names.iter().all(|name| name.len() <= WORKBOOK_NAME_BYTES_MAX);
    if fits { Ok(()) } else { Err(TableError::TooLarge) }
}

impl Workbook<'_> {
    /// Counts memory against the limit.
    pub fn charge(&mut self, bytes: usize) -> Result<(), TableError> {
        self.bytes += bytes;
        if self.bytes + self.row_bytes > TABLE_MEMORY_BYTES_MAX { Err(TableError::TooLarge) } else { Ok(()) }
    }

    /// Counts what is copied, even if it is not kept.
    fn expand(&mut self, bytes: usize) -> Result<(), TableError> {
        self.expanded_bytes += bytes;
        if self.expanded_bytes > WORKBOOK_EXPANDED_BYTES_MAX { Err(TableError::TooLarge) } else { Ok(()) }
    }

    pub fn add_string(&mut self, text: &str) -> Result<(), TableError> {
        self.string_count += 1;
        if self.string_count > WORKBOOK_STRINGS_MAX {
            return Err(TableError::TooLarge);
        }
        self.charge(text.len() + size_of::<usize>())?;
        self.strings.push(text);
        Ok(())
    }

    pub fn string(&self, style: usize, index: usize) -> Result<Cell, TableError> {
        self.strings.get(index).map(|text| self.styles.text(style, text)).ok_or(TableError::Damaged)
    }

    /// Ends the previous sheet. The caller sends no rows of a hidden one.
    pub fn begin_sheet(&mut self, name: &str, is_hidden: bool) -> Result<(), TableError> {
        check_entry(self.names.len(), &[name])?;
        self.end_sheet();
        self.sheet.name = shown(name);
        if self.wanted.is_some_and(|wanted| wanted.trim().to_lowercase() == self.sheet.name.to_lowercase()) {
            self.sheet.fit = usize::MAX;
        }
        self.names.push((shown(name), is_hidden));
        Ok(())
    }

    fn end_sheet(&mut self) {
        let is_better = self.is_better();
        let sheet = std::mem::take(&mut self.sheet);
        if is_better && sheet.grid.len() > 0 {
            self.best = Some(sheet);
        }
    }

    fn is_better(&self) -> bool {
        self.best.as_ref().is_none_or(|best| self.sheet.fit > best.fit)
    }

    pub fn hide_columns(&mut self, first: usize, last: usize) -> Result<(), TableError> {
        let columns = first..last.min(WORKBOOK_COLUMNS_MAX) + 1;
        self.expand(columns.len() * size_of::<Cell>())?;
        self.sheet.hidden_columns.extend(columns);
        Ok(())
    }

    /// Records cells that are merged from row `first` to row `last`.
    pub fn merge(&mut self, first: usize, last: usize) {
        if last > first {
            self.sheet.merged_rows.add(first as u64 + 1, (last - first) as u64 + 1);
        }
    }

    /// Puts a cell into the current row, in `count` adjacent columns.
    pub fn put(
        &mut self,
        column: usize,
        count: usize,
        cell: &Cell,
        is_struck: bool,
    ) -> Result<(), TableError> {
        if cell.text.trim().is_empty() || column >= WORKBOOK_COLUMNS_MAX {
            self.is_row_wide |= !cell.text.trim().is_empty();
            return self.expand(cell.text.len());
        }
        self.has_struck |= is_struck;
        self.has_plain |= !is_struck;
        self.is_row_wide |= column + count > WORKBOOK_COLUMNS_MAX;
        for column in column..(column + count).min(WORKBOOK_COLUMNS_MAX) {
            self.row_bytes += cell.text.len() + cell.value.as_ref().map_or(0, String::len);
            self.charge(0)?;
            self.expand(
                cell.text.len() + size_of::<Cell>() * (column + 1).saturating_sub(self.row.len()).max(1),
            )?;
            self.row.resize(self.row.len().max(column + 1), Cell::default());
            self.row[column] = cell.clone();
        }
        Ok(())
    }

    /// Ends the current row, which stands `count` times from row `first` on.
    pub fn end_row(&mut self, first: usize, count: usize, is_hidden: bool) -> Result<(), TableError> {
        let (line, count) = (first as u64 + 1, count as u64);
        let cells = std::mem::take(&mut self.row);
        self.row_bytes = 0;
        let (has_struck, has_plain) =
            (std::mem::take(&mut self.has_struck), std::mem::take(&mut self.has_plain));
        if std::mem::take(&mut self.is_row_wide) {
            self.sheet.wide_rows.add(line, count);
        }
        if cells.iter().all(|cell| super::trimmed(&cell.text).is_empty()) {
            return Ok(());
        }
        if is_hidden {
            self.sheet.hidden_rows.add(line, count);
            return Ok(());
        }
        if !has_plain {
            self.sheet.struck_rows.add(line, count);
            return Ok(());
        }
        if has_struck {
            self.sheet.partly_struck_rows.add(line, count);
        }
        for line in line..line + count {
            let (at, before) = (self.sheet.grid.len(), self.sheet.grid.bytes());
            self.sheet.is_too_long = at >= self.rows_max;
            if self.sheet.is_too_long || (at >= ABOVE_MAX && !self.is_better()) {
                break;
            }
            self.sheet.grid.push(
                line,
                line,
                cells.iter().map(|cell| (cell.text.as_str(), cell.value.as_deref())),
            );
            self.sheet.grid.partly_struck.extend(has_struck.then_some(at));
            self.charge(self.sheet.grid.bytes() - before)?;
            if at < ABOVE_MAX {
                self.sheet.fit = self.sheet.fit.max((self.fits)(&self.sheet.grid.cells(at)));
            }
        }
        Ok(())
    }

    fn finish(mut self) -> Result<Grid, TableError> {
        self.end_sheet();
        let sheet = self.best.ok_or(TableError::NothingVisible)?;
        if sheet.is_too_long {
            return Err(TableError::TooManyRows);
        }
        let mut notes = Vec::new();
        if self.names.len() > 1 {
            let others = self.names.iter().filter(|(name, _)| *name != sheet.name);
            let others: Vec<String> = others
                .map(|(name, hidden)| format!("`{name}`{}", if *hidden { " (hidden)" } else { "" }))
                .collect();
            let (count, others) = (self.names.len(), others.join(", "));
            notes.push(format!(
                "of the workbook's {count} sheets, `{}` was read; not read: {others}",
                sheet.name
            ));
        }
        notes.extend(sheet.notes());
        notes.extend(self.styles.notes());
        let others = self.names.into_iter().filter(|(name, hidden)| !hidden && *name != sheet.name);
        let others: Vec<String> = others.map(|(name, _)| name).collect();
        Ok(Grid { notes, sheets: [vec![sheet.name], others].concat(), ..sheet.grid })
    }
}

impl Sheet {
    fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        match self.hidden_rows.count() {
            0 => {}
            1 => notes.push(format!("1 hidden row was left out: {}", self.hidden_rows)),
            count => notes.push(format!("{count} hidden rows were left out: {}", self.hidden_rows)),
        }
        if self.struck_rows.count() > 0 {
            notes.push(format!("left out as struck through: {}", self.struck_rows));
        }
        if self.partly_struck_rows.count() > 0 {
            notes.push(format!("some cells are struck through in {}", self.partly_struck_rows));
        }
        if self.wide_rows.count() > 0 {
            notes.push(format!(
                "cells beyond column {WORKBOOK_COLUMNS_MAX} were left out: {}",
                self.wide_rows
            ));
        }
        if self.merged_rows.count() > 0 {
            notes.push(format!("a merged cell counts for its first row only: {}", self.merged_rows));
        }
        let top = |column: &usize| {
            (0..ABOVE_MAX).map(|at| self.grid.cell(at, *column)).find(|text| !text.is_empty())
        };
        let hidden: Vec<String> = self.hidden_columns.iter().filter_map(top).map(shown).collect();
        if !hidden.is_empty() {
            notes.push(format!("hidden columns are read like the others: `{}`", hidden.join("`, `")));
        }
        notes
    }
}
