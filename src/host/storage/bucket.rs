//! The address of a bucket, and the access key to it.

use std::{
    fmt, io,
    path::{self, PathBuf},
};

use serde::{Deserialize, Serialize};

use super::{checked, invalid, outage::Patience};

/// What servers without regions expect in a signature.
const DEFAULT_REGION: &str = "us-east-1";

/// What `hub.toml` says under `[backup.s3]`.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Bucket {
    pub(super) endpoint: String,
    pub(super) region: String,
    #[serde(rename = "bucket")]
    pub(super) name: String,
    #[serde(default)]
    prefix: String,
    pub(super) access_key_id: String,
    pub(super) secret_access_key: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) session_token: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) ca: Option<PathBuf>,
    #[serde(skip)]
    pub(super) patience: Patience,
}

impl Bucket {
    /// Reads `BUCKET/PREFIX`. The variables are the only source of credentials.
    pub(super) fn named(place: &str, variable: &dyn Fn(&str) -> Option<String>) -> io::Result<Bucket> {
        let read =
            |key: &str| variable(key).map(|value| value.trim().to_owned()).filter(|value| !value.is_empty());
        let required = |key: &str| read(key).ok_or_else(|| invalid(format!("{key} is not set")));
        let (access_key_id, secret_access_key) =
            (required("AWS_ACCESS_KEY_ID")?, required("AWS_SECRET_ACCESS_KEY")?);
        let region = read("AWS_REGION").or_else(|| read("AWS_DEFAULT_REGION"));
        let endpoint = read("AWS_ENDPOINT_URL_S3")
            .or_else(|| read("AWS_ENDPOINT_URL"))
            .or_else(|| region.as_ref().map(|region| format!("https://s3.{region}.amazonaws.com")))
            .ok_or_else(|| invalid("neither AWS_ENDPOINT_URL nor, for Amazon S3, AWS_REGION is set"))?;
        let (name, prefix) = place.split_once('/').unwrap_or((place, ""));
        let bucket = Bucket {
            endpoint: endpoint.trim_end_matches('/').to_owned(),
            region: region.unwrap_or_else(|| DEFAULT_REGION.to_owned()),
            name: name.to_owned(),
            prefix: prefix.trim_matches('/').to_owned(),
            access_key_id,
            secret_access_key,
            session_token: read("AWS_SESSION_TOKEN"),
            ca: read("AWS_CA_BUNDLE").map(path::absolute).transpose()?,
            patience: Patience::Brief,
        };
        bucket.check().map(|()| bucket)
    }

    /// Refuses what cannot be part of a URL. The error quotes neither name nor endpoint, where people paste keys.
    pub fn check(&self) -> io::Result<()> {
        let is_plain = |text: &str| {
            text.starts_with(|c: char| c.is_ascii_alphanumeric())
                && text.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c))
        };
        if !is_plain(&self.name) || !is_plain(&self.region) {
            return Err(invalid("a bucket's name and region consist of letters, digits, dots and hyphens"));
        }
        let host = self.endpoint.strip_prefix("https://").or(self.endpoint.strip_prefix("http://"));
        if host.is_none_or(|host| host.is_empty() || host.contains(['@', '?', '#'])) {
            return Err(invalid("the endpoint must be a URL without a login, such as https://s3.example"));
        }
        if self.prefix.is_empty() { Ok(()) } else { checked(&self.prefix).map(drop) }
    }

    /// Whether the credentials expire, which rules them out for a running hub.
    pub fn is_temporary(&self) -> bool {
        self.session_token.is_some()
    }

    /// Hides the secrets, for showing.
    pub fn redact(&mut self) {
        for secret in self.session_token.iter_mut().chain([&mut self.secret_access_key]) {
            "***".clone_into(secret);
        }
    }

    /// The key of the object with this name.
    pub(super) fn key(&self, name: &str) -> String {
        if self.prefix.is_empty() { name.to_owned() } else { format!("{}/{name}", self.prefix) }
    }
}

impl fmt::Display for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "s3://{}{}{}", self.name, if self.prefix.is_empty() { "" } else { "/" }, self.prefix)
    }
}

impl fmt::Debug for Bucket {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self} at {}", self.endpoint)
    }
}
