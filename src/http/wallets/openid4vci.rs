//! The endpoints of OpenID4VCI, and the status lists of what they issued.

use axum::{
    Json,
    body::Bytes,
    extract::{self, Path},
    http::{HeaderMap, header},
    response::{IntoResponse, Response},
};
use knackmesh_protocol::credential::{Format, token_status};
use serde_json::{Value, json};

use super::{Refusal, State, busy};
use crate::{
    api::{
        Code, Exit,
        issuer::{GetOffered, HandOverToWallet, SignStatusList},
        openid4vci::WalletClaim,
        openid4vp::GetVerifierName,
    },
    clock::now,
    openid::{
        Denial,
        issuing::{self, CredentialRequest, LDP, SD_JWT, TokenRequest},
        link,
        tickets::{Kind, Ticket},
    },
};

type Answer = Result<Json<Value>, Refusal>;

pub(super) async fn issuer_metadata(extract::State(state): extract::State<State>) -> Answer {
    let name = state.client().call(GetVerifierName {}).await.map_err(Refusal::not_found)?.name;
    Ok(Json(issuing::issuer_metadata(state.url(), name.as_deref())))
}

pub(super) async fn server_metadata(extract::State(state): extract::State<State>) -> Json<Value> {
    Json(issuing::server_metadata(state.url()))
}

pub(super) async fn offer_of_both(
    extract::State(state): extract::State<State>,
    Path(id): Path<String>,
) -> Answer {
    offer(&state, &id, None).await
}

pub(super) async fn offer_of_one(
    extract::State(state): extract::State<State>,
    Path((id, configuration)): Path<(String, String)>,
) -> Answer {
    let known = [SD_JWT, LDP].into_iter().find(|known| *known == configuration);
    offer(&state, &id, Some(known.ok_or_else(|| Denial::new("not_found", "there is no such format"))?)).await
}

/// Each offer has a new code, so a wallet that gives up half way does not use up the printed link.
async fn offer(state: &State, id: &str, configuration: Option<&str>) -> Answer {
    let offered = state.client().call(GetOffered { id: id.to_owned() }).await.map_err(Refusal::not_found)?;
    let mut configurations =
        if offered.preferred == Format::SdJwt { vec![SD_JWT, LDP] } else { vec![LDP, SD_JWT] };
    configurations.retain(|one| configuration.is_none_or(|wanted| wanted == *one));
    if offered.is_evidence {
        configurations = vec![LDP];
    }
    if offered.is_collected {
        configurations.truncate(1);
    }
    if offered.redelivery.is_some() {
        return Err(Denial::new("not_found", "this certificate was already collected").into());
    }
    let code = state.tickets().mint(Kind::Code, id, now());
    let mut offer = issuing::offer(state.url(), &configurations, &code, offered.has_pin);
    if let Some(address) = &offered.unproven {
        state.client().issuer().send_address_code(id).await.map_err(Refusal::not_found)?;
        issuing::ask_for_address_code(&mut offer, address);
    }
    Ok(Json(offer))
}

pub(super) async fn token(extract::State(state): extract::State<State>, body: Bytes) -> Answer {
    let request = TokenRequest::parse(&body)?;
    let code = state.tickets().read(Kind::Code, &request.code, now())?;
    let proven = request.pin.as_deref().and_then(|typed| link::with_address_code(&code.subject, typed));
    state.client().issuer().check_pin(&code.subject, request.pin).await.map_err(|error| {
        Refusal::of(if error.exit == Exit::Usage { "invalid_request" } else { "invalid_grant" }, error)
    })?;
    let mut tickets = state.tickets();
    tickets.spend(&[&code], now())?;
    Ok(Json(issuing::token_response(&tickets.mint(
        Kind::AccessToken,
        proven.as_ref().unwrap_or(&code.subject),
        now(),
    ))))
}

pub(super) async fn nonce(extract::State(state): extract::State<State>) -> Json<Value> {
    Json(json!({"c_nonce": state.tickets().mint(Kind::Nonce, "", now())}))
}

pub(super) async fn credential(
    extract::State(state): extract::State<State>,
    headers: HeaderMap,
    body: Bytes,
) -> Answer {
    let authorization =
        headers.get(header::AUTHORIZATION).and_then(|value| value.to_str().ok()?.split_once(' '));
    let bearer = authorization.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"));
    let (_, token) = bearer.ok_or_else(|| Denial::new("invalid_token", "a bearer token is missing"))?;
    let token = state.tickets().read(Kind::AccessToken, token.trim(), now())?;
    let request = CredentialRequest::verify(&body, state.url(), now())?;
    // The token stays valid: the pickup's record decides who gets the credential.
    state.tickets().spend_nonce(&request.nonce, &token, now())?;
    let (id, holder, url) = (token.subject.clone(), request.holder.clone(), state.url().to_owned());
    let (kid, started) = (request.kid.clone(), Some(token.minted()));
    let claim = WalletClaim { id, holder, format: request.format, url, by_exchange: false, kid, started };
    Ok(Json(request.response(hand_over(&state, claim, &[]).await?)))
}

/// Uses the tickets up for the credential. They stay valid if the server fails.
pub(super) async fn hand_over(
    state: &State,
    claim: WalletClaim,
    tickets: &[&Ticket],
) -> Result<String, Refusal> {
    state.tickets().spend(tickets, now())?;
    state.client().call(HandOverToWallet { claim }).await.map_err(|error| {
        let refusal = Refusal::of("credential_request_denied", error);
        if refusal.0.is_server_error() {
            tickets.iter().for_each(|ticket| state.tickets().refund(ticket));
        }
        refusal
    })
}

/// Signed when it is asked for, so a revocation is published at once.
pub(super) async fn status_list(
    extract::State(state): extract::State<State>,
    Path(name): Path<String>,
) -> Result<Response, Refusal> {
    let text = state.client().call(SignStatusList { name, format: Format::Rdfc }).await.map_err(|error| {
        if error.code == Code::STATUS_LIST_UNKNOWN {
            return Denial::new("not_found", "there is no such status list").into();
        }
        tracing::warn!(%error, hint = error.hint, "a status list was not served");
        busy()
    })?;
    let kind = if text.starts_with('{') { "application/ld+json" } else { token_status::MEDIA_TYPE };
    Ok(([(header::CONTENT_TYPE, kind), (header::CACHE_CONTROL, "no-cache")], text).into_response())
}
