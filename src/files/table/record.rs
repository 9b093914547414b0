//! Little-endian fields of the records in `.xls` and `.xlsb` files.

use super::{TableError, workbook::Cell};

/// The unread rest of a record.
#[derive(Clone, Copy)]
pub(super) struct Record<'b>(pub &'b [u8]);

impl<'b> Record<'b> {
    pub fn bytes(&mut self, len: usize) -> Result<&'b [u8], TableError> {
        self.0.split_off(..len).ok_or(TableError::Damaged)
    }

    pub fn skip(&mut self, len: usize) -> Result<&mut Self, TableError> {
        self.bytes(len)?;
        Ok(self)
    }

    /// An unsigned integer of up to four bytes.
    pub fn uint(&mut self, len: usize) -> Result<usize, TableError> {
        Ok(self.bytes(len)?.iter().rev().fold(0, |sum, byte| (sum << 8) | usize::from(*byte)))
    }

    pub fn float(&mut self) -> Result<f64, TableError> {
        self.bytes(8)?.try_into().map(f64::from_le_bytes).map_err(|_| TableError::Damaged)
    }

    /// Whether a font's record strikes through. Its flags follow its height.
    pub fn is_struck_font(&mut self) -> Result<bool, TableError> {
        Ok(self.skip(2)?.uint(2)? & 8 != 0)
    }

    /// An `RkNumber`: 30 bits of an integer or a double, optionally in hundredths.
    pub fn rk(&mut self) -> Result<f64, TableError> {
        let bits = self.uint(4)? as u32;
        let number = match bits & 2 {
            0 => f64::from_bits(u64::from(bits & !3) << 32),
            _ => f64::from(bits.cast_signed() >> 2),
        };
        Ok(if bits & 1 == 0 { number } else { number / 100.0 })
    }
}

/// The cell of a `BErr` code.
pub(super) fn error(code: usize) -> Cell {
    Cell::text(match code {
        0x00 => "#NULL!",
        0x07 => "#DIV/0!",
        0x0f => "#VALUE!",
        0x17 => "#REF!",
        0x1d => "#NAME?",
        0x24 => "#NUM!",
        _ => "#N/A",
    })
}
