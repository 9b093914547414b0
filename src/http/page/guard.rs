//! Whose requests are answered, and what browsers may do with the answers.
//!
//! A page of another site can make a browser send requests here. It cannot read the answers, and what changes something needs the
//! `Origin` of this very page.

use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, header};

use super::door::{Door, For};
use crate::clock::now;

/// What a browser may load for the page: its own style, script and pictures.
const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; \
                      form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

fn text<'h>(headers: &'h HeaderMap, name: &str) -> Option<&'h str> {
    headers.get(name)?.to_str().ok()
}

/// Whether a request comes from this page, from nowhere, or is a link that somebody followed here.
pub fn is_from_here(method: &Method, headers: &HeaderMap) -> bool {
    let host = text(headers, header::HOST.as_str());
    is_from(method, headers, |origin| {
        origin.strip_prefix("http://").is_some_and(|origin| Some(origin) == host)
    })
}

/// The same for a server that knows its origin.
pub(super) fn is_from(method: &Method, headers: &HeaderMap, is_own: impl FnOnce(&str) -> bool) -> bool {
    let reads = [Method::GET, Method::HEAD].contains(method);
    let is_foreign = matches!(text(headers, "sec-fetch-site"), Some("cross-site" | "same-site"));
    let is_followed = reads && text(headers, "sec-fetch-mode") == Some("navigate");
    if is_foreign && !is_followed {
        return false;
    }
    reads || text(headers, header::ORIGIN.as_str()).is_some_and(is_own)
}

/// Whether a request is for the host of the door's sessions.
pub(super) fn is_at(headers: &HeaderMap, door: &Door) -> bool {
    text(headers, header::HOST.as_str()).is_some_and(|host| door.is_named_by(host))
}

/// Whether a request is for a name below `localhost`, which no other site can have resolve to it.
pub(super) fn is_below_localhost(headers: &HeaderMap) -> bool {
    text(headers, header::HOST.as_str())
        .and_then(|host| host.split(':').next())
        .is_some_and(|name| name.ends_with(".localhost"))
}

/// Safari leaves names below `localhost` to the system's resolver. Other browsers name Safari too, but no `Version`.
pub(super) fn is_safari(headers: &HeaderMap) -> bool {
    text(headers, header::USER_AGENT.as_str())
        .is_some_and(|agent| agent.contains(" Version/") && agent.contains(" Safari/"))
}

/// Whether the browser was let in.
pub fn is_known(headers: &HeaderMap, door: &Door) -> bool {
    session(headers, door).is_some()
}

/// The secret by which it was.
pub(super) fn session<'h>(headers: &'h HeaderMap, door: &Door) -> Option<&'h str> {
    let name = door.cookie();
    let cookies = headers.get_all(header::COOKIE).iter().filter_map(|cookies| cookies.to_str().ok());
    let mut pairs =
        cookies.flat_map(|cookies| cookies.split(';')).filter_map(|pair| pair.trim().split_once('='));
    pairs
        .find(|(found, secret)| *found == name && door.until(For::Session, secret, now()).is_some())
        .map(|(_, secret)| secret)
        .filter(|_| is_at(headers, door))
}

/// Says what browsers may do with an answer.
pub(super) fn seal(headers: &mut HeaderMap) {
    for (name, value) in [
        (header::CONTENT_SECURITY_POLICY, POLICY),
        // With `no-referrer` browsers would not name the origin of a form.
        (header::REFERRER_POLICY, "same-origin"),
        (header::X_FRAME_OPTIONS, "DENY"),
        (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
        (HeaderName::from_static("cross-origin-resource-policy"), "same-origin"),
    ] {
        headers.insert(name, HeaderValue::from_static(value));
    }
}
