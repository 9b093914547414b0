//! Shipping segments from the spool to the replica, and detecting a second copy of the hub.

use std::{
    fs::File,
    io::{self, Read},
    path::Path,
    sync::{Arc, atomic::Ordering, mpsc},
    time::Duration,
};

use knackmesh_host::{
    clock::{now, poll},
    storage::Storage,
};
use knackmesh_protocol::{
    limits::{JOURNAL_ENDING_WAIT_MS, JOURNAL_SEGMENT_MS},
    time::Timestamp,
};
use tokio::{
    sync::{oneshot, watch},
    time::{sleep, timeout},
};
use tracing::{debug, warn};

use super::{Connection, Progress, Replica, Target, lock};
use crate::system;

const PAUSE: Duration = Duration::from_millis(JOURNAL_SEGMENT_MS);
/// A single attempt also fails when a command sets up a workspace meanwhile, or a bucket drops a connection.
const RETRY_SOON: Duration = Duration::from_millis(100);
const RETRY_MAX: Duration = Duration::from_secs(30);
/// How often an idle hub checks that the replica is there, and is its own.
const PROBE_MS: u64 = 10_000;
/// How long a process that ends waits for its last segments.
const LAST_SHIPMENT: Duration = Duration::from_secs(5);

/// Lets the answer to a request wait until what it ended is in the replica.
#[derive(Clone, Debug)]
pub struct Receipts(watch::Receiver<Progress>);

impl Receipts {
    /// Read it before a request, for [`Receipts::wait`].
    pub fn endings(&self) -> u64 {
        self.0.borrow().endings
    }

    /// Waits briefly for the endings since `before`, except during an outage of the replica.
    pub async fn wait(&self, before: u64) {
        let (after, mut progress) = (self.endings(), self.0.clone());
        if after > before {
            let is_done = |at: &Progress| !at.delays(after, now());
            let _ = timeout(Duration::from_millis(JOURNAL_ENDING_WAIT_MS), progress.wait_for(is_done)).await;
        }
    }
}

impl Progress {
    /// Whether an answer still waits for the first `endings`.
    pub(super) fn delays(&self, endings: u64, now: Timestamp) -> bool {
        let is_outage = self.failing_ms(now).is_some_and(|ms| ms >= JOURNAL_ENDING_WAIT_MS);
        self.endings_shipped < endings && self.based.is_some() && !is_outage
    }

    fn failing_ms(&self, now: Timestamp) -> Option<u64> {
        self.failure.as_ref().map(|(since, _)| now.unix_ms().abs_diff(since.unix_ms()))
    }
}

impl Replica {
    pub fn receipts(&self) -> Receipts {
        Receipts(self.progress.subscribe())
    }

    /// Replicates until it is dropped. Only a node that `serves` releases a restored home's segments.
    pub async fn run(self: Arc<Self>, serves: bool) {
        loop {
            if Target::of(&self.root).is_none() {
                self.urgent.notified().await;
                continue;
            }
            let (replica, pause) = (self.clone(), sleep(PAUSE));
            // Detached, so that a mount that hangs does not keep the process from ending.
            let (sender, done) = oneshot::channel();
            let _ = system::spawn_detached(move || drop(sender.send(replica.replicate(serves))));
            let _ = done.await;
            let failing = self.progress.borrow().failing_ms(now());
            if let Some(ms) = failing {
                let shortest = if ms < JOURNAL_ENDING_WAIT_MS { RETRY_SOON } else { PAUSE };
                sleep(Duration::from_millis(ms / 10).clamp(shortest, RETRY_MAX)).await;
                continue;
            }
            let due = async {
                tokio::select! { biased; () = self.committed.notified() => {}, () = poll(2 * PAUSE) => {} }
                pause.await;
            };
            tokio::select! { biased; () = self.urgent.notified() => {}, () = due => {} }
        }
    }

    /// Ships the rest when the last database closes, and leaves the spool to other processes.
    pub(super) fn finish(self: &Arc<Self>) {
        if self.has_committed.swap(false, Ordering::Relaxed) && Target::of(&self.root).is_some() {
            let (replica, (sender, result)) = (self.clone(), mpsc::channel());
            let _ = system::spawn_detached(move || drop(sender.send(replica.replicate(false))));
            if let Err(error) =
                result.recv_timeout(LAST_SHIPMENT).unwrap_or(Err(io::ErrorKind::TimedOut.into()))
            {
                warn!(%error, "the last changes reach the replica when the hub starts");
            }
        }
        *lock(&self.spool) = None;
    }

    /// Cuts a segment if anything has changed, and ships all that wait.
    pub(super) fn replicate(self: &Arc<Self>, releases: bool) -> io::Result<()> {
        let mut connection = lock(&self.connection);
        let (began, endings) = (now(), self.progress.borrow().endings);
        let is_active = self.with_spool(|spool| {
            spool.set_held(spool.is_held() && !releases)?;
            Ok(spool.head().is_some() && !spool.is_held())
        });
        if let Ok(false) = is_active {
            self.progress.send_modify(|progress| progress.endings_shipped = endings);
            return Ok(());
        }
        self.progress.send_modify(|progress| progress.busy_since = Some(began));
        let done = is_active.and_then(|_| {
            let cut = self.with_spool(|spool| spool.cut(self, false));
            let lacks_room = cut.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::StorageFull);
            self.progress.send_modify(|progress| progress.lacks_room = lacks_room);
            self.ship(&mut connection).and(cut).map(drop)
        });
        self.progress.send_modify(|progress| {
            let since = progress.failure.take().map_or(began, |(since, _)| since);
            progress.busy_since = None;
            match &done {
                Ok(()) => {
                    (progress.replicated, progress.endings_shipped) = (progress.based.map(|_| began), endings)
                }
                Err(error) => progress.failure = Some((since, error.to_string())),
            }
        });
        done.inspect_err(|error| debug!(%error, "the replica falls behind"))
    }

    pub(super) fn ship(&self, slot: &mut Option<Connection>) -> io::Result<()> {
        let (target, shipped, waiting) =
            self.with_spool(|spool| Ok((spool.target.clone(), spool.shipped, spool.waiting())))?;
        let Some(shipped) = shipped else { return Ok(()) };
        // A failure drops the connection, so the next attempt probes.
        let mut connection = match slot.take().filter(|open| open.destination == target.destination) {
            Some(open) => open,
            None => Connection {
                storage: target.destination.open()?,
                destination: target.destination.clone(),
                probed: Timestamp::EPOCH,
            },
        };
        let storage = &connection.storage;
        let probes = now().unix_ms().abs_diff(connection.probed.unix_ms()) >= PROBE_MS;
        // Its number may be free only because another copy has gone on and pruned, or because the disk is not mounted.
        if (probes || !waiting.is_empty())
            && shipped.id != 0
            && !storage.exists(&target.segment(shipped.number))?
        {
            let head = waiting.last().map_or(shipped, |(last, _)| *last);
            let is_own =
                |last: u64| last <= shipped.number || last == shipped.number + 1 && last <= head.number;
            if !target.segments(storage)?.pop().is_none_or(is_own) {
                return Err(self.second_copy(&target, storage));
            }
            self.progress.send_modify(|progress| progress.is_broken = true);
            return Err(io::Error::new(
                io::ErrorKind::NotFound,
                format!("{} is missing", target.segment(shipped.number)),
            ));
        }
        if probes && waiting.is_empty() && storage.exists(&target.segment(shipped.number + 1))? {
            return Err(self.second_copy(&target, storage));
        }
        for (position, file) in waiting {
            if !upload(storage, &target.segment(position.number), &file)? {
                return Err(self.second_copy(&target, storage));
            }
            self.with_spool(|spool| spool.note_shipped(position))?;
        }
        if probes {
            let is_marked = storage.exists(&target.conflict_marker())?;
            self.progress.send_modify(|progress| {
                (progress.has_second_copy, progress.is_overtaken, progress.is_broken) =
                    (is_marked, false, false)
            });
            connection.probed = now();
        }
        *slot = Some(connection);
        Ok(())
    }

    fn second_copy(&self, target: &Target, storage: &Storage) -> io::Error {
        self.progress.send_modify(|progress| {
            (progress.has_second_copy, progress.is_overtaken, progress.is_broken) = (true, true, false)
        });
        // It usually exists, and the next attempt repeats this.
        let _ = storage
            .create(&target.conflict_marker(), &mut |to| writeln!(to, "{}", now().to_rfc3339_seconds()));
        io::Error::new(
            io::ErrorKind::AlreadyExists,
            "a second copy of this hub has replicated changes that this one lacks",
        )
    }
}

/// Returns `false` if the name has other contents. The same ones are from an attempt whose answer was lost.
fn upload(storage: &Storage, name: &str, file: &Path) -> io::Result<bool> {
    let hash = |from: &mut dyn Read| {
        let (mut hasher, mut block) = (blake3::Hasher::new(), [0; 8192]);
        while let length @ 1.. = from.read(&mut block)? {
            hasher.update(&block[..length]);
        }
        io::Result::Ok(hasher.finalize())
    };
    match storage.create(name, &mut |to| io::copy(&mut File::open(file)?, to).map(drop)) {
        Err(e) if e.kind() == io::ErrorKind::AlreadyExists => {
            Ok(hash(&mut storage.read(name)?)? == hash(&mut File::open(file)?)?)
        }
        done => done.map(|()| true),
    }
}
