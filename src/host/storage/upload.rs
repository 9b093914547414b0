//! One object on its way into a bucket, with at most one part in memory.

use std::io::{self, Write};

use knackmesh_protocol::limits::STORAGE_PART_BYTES;
use quick_xml::escape::partial_escape;
use rusty_s3::Method;

use super::{
    Backend,
    s3::{Request, S3, body, document, not_s3},
    taken,
};

/// Dropping it before [`Upload::finish`] has succeeded aborts the upload.
pub(super) struct Upload<'a> {
    s3: &'a S3,
    name: &'a str,
    buffer: Vec<u8>,
    /// Of the open multipart upload, or empty.
    id: String,
    /// The XML element of each part that was sent.
    parts: Vec<String>,
}

impl<'a> Upload<'a> {
    pub fn new(s3: &'a S3, name: &'a str) -> Self {
        Upload { s3, name, buffer: Vec::new(), id: String::new(), parts: Vec::new() }
    }

    pub fn finish(mut self) -> io::Result<()> {
        if self.id.is_empty() {
            let request = Request::new(Method::Put, self.name, &[]).with(&self.buffer);
            return self.s3.commit(request).and_then(body).map(drop);
        }
        self.send_part()?;
        // The first check was long ago, and the server may ignore the condition.
        if self.s3.exists(self.name)? {
            return Err(taken(self.name));
        }
        let list = format!("<CompleteMultipartUpload>{}</CompleteMultipartUpload>", self.parts.concat());
        let query = [("uploadId", self.id.as_str())];
        document(
            self.s3.commit(Request::new(Method::Post, self.name, &query).with(list.as_bytes()).slow())?,
        )?;
        self.id.clear();
        Ok(())
    }

    fn send_part(&mut self) -> io::Result<()> {
        if self.id.is_empty() {
            let begun =
                document(self.s3.call(Request::new(Method::Post, self.name, &[("uploads", "")]).with(&[]))?)?;
            Some(begun.text("UploadId"))
                .filter(|id| !id.is_empty())
                .ok_or_else(not_s3)?
                .clone_into(&mut self.id);
        }
        let number = (self.parts.len() + 1).to_string();
        let query = [("partNumber", number.as_str()), ("uploadId", self.id.as_str())];
        let mut response = self.s3.call(Request::new(Method::Put, self.name, &query).with(&self.buffer))?;
        let etag = partial_escape(response.etag.take().ok_or_else(not_s3)?);
        body(response)?;
        self.parts.push(format!("<Part><PartNumber>{number}</PartNumber><ETag>{etag}</ETag></Part>"));
        self.buffer.clear();
        Ok(())
    }
}

impl Write for Upload<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.buffer.len() == STORAGE_PART_BYTES && !bytes.is_empty() {
            self.send_part()?;
        }
        let count = bytes.len().min(STORAGE_PART_BYTES - self.buffer.len());
        self.buffer.extend_from_slice(&bytes[..count]);
        Ok(count)
    }

    /// Sends nothing: some servers require parts of one size.
    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Drop for Upload<'_> {
    fn drop(&mut self) {
        if !self.id.is_empty()
            && let Err(error) = self.s3.abort(self.name, &self.id)
        {
            tracing::debug!(%error, "an unfinished upload stays until the next clean-up");
        }
    }
}
