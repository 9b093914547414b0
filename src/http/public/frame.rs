//! What all public pages share: language, skeleton and style.

use std::convert::Infallible;

use axum::{
    extract::FromRequestParts,
    http::{header, request::Parts},
    response::{Html, IntoResponse, Response},
};
use maud::{Markup, html};

use crate::{
    markup,
    words::{Language, Translate},
};

pub(crate) const STYLE: &str = include_str!("style.css");

/// The reader's language, by `Accept-Language`.
pub(crate) struct Accepted(pub Language);

impl<S: Sync> FromRequestParts<S> for Accepted {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Infallible> {
        let header = parts.headers.get(header::ACCEPT_LANGUAGE).and_then(|value| value.to_str().ok());
        Ok(Accepted(Language::accepted(header.unwrap_or_default())))
    }
}

/// A whole page of the site called `site`, with `title` as its heading.
pub(crate) fn document(
    language: Language,
    site: &str,
    title: &str,
    [header, body, footer]: [Markup; 3],
) -> Response {
    let head = html! { link rel="stylesheet" href="/style.css"; };
    let body = html! { body { header { (header) } main { h1 { (title) } (body) } footer { (footer) } } };
    let document = markup::document(language, &format!("{title} – {site}"), head, body);
    ([(header::VARY, "Accept-Language")], Html(document)).into_response()
}

pub(crate) async fn stylesheet() -> Response {
    let headers =
        [(header::CONTENT_TYPE, "text/css; charset=utf-8"), (header::CACHE_CONTROL, "max-age=3600")];
    (headers, STYLE).into_response()
}

/// Asks for the code that is sent to a certificate's address. `said` is the result of the last step.
pub(crate) fn address_form(language: Language, address: &str, said: Option<&str>) -> Markup {
    html! {
        p { (language.with("offer-code-why", [("address", address.into())])) }
        @if let Some(said) = said {
            p.note role="status" { (language.say(said)) }
            form.flow method="post" {
                label.ask { (language.say("offer-code")) input name="code" autocomplete="one-time-code" required; }
                button.main-action { (language.say("offer-code-continue")) }
            }
        } @else {
            form method="post" { button.main-action { (language.say("offer-code-send")) } }
        }
    }
}
