//! Persistent connections to a server that the owner named, for transfers of any length. Blocks.

use std::{
    io::{self, Read},
    path::PathBuf,
    sync::atomic::{AtomicUsize, Ordering::Relaxed},
    time::Duration,
};

use ureq::{
    Agent, AsSendBody, Body,
    http::{Request, Response},
    tls::RootCerts,
};

use super::{
    FetchConfig,
    client::{Client, agent_settings, is_of_unknown_authority},
    own_server,
};

pub(crate) struct Session {
    /// With the built-in authorities, and with the local ones. ureq cannot trust both at once.
    agents: [Agent; 2],
    preferred: AtomicUsize,
}

/// A response whose body is still to be read. Reading it to its end frees the connection for the next request.
pub(crate) struct Streamed {
    pub status: u16,
    pub etag: Option<String>,
    /// `Content-Length`.
    pub length: Option<u64>,
    /// `Content-Range`.
    pub range: Option<String>,
    /// `x-amz-version-id`.
    pub version: Option<String>,
    pub body: Box<dyn Read + Send>,
}

impl Session {
    /// Connects to nothing yet. The rules for `origin` are those of [`super::OwnServer`].
    pub fn new(origin: &str, ca: Option<PathBuf>) -> io::Result<Self> {
        let (url, is_near) = own_server::locate(origin).map_err(io::Error::other)?;
        let client = Client::new(&FetchConfig { ca, ..FetchConfig::default() }).map_err(io::Error::other)?;
        let proxy = if is_near { None } else { client.proxy.for_url(&url).map_err(io::Error::other)? };
        let agent = |roots| Agent::new_with_config(agent_settings(roots, proxy).build());
        Ok(Session {
            agents: [RootCerts::WebPki, client.local_roots()].map(agent),
            preferred: AtomicUsize::new(0),
        })
    }

    /// Follows no redirect, and fails once no byte has moved for `stall`. An error never quotes `url`.
    pub fn send(
        &self,
        method: &str,
        url: &str,
        headers: &[(&str, &str)],
        body: Option<&[u8]>,
        stall: Duration,
    ) -> io::Result<Streamed> {
        let call = |agent: &Agent| -> Result<Response<Body>, ureq::Error> {
            let head = Request::builder().method(method).uri(url);
            let head = headers.iter().fold(head, |head, (name, value)| head.header(*name, *value));
            match body {
                Some(body) => run(agent, head.body(body)?, stall),
                None => run(agent, head.body(())?, stall),
            }
        };
        let first = self.preferred.load(Relaxed);
        let called = match call(&self.agents[first]) {
            Err(error) if is_of_unknown_authority(&error) => {
                call(&self.agents[1 - first]).inspect(|_| self.preferred.store(1 - first, Relaxed))
            }
            called => called,
        };
        let response = called.map_err(|error| match error {
            ureq::Error::Timeout(_) => io::Error::new(io::ErrorKind::TimedOut, "the server does not answer"),
            ureq::Error::BadUri(_) => io::Error::other("the URL is invalid"),
            error => error.into_io(),
        })?;
        let field = |name: &str| Some(response.headers().get(name)?.to_str().ok()?.to_owned());
        Ok(Streamed {
            status: response.status().as_u16(),
            etag: field("etag"),
            length: field("content-length").and_then(|length| length.parse().ok()),
            range: field("content-range"),
            version: field("x-amz-version-id"),
            body: Box::new(response.into_body().into_reader()),
        })
    }
}

fn run(
    agent: &Agent,
    request: Request<impl AsSendBody>,
    stall: Duration,
) -> Result<Response<Body>, ureq::Error> {
    agent.run(
        agent.configure_request(request).timeout_per_read(Some(stall)).timeout_per_write(Some(stall)).build(),
    )
}
