//! Promises: certified while the issuer is away, on the word of an assessor.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::Recognition,
    id::Id,
    promise::{Promise, PromiseError, Promised},
    signed::Signed,
    wire,
};

use crate::{
    api::{AttestOrder, Error, Exit, PromiseOrder},
    clock::now,
    home::HomeError,
    open_home::OpenHome,
    store::records,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Signs a credential and seals it for an assessor. The output is the promise's text.
    ///
    /// Issues a credential, and gives out nothing but the sealed promise of it.
    #[operation(name = PromiseCredential, tuple, Computer)]
    pub(crate) fn promise(&mut self, order: &PromiseOrder) -> Result<String, Error> {
        if order.attest_by <= now() {
            return Err(Error::new(Exit::Usage, "that day has passed", "name a later one with --by"));
        }
        let text = self.issue(&order.issue)?;
        let promised = Promised {
            text: &text,
            criteria: order.criteria.clone(),
            assessor: order.assessor.clone(),
            attest_by: order.attest_by,
        };
        let mut random = [0; 32];
        crate::system::random::fill(&mut random).map_err(HomeError::Random)?;
        let promise = Promise::make(promised, &self.identity.root, random).map_err(refusal)?;
        Ok(wire::hex(&promise.encode()))
    }

    /// The output is the key that opens the promise, if it was earned.
    ///
    /// Says, as the assessor, whether something promised was earned. What was said stands.
    #[operation(name = AttestPromise, tuple, Computer)]
    pub(crate) fn attest(&mut self, order: &AttestOrder) -> Result<Option<String>, Error> {
        let hint = "ask its holder for the file again";
        let unreadable = || {
            Error::new(
                Exit::NotVerified,
                "it is not an escrowed credential, or its signature is invalid (signature)",
                hint,
            )
        };
        let bytes = wire::unhex(&order.promise).ok_or_else(unreadable)?;
        let promise: Signed<Promise> = Signed::decode(&bytes).map_err(|_| unreadable())?;
        let promise = promise.body();
        let key = promise.attest(&self.identity.root, now());
        let mut said: BTreeMap<Id, bool> = self.store.get(records::ATTESTED)?.unwrap_or_default();
        let before = said.get(&promise.digest()).copied();
        // What was earned in time is opened whenever its holder asks again.
        let key = match (before, key) {
            (Some(true), Err(PromiseError::Lapsed)) => {
                promise.attest(&self.identity.root, promise.issued_before())
            }
            (_, key) => key,
        };
        let key = key.map_err(refusal)?;
        let issuer = promise.issuer().did();
        let is_known = promise
            .gains()
            .iter()
            .all(|gain| self.trust.list.recognition(&issuer, &gain.skill) == Recognition::Listed);
        if !is_known && issuer != self.identity.root.did() {
            let message = format!("you are not an assessor for {issuer} yet (issuer-unknown)");
            return Err(Error::new(
                Exit::Refused,
                message,
                "recognise that issuer first: `knack trust add DID`",
            ));
        }
        match (before, order.passed) {
            (Some(false), true) => {
                let message = "you already attested that this was not earned, which is final (failed)";
                return Err(Error::new(
                    Exit::Refused,
                    message,
                    "its issuer can issue a new escrowed credential",
                ));
            }
            (Some(true), false) => {
                let message = "you already attested that this was earned, and its holder may have the key";
                return Err(Error::new(Exit::Refused, message, "ask its issuer to revoke the credential"));
            }
            _ => {}
        }
        said.insert(promise.digest(), order.passed);
        self.store.put(records::ATTESTED, &said)?;
        Ok(order.passed.then(|| wire::hex(&key)))
    }
}

fn refusal(e: PromiseError) -> Error {
    let (exit, hint) = match e {
        PromiseError::Malformed => (Exit::Usage, "state the assessment criteria with --criteria"),
        PromiseError::Assessor => (Exit::Usage, "ask the assessor for the DID that `knack init` prints"),
        PromiseError::NotTheAssessor => (Exit::Refused, "give it to the assessor that it names"),
        PromiseError::Lapsed => (Exit::Refused, "its issuer can issue a new escrowed credential"),
        PromiseError::KeyOfAnother | PromiseError::Broken => {
            (Exit::NotVerified, "ask its issuer for a new one, and show them this")
        }
    };
    Error::new(exit, e.to_string(), hint)
}
