//! Whose a certificate is, and what it is for.
//!
//! The certificates of a university's staff and web servers name the university too, and come from the same authorities as its seal.
//!
//! Sources: ETSI EN 319 412-2 (natural persons), 412-3 (legal persons), 412-5 (QCStatements) and 411-2 (policies); RFC 5280,
//! section 4.2.1.12; RFC 9336.

use x509_cert::{
    der::{
        Decode,
        asn1::{AnyRef, ObjectIdentifier},
        oid::AssociatedOid,
    },
    ext::pkix::{ExtendedKeyUsage, KeyUsage, SubjectAltName, name::GeneralName},
};

use super::{Certificate, Name, policies};

const fn oid(text: &str) -> ObjectIdentifier {
    ObjectIdentifier::new_unwrap(text)
}

const QC_STATEMENTS: ObjectIdentifier = oid("1.3.6.1.5.5.7.1.3");

/// Identifiers among a certificate's QCStatements and policies that declare it a natural person's.
const PERSON: [ObjectIdentifier; 4] = [
    oid("0.4.0.1862.1.6.1"), // QcType esign
    oid("0.4.0.194121.1.1"), // semantics of a natural person
    oid("0.4.0.194112.1.0"), // QCP-n
    oid("0.4.0.194112.1.2"), // QCP-n-qscd
];
/// Likewise, a legal person's seal.
const SEAL: [ObjectIdentifier; 3] = [
    oid("0.4.0.1862.1.6.2"), // QcType eseal
    oid("0.4.0.194112.1.1"), // QCP-l
    oid("0.4.0.194112.1.3"), // QCP-l-qscd
];
/// Likewise, a website's.
const WEBSITE: [ObjectIdentifier; 2] = [
    oid("0.4.0.1862.1.6.3"), // QcType web
    oid("0.4.0.194112.1.4"), // QEVCP-w
];

/// Extended key usages that allow signing a credential.
const FOR_DOCUMENTS: [ObjectIdentifier; 5] = [
    oid("2.5.29.37.0"),             // anyExtendedKeyUsage
    oid("1.3.6.1.5.5.7.3.36"),      // documentSigning
    oid("1.3.6.1.4.1.311.10.3.12"), // Microsoft's document signing
    oid("1.2.840.113583.1.1.5"),    // Adobe's authentic documents
    oid("1.0.18013.5.1.2"),         // document signer of ISO/IEC 18013-5, which issuers to EU wallets use
];
/// Those that qualified seals and signatures often have instead.
const CUSTOMARY: [ObjectIdentifier; 2] = [
    oid("1.3.6.1.5.5.7.3.2"), // clientAuth
    oid("1.3.6.1.5.5.7.3.4"), // emailProtection
];

impl Certificate {
    /// The signer's name across renewals of its certificate. A person's name leaves out the organisation.
    pub(crate) fn signer(&self) -> Name {
        if self.is_personal() { self.subject().personal() } else { self.subject().identifying() }
    }

    /// Whether it certifies a natural person. The subject of a declared seal may name the person who keeps it.
    pub(super) fn is_personal(&self) -> bool {
        self.declares(&PERSON) || (self.subject().is_of_person() && !self.declares(&SEAL))
    }

    /// Whether its type and extended key usage allow signing a credential.
    pub(super) fn is_for_documents(&self) -> bool {
        if self.declares(&WEBSITE) {
            return false;
        }
        let Some(usages) = self.extension_value(ExtendedKeyUsage::OID) else { return true };
        let usages = Vec::<AnyRef<'_>>::from_der(usages).unwrap_or_default();
        let allows = |ids: &[ObjectIdentifier]| usages.iter().any(|usage| is_among(usage.value(), ids));
        allows(&FOR_DOCUMENTS) || (allows(&CUSTOMARY) && (self.declares(&SEAL) || self.declares(&PERSON)))
    }

    /// Whether it says that it is an organisation's seal, and so not a student's or an employee's certificate.
    pub(super) fn is_declared_seal(&self) -> bool {
        let usages = self.extension_value(ExtendedKeyUsage::OID).map(Vec::<AnyRef<'_>>::from_der);
        let signs_documents =
            usages.into_iter().flatten().flatten().any(|usage| is_among(usage.value(), &FOR_DOCUMENTS[1..]));
        let commits =
            self.extension::<KeyUsage>().ok().flatten().is_some_and(|usage| usage.non_repudiation());
        let names =
            self.extension::<SubjectAltName>().ok().flatten().map(|names| names.0).unwrap_or_default();
        let has_address = names.iter().any(|name| matches!(name, GeneralName::Rfc822Name(_)))
            || self.subject().has_address();
        self.declares(&SEAL)
            || !self.subject().has_common_name()
            || self.subject().has_organisation_identifier()
            || (!has_address && (signs_documents || commits))
    }

    /// Whether one of `ids` is among its policies, or in the information of one of its QCStatements.
    fn declares(&self, ids: &[ObjectIdentifier]) -> bool {
        let statements = self.records(QC_STATEMENTS).unwrap_or_default();
        let information = statements.iter().filter_map(|one| one.get(1)?.decode_as::<Vec<AnyRef<'_>>>().ok());
        let declared = information.flatten().map(|id| id.value());
        declared.chain(policies::stated(self).unwrap_or_default()).any(|id| is_among(id, ids))
    }
}

fn is_among(id: &[u8], ids: &[ObjectIdentifier]) -> bool {
    ids.iter().any(|known| known.as_bytes() == id)
}
