//! OpenID Connect: the code flow with PKCE, through the guarded fetcher.
//!
//! An account is linked by `iss` and `sub`, after it has proven itself otherwise. The e-mail claim is never read, since some
//! providers let a tenant set it freely.
//!
//! While a required provider is out of service, an owner gets emergency access by her other credentials. Only the provider's
//! answers to this server establish that, never what a browser reports.

use std::io;

use axum::{
    http::header,
    response::{IntoResponse, Response},
};
use openidconnect::{
    AuthType, AuthorizationCode, ClientId, ClientSecret, CsrfToken, DiscoveryError, EndpointMaybeSet,
    EndpointNotSet, EndpointSet, HttpRequest, HttpResponse, IssuerUrl, Nonce, PkceCodeChallenge,
    PkceCodeVerifier, RedirectUrl, RequestTokenError, TokenResponse,
    core::{
        CoreAuthenticationFlow, CoreClient, CoreClientAuthMethod, CoreErrorResponseType, CoreProviderMetadata,
    },
};

use super::{
    entrance::{Entry, Step},
    gate,
    server::Server,
    sign_in::{Progress, Stage, await_stage},
    throttle::MINUTE,
};
use crate::{
    api::{Code, Error, Exit},
    client::workspace::{Account, Provider, Team},
    fetch::{FetchConfig, Fetcher},
    page::frame,
    system,
    words::Language,
};
use knackmesh_protocol::limits::{SESSION_RECENT_MS, WORKSPACE_FETCHES_PER_MINUTE};

pub(super) const RETURN_PATH: &str = "/sign-in/provider";

/// The token endpoint's errors that blame the client's registration: those of RFC 6749, and Google's.
const CLIENT_ERRORS: [&str; 4] =
    ["invalid_client", "unauthorized_client", "deleted_client", "disabled_client"];

/// A browser that is at the provider.
#[derive(Clone)]
pub(super) struct Pending {
    state: blake3::Hash,
    nonce: String,
    verifier: String,
    /// Whether the account has proven itself, so that an identity may be linked to it.
    may_link: bool,
}

fn failed(cause: impl std::fmt::Display) -> Error {
    let message = format!("the identity provider: {}", knackmesh_protocol::text::shown(&cause.to_string()));
    Error::new(Exit::Network, message, "check its address, the client id and the secret")
        .with_code(Code::PROVIDER_FAILED)
}

type Http<'h> = &'h dyn Fn(HttpRequest) -> io::Result<HttpResponse>;
type Discovery = Result<CoreProviderMetadata, DiscoveryError<io::Error>>;
type Confidential = CoreClient<
    EndpointSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointMaybeSet,
    EndpointMaybeSet,
>;

/// A client that sends its secret by HTTP Basic, unless the provider takes it only in the body (OpenID Connect Discovery, 3).
fn confidential(
    metadata: CoreProviderMetadata,
    id: ClientId,
    secret: ClientSecret,
    back: RedirectUrl,
) -> Confidential {
    let is_posted = metadata.token_endpoint_auth_methods_supported().is_some_and(|methods| {
        methods.contains(&CoreClientAuthMethod::ClientSecretPost)
            && !methods.contains(&CoreClientAuthMethod::ClientSecretBasic)
    });
    CoreClient::from_provider_metadata(metadata, id, Some(secret))
        .set_auth_type(if is_posted { AuthType::RequestBody } else { AuthType::BasicAuth })
        .set_redirect_uri(back)
}

/// Runs `work` on a thread, with the provider's metadata and a client that follows no redirect and reaches no private address.
async fn with_provider<T: Send + 'static>(
    server: &Server,
    issuer: &str,
    work: impl FnOnce(Discovery, Http<'_>) -> Result<T, Error> + Send + 'static,
) -> Result<T, Error> {
    let fetcher =
        Fetcher::new(&FetchConfig::from(&server.client.home()?.config()?.fetch), None).map_err(failed)?;
    let issuer = IssuerUrl::new(issuer.to_owned()).map_err(failed)?;
    let run = move || {
        let http = |request: HttpRequest| -> io::Result<HttpResponse> {
            let value = |name| Some((name, request.headers().get(name)?.to_str().ok()?.to_owned()));
            let headers = ["accept", "authorization", "content-type"].into_iter().filter_map(value).collect();
            let body = (request.method() == "POST").then(|| request.body().clone());
            let url = request.uri().to_string();
            let (status, body) =
                system::block_on(fetcher.exchange(&url, headers, body)).map_err(io::Error::other)?;
            let response = openidconnect::http::Response::builder()
                .status(status)
                .header("content-type", "application/json");
            response.body(body).map_err(io::Error::other)
        };
        work(CoreProviderMetadata::discover(&issuer, &http), &http)
    };
    system::spawn_blocking(run).await.map_err(failed)?
}

/// The issuer as the provider spells it, which may differ from `typed` by a final slash.
pub(super) async fn issuer(server: &Server, typed: &str) -> Result<String, Error> {
    let other = typed.strip_suffix('/').map_or_else(|| format!("{typed}/"), str::to_owned);
    let other = IssuerUrl::new(other).map_err(failed)?;
    with_provider(server, typed, move |metadata, http| {
        let metadata = match metadata {
            Err(invalid @ DiscoveryError::Validation(_)) => {
                CoreProviderMetadata::discover(&other, &http).map_err(|_| invalid)
            }
            found => found,
        };
        Ok(metadata.map_err(failed)?.issuer().to_string())
    })
    .await
}

/// Whether the provider is gone, or rejects this client. A working one answers the made-up code with `invalid_grant`.
async fn is_out_of_service(server: &Server, provider: &Provider, progress: &Progress) -> Result<bool, Error> {
    count_request(server, progress)?;
    let (id, secret) =
        (ClientId::new(provider.client_id.clone()), ClientSecret::new(provider.secret.clone()));
    let back = RedirectUrl::new(return_url(server)).map_err(failed)?;
    with_provider(server, &provider.issuer, move |metadata, http| {
        let metadata = match metadata {
            Ok(metadata) => metadata,
            // Anybody can run this server into a rate limit.
            Err(DiscoveryError::Response(status, ..)) if status.as_u16() == 429 => return Ok(false),
            Err(_) => return Ok(true),
        };
        let client = confidential(metadata, id, secret, back);
        let request =
            client.exchange_code(AuthorizationCode::new("connection.test".to_owned())).map_err(failed)?;
        let answer = request.set_pkce_verifier(PkceCodeChallenge::new_random_sha256().1).request(&http);
        let Err(RequestTokenError::ServerResponse(refusal)) = answer else { return Ok(false) };
        Ok(CLIENT_ERRORS.contains(&refusal.error().to_string().as_str()))
    })
    .await
}

fn count_request(server: &Server, progress: &Progress) -> Result<(), Error> {
    let key = format!("provider {} {}", progress.who.workspace, progress.who.account);
    let is_allowed = server.throttle.take(&key, WORKSPACE_FETCHES_PER_MINUTE, MINUTE);
    is_allowed.then_some(()).ok_or_else(|| failed("it was asked too often"))
}

fn has_emergency_access(account: &Account, provider: &Provider) -> bool {
    account.roles.owner && provider.is_required
}

/// As [`leave`], but `None` if the account is to get emergency access instead.
pub(super) async fn leave_if_working(
    entry: &Entry,
    account: &Account,
    provider: &Provider,
    progress: &Progress,
    may_link: bool,
) -> Result<Option<Response>, Error> {
    // A provider that has lost the client sends nobody back. So it is tested at a second try, and before a link, whose second
    // try cannot be recognised. A test at every sign-in would fill its log with failures.
    let is_doubtful = may_link || matches!(entry.stage(false), Some(Stage::Provider(..)));
    let page = leave(&entry.server, entry.form.language, provider, progress.clone(), may_link).await;
    if has_emergency_access(account, provider)
        && (is_doubtful || page.is_err())
        && is_out_of_service(&entry.server, provider, progress).await?
    {
        return Ok(None);
    }
    page.map(Some)
}

pub(super) fn return_url(server: &Server) -> String {
    format!("{}{RETURN_PATH}", server.origin)
}

/// Sends the browser to the provider. A page leads there, since a form may not redirect to another origin.
pub(super) async fn leave(
    server: &Server,
    language: Language,
    provider: &Provider,
    progress: Progress,
    may_link: bool,
) -> Step {
    count_request(server, &progress)?;
    let (id, back) =
        (ClientId::new(provider.client_id.clone()), RedirectUrl::new(return_url(server)).map_err(failed)?);
    let (url, pending) = with_provider(server, &provider.issuer, move |metadata, _| {
        let (challenge, verifier) = PkceCodeChallenge::new_random_sha256();
        let client =
            CoreClient::from_provider_metadata(metadata.map_err(failed)?, id, None).set_redirect_uri(back);
        let request = client.authorize_url(
            CoreAuthenticationFlow::AuthorizationCode,
            CsrfToken::new_random,
            Nonce::new_random,
        );
        let request = request.set_max_age(std::time::Duration::from_millis(SESSION_RECENT_MS));
        let (url, state, nonce) = request.set_pkce_challenge(challenge).url();
        let (state, nonce, verifier) =
            (blake3::hash(state.secret().as_bytes()), nonce.secret().clone(), verifier.secret().clone());
        Ok((url, Pending { state, nonce, verifier, may_link }))
    })
    .await?;
    if url.scheme() != "https" && !(url.scheme() == "http" && provider.issuer.starts_with("http:")) {
        return Err(failed("its sign-in page is not at an https address"));
    }
    let page = ([(header::REFRESH, format!("0; url={url}"))], frame::leading_on(language, url.as_str()));
    await_stage(server, Stage::Provider(progress, pending), page.into_response())
}

/// The browser comes back from the provider.
pub(super) async fn returned(entry: Entry) -> Step {
    let (server, sent) = (&entry.server, &entry.form.sent);
    let (progress, Pending { nonce, verifier, may_link, .. }) = match entry.stage(true) {
        Some(Stage::Provider(progress, pending))
            if pending.state == blake3::hash(sent.get("state").as_bytes()) && entry.use_up() =>
        {
            (progress, pending)
        }
        _ => return Err(failed("this browser has not begun that sign-in")),
    };
    let (workspace, team, account) = progress.account(server).await?;
    let provider = team.provider.ok_or_else(|| failed("the workspace has none"))?;
    let (identity, signed_in_ms) = match redeem(&entry, &provider, nonce, verifier).await {
        Ok(Redeemed::Person { identity, signed_in_ms }) => (identity, signed_in_ms),
        outcome => {
            let is_rejected = matches!(outcome, Ok(Redeemed::ClientRejected));
            if has_emergency_access(&account, &provider)
                && (is_rejected || is_out_of_service(server, &provider, &progress).await?)
            {
                return entry.confirm(&account.email, progress.in_emergency()).await;
            }
            return Err(outcome
                .err()
                .unwrap_or_else(|| failed("it rejects the client secret, which may have expired")));
        }
    };
    let link = |team: &mut Team| {
        let is_free = team.accounts.iter().all(|one| one.identity.as_ref() != Some(&identity));
        let own = &mut team.account_mut(account.number)?.identity;
        if may_link && is_free && own.is_none() {
            *own = Some(identity.clone());
        }
        let other =
            Error::new(Exit::Refused, "the provider signed in somebody else", "sign in there as yourself");
        (own.as_ref() == Some(&identity)).then_some(()).ok_or(other.with_code(Code::OTHER_IDENTITY))
    };
    workspace.client().workspace().change(link).await?;
    // `max_age` travels through the browser, which can drop it.
    let is_stale =
        !may_link && signed_in_ms.is_none_or(|at| at + SESSION_RECENT_MS < crate::clock::now().unix_ms());
    let progress = Progress { has_provider: true, is_stale, ..progress };
    let needs_recent =
        entry.known.as_ref() == Some(&account.email) || gate::needs_recent_sign_in(&progress.next);
    // An authenticator app is asked for in any case.
    if is_stale && needs_recent && account.authenticator.is_none() {
        return entry.confirm(&account.email, progress).await;
    }
    entry.advance(progress).await
}

/// What the token endpoint says to a code.
enum Redeemed {
    Person {
        identity: (String, String),
        signed_in_ms: Option<u64>,
    },
    /// A provider may check the secret only with a real code.
    ClientRejected,
}

async fn redeem(
    entry: &Entry,
    provider: &Provider,
    nonce: String,
    verifier: String,
) -> Result<Redeemed, Error> {
    let (server, sent) = (&entry.server, &entry.form.sent);
    // RFC 9207: an answer of another provider is not passed on to this one.
    if sent.get("code").is_empty() || !["", provider.issuer.as_str()].contains(&sent.get("iss")) {
        return Err(failed(format!("it did not sign you in {}", sent.get("error"))));
    }
    let (id, secret) =
        (ClientId::new(provider.client_id.clone()), ClientSecret::new(provider.secret.clone()));
    let (code, back) = (
        AuthorizationCode::new(sent.get("code").to_owned()),
        RedirectUrl::new(return_url(server)).map_err(failed)?,
    );
    with_provider(server, &provider.issuer, move |metadata, http| {
        let client = confidential(metadata.map_err(failed)?, id.clone(), secret, back);
        let request =
            client.exchange_code(code).map_err(failed)?.set_pkce_verifier(PkceCodeVerifier::new(verifier));
        let tokens = match request.request(&http) {
            // The browser chose the code, and might cause any other error with it.
            Err(RequestTokenError::ServerResponse(refusal))
                if *refusal.error() == CoreErrorResponseType::InvalidClient =>
            {
                return Ok(Redeemed::ClientRejected);
            }
            answer => answer.map_err(failed)?,
        };
        let token = tokens.id_token().ok_or_else(|| failed("it sent no ID token"))?;
        let checks = client.id_token_verifier().set_other_audience_verifier_fn(|_| true);
        let claims = token.claims(&checks, &Nonce::new(nonce)).map_err(failed)?;
        // OpenID Connect Core, 3.1.3.7: a token for several audiences must have been issued to this client.
        let is_shared = claims.audiences().iter().any(|audience| audience.as_str() != id.as_str());
        if is_shared && claims.authorized_party() != Some(&id) {
            return Err(failed("its ID token has other audiences, and `azp` does not name this client"));
        }
        let signed_in_ms = claims.auth_time().and_then(|at| u64::try_from(at.timestamp_millis()).ok());
        Ok(Redeemed::Person {
            identity: (claims.issuer().to_string(), claims.subject().to_string()),
            signed_in_ms,
        })
    })
    .await
}
