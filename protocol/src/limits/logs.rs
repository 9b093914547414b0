//! The bounds of logs.

limits! {
    /// The name of a log or of a cosigner.
    LOG_NAME_BYTES_MAX: usize = 256;
    /// The state of a log with its signatures.
    LOG_NOTE_BYTES_MAX: usize = 128 * 1024;
    /// Signatures under one state of a log.
    LOG_SIGNATURES_MAX: usize = 64;
    /// Hashes of one path in a log's tree.
    LOG_PATH_MAX: usize = 63;
    /// A proof that a credential is in a log.
    LOG_PROOF_BYTES_MAX: usize = 132 * 1024;
    /// Proofs in one file.
    LOG_PROOFS_MAX: usize = 64;
    /// A state that is submitted to a cosigner, with its path.
    LOG_SUBMISSION_BYTES_MAX: usize = 132 * 1024;
    /// A policy that names cosigners.
    LOG_POLICY_BYTES_MAX: usize = 64 * 1024;
    /// Cosigners and groups in one policy.
    LOG_POLICY_NAMES_MAX: usize = 256;
    /// A publication fills a log up to a multiple of this, so that nobody counts what was issued.
    LOG_PADDING: usize = 256;
    /// How long a log goes on by what its cosigners said.
    LOG_HEARD_MS: u64 = 3600 * 1000;
    /// Entries of a log in one answer of the home that keeps it.
    LOG_PAGE: usize = 16_384;
    /// Logs of which a home remembers the newest state that it checked.
    LOGS_KNOWN_MAX: usize = 16_384;
    /// Of these, logs of which a node tells another that it meets.
    LOGS_TOLD_MAX: usize = 64;
    /// What a node passes on in a minute of logs that it does not know.
    LOG_RUMOURS_PER_MINUTE: u32 = 240;
    /// Time between the date that a credential states and its entry above which that is said.
    LOG_LATE_MS: u64 = 2_678_400_000;
    /// Entries of one log of which a cosigner keeps a copy, or that a home recovers.
    LOG_COPY_ENTRIES_MAX: u64 = 16_777_216;
    /// Entries of a copy that count as one more request against a budget.
    LOG_ENTRIES_PER_REQUEST: usize = 4_096;
    /// States of one log that a home keeps of those it checked, and as many of those it was told.
    LOG_STATES_KEPT_MAX: usize = 8;
    /// Disavowals of one log that a home keeps, each by another key.
    LOG_DISAVOWALS_MAX: usize = 8;
    /// Evidence and disavowals that a node hands another that it meets.
    LOG_TOLD_BYTES_MAX: usize = 131_072;
}
