//! The bounds of logs.

limits! {
    /// A publication fills a log up to a multiple of this, so that nobody counts what was issued.
    LOG_PADDING: usize = 256;
    /// How long a log goes on by what its cosigners said.
    LOG_HEARD_MS: u64 = 3600 * 1000;
    /// Logs of which a home remembers the newest state that it checked.
    LOGS_KNOWN_MAX: usize = 16_384;
    /// What a node passes on in a minute of logs that it does not know.
    LOG_RUMOURS_PER_MINUTE: u32 = 240;
    /// Entries of one log of which a cosigner keeps a copy, or that a home recovers.
    LOG_COPY_ENTRIES_MAX: u64 = 16_777_216;
    /// States of one log that a home keeps of those it checked, and as many of those it was told.
    LOG_STATES_KEPT_MAX: usize = 8;
    /// Disavowals of one log that a home keeps, each by another key.
    LOG_DISAVOWALS_MAX: usize = 8;
    /// Evidence and disavowals that a node hands another that it meets.
    LOG_TOLD_BYTES_MAX: usize = 131_072;
}
