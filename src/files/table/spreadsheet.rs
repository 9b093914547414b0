//! Writing an Excel workbook. Unlike CSV it opens alike in every locale, and a phone number keeps its plus sign.

use std::io;

use rust_xlsxwriter::{Format, FormatAlign, Workbook, XlsxError};

/// The characters that a cell holds.
const CELL_CHARS_MAX: usize = 32_767;

/// One sheet whose first row has the headings, each with its width in characters. Every cell is text.
///
/// # Errors
/// When it is larger than a sheet.
pub fn xlsx(columns: &[(&str, u8)], rows: &[Vec<String>]) -> io::Result<Vec<u8>> {
    let write = || -> Result<Vec<u8>, XlsxError> {
        let mut workbook = Workbook::new();
        let sheet = workbook.add_worksheet();
        // The text format also keeps a cell from becoming a formula when somebody edits it.
        let text = Format::new().set_num_format("@").set_text_wrap().set_align(FormatAlign::Top);
        for (column, (heading, width)) in (0..).zip(columns) {
            sheet.set_column_width(column, *width)?;
            sheet.write_string_with_format(0, column, *heading, &Format::new().set_bold())?;
        }
        for (row, cells) in (1..).zip(rows) {
            for (column, cell) in (0..).zip(cells) {
                let cell: String = cell.chars().take(CELL_CHARS_MAX).collect();
                sheet.write_string_with_format(row, column, cell, &text)?;
            }
        }
        sheet.set_freeze_panes(1, 1)?;
        workbook.save_to_buffer()
    };
    write().map_err(io::Error::other)
}
