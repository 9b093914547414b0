//! Tables with a header: RFC 4180, where a cell in quotation marks may hold commas and lines.

use super::{ImportError, SourceFile, refuse};
use crate::limits::TABLE_RECORD_BYTES_MAX;

/// A table: its columns by name, and its rows with the lines at which they begin.
pub(super) struct Csv<'a> {
    header: Vec<String>,
    body: Records<'a>,
}

impl<'a> Csv<'a> {
    /// Checks a whole file. Rows are not kept in memory.
    pub fn read(file: &SourceFile<'a>) -> Result<Self, ImportError> {
        let first = first_line(file);
        let separator = [',', ';', '\t'].into_iter().max_by_key(|c| first.matches(*c).count()).unwrap_or(',');
        let chars = file.text.trim_start_matches('\u{feff}').chars().peekable();
        let mut body = Records { file: *file, chars, separator, line: 1 };
        let header = body.next().transpose()?.map(|(_, cells)| cells).unwrap_or_default();
        for row in body.clone() {
            let (line, cells) = row?;
            if cells.len() > header.len() {
                let reason = format!("{} cells under {} columns", cells.len(), header.len());
                return Err(refuse(
                    file,
                    line,
                    reason,
                    "put text that holds the separator in quotation marks",
                ));
            }
        }
        Ok(Csv { header, body })
    }

    pub fn rows(&self) -> impl Iterator<Item = (usize, Vec<String>)> {
        self.body.clone().flatten()
    }

    /// Where a column is.
    pub fn column(&self, name: &str) -> Option<usize> {
        self.header.iter().position(|known| known.trim().eq_ignore_ascii_case(name))
    }

    /// Where a column is that must be there.
    pub fn needed(&self, file: &SourceFile<'_>, name: &str) -> Result<usize, ImportError> {
        self.column(name).ok_or_else(|| {
            refuse(file, 1, format!("no column `{name}`"), "keep the first line as it was published")
        })
    }
}

/// The cell of a row; nothing where the row ends early, or there is no such column.
pub(super) fn cell(cells: &[String], column: impl Into<Option<usize>>) -> &str {
    column.into().and_then(|column| cells.get(column)).map_or("", String::as_str)
}

/// The first line of a file, without a byte-order mark.
pub(super) fn first_line<'a>(file: &SourceFile<'a>) -> &'a str {
    file.text.trim_start_matches('\u{feff}').lines().find(|line| !line.is_empty()).unwrap_or_default()
}

/// The rows with content.
#[derive(Clone)]
struct Records<'a> {
    file: SourceFile<'a>,
    chars: std::iter::Peekable<std::str::Chars<'a>>,
    separator: char,
    line: usize,
}

impl Iterator for Records<'_> {
    type Item = Result<(usize, Vec<String>), ImportError>;

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            self.chars.peek()?;
            let line = self.line;
            match self.record() {
                Ok(cells) if cells.iter().all(String::is_empty) => {}
                other => return Some(other.map(|cells| (line, cells))),
            }
        }
    }
}

impl Records<'_> {
    fn record(&mut self) -> Result<Vec<String>, ImportError> {
        let (mut cells, mut cell, mut quoted) = (Vec::new(), String::new(), None);
        while let Some(c) = self.chars.next() {
            self.line += usize::from(c == '\n');
            match c {
                _ if cells.len() > TABLE_RECORD_BYTES_MAX => return Err(super::too_large(&self.file)),
                '"' if quoted.is_some() => match self.chars.next_if_eq(&'"') {
                    Some(quote) => cell.push(quote),
                    None => quoted = None,
                },
                // A tab-separated file quotes nothing.
                '"' if cell.is_empty() && self.separator != '\t' => quoted = Some(self.line),
                c if quoted.is_some() => cell.push(c),
                c if c == self.separator => cells.push(std::mem::take(&mut cell)),
                '\r' => {}
                '\n' => break,
                c => cell.push(c),
            }
        }
        if let Some(opened) = quoted {
            let reason = "a quotation mark that is never closed".to_owned();
            return Err(refuse(&self.file, opened, reason, "the file may be cut off: get it again"));
        }
        cells.push(cell);
        Ok(cells)
    }
}
