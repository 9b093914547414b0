//! Bounds on what other ecosystems issue: X.509 certificates, JAdES seals and Blockcerts.

limits! {
    /// Trust anchors of one verifier.
    TRUST_ANCHORS_MAX: usize = 64;
    /// Subjects that are recognised under one trust anchor.
    TRUST_ANCHOR_SUBJECTS_MAX: usize = 256;
}
