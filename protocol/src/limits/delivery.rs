//! Bounds of delivery and erasure.

limits! {
    /// How far ahead the clock of the other party to an invitation may be.
    INVITATION_CLOCK_SKEW_MAX_MS: u64 = 24 * 3600 * 1000;
    /// A request about a conversation, a posting, a credential or a series counts as one more request against the rate limit for so many bytes.
    BYTES_PER_REQUEST: usize = 64 * 1024;
    /// Erasure events that wait for the webhook.
    ERASURE_EVENTS_MAX: usize = 12_000;
    /// Events that a home's event log keeps.
    EVENTS_MAX: usize = 200_000;
    /// How long the event log keeps an event.
    EVENT_TTL_MS: u64 = 7_776_000_000;
}
