//! The live staff map.

use super::input::{blocking, vocabulary};
use crate::{
    api::Error,
    client::{Client, workforce::live::StaffMap},
};

pub(super) async fn show(client: Client) -> Result<StaffMap, Error> {
    let (sources, vocabulary) = (client.workforce().staff_sources().await?, vocabulary(&client)?);
    blocking(move || sources.map(&vocabulary).map(|(map, _)| map)).await
}
