//! How a client reaches its home: a node in this process, a node's control socket, or the home itself.

use std::{
    fmt,
    fs::File,
    path::PathBuf,
    sync::{Arc, MutexGuard, PoisonError, Weak},
    time::Duration,
};

use futures::future::BoxFuture;
use tokio::{sync::Mutex, time::Instant};

use crate::{
    api::{
        Error,
        method::{Call, Erased},
    },
    home::Home,
    node::{NodeError, Opened, ShelfError},
    socket::{self, Handle},
    store::StoreError,
    system,
};

/// How long a request waits for other processes that have the home open.
pub const PATIENCE: Duration = Duration::from_secs(60);

#[derive(Clone, Debug)]
pub enum Connection {
    Node(Handle),
    Socket(PathBuf),
    /// The home's node while one runs; otherwise the home, which stays open once it is opened.
    Home(Arc<dyn Transport>),
}

/// [`Direct`] without its type. Otherwise the compiler proves `Send` for all of a node in each future that holds a client.
pub trait Transport: fmt::Debug + Send + Sync {
    fn call(&self, call: Call) -> BoxFuture<'_, Result<Erased, Error>>;
    fn release(&self) -> BoxFuture<'_, ()>;
}

struct Direct {
    home: Home,
    opened: Mutex<Option<Opened>>,
    /// Is told what had to be repaired when the home was opened.
    on_repair: fn(&str),
}

/// Those of this process that live.
fn directs() -> MutexGuard<'static, Vec<Weak<Direct>>> {
    static ALL: std::sync::Mutex<Vec<Weak<Direct>>> = std::sync::Mutex::new(Vec::new());
    let mut all = ALL.lock().unwrap_or_else(PoisonError::into_inner);
    all.retain(|one| one.strong_count() > 0);
    all
}

/// A lock on the home's folder, held while a client opens the home and throughout a restore.
///
/// The store's lock cannot protect a restore, which replaces the store's file.
pub(super) struct FolderLock {
    _folder: Option<File>,
}

impl FolderLock {
    /// `None` while somebody else holds it. A folder that is missing or cannot be locked is left to the store's own checks.
    pub fn try_take(home: &Home) -> Option<FolderLock> {
        let folder = system::lock_file(home.dir(), &home.dir().join("home.lock")).ok();
        let is_held = folder.as_ref().is_some_and(|folder| matches!(system::lock(folder), Ok(false)));
        (!is_held).then_some(FolderLock { _folder: folder })
    }
}

impl Connection {
    pub(super) fn to_home(home: &Home, on_repair: fn(&str)) -> Self {
        let direct = Arc::new(Direct { home: home.clone(), opened: Mutex::new(None), on_repair });
        directs().push(Arc::downgrade(&direct));
        Connection::Home(direct)
    }

    /// That of a client of this process which has the home open. A second one would wait for its lock in vain.
    pub(super) fn holding(home: &Home) -> Option<Self> {
        let all: Vec<Arc<Direct>> = directs().iter().filter_map(Weak::upgrade).collect();
        let holds = |one: &Arc<Direct>| {
            one.home == *home && one.opened.try_lock().map_or(true, |opened| opened.is_some())
        };
        all.into_iter().find(holds).map(|direct| Connection::Home(direct))
    }

    /// Boxed: every workflow awaits it many times, and would take longer to compile.
    pub(super) fn call(&self, call: Call) -> BoxFuture<'_, Result<Erased, Error>> {
        Box::pin(async move {
            call.check_place()?;
            match self {
                Connection::Node(node) => node.send(call).await,
                Connection::Socket(path) => socket::call(path, call).await.map_err(|_| socket::stopped())?,
                Connection::Home(direct) => direct.call(call).await,
            }
        })
    }

    pub(super) async fn release(&self) {
        if let Connection::Home(direct) = self {
            direct.release().await;
        }
    }
}

impl Transport for Direct {
    fn call(&self, mut call: Call) -> BoxFuture<'_, Result<Erased, Error>> {
        Box::pin(async move {
            let end = Instant::now() + PATIENCE;
            loop {
                if let Some(home) = &mut *self.opened.lock().await {
                    let answer = home.call(call).await;
                    home.notice().into_iter().for_each(self.on_repair);
                    return answer;
                }
                match socket::call(&self.home.socket(), call).await {
                    Ok(answer) => return answer,
                    Err(unsent) => call = unsent,
                }
                self.open_or_wait(end).await?;
            }
        })
    }

    fn release(&self) -> BoxFuture<'_, ()> {
        Box::pin(async { *self.opened.lock().await = None })
    }
}

impl Direct {
    async fn open_or_wait(&self, end: Instant) -> Result<(), Error> {
        let mut opened = self.opened.lock().await;
        if opened.is_some() {
            return Ok(());
        }
        let attempt = match FolderLock::try_take(&self.home) {
            Some(_lock) => Opened::open(&self.home),
            None => Err(NodeError::Shelf(ShelfError::Store(StoreError::Locked(self.home.own())))),
        };
        match attempt {
            Ok(home) => *opened = Some(home),
            // A node is starting, or a restore or other commands are at work: its socket will be there, or their lock gone.
            Err(NodeError::Shelf(ShelfError::Store(StoreError::Locked(_)))) if Instant::now() < end => {
                // Jitter, so that of many that wait another one comes first each time.
                let pause = 10 + crate::system::random::u64().unwrap_or(0) % 90;
                tokio::time::sleep(Duration::from_millis(pause)).await;
            }
            Err(e) => return Err(e.into()),
        }
        Ok(())
    }
}

impl fmt::Debug for Direct {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Direct").field("home", &self.home).finish_non_exhaustive()
    }
}
