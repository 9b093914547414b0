//! Bounds of the copies that a holder fetches for a summary.

limits! {
    /// A credential whose copies are asked for.
    COPY_ORIGINAL_BYTES_MAX: usize = 56 * 1024;
    /// Credentials in one request for their current versions.
    REISSUE_CREDENTIALS_MAX: usize = 8;
    /// A name credential.
    NAME_CREDENTIAL_BYTES_MAX: usize = 4 * 1024;
    /// Credentials whose copies a home keeps or asks for.
    COPIED_CREDENTIALS_MAX: usize = 256;
    /// Nodes that are asked whether they issued a credential, in one attempt.
    COPY_SOURCES_MAX: usize = 16;
}
