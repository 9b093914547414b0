//! The API for scripts: the same objects as commands print with `--json`, below `/api/v1`.
//!
//! `openapi.json` describes it. A script brings a token; a browser that was let in may ask as well.

mod inquiring;

use axum::{
    body::Bytes,
    extract::{FromRequest, Request},
    http::{HeaderMap, Method, StatusCode, header},
    response::{IntoResponse, Response},
};
use knackmesh_protocol::{consent::Present, limits::LEASE_DEFAULT_MS};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::{Value, json};

use super::{
    sent::Sent,
    site::Site,
    tokens::{self, May},
};
use crate::{
    api::{
        ClaimsOrder, ConsentOrder, ConsentReply, Error, Exit, ProfileOrder, ProofsOrder, QueryOrder, Reply,
        Request as Order, ShortlistOrder, TrustOrder,
        publication::state::{FullStatus, GetPublication},
    },
    client::mismatch,
    home::Home,
};

/// What all paths begin with.
pub(super) const ROOT: &str = "/api/v1/";

/// Rows of a list at once.
const AT_ONCE: usize = 256;

/// A search. What is left out is as for `knack query`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Search {
    query: String,
    #[serde(default = "ten")]
    top: usize,
    #[serde(default = "deadline")]
    deadline_ms: u64,
    #[serde(default = "recruitment")]
    purpose: String,
    #[serde(default = "thirty")]
    retention_days: u32,
    #[serde(default)]
    contact: String,
}

const fn ten() -> usize {
    10
}
const fn deadline() -> u64 {
    5_000
}
const fn thirty() -> u32 {
    30
}
fn recruitment() -> String {
    "recruitment".to_owned()
}

/// A publication.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Publication {
    #[serde(default = "day")]
    lease_ms: u64,
    #[serde(default)]
    present: Present,
}

const fn day() -> u64 {
    LEASE_DEFAULT_MS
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
        refused(StatusCode::UNAUTHORIZED, "no token of this home", "make one with `knack token new`");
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
    let reads = [Method::GET, Method::HEAD].contains(request.method());
    let needed = match (reads, path.as_str()) {
        (true, _) => May::Read,
        (false, "query") => May::Query,
        (false, "inquire" | "message" | "end") => May::Inquire,
        (false, _) => May::Publish,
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
        return refused(StatusCode::FORBIDDEN, &message, "make another with `knack token new`");
    }
    let query = request.uri().query().unwrap_or_default().to_owned();
    let outcome = match reads {
        true => read(site, &path, &query).await,
        false if request.method() == Method::POST => act(site, &path, request).await,
        false => Ok(None),
    };
    match outcome {
        Ok(Some(value)) => ([(header::CONTENT_TYPE, "application/json")], value.to_string()).into_response(),
        Ok(None) => {
            refused(StatusCode::NOT_FOUND, "there is nothing at this path", "see /api/v1/openapi.json")
        }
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

fn value(of: impl Serialize) -> Result<Option<Value>, Error> {
    let value = serde_json::to_value(of);
    value
        .map(Some)
        .map_err(|e| Error::new(Exit::Failed, format!("the answer has no JSON form: {e}"), "report this"))
}

async fn read(site: &Site, path: &str, query: &str) -> Result<Option<Value>, Error> {
    let asked = Sent::of(query.as_bytes())?;
    if let Some(order) = inquiring::read(path) {
        return inquiring::answer(site, order).await;
    }
    let from: usize = asked.parsed("from")?.unwrap_or(0);
    let end = from.saturating_add(AT_ONCE);
    let order = match path {
        "status" => Order::Status,
        "peers" => Order::Peers,
        "profile" => Order::Profile(ProfileOrder::default()),
        "trust" => Order::Trust(TrustOrder::List),
        "disclosures" => Order::Disclosures { newest: end },
        "consent" => Order::Consent(ConsentOrder::List { most: end, shown: false }),
        "seen-by" => Order::Consent(ConsentOrder::List { most: end, shown: true }),
        "deletions" => Order::Consent(ConsentOrder::Deletions),
        "shortlist" => Order::Shortlist(ShortlistOrder::List),
        "issued" => Order::Issued { from: from as u64 },
        "credentials" => Order::Credentials { names: Vec::new(), skip: from, most: Some(AT_ONCE) },
        "preview" => {
            let present = asked.parsed("present")?;
            Order::Preview { present, proofs: ProofsOrder::default(), claims: ClaimsOrder::default() }
        }
        _ => return Ok(None),
    };
    match site.ask(order).await? {
        Reply::Status(node) => {
            value(FullStatus { node: &node, publication: &site.call(&GetPublication).await? })
        }
        Reply::Peers(rows) => value(rows),
        Reply::Profile(report) => value(report),
        Reply::Trust(report) => value(report.entries),
        Reply::Disclosures(rows) => value(rows.get(from..).unwrap_or_default()),
        Reply::Consent(ConsentReply::Rows(rows)) => value(rows.get(from..).unwrap_or_default()),
        Reply::Consent(ConsentReply::Deletions(report)) => value(report),
        Reply::Shortlist(rows) => value(rows),
        Reply::IssuedList(page) => value(page),
        Reply::Credentials(rows) => value(rows),
        Reply::Preview(report) => value(report),
        _ => Err(mismatch()),
    }
}

async fn act(site: &Site, path: &str, request: Request) -> Result<Option<Value>, Error> {
    match path {
        "query" => {
            let Search { query, top, deadline_ms, purpose, retention_days, contact } = body(request).await?;
            let order =
                QueryOrder { query, top, deadline_ms, purpose, retention_days, contact, fetch: false };
            match site.ask(Order::Query(order)).await? {
                Reply::Found(report) => value(report),
                _ => Err(mismatch()),
            }
        }
        "publish" => {
            let Publication { lease_ms, present } = body(request).await?;
            let order = Order::Publish {
                lease_ms,
                present: Some(present),
                proofs: ProofsOrder::default(),
                claims: ClaimsOrder::default(),
            };
            let Reply::Published { view, until, peers, claims, bytes, announced, .. } =
                site.ask(order).await?
            else {
                return Err(mismatch());
            };
            Ok(Some(json!({
                "view": view, "published_until": until.to_string(), "present": present, "claims": claims, "bytes": bytes,
                "peers": peers, "announced": announced,
            })))
        }
        "withdraw" => match site.ask(Order::Withdraw).await? {
            Reply::Withdrawn { was_published, asked, acknowledged, refused, announced } => Ok(Some(json!({
                "was_published": was_published, "asked": asked, "acknowledged": acknowledged, "refused": refused,
                "announced": announced,
            }))),
            _ => Err(mismatch()),
        },
        path if inquiring::PATHS.contains(&path) => {
            let order = inquiring::order(path, &body::<Value>(request).await?)?;
            inquiring::answer(site, order).await
        }
        _ => Ok(None),
    }
}

async fn body<T: DeserializeOwned>(request: Request) -> Result<T, Error> {
    let bytes = Bytes::from_request(request, &()).await.map_err(|e| wrong(&e))?;
    serde_json::from_slice(if bytes.is_empty() { b"{}" } else { &bytes }).map_err(|e| wrong(&e))
}

fn wrong(e: &dyn std::fmt::Display) -> Error {
    Error::new(Exit::Usage, format!("the body will not do: {e}"), "see /api/v1/openapi.json")
}
