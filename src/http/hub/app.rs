//! Serving the phone app: its page, and the files that `src/web/build` wrote.

use std::{
    collections::BTreeMap,
    io::Read,
    sync::{Arc, OnceLock},
};

use axum::{
    Json, Router,
    body::{Bytes, to_bytes},
    extract,
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{Html, IntoResponse, Response},
    routing::get,
};
use brotli_decompressor::Decompressor;
use flate2::{Compression, read::GzEncoder};
use knackmesh_protocol::{id::Id, vault::APP_PATH};
use maud::{Markup, html};
use serde_json::{Value, json};

use super::{
    State,
    frame::{Accepted, name, page},
};
use crate::{
    app_files::AppFiles,
    markup,
    page::asset,
    system,
    words::{Language, Translate},
};

/// Nothing but the hub itself. Forms go through the script, so none can send a key to the hub.
const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; connect-src 'self'; \
    style-src 'self'; img-src 'self'; manifest-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";
/// The invitation page, whose script passes the code on.
pub(super) const JOIN_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";
/// A file's name has the hash of its content.
const FOREVER: &str = "public, max-age=31536000, immutable";
/// For reading a Brotli file.
const BUFFER_BYTES: usize = 1 << 16;
/// The messages that `app.js` says, without their prefix.
const SCRIPT_WORDS: [&str; 10] = [
    "passkey",
    "label",
    "working",
    "downloading",
    "offline",
    "crashed",
    "unsupported",
    "file",
    "retry",
    "forgets",
];

/// In memory, so that an upgrade of the package does not change them under a running hub.
pub(super) struct Files {
    build: String,
    by_path: BTreeMap<String, Stored>,
}

struct Stored {
    bytes: Bytes,
    /// Of a Brotli file, made when the first client asks that does not accept Brotli.
    gzip: Arc<OnceLock<Option<Bytes>>>,
}

impl Files {
    pub(super) fn read() -> Option<Files> {
        let app = AppFiles::find().ok()?;
        let files =
            app.read().inspect_err(|error| tracing::warn!(%error, "the phone app is not served")).ok()?;
        let stored = |bytes| Stored { bytes: Bytes::from_owner(bytes), gzip: Arc::default() };
        let by_path = files.into_iter().map(|(path, bytes)| (path, stored(bytes))).collect();
        Some(Files { build: app.build, by_path })
    }

    /// A file in the best encoding that the client accepts, which is empty for none. Most exist only compressed.
    async fn encoded(&self, path: &str, request: &HeaderMap) -> Option<(&'static str, Bytes)> {
        let Some(brotli) = self.by_path.get(&format!("{path}.br")) else {
            return Some(("", self.by_path.get(path)?.bytes.clone()));
        };
        let bytes = brotli.bytes.clone();
        if accepts(request, "br") {
            return Some(("br", bytes));
        }
        // Set on that thread, so that a client which hangs up cannot have the work done again.
        let made = Arc::clone(&brotli.gzip);
        let recode = move || made.get_or_init(|| gzip(Decompressor::new(&bytes[..], BUFFER_BYTES))).clone();
        Some(("gzip", system::spawn_blocking(recode).await.ok()??))
    }

    fn url(&self, name: &str) -> String {
        format!("{APP_PATH}/files/{}/{name}", self.build)
    }

    /// The script and the policy of a page with a link into the app.
    pub(super) fn with_script(&self, page: impl FnOnce(Markup) -> Response) -> Response {
        let script = html! { script src=(self.url("join.js")) {} };
        ([(header::CONTENT_SECURITY_POLICY, JOIN_POLICY)], page(script)).into_response()
    }
}

pub(super) fn routes() -> Router<State> {
    Router::new()
        .route(APP_PATH, get(shell))
        .route(&format!("{APP_PATH}/"), get(shell))
        .route(&format!("{APP_PATH}/{{*screen}}"), get(shell))
        .route(&format!("{APP_PATH}/files/{{*path}}"), get(file))
        .route(&format!("{APP_PATH}/offline.js"), get(service_worker))
        .route(&format!("{APP_PATH}/manifest.json"), get(manifest))
}

/// The page that runs the app, at the address of any of its screens.
async fn shell(extract::State(state): extract::State<State>, Accepted(language): Accepted) -> Response {
    let Some(app) = &state.app else { return unavailable(&state, language) };
    let hub = name(&state);
    // In every language, since a member's choice may differ from the browser's.
    let words = |language: Language| {
        Value::from_iter(SCRIPT_WORDS.map(|id| (id, language.say(&format!("shell-{id}")))))
    };
    let head = html! {
        meta name="words" content=(Value::from_iter(Language::ALL.map(|language| (language.tag(), words(language)))));
        link rel="icon" href=(app.url("icon-192.png"));
        link rel="apple-touch-icon" href=(app.url("icon-192.png"));
        link rel="manifest" href={ (APP_PATH) "/manifest.json" };
        link rel="stylesheet" href=(app.url("style.css"));
        link rel="stylesheet" href="/brand.css";
        script src=(app.url("page.js")) defer {}
        script type="module" src=(app.url("app.js")) {}
    };
    let body = html! {
        body.plain.member {
            main #main {
                div.head { h1 { (hub) } p { (language.say("shell-starting")) } }
                noscript { p.note { (language.say("shell-needs-script")) } }
            }
        }
    };
    let document = markup::document(language, &hub, head, body);
    let headers = [(header::CONTENT_SECURITY_POLICY, POLICY), (header::VARY, "Accept-Language")];
    (headers, [("cross-origin-opener-policy", "same-origin")], Html(document)).into_response()
}

fn unavailable(state: &State, language: Language) -> Response {
    let body = html! { p { (language.say("hub-no-app-why")) } };
    let title = language.say("hub-no-app");
    (StatusCode::NOT_FOUND, page(state, language, &title, body)).into_response()
}

async fn file(
    extract::State(state): extract::State<State>,
    extract::Path(path): extract::Path<String>,
    headers: HeaderMap,
) -> Response {
    let Some(app) = &state.app else { return StatusCode::NOT_FOUND.into_response() };
    // The style sheet and the script are the web UI's own.
    let shared = path.strip_prefix(&app.build).and_then(|name| asset(name.strip_prefix('/')?));
    let response = match shared {
        Some(plain) if accepts(&headers, "gzip") => gzipped(plain).await,
        Some(plain) => Some(plain),
        None => built(app, &path, &headers).await,
    };
    let Some(mut response) = response else { return StatusCode::NOT_FOUND.into_response() };
    if response.status().is_success() {
        response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static(FOREVER));
    }
    response
}

fn accepts(request: &HeaderMap, encoding: &str) -> bool {
    let accepted = request.get(header::ACCEPT_ENCODING).and_then(|value| value.to_str().ok());
    accepted.unwrap_or_default().split(',').any(|one| one.trim() == encoding)
}

async fn gzipped(plain: Response) -> Option<Response> {
    let (parts, body) = plain.into_parts();
    let packed = gzip(&to_bytes(body, usize::MAX).await.ok()?[..])?;
    let headers = [(header::CONTENT_ENCODING, "gzip"), (header::VARY, "Accept-Encoding")];
    Some((parts, headers, packed).into_response())
}

fn gzip(plain: impl Read) -> Option<Bytes> {
    let mut packed = Vec::new();
    GzEncoder::new(plain, Compression::default()).read_to_end(&mut packed).ok()?;
    Some(packed.into())
}

async fn built(app: &Files, path: &str, request: &HeaderMap) -> Option<Response> {
    let (encoding, bytes) = app.encoded(path, request).await?;
    let kind = match path.rsplit('.').next() {
        Some("js") => "text/javascript; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("png") => "image/png",
        _ => "application/octet-stream",
    };
    // A worker has the policy of its own script.
    let headers = [
        (header::CONTENT_TYPE, kind),
        (header::VARY, "Accept-Encoding"),
        (header::CONTENT_SECURITY_POLICY, POLICY),
    ];
    // With the length, since another release may compress the same file differently.
    let tag = format!("\"{}\"", Id::of(format!("{path} {encoding} {}", bytes.len()).as_bytes()));
    let encoding = (!encoding.is_empty()).then_some([(header::CONTENT_ENCODING, encoding)]);
    Some(
        (
            encoding,
            headers,
            [(header::ACCEPT_RANGES, "bytes"), (header::ETAG, &tag)],
            ranged(&bytes, &tag, request),
        )
            .into_response(),
    )
}

/// The one range that is asked for, or else the whole.
fn ranged(bytes: &Bytes, tag: &str, request: &HeaderMap) -> Response {
    let is_same = request.get(header::IF_RANGE).is_none_or(|known| known == tag);
    let asked = request
        .get(header::RANGE)
        .filter(|_| is_same && !bytes.is_empty())
        .and_then(|value| value.to_str().ok());
    let (asked, length) =
        (asked.and_then(|text| http_range_header::parse_range_header(text).ok()), bytes.len());
    match asked.map(|asked| asked.validate(length as u64)).as_ref().map(Result::as_deref) {
        Some(Ok([range])) => {
            let (first, last) = (*range.start() as usize, *range.end() as usize);
            let stated = [(header::CONTENT_RANGE, format!("bytes {first}-{last}/{length}"))];
            (StatusCode::PARTIAL_CONTENT, stated, bytes.slice(first..=last)).into_response()
        }
        Some(Err(_)) => {
            (StatusCode::RANGE_NOT_SATISFIABLE, [(header::CONTENT_RANGE, format!("bytes */{length}"))])
                .into_response()
        }
        _ => bytes.clone().into_response(),
    }
}

/// Its address is its scope, and must not change.
async fn service_worker(extract::State(state): extract::State<State>, headers: HeaderMap) -> Response {
    let Some(app) = &state.app else { return StatusCode::NOT_FOUND.into_response() };
    let script = built(app, &format!("{}/offline.js", app.build), &headers).await;
    script.unwrap_or_else(|| StatusCode::NOT_FOUND.into_response())
}

/// What adds the app to a home screen.
async fn manifest(extract::State(state): extract::State<State>) -> Response {
    let Some(app) = &state.app else { return StatusCode::NOT_FOUND.into_response() };
    let icon = |size: u32| json!({ "src": app.url(&format!("icon-{size}.png")), "sizes": format!("{size}x{size}"), "type": "image/png" });
    let start = format!("{APP_PATH}/");
    Json(json!({
        "name": name(&state),
        "short_name": name(&state),
        "start_url": start,
        "scope": start,
        "display": "standalone",
        "background_color": "#ffffff",
        "theme_color": "#ffffff",
        "icons": [icon(192), icon(512)],
    }))
    .into_response()
}
