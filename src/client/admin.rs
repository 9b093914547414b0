//! The home and its node: status, backups and joining a network.

pub(crate) mod diagnosis;

use super::Client;
use crate::api::{ConditionReport, Error, Reply, Request, StatusReport};

/// The home and its node: status, backups and joining a network.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Admin<'a> {
    pub(super) client: &'a Client,
}

impl Admin<'_> {
    /// The state of the home and its node.
    pub async fn status(&self) -> Result<StatusReport, Error> {
        reply!(self, Request::Status, Reply::Status(status) => *status)
    }

    /// The health of the home and its network connections.
    pub async fn condition(&self) -> Result<ConditionReport, Error> {
        reply!(self, Request::Condition, Reply::Condition(report) => *report)
    }

    /// The metrics of the node, as OpenMetrics text.
    pub async fn metrics(&self) -> Result<String, Error> {
        reply!(self, Request::Metrics, Reply::Metrics(text) => text)
    }
}
