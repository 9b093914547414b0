//! One GET over the network, redirects included. Blocks; the only part that makes requests.

use std::{
    fs,
    io::Read,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::{Duration, Instant},
};

use knackmesh_protocol::limits::{
    FETCH_CONNECT_TIMEOUT_MS, FETCH_HEAD_BYTES_MAX, FETCH_MEDIA_TYPE_BYTES_MAX, FETCH_REDIRECTS_MAX,
    FETCH_TIMEOUT_MS, IMPORT_BYTES_MAX,
};
use ureq::{
    Agent, Body, Proxy,
    config::ConfigBuilder,
    http::{Response, Uri, header},
    tls::{Certificate, PemItem, RootCerts, TlsConfig, parse_pem},
    typestate::AgentScope,
    unversioned::transport::DefaultConnector,
};

use super::{
    FetchConfig, FetchError, Kind, browser,
    error::shown,
    proxy::ProxyRules,
    resolver::{GuardedResolver, Refused, check_proxied},
    system_authorities, url,
};
use crate::system::is_browser;

/// Whether the last server was vouched for by a local authority. Behind a proxy that inspects TLS all are, so those are
/// then tried first.
static PREFERS_LOCAL: AtomicBool = AtomicBool::new(false);

/// The statuses that are followed.
pub(super) const REDIRECTS: [u16; 5] = [301, 302, 303, 307, 308];

/// Makes requests over the network, one at a time.
#[derive(Debug)]
pub(super) struct Client {
    /// The authorities of the settings.
    configured: Vec<Certificate<'static>>,
    pub(super) proxy: ProxyRules,
    /// Whether a name must resolve here, to public addresses, before a proxy gets it.
    pub(super) checks_proxied_names: bool,
    allow_loopback: bool,
    /// Whether the owner named the host, which may then resolve to any address.
    is_host_trusted: bool,
    pub(super) timeout: Duration,
}

/// What a server gave.
pub(super) struct Answer {
    pub bytes: Vec<u8>,
    /// The media type in lower case, without parameters.
    pub content_type: Option<String>,
}

impl Client {
    /// A client with the authorities of the settings.
    ///
    /// # Errors
    /// [`FetchError::Authorities`].
    pub fn new(config: &FetchConfig) -> Result<Self, FetchError> {
        let configured = if config.ca.is_some() { authorities(config)? } else { Vec::new() };
        let (proxy, allow_loopback) = (ProxyRules::of_environment(), config.allow_loopback);
        let timeout = Duration::from_millis(config.timeout_ms.min(FETCH_TIMEOUT_MS));
        Ok(Client {
            configured,
            proxy,
            checks_proxied_names: true,
            allow_loopback,
            is_host_trusted: false,
            timeout,
        })
    }

    /// Makes it the client of one server that the owner named. A near one is never reached through the proxy.
    pub fn trust_host(&mut self, is_near: bool, timeout: Duration) {
        (self.is_host_trusted, self.checks_proxied_names, self.timeout) = (true, false, timeout);
        if is_near {
            self.proxy = ProxyRules::new("", "");
        }
    }

    /// What `url` gives, or what it redirects to.
    pub fn get(&self, url: &Uri, kind: Kind) -> Result<Answer, FetchError> {
        if is_browser() {
            let reply = browser::send(&url.to_string(), browser::Request::Document(kind))?;
            return match reply.status {
                200 => Ok(Answer { bytes: reply.body, content_type: None }),
                status => Err(FetchError::Status { url: url.to_string(), status }),
            };
        }
        self.download(url, kind.accept(), kind.bytes_max())
    }

    pub(super) fn download(&self, url: &Uri, accept: &str, max: usize) -> Result<Answer, FetchError> {
        let end = Instant::now() + self.timeout;
        let mut at = url.clone();
        for _ in 0..=FETCH_REDIRECTS_MAX {
            let response = self.request(&at, accept, end)?;
            match response.status().as_u16() {
                200 => return self.read(&at, max, response),
                status if REDIRECTS.contains(&status) => at = self.redirected(&at, &response)?,
                status => return Err(FetchError::Status { url: at.to_string(), status }),
            }
        }
        Err(FetchError::Redirects { url: url.to_string() })
    }

    fn request(&self, url: &Uri, accept: &str, end: Instant) -> Result<Response<Body>, FetchError> {
        let called = self.trying(url, |agent| {
            let left = end.saturating_duration_since(Instant::now());
            let request = agent.get(url).header(header::ACCEPT, accept);
            request.config().timeout_global(Some(left)).build().call()
        });
        called.map_err(|e| self.failure(url, e))
    }

    /// Makes a call with the built-in authorities and with the local ones, until the server's is known. ureq cannot
    /// trust both at once.
    pub(super) fn trying(
        &self,
        url: &Uri,
        call: impl Fn(&Agent) -> Result<Response<Body>, ureq::Error>,
    ) -> Result<Response<Body>, ureq::Error> {
        let proxy = self.proxy.for_url(url).map_err(|error| ureq::Error::Other(Box::new(error)))?;
        if proxy.is_some() {
            check_proxied(url, self.checks_proxied_names, self.timeout)?;
        }
        let with = |is_local| {
            let roots = if is_local { self.local_roots() } else { RootCerts::WebPki };
            let guard =
                (proxy.is_none() && !self.is_host_trusted).then(|| GuardedResolver::new(self.allow_loopback));
            call(&agent(roots, proxy, guard))
        };
        let first = PREFERS_LOCAL.load(Ordering::Relaxed);
        match with(first) {
            Err(error) if is_of_unknown_authority(&error) => {
                with(!first).inspect(|_| PREFERS_LOCAL.store(!first, Ordering::Relaxed))
            }
            result => result,
        }
    }

    /// The authorities of the settings and of the system.
    pub(super) fn local_roots(&self) -> RootCerts {
        let system = system_authorities().iter().map(|der| Certificate::from_der(der));
        RootCerts::Specific(Arc::new(self.configured.iter().cloned().chain(system).collect()))
    }

    pub(super) fn redirected(&self, at: &Uri, response: &Response<Body>) -> Result<Uri, FetchError> {
        let location = response.headers().get(header::LOCATION).and_then(|l| l.to_str().ok());
        let refuse = |reason| FetchError::Redirect {
            url: at.to_string(),
            to: shown(location.unwrap_or_default()),
            reason,
        };
        let location = location.ok_or_else(|| refuse("it does not say where to"))?;
        url::follow(at, location, self.allow_loopback).map_err(refuse)
    }

    fn read(&self, url: &Uri, max: usize, response: Response<Body>) -> Result<Answer, FetchError> {
        let too_large = || FetchError::TooLarge { url: url.to_string(), max };
        let text = |name| response.headers().get(name).and_then(|v| v.to_str().ok());
        if let Some(encoding) = response.headers().get(header::CONTENT_ENCODING)
            && !encoding.as_bytes().eq_ignore_ascii_case(b"identity")
        {
            let encoding = shown(&String::from_utf8_lossy(encoding.as_bytes()));
            return Err(FetchError::Encoded { url: url.to_string(), encoding });
        }
        let length: Option<u64> = text(header::CONTENT_LENGTH).and_then(|l| l.parse().ok());
        if length.is_some_and(|length| length > max as u64) {
            return Err(too_large());
        }
        let content_type = text(header::CONTENT_TYPE).and_then(media_type);
        let mut bytes = Vec::new();
        let mut body = response.into_body().into_reader().take(max as u64 + 1);
        body.read_to_end(&mut bytes).map_err(|e| self.failure(url, e.into()))?;
        if bytes.len() > max { Err(too_large()) } else { Ok(Answer { bytes, content_type }) }
    }

    pub(super) fn failure(&self, url: &Uri, error: ureq::Error) -> FetchError {
        let url = url.to_string();
        if let Some(e) = tls_error(&error) {
            return match e {
                rustls::Error::InvalidCertificate(_) => {
                    FetchError::Certificate { url, reason: shown(&e.to_string()) }
                }
                e => FetchError::Answer { url, reason: shown(&e.to_string()) },
            };
        }
        match error {
            ureq::Error::Timeout(_) => FetchError::Timeout { url, ms: self.timeout.as_millis() as u64 },
            ureq::Error::Other(e) => match e.downcast::<Refused>() {
                Ok(refused) => FetchError::Address { url, address: refused.address, kind: refused.kind },
                Err(e) => FetchError::Unreachable { url, reason: shown(&e.to_string()) },
            },
            ureq::Error::Io(e) => FetchError::Unreachable { url, reason: shown(&e.to_string()) },
            ureq::Error::HostNotFound
            | ureq::Error::ConnectionFailed
            | ureq::Error::ConnectProxyFailed(_) => {
                FetchError::Unreachable { url, reason: shown(&error.to_string()) }
            }
            error => FetchError::Answer { url, reason: shown(&error.to_string()) },
        }
    }
}

/// Keeps no connection and no cookie. ureq is built without decompression.
///
/// Without a guard it resolves only a name that the owner chose: that of the proxy, or of their own server.
fn agent(roots: RootCerts, proxy: Option<&Proxy>, guard: Option<GuardedResolver>) -> Agent {
    let settings = agent_settings(roots, proxy).max_idle_connections(0).build();
    match guard {
        Some(guard) => Agent::with_parts(settings, DefaultConnector::default(), guard),
        None => Agent::new_with_config(settings),
    }
}

pub(super) fn agent_settings(roots: RootCerts, proxy: Option<&Proxy>) -> ConfigBuilder<AgentScope> {
    let tls = TlsConfig::builder()
        .root_certs(roots)
        .unversioned_rustls_crypto_provider(Arc::new(rustls::crypto::ring::default_provider()))
        .build();
    Agent::config_builder()
        .tls_config(tls)
        .proxy(proxy.cloned())
        .max_redirects(0)
        .http_status_as_error(false)
        .max_response_header_size(FETCH_HEAD_BYTES_MAX)
        .timeout_connect(Some(Duration::from_millis(FETCH_CONNECT_TIMEOUT_MS)))
        .user_agent(concat!("knackmesh/", env!("CARGO_PKG_VERSION")))
        .accept_encoding("identity")
        .middleware(super::memory::intercept)
}

fn authorities(config: &FetchConfig) -> Result<Vec<Certificate<'static>>, FetchError> {
    let path = config.ca.clone().unwrap_or_default();
    let refuse = |reason: String| FetchError::Authorities { path: path.clone(), reason };
    let mut pem = Vec::new();
    let file = fs::File::open(&path).map_err(|e| refuse(e.to_string()))?;
    file.take(IMPORT_BYTES_MAX as u64).read_to_end(&mut pem).map_err(|e| refuse(e.to_string()))?;
    let mut found = Vec::new();
    for item in parse_pem(&pem) {
        match item {
            Ok(PemItem::Certificate(certificate)) => found.push(certificate),
            Ok(_) => {}
            Err(e) => return Err(refuse(e.to_string())),
        }
    }
    if found.is_empty() { Err(refuse("it holds no certificate".to_owned())) } else { Ok(found) }
}

fn tls_error(error: &ureq::Error) -> Option<&rustls::Error> {
    match error {
        ureq::Error::Rustls(e) => Some(e),
        ureq::Error::Io(e) => e.get_ref()?.downcast_ref(),
        _ => None,
    }
}

pub(super) fn is_of_unknown_authority(error: &ureq::Error) -> bool {
    let unknown = rustls::Error::InvalidCertificate(rustls::CertificateError::UnknownIssuer);
    tls_error(error) == Some(&unknown)
}

fn media_type(content_type: &str) -> Option<String> {
    let (name, _) = content_type.split_once(';').unwrap_or((content_type, ""));
    let name = name.trim().to_ascii_lowercase();
    let legal = name.len() <= FETCH_MEDIA_TYPE_BYTES_MAX && name.bytes().all(|b| b.is_ascii_graphic());
    (legal && name.contains('/')).then_some(name)
}
