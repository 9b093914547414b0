//! One certificate: the fields that verification and reports read.

use base64::{Engine, engine::general_purpose::STANDARD};
use rsa::{pkcs1::DecodeRsaPublicKey, traits::PublicKeyParts};
use sha2::{Digest, Sha256};
use x509_cert::{
    SubjectPublicKeyInfo, Version,
    der::{
        self, Decode,
        asn1::{AnyRef, ObjectIdentifier},
        oid::AssociatedOid,
    },
    ext::{
        Extension,
        pkix::{BasicConstraints, KeyUsage, SubjectAltName, name::GeneralName},
    },
    time::Time,
};

use super::{ChainError, Name, PathError, name::Folded};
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
    parsed: Box<x509_cert::Certificate>,
    folded_subject: Folded,
    folded_issuer: Folded,
    subject: Name,
    issuer: Name,
    key: Option<VerifyingKey>,
    dns_names: Vec<String>,
    not_before: Timestamp,
    not_after: Timestamp,
    is_authority: bool,
    has_basic_constraints: bool,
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
        let is_ca = fields.get_extension::<BasicConstraints>()?.map(|(_, constraints)| constraints.ca);
        let (folded_subject, folded_issuer) = (Folded::of(fields.subject()), Folded::of(fields.issuer()));
        let is_root = folded_subject == folded_issuer && (fields.version() == Version::V1 || usage.is_some());
        let instant = |time: Time| Timestamp::from_unix_ms(time.to_unix_duration().as_secs() * 1000);
        Ok(Certificate {
            der: bytes.to_vec(),
            subject: Name::of(fields.subject()).or_dns(&dns_names),
            issuer: Name::of(fields.issuer()),
            key: key_of(fields.subject_public_key_info()),
            dns_names,
            not_before: instant(fields.validity().not_before),
            not_after: instant(fields.validity().not_after),
            has_basic_constraints: is_ca.is_some(),
            is_authority: is_ca.unwrap_or(is_root) && usage.is_none_or(|usage| usage.key_cert_sign()),
            signs_documents: usage.is_none_or(|usage| usage.digital_signature() || usage.non_repudiation()),
            folded_subject,
            folded_issuer,
            parsed: Box::new(certificate),
        })
    }

    /// The certificate as it came.
    pub fn der(&self) -> &[u8] {
        &self.der
    }

    /// Its SHA-256 fingerprint, in lower-case hexadecimal.
    pub fn fingerprint(&self) -> String {
        crate::wire::hex(&Sha256::digest(&self.der))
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

    /// Whether its basic constraints and key usage let it sign other certificates. A self-issued one without basic constraints
    /// may, as a trust anchor, if it is of version 1 or its key usage says so.
    pub fn is_authority(&self) -> bool {
        self.is_authority
    }

    /// Whether it is an authority by its basic constraints, as each one below the anchor must be.
    pub(super) fn is_stated_authority(&self) -> bool {
        self.is_authority && self.has_basic_constraints
    }

    pub(super) fn names_issuer(&self, issuer: &Certificate) -> bool {
        self.folded_issuer == issuer.folded_subject
    }

    pub(super) fn is_self_issued(&self) -> bool {
        self.names_issuer(self)
    }

    pub(super) fn parsed(&self) -> &x509_cert::Certificate {
        &self.parsed
    }

    pub(super) fn extensions(&self) -> impl Iterator<Item = &Extension> {
        self.parsed.tbs_certificate().extensions().into_iter().flatten()
    }

    pub(super) fn extension<'c, T: Decode<'c> + AssociatedOid>(&'c self) -> Result<Option<T>, PathError> {
        self.extension_value(T::OID).map(T::from_der).transpose().map_err(|_| PathError::malformed(T::OID))
    }

    pub(super) fn extension_value(&self, id: ObjectIdentifier) -> Option<&[u8]> {
        self.extensions().find(|one| one.extn_id == id).map(|one| one.extn_value.as_bytes())
    }

    /// The fields of an extension that is a sequence of sequences. They stay undecoded, since policies may have identifiers
    /// that are too long for [`ObjectIdentifier`].
    pub(super) fn records(&self, id: ObjectIdentifier) -> Result<Vec<Vec<AnyRef<'_>>>, PathError> {
        let records = self.extension_value(id).map(Vec::from_der).transpose();
        records.map(Option::unwrap_or_default).map_err(|_| PathError::malformed(id))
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
fn rsa_key(pkcs1: &[u8]) -> Option<VerifyingKey> {
    let key = rsa::PublicKey::from_pkcs1_der(pkcs1).ok()?;
    VerifyingKey::from_rsa(&key.n_bytes(), &key.e_bytes()).ok()
}
