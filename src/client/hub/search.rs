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
    hub::{
        PrepareHubSearch,
        search::{HubAnswers, HubOutcome, HubSearch, PreparedSearch, Subject},
    },
};

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Asks a member's hubs, and the joined hubs to which the node has no connection. `None` where there are none.
    pub(crate) async fn search(self, subject: Subject) -> Result<Option<HubAnswers>, Error> {
        let prepared = self.client.call(PrepareHubSearch { subject: subject.clone() }).await?;
        let Some(PreparedSearch { hubs, connected, search: Cbor(search), known }) = prepared else {
            return Ok(None);
        };
        let (client, mut hubs) = (self.client.on_errand(hubs.clone()), Gateway::all(hubs));
        hubs.retain(|own| own.is_member || !connected.contains(&own.hub.node.to_string()));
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
        let wanted = match &subject {
            Subject::Query(order) => order.top,
            Subject::SavedJob(_) => usize::MAX,
        };
        let _slot = match &self.client.tenancy {
            Some(tenancy) => tenancy.search_slot().await,
            None => None,
        };
        let (began, mut answers) = (Instant::now(), HubAnswers::default());
        let (errand, mut searches) = (client.hub(), Vec::new());
        for own in &hubs {
            // For a saved job, the hub does not send again what it sent last time, unless it is too old for that.
            let mut search = search.clone();
            if let Some((_, known)) = known.iter().find(|(hub, _)| *hub == own.hub.node) {
                search.known.clone_from(known);
            }
            searches.push(errand.search_at(own, search));
        }
        let results = join_all(searches).await;
        answers.waited_ms = u64::try_from(began.elapsed().as_millis()).unwrap_or(u64::MAX);
        errand.save_notes(errand.take_notes()).await;
        for (Gateway { hub, label, .. }, result) in hubs.into_iter().zip(results) {
            let matched = result.as_ref().map_or(0, |found| found.matched as usize);
            let outcome = result.as_ref().map_or_else(|outcome| *outcome, |found| outcome_of(found, wanted));
            answers.hubs.push(HubSearch {
                node: hub.node.to_string(),
                label,
                members_only: false,
                outcome,
                matched,
            });
            answers.found.extend(result.ok().map(|found| (hub.node, Cbor(found))));
        }
        Ok(Some(answers))
    }

    async fn search_at(&self, own: &Gateway, search: Search) -> Result<Found, HubOutcome> {
        let deadline = Duration::from_millis(search.deadline_ms);
        let ask = async {
            let key = own.key(self.client.home()?.keys()?);
            self.order(&own.hub, &key, Action::Search(search)).await
        };
        match timeout(deadline, ask).await {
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
