//! The event log, for systems that poll.

use std::num::NonZeroUsize;

use super::input::{Page, query_parameters};
use crate::{
    api::{Error, events::EventPage},
    client::Client,
};

query_parameters! {
    struct Poll {
        /// The `cursor` of the last response, or an event's `id`. Without it, the oldest event comes first.
        after: Option<u64>,
        /// The most events to return. Default and maximum: 256.
        limit: Option<NonZeroUsize>,
    }
}

pub(super) async fn poll(client: Client, Poll { after, limit }: Poll) -> Result<EventPage, Error> {
    client.poll_events(after, limit.map_or(Page::ROWS, |limit| limit.get().min(Page::ROWS))).await
}
