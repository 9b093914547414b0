//! The header and the footer of a hub's public pages.

use axum::{
    http::header,
    response::{Html, IntoResponse, Response},
};
use maud::{Markup, html};

use super::{State, board};
pub(super) use crate::public::frame::Accepted;
use crate::{
    api::hub::site::JOBS_PATH,
    markup,
    words::{Language, Translate},
};

/// What the hub is called.
pub(super) fn name(state: &State) -> String {
    let names = [state.looks.get().name.clone(), state.settings.name.clone()];
    names
        .into_iter()
        .find(|name| !name.is_empty())
        .unwrap_or_else(|| state.settings.domain().unwrap_or("Knack").to_owned())
}

/// A page of text, with `title` as its heading.
pub(super) fn page(state: &State, language: Language, title: &str, body: Markup) -> Response {
    wide_page(state, language, title, html! { div.text { h1 { (title) } (body) } })
}

/// A page whose body has its own heading.
pub(super) fn wide_page(state: &State, language: Language, title: &str, body: Markup) -> Response {
    with_head(state, language, title, Markup::default(), body)
}

/// The same with further elements in its `head`.
pub(super) fn with_head(
    state: &State,
    language: Language,
    title: &str,
    head: Markup,
    body: Markup,
) -> Response {
    let (settings, look, name) = (&*state.settings, state.looks.get(), name(state));
    let links = [
        (JOBS_PATH, "vacancies-title", board::is_open(settings)),
        ("/imprint", "site-imprint", !look.appearance.imprint.is_empty()),
        ("/privacy", "policy-title", true),
        ("/rules", "site-rules", !look.appearance.rules.is_empty()),
        ("/report", "site-report", true),
    ];
    let body = html! {
        body.site {
            @if let Some(banner) = &state.banner { (banner(language)) }
            header {
                a.brand href="/" { @if !look.appearance.logo.is_empty() { img src="/logo.png" alt=""; } (name) }
                @if state.app.is_some() { a href={ (knackmesh_protocol::vault::APP_PATH) "/" } { (language.say("site-sign-in")) } }
            }
            main { (body) }
            footer {
                @for (to, text, _) in links.iter().filter(|(.., is_shown)| *is_shown) { a href=(to) { (language.say(text)) } }
                @if !settings.contact.is_empty() { span { (language.say("hub-contact")) " " (settings.contact) } }
            }
        }
    };
    let head = html! {
        link rel="stylesheet" href="/style.css";
        @if board::is_open(settings) { link rel="alternate" type="application/rss+xml" title=(name) href=(super::listing::FEED_PATH); }
        (head)
    };
    let document = markup::document(language, &format!("{title} – {name}"), head, body);
    ([(header::VARY, "Accept-Language")], Html(document)).into_response()
}
