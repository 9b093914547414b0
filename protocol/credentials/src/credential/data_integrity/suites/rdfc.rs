//! What the suites over canonical RDF sign: the statements that a document makes, whatever its JSON looks like.
//!
//! Both the document and the proof are read in the document's `@context`. What a context does not define would not be
//! signed, so it is refused ([`crate::rdf`], safe mode). So is a document that says under another name or in another place what
//! a reader of its JSON looks for ([`Form::Plain`], [`one_place`]): other programs read the JSON that we call verified.
//! Our own readers take the statements ([`crate::credential::Credential::statements`]).

use serde_json::{Map, Value};
use sha2::{Sha256, Sha384};

use super::{super::ProofError, jcs::hashes, one_place};
use crate::{
    json,
    key::Algorithm,
    rdf::{self, Form, Frame, RdfError},
    text::shown,
};

pub(in super::super) struct Texts {
    pub document: String,
    pub proof_config: String,
}

pub(in super::super) fn texts(
    document: &Map<String, Value>,
    proof: &Map<String, Value>,
    previous: &[&Value],
    algorithm: Algorithm,
) -> Result<Texts, ProofError> {
    let config = proof_config(document, proof)?;
    let canonical = match algorithm {
        Algorithm::Es384 => rdf::canonical_nquads_by::<Sha384>,
        _ => rdf::canonical_nquads,
    };
    let document = document_text(document, previous, canonical)?;
    Ok(Texts { document, proof_config: canonical(&config, Form::Plain)? })
}

/// The canonical statements of `document` with the `previous` proofs in place of its own.
pub(crate) fn document_text(
    document: &Map<String, Value>,
    previous: &[&Value],
    canonical: impl Fn(&Map<String, Value>, Form) -> Result<String, RdfError>,
) -> Result<String, ProofError> {
    let mut unsecured = json::without(document, "proof");
    if !previous.is_empty() {
        let proofs = previous.iter().map(|proof| (*proof).clone()).collect();
        unsecured.insert("proof".into(), Value::Array(proofs));
    }
    let text = canonical(&unsecured, Form::Plain)?;
    check_one_place(&unsecured).map(|()| text)
}

fn check_one_place(document: &Map<String, Value>) -> Result<(), ProofError> {
    one_place::scattered(document).map_or(Ok(()), |id| Err(RdfError::NotPlain(shown(id)).into()))
}

fn proof_config(
    document: &Map<String, Value>,
    proof: &Map<String, Value>,
) -> Result<Map<String, Value>, ProofError> {
    let context = document.get("@context").ok_or(ProofError::ContextNotPrefix)?;
    let mut config = json::without(proof, "proofValue");
    config.insert("@context".into(), context.clone());
    Ok(config)
}

/// As [`signing_input`] for a proof that depends on no other, from the document's frame.
pub(in super::super) fn signing_input_of_frame(
    (document, frame): (&Map<String, Value>, &Frame),
    proof: &Map<String, Value>,
    algorithm: Algorithm,
) -> Result<Vec<u8>, ProofError> {
    let config = proof_config(document, proof)?;
    let (text, config) = match algorithm {
        Algorithm::Es384 => {
            (frame.canonical_nquads::<Sha384>()?, rdf::canonical_nquads_by::<Sha384>(&config, Form::Plain))
        }
        _ => (frame.canonical_nquads::<Sha256>()?, rdf::canonical_nquads(&config, Form::Plain)),
    };
    check_one_place(document)?;
    Ok(hashes(&config?, &text, algorithm))
}

pub(in super::super) fn signing_input(
    document: &Map<String, Value>,
    proof: &Map<String, Value>,
    previous: &[&Value],
    algorithm: Algorithm,
) -> Result<Vec<u8>, ProofError> {
    let texts = texts(document, proof, previous, algorithm)?;
    Ok(hashes(&texts.proof_config, &texts.document, algorithm))
}
