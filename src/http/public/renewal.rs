//! Keeping a public server's certificate current: by ACME, or by reading its files again.

use std::{
    future::pending,
    path::PathBuf,
    sync::{Arc, PoisonError, RwLock},
    time::Duration,
};

use axum_server::tls_rustls::RustlsConfig;
use futures::stream::{BoxStream, StreamExt};
use rustls::{
    ClientConfig, RootCertStore, ServerConfig,
    server::{ClientHello, ResolvesServerCert},
    sign::CertifiedKey,
};
use rustls_acme::acme::ACME_TLS_ALPN_NAME;
use tokio::time::{Interval, MissedTickBehavior};

use super::acme::Orders;
use crate::{
    api::{Error, Exit, hub::site::CertificateSource},
    certificates::{self, AcmeFiles, ServerCertificate},
    home::Home,
};

/// How often certificate files are checked for a change.
const RELOAD_INTERVAL: Duration = Duration::from_secs(2);

/// What happened to the certificate, or why there is no new one.
pub(super) type Event = Result<&'static str, String>;

pub(super) enum Renewal {
    Acme(BoxStream<'static, Event>),
    Files(Box<Reloads>),
    /// Nothing is renewed; the reason, if it is a fault, is reported once.
    Idle(Option<String>),
}

impl Renewal {
    /// The renewals, and the TLS settings that follow them. Nothing is ordered before [`Renewal::next`].
    ///
    /// A `second` name gets an ACME certificate of its own, so that its missing DNS record cannot stop the first one's renewal.
    pub fn all(
        home: &Home,
        (domain, second): (&str, Option<&str>),
        contact: &str,
        source: &CertificateSource,
    ) -> Result<([Self; 2], Option<RustlsConfig>), Error> {
        let is_acme = matches!(source, CertificateSource::Acme { .. });
        let (first, mut resolver) = Renewal::new(home, (domain, false), contact, source)?;
        let mut other = Renewal::Idle(None);
        if let Some(name) = second.filter(|_| is_acme) {
            let own;
            (other, own) = Renewal::new(home, (name, true), contact, source)?;
            resolver = resolver
                .zip(own)
                .map(|(others, own)| Arc::new(ByName { name: name.to_owned(), own, others }) as Resolver);
        }
        Ok((
            [first, other],
            resolver.map(|resolver| tls(resolver, is_acme.then_some(ACME_TLS_ALPN_NAME))).transpose()?,
        ))
    }

    fn new(
        home: &Home,
        (domain, is_second): (&str, bool),
        contact: &str,
        source: &CertificateSource,
    ) -> Result<(Self, Option<Resolver>), Error> {
        match source {
            CertificateSource::Proxy => Ok((Renewal::Idle(None), None)),
            CertificateSource::Files { cert, key } => {
                let current = Arc::new(Current(RwLock::new(ServerCertificate::read(cert, key, domain)?.key)));
                let mut ticks = tokio::time::interval(RELOAD_INTERVAL);
                ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
                let resolver = current.clone();
                let (cert, key, domain) = (cert.clone(), key.clone(), domain.to_owned());
                let reloads = Reloads { cert, key, domain, current, ticks, error: None };
                Ok((Renewal::Files(Box::new(reloads)), Some(resolver)))
            }
            CertificateSource::Acme { directory, ca } => {
                let roots = match ca {
                    Some(ca) => certificates::read_authorities(ca)?,
                    None => RootCertStore { roots: webpki_roots::TLS_SERVER_ROOTS.to_vec() },
                };
                let client = ClientConfig::builder_with_provider(certificates::provider())
                    .with_safe_default_protocol_versions()
                    .map_err(tls_failure)?
                    .with_root_certificates(roots)
                    .with_no_client_auth();
                let files = AcmeFiles::new(home, domain, directory);
                let orders = Orders {
                    domain: domain.to_owned(),
                    directory: directory.clone(),
                    contact: Vec::from_iter(contact.contains('@').then(|| format!("mailto:{contact}"))),
                    tls: Arc::new(client),
                    files: if is_second { files.of_workspaces() } else { files },
                    served: Arc::default(),
                };
                let resolver = orders.served.clone();
                let renewal = match source.obstacle(domain) {
                    Some(reason) => Renewal::Idle(Some(reason)),
                    None => Renewal::Acme(orders.events()),
                };
                Ok((renewal, Some(resolver)))
            }
        }
    }

    /// Works until something has happened. Safe to cancel.
    pub async fn next(&mut self) -> Event {
        match self {
            Renewal::Acme(events) => match events.next().await {
                Some(event) => event,
                None => pending().await,
            },
            Renewal::Files(reloads) => reloads.next().await,
            Renewal::Idle(reason) => match reason.take() {
                Some(reason) => Err(reason),
                None => pending().await,
            },
        }
    }
}

type Resolver = Arc<dyn ResolvesServerCert>;

/// Chooses the certificate by SNI.
#[derive(Debug)]
struct ByName {
    name: String,
    own: Resolver,
    others: Resolver,
}

impl ResolvesServerCert for ByName {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let is_own = hello.server_name().is_some_and(|name| name.eq_ignore_ascii_case(&self.name));
        if is_own { self.own.resolve(hello) } else { self.others.resolve(hello) }
    }
}

fn tls(resolver: Resolver, challenge: Option<&[u8]>) -> Result<RustlsConfig, Error> {
    let mut config = ServerConfig::builder_with_provider(certificates::provider())
        .with_safe_default_protocol_versions()
        .map_err(tls_failure)?
        .with_no_client_auth()
        .with_cert_resolver(resolver);
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    config.alpn_protocols.extend(challenge.map(<[u8]>::to_vec));
    Ok(RustlsConfig::from_config(Arc::new(config)))
}

fn tls_failure(error: rustls::Error) -> Error {
    Error::new(Exit::Failed, format!("TLS cannot be set up: {error}"), "report this")
}

/// Follows certificate files. While they are unusable, such as between the two writes of a renewal, the last good pair is served.
pub(super) struct Reloads {
    cert: PathBuf,
    key: PathBuf,
    domain: String,
    current: Arc<Current>,
    ticks: Interval,
    /// What was reported last, if it was a fault.
    error: Option<String>,
}

impl Reloads {
    async fn next(&mut self) -> Event {
        loop {
            self.ticks.tick().await;
            match ServerCertificate::read(&self.cert, &self.key, &self.domain).map_err(|e| e.to_string()) {
                Ok(read) if self.error.is_some() || read.key.cert != self.current.get().cert => {
                    *self.current.0.write().unwrap_or_else(PoisonError::into_inner) = read.key;
                    self.error = None;
                    return Ok("reloaded the certificate");
                }
                Err(reason) if self.error.as_ref() != Some(&reason) => {
                    self.error = Some(reason.clone());
                    return Err(reason);
                }
                Ok(_) | Err(_) => {}
            }
        }
    }
}

/// The certificate that is served.
#[derive(Debug)]
struct Current(RwLock<Arc<CertifiedKey>>);

impl Current {
    fn get(&self) -> Arc<CertifiedKey> {
        self.0.read().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl ResolvesServerCert for Current {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(self.get())
    }
}
