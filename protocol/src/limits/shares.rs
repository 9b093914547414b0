//! Bounds of shares, portfolios, and a hub's folders.

limits! {
    /// An encrypted share: a presentation of the greatest size fits.
    SHARE_BYTES_MAX: usize = 800 * 1024;
    /// The encrypted status entries that stay of an ended share.
    SHARE_STATUS_BYTES_MAX: usize = 2048;
    /// How long a share lasts at most, and that of a certificate always: ten years.
    SHARE_TTL_MAX_MS: u64 = 315_576_000_000;
    /// How long the link of a portfolio lasts, unless its holder says otherwise: 90 days.
    PORTFOLIO_TTL_MS: u64 = 7_776_000_000;
    /// How long before a portfolio's link ends its holder is warned.
    PORTFOLIO_WARNING_MS: u64 = 604_800_000;
    /// How long before check links end their issuer is warned.
    CHECK_LINK_WARNING_MS: u64 = 2_592_000_000;
    /// The check links that end within this time are renewed together.
    CHECK_LINK_RENEWAL_MS: u64 = 31_536_000_000;
    /// The age of a status list at a hub from which its issuer is warned that uploads fail.
    STATUS_LIST_STALE_MS: u64 = 259_200_000;
    /// The narrative of a portfolio.
    NARRATIVE_BYTES_MAX: usize = 8 * 1024;
    /// Portfolios of one home whose links work.
    PORTFOLIOS_MAX: usize = 100;
    /// What one owner may add to a hub: about 60,000 certificates. Status lists may grow to twice that.
    FOLDER_BYTES_MAX: u64 = 256 * 1024 * 1024;
    /// Entries in one page of a folder.
    FOLDER_PAGE_MAX: usize = 4096;
    /// Changes to a folder in one order.
    UPLOADS_AT_ONCE_MAX: usize = 128;
    /// A status list at a hub.
    HOSTED_STATUS_LIST_BYTES_MAX: usize = 128 * 1024;
    /// How long a status list at a hub is valid, so that it outlasts a school's holidays: 180 days.
    HOSTED_STATUS_LIST_VALID_MS: u64 = 15_552_000_000;
    /// Status lists of one issuer that a hub mirrors or passes on.
    MIRROR_ISSUER_LISTS_MAX: usize = 32;
    /// Status lists of one hub's issuers that a hub mirrors or passes on.
    MIRROR_HUB_LISTS_MAX: usize = 2048;
    /// Their bytes, beyond which no further list is taken.
    MIRROR_HUB_BYTES_MAX: u64 = 4 * 1024 * 1024;
    /// The same for all mirrored status lists. Later versions may grow to twice that.
    MIRROR_BYTES_MAX: u64 = 128 * 1024 * 1024;
    /// Status lists in one answer to a partner.
    MIRROR_PAGE_MAX: usize = 32;
    /// Their bytes.
    MIRROR_PAGE_BYTES_MAX: usize = 512 * 1024;
    /// How long before a dated status ends its holder is warned.
    DATED_STATUS_WARNING_MS: u64 = 1_209_600_000;
    /// Requests for check pages from one address group at once.
    CHECKS_BURST: u64 = 1000;
    /// The time until that group may make one more.
    CHECKS_EVERY_MS: u64 = 100;
    /// Check pages that a site verifies at once.
    CHECKS_AT_ONCE_MAX: usize = 16;
}
