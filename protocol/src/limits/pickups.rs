//! Bounds of pickups.

limits! {
    /// How long a collection code is valid, unless its issuer says otherwise.
    PICKUP_CODE_TTL_MS: u64 = 2_592_000_000;
    /// How long a collection code is valid at most, and how long a holder's node tries it.
    PICKUP_CODE_TTL_MAX_MS: u64 = 31_622_400_000;
    /// A text that is searched for a collection code: an e-mail with its attachments.
    PICKUP_TEXT_BYTES_MAX: usize = 4 * 1024 * 1024;
    /// A request to collect that is charged only if it issues nothing.
    PICKUP_REQUEST_BYTES_MAX: usize = 1024;
    /// Such requests that issue nothing, from one party at once.
    PICKUP_FAILURES_BURST: u64 = 1000;
    /// The time until that party may send one more.
    PICKUP_FAILURES_EVERY_MS: u64 = 100;
    /// The time in which the code for a pickup's address is not sent again.
    ADDRESS_CODE_PAUSE_MS: u64 = 60_000;
    /// The pause after a relay has put that e-mail off.
    ADDRESS_CODE_RETRY_MS: u64 = 120_000;
    /// Such codes that a hub e-mails in a day for one issuer without a relay.
    ADDRESS_CODES_PER_ISSUER: u32 = 500;
    /// Visitors' mailboxes that the link to one person of a member list opens in a day, beyond the limits for visitors.
    PERSONAL_INVITATION_USES: u32 = 4;
    /// Collection codes that a holder's home remembers.
    COLLECTIONS_MAX: usize = 64;
    /// Enrolments in courses that a student's home remembers.
    OWN_ENROLMENTS_MAX: usize = 64;
    /// Entries of a member roll that one request reads or writes.
    ROLL_AT_ONCE_MAX: usize = 2048;
    /// Characters that the roll keeps of a grade or a member number.
    ROLL_GRADE_CHARS_MAX: usize = 64;
    /// Months for which the roll confirms a member whose row has no end.
    ROLL_UNDATED_MONTHS: u32 = 12;
    /// Days for which a confirmation outlasts a membership, unless the operator says otherwise.
    ROLL_GRACE_DAYS_DEFAULT: u64 = 60;
    /// The same at most.
    ROLL_GRACE_DAYS_MAX: u64 = 365;
    /// How long before a confirmation lapses the operator is warned: 30 days.
    ROLL_WARNING_MS: u64 = 2_592_000_000;
    /// Enrolments without a result that a school keeps.
    OPEN_ENROLMENTS_MAX: usize = 10_000;
}
