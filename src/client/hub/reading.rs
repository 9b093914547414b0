//! Reading the profiles that hubs keep for employers: at the employer's hubs, and at all hubs that these follow.

use std::{collections::BTreeSet, time::Duration};

use futures::future::join_all;
use knackmesh_protocol::{
    hub::{
        HubAddress,
        request::{Action, Found, Response, Scores, Search},
    },
    id::NodeId,
    key::SecretKey,
    limits::{HUB_SILENT_WAIT_MS, HUBS_ASKED_AT_ONCE},
    peer::{Rounds, delivered_by, points_of},
    signed::Signed,
    summary::Summary,
    time::Timestamp,
    vocabulary::Vocabulary,
};
use tokio::{
    sync::Semaphore,
    time::{Instant, timeout},
};
use tracing::debug;

use super::{Hubs, gateway::Gateway, search::failure_of};
use crate::{
    api::{
        Error,
        hub::{
            GetReadable, HubNote,
            search::{HubOutcome, Readable},
        },
    },
    clock::now,
    taxonomies,
};

/// A hub that may have profiles for this employer.
pub(super) struct Source {
    pub hub: HubAddress,
    pub label: String,
    /// The employer's hub that follows it, if it is a partner.
    pub via: Option<Gateway>,
    /// Whether it has failed in the last minute.
    pub was_silent: bool,
}

/// An employer, and the hubs that it asks.
pub(super) struct Reader {
    pub sources: Vec<Source>,
    /// Whether a hub that did not answer was taken out of them.
    pub omits_silent: bool,
    root: SecretKey,
    connected: Vec<String>,
    turns: Semaphore,
    vocabulary: Vocabulary,
}

/// What came of asking one [`Source`].
#[derive(Clone, Copy)]
pub(super) struct Read {
    pub outcome: HubOutcome,
    pub matched: usize,
    pub limit_until: Option<Timestamp>,
}

/// What came of both rounds.
#[derive(Default)]
pub(super) struct Reading {
    /// One for each source.
    pub hubs: Vec<Read>,
    pub profiles: Vec<Signed<Summary>>,
    pub has_more: bool,
}

impl Source {
    pub fn patience(&self, usual: Duration) -> Duration {
        if self.was_silent { usual.min(Duration::from_millis(HUB_SILENT_WAIT_MS)) } else { usual }
    }
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// `connected` are the peer ids to which the node has a connection.
    pub(super) fn reader(&self, readable: Readable, connected: Vec<String>) -> Result<Reader, Error> {
        let Readable { hubs, partners, silent } = readable;
        let (mut sources, gateways) = (Vec::new(), Gateway::all(hubs));
        for Gateway { hub, label, .. } in gateways.iter().cloned() {
            sources.push(Source { was_silent: silent.contains(&hub.node), hub, label, via: None });
        }
        for partner in partners {
            let via = gateways.iter().find(|own| own.hub.node == partner.via).cloned();
            let was_silent = silent.contains(&partner.node);
            sources.push(Source { hub: HubAddress::of(partner.node), label: partner.label, via, was_silent });
        }
        let (root, turns) = (self.client.home()?.keys()?.root, Semaphore::new(HUBS_ASKED_AT_ONCE));
        Ok(Reader {
            sources,
            omits_silent: false,
            root,
            connected,
            turns,
            vocabulary: taxonomies::vocabulary(self.client.home()?),
        })
    }

    pub(super) async fn ask_source(
        &self,
        reader: &Reader,
        source: &Source,
        action: Action,
        patience: Duration,
    ) -> Result<Response, HubOutcome> {
        let ask = async {
            let _turn = reader.turns.acquire().await;
            match &source.via {
                Some(via) => {
                    let is_connected = reader.connected.contains(&source.hub.node.to_string());
                    self.order_via(via, &source.hub, is_connected, &reader.root, action).await
                }
                None => self.order(&source.hub, &reader.root, action).await,
            }
        };
        let outcome = match timeout(patience, ask).await {
            Ok(Ok(response)) => return Ok(response),
            Ok(Err(error)) => {
                debug!(%error, hub = %source.hub.node, "a hub's profiles were not read");
                failure_of(&error)
            }
            Err(_) => HubOutcome::Unreachable,
        };
        // A short wait that fails must not prolong itself: a slow hub would never be heard again.
        let is_news = outcome == HubOutcome::Unreachable && !source.was_silent;
        self.note_of_hub(&source.hub.node, is_news.then_some(HubNote::Silent)).await;
        Err(outcome)
    }

    /// The first round.
    pub(super) async fn scores(
        &self,
        reader: &Reader,
        search: &Search,
        patience: Duration,
    ) -> Vec<Result<Scores, HubOutcome>> {
        let mut asked = Vec::new();
        for source in &reader.sources {
            let action = Action::Scores(search.clone());
            asked.push(self.ask_source(reader, source, action, source.patience(patience)));
        }
        let scores = |answer: Result<Response, HubOutcome>| match answer? {
            Response::Scores(scores) => Ok(scores),
            _ => Err(HubOutcome::Unreachable),
        };
        join_all(asked).await.into_iter().map(scores).collect()
    }

    /// Fetches the best `wanted` profiles of all hubs for the first search, and for each further one while there is room. The first
    /// round has three fifths of the time.
    pub(super) async fn read_profiles(
        &self,
        reader: &Reader,
        searches: &[&Search],
        wanted: usize,
        time: Duration,
    ) -> Reading {
        let (end, mut reading) = (Instant::now() + time, Reading::default());
        // One score more than is wanted shows whether there are more.
        let searches = Vec::from_iter(
            searches
                .iter()
                .map(|one| Search::new(one.query.clone(), wanted.saturating_add(1), one.deadline_ms)),
        );
        let mut asked = Vec::new();
        for search in &searches {
            asked.push(self.scores(reader, search, time * 3 / 5));
        }
        let complete = Read { outcome: HubOutcome::Complete, matched: 0, limit_until: None };
        reading.hubs = vec![complete; reader.sources.len()];
        for (search, answers) in searches.iter().zip(join_all(asked).await) {
            let mut best = Vec::new();
            for (read, answer) in reading.hubs.iter_mut().zip(answers) {
                let scores = answer.unwrap_or_else(|outcome| {
                    read.outcome = outcome;
                    Scores::default()
                });
                read.matched = read.matched.max(scores.matched as usize);
                best.push(if read.outcome == HubOutcome::Complete { scores.best } else { Vec::new() });
            }
            let room = if reading.profiles.len() < wanted { wanted } else { 0 };
            self.fetch_best(reader, search, Rounds::new(best, room), (time, end), &mut reading).await;
        }
        let mut seen = BTreeSet::new();
        reading.profiles.retain(|one| seen.insert(one.id()));
        reading
    }

    /// The second round.
    async fn fetch_best(
        &self,
        reader: &Reader,
        search: &Search,
        mut rounds: Rounds,
        times: (Duration, Instant),
        reading: &mut Reading,
    ) {
        let (time, end) = times;
        loop {
            let (shares, left) = (rounds.shares(), end.saturating_duration_since(Instant::now()));
            if shares.is_empty() {
                break;
            }
            // A third is left for those who take the place of a hub that does not deliver.
            let (patience, mut asked) = ((time * 2 / 5).min(left * 2 / 3), Vec::new());
            if patience < time / 50 {
                shares.iter().for_each(|share| reading.hubs[share.hub].outcome = HubOutcome::Truncated);
                break;
            }
            for share in &shares {
                let action = Action::Profiles { search: search.clone(), skip: share.skip, take: share.take };
                asked.push(self.ask_source(reader, &reader.sources[share.hub], action, patience));
            }
            for (share, answer) in shares.into_iter().zip(join_all(asked).await) {
                let (hub, read) = (&reader.sources[share.hub].hub.node, &mut reading.hubs[share.hub]);
                let mut profiles = Vec::new();
                read.outcome = match answer {
                    Ok(Response::Found(mut found)) => {
                        found.summaries.truncate(share.take.into());
                        profiles = self.delivered(hub, &found);
                        read.limit_until = found.limit_until;
                        match found.limit_until {
                            Some(_) => HubOutcome::Limited,
                            None if profiles.len() < found.summaries.len().max(1) => HubOutcome::Partial,
                            None => HubOutcome::Complete,
                        }
                    }
                    Ok(_) => HubOutcome::Unreachable,
                    Err(outcome) => outcome,
                };
                let points = points_of(&profiles, &search.query, &reader.vocabulary, now());
                rounds.settle(share, &points, read.outcome == HubOutcome::Complete);
                reading.profiles.append(&mut profiles);
            }
        }
        reading.has_more |= rounds.has_more();
    }

    pub(super) fn delivered(&self, hub: &NodeId, found: &Found) -> Vec<Signed<Summary>> {
        delivered_by(hub, found, self.is_host(hub), now())
    }

    /// `None` for a home that is no employer at any hub.
    pub(super) async fn as_reader(&self) -> Result<Option<Reader>, Error> {
        match self.client.call(GetReadable {}).await? {
            Some(readable) => self.reader(readable, self.connected().await).map(Some),
            None => Ok(None),
        }
    }
}
