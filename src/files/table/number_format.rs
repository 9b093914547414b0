//! Excel number formats (ECMA-376 part 1, 18.8.30 and 18.8.31), rendered by `ssfmt`.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{limits::TABLE_RECORD_BYTES_MAX, text::shown};
use ssfmt::{
    DateSystem, FormatOptions, NumberFormat, Section,
    ast::{DatePart, FormatPart},
};

use super::{
    TableError,
    workbook::{Cell, check_entry},
};

/// Serial numbers that Excel displays as dates: up to the year 9999.
const SERIALS: std::ops::Range<f64> = 0.0..2_958_466.0;

/// The number format of each cell style, and whether its font is struck through.
#[derive(Default)]
pub(super) struct Styles {
    codes: BTreeMap<usize, String>,
    format_ids: Vec<usize>,
    struck_fonts: Vec<bool>,
    struck_styles: Vec<bool>,
    parsed: BTreeMap<usize, Option<NumberFormat>>,
    options: FormatOptions,
    unsupported: BTreeSet<String>,
}

impl Styles {
    pub fn use_1904_dates(&mut self) {
        self.options.date_system = DateSystem::Date1904;
    }

    pub fn add_format(&mut self, id: usize, code: String) -> Result<(), TableError> {
        check_entry(self.codes.len(), &[&code])?;
        self.codes.insert(id, code);
        Ok(())
    }

    pub fn add_font(&mut self, is_struck: bool) -> Result<(), TableError> {
        self.struck_fonts.push(is_struck);
        if self.struck_fonts.len() > TABLE_RECORD_BYTES_MAX { Err(TableError::TooLarge) } else { Ok(()) }
    }

    pub fn is_struck(&self, style: usize) -> bool {
        self.struck_styles.get(style) == Some(&true)
    }

    /// Its font was added before.
    pub fn add_style(&mut self, format_id: usize, font: usize) -> Result<(), TableError> {
        self.struck_styles.push(self.struck_fonts.get(font) == Some(&true));
        self.format_ids.push(format_id);
        if size_of_val(self.format_ids.as_slice()) > TABLE_RECORD_BYTES_MAX {
            Err(TableError::TooLarge)
        } else {
            Ok(())
        }
    }

    /// A number as a cell of this style displays it.
    pub fn cell(&mut self, style: usize, number: f64) -> Cell {
        if !number.is_finite() {
            return Cell::text("#NUM!");
        }
        // Spreadsheets keep 15 significant digits.
        let plain = format!("{number:.14e}").parse::<f64>().unwrap_or(number).to_string();
        let id = self.format_ids.get(style).copied().unwrap_or(0);
        let code = self.codes.get(&id).map_or_else(|| built_in(id), String::as_str);
        if code.is_empty() || code == "@" || code.eq_ignore_ascii_case("general") {
            return Cell { value: plain.contains('.').then(|| plain.clone()), text: plain };
        }
        // ssfmt misplaces `General` among literals, as in `"£"General`.
        if code.contains("General")
            && !code.contains(';')
            && let Some(text) = literal(&code.replace("General", "@"), &plain)
        {
            return Cell { text, value: Some(plain) };
        }
        let format = self.parsed.entry(id).or_insert_with(|| parse(code)).as_ref();
        format.and_then(|format| render(format, number, &plain, &self.options)).unwrap_or_else(|| {
            self.unsupported.insert(shown(code));
            Cell::text(plain)
        })
    }

    /// A text as a cell of this style displays it: `"ID-"@` gives it a prefix.
    pub fn text(&self, style: usize, text: &str) -> Cell {
        let code = self
            .format_ids
            .get(style)
            .and_then(|id| self.codes.get(id))
            .filter(|code| code.contains('@') && !text.is_empty());
        Cell::text(code.and_then(|code| literal(code, text)).unwrap_or_else(|| text.to_owned()))
    }

    pub fn notes(&self) -> impl Iterator<Item = String> {
        let note =
            |code| format!("the number format `{code}` could not be applied; the stored number was read");
        self.unsupported.iter().map(note)
    }
}

/// Parses a format, unless ssfmt would render it wrongly.
fn parse(code: &str) -> Option<NumberFormat> {
    // ssfmt drops a `General` that ends a section.
    let format = NumberFormat::parse(&code.replace("General", "General ")).ok()?;
    let is_sound = |section: &Section| match section.has_date_parts() {
        true => !section.parts.iter().any(|part| {
            matches!(part, FormatPart::Digit(_) | FormatPart::DatePart(DatePart::SubSecond(4..)))
        }),
        false => section.parts.iter().filter(|part| **part == FormatPart::DecimalPoint).count() < 2,
    };
    format.sections().iter().all(is_sound).then_some(format)
}

/// The last section of a format, with `text` in the place of its one `@`.
fn literal(code: &str, text: &str) -> Option<String> {
    let format = NumberFormat::parse(code).ok()?;
    let parts = &format.sections().last()?.parts;
    let pieces = parts.iter().filter_map(|part| match part {
        FormatPart::TextPlaceholder => Some(text),
        FormatPart::Literal(piece) | FormatPart::EscapedLiteral(piece) => Some(piece.as_str()),
        FormatPart::Locale(locale) => locale.currency.as_deref(),
        _ => None,
    });
    (parts.iter().filter(|part| **part == FormatPart::TextPlaceholder).count() == 1).then(|| pieces.collect())
}

fn render(format: &NumberFormat, number: f64, plain: &str, options: &FormatOptions) -> Option<Cell> {
    if format.is_date_format() && !SERIALS.contains(&number) {
        return Some(Cell::text("########"));
    }
    if number.abs() >= 1e16 {
        return None;
    }
    // Excel rounds the decimal number: 1.005 is 1.01, although the nearest double lies below it.
    // ssfmt also truncates a whole number that a comma scales to thousands.
    let parts = &format.sections().first()?.parts;
    let may_scale = parts.contains(&FormatPart::ThousandsSeparator) && number.abs() < 1e10;
    let is_exact = (number.fract() == 0.0 && !may_scale) || format.has_condition();
    let number = if is_exact { number } else { number * (1.0 + 2.0 * f64::EPSILON) };
    let text = format.try_format(number, options).ok()?;
    let is_calendar = |part: &FormatPart| {
        use DatePart::{Hour, Hour2, Minute, Minute2, Second, Second2, SubSecond};
        matches!(part, FormatPart::DatePart(part) if !matches!(part, Hour | Hour2 | Minute | Minute2 | Second | Second2 | SubSecond(_)))
    };
    if !parts.iter().any(is_calendar) {
        let text = if text.trim().is_empty() { plain.to_owned() } else { text };
        return Some(Cell { text, value: Some(plain.to_owned()) });
    }
    let iso =
        ssfmt::format(number, "yyyy-mm-dd hh:mm:ss", options).ok()?.trim_end_matches(" 00:00:00").to_owned();
    // Only English month and day names are at hand. The low ten bits of a locale id are its language.
    let is_foreign = |part: &FormatPart| matches!(part, FormatPart::Locale(code) if code.lcid.is_some_and(|id| id & 0x3ff != 9));
    let is_translated = parts.iter().any(is_foreign) && text.contains(|c: char| c.is_ascii_alphabetic());
    Some(Cell { text: if is_translated { iso.clone() } else { text }, value: Some(iso) })
}

/// Formats that a file names by id alone. Those that follow the reader's region get ISO dates and no currency sign.
fn built_in(id: usize) -> &'static str {
    match id {
        5 | 6 | 41 | 42 => "#,##0",
        7 | 8 | 43 | 44 => "#,##0.00",
        14 | 27..=31 | 34..=36 | 50..=58 => "yyyy-mm-dd",
        22 => "yyyy-mm-dd hh:mm",
        32 => "h:mm",
        33 => "h:mm:ss",
        47 => "mm:ss.0",
        _ => u32::try_from(id).ok().and_then(ssfmt::format_code_from_id).unwrap_or("General"),
    }
}
