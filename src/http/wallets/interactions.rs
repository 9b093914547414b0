//! The one URL of a pickup or a presentation request, and the VCALM exchange behind it.

use axum::{
    Json,
    body::Bytes,
    extract::{self, Path},
    http::{HeaderMap, header},
    response::{IntoResponse, Redirect, Response},
};
use knackmesh_protocol::credential::Format;
use serde_json::{Value, json};

use super::{Refusal, Scope, State, openid4vci, openid4vp, pages};
use crate::{
    api::{
        Error,
        issuer::GetOffered,
        openid4vci::{Offered, WalletClaim},
        openid4vp::{Ask, closed},
    },
    clock::now,
    openid::{
        Denial, asking, issuing, link,
        tickets::Kind,
        vcalm::{self, OFFER_PROTOCOLS, REQUEST_PROTOCOLS},
    },
    public::frame::Accepted,
};

enum Interaction {
    Pickup(Offered),
    Request(Box<Ask>),
}

async fn find(state: &State, id: &str) -> Result<Interaction, Error> {
    match state.client().asks().get(id).await? {
        Some(ask) => ask.check_open(now()).map(|()| Interaction::Request(Box::new(ask))),
        None if state.0.scope == Scope::Asking => Err(closed("is unknown")),
        None => state.client().call(GetOffered { id: id.to_owned() }).await.map(Interaction::Pickup),
    }
}

/// The protocols for a wallet, or a page for a person.
pub(super) async fn show(
    extract::State(state): extract::State<State>,
    Path(id): Path<String>,
    headers: HeaderMap,
    Accepted(language): Accepted,
) -> Result<Response, Refusal> {
    let accept = headers.get(header::ACCEPT).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let (found, url) = (find(&state, &id).await, state.url());
    if !accept.contains("application/json") || accept.contains("text/html") {
        let page = match found {
            Ok(Interaction::Pickup(offered)) if offered.is_collected => {
                Ok(pages::collected(language, url, &id, &offered))
            }
            Ok(Interaction::Pickup(offered)) if offered.unproven.is_some() => {
                Ok(pages::address_code(language, &offered, None))
            }
            Ok(Interaction::Pickup(offered)) => Ok(pages::offer(language, url, &id, &offered)),
            Ok(Interaction::Request(ask)) => openid4vp::begin(&ask, &headers, language),
            Err(error) => Err(error),
        };
        return Ok(page.unwrap_or_else(|error| pages::closed(language, error)));
    }
    let exchange = vcalm::exchange_url(url, &id);
    let protocols = match found.map_err(Refusal::not_found)? {
        Interaction::Pickup(Offered { redelivery: Some(_), .. }) => vcalm::protocols(Some(exchange), None),
        Interaction::Pickup(Offered { has_pin, is_collected, unproven, .. }) => vcalm::protocols(
            (!has_pin && !is_collected && unproven.is_none()).then_some(exchange),
            Some((OFFER_PROTOCOLS, issuing::offer_link(url, &id, None))),
        ),
        Interaction::Request(ask) => {
            let exchange = asking::allows_exchange(&ask).then_some(exchange);
            vcalm::protocols(exchange, Some((REQUEST_PROTOCOLS, asking::request_link(&ask, None))))
        }
    };
    Ok(Json(protocols).into_response())
}

/// Sends the code to the pickup's address, or takes it and leads to links that hold it. An exchange could not ask for it.
pub(super) async fn prove(
    extract::State(state): extract::State<State>,
    Path(id): Path<String>,
    Accepted(language): Accepted,
    body: Bytes,
) -> Response {
    let typed =
        form_urlencoded::parse(&body).find(|(name, _)| name == "code").map(|(_, code)| code.into_owned());
    let (issuer, proven) =
        (state.client().issuer(), typed.as_deref().and_then(|typed| link::with_address_code(&id, typed)));
    let id = proven.unwrap_or(id);
    let page = async {
        let offered = state.client().call(GetOffered { id: id.clone() }).await?;
        Ok::<_, Error>(match (&offered.unproven, &typed) {
            (None, _) => Redirect::to(&link::interaction(state.url(), &id)).into_response(),
            (Some(_), Some(_)) => pages::address_code(language, &offered, Some("offer-code-wrong")),
            (Some(_), None) => {
                issuer.send_address_code(&id).await?;
                pages::address_code(language, &offered, Some("offer-code-sent"))
            }
        })
    };
    page.await.unwrap_or_else(|error| pages::closed(language, error))
}

pub(super) async fn exchange(
    extract::State(state): extract::State<State>,
    Path(id): Path<String>,
    body: Bytes,
) -> Result<Json<Value>, Refusal> {
    let found = find(&state, &id).await.map_err(Refusal::not_found)?;
    let url = state.url();
    Ok(Json(match (found, vcalm::presented(&body)?) {
        // Some versions of the Learner Credential Wallet take a credential only at the start of an exchange.
        (Interaction::Pickup(Offered { redelivery: Some(credential), .. }), None) => {
            vcalm::delivery(&credential)
        }
        (Interaction::Pickup(Offered { has_pin: true, .. }), _) => {
            return Err(Denial::invalid_request("this certificate has a PIN, which needs OpenID4VCI").into());
        }
        (Interaction::Pickup(Offered { unproven: Some(_), .. }), _) => {
            return Err(Denial::invalid_request(
                "open the link in a browser, and confirm your e-mail address",
            )
            .into());
        }
        (Interaction::Pickup(_), None) => {
            vcalm::presentation_request(&state.tickets().mint(Kind::Nonce, "", now()), url, None)
        }
        (Interaction::Pickup(_), Some(presentation)) => {
            let (holder, challenge) = vcalm::authenticate(&presentation, url, now())?;
            let challenge = state.tickets().read(Kind::Nonce, &challenge, now())?;
            let (format, url) = (Format::Rdfc, url.to_owned());
            let claim = WalletClaim { id, holder, format, url, by_exchange: true, kid: None, started: None };
            vcalm::delivery(&openid4vci::hand_over(&state, claim, &[&challenge]).await?)
        }
        (Interaction::Request(ask), _) if !asking::allows_exchange(&ask) => {
            return Err(Denial::invalid_request("this request needs OpenID4VP").into());
        }
        (Interaction::Request(ask), None) => {
            vcalm::presentation_request(&ask.nonce, url, Some(&ask.description))
        }
        (Interaction::Request(ask), Some(presentation)) => {
            let presentations = vec![(String::new(), presentation.to_string())];
            openid4vp::settle(
                &state,
                &ask,
                url,
                Ok(asking::Response { presentations, ..Default::default() }),
            )
            .await?;
            json!({})
        }
    }))
}
