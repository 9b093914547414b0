//! The one CSV writer. Its tables open in a spreadsheet as they are, and no cell becomes a formula.

use std::borrow::Cow;

/// By it Excel knows UTF-8.
const BYTE_ORDER_MARK: char = '\u{feff}';
/// What a spreadsheet evaluates a cell for, also in full width.
const FORMULA_STARTS: [char; 11] = ['=', '+', '-', '@', '\t', '\r', '\n', '＝', '＋', '－', '＠'];

/// A table whose first row has the headings. It has a byte order mark only if it needs one, since scripts trip over it.
pub fn csv<Row: IntoIterator<Item: AsRef<str>>>(rows: impl IntoIterator<Item = Row>) -> String {
    let mut writer = csv::WriterBuilder::new().flexible(true).from_writer(Vec::new());
    for row in rows {
        // Writing to memory does not fail.
        let _ = writer.write_record(row.into_iter().map(|cell| guarded(cell.as_ref()).into_owned()));
    }
    let text = String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default();
    if text.is_ascii() { text } else { marked(text) }
}

/// The same table with a byte order mark in any case, for people's names that are typed into it later.
pub fn marked(table: String) -> String {
    if table.starts_with(BYTE_ORDER_MARK) { table } else { format!("{BYTE_ORDER_MARK}{table}") }
}

/// A negative number stays one.
fn guarded(text: &str) -> Cow<'_, str> {
    let is_negative = text.starts_with('-') && text.parse().is_ok_and(f64::is_finite);
    if text.starts_with(FORMULA_STARTS) && !is_negative { format!("'{text}").into() } else { text.into() }
}

/// A cell that [`csv()`] wrote, as it was given.
pub fn unguarded(cell: &str) -> &str {
    cell.strip_prefix('\'').filter(|rest| rest.starts_with(FORMULA_STARTS)).unwrap_or(cell)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formulas_stay_text_and_other_letters_get_a_mark() {
        assert_eq!(
            csv([["=1+1", "+gu@example.org", "-3", "-3+1", "a,b"]]),
            "'=1+1,'+gu@example.org,-3,'-3+1,\"a,b\"\n"
        );
        assert_eq!(csv([["Bäckerei"]]), "\u{feff}Bäckerei\n");
        assert_eq!(["'+gu", "'tis"].map(unguarded), ["+gu", "'tis"]);
    }
}
