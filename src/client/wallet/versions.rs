//! Fetching the current versions of collected credentials, and their name credentials.

use std::sync::atomic::{AtomicBool, Ordering};

use knackmesh_protocol::{
    credential::Credential,
    id::{Id, NodeId},
    key::PublicKey,
    reissue::{Reissue, Reissued, Update},
    request::TypedRequest,
};
use tracing::debug;

use super::Wallet;
use crate::{
    api::{
        Error, Exit,
        wallet::{KeepUpdates, ListVersionChecks, versions::VersionCheck},
    },
    backoff::Backoff,
    duties::{Pass, Retries},
    hub::outbox::{DIRECT_WAIT, Dial, NodeRequest},
};

/// The age of an issuer's last answer from which it is asked again: at a visit or a start, and while a node runs.
const AT_VISIT_MS: u64 = 3600 * 1000;
const WHILE_RUNNING_MS: u64 = 24 * AT_VISIT_MS;
const RETRY: Backoff = Backoff::seconds(30, 6 * 3600);

/// What the passes remember.
#[derive(Default)]
pub(crate) struct Checking {
    retries: Retries<Id>,
    /// Whether every issuer has answered since the node started.
    has_caught_up: bool,
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Asks the issuers of collected certificates for their current versions, and renews the published proofs of those.
    /// [`Client::upkeep`](crate::Client::upkeep) does this by itself. An issuer that is not reached is asked again later.
    ///
    /// # Errors
    /// When the home cannot be read or written.
    pub async fn fetch_updates(&self) -> Result<(), Error> {
        self.fetch_updates_from(None).await
    }

    pub(crate) async fn fetch_updates_from(&self, issuer: Option<&NodeId>) -> Result<(), Error> {
        for check in self.client.call(ListVersionChecks { age_ms: 0 }).await?.due {
            if issuer.is_none_or(|node| *node == check.source.node) {
                self.check_versions(check, true).await?;
            }
        }
        Ok(())
    }

    /// Asks the issuers of collected certificates to let another account of the owner collect them again. Returns each
    /// title, and whether its issuer agrees; `None` while it has not answered.
    #[doc(hidden)]
    pub async fn release_certificates(
        &self,
        successor: PublicKey,
    ) -> Result<Vec<(String, Option<bool>)>, Error> {
        let mut answers = Vec::new();
        for mut check in self.client.call(ListVersionChecks { age_ms: 0 }).await?.due {
            // The next check for versions must not replace this request at a hub.
            check.topic = Id::of(&check.topic.0);
            for held in &mut check.request.held {
                held.successor = Some(successor);
            }
            let answer = self.ask_for_updates(&check, true).await?;
            for (at, held) in check.request.held.iter().enumerate() {
                let text = self.export(&held.version.to_string()).await?;
                let title = Credential::parse(&text).ok().and_then(|one| one.name()).unwrap_or_default();
                let agrees =
                    answer.as_ref().map(|(updates, _)| updates.get(at).is_some_and(|one| one.is_released));
                answers.push((title, agrees));
            }
        }
        Ok(answers)
    }

    pub(crate) async fn versions_pass(self, pass: &mut Pass<'_>, state: &mut Checking) -> Result<(), Error> {
        let age_ms = if pass.repeats() && state.has_caught_up { WHILE_RUNNING_MS } else { AT_VISIT_MS };
        let checks = self.client.call(ListVersionChecks { age_ms }).await?;
        state.has_caught_up |= checks.due.is_empty();
        pass.again_at(checks.next);
        for check in state.retries.due(pass, checks.due, |check| check.topic) {
            state.retries.back_off(pass, check.topic, RETRY);
            // A command does not wait for a node that may be offline.
            self.check_versions(check, pass.repeats()).await?;
        }
        Ok(())
    }

    /// Asks a second time to acknowledge a new version, or if the answer had waited at a hub and may be outdated.
    async fn check_versions(&self, mut check: VersionCheck, may_dial: bool) -> Result<(), Error> {
        for _ in 0..2 {
            let Some((updates, is_fresh)) = self.ask_for_updates(&check, may_dial).await? else { break };
            let texts = Vec::from_iter(updates.iter().filter_map(|update| update.credential.clone()));
            if self
                .client
                .call(KeepUpdates { from: check.source.node, request: check.request, updates })
                .await?
            {
                self.publish_versions(texts).await?;
            } else if is_fresh {
                break;
            }
            let all = self.client.call(ListVersionChecks { age_ms: 0 }).await?.due;
            let Some(next) = all.into_iter().find(|next| next.topic == check.topic) else { break };
            check = next;
        }
        Ok(())
    }

    async fn publish_versions(&self, texts: Vec<String>) -> Result<(), Error> {
        for text in texts {
            if let Ok(credential) = Credential::parse(&text) {
                self.fetch_status(&credential).await?;
            }
        }
        self.client.hub().deliver_series().await.map(drop)
    }

    /// The issuer's answer, and whether it was made just now. `None` while there is none.
    async fn ask_for_updates(
        &self,
        check: &VersionCheck,
        may_dial: bool,
    ) -> Result<Option<(Vec<Update>, bool)>, Error> {
        let (hubs, source) = (self.client.hub(), &check.source);
        let (from, bytes) = (self.client.home()?.keys()?.root, check.request.to_request());
        let dials = may_dial && source.hubs.is_empty() && check.reader.is_none();
        let request = NodeRequest {
            reader: check.reader,
            is_quiet: true,
            dial: if dials { Dial::First } else { Dial::Never },
            ..NodeRequest::new(source.node.clone(), source.hubs.clone(), from, check.topic, bytes)
        };
        let is_fresh = AtomicBool::new(true);
        let through_hub = async {
            is_fresh.store(false, Ordering::Relaxed);
            let on_waiting = async { is_fresh.store(true, Ordering::Relaxed) };
            hubs.ask_node::<Reissue>(&request, |answer| *answer != Reissued::Unavailable, on_waiting).await
        };
        let directly = async {
            tokio::time::timeout(
                DIRECT_WAIT,
                hubs.ask_directly::<Reissue>(&request, source.addresses.clone()),
            )
            .await
            .map_err(|e| Error::new(Exit::Network, e.to_string(), "try again"))?
        };
        let updates = match hubs.send(&request, through_hub, directly).await {
            Ok(Some(Reissued::Updates(updates))) => updates,
            Ok(Some(Reissued::Unknown)) => Vec::new(),
            other => {
                debug!(answer = ?other, "an issuer has not said which versions are current");
                return Ok(None);
            }
        };
        Ok(Some((updates, is_fresh.load(Ordering::Relaxed))))
    }
}
