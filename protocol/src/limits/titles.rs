//! Bounds of job titles and job queries.

limits! {
    /// A job title. Longer text is not taken for one.
    TITLE_BYTES_MAX: usize = 256;
    /// Occupations that one job title is read as.
    TITLE_OCCUPATIONS_MAX: usize = 5;
    /// Requirements of one job query.
    JOB_REQUIREMENTS_MAX: usize = 32;
    /// Words of a job query, and words of a person that are compared with them.
    JOB_WORDS_MAX: usize = 16;
    /// Own job titles in a summary's headline.
    OWN_TITLES_MAX: usize = 3;
    /// One of them, in bytes of UTF-8.
    OWN_TITLE_BYTES_MAX: usize = 64;
    /// Keywords in a summary's headline.
    KEYWORDS_MAX: usize = 12;
    /// One of them, in bytes of UTF-8.
    KEYWORD_BYTES_MAX: usize = 32;
    /// Keywords that one document offers.
    KEYWORD_OFFERS_MAX: usize = 48;
    /// Job titles that are read in one CV.
    CV_TITLES_MAX: usize = 24;
}
