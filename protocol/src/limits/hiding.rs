//! Hide lists, "Seen by", and how much one employer reads at a hub.

limits! {
    /// Entries of a member's hide list, and also its exceptions.
    HIDDEN_MAX: usize = 50;
    /// A signed hide list.
    HIDE_LIST_BYTES_MAX: usize = 64 * 1024;
    /// How far ahead of its own clock a hub lets a hide list be dated.
    HIDE_LIST_AHEAD_MAX_MS: u64 = 86_400_000;
    /// Changed profiles that a hub indexes before it answers a request. With more waiting, it is busy.
    PROFILES_CATCH_UP_MAX: usize = 2048;
    /// Former names of an organisation by which hide lists still cover it.
    FORMER_NAMES_MAX: usize = 4;
    /// Domains of one entry of a directory.
    DIRECTORY_DOMAINS_MAX: usize = 8;
    /// For how many days a hub keeps that an organisation has received a profile.
    SIGHTING_DAYS: u32 = 90;
    /// Organisations in one answer to "Seen by", the latest ones.
    SIGHTINGS_MAX: usize = 1000;
    /// The days over which profiles are counted. One that was received in them is not new.
    READING_DAYS: u32 = 30;
    /// New profiles that one organisation receives from a hub in a day.
    PROFILES_PER_DAY: u64 = 300;
    /// The same in 30 days.
    PROFILES_PER_PERIOD: u64 = 1000;
    /// The same for all employers that one partner has confirmed.
    PARTNER_PROFILES_PER_PERIOD: u64 = 5000;
    /// Searches of one organisation among a hub's profiles in a day.
    READER_SEARCHES_PER_DAY: u64 = 5000;
    /// Conversations that it begins with a hub's members in a day.
    FIRST_MESSAGES_PER_DAY: u64 = 200;
    /// By how much an operator can multiply the limits of an organisation or a partner.
    READING_FACTOR_MAX: u32 = 100;
    /// Between two greetings of a partner that reports no changes, while its employers read profiles.
    PARTNER_READING_POLL_MS: u64 = 60_000;
    /// Readers for which a hub keeps in memory who hides from them.
    READERS_CACHED_MAX: usize = 256;
    /// Jobs in an occupation from which a hub states their median pay.
    OUTLOOK_JOBS_MIN: usize = 5;
    /// Jobs that a hub reads for that median.
    OUTLOOK_JOBS_MAX: usize = 2000;
}
