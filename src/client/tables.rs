//! The column roles and answers that a home remembers for each layout of a table.

use std::sync::Arc;

use super::Client;
use crate::api::{
    Error,
    table::{ListLayouts, RememberLayout, TableChoices, TableReading},
};

#[knackmesh_macros::boxed]
impl Client {
    /// Adds to the choices for an import those that the home remembers.
    ///
    /// # Errors
    /// When the home cannot be read. Tables can be read before a home is set up.
    pub async fn table_choices(&self, choices: TableChoices) -> Result<TableChoices, Error> {
        if !self.remembers_layouts() {
            return Ok(choices);
        }
        Ok(TableChoices { remembered: Arc::new(self.call(ListLayouts {}).await?), ..choices })
    }

    /// Remembers the chosen roles of a table, and the answers about a list of people, for the next one with the same headings.
    ///
    /// # Errors
    /// When the home cannot be written.
    pub async fn remember_columns(&self, reading: &TableReading) -> Result<(), Error> {
        match reading.layout.clone() {
            Some(layout) if self.remembers_layouts() => self.call(RememberLayout { layout }).await,
            _ => Ok(()),
        }
    }

    /// The phone app keeps none, nor does a home that is not set up yet.
    fn remembers_layouts(&self) -> bool {
        !crate::system::is_browser() && !self.is_home_missing()
    }
}
