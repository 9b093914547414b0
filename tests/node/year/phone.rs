//! The phone app in a simulation: what `src/web/` is to it in a browser.

use std::{fs, sync::Arc};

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
pub struct Phone(mpsc::UnboundedSender<Exchange>);

impl Phone {
    pub fn start(origin: String) -> Phone {
        let (sender, mut requests) = mpsc::unbounded_channel::<Exchange>();
        let worker = Arc::new(Worker { origin, world: world::simulation() });
        system::spawn_blocking(move || {
            let (storage, runtime) = (world::folder(), world::paused_runtime());
            let _entered = worker.world.browser(runtime.handle()).enter();
            let mut app = App::new(worker.clone(), storage.path()).expect("the app starts");
            while let Some((request, sender)) = coroutine::block_on(requests.recv()) {
                let response = runtime.block_on(Box::pin(async {
                    tokio::time::advance(worker.world.now().until(now())).await;
                    app.serve(request).await
                }));
                worker.await_world();
                let _ = sender.send(response);
            }
        });
        Phone(sender)
    }

    pub fn serve(&self, request: Request<Vec<u8>>) -> Response<Vec<u8>> {
        let (sender, response) = oneshot::channel();
        self.0.send((request, sender)).expect("the app runs");
        world::block_on(response).expect("the app answers")
    }
}

struct Worker {
    origin: String,
    world: Simulation,
}

impl Worker {
    /// Lets the world's clock catch up with the time that the phone has waited.
    fn await_world(&self) {
        let (behind, _context) = (now().until(self.world.now()), self.world.runtime().enter());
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
        let url = format!("{}{path}", self.origin);
        let request = match body {
            Some(body) => Request::post(&url).header("content-type", "application/cbor").body(body.to_vec()),
            None => Request::get(&url).body(Vec::new()),
        };
        let response = coroutine::block_on(memory::send(&self.world, request.expect("a request")));
        let (head, body) =
            response.map_err(|e| FetchError::Unreachable { url, reason: e.to_string() })?.into_parts();
        let retry_after =
            head.headers.get("retry-after").and_then(|value| value.to_str().ok()).map(str::to_owned);
        Ok(Reply { status: head.status.as_u16(), retry_after, body })
    }
}
