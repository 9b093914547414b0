//! Bounds of job titles and job queries.

limits! {
    /// Requirements of one job query.
    JOB_REQUIREMENTS_MAX: usize = 32;
    /// Words of a job query, and words of a person that are compared with them.
    JOB_WORDS_MAX: usize = 16;
    /// The words of a job query that count, each with its weight and two separators.
    JOB_WORDS_BYTES_MAX: usize = 233;
    /// Titles of a job query: as it was typed, and in English.
    JOB_TITLES_MAX: usize = 2;
    /// Further skills and occupations by which a job query finds candidates.
    JOB_REACH_MAX: usize = 188;
}
