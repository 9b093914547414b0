//! Excel binary workbooks (MS-XLSB).

use std::io::{BufRead, Read};

use encoding_rs::UTF_16LE;
use knackmesh_protocol::limits::TABLE_RECORD_BYTES_MAX;

use super::{
    TableError::{self, Damaged},
    package::{Package, Tokens},
    record::{Record, error},
    workbook::{Cell, Workbook, check_entry},
};

const ROW: usize = 0;
const RK: usize = 2;
const ERROR: usize = 3;
const BOOL: usize = 4;
const REAL: usize = 5;
const SHARED: usize = 7;
const FORMULA_REAL: usize = 9;
const FORMULA_BOOL: usize = 10;
const FORMULA_ERROR: usize = 11;
/// Records from here to [`SHORT_SHARED`] repeat those from [`BLANK`] on, without the column.
const SHORT_BLANK: usize = 12;
const SHORT_SHARED: usize = 18;
const BLANK: usize = 1;
const STRING_ITEM: usize = 19;
const FONT: usize = 43;
const FORMAT: usize = 44;
const XF: usize = 47;
const COLUMNS: usize = 60;
const RICH_STRING: usize = 62;
const PROPERTIES: usize = 153;
const SHEET: usize = 156;
const MERGE: usize = 176;
const BEGIN_CELL_XFS: usize = 617;
const END_CELL_XFS: usize = 618;

pub(super) fn read(package: &mut Package<'_>, main: &str, book: &mut Workbook<'_>) -> Result<(), TableError> {
    let links = package.relationships(main)?;
    let shared = links.iter().filter(|link| matches!(link.kind.as_str(), "styles" | "sharedStrings"));
    let (mut sheets, mut is_cell_style) = (Vec::new(), false);
    for path in shared.map(|link| link.path.as_str()).chain([main]) {
        records(package.part(path)?, |kind, mut record| {
            match kind {
                STRING_ITEM => book.add_string(&string(record.skip(1)?)?)?,
                FORMAT => book.styles.add_format(record.uint(2)?, string(&mut record)?)?,
                BEGIN_CELL_XFS | END_CELL_XFS => is_cell_style = kind == BEGIN_CELL_XFS,
                FONT => book.styles.add_font(record.is_struck_font()?)?,
                XF if is_cell_style => book.styles.add_style(record.skip(2)?.uint(2)?, record.uint(2)?)?,
                PROPERTIES if record.uint(1)? & 1 == 1 => book.styles.use_1904_dates(),
                SHEET => {
                    let is_hidden = record.uint(4)? != 0;
                    let (id, name) = (string(record.skip(4)?)?, string(&mut record)?);
                    check_entry(sheets.len(), &[&id, &name])?;
                    sheets.push((name, id, is_hidden));
                }
                _ => {}
            }
            Ok(())
        })?;
    }
    for (name, id, is_hidden) in sheets {
        book.begin_sheet(&name, is_hidden)?;
        if let Some(link) = links.iter().find(|link| link.id == id && link.kind == "worksheet" && !is_hidden)
        {
            sheet(package.part(&link.path)?, book)?;
        }
    }
    Ok(())
}

fn sheet(part: (impl BufRead, &mut Tokens), book: &mut Workbook<'_>) -> Result<(), TableError> {
    let (mut row, mut next_column, mut is_hidden) = (0, 0, false);
    records(part, |kind, mut record| {
        match kind {
            ROW => {
                book.end_row(row, 1, is_hidden)?;
                (row, next_column) = (record.uint(4)?, 0);
                is_hidden = record.skip(7)?.uint(1)? & 0x10 != 0;
            }
            COLUMNS => {
                let (first, last) = (record.uint(4)?, record.uint(4)?);
                if record.skip(8)?.uint(1)? & 1 == 1 {
                    book.hide_columns(first, last)?;
                }
            }
            MERGE => book.merge(record.uint(4)?, record.uint(4)?),
            BLANK..=SHORT_SHARED | RICH_STRING => {
                let (kind, column) = match kind {
                    SHORT_BLANK..=SHORT_SHARED => (kind - SHORT_BLANK + BLANK, next_column),
                    _ => (kind, record.uint(4)?),
                };
                let style = record.uint(4)? & 0xff_ffff;
                let cell = match kind {
                    BLANK => Cell::default(),
                    RK => book.styles.cell(style, record.rk()?),
                    REAL | FORMULA_REAL => book.styles.cell(style, record.float()?),
                    ERROR | FORMULA_ERROR => error(record.uint(1)?),
                    BOOL | FORMULA_BOOL => Cell::boolean(record.uint(1)? != 0),
                    SHARED => book.string(style, record.uint(4)?)?,
                    RICH_STRING => book.styles.text(style, &string(record.skip(1)?)?),
                    _ => book.styles.text(style, &string(&mut record)?),
                };
                book.put(column, 1, &cell, book.styles.is_struck(style))?;
                next_column = column + 1;
            }
            _ => {}
        }
        Ok(())
    })?;
    book.end_row(row, 1, is_hidden)
}

fn records(
    (mut part, tokens): (impl BufRead, &mut Tokens),
    mut each: impl FnMut(usize, Record<'_>) -> Result<(), TableError>,
) -> Result<(), TableError> {
    let mut body = Vec::new();
    while !part.fill_buf().map_err(|_| Damaged)?.is_empty() {
        tokens.spend()?;
        let (kind, len) = (varint(&mut part)?, varint(&mut part)?);
        if len > TABLE_RECORD_BYTES_MAX {
            return Err(TableError::TooLarge);
        }
        body.resize(len, 0);
        part.read_exact(&mut body).map_err(|_| Damaged)?;
        each(kind, Record(&body))?;
    }
    Ok(())
}

fn varint(part: &mut impl Read) -> Result<usize, TableError> {
    let (mut number, mut byte) = (0, [0]);
    for shift in [0, 7, 14, 21] {
        part.read_exact(&mut byte).map_err(|_| Damaged)?;
        number |= usize::from(byte[0] & 0x7f) << shift;
        if byte[0] < 0x80 {
            break;
        }
    }
    Ok(number)
}

/// An `XLNullableWideString`; null is empty.
fn string(record: &mut Record<'_>) -> Result<String, TableError> {
    let len = match record.uint(4)? {
        0xffff_ffff => 0,
        len => len.saturating_mul(2),
    };
    Ok(UTF_16LE.decode_without_bom_handling(record.bytes(len)?).0.into_owned())
}
