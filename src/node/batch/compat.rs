//! The batch interface of the first release.

use std::{ops::Deref, sync::Arc};

use knackmesh_protocol::time::Timestamp;

use super::{Batch, Fault, Row, Table, Template};
use crate::api::IssueOrder;

/// A [`Row`] that holds its order.
#[derive(Clone, Debug)]
pub struct OrderedRow {
    /// The request that issues its credential.
    pub order: IssueOrder,
    row: Row,
    batch: Arc<Batch>,
}

impl OrderedRow {
    /// An error of the node as a fault of the cell that it quotes.
    pub fn fault(&self, message: &str) -> Fault {
        self.batch.fault(&self.row, message)
    }
}

impl Deref for OrderedRow {
    type Target = Row;

    fn deref(&self) -> &Row {
        &self.row
    }
}

/// The valid rows of a table, and the faults of the others.
#[deprecated(note = "use `Batch::new` and `Batch::order`, which do not hold every order in memory")]
pub fn rows(table: &Table, template: &Template, now: Timestamp) -> (Vec<OrderedRow>, Vec<Fault>) {
    let (batch, rows, faults) = Batch::new(table.clone(), template.clone(), false, now);
    let batch = Arc::new(batch);
    let ordered = |row| Some(OrderedRow { order: batch.order(&row, 0, true)?, row, batch: batch.clone() });
    (rows.into_iter().filter_map(ordered).collect(), faults)
}

/// Tables are equal if they have the same headings, and the same cells on the same lines.
impl PartialEq for Table {
    fn eq(&self, other: &Table) -> bool {
        fn cells(table: &Table) -> impl Iterator<Item = (u64, &str)> {
            table.rows().flat_map(move |row| {
                (0..table.columns().len()).map(move |at| (table.line(row), table.cell(row, at)))
            })
        }
        self.columns() == other.columns() && cells(self).eq(cells(other))
    }
}

impl Eq for Table {}
