//! The trust list, and verifying credentials against it.

use super::Client;
use crate::api::{Error, Reply, Request, TrustOrder, TrustReport};

/// The trust list, and verifying credentials against it.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Trust<'a> {
    pub(super) client: &'a Client,
}

impl Trust<'_> {
    /// The trusted and distrusted issuers.
    pub async fn list(&self) -> Result<TrustReport, Error> {
        reply!(self, Request::Trust(TrustOrder::List), Reply::Trust(report) => report)
    }
}
