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
    /// The text of a posted job: about ten pages.
    ADVERT_TEXT_BYTES_MAX: usize = 32_768;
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
    /// Hosted postings together get 1/N of a hub's quota of bytes.
    HOSTED_POSTINGS_PART: u64 = 4;
}
