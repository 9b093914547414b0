//! One object on its way out of a bucket. It ends only where the object does: an answer that is cut is resumed.

use std::io::{self, Read};

use rusty_s3::Method;

use super::{
    outage::cut,
    s3::{Request, S3, accepted, not_s3},
};

pub(super) struct Download {
    s3: S3,
    name: String,
    etag: Option<String>,
    /// Of the object, once the server has stated it.
    length: Option<u64>,
    offset: u64,
    /// `None` after a fault.
    body: Option<Box<dyn Read + Send>>,
}

impl Download {
    pub fn begin(s3: &S3, name: &str) -> io::Result<Self> {
        let first = s3.patience().retry(|| accepted(s3.send(Request::new(Method::Get, name, &[]))?, name))?;
        Ok(Download {
            s3: s3.clone(),
            name: name.to_owned(),
            etag: first.etag,
            length: first.length,
            offset: 0,
            body: Some(first.body),
        })
    }

    fn read_once(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let mut body = match self.body.take() {
            Some(body) => body,
            None => self.resume()?,
        };
        let count = body.read(buffer).map_err(cut)?;
        // Without a stated length, only a request for the rest tells the end from a closed connection.
        if count == 0 && self.length != Some(self.offset) {
            return Err(cut("it ended early"));
        }
        self.offset += count as u64;
        self.body = Some(body);
        Ok(count)
    }

    fn resume(&mut self) -> io::Result<Box<dyn Read + Send>> {
        let range = format!("bytes={}-", self.offset);
        let rest = self.s3.send(Request::new(Method::Get, &self.name, &[]).range(&range))?;
        if rest.status == 416 && self.length.is_none_or(|length| length == self.offset) {
            self.length = Some(self.offset);
            return Ok(Box::new(io::empty()));
        }
        let rest = accepted(rest, &self.name)?;
        if rest.etag != self.etag {
            return Err(io::Error::other("it was replaced during the download"));
        }
        let start = format!("bytes {}-", self.offset);
        self.length = match &rest.range {
            None if self.offset == 0 => rest.length,
            Some(range) if range.starts_with(&start) => {
                range.rsplit_once('/').and_then(|(_, length)| length.parse().ok())
            }
            _ => return Err(not_s3()),
        };
        Ok(rest.body)
    }
}

impl Read for Download {
    /// Each byte that arrives renews the patience.
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if buffer.is_empty() {
            return Ok(0);
        }
        let patience = self.s3.patience();
        patience.retry(|| self.read_once(buffer))
    }
}
