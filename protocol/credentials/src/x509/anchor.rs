//! Trust anchors, and the recognition of a signer by the pair of anchor and subject.
//!
//! A certificate authority certifies names, and says nothing of who is a school. So a path to an anchor confirms the signer's
//! name, and the verifier lists the subjects that it recognises under that anchor.

use x509_cert::der::asn1::ObjectIdentifier;

use super::{Certificate, Chain, Name, path};
use crate::time::Timestamp;

/// A certificate that the verifier trusts, and the signers that it recognises under it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrustAnchor {
    /// A certificate authority's certificate, or one signer's own.
    pub certificate: Certificate,
    /// Patterns of the subjects that are recognised ([`Name::matches`]).
    pub subjects: Vec<Name>,
    /// Whether every subject is recognised.
    pub any_subject: bool,
}

/// What a verifier's anchors say of a signer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Recognition<'a> {
    /// The chain leads to this anchor, under which the subject is listed.
    Listed(&'a TrustAnchor),
    /// The chain leads to this anchor, so the name is confirmed; the subject is not listed.
    Unlisted(&'a TrustAnchor),
    /// The chain leads to no anchor.
    Unconfirmed(PathError),
    /// The chain leads to this anchor, but certifies a natural person whom it does not list by name.
    Personal(&'a TrustAnchor),
    /// The chain leads to this anchor, but the signer's certificate is for another purpose, such as a web server.
    OtherPurpose(&'a TrustAnchor),
}

/// Why a chain leads to no trust anchor.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PathError {
    /// No anchor has the name of an issuer in the chain.
    #[error("it leads to no trust anchor")]
    NoAnchor,
    /// A certificate was not valid at the time of signing.
    #[error("a certificate in the path was not valid at the time of signing")]
    Period,
    /// A certificate was not signed by the authority that it names.
    #[error("a certificate in the path is not signed by the authority that it names")]
    Signature,
    /// The signer's key is certified for something else.
    #[error("the certificate's key usage does not allow signatures")]
    KeyUsage,
    /// Another rule of RFC 5280, in words.
    #[error("path validation failed ({0})")]
    Other(String),
}

/// What `anchors` say of the signer of `chain`, as of the time of signing.
pub fn recognise<'a>(chain: &Chain, anchors: &'a [TrustAnchor], at: Timestamp) -> Recognition<'a> {
    let mut best = Recognition::Unconfirmed(PathError::NoAnchor);
    for anchor in anchors {
        match (anchor.validate(chain, at).map(|()| anchor.judge(&chain.leaf)), &best) {
            (Ok(listed @ Recognition::Listed(_)), _) => return listed,
            (Ok(confirmed), _) => best = confirmed,
            (Err(e), Recognition::Unconfirmed(PathError::NoAnchor)) => best = Recognition::Unconfirmed(e),
            (Err(_), _) => {}
        }
    }
    best
}

impl TrustAnchor {
    /// An anchor that confirms names, and so far recognises only what its own key signs.
    pub fn new(certificate: Certificate) -> Self {
        TrustAnchor { certificate, subjects: Vec::new(), any_subject: false }
    }

    /// What it says of a signer whose path to it is valid.
    fn judge(&self, signer: &Certificate) -> Recognition<'_> {
        let subject = signer.subject();
        let mut patterns = self.subjects.iter().filter(|pattern| subject.matches(pattern));
        if self.certificate == *signer {
            Recognition::Listed(self)
        } else if signer.is_personal() && !patterns.clone().any(|pattern| subject.is_singled_out_by(pattern))
        {
            Recognition::Personal(self)
        } else if !signer.is_for_documents() {
            Recognition::OtherPurpose(self)
        } else if self.any_subject || patterns.clone().any(Name::has_common_name) {
            Recognition::Listed(self)
        } else if patterns.next().is_some() {
            let speaks = signer.is_personal() || signer.is_declared_seal();
            if speaks { Recognition::Listed(self) } else { Recognition::OtherPurpose(self) }
        } else {
            Recognition::Unlisted(self)
        }
    }

    fn validate(&self, chain: &Chain, at: Timestamp) -> Result<(), PathError> {
        if self.certificate != chain.leaf {
            self.certifies().then_some(()).ok_or(PathError::NoAnchor)?;
            path::validate(chain, &self.certificate, at)?;
        } else if !self.certificate.is_valid_at(at) {
            return Err(PathError::Period);
        }
        chain.leaf.signs_documents().then_some(()).ok_or(PathError::KeyUsage)
    }

    /// A root without basic constraints looks like a signer's own certificate, so it certifies only once subjects are listed.
    fn certifies(&self) -> bool {
        let has_subjects = self.any_subject || !self.subjects.is_empty();
        self.certificate.is_stated_authority() || (self.certificate.is_authority() && has_subjects)
    }
}

impl PathError {
    pub(super) fn other(rule: &str) -> Self {
        PathError::Other(rule.to_owned())
    }

    pub(super) fn malformed(extension: ObjectIdentifier) -> Self {
        PathError::Other(format!("a certificate's extension {extension} is malformed or repeated"))
    }

    pub(super) fn too_complex() -> Self {
        PathError::other("the certificates take too much work to check")
    }
}
