//! JSON-RPC queries to a server that the settings name. They only read, so their answers are cached like documents.

use knackmesh_protocol::id::Id;

use super::{Entry, FetchError, Fetched, Fetcher, Freshness, Kind, now};

/// What answers are cached as.
const KIND: Kind = Kind::Keys;

impl Fetcher {
    /// What `url` answers to `request`, or a cached answer by the rules of [`Fetcher::get`].
    #[doc(hidden)]
    pub async fn query(
        &self,
        url: &str,
        request: String,
        freshness: Freshness,
        asking: impl FnOnce(),
    ) -> Result<Fetched, FetchError> {
        // A hash, because providers put the API key into the URL.
        let key = format!("json-rpc:{}", Id::of(format!("{url} {request}").as_bytes()));
        let cache = self.shared.cache.as_ref();
        let kept = match cache.and_then(|cache| cache.get(&key, KIND, now())) {
            Some(entry) if freshness.admits(&entry) => return Ok(Fetched::kept(entry, None)),
            kept => kept,
        };
        let asked = self.send(url, request, asking).await.map(|entry| {
            if let Some(Err(e)) = cache.map(|cache| cache.put(&key, KIND, &entry)) {
                tracing::warn!("a JSON-RPC answer was not cached: {e}");
            }
            Fetched { from_cache: false, ..Fetched::kept(entry, None) }
        });
        super::or_kept(asked, kept)
    }

    async fn send(&self, url: &str, request: String, asking: impl FnOnce()) -> Result<Entry, FetchError> {
        if !self.shared.offline {
            self.count(url)?;
            asking();
        }
        let (fetched, headers) = (now(), vec![("content-type", "application/json".to_owned())]);
        match self.post(url, headers, request.into_bytes()).await? {
            (200, bytes) => Ok(Entry { fetched, content_type: None, bytes }),
            (status, _) => Err(FetchError::Status { url: super::error::shown(url), status }),
        }
    }
}
