//! A server for the public internet: HTTPS with a certificate that stays current, or plain HTTP behind a proxy. It logs no addresses.

mod acme;
pub(super) mod frame;
pub(crate) mod overload;
mod renewal;

use std::{
    io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener},
    sync::atomic::Ordering,
    time::Duration,
};

use axum::{
    Extension, Router,
    extract::{ConnectInfo, FromRequestParts},
    http::{HeaderMap, HeaderValue, StatusCode, header, request::Parts},
    middleware::{from_fn_with_state, map_response},
    response::Response,
};
use axum_server::tls_rustls::RustlsConfig;
use knackmesh_protocol::limits::{
    HUB_HTTP_TIMEOUT_MS, PUBLIC_CONNECTIONS_MAX, PUBLIC_CONNECTIONS_PER_GROUP_MAX,
};

use self::{overload::Refusals, renewal::Renewal};
use super::{
    guard,
    listener::{Capacity, Serving},
};
use crate::{
    api::{
        Error, Exit,
        hub::site::{CertificateSource, Site, SiteCondition},
    },
    home::Home,
    hub_settings::HttpsSettings,
};

/// Nothing but the server's own stylesheet and forms.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/// How often the count of those who were turned away is written down.
const REPORT_INTERVAL: Duration = Duration::from_secs(5);

/// A public server that listens.
pub(super) struct PublicServer {
    pub address: SocketAddr,
    serving: Serving,
    /// Of the server's own name, and of its workspaces'.
    renewals: [Renewal; 2],
    refusals: Refusals,
}

impl PublicServer {
    /// Serves `router` for `domain`. `contact` is the e-mail address of the ACME account.
    pub fn start(
        home: &Home,
        domain: &str,
        contact: &str,
        https: &HttpsSettings,
        router: Router,
    ) -> Result<Self, Error> {
        Self::start_for(home, (domain, None), contact, https, router)
    }

    /// The same, with a second host name.
    pub fn start_for(
        home: &Home,
        domains: (&str, Option<&str>),
        contact: &str,
        https: &HttpsSettings,
        router: Router,
    ) -> Result<Self, Error> {
        let source = CertificateSource::of(https)?;
        Self::serve(
            https.listen,
            Renewal::all(home, domains, contact, &source)?,
            source == CertificateSource::Proxy,
            |_| Ok(router),
        )
    }

    /// Serves plain HTTP, for a trial on loopback. `router` is told the address that was bound.
    pub fn plain(
        listen: SocketAddr,
        router: impl FnOnce(SocketAddr) -> Result<Router, Error>,
    ) -> Result<Self, Error> {
        Self::serve(listen, ([Renewal::Idle(None), Renewal::Idle(None)], None), false, router)
    }

    fn serve(
        listen: SocketAddr,
        (renewals, tls): ([Renewal; 2], Option<RustlsConfig>),
        is_behind_proxy: bool,
        router: impl FnOnce(SocketAddr) -> Result<Router, Error>,
    ) -> Result<Self, Error> {
        let refusals = Refusals::default();
        let layered = |router: Router| {
            router
                .layer(Extension(BehindProxy(is_behind_proxy)))
                .layer(from_fn_with_state(refusals.clone(), overload::explain))
                .layer(map_response(finish))
        };
        if let Some(simulation) = knackmesh_node::simulation::current().filter(|_| listen.port() != 0) {
            let serving = Serving::in_memory(simulation, listen.port(), layered(router(listen)?), None);
            return Ok(PublicServer { address: listen, serving, renewals, refusals });
        }
        let listener = bind(listen).map_err(|e| cannot_listen(listen, &e))?;
        let address = listener.local_addr().map_err(|e| cannot_listen(listen, &e))?;
        let router = layered(router(address)?);
        let capacity = Capacity {
            connections: PUBLIC_CONNECTIONS_MAX,
            per_group: PUBLIC_CONNECTIONS_PER_GROUP_MAX,
            lifetime: Some(Duration::from_millis(HUB_HTTP_TIMEOUT_MS)),
            refused: refusals.overloaded.clone(),
        };
        let serving = Serving::with_capacity(listener, tls, router, capacity);
        Ok(PublicServer { address, serving, renewals, refusals })
    }

    /// Keeps the certificate current, and the [`SiteCondition`] in a home up to date. Tells `say` what happens. Never ends.
    pub async fn maintain(&mut self, site: Option<(&Home, Site)>, say: impl Fn(&str)) {
        let (mut condition, mut saved) = (SiteCondition::default(), None);
        let [own, second] = &mut self.renewals;
        loop {
            if let Some((home, site)) = site.filter(|_| saved.as_ref() != Some(&condition)) {
                match condition.save(home, site) {
                    Ok(()) => saved = Some(condition.clone()),
                    Err(error) => tracing::info!(%error, "the web server's condition was not saved"),
                }
            }
            tokio::select! {
                event = second.next() => {
                    condition.workspaces_certificate_error = event.clone().err();
                    say(&format!("workspaces: {}", event.map_or_else(|why| format!("no new certificate: {why}"), str::to_owned)));
                }
                event = own.next() => match event {
                    Ok(news) => {
                        say(news);
                        condition.certificate_error = None;
                    }
                    Err(reason) => {
                        say(&format!("no new certificate: {reason}{}", if matches!(site, Some((_, Site::Hub))) { "; see `knack doctor`" } else { "" }));
                        condition.certificate_error = Some(reason);
                    }
                },
                () = crate::clock::poll(REPORT_INTERVAL) => {
                    condition.turned_away = self.refusals.overloaded.load(Ordering::Relaxed);
                    condition.rate_limited = self.refusals.rate_limited.load(Ordering::Relaxed);
                }
            }
        }
    }

    /// Lets the requests that are being answered end.
    pub async fn stop(self) {
        if let Err(error) = self.serving.run_until(async {}).await {
            tracing::warn!(%error, "the web server failed");
        }
    }
}

/// `[::]` means every address, also on a machine without IPv6.
fn bind(address: SocketAddr) -> io::Result<TcpListener> {
    let listener = TcpListener::bind(address).or_else(|e| {
        let is_refused = matches!(e.kind(), io::ErrorKind::AddrInUse | io::ErrorKind::PermissionDenied);
        if address.ip() == Ipv6Addr::UNSPECIFIED && !is_refused {
            TcpListener::bind((Ipv4Addr::UNSPECIFIED, address.port()))
        } else {
            Err(e)
        }
    })?;
    listener.set_nonblocking(true)?;
    Ok(listener)
}

fn cannot_listen(address: SocketAddr, error: &io::Error) -> Error {
    let hint = match error.kind() {
        io::ErrorKind::PermissionDenied => {
            "ports below 1024 need CAP_NET_BIND_SERVICE, which the service file of `knack hub set-up` grants"
        }
        io::ErrorKind::AddrInUse => {
            "stop the server that has this port, or add --behind-proxy to `knack hub set-up` or `knack node serve wallets`"
        }
        _ => "name another address with --listen in `knack hub set-up` or `knack node serve wallets`",
    };
    Error::new(Exit::Failed, format!("the web server cannot listen on {address}: {error}"), hint)
}

/// Adds the headers of every response.
async fn finish(mut response: Response) -> Response {
    let headers = response.headers_mut();
    guard::seal(headers);
    headers
        .entry(header::CONTENT_SECURITY_POLICY)
        .or_insert(HeaderValue::from_static(CONTENT_SECURITY_POLICY));
    headers.entry(header::REFERRER_POLICY).or_insert(HeaderValue::from_static("no-referrer"));
    response
}

#[derive(Clone, Copy)]
pub struct BehindProxy(pub bool);

/// The client's IP address, for rate limits.
pub struct ClientAddress(pub IpAddr);

impl<S: Sync> FromRequestParts<S> for ClientAddress {
    type Rejection = (StatusCode, &'static str);

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Self::Rejection> {
        let address = match parts.extensions.get::<BehindProxy>() {
            // Without the header everybody would count as this machine, which has no limits.
            Some(BehindProxy(true)) => forwarded_for(&parts.headers),
            _ => parts.extensions.get::<ConnectInfo<SocketAddr>>().map(|remote| remote.0.ip()),
        };
        let missing =
            (StatusCode::BAD_REQUEST, "the proxy must add the client's address to X-Forwarded-For\n");
        address.map(|address| ClientAddress(address.to_canonical())).ok_or(missing)
    }
}

/// The last entry, which the proxy added. The client may have written all before it.
fn forwarded_for(headers: &HeaderMap) -> Option<IpAddr> {
    let line = headers.get_all("x-forwarded-for").iter().next_back()?;
    let entry = line.as_bytes().rsplit(|byte| *byte == b',').next()?;
    let entry = std::str::from_utf8(entry).ok()?.trim();
    entry.parse::<IpAddr>().ok().or_else(|| entry.parse::<SocketAddr>().ok().map(|address| address.ip()))
}
