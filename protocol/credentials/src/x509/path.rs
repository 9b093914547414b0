//! Building and validating a certification path (RFC 5280, section 6.1), without revocation.
//!
//! The anchor's validity, path length and name constraints apply too (RFC 5937).

use std::collections::BTreeSet;

use x509_cert::{
    der::{asn1::ObjectIdentifier, oid::AssociatedOid},
    ext::pkix::{
        BasicConstraints, CertificatePolicies, CrlDistributionPoints, ExtendedKeyUsage, InhibitAnyPolicy,
        KeyUsage, NameConstraints, PolicyConstraints, PolicyMappings, SubjectAltName,
    },
};

use super::{Certificate, Chain, PathError, algorithms, constraints, policies};
use crate::{
    limits::{PATH_NAME_COMPARISONS_MAX, PATH_SIGNATURES_MAX},
    time::Timestamp,
};

/// The extensions that may be critical.
const UNDERSTOOD: [ObjectIdentifier; 10] = [
    BasicConstraints::OID,
    CertificatePolicies::OID,
    CrlDistributionPoints::OID,
    ExtendedKeyUsage::OID,
    InhibitAnyPolicy::OID,
    KeyUsage::OID,
    NameConstraints::OID,
    PolicyConstraints::OID,
    PolicyMappings::OID,
    SubjectAltName::OID,
];

/// Checks that some path leads from the signer of `chain` to `anchor`, and is valid at `at`.
pub(super) fn validate(chain: &Chain, anchor: &Certificate, at: Timestamp) -> Result<(), PathError> {
    let mut authorities: Vec<&Certificate> = Vec::new();
    for certificate in &chain.intermediates {
        if certificate.is_stated_authority() && certificate != anchor && !authorities.contains(&certificate) {
            authorities.push(certificate);
        }
    }
    if !authorities.iter().chain([&&chain.leaf]).any(|certificate| certificate.names_issuer(anchor)) {
        return Err(PathError::NoAnchor);
    }
    let (signatures_left, comparisons_left) = (PATH_SIGNATURES_MAX, PATH_NAME_COMPARISONS_MAX);
    Search { anchor, authorities, at, signatures_left, comparisons_left }.extend(&[&chain.leaf])
}

/// A depth-first search: an authority may have several certificates, of which only one leads to the anchor.
struct Search<'c> {
    anchor: &'c Certificate,
    authorities: Vec<&'c Certificate>,
    at: Timestamp,
    signatures_left: usize,
    comparisons_left: usize,
}

impl<'c> Search<'c> {
    /// Tries each issuer of the first certificate of `path`, which ends with the signer's.
    fn extend(&mut self, path: &[&'c Certificate]) -> Result<(), PathError> {
        let unused = self.authorities.iter().copied().filter(|authority| !path.contains(authority));
        let issuers: Vec<_> = [self.anchor].into_iter().chain(unused).collect();
        let mut failure = PathError::NoAnchor;
        for issuer in issuers.into_iter().filter(|issuer| path[0].names_issuer(issuer)) {
            self.signatures_left = self.signatures_left.checked_sub(1).ok_or_else(PathError::too_complex)?;
            let longer = [&[issuer], path].concat();
            let outcome = algorithms::check_signature(path[0], issuer).and_then(|()| {
                if issuer == self.anchor { self.check(&longer) } else { self.extend(&longer) }
            });
            match outcome {
                Ok(()) => return Ok(()),
                Err(PathError::NoAnchor) => {}
                // A wrong signature may only mean that another authority has the same name.
                Err(e) if matches!(failure, PathError::NoAnchor | PathError::Signature) => failure = e,
                Err(_) => {}
            }
        }
        Err(failure)
    }

    /// Checks a path from the anchor to the signer, whose signatures hold.
    fn check(&mut self, path: &[&Certificate]) -> Result<(), PathError> {
        if !path.iter().all(|certificate| certificate.is_valid_at(self.at)) {
            return Err(PathError::Period);
        }
        path[1..].iter().copied().try_for_each(check_extensions)?;
        let (signer, authorities) = path.split_last().ok_or(PathError::NoAnchor)?;
        for (depth, authority) in authorities.iter().enumerate() {
            // A self-issued certificate only changes an authority's key.
            let below = authorities[depth + 1..].iter().filter(|other| !other.is_self_issued());
            let length = authority.extension::<BasicConstraints>()?.and_then(|own| own.path_len_constraint);
            if length.is_some_and(|length| below.clone().count() > usize::from(length)) {
                return Err(PathError::other("the path is longer than an authority in it allows"));
            }
            constraints::check(authority, below.chain([signer]).copied(), &mut self.comparisons_left)?;
        }
        policies::check(&path[1..])
    }
}

fn check_extensions(certificate: &Certificate) -> Result<(), PathError> {
    let mut seen = BTreeSet::new();
    for extension in certificate.extensions() {
        let id = extension.extn_id;
        if !seen.insert(id) {
            return Err(PathError::malformed(id));
        }
        if extension.critical && !UNDERSTOOD.contains(&id) {
            return Err(PathError::Other(format!("a certificate has the unknown critical extension {id}")));
        }
    }
    Ok(())
}
