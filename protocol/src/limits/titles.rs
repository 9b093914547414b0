//! Bounds of job titles and job queries.

limits! {
    /// Requirements of one job query.
    JOB_REQUIREMENTS_MAX: usize = 32;
    /// Words of a job query, and words of a person that are compared with them.
    JOB_WORDS_MAX: usize = 16;
}
