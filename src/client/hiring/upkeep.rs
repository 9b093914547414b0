//! When a running node searches for its saved jobs.

use std::time::Duration;

use knackmesh_protocol::limits::{
    HUB_GATEWAY_EVERY_MS, HUB_PARTNER_READS_EVERY_MS, SAVED_JOB_PARTNERS_EVERY_MS,
};
use tokio::time::Instant;

use super::Hiring;
use crate::{
    api::{
        Error,
        hiring::{SavedJob, SearchJob, TendJobs, methods::Activity},
        hub::{
            GetReadable,
            search::{HubAnswers, Subject},
        },
        search::RefreshProofs,
    },
    duties::Pass,
    workspace::Tenancy,
};

/// The longest pause between the searches of two jobs.
const BREAK_MAX: Duration = Duration::from_secs(2);
/// The shortest in a workspace, which leaves its hub's burst of searches to recruiters.
const HOSTED_BREAK: Duration = Duration::from_millis(HUB_GATEWAY_EVERY_MS);
/// How long a steady stream of summaries may put off a search of the local index.
const DEBOUNCE_MAX: Duration = Duration::from_secs(30);
/// How often the network is asked, for what the local index does not hold.
const NETWORK_INTERVAL: Duration = Duration::from_secs(15 * 60);
/// The same in a workspace whose hub has nothing new.
const QUIET_INTERVAL: Duration = Duration::from_secs(24 * 3600);
/// What each of an employer's jobs adds to the interval at least, so that they leave most of a day's searches to recruiters.
const INTERVAL_PER_JOB: Duration = Duration::from_secs(90);

#[derive(Debug, PartialEq, Eq)]
pub enum Scope {
    Local,
    Network,
}

#[derive(Default)]
pub struct Schedule {
    /// The count of admitted summaries at the last tick.
    admitted: u64,
    /// The same at the last search, with its time.
    searched: Option<(u64, Instant)>,
    asked_network: Option<Instant>,
    shown_again: u64,
    /// In a workspace, the count of its hub's news and the open jobs at that time, and whether they are still the same.
    covered: (u64, Vec<u64>),
    is_covered: bool,
    /// At how many hubs the home reads profiles, and for how many jobs.
    reading: (u32, u32),
}

impl Schedule {
    fn network_at(&self) -> Option<Instant> {
        let (hubs, jobs) = self.reading;
        let interval = match self.is_covered {
            // Only the host says when it has news.
            true if hubs > 1 => Duration::from_millis(SAVED_JOB_PARTNERS_EVERY_MS),
            true => QUIET_INTERVAL,
            false => NETWORK_INTERVAL,
        };
        self.asked_network.map(|at| at + interval.max(INTERVAL_PER_JOB * jobs))
    }

    pub fn due(&mut self, activity: &Activity, now: Instant) -> Option<Scope> {
        if std::mem::replace(&mut self.shown_again, activity.shown_again) != activity.shown_again {
            self.asked_network = None;
        }
        let is_quiet = std::mem::replace(&mut self.admitted, activity.admitted) == activity.admitted;
        let has_news = self.searched.is_none_or(|(admitted, at)| {
            admitted != activity.admitted && (is_quiet || now.duration_since(at) >= DEBOUNCE_MAX)
        });
        let scope = if activity.is_connected && self.network_at().is_none_or(|at| at <= now) {
            self.asked_network = Some(now);
            Scope::Network
        } else {
            has_news.then_some(Scope::Local)?
        };
        self.searched = Some((activity.admitted, now));
        Some(scope)
    }
}

impl Hiring<'_> {
    /// Searches for all open jobs, if that is due.
    pub(crate) async fn search_pass(self, pass: &mut Pass<'_>, schedule: &mut Schedule) -> Result<(), Error> {
        let activity = self.client.call(TendJobs {}).await?;
        let present = (pass.events.borrow().host, activity.open_jobs.clone());
        schedule.is_covered = self.client.tenancy.is_some() && schedule.covered == present;
        let readable =
            if activity.open_jobs.is_empty() { None } else { self.client.call(GetReadable {}).await? };
        let count = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        schedule.reading = readable.map_or((0, 0), |readable| {
            let own = readable.hubs.joined.len() + readable.hubs.memberships.len();
            (count(own + readable.partners.len()), count(activity.open_jobs.len()))
        });
        let scope = schedule.due(&activity, Instant::now());
        pass.again_at(activity.next_expiry);
        if activity.open_jobs.is_empty() {
            return Ok(());
        }
        let Some(scope) = scope else {
            if schedule.searched.is_some_and(|(admitted, _)| admitted != activity.admitted) {
                pass.again();
            }
            pass.again_by(schedule.network_at().filter(|_| activity.is_connected));
            return Ok(());
        };
        if scope == Scope::Network {
            schedule.covered = present;
        }
        for number in activity.open_jobs {
            let started = Instant::now();
            let searched = match (&scope, &self.client.tenancy) {
                (_, Some(tenancy)) => self.search_in_turn(number, tenancy).await,
                (Scope::Local, None) => {
                    self.update_matches(SearchJob {
                        number,
                        is_local: true,
                        hubs: None,
                        only_news: Some(true),
                    })
                    .await
                }
                (Scope::Network, None) => self.search_hubs(number, false).await,
            };
            if let Err(error) = searched {
                tracing::warn!(%error, number, "a saved job was not searched");
                schedule.covered.1.clear();
            }
            // Leaves the node free for its owner and its peers at least half of the time.
            let least = if self.client.tenancy.is_some() { HOSTED_BREAK } else { Duration::ZERO };
            // Each further hub takes two of the requests that the employer's hub passes on.
            let further = if scope == Scope::Network { schedule.reading.0.saturating_sub(1) } else { 0 };
            tokio::time::sleep(
                started.elapsed().clamp(least, BREAK_MAX)
                    + Duration::from_millis(HUB_PARTNER_READS_EVERY_MS) * 2 * further,
            )
            .await;
        }
        // The next pass learns when the new matches expire.
        pass.again();
        Ok(())
    }

    /// Scores the later profiles of some of a job's matches.
    pub(crate) async fn rescore(self, number: u64, answers: HubAnswers) -> Result<SavedJob, Error> {
        let search = SearchJob { number, is_local: true, hubs: Some(answers), only_news: None };
        match &self.client.tenancy {
            Some(tenancy) => self.score_in_turn(search, tenancy).await,
            None => self.update_matches(search).await,
        }
    }

    /// Only the scoring waits for a turn, so that a slow server holds up no other workspace.
    async fn search_in_turn(self, number: u64, tenancy: &Tenancy) -> Result<SavedJob, Error> {
        // First, so that a status list that is fetched unchanged changes no score.
        self.client.call(RefreshProofs { job: Some(number) }).await?;
        let hubs = self.client.hub().search(Subject::SavedJob { number, at_once: false }).await?;
        self.score_in_turn(SearchJob { number, is_local: false, hubs, only_news: None }, tenancy).await
    }

    async fn score_in_turn(self, search: SearchJob, tenancy: &Tenancy) -> Result<SavedJob, Error> {
        let number = search.number;
        let job = tenancy.in_turn(self.client.call(search)).await?;
        match self.client.call(RefreshProofs { job: Some(number) }).await? {
            true => {
                let local = SearchJob { number, is_local: true, hubs: None, only_news: None };
                tenancy.in_turn(self.client.call(local)).await
            }
            false => Ok(job),
        }
    }
}
