//! One request over the network, to those that the owner named: a log's cosigners, a webhook, and the issuer or verifier behind a
//! link. Nothing is kept, and only [`Fetcher::reply_following`] follows redirects.

use std::{
    io::Read,
    time::{Duration, Instant},
};

use knackmesh_protocol::{
    limits::{FETCH_REDIRECTS_MAX, MESSAGE_BYTES_MAX},
    time::Timestamp,
};
use ureq::{
    Body, RequestBuilder,
    http::{Response, Uri, header},
};

use super::{
    FetchError, Fetcher, blocking, browser,
    client::{Client, REDIRECTS},
    error, url,
};

/// What a server answered to one request.
#[derive(Debug)]
pub struct Reply {
    pub status: u16,
    /// The value of its `Retry-After` header.
    pub retry_after: Option<String>,
    pub body: Vec<u8>,
}

/// The time that a `Retry-After` names, in seconds or as a date. The caller bounds it.
pub fn asked_wait(value: &str, now: Timestamp) -> Option<Duration> {
    let value = value.trim();
    if value.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') {
        return Some(Duration::try_from_secs_f64(value.parse().ok()?).unwrap_or(Duration::MAX));
    }
    let at = jiff::fmt::rfc2822::parse(value).ok()?.timestamp().as_millisecond();
    Some(Duration::from_millis(u64::try_from(at).unwrap_or(0).saturating_sub(now.unix_ms())))
}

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
        self.exchange(url, headers, Some(body)).await
    }

    /// As [`Fetcher::post`]; without a body it is a GET.
    #[doc(hidden)]
    pub async fn exchange(
        &self,
        url: &str,
        headers: Vec<(&'static str, String)>,
        body: Option<Vec<u8>>,
    ) -> Result<(u16, Vec<u8>), FetchError> {
        self.reply_to(url, headers, body).await.map(|reply| (reply.status, reply.body))
    }

    /// As [`Fetcher::exchange`], with the server's `Retry-After`.
    #[doc(hidden)]
    pub async fn reply_to(
        &self,
        url: &str,
        headers: Vec<(&'static str, String)>,
        body: Option<Vec<u8>>,
    ) -> Result<Reply, FetchError> {
        self.reply(url, headers, body, false).await
    }

    /// A GET that follows redirects by the rules of [`Fetcher::get`]. Every server on the way gets `headers`.
    #[doc(hidden)]
    pub async fn reply_following(
        &self,
        url: &str,
        headers: Vec<(&'static str, String)>,
    ) -> Result<Reply, FetchError> {
        self.reply(url, headers, None, true).await
    }

    async fn reply(
        &self,
        url: &str,
        headers: Vec<(&'static str, String)>,
        body: Option<Vec<u8>>,
        follows: bool,
    ) -> Result<Reply, FetchError> {
        let uri = url::parse(url, self.shared.allow_loopback)
            .map_err(|reason| FetchError::Url { url: error::shown(url), reason })?;
        self.shared.check_reachable(&uri)?;
        let permit = self.at_once.clone().acquire_owned().await.map_err(|_| FetchError::Stopped)?;
        let shared = self.shared.clone();
        blocking(move || {
            let _permit = permit;
            shared.client.exchange(&uri, &headers, body.as_deref(), follows)
        })
        .await
    }
}

impl Client {
    pub(super) fn exchange(
        &self,
        url: &Uri,
        headers: &[(&'static str, String)],
        body: Option<&[u8]>,
        follows: bool,
    ) -> Result<Reply, FetchError> {
        if crate::system::is_browser() {
            return browser::send(&url.to_string(), browser::Request::Exchange(body));
        }
        let (end, mut at) = (Instant::now() + self.timeout, url.clone());
        for _ in 0..=FETCH_REDIRECTS_MAX {
            let response = self.trying(&at, |agent| {
                let left = end.saturating_duration_since(Instant::now());
                match body {
                    Some(body) => prepared(agent.post(&at), headers, left).send(body),
                    None => prepared(agent.get(&at), headers, left).call(),
                }
            });
            let response = response.map_err(|e| self.failure(&at, e))?;
            if !follows || !REDIRECTS.contains(&response.status().as_u16()) {
                return self.reply(&at, response);
            }
            at = self.redirected(&at, &response)?;
        }
        Err(FetchError::Redirects { url: url.to_string() })
    }

    fn reply(&self, url: &Uri, response: Response<Body>) -> Result<Reply, FetchError> {
        let status = response.status().as_u16();
        let retry_after = response.headers().get(header::RETRY_AFTER).and_then(|value| value.to_str().ok());
        let retry_after = retry_after.map(str::to_owned);
        let mut bytes = Vec::new();
        let mut answer = response.into_body().into_reader().take(MESSAGE_BYTES_MAX as u64 + 1);
        answer.read_to_end(&mut bytes).map_err(|e| self.failure(url, e.into()))?;
        if bytes.len() > MESSAGE_BYTES_MAX {
            return Err(FetchError::TooLarge { url: url.to_string(), max: MESSAGE_BYTES_MAX });
        }
        Ok(Reply { status, retry_after, body: bytes })
    }
}

fn prepared<B>(
    request: RequestBuilder<B>,
    headers: &[(&'static str, String)],
    time: Duration,
) -> RequestBuilder<B> {
    let request = headers.iter().fold(request, |request, (name, value)| request.header(*name, value));
    request.config().timeout_global(Some(time)).build()
}
