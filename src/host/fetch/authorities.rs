//! The certificate authorities that this system trusts.

use std::sync::LazyLock;

static SYSTEM: LazyLock<Vec<Vec<u8>>> = LazyLock::new(|| {
    let loaded = rustls_native_certs::load_native_certs();
    for error in &loaded.errors {
        tracing::warn!(%error, "some of the system's certificate authorities were not read");
    }
    let is_usable = |certificate: &_| rustls::RootCertStore::empty().add(Clone::clone(certificate)).is_ok();
    loaded.certs.into_iter().filter(is_usable).map(|certificate| certificate.to_vec()).collect()
});

/// The system's root certificates as DER, or those in `SSL_CERT_FILE` and `SSL_CERT_DIR` if either is set. They are read
/// once, and rustls accepts each of them.
pub fn system_authorities() -> &'static [Vec<u8>] {
    &SYSTEM
}
