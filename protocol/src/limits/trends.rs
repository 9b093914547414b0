//! Bounds of the weekly counts of job postings.

limits! {
    /// Weeks for which counts of postings are kept.
    TREND_WEEKS_MAX: u32 = 260;
    /// The counts of one week, from the network or from files. Unrecognised employers may fill half of it.
    TREND_WEEK_BYTES_MAX: usize = 2 * 1024 * 1024;
    /// The part of one week's counts that one employer may fill.
    TREND_EMPLOYER_BYTES_MAX: usize = 64 * 1024;
    /// Commas and opening brackets in one file of dated job postings.
    TREND_FILE_VALUES_MAX: usize = 1_000_000;
    /// Files and folders in one import of dated job postings.
    TREND_FILES_MAX: usize = 200_000;
}
