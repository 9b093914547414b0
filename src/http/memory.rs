//! Serving a router in a simulation, without a socket or TLS.

use std::{
    net::{Ipv4Addr, SocketAddr},
    sync::Arc,
};

use axum::{
    Router,
    body::{Body, to_bytes},
    extract::ConnectInfo,
    http::{HeaderValue, Request, Response, Uri, header},
};
use knackmesh_node::simulation::Simulation;
use tower_service::Service;

use crate::fetch::memory::{self, Listening};

pub fn serve(simulation: Simulation, port: u16, router: Router) -> Listening {
    memory::listen(simulation, port, Arc::new(move |request| Box::pin(answer(router.clone(), request))))
}

/// The router gets the request as from a proxy on this machine.
async fn answer(mut router: Router, request: Request<Vec<u8>>) -> Response<Vec<u8>> {
    let (mut head, body) = request.into_parts();
    let host = head.uri.authority().and_then(|host| HeaderValue::from_str(host.as_str()).ok());
    head.headers.extend(host.map(|host| (header::HOST, host)));
    head.headers.insert(header::CONTENT_LENGTH, body.len().into());
    head.headers.entry("x-forwarded-for").or_insert(HeaderValue::from_static("127.0.0.1"));
    head.uri = head.uri.path_and_query().cloned().map(Uri::from).unwrap_or_default();
    head.extensions.insert(ConnectInfo(SocketAddr::from((Ipv4Addr::LOCALHOST, 0))));
    let Ok(response) = router.call(Request::from_parts(head, Body::from(body))).await;
    let (head, body) = response.into_parts();
    Response::from_parts(head, to_bytes(body, usize::MAX).await.unwrap_or_default().into())
}
