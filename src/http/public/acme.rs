//! Ordering certificates by ACME (RFC 8555), with the TLS-ALPN-01 challenge (RFC 8737).
//!
//! `rustls-acme` signs and sends each request. Its own loop is not used, because it abandons an order at a rejected nonce.

use std::{
    io,
    sync::{Arc, PoisonError, RwLock},
    time::Duration,
};

use futures::stream::{self, BoxStream, StreamExt};
use rcgen::{CertificateParams, DistinguishedName, KeyPair};
use rustls::{
    ClientConfig,
    server::{ClientHello, ResolvesServerCert},
    sign::CertifiedKey,
};
use rustls_acme::{
    acme::{Account, AcmeError, AuthStatus, Directory, OrderStatus},
    is_tls_alpn_challenge,
};
use tokio::time::sleep;

use super::renewal::Event;
use crate::certificates::{AcmeFiles, CertificateError, ServerCertificate};
use knackmesh_protocol::limits::ACME_REQUEST_ATTEMPTS_MAX;

const HOUR: Duration = Duration::from_secs(3600);
/// The pauses after failed orders. Authorities allow only a few failed validations an hour.
const ORDER_PAUSES: [Duration; 4] =
    [Duration::from_secs(60), Duration::from_secs(240), Duration::from_secs(960), HOUR];
/// The pauses before each look at what the authority is working on.
const POLL_PAUSES_S: [u64; 10] = [1, 2, 4, 8, 16, 32, 64, 128, 256, 512];
const BAD_NONCE: &str = "urn:ietf:params:acme:error:badNonce";

/// What is ordered, and where.
pub(super) struct Orders {
    pub domain: String,
    pub directory: String,
    /// `mailto:` URLs.
    pub contact: Vec<String>,
    pub tls: Arc<ClientConfig>,
    pub files: AcmeFiles,
    pub served: Arc<Served>,
}

/// The certificate for visitors, and the one for the authority's challenge.
#[derive(Debug, Default)]
pub(super) struct Served {
    certificate: RwLock<Option<Arc<CertifiedKey>>>,
    challenge: RwLock<Option<Arc<CertifiedKey>>>,
}

impl ResolvesServerCert for Served {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let slot = if is_tls_alpn_challenge(&hello) { &self.challenge } else { &self.certificate };
        slot.read().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

fn put(slot: &RwLock<Option<Arc<CertifiedKey>>>, key: Option<Arc<CertifiedKey>>) {
    *slot.write().unwrap_or_else(PoisonError::into_inner) = key;
}

#[derive(Debug, thiserror::Error)]
enum OrderError {
    #[error(transparent)]
    Request(#[from] AcmeError),
    #[error("the account's key: {0}")]
    Account(#[from] io::Error),
    #[error("the certificate's key: {0}")]
    Key(#[from] rcgen::Error),
    #[error(transparent)]
    Certificate(#[from] CertificateError),
    #[error("the authority refused it: {0}")]
    Refused(String),
    #[error("the authority did not finish it")]
    Unfinished,
}

#[derive(Default)]
struct Schedule {
    has_begun: bool,
    failures: usize,
    pause: Duration,
}

impl Orders {
    /// Orders a certificate when there is none, and when two thirds of its life have passed. It works only while it is polled.
    pub fn events(self) -> BoxStream<'static, Event> {
        let next = |(orders, mut schedule): (Orders, Schedule)| async move {
            let event = orders.next(&mut schedule).await;
            Some((event, (orders, schedule)))
        };
        stream::unfold((self, Schedule::default()), next).boxed()
    }

    async fn next(&self, schedule: &mut Schedule) -> Event {
        if !std::mem::replace(&mut schedule.has_begun, true) {
            let saved = self.files.certificate().map_err(|error| error.to_string())?;
            if let Some(saved) = saved {
                schedule.pause = self.serve(saved);
                return Ok("using the saved certificate");
            }
        }
        sleep(schedule.pause).await;
        match self.order().await {
            Ok((certificate, pem)) => {
                // Under a clock that is far ahead, a new certificate is due at once.
                (schedule.failures, schedule.pause) = (0, self.serve(certificate).max(HOUR));
                self.files.save_pem(pem.as_bytes()).map_err(|error| format!("it was not saved: {error}"))?;
                Ok("obtained a new certificate")
            }
            Err(error) => {
                schedule.pause = ORDER_PAUSES[schedule.failures.min(ORDER_PAUSES.len() - 1)];
                schedule.failures += 1;
                Err(format!("order: {error}"))
            }
        }
    }

    /// Returns the time until its renewal.
    fn serve(&self, certificate: ServerCertificate) -> Duration {
        let (begins, expires) = (certificate.begins.unix_ms(), certificate.expires.unix_ms());
        let due = expires - expires.saturating_sub(begins) / 3;
        put(&self.served.certificate, Some(certificate.key));
        Duration::from_millis(due.saturating_sub(crate::clock::now().unix_ms()))
    }

    /// A new certificate, and its key and chain as PEM.
    async fn order(&self) -> Result<(ServerCertificate, String), OrderError> {
        let (tls, account) = (&self.tls, self.account().await?);
        let (url, order) = with_good_nonce(|| account.new_order(tls, vec![self.domain.clone()])).await?;
        for authorization in &order.authorizations {
            let outcome = self.authorize(&account, authorization).await;
            put(&self.served.challenge, None);
            outcome?;
        }
        let (key, request) = {
            let (key, mut names) = (KeyPair::generate()?, CertificateParams::new([self.domain.clone()])?);
            names.distinguished_name = DistinguishedName::new();
            (key.serialize_pem(), names.serialize_request(&key)?.der().to_vec())
        };
        for pause_s in POLL_PAUSES_S {
            let mut order = with_good_nonce(|| account.order(tls, url.clone())).await?;
            if order.status == OrderStatus::Ready {
                let finalize = order.finalize.clone();
                order = with_good_nonce(|| account.finalize(tls, finalize.clone(), &request)).await?;
            }
            match order.status {
                OrderStatus::Valid { certificate } => {
                    let chain = with_good_nonce(|| account.certificate(tls, certificate.clone())).await?;
                    let pem = format!("{key}\n{chain}");
                    return Ok((self.files.parse(pem.as_bytes())?, pem));
                }
                OrderStatus::Invalid => {
                    let detail = order.error.and_then(|problem| problem.detail);
                    return Err(OrderError::Refused(detail.unwrap_or_else(|| "it is invalid".to_owned())));
                }
                OrderStatus::Pending | OrderStatus::Ready | OrderStatus::Processing => {}
            }
            sleep(Duration::from_secs(pause_s)).await;
        }
        Err(OrderError::Unfinished)
    }

    async fn account(&self) -> Result<Account, OrderError> {
        let saved = self.files.account()?;
        let key = match saved {
            Some(key) => key,
            None => {
                let key = Account::generate_key_pair();
                self.files.save_account(&key)?;
                key
            }
        };
        let directory = Directory::discover(&self.tls, self.directory.clone()).await?;
        let create = || Account::create_with_keypair(&self.tls, directory.clone(), &self.contact, &key);
        Ok(with_good_nonce(create).await?)
    }

    /// Proves control of the domain, unless the authority remembers a proof.
    async fn authorize(&self, account: &Account, url: &str) -> Result<(), OrderError> {
        let mut is_answered = false;
        for pause_s in POLL_PAUSES_S {
            let found = with_good_nonce(|| account.auth(&self.tls, url.to_owned())).await?;
            match found.status {
                AuthStatus::Valid => return Ok(()),
                AuthStatus::Pending if is_answered => {}
                AuthStatus::Pending => {
                    let (challenge, key) = account.tls_alpn_01(&found.challenges, self.domain.clone())?;
                    put(&self.served.challenge, Some(Arc::new(key)));
                    with_good_nonce(|| account.challenge(&self.tls, challenge.url.clone())).await?;
                    is_answered = true;
                }
                status => {
                    let detail = found.challenges.into_iter().find_map(|challenge| challenge.error?.detail);
                    let why = detail.unwrap_or_else(|| format!("the authorization is {status:?}"));
                    return Err(OrderError::Refused(why));
                }
            }
            sleep(Duration::from_secs(pause_s)).await;
        }
        Err(OrderError::Unfinished)
    }
}

/// Repeats a request whose nonce is rejected (RFC 8555, 6.5). Each attempt fetches a new one.
async fn with_good_nonce<T, F: Future<Output = Result<T, AcmeError>>>(
    request: impl Fn() -> F,
) -> Result<T, AcmeError> {
    for _ in 1..ACME_REQUEST_ATTEMPTS_MAX {
        match request().await {
            // The library does not export the type that holds the authority's answer.
            Err(AcmeError::HttpRequest(answer)) if answer.to_string().contains(BAD_NONCE) => {}
            outcome => return outcome,
        }
    }
    request().await
}
