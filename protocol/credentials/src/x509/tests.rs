use base64::{Engine, engine::general_purpose::STANDARD};
use proptest::{prelude::*, test_runner::RngSeed};
use serde_json::json;

use super::*;
use crate::key::SecretKey;

/// The same cases on every run, and few enough for a debug build.
pub(crate) fn seeded() -> ProptestConfig {
    ProptestConfig {
        cases: 128,
        rng_seed: RngSeed::Fixed(5280),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

/// The holder of an Ed25519 key, with the organisation that certificates call it.
pub(crate) struct Party {
    pub key: SecretKey,
    organisation: &'static str,
    is_ca: bool,
}

impl Party {
    pub(crate) fn signer(seed: u8, organisation: &'static str) -> Self {
        Party { key: SecretKey::from_seed([seed; 32]), organisation, is_ca: false }
    }

    pub(crate) fn authority(seed: u8, organisation: &'static str) -> Self {
        Party { is_ca: true, ..Party::signer(seed, organisation) }
    }

    /// A certificate for `subject`, valid during 2023 and 2024.
    pub(crate) fn certify(&self, subject: &Party) -> Certificate {
        let ed25519 = tlv(0x30, &[&tlv(6, &[&[0x2b, 0x65, 0x70]])]);
        let name = |party: &Party| {
            let attribute =
                tlv(0x30, &[&tlv(6, &[&[0x55, 4, 10]]), &tlv(12, &[party.organisation.as_bytes()])]);
            tlv(0x30, &[&tlv(0x31, &[&attribute])])
        };
        let constraints = tlv(0x30, &[if subject.is_ca { &[1, 1, 0xff] } else { &[] }]);
        let extension = tlv(0x30, &[&tlv(6, &[&[0x55, 0x1d, 19]]), &tlv(4, &[&constraints])]);
        let fields = [
            tlv(0xa0, &[&[2, 1, 2]]),
            vec![2, 1, 1],
            ed25519.clone(),
            name(self),
            tlv(0x30, &[&tlv(0x17, &[b"230101000000Z"]), &tlv(0x17, &[b"241231235959Z"])]),
            name(subject),
            tlv(0x30, &[&ed25519, &tlv(3, &[&[0], subject.key.public().as_bytes()])]),
            tlv(0xa3, &[&tlv(0x30, &[&extension])]),
        ];
        let signed = tlv(0x30, &[&fields.concat()]);
        Certificate::from_der(&tlv(0x30, &[&signed, &ed25519, &tlv(3, &[&[0], &self.key.sign(&signed).0])]))
            .unwrap()
    }
}

fn tlv(tag: u8, parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    let length = match u16::try_from(content.len()).unwrap().to_be_bytes() {
        [0, short @ ..0x80] => vec![short],
        [0, one] => vec![0x81, one],
        [high, low] => vec![0x82, high, low],
    };
    [vec![tag], length, content].concat()
}

pub(crate) fn x5c(certificates: &[&Certificate]) -> Value {
    certificates.iter().map(|certificate| STANDARD.encode(certificate.der())).collect()
}

fn chain(certificates: &[&Certificate]) -> Chain {
    Chain::of_header(json!({"x5c": x5c(certificates)}).as_object().unwrap()).unwrap().unwrap()
}

fn at(date: &str) -> Timestamp {
    format!("{date}T00:00:00Z").parse().unwrap()
}

#[test]
fn a_signer_is_recognised_by_anchor_and_subject_together() {
    let (root, middle) = (Party::authority(1, "Root"), Party::authority(2, "Middle"));
    let (school, shop) = (Party::signer(3, "School"), Party::signer(4, "Shop"));
    let subjects = vec!["O=School".parse().unwrap()];
    let anchors = [TrustAnchor { subjects, ..TrustAnchor::new(root.certify(&root)) }];
    let said = |certificates: &[&Certificate], date| recognise(&chain(certificates), &anchors, at(date));
    let (leaf, intermediate) = (middle.certify(&school), root.certify(&middle));

    assert_eq!(said(&[&leaf, &intermediate], "2024-06-01"), Recognition::Listed(&anchors[0]));
    assert_eq!(said(&[&root.certify(&shop)], "2024-06-01"), Recognition::Unlisted(&anchors[0]));
    let unconfirmed = Recognition::Unconfirmed;
    assert_eq!(said(&[&leaf], "2024-06-01"), unconfirmed(PathError::NoAnchor));
    assert_eq!(said(&[&leaf, &intermediate], "2025-01-01"), unconfirmed(PathError::Period));
    let namesake = Party::authority(5, "Root");
    assert_eq!(said(&[&namesake.certify(&school)], "2024-06-01"), unconfirmed(PathError::Signature));
    assert_eq!(
        said(&[&shop.certify(&school), &root.certify(&shop)], "2024-06-01"),
        unconfirmed(PathError::NoAnchor)
    );
}

#[test]
fn a_signers_own_certificate_recognises_it_and_certifies_nobody() {
    let (school, other) = (Party::signer(3, "School"), Party::signer(4, "Other"));
    let own = school.certify(&school);
    let anchors = [TrustAnchor::new(own.clone())];
    assert_eq!(recognise(&chain(&[&own]), &anchors, at("2024-06-01")), Recognition::Listed(&anchors[0]));
    let certified = recognise(&chain(&[&school.certify(&other)]), &anchors, at("2024-06-01"));
    assert_eq!(certified, Recognition::Unconfirmed(PathError::NoAnchor));
}

#[test]
fn the_search_for_a_path_passes_dead_ends_and_is_bounded() {
    let (root, middle) = (Party::authority(1, "Root"), Party::authority(2, "Middle"));
    let anchors = [TrustAnchor { any_subject: true, ..TrustAnchor::new(root.certify(&root)) }];
    let said = |certificates: &[&Certificate]| recognise(&chain(certificates), &anchors, at("2024-06-01"));
    let leaf = middle.certify(&Party::signer(3, "School"));
    let [crossed, namesake] =
        [Party::authority(4, "Other").certify(&middle), root.certify(&Party::authority(5, "Middle"))];
    assert_eq!(said(&[&leaf, &crossed, &namesake, &root.certify(&middle)]), Recognition::Listed(&anchors[0]));

    // One key under names that differ only in case: each of these certificates has issued every other.
    let aliases = ["middle", "Middle", "mIddle", "miDdle", "midDle", "middLe", "middlE", "MIDDLE"];
    let mesh = aliases.map(|alias| middle.certify(&Party::authority(2, alias)));
    let all: Vec<_> =
        [&leaf, &root.certify(&Party::authority(6, "Other"))].into_iter().chain(&mesh).cloned().collect();
    assert_eq!(said(&Vec::from_iter(&all)), Recognition::Unconfirmed(PathError::too_complex()));
}

#[test]
fn files_hold_certificates_in_der_pem_or_base64() {
    let root = Party::authority(1, "Root");
    let one = root.certify(&root);
    let base64 = STANDARD.encode(one.der());
    let pem =
        format!("subject=Root\r\n-----BEGIN CERTIFICATE-----\r\n{base64}\r\n-----END CERTIFICATE-----\r\n");
    assert_eq!(Certificate::all_in(one.der()), Ok(vec![one.clone()]));
    assert_eq!(Certificate::all_in(base64.as_bytes()), Ok(vec![one.clone()]));
    assert_eq!(Certificate::all_in(pem.repeat(2).as_bytes()), Ok(vec![one.clone(), one]));
    assert_eq!(Certificate::all_in(b"{}"), Err(ChainError::NoCertificate));
    assert!(matches!(Certificate::all_in(&pem.as_bytes()[..100]), Err(ChainError::Malformed(_))));
}

#[test]
fn a_value_cannot_pose_as_several_attributes() {
    let forger = Party::signer(3, "Shop, O=School");
    let subject = forger.certify(&forger).subject().clone();
    assert_eq!(subject.to_string(), "O=Shop\\, O=School");
    assert!(!subject.matches(&"O=School".parse().unwrap()));
    assert!(["", "School", "X=1", "O=", "O=a\\"].iter().all(|text| text.parse::<Name>().is_err()));
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn a_changed_certificate_is_never_confirmed(place: prop::sample::Index, bit in 0..8u8) {
        let (root, school) = (Party::authority(1, "Root"), Party::signer(3, "School"));
        let mut der = root.certify(&school).der().to_vec();
        *place.get_mut(&mut der) ^= 1 << bit;
        let header = json!({"x5c": [STANDARD.encode(der)]});
        if let Ok(Some(chain)) = Chain::of_header(header.as_object().unwrap()) {
            let anchors = [TrustAnchor::new(root.certify(&root))];
            let is_unconfirmed = matches!(recognise(&chain, &anchors, at("2024-06-01")), Recognition::Unconfirmed(_));
            prop_assert!(is_unconfirmed);
        }
    }

    #[test]
    fn a_name_reads_back_as_it_is_printed(value in "[a-f0-9,=\\\\' é\n\u{202e}]{0,12}") {
        let escaped: String = format!("x{value}x").bytes().map(|byte| format!("\\{byte:02x}")).collect();
        let name: Name = format!("o = {escaped},2.5.4.6=IE").parse().unwrap();
        let printed = name.to_string();
        prop_assert_eq!(crate::text::shown(&printed), printed.clone());
        prop_assert_eq!(printed.parse(), Ok(name));
    }
}
