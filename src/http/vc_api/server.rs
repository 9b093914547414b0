//! The routes, and what holds for all of them.

use std::{sync::Arc, time::Duration};

use axum::{
    Router,
    extract::{DefaultBodyLimit, Request, State},
    http::{StatusCode, header},
    middleware::{self, Next},
    response::{IntoResponse, Response},
    routing::{get, post},
};
use knackmesh_protocol::{
    credential::Format,
    key::Did,
    limits::{API_BODY_BYTES_MAX, API_TIMEOUT_MS},
};
use serde_json::Value;
use tracing::info;

use super::{
    identifiers, issuing, knowledge::Sources, problem::Problem, status_lists::status_list, verifying,
    work::Work,
};
use crate::{
    guard::{Hosts, seal},
    home::Home,
    page::{
        api::bearer,
        tokens::{self, Permission},
    },
};

/// Where this server's status lists are, below its public URL.
pub(super) const STATUS_LISTS: &str = "/status-lists";

/// What a prefix of the path chooses.
#[derive(Clone, Copy, Debug)]
pub(super) struct Profile {
    prefix: &'static str,
    pub format: Format,
    /// Whether credentials get a status.
    pub status: bool,
}

/// Without a prefix.
pub(super) static PLAIN: Profile = Profile { prefix: "", format: Format::Jcs, status: false };

/// Every prefix.
static PROFILES: [Profile; 4] = [
    Profile { prefix: "/jcs", format: Format::Jcs, status: false },
    Profile { prefix: "/rdfc", format: Format::Rdfc, status: false },
    Profile { prefix: "/status", format: Format::Rdfc, status: true },
    Profile { prefix: "/jwt", format: Format::VcJwt, status: false },
];

/// What the routes know.
#[derive(Clone, Debug)]
pub(super) struct Api {
    pub sources: Sources,
    pub did: Did,
    /// The URL below which the lists of credentials with a status are.
    pub status_url: Arc<String>,
    pub work: Work,
    pub profile: &'static Profile,
}

/// Every route.
pub(super) fn router(api: &Api, home: &Home, hosts: &Hosts) -> Router {
    let mut router = Router::new()
        .route("/identifiers/{*did}", get(identifiers::resolution))
        .route(&format!("{STATUS_LISTS}/{{name}}"), get(status_list).with_state(api.clone()));
    let needs =
        |permission: Permission| middleware::from_fn_with_state((home.clone(), permission), authorize);
    for profile in PROFILES.iter().chain([&PLAIN]) {
        let api = Api { profile, ..api.clone() };
        let path = |path: &str| format!("{}{path}", profile.prefix);
        let routes = Router::new()
            .route(&path("/credentials/issue"), post(issuing::issue).route_layer(needs(Permission::Issue)))
            .route(
                &path("/credentials/verify"),
                post(verifying::verify_credential).route_layer(needs(Permission::Verify)),
            )
            .route(
                &path("/presentations/issue"),
                post(issuing::present).route_layer(needs(Permission::Publish)),
            )
            .route(
                &path("/presentations/verify"),
                post(verifying::verify_presentation).route_layer(needs(Permission::Verify)),
            );
        router = router.merge(routes.with_state(api));
    }
    router
        .fallback(async || Problem::http(StatusCode::NOT_FOUND, "Not found", "there is nothing at this path"))
        .method_not_allowed_fallback(async || {
            let detail = "this path is not asked so";
            Problem::http(StatusCode::METHOD_NOT_ALLOWED, "Method not allowed", detail)
        })
        .layer(DefaultBodyLimit::max(API_BODY_BYTES_MAX))
        .layer(middleware::from_fn_with_state(hosts.clone(), guard))
}

/// An answer in JSON, to whoever asked and nobody else.
pub(super) fn json_answer(status: StatusCode, body: &Value) -> Response {
    (status, [(header::CONTENT_TYPE, "application/json")], body.to_string()).into_response()
}

/// Tokens are read at each request, so that removing one ends its access at once.
async fn authorize(
    State((home, needs)): State<(Home, Permission)>,
    request: Request,
    next: Next,
) -> Response {
    let granted = bearer(request.headers()).and_then(|text| tokens::permissions(&home, text));
    let detail = format!(
        "send `Authorization: Bearer TOKEN`, with a token from `knack node token new --for NAME --may {}`",
        needs.name()
    );
    match granted {
        Some(granted) if granted.contains(&needs) => next.run(request).await,
        Some(_) => Problem::http(StatusCode::FORBIDDEN, "Forbidden", detail).into_response(),
        None => {
            let problem = Problem::http(StatusCode::UNAUTHORIZED, "Unauthorized", detail);
            ([(header::WWW_AUTHENTICATE, "Bearer")], problem).into_response()
        }
    }
}

/// Refuses requests by a name that is not this server's, and ends those that take too long.
async fn guard(State(hosts): State<Hosts>, request: Request, next: Next) -> Response {
    let (method, path) = (request.method().clone(), request.uri().path().to_owned());
    let mut response = if hosts.include(request.headers()) {
        let limit = Duration::from_millis(API_TIMEOUT_MS);
        tokio::time::timeout(limit, next.run(request)).await.unwrap_or_else(|_| {
            let detail = format!("it took longer than {} s", limit.as_secs());
            Problem::http(StatusCode::REQUEST_TIMEOUT, "Request timeout", detail).into_response()
        })
    } else {
        let detail = "the Host of the request is not one of this server; see --public-url";
        Problem::http(StatusCode::MISDIRECTED_REQUEST, "Misdirected request", detail).into_response()
    };
    info!(%method, path, status = response.status().as_u16(), "answered");
    seal(response.headers_mut());
    response
}
