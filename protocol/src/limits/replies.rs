//! Bounds of job details, replies and their files.

limits! {
    /// One text of an invitation's job, the name in an acceptance, and the name of an attached file.
    HEADER_VALUE_BYTES_MAX: usize = 200;
    /// The file that follows an acceptance. A conversation holds one.
    ATTACHMENT_BYTES_MAX: usize = 10 * 1024 * 1024;
    /// Each part of such a file, except the last.
    ATTACHMENT_PART_BYTES: usize = 128 * 1024;
    /// All such files of one home.
    ATTACHMENTS_BYTES_MAX: usize = 1024 * 1024 * 1024;
    /// An organisation's logo.
    LOGO_BYTES_MAX: usize = 2 * 1024 * 1024;
}
