//! The API for scripts: the same objects as commands print with `--json`, below `/api/v1`.
//!
//! `openapi.json` describes it. A script brings a token; a browser that was let in may ask as well.

mod home;
mod inquiring;
mod publication;
mod search;

use std::pin::Pin;

use axum::{
    body::Bytes,
    extract::{FromRequest, Request},
    http::{HeaderMap, Method, StatusCode, header},
    response::{IntoResponse, Response},
};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};

use super::{
    sent::Sent,
    site::Site,
    tokens::{self, May},
};
use crate::{
    api::{Error, Exit},
    client::Client,
    home::Home,
};

/// What all paths begin with.
pub(super) const ROOT: &str = "/api/v1/";

/// Rows of a list at once.
const AT_ONCE: usize = 256;

/// One operation of `openapi.json`.
struct Route {
    method: Method,
    /// Below [`ROOT`]. It may end in `{number}`.
    path: &'static str,
    needs: May,
    handler: for<'a> fn(&'a Client, &'a Input) -> Handling<'a>,
}

type Json = Result<Value, Error>;
type Handling<'a> = Pin<Box<dyn Future<Output = Json> + Send + 'a>>;

macro_rules! routes {
    ($($method:ident $path:literal, $needs:ident => $handler:path;)*) => {
        &[$(Route {
            method: Method::$method,
            path: $path,
            needs: May::$needs,
            handler: |client, input| Box::pin($handler(client, input)),
        }),*]
    };
}

static ROUTES: &[Route] = routes! {
    GET "status", Read => home::status;
    GET "peers", Read => home::peers;
    GET "profile", Read => home::profile;
    GET "credentials", Read => home::credentials;
    GET "disclosures", Read => home::disclosures;
    GET "issued", Read => home::issued;
    GET "trust", Read => home::trust;

    GET "preview", Read => publication::preview;
    GET "consent", Read => publication::consent;
    GET "seen-by", Read => publication::seen_by;
    GET "deletions", Read => publication::deletions;
    POST "publish", Publish => publication::publish;
    POST "withdraw", Publish => publication::withdraw;

    GET "shortlist", Read => search::shortlist;
    POST "query", Query => search::query;

    GET "inquiries", Read => inquiring::sent;
    GET "inquiries/{number}", Read => inquiring::show;
    GET "inbox", Read => inquiring::received;
    GET "inbox/{number}", Read => inquiring::show;
    GET "rules", Read => inquiring::rules;
    POST "inquire", Inquire => inquiring::inquire;
    POST "message", Inquire => inquiring::message;
    POST "end", Inquire => inquiring::end;
    POST "accept", Publish => inquiring::accept;
    POST "decline", Publish => inquiring::decline;
    POST "block", Publish => inquiring::block;
    POST "rules", Publish => inquiring::change_rules;
};

/// The route of a request, and the number in its path.
fn route(method: &Method, path: &str) -> Option<(&'static Route, u64)> {
    let method = if method == Method::HEAD { &Method::GET } else { method };
    let mut routes = ROUTES.iter().filter(|route| route.method == *method);
    routes.find_map(|route| match route.path.strip_suffix("{number}") {
        Some(prefix) => Some((route, path.strip_prefix(prefix)?.parse().ok()?)),
        None => (route.path == path).then_some((route, 0)),
    })
}

/// What a handler gets of a request.
#[derive(Default)]
struct Input {
    /// The number in the path, if the route has one.
    number: u64,
    /// The query string of a GET.
    parameters: Sent,
    /// The body of a POST.
    body: Bytes,
}

impl Input {
    async fn read(request: Request, number: u64) -> Result<Input, Error> {
        if request.method() == Method::POST {
            let body = Bytes::from_request(request, &()).await.map_err(|e| wrong(&e))?;
            return Ok(Input { number, body, ..Input::default() });
        }
        let parameters = Sent::of(request.uri().query().unwrap_or_default().as_bytes())?;
        Ok(Input { number, parameters, ..Input::default() })
    }

    fn json<T: DeserializeOwned>(&self) -> Result<T, Error> {
        serde_json::from_slice(if self.body.is_empty() { b"{}" } else { &self.body }).map_err(|e| wrong(&e))
    }

    /// The first row of the requested page, and the row after its last.
    fn page(&self) -> Result<(usize, usize), Error> {
        let from: usize = self.parameters.parsed("from")?.unwrap_or(0);
        Ok((from, from.saturating_add(AT_ONCE)))
    }
}

/// Whether a request comes from a script: no page of another site can make a browser send this header here.
pub(super) fn is_of_script(path: &str, headers: &HeaderMap) -> bool {
    path.starts_with(ROOT)
        && headers.contains_key(header::AUTHORIZATION)
        && !headers.contains_key(header::ORIGIN)
}

/// Whether a script calls the API without a token.
pub(super) fn lacks_token(path: &str, headers: &HeaderMap) -> bool {
    path.starts_with(ROOT)
        && [header::AUTHORIZATION, header::ORIGIN, header::COOKIE]
            .iter()
            .all(|name| !headers.contains_key(name))
}

pub(super) fn unauthorized() -> Response {
    let refusal =
        refused(StatusCode::UNAUTHORIZED, "no token of this home", "make one with `knack node token new`");
    ([(header::WWW_AUTHENTICATE, "Bearer")], refusal).into_response()
}

/// What whoever asks may do. A browser that was let in is its owner's.
pub(super) fn permissions(home: &Home, headers: &HeaderMap, is_owner: bool) -> Vec<May> {
    if is_owner {
        return May::ALL.to_vec();
    }
    let brought = headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok());
    let text = brought.and_then(|value| value.strip_prefix("Bearer "));
    text.and_then(|text| tokens::permissions(home, text.trim())).unwrap_or_default()
}

pub(super) async fn answer(site: &Site, may: &[May], request: Request) -> Response {
    let path = request.uri().path().strip_prefix(ROOT).unwrap_or_default().to_owned();
    let route = route(request.method(), &path);
    let needed = match route {
        Some((route, _)) => route.needs,
        None if [Method::GET, Method::HEAD].contains(request.method()) => May::Read,
        None => May::Publish,
    };
    if may.is_empty() {
        return unauthorized();
    }
    if path == "openapi.json" {
        return ([(header::CONTENT_TYPE, "application/json")], include_str!("assets/openapi.json"))
            .into_response();
    }
    if !may.contains(&needed) {
        let message = format!("this token may not {}", needed.name());
        return refused(StatusCode::FORBIDDEN, &message, "make another with `knack node token new`");
    }
    let Some((route, number)) = route else {
        return refused(StatusCode::NOT_FOUND, "there is nothing at this path", "see /api/v1/openapi.json");
    };
    let outcome = match Input::read(request, number).await {
        Ok(input) => (route.handler)(site.client(), &input).await,
        Err(error) => Err(error),
    };
    match outcome {
        Ok(value) => ([(header::CONTENT_TYPE, "application/json")], value.to_string()).into_response(),
        Err(refusal) => {
            let status = match refusal.exit {
                Exit::Failed | Exit::Network => StatusCode::SERVICE_UNAVAILABLE,
                Exit::Usage => StatusCode::BAD_REQUEST,
                _ => StatusCode::UNPROCESSABLE_ENTITY,
            };
            (status, [(header::CONTENT_TYPE, "application/json")], json!({ "error": refusal }).to_string())
                .into_response()
        }
    }
}

fn refused(status: StatusCode, message: &str, hint: &str) -> Response {
    let error = json!({ "error": Error::new(Exit::Refused, message, hint) });
    (status, [(header::CONTENT_TYPE, "application/json")], error.to_string()).into_response()
}

fn value(of: impl Serialize) -> Json {
    serde_json::to_value(of)
        .map_err(|e| Error::new(Exit::Failed, format!("the answer has no JSON form: {e}"), "report this"))
}

fn wrong(e: &dyn std::fmt::Display) -> Error {
    Error::new(Exit::Usage, format!("the body will not do: {e}"), "see /api/v1/openapi.json")
}
