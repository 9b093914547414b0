//! The target of `List-Unsubscribe`. A mail provider POSTs to it (RFC 8058); a GET changes nothing, since mail scanners follow links.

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
use crate::api::hub::operation::HideState;

pub(super) fn routes() -> Router<State> {
    Router::new().route("/unsubscribe/{token}", get(offer).post(unsubscribe))
}

enum Subscription {
    Active,
    Ended,
    Unknown,
    Unavailable,
}

async fn offer(
    extract::State(state): extract::State<State>,
    language: Language,
    Path(token): Path<String>,
) -> Response {
    let subscription = match state.client.hub().check_hide_token(&token).await {
        Ok(HideState::Unknown) => Subscription::Unknown,
        Ok(_) => Subscription::Active,
        Err(_) => Subscription::Unavailable,
    };
    show(&state, language, &subscription)
}

async fn unsubscribe(
    extract::State(state): extract::State<State>,
    language: Language,
    Path(token): Path<String>,
) -> Response {
    let subscription = match state.client.hub().unsubscribe(&token).await {
        Ok(true) => Subscription::Ended,
        Ok(false) => Subscription::Unknown,
        Err(_) => Subscription::Unavailable,
    };
    show(&state, language, &subscription)
}

fn show(state: &State, language: Language, subscription: &Subscription) -> Response {
    let (status, title, text) = match subscription {
        Subscription::Active => (
            StatusCode::OK,
            language.pick("Stop these e-mails", "Diese E-Mails abbestellen"),
            language.pick(
                "The hub deletes your e-mail address, and the links in its e-mails stop working. Your profile stays as it is.",
                "Der Hub löscht Ihre E-Mail-Adresse, und die Links in seinen E-Mails werden ungültig. Ihr Profil bleibt, wie es ist.",
            ),
        ),
        Subscription::Ended => (
            StatusCode::OK,
            language.pick("You get no more e-mails", "Sie erhalten keine E-Mails mehr"),
            language.pick(
                "The hub has deleted your e-mail address. Open Knack to read your messages or to hide your profile.",
                "Der Hub hat Ihre E-Mail-Adresse gelöscht. Öffnen Sie Knack, um Ihre Nachrichten zu lesen oder Ihr Profil zu verbergen.",
            ),
        ),
        Subscription::Unknown => (
            StatusCode::NOT_FOUND,
            language.pick("This link does not work", "Dieser Link funktioniert nicht"),
            language.pick(
                "You may have unsubscribed already. Otherwise use the link in the latest e-mail, or remove the address in Knack.",
                "Vielleicht haben Sie die E-Mails schon abbestellt. Sonst verwenden Sie den Link aus der neuesten E-Mail, oder entfernen Sie die Adresse in Knack.",
            ),
        ),
        Subscription::Unavailable => (
            StatusCode::SERVICE_UNAVAILABLE,
            language.pick("Please try again", "Bitte versuchen Sie es erneut"),
            language.pick(
                "The hub is not available right now. You may still get e-mails.",
                "Der Hub ist gerade nicht verfügbar. Sie erhalten möglicherweise weiter E-Mails.",
            ),
        ),
    };
    let body = html! {
        p { (text) }
        @if matches!(subscription, Subscription::Active) {
            form method="post" { button.main-action { (language.pick("Unsubscribe", "Abbestellen")) } }
        }
    };
    (status, page(state, language, title, body)).into_response()
}
