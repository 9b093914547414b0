//! Check pages: certificates and portfolios for any browser, on a hub's site or a wallet server. They need no script.
//!
//! A GET changes nothing, since mail scanners follow links.

mod pages;

use std::sync::{Arc, Mutex, PoisonError};

use axum::{
    Router,
    body::Bytes,
    extract::{self, Path, Request},
    http::{HeaderMap, HeaderValue, StatusCode, header},
    middleware::{Next, from_fn_with_state},
    response::{IntoResponse, Response},
    routing::get,
};
use knackmesh_protocol::{
    credential::{Format, token_status},
    limits::{CHECKS_AT_ONCE_MAX, CHECKS_BURST, CHECKS_EVERY_MS},
    peer::RateLimit,
    pickup::AddressCode,
    share::{self, CHECK_PATH, CONTROL_PATH, ControlKey, ShareKey},
};
use tokio::sync::Semaphore;

pub use self::pages::portfolio_page;
use super::public::{ClientAddress, frame::Accepted};
use crate::{
    api::{
        Code, Error,
        issuer::{GetLinkRecipient, SignStatusList},
        share::{EndShare, GetHostedStatusList},
    },
    client::{Client, share::Validity},
    clock::now,
    wallet_settings::STATUS_PATH,
    words::Language,
};

#[derive(Clone)]
struct State {
    client: Client,
    origin: Arc<str>,
    rate_limit: Arc<Mutex<RateLimit>>,
    /// Verifying may wait for other servers.
    verifying: Arc<Semaphore>,
}

/// The routes of the site at `origin`. `serves_own_lists` is for a site without the wallet server, which has that route.
pub(crate) fn router(client: Client, origin: &str, serves_own_lists: bool) -> Router {
    let state = State {
        client,
        origin: origin.into(),
        rate_limit: Arc::new(Mutex::new(RateLimit::new(CHECKS_BURST, CHECKS_EVERY_MS))),
        verifying: Arc::new(Semaphore::new(CHECKS_AT_ONCE_MAX)),
    };
    let control = Router::new().route(&format!("{CONTROL_PATH}/{{key}}"), get(personal).post(act));
    let mut routes = Router::new()
        .route(&format!("{CHECK_PATH}/{{key}}"), get(check))
        .route(&format!("{CHECK_PATH}/{{key}}/file"), get(download))
        .route(&format!("{CHECK_PATH}/{{key}}/status"), get(ended_status))
        .merge(crate::page::submission::public::acting_once(control))
        .route(&format!("{}/{{folder}}/{{name}}", share::STATUS_PATH), get(hosted_list));
    if serves_own_lists {
        routes = routes.route(&format!("{STATUS_PATH}/{{name}}"), get(own_list));
    }
    routes.route_layer(from_fn_with_state(state.clone(), guard)).with_state(state)
}

async fn guard(
    extract::State(state): extract::State<State>,
    from: ClientAddress,
    Accepted(language): Accepted,
    request: Request,
    next: Next,
) -> Response {
    let is_admitted = state.rate_limit.lock().unwrap_or_else(PoisonError::into_inner).admit(from.0, now());
    // In a task of its own, so that a visitor who hangs up does not leave the home locked.
    let answer = async move {
        let response = next.run(request).await;
        state.client.release().await;
        response
    };
    let mut response = match is_admitted {
        true => tokio::spawn(answer).await.unwrap_or_else(|_| pages::unavailable(language)),
        false => (StatusCode::TOO_MANY_REQUESTS, pages::unavailable(language)).into_response(),
    };
    response.headers_mut().insert("x-robots-tag", HeaderValue::from_static("noindex, nofollow, noarchive"));
    response
}

impl State {
    /// The document behind a key, or the page that says why there is none.
    async fn open(&self, language: Language, key: Option<ShareKey>) -> Result<(ShareKey, String), Response> {
        let key = key.ok_or_else(|| pages::gone(language))?;
        let text = self.client.shares().open(&key).await.map_err(|error| failed(language, &error))?;
        if let Some(text) = text {
            return Ok((key, text));
        }
        Err(pages::withdrawn(language, self.ended(language, &key).await?))
    }

    /// Whether the certificate of an ended link is revoked or suspended, or else the page that says nothing of it.
    async fn ended(&self, language: Language, key: &ShareKey) -> Result<Validity, Response> {
        let _place = self.verifying.acquire().await.map_err(|_| pages::unavailable(language))?;
        let validity = self.client.shares().check_ended(key, &self.origin).await;
        validity.map_err(|error| failed(language, &error))?.ok_or_else(|| pages::gone(language))
    }

    /// `personal` is the code that has opened the personal page, which is empty if it needs none.
    async fn show(
        &self,
        language: Language,
        (key, text): (ShareKey, String),
        personal: Option<&str>,
    ) -> Result<Response, Response> {
        let _place = self.verifying.acquire().await.map_err(|_| pages::unavailable(language))?;
        let report = self.client.shares().check_link(&key, &text, &self.origin).await;
        Ok(pages::check(
            language,
            &report.map_err(|error| failed(language, &error))?,
            &key.link(&self.origin),
            (
                personal,
                self.client.console("").settings().is_ok_and(|hub| hub.url.as_deref() == Some(&self.origin)),
            ),
        ))
    }
}

fn failed(language: Language, error: &Error) -> Response {
    tracing::warn!(%error, "a check page was not served");
    pages::unavailable(language)
}

/// A verifier such as `knack verify` gets the signed file at the same address.
async fn check(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    headers: HeaderMap,
    Path(key): Path<String>,
) -> Result<Response, Response> {
    let opened = state.open(language, key.parse().ok()).await?;
    let accepted = headers.get(header::ACCEPT).and_then(|value| value.to_str().ok()).unwrap_or_default();
    match accepted.contains("json") && !accepted.contains("text/html") {
        true => Ok(([(header::CONTENT_TYPE, "application/ld+json")], opened.1).into_response()),
        false => state.show(language, opened, None).await,
    }
}

/// The verdict of an ended link's page, for a verifier.
async fn ended_status(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    Path(key): Path<String>,
) -> Result<Response, Response> {
    let key: ShareKey = key.parse().map_err(|_| pages::gone(language))?;
    let validity = serde_json::json!(state.ended(language, &key).await?);
    Ok(([(header::CONTENT_TYPE, "application/json")], validity.to_string()).into_response())
}

async fn download(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    Path(key): Path<String>,
) -> Result<Response, Response> {
    let (_, text) = state.open(language, key.parse().ok()).await?;
    let headers = [
        (header::CONTENT_TYPE, "application/ld+json"),
        (header::CONTENT_DISPOSITION, "attachment; filename=\"signed.json\""),
    ];
    Ok((headers, text).into_response())
}

async fn personal(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    Path(key): Path<String>,
) -> Result<Response, Response> {
    let control: ControlKey = key.parse().map_err(|_| pages::gone(language))?;
    let opened = state.open(language, Some(control.key())).await?;
    match state.client.call(GetLinkRecipient { control }).await.map_err(|error| failed(language, &error))? {
        Some(recipient) => Ok(pages::address_code(language, &recipient.masked, None)),
        None => state.show(language, opened, Some("")).await,
    }
}

/// Sends the code to the certificate's address. With that code it shows the personal page, or ends the link.
async fn act(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    Path(key): Path<String>,
    body: Bytes,
) -> Result<Response, Response> {
    let control: ControlKey = key.parse().map_err(|_| pages::gone(language))?;
    let (issuer, fail) = (state.client.issuer(), |error: Error| failed(language, &error));
    let field = |name: &str| {
        form_urlencoded::parse(&body).find(|(one, _)| one == name).map(|(_, value)| value.into_owned())
    };
    if let Some(recipient) = state.client.call(GetLinkRecipient { control }).await.map_err(fail)? {
        let Some(typed) = field("code") else {
            issuer.send_link_code(control, &recipient, language).await.map_err(fail)?;
            return Ok(pages::address_code(language, &recipient.masked, Some("offer-code-sent")));
        };
        if !AddressCode::read(&recipient.code).is_some_and(|code| code.is(&typed)) {
            return Ok(pages::address_code(language, &recipient.masked, Some("offer-code-wrong")));
        }
        if field("end").is_none() {
            let opened = state.open(language, Some(control.key())).await?;
            return state.show(language, opened, Some(&recipient.code)).await;
        }
    }
    Ok(match state.client.call(EndShare { key: control.key().to_string() }).await.map_err(fail)? {
        true => pages::ended(language),
        false => pages::gone(language),
    })
}

async fn hosted_list(
    extract::State(state): extract::State<State>,
    Path((folder, name)): Path<(String, String)>,
) -> Response {
    status_list(state.client.call(GetHostedStatusList { folder: folder.clone(), name: name.clone() }).await)
}

async fn own_list(extract::State(state): extract::State<State>, Path(name): Path<String>) -> Response {
    status_list(match state.client.call(SignStatusList { name, format: Format::Rdfc }).await {
        Err(error) if error.code == Code::STATUS_LIST_UNKNOWN => Ok(None),
        signed => signed.map(Some),
    })
}

fn status_list(found: Result<Option<String>, Error>) -> Response {
    match found {
        Ok(Some(text)) => {
            let kind = if text.starts_with('{') { "application/ld+json" } else { token_status::MEDIA_TYPE };
            let headers = [
                (header::CONTENT_TYPE, kind),
                (header::CACHE_CONTROL, "no-cache"),
                (header::ACCESS_CONTROL_ALLOW_ORIGIN, "*"),
            ];
            (headers, text).into_response()
        }
        Ok(None) => StatusCode::NOT_FOUND.into_response(),
        Err(error) => {
            tracing::warn!(%error, hint = error.hint, "a status list was not served");
            StatusCode::SERVICE_UNAVAILABLE.into_response()
        }
    }
}
