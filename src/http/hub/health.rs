//! `/healthz`, for uptime monitors. It runs no check, and gives no details.

use std::time::Duration;

use axum::{
    Extension, extract,
    http::{StatusCode, header},
    response::{IntoResponse, Response},
};
use tokio::time::{sleep, timeout};

use super::State;
use crate::{api::admin::GetHealth, public::overload::NoRefusal};

/// How long the node may take to answer, and the first checks after a start to finish.
const PATIENCE: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(250);

pub(super) async fn answer(extract::State(state): extract::State<State>) -> Response {
    let is_healthy = async {
        loop {
            match state.client.call(GetHealth {}).await {
                Ok(Some(health)) => return health.is_healthy(),
                Ok(None) => sleep(PAUSE).await,
                Err(_) => return false,
            }
        }
    };
    let (status, text) = match timeout(PATIENCE, is_healthy).await {
        Ok(true) => (StatusCode::OK, "ok\n"),
        Ok(false) | Err(_) => (StatusCode::SERVICE_UNAVAILABLE, "failing\n"),
    };
    (status, Extension(NoRefusal), [(header::CACHE_CONTROL, "no-store")], text).into_response()
}
