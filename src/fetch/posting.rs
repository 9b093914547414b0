//! One POST over the network, for those that the owner named: a log asks its cosigners, and a webhook is told what is new. Nothing is
//! kept and no redirect followed.

use std::{io::Read, time::Instant};

use knackmesh_protocol::limits::MESSAGE_BYTES_MAX;
use ureq::http::Uri;

use super::{FetchError, Fetcher, blocking, client::Client, error, url};

impl Fetcher {
    /// Sends `body` to `url`; gives the status and the body that are answered.
    ///
    /// # Errors
    /// As [`Fetcher::get`], but that no status is one.
    pub async fn post(
        &self,
        url: &str,
        headers: Vec<(&'static str, String)>,
        body: Vec<u8>,
    ) -> Result<(u16, Vec<u8>), FetchError> {
        let uri = url::parse(url, self.shared.allow_loopback)
            .map_err(|reason| FetchError::Url { url: error::shown(url), reason })?;
        if self.shared.offline {
            return Err(FetchError::Offline { url: uri.to_string(), kept: false });
        }
        if let Some((address, kind)) = self.shared.objection(&uri) {
            return Err(FetchError::Address { url: uri.to_string(), address, kind });
        }
        let permit = self.at_once.clone().acquire_owned().await.map_err(|_| FetchError::Stopped)?;
        let shared = self.shared.clone();
        blocking(move || {
            let _permit = permit;
            shared.client.post(&uri, &headers, &body)
        })
        .await
    }
}

impl Client {
    fn post(
        &self,
        url: &Uri,
        headers: &[(&'static str, String)],
        body: &[u8],
    ) -> Result<(u16, Vec<u8>), FetchError> {
        let end = Instant::now() + self.timeout;
        let response = self.trying(|agent| {
            let left = end.saturating_duration_since(Instant::now());
            let request = agent.post(url);
            let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, value));
            request.config().timeout_global(Some(left)).build().send(body)
        });
        let response = response.map_err(|e| self.failure(url, e))?;
        let status = response.status().as_u16();
        let mut bytes = Vec::new();
        let mut answer = response.into_body().into_reader().take(MESSAGE_BYTES_MAX as u64);
        answer.read_to_end(&mut bytes).map_err(|e| self.failure(url, e.into()))?;
        Ok((status, bytes))
    }
}
