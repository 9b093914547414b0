//! Turning somebody away: a page for a person, `Retry-After` for a program, a count for the operator, and a fair share of memory.

use std::{
    collections::HashMap,
    net::IpAddr,
    sync::{
        Arc, Mutex, MutexGuard, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
};

use axum::{
    extract::{Request, State},
    http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header},
    middleware::Next,
    response::Response,
};
use knackmesh_protocol::limits::{HTTP_BUFFERED_BYTES_PER_GROUP_MAX, HUB_HTTP_BUFFERED_BYTES_MAX};
use maud::html;

use super::frame::{Accepted, document};
use crate::{
    listener::group_of,
    words::{Language, Translate},
};

/// For a response that names no time of its own.
const RETRY_AFTER_SECONDS: HeaderValue = HeaderValue::from_static("10");

/// Those who were turned away since the start.
#[derive(Clone, Debug, Default)]
pub(super) struct Refusals {
    /// Connections without room, and responses with status 503.
    pub overloaded: Arc<AtomicU64>,
    /// Responses with status 429.
    pub rate_limited: Arc<AtomicU64>,
}

/// Marks a response whose status is the answer that was asked for.
#[derive(Clone, Copy)]
pub struct NoRefusal;

/// Counts and completes every response that turns somebody away.
pub(super) async fn explain(
    State(refusals): State<Refusals>,
    Accepted(language): Accepted,
    request: Request,
    next: Next,
) -> Response {
    let is_browser = names_html(request.headers(), header::ACCEPT);
    explained(&refusals, is_browser.then_some(language), next.run(request).await)
}

fn explained(refusals: &Refusals, reader: Option<Language>, mut response: Response) -> Response {
    let counter = match response.status() {
        _ if response.extensions().get::<NoRefusal>().is_some() => return response,
        StatusCode::TOO_MANY_REQUESTS => &refusals.rate_limited,
        StatusCode::SERVICE_UNAVAILABLE => &refusals.overloaded,
        _ => return response,
    };
    counter.fetch_add(1, Ordering::Relaxed);
    response.headers_mut().entry(header::RETRY_AFTER).or_insert(RETRY_AFTER_SECONDS);
    // The API's error names its own cause, such as a damaged store.
    let has_cause = response.status() == StatusCode::SERVICE_UNAVAILABLE
        && response.headers().get(header::CONTENT_TYPE).is_some_and(|kind| kind == "application/json");
    let Some(language) =
        reader.filter(|_| !has_cause && !names_html(response.headers(), header::CONTENT_TYPE))
    else {
        return response;
    };
    let ((mut parts, _), (page, body)) = (response.into_parts(), busy_page(language).into_parts());
    parts.headers.remove(header::CONTENT_LENGTH);
    parts.headers.extend(page.headers);
    Response::from_parts(parts, body)
}

fn names_html(headers: &HeaderMap, name: HeaderName) -> bool {
    headers.get(name).and_then(|value| value.to_str().ok()).is_some_and(|value| value.contains("text/html"))
}

fn busy_page(language: Language) -> Response {
    let title = language.say("busy");
    let text = language.say("busy-why");
    document(language, "Knack", &title, [html! { "Knack" }, html! { p { (text) } }, html! {}])
}

/// The memory for large request bodies. Slow uploads of one address group cannot take all of it.
#[derive(Clone, Debug, Default)]
pub struct Buffer(Arc<Mutex<HashMap<IpAddr, usize>>>);

/// Bytes of the [`Buffer`], until it is dropped.
#[derive(Debug)]
pub struct Share {
    buffer: Buffer,
    group: IpAddr,
    bytes: usize,
}

impl Buffer {
    /// `None` while the buffer, or the group's part of it, lacks the room.
    pub fn take(&self, from: IpAddr, bytes: usize) -> Option<Share> {
        let group = group_of(from);
        if bytes > 0 {
            let mut taken = self.lock();
            let (all, own) = (taken.values().sum::<usize>(), taken.get(&group).copied().unwrap_or_default());
            if all + bytes > HUB_HTTP_BUFFERED_BYTES_MAX || own + bytes > HTTP_BUFFERED_BYTES_PER_GROUP_MAX {
                return None;
            }
            taken.insert(group, own + bytes);
        }
        Some(Share { buffer: self.clone(), group, bytes })
    }

    pub fn lock(&self) -> MutexGuard<'_, HashMap<IpAddr, usize>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        let mut taken = self.buffer.lock();
        if let Some(own) = taken.remove(&self.group).filter(|own| *own > self.bytes) {
            taken.insert(self.group, own - self.bytes);
        }
    }
}
