//! The home's X.509 trust anchors.

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{
    time::Timestamp,
    x509::{Certificate, TrustAnchor},
};
use serde::{Deserialize, Serialize};

use crate::api::{Error, Exit, rfc3339};

/// A trust anchor, as it is stored and listed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AnchorRow {
    /// The certificate's SHA-256 fingerprint, in hexadecimal.
    pub fingerprint: String,
    /// The certificate's subject.
    pub name: String,
    /// Whether it is a certificate authority, and not one issuer's own certificate.
    pub authority: bool,
    /// When the certificate expires.
    #[serde(with = "rfc3339")]
    pub valid_until: Timestamp,
    /// Patterns of the subjects that are recognised under it.
    pub subjects: Vec<String>,
    /// Whether every subject is recognised under it.
    pub any_subject: bool,
    /// The certificate: base64 of DER.
    pub certificate: String,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Anchors {
    List,
    /// Adds anchors, or adds to the subjects of those that are there.
    Add(Vec<AnchorRow>),
    /// Removes the one whose fingerprint begins with these digits.
    Remove(String),
}

impl AnchorRow {
    #[doc(hidden)]
    pub fn new(anchor: &TrustAnchor) -> Self {
        let certificate = &anchor.certificate;
        AnchorRow {
            fingerprint: certificate.fingerprint(),
            name: certificate.subject().common(),
            authority: certificate.is_authority(),
            valid_until: certificate.not_after(),
            subjects: anchor.subjects.iter().map(ToString::to_string).collect(),
            any_subject: anchor.any_subject,
            certificate: STANDARD.encode(certificate.der()),
        }
    }

    /// The anchors that `rows` state.
    #[doc(hidden)]
    pub fn anchors(rows: &[AnchorRow]) -> Result<Vec<TrustAnchor>, Error> {
        let read = |row: &AnchorRow| {
            row.anchor().map_err(|e| {
                let message = format!("the trust anchor {} cannot be read: {e}", row.fingerprint);
                Error::new(Exit::Failed, message, "add its certificate again: `knack trust anchor add FILE`")
            })
        };
        rows.iter().map(read).collect()
    }

    fn anchor(&self) -> Result<TrustAnchor, Box<dyn std::error::Error>> {
        let mut anchor = TrustAnchor::new(Certificate::from_der(&STANDARD.decode(&self.certificate)?)?);
        anchor.subjects = self.subjects.iter().map(|subject| subject.parse()).collect::<Result<_, _>>()?;
        anchor.any_subject = self.any_subject;
        Ok(anchor)
    }
}
