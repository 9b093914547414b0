//! JAdES seals: a JWS in the JSON serialization whose signer is named by a certificate, as European Digital Credentials have.
//!
//! Time stamps, OCSP responses and CRLs in a seal are not evaluated: the time of sealing is the signer's own statement.
//!
//! Sources: ETSI TS 119 182-1; RFC 7515, section 7.2; RFC 7797. Specification: `spec/x509.md`, "Seals".

use serde_json::{Map, Value};

use super::{
    JoseError, decode,
    jws::{Scheme, bounded, object},
    jwt,
};
use crate::{
    json::items,
    key::Hash,
    limits::{PROOFS_MAX, SEAL_HEADER_BYTES_MAX},
    time::Timestamp,
    x509::{Chain, ChainError},
};

/// The header parameters that `crit` may name. None but `b64` changes what is signed; `sigD` would, and is refused.
const UNDERSTOOD: [&str; 10] =
    ["b64", "sigT", "iat", "adoTst", "x5t#S256", "x5t#o", "sigX5ts", "sigPl", "srCms", "srAts"];

/// A payload with one or more signatures, structurally sound. Whether they hold, [`Seal::verify`] says.
#[derive(Clone, Debug)]
pub(crate) struct Seal {
    /// The member `payload`, as it is signed.
    signed: String,
    payload: String,
    first: Signature,
    others: Vec<Signature>,
}

#[derive(Clone, Debug)]
struct Signature {
    protected: String,
    scheme: Scheme,
    is_encoded: bool,
    chain: Result<Chain, ChainError>,
    signed_at: Option<Timestamp>,
    bytes: Vec<u8>,
}

impl Seal {
    /// Whether `document` is meant to be a JWS in the general or the flattened JSON serialization.
    pub fn is_meant(document: &Map<String, Value>) -> bool {
        let has = |name| document.contains_key(name);
        has("payload") && (has("signatures") || has("protected")) && !has("@context")
    }

    pub fn parse(document: &Map<String, Value>) -> Result<Self, JoseError> {
        let signed = document.get("payload").and_then(Value::as_str).ok_or(JoseError::Member("payload"))?;
        let listed: Option<Vec<_>> = match document.get("signatures") {
            None => Some(vec![document]),
            Some(Value::Array(all)) if all.len() <= PROOFS_MAX => all.iter().map(Value::as_object).collect(),
            Some(_) => None,
        };
        let mut signatures = listed.into_iter().flatten().map(Signature::parse);
        let first = signatures.next().ok_or(JoseError::Member("signatures"))??;
        let others: Vec<Signature> = signatures.collect::<Result<_, _>>()?;
        // RFC 7797 section 3: otherwise one payload would have two readings.
        if others.iter().any(|other| other.is_encoded != first.is_encoded) {
            return Err(JoseError::Member("b64"));
        }
        let payload = match first.is_encoded {
            true => decode(signed).and_then(|bytes| String::from_utf8(bytes).ok()),
            false => Some(signed.to_owned()),
        };
        Ok(Seal {
            signed: signed.to_owned(),
            payload: payload.ok_or(JoseError::Base64("payload"))?,
            first,
            others,
        })
    }

    pub fn payload(&self) -> &str {
        &self.payload
    }

    /// The certificates of the first signature, whose signer is the issuer.
    pub fn chain(&self) -> &Result<Chain, ChainError> {
        &self.first.chain
    }

    /// When the first signer says that it sealed.
    pub fn signed_at(&self) -> Option<Timestamp> {
        self.first.signed_at
    }

    /// What the first signature signs.
    pub fn signing_input(&self) -> String {
        self.input_of(&self.first)
    }

    /// Verifies every signature with the key of its own certificate. The inner error is a certificate that cannot be used.
    pub fn verify(&self) -> Result<Result<(), ChainError>, JoseError> {
        for signature in [&self.first].into_iter().chain(&self.others) {
            match &signature.chain {
                Ok(chain) => {
                    signature.scheme.verify(
                        chain.key(),
                        self.input_of(signature).as_bytes(),
                        &signature.bytes,
                    )?;
                }
                Err(e) => return Ok(Err(e.clone())),
            }
        }
        Ok(Ok(()))
    }

    fn input_of(&self, signature: &Signature) -> String {
        format!("{}.{}", signature.protected, self.signed)
    }
}

impl Signature {
    fn parse(members: &Map<String, Value>) -> Result<Self, JoseError> {
        let text = |name| members.get(name).and_then(Value::as_str).ok_or(JoseError::Member(name));
        let protected = text("protected")?;
        let header = decode(protected).ok_or(JoseError::Base64("header"))?;
        bounded(header.len(), SEAL_HEADER_BYTES_MAX)?;
        let header = object(&header, "header")?;
        let scheme = Scheme::of(&header)?;
        let is_understood = |name: &Value| UNDERSTOOD.iter().any(|known| name == known);
        if !items(header.get("crit")).iter().all(is_understood) || header.contains_key("sigD") {
            return Err(JoseError::Critical);
        }
        let signed_at = match header.get("sigT") {
            Some(time) => Some(time.as_str().and_then(Timestamp::nearest).ok_or(JoseError::Member("sigT"))?),
            None => jwt::date(&header, "iat")?,
        };
        let mut chain = Chain::of_header(&header).transpose().ok_or(JoseError::Member("x5c"))?;
        if let Ok(chain) = &mut chain {
            let stated = header.get("x5t#S256").map(|thumbprint| thumbprint.as_str().and_then(decode));
            if stated.is_some_and(|stated| stated != Some(Hash::Sha256.digest(chain.leaf().der()))) {
                return Err(JoseError::Member("x5t#S256"));
            }
            chain.offer(validation_certificates(members).iter().map(String::as_str));
        }
        Ok(Signature {
            protected: protected.to_owned(),
            scheme,
            is_encoded: header
                .get("b64")
                .map_or(Some(true), Value::as_bool)
                .ok_or(JoseError::Member("b64"))?,
            chain,
            signed_at,
            bytes: decode(text("signature")?).ok_or(JoseError::Base64("signature"))?,
        })
    }
}

/// The certificates under `xVals` in the unprotected `etsiU`, whose entries are objects or base64url of them (section 5.3.1).
fn validation_certificates(members: &Map<String, Value>) -> Vec<String> {
    let mut found = Vec::new();
    for entry in items(members.get("header").and_then(|header| header.get("etsiU"))) {
        let decoded = entry.as_str().and_then(decode).and_then(|bytes| object(&bytes, "header").ok());
        let values = items(decoded.as_ref().or(entry.as_object()).and_then(|entry| entry.get("xVals")));
        found.extend(values.iter().filter_map(|value| value["x509Cert"]["val"].as_str()).map(str::to_owned));
    }
    found
}
