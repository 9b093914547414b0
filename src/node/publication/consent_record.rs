//! Signed consent records, in the terms of the W3C Data Privacy Vocabulary.

use knackmesh_protocol::{
    credential::{
        Signer,
        data_integrity::{self, Binding, ProofOptions, suites::EDDSA_JCS_2022},
    },
    inquiry::{Purpose, contact_line},
    key::SecretKey,
};
use serde_json::{Map, Value, json};

use crate::{
    open_home::OpenHome,
    store::{Act, Consent, NETWORK, Shared, StoreError},
};

/// Records in one reply on the control socket.
const PAGE: usize = 256;

#[knackmesh_macros::operations]
impl OpenHome {
    /// A page of signed consent records, newest first; empty after the last one.
    #[operation]
    pub(crate) fn consent_records(&self, skip: usize) -> Result<Vec<String>, StoreError> {
        let newest = self.store.consents.newest(None, skip.saturating_add(PAGE))?;
        Ok(newest.into_iter().skip(skip).map(|(_, consent)| consent.record).collect())
    }
}

/// The signed record of an entry, as JSON-LD.
pub(crate) fn record(consent: &Consent, subject: &SecretKey) -> String {
    let Consent { id, act, audience, purpose, contact, host, items, at, until, replaces, .. } = consent;
    let (kind, purpose) = (purpose.value().copied(), purpose.to_string());
    let term = |name: &str| json!({ "@id": format!("dpv:{name}") });
    let status = if *act == Act::Withdrawn { "ConsentWithdrawn" } else { "ConsentGiven" };
    let (recipient, by) = match (audience.as_str(), act) {
        (NETWORK, _) if kind == Some(Purpose::AmongMembers) => {
            (json!(format!("those who joined {contact}")), "knack publish")
        }
        (NETWORK, _) if kind == Some(Purpose::AmongEmployers) => {
            (json!(format!("the employers confirmed by {contact}, or by a partner")), "knack publish")
        }
        (NETWORK, _) if kind == Some(Purpose::AmongOwnEmployers) => {
            (json!(format!("the employers confirmed by {contact}")), "knack publish")
        }
        (NETWORK, _) => (json!("every node of the network"), "knack publish"),
        (did, Act::Accepted) => (json!({ "@id": did }), "knack inquiry accept"),
        (did, Act::Answered) => (json!({ "@id": did }), "knack publish --present"),
        (name, Act::Presented) => (json!(name), "knack credential present"),
        (name, Act::Published | Act::Withdrawn) => (json!(name), "knack withdraw"),
    };
    let mut document = Map::new();
    let mut put = |name: &str, value: Value| document.insert(name.to_owned(), value);
    put("@context", json!({ "dpv": "https://w3id.org/dpv#", "dct": "http://purl.org/dc/terms/" }));
    put("@id", json!(id));
    put("@type", json!(["dpv:ConsentRecord", "dpv:ConsentReceipt"]));
    put("dct:created", json!(at.to_rfc3339_seconds()));
    if let Some(until) = until {
        put("dct:valid", json!(until.to_rfc3339_seconds()));
    }
    if let Some(replaces) = replaces {
        put("dct:replaces", json!({ "@id": replaces }));
    }
    put("dpv:hasConsentStatus", term(status));
    put("dpv:hasDataSubject", json!({ "@id": subject.did().as_str() }));
    put("dpv:hasRecipient", recipient);
    if kind == Some(Purpose::Workforce) {
        put("dpv:hasPurpose", term("HumanResourceManagement"));
    } else if *act != Act::Presented {
        put("dpv:hasPurpose", term("PersonnelHiring"));
    }
    if !purpose.is_empty() {
        put("dct:description", json!(purpose));
    }
    if !contact.is_empty() {
        put("dpv:hasContact", json!(contact_line(contact, host.as_deref())));
    }
    if let Some(host) = host {
        put("dpv:hasDataProcessor", json!(host));
    }
    put("dpv:hasPersonalData", items.iter().map(Shared::to_string).collect());
    put("dpv:hasIndicationMethod", json!(by));
    let options = ProofOptions::new(Binding::ASSERTION, *at);
    let signed = data_integrity::sign(document.clone(), &EDDSA_JCS_2022, &Signer::from(subject), &options);
    // An Ed25519 key fits the suite, and any JSON is signed as it stands.
    Value::Object(signed.unwrap_or(document)).to_string()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::{did::Documents, time::Timestamp};

    use super::*;

    #[test]
    fn a_record_is_signed_and_says_what_was_agreed_to() {
        let holder = SecretKey::from_seed([1; 32]);
        let at = Timestamp::from_unix_ms(1_800_000_000_000);
        let consent = Consent {
            id: "urn:knackmesh:consent:1".into(),
            act: Act::Accepted,
            audience: "did:web:mill.example".into(),
            purpose: "hiring".into(),
            contact: "jobs@mill.example".into(),
            host: None,
            items: vec![Shared::Title("Nursing diploma".into())],
            at,
            until: Some(at.plus_ms(86_400_000)),
            replaces: None,
            recipient: None,
            record: String::new(),
        };
        let record: Map<String, Value> = serde_json::from_str(&record(&consent, &holder)).unwrap();
        assert_eq!(record["dpv:hasConsentStatus"]["@id"], "dpv:ConsentGiven");
        assert_eq!(record["dpv:hasRecipient"]["@id"], "did:web:mill.example");
        let verified = |record: &Map<String, Value>| {
            data_integrity::verify(record, &Binding::ASSERTION, &Documents::new())
                .map(|proofs| proofs.verified.len())
        };
        assert_eq!(verified(&record).unwrap(), 1);
        let mut changed = record;
        changed.insert("dpv:hasPersonalData".into(), json!(["everything"]));
        assert!(verified(&changed).is_err());
    }
}
