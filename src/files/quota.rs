//! What may still be read from one file, whichever archives, attachments and lists it is spread over.

use knackmesh_protocol::{
    credential::{
        Credential,
        import::{Form, ImportError, Opened},
    },
    limits::{ARCHIVE_BYTES_MAX, ARCHIVE_MEMBERS_MAX, BUNDLE_MEMORY_BYTES_MAX, BUNDLED_MAX},
};
use serde_json::{Map, Value};

use super::{Part, unchecked::PAST_LIMIT};

/// The smallest allocation of an array or an object.
const CONTAINER_BYTES: usize = 4 * size_of::<Value>();

/// What has been used. The part that exceeds a limit is reported as [`PAST_LIMIT`], and reading stops there.
#[derive(Default)]
pub(super) struct Quota {
    credentials: usize,
    members: usize,
    unpacked_bytes: usize,
    memory_bytes: usize,
}

impl Quota {
    pub fn is_exceeded(&self) -> bool {
        self.credentials > BUNDLED_MAX
            || self.members > ARCHIVE_MEMBERS_MAX
            || self.unpacked_bytes > ARCHIVE_BYTES_MAX
            || self.memory_bytes > BUNDLE_MEMORY_BYTES_MAX
    }

    /// Counts a member of an archive or an attachment.
    pub fn member(&mut self, bytes: usize) -> Result<(), ImportError> {
        self.members += 1;
        self.unpacked_bytes += bytes;
        if self.is_exceeded() { Err(PAST_LIMIT) } else { Ok(()) }
    }

    /// Counts something that was parsed.
    pub fn part(&mut self, place: Option<String>, opened: Result<Opened, ImportError>) -> Part {
        let part = Part { place, opened };
        self.credentials += usize::from(!part.is_cv());
        self.memory_bytes += part.opened.as_ref().map_or(0, memory);
        if self.is_exceeded() { Part { opened: Err(PAST_LIMIT), ..part } } else { part }
    }
}

fn memory(opened: &Opened) -> usize {
    let parsed = |one: &Credential| object_bytes(one.document()).max(object_bytes(one.statements()));
    opened.text.len()
        + match &opened.form {
            Form::Credential(credential) => parsed(credential),
            Form::LearnerRecord(record, _) => (**record).as_ref().map_or(0, parsed),
            _ => 0,
        }
}

fn object_bytes(object: &Map<String, Value>) -> usize {
    CONTAINER_BYTES
        + object
            .iter()
            .map(|(key, value)| size_of::<String>() + key.len() + value_bytes(value))
            .sum::<usize>()
}

fn value_bytes(value: &Value) -> usize {
    size_of::<Value>()
        + match value {
            Value::String(text) => text.len(),
            Value::Array(items) => CONTAINER_BYTES + items.iter().map(value_bytes).sum::<usize>(),
            Value::Object(object) => object_bytes(object),
            _ => 0,
        }
}
