//! The time for whatever cannot be undone: deletions, suspensions and closings take it instead of the clock.

use knackmesh_protocol::hub::rules::TrustedTime;

use crate::{
    api::{Error, Exit},
    open_home::OpenHome,
    store::StoreError,
};

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = GetTrustedTime, Computer)]
    pub(crate) fn trusted_time(&self) -> Result<TrustedTime, StoreError> {
        self.store.trusted_time(&self.home)
    }

    /// For a change at a hub that judges or signs dates, and so cannot be made by either time while they differ.
    pub(crate) fn require_trusted_clock(&self) -> Result<(), Error> {
        if self.trusted_time()?.is_settled() || !self.store.has_hub_clock(&self.home)? {
            return Ok(());
        }
        let message = "the hub's clock has jumped, or the hub was off for long";
        let hint = "its operator must correct the server's clock, or confirm it in the console";
        Err(Error::new(Exit::Refused, message, hint))
    }

    /// A failure must not keep a hub from starting.
    pub(crate) fn share_clock(&self) {
        if let Err(error) = self.store.share_clock(&self.home) {
            tracing::debug!(%error, "the workspaces keep the hub's earlier record of its clock");
        }
    }
}
