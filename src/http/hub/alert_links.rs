//! The unsubscribe link of a job alert. Mail providers POST to it (RFC 8058), and a GET changes nothing.

use axum::{
    Router,
    extract::{self, Path},
    http::{Method, StatusCode},
    response::Response,
    routing::get,
};

use super::{State, frame::Accepted, mail_links::show};
use crate::api::{hub::StopAlert, jobs::alerts::STOP_ALERT_PATH};

pub(super) fn routes() -> Router<State> {
    Router::new().route(&format!("{STOP_ALERT_PATH}/{{token}}"), get(stop).post(stop))
}

async fn stop(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    method: Method,
    Path(token): Path<String>,
) -> Response {
    let acts = method == Method::POST;
    let outcome = match state.client.call(StopAlert { token: token.clone(), acts }).await {
        Ok(true) if acts => (StatusCode::OK, "alert-link-done", "alert-link-why", None),
        Ok(true) => (StatusCode::OK, "alert-link-title", "alert-link-why", Some("alert-link-title")),
        Ok(false) => (StatusCode::NOT_FOUND, "link-gone", "alert-link-unknown", None),
        Err(_) => (StatusCode::SERVICE_UNAVAILABLE, "hub-try-again", "unsubscribe-unavailable-why", None),
    };
    show(&state, language, outcome)
}
