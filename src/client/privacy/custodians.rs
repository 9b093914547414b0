//! Erasure at schools, issuers and employers to whom no consent was recorded: the owner's request, and an issuer's decision.

use std::time::Duration;

use knackmesh_protocol::{
    forget::{Forget, Forgotten},
    hub::{
        HubAddress,
        request::{Action, HostedIssuer, Response},
    },
    id::Id,
    limits::{HOSTED_ISSUERS_MAX, ISSUER_LOOKUP_WAIT_MS},
    request::TypedRequest,
};
use tokio::time::{sleep, timeout};
use tracing::debug;

use super::Privacy;
use crate::{
    api::{
        Code, Error, Exit,
        hub::{ListMemberships, membership::Membership},
        privacy::{Custodian, ListCustodians, ListRecipients, Recipient},
    },
    hub::outbox::{DIRECT_WAIT, Dial, NodeRequest},
};

const LOOKUP_POLL: Duration = Duration::from_secs(1);
const LOOKUP_WAIT: Duration = Duration::from_millis(2 * ISSUER_LOOKUP_WAIT_MS);

#[knackmesh_macros::boxed]
impl Privacy<'_> {
    /// The same with the issuers that her hubs host, and of which this home may know nothing. Also returns the hubs that
    /// have not named all of theirs.
    pub(super) async fn all_custodians(&self) -> Result<(Vec<Custodian>, Vec<Membership>), Error> {
        let (mut hosted, mut incomplete) = (Vec::new(), Vec::new());
        for one in self
            .client
            .call(ListMemberships {})
            .await?
            .into_iter()
            .filter(|one| one.is_used() && one.offers_mail)
        {
            let (found, is_complete) = match timeout(LOOKUP_WAIT, self.issuers_at(&one.hub)).await {
                Ok(Ok(answer)) => answer,
                // It has no address to look for.
                Ok(Err(error)) if error.code == Code::HUB_NOT_MEMBER => continue,
                failed => {
                    debug!(?failed, "a hub has not named its issuers");
                    (Vec::new(), false)
                }
            };
            hosted.extend(found.into_iter().map(|issuer| (one.hub.clone(), issuer)));
            if !is_complete {
                incomplete.push(one);
            }
        }
        Ok((self.client.call(ListCustodians { hosted }).await?, incomplete))
    }

    /// With whether that is all of them.
    async fn issuers_at(&self, hub: &HubAddress) -> Result<(Vec<HostedIssuer>, bool), Error> {
        loop {
            match self.client.hub().order_as_member(hub, Action::Issuers).await? {
                Response::Done => sleep(LOOKUP_POLL).await,
                Response::Issuers { found, complete } if found.len() <= HOSTED_ISSUERS_MAX => {
                    return Ok((found, complete));
                }
                _ => {
                    return Err(Error::new(
                        Exit::Refused,
                        "the hub's answer is invalid",
                        "tell its operator",
                    ));
                }
            }
        }
    }

    /// Whom erasing this profile alone concerns: its recipients, and the employers who wrote to it.
    #[doc(hidden)]
    pub async fn holders(&self) -> Result<Vec<Recipient>, Error> {
        let mut all = self.client.call(ListRecipients {}).await?;
        for Custodian { recipient, custody, .. } in
            self.client.call(ListCustodians { hosted: Vec::new() }).await?
        {
            if !custody.is_by_did() && !all.iter().any(|one| one.reachable && one.to == recipient.to) {
                all.push(recipient);
            }
        }
        Ok(all)
    }

    /// Sends a custodian the request unless a hub has it, and says whether it is confirmed.
    pub(super) async fn ask_to_forget(&self, one: &Custodian) -> bool {
        let answer = self.send_forget(one).await;
        let answer = answer.inspect_err(|error| debug!(%error, "an erasure request is not confirmed"));
        matches!(answer, Ok(Some(Forgotten::Done)))
    }

    async fn send_forget(&self, one: &Custodian) -> Result<Option<Forgotten>, Error> {
        let Some(source) = &one.source else { return Ok(None) };
        let (hubs, keys) = (self.client.hub(), self.client.home()?.keys()?);
        let from = if one.custody.is_by_did() { keys.root } else { keys.view };
        let dial = match source.hubs.is_empty() && !source.addresses.is_empty() {
            // It knows her address from the collection.
            true => Dial::First,
            false if hubs.is_member().await? => Dial::Never,
            false => Dial::Fallback,
        };
        // The hub sees the topic, which must not say what the request is.
        let topic = Id(blake3::derive_key(
            "knackmesh/1 forget topic",
            &[&from.seed()[..], source.node.as_bytes()].concat(),
        ));
        let bytes = one.request.to_request();
        let request = NodeRequest {
            dial,
            is_quiet: !one.custody.is_by_did(),
            ..NodeRequest::new(source.node.clone(), source.hubs.clone(), from, topic, bytes)
        };
        let through_hub = hubs.ask_node::<Forget>(&request, |answer| *answer == Forgotten::Done, async {});
        let directly = async {
            timeout(DIRECT_WAIT, hubs.ask_directly::<Forget>(&request, source.addresses.clone()))
                .await
                .map_err(|e| Error::new(Exit::Network, e.to_string(), "try again"))?
        };
        hubs.send(&request, through_hub, directly).await
    }
}
