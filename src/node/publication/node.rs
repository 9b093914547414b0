//! How the publication is made, and whether it has reached another node.

use crate::node::Node;
use crate::{api::Error, store::records::SHARED_UNTIL};

#[knackmesh_macros::operations]
impl Node {
    /// Whether the owner publishes through hubs. If that cannot be read, no summary that names this node is risked.
    pub(crate) fn uses_hubs(&self) -> bool {
        !self.own.used_hubs().is_ok_and(|hubs| hubs.is_empty())
    }

    /// Records that the publication can have left this machine.
    pub(crate) fn note_shared(&mut self) {
        let direct = self.peer.publication().filter(|publication| !publication.is_series());
        let Some(until) = direct.map(|p| p.summary.body().expires()) else { return };
        if self.own.shared_until != Some(until) && !self.peer.peers().is_empty() {
            self.own.shared_until = Some(until);
            let written = self.own.store.put(SHARED_UNTIL, &until).map_err(Error::from);
            if let Err(error) = self.own.commit(written) {
                tracing::warn!(%error, "the publication's delivery was not recorded");
            }
        }
    }

    /// Asks every connected node too, since a restored home may not know all recipients.
    #[operation(WithoutIndex)]
    fn request_unrecorded_erasure(&mut self) -> Result<(), Error> {
        self.own.request_erasure_of_unrecorded(self.peer.peers())
    }
}
