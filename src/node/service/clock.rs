//! The time for whatever cannot be undone: deletions, suspensions and closings take it instead of the clock.

use knackmesh_protocol::hub::rules::TrustedTime;

use super::OpenHome;
use crate::{
    api::{Error, Exit},
    store::StoreError,
};

impl OpenHome {
    pub(crate) fn trusted_time(&self) -> Result<TrustedTime, StoreError> {
        self.store.trusted_time(&self.home)
    }

    /// For a change that judges dates, and so cannot be made by either time while they differ.
    pub(crate) fn require_trusted_clock(&self) -> Result<(), Error> {
        if self.trusted_time()?.ahead_ms() == 0 {
            return Ok(());
        }
        let message = "the hub's clock has jumped, or the hub was off for long";
        let hint = "correct the server's clock, or run `knack node confirm-clock` there if it is right";
        Err(Error::new(Exit::Refused, message, hint))
    }

    /// A failure must not keep a hub from starting.
    pub(crate) fn share_clock(&self) {
        if let Err(error) = self.store.share_clock(&self.home) {
            tracing::debug!(%error, "the workspaces keep the hub's earlier record of its clock");
        }
    }
}
