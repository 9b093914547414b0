//! European Digital Credentials for Learning (Europass): a credential of the European Learning Model inside a JAdES seal.
//!
//! Source: European Learning Model 3. Specification: `spec/x509.md`, "European Digital Credentials".

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::{
    Achieved, Credential, CredentialError, Kind, Securing,
    certified::Certified,
    vcdm::{self, Version, has_type},
};
use crate::{
    id::Id,
    jose::jades::Seal,
    json::{self, items},
    limits::{ALIGNMENTS_MAX, CREDENTIAL_BYTES_MAX},
    skill::SkillId,
    text::shown,
};

/// Reads the credential in a seal, whose JSON is `sealed` and whose text is `text`.
///
/// The payload is signed as text and follows the European model's own profile, so of the W3C data model's structure only the
/// type, a subject and readable dates are required.
pub(super) fn parse(text: String, sealed: &Map<String, Value>) -> Result<Credential, CredentialError> {
    let seal = Seal::parse(sealed)?;
    let Value::Object(document) = json::parse_signed(seal.payload(), CREDENTIAL_BYTES_MAX)? else {
        return Err(CredentialError::NotAnObject);
    };
    if !has_type(&document, "VerifiableCredential") && !is_one(&document) {
        return Err(CredentialError::Type);
    }
    if items(document.get("credentialSubject")).is_empty() {
        return Err(CredentialError::Subject);
    }
    // The model uses the dates of both versions side by side. An award may be valid from before it was written down.
    let date = |property| vcdm::date(&document, property);
    let valid_from = date("validFrom")?.or(date("issuanceDate")?);
    let valid_until = date("validUntil")?.into_iter().chain(date("expirationDate")?).min();
    let id = Id::of(seal.signing_input().as_bytes());
    let certified = Certified::of_seal(seal);
    Ok(Credential {
        text,
        securing: Securing::DataIntegrity,
        id,
        kind: Kind::Achievement,
        version: vcdm::check_context(&document).unwrap_or(Version::V1),
        issuer: certified.issuer(),
        issuer_did: None,
        // The subject is a person's name and number, and its `id` is local to the document.
        subject: None,
        valid_from,
        valid_until,
        certified: Some(Box::new(certified)),
        content: super::Content::new(document),
    })
}

pub(super) fn is_one(document: &Map<String, Value>) -> bool {
    has_type(document, "EuropeanDigitalCredential")
}

/// Its display title, with the title of its first claim: the former often says only "Certificate".
pub(super) fn title(document: &Map<String, Value>) -> Option<String> {
    let display = document.get("displayParameter").and_then(|display| text(&display["title"]));
    let claim = claims(document).first().and_then(|claim| text(&claim["title"]));
    let title = match (display.filter(|_| is_one(document)), claim) {
        (Some(display), Some(claim)) if !display.contains(claim) => format!("{display}: {claim}"),
        (display, claim) => display.or(claim)?.to_owned(),
    };
    Some(shown(&title)).filter(|title| !title.is_empty())
}

/// The ESCO skills of its learning outcomes, each once and unbounded. The model states no level of a skill.
pub(super) fn skills(document: &Map<String, Value>) -> impl Iterator<Item = Achieved> {
    let mut seen = BTreeSet::new();
    let concepts = outcomes(document).flat_map(|outcome| items(outcome.get("relatedESCOSkill")));
    concepts.filter_map(move |concept| {
        let skill: SkillId = super::url_of(concept)?.parse().ok()?;
        let name = shown(text(&concept["prefLabel"]).unwrap_or(skill.as_str()));
        seen.insert(skill.clone()).then_some(Achieved { skill, name, level: None })
    })
}

/// The texts in which names of skills may be looked for, with the names of their places.
pub(super) fn texts(document: &Map<String, Value>) -> impl Iterator<Item = (&'static str, &str)> {
    let of_claims = claims(document)
        .into_iter()
        .flat_map(|claim| [("name", &claim["title"]), ("description", &claim["description"])]);
    let of_outcomes = outcomes(document).map(|outcome| ("learning outcomes", &outcome["title"]));
    of_claims.chain(of_outcomes).filter_map(|(place, value)| Some((place, text(value)?))).take(ALIGNMENTS_MAX)
}

/// What is claimed of the subject, then the parts of that, level by level.
fn claims(document: &Map<String, Value>) -> Vec<&Value> {
    let subject = items(document.get("credentialSubject")).first().filter(|_| is_one(document));
    let mut claims: Vec<&Value> = items(subject.and_then(|subject| subject.get("hasClaim"))).iter().collect();
    let mut next = 0;
    while let Some(&claim) = claims.get(next) {
        claims.extend(items(claim.get("hasPart")));
        next += 1;
    }
    claims
}

fn outcomes(document: &Map<String, Value>) -> impl Iterator<Item = &Value> {
    let specifications = claims(document).into_iter().flat_map(|claim| items(claim.get("specifiedBy")));
    specifications.flat_map(|specification| items(specification.get("learningOutcome")))
}

/// The English text of a language map, or else its first.
pub(super) fn text(value: &Value) -> Option<&str> {
    let value = items(Some(value)).first()?;
    let chosen = value.as_object().map_or(Some(value), |texts| texts.get("en").or(texts.values().next()));
    items(chosen).first()?.as_str()
}

#[cfg(test)]
mod tests {
    use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
    use proptest::prelude::*;
    use serde_json::json;

    use super::{
        super::{Check, Checks, Shown, TrustList, Verifier, presentation},
        *,
    };
    use crate::x509::{
        TrustAnchor,
        tests::{Party, seeded, x5c},
    };

    /// Sample data: a credential that a shop sealed at `time` in a university's name.
    fn sealed(time: &str) -> String {
        let (root, shop) = (Party::authority(1, "Root"), Party::signer(2, "Shop"));
        let outcome = json!({"relatedESCOSkill": {"id": "http://data.europa.eu/esco/skill/1", "prefLabel": {"de": ["Pflege"]}}});
        let payload = json!({
            "type": ["VerifiableCredential", "EuropeanDigitalCredential"],
            "issuer": {"id": "did:web:university.example", "name": "University"},
            "displayParameter": {"title": {"de": "Zeugnis", "en": "Diploma"}},
            "credentialSubject": {"id": "urn:epass:person:1", "hasClaim": {
                "title": {"en": "Nursing"}, "hasPart": [{"specifiedBy": {"learningOutcome": [outcome, outcome]}}],
            }},
        })
        .to_string();
        let header = json!({"alg": "EdDSA", "b64": false, "crit": ["b64", "sigT"], "sigT": time, "x5c": x5c(&[&root.certify(&shop)])});
        let protected = URL_SAFE_NO_PAD.encode(header.to_string());
        let signature = URL_SAFE_NO_PAD.encode(shop.key.sign(format!("{protected}.{payload}").as_bytes()).0);
        json!({"payload": payload, "signatures": [{"protected": protected, "signature": signature}]})
            .to_string()
    }

    /// Its checks after the certificate has expired, by a verifier who recognises all under its root.
    fn checks(credential: &Credential) -> Checks {
        let root = Party::authority(1, "Root");
        let trust = TrustList::default()
            .with_anchors(vec![TrustAnchor { any_subject: true, ..TrustAnchor::new(root.certify(&root)) }]);
        credential.verify(&Verifier::new("2026-01-01T00:00:00Z".parse().unwrap(), &trust))
    }

    #[test]
    fn the_certificate_names_the_issuer_and_is_judged_at_the_time_of_sealing() {
        let credential = Credential::parse(&sealed("2024-06-01T00:00:00Z")).unwrap();
        assert_eq!((credential.issuer(), credential.issuer_did()), ("x509:O=Shop", None));
        assert_eq!(
            (credential.issuer_name().unwrap(), credential.title()),
            ("Shop".into(), "Diploma: Nursing".into())
        );
        assert_eq!(
            credential.skills().iter().map(|skill| skill.name.as_str()).collect::<Vec<_>>(),
            ["Pflege"]
        );
        assert!(checks(&credential).verdict(Shown::File).recognised);
        let embedded = Credential::from_value(presentation::embed(&credential)).unwrap();
        assert!(embedded == credential && checks(&embedded).verdict(Shown::File).recognised);

        let late = checks(&Credential::parse(&sealed("2025-06-01T00:00:00Z")).unwrap());
        assert_eq!(
            (late.untampered, late.unexpired, late.trusted_issuer),
            (Check::Pass, Check::Fail, Check::NotChecked)
        );
    }

    #[test]
    fn it_is_reissued_with_its_title_and_skills() {
        let sealed = Credential::parse(&sealed("2024-06-01T00:00:00Z")).unwrap();
        let original = super::super::reissue::Original::of_credential(&sealed).unwrap();
        let did = crate::key::SecretKey::from_seed([2; 32]).did();
        let mut document = original.document(&did, &[7; 16], "2026-01-01T00:00:00Z".parse().unwrap());
        document.insert("issuer".into(), json!(did));
        super::super::meaning::check(&document).unwrap();
        let again = Credential::from_value(document.into()).unwrap();
        assert_eq!((again.title(), &again.skills()[0].skill), (sealed.title(), &sealed.skills()[0].skill));
    }

    proptest! {
        #![proptest_config(seeded())]

        #[test]
        fn no_changed_bit_verifies(place: prop::sample::Index, bit in 0..7u8) {
            let mut text = sealed("2024-06-01T00:00:00Z").into_bytes();
            *place.get_mut(&mut text) ^= 1 << bit;
            if let Ok(credential) = Credential::parse(str::from_utf8(&text).unwrap()) {
                prop_assert_ne!(checks(&credential).untampered, Check::Pass);
            }
        }
    }
}
