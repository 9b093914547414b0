//! X.509 certificates of issuers: the chain in a JOSE header (`x5c`), and the trust anchors that it may lead to.
//!
//! A [`Chain`] says which key signed and what its certificate calls the signer. Anyone can make a certificate with any name,
//! so the name means something only after [`recognise`] has validated a path to a [`TrustAnchor`].
//!
//! Invariants: nothing is fetched, so certificate revocation (CRL, OCSP) is not checked; time is an argument.
//!
//! Sources: RFC 5280; RFC 7515, section 4.1.6. Specification: `spec/x509.md`.

mod algorithms;
mod anchor;
mod certificate;
mod constraints;
mod name;
mod path;
mod policies;
mod profile;

#[cfg(test)]
pub(crate) mod tests;

use base64::{Engine, engine::general_purpose::STANDARD};
use serde_json::{Map, Value};

pub use self::{
    anchor::{PathError, Recognition, TrustAnchor, recognise},
    certificate::Certificate,
    name::{Name, NotAName},
};
use crate::{
    key::VerifyingKey,
    limits::{CERTIFICATE_BYTES_MAX, CERTIFICATE_CHAIN_MAX, RSA_BITS_MAX, RSA_BITS_MIN},
    time::Timestamp,
};

/// The signer's certificate, and the certificates that came with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chain {
    leaf: Certificate,
    key: VerifyingKey,
    intermediates: Vec<Certificate>,
}

/// Why certificates cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ChainError {
    /// `x5c` is not a list of base64 texts.
    #[error("`x5c` must be a list of one or more certificates in base64")]
    Form,
    /// More certificates than [`CERTIFICATE_CHAIN_MAX`].
    #[error("`x5c` holds more than {CERTIFICATE_CHAIN_MAX} certificates")]
    TooMany,
    /// More bytes than [`CERTIFICATE_BYTES_MAX`].
    #[error("a certificate has more than {CERTIFICATE_BYTES_MAX} bytes")]
    TooLong,
    /// Not DER of a certificate: what the parser said.
    #[error("not an X.509 certificate: {0}")]
    Malformed(String),
    /// A key that no signature is verified with.
    #[error(
        "the certificate's key is not supported (Ed25519, P-256, P-384, and RSA of {RSA_BITS_MIN} to {RSA_BITS_MAX} bits are)"
    )]
    UnsupportedKey,
    /// A file without a certificate.
    #[error("it holds no certificate in PEM, DER or base64")]
    NoCertificate,
}

impl Chain {
    /// The chain in a JOSE header; `None` when the header has no `x5c`.
    ///
    /// # Errors
    /// [`ChainError`] when a certificate cannot be read, or the signer's key is not supported.
    pub fn of_header(header: &Map<String, Value>) -> Result<Option<Chain>, ChainError> {
        let Some(listed) = header.get("x5c") else { return Ok(None) };
        let listed = listed.as_array().ok_or(ChainError::Form)?;
        if listed.len() > CERTIFICATE_CHAIN_MAX {
            return Err(ChainError::TooMany);
        }
        let mut certificates = listed.iter().map(|item| decode(item.as_str().ok_or(ChainError::Form)?));
        let leaf = certificates.next().ok_or(ChainError::Form)??;
        let key = leaf.key().ok_or(ChainError::UnsupportedKey)?.clone();
        Ok(Some(Chain { leaf, key, intermediates: certificates.collect::<Result<_, _>>()? }))
    }

    /// Adds certificates in base64 that may help to build a path. They are unsigned hints, so unreadable ones are no error.
    pub fn offer<'t>(&mut self, certificates: impl Iterator<Item = &'t str>) {
        self.intermediates
            .extend(certificates.take(CERTIFICATE_CHAIN_MAX).filter_map(|text| decode(text).ok()));
    }

    /// The signer's certificate.
    pub fn leaf(&self) -> &Certificate {
        &self.leaf
    }

    /// The signer's certificate, in DER.
    pub fn leaf_der(&self) -> &[u8] {
        self.leaf.der()
    }

    /// The signer's key.
    pub fn key(&self) -> &VerifyingKey {
        &self.key
    }

    /// The DNS names among the signer's subject alternative names.
    pub fn dns_names(&self) -> &[String] {
        self.leaf.dns_names()
    }

    /// What the certificate calls the signer, fit to be shown.
    pub fn subject_name(&self) -> String {
        let subject = if self.leaf.is_personal() { &self.leaf.signer() } else { self.leaf.subject() };
        subject.short()
    }

    /// Whether `at` is in the validity period of the signer's certificate.
    pub fn is_valid_at(&self, at: Timestamp) -> bool {
        self.leaf.is_valid_at(at)
    }
}

fn decode(base64: &str) -> Result<Certificate, ChainError> {
    if base64.len() > CERTIFICATE_BYTES_MAX.div_ceil(3) * 4 {
        return Err(ChainError::TooLong);
    }
    Certificate::from_der(&STANDARD.decode(base64).map_err(|_| ChainError::Form)?)
}
