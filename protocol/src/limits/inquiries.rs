//! Bounds of inquiries and their letters.

limits! {
    /// The domain of the hub that hosts a seeker.
    HOST_BYTES_MAX: usize = 253;
    /// Invitations and letters that one party may send us at once, after silence.
    LETTERS_BURST: u64 = 40;
    /// The time until a party may send one more.
    LETTERS_EVERY_MS: u64 = 60_000;
    /// Received inquiries that wait in a home for its owner.
    INBOX_MAX: usize = 1000;
    /// Of these, inquiries of one seeker.
    INBOX_PER_SEEKER_MAX: usize = 5;
    /// Letters of each side that are kept of one inquiry.
    LETTERS_MAX: usize = 500;
    /// Inquiries of its owner that a home keeps.
    INQUIRIES_MAX: usize = 10_000;
    /// People on a home's shortlist.
    SHORTLIST_MAX: usize = 10_000;
    /// How long a letter is tried to be delivered: 30 days.
    LETTER_DELIVERY_MS: u64 = 2_592_000_000;
}
