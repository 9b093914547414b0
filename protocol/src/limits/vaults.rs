//! Bounds of vaults, and of what a hub does for the phone app.

limits! {
    /// A vault, compressed: a CV of the greatest size fits while it is being sent.
    VAULT_BYTES_MAX: usize = 16 * 1024 * 1024;
    /// A vault's files before compression.
    VAULT_PLAIN_BYTES_MAX: usize = 64 * 1024 * 1024;
    /// A vault of this size is saved also when the hub is full.
    VAULT_SMALL_BYTES: usize = 256 * 1024;
    /// Files are compressed and encrypted in blocks of this size.
    VAULT_BLOCK_BYTES: usize = 128 * 1024;
    /// A head, and any other part.
    VAULT_PART_BYTES_MAX: usize = 512 * 1024;
    /// Parts of one vault.
    VAULT_PARTS_MAX: usize = 2048;
    /// How long a hub keeps a vault after its last use: 400 days.
    VAULT_IDLE_MS: u64 = 34_560_000_000;
    /// How long a move to a computer can be repeated: one day.
    VAULT_MOVE_MS: u64 = 86_400_000;
    /// How often a member can replace her sign-in key in a day.
    VAULT_REKEYS_PER_DAY: u32 = 10;
    /// Issuers that a hub names to a member who erases her account.
    HOSTED_ISSUERS_MAX: usize = 64;
    /// How long a hub waits for its workspaces before it names them.
    ISSUER_LOOKUP_WAIT_MS: u64 = 6_000;
    /// How long it repeats that answer.
    ISSUER_LOOKUP_TTL_MS: u64 = 30_000;
    /// How often in a day a hub passes a member's own erasure on.
    ERASURES_PER_DAY: u32 = 10;
    /// Passes in one order, and sign-in keys whose passes a home keeps.
    PASSES_MAX: usize = 8;
    /// How long a hub demands a pass after its last use: 800 days, so that it outlasts a vault.
    PASS_IDLE_MS: u64 = 69_120_000_000;
    /// E-mails to one address in a day about one kind of change to a member's access.
    ACCOUNT_CHANGE_MAILS_PER_DAY: u32 = 5;
    /// A status list or another document that a hub fetches for a member.
    HUB_DOCUMENT_BYTES_MAX: usize = 1000 * 1024;
    /// Such documents that a hub fetches at once.
    HUB_DOCUMENTS_AT_ONCE_MAX: usize = 32;
}
