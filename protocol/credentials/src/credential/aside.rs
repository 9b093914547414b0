//! What a credential holds besides its own statement and nobody checks along with it: endorsements by others, and the schema that it
//! promises to follow. It takes nothing from the issuer's signature, and whoever believes the credential must not believe these unasked.
//!
//! Sources: Open Badges 3.0, "OpenBadgeCredential Verification"; W3C Verifiable Credentials Data Model 2.0, section 4.11.

use serde_json::{Map, Value};

use super::{Check, Credential, data_integrity::Binding, european, skills};
use crate::{
    did::Documents,
    json::{flattened, items},
    limits::{ALIGNMENTS_MAX, ENDORSEMENTS_MAX},
};

/// Code and words of what was left aside.
pub(super) type Aside = (&'static str, String);

/// What `credential`, whose signature is its issuer's, holds that was not checked, or does not hold.
pub(super) fn of(credential: &Credential, documents: &Documents) -> impl Iterator<Item = Aside> {
    [unchecked(credential, documents), custom_terms(credential), unread_alignments(credential)]
        .into_iter()
        .flatten()
}

/// A holder can rename or exchange the terms of a document's own context, so the report says what was signed.
fn custom_terms(credential: &Credential) -> Option<Aside> {
    const LISTED: usize = 16;
    let custom = &credential.frame()?.custom;
    let mut listed: Vec<String> = custom.iter().take(LISTED).cloned().collect();
    listed.extend((custom.len() > LISTED).then(|| format!("and {} more", custom.len() - LISTED)));
    let text =
        format!("the names of its custom terms are not signed; the issuer signed {}", listed.join(", "));
    (!custom.is_empty()).then_some(("custom-terms", text))
}

fn unread_alignments(credential: &Credential) -> Option<Aside> {
    let count = skills::alignments(credential.subject_object()?).count();
    let count = count.max(european::skills(credential.statements()).count());
    (count > ALIGNMENTS_MAX)
        .then(|| ("alignments-unread", format!("only {ALIGNMENTS_MAX} of its {count} alignments are read")))
}

fn unchecked(credential: &Credential, documents: &Documents) -> Option<Aside> {
    let mut endorsements = Vec::new();
    collect(credential.document(), &mut endorsements);
    endorsements.sort_by_key(|&endorsement| super::url_of(endorsement));
    endorsements.dedup();
    let mut unchecked = endorsements.len().saturating_sub(ENDORSEMENTS_MAX);
    for endorsement in endorsements.into_iter().take(ENDORSEMENTS_MAX) {
        let parsed = match endorsement {
            Value::String(token) => Credential::parse(token),
            document => Credential::from_value(document.clone()),
        };
        let why = match parsed {
            Err(e) => e.to_string(),
            Ok(endorsement) => {
                let checks = endorsement.untampered(&Binding::ASSERTION, documents);
                match (checks.untampered, checks.reasons.into_values().next()) {
                    (Check::Pass, _) => continue,
                    (Check::Fail, Some(reason)) => reason.text,
                    _ => {
                        unchecked += 1;
                        continue;
                    }
                }
            }
        };
        let text = format!("an endorsement in it does not count, for it does not verify: {why}");
        return Some(("endorsement-invalid", text));
    }
    if unchecked > 0 {
        let text =
            format!("{unchecked} of the endorsements in it could not be checked, and count for nothing");
        return Some(("endorsement-unchecked", text));
    }
    let has_schema = !items(credential.statements().get("credentialSchema")).is_empty();
    has_schema.then(|| ("schema-unchecked", "whether it follows its schema was not checked".to_owned()))
}

/// The endorsements of the credential itself, of its issuer and of its achievement, wherever they stand.
fn collect<'d>(object: &'d Map<String, Value>, found: &mut Vec<&'d Value>) {
    for (key, value) in object.iter().filter(|(key, _)| !["proof", "@context"].contains(&key.as_str())) {
        if ["endorsement", "endorsementJwt"].contains(&key.as_str()) {
            found.extend(flattened(value));
            continue;
        }
        flattened(value).into_iter().filter_map(Value::as_object).for_each(|object| collect(object, found));
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::{
        super::{CheckName, Format, Shown, TrustList, Verifier, issuing},
        *,
    };
    use crate::{key::SecretKey, time::Timestamp};

    const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);

    fn signed(seed: u8, members: Value) -> Credential {
        let key = SecretKey::from_seed([seed; 32]);
        let mut document = json!({
            "@context": ["https://www.w3.org/ns/credentials/v2", "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.3.json"],
            "id": "urn:uuid:1", "type": ["VerifiableCredential"], "issuer": key.did(),
            "credentialSubject": {"id": "did:example:ada", "name": "Ada"},
        });
        document.as_object_mut().unwrap().extend(members.as_object().unwrap().clone());
        issuing::sign(document.as_object().unwrap().clone(), Format::Rdfc, &(&key).into(), NOW).unwrap()
    }

    fn endorsement() -> Value {
        let about =
            json!({"id": "urn:uuid:1", "type": "EndorsementSubject", "endorsementComment": "Well done"});
        let members = json!({
            "id": "urn:uuid:2", "type": ["VerifiableCredential", "EndorsementCredential"], "credentialSubject": about,
        });
        Value::Object(signed(8, members).document().clone())
    }

    #[track_caller]
    fn is_told(members: Value, code: Option<&str>) {
        let trust = TrustList::default();
        let checks = signed(7, members).verify(&Verifier::new(NOW, &trust));
        assert!(checks.verdict(Shown::File).verified, "{checks:?}");
        assert_eq!(checks.reason(CheckName::Untampered).map(|reason| &*reason.code), code);
    }

    #[test]
    fn what_was_not_checked_is_told_and_takes_nothing() {
        is_told(json!({}), None);
        is_told(json!({"endorsement": [endorsement()]}), None);
        let mut forged = endorsement();
        forged["credentialSubject"]["endorsementComment"] = json!("The best of all");
        is_told(json!({"endorsement": [forged]}), Some("endorsement-invalid"));
        let mut bare = endorsement();
        bare.as_object_mut().unwrap().remove("proof");
        is_told(json!({"endorsement": [bare]}), Some("endorsement-unchecked"));
        let schema = json!({"id": "https://academy.example/schema", "type": "JsonSchema"});
        is_told(json!({"credentialSchema": schema}), Some("schema-unchecked"));
    }
}
