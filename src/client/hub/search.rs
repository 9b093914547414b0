//! Having hubs search for this home.

use std::time::Duration;

use futures::future::join_all;
use knackmesh_protocol::hub::request::{Action, Found, Response, Search};
use tokio::time::{Instant, timeout};
use tracing::debug;

use super::{Hubs, gateway::Gateway};
use crate::api::{
    Code, Error,
    carried::Cbor,
    hub::search::{GetKnownLeads, HubAnswers, HubOutcome, HubSearch, PrepareHubSearch, Subject},
};

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Asks a member's hubs, and the joined hubs to which the node has no connection. `None` where there are none.
    pub(crate) async fn search(self, subject: Subject) -> Result<Option<HubAnswers>, Error> {
        let mut hubs = self.gateways().await?;
        if hubs.iter().any(|own| !own.is_member) {
            let connected = self.connected().await;
            hubs.retain(|own| own.is_member || !connected.contains(&own.hub.node.to_string()));
        }
        // A workspace's node reads its hub's index itself.
        if let (Subject::SavedJob(_), Some(tenancy)) = (&subject, &self.client.tenancy)
            && tenancy.holds_everybody().await
        {
            hubs.retain(|own| !tenancy.is_host(&own.hub.node));
        }
        if hubs.is_empty() {
            return Ok(None);
        }
        if matches!(self.client.connection, crate::Connection::Home(_)) {
            self.client.associations().refresh().await;
        }
        let (wanted, job) = match &subject {
            Subject::Query(order) => (order.top, None),
            Subject::SavedJob(number) => (usize::MAX, Some(*number)),
        };
        let Cbor(search) = self.client.call(PrepareHubSearch { subject }).await?;
        let _slot = match &self.client.tenancy {
            Some(tenancy) => tenancy.search_slot().await,
            None => None,
        };
        let (began, mut answers) = (Instant::now(), HubAnswers::default());
        let results = join_all(hubs.iter().map(|own| self.search_for_news(own, &search, job))).await;
        answers.waited_ms = u64::try_from(began.elapsed().as_millis()).unwrap_or(u64::MAX);
        for (Gateway { hub, label, members_only, .. }, result) in hubs.into_iter().zip(results) {
            let matched = result.as_ref().map_or(0, |found| found.matched as usize);
            let outcome = result.as_ref().map_or_else(|outcome| *outcome, |found| outcome_of(found, wanted));
            answers.hubs.push(HubSearch {
                node: hub.node.to_string(),
                label,
                members_only,
                outcome,
                matched,
            });
            answers.found.extend(result.ok().map(|found| (hub.node, Cbor(found))));
        }
        Ok(Some(answers))
    }

    /// For a saved job, the hub does not send again what it sent last time, unless it is too old for that.
    async fn search_for_news(
        &self,
        own: &Gateway,
        search: &Search,
        job: Option<u64>,
    ) -> Result<Found, HubOutcome> {
        let mut repeated = search.clone();
        if let Some(job) = job {
            let known = self.client.call(GetKnownLeads { job, hub: own.hub.node.clone() }).await;
            repeated.known = known.unwrap_or_default();
        }
        self.search_at(own, &repeated).await
    }

    async fn search_at(&self, own: &Gateway, search: &Search) -> Result<Found, HubOutcome> {
        let ask = async {
            let key = own.key(self.client.home()?.keys()?);
            self.order(&own.hub, &key, Action::Search(search.clone())).await
        };
        match timeout(Duration::from_millis(search.deadline_ms), ask).await {
            Ok(Ok(Response::Found(found))) => Ok(found),
            Ok(Err(error)) => {
                debug!(%error, "a hub did not search");
                Err(failure_of(&error))
            }
            Ok(Ok(_)) | Err(_) => Err(HubOutcome::Unreachable),
        }
    }
}

fn outcome_of(found: &Found, wanted: usize) -> HubOutcome {
    if !found.complete {
        HubOutcome::Partial
    } else if found.summaries.len() < wanted.min(found.matched as usize) {
        HubOutcome::Truncated
    } else {
        HubOutcome::Complete
    }
}

fn failure_of(error: &Error) -> HubOutcome {
    if error.other_version().is_some() {
        HubOutcome::Outdated
    } else if error.code == Code::HUB_BUSY {
        HubOutcome::Busy
    } else if error.code == Code::HUB_NOT_MEMBER {
        HubOutcome::Refused
    } else {
        HubOutcome::Unreachable
    }
}
