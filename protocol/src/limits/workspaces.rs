//! Workspaces: their people, signing in, and what one may cost its host.

limits! {
    /// Workspaces on a hub, unless `hub.toml` says otherwise.
    WORKSPACES_DEFAULT: usize = 200;
    /// The store of a hosted workspace, unless `hub.toml` says otherwise.
    WORKSPACE_BYTES_DEFAULT: u64 = 1_073_741_824;
    /// Active and invited people in a hosted workspace, unless `hub.toml` says otherwise.
    WORKSPACE_PEOPLE_DEFAULT: usize = 25;
    /// Accounts in any workspace, removed ones included.
    WORKSPACE_ACCOUNTS_MAX: usize = 2000;
    /// API tokens of one account.
    WORKSPACE_TOKENS_MAX: usize = 20;
    /// A request's body.
    WORKSPACE_BODY_BYTES_MAX: usize = 16_777_216;
    /// Requests that a server answers at once for all its workspaces.
    WORKSPACE_REQUESTS_MAX: usize = 256;
    /// Requests that it answers at once for one workspace.
    WORKSPACE_OWN_REQUESTS_MAX: usize = 64;
    /// Large bodies that one workspace sends at once.
    WORKSPACE_UPLOADS_MAX: usize = 2;
    /// The time in which the uploads of a request must be readable.
    WORKSPACE_READING_MS: u64 = 20_000;
    /// The memory in which an upload must be readable.
    WORKSPACE_READING_BYTES_MAX: u64 = 536_870_912;
    /// Requests of one workspace in a minute that fetch from other sites.
    WORKSPACE_FETCHES_PER_MINUTE: u32 = 60;
    /// Attempts at one request to a certificate authority that rejects its nonce.
    ACME_REQUEST_ATTEMPTS_MAX: usize = 25;
    /// The hub's search slots that all its workspaces share.
    WORKSPACE_SEARCHES_MAX: usize = 4;
    /// Certificate e-mails of a hosted workspace in a day, unless `hub.toml` says otherwise.
    WORKSPACE_MAILS_PER_DAY_DEFAULT: u32 = 500;
    /// E-mails that a hub sends for one certificate.
    WORKSPACE_MAILS_PER_PICKUP: u64 = 3;
    /// Refused e-mails in a day from which on a workspace is paused, if they are a tenth of that day's.
    WORKSPACE_MAILS_REFUSED_MIN: u32 = 5;
    /// Invitations that a workspace sends in a day.
    WORKSPACE_INVITATIONS_PER_DAY: u32 = 100;
    /// How long an invitation to a workspace is valid.
    WORKSPACE_INVITATION_TTL_MS: u64 = 604_800_000;
    /// How long the activity log keeps an entry.
    WORKSPACE_ACTIVITY_TTL_MS: u64 = 31_536_000_000;
    /// How long a workspace that is closing tries to tell its applicants.
    WORKSPACE_CLOSING_MS: u64 = 86_400_000;
    /// How long a hub keeps a workspace that has moved out.
    WORKSPACE_LEAVING_MS: u64 = 2_592_000_000;
    /// How long before that ends its owners are warned.
    WORKSPACE_LEAVING_WARNING_MS: u64 = 604_800_000;
    /// How long a posting is open by default, and after a renewal.
    POSTING_OPEN_MS: u64 = 2_592_000_000;
    /// How long before a posting closes its owner is warned.
    POSTING_WARNING_MS: u64 = 432_000_000;
    /// How long a website's verification file is valid.
    LINKAGE_TTL_MS: u64 = 31_536_000_000;
    /// How long before that ends its owners are warned.
    LINKAGE_WARNING_MS: u64 = 2_592_000_000;
    /// Items that one warning e-mail lists.
    WARNING_LINES_MAX: usize = 20;
    /// How long a session lasts without a request.
    SESSION_IDLE_MS: u64 = 1_209_600_000;
    /// How long a session lasts in all.
    SESSION_TTL_MS: u64 = 2_592_000_000;
    /// How recent a sign-in must be for backups, tokens, colleagues and closing.
    SESSION_RECENT_MS: u64 = 600_000;
    /// How long a sign-in may take, and so how long an e-mailed code is valid.
    SIGN_IN_TTL_MS: u64 = 1_200_000;
    /// Tries for one code.
    SIGN_IN_TRIES_MAX: u8 = 5;
    /// Unused codes that an address gets in an hour, asked for from one subnet.
    SIGN_IN_CODES_PER_HOUR: u32 = 5;
    /// Wrong passwords from one subnet, and wrong authenticator codes, for one account in a quarter of an hour.
    SIGN_IN_FAILURES_MAX: u32 = 10;
    /// Subnets that can use up their codes or passwords for one address before it takes no more.
    SIGN_IN_GROUPS_MAX: u32 = 6;
    /// Wrong authenticator codes for one account in a day.
    AUTHENTICATOR_FAILURES_PER_DAY: u32 = 30;
    /// Sign-in forms from one address group in a quarter of an hour.
    SIGN_IN_PER_GROUP_MAX: u32 = 600;
    /// Sign-ins that are under way, and keys that a rate limit remembers.
    SIGN_INS_MAX: usize = 100_000;
    /// The shortest password, in characters.
    PASSWORD_CHARACTERS_MIN: usize = 15;
}
