//! The signature algorithms of certificates, for webpki's path validation, on the same implementations as all other signatures.

use p256::ecdsa::signature::hazmat::PrehashVerifier;
use rustls_pki_types::{AlgorithmIdentifier, InvalidSignature, SignatureVerificationAlgorithm, alg_id};

use super::certificate::rsa_key;
use crate::key::{
    Hash::{self, Sha256, Sha384, Sha512},
    PublicKey,
    RsaScheme::{self, Pkcs1, Pss},
    VerifyingKey,
};

/// Every algorithm that a certificate in a path may be signed with. SHA-1 is not among them.
pub(super) static ALL: [&dyn SignatureVerificationAlgorithm; 13] = [
    &Scheme::Rsa(Pkcs1(Sha256)),
    &Scheme::Rsa(Pkcs1(Sha384)),
    &Scheme::Rsa(Pkcs1(Sha512)),
    &Scheme::Rsa(Pss(Sha256)),
    &Scheme::Rsa(Pss(Sha384)),
    &Scheme::Rsa(Pss(Sha512)),
    &Scheme::P256(Sha256),
    &Scheme::P256(Sha384),
    &Scheme::P256(Sha512),
    &Scheme::P384(Sha256),
    &Scheme::P384(Sha384),
    &Scheme::P384(Sha512),
    &Scheme::Ed25519,
];

#[derive(Clone, Copy, Debug)]
enum Scheme {
    Rsa(RsaScheme),
    P256(Hash),
    P384(Hash),
    Ed25519,
}

impl Scheme {
    fn verify(self, key: &[u8], message: &[u8], signature: &[u8]) -> Option<()> {
        match self {
            Scheme::Rsa(scheme) => match rsa_key(key)? {
                VerifyingKey::Rsa(key) => scheme.verify(&key, message, signature).ok(),
                _ => None,
            },
            Scheme::P256(hash) => {
                let key = p256::ecdsa::VerifyingKey::from_sec1_bytes(key).ok()?;
                let signature = p256::ecdsa::Signature::from_der(signature).ok()?;
                key.verify_prehash(&hash.digest(message), &signature).ok()
            }
            Scheme::P384(hash) => {
                let key = p384::ecdsa::VerifyingKey::from_sec1_bytes(key).ok()?;
                let signature = p384::ecdsa::Signature::from_der(signature).ok()?;
                key.verify_prehash(&hash.digest(message), &signature).ok()
            }
            Scheme::Ed25519 => VerifyingKey::from(PublicKey::from_bytes(key.try_into().ok()?))
                .verify(message, signature)
                .ok(),
        }
    }
}

impl SignatureVerificationAlgorithm for Scheme {
    fn verify_signature(&self, key: &[u8], message: &[u8], signature: &[u8]) -> Result<(), InvalidSignature> {
        self.verify(key, message, signature).ok_or(InvalidSignature)
    }

    fn public_key_alg_id(&self) -> AlgorithmIdentifier {
        match self {
            Scheme::Rsa(_) => alg_id::RSA_ENCRYPTION,
            Scheme::P256(_) => alg_id::ECDSA_P256,
            Scheme::P384(_) => alg_id::ECDSA_P384,
            Scheme::Ed25519 => alg_id::ED25519,
        }
    }

    fn signature_alg_id(&self) -> AlgorithmIdentifier {
        match self {
            Scheme::Rsa(Pkcs1(Sha256)) => alg_id::RSA_PKCS1_SHA256,
            Scheme::Rsa(Pkcs1(Sha384)) => alg_id::RSA_PKCS1_SHA384,
            Scheme::Rsa(Pkcs1(Sha512)) => alg_id::RSA_PKCS1_SHA512,
            Scheme::Rsa(Pss(Sha256)) => alg_id::RSA_PSS_SHA256,
            Scheme::Rsa(Pss(Sha384)) => alg_id::RSA_PSS_SHA384,
            Scheme::Rsa(Pss(Sha512)) => alg_id::RSA_PSS_SHA512,
            Scheme::P256(Sha256) | Scheme::P384(Sha256) => alg_id::ECDSA_SHA256,
            Scheme::P256(Sha384) | Scheme::P384(Sha384) => alg_id::ECDSA_SHA384,
            Scheme::P256(Sha512) | Scheme::P384(Sha512) => alg_id::ECDSA_SHA512,
            Scheme::Ed25519 => alg_id::ED25519,
        }
    }
}
