//! Bounds of applications to posted jobs, and of their adverts.

limits! {
    /// Applications that an employer's home holds. Half of `INQUIRIES_MAX`, so that a flood leaves room for its own inquiries.
    APPLICANTS_MAX: usize = 5_000;
    /// Own applications that a home remembers. The oldest that is no longer waiting makes room.
    APPLICATIONS_MAX: usize = 1_000;
    /// Own applications that wait to be sent. Each may hold a CV.
    APPLICATIONS_WAITING_MAX: usize = 100;
    /// How long an application is retried.
    APPLICATION_DELIVERY_MS: u64 = 2_592_000_000;
    /// The shortest period for which an employer can choose to keep applications after a job has closed.
    KEEP_DAYS_MIN: u32 = 30;
    /// How long before an erasure recruiters are warned.
    RETENTION_WARNING_MS: u64 = 1_209_600_000;
    /// How long before its erasure an open application is closed.
    RETENTION_CLOSING_MS: u64 = 3_600_000;
    /// How far ahead a member can have a mailbox kept or a sender a message, and how long a hub watches a conversation.
    MAILBOX_KEPT_MAX_MS: u64 = 34_560_000_000;
    /// E-mails about one application to the unconfirmed address in it.
    APPLICANT_MAILS_MAX: u32 = 10;
    /// How long such an e-mail is retried, and a recruiter is reminded to write to that address.
    UNREACHED_NOTICE_MS: u64 = 604_800_000;
    /// How long an issuer's e-mail about a result or a certificate's status is retried.
    ISSUER_NOTICE_TTL_MS: u64 = 2_592_000_000;
    /// The text of a posted job: about ten pages.
    ADVERT_TEXT_BYTES_MAX: usize = 32_768;
    /// Bytes of an advert's own words for one requirement.
    WORDING_BYTES_MAX: usize = 60;
    /// Bytes of the pay as an advert words it.
    PAY_WORDING_BYTES_MAX: usize = 80;
    /// The text of a search for jobs.
    JOB_SEARCH_BYTES_MAX: usize = 256;
    /// How far a job may be from a town that such a search names.
    JOB_SEARCH_TOWN_KM: u32 = 15;
    /// Jobs in each list of a hub's answer to such a search.
    JOB_SEARCH_MARKS_MAX: usize = 20_000;
    /// Views that a job board remembers, so that a reload does not count. It then forgets them all.
    BOARD_VIEWS_REMEMBERED_MAX: usize = 100_000;
    /// Texts of others' postings that a home keeps. The oldest makes room.
    FETCHED_ADVERTS_MAX: usize = 200;
    /// Adverts at which a hub stops caching those of postings that it does not host.
    HUB_ADVERTS_MAX: usize = 10_000;
    /// A hub's requests for adverts that are under way at once.
    HUB_ADVERT_FETCHES_MAX: usize = 8;
    /// The time between its first two requests for one advert. It doubles up to `HUB_RELAY_RETRY_MAX_MS`.
    HUB_ADVERT_RETRY_MIN_MS: u64 = 5_000;
    /// Postings and tombstones that a hub looks at for one page of its list.
    HUB_POSTINGS_PAGE_MAX: usize = 256;
    /// Jobs of one partner on a hub's board.
    PARTNER_JOBS_MAX: usize = 2048;
    /// The longest pause between two readings of a partner's board, while that partner has postings.
    PARTNER_BOARD_EVERY_MS: u64 = 15 * 60 * 1000;
    /// For how long the jobs of a partner that does not answer stay on the board.
    PARTNER_BOARD_SILENCE_MS: u64 = 24 * 3600 * 1000;
    /// Jobs that a hub suggests to a member at once.
    SUGGESTED_JOBS_MAX: usize = 24;
    /// Occupations whose jobs a member asks for at once.
    SUGGESTED_OCCUPATIONS_MAX: usize = 64;
    /// The words of a job alert.
    ALERT_WORDS_BYTES_MAX: usize = 100;
    /// The time until a new job alert is first due: one day.
    ALERT_FIRST_MS: u64 = 86_400_000;
    /// The time until it is due again: one week.
    ALERT_EVERY_MS: u64 = 604_800_000;
    /// The newest matching jobs that a hub looks at for one alert.
    ALERT_MATCHES_MAX: usize = 200;
    /// Jobs that one e-mail names.
    ALERT_JOBS_MAX: usize = 10;
    /// Reported jobs that a hub remembers for one alert.
    ALERT_REPORTED_MAX: usize = 1000;
    /// Hosted postings together get 1/N of a hub's quota of bytes.
    HOSTED_POSTINGS_PART: u64 = 4;
    /// Job feeds that a hub reads.
    FEEDS_MAX: usize = 200;
    /// Jobs that a hub lists from feeds and for its operator.
    OUTSIDE_JOBS_MAX: usize = 5000;
    /// The time between two readings of a feed.
    FEED_EVERY_MS: u64 = 86_400_000;
    /// How long fetching a feed may take.
    FEED_TIMEOUT_MS: u64 = 45_000;
    /// How long a feed must stay empty before its jobs close.
    FEED_EMPTY_MS: u64 = 3 * 86_400_000;
}
