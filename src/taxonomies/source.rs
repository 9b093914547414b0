//! The files of a taxonomy as text. Tables pass through the table reader and reach the protocol crate as plain CSV.

use std::{cell::Cell, fs, io, path::Path};

use knackmesh_protocol::{limits::TAXONOMY_BYTES_MAX, text::shown};
use unicode_normalization::UnicodeNormalization;

use super::{TaxonomyError, refuse};
use crate::files::{
    encoding,
    table::{Grid, TableError, is_error, is_workbook},
};

/// The files of a folder that are read, by their endings.
const ENDINGS: &str = "csv tsv txt ttl json jsonld n3 nt xlsx xlsb xls ods";
/// The columns of a company's own list.
const OWN: [&str; 5] = ["skill", "name", "uri", "names", "broader"];
/// Columns by which the published formats are recognised.
const PUBLISHED: [&str; 10] = [
    "conceptUri",
    "preferredLabel",
    "broaderUri",
    "occupationUri",
    "skillUri",
    "O*NET-SOC Code",
    "Commodity Code",
    "Workplace Example",
    "RSD Name",
    "Canonical URL",
];

/// The names and texts of a file, or of the files of a folder.
pub(super) fn read(source: &Path, notes: &mut Vec<String>) -> Result<Vec<(String, String)>, TaxonomyError> {
    let unreadable = |path: &Path, e: &io::Error| {
        refuse(format!("{} could not be read: {e}", path.display()), "name a file, or the folder of a pack")
    };
    let too_large = || {
        let message = format!("{} has more than {} MiB", source.display(), TAXONOMY_BYTES_MAX >> 20);
        refuse(message, "leave out what holds no skills")
    };
    let mut paths = vec![source.to_owned()];
    if source.is_dir() {
        let entries =
            fs::read_dir(source).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
        paths = entries.map_err(|e| unreadable(source, &e))?;
        paths.sort();
    }
    let (mut found, mut left) = (Vec::new(), TAXONOMY_BYTES_MAX);
    for path in paths {
        let name = shown(&path.file_name().unwrap_or(path.as_os_str()).to_string_lossy());
        let ending = path.extension().unwrap_or_default();
        if path != source && !ENDINGS.split(' ').any(|known| ending.eq_ignore_ascii_case(known)) {
            notes.push(format!("{name}: skipped, as it is in no known format"));
            continue;
        }
        if fs::metadata(&path).map_err(|e| unreadable(&path, &e))?.len() > left as u64 {
            return Err(too_large());
        }
        let bytes = fs::read(&path).map_err(|e| unreadable(&path, &e))?;
        let (text, noted) = text_of(&bytes).map_err(|e| match e {
            TableError::Damaged if bytes.starts_with(b"PK") => refuse(
                format!("{name}: a zip archive, or a damaged workbook"),
                "unpack it, and name the folder",
            ),
            e => refuse(format!("{name}: {e}"), "correct the file, or get it again"),
        })?;
        left = left.checked_sub(text.len()).ok_or_else(too_large)?;
        notes.extend(noted.iter().map(|note| format!("{name}: {note}")));
        found.push((name, text));
    }
    Ok(found)
}

/// The text of a file, and notes on how it was read.
fn text_of(bytes: &[u8]) -> Result<(String, Vec<String>), TableError> {
    let is_table = Cell::new(false);
    let fits = |row: &[&str]| {
        let known = row.iter().filter(|cell| heading(cell).is_some()).count();
        is_table.set(is_table.get() || known > 0);
        known
    };
    if !is_markup(bytes) {
        let grid = Grid::read(bytes, None, &fits, usize::MAX);
        if is_table.get() || is_workbook(bytes) {
            let mut grid = grid?;
            let head = grid.find_head(&fits);
            note_unread_columns(&mut grid, head);
            let unusable: Vec<usize> = (head..grid.len()).filter(|at| !is_usable(&grid, *at)).collect();
            grid.note_skipped("for a spreadsheet error, or for having no text", unusable);
            return Ok((csv(&grid, head)?, grid.notes));
        }
    }
    let decoded = encoding::decode(bytes, None).map_err(|_| TableError::NotText)?;
    let note = decoded.guessed.map(|code_page| format!("it is not in Unicode and was read as {code_page}"));
    Ok((decoded.text, note.into_iter().collect()))
}

/// Whether a file starts like JSON or Turtle, in any Unicode encoding.
fn is_markup(bytes: &[u8]) -> bool {
    !is_workbook(bytes)
        && bytes.iter().find(|byte| byte.is_ascii_graphic()).is_some_and(|byte| b"{[<@".contains(byte))
}

/// The standard spelling of a known heading.
fn heading(cell: &str) -> Option<&'static str> {
    let cell = match cell.to_lowercase().as_str() {
        "skills" | "skill name" | "competency" => "skill",
        "synonyms" => "names",
        _ => cell,
    };
    OWN.into_iter().chain(PUBLISHED).find(|known| known.eq_ignore_ascii_case(cell))
}

/// Published formats have many columns by design, so only those of an own list are noted.
fn note_unread_columns(grid: &mut Grid, head: usize) {
    let cells = grid.cells(head);
    let is_own = cells.iter().filter_map(|cell| heading(cell)).all(|known| OWN.contains(&known));
    let unread: Vec<String> =
        cells.into_iter().filter(|cell| !cell.is_empty() && heading(cell).is_none()).map(shown).collect();
    if is_own && !unread.is_empty() {
        grid.notes.push(format!("columns that were not read: `{}`", unread.join("`, `")));
    }
}

fn is_usable(grid: &Grid, at: usize) -> bool {
    let cells = grid.cells(at);
    cells.iter().any(|cell| cell.contains(char::is_alphanumeric)) && !cells.into_iter().any(is_error)
}

/// The rows from `head` on. Empty lines keep each row on the line that an error should name.
fn csv(grid: &Grid, head: usize) -> Result<String, TableError> {
    let headings = grid.cells(head);
    let (mut text, mut line) = (String::new(), 1);
    for at in (head..grid.len()).filter(|at| is_usable(grid, *at)) {
        let gap = grid.line(at).saturating_sub(line);
        if text.len() as u64 + gap > TAXONOMY_BYTES_MAX as u64 {
            return Err(TableError::TooLarge);
        }
        text.extend((0..gap).map(|_| '\n'));
        let mut cells = grid.cells(at);
        while cells.len() > headings.len() && cells.last() == Some(&"") {
            cells.pop();
        }
        let written = |cell: &str| match at == head {
            true => heading(cell).unwrap_or(cell).replace([',', ';', '\t', '\n', '"'], " "),
            false => format!("\"{}\"", cell.replace('"', "\"\"")),
        };
        // The closing comma shows the separator even where there is one column.
        let row: String = cells.iter().map(|cell| written(cell) + ",").collect();
        line += gap + 1 + row.matches('\n').count() as u64;
        text.extend(row.nfc().chain(['\n']));
    }
    Ok(text)
}
