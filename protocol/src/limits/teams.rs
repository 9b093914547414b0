//! The bounds of teams and of surveys.

limits! {
    /// Seats of a team's contract.
    TEAM_SEATS_MAX: usize = 32;
    /// Issuers whose credentials count for it.
    TEAM_ISSUERS_MAX: usize = 32;
    /// What one seat needs.
    TEAM_NEEDS_MAX: usize = 8;
    /// What one seat gives.
    TEAM_GAINS_MAX: usize = 8;
    /// A contract, without its signature.
    TEAM_CONTRACT_BYTES_MAX: usize = 65_536;
    /// Any other statement of a team, without its signature.
    TEAM_STATEMENT_BYTES_MAX: usize = 2048;
    /// Credentials that somebody shows for a seat.
    TEAM_CREDENTIALS_MAX: usize = 16;
    /// A presentation, a status list or an outcome that members of a team hand each other.
    TEAM_TEXT_BYTES_MAX: usize = 262_144;
    /// Of one contract: people who ask for a seat, what they show, what they agree to and what they are awarded, each.
    TEAM_JOINS_MAX: usize = 128;
    /// Of one contract: rosters.
    TEAM_ROSTERS_MAX: usize = 256;
    /// Of one contract: status lists, and the sponsor's words that it is done, each.
    TEAM_LISTS_MAX: usize = 64;
    /// All parts of one contract.
    TEAM_PARTS_MAX: usize = 1024;
    /// Bytes of the parts of one contract that a home keeps.
    TEAM_BYTES_MAX: usize = 16 * 1024 * 1024;
    /// Bytes of parts in one message.
    TEAM_MESSAGE_BYTES_MAX: usize = 786_432;
    /// Nodes of one contract that a member remembers.
    TEAM_NODES_MAX: usize = 64;
    /// Contracts that a home keeps.
    TEAMS_MAX: usize = 256;
    /// How long before a contract's end its sponsor is warned: 14 days.
    TEAM_WARNING_MS: u64 = 1_209_600_000;
    /// Time after which members compare what they hold though nothing has happened.
    TEAM_EVERY_MS: u64 = 180_000;

    /// Claims that one employee has counted in a survey.
    SURVEY_CLAIMS_MAX: usize = 256;
    /// An employee's consent to a survey, with these claims.
    SURVEY_BYTES_MAX: usize = 131_072;
    /// The longest that an employee consents at once: two years.
    SURVEY_LEASE_MAX_MS: u64 = 63_072_000_000;
    /// Employees in one survey.
    SURVEY_PEOPLE_MAX: usize = 20_000;
    /// The fewest people that a number in a map may stand for.
    MAP_K_MIN: u32 = 5;
    /// The most people by which numbers in a map are rounded down.
    MAP_K_MAX: u32 = 1000;
    /// Rows of a map.
    MAP_ROWS_MAX: usize = 2048;
    /// A map, without its signature.
    MAP_BYTES_MAX: usize = 786_432;
    /// Distinct skill names, job titles and proficiency words in one staff export.
    STAFF_NAMES_MAX: usize = 20_000;
    /// Such names that a home remembers, with their meanings.
    STAFF_SETTLED_BYTES_MAX: usize = 786_432;
    /// Courses that the search for a training plan looks at.
    PLAN_STEPS_MAX: u64 = 40_000_000;
    /// Coefficients of one integer program for such a plan.
    PLAN_TERMS_MAX: u64 = 20_000;
    /// Coefficients times branches of all integer programs for such a plan.
    PLAN_SOLVING_MAX: u64 = 10_000_000;

    /// What the link to a live staff map states, without its signature.
    STAFF_LINK_BYTES_MAX: usize = 1024;
    /// How long a consent to a staff map lasts: 365 days.
    STAFF_CONSENT_MS: u64 = 31_536_000_000;
    /// How long before its end the employee is reminded: 21 days.
    STAFF_CONSENT_WARNING_MS: u64 = 1_814_400_000;
    /// Certificates in one such consent.
    STAFF_CERTIFICATES_MAX: usize = 64;
    /// Staff maps in which one person is counted.
    STAFF_MAPS_JOINED_MAX: usize = 8;
    /// The step of a staff map's counts from consents, and how many lists must change before they do.
    STAFF_CONSENTS_MIN: usize = 5;
    /// All consents that one employer holds.
    STAFF_CONSENTS_BYTES_MAX: usize = 64 * 1024 * 1024;
    /// The stored counts of a staff table.
    STAFF_TABLE_BYTES_MAX: usize = 8 * 1024 * 1024;
    /// How far ahead a staff map shows expiries: 90 days.
    STAFF_EXPIRING_MS: u64 = 7_776_000_000;
    /// Status tickets that are checked when a staff map is read once.
    STAFF_TICKETS_AT_ONCE_MAX: usize = 8192;
    /// Status tickets in one order to a hub.
    STATUS_TICKETS_MAX: usize = 128;
    /// Decompressed status lists that a hub reads for one such order.
    STATUS_TICKETS_READ_BYTES_MAX: usize = 32 * 1024 * 1024;
    /// The length of every status ticket.
    STATUS_TICKET_BYTES: usize = 512;
}
