//! Trust anchors, and the recognition of a signer by the pair of anchor and subject.
//!
//! A certificate authority certifies names, and says nothing of who is a school. So a path to an anchor confirms the signer's
//! name, and the verifier lists the subjects that it recognises under that anchor.

use std::time::Duration;

use rustls_pki_types::{CertificateDer, UnixTime};
use webpki::{EndEntityCert, Error, ExtendedKeyUsageValidator, KeyPurposeIdIter};

use super::{Certificate, Chain, Name, algorithms};
use crate::{text::shown, time::Timestamp};

/// A certificate that the verifier trusts, and the signers that it recognises under it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
#[non_exhaustive]
pub enum Recognition<'a> {
    /// The chain leads to this anchor, under which the subject is listed.
    Listed(&'a TrustAnchor),
    /// The chain leads to this anchor, so the name is confirmed; the subject is not listed.
    Unlisted(&'a TrustAnchor),
    /// The chain leads to no anchor.
    Unconfirmed(PathError),
}

/// Why a chain leads to no trust anchor.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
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
    /// Another rule of RFC 5280, by webpki's name for it.
    #[error("path validation failed ({0})")]
    Other(String),
}

/// What `anchors` say of the signer of `chain`, as of the time of signing.
pub fn recognise<'a>(chain: &Chain, anchors: &'a [TrustAnchor], at: Timestamp) -> Recognition<'a> {
    let mut best = Recognition::Unconfirmed(PathError::NoAnchor);
    for anchor in anchors {
        match (anchor.validate(chain, at), &best) {
            (Ok(()), _) if anchor.lists(chain.leaf.subject()) => return Recognition::Listed(anchor),
            (Ok(()), _) => best = Recognition::Unlisted(anchor),
            (Err(e), Recognition::Unconfirmed(PathError::NoAnchor)) => best = Recognition::Unconfirmed(e),
            (Err(_), _) => {}
        }
    }
    best
}

impl TrustAnchor {
    /// An anchor that confirms names, and recognises nobody yet unless it is a signer's own certificate.
    pub fn new(certificate: Certificate) -> Self {
        TrustAnchor { certificate, subjects: Vec::new(), any_subject: false }
    }

    fn lists(&self, subject: &Name) -> bool {
        self.any_subject
            || !self.certificate.is_authority()
            || self.subjects.iter().any(|pattern| subject.matches(pattern))
    }

    fn validate(&self, chain: &Chain, at: Timestamp) -> Result<(), PathError> {
        if self.certificate != chain.leaf {
            self.validate_path(chain, at)?;
        }
        // webpki looks at neither of these.
        if !self.certificate.is_valid_at(at) {
            return Err(PathError::Period);
        }
        chain.leaf.signs_documents().then_some(()).ok_or(PathError::KeyUsage)
    }

    fn validate_path(&self, chain: &Chain, at: Timestamp) -> Result<(), PathError> {
        let authorities = || chain.intermediates.iter().filter(|certificate| certificate.is_authority());
        let is_named = |certificate: &Certificate| certificate.issuer() == self.certificate.subject();
        // webpki takes any anchor for an authority, so a signer's own certificate could certify others.
        if !self.certificate.is_authority() || !authorities().chain([&chain.leaf]).any(is_named) {
            return Err(PathError::NoAnchor);
        }
        let (anchor, leaf) =
            (CertificateDer::from(self.certificate.der()), CertificateDer::from(chain.leaf_der()));
        let intermediates: Vec<_> = authorities().map(|other| CertificateDer::from(other.der())).collect();
        let anchors = [webpki::anchor_from_trusted_cert(&anchor).map_err(PathError::of)?];
        let time = UnixTime::since_unix_epoch(Duration::from_millis(at.unix_ms()));
        let leaf = EndEntityCert::try_from(&leaf).map_err(PathError::of)?;
        let path =
            leaf.verify_for_usage(&algorithms::ALL, &anchors, &intermediates, time, AnyPurpose, None, None);
        path.map(drop).map_err(PathError::of)
    }
}

impl PathError {
    fn of(error: Error) -> Self {
        match error {
            Error::UnknownIssuer => PathError::NoAnchor,
            Error::CertExpired { .. } | Error::CertNotValidYet { .. } => PathError::Period,
            Error::InvalidSignatureForPublicKey => PathError::Signature,
            other => PathError::Other(shown(&other.to_string())),
        }
    }
}

/// No extended key usage is defined for issuing credentials, and qualified seals carry unrelated ones.
struct AnyPurpose;

impl ExtendedKeyUsageValidator for AnyPurpose {
    fn validate(&self, _: KeyPurposeIdIter<'_, '_>) -> Result<(), Error> {
        Ok(())
    }
}
