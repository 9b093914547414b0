//! The signature algorithms of certificates, on the same implementations as all other signatures. SHA-1 is not among them.

use p256::ecdsa::signature::hazmat::PrehashVerifier;
use rustls_pki_types::{AlgorithmIdentifier, alg_id};
use x509_cert::der::{
    Decode, Encode,
    asn1::{AnyRef, ObjectIdentifier},
};

use super::{Certificate, PathError};
use crate::key::{
    Hash::{self, Sha256, Sha384, Sha512},
    RsaScheme::{self, Pkcs1, Pss},
    VerifyingKey,
};

const SCHEMES: [(AlgorithmIdentifier, Scheme); 10] = [
    (alg_id::RSA_PKCS1_SHA256, Scheme::Rsa(Pkcs1(Sha256))),
    (alg_id::RSA_PKCS1_SHA384, Scheme::Rsa(Pkcs1(Sha384))),
    (alg_id::RSA_PKCS1_SHA512, Scheme::Rsa(Pkcs1(Sha512))),
    (alg_id::RSA_PSS_SHA256, Scheme::Rsa(Pss(Sha256))),
    (alg_id::RSA_PSS_SHA384, Scheme::Rsa(Pss(Sha384))),
    (alg_id::RSA_PSS_SHA512, Scheme::Rsa(Pss(Sha512))),
    (alg_id::ECDSA_SHA256, Scheme::Ecdsa(Sha256)),
    (alg_id::ECDSA_SHA384, Scheme::Ecdsa(Sha384)),
    (alg_id::ECDSA_SHA512, Scheme::Ecdsa(Sha512)),
    (alg_id::ED25519, Scheme::Ed25519),
];

#[derive(Clone, Copy, Debug)]
enum Scheme {
    Rsa(RsaScheme),
    Ecdsa(Hash),
    Ed25519,
}

/// Checks that the key of `issuer` signed `certificate`.
pub(super) fn check_signature(certificate: &Certificate, issuer: &Certificate) -> Result<(), PathError> {
    let parts = Vec::<AnyRef<'_>>::from_der(certificate.der()).unwrap_or_default();
    let ([signed, algorithm, _], parsed) = (parts.as_slice(), certificate.parsed()) else {
        return Err(PathError::Signature);
    };
    if parsed.signature_algorithm() != parsed.tbs_certificate().signature() {
        return Err(PathError::Signature);
    }
    let scheme = SCHEMES.iter().find(|(id, _)| id.as_ref() == algorithm.value());
    let unsupported =
        || PathError::other("a certificate is signed with an algorithm or a key that is not supported");
    let (_, scheme) = scheme.ok_or_else(unsupported)?;
    let (message, signature) =
        signed.to_der().ok().zip(parsed.signature().as_bytes()).ok_or(PathError::Signature)?;
    let verified = match (issuer.key(), scheme) {
        (Some(key), _) => scheme.verify(key, &message, signature),
        (None, Scheme::Ecdsa(hash)) => {
            on_authority_curve(issuer, &hash.digest(&message), signature).ok_or_else(unsupported)?
        }
        (None, _) => return Err(unsupported()),
    };
    verified.ok_or(PathError::Signature)
}

/// Verifies on the curves that only certification authorities use here. The outer `None` is another curve.
fn on_authority_curve(issuer: &Certificate, digest: &[u8], signature: &[u8]) -> Option<Option<()>> {
    macro_rules! verify {
        ($curve:ty, $point:expr) => {{
            let key = ecdsa::VerifyingKey::<$curve>::from_sec1_bytes($point).ok()?;
            ecdsa::Signature::<$curve>::from_der(signature)
                .and_then(|signature| key.verify_prehash(digest, &signature))
                .ok()
        }};
    }
    let info = issuer.parsed().tbs_certificate().subject_public_key_info();
    let (curve, point) = (
        info.algorithm.parameters.as_ref()?.decode_as::<ObjectIdentifier>().ok()?,
        info.subject_public_key.as_bytes()?,
    );
    Some(match curve.to_string().as_str() {
        "1.3.132.0.35" => verify!(p521::NistP521, point),
        "1.3.36.3.3.2.8.1.1.7" => verify!(bp256::BrainpoolP256r1, point),
        "1.3.36.3.3.2.8.1.1.11" => verify!(bp384::BrainpoolP384r1, point),
        _ => return None,
    })
}

impl Scheme {
    fn verify(self, key: &VerifyingKey, message: &[u8], signature: &[u8]) -> Option<()> {
        match (self, key) {
            (Scheme::Rsa(scheme), VerifyingKey::Rsa(key)) => scheme.verify(key, message, signature).ok(),
            (Scheme::Ecdsa(hash), VerifyingKey::P256(key)) => {
                let signature = p256::ecdsa::Signature::from_der(signature).ok()?;
                key.verify_prehash(&hash.digest(message), &signature).ok()
            }
            (Scheme::Ecdsa(hash), VerifyingKey::P384(key)) => {
                let signature = p384::ecdsa::Signature::from_der(signature).ok()?;
                key.verify_prehash(&hash.digest(message), &signature).ok()
            }
            (Scheme::Ed25519, VerifyingKey::Ed25519(_)) => key.verify(message, signature).ok(),
            _ => None,
        }
    }
}
