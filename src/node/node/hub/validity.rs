//! Taking the claims of revoked and expired credentials out of what is published, and adding proofs that arrive late.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    limits::{CLOCK_SKEW_MAX_MS, LEASE_MAX_MS},
    peer::{Command, Publication},
};
use tokio::sync::oneshot;

use crate::{
    api::Error,
    clock::now,
    node::{Node, requests::Wait},
};

impl Node {
    /// Whether [`Node::drop_ended_claims`] has work. A failure must not hold up a withdrawal, and is only logged.
    pub(super) async fn has_ended_claims(&mut self) -> bool {
        let Some(publication) = self.live_publication() else { return false };
        if self.own.has_new_copies().unwrap_or(false) {
            return true;
        }
        let ended = self.own.ended_backers(&publication).await;
        ended
            .inspect_err(|error| tracing::debug!(%error, "the published claims were not reviewed"))
            .is_ok_and(|all| !all.is_empty())
    }

    /// Signs the publication again without those claims, or withdraws it if nothing is left. It keeps its end and its audience.
    pub(in crate::node) async fn drop_ended_claims(&mut self) -> Result<(), Error> {
        let Some(publication) = self.live_publication() else { return Ok(()) };
        let ended = self.own.ended_backers(&publication).await?;
        if ended.is_empty() {
            return self.add_new_copies(publication).await;
        }
        let skills: BTreeSet<_> = ended.iter().flat_map(|backer| backer.skills.iter().cloned()).collect();
        let (summary, mut openings) = (publication.summary.body(), publication.openings.clone());
        openings.retain(|opening| !skills.contains(&opening.skill));
        let left_ms = summary.expires().since_ms(now());
        let rest = self.own.published_content(&publication)?.without(&skills, &self.own.vocabulary);
        let hubs = self.hubs_of_series()?;
        self.own.note_removed(&ended)?;
        match rest.ok().filter(|_| left_ms > CLOCK_SKEW_MAX_MS) {
            Some(rest) if !hubs.is_empty() => {
                self.sign_series(rest, openings, &hubs, summary.expires()).map(drop)
            }
            _ if self.uses_hubs() => self.withdraw_as_member().map(drop),
            Some(rest) if !publication.is_series() => {
                self.publish_directly(&rest, openings, summary.present(), left_ms.min(LEASE_MAX_MS)).await
            }
            _ => {
                self.command(Command::Withdraw, Wait::Withdraw(oneshot::channel().0));
                Ok(self.settle().await?)
            }
        }
    }

    /// Signs the publication again with the copies that have arrived from issuers whom the owner chose for it.
    async fn add_new_copies(&mut self, publication: Publication) -> Result<(), Error> {
        if !self.own.has_new_copies()? {
            return Ok(());
        }
        let (old, summary) = (self.own.published_content(&publication)?, publication.summary.body());
        let new = self.own.with_new_copies(old.clone(), &publication.openings);
        let (new, openings) = (self.own.commit(new)?, publication.openings.clone());
        let (hubs, left_ms) = (self.hubs_of_series()?, summary.expires().since_ms(now()));
        if new == old || left_ms <= CLOCK_SKEW_MAX_MS {
            Ok(())
        } else if !hubs.is_empty() {
            self.sign_series(new, openings, &hubs, summary.expires()).map(drop)
        } else if self.uses_hubs() || publication.is_series() {
            Ok(())
        } else {
            self.publish_directly(&new, openings, summary.present(), left_ms.min(LEASE_MAX_MS)).await
        }
    }

    pub(super) fn live_publication(&self) -> Option<Publication> {
        self.peer.publication().filter(|one| one.summary.body().expires() > now()).cloned()
    }
}
