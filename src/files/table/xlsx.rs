//! Office Open XML workbooks (ECMA-376 part 1, chapter 18).

use std::collections::BTreeSet;

use super::{
    TableError::{self, Damaged},
    package::{Element, Package, Xml, append},
    workbook::{Cell, Workbook, check_entry},
};

pub(super) fn read(package: &mut Package<'_>, main: &str, book: &mut Workbook<'_>) -> Result<(), TableError> {
    let mut sheets = Vec::new();
    package.xml(main, &mut |event| {
        match event {
            Xml::Open("workbookPr", element) if element.flag("date1904")? => book.styles.use_1904_dates(),
            Xml::Open("sheet", element) => {
                let (name, id) = (element.text("name")?, element.text("id")?);
                check_entry(sheets.len(), &[&name, &id])?;
                sheets.push((name, id, matches!(element.text("state")?.as_str(), "hidden" | "veryHidden")));
            }
            _ => {}
        }
        Ok(())
    })?;
    if sheets.is_empty() {
        return Err(Damaged);
    }
    let links = package.relationships(main)?;
    let (mut strings, mut struck_strings) = (0, BTreeSet::new());
    for link in &links {
        match link.kind.as_str() {
            "styles" => styles(package, &link.path, book)?,
            "sharedStrings" => {
                let mut text = RichText::default();
                package.xml(&link.path, &mut |event| match event {
                    Xml::Close("si") => {
                        struck_strings.extend(std::mem::take(&mut text.is_struck).then_some(strings));
                        strings += 1;
                        book.add_string(&text.take())
                    }
                    other => text.feed(other),
                })?;
            }
            _ => {}
        }
    }
    for (name, id, is_hidden) in sheets {
        book.begin_sheet(&name, is_hidden)?;
        if !is_hidden {
            let link = links.iter().find(|link| link.id == id).ok_or(Damaged)?;
            if link.kind != "chartsheet" {
                sheet(package, &link.path, &struck_strings, book)?;
            }
        }
    }
    Ok(())
}

fn styles(package: &mut Package<'_>, path: &str, book: &mut Workbook<'_>) -> Result<(), TableError> {
    // Named styles and conditional formats use the same elements in other lists.
    let (mut is_in_list, mut is_struck) = (false, false);
    package.xml(path, &mut |event| {
        match event {
            Xml::Open("numFmts" | "fonts" | "cellXfs", _) => is_in_list = true,
            Xml::Close("numFmts" | "fonts" | "cellXfs") => is_in_list = false,
            Xml::Open("strike", element) if is_in_list => is_struck = is_on(element)?,
            Xml::Close("font") if is_in_list => book.styles.add_font(std::mem::take(&mut is_struck))?,
            Xml::Open("numFmt", element) if is_in_list => {
                book.styles
                    .add_format(element.number("numFmtId")?.ok_or(Damaged)?, element.text("formatCode")?)?;
            }
            Xml::Open("xf", element) if is_in_list => book.styles.add_style(
                element.number("numFmtId")?.unwrap_or(0),
                element.number("fontId")?.unwrap_or(0),
            )?,
            _ => {}
        }
        Ok(())
    })
}

/// A property of a font holds unless its value denies it.
fn is_on(property: &Element<'_>) -> Result<bool, TableError> {
    Ok(!matches!(property.text("val")?.as_str(), "0" | "false"))
}

fn sheet(
    package: &mut Package<'_>,
    path: &str,
    struck_strings: &BTreeSet<usize>,
    book: &mut Workbook<'_>,
) -> Result<(), TableError> {
    let (mut row, mut column, mut is_hidden) = (0, 0, false);
    let (mut kind, mut style, mut is_formula) = (String::new(), 0, false);
    let mut text = RichText::default();
    package.xml(path, &mut |event| {
        match event {
            Xml::Open("col", element) if element.flag("hidden")? => {
                let index = |name| element.number(name)?.and_then(|n| n.checked_sub(1)).ok_or(Damaged);
                book.hide_columns(index("min")?, index("max")?)?;
            }
            Xml::Open("row", element) => {
                (row, column) = (element.number("r")?.map_or(row, |n| n.saturating_sub(1)), 0);
                is_hidden = element.flag("hidden")? || element.text("ht")?.parse() == Ok(0.0);
            }
            Xml::Close("row") => {
                book.end_row(row, 1, is_hidden)?;
                row += 1;
            }
            Xml::Open("c", element) => {
                let reference = element.text("r")?;
                if !reference.is_empty() {
                    column = position(&reference).ok_or(Damaged)?.1;
                }
                (kind, style, is_formula) = (element.text("t")?, element.number("s")?.unwrap_or(0), false);
            }
            Xml::Open("f", _) => is_formula = true,
            Xml::Close("c") => {
                let mut is_struck = std::mem::take(&mut text.is_struck) || book.styles.is_struck(style);
                let cell = match (kind.as_str(), text.take().trim()) {
                    ("" | "n", "") if is_formula => Cell::uncalculated(),
                    (_, "") => Cell::default(),
                    ("s", index) => {
                        let index: usize = index.parse().map_err(|_| Damaged)?;
                        is_struck |= struck_strings.contains(&index);
                        book.string(style, index)?
                    }
                    ("b", value) => Cell::boolean(matches!(value, "1" | "true")),
                    ("d", date) => Cell::text(date.trim_end_matches("T00:00:00")),
                    ("" | "n", value) => {
                        value.parse().map_or_else(|_| Cell::text(value), |n| book.styles.cell(style, n))
                    }
                    ("e", error) => Cell::text(error),
                    (_, text) => book.styles.text(style, text),
                };
                book.put(column, 1, &cell, is_struck)?;
                column += 1;
            }
            Xml::Open("mergeCell", element) => {
                if let Some((first, last)) = element.text("ref")?.split_once(':')
                    && let (Some(first), Some(last)) = (position(first), position(last))
                {
                    book.merge(first.0, last.0);
                }
            }
            other => text.feed(other)?,
        }
        Ok(())
    })
}

/// The row and column of a reference such as `B7`.
fn position(reference: &str) -> Option<(usize, usize)> {
    let (letters, digits) = reference.split_at(reference.find(|c: char| !c.is_ascii_alphabetic())?);
    let add = |sum: u32, letter: u8| sum.checked_mul(26)?.checked_add(u32::from(letter & 0x1f));
    let column = letters.bytes().try_fold(0, add)?.checked_sub(1)?;
    Some((digits.parse::<u32>().ok()?.checked_sub(1)? as usize, column as usize))
}

/// Collects a value or the runs of a string, without phonetic guides.
#[derive(Default)]
struct RichText {
    text: String,
    is_inside: bool,
    is_phonetic: bool,
    /// Whether a run is struck through.
    is_struck: bool,
}

impl RichText {
    fn feed(&mut self, event: Xml<'_>) -> Result<(), TableError> {
        match event {
            Xml::Open("is", _) => self.text.clear(),
            Xml::Open("t", _) => self.is_inside = true,
            Xml::Open("v", _) => self.is_inside = self.text.is_empty(),
            Xml::Close("t" | "v") => self.is_inside = false,
            Xml::Open("strike", element) => self.is_struck |= is_on(element)?,
            Xml::Open("rPh", _) => self.is_phonetic = true,
            Xml::Close("rPh") => self.is_phonetic = false,
            Xml::Text(text) if self.is_inside && !self.is_phonetic => append(&mut self.text, text)?,
            _ => {}
        }
        Ok(())
    }

    /// The text so far, with escapes such as `_x000D_` resolved.
    fn take(&mut self) -> String {
        let escaped = std::mem::take(&mut self.text);
        let (mut text, mut rest) = (String::new(), escaped.as_str());
        while let Some((before, after)) = rest.split_once("_x") {
            text.push_str(before);
            let hex = after.get(..5).and_then(|hex| hex.strip_suffix('_'));
            rest = after;
            match hex.and_then(|hex| char::from_u32(u32::from_str_radix(hex, 16).ok()?)) {
                Some(letter) => {
                    text.push(letter);
                    rest = &after[5..];
                }
                None => text.push_str("_x"),
            }
        }
        text + rest
    }
}
