//! This home as a wallet of other ecosystems: collecting by OpenID4VCI, and presenting by OpenID4VP.

use std::fs;

use knackmesh_protocol::{
    credential::{Need, TrustList, Verifier},
    id::Id,
    json,
    limits::MESSAGE_BYTES_MAX,
    text::shown,
};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::{File, Import, ImportOutcome, ImportReport, Wallet, source};
use crate::{
    api::{
        Code, Error, Exit,
        openid4vci::KeyProof,
        openid4vp::{ShareOrder, Shared},
        wallet::{ListCredentials, Share, SignKeyProof},
    },
    clock::now,
    fetch::Fetcher,
    home::private_dir,
    hub::pacing,
    openid::{
        link::{self, Link, Parameters},
        malformed,
        offer::{self, Configuration, Issuer, Offer, Server},
        request::{Request, Unverified},
        vcalm,
    },
    random,
    verify::{Asker, gather, lacking},
    writing::write_whole,
};

const JSON: &str = "application/json";
const FORM: &str = "application/x-www-form-urlencoded";

/// The folder of a home in which a received credential lies until it is stored.
const RECEIVED: &str = "received";

/// What a link asks of the holder.
#[derive(Clone, Debug)]
pub enum Opened {
    /// To collect credentials.
    Offer(Box<Offering>),
    /// To present credentials.
    Presentation(Box<Request>),
}

/// An offer, with all that is needed to accept it. Its code is unused.
#[derive(Clone, Debug)]
pub struct Offering {
    /// What is offered.
    pub offer: Offer,
    #[doc(hidden)]
    pub issuer: Issuer,
    server: Server,
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Reads the link in a text, and fetches what it names. Nothing about the holder is sent.
    pub async fn open_link(&self, text: &str) -> Result<Opened, Error> {
        let (link, web) = (Link::find(text)?, self.web()?);
        let link = match link {
            Link::Interaction(url) => Link::find(vcalm::openid_link(&web.json(&url, &[], None).await?)?)?,
            link => link,
        };
        match link {
            Link::Offer(parameters) => web.offering(&parameters).await.map(Box::new).map(Opened::Offer),
            Link::Request(parameters) => {
                web.request(&parameters).await.map(Box::new).map(Opened::Presentation)
            }
            Link::Interaction(_) => Err(malformed("the link leads to another interaction URL")),
        }
    }

    /// Collects what is offered, and imports it with its issuer's keys and status.
    pub async fn accept_offer(&self, offering: &Offering, pin: Option<&str>) -> Result<ImportReport, Error> {
        let (Offering { offer, issuer, server }, web) = (offering, self.web()?);
        let digits =
            pin.map(|pin| pin.replace(' ', "")).filter(|pin| pin.bytes().all(|byte| byte.is_ascii_digit()));
        let pin = digits.as_deref().or(pin.map(str::trim)).filter(|pin| !pin.is_empty());
        if let (Some(about), None) = (&offer.pin, pin) {
            let about = if about.is_empty() { String::new() } else { format!(": {about}") };
            let error =
                Error::new(Exit::Usage, format!("{} asks for a PIN{about}", offer.host), "add --pin PIN");
            return Err(error.with_code(Code::PIN_NEEDED));
        }
        // Before the code is used up: a home that cannot store must not collect.
        let folder = self.client.home()?.dir().join(RECEIVED);
        self.client.call(ListCredentials { names: Vec::new(), skip: 0, most: Some(0) }).await?;
        private_dir(&folder)?;
        let token =
            web.token(&server.token_endpoint, offer.token_request(server, pin), offer.pin.is_some()).await?;
        let mut report = ImportReport::default();
        for configuration in &issuer.credentials {
            for request in configuration.requests(&token) {
                let file = configuration.name.clone();
                match self.request_credentials(&web, offering, configuration, &token, request).await {
                    Ok(texts) => {
                        for text in texts {
                            report.rows.extend(self.keep_received(&folder, &file, text).await?);
                        }
                    }
                    Err(reason) => report.rows.push(ImportOutcome::Refused { file, reason }),
                }
            }
        }
        Ok(report)
    }

    async fn request_credentials(
        &self,
        web: &Web,
        Offering { offer, issuer, server }: &Offering,
        configuration: &Configuration,
        token: &Value,
        mut request: Value,
    ) -> Result<Vec<String>, Error> {
        let bearer = [("authorization", format!("Bearer {}", offer::access_token(token)?))];
        if let Some((algorithm, binding)) = configuration.key {
            let source = match &issuer.nonce_endpoint {
                Some(endpoint) => web.json(endpoint, &[], Some((FORM, String::new()))).await?,
                None => token.clone(),
            };
            let proof = KeyProof {
                algorithm,
                binding,
                audience: offer.issuer.clone(),
                nonce: source["c_nonce"].as_str().map(str::to_owned),
                client_id: server.client_id.map(str::to_owned),
            };
            request["proofs"] = json!({"jwt": [self.client.call(SignKeyProof { proof }).await?]});
        }
        offer::credentials(
            &web.json(&issuer.credential_endpoint, &bearer, Some((JSON, request.to_string()))).await?,
        )
    }

    /// The issuer sends a credential once, so it is on disk before anything can refuse it.
    async fn keep_received(
        &self,
        folder: &std::path::Path,
        name: &str,
        text: String,
    ) -> Result<Vec<ImportOutcome>, Error> {
        let path = folder.join(Id::of(text.as_bytes()).short());
        let is_saved = write_whole(&path, text.as_bytes()).is_ok();
        let options = Import { fetch: true, ..Import::default() };
        let mut rows = self.import(vec![File::new(name, text)], options).await?.rows;
        let mut is_stored = true;
        for row in &mut rows {
            if let (ImportOutcome::Refused { reason, .. }, true) = (row, is_saved) {
                reason.message += &format!("; what the issuer sent is kept as {}", path.display());
                is_stored = false;
            }
        }
        if is_stored && let Err(error) = fs::remove_file(&path) {
            tracing::debug!(%error, "a received credential's copy was not removed");
        }
        Ok(rows)
    }

    /// What would answer a request, of the credentials whose ids begin with one of `only`, or of all.
    pub async fn preview_answer(&self, request: &Request, only: Vec<String>) -> Result<Shared, Error> {
        self.client.call(Share { order: ShareOrder { only, ..order(request) } }).await
    }

    /// Records the consent and sends the previewed rows that are named. Returns the page at which the verifier goes on, if any.
    pub async fn answer(&self, request: &Request, agreed: Vec<String>) -> Result<Option<String>, Error> {
        let shared =
            self.client.call(Share { order: ShareOrder { agreed: Some(agreed), ..order(request) } }).await?;
        let rows = shared.rows.iter().map(|row| (row.query.as_str(), row.presentation.as_str()));
        self.respond(request, &rows.collect::<Vec<_>>()).await
    }

    /// Tells the verifier that there is no answer, and not why.
    pub async fn decline(&self, request: &Request) -> Result<Option<String>, Error> {
        self.respond(request, &[]).await
    }

    async fn respond(
        &self,
        request: &Request,
        presentations: &[(&str, &str)],
    ) -> Result<Option<String>, Error> {
        let form = request.response(presentations, random()?)?;
        // The verifier may fetch status lists before it answers, and others must not wait for the home meanwhile.
        self.client.release().await;
        let answer = self.web()?.text(&request.response_uri, JSON, &[], Some((FORM, form))).await?;
        let answer: Value = serde_json::from_str(&answer).unwrap_or_default();
        let is_page =
            |url: &&str| link::host(url).is_some() && url.bytes().all(|byte| byte.is_ascii_graphic());
        Ok(answer["redirect_uri"].as_str().filter(is_page).map(str::to_owned))
    }

    fn web(&self) -> Result<Web, Error> {
        source::fetcher(Some(self.client.home()?), false).map(Web)
    }
}

fn order(request: &Request) -> ShareOrder {
    ShareOrder {
        dcql: request.dcql.clone(),
        client_id: request.client_id.clone(),
        nonce: request.nonce.clone(),
        recipient: request
            .name
            .as_ref()
            .map_or_else(|| request.host.clone(), |name| format!("{} ({name})", request.host)),
        proof: request.proof,
        only: Vec::new(),
        agreed: None,
    }
}

/// The servers of issuers and verifiers. Their messages hold secrets, so none is cached.
struct Web(Fetcher);

impl Web {
    async fn offering(&self, link: &Parameters) -> Result<Offering, Error> {
        let offer = Offer::read(&match (link.get("credential_offer"), link.get("credential_offer_uri")) {
            (Some(text), None) => {
                json::parse(text, MESSAGE_BYTES_MAX).map_err(|e| link::invalid(format!("the offer: {e}")))?
            }
            (None, Some(url)) => self.json(url, &[], None).await?,
            _ => return Err(link::invalid("the link has both an offer and its URI")),
        })?;
        let issuer =
            Issuer::read(&self.metadata(&offer.issuer, &["openid-credential-issuer"]).await?, &offer)?;
        let server =
            self.metadata(&issuer.server, &["oauth-authorization-server", "openid-configuration"]).await?;
        Ok(Offering { server: Server::read(&server, &issuer.server)?, offer, issuer })
    }

    async fn request(&self, link: &Parameters) -> Result<Request, Error> {
        let object = match link.get("request_uri") {
            Some(url) => Some(self.text(url, "application/oauth-authz-req+jwt", &[], None).await?),
            None => link.get("request").map(str::to_owned),
        };
        let request = Unverified::read(link, object.as_deref())?;
        let needs = Vec::from_iter(
            request.did().filter(|did| !["key", "jwk"].contains(&did.method())).map(Need::Document),
        );
        let nobody = TrustList::default();
        let known =
            gather(&lacking(&needs), &Verifier::new(now(), &nobody), &Asker::new(&self.0, &|_| {})).await;
        request.verify(&known.documents, now())
    }

    /// The first of the well-known documents that is there.
    async fn metadata(&self, identifier: &str, names: &[&str]) -> Result<Value, Error> {
        let mut first_error = None;
        for url in offer::well_known(identifier, names) {
            match self.json(&url, &[], None).await {
                Err(error) if error.code == Code::WALLET_PEER_REFUSED => {
                    first_error = first_error.or(Some(error))
                }
                found => return found,
            }
        }
        Err(first_error.unwrap_or_else(|| malformed("the issuer has no metadata")))
    }

    async fn json(
        &self,
        url: &str,
        headers: &[(&'static str, String)],
        body: Option<(&str, String)>,
    ) -> Result<Value, Error> {
        self.send(url, JSON, headers, body).await?.json()
    }

    /// The token endpoint's response. OAuth has one error for a wrong PIN and a used code.
    async fn token(&self, url: &str, form: String, has_pin: bool) -> Result<Value, Error> {
        let response = self.send(url, JSON, &[], Some((FORM, form))).await?;
        let may_be_pin = has_pin && response.denial()["error"] == "invalid_grant";
        response.json().map_err(|error| {
            let hint = "check the PIN, or ask the issuer for a new link".to_owned();
            if may_be_pin { Error { hint, ..error }.with_code(Code::PIN_WRONG) } else { error }
        })
    }

    /// A POST of a body with its media type, or without one a GET, which follows redirects.
    async fn text(
        &self,
        url: &str,
        accept: &str,
        headers: &[(&'static str, String)],
        body: Option<(&str, String)>,
    ) -> Result<String, Error> {
        self.send(url, accept, headers, body).await?.text()
    }

    /// One request, repeated for as long as a busy server's `Retry-After` is within the patience.
    async fn send(
        &self,
        url: &str,
        accept: &str,
        headers: &[(&'static str, String)],
        body: Option<(&str, String)>,
    ) -> Result<Response, Error> {
        let mut headers = [headers, &[("accept", accept.to_owned())]].concat();
        headers.extend(body.as_ref().map(|(kind, _)| ("content-type", (*kind).to_owned())));
        let (body, end) = (body.map(|(_, text)| text.into_bytes()), Instant::now() + pacing::PATIENCE);
        let (status, bytes) = loop {
            let reply = match body {
                Some(_) => self.0.reply_to(url, headers.clone(), body.clone()).await,
                None => self.0.reply_following(url, headers.clone()).await,
            };
            let reply = reply.map_err(|e| source::not_fetched(&e))?;
            let asked = reply.retry_after.filter(|_| matches!(reply.status, 429 | 503));
            match asked.and_then(|value| pacing::retry_after(&value, now())) {
                Some(pause) if Instant::now() + pause < end => {
                    tokio::time::sleep(pacing::jittered(pause)).await
                }
                _ => break (reply.status, reply.body),
            }
        };
        let host = link::host(url).unwrap_or_default().to_string();
        Ok(Response { host, status, body: String::from_utf8_lossy(&bytes).into_owned() })
    }
}

/// An HTTP response of any status.
struct Response {
    host: String,
    status: u16,
    body: String,
}

impl Response {
    fn json(&self) -> Result<Value, Error> {
        json::parse(&self.text()?, MESSAGE_BYTES_MAX)
            .map_err(|e| malformed(format!("the answer of {} is not JSON: {e}", self.host)))
    }

    /// The body as an OAuth error response.
    fn denial(&self) -> Value {
        serde_json::from_str(&self.body).unwrap_or_default()
    }

    fn text(&self) -> Result<String, Error> {
        let (host, status) = (&self.host, self.status);
        if (200..300).contains(&status) {
            return Ok(self.body.clone());
        }
        let denial = self.denial();
        let why = match (denial["error"].as_str(), denial["error_description"].as_str()) {
            (Some(error), Some(description)) => format!("{} ({})", shown(description), shown(error)),
            (Some(error), None) => shown(error),
            (None, _) if matches!(status, 404 | 410) => {
                "the link is unknown, has expired or was used".to_owned()
            }
            (None, _) => format!("HTTP status {status}"),
        };
        Err(match status {
            429 | 500.. => {
                Error::new(Exit::Network, format!("{host} cannot answer now: {why}"), "try again later")
            }
            _ => Error::new(Exit::Refused, format!("{host} refused: {why}"), "ask whoever sent you the link")
                .with_code(Code::WALLET_PEER_REFUSED),
        })
    }
}
