//! A cosigner over HTTP: `POST /add-checkpoint` as C2SP tlog-witness has it, and the other calls of a log beside it.

use std::{
    io,
    net::{SocketAddr, TcpListener},
    time::Duration,
};

use axum::{
    Router,
    body::Bytes,
    extract::{DefaultBodyLimit, State},
    http::{StatusCode, header},
    response::{IntoResponse, Response},
    routing::post,
};
use knackmesh_protocol::{
    limits::{API_TIMEOUT_MS, LOG_SUBMISSION_BYTES_MAX, MESSAGE_BYTES_MAX},
    log::call::{Answer, CALL_PATH, COSIGN_PATH, Call},
    wire,
};

use super::{Keeper, listener::Serving};
use crate::api::tlog::AnswerLog;

/// A cosigner that listens.
#[derive(Debug)]
pub struct Server {
    /// Where.
    pub address: SocketAddr,
    serving: Serving,
}

/// Listens, and serves until [`Server::run_until`] ends it.
///
/// # Errors
/// When the address is not to be had.
pub fn start(listen: SocketAddr, keeper: Keeper) -> io::Result<Server> {
    let listener = TcpListener::bind(listen)?;
    let address = listener.local_addr()?;
    let router = Router::new()
        .route(COSIGN_PATH, post(add_checkpoint).layer(DefaultBodyLimit::max(LOG_SUBMISSION_BYTES_MAX)))
        .route(CALL_PATH, post(call).layer(DefaultBodyLimit::max(MESSAGE_BYTES_MAX)))
        .with_state(keeper);
    Ok(Server { address, serving: Serving::new(listener, None, router) })
}

impl Server {
    /// Serves until `signal` resolves, then lets the requests that are being answered end.
    ///
    /// # Errors
    /// Why it ended before.
    pub async fn run_until(self, signal: impl Future<Output = ()>) -> io::Result<()> {
        self.serving.run_until(signal).await
    }
}

async fn answer(keeper: &Keeper, call: Call) -> Answer {
    let client = keeper.client(None);
    match tokio::time::timeout(Duration::from_millis(API_TIMEOUT_MS), client.call(AnswerLog(call))).await {
        Ok(Ok(answer)) => answer,
        _ => Answer::unavailable(),
    }
}

async fn call(State(keeper): State<Keeper>, body: Bytes) -> Response {
    let Ok(call) = wire::decode(&body, MESSAGE_BYTES_MAX) else {
        return (StatusCode::BAD_REQUEST, "it is no call of a log\n").into_response();
    };
    ([(header::CONTENT_TYPE, "application/cbor")], wire::encode(&answer(&keeper, call).await)).into_response()
}

async fn add_checkpoint(State(keeper): State<Keeper>, request: String) -> Response {
    let Answer::Said { status, body } = answer(&keeper, Call::Cosign(request)).await else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    let status = StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let kind = match status {
        StatusCode::CONFLICT => "text/x.tlog.size",
        _ => "text/plain; charset=utf-8",
    };
    (status, [(header::CONTENT_TYPE, kind), (header::X_CONTENT_TYPE_OPTIONS, "nosniff")], body)
        .into_response()
}
