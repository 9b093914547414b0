//! The phone app in a simulation: what `src/web/` is to it in a browser.

use std::{
    fs,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, MutexGuard},
};

use axum::http::{Request, Response};
use knackmesh_http::page::app::{App, Browser};
use knackmesh_node::{
    app_files::SimulatedFolder,
    clock::now,
    fetch::{FetchError, Reply, memory},
    simulation::{Simulation, coroutine},
    system,
};
use tempfile::TempDir;
use tokio::sync::{mpsc, oneshot};

use crate::harness::world;

/// Has the world's hubs offer the app. No phone here downloads it, so its folder has no code.
pub fn install_app() -> TempDir {
    let (dir, version) = (TempDir::new().expect("a folder"), env!("CARGO_PKG_VERSION"));
    fs::create_dir(dir.path().join("files")).expect("made");
    fs::write(dir.path().join("app.json"), format!(r#"{{"version": "{version}", "build": "none"}}"#))
        .expect("written");
    world::simulation().with(|folder: &mut SimulatedFolder| folder.0 = Some(dir.path().to_owned()));
    dir
}

type Exchange = (Request<Vec<u8>>, oneshot::Sender<Response<Vec<u8>>>);

/// The app in a browser with empty storage. It runs only while it answers a link or a form.
pub struct Phone {
    requests: mpsc::UnboundedSender<Exchange>,
    worker: Arc<Worker>,
    storage: PathBuf,
}

/// A phone's connection to its hub.
#[derive(Default)]
pub struct Connection {
    /// How many more requests and answers arrive, if it is going to break.
    pub breaks_after: Option<usize>,
    /// The bodies of the requests that arrived.
    pub sent: Vec<Vec<u8>>,
    /// The bytes of all answers.
    pub received: usize,
}

/// The files that the browser keeps between requests. The open home is only in memory.
fn stored_files(dir: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(dir).expect("a folder").flatten().map(|entry| entry.path());
    paths
        .filter(|path| !path.ends_with("home"))
        .flat_map(|path| if path.is_dir() { stored_files(&path) } else { vec![path] })
        .collect()
}

impl Phone {
    pub fn start(origin: String) -> Phone {
        Phone::with_storage(origin, world::folder())
    }

    /// The app as it starts again if it is killed during its next request.
    pub fn restarted(&self) -> Phone {
        let storage = world::folder();
        for file in stored_files(&self.storage) {
            let copy = storage.path().join(file.strip_prefix(&self.storage).expect("below"));
            fs::create_dir_all(copy.parent().expect("a folder")).expect("made");
            fs::copy(file, copy).expect("copied");
        }
        Phone::with_storage(self.worker.origin.clone(), storage)
    }

    pub fn stored_bytes(&self) -> Vec<u8> {
        stored_files(&self.storage).iter().flat_map(|file| fs::read(file).expect("read")).collect()
    }

    pub fn connection(&self) -> MutexGuard<'_, Connection> {
        self.worker.connection.lock().expect("no panic")
    }

    fn with_storage(origin: String, storage: TempDir) -> Phone {
        let (sender, mut requests) = mpsc::unbounded_channel::<Exchange>();
        let worker = Arc::new(Worker { origin, world: world::simulation(), connection: Mutex::default() });
        let phone = Phone { requests: sender, worker: worker.clone(), storage: storage.path().to_owned() };
        system::spawn_blocking(move || {
            let runtime = world::paused_runtime();
            let _entered = worker.world.browser(runtime.handle()).enter();
            let mut app = App::new(worker.clone(), storage.path()).expect("the app starts");
            while let Some((request, sender)) = coroutine::block_on(requests.recv()) {
                let response = runtime.block_on(Box::pin(async {
                    tokio::time::advance(worker.world.true_time().until(now())).await;
                    app.serve(request).await
                }));
                worker.await_world();
                let _ = sender.send(response);
            }
        });
        phone
    }

    pub fn serve(&self, request: Request<Vec<u8>>) -> Response<Vec<u8>> {
        let (sender, response) = oneshot::channel();
        self.requests.send((request, sender)).expect("the app runs");
        let response = world::block_on(response).expect("the app answers");
        world::simulation().note_outside_change();
        response
    }
}

struct Worker {
    origin: String,
    world: Simulation,
    connection: Mutex<Connection>,
}

impl Worker {
    /// Lets a request or an answer through, unless the connection is broken.
    fn carry(&self, request: Option<&[u8]>) -> Result<(), FetchError> {
        let mut connection = self.connection.lock().expect("no panic");
        if let Some(left) = &mut connection.breaks_after {
            let broken =
                || FetchError::Unreachable { url: self.origin.clone(), reason: "offline".to_owned() };
            *left = left.checked_sub(1).ok_or_else(broken)?;
        }
        connection.sent.extend(request.map(<[u8]>::to_vec));
        Ok(())
    }

    /// Lets the world's clock catch up with the time that the phone has waited.
    fn await_world(&self) {
        let (behind, _context) = (now().until(self.world.true_time()), self.world.runtime().enter());
        if !behind.is_zero() {
            coroutine::block_on(tokio::time::sleep(behind));
        }
    }
}

impl Browser for Worker {
    fn origin(&self) -> &str {
        &self.origin
    }

    fn request(&self, path: &str, body: Option<&[u8]>) -> Result<Reply, FetchError> {
        self.await_world();
        self.carry(body)?;
        let url = format!("{}{path}", self.origin);
        let request = match body {
            Some(body) => Request::post(&url).header("content-type", "application/cbor").body(body.to_vec()),
            None => Request::get(&url).body(Vec::new()),
        };
        let response = coroutine::block_on(memory::send(&self.world, request.expect("a request")));
        self.carry(None)?;
        let (head, body) =
            response.map_err(|e| FetchError::Unreachable { url, reason: e.to_string() })?.into_parts();
        let retry_after =
            head.headers.get("retry-after").and_then(|value| value.to_str().ok()).map(str::to_owned);
        self.connection.lock().expect("no panic").received += body.len();
        Ok(Reply { status: head.status.as_u16(), retry_after, body })
    }
}
