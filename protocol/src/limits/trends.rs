//! Bounds of the weekly counts of job postings.

limits! {
    /// Weeks for which counts of postings are kept.
    TREND_WEEKS_MAX: u32 = 260;
    /// The counts of one week, from one source. Unrecognised employers may fill half of it.
    TREND_WEEK_BYTES_MAX: usize = 2 * 1024 * 1024;
    /// The part of one week's counts that one employer may fill.
    TREND_EMPLOYER_BYTES_MAX: usize = 64 * 1024;
    /// Commas and opening brackets in one file of dated job postings.
    TREND_FILE_VALUES_MAX: usize = 1_000_000;
    /// Files and folders in one import of dated job postings.
    TREND_FILES_MAX: usize = 200_000;
    /// Weeks after a job was last listed in which a hub takes one with its employer, title and town for the same.
    TREND_REPOST_WEEKS: u32 = 4;
    /// Skills in a hub's report, and occupations in it.
    TREND_ROWS_MAX: usize = 256;
    /// Points in a chart. A quarter of a year has one for each week.
    TREND_INTERVALS_MAX: usize = 13;
    /// Reports that a hub caches.
    TREND_REPORTS_CACHED_MAX: usize = 128;
    /// A hub spends at most one part in so many of its time on computing reports.
    TREND_WORK_DIVISOR: u32 = 10;
    /// The time that it may spend ahead of that share.
    TREND_WORK_BURST_MS: u64 = 3000;
}
