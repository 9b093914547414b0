//! A school's courses: from a table, a web page or a description in prose.

pub mod drafts;
pub mod file;
pub(crate) mod introductory;
pub(crate) mod schema_org;
mod subject;
pub(crate) mod table;
