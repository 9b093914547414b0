//! Serving the phone app: its page, and the files that `src/web/build` wrote.

use std::{
    collections::BTreeMap,
    fs,
    io::{self, Read},
    path::Path,
};

use axum::{
    Json, Router,
    body::{Bytes, to_bytes},
    extract,
    http::{HeaderMap, HeaderValue, StatusCode, header},
    response::{Html, IntoResponse, Response},
    routing::get,
};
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
    words::{Language, Translate},
};

/// Nothing but the hub itself. Forms go through the script, so none can send a key to the hub.
const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; connect-src 'self'; \
    style-src 'self'; img-src 'self'; manifest-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";
/// The invitation page, whose script passes the code on.
pub(super) const JOIN_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";
/// A file's name has the hash of its content.
const FOREVER: &str = "public, max-age=31536000, immutable";
/// The messages that `app.js` says, without their prefix.
const SCRIPT_WORDS: [&str; 9] =
    ["passkey", "label", "working", "downloading", "offline", "crashed", "unsupported", "file", "retry"];

/// In memory, so that an upgrade of the package does not change them under a running hub.
pub(super) struct Files {
    build: String,
    by_path: BTreeMap<String, Bytes>,
}

impl Files {
    pub(super) fn read() -> Option<Files> {
        let AppFiles { dir, build, .. } = AppFiles::find().ok()?;
        let mut by_path = BTreeMap::new();
        let read = read_all(&dir.join("files"), "", &mut by_path);
        read.inspect_err(|error| tracing::warn!(%error, "the phone app is not served")).ok()?;
        Some(Files { build, by_path })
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

fn read_all(dir: &Path, prefix: &str, files: &mut BTreeMap<String, Bytes>) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let (path, name) = entry.map(|entry| (entry.path(), entry.file_name()))?;
        let name = format!("{prefix}{}", name.to_string_lossy());
        if path.is_dir() {
            read_all(&path, &format!("{name}/"), files)?;
        } else {
            files.insert(name, fs::read(path)?.into());
        }
    }
    Ok(())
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
        script src=(app.url("page.js")) defer {}
        script type="module" src=(app.url("app.js")) {}
    };
    let body = html! {
        body.plain {
            main #main {
                div.head { h1 { (hub) } p { (language.say("shell-starting")) } }
                noscript { p.note { (language.say("shell-needs-script")) } }
            }
        }
    };
    let document = markup::document(language, &format!("Knack – {hub}"), head, body);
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
    let shared = match shared {
        Some(plain) if accepts(&headers, "gzip") => gzipped(plain).await,
        other => other,
    };
    let Some(mut response) = shared.or_else(|| built(app, &path, &headers)) else {
        return StatusCode::NOT_FOUND.into_response();
    };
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
    let ((parts, body), mut packed) = (plain.into_parts(), Vec::new());
    let text = to_bytes(body, usize::MAX).await.ok()?;
    GzEncoder::new(&text[..], Compression::default()).read_to_end(&mut packed).ok()?;
    let headers = [(header::CONTENT_ENCODING, "gzip"), (header::VARY, "Accept-Encoding")];
    Some((parts, headers, packed).into_response())
}

/// A built file in the best encoding that the browser accepts. Large ones exist only compressed.
fn built(app: &Files, path: &str, request: &HeaderMap) -> Option<Response> {
    let takes_brotli = accepts(request, "br");
    let stored = [("br", ".br"), ("", ""), ("gzip", ".gz")]
        .into_iter()
        .filter(|(encoding, _)| takes_brotli || *encoding != "br");
    let (encoding, bytes) = stored
        .filter_map(|(encoding, ending)| Some((encoding, app.by_path.get(&format!("{path}{ending}"))?)))
        .next()?;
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
    let tag = format!("\"{}\"", Id::of(format!("{path} {encoding}").as_bytes()));
    let encoding = (!encoding.is_empty()).then_some([(header::CONTENT_ENCODING, encoding)]);
    Some(
        (
            encoding,
            headers,
            [(header::ACCEPT_RANGES, "bytes"), (header::ETAG, &tag)],
            ranged(bytes, &tag, request),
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
    let script = state.app.and_then(|app| built(&app, &format!("{}/offline.js", app.build), &headers));
    script.unwrap_or_else(|| StatusCode::NOT_FOUND.into_response())
}

/// What adds the app to a home screen.
async fn manifest(extract::State(state): extract::State<State>) -> Response {
    let Some(app) = &state.app else { return StatusCode::NOT_FOUND.into_response() };
    let icon = |size: u32| json!({ "src": app.url(&format!("icon-{size}.png")), "sizes": format!("{size}x{size}"), "type": "image/png" });
    let start = format!("{APP_PATH}/");
    Json(json!({
        "name": format!("Knack – {}", name(&state)),
        "short_name": "Knack",
        "start_url": start,
        "scope": start,
        "display": "standalone",
        "background_color": "#f2f5f4",
        "theme_color": "#14252b",
        "icons": [icon(192), icon(512)],
    }))
    .into_response()
}
