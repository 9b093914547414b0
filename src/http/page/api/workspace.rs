//! The API of workspaces: the operations that are not `Local`, within the roles of the account that made the token.

use std::sync::Arc;

use axum::{
    Extension, Router,
    extract::{Request, State},
    http::{Method, StatusCode, header},
    response::{IntoResponse, Response},
    routing::{any, on},
};
use tower_sessions::Session;

use super::{
    Failure, ROOT, answer, bearer, input::Received, lacks_permission, openapi, operation::Operation,
    operations,
};
use crate::page::{
    access::{Access, Mark},
    routes,
    seat::not_allowed,
    site::Site,
    tokens::Permission,
    workspace::{
        Server,
        gate::{self, Asked},
        uploads,
    },
};

fn served() -> Vec<Operation> {
    operations().into_iter().filter(|operation| operation.access != Access::Local).collect()
}

pub(in crate::page) fn workspace_router() -> Router<Arc<Server>> {
    let router = Router::new()
        .route(&format!("{ROOT}{{*unknown}}"), any(async || Failure::not_found()))
        .route(&format!("{ROOT}openapi.json"), on(routes::filter(&Method::GET), document));
    served().into_iter().fold(router, |router, operation| {
        let (path, method) =
            (format!("{}{}", ROOT.trim_end_matches('/'), operation.path), routes::filter(&operation.method));
        router.route(
            &path,
            on(method, move |State(server), Extension(session), request| {
                call(operation, server, session, request)
            }),
        )
    })
}

async fn caller(
    server: &Arc<Server>,
    session: &Session,
    token: Option<String>,
) -> Result<(Site, Vec<Permission>), Failure> {
    let unknown = || {
        Failure::refused(StatusCode::UNAUTHORIZED, "no token of a workspace", "make one at /account/tokens")
    };
    gate::caller(server, session, token.as_deref()).await?.ok_or_else(unknown)
}

async fn document(
    State(server): State<Arc<Server>>,
    Extension(session): Extension<Session>,
    request: Request,
) -> Result<Response, Failure> {
    static DOCUMENT: std::sync::LazyLock<String> =
        std::sync::LazyLock::new(|| openapi::document(&served()).to_string());
    let token = bearer(request.headers()).map(str::to_owned);
    caller(&server, &session, token).await?;
    Ok(([(header::CONTENT_TYPE, "application/json")], DOCUMENT.as_str()).into_response())
}

async fn call(
    operation: Operation,
    server: Arc<Server>,
    session: Session,
    request: Request,
) -> Result<Response, Failure> {
    let (token, asked) = (bearer(request.headers()).map(str::to_owned), Asked::of(&request));
    let (site, permissions) = caller(&server, &session, token).await?;
    let seat = site.seat().ok_or_else(not_allowed)?;
    let _slots = gate::admit(seat, (operation.access, operation.marks), asked).await?;
    if !permissions.contains(&operation.needs) {
        return Err(lacks_permission(operation.needs, "make another at /account/tokens"));
    }
    let received = Received::read(request).await?;
    let files = received.files();
    uploads::check(seat, &files.iter().map(Vec::as_slice).collect::<Vec<_>>()).await?;
    // To its end, also when the caller hangs up: a change must reach the activity log.
    let run = tokio::spawn(async move {
        let seat = site.seat().ok_or_else(not_allowed)?;
        // In the order in which screens take them.
        let _turn = gate::take_turn(seat, operation.marks, asked).await?;
        let is_light = files.is_empty() && operation.needs != Permission::Workforce;
        let _heavy = if is_light { None } else { Some(seat.place.heavy_turn().await) };
        let response = answer(&operation, seat.client.clone(), received).await;
        let action = operation
            .marks
            .iter()
            .find_map(|mark| if let Mark::Logs(action) = mark { Some(*action) } else { None });
        if let Some(action) = action.filter(|_| response.status().is_success()) {
            seat.client.workspace().record(action, asked.subject, Vec::new()).await;
        }
        Ok(response)
    });
    run.await.unwrap_or_else(|_| {
        Err(Failure::refused(StatusCode::INTERNAL_SERVER_ERROR, "the operation failed", "report this"))
    })
}
