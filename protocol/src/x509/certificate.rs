//! One certificate: the fields that verification and reports read.

use base64::{Engine, engine::general_purpose::STANDARD};
use rsa::{pkcs1::DecodeRsaPublicKey, traits::PublicKeyParts};
use sha2::{Digest, Sha256};
use x509_cert::{
    SubjectPublicKeyInfo,
    der::{self, Decode, asn1::ObjectIdentifier},
    ext::pkix::{BasicConstraints, KeyUsage, SubjectAltName, name::GeneralName},
    time::Time,
};

use super::{ChainError, Name};
use crate::{
    key::{PublicKey, VerifyingKey},
    limits::CERTIFICATE_BYTES_MAX,
    text::shown,
    time::Timestamp,
};

const RSA: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.1.1");
const ED25519: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.3.101.112");
const EC: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.10045.2.1");
const P256: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.10045.3.1.7");
const P384: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.3.132.0.34");

/// The first byte of every certificate in DER: the tag of a SEQUENCE.
const SEQUENCE: u8 = 0x30;

/// An X.509 certificate that is well-formed. Its signature is checked only as part of a path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Certificate {
    der: Vec<u8>,
    subject: Name,
    issuer: Name,
    key: Option<VerifyingKey>,
    dns_names: Vec<String>,
    not_before: Timestamp,
    not_after: Timestamp,
    is_authority: bool,
    signs_documents: bool,
}

impl Certificate {
    /// Reads one certificate of at most [`CERTIFICATE_BYTES_MAX`] bytes.
    ///
    /// # Errors
    /// [`ChainError`] when it is too long or malformed.
    pub fn from_der(bytes: &[u8]) -> Result<Self, ChainError> {
        if bytes.len() > CERTIFICATE_BYTES_MAX {
            return Err(ChainError::TooLong);
        }
        Self::parse(bytes).map_err(|e| ChainError::Malformed(shown(&e.to_string())))
    }

    /// The certificates in a file: one in DER or bare base64, or any number in PEM with other text around them.
    ///
    /// # Errors
    /// [`ChainError`] when there is none, or one is malformed.
    pub fn all_in(file: &[u8]) -> Result<Vec<Self>, ChainError> {
        const BEGIN: &str = "-----BEGIN CERTIFICATE-----";
        let Ok(text) = str::from_utf8(file) else {
            let der = Some(file).filter(|file| file.first() == Some(&SEQUENCE));
            return Ok(vec![Self::from_der(der.ok_or(ChainError::NoCertificate)?)?]);
        };
        let decode = |body: &str| STANDARD.decode(body.split_whitespace().collect::<String>()).ok();
        if !text.contains(BEGIN) {
            let der = decode(text).filter(|der| der.first() == Some(&SEQUENCE));
            return Ok(vec![Self::from_der(&der.ok_or(ChainError::NoCertificate)?)?]);
        }
        let block = |rest: &str| {
            let der = rest.split_once("-----END CERTIFICATE-----").and_then(|(body, _)| decode(body));
            Self::from_der(&der.ok_or_else(|| ChainError::Malformed("a PEM block is cut or damaged".into()))?)
        };
        text.split(BEGIN).skip(1).map(block).collect()
    }

    fn parse(bytes: &[u8]) -> der::Result<Self> {
        let certificate = x509_cert::Certificate::from_der(bytes)?;
        let fields = certificate.tbs_certificate();
        let alternative = fields.get_extension::<SubjectAltName>()?.map(|(_, names)| names.0);
        let dns_name = |name: GeneralName| match name {
            GeneralName::DnsName(name) => Some(name.as_str().to_owned()),
            _ => None,
        };
        let dns_names: Vec<String> = alternative.into_iter().flatten().filter_map(dns_name).collect();
        let usage = fields.get_extension::<KeyUsage>()?.map(|(_, usage)| usage);
        let is_ca =
            fields.get_extension::<BasicConstraints>()?.is_some_and(|(_, constraints)| constraints.ca);
        let instant = |time: Time| Timestamp::from_unix_ms(time.to_unix_duration().as_secs() * 1000);
        Ok(Certificate {
            der: bytes.to_vec(),
            subject: Name::of(fields.subject()).or_dns(&dns_names),
            issuer: Name::of(fields.issuer()),
            key: key_of(fields.subject_public_key_info()),
            dns_names,
            not_before: instant(fields.validity().not_before),
            not_after: instant(fields.validity().not_after),
            is_authority: is_ca && usage.is_none_or(|usage| usage.key_cert_sign()),
            signs_documents: usage.is_none_or(|usage| usage.digital_signature() || usage.non_repudiation()),
        })
    }

    /// The certificate as it came.
    pub fn der(&self) -> &[u8] {
        &self.der
    }

    /// Its SHA-256 fingerprint, in lower-case hexadecimal.
    pub fn fingerprint(&self) -> String {
        Sha256::digest(&self.der).iter().map(|byte| format!("{byte:02x}")).collect()
    }

    /// Whom it certifies.
    pub fn subject(&self) -> &Name {
        &self.subject
    }

    /// The certificate authority that it says signed it.
    pub fn issuer(&self) -> &Name {
        &self.issuer
    }

    /// The certified key; `None` when it is of a kind that is not supported.
    pub fn key(&self) -> Option<&VerifyingKey> {
        self.key.as_ref()
    }

    /// The start of its validity period.
    pub fn not_before(&self) -> Timestamp {
        self.not_before
    }

    /// The last second of its validity period.
    pub fn not_after(&self) -> Timestamp {
        self.not_after
    }

    /// Whether `at` is in its validity period, which includes the whole of its last second.
    pub fn is_valid_at(&self, at: Timestamp) -> bool {
        self.not_before <= at && at < self.not_after.plus_ms(1000)
    }

    /// Whether its basic constraints and key usage let it sign other certificates.
    pub fn is_authority(&self) -> bool {
        self.is_authority
    }

    pub(super) fn signs_documents(&self) -> bool {
        self.signs_documents
    }

    pub(super) fn dns_names(&self) -> &[String] {
        &self.dns_names
    }
}

fn key_of(info: &SubjectPublicKeyInfo) -> Option<VerifyingKey> {
    let bytes = info.subject_public_key.as_bytes()?;
    let curve =
        info.algorithm.parameters.as_ref().and_then(|curve| curve.decode_as::<ObjectIdentifier>().ok());
    match info.algorithm.oid {
        oid if oid == RSA => rsa_key(bytes),
        oid if oid == ED25519 => Some(PublicKey::from_bytes(bytes.try_into().ok()?).into()),
        oid if oid == EC && curve == Some(P256) => {
            Some(VerifyingKey::P256(Box::new(p256::ecdsa::VerifyingKey::from_sec1_bytes(bytes).ok()?)))
        }
        oid if oid == EC && curve == Some(P384) => {
            Some(VerifyingKey::P384(Box::new(p384::ecdsa::VerifyingKey::from_sec1_bytes(bytes).ok()?)))
        }
        _ => None,
    }
}

/// The key in an `RSAPublicKey` structure, if its size is allowed.
pub(super) fn rsa_key(pkcs1: &[u8]) -> Option<VerifyingKey> {
    let key = rsa::PublicKey::from_pkcs1_der(pkcs1).ok()?;
    VerifyingKey::from_rsa(&key.n_bytes(), &key.e_bytes()).ok()
}
