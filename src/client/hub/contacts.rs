//! What a home remembers of its latest requests to hubs. Homes share none of it: a challenge that two profiles signed would link
//! them, and homes in one process may run on different clocks.

use std::{
    collections::BTreeMap,
    path::PathBuf,
    sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError, Weak},
};

use knackmesh_protocol::id::NodeId;
use tokio::time::Instant;

use super::transport::Session;
use crate::home::Home;

#[derive(Clone, Debug)]
pub(crate) struct Contacts {
    /// Shared by the clients of a home, and dropped with the last.
    recent: Arc<Mutex<Recent>>,
    /// The hubs that did not answer the probe of this client's command.
    pub(super) down: Arc<OnceLock<Vec<NodeId>>>,
}

#[derive(Debug, Default)]
pub(super) struct Recent {
    pub sessions: BTreeMap<NodeId, Session>,
    /// Until when each hub wants to be left alone.
    pub pauses: BTreeMap<NodeId, Instant>,
}

impl Contacts {
    pub fn of(home: Option<&Home>) -> Self {
        static HOMES: Mutex<BTreeMap<PathBuf, Weak<Mutex<Recent>>>> = Mutex::new(BTreeMap::new());
        let mut homes = HOMES.lock().unwrap_or_else(PoisonError::into_inner);
        homes.retain(|_, recent| recent.strong_count() > 0);
        let recent = home.and_then(|home| homes.get(home.dir())?.upgrade()).unwrap_or_default();
        homes.extend(home.map(|home| (home.dir().to_owned(), Arc::downgrade(&recent))));
        Contacts { recent, down: Arc::default() }
    }

    pub(super) fn recent(&self) -> MutexGuard<'_, Recent> {
        let (mut recent, now) = (self.recent.lock().unwrap_or_else(PoisonError::into_inner), Instant::now());
        recent.sessions.retain(|_, session| now < session.until);
        recent.pauses.retain(|_, until| now < *until);
        recent
    }
}
