//! OpenDocument spreadsheets (ODF 1.3 part 3, chapter 9). A cell's paragraphs hold its text as displayed.

use std::{collections::BTreeSet, ops::Range};

use knackmesh_protocol::limits::TABLE_RECORD_BYTES_MAX;

use super::{
    TableError,
    package::{Element, Package, Xml, append},
    workbook::{Cell, Workbook, check_entry},
};

pub(super) fn read(package: &mut Package<'_>, book: &mut Workbook<'_>) -> Result<(), TableError> {
    let mut reader = Reader::default();
    package.xml("content.xml", &mut |event| reader.feed(event, book))
}

#[derive(Default)]
struct Reader {
    is_in_body: bool,
    style: String,
    hidden_styles: BTreeSet<String>,
    struck_styles: BTreeSet<String>,
    /// The columns whose default style strikes through, ascending, and what the row's own default says.
    struck_columns: Vec<Range<usize>>,
    is_row_struck: Option<bool>,
    is_cell_struck: bool,
    /// Depth inside an element whose content is not read: a hidden sheet, a comment, a drawing.
    skipped_depth: usize,
    /// For each open row group, whether it is collapsed.
    groups: Vec<bool>,
    row: usize,
    rows: usize,
    is_hidden: bool,
    column: usize,
    columns: usize,
    /// The open cell as its attributes give it.
    cell: Option<Cell>,
    paragraphs: Option<String>,
    is_in_paragraph: bool,
}

impl Reader {
    fn feed(&mut self, event: Xml<'_>, book: &mut Workbook<'_>) -> Result<(), TableError> {
        match event {
            Xml::Open(..) if self.skipped_depth > 0 => self.skipped_depth += 1,
            Xml::Close(_) if self.skipped_depth > 0 => self.skipped_depth -= 1,
            Xml::Text(text) if self.is_in_paragraph && self.skipped_depth == 0 => self.write(text)?,
            Xml::Open(name, element) if self.cell.is_some() => self.open_in_cell(name, element)?,
            Xml::Open(name, element) => self.open(name, element, book)?,
            Xml::Close("p" | "h") if self.is_in_paragraph => {
                self.is_in_paragraph = false;
                self.write("\n")?;
            }
            Xml::Close("table-cell") => {
                let Cell { text, value } = self.cell.take().unwrap_or_default();
                book.put(
                    self.column,
                    self.columns,
                    &Cell { text: self.paragraphs.take().unwrap_or(text), value },
                    self.is_cell_struck,
                )?;
                self.column += self.columns;
            }
            Xml::Close("table-row") => {
                book.end_row(self.row, self.rows, self.is_hidden)?;
                self.row += self.rows;
            }
            Xml::Close("table-row-group") => drop(self.groups.pop()),
            _ => {}
        }
        Ok(())
    }

    fn open(&mut self, name: &str, element: &Element<'_>, book: &mut Workbook<'_>) -> Result<(), TableError> {
        let count = |name| element.number(name).map(|count| count.unwrap_or(1).max(1));
        let is_hidden =
            || element.text("visibility").map(|state| matches!(state.as_str(), "collapse" | "filter"));
        match name {
            // The body of a text document, which is for the document reader.
            "text" if self.is_in_body => return Err(TableError::Damaged),
            "body" | "spreadsheet" => self.is_in_body = name == "body",
            "style" => self.style = element.text("name")?,
            "table-properties" if element.text("display")? == "false" => {
                check_entry(self.hidden_styles.len(), &[&self.style])?;
                self.hidden_styles.insert(self.style.clone());
            }
            "text-properties"
                if !matches!(element.text("text-line-through-style")?.as_str(), "" | "none") =>
            {
                check_entry(self.struck_styles.len(), &[&self.style])?;
                self.struck_styles.insert(self.style.clone());
            }
            "table" => {
                self.struck_columns.clear();
                let is_hidden = self.hidden_styles.contains(&element.text("style-name")?);
                book.begin_sheet(&element.text("name")?, is_hidden)?;
                (self.row, self.column, self.skipped_depth) = (0, 0, usize::from(is_hidden));
            }
            "table-column" => {
                let first = self.column;
                self.column += count("number-columns-repeated")?;
                if self.strikes(element, "default-cell-style-name")? == Some(true) {
                    check_entry(self.struck_columns.len(), &[])?;
                    self.struck_columns.push(first..self.column);
                }
                if is_hidden()? {
                    book.hide_columns(first, self.column - 1)?;
                }
            }
            "table-row-group" => self.groups.push(element.text("display")? == "false"),
            "table-row" => {
                (self.rows, self.column) = (count("number-rows-repeated")?, 0);
                self.is_hidden = is_hidden()? || self.groups.contains(&true);
                self.is_row_struck = self.strikes(element, "default-cell-style-name")?;
            }
            "table-cell" => {
                self.columns = count("number-columns-repeated")?;
                book.merge(self.row, self.row + count("number-rows-spanned")? - 1);
                self.cell = Some(stored(element)?);
                let at = self.struck_columns.partition_point(|columns| columns.end <= self.column);
                let by_column =
                    self.struck_columns.get(at).is_some_and(|columns| columns.contains(&self.column));
                self.is_cell_struck =
                    self.strikes(element, "style-name")?.or(self.is_row_struck).unwrap_or(by_column);
            }
            "covered-table-cell" => {
                self.column += count("number-columns-repeated")?;
                self.skipped_depth = 1;
            }
            "shapes" | "tracked-changes" | "dde-links" => self.skipped_depth = 1,
            _ => {}
        }
        Ok(())
    }

    fn open_in_cell(&mut self, name: &str, element: &Element<'_>) -> Result<(), TableError> {
        match (name, self.is_in_paragraph) {
            ("p" | "h", _) => self.is_in_paragraph = true,
            (_, false) | ("annotation" | "ruby-text", _) => self.skipped_depth = 1,
            ("s", _) => {
                self.write(&" ".repeat(element.number("c")?.unwrap_or(1).min(TABLE_RECORD_BYTES_MAX + 1)))?
            }
            ("span", _) => self.is_cell_struck |= self.strikes(element, "style-name")? == Some(true),
            ("tab", _) => self.write("\t")?,
            ("line-break", _) => self.write("\n")?,
            _ => {}
        }
        Ok(())
    }

    /// Whether the style that an attribute names strikes through; `None` if it names none.
    fn strikes(&self, element: &Element<'_>, attribute: &str) -> Result<Option<bool>, TableError> {
        let name = element.text(attribute)?;
        Ok((!name.is_empty()).then(|| self.struck_styles.contains(&name)))
    }

    fn write(&mut self, text: &str) -> Result<(), TableError> {
        append(self.paragraphs.get_or_insert_default(), text)
    }
}

/// A cell's value, with the text that stands in where a writer saved no paragraph.
fn stored(element: &Element<'_>) -> Result<Cell, TableError> {
    let valued =
        |text: String, value: String| Cell { text, value: Some(value).filter(|value| !value.is_empty()) };
    Ok(match element.text("value-type")?.as_str() {
        "float" | "currency" => {
            let value = element.text("value")?;
            valued(format!("{value} {}", element.text("currency")?), value)
        }
        "percentage" => {
            let value = element.text("value")?;
            valued(
                format!("{value}e2").parse::<f64>().map_or_else(|_| value.clone(), |n| format!("{n}%")),
                value,
            )
        }
        "date" => {
            let date = element.text("date-value")?.trim_end_matches("T00:00:00").to_owned();
            valued(date.clone(), date)
        }
        "time" => Cell::text(element.text("time-value")?),
        "boolean" => Cell::boolean(element.flag("boolean-value")?),
        "" if !element.text("formula")?.is_empty() => Cell::uncalculated(),
        _ => Cell::text(element.text("string-value")?),
    })
}
