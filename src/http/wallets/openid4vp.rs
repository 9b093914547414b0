//! The endpoints of OpenID4VP, and the browser session that a holder returns to.

use axum::{
    Json,
    body::Bytes,
    extract::{self, Path, RawQuery},
    http::{HeaderMap, header},
    response::{IntoResponse, Response},
};
use serde_json::{Value, json};

use super::{Refusal, State, pages};
use crate::{
    api::{
        Error,
        openid4vp::{Ask, NoteRefusedResponse},
    },
    client::random,
    clock::now,
    openid::{
        Denial, REQUEST_TYPE,
        asking::{self, split_state},
        link::{self, Parameters},
    },
    public::frame::Accepted,
    words::Language,
};

const COOKIE: &str = "knack-request";

pub(super) async fn request(
    extract::State(state): extract::State<State>,
    Path(path): Path<String>,
) -> Result<Response, Refusal> {
    let (asks, (id, browser)) = (state.client().asks(), split_state(&path));
    if browser.is_some_and(|browser| link::secret(browser).is_none()) {
        return Err(Denial::new("not_found", "the link is damaged").into());
    }
    let ask = asks.get_open(id).await.map_err(Refusal::not_found)?;
    let object = asks.request_object(&ask, browser).await.map_err(Refusal::not_found)?;
    Ok(([(header::CONTENT_TYPE, format!("application/{REQUEST_TYPE}"))], object).into_response())
}

pub(super) async fn response(
    extract::State(state): extract::State<State>,
    Path(id): Path<String>,
    body: Bytes,
) -> Result<Json<Value>, Refusal> {
    let ask =
        state.client().asks().get_open(&id).await.map_err(|error| Refusal::of("invalid_request", error))?;
    let code = settle(&state, &ask, &ask.verifier.client_id, asking::Response::parse(&ask, &body)).await?;
    Ok(Json(match code {
        Some(code) => {
            json!({"redirect_uri": format!("{}/interactions/{id}/result?response_code={code}", ask.url)})
        }
        None => json!({}),
    }))
}

/// Ends a request with a response, or tells both sides why that is not accepted.
pub(super) async fn settle(
    state: &State,
    ask: &Ask,
    audience: &str,
    response: Result<asking::Response, Denial>,
) -> Result<Option<String>, Refusal> {
    let asks = state.client().asks();
    let settled = match response {
        Ok(response) => {
            asks.settle(ask, audience, response).await.map_err(|error| Refusal::of("invalid_request", error))
        }
        Err(denial) => Err(denial.into()),
    };
    if let Err(Refusal(_, denial)) = &settled
        && let Err(error) = state
            .client()
            .call(NoteRefusedResponse { id: ask.id.clone(), reason: denial.description.clone() })
            .await
    {
        tracing::warn!(%error, "a refused response was not noted");
    }
    settled
}

/// The page of an open request. It gives the browser a cookie, to whose digest the button's request is bound.
pub(super) fn begin(ask: &Ask, headers: &HeaderMap, language: Language) -> Result<Response, Error> {
    let secret = match cookie(headers) {
        Some(secret) => secret.to_owned(),
        None => link::token(random::<16>()?),
    };
    let secure = if ask.url.starts_with("https:") { "; Secure" } else { "" };
    let age = ask.expires.since_ms(now()).div_ceil(1000);
    // Lax, since the holder comes back from another app.
    let cookie = format!(
        "{COOKIE}={secret}; Path=/interactions/{}; HttpOnly; SameSite=Lax; Max-Age={age}{secure}",
        ask.id
    );
    Ok(([(header::SET_COOKIE, cookie)], pages::request(language, ask, &link::digest(&secret)))
        .into_response())
}

/// Shows the outcome to whoever has both the cookie of the browser that began and the code that the wallet got (OpenID4VP section 14.3).
pub(super) async fn result(
    extract::State(state): extract::State<State>,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
    Accepted(language): Accepted,
) -> Result<Response, Refusal> {
    let query = Parameters::parse(query.unwrap_or_default().as_bytes()).unwrap_or_default();
    let brought =
        cookie(&headers).zip(query.get("response_code")).map(|(one, other)| [one, other].map(link::digest));
    let ask = state.client().asks().get(&id).await.map_err(Refusal::not_found)?;
    let is_viewer = |ask: &Ask| {
        let viewer = ask.viewer.clone().map(|viewer| [viewer.browser, viewer.response_code]);
        viewer.is_some() && viewer == brought
    };
    Ok(match ask.filter(is_viewer).and_then(|ask| Some((ask.outcome.clone()?, ask))) {
        Some((outcome, ask)) => pages::outcome(language, &ask, &outcome),
        None => pages::not_yours(language),
    })
}

fn cookie(headers: &HeaderMap) -> Option<&str> {
    let lines = headers.get_all(header::COOKIE).iter().filter_map(|line| line.to_str().ok());
    let mut pairs = lines.flat_map(|line| line.split(';')).filter_map(|pair| pair.trim().split_once('='));
    pairs.find(|(name, secret)| *name == COOKIE && link::secret(secret).is_some()).map(|(_, secret)| secret)
}
