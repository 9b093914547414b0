//! Bounds of job titles and job queries.

limits! {
    /// A job title. Longer text is not taken for one.
    TITLE_BYTES_MAX: usize = 256;
    /// Occupations that one job title is read as.
    TITLE_OCCUPATIONS_MAX: usize = 5;
    /// Requirements of one job query.
    JOB_REQUIREMENTS_MAX: usize = 32;
}
