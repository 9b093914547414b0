//! Job feeds, which are larger and slower than other documents. None is cached.

use std::time::Duration;

use knackmesh_protocol::limits::{DOCUMENT_BYTES_MAX, FEED_TIMEOUT_MS};

use super::{FetchConfig, FetchError, Fetcher, blocking, client::Client, error, url};

const ACCEPT: &str =
    "application/json, application/xml, application/rss+xml, application/atom+xml, */*;q=0.5";

impl Fetcher {
    /// A feed, by the rules of [`Fetcher::get`] for addresses and redirects.
    #[doc(hidden)]
    pub async fn feed(config: &FetchConfig, url: &str) -> Result<Vec<u8>, FetchError> {
        let uri = url::parse(url, config.allow_loopback)
            .map_err(|reason| FetchError::Url { url: error::shown(url), reason })?;
        let mut client = Client::new(config)?;
        client.timeout = Duration::from_millis(FEED_TIMEOUT_MS);
        let shared = Fetcher::with_client(client, config, None).shared;
        shared.check_reachable(&uri)?;
        blocking(move || Ok(shared.client.download(&uri, ACCEPT, DOCUMENT_BYTES_MAX)?.bytes)).await
    }
}
