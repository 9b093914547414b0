//! Signing the publication again when a credential behind it ends, returns or is replaced, or its proof arrives late;
//! and when the owner chooses to show less.

use knackmesh_protocol::{
    limits::{CLOCK_SKEW_MAX_MS, LEASE_MAX_MS},
    peer::{Command, Publication},
};
use tokio::sync::oneshot;

use crate::{
    api::{Error, hub::membership::Membership, method::Sender, publication::visibility::Grant},
    clock::now,
    publication::revision::{Pause, Revision, Scope},
    runtime::{Node, requests::Wait},
};

#[knackmesh_macros::operations]
impl Node {
    /// Whether [`Node::drop_ended_claims`] has work. A failure must not hold up a withdrawal, and is only logged.
    pub(super) async fn has_ended_claims(&mut self) -> bool {
        if self.live_publication().is_some() && self.own.has_new_copies().unwrap_or(false) {
            return true;
        }
        self.due_revision()
            .await
            .inspect_err(|error| tracing::debug!(%error, "the published claims were not reviewed"))
            .is_ok_and(|due| due.is_some())
    }

    /// Signs the publication again without the claims of credentials that have ended.
    ///
    /// Signs the revised publication, or withdraws it while nothing is left. It keeps its end, and gains no reader.
    #[operation]
    pub(crate) async fn drop_ended_claims(&mut self) -> Result<(), Error> {
        let Some((revision, scope)) = self.due_revision().await? else {
            let Some(publication) = self.live_publication() else { return Ok(()) };
            return self.add_new_copies(publication).await;
        };
        self.own.note_revision(&revision)?;
        let (hubs, left_ms) = (self.hubs_in(&scope)?, scope.end.since_ms(now()));
        let is_direct = scope.hubs.is_empty() && !self.uses_hubs();
        let mut pause = None;
        match revision.content.filter(|_| left_ms > CLOCK_SKEW_MAX_MS) {
            Some(content) if !hubs.is_empty() => {
                _ = self.sign_series(content, revision.openings, &hubs, scope.grant(), scope.end)?
            }
            Some(content) if is_direct => {
                self.publish_directly(&content, revision.openings, scope.present, left_ms.min(LEASE_MAX_MS))
                    .await?;
            }
            rest => {
                self.withdraw_unasked().await?;
                let ceiling = self.known_ceiling(&self.series_state()?);
                pause = rest.is_none().then(|| Pause { scope, since: now(), ceiling });
            }
        }
        let noted = self.own.set_publication_pause(pause);
        self.own.commit(noted)
    }

    /// Keeps a paused publication from returning. A full disk must not hold up the owner's withdrawal.
    pub(crate) fn end_pause(&mut self) {
        if matches!(self.own.publication_pause(), Ok(Some(_))) {
            let forgotten = self.own.forget_approved().map_err(Error::from);
            if let Err(error) = self.own.commit(forgotten) {
                tracing::warn!(%error, "the end of a paused publication was not saved");
            }
        }
    }

    async fn withdraw_unasked(&mut self) -> Result<(), Error> {
        if self.uses_hubs() {
            return self.withdraw_as_member().map(drop);
        }
        self.command(Command::Withdraw, Wait::Withdraw(Sender::new(oneshot::channel().0)));
        Ok(self.settle().await?)
    }

    async fn due_revision(&mut self) -> Result<Option<(Revision, Scope)>, Error> {
        let live = self.live_publication();
        let scope = match &live {
            Some(publication) => Some(self.scope_of(publication)?),
            None => self.paused_scope()?,
        };
        let Some(scope) = scope else { return Ok(None) };
        Ok(self.own.revision(live.as_ref()).await?.map(|revision| (revision, scope)))
    }

    fn scope_of(&self, publication: &Publication) -> Result<Scope, Error> {
        let (state, summary) = (self.series_state()?, publication.summary.body());
        let (hubs, Grant { readers, has_card, is_reviewed }) = match self.current_series(&state) {
            Some(series) => (series.hubs.clone(), series.grant()),
            None => {
                let hub = publication.is_series().then(|| summary.reach().node().clone());
                (Vec::from_iter(hub), Grant::of(publication))
            }
        };
        Ok(Scope { end: summary.expires(), present: summary.present(), hubs, readers, has_card, is_reviewed })
    }

    /// The scope of a publication that was withdrawn unasked, unless anything was signed for its view since.
    pub(super) fn paused_scope(&self) -> Result<Option<Scope>, Error> {
        let Some(pause) = self.own.publication_pause()? else { return Ok(None) };
        Ok((pause.ceiling == self.known_ceiling(&self.series_state()?)).then_some(pause.scope))
    }

    fn hubs_in(&self, scope: &Scope) -> Result<Vec<Membership>, Error> {
        let mut hubs = self.own.used_hubs()?;
        hubs.retain(|one| scope.hubs.contains(&one.hub.node));
        Ok(hubs)
    }

    /// Signs the publication again with the copies that have arrived from issuers whom the owner chose for it.
    async fn add_new_copies(&mut self, publication: Publication) -> Result<(), Error> {
        if !self.own.has_new_copies()? {
            return Ok(());
        }
        let (old, summary) = (self.own.published_content(&publication)?, publication.summary.body());
        let new = self.own.with_new_copies(old.clone(), &publication.openings);
        let (new, openings) = (self.own.commit(new)?, publication.openings.clone());
        let scope = self.scope_of(&publication)?;
        let (hubs, left_ms) = (self.hubs_in(&scope)?, summary.expires().since_ms(now()));
        if new == old || left_ms <= CLOCK_SKEW_MAX_MS {
            Ok(())
        } else if !hubs.is_empty() {
            self.sign_series(new, openings, &hubs, scope.grant(), summary.expires()).map(drop)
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
