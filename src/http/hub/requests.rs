//! What programs ask a hub over HTTP.

use axum::{
    Json,
    body::{Body, HttpBody, to_bytes},
    extract,
    http::{StatusCode, header},
    response::{IntoResponse, Response},
};
use knackmesh_protocol::{hub::request, limits::MESSAGE_BYTES_MAX, wire};

use super::State;
use crate::{api::hub::site::WellKnown, public::ClientAddress};

/// A body up to this size needs no share of the buffer, so that large uploads cannot keep a withdrawal or a fetch out.
const SMALL_BODY_BYTES: u64 = 32 * 1024;

/// `POST /hub/2`.
pub(super) async fn answer(
    extract::State(state): extract::State<State>,
    ClientAddress(from): ClientAddress,
    body: Body,
) -> Response {
    let too_large = (StatusCode::PAYLOAD_TOO_LARGE, "the request is too large or incomplete\n");
    let length = body.size_hint().exact().unwrap_or(MESSAGE_BYTES_MAX as u64);
    if length > MESSAGE_BYTES_MAX as u64 {
        return too_large.into_response();
    }
    let share = if length > SMALL_BODY_BYTES { length as usize } else { 0 };
    let Some(_share) = state.buffer.take(from, share) else { return unavailable() };
    let Ok(request) = to_bytes(body, MESSAGE_BYTES_MAX).await else { return too_large.into_response() };
    match state.client.hub().answer(&request, from).await {
        Ok(response) => ([(header::CONTENT_TYPE, "application/cbor")], response).into_response(),
        Err(_) => unavailable(),
    }
}

/// `GET /.well-known/knack`.
pub(super) async fn describe(
    extract::State(state): extract::State<State>,
    ClientAddress(from): ClientAddress,
) -> Response {
    let answer = state.client.hub().answer(&wire::encode(&request::Request::Info), from).await;
    let response =
        answer.ok().and_then(|bytes| wire::decode::<request::Response>(&bytes, MESSAGE_BYTES_MAX).ok());
    let Some(request::Response::Info(info)) = response else { return unavailable() };
    let peer_id = info.address.node.to_string();
    let suffix = format!("/p2p/{peer_id}");
    let complete = |address: &String| format!("{}{suffix}", address.trim_end_matches(suffix.as_str()));
    let addresses = info.address.addresses.iter().map(complete).collect();
    Json(WellKnown {
        peer_id,
        addresses,
        name: info.name,
        contact: info.contact,
        version: Some(knackmesh_protocol::version::VERSION),
    })
    .into_response()
}

fn unavailable() -> Response {
    (StatusCode::SERVICE_UNAVAILABLE, [(header::RETRY_AFTER, "30")], "the hub is busy\n").into_response()
}
