//! The latest result of a hub's checks. Its node keeps it in memory for `/healthz`, the console and the metrics.

use knackmesh_protocol::time::Timestamp;
use serde::{Deserialize, Serialize};

use crate::api::{CheckRow, State};

/// Where the host name of workspaces answers with its origin, so that a check can tell it from the hub's site.
pub const WORKSPACES_PROBE_PATH: &str = "/.well-known/knack-workspaces";

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Health {
    pub checks: Vec<CheckRow>,
    pub figures: Figures,
    /// When the latest incident ended.
    pub recovered: Option<Timestamp>,
}

/// What the checks measured; `None` where it does not apply.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Figures {
    pub disk_free_bytes: Option<u64>,
    pub backed_up: Option<Timestamp>,
    /// For how long the replica's storage has taken nothing.
    pub replica_lag_ms: Option<u64>,
    pub replica_waiting_bytes: Option<u64>,
    pub has_second_copy: bool,
    /// Of the certificate that expires first.
    pub certificate_expires: Option<Timestamp>,
    pub workspaces: Option<u64>,
    pub workspaces_stopped: Option<u64>,
}

impl Health {
    pub fn is_healthy(&self) -> bool {
        self.checks.iter().all(|row| row.state != State::Wrong)
    }
}
