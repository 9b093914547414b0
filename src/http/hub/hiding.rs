//! "Hide me": the page that a notification links to. It needs no key, and a GET changes nothing, since mail scanners follow links.

use axum::{
    Router,
    extract::{self, Path},
    http::StatusCode,
    response::{IntoResponse, Response},
    routing::get,
};
use maud::html;

use super::{
    State,
    frame::{Language, page},
};
use crate::api::{Error, hub::operation::HideState};

pub(super) fn routes() -> Router<State> {
    Router::new().route("/hide/{token}", get(offer).post(hide))
}

async fn offer(
    extract::State(state): extract::State<State>,
    language: Language,
    Path(token): Path<String>,
) -> Response {
    show(&state, language, state.client.hub().check_hide_token(&token).await)
}

async fn hide(
    extract::State(state): extract::State<State>,
    language: Language,
    Path(token): Path<String>,
) -> Response {
    show(&state, language, state.client.hub().hide(&token).await)
}

fn show(state: &State, language: Language, found: Result<HideState, Error>) -> Response {
    let (status, title, text) = match &found {
        Ok(HideState::Findable) => (
            StatusCode::OK,
            language.pick("Hide your profile", "Profil verbergen"),
            language.pick(
                "Employers will stop finding you. Your conversations stay, but requests that you have not fetched may be discarded.",
                "Arbeitgeber finden Sie dann nicht mehr. Ihre Gespräche bleiben, aber noch nicht abgerufene Anfragen können verworfen werden.",
            ),
        ),
        Ok(HideState::Hidden) => (
            StatusCode::OK,
            language.pick("Your profile is hidden", "Ihr Profil ist verborgen"),
            language.pick(
                "To be found again, open Knack and publish your profile.",
                "Um wieder gefunden zu werden, öffnen Sie Knack und veröffentlichen Sie Ihr Profil.",
            ),
        ),
        Ok(HideState::Unknown) => (
            StatusCode::NOT_FOUND,
            language.pick("This link does not work", "Dieser Link funktioniert nicht"),
            language.pick(
                "Use the link in the latest e-mail, or hide your profile in Knack.",
                "Verwenden Sie den Link aus der neuesten E-Mail, oder verbergen Sie Ihr Profil in Knack.",
            ),
        ),
        Err(_) => (
            StatusCode::SERVICE_UNAVAILABLE,
            language.pick("Please try again", "Bitte versuchen Sie es erneut"),
            language.pick(
                "The hub is not available right now. Your profile may still be visible.",
                "Der Hub ist gerade nicht verfügbar. Ihr Profil ist möglicherweise noch sichtbar.",
            ),
        ),
    };
    let body = html! {
        p { (text) }
        @if matches!(found, Ok(HideState::Findable)) {
            form method="post" { button.main-action { (language.pick("Hide me", "Profil verbergen")) } }
        }
    };
    (status, page(state, language, title, body)).into_response()
}
