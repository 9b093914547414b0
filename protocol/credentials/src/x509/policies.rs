//! Certificate policies along a path (RFC 5280, sections 6.1.3 to 6.1.5).
//!
//! The verifier accepts any policy, so it only matters whether one is left where an authority requires that. The policy tree
//! is therefore kept as the set of policies that its deepest nodes expect, which cannot grow exponentially (RFC 9618).

use std::collections::BTreeSet;

use x509_cert::{
    der::{asn1::ObjectIdentifier, oid::AssociatedOid},
    ext::pkix::{CertificatePolicies, InhibitAnyPolicy, PolicyConstraints, PolicyMappings},
};

use super::{Certificate, PathError};

static ANY_POLICY: ObjectIdentifier = ObjectIdentifier::new_unwrap("2.5.29.32.0");

/// Checks a path that begins below the anchor and ends with the signer.
pub(super) fn check(path: &[&Certificate]) -> Result<(), PathError> {
    let any = ANY_POLICY.as_bytes();
    let mut expected = BTreeSet::from([any]);
    // Certificates that may still follow until a policy is required, mapping ends, and `anyPolicy` ends.
    let (mut explicit, mut mapping, mut any_allowed) = (u32::MAX, u32::MAX, u32::MAX);
    for (depth, certificate) in path.iter().enumerate() {
        let is_signer = depth + 1 == path.len();
        let counts = is_signer || !certificate.is_self_issued();
        let mut valid = stated(certificate)?;
        let inherits = valid.remove(any) && (any_allowed > 0 || !counts);
        valid.retain(|policy| expected.contains(policy) || expected.contains(any));
        if inherits {
            valid.append(&mut expected);
        }
        expected = if is_signer { valid } else { mapped(certificate, &valid, mapping > 0)? };
        for left in [&mut explicit, &mut mapping, &mut any_allowed] {
            *left = left.saturating_sub(counts.into());
        }
        if let Some(constraints) = certificate.extension::<PolicyConstraints>()? {
            explicit = explicit.min(constraints.require_explicit_policy.unwrap_or(u32::MAX));
            mapping = mapping.min(constraints.inhibit_policy_mapping.unwrap_or(u32::MAX));
        }
        any_allowed = any_allowed.min(certificate.extension::<InhibitAnyPolicy>()?.map_or(u32::MAX, |n| n.0));
    }
    if explicit == 0 && expected.is_empty() {
        return Err(PathError::other("an authority requires a certificate policy that the path lacks"));
    }
    Ok(())
}

/// The identifiers of the policies that `certificate` states.
pub(super) fn stated(certificate: &Certificate) -> Result<BTreeSet<&[u8]>, PathError> {
    let policies = certificate.records(CertificatePolicies::OID)?;
    Ok(policies.iter().filter_map(|policy| Some(policy.first()?.value())).collect())
}

/// What the policies `valid` are called below `authority`. Where mapping is not allowed, a mapped policy ends.
fn mapped<'c>(
    authority: &'c Certificate,
    valid: &BTreeSet<&'c [u8]>,
    is_allowed: bool,
) -> Result<BTreeSet<&'c [u8]>, PathError> {
    let (mut kept, mut added) = (valid.clone(), BTreeSet::new());
    for pair in authority.records(PolicyMappings::OID)? {
        match pair.as_slice() {
            [from, to] if ![from.value(), to.value()].contains(&ANY_POLICY.as_bytes()) => {
                kept.remove(from.value());
                added.extend((is_allowed && valid.contains(from.value())).then(|| to.value()));
            }
            _ => return Err(PathError::malformed(PolicyMappings::OID)),
        }
    }
    Ok(&kept | &added)
}
