//! A hub's directory, reports to its operator, and licence checks.

limits! {
    /// A signed directory.
    DIRECTORY_BYTES_MAX: usize = 1000 * 1024;
    /// Confirmed and invited organisations in a directory.
    DIRECTORY_ORGANISATIONS_MAX: usize = 1500;
    /// Barred DIDs in a directory. The hub itself keeps refusing older ones.
    DIRECTORY_BARRED_MAX: usize = 2000;
    /// Digests of removed postings in a directory, likewise.
    DIRECTORY_REMOVED_MAX: usize = 4000;
    /// The encoded trust list in a directory.
    DIRECTORY_ISSUERS_BYTES_MAX: usize = 100 * 1024;
    /// An organisation's domain in a directory.
    DIRECTORY_DOMAIN_BYTES_MAX: usize = 100;
    /// Partners that a directory names, and that a phone reads whole.
    DIRECTORY_PARTNERS_MAX: usize = 6;
    /// Hubs that one hub follows, directly or through partners.
    PARTNERS_MAX: usize = 200;
    /// Hubs that wait for an operator's agreement.
    PARTNER_REQUESTS_MAX: usize = 100;
    /// Such requests from one address group in a day.
    PARTNER_REQUESTS_PER_DAY: u32 = 60;
    /// E-mails to an operator about such requests in a day.
    PARTNER_REQUEST_MAILS_PER_DAY: u32 = 5;
    /// Addresses of one partner that a hub keeps dialling between two starts.
    PARTNER_ADDRESSES_MAX: usize = 32;
    /// How long a hub keeps a request that is not repeated.
    PARTNER_REQUEST_TTL_MS: u64 = 2_592_000_000;
    /// Between two greetings of a partner that reports its changes.
    PARTNER_GREETING_MS: u64 = 21_600_000;
    /// Between two greetings of any other partner.
    PARTNER_POLL_MS: u64 = 600_000;
    /// After how long without contact a partner counts as silent.
    PARTNER_SILENCE_MS: u64 = 86_400_000;
    /// A signed manifest.
    MANIFEST_BYTES_MAX: usize = 512 * 1024;
    /// Replaced keys in a manifest, the latest ones.
    MANIFEST_SUCCESSORS_MAX: usize = 1000;
    /// How long a directory counts.
    DIRECTORY_TTL_MS: u64 = 5_184_000_000;
    /// The age at which a hub signs an unchanged directory again.
    DIRECTORY_RENEWAL_MS: u64 = 604_800_000;
    /// How long a partner's directory counts for its issuers and bars: until status lists of its last week have expired.
    ENDED_DIRECTORY_TTL_MS: u64 = 16_156_800_000;
    /// A hub's signed list of the hubs whose lists it passes on.
    FEDERATION_BYTES_MAX: usize = 32 * 1024;
    /// Issuers that a follower takes from all directories. The rest of its trust list is for its own entries.
    FEDERATION_ISSUERS_MAX: usize = 8000;
    /// Hash prefixes in one request for excerpts.
    EXCERPT_PREFIXES_MAX: usize = 512;
    /// Connected hubs outside the federation whose directories a hub passes on.
    OUTSIDE_HUBS_MAX: usize = 16;
    /// The directory of such a hub.
    OUTSIDE_DIRECTORY_BYTES_MAX: usize = 128 * 1024;
    /// Keys that a hub remembers for one organisation.
    ORGANISATION_KEYS_MAX: usize = 16;
    /// Conversations that one organisation introduces at a hub in a day.
    INTRODUCTIONS_PER_DAY: u32 = 5000;
    /// Once-proven domains that a hub remembers for one organisation: the first ones.
    ORGANISATION_DOMAINS_MAX: usize = 16;
    /// An encoded report, with the signed item.
    REPORT_BYTES_MAX: usize = 64 * 1024;
    /// A reporter's note, and an operator's reason.
    REASON_BYTES_MAX: usize = 2000;
    /// Open cases of one queue: members' reports, visitors' reports, organisations' requests, licence checks.
    CASES_OPEN_MAX: usize = 1000;
    /// Cases that one member, employer or address group opens in a day.
    CASES_PER_DAY: u32 = 20;
    /// Reports that wait to be passed on to other hubs.
    REFERRALS_MAX: usize = 1000;
    /// For how long a hub tries to pass a report on.
    REFERRAL_TTL_MS: u64 = 2_592_000_000;
    /// The longest pause between two attempts.
    REFERRAL_RETRY_MAX_MS: u64 = 3_600_000;
    /// For how long it repeats a delivered one daily, in case the receiver is restored.
    REFERRAL_REPEAT_MS: u64 = 604_800_000;
    /// Open licence checks of one member.
    LICENCE_CHECKS_OWN_MAX: usize = 5;
    /// How long a licence check waits for a decision before its document is deleted.
    LICENCE_CHECK_TTL_MS: u64 = 1_209_600_000;
    /// How long before a licence check lapses the operator is reminded.
    LICENCE_CHECK_REMINDER_MS: u64 = 259_200_000;
    /// How long before a confirmation ends its holder is warned.
    CONFIRMATION_WARNING_MS: u64 = 2_592_000_000;
    /// For how long a confirmed badge may be unverifiable before its confirmation is revoked.
    BADGE_OUTAGE_MAX_MS: u64 = 2_592_000_000;
    /// Issuers of other systems' badges that a home accepts.
    BADGE_ISSUERS_MAX: usize = 1000;
    /// The photo or badge in a licence check.
    LICENCE_DOCUMENT_BYTES_MAX: usize = 960 * 1024;
    /// How long a hub keeps a closed case, and a decision for the party that it concerns.
    DECISION_TTL_MS: u64 = 15_552_000_000;
    /// Decisions in one answer, the latest ones.
    DECISIONS_MAX: usize = 100;
    /// How long the moderation log keeps an entry.
    MODERATION_LOG_TTL_MS: u64 = 63_072_000_000;
    /// Pixels of an uploaded picture.
    PICTURE_PIXELS_MAX: u64 = 64_000_000;
}
