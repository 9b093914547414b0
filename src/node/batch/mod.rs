//! Many credentials from one table: a template says what a credential states, a row of a table who gets it and what differs.
//!
//! A row is good or has faults, each with its line and column. What a good row comes to has a name by which the node issues it once:
//! a person gets an achievement of a batch once, whatever a spreadsheet made of the table and in whatever order the rows stand.

mod cell;
mod condition;
mod expiry;
pub mod import;
pub mod members;
pub mod number;
pub mod outcome;
pub mod people;
pub mod proficiency;
mod questions;
mod row;
mod selection;
mod structure;
mod table;
mod template;
mod validity;
pub mod wording;

use schemars::JsonSchema;
use serde::Serialize;

pub use self::cell::{flaw, is_date, unquoted};
pub use self::{
    row::{Batch, Row, is_same_achievement},
    table::Table,
    template::{Template, TemplateError, template_text},
    validity::{Expiry, valid_for_ms},
};
use crate::api::Code;

/// What is wrong with a table, and where.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
pub struct TableFault {
    /// The line of the file, from 1; nothing when it is no line's fault but the template's, or the home's.
    pub line: Option<u64>,
    /// The column, when it is one cell's fault.
    pub column: Option<String>,
    /// What is wrong.
    pub message: String,
    /// Its kind: a code that begins with `table_`, or that of the error with which the home refused the row.
    pub code: Code,
}

impl Code {
    /// The file is no table, or exceeds a limit.
    pub const TABLE_UNREADABLE: Code = Code::new("table_unreadable");
    /// A list of people has too many rows or bytes.
    pub const TABLE_TOO_LARGE: Code = Code::new("table_too_large");
    /// A column that is needed is missing, or appears twice.
    pub const TABLE_COLUMN_MISSING: Code = Code::new("table_column_missing");
    /// There is no row below the headings.
    pub const TABLE_EMPTY: Code = Code::new("table_empty");
    /// A value of the template is invalid in every row.
    pub const TABLE_TEMPLATE_INVALID: Code = Code::new("table_template_invalid");
    /// A cell is empty, invalid, or in no column.
    pub const TABLE_CELL_INVALID: Code = Code::new("table_cell_invalid");
    /// A row has another skill or DID than its person's valid badge of the same batch and achievement.
    pub const TABLE_ROW_CHANGED: Code = Code::new("table_row_changed");
    /// An earlier row asks for the same credential.
    pub const TABLE_ROW_REPEATED: Code = Code::new("table_row_repeated");
    /// A row names a skill that is unknown or ambiguous.
    pub const TABLE_SKILL_UNKNOWN: Code = Code::new("table_skill_unknown");
}

impl TableFault {
    /// This fault as one of another kind.
    pub fn with_code(self, code: Code) -> Self {
        TableFault { code, ..self }
    }

    /// An invalid cell.
    fn at(line: u64, column: &str, message: impl Into<String>) -> Self {
        TableFault {
            column: Some(column.to_owned()),
            ..Self::of_line(Code::TABLE_CELL_INVALID, line, message)
        }
    }

    /// A fault of a line.
    pub fn of_line(code: Code, line: u64, message: impl Into<String>) -> Self {
        TableFault { line: Some(line), ..Self::of_all(code, message) }
    }

    /// A fault that has nothing to do with any line.
    pub fn of_all(code: Code, message: impl Into<String>) -> Self {
        TableFault { line: None, column: None, message: message.into(), code }
    }
}
