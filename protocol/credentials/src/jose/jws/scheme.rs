//! What a header's `alg` asks of a key.

use serde_json::{Map, Value};

use super::{JoseError, text_of};
use crate::{
    key::{Algorithm, RsaScheme, VerifyingKey},
    text::shown,
};

/// A signature algorithm. A key determines it, except that RSA keys have several paddings and hashes.
#[derive(Clone, Copy, Debug)]
pub(in crate::jose) struct Scheme {
    /// The kind of key: [`Algorithm::Rs256`] stands for every RSA scheme.
    pub algorithm: Algorithm,
    /// The RSA scheme, where it is not RS256.
    pub rsa: Option<RsaScheme>,
}

impl Scheme {
    pub fn of(header: &Map<String, Value>) -> Result<Self, JoseError> {
        let name = text_of(header, "alg")?.ok_or(JoseError::Member("alg"))?;
        match (Algorithm::from_name(name), RsaScheme::from_name(name)) {
            (Some(algorithm), _) => Ok(Scheme { algorithm, rsa: None }),
            (None, rsa @ Some(_)) => Ok(Scheme { algorithm: Algorithm::Rs256, rsa }),
            // RFC 7518 section 3.6. Names are case-sensitive, yet verifiers were fooled by `nOnE`.
            (None, None) if name.eq_ignore_ascii_case("none") => Err(JoseError::Unsigned),
            (None, None) => Err(JoseError::Algorithm(shown(name))),
        }
    }

    pub fn verify(self, key: &VerifyingKey, message: &[u8], signature: &[u8]) -> Result<(), JoseError> {
        if key.algorithm() != self.algorithm {
            let header = self.rsa.map_or(self.algorithm.name(), RsaScheme::name);
            return Err(JoseError::AlgorithmOfAnotherKey { header, key: key.algorithm().name() });
        }
        let verified = match (self.rsa, key) {
            (Some(scheme), VerifyingKey::Rsa(key)) => scheme.verify(key, message, signature),
            _ => key.verify(message, signature),
        };
        verified.map_err(|_| JoseError::Signature)
    }
}
