//! Answering a verifier's query (DCQL) from what a holder has: which credentials, and of them which claims and no more.
//!
//! Each part of the query gets presentations of its own: an SD-JWT VC with the claims asked for and a key binding, or a W3C
//! presentation with the one credential, all for this verifier and this nonce.
//!
//! Source: OpenID for Verifiable Presentations 1.0, sections 6 and 8.1. Specification: `spec/dcql.md`.

use serde_json::{Map, Value, json};

use super::{
    Credential, Format, Securing, Signer,
    data_integrity::Binding,
    presentation::{self, PresentationError},
};
use crate::{
    claim_path::ClaimPath,
    dcql::{self, Candidate, Query, Reading},
    jose::sd_jwt::{KeyBinding, KeyBindingError},
    json::items,
    time::Timestamp,
};

/// What is presented for one part of a query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The part, by its identifier.
    pub id: String,
    /// One, or several where the part wants several.
    pub presentations: Vec<Presented>,
}

/// A presentation, and what it shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Presented {
    /// The text for the verifier.
    pub text: String,
    /// The credential, by its place among those that could be shown.
    pub credential: usize,
    /// What of it was chosen to be disclosed; empty where its form shows all or the query asks for no claim.
    pub disclosed: Vec<ClaimPath>,
}

/// Why a query is not answered.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AnswerError {
    /// Something that the verifier insists on is missing; for each part, why.
    #[error("the query cannot be answered: {}", .0.join("; "))]
    Missing(Vec<String>),
    /// A presentation cannot be made.
    #[error("{0}")]
    Presentation(#[from] PresentationError),
    /// A credential is not bound to the key that presents.
    #[error("{0}")]
    KeyBinding(#[from] KeyBindingError),
}

/// Answers `query` from `credentials`, for the verifier called `domain` who gave `nonce`. Of several credentials that would do
/// the first is shown, unless the part wants several.
///
/// # Errors
/// [`AnswerError`] when something that is required is missing, or a presentation cannot be made.
pub fn answer(
    query: &Query,
    credentials: &[&Credential],
    holder: &Signer,
    domain: &str,
    nonce: &str,
    now: Timestamp,
) -> Result<Vec<Answer>, AnswerError> {
    let binding = KeyBinding { audience: domain, nonce, issued: now };
    answer_as(query, credentials, (holder, &[]), &binding, Format::Jcs)
}

/// As [`answer`], for a holder with further DIDs: each credential is presented by its subject. `proof` is the form of Data
/// Integrity proofs; a credential whose contexts are not known here is presented with [`Format::Jcs`].
///
/// # Errors
/// As for [`answer`].
pub fn answer_as(
    query: &Query,
    credentials: &[&Credential],
    (holder, others): (&Signer, &[Signer]),
    binding: &KeyBinding<'_>,
    proof: Format,
) -> Result<Vec<Answer>, AnswerError> {
    let subject = |credential: &Credential| {
        std::iter::once(holder).chain(others).find(|one| credential.subject() == Some(one.controller()))
    };
    let types: Vec<Vec<String>> = credentials.iter().map(|credential| types(credential)).collect();
    let candidates: Vec<_> = credentials
        .iter()
        .zip(&types)
        .map(|(credential, types)| candidate(credential, types, subject(credential).is_some()))
        .collect();
    let selection = query.evaluate_as(&candidates);
    check_satisfied(&selection)?;
    let answers = selection.answers.iter().map(|part| {
        let count = if part.query.multiple() { part.matches.len() } else { 1 };
        let presentations = part.matches.iter().take(count).map(|chosen| {
            let credential = credentials[chosen.candidate];
            let holder = subject(credential).filter(|_| part.query.holder_binding());
            let text = present(credential, &chosen.disclose, holder, binding, proof)?;
            Ok(Presented { text, credential: chosen.candidate, disclosed: chosen.disclose.clone() })
        });
        let presentations = presentations.collect::<Result<_, AnswerError>>()?;
        Ok(Answer { id: part.query.id().to_owned(), presentations })
    });
    answers.collect()
}

/// Checks for a verifier that credentials meet its query. Each comes with the identifier of the part that it was presented for.
/// The caller has verified them and their holder binding.
///
/// # Errors
/// [`AnswerError::Missing`] says what is lacking.
pub fn check(query: &Query, presented: &[(&str, &Credential)]) -> Result<(), AnswerError> {
    let types: Vec<Vec<String>> = presented.iter().map(|(_, credential)| types(credential)).collect();
    check_satisfied(&query.check(|id| {
        let of_part = presented.iter().zip(&types).filter(|((part, _), _)| *part == id);
        of_part.map(|((_, credential), types)| candidate(credential, types, true)).collect()
    }))
}

fn check_satisfied(selection: &dcql::Selection<'_>) -> Result<(), AnswerError> {
    let misses = selection.misses.iter().map(|miss| format!("{}: {}", miss.id, miss.why));
    if selection.is_satisfied() { Ok(()) } else { Err(AnswerError::Missing(misses.collect())) }
}

fn candidate<'a>(credential: &'a Credential, types: &'a [String], bound: bool) -> (Candidate<'a>, Reading) {
    let reading = if credential.frame().is_some() { Reading::Rdf } else { Reading::Json };
    (Candidate { format: format(credential), claims: credential.statements(), types, bound }, reading)
}

/// Without `holder`, the verifier wants the credential itself, and no word of its holder.
fn present(
    credential: &Credential,
    disclose: &[ClaimPath],
    holder: Option<&Signer>,
    key_binding: &KeyBinding<'_>,
    proof: Format,
) -> Result<String, AnswerError> {
    let (binding, now) = (Binding::presentation(key_binding.nonce, key_binding.audience), key_binding.issued);
    match (credential.securing(), holder) {
        (Securing::Jwt(_) | Securing::DataIntegrity, None) => Ok(credential.text().to_owned()),
        (Securing::SdJwt(vc), None) => Ok(vc.sd_jwt().select_paths(disclose).text().to_owned()),
        (Securing::SdJwt(vc), Some(holder)) => {
            let shown = vc.sd_jwt().select_paths(disclose).or_held_by(holder.key().public());
            Ok(shown.bind(key_binding, holder.key())?)
        }
        (Securing::Jwt(_), Some(holder)) => Ok(presentation::sign_as_vp(holder, credential, &binding, now)),
        (Securing::DataIntegrity, Some(holder)) => {
            let sign = |format| presentation::sign(holder, &[credential], &binding, format, now);
            Ok(match sign(proof) {
                Err(PresentationError::Proof(_)) if proof == Format::Rdfc => sign(Format::Jcs)?,
                signed => signed?,
            })
        }
    }
}

fn format(credential: &Credential) -> dcql::Format {
    dcql::Format::from_name(match credential.securing() {
        Securing::SdJwt(_) => "dc+sd-jwt",
        Securing::Jwt(_) => "jwt_vc_json",
        Securing::DataIntegrity => "ldp_vc",
    })
}

/// What kind of credential it is: `vct`, or its types as its contexts spell them out. A token signs their short names too,
/// and verifiers that process no JSON-LD ask by those.
fn types(credential: &Credential) -> Vec<String> {
    let statements = credential.statements();
    let names = items(statements.get("type")).iter().filter_map(Value::as_str);
    let spelled = names.clone().map(|name| spelled_out(name, statements).unwrap_or_else(|| name.to_owned()));
    let mut types: Vec<String> = match (credential.securing(), credential.frame()) {
        (Securing::SdJwt(vc), _) => vec![vc.vct().to_owned()],
        (Securing::Jwt(_), _) => spelled.chain(names.map(str::to_owned)).collect(),
        (Securing::DataIntegrity, Some(frame)) => frame.types.clone(),
        (Securing::DataIntegrity, None) => spelled.collect(),
    };
    types.sort();
    types.dedup();
    types
}

/// The IRI that the contexts of `document` make of a type; `None` where they define none, or are not known here.
fn spelled_out(name: &str, document: &Map<String, Value>) -> Option<String> {
    const IS_A: &str = " <http://www.w3.org/1999/02/22-rdf-syntax-ns#type> <";
    let mut thing = Map::new();
    thing.insert("@context".into(), document.get("@context")?.clone());
    thing.insert("type".into(), json!(name));
    let quad = crate::rdf::canonical_nquads(&thing, crate::rdf::Form::Any).ok()?;
    Some(quad.split_once(IS_A)?.1.split_once('>')?.0.to_owned())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use serde_json::json;

    use super::{
        super::{
            Shown, TrustList, Verifier,
            open_badge::{AlignedSkill, Issuance},
        },
        *,
    };
    use crate::{key::SecretKey, skill::Level};

    const NOW: Timestamp = Timestamp::from_unix_ms(1_790_000_000_000);

    fn holder() -> SecretKey {
        SecretKey::from_seed([2; 32])
    }

    fn credential(format: Format) -> Credential {
        let issuer = SecretKey::from_seed([1; 32]);
        let skill = |name: &str| AlignedSkill {
            skill: format!("urn:skill:{name}").parse().unwrap(),
            label: name.into(),
            framework: None,
        };
        let issuance = Issuance {
            nonce: [3; 16],
            issuer: issuer.did(),
            issuer_name: None,
            subject: holder().did(),
            name: "Systems".into(),
            description: "Systems".into(),
            criteria: None,
            skills: vec![skill("rust"), skill("java")],
            level: Level::MAX,
            valid_from: NOW,
            valid_until: None,
            offsets: Default::default(),
            status: Vec::new(),
        };
        issuance.sign(&(&issuer).into(), format, NOW).unwrap()
    }

    fn ask(query: serde_json::Value, credentials: &[&Credential]) -> Result<Vec<Answer>, AnswerError> {
        let query = Query::parse(&query.to_string()).unwrap();
        answer(&query, credentials, &(&holder()).into(), "https://verifier.example", "n-1", NOW)
    }

    #[test]
    fn of_an_sd_jwt_only_what_is_asked_for_is_shown() {
        let credential = credential(Format::SdJwt);
        let query = json!({"credentials": [{
            "id": "skill", "format": "dc+sd-jwt", "meta": {"vct_values": ["urn:knackmesh:vct:achievement:1"]},
            "claims": [{"path": ["achievement", "alignment", 0, "targetName"], "values": ["rust"]}],
        }]});
        let answers = ask(query, &[&credential]).unwrap();
        let text = &answers[0].presentations[0].text;
        let trust = TrustList::default();
        let binding = Binding::presentation("n-1", "https://verifier.example");
        let shown = presentation::verify(text, &binding, &Verifier::new(NOW, &trust)).unwrap();
        let (credential, checks) = &shown.credentials()[0];
        assert!(checks.verdict(Shown::Presentation).verified, "{checks:?}");
        let skills: Vec<String> = credential.skills().into_iter().map(|skill| skill.name).collect();
        assert_eq!(skills, ["rust"]);
        assert_eq!(credential.name(), None, "the name was not asked for");
        let other = Binding::presentation("n-2", "https://verifier.example");
        assert!(presentation::verify(text, &other, &Verifier::new(NOW, &trust)).is_err());
    }

    #[test]
    fn other_forms_are_shown_whole_in_a_presentation() {
        for (format, name) in [(Format::Jcs, "ldp_vc"), (Format::VcJwt, "jwt_vc_json")] {
            let credential = credential(format);
            let badge = "https://purl.imsglobal.org/spec/vc/ob/vocab.html#OpenBadgeCredential";
            let query =
                json!({"credentials": [{"id": "b", "format": name, "meta": {"type_values": [[badge]]}}]});
            let answers = ask(query, &[&credential]).unwrap();
            let trust = TrustList::default();
            let binding = Binding::presentation("n-1", "https://verifier.example");
            let text = &answers[0].presentations[0].text;
            let shown = presentation::verify(text, &binding, &Verifier::new(NOW, &trust)).unwrap();
            assert!(shown.credentials()[0].1.verdict(Shown::Presentation).verified, "{name}");
        }
    }

    #[test]
    fn a_verifier_counts_a_credential_only_for_the_part_that_it_meets() {
        let part = |id: &str, skill: &str| {
            json!({
                "id": id, "format": "dc+sd-jwt", "meta": {"vct_values": ["urn:knackmesh:vct:achievement:1"]},
                "claims": [{"path": ["achievement", "alignment", null, "targetName"], "values": [skill]}],
            })
        };
        let query =
            Query::from_value(&json!({"credentials": [part("a", "rust"), part("b", "java")]})).unwrap();
        let whole = credential(Format::SdJwt);
        let rust = whole.disclosing(&["urn:skill:rust".parse().unwrap()]);
        assert_eq!(check(&query, &[("a", &rust), ("b", &whole)]), Ok(()));
        assert!(check(&query, &[("a", &whole)]).is_err());
        assert!(check(&query, &[("a", &rust), ("b", &rust)]).is_err());
    }

    /// A trainee's credential over RDF, after its holder has renamed the terms for the post, its supervisor and the type.
    fn trainee([post, supervisor, kind]: [&str; 3]) -> Credential {
        let issuer = SecretKey::from_seed([1; 32]);
        let iri = |name: &str| format!("https://school.example/v#{name}");
        let written = |[post, supervisor, kind]: [&str; 3]| {
            let terms = json!({
                post: iri("post"), supervisor: iri("supervisor"), kind: iri("Trainee"), "ward": iri("ward"),
            });
            let subject = json!({
                "id": holder().did(), post: "trainee", supervisor: "head nurse",
                "ward": [{"type": kind, "name": "A"}],
            });
            let document = json!({
                "@context": [super::super::CONTEXT_V2, terms], "type": ["VerifiableCredential", kind],
                "issuer": {"id": issuer.did()}, "credentialSubject": subject,
            });
            document.as_object().unwrap().clone()
        };
        let signed = written(["post", "supervisor", "Trainee"]);
        let signed = super::super::issuing::sign(signed, Format::Rdfc, &(&issuer).into(), NOW).unwrap();
        let mut document = signed.document().clone();
        document.extend(written([post, supervisor, kind]));
        let credential = Credential::from_value(document.into()).unwrap();
        let checks = credential.verify(&Verifier::new(NOW, &TrustList::default()));
        assert!(checks.verdict(Shown::File).verified, "{checks:?}");
        credential
    }

    #[test]
    fn holder_and_verifier_judge_the_signed_statements_whatever_the_terms_are_called() {
        let claim = |path: Value, value: &str| json!({"claims": [{"path": path, "values": [value]}]});
        let of_type = |name: &str| json!({"meta": {"type_values": [[name]]}});
        let issuer = SecretKey::from_seed([1; 32]).did();
        let cases = [
            (claim(json!(["credentialSubject", "post"]), "trainee"), true),
            (claim(json!(["credentialSubject", "post"]), "head nurse"), false),
            (claim(json!(["credentialSubject", "post", null]), "head nurse"), false),
            (claim(json!(["type", null]), "Nurse"), false),
            (of_type("https://school.example/v#Trainee"), true),
            (of_type("Nurse"), false),
            // Paths that are written for the issuer's JSON still lead to the claim.
            (claim(json!(["credentialSubject", "ward", null, "name"]), "A"), true),
            (claim(json!(["credentialSubject", "ward", 0, "type"]), "Trainee"), true),
            (claim(json!(["credentialSubject", "ward", 1, "name"]), "A"), false),
            (claim(json!(["issuer", "id"]), issuer.as_str()), true),
        ];
        for terms in [["post", "supervisor", "Trainee"], ["supervisor", "post", "Nurse"]] {
            let credential = trainee(terms);
            for (asked, is_met) in &cases {
                let mut part = json!({"id": "c", "format": "ldp_vc", "meta": {}});
                part.as_object_mut().unwrap().extend(asked.as_object().unwrap().clone());
                let query = json!({"credentials": [part]});
                let checked = check(&Query::from_value(&query).unwrap(), &[("c", &credential)]);
                assert_eq!(checked.is_ok(), *is_met, "verifier: {terms:?} {asked}");
                assert_eq!(ask(query, &[&credential]).is_ok(), *is_met, "holder: {terms:?} {asked}");
            }
        }
    }

    #[test]
    fn a_token_answers_by_short_type_names_too() {
        let query = |format: &str, name: &str| {
            let meta = json!({"type_values": [["VerifiableCredential", name]]});
            json!({"credentials": [{"id": "b", "format": format, "meta": meta}]})
        };
        let token = credential(Format::VcJwt);
        assert!(ask(query("jwt_vc_json", "OpenBadgeCredential"), &[&token]).is_ok());
        assert!(ask(query("jwt_vc_json", "CourseCredential"), &[&token]).is_err());
        assert!(ask(query("ldp_vc", "OpenBadgeCredential"), &[&credential(Format::Rdfc)]).is_err());
    }

    #[test]
    fn what_is_missing_is_said() {
        let query = json!({"credentials": [{"id": "d", "format": "dc+sd-jwt", "meta": {"vct_values": ["urn:other"]}}]});
        let refusal = ask(query, &[&credential(Format::SdJwt)]).unwrap_err();
        assert!(matches!(&refusal, AnswerError::Missing(why) if why.len() == 1), "{refusal}");
    }
}
