//! Searching for people, and the shortlist.

pub(crate) mod export;

use super::Client;
use crate::api::{Error, QueryOrder, QueryReport, Reply, Request};

/// Searching for people, and the shortlist.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Search<'a> {
    pub(super) client: &'a Client,
}

impl Search<'_> {
    /// Runs a query with every setting given.
    pub(crate) async fn run(&self, order: QueryOrder) -> Result<QueryReport, Error> {
        reply!(self, Request::Query(order), Reply::Found(report) => *report)
    }
}
