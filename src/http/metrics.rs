//! The node's metrics over HTTP, in the OpenMetrics format.

use std::{io, net::SocketAddr, sync::Arc, time::Duration};

use axum::{
    Router,
    extract::State,
    http::{StatusCode, header},
    response::{IntoResponse, Response},
    routing::get,
};
use knackmesh_protocol::limits::{METRICS_CONNECTIONS_MAX, METRICS_HEAD_BYTES_MAX, METRICS_TIMEOUT_MS};
use tokio::net::TcpListener;

use crate::{
    api::admin::GetMetrics,
    client::{Client, Connection},
    listener::{self, Capacity},
    socket::Handle,
};

const OPEN_METRICS: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// Listens, and serves until the returned task is aborted. Also where it listens.
///
/// # Errors
/// When the system refuses to listen there.
pub async fn serve(at: SocketAddr, node: Handle) -> io::Result<(SocketAddr, tokio::task::JoinHandle<()>)> {
    let socket = TcpListener::bind(at).await?.into_std()?;
    let address = socket.local_addr()?;
    let router = Router::new()
        .route("/metrics", get(metrics))
        .fallback(async || (StatusCode::NOT_FOUND, "only /metrics is served\n"))
        .layer(axum::middleware::map_response(async |response: Response| {
            ([(header::CONNECTION, "close")], response)
        }))
        .with_state(Client::connected(None, Connection::Node(node)));
    let capacity = Capacity {
        connections: METRICS_CONNECTIONS_MAX,
        per_group: METRICS_CONNECTIONS_MAX,
        lifetime: Some(Duration::from_millis(METRICS_TIMEOUT_MS)),
        refused: Arc::default(),
    };
    let serving = async move {
        let handle = axum_server::Handle::new();
        if let Err(error) =
            listener::serve(socket, None, router, capacity, METRICS_HEAD_BYTES_MAX, handle).await
        {
            tracing::warn!(%error, "metrics are no longer served");
        }
    };
    Ok((address, tokio::spawn(serving)))
}

async fn metrics(State(node): State<Client>) -> Response {
    match node.call(GetMetrics {}).await {
        Ok(text) => ([(header::CONTENT_TYPE, OPEN_METRICS)], text).into_response(),
        Err(_) => (StatusCode::SERVICE_UNAVAILABLE, "the node does not answer\n").into_response(),
    }
}
