//! The phone app as a WASI reactor. `worker.js` calls [`serve`] for each link or form, and is called for each request to the hub.
//!
//! Messages are files in the worker's memory, so no pointer crosses the boundary: `/io/NAME` is JSON, beside `/io/NAME.body`.

#![cfg(target_os = "wasi")]

use std::{cell::RefCell, collections::BTreeMap, fs, io, sync::Arc};

use axum::http::Request;
use knackmesh_http::page::app::{App, Browser};
use knackmesh_node::fetch::{FetchError, Reply};
use serde::{Deserialize, Serialize};
use tokio::runtime::Runtime;

#[link(wasm_import_module = "knack")]
unsafe extern "C" {
    /// Answers `/io/call` in `/io/answer`.
    safe fn call();
}

/// The head of any message. Each kind fills some fields.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Head {
    method: String,
    path: String,
    /// 0 when the hub was not reached.
    status: u16,
    headers: BTreeMap<String, String>,
}

fn read(name: &str) -> io::Result<(Head, Vec<u8>)> {
    Ok((serde_json::from_slice(&fs::read(format!("/io/{name}"))?)?, fs::read(format!("/io/{name}.body"))?))
}

fn write(name: &str, head: &Head, body: &[u8]) -> io::Result<()> {
    fs::write(format!("/io/{name}"), serde_json::to_vec(head)?)?;
    fs::write(format!("/io/{name}.body"), body)
}

fn ask(method: &str, path: &str, body: &[u8]) -> io::Result<(Head, Vec<u8>)> {
    write("call", &Head { method: method.to_owned(), path: path.to_owned(), ..Head::default() }, body)?;
    call();
    read("answer")
}

struct Worker {
    origin: String,
}

impl Browser for Worker {
    fn origin(&self) -> &str {
        &self.origin
    }

    fn request(&self, path: &str, body: Option<&[u8]>) -> Result<Reply, FetchError> {
        match ask(if body.is_some() { "POST" } else { "GET" }, path, body.unwrap_or_default()) {
            Ok((mut head, body)) if head.status != 0 => {
                Ok(Reply { status: head.status, retry_after: head.headers.remove("retry-after"), body })
            }
            _ => Err(FetchError::Unreachable {
                url: self.origin.clone(),
                reason: "there is no connection".to_owned(),
            }),
        }
    }
}

fn start() -> io::Result<(Runtime, App)> {
    // The worker ends this instance if it cannot get the table.
    knackmesh_protocol::asset::set_loader(|path| {
        ask("TABLE", path, &[]).map(|(_, bytes)| bytes).unwrap_or_default()
    });
    tempfile::env::override_temp_dir("/tmp".as_ref()).map_err(|_| io::ErrorKind::AlreadyExists)?;
    let worker = Worker { origin: std::env::var("ORIGIN").map_err(io::Error::other)? };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build()?;
    Ok((runtime, App::new(Arc::new(worker), "/".as_ref()).map_err(io::Error::other)?))
}

fn answer(started: &mut Option<(Runtime, App)>) -> io::Result<()> {
    let (runtime, app) = match started {
        Some(started) => started,
        None => started.insert(start()?),
    };
    let (head, body) = read("request")?;
    let request = Request::builder().method(head.method.as_str()).uri(head.path);
    let request = head.headers.iter().fold(request, |request, (name, value)| request.header(name, value));
    let response = runtime.block_on(Box::pin(app.serve(request.body(body).map_err(io::Error::other)?)));
    let headers = response
        .headers()
        .iter()
        .map(|(name, value)| (name.to_string(), value.to_str().unwrap_or_default().to_owned()));
    write(
        "response",
        &Head { status: response.status().as_u16(), headers: headers.collect(), ..Head::default() },
        response.body(),
    )
}

/// Answers `/io/request` in `/io/response`. Returns whether it did.
#[unsafe(no_mangle)]
pub extern "C" fn serve() -> bool {
    thread_local! {
        static STARTED: RefCell<Option<(Runtime, App)>> = const { RefCell::new(None) };
    }
    STARTED.with_borrow_mut(answer).inspect_err(|error| eprintln!("{error}")).is_ok()
}
