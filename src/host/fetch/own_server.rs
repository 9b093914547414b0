//! A server that the owner runs or rents, named in the settings. It may be on this machine or in its network. Blocks.

use std::{path::PathBuf, time::Duration};

use knackmesh_protocol::id::Id;
use ureq::http::Uri;

use super::{
    FetchConfig, FetchError, Kind, Reply,
    address::Place,
    cache::{Cache, Entry, Naming},
    client::Client,
    error, url,
};
use crate::clock::now;

/// The cache wants a kind for its bound on size. Its folder holds nothing else.
const CACHED_AS: Kind = Kind::Credential;

/// One URL that takes POST requests, and a cache of the answers that were accepted.
#[derive(Debug)]
pub struct OwnServer {
    url: Uri,
    client: Client,
    cache: Cache,
}

impl OwnServer {
    /// https may lead to any host. Plain http, and an address that is not public, only to this machine or a private address.
    pub fn new(
        url: &str,
        config: &FetchConfig,
        timeout: Duration,
        cache: PathBuf,
    ) -> Result<Self, FetchError> {
        let (url, is_near) = locate(url)?;
        let mut client = Client::new(config)?;
        client.trust_host(is_near, timeout);
        Ok(OwnServer { url, client, cache: Cache::new(cache) })
    }

    /// Its host, unless that is this machine.
    pub fn remote_host(&self) -> Option<&str> {
        self.url.host().filter(|host| url::address_of(host).map(Place::of) != Some(Place::Loopback))
    }

    /// Sends `body`. No redirect is followed.
    pub fn post(&self, headers: &[(&'static str, String)], body: &[u8]) -> Result<Reply, FetchError> {
        self.client.exchange(&self.url, headers, Some(body), false)
    }

    /// The answer that was kept for a request.
    pub fn kept(&self, request: &[u8]) -> Option<Vec<u8>> {
        self.cache.get(&self.key(request), CACHED_AS, now()).map(|entry| entry.bytes)
    }

    pub fn keep(&self, request: &[u8], answer: Vec<u8>) {
        let entry = Entry { fetched: now(), content_type: None, bytes: answer };
        if let Err(error) = self.cache.put_named(&self.key(request), Naming::Hashed, CACHED_AS, &entry) {
            tracing::warn!("an answer was not cached: {error}");
        }
    }

    fn key(&self, request: &[u8]) -> String {
        format!("{}#{}", self.url, Id::of(request))
    }
}

/// The checked URL of such a server, and whether that is on this machine or at a private address.
pub(super) fn locate(url: &str) -> Result<(Uri, bool), FetchError> {
    let refuse = |reason| FetchError::Url { url: error::shown(&super::redacted(url)), reason };
    let secured = url.strip_prefix("http://").map(|rest| format!("https://{rest}"));
    let checked = url::parse(secured.as_deref().unwrap_or(url), false).map_err(refuse)?;
    let is_near = match checked.host().and_then(url::address_of).map(Place::of) {
        Some(Place::Loopback | Place::PRIVATE | Place::SHARED) => true,
        Some(Place::Closed(_)) => return Err(refuse("its address is neither public nor private")),
        Some(Place::Public) | None => false,
    };
    if secured.is_some() && !is_near {
        return Err(refuse("http is only for this machine or a private IP address; use https"));
    }
    Ok((url.parse().map_err(|_| refuse("it is not a URL"))?, is_near))
}
