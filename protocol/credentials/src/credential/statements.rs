//! What a credential states: its JSON if the issuer signed JSON, and the framed statements if the issuer signed RDF.
//!
//! Only this module holds the document as it is written, and `tests/architecture.rs` lists who may ask for it.
//!
//! Specification: `spec/credential.md`, "Plain documents".

use serde_json::{Map, Value};

use super::{
    Credential, CredentialError, Kind, Securing,
    data_integrity::{self, Binding, ProofError, Proofs, Suite},
    subject_of, url_of,
    vcdm::date_time,
};
use crate::{
    did::{self, Documents},
    json::items,
    rdf::Frame,
};

/// A credential's JSON, and what its issuer signed of it.
#[derive(Clone, Debug)]
pub(super) struct Content {
    /// Empty for an SD-JWT, which has its claims itself.
    written: Map<String, Value>,
    /// The signed statements, if the issuer's proof is over RDF.
    frame: Option<Box<Frame>>,
}

impl Content {
    pub(super) fn new(written: Map<String, Value>) -> Self {
        Content { written, frame: None }
    }
}

impl Credential {
    /// The JSON object that the text stands for, as it is written. To read what is signed, use [`Credential::statements`].
    pub fn document(&self) -> &Map<String, Value> {
        match &self.securing {
            Securing::SdJwt(vc) => vc.sd_jwt().claims(),
            Securing::DataIntegrity | Securing::Jwt(_) => &self.content.written,
        }
    }

    /// What it states. Everything that is displayed, ranked or judged is read from here, not from [`Credential::document`]:
    /// under a proof over RDF, a holder can rewrite the document, but cannot change this.
    pub fn statements(&self) -> &Map<String, Value> {
        self.frame().map_or_else(|| self.document(), |frame| &frame.tree)
    }

    /// The signed statements, if the issuer's proof is over RDF.
    pub(super) fn frame(&self) -> Option<&Frame> {
        self.content.frame.as_deref()
    }

    /// Reads it from its RDF, if a proof over RDF may be the issuer's.
    pub(super) fn framed(mut self) -> Result<Self, CredentialError> {
        let may_be_the_issuers = |proof: &Value| {
            let signer =
                proof["verificationMethod"].as_str().and_then(|method| did::controller_of(method).ok());
            signs_rdf(proof) && signer.is_none_or(|signer| self.issuer_did() == Some(&signer))
        };
        if !self.is_anchored() && !self.embedded_proofs().iter().any(may_be_the_issuers) {
            return Ok(self);
        }
        // Without a frame no proof over RDF counts, and verification says why.
        let Ok(frame) = Frame::of(&mut self.content.written) else { return Ok(self) };
        if frame.tree.get("issuer").and_then(url_of) != Some(self.issuer()) {
            return Err(CredentialError::Issuer);
        }
        // The context, and with it the version of the data model, is not signed: the dates of both versions apply.
        let dates = |key| items(frame.tree.get(key)).iter().map(|date| date.as_str().and_then(date_time));
        self.valid_from = dates("validFrom").chain(dates("issuanceDate")).flatten().max();
        let end = dates("validUntil").chain(dates("expirationDate")).min();
        self.valid_until = end.map(|end| end.ok_or(CredentialError::Date("validUntil"))).transpose()?;
        self.kind = Kind::of(&frame.tree);
        self.subject = subject_of(&frame.tree);
        self.content.frame = Some(Box::new(frame));
        Ok(self)
    }

    /// Given that some proof of the issuer holds: whether one covers the form that is read. Anybody can add a proof to a set.
    pub(super) fn is_read_as_signed(&self, binding: &Binding<'_>, documents: &Documents) -> bool {
        let covers = |proof: &Value| signs_rdf(proof) == self.frame().is_some();
        let proofs = self.embedded_proofs();
        proofs.iter().all(covers)
            || proofs.iter().filter(|proof| covers(proof)).filter_map(Value::as_object).any(|proof| {
                data_integrity::verify_one(
                    &self.content.written,
                    self.frame(),
                    proofs,
                    proof,
                    binding,
                    documents,
                )
                .is_ok_and(|proof| self.is_the_issuers(&proof, documents))
            })
    }

    /// Verifies its Data Integrity proofs.
    pub(super) fn verify_proofs(
        &self,
        binding: &Binding<'_>,
        documents: &Documents,
    ) -> Result<Proofs, ProofError> {
        data_integrity::verify_framed(&self.content.written, self.frame(), binding, documents)
    }

    /// The verification methods that its Data Integrity proofs name.
    pub(super) fn proof_methods(&self) -> Vec<String> {
        data_integrity::verification_methods(&self.content.written).map(str::to_owned).collect()
    }

    pub(super) fn embedded_proofs(&self) -> &[Value] {
        items(self.content.written.get("proof").filter(|_| matches!(self.securing, Securing::DataIntegrity)))
    }
}

fn signs_rdf(proof: &Value) -> bool {
    proof.as_object().is_some_and(|proof| Suite::of(proof).is_ok_and(Suite::signs_rdf))
}
