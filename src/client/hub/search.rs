//! Having hubs search for this home.

use std::{collections::BTreeSet, time::Duration};

use futures::future::{join, join_all};
use knackmesh_protocol::{
    hub::request::{Action, Found, Response, Search},
    id::NodeId,
    limits::HUB_SILENT_WAIT_MS,
    retrieval::Tag,
};
use tokio::time::{Instant, timeout};
use tracing::debug;

use super::{
    Hubs,
    gateway::Gateway,
    reading::{Reader, Reading},
};
use crate::api::{
    Code, Error, QueryOrder,
    carried::Cbor,
    hub::{
        PrepareHubSearch,
        search::{HubAnswers, HubOutcome, HubSearch, PreparedReading, PreparedSearch, Subject},
    },
};

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Has hubs search the open network: a member's hubs, and the joined hubs to which the node has no connection. Meanwhile an
    /// employer reads profiles at its hubs and their partners. `None` where no hub is asked.
    pub(crate) async fn search(self, subject: Subject) -> Result<Option<HubAnswers>, Error> {
        // First, since the directories name the partners.
        if matches!(self.client.connection, crate::Connection::Home(_)) {
            self.client.associations().refresh().await;
        }
        let prepared = self.client.call(PrepareHubSearch { subject: subject.clone() }).await?;
        let Some(PreparedSearch { hubs, connected, search: Cbor(search), known, reading }) = prepared else {
            return Ok(None);
        };
        let (client, mut hubs) = (self.client.on_errand(hubs.clone()), Gateway::all(hubs));
        hubs.retain(|own| own.is_member || !connected.contains(&own.hub.node.to_string()));
        // A workspace's node reads its hub's public index itself.
        if let (Subject::SavedJob { .. }, Some(tenancy)) = (&subject, &self.client.tenancy)
            && tenancy.holds_everybody().await
        {
            hubs.clear();
        }
        let reading = reading.filter(|reading| reading.wanted > 0);
        if hubs.is_empty() && reading.is_none() {
            return Ok(None);
        }
        let wanted = match &subject {
            Subject::Query { order, .. } => order.top,
            Subject::SavedJob { .. } => usize::MAX,
        };
        let (began, mut answers, errand) = (Instant::now(), HubAnswers::default(), client.hub());
        let silent = reading.as_ref().map(|reading| reading.readable.silent.clone()).unwrap_or_default();
        let reader =
            reading.as_ref().map(|reading| errand.reader(reading.readable.clone(), connected)).transpose()?;
        let employer = reader.zip(reading);
        let read = async {
            match &employer {
                Some((reader, reading)) => errand.read_best(reader, reading).await,
                None => Reading::default(),
            }
        };
        let (results, read) = join(errand.search_network(&hubs, &search, &known, &silent), read).await;
        answers.waited_ms = u64::try_from(began.elapsed().as_millis()).unwrap_or(u64::MAX);
        for (Gateway { hub, label, .. }, result) in hubs.into_iter().zip(results) {
            let matched = result.as_ref().map_or(0, |found| found.matched as usize);
            let outcome = result.as_ref().map_or_else(|outcome| *outcome, |found| outcome_of(found, wanted));
            answers.hubs.push(HubSearch::of_network(hub.node.to_string(), label, outcome, matched));
            answers.found.extend(result.ok().map(|found| (hub.node, Cbor(found))));
        }
        if let Some((mut reader, PreparedReading { mut held, skipped, .. })) = employer {
            let delivered = BTreeSet::from_iter(read.profiles.iter().map(|one| one.body().view()));
            held.retain(|view, _| !delivered.contains(view));
            let mut readers =
                Vec::from_iter(read.hubs.iter().map(|hub| hub.outcome.is_of_reader())).into_iter();
            reader.omits_silent =
                read.hubs.iter().any(|hub| !hub.outcome.is_of_reader() && hub.outcome != HubOutcome::Refused);
            add_reading(&mut answers, &reader, read);
            answers.skipped = skipped;
            // A saved job's matches that are not among the best this time may be gone, or only overtaken.
            reader.sources.retain(|_| readers.next().unwrap_or(false));
            errand.check_with(&reader, held).await?;
        }
        errand.save_notes(errand.take_notes()).await;
        Ok(Some(answers))
    }

    /// How many profiles for employers match a query. Nobody's is delivered.
    pub(crate) async fn count_profiles(self, order: QueryOrder) -> Result<usize, Error> {
        let subject = Subject::Query { order, profiles: 0, first: None };
        let prepared = self.client.call(PrepareHubSearch { subject }).await?;
        let Some(PreparedSearch { connected, reading: Some(reading), .. }) = prepared else { return Ok(0) };
        let (reader, search) =
            (self.reader(reading.readable, connected)?, Search { top: 1, ..reading.search.0 });
        let scores = self.scores(&reader, &search, Duration::from_millis(reading.deadline_ms) * 3 / 5).await;
        Ok(scores.into_iter().flatten().map(|scores| scores.matched as usize).sum())
    }

    /// Those who come first are fetched first, and the others if there is room.
    async fn read_best(&self, reader: &Reader, prepared: &PreparedReading) -> Reading {
        let (time, wanted) = (Duration::from_millis(prepared.deadline_ms), prepared.wanted);
        match &prepared.first {
            Some(Cbor(first)) => self.read_profiles(reader, &[first, &prepared.search.0], wanted, time).await,
            None => self.read_profiles(reader, &[&prepared.search.0], wanted, time).await,
        }
    }

    async fn search_network(
        &self,
        hubs: &[Gateway],
        search: &Search,
        known: &[(NodeId, BTreeSet<Tag>)],
        silent: &[NodeId],
    ) -> Vec<Result<Found, HubOutcome>> {
        let _slot = match &self.client.tenancy {
            Some(tenancy) if !hubs.is_empty() => tenancy.search_slot().await,
            _ => None,
        };
        let mut searches = Vec::new();
        for own in hubs {
            // For a saved job, the hub does not send again what it sent last time, unless it is too old for that.
            let mut search = search.clone();
            if let Some((_, known)) = known.iter().find(|(hub, _)| *hub == own.hub.node) {
                search.known.clone_from(known);
            }
            searches.push(self.search_at(own, search, silent.contains(&own.hub.node)));
        }
        join_all(searches).await
    }

    async fn search_at(&self, own: &Gateway, search: Search, was_silent: bool) -> Result<Found, HubOutcome> {
        if was_silent
            && timeout(Duration::from_millis(HUB_SILENT_WAIT_MS), self.info(&own.hub)).await.is_err()
        {
            return Err(HubOutcome::Unreachable);
        }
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

/// A hub that was asked for both has one row, with the worse outcome.
fn add_reading(answers: &mut HubAnswers, reader: &Reader, reading: Reading) {
    for (source, read) in reader.sources.iter().zip(&reading.hubs) {
        let node = source.hub.node.to_string();
        let at = answers.hubs.iter().position(|hub| hub.node == node).unwrap_or_else(|| {
            let hub = HubSearch::of_network(node.clone(), source.label.clone(), read.outcome, 0);
            answers.hubs.push(HubSearch { members_only: true, ..hub });
            answers.hubs.len() - 1
        });
        let hub = &mut answers.hubs[at];
        (hub.profiles, hub.limit_until) = (Some(read.outcome), read.limit_until);
        hub.matched += read.matched;
        if hub.lacks_profiles() {
            hub.outcome = read.outcome;
        }
    }
    let matched: usize = reading.hubs.iter().map(|read| read.matched).sum();
    (answers.unread, answers.has_more) = (matched.saturating_sub(reading.profiles.len()), reading.has_more);
    answers.profiles = reading.profiles.into_iter().map(Cbor).collect();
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

pub(super) fn failure_of(error: &Error) -> HubOutcome {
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
