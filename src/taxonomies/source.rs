//! The files of a taxonomy as text. Tables pass through the table reader and reach the protocol crate as plain CSV.

use std::{
    cell::Cell,
    fs,
    io::{self, Cursor, Read},
    path::Path,
};

use knackmesh_protocol::{limits::TAXONOMY_BYTES_MAX, text::shown};
use unicode_normalization::UnicodeNormalization;
use zip::{ZipArchive, result::ZipError};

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

/// The names and texts of a file, or of the files of a folder or a zip archive.
pub(super) fn read(source: &Path, notes: &mut Vec<String>) -> Result<Vec<(String, String)>, TaxonomyError> {
    let unreadable = |path: &Path, e: &io::Error| {
        refuse(format!("{} could not be read: {e}", path.display()), "name a file, or the folder of a pack")
    };
    let mut paths = vec![source.to_owned()];
    if source.is_dir() {
        let entries =
            fs::read_dir(source).and_then(|entries| entries.map(|entry| Ok(entry?.path())).collect());
        paths = entries.map_err(|e| unreadable(source, &e))?;
        paths.sort();
    }
    let mut texts =
        Texts { source: source.display().to_string(), found: Vec::new(), left: TAXONOMY_BYTES_MAX, notes };
    for path in paths {
        let name = shown(&path.file_name().unwrap_or(path.as_os_str()).to_string_lossy());
        if path != source && !texts.takes(&name) {
            continue;
        }
        if fs::metadata(&path).map_err(|e| unreadable(&path, &e))?.len() > texts.left as u64 {
            return Err(texts.too_large());
        }
        texts.add(name, &fs::read(&path).map_err(|e| unreadable(&path, &e))?, &|_| true)?;
    }
    Ok(texts.found)
}

/// The same for a file in memory, as far as the names of the files are wanted.
pub(super) fn uploaded(
    name: &str,
    bytes: &[u8],
    is_wanted: &dyn Fn(&str) -> bool,
    notes: &mut Vec<String>,
) -> Result<Vec<(String, String)>, TaxonomyError> {
    let mut texts = Texts { source: shown(name), found: Vec::new(), left: TAXONOMY_BYTES_MAX, notes };
    texts.add(shown(name), bytes, is_wanted)?;
    Ok(texts.found)
}

/// The files that were read so far.
struct Texts<'n> {
    source: String,
    found: Vec<(String, String)>,
    /// Bytes that may still be read.
    left: usize,
    notes: &'n mut Vec<String>,
}

impl Texts<'_> {
    /// Whether a file among others is read. One that is not is noted.
    fn takes(&mut self, name: &str) -> bool {
        let is_known = ENDINGS.split(' ').any(|ending| ends_in(name, ending));
        if !is_known {
            self.notes.push(format!("{name}: skipped, as it is in no known format"));
        }
        is_known
    }

    fn add(
        &mut self,
        name: String,
        bytes: &[u8],
        is_wanted: &dyn Fn(&str) -> bool,
    ) -> Result<(), TaxonomyError> {
        if ends_in(&name, "zip") {
            return self.unpack(&name, bytes, is_wanted);
        }
        if !is_wanted(&name) {
            return Ok(());
        }
        let (text, noted) = text_of(bytes).map_err(|e| match e {
            TableError::Damaged if bytes.starts_with(b"PK") => refuse(
                format!("{name}: a zip archive, or a damaged workbook"),
                "unpack it, and name the folder",
            ),
            e => refuse(format!("{name}: {e}"), "correct the file, or get it again"),
        })?;
        self.left = self.left.checked_sub(text.len()).ok_or_else(|| self.too_large())?;
        self.notes.extend(noted.iter().map(|note| format!("{name}: {note}")));
        self.found.push((name, text));
        Ok(())
    }

    /// Reads the members of an archive in the order of their names, whatever folders they are in.
    fn unpack(
        &mut self,
        name: &str,
        bytes: &[u8],
        is_wanted: &dyn Fn(&str) -> bool,
    ) -> Result<(), TaxonomyError> {
        let damaged = |e: ZipError| refuse(format!("{name}: a damaged zip archive ({e})"), "get it again");
        let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
        let paths = archive.file_names().map(|path| path.map(String::from));
        let paths = paths.collect::<Result<Vec<_>, _>>().map_err(damaged)?;
        let own = |path: &str| shown(path.rsplit(['/', '\\']).next().unwrap_or_default());
        let mut members: Vec<(String, usize)> = paths.iter().map(|path| own(path)).zip(0..).collect();
        // Folders have no name of their own, and macOS adds a hidden file for each file.
        members.retain(|(name, _)| !name.is_empty() && !name.starts_with("._") && is_wanted(name));
        members.sort();
        // What unpacks to little text counts too.
        let mut unpacked = self.left;
        for (member, at) in members {
            if self.takes(&member) {
                let (file, mut content) = (archive.by_index(at).map_err(damaged)?, Vec::new());
                file.take(unpacked as u64 + 1).read_to_end(&mut content).map_err(|e| damaged(e.into()))?;
                unpacked = unpacked.checked_sub(content.len()).ok_or_else(|| self.too_large())?;
                self.add(member, &content, is_wanted)?;
            }
        }
        Ok(())
    }

    fn too_large(&self) -> TaxonomyError {
        let message = format!("{} has more than {} MiB", self.source, TAXONOMY_BYTES_MAX >> 20);
        refuse(message, "leave out what holds no skills")
    }
}

fn ends_in(name: &str, ending: &str) -> bool {
    Path::new(name).extension().is_some_and(|found| found.eq_ignore_ascii_case(ending))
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
