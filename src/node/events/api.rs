//! The event log, as the HTTP API and the webhook report it.

use knackmesh_protocol::time::Timestamp;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, rfc3339, schemas};
pub use crate::store::events::{Audience, EventData, EventKind};

crate::api::method::operations! {
    events,
}

impl Code {
    /// Events after the cursor have been deleted for their age or number.
    pub const CURSOR_EXPIRED: Code = Code::new("cursor_expired");
    /// The cursor names an event that a restore has lost, or one of another home.
    pub const CURSOR_UNKNOWN: Code = Code::new("cursor_unknown");
}

/// Something that happened. It names no person.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct LoggedEvent {
    /// It is never given again, and is also a cursor.
    pub id: u64,
    /// Such as `application.received`. Later versions may add types.
    #[serde(rename = "type")]
    #[schemars(with = "String")]
    pub kind: EventKind,
    /// When it was recorded.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub timestamp: Timestamp,
    #[schemars(with = "schemas::EventData")]
    pub data: EventData,
}

/// The events after a cursor.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct EventPage {
    /// Oldest first.
    pub events: Vec<LoggedEvent>,
    /// The next request's `after`. Store it even if there are no events.
    pub cursor: u64,
    /// Whether more events are waiting.
    pub has_more: bool,
}
