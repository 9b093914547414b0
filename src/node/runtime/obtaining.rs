//! What the node obtains from the web by itself: for its operator's searches, and anew about its own credentials.
//!
//! Each is a task with an end. A search asks the home's hubs, and the servers that recognised issuers name. It asks others only
//! where its operator said so, since whoever shows a credential chooses which; otherwise what was fetched earlier is read. Servers
//! are asked about own credentials only where the settings say so,
//! at times that are drawn, so that they tell little of when the node was started and what it does.

use std::{sync::Arc, time::Duration};

use knackmesh_protocol::{
    credential::{Credential, Known, Need, TrustList, Verifier, presentation, status::hosted_at},
    did::{Documents, web},
    inquiry::Disclosure,
    limits::{OBTAIN_FETCH_TIMEOUT_MS, OBTAIN_TIMEOUT_MS, OBTAINING_AT_ONCE_MAX},
    message::Response,
    peer::{CommandId, Input, RequestId},
};
use tokio::{
    sync::{Semaphore, mpsc},
    time::{Instant, timeout},
};
use tracing::{debug, warn};

use super::{Node, NodeError, requests::Wait};
use crate::{
    api::{Error, Exit, FetchedRow, ReasonRow, method::Sender},
    clock::now,
    fetch::{FetchConfig, Fetcher, Kind},
    open_home::knowledge::Staples,
    search::proofs::{award_needs, is_at_hub, safe_needs},
    verify::{Asker, Question, gather, lacking, needs_of},
};

/// The code of what has not come yet.
const LATE: &str = "not-in-time";

/// How long before the end of a search the cache is read in place of servers that are still silent.
const CACHE_MARGIN: Duration = Duration::from_millis(200);

/// What a task brings.
pub(crate) enum Brought {
    /// What a search lacked, as far as it could be had.
    ForSearch { search: CommandId, needs: Vec<Need>, known: Known, fetched: Vec<FetchedRow> },
    /// A response with a presentation, which has waited for the current status of its credentials.
    Presented { token: u64, response: Vec<u8>, known: Known, fetched: Vec<FetchedRow> },
    /// What is new about own credentials.
    Own(Known),
}

/// Where tasks bring what they obtained.
pub(crate) struct Obtaining {
    sender: mpsc::Sender<Brought>,
    receiver: mpsc::Receiver<Brought>,
    turns: Arc<Semaphore>,
}

impl Obtaining {
    pub fn new() -> Self {
        let (sender, receiver) = mpsc::channel(OBTAINING_AT_ONCE_MAX);
        Obtaining { sender, receiver, turns: Arc::new(Semaphore::new(OBTAINING_AT_ONCE_MAX)) }
    }

    /// The next thing brought. It may be asked for and given up again.
    pub async fn next(&mut self) -> Brought {
        match self.receiver.recv().await {
            Some(brought) => brought,
            // It has a sender of its own, so that it never ends.
            None => std::future::pending().await,
        }
    }
}

/// When the statuses of own credentials are looked after again.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Refresh {
    /// The age at which a status list is fetched again, in milliseconds.
    age_ms: u64,
    /// The next time to look.
    pub at: Instant,
}

impl Refresh {
    /// From now on. The first time is drawn as well.
    pub fn new(age: Duration) -> Self {
        let age_ms = u64::try_from(age.as_millis()).unwrap_or(u64::MAX);
        Refresh { age_ms, at: Instant::now() + Duration::from_millis(drawn(age_ms / 4)) }
    }

    /// The same, after a quarter to a half of the age.
    fn later(self) -> Self {
        let pause = (self.age_ms / 4).saturating_add(drawn(self.age_ms / 4));
        Refresh { at: Instant::now() + Duration::from_millis(pause), ..self }
    }
}

/// A number up to `most`, at random.
fn drawn(most: u64) -> u64 {
    // Without randomness the time tells more than it should, and nothing else is lost.
    crate::system::random::u64().unwrap_or(0) % most.saturating_add(1)
}

impl Node {
    /// Has what a search lacks obtained. It comes back whatever happens.
    pub(crate) fn obtain(&mut self, search: CommandId, needs: Vec<Need>) {
        let mut asks = false;
        let mut patience = Duration::ZERO;
        if let Some(Wait::Query { fetch, until, fetched, .. }) = self.waiting.get_mut(&search) {
            asks = *fetch;
            patience = until.until(now()).min(Duration::from_millis(OBTAIN_TIMEOUT_MS));
            let late = "the search ended before it arrived; give it more time with --deadline";
            join(fetched, needs.iter().filter_map(|need| unmet(need, LATE, late)).collect());
        }
        let config = |settings: &_| FetchConfig {
            offline: !asks,
            timeout_ms: OBTAIN_FETCH_TIMEOUT_MS,
            ..FetchConfig::from(settings)
        };
        let hubs = self.own.hub_urls().unwrap_or_default();
        let is_safe = |need: &Need| {
            !asks
                && (self.peer.is_vouched(search, need)
                    || is_at_hub(need, &hubs)
                    || self.is_of_award(search, need))
        };
        let (safe, others): (Vec<Need>, Vec<Need>) = needs.iter().cloned().partition(is_safe);
        let (fetcher, chosen) =
            match self.own.fetcher(config).and_then(|one| Ok((one, self.chosen_fetcher()?))) {
                Ok(fetchers) => fetchers,
                Err(refusal) => {
                    if let Some(Wait::Query { fetched, .. }) = self.waiting.get_mut(&search) {
                        let unmet = |need: &Need| unmet(need, "settings", &refusal.message);
                        join(fetched, needs.iter().filter_map(unmet).collect());
                    }
                    self.inputs.push_back(Input::Obtained { search, needs });
                    return;
                }
            };
        let (known, turns) = (self.own.knowledge.lent().clone(), self.obtaining.turns.clone());
        let sender = self.obtaining.sender.clone();
        // The address of a hub that has ended may never answer, and its last lists still count.
        let is_hosted = |need: &Need| matches!(need, Need::StatusList(url) if hosted_at(url).is_some());
        let cache = needs.iter().any(is_hosted).then(|| self.own.offline().ok()).flatten();
        let patience = if cache.is_some() { patience - CACHE_MARGIN.min(patience / 4) } else { patience };
        tokio::spawn(async move {
            let (asker, of_chosen) = (Asker::new(&fetcher, &told), Asker::new(&chosen, &told));
            let nobody = TrustList::default();
            let obtained = timeout(patience, async {
                let _turn = turns.acquire().await;
                let known =
                    gather(&lacking(&safe), &Verifier::new(now(), &nobody).knowing(&known), &of_chosen).await;
                let mut verifier = Verifier::new(now(), &nobody).knowing(&known);
                if asks {
                    verifier.status_age_max_ms = 0;
                }
                gather(&lacking(&others), &verifier, &asker).await
            });
            let known = match (obtained.await, cache) {
                (Err(_), Some(cache)) => {
                    gather(&lacking(&needs), &Verifier::new(now(), &nobody), &Asker::new(&cache, &told)).await
                }
                (obtained, _) => obtained.unwrap_or_default(),
            };
            let mut fetched = asker.fetched();
            if !asks {
                fetched.iter_mut().for_each(advise);
            }
            fetched.extend(of_chosen.fetched());
            // A node that has stopped needs nothing any more.
            let _ = sender.send(Brought::ForSearch { search, needs, known, fetched }).await;
        });
    }

    /// Whether a confirmed sponsor's award names what a search lacks.
    fn is_of_award(&self, search: CommandId, need: &Need) -> bool {
        let (vouching, nobody) = (self.own.vouching(), TrustList::default());
        let verifier = Verifier::new(now(), &nobody);
        let mut proofs = self.peer.read_proofs(search).flat_map(|proofs| proofs.credentials());
        !vouching.is_empty()
            && proofs.any(|one| {
                one.needs(&verifier).contains(need) && award_needs(one, &verifier, &vouching).contains(need)
            })
    }

    /// For the servers of the owner's hubs and recognised issuers.
    fn chosen_fetcher(&self) -> Result<Fetcher, Error> {
        let home = &self.own.home;
        let config =
            FetchConfig { timeout_ms: OBTAIN_FETCH_TIMEOUT_MS, ..FetchConfig::from(&home.config()?.fetch) };
        let fetcher = Fetcher::for_chosen_servers(&config, Some(home.cache()));
        Ok(fetcher
            .map_err(|e| Error::new(Exit::Failed, e.to_string(), e.hint()))?
            .with_ledgers(home.ledgers()?)
            .with_mirrors(self.own.hub_urls()?)
            .with_served_lists(home.host().map(|hub| hub.served_lists())))
    }

    pub(crate) async fn fetch_safe_needs(
        &mut self,
        due: Result<Vec<Credential>, Error>,
        sender: Sender<bool>,
    ) -> Result<(), NodeError> {
        let due = due.and_then(|due| match due.is_empty() {
            true => Ok(None),
            false => Ok(Some((
                due,
                self.own.hub_urls()?,
                self.chosen_fetcher()?,
                self.own.trust.for_candidates.clone(),
            ))),
        });
        // A client that hung up does not want the answer.
        let Ok(Some((due, hubs, fetcher, trust))) = due else {
            let _ = sender.send(due.map(|_| false));
            return Ok(());
        };
        let vouching = self.own.vouching();
        let fetching = tokio::spawn(async move {
            let needs = |verifier: &Verifier<'_>| {
                due.iter().flat_map(|one| safe_needs(one, verifier, &hubs, &vouching)).collect()
            };
            gather(&needs, &Verifier::new(now(), &trust), &Asker::new(&fetcher, &told)).await;
            let _ = sender.send(Ok(true));
        });
        // A home that is only opened for a command has no event loop to wait in.
        if self.network.is_none() {
            fetching.await.ok();
        }
        Ok(())
    }

    /// Lends a search the cached status lists of the credentials in a response. A candidate's stapled list leaves nothing to be
    /// obtained, and may be older than a revocation that this home has seen.
    ///
    /// Returns whether the response is held back, to be [`Brought`] with lists that were fetched now.
    pub(crate) fn recall_statuses(&mut self, token: u64, response: &[u8]) -> bool {
        /// How the deterministic CBOR of a disclosure begins; other responses are not decoded twice.
        const DISCLOSED: &[u8] = b"\xa1\x69disclosed";
        let decoded = response.starts_with(DISCLOSED).then(|| Response::decode(response));
        let Some(Ok(Response::Disclosed(disclosure))) = decoded else { return false };
        let (status_lists, log_proofs) = (disclosure.status_lists.clone(), disclosure.log_proofs.clone());
        self.own.knowledge.note_staples(disclosure.link.body().view, Staples { status_lists, log_proofs });
        match self.own.cached_beside_stapled(&disclosure) {
            Ok(known) => self.own.knowledge.learn_for_searches(known),
            Err(error) => warn!(%error, "cached status lists were not read"),
        }
        self.fetch_statuses(token, response, &disclosure).is_some()
    }

    /// Begins to fetch the lists of presented credentials. A response does not name its search, so every search must allow that.
    fn fetch_statuses(&self, token: u64, response: &[u8], disclosure: &Disclosure) -> Option<()> {
        let mut ends = Vec::new();
        for wait in self.waiting.values() {
            if let Wait::Query { fetch, until, .. } = wait {
                ends.push(fetch.then_some(*until)?);
            }
        }
        // The other half is for what the verification lacks then.
        let patience =
            (ends.into_iter().min()?.until(now()) / 2).min(Duration::from_millis(OBTAIN_TIMEOUT_MS));
        let credentials = presentation::credentials(&disclosure.presentation).ok()?;
        credentials.iter().find(|one| one.status().is_some())?;
        let config =
            |settings: &_| FetchConfig { timeout_ms: OBTAIN_FETCH_TIMEOUT_MS, ..FetchConfig::from(settings) };
        let (fetcher, response) = (self.own.fetcher(config).ok()?, response.to_vec());
        let (turns, sender) = (self.obtaining.turns.clone(), self.obtaining.sender.clone());
        tokio::spawn(async move {
            let (asker, nobody) = (Asker::new(&fetcher, &told), TrustList::default());
            let fetching = timeout(patience, async {
                let _turn = turns.acquire().await;
                let verifier = Verifier { status_age_max_ms: 0, ..Verifier::new(now(), &nobody) };
                gather(&needs_of(&credentials), &verifier, &asker).await
            });
            let known = fetching.await.unwrap_or_default();
            let mut fetched = asker.fetched();
            fetched.retain(|row| row.fetched.is_some() || row.problem.is_some());
            let _ = sender.send(Brought::Presented { token, response, known, fetched }).await;
        });
        Some(())
    }

    /// Takes in what a task brings.
    pub(crate) fn brought(&mut self, brought: Brought) {
        match brought {
            Brought::ForSearch { search, needs, known, fetched } => {
                // What comes after the end of its search is among what was fetched, for the next one.
                let Some(Wait::Query { fetched: rows, .. }) = self.waiting.get_mut(&search) else { return };
                let urls: Vec<String> = needs.iter().filter_map(url_of).collect();
                let is_late = |row: &FetchedRow| row.problem.as_ref().is_some_and(|p| p.code == LATE);
                rows.retain(|row| !is_late(row) || !urls.contains(&row.url));
                join(rows, fetched);
                self.own.knowledge.learn_for_searches(known);
                self.inputs.push_back(Input::Obtained { search, needs });
            }
            Brought::Presented { token, response, known, fetched } => {
                for wait in self.waiting.values_mut() {
                    if let Wait::Query { fetch: true, fetched: rows, .. } = wait {
                        join(rows, fetched.clone());
                    }
                }
                self.own.knowledge.learn_for_searches(known);
                self.inputs.push_back(Input::Response { request: RequestId(token), result: Ok(response) });
            }
            Brought::Own(known) => {
                self.own.knowledge.learn(known);
                self.own.hand_on_statuses();
            }
        }
    }

    /// Fetches the status lists of own credentials, and of those of the own teams, that have become old, where the settings say so and
    /// it is time.
    pub(crate) fn refresh(&mut self) {
        let Some(refresh) = self.refresh.filter(|refresh| refresh.at <= Instant::now()) else { return };
        self.refresh = Some(refresh.later());
        let prepared = self.own.own_and_copies().and_then(|entries| {
            let fetcher = self.own.fetcher(|settings| FetchConfig::from(settings))?;
            Ok((entries, self.own.shown_for_teams()?, fetcher))
        });
        let (entries, of_teams, fetcher) = match prepared {
            Ok(prepared) => prepared,
            Err(refusal) => {
                return warn!(error = %refusal, "the statuses of your credentials were not fetched");
            }
        };
        let own = entries.into_iter().map(|(_, credential)| credential);
        let credentials: Vec<Credential> = own.chain(of_teams).collect();
        // With a list, the keys of who signed it are asked for again: they may have been replaced.
        let status_lists = self.own.knowledge.own().status_lists.clone();
        let known = Known { documents: Documents::new(), status_lists };
        let sender = self.obtaining.sender.clone();
        tokio::spawn(async move {
            let asker = Asker::new(&fetcher, &told);
            let nobody = TrustList::default();
            let verifier = Verifier::new(now(), &nobody).knowing(&known);
            let verifier = Verifier { status_age_max_ms: refresh.age_ms, ..verifier };
            let is_due = |credential: &Credential| {
                let lives = credential.valid_until().is_none_or(|until| verifier.now < until);
                lives && credential.needs(&verifier).iter().any(|need| matches!(need, Need::StatusList(_)))
            };
            let due: Vec<Credential> = credentials.into_iter().filter(is_due).collect();
            if due.is_empty() {
                return;
            }
            let known = gather(&needs_of(&due), &verifier, &asker).await;
            for problem in asker.fetched().into_iter().filter_map(|row| row.problem) {
                debug!(reason = problem.reason, "the status of an own credential");
            }
            let _ = sender.send(Brought::Own(known)).await;
        });
    }
}

fn told(question: &Question<'_>) {
    debug!(
        host = question.host(),
        kind = question.kind.name(),
        "asking; it learns that somebody is verifying"
    );
}

/// Puts `new` in the place of what was said of the same things before.
fn join(rows: &mut Vec<FetchedRow>, new: Vec<FetchedRow>) {
    for row in new {
        match rows.iter_mut().find(|before| before.kind == row.kind && before.url == row.url) {
            Some(before) => *before = row,
            None => rows.push(row),
        }
    }
}

/// That something was not had, and why.
fn unmet(need: &Need, code: &str, reason: &str) -> Option<FetchedRow> {
    let kind = match need {
        Need::Document(_) => Kind::DidDocument,
        Need::KeyPage(_) => Kind::Keys,
        Need::StatusList(_) => Kind::StatusList,
    };
    Some(FetchedRow {
        kind: kind.name().to_owned(),
        url: url_of(need)?,
        problem: Some(ReasonRow::new(kind.name(), code, reason)),
        fetched: None,
        age_seconds: None,
        from_cache: false,
    })
}

fn url_of(need: &Need) -> Option<String> {
    match need {
        Need::Document(did) if did.method() != "web" => Some(did.to_string()),
        Need::Document(did) => web::url_of(did).ok(),
        Need::KeyPage(url) | Need::StatusList(url) => Some(url.clone()),
    }
}

/// Says how to have what nobody was asked for.
fn advise(row: &mut FetchedRow) {
    let host = Question { kind: Kind::StatusList, url: &row.url }.host().to_owned();
    if let Some(problem) = row.problem.as_mut().filter(|problem| problem.code == "offline") {
        problem.reason =
            format!("not asked for: add --fetch to ask {host}, which learns that somebody is verifying");
    }
}
