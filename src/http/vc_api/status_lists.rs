//! `GET /status-lists/{name}`: this home's status lists, signed when they are asked for.

use axum::{
    extract::{Path, State},
    http::{StatusCode, header},
    response::{IntoResponse, Response},
};
use knackmesh_protocol::credential::Format;

use super::{problem::Problem, server::Api};
use crate::api::{Exit, issuer::SignStatusList};

/// A status list, in the form that Open Badges certification and JSON-LD processors read.
pub(super) async fn status_list(
    State(api): State<Api>,
    Path(name): Path<String>,
) -> Result<Response, Problem> {
    match api.sources.keeper.client(None).call(SignStatusList { name, format: Format::Rdfc }).await {
        Ok(text) => Ok((
            StatusCode::OK,
            [(header::CONTENT_TYPE, "application/ld+json"), (header::CACHE_CONTROL, "no-cache")],
            text,
        )
            .into_response()),
        Err(e) if e.exit == Exit::Failed => Err(Problem::http(StatusCode::NOT_FOUND, "Not found", e.message)),
        Err(e) => Err(e.into()),
    }
}
