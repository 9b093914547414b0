//! The wallet server: where phone wallets collect pickups and answer presentation requests. It signs nothing that a wallet chooses.

mod interactions;
mod openid4vci;
mod openid4vp;
mod pages;

use std::{
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use axum::{
    Json, Router,
    body::{Body, HttpBody, to_bytes},
    extract::{self, Request},
    http::{HeaderValue, Method, StatusCode, header},
    middleware::{Next, from_fn_with_state},
    response::{IntoResponse, Response},
    routing::{get, post},
};
use knackmesh_protocol::{
    limits::{
        WALLET_MESSAGE_BYTES_MAX, WALLET_REQUESTS_BURST, WALLET_REQUESTS_EVERY_MS, WALLET_RESPONSE_BYTES_MAX,
        WALLET_WORK_MAX,
    },
    peer::RateLimit,
};
use serde_json::json;
use tokio::sync::Semaphore;

use super::public::{ClientAddress, PublicServer, frame, overload::Buffer};
use crate::{
    api::{Error, Exit, hub::site::Site},
    client::{Client, random},
    clock::now,
    home::Home,
    openid::{Denial, tickets::Tickets},
    wallet_settings::{STATUS_PATH, Served, WalletSettings},
};

/// What a server is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Pickups, check pages, status lists and presentation requests.
    All,
    /// Presentation requests, for as long as one command waits.
    Asking,
}

/// A wallet server that listens by itself.
pub struct WalletServer {
    /// Its settings, with the port that it got.
    pub settings: WalletSettings,
    server: PublicServer,
    home: Home,
    served: Option<Served>,
}

impl WalletServer {
    /// Starts to serve. Between requests `client` does not keep the home open, so a node may start and stop meanwhile.
    pub async fn start(
        home: &Home,
        client: Client,
        mut settings: WalletSettings,
        scope: Scope,
    ) -> Result<Self, Error> {
        let served = if scope == Scope::All { Some(claim(home).await?) } else { None };
        let site = |url: &str| {
            let router = router(client.clone(), url, scope)?.route("/style.css", get(frame::stylesheet));
            let checks = (scope == Scope::All).then(|| crate::check::router(client.clone(), url, false));
            Ok(router.merge(checks.unwrap_or_default()).fallback(pages::not_found))
        };
        let server = match (&settings.https, WalletSettings::trial_address(&settings.url)) {
            (Some(https), _) => {
                PublicServer::start(home, settings.domain(), &settings.contact, https, site(&settings.url)?)?
            }
            (None, Some(address)) => PublicServer::plain(address, |bound| {
                settings.url = format!("http://{}:{}", settings.domain(), bound.port());
                site(&settings.url)
            })?,
            (None, None) => {
                let message = format!(
                    "{} is served by this home's hub, which does not run or was not restarted",
                    settings.url
                );
                return Err(Error::new(Exit::Network, message, "start it with `knack up`"));
            }
        };
        Ok(WalletServer { settings, server, home: home.clone(), served })
    }

    pub fn address(&self) -> std::net::SocketAddr {
        self.server.address
    }

    /// Keeps the certificate current, and tells `say` what happens. Never ends.
    pub async fn maintain(&mut self, say: impl Fn(&str)) {
        self.server.maintain(self.served.is_some().then_some((&self.home, Site::Wallets)), say).await;
    }

    /// Lets the requests that are being answered end.
    pub async fn stop(self) {
        self.server.stop().await;
    }
}

/// Other commands take the lock for an instant to see whether a server runs.
async fn claim(home: &Home) -> Result<Served, Error> {
    for _ in 0..10 {
        if let Some(served) = Served::claim(home)? {
            return Ok(served);
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Err(Error::new(Exit::Failed, "a wallet server already runs for this home", "stop it first"))
}

/// The routes for a hub whose URL is that of the home's wallet server.
pub(super) fn of_hub(
    home: &Home,
    client: &Client,
    url: Option<&str>,
) -> Result<Option<(Router, Option<Served>)>, Error> {
    let settings = WalletSettings::load(home)?.filter(|settings| Some(settings.url.as_str()) == url);
    settings
        .map(|settings| Ok((router(client.clone(), &settings.url, Scope::All)?, Served::claim(home)?)))
        .transpose()
}

/// What every route has.
#[derive(Clone)]
struct State(Arc<Shared>);

struct Shared {
    client: Client,
    url: String,
    scope: Scope,
    tickets: Mutex<Tickets>,
    rate_limit: Mutex<RateLimit>,
    buffer: Buffer,
    work: Arc<Semaphore>,
}

impl State {
    fn client(&self) -> &Client {
        &self.0.client
    }

    fn url(&self) -> &str {
        &self.0.url
    }

    fn tickets(&self) -> MutexGuard<'_, Tickets> {
        self.0.tickets.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn router(client: Client, url: &str, scope: Scope) -> Result<Router, Error> {
    let state = State(Arc::new(Shared {
        client,
        url: url.to_owned(),
        scope,
        tickets: Mutex::new(Tickets::new(random()?)),
        rate_limit: Mutex::new(RateLimit::new(WALLET_REQUESTS_BURST, WALLET_REQUESTS_EVERY_MS)),
        buffer: Buffer::default(),
        work: Arc::new(Semaphore::new(WALLET_WORK_MAX)),
    }));
    let mut routes = Router::new()
        .route("/interactions/{id}", get(interactions::show).post(interactions::prove))
        .route("/interactions/{id}/result", get(openid4vp::result))
        .route("/exchanges/{id}", post(interactions::exchange))
        .route("/requests/{state}", get(openid4vp::request))
        .route("/responses/{id}", post(openid4vp::response));
    if scope == Scope::All {
        routes = routes
            .route("/.well-known/openid-credential-issuer", get(openid4vci::issuer_metadata))
            .route("/.well-known/oauth-authorization-server", get(openid4vci::server_metadata))
            .route("/offers/{id}", get(openid4vci::offer_of_both))
            .route("/offers/{id}/{configuration}", get(openid4vci::offer_of_one))
            .route("/token", post(openid4vci::token))
            .route("/nonce", post(openid4vci::nonce))
            .route("/credential", post(openid4vci::credential))
            .route(&format!("{STATUS_PATH}/{{name}}"), get(openid4vci::status_list));
    }
    Ok(routes.route_layer(from_fn_with_state(state.clone(), guard)).with_state(state))
}

/// Limits rate, size and concurrency, and lets wallets that are web pages read the answers. No route trusts a cookie of theirs.
async fn guard(
    extract::State(state): extract::State<State>,
    from: ClientAddress,
    request: Request,
    next: Next,
) -> Response {
    let is_admitted = state.0.rate_limit.lock().unwrap_or_else(PoisonError::into_inner).admit(from.0, now());
    let mut response = match is_admitted {
        false => Refusal(StatusCode::TOO_MANY_REQUESTS, Denial::new("slow_down", "too many requests"))
            .into_response(),
        true if request.method() == Method::OPTIONS => {
            let allowed = [
                (header::ACCESS_CONTROL_ALLOW_HEADERS, "authorization, content-type"),
                (header::ACCESS_CONTROL_ALLOW_METHODS, "GET, POST"),
            ];
            (StatusCode::NO_CONTENT, allowed).into_response()
        }
        true => work(state, from, request, next).await.into_response(),
    };
    response.headers_mut().insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
    response
}

async fn work(state: State, from: ClientAddress, request: Request, next: Next) -> Result<Response, Refusal> {
    let (parts, body) = request.into_parts();
    let has_presentations =
        ["/responses/", "/exchanges/"].iter().any(|path| parts.uri.path().starts_with(path));
    let most = if has_presentations { WALLET_RESPONSE_BYTES_MAX } else { WALLET_MESSAGE_BYTES_MAX };
    let too_large = || {
        Refusal(
            StatusCode::PAYLOAD_TOO_LARGE,
            Denial::invalid_request(format!("the request is over {most} bytes")),
        )
    };
    let length = body.size_hint().exact().unwrap_or(most as u64);
    let length = usize::try_from(length).ok().filter(|length| *length <= most).ok_or_else(too_large)?;
    let share = if length > WALLET_MESSAGE_BYTES_MAX { length } else { 0 };
    let share = state.0.buffer.take(from.0, share).ok_or_else(busy)?;
    // The body is read first, so that a slow sender holds no worker.
    let body = to_bytes(body, most).await.map_err(|_| too_large())?;
    let worker = state.0.work.clone().acquire_owned().await.map_err(|_| busy())?;
    // In a task of its own, so that a wallet that hangs up leaves no step half done and the home not locked.
    let task = tokio::spawn(async move {
        let response = next.run(Request::from_parts(parts, Body::from(body))).await;
        state.client().release().await;
        drop((share, worker));
        response
    });
    task.await.map_err(|_| busy())
}

/// An OAuth error response with its status.
#[derive(Debug)]
struct Refusal(StatusCode, Denial);

fn busy() -> Refusal {
    Denial::new("temporarily_unavailable", "the server cannot answer now").into()
}

impl Refusal {
    /// What a wallet is told of an error. The server's own failures go to its log alone.
    fn of(error: &'static str, cause: Error) -> Refusal {
        if matches!(cause.exit, Exit::Failed | Exit::Network) {
            tracing::warn!(error = %cause, "a wallet was not served");
            return busy();
        }
        Denial::new(error, cause.message).into()
    }

    fn not_found(cause: Error) -> Refusal {
        Refusal::of("not_found", cause)
    }
}

impl From<Denial> for Refusal {
    fn from(denial: Denial) -> Self {
        let status = match denial.error {
            "invalid_token" => StatusCode::UNAUTHORIZED,
            "not_found" => StatusCode::NOT_FOUND,
            "temporarily_unavailable" => StatusCode::SERVICE_UNAVAILABLE,
            _ => StatusCode::BAD_REQUEST,
        };
        Refusal(status, denial)
    }
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        let Refusal(status, Denial { error, description }) = self;
        let challenge = format!("Bearer error=\"{error}\", error_description=\"{description}\"");
        let extra = (status == StatusCode::UNAUTHORIZED).then_some([(header::WWW_AUTHENTICATE, challenge)]);
        (status, extra, Json(json!({"error": error, "error_description": description}))).into_response()
    }
}
