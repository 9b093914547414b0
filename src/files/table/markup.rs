//! Tables in HTML and in Excel 2003's XML, which web applications export under the name `.xls`.

use std::collections::BTreeSet;

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};

use super::{
    TableError,
    package::append,
    workbook::{Cell, Workbook, check_entry},
};

/// Elements whose text is no cell's.
const UNSHOWN: [&[u8]; 3] = [b"script", b"style", b"comment"];

/// Whether a text is a web page or such a workbook.
pub(super) fn is_one(text: &str) -> bool {
    let start = text.trim_start().chars().take(2048).collect::<String>().to_ascii_lowercase();
    start.starts_with('<')
        && ["<html", "<!doctype html", "<table", "<meta", "<style", "workbook"]
            .iter()
            .any(|tag| start.contains(tag))
}

/// The row and the cell that are open.
#[derive(Default)]
struct Cursor {
    row: usize,
    column: usize,
    /// Whether the open row is hidden.
    open_row: Option<bool>,
    /// The open cell's text and width.
    cell: Option<(String, usize)>,
    /// Whether they are struck through.
    is_row_struck: bool,
    is_cell_struck: bool,
    /// For each column, the row up to which a cell from above covers it.
    covered: Vec<usize>,
}

/// Each table is a sheet. One tokenizer reads both formats, since neither needs a tree.
pub(super) fn read(text: &str, book: &mut Workbook<'_>) -> Result<(), TableError> {
    let mut emitter = DefaultEmitter::default();
    // In Excel's XML, a `Style` has elements.
    emitter.naively_switch_states(!text.contains("<Workbook"));
    let (mut cursor, mut tables, mut sheet, mut is_shown) = (Cursor::default(), 0, None, true);
    let (mut style, mut struck_styles) = (String::new(), BTreeSet::<String>::new());
    for Ok(token) in Tokenizer::new_with_emitter(text, emitter) {
        match token {
            Token::StartTag(tag) => match local(&tag.name) {
                b"style" if attribute(&tag, "ss:id").is_some() => {
                    style = attribute(&tag, "ss:id").unwrap_or_default()
                }
                b"font" if number(&tag, "ss:strikethrough") == Some(1) => {
                    check_entry(struck_styles.len(), &[&style])?;
                    struck_styles.insert(style.clone());
                }
                b"worksheet" => sheet = attribute(&tag, "ss:name"),
                b"table" => {
                    cursor.end_row(book)?;
                    (cursor, tables) = (Cursor::default(), tables + 1);
                    book.begin_sheet(&sheet.take().unwrap_or_else(|| format!("table {tables}")), false)?;
                }
                b"tr" | b"row" => {
                    cursor.end_row(book)?;
                    cursor.row = number(&tag, "ss:index")
                        .map_or(cursor.row, |index| cursor.row.max(index.saturating_sub(1)));
                    cursor.open_row = Some(number(&tag, "ss:hidden") == Some(1));
                    cursor.is_row_struck = strikes(&tag, &struck_styles);
                }
                b"td" | b"th" | b"cell" => {
                    cursor.begin_cell(&tag, book)?;
                    cursor.is_cell_struck = cursor.is_row_struck || strikes(&tag, &struck_styles);
                }
                _ if strikes(&tag, &struck_styles) => cursor.is_cell_struck = true,
                b"br" | b"p" | b"li" | b"div" => cursor.write("\n")?,
                name => is_shown &= tag.self_closing || !UNSHOWN.contains(&name),
            },
            Token::EndTag(tag) => match local(&tag.name) {
                b"td" | b"th" | b"cell" => cursor.end_cell(book)?,
                b"tr" | b"row" | b"table" => cursor.end_row(book)?,
                name => is_shown |= UNSHOWN.contains(&name),
            },
            Token::String(text) if is_shown => {
                // In HTML, only elements break lines.
                let text = String::from_utf8_lossy(&text).replace(['\r', '\n', '\t'], " ");
                cursor.write(&text)?;
            }
            _ => {}
        }
    }
    cursor.end_row(book)?;
    if tables == 0 { Err(TableError::WebPage) } else { Ok(()) }
}

impl Cursor {
    fn begin_cell(&mut self, tag: &StartTag<()>, book: &mut Workbook<'_>) -> Result<(), TableError> {
        self.end_cell(book)?;
        self.open_row.get_or_insert(false);
        while self.covered.get(self.column).is_some_and(|until| *until > self.row) {
            self.column += 1;
        }
        self.column = number(tag, "ss:index").map_or(self.column, |index| index.saturating_sub(1));
        let span = |html: &str, xml: &str| {
            number(tag, html).or(number(tag, xml).map(|more| more + 1)).unwrap_or(1).max(1)
        };
        let (width, height) = (span("colspan", "ss:mergeacross"), span("rowspan", "ss:mergedown"));
        if height > 1 {
            let end = (self.column + width).min(knackmesh_protocol::limits::WORKBOOK_COLUMNS_MAX);
            self.covered.resize(self.covered.len().max(end), 0);
            self.covered[self.column.min(end)..end].fill(self.row + height);
            book.merge(self.row, self.row + height - 1);
        }
        self.cell = Some((String::new(), width));
        Ok(())
    }

    fn write(&mut self, more: &str) -> Result<(), TableError> {
        self.cell.as_mut().map_or(Ok(()), |(text, _)| append(text, more))
    }

    fn end_cell(&mut self, book: &mut Workbook<'_>) -> Result<(), TableError> {
        let Some((text, width)) = self.cell.take() else { return Ok(()) };
        let lines: Vec<String> =
            text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
        book.put(self.column, 1, &Cell::text(lines.join("\n")), self.is_cell_struck)?;
        self.column += width;
        Ok(())
    }

    fn end_row(&mut self, book: &mut Workbook<'_>) -> Result<(), TableError> {
        self.end_cell(book)?;
        if let Some(is_hidden) = self.open_row.take() {
            book.end_row(self.row, 1, is_hidden)?;
            (self.row, self.column, self.is_row_struck) = (self.row + 1, 0, false);
        }
        Ok(())
    }
}

/// Whether an element strikes its text through: by its name, its own style, or one of the workbook's `styles`.
fn strikes(tag: &StartTag<()>, styles: &BTreeSet<String>) -> bool {
    matches!(local(&tag.name), b"s" | b"del" | b"strike")
        || attribute(tag, "style").is_some_and(|style| style.contains("line-through"))
        || attribute(tag, "ss:styleid").is_some_and(|id| styles.contains(&id))
}

fn local(name: &[u8]) -> &[u8] {
    name.strip_prefix(b"ss:").unwrap_or(name)
}

fn attribute(tag: &StartTag<()>, name: &str) -> Option<String> {
    tag.attributes.get(name.as_bytes()).map(|value| String::from_utf8_lossy(value).into_owned())
}

fn number(tag: &StartTag<()>, name: &str) -> Option<usize> {
    attribute(tag, name)?.trim().parse::<u32>().ok().map(|number| number as usize)
}
