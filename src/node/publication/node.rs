//! How the publication is made, and whether it has reached another node.

use knackmesh_protocol::{consent::Present, limits::LEASE_MAX_MS, peer::Command};

use crate::{
    api::{
        Error, Exit,
        method::Sender,
        publication::{
            ClaimsOrder, ProofsOrder,
            report::{PublishReport, WithdrawReport},
        },
    },
    publication::proofs::Attached,
    runtime::{Node, NodeError, requests::Wait},
    store::records::SHARED_UNTIL,
};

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

    /// Without `present`, the policy is that of the last publication.
    #[operation]
    pub(crate) async fn publish_summary(
        &mut self,
        lease_ms: u64,
        present: Option<Present>,
        proofs: ProofsOrder,
        claims: ClaimsOrder,
        sender: Sender<PublishReport>,
    ) -> Result<(), NodeError> {
        self.own.enforce_retention();
        let answer = if self.uses_hubs() {
            self.publish_series(lease_ms, present, proofs, &claims).await
        } else if lease_ms > LEASE_MAX_MS {
            Err(Error::new(
                Exit::Refused,
                "without a hub, a publication lasts at most 7 days",
                "choose a shorter time, or stay findable for up to 90 days through a hub: `knack join LINK`",
            ))
        } else {
            match self.own.draft_to_publish(present, proofs, &claims).await {
                Ok((draft, present)) => {
                    let Attached { links: linked, left_out, .. } = draft.attached;
                    let command = Command::Publish {
                        content: draft.content,
                        openings: draft.openings,
                        present,
                        lease_ms,
                    };
                    self.command(command, Wait::Publish { sender, linked, left_out });
                    return Ok(());
                }
                Err(refusal) => Err(refusal),
            }
        };
        // A client that hung up does not want the answer.
        let _ = sender.send(answer);
        Ok(())
    }

    /// It commits nothing itself: a full disk must not keep anybody listed.
    #[operation]
    pub(crate) fn withdraw_summary(&mut self, sender: Sender<WithdrawReport>) -> Result<(), NodeError> {
        self.own.enforce_retention();
        self.end_pause();
        if self.uses_hubs() {
            let _ = sender.send(self.withdraw_as_member());
        } else {
            self.command(Command::Withdraw, Wait::Withdraw(sender));
        }
        Ok(())
    }
}
