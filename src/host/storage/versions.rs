//! What a bucket with versioning keeps of deleted objects. They hold data that members have erased.

use std::io::{self, ErrorKind};

use knackmesh_protocol::limits::STORAGE_LIST_PAGES_MAX;
use rusty_s3::Method;

use super::{
    OWN, PROBE,
    outage::is_outage,
    s3::{Object, Request, S3, document, not_s3},
    xml::Element,
};

#[derive(Default)]
struct Leftovers {
    versions: Vec<Object>,
    markers: Vec<Object>,
}

/// Deletes all that is not the current version of a hub's object.
pub(super) fn remove_old(s3: &S3) -> io::Result<()> {
    let remove = |start: &str| -> io::Result<()> {
        let Leftovers { versions, markers } = list(s3, start)?;
        // The markers go last, since a version without its marker would be current again.
        s3.remove_objects(&versions)?;
        s3.remove_objects(&markers)
    };
    [OWN, PROBE].into_iter().try_for_each(remove).map_err(|error| {
        if is_outage(&error) {
            return error;
        }
        io::Error::other(format!(
            "the bucket keeps old versions, and with them erased data; let the access key list and delete versions, and turn Object Lock off: {error}"
        ))
    })
}

fn list(s3: &S3, start: &str) -> io::Result<Leftovers> {
    let (prefix, mut found) = (s3.key(start), Leftovers::default());
    let mut after = (String::new(), String::new());
    for _ in 0..STORAGE_LIST_PAGES_MAX {
        let mut query = vec![("key-marker", after.0.as_str()), ("version-id-marker", after.1.as_str())];
        query.retain(|(_, value)| !value.is_empty());
        query.extend([("versions", ""), ("prefix", prefix.as_str())]);
        let page = match s3.call(Request::new(Method::Get, "", &query)).and_then(document) {
            // A server without versions refuses or ignores the question, and a key needs no such right where there are none.
            Err(error) if error.kind() == ErrorKind::Unsupported && after.0.is_empty() => return Ok(found),
            Err(error) if !is_outage(&error) && !s3.has_shown_versions() => return Ok(Leftovers::default()),
            Ok(page) if page.name == "ListBucketResult" => return Ok(found),
            page => page?,
        };
        let own = |entry: &Element| {
            let name = format!("{start}{}", entry.text("Key").strip_prefix(&prefix)?);
            let version = Some(entry.text("VersionId").to_owned());
            (is_own(&name) && !entry.text("VersionId").is_empty()).then_some(Object { name, version })
        };
        found
            .versions
            .extend(page.all("Version").filter(|one| one.text("IsLatest") == "false").filter_map(own));
        found.markers.extend(page.all("DeleteMarker").filter_map(own));
        let next = (page.text("NextKeyMarker").to_owned(), page.text("NextVersionIdMarker").to_owned());
        if page.text("IsTruncated") == "false" {
            return Ok(found);
        } else if next.0.is_empty() || next == after {
            return Err(not_s3());
        }
        after = next;
    }
    Err(io::Error::other("the list of versions does not end"))
}

/// A version is gone for good, so `hub-notes.txt` must not pass for a hub's `hub-XXXXXXXX-`.
fn is_own(name: &str) -> bool {
    let id = name.strip_prefix(OWN).and_then(|rest| rest.split_once('-')).map(|(id, _)| id);
    name.starts_with(PROBE) || id.is_some_and(|id| id.len() == 8 && id.bytes().all(|b| b.is_ascii_hexdigit()))
}
