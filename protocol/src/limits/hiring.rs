//! The bounds of saved jobs.

limits! {
    /// Saved jobs of one home.
    SAVED_JOBS_MAX: usize = 200;
    /// Matches that one saved job keeps: the best.
    SAVED_JOB_MATCHES_MAX: usize = 500;
    /// A saved job with the text of its advert, as JSON.
    SAVED_JOB_BYTES_MAX: usize = 262_144;
}
