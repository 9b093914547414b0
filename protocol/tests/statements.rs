//! Under a proof over RDF, every way of writing the same statements is read alike or refused. All people are sample data.

use knackmesh_protocol::{
    credential::{
        Check, Credential, Signer, TrustList, Verifier,
        data_integrity::{self, Binding, ProofOptions, Suite, suites::*},
        trust_document,
    },
    key::SecretKey,
    rdf::{Form, canonical_nquads},
    skill::Tier,
    time::Timestamp,
};
use rand_chacha::ChaCha8Rng;
use rand_core::{Rng, SeedableRng};
use serde_json::{Value, json};

const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);
const V2: &str = "https://www.w3.org/ns/credentials/v2";
const BADGES: &str = "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.3.json";
const ANY_TERM: &str = "https://www.w3.org/ns/credentials/undefined-terms/v2";
const SUITE_2020: &str = "https://w3id.org/security/suites/ed25519-2020/v1";
const TYPE: &str = "http://www.w3.org/1999/02/22-rdf-syntax-ns#type";
const OB: &str = "https://purl.imsglobal.org/spec/vc/ob/vocab.html#";
const VC: &str = "https://www.w3.org/2018/credentials#";
const UNDEFINED: &str = "https://www.w3.org/ns/credentials/undefined-term#";

fn sign(document: &Value, suite: &Suite, seed: u8) -> Value {
    let signer = Signer::from(&SecretKey::from_seed([seed; 32]));
    let options = ProofOptions::new(Binding::ASSERTION, NOW);
    data_integrity::sign(document.as_object().unwrap().clone(), suite, &signer, &options).unwrap().into()
}

fn credential(kind: &str, subject: Value) -> Value {
    json!({
        "@context": [V2, BADGES, ANY_TERM, SUITE_2020], "id": "urn:example:credential", "type": ["VerifiableCredential", kind],
        "issuer": SecretKey::from_seed([1; 32]).did(), "issuer_name": "Sample school", "validUntil": "2090-01-01T00:00:00Z",
        "name": [{"@value": "Kurs", "@language": "de"}, {"@value": "Course", "@language": "en"}], "credentialSubject": subject,
    })
}

/// Five points of 100, and level 2.
fn badge(kind: &str) -> Value {
    let skill = |name: &str| json!({"type": "Alignment", "targetUrl": format!("urn:skill:{name}"), "targetName": name});
    let scale = json!({"id": "urn:example:points", "type": "ResultDescription", "valueMax": "100"});
    credential(
        kind,
        json!({
            "id": "did:web:ada.example", "type": "AchievementSubject", "role": "RN-1",
            "achievement": {"id": "urn:example:course", "type": "Achievement", "alignment": [skill("b"), skill("a")], "resultDescription": [scale]},
            "result": [{"type": "Result", "resultDescription": "urn:example:points", "value": "5"}, {"type": "Result", "value": "2"}],
        }),
    )
}

fn parsed(document: &Value) -> Credential {
    Credential::parse(&document.to_string()).unwrap()
}

/// Everything that is read from a credential whose signature passes.
fn report(document: &Value) -> Option<String> {
    let one = Credential::parse(&document.to_string()).ok()?;
    let checks = one.verify(&Verifier::new(NOW, &TrustList::default()));
    let read = (
        one.tier(),
        one.skills(),
        one.title(),
        one.issuer_name(),
        one.subject(),
        one.valid_until(),
        one.name_ids(),
    );
    (checks.untampered == Check::Pass)
        .then(|| format!("{checks:?} {read:?} {:?} {}", trust_document::read(&one), json!(one.statements())))
}

fn canonical(document: &Value) -> Option<String> {
    canonical_nquads(document.as_object()?, Form::Any).ok()
}

fn push(list: &mut Value, item: Value) {
    list.as_array_mut().unwrap().push(item);
}

fn pointers(value: &Value, at: &str) -> Vec<String> {
    let children: Vec<(String, &Value)> = match value {
        Value::Object(members) => {
            members.iter().map(|(key, value)| (key.replace('/', "~1"), value)).collect()
        }
        Value::Array(items) => items.iter().enumerate().map(|(n, item)| (n.to_string(), item)).collect(),
        _ => Vec::new(),
    };
    let children = children.into_iter().filter(|(key, _)| key != "@context");
    children
        .flat_map(|(key, child)| {
            [vec![format!("{at}/{key}")], pointers(child, &format!("{at}/{key}"))].concat()
        })
        .collect()
}

/// One random edit, which may or may not keep the canonical form.
fn rewrite(mut document: Value, random: &mut ChaCha8Rng) -> Option<Value> {
    let mut pick = |count: usize| random.next_u32() as usize % count;
    let places = pointers(&document, "");
    let namespace = [OB, VC, UNDEFINED, "https://schema.org/"][pick(4)];
    let mut context = json!({});
    let value = document.pointer_mut(&places[pick(places.len())])?;
    match pick(12) {
        0 => *value = json!([value, null]),
        1 => *value = json!([value, value]),
        2 => value.as_array_mut()?.reverse(),
        3 => *value = json!({"@value": value}),
        4 => *value = json!({"@value": value, "@type": "https://www.w3.org/2001/XMLSchema#anyURI"}),
        5 => *value = json!({"id": value.as_str()?}),
        6 => *value = json!(format!("{namespace}{}", value.as_str()?)),
        7 => {
            (*value, context) =
                (json!(value.as_str()?.replace("urn:example:", "ex:")), json!({"ex": "urn:example:"}))
        }
        8 => {
            (*value, context) = (json!("Alias"), json!({"Alias": format!("{namespace}{}", value.as_str()?)}))
        }
        edit => {
            let object = value.as_object_mut()?;
            let key = object.keys().nth(pick(object.len().max(1)))?.clone();
            let (moved, iri) = (object.remove(&key)?, format!("{namespace}{key}"));
            match edit {
                9 => value[iri] = moved,
                10 => (value["alias"], context) = (moved, json!({"alias": iri})),
                _ => {
                    let id = object.entry("id").or_insert(json!(format!("_:n{}", pick(1000)))).clone();
                    *value = json!([{"id": id, "type": value["type"], key: moved}, value]);
                }
            }
        }
    }
    if context != json!({}) {
        push(&mut document["@context"], context);
    }
    Some(document)
}

#[test]
fn a_rewrite_with_the_same_canonical_form_gives_the_same_report_or_is_refused() {
    let entries = json!([{"issuer": "did:web:a.example", "distrusted": true}, {"issuer": "did:web:a.example", "skills": ["urn:a", "urn:b"]}]);
    let bits = json!({"type": "BitstringStatusList", "statusPurpose": ["revocation", "suspension"], "ttl": 5, "encodedList": "uH4s"});
    let originals = [
        badge("OpenBadgeCredential"),
        badge("EndorsementCredential"),
        badge("EvidenceCredential"),
        credential("TrustListCredential", json!({"entries": entries})),
        credential("BitstringStatusListCredential", bits),
    ];
    let (mut random, mut accepted, mut refused) = (ChaCha8Rng::seed_from_u64(1), 0, 0);
    for (original, suite) in
        originals.iter().zip([&EDDSA_RDFC_2022, &ED25519_SIGNATURE_2020, &EDDSA_2022].iter().cycle())
    {
        let mut current = sign(original, suite, 1);
        let (form, expected) = (canonical(&current), report(&current).unwrap());
        for _ in 0..300 {
            let Some(next) = rewrite(current.clone(), &mut random).filter(|next| canonical(next) == form)
            else {
                continue;
            };
            match report(&next) {
                None => refused += 1,
                Some(found) => {
                    assert_eq!(found, expected, "{next}");
                    (current, accepted) = (next, accepted + 1);
                }
            }
        }
    }
    assert!(accepted > 50 && refused > 20, "{accepted} accepted, {refused} refused");
}

#[test]
fn level_tier_and_name_are_those_that_were_signed() {
    let mut signed = sign(&badge("EvidenceCredential"), &EDDSA_RDFC_2022, 1);
    signed["type"][1] = json!(format!("{UNDEFINED}EvidenceCredential"));
    signed["credentialSubject"]["result"][1] = json!([signed["credentialSubject"]["result"][1]]);
    let read = parsed(&signed);
    assert!(report(&signed).is_some());
    assert_eq!(
        (read.tier(), read.skills()[0].proven_level().get(), &*read.title()),
        (Tier::Evidence, 2, "Course")
    );
}

#[test]
fn a_context_cannot_add_or_disguise_text() {
    let signed = sign(&badge("EndorsementCredential"), &EDDSA_RDFC_2022, 1);
    let edits: [fn(&mut Value); 5] = [
        |d| {
            (d["type"], d[TYPE]) =
                (json!("VerifiableCredential"), json!({"id": format!("{OB}EndorsementCredential")}))
        },
        |d| {
            push(&mut d["@context"], json!({"ex": "urn:example:"}));
            d["credentialSubject"]["achievement"]["resultDescription"][0]["id"] = json!("ex:points");
        },
        |d| {
            push(
                &mut d["@context"],
                json!({"licenseNumber": {"@id": TYPE, "@type": "@vocab"}, "RN-2": format!("{OB}EndorsementCredential")}),
            );
            d["licenseNumber"] = json!("RN-2");
        },
        |d| {
            push(&mut d["@context"], json!({"licence": {"@id": "urn:x", "@container": "@index"}}));
            d["licence"] = json!({"RN-2": []});
        },
        |d| {
            push(&mut d["@context"], json!({"licence": format!("{OB}role")}));
            d["credentialSubject"]["licence"] = json!("RN-1");
        },
    ];
    for edit in edits {
        let mut changed = signed.clone();
        edit(&mut changed);
        assert_eq!((canonical(&changed), report(&changed)), (canonical(&signed), None), "{changed}");
    }
}

#[test]
fn exchanged_custom_terms_are_reported_as_signed() {
    let mut document = credential("Exam", json!({"passed": "first aid", "failed": "surgery"}));
    push(&mut document["@context"], json!({"passed": "urn:exam:passed", "failed": "urn:exam:failed"}));
    let mut signed = sign(&document, &EDDSA_RDFC_2022, 1);
    signed["@context"][4] = json!({"failed": "urn:exam:passed", "passed": "urn:exam:failed"});
    signed["credentialSubject"] = json!({"failed": "first aid", "passed": "surgery"});
    assert!(report(&signed).unwrap().contains(r#"<urn:exam:failed> = \"surgery\""#));
}

#[test]
fn another_version_of_the_data_model_hides_no_expiry() {
    let document = json!({
        "@context": ["https://www.w3.org/2018/credentials/v1", SUITE_2020], "type": "VerifiableCredential",
        "issuer": SecretKey::from_seed([1; 32]).did(), "credentialSubject": {"id": "did:web:ada.example"},
        "issuanceDate": "2020-01-01T00:00:00Z", "expirationDate": "2021-01-01T00:00:00Z",
    });
    let mut signed = sign(&document, &ED25519_SIGNATURE_2020, 1);
    let date =
        |name| json!({"@id": format!("{VC}{name}"), "@type": "http://www.w3.org/2001/XMLSchema#dateTime"});
    signed["@context"] = json!([V2, SUITE_2020, {"issuanceDate": date("issuanceDate"), "expirationDate": date("expirationDate")}]);
    assert!(report(&signed).unwrap().contains("it expired at 2021"));
}

#[test]
fn an_added_proof_does_not_choose_how_a_credential_is_read() {
    let mut rdf = sign(&badge("EvidenceCredential"), &EDDSA_RDFC_2022, 1);
    rdf["type"][1] = json!(format!("{UNDEFINED}EvidenceCredential"));
    let mut jcs = sign(&badge("EvidenceCredential"), &EDDSA_JCS_2022, 1);
    push(&mut jcs["@context"], json!({"EvidenceCredential": "urn:example:other"}));
    let mut jcs = sign(&jcs, &EDDSA_RDFC_2022, 2);
    for set in [&sign(&rdf, &EDDSA_JCS_2022, 2), &jcs] {
        assert!(report(set).is_some() && parsed(set).tier() == Tier::Evidence);
    }
    jcs["proof"][1]["verificationMethod"] = json!("https://holder.example/key");
    assert_eq!(report(&jcs), None);
}

#[test]
fn a_name_that_lists_the_skills_in_another_order_is_no_title() {
    let mut document = badge("OpenBadgeCredential");
    document["name"] = json!("b, a");
    assert_eq!(parsed(&sign(&document, &EDDSA_RDFC_2022, 1)).name_claim(), None);
}

#[test]
fn alignments_past_the_limit_are_reported() {
    let many: Vec<Value> = (0..65).map(|n| json!({"targetUrl": format!("urn:skill:{n}")})).collect();
    let signed = sign(&credential("Course", json!({"alignment": many})), &EDDSA_JCS_2022, 1);
    assert!(report(&signed).unwrap().contains("only 64 of its 65 alignments"));
}

#[test]
fn graphs_without_one_bounded_tree_are_refused() {
    let mut rival = credential("Other", json!({"id": "urn:example:credential"}));
    rival["id"] = json!("urn:example:rival");
    let dense = (0..6).fold(json!({"id": "urn:end", "name": "x".repeat(10_000)}), |inner, n| {
        let mut node: Value = (0..9).map(|p| (format!("p{p}"), json!({"id": inner["id"]}))).collect();
        (node["id"], node["next"]) = (json!(format!("urn:n{n}")), inner);
        node
    });
    for subject in [rival, dense] {
        assert_eq!(report(&sign(&credential("Course", subject), &EDDSA_RDFC_2022, 1)), None);
    }
}
