//! Whether the publication has reached another node.

use super::Node;
use crate::{api::Error, service::publication::state::SHARED_UNTIL};

impl Node {
    /// Records that the publication can have left this machine.
    pub(super) fn note_shared(&mut self) {
        let Some(until) = self.peer.publication().map(|p| p.summary.body().expires()) else { return };
        if self.own.shared_until != Some(until) && !self.peer.peers().is_empty() {
            self.own.shared_until = Some(until);
            let written = self.own.store.set(SHARED_UNTIL, &until).map_err(Error::from);
            if let Err(error) = self.own.commit(written) {
                tracing::warn!(%error, "the publication's delivery was not recorded");
            }
        }
    }
}
