//! A hub's totals by month.

use crate::{
    api::Error,
    client::{Client, console::statistics::MonthlyTotals},
};

pub(super) async fn months(client: Client) -> Result<Vec<MonthlyTotals>, Error> {
    client.console("").statistics().await
}
