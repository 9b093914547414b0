//! Excel 95 to 2003 workbooks: BIFF5 and BIFF8 records in a compound file (MS-XLS).

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{Cursor, Read},
};

use encoding_rs::{Encoding, WINDOWS_1252};

use super::{
    TableError::{self, Damaged},
    record::{Record, error},
    workbook::{Cell, Workbook, check_entry},
};

const FORMULA: usize = 0x06;
const EOF: usize = 0x0a;
const DATE_1904: usize = 0x22;
const FILE_PASS: usize = 0x2f;
const FONT: usize = 0x31;
const CONTINUE: usize = 0x3c;
const CODE_PAGE: usize = 0x42;
const COLUMNS: usize = 0x7d;
const SHEET: usize = 0x85;
const MUL_RK: usize = 0xbd;
const RICH_LABEL: usize = 0xd6;
const XF: usize = 0xe0;
const MERGE: usize = 0xe5;
const STRINGS: usize = 0xfc;
const SHARED: usize = 0xfd;
const NUMBER: usize = 0x203;
const LABEL: usize = 0x204;
const BOOL_OR_ERROR: usize = 0x205;
const FORMULA_STRING: usize = 0x207;
const ROW: usize = 0x208;
const RK: usize = 0x27e;
const FORMAT: usize = 0x41e;
const BOF: usize = 0x809;
const BIFF5: usize = 0x500;

pub(super) fn read(bytes: &[u8], book: &mut Workbook<'_>) -> Result<(), TableError> {
    let data = workbook_stream(bytes).ok_or(Damaged)?;
    let mut stream = Stream { rest: Record(&data), record: Record(&[]), code_page: None };
    let mut sheets = Vec::new();
    loop {
        match stream.advance()? {
            BOF if stream.record.uint(2)? == BIFF5 => stream.code_page = Some(WINDOWS_1252),
            CODE_PAGE if stream.code_page.is_some() => {
                stream.code_page = Some(codepage::to_encoding(stream.record.uint(2)? as u16).ok_or(Damaged)?);
            }
            FILE_PASS => return Err(Damaged),
            DATE_1904 if stream.record.uint(2)? == 1 => book.styles.use_1904_dates(),
            FORMAT => {
                let len_bytes = if stream.code_page.is_some() { 1 } else { 2 };
                book.styles.add_format(stream.record.uint(2)?, stream.string(len_bytes)?)?;
            }
            FONT => book.styles.add_font(stream.record.is_struck_font()?)?,
            XF => {
                // No font has the number 4.
                let font = stream.record.uint(2)?;
                book.styles.add_style(stream.record.uint(2)?, font - usize::from(font > 4))?;
            }
            STRINGS => {
                let count = stream.record.skip(4)?.uint(4)?;
                for _ in 0..count {
                    // Some writers overstate the count. A cell that names a missing string is refused.
                    if !stream.resume()? {
                        break;
                    }
                    book.add_string(&stream.string(2)?)?;
                }
            }
            SHEET => {
                check_entry(sheets.len(), &[])?;
                let (start, state, kind) =
                    (stream.record.uint(4)?, stream.record.uint(1)?, stream.record.uint(1)?);
                sheets.push((stream.string(1)?, start, state & 3 != 0, kind == 0));
            }
            EOF => break,
            _ => {}
        }
    }
    for (name, start, is_hidden, is_worksheet) in sheets {
        book.begin_sheet(&name, is_hidden)?;
        if is_worksheet && !is_hidden {
            stream.rest = Record(data.get(start..).ok_or(Damaged)?);
            sheet(&mut stream, book)?;
            book.charge(data.len() - start - stream.rest.0.len())?;
        }
    }
    Ok(())
}

fn workbook_stream(bytes: &[u8]) -> Option<Vec<u8>> {
    let mut file = cfb::CompoundFile::open(Cursor::new(bytes)).ok()?;
    let name = ["Workbook", "Book"].into_iter().find(|name| file.is_stream(name))?;
    let mut data = Vec::new();
    file.open_stream(name).ok()?.take(bytes.len() as u64).read_to_end(&mut data).ok()?;
    Some(data)
}

fn sheet(stream: &mut Stream<'_>, book: &mut Workbook<'_>) -> Result<(), TableError> {
    // Cells may come in any order, and an embedded chart nests its own records.
    let mut rows: BTreeMap<usize, Vec<(usize, Cell, bool)>> = BTreeMap::new();
    let (mut hidden, mut depth) = (BTreeSet::new(), 0_usize);
    loop {
        match stream.advance()? {
            BOF => depth += 1,
            EOF if depth <= 1 => break,
            EOF => depth -= 1,
            _ if depth > 1 => {}
            ROW => {
                let row = stream.record.uint(2)?;
                if stream.record.skip(10)?.uint(1)? & 0x20 != 0 {
                    hidden.insert(row);
                }
            }
            COLUMNS => {
                let (first, last) = (stream.record.uint(2)?, stream.record.uint(2)?);
                if stream.record.skip(4)?.uint(1)? & 1 == 1 {
                    book.hide_columns(first, last)?;
                }
            }
            MERGE => {
                for mut range in stream.record.skip(2)?.0.chunks(8).map(Record) {
                    book.merge(range.uint(2)?, range.uint(2)?);
                }
            }
            kind @ (NUMBER | RK | MUL_RK | SHARED | LABEL | RICH_LABEL | BOOL_OR_ERROR | FORMULA) => {
                let (row, first) = (stream.record.uint(2)?, stream.record.uint(2)?);
                let count = if kind == MUL_RK { stream.record.0.len() / 6 } else { 1 };
                for column in first..first + count {
                    let style = stream.record.uint(2)?;
                    let cell = cell(kind, style, stream, book)?;
                    book.charge(size_of::<Cell>() + cell.text.len())?;
                    rows.entry(row).or_default().push((column, cell, book.styles.is_struck(style)));
                }
            }
            _ => {}
        }
    }
    for (row, cells) in rows {
        cells.iter().try_for_each(|(column, cell, is_struck)| book.put(*column, 1, cell, *is_struck))?;
        book.end_row(row, 1, hidden.contains(&row))?;
    }
    Ok(())
}

fn cell(
    kind: usize,
    style: usize,
    stream: &mut Stream<'_>,
    book: &mut Workbook<'_>,
) -> Result<Cell, TableError> {
    Ok(match (kind, stream.record.0) {
        (RK | MUL_RK, _) => book.styles.cell(style, stream.record.rk()?),
        (SHARED, _) => book.string(style, stream.record.uint(4)?)?,
        (LABEL | RICH_LABEL, _) => book.styles.text(style, &stream.string(2)?),
        (BOOL_OR_ERROR, [value, 0, ..]) | (FORMULA, [1, _, value, _, _, _, 0xff, 0xff, ..]) => {
            Cell::boolean(*value != 0)
        }
        (BOOL_OR_ERROR, [code, ..]) | (FORMULA, [2, _, code, _, _, _, 0xff, 0xff, ..]) => {
            error(usize::from(*code))
        }
        (FORMULA, [3, _, _, _, _, _, 0xff, 0xff, ..]) => Cell::default(),
        (FORMULA, [0, _, _, _, _, _, 0xff, 0xff, ..]) => {
            // A shared or array formula may stand before the result.
            if stream.advance()? != FORMULA_STRING && stream.advance()? != FORMULA_STRING {
                return Err(Damaged);
            }
            book.styles.text(style, &stream.string(2)?)
        }
        _ => book.styles.cell(style, stream.record.float()?),
    })
}

struct Stream<'b> {
    rest: Record<'b>,
    record: Record<'b>,
    /// Of BIFF5, whose strings are not in Unicode.
    code_page: Option<&'static Encoding>,
}

impl Stream<'_> {
    /// Moves to the next record and gives its type.
    fn advance(&mut self) -> Result<usize, TableError> {
        let (kind, len) = (self.rest.uint(2)?, self.rest.uint(2)?);
        self.record = Record(self.rest.bytes(len)?);
        Ok(kind)
    }

    /// Moves from an exhausted record into its continuation, and says whether data is left.
    fn resume(&mut self) -> Result<bool, TableError> {
        while self.record.0.is_empty() && Record(self.rest.0).uint(2)? == CONTINUE {
            self.advance()?;
        }
        Ok(!self.record.0.is_empty())
    }

    /// A string whose length takes `len_bytes`. Each continuation states anew how wide its characters are.
    fn string(&mut self, len_bytes: usize) -> Result<String, TableError> {
        let len = self.record.uint(len_bytes)?;
        if let Some(encoding) = self.code_page {
            return Ok(encoding.decode_without_bom_handling(self.record.bytes(len)?).0.into_owned());
        }
        let mut flags = if len == 0 && self.record.0.is_empty() { 0 } else { self.record.uint(1)? };
        let runs = if flags & 8 == 0 { 0 } else { self.record.uint(2)? };
        let phonetic = if flags & 4 == 0 { 0 } else { self.record.uint(4)? };
        let mut units = Vec::with_capacity(len);
        while units.len() < len {
            if self.record.0.is_empty() && self.resume()? {
                flags = self.record.uint(1)?;
            } else {
                units.push(self.record.uint(1 + (flags & 1))? as u16);
            }
        }
        for _ in 0..phonetic.saturating_add(4 * runs) {
            self.resume()?;
            self.record.skip(1)?;
        }
        Ok(String::from_utf16_lossy(&units))
    }
}
