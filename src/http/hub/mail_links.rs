//! The links in a hub's e-mails: "Hide me", and the target of `List-Unsubscribe`, to which mail providers POST (RFC 8058).
//!
//! They need no key, and a GET changes nothing, since mail scanners follow links.

use axum::{
    Router,
    extract::{self, Path},
    http::{Method, StatusCode},
    response::{IntoResponse, Response},
    routing::get,
};
use maud::html;

use super::{
    State,
    frame::{Accepted, page},
};
use crate::{
    api::{
        hub::{CheckHideToken, HasMailRecovery, Unsubscribe, UseHideToken, operation::HideState},
        workspace::StopMails,
    },
    client::issuer::papers::UNSUBSCRIBE_PATH,
    words::{Language, Translate},
};

pub(super) fn routes() -> Router<State> {
    Router::new()
        .route("/hide/{token}", get(hide).post(hide))
        .route("/unsubscribe/{token}", get(unsubscribe).post(unsubscribe))
        .route(&format!("{UNSUBSCRIBE_PATH}/{{token}}"), get(stop_certificates).post(stop_certificates))
}

/// A page's status and the ids of its title, text and button.
type Outcome = (StatusCode, &'static str, &'static str, Option<&'static str>);

async fn hide(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    method: Method,
    Path(token): Path<String>,
) -> Response {
    let found = if method == Method::POST {
        state.client.call(UseHideToken { token: token.clone() }).await
    } else {
        state.client.call(CheckHideToken { token: token.clone() }).await
    };
    let outcome = match found {
        Ok(HideState::Findable) => (StatusCode::OK, "hide-title", "hide-why", Some("hide-button")),
        Ok(HideState::Hidden) => (StatusCode::OK, "hide-done", "hide-done-why", None),
        Ok(HideState::Unknown) => (StatusCode::NOT_FOUND, "link-gone", "hide-unknown-why", None),
        Err(_) => (StatusCode::SERVICE_UNAVAILABLE, "hub-try-again", "hide-unavailable-why", None),
    };
    show(&state, language, outcome)
}

async fn unsubscribe(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    method: Method,
    Path(token): Path<String>,
) -> Response {
    let acts = method == Method::POST;
    let address_stays = state.client.call(HasMailRecovery { token: token.clone() }).await;
    let is_known = match acts {
        true => state.client.call(Unsubscribe { token: token.clone() }).await,
        false => state
            .client
            .call(CheckHideToken { token: token.clone() })
            .await
            .map(|found| !matches!(found, HideState::Unknown)),
    };
    let outcome = match is_known.and_then(|is_known| Ok(is_known.then_some(address_stays?))) {
        Ok(Some(true)) if acts => (StatusCode::OK, "unsubscribe-stopped", "unsubscribe-stays", None),
        Ok(Some(true)) => {
            (StatusCode::OK, "unsubscribe-title", "unsubscribe-stays", Some("unsubscribe-button"))
        }
        Ok(Some(false)) if acts => (StatusCode::OK, "unsubscribe-done", "unsubscribe-done-why", None),
        Ok(Some(false)) => {
            (StatusCode::OK, "unsubscribe-title", "unsubscribe-why", Some("unsubscribe-button"))
        }
        Ok(None) => (StatusCode::NOT_FOUND, "link-gone", "unsubscribe-unknown-why", None),
        Err(_) => (StatusCode::SERVICE_UNAVAILABLE, "hub-try-again", "unsubscribe-unavailable-why", None),
    };
    show(&state, language, outcome)
}

/// The same stop, by the link in a workspace's e-mail.
async fn stop_certificates(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    method: Method,
    Path(token): Path<String>,
) -> Response {
    let acts = method == Method::POST;
    let outcome = match state.client.call(StopMails { token: token.clone(), acts }).await {
        Ok(true) if acts => (StatusCode::OK, "unsubscribe-done", "unsubscribe-school-done", None),
        Ok(true) => (StatusCode::OK, "unsubscribe-title", "unsubscribe-school", Some("unsubscribe-button")),
        Ok(false) => (StatusCode::NOT_FOUND, "link-gone", "hub-not-found-advice", None),
        Err(_) => (StatusCode::SERVICE_UNAVAILABLE, "hub-try-again", "unsubscribe-unavailable-why", None),
    };
    show(&state, language, outcome)
}

pub(super) fn show(state: &State, language: Language, (status, title, text, button): Outcome) -> Response {
    let body = html! {
        p { (language.say(text)) }
        @if let Some(button) = button { form method="post" { button.main-action { (language.say(button)) } } }
    };
    (status, page(state, language, &language.say(title), body)).into_response()
}
