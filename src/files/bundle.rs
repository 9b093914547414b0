//! Credentials inside other things: lists, answers of servers, backups of wallets.
//!
//! The surrounding JSON is walked as text and never built as a tree, which would take up to 100 times its size.

use std::fmt;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use knackmesh_protocol::{
    credential::import::{self, Form, ImportError, Opened},
    json::JsonError,
    limits::JSON_DEPTH_MAX,
};
use serde::de::{Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::value::RawValue;

use super::{Part, Quota};

/// Tokens, one a line, each by itself.
pub(super) fn lines(text: &str, quota: &mut Quota) -> Vec<Part> {
    let mut search = Search { parts: Vec::new(), quota };
    text.lines().map(str::trim).filter(|line| !line.is_empty()).for_each(|line| search.open(line));
    search.parts
}

/// The credentials, badges and presentations in a JSON text of whatever kind, each by itself.
pub(super) fn inside(text: &str, quota: &mut Quota) -> Vec<Part> {
    let mut search = Search { parts: Vec::new(), quota };
    // What is a credential itself, and was refused, has nothing inside that stands for itself.
    if is_json(text) && !is_document(text) {
        search.value(text, 0);
    }
    without_drafts(search.parts)
}

/// Passes over credentials that nobody signed where the same ones are there with a signature: wallets keep what they read in a
/// token beside it.
fn without_drafts(parts: Vec<Part>) -> Vec<Part> {
    let what = |part: &Part| match &part.opened.as_ref().ok()?.form {
        Form::Credential(one) => {
            let is_signed = one.securing().token().is_some() || one.is_sealed();
            let is_draft = !is_signed && !one.document().contains_key("proof");
            Some((is_draft, (one.issuer().to_owned(), one.name(), one.skills()), one.subject().cloned()))
        }
        _ => None,
    };
    let signed: Vec<_> = parts.iter().filter_map(what).filter(|(is_draft, ..)| !is_draft).collect();
    let (copies, kept): (Vec<Part>, Vec<Part>) = parts.into_iter().partition(|part| match what(part) {
        Some((true, award, subject)) => {
            signed.iter().any(|(_, same, to)| *same == award && (subject.is_none() || subject == *to))
        }
        _ => false,
    });
    let copies =
        (!copies.is_empty()).then(|| Part::passed_over(format!("unsigned copies ({})", copies.len())));
    let kept = kept.into_iter().zip(1..);
    kept.map(|(part, place): (Part, usize)| Part { place: Some(place.to_string()), ..part })
        .chain(copies)
        .collect()
}

/// What a presentation holds that nobody signed: it shows nothing of who shows it, and each of its credentials is a file of its
/// own. `None` for a presentation with a proof.
pub(super) fn unproven(text: &str, quota: &mut Quota) -> Option<Vec<Part>> {
    let (mut is_signed, mut shown) = (false, None);
    children(text, |key, value| match key {
        "proof" => is_signed = !matches!(value.trim_matches(['[', ']']).trim(), "" | "null"),
        "verifiableCredential" => shown = Some(value),
        _ => {}
    });
    let mut search = Search { parts: Vec::new(), quota };
    search.value(shown.filter(|_| !is_signed)?, 0);
    (!search.parts.is_empty()).then_some(search.parts)
}

/// Whether JSON, which may be broken, has a key or a type that only credentials have.
pub(super) fn mentions_credential(json: &str) -> bool {
    [
        "\"credentialSubject",
        "\"VerifiableCredential",
        "/credentials/v",
        "\"vct\"",
        "vc+jwt\"",
        "+sd-jwt\"",
        "\"Assertion\"",
    ]
    .iter()
    .any(|mark| json.contains(mark))
}

struct Search<'q> {
    parts: Vec<Part>,
    quota: &'q mut Quota,
}

impl Search<'_> {
    /// Searches a valid JSON text.
    fn value(&mut self, json: &str, depth: usize) {
        if self.quota.is_exceeded() || !json.contains('"') {
            return;
        }
        if depth > JSON_DEPTH_MAX {
            self.push(Err(JsonError::TooDeep.into()));
        } else if let Some(written) = json.strip_prefix('"') {
            // A string with a lone surrogate is searched as it is written.
            self.string(serde_json::from_str::<String>(json).as_deref().unwrap_or(written).trim(), depth);
        } else if is_document(json) {
            self.open(json);
        } else if !children(json, |_, child| self.value(child, depth + 1)) {
            self.push(Err(super::unchecked::DAMAGED));
        }
    }

    fn string(&mut self, text: &str, depth: usize) {
        let starts_as_json = text.starts_with(['{', '[']);
        if starts_as_json && is_json(text) {
            self.value(text, depth + 1);
        } else if (starts_as_json && mentions_credential(text)) || is_credential_token(text) {
            self.open(text);
        }
    }

    fn open(&mut self, text: &str) {
        if !self.quota.is_exceeded() {
            self.push(match import::form(text) {
                Err(ImportError::Json(JsonError::Syntax(_))) => Err(super::unchecked::DAMAGED),
                form => form.map(|form| Opened { form, text: text.to_owned(), baked: None }),
            });
        }
    }

    fn push(&mut self, opened: Result<Opened, ImportError>) {
        self.parts.push(self.quota.part(Some((self.parts.len() + 1).to_string()), opened));
    }
}

/// Whether a token is a credential, even a broken one. Backups keep tokens for other purposes, too.
fn is_credential_token(text: &str) -> bool {
    let mentions = |segment: &str| {
        let groups = segment.as_bytes().chunks(4).map_while(|group| URL_SAFE_NO_PAD.decode(group).ok());
        mentions_credential(&String::from_utf8_lossy(&groups.flatten().collect::<Vec<u8>>()))
    };
    text.starts_with("ey")
        && (import::form(text).is_ok() || (text.contains('.') && text.split('.').any(mentions)))
}

/// Whether an object is a credential, a presentation or a badge, as far as it says what it is.
fn is_document(json: &str) -> bool {
    const KINDS: [&str; 5] = [
        "VerifiableCredential",
        "VerifiablePresentation",
        "EnvelopedVerifiableCredential",
        "EnvelopedVerifiablePresentation",
        "Assertion",
    ];
    let [mut context, mut kind, mut subject, mut proof, mut payload, mut seal] = [false; 6];
    if json.starts_with('{') {
        children(json, |key, value| match key {
            "@context" => context = true,
            "type" => kind |= value.split('"').any(|name| KINDS.contains(&name)),
            "credentialSubject" => subject = true,
            "payload" => payload = value.contains("VerifiableCredential") || value.starts_with("\"ey"),
            "signatures" | "protected" => seal = true,
            "proof" => proof = value.contains("\"proofValue\""),
            _ => {}
        });
    }
    (context && kind) || (subject && proof) || (payload && seal)
}

fn is_json(text: &str) -> bool {
    serde_json::from_str::<IgnoredAny>(text).is_ok()
}

/// Visits the key and the text of each member of an object, or each element of an array. Returns whether it reached the end.
fn children<'t>(json: &'t str, visit: impl FnMut(&str, &'t str)) -> bool {
    serde_json::Deserializer::from_str(json).deserialize_any(Children(visit)).is_ok()
}

struct Children<F>(F);

impl<'t, F: FnMut(&str, &'t str)> Visitor<'t> for Children<F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object or an array")
    }

    fn visit_seq<A: SeqAccess<'t>>(mut self, mut elements: A) -> Result<(), A::Error> {
        while let Some(element) = elements.next_element::<&RawValue>()? {
            self.0("", element.get());
        }
        Ok(())
    }

    fn visit_map<A: MapAccess<'t>>(mut self, mut members: A) -> Result<(), A::Error> {
        while let Some((key, value)) = members.next_entry::<String, &RawValue>()? {
            self.0(&key, value.get());
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;
    use serde_json::{Value, json};

    use super::*;

    fn credential(name: &str) -> Value {
        json!({
            "@context": ["https://www.w3.org/ns/credentials/v2"], "type": ["VerifiableCredential"], "name": name,
            "issuer": "did:web:school.example", "credentialSubject": {"id": "did:web:ada.example", "name": "Ada"},
        })
    }

    #[track_caller]
    fn holds(document: Value, names: &[&str]) {
        let parts = inside(&document.to_string(), &mut Quota::default());
        let found: Vec<String> = parts
            .iter()
            .map(|part| match &part.opened.as_ref().unwrap().form {
                Form::Credential(credential) => credential.name().unwrap(),
                other => panic!("{other:?}"),
            })
            .collect();
        assert_eq!(found, names, "{document}");
        assert_eq!(
            parts.last().and_then(|part| part.place.clone()),
            (!names.is_empty()).then(|| names.len().to_string())
        );
    }

    #[test]
    fn each_credential_is_found_wherever_it_is() {
        let (a, b) = (credential("a"), credential("b"));
        holds(json!([a, b]), &["a", "b"]);
        holds(json!({"verifiableCredential": a}), &["a"]);
        holds(
            json!({"version": 3, "items": [{"document": a.to_string()}, {"raw": {"vc": b}}], "token": "eyJhbGciOiJ9"}),
            &["a", "b"],
        );
        holds(json!({"basics": {"name": "Ada"}}), &[]);
        holds(a, &[]);
    }

    #[test]
    fn a_presentation_without_a_proof_is_what_it_holds() {
        let bare = json!({"@context": ["https://www.w3.org/ns/credentials/v2"], "type": "VerifiablePresentation",
            "verifiableCredential": [credential("a"), credential("b")]});
        assert_eq!(unproven(&bare.to_string(), &mut Quota::default()).map(|parts| parts.len()), Some(2));
        let mut signed = bare;
        signed["proof"] = json!({"type": "DataIntegrityProof"});
        assert!(unproven(&signed.to_string(), &mut Quota::default()).is_none());
    }

    fn any_json() -> impl Strategy<Value = Value> {
        let leaf =
            prop_oneof![Just(Value::Null), Just(credential("x")), "[ey{\\[\"]{0,6}".prop_map(Value::from)];
        leaf.prop_recursive(5, 32, 4, |inner| {
            prop_oneof![
                prop::collection::vec(inner.clone(), 0..4).prop_map(Value::from),
                prop::collection::vec(("[a-c]|type|@context", inner), 0..4)
                    .prop_map(|members| members.into_iter().collect::<serde_json::Map<_, _>>().into()),
            ]
        })
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::with_cases(64) })]

        #[test]
        fn any_json_is_searched(document in any_json()) {
            let parts = inside(&document.to_string(), &mut Quota::default());
            prop_assert!(parts.iter().zip(1..).all(|(part, n): (_, usize)| part.place == Some(n.to_string())));
        }
    }
}
