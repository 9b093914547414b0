//! The pages for people: what a hub is, what to do with an invitation, and the privacy notice.

use axum::{
    extract,
    http::{StatusCode, header},
    response::{IntoResponse, Response},
};
use knackmesh_protocol::{
    hub::rules::EMPLOYER_CODE_PREFIX,
    limits::{
        DECISION_TTL_MS, HUB_BACKUPS_KEPT, LICENCE_CHECK_TTL_MS, MAILBOX_ERASURE_TTL_MS, MAILBOX_IDLE_MS,
        MAILBOX_KEPT_MAX_MS, SERIES_MAX_MS, VAULT_IDLE_MS,
    },
    vault::APP_PATH,
};
use maud::{Markup, html};

use super::{
    State,
    frame::{Accepted, name, page},
};
use crate::{
    hub_settings::{Audience, HubSettings, Members},
    words::{Language, Translate},
};

const DAY_MS: u64 = 86_400_000;

pub(super) async fn welcome(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
) -> Response {
    let settings = &*state.settings;
    let body = html! {
        (introduction(&state, language))
        h2 { (language.say("hub-join")) }
        @if settings.members == Members::Invited {
            p { (language.say("hub-needs-invitation")) }
        } @else {
            @if state.app.is_some() { (on_phone(&state, language)) }
            (steps(language))
        }
        @if state.app.is_some() {
            p { a href={ (APP_PATH) "/" } { (language.say("hub-sign-in")) } }
        }
        @if let Some(url) = settings.workspaces_url() { p { a href=(url) { (language.say("hub-workspaces")) } } }
    };
    let title = language.say("hub-title");
    page(&state, language, &title, body)
}

pub(super) async fn join(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
) -> Response {
    let settings = &*state.settings;
    let on_computer = html! {
        (steps(language))
        details {
            summary { (language.say("specialists")) }
            p { (language.say("hub-terminal")) " " code { "knack join LINK" } }
        }
    };
    let body = html! {
        @if state.app.is_some() { (on_phone(&state, language)) } @else { (introduction(&state, language)) }
        @if let Some(url) = settings.workspaces_url() {
            p { a #workspace href={ (url) "/new" } data-for=(EMPLOYER_CODE_PREFIX) { (language.say("hub-open-workspace")) } }
            script src="/workspace.js" {}
        }
        @if state.app.is_some() {
            details #computer { summary { (language.say("hub-on-computer")) } (introduction(&state, language)) (on_computer) }
        } @else {
            h2 { (language.say("hub-on-computer")) }
            (on_computer)
            p.note { (language.say("hub-no-app-advice")) }
        }
    };
    let title = language.say("hub-invited");
    match &state.app {
        Some(app) => app.with_script(|script| page(&state, language, &title, html! { (body) (script) })),
        None if settings.workspaces.is_some() => (
            [(header::CONTENT_SECURITY_POLICY, super::app::JOIN_POLICY)],
            page(&state, language, &title, body),
        )
            .into_response(),
        None => page(&state, language, &title, body),
    }
}

pub(super) async fn workspace_script() -> Response {
    ([(header::CONTENT_TYPE, "text/javascript; charset=utf-8")], include_str!("workspace.js")).into_response()
}

/// The way into the phone app. The script gives its link the invitation, and hides it from employers.
fn on_phone(state: &State, language: Language) -> Markup {
    html! {
        section #phone data-not-for=(EMPLOYER_CODE_PREFIX) {
            p { (language.with("hub-on-phone", [("hub", name(state).into())])) }
            p.dock { a.button href={ (APP_PATH) "/start" } { (language.say("hub-continue")) } }
        }
    }
}

fn introduction(state: &State, language: Language) -> Markup {
    html! {
        p { (language.with("hub-introduction", [("hub", name(state).into())])) }
        p { (audience(&state.settings, language)) }
    }
}

fn audience(settings: &HubSettings, language: Language) -> String {
    language.say(if settings.audience == Audience::Members {
        "hub-audience-members"
    } else {
        "hub-audience-anybody"
    })
}

fn steps(language: Language) -> Markup {
    html! {
        ol {
            li { (language.say("hub-step-copy")) }
            li { (language.say("hub-step-open")) }
            li { (language.say("hub-step-paste")) }
        }
    }
}

pub(super) async fn privacy(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
) -> Response {
    let settings = &*state.settings;
    let body = html! {
        h2 { (language.say("policy-responsible")) }
        p { (name(&state)) @if !settings.contact.is_empty() { ", " (settings.contact) } }
        h2 { (language.say("policy-stored")) }
        (stored(settings, language))
        h2 { (language.say("policy-seen")) }
        (seen(settings, language))
        @if state.app.is_some() { (about_app(language)) }
        h2 { (language.say("policy-audience")) }
        p { (audience(settings, language)) }
        p { (language.say("policy-audience-employers")) }
        @if settings.audience != Audience::Members { p { (language.say("policy-audience-public")) } }
        h2 { (language.say("policy-choices")) }
        p { (language.say("policy-choices-leave")) }
        p { (language.say("policy-choices-rights")) }
    };
    page(&state, language, &language.say("policy-title"), body)
}

fn stored(settings: &HubSettings, language: Language) -> Markup {
    let [profile, message, erasure, idle] =
        [SERIES_MAX_MS, MAILBOX_KEPT_MAX_MS, MAILBOX_ERASURE_TTL_MS, MAILBOX_IDLE_MS].map(|ms| ms / DAY_MS);
    html! {
        ul {
            li { (language.with("policy-stored-mailbox", [("days", idle.into()), ("kept", (VAULT_IDLE_MS / DAY_MS).into())])) }
            li { (language.with("policy-stored-profile", [("days", profile.into())])) }
            li { (language.with("policy-stored-readers", [("days", knackmesh_protocol::limits::SIGHTING_DAYS.into())])) }
            li { (language.with("policy-stored-messages", [("days", message.into()), ("erasure", erasure.into())])) }
            li { (language.say("policy-stored-postings")) }
            li { (language.say("policy-stored-links")) }
            li { (language.say("policy-stored-alert")) }
            li { (language.with("policy-stored-cases", [("days", (DECISION_TTL_MS / DAY_MS).into()), ("checks", (LICENCE_CHECK_TTL_MS / DAY_MS).into())])) }
            @if settings.workspaces.is_some() {
                li { (language.say("policy-stored-confirmations")) }
            }
            @if settings.mail.is_some() {
                li { (language.say("policy-stored-address")) }
            }
        }
    }
}

fn seen(settings: &HubSettings, language: Language) -> Markup {
    html! {
        p { (language.say("policy-seen-connections")) }
        @if settings.https.as_ref().is_some_and(|https| https.behind_proxy) {
            p { (language.say("policy-seen-proxy")) }
        }
        p { (language.say("policy-seen-messages")) }
        p { (language.say("policy-seen-totals")) }
        @if settings.workspaces.is_some() { p { (language.say("policy-seen-workspaces")) } }
        @if settings.backup.is_some() { p { (language.with("policy-backups", [("days", (HUB_BACKUPS_KEPT + 1).into())])) } }
    }
}

fn about_app(language: Language) -> Markup {
    html! {
        h2 #app { (language.say("policy-app")) }
        p { (language.with("policy-app-stored", [("days", (VAULT_IDLE_MS / DAY_MS).into())])) }
        p { (language.say("policy-app-recovery")) }
    }
}

pub(super) async fn imprint(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
) -> Response {
    page(&state, language, &language.say("site-imprint"), paragraphs(&state.looks.get().appearance.imprint))
}

pub(super) async fn rules(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
) -> Response {
    page(&state, language, &language.say("site-rules"), paragraphs(&state.looks.get().appearance.rules))
}

fn paragraphs(text: &str) -> Markup {
    html! {
        @for paragraph in text.split("\n\n") {
            p { @for (at, line) in paragraph.lines().enumerate() { @if at > 0 { br; } (line) } }
        }
    }
}

pub(super) async fn not_found(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
) -> Response {
    let body = html! {
        p { (language.say("hub-not-found-advice")) }
    };
    let title = language.say("nothing");
    (StatusCode::NOT_FOUND, page(&state, language, &title, body)).into_response()
}
