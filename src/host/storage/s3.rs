//! Objects in an S3-compatible bucket. rusty-s3 signs the URLs, which are secrets: no error quotes one.

use std::{
    io::{self, ErrorKind, Read, Write},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering::Relaxed},
    },
    time::{Duration, SystemTime},
};

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{
    limits::{
        HUB_BACKUP_EVERY_MS, STORAGE_ASSEMBLY_MS, STORAGE_LIST_PAGES_MAX, STORAGE_STALL_MS,
        STORAGE_XML_BYTES_MAX,
    },
    text::shown,
    time::Timestamp,
};
use md5::{Digest, Md5};
use quick_xml::escape::escape;
use rusty_s3::{Method, UrlStyle, signing::sign};

use super::{
    Backend, Bucket, OWN,
    download::Download,
    missing,
    outage::{Patience, cut, outage},
    taken,
    upload::Upload,
    versions,
    xml::Element,
};
use crate::{
    clock::now,
    fetch::{Session, Streamed},
};

/// The clock skew that Amazon S3 tolerates.
const SIGNATURE_VALID_SECONDS: u64 = 900;
/// S3 takes 1,000, which a slow server does not delete within the timeout.
const DELETED_AT_ONCE: usize = 250;

/// Its clones share their connections.
#[derive(Clone)]
pub(super) struct S3 {
    bucket: Bucket,
    urls: rusty_s3::Bucket,
    session: Arc<Session>,
    rejects_conditions: Arc<AtomicBool>,
    shows_versions: Arc<AtomicBool>,
}

/// What is to be deleted.
pub(super) struct Object {
    pub name: String,
    pub version: Option<String>,
}

#[derive(Clone, Copy)]
pub(super) struct Request<'a> {
    method: Method,
    /// Of the object; empty for the bucket itself.
    name: &'a str,
    query: &'a [(&'a str, &'a str)],
    header: Option<(&'a str, &'a str)>,
    body: Option<&'a [u8]>,
    stall_ms: u64,
}

impl<'a> Request<'a> {
    pub fn new(method: Method, name: &'a str, query: &'a [(&'a str, &'a str)]) -> Self {
        Request { method, name, query, header: None, body: None, stall_ms: STORAGE_STALL_MS }
    }

    pub fn with(self, body: &'a [u8]) -> Self {
        Request { body: Some(body), ..self }
    }

    pub fn range(self, range: &'a str) -> Self {
        Request { header: Some(("range", range)), ..self }
    }

    /// For a server that is silent while it joins the parts of an object.
    pub fn slow(self) -> Self {
        Request { stall_ms: STORAGE_ASSEMBLY_MS, ..self }
    }
}

impl S3 {
    pub fn new(bucket: &Bucket) -> io::Result<S3> {
        bucket.check()?;
        let endpoint = bucket.endpoint.trim_end_matches('/');
        // Amazon deprecates paths, but its certificate covers no name with a dot.
        let is_virtual = endpoint.ends_with(".amazonaws.com") && !bucket.name.contains('.');
        let style = if is_virtual { UrlStyle::VirtualHost } else { UrlStyle::Path };
        let base = url::Url::parse(&format!("{endpoint}/")).map_err(io::Error::other)?;
        let urls = rusty_s3::Bucket::new(base, style, bucket.name.clone(), bucket.region.clone())
            .map_err(io::Error::other)?;
        let session = Arc::new(Session::new(urls.base_url().as_str(), bucket.ca.clone())?);
        let (rejects_conditions, shows_versions) = (Arc::default(), Arc::default());
        Ok(S3 { bucket: bucket.clone(), urls, session, rejects_conditions, shows_versions })
    }

    pub fn key(&self, name: &str) -> String {
        self.bucket.key(name)
    }

    pub fn patience(&self) -> Patience {
        self.bucket.patience
    }

    /// Whether an answer has named a version. That needs no permission, unlike asking for the bucket's settings.
    pub fn has_shown_versions(&self) -> bool {
        self.shows_versions.load(Relaxed)
    }

    /// Makes a request that is safe to repeat and has a short answer, and returns its successful response.
    pub fn call(&self, request: Request<'_>) -> io::Result<Streamed> {
        accepted(self.send_with_retries(request)?, request.name)
    }

    /// Makes the request by which an object appears, unless it exists. It is not retried, since a second attempt could
    /// mistake the first for another writer.
    pub fn commit(&self, request: Request<'_>) -> io::Result<Streamed> {
        if self.rejects_conditions.load(Relaxed) {
            return accepted(self.send(request)?, request.name);
        }
        match accepted(self.send(Request { header: Some(("if-none-match", "*")), ..request })?, request.name)
        {
            Err(error) if error.kind() == ErrorKind::Unsupported => {
                accepted(self.send(request)?, request.name)
                    .inspect(|_| self.rejects_conditions.store(true, Relaxed))
            }
            response => response,
        }
    }

    pub fn abort(&self, name: &str, upload: &str) -> io::Result<()> {
        self.call(Request::new(Method::Delete, name, &[("uploadId", upload)])).and_then(body).map(drop)
    }

    pub fn remove_objects(&self, objects: &[Object]) -> io::Result<()> {
        objects.chunks(DELETED_AT_ONCE).try_for_each(|objects| match self.remove_at_once(objects) {
            Err(error) if error.kind() == ErrorKind::Unsupported => {
                objects.iter().try_for_each(|object| self.remove_one(object))
            }
            removed => removed,
        })
    }

    /// The body is read too, so that an answer that is cut is asked for again.
    fn send_with_retries(&self, request: Request<'_>) -> io::Result<Streamed> {
        self.patience().retry(|| {
            let mut response = self.send(request)?;
            if is_busy(response.status) {
                return accepted(response, request.name);
            }
            response.body = Box::new(io::Cursor::new(short(&mut response.body)?));
            Ok(response)
        })
    }

    pub fn send(&self, request: Request<'_>) -> io::Result<Streamed> {
        let Bucket { endpoint, region, access_key_id, secret_access_key, session_token, .. } = &self.bucket;
        let url = match request.name {
            "" => self.urls.base_url().clone(),
            name => self.urls.object_url(&self.bucket.key(name)).map_err(io::Error::other)?,
        };
        // Bulk deletion and buckets with Object Lock require the digest. It also puts the body under the signature.
        let digest = request.body.map(|body| STANDARD.encode(Md5::digest(body)));
        let mut headers = Vec::from_iter(digest.as_deref().map(|digest| ("content-md5", digest)));
        headers.extend(request.header);
        headers.sort_unstable();
        let mut query = request.query.to_vec();
        query.sort_unstable();
        let Ok(date) = SystemTime::now().try_into() else { return Err(io::Error::other(WRONG_CLOCK)) };
        let url = sign(
            &date,
            request.method,
            url,
            access_key_id,
            secret_access_key,
            session_token.as_deref(),
            region,
            SIGNATURE_VALID_SECONDS,
            query.iter().copied(),
            headers.iter().copied(),
        );
        let stall = Duration::from_millis(request.stall_ms);
        let sent = self.session.send(request.method.to_str(), url.as_str(), &headers, request.body, stall);
        let response = sent.map_err(|error| match error.kind() {
            // TLS has refused the server, which no second attempt changes.
            ErrorKind::InvalidData => io::Error::other(format!("{endpoint}: {error}")),
            _ => outage(format!("{endpoint}: {error}")),
        })?;
        self.shows_versions.fetch_or(response.version.as_deref().is_some_and(|id| id != "null"), Relaxed);
        Ok(response)
    }

    fn remove_at_once(&self, objects: &[Object]) -> io::Result<()> {
        let element = |Object { name, version }: &Object| {
            let version = version.as_deref().map(|id| format!("<VersionId>{}</VersionId>", escape(id)));
            format!("<Object><Key>{}</Key>{}</Object>", escape(self.key(name)), version.unwrap_or_default())
        };
        let list =
            format!("<Delete><Quiet>true</Quiet>{}</Delete>", String::from_iter(objects.iter().map(element)));
        let result =
            document(self.call(Request::new(Method::Post, "", &[("delete", "")]).with(list.as_bytes()))?)?;
        let failed =
            result.all("Error").find(|error| !matches!(error.text("Code"), "NoSuchKey" | "NoSuchVersion"));
        failed.map_or(Ok(()), |error| Err(refusal(200, error)))
    }

    fn remove_one(&self, object: &Object) -> io::Result<()> {
        let query = Vec::from_iter(object.version.as_deref().map(|id| ("versionId", id)));
        match self.call(Request::new(Method::Delete, &object.name, &query)) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            response => response.and_then(body).map(drop),
        }
    }
}

impl Backend for S3 {
    fn list(&self, folder: &str) -> io::Result<Vec<String>> {
        let prefix = self.bucket.key(folder) + if folder.is_empty() { "" } else { "/" };
        let (mut names, mut token) = (Vec::new(), String::new());
        for _ in 0..STORAGE_LIST_PAGES_MAX {
            let mut query = vec![
                ("list-type", "2"),
                ("delimiter", "/"),
                ("prefix", prefix.as_str()),
                ("continuation-token", token.as_str()),
            ];
            query.retain(|(_, value)| !value.is_empty());
            let page = document(self.call(Request::new(Method::Get, "", &query))?)?;
            let listed = page.all("Contents").filter_map(|object| object.text("Key").strip_prefix(&prefix));
            names.extend(listed.map(str::to_owned));
            match (page.text("IsTruncated"), page.text("NextContinuationToken")) {
                ("false", _) => return Ok(names),
                (_, next) if next.is_empty() || next == token => return Err(not_s3()),
                (_, next) => next.clone_into(&mut token),
            }
        }
        Err(io::Error::other("the list of objects does not end"))
    }

    /// Not by HEAD, whose response cannot say why it failed, nor whether the object or the bucket is missing.
    fn exists(&self, name: &str) -> io::Result<bool> {
        let response = self.send_with_retries(Request::new(Method::Get, name, &[]).range("bytes=0-0"))?;
        let is_empty = response.status == 416;
        match accepted(response, name).and_then(body) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(false),
            Err(error) if !is_empty => Err(error),
            _ => Ok(true),
        }
    }

    fn read(&self, name: &str) -> io::Result<Box<dyn Read + Send>> {
        Ok(Box::new(Download::begin(self, name)?))
    }

    fn remove(&self, names: &[String]) -> io::Result<()> {
        let object = |name: &String| Object { name: name.clone(), version: None };
        self.remove_objects(&Vec::from_iter(names.iter().map(object)))
    }

    fn create(&self, name: &str, write: &mut dyn FnMut(&mut dyn Write) -> io::Result<()>) -> io::Result<()> {
        let mut upload = Upload::new(self, name);
        write(&mut upload)?;
        upload.finish()
    }

    /// Takes one page of uploads; the next call takes the rest.
    fn remove_partial(&self) -> io::Result<()> {
        versions::remove_old(self)?;
        let own = self.bucket.key(OWN);
        let response = self.send_with_retries(Request::new(
            Method::Get,
            "",
            &[("uploads", ""), ("prefix", own.as_str())],
        ))?;
        // Not every server lists uploads, and not every key may.
        if matches!(response.status, 400..=405 | 501) {
            return Ok(());
        }
        let uploads = document(accepted(response, "")?)?;
        for upload in uploads.all("Upload") {
            let begun = upload.text("Initiated").parse::<Timestamp>();
            if let Some(rest) = upload.text("Key").strip_prefix(&own)
                && begun.is_ok_and(|begun| now().since_ms(begun) > HUB_BACKUP_EVERY_MS)
                && !upload.text("UploadId").is_empty()
            {
                self.abort(&format!("{OWN}{rest}"), upload.text("UploadId"))?;
            }
        }
        Ok(())
    }
}

pub(super) fn body(mut response: Streamed) -> io::Result<Vec<u8>> {
    short(&mut response.body)
}

fn short(body: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    body.take(STORAGE_XML_BYTES_MAX as u64).read_to_end(&mut bytes).map_err(cut)?;
    Ok(bytes)
}

/// S3 fails some requests in normal operation, and asks clients to repeat them.
fn is_busy(status: u16) -> bool {
    matches!(status, 408 | 429 | 500 | 502..=504)
}

/// The XML of a successful response. A slow operation reports its failure there, after the status 200.
pub(super) fn document(response: Streamed) -> io::Result<Element> {
    let root = Element::parse(&body(response)?).ok_or_else(not_s3)?;
    if root.name == "Error" { Err(refusal(200, &root)) } else { Ok(root) }
}

pub(super) fn not_s3() -> io::Error {
    io::Error::other("the endpoint does not answer as an S3 server does")
}

pub(super) fn accepted(response: Streamed, name: &str) -> io::Result<Streamed> {
    let status = response.status;
    if (200..300).contains(&status) {
        return Ok(response);
    }
    let error = Element::parse(&body(response)?).unwrap_or_default();
    Err(match (status, error.text("Code")) {
        (404, "NoSuchKey") if !name.is_empty() => missing(name),
        (412, _) => taken(name),
        _ => refusal(status, &error),
    })
}

const WRONG_CLOCK: &str = "this machine's clock differs from the storage server's";

/// Says what an operator must correct.
pub(super) fn refusal(status: u16, error: &Element) -> io::Error {
    let (code, message, region) = (error.text("Code"), error.text("Message"), error.text("Region"));
    // With signed URLs, a wrong clock or region has no code of its own.
    let says = |phrases: &[&str]| phrases.iter().any(|phrase| message.contains(*phrase));
    let is_skewed = says(&["Request has expired", "not yet valid", "not valid yet", "request time"]);
    let label = if code.is_empty() { format!("HTTP {status}") } else { shown(code) };
    if is_busy(status) {
        let said = if message.is_empty() || says(&["X-Amz-"]) {
            String::new()
        } else {
            format!(": {}", shown(message))
        };
        return outage(format!("the server is busy or failing{said} ({label})"));
    }
    let cause = match code {
        "NoSuchBucket" => "the bucket does not exist".to_owned(),
        "InvalidAccessKeyId" => "the server does not know the access key ID".to_owned(),
        "SignatureDoesNotMatch" => "the secret access key is wrong".to_owned(),
        "ExpiredToken" | "InvalidToken" => "the session token is invalid or has expired".to_owned(),
        _ if code == "RequestTimeTooSkewed" || is_skewed => WRONG_CLOCK.to_owned(),
        "AccessDenied" => {
            "the access key lacks a permission: it must list, read, write and delete".to_owned()
        }
        _ if says(&["region"]) && !region.is_empty() => {
            format!("the bucket is in the region {}", shown(region))
        }
        _ if says(&["region"]) || (300..400).contains(&status) => {
            "the region or the endpoint is wrong".to_owned()
        }
        _ if message.is_empty() || says(&["X-Amz-"]) => "the server refused the request".to_owned(),
        _ => shown(message),
    };
    let is_unsupported = matches!(status, 405 | 501)
        || matches!(code, "NotImplemented" | "InvalidArgument" | "InvalidRequest");
    let kind = if is_unsupported { ErrorKind::Unsupported } else { ErrorKind::Other };
    io::Error::new(kind, format!("{cause} ({label})"))
}
