//! The peer's queries to the index, which run on snapshots on other threads, so that no search holds up the event loop.

use std::{collections::VecDeque, num::NonZeroUsize};

use futures::{StreamExt, stream::FuturesUnordered};
use knackmesh_protocol::peer::{Nominated, Nomination};
use tokio::task::{JoinError, JoinHandle};

use super::{Node, NodeError};
use crate::{clock::now, system};

pub(crate) struct Workers {
    queue: VecDeque<Nomination>,
    running: FuturesUnordered<JoinHandle<(u64, Nominated)>>,
    /// One core is left to the event loop.
    most: usize,
}

impl Default for Workers {
    fn default() -> Self {
        let cores = std::thread::available_parallelism().map_or(1, NonZeroUsize::get);
        Workers {
            queue: VecDeque::new(),
            running: FuturesUnordered::new(),
            most: cores.saturating_sub(1).max(1),
        }
    }
}

impl Workers {
    /// The next query that has ended. It never resolves while none runs.
    pub async fn next(&mut self) -> Result<(u64, Nominated), JoinError> {
        match self.running.next().await {
            Some(ended) => ended,
            None => std::future::pending().await,
        }
    }

    /// Waits until no thread has the store or the index open.
    pub async fn finish(&mut self) {
        while self.running.next().await.is_some() {}
    }
}

impl Node {
    pub(crate) fn start_nominations(&mut self) {
        let Workers { queue, running, most } = &mut self.workers;
        for nomination in self.peer.take_nominations() {
            if nomination.is_own { queue.push_front(nomination) } else { queue.push_back(nomination) }
        }
        while running.len() < *most
            && let Some(Nomination { id, query, limit, .. }) = queue.pop_front()
        {
            let snapshot = self.shelf.snapshot();
            running.push(system::spawn_blocking(move || (id, snapshot.nominate(&query, limit, now()))));
        }
    }

    /// Loads what the first search would have to, which takes seconds among millions of people. The peer ignores the result.
    pub(crate) fn warm_index(&mut self) {
        let (snapshot, vocabulary) = (self.shelf.snapshot(), self.own.vocabulary.clone());
        self.workers.running.push(system::spawn_blocking(move || {
            let query = super::read_query("nurse", &vocabulary).ok();
            (u64::MAX, query.map(|parsed| snapshot.nominate(&parsed.query, 1, now())).unwrap_or_default())
        }));
    }

    pub(crate) async fn take_nominated(
        &mut self,
        ended: Result<(u64, Nominated), JoinError>,
    ) -> Result<(), NodeError> {
        let (id, found) = ended.map_err(|panicked| NodeError::Control(std::io::Error::other(panicked)))?;
        let mut outputs = self.peer.nominated(now(), id, found, &super::lend(&self.shelf, &self.own));
        if let Some(witness) = &mut self.witness {
            witness.amends(&mut outputs);
        }
        self.refuse_unstorable(&mut outputs);
        self.carry_out(outputs).await
    }
}
