//! Runs the duties of one home, for ever or once. It has no global state, so one process can run many homes.

use std::time::Duration;

use futures::{StreamExt, future::BoxFuture, stream::FuturesUnordered};
use knackmesh_protocol::time::Timestamp;
use tokio::{sync::watch, time::Instant};
use tracing::{debug, trace};

use super::{
    DUTIES, Place, Retry, UNDER_ANY_CLOCK, Visit,
    waking::{Events, Wake, listen, until_due},
};
use crate::{Client, api::Error, backoff::Backoff, clock::now, system::is_browser};

/// The longest pause after a failed pass, unless the duty's interval is longer.
const RETRY_MAX: Duration = Duration::from_secs(60);
/// How often a phone app that stays open repeats the duties of its opening.
const OPENING_EVERY_MS: u64 = 6 * 3_600_000;

/// What one pass of a duty works with, and what it leaves.
pub(crate) struct Pass<'a> {
    pub client: &'a Client,
    pub place: Place,
    pub events: watch::Receiver<Events>,
    interval: Duration,
    /// The earliest time that the pass has named for the next.
    due: Option<Instant>,
    /// What could not be done, although the later duties can.
    pub problems: Vec<Error>,
}

impl Pass<'_> {
    /// Whether the duty runs again by itself. Otherwise somebody waits, and the pass puts nothing off.
    pub fn repeats(&self) -> bool {
        !is_browser() && matches!(self.place, Place::Node | Place::Workspace)
    }

    /// Has the duty run again after its interval, whether or not anything changes.
    pub fn again(&mut self) {
        self.again_in(self.interval);
    }

    /// A list that cannot be read counts as empty, so that the later duties run, and is read again.
    pub fn or_retry<T>(&mut self, list: Result<Vec<T>, Error>) -> Vec<T> {
        list.unwrap_or_else(|error| {
            debug!(%error, "what is waiting was not read");
            self.again();
            Vec::new()
        })
    }

    pub fn again_in(&mut self, pause: Duration) {
        self.again_by(Instant::now().checked_add(pause));
    }

    /// The same at a time of the wall clock; after the interval if that time has passed.
    pub fn again_at(&mut self, at: Option<Timestamp>) {
        match at.map(|at| at.until(now())) {
            Some(Duration::ZERO) => self.again(),
            Some(pause) => self.again_in(pause),
            None => {}
        }
    }

    pub fn again_by(&mut self, due: Option<Instant>) {
        self.due = self.due.into_iter().chain(due).min();
    }
}

#[derive(Clone, Copy)]
pub struct Duty {
    pub name: &'static str,
    pub places: &'static [Place],
    pub interval: Duration,
    pub(super) wakes: &'static [Wake],
    /// `None` keeps a duty out of the phone app's download.
    pub(super) start: Option<fn() -> Box<dyn Task>>,
}

impl Duty {
    pub fn runs_at(&self, place: Place) -> bool {
        self.places.iter().any(|own| match (*own, place) {
            (Place::Phone(lightest), Place::Phone(visit)) => visit <= lightest,
            (own, place) => own == place,
        })
    }

    fn waits_for_clock(&self, client: &Client) -> bool {
        !is_browser()
            && !UNDER_ANY_CLOCK.contains(&self.name)
            && client.home().is_ok_and(|home| home.hub_clock_ahead_ms() > 0)
    }

    pub const fn is_built(places: &[Place]) -> bool {
        match places {
            [] => !crate::system::IS_BROWSER_BUILD,
            [first, rest @ ..] => matches!(first, Place::Phone(_)) || Duty::is_built(rest),
        }
    }
}

/// A duty's pass, with the state that it keeps.
pub(super) trait Task: Send + Sync {
    fn pass<'a>(&'a mut self, pass: &'a mut Pass<'_>) -> BoxFuture<'a, Result<(), Error>>;
}

struct Stateful<S, F>(S, F);

pub(super) fn task<S, F>(pass: F) -> Box<dyn Task>
where
    S: Default + Send + Sync + 'static,
    F: for<'a> Fn(&'a mut Pass<'_>, &'a mut S) -> BoxFuture<'a, Result<(), Error>> + Send + Sync + 'static,
{
    Box::new(Stateful(S::default(), pass))
}

impl<S: Send + Sync, F: Send + Sync> Task for Stateful<S, F>
where
    F: for<'a> Fn(&'a mut Pass<'_>, &'a mut S) -> BoxFuture<'a, Result<(), Error>>,
{
    fn pass<'a>(&'a mut self, pass: &'a mut Pass<'_>) -> BoxFuture<'a, Result<(), Error>> {
        self.1(pass, &mut self.0)
    }
}

/// A row of the table.
macro_rules! duty {
    ($name:literal [$($place:expr),+] $interval:expr, $wakes:tt => |$pass:ident| $body:expr) => {
        duty!($name [$($place),+] $interval, $wakes => |$pass, _none: &mut ()| $body)
    };
    ($name:literal [$($place:expr),+] $interval:expr, $wakes:tt => |$pass:ident, $state:ident $(: $kind:ty)?| $body:expr) => {
        Duty {
            name: $name,
            places: &[$($place),+],
            interval: $interval,
            wakes: &$wakes,
            start: match const { Duty::is_built(&[$($place),+]) } {
                true => Some(|| scheduler::task(|$pass, $state $(: $kind)?| Box::pin(async move { $body.await }))),
                false => None,
            },
        }
    };
}
pub(super) use duty;

/// The duties of one home, each with its state.
pub struct Scheduler {
    tasks: Vec<(&'static Duty, Box<dyn Task>)>,
    /// By the wall clock, since the monotonic one may stop while a phone sleeps.
    last_opening: Option<Timestamp>,
}

impl Default for Scheduler {
    fn default() -> Self {
        let tasks = DUTIES.iter().filter_map(|duty| Some((duty, duty.start?()))).collect();
        Scheduler { tasks, last_opening: None }
    }
}

impl Scheduler {
    /// Only the duties of these names.
    pub(crate) fn of(names: &[&str]) -> Self {
        let mut scheduler = Scheduler::default();
        scheduler.tasks.retain(|(duty, _)| names.contains(&duty.name));
        debug_assert_eq!(scheduler.tasks.len(), names.len(), "not all of {names:?} are duties");
        scheduler
    }
}

#[knackmesh_macros::boxed]
impl Scheduler {
    /// The phone app's duties, once. Its first visit after a change is the [`Visit::Opening`], and so is the first
    /// after `OPENING_EVERY_MS`.
    pub async fn visit(&mut self, client: &Client, visit: Visit) -> Result<Vec<Error>, Error> {
        let is_due = self.last_opening.is_none_or(|last| now().since_ms(last) >= OPENING_EVERY_MS);
        let visit = if is_due && visit < Visit::Poll { Visit::Opening } else { visit };
        if visit == Visit::Opening {
            self.last_opening = Some(now());
        }
        self.run_once(client, Place::Phone(visit)).await
    }

    /// One pass of each duty of a place, until one fails. Returns what else could not be done.
    pub(crate) async fn run_once(&mut self, client: &Client, place: Place) -> Result<Vec<Error>, Error> {
        let (_silent, events) = watch::channel(Events::default());
        let mut pass =
            Pass { client, place, events, interval: Duration::ZERO, due: None, problems: Vec::new() };
        for (_, task) in
            self.tasks.iter_mut().filter(|(duty, _)| duty.runs_at(place) && !duty.waits_for_clock(client))
        {
            task.pass(&mut pass).await?;
        }
        Ok(pass.problems)
    }

    /// The duties of a place, for as long as it is polled. A pass that fails is repeated with backoff.
    pub(crate) async fn run(mut self, client: &Client, place: Place) {
        self.tasks.retain(|(duty, _)| duty.runs_at(place));
        let (sender, events) = watch::channel(Events::default());
        let mut duties = FuturesUnordered::new();
        for (duty, task) in self.tasks {
            let (events, interval) = (events.clone(), duty.interval);
            duties.push(repeat(
                duty,
                task,
                Pass { client, place, events, interval, due: None, problems: Vec::new() },
            ));
        }
        futures::future::join(listen(client, &sender), duties.next()).await;
    }
}

#[knackmesh_macros::boxed]
impl Client {
    /// The periodic work beside a node, for as long as it is polled. [`Client::run`] includes it.
    ///
    /// It exchanges messages with hubs, renews postings, series, memberships and survey consents, searches for saved jobs,
    /// retries applications and collections, keeps links and status lists at hubs, and sends queued e-mails.
    pub async fn upkeep(&self) {
        Scheduler::default().run(self, Place::Node).await;
    }
}

async fn repeat(duty: &Duty, mut task: Box<dyn Task>, mut pass: Pass<'_>) {
    let mut retry = Retry::default();
    loop {
        while duty.waits_for_clock(pass.client) {
            tokio::select! {
                Ok(()) = pass.events.changed() => {}
                () = crate::clock::poll(RETRY_MAX) => {}
            }
        }
        trace!(duty = duty.name, "a pass begins");
        let seen = *pass.events.borrow_and_update();
        let failure = task.pass(&mut pass).await.err();
        if failure.is_none() && pass.problems.is_empty() {
            retry = Retry::default();
        } else {
            retry.back_off(&mut pass, Backoff::new(duty.interval, duty.interval.max(RETRY_MAX)));
        }
        for error in pass.problems.drain(..).chain(failure) {
            debug!(%error, duty = duty.name, "a duty is tried again later");
        }
        until_due(duty, seen, &mut pass.events, pass.due.take()).await;
    }
}
