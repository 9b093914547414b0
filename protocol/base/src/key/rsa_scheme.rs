//! The signature schemes that one RSA key can be used with, and the hash functions that certificates combine with any key.
//!
//! Sources: RFC 8017, section 8; RFC 7518, sections 3.3 and 3.5.

use rsa::{Pkcs1v15Sign, pss::Pss};
use sha2::{Digest, Sha256, Sha384, Sha512};

use super::BadSignature;

/// A hash function of the SHA-2 family.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Hash {
    Sha256,
    Sha384,
    Sha512,
}

/// Padding and hash of an RSA signature.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum RsaScheme {
    /// RSASSA-PKCS1-v1_5.
    Pkcs1(Hash),
    /// RSASSA-PSS, with MGF1 of the same hash and a salt as long as its output.
    Pss(Hash),
}

impl Hash {
    #[doc(hidden)]
    pub fn digest(self, message: &[u8]) -> Vec<u8> {
        match self {
            Hash::Sha256 => Sha256::digest(message).to_vec(),
            Hash::Sha384 => Sha384::digest(message).to_vec(),
            Hash::Sha512 => Sha512::digest(message).to_vec(),
        }
    }
}

impl RsaScheme {
    /// The scheme that a JOSE `alg` names.
    #[doc(hidden)]
    pub fn from_name(name: &str) -> Option<Self> {
        let hashes = [Hash::Sha256, Hash::Sha384, Hash::Sha512].into_iter();
        hashes
            .flat_map(|hash| [RsaScheme::Pkcs1(hash), RsaScheme::Pss(hash)])
            .find(|scheme| scheme.name() == name)
    }

    #[doc(hidden)]
    pub const fn name(self) -> &'static str {
        match self {
            RsaScheme::Pkcs1(Hash::Sha256) => "RS256",
            RsaScheme::Pkcs1(Hash::Sha384) => "RS384",
            RsaScheme::Pkcs1(Hash::Sha512) => "RS512",
            RsaScheme::Pss(Hash::Sha256) => "PS256",
            RsaScheme::Pss(Hash::Sha384) => "PS384",
            RsaScheme::Pss(Hash::Sha512) => "PS512",
        }
    }

    #[doc(hidden)]
    pub fn verify(self, key: &rsa::PublicKey, message: &[u8], signature: &[u8]) -> Result<(), BadSignature> {
        let (RsaScheme::Pkcs1(hash) | RsaScheme::Pss(hash)) = self;
        let digest = hash.digest(message);
        let verified = match self {
            RsaScheme::Pkcs1(Hash::Sha256) => key.verify(Pkcs1v15Sign::new::<Sha256>(), &digest, signature),
            RsaScheme::Pkcs1(Hash::Sha384) => key.verify(Pkcs1v15Sign::new::<Sha384>(), &digest, signature),
            RsaScheme::Pkcs1(Hash::Sha512) => key.verify(Pkcs1v15Sign::new::<Sha512>(), &digest, signature),
            RsaScheme::Pss(Hash::Sha256) => key.verify(Pss::<Sha256>::new(), &digest, signature),
            RsaScheme::Pss(Hash::Sha384) => key.verify(Pss::<Sha384>::new(), &digest, signature),
            RsaScheme::Pss(Hash::Sha512) => key.verify(Pss::<Sha512>::new(), &digest, signature),
        };
        verified.map_err(|_| BadSignature)
    }
}
