//! The cost of a backup's key derivation. It is fixed, so that a backup opens on any machine.

limits! {
    /// log2 of scrypt's N in a new backup: 256 MiB of memory.
    BACKUP_WORK_FACTOR: u8 = 18;
    /// log2 of scrypt's N in a backup that is opened: 4 GiB of memory.
    BACKUP_WORK_FACTOR_MAX: u8 = 22;
}
