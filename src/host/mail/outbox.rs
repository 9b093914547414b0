//! What all senders of one relay share: its connections, the order in which they get them, and the counters.
//!
//! It is in memory, so it works on a full disk. Reasons: `docs/dev/decisions/hubs.md`.

use std::{
    collections::{BTreeMap, BTreeSet},
    hash::{BuildHasher, RandomState},
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard, PoisonError, Weak},
    time::Duration,
};

use knackmesh_protocol::limits::MAIL_CONNECTIONS_MAX;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::{Instant, sleep_until},
};
use tracing::{info, warn};

use super::{MailError, Sessions};

/// How long other e-mails wait after a busy relay has turned an urgent one away, whose retry then finds a connection.
const YIELD: Duration = Duration::from_secs(5);

/// How long an outage is reported without a further failed attempt.
const OUTAGE_TTL: Duration = Duration::from_secs(10 * 60);

/// A relay that defers so many recipients, and takes nothing in between, is out of order. One may be greylisted.
const DEFERRED_IN_OUTAGE: usize = 2;

/// The outbox of a hub and its workspaces, or of an organisation with its own relay.
pub struct Outbox {
    connections: Arc<Semaphore>,
    /// All but one, for e-mails that are not urgent.
    ordinary: Arc<Semaphore>,
    /// Each e-mail in the outbox holds a clone.
    entries: Arc<()>,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    sessions: Weak<Sessions>,
    yield_until: Option<Instant>,
    /// `None` for an outage that no probe would find again, and that only an e-mail to another domain ends.
    outage_until: Option<Instant>,
    /// Hashes of the recipients that were deferred since the last e-mail left.
    deferred: BTreeSet<u64>,
    hasher: RandomState,
    counters: MailCounters,
}

/// What an outbox has done.
#[derive(Clone, Debug, Default)]
pub struct MailCounters {
    pub sent: u64,
    /// Failed attempts, by reason.
    pub failures: BTreeMap<String, u64>,
    /// Why no e-mail can leave, as of a recent attempt.
    pub outage: Option<String>,
}

/// The right to one connection.
pub(super) struct Slot {
    pub sessions: Arc<Sessions>,
    _permits: [Option<OwnedSemaphorePermit>; 2],
}

impl Outbox {
    /// This process's outbox for the relay that is configured in a file. It ends with its last user.
    pub fn of(file: &Path) -> Arc<Outbox> {
        static OPEN: Mutex<BTreeMap<PathBuf, Weak<Outbox>>> = Mutex::new(BTreeMap::new());
        let mut open = OPEN.lock().unwrap_or_else(PoisonError::into_inner);
        open.retain(|_, outbox| outbox.strong_count() > 0);
        let outbox = open.get(file).and_then(Weak::upgrade).unwrap_or_else(|| {
            Arc::new(Outbox {
                connections: Arc::new(Semaphore::new(MAIL_CONNECTIONS_MAX)),
                ordinary: Arc::new(Semaphore::new(MAIL_CONNECTIONS_MAX - 1)),
                entries: Arc::new(()),
                state: Mutex::default(),
            })
        });
        open.insert(file.to_owned(), Arc::downgrade(&outbox));
        outbox
    }

    pub fn counters(&self) -> MailCounters {
        self.state().counters.clone()
    }

    /// E-mails that wait for a connection, a reply or a retry.
    pub fn waiting(&self) -> usize {
        Arc::strong_count(&self.entries) - 1
    }

    /// Counts an e-mail as waiting, until the result is dropped.
    pub(super) fn enter(&self) -> Arc<()> {
        self.entries.clone()
    }

    /// The pool of idle connections, which close when nobody holds it.
    pub(super) fn sessions(&self) -> Arc<Sessions> {
        let mut state = self.state();
        let sessions = state.sessions.upgrade().unwrap_or_default();
        state.sessions = Arc::downgrade(&sessions);
        sessions
    }

    /// Waits for a connection. E-mails of equal urgency get theirs in the order in which they asked.
    pub(super) async fn slot(&self, is_urgent: bool) -> Slot {
        let (sessions, mut ordinary) = (self.sessions(), None);
        if !is_urgent {
            ordinary = self.ordinary.clone().acquire_owned().await.ok();
            let until = self.state().yield_until;
            if let Some(until) = until.filter(|until| Instant::now() < *until) {
                sleep_until(until).await;
            }
        }
        let connection = self.connections.clone().acquire_owned().await.ok();
        Slot { sessions, _permits: [connection, ordinary] }
    }

    pub(super) fn record_sent(&self, is_to_other_domain: bool) {
        let mut state = self.state();
        state.counters.sent += 1;
        state.deferred.clear();
        let ends_outage = is_to_other_domain || state.outage_until.is_some();
        if ends_outage && state.counters.outage.take().is_some() {
            info!("the mail relay takes e-mails again");
        }
    }

    /// Logs an outage once, and never the relay's reply, which may name the recipient.
    pub(super) fn record_failure(&self, to: &str, error: &MailError, is_urgent: bool) {
        let (mut state, defers_all) = (self.state(), "the mail relay defers all e-mails");
        let (reason, outage) = match error {
            MailError::Recipient | MailError::Address(_) => ("address_refused", None),
            MailError::Mailbox(_) | MailError::Refused(_) => ("refused", None),
            MailError::Deferred(_) | MailError::Unconfirmed(_) => {
                if state.deferred.len() < DEFERRED_IN_OUTAGE {
                    let recipient = state.hasher.hash_one(to.to_lowercase());
                    state.deferred.insert(recipient);
                }
                ("deferred", (state.deferred.len() >= DEFERRED_IN_OUTAGE).then(|| defers_all.to_owned()))
            }
            MailError::Expired => ("expired", None),
            MailError::Busy(_) => ("deferred", Some(defers_all.to_owned())),
            MailError::OwnDomainsOnly(_) => {
                ("deferred", Some("the mail relay takes e-mails only for its own domains".to_owned()))
            }
            MailError::Account(_) | MailError::NeedsToken(_) => {
                ("account_refused", Some("the mail relay refuses the account or the sender".to_owned()))
            }
            MailError::Settings(_) | MailError::Unreachable(_) | MailError::Command(_) => {
                ("unreachable", Some(error.to_string()))
            }
        };
        *state.counters.failures.entry(reason.to_owned()).or_default() += 1;
        if is_urgent && matches!(error, MailError::Busy(_)) {
            state.yield_until = Some(Instant::now() + YIELD);
        }
        match outage {
            Some(outage) => {
                if state.counters.outage.is_none() {
                    warn!(error = %outage, "e-mails are delayed");
                }
                state.counters.outage = Some(outage);
                let lapses = !matches!(error, MailError::OwnDomainsOnly(_));
                state.outage_until = lapses.then(|| Instant::now() + OUTAGE_TTL);
            }
            None => warn!(error = %reason, "an e-mail was not sent"),
        }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        if state.outage_until.is_some_and(|until| until <= Instant::now()) {
            state.counters.outage = None;
        }
        state
    }
}
