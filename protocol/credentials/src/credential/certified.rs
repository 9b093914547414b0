//! Issuers that an X.509 certificate names: tokens with `x5c`, and sealed documents.
//!
//! The issuer is the certificate's subject. Nothing ties the `iss` or `issuer` in the payload to the certificate, so any signer
//! could state another's: it is never reported, and never looked up on the trust list.
//!
//! Specification: `spec/x509.md`.

use serde_json::{Map, Value};

use super::{
    Check, CheckName, Checks, Credential, SignatureError, TrustList, european, jwt, securing::token_method,
};
use crate::{
    did,
    jose::{Jws, jades::Seal},
    limits::CLOCK_SKEW_MAX_MS,
    text::shown,
    time::Timestamp,
    x509::{self, Chain, ChainError, PathError, Recognition},
};

/// What [`Credential::issuer`] begins with where a certificate names the issuer, so that no subject can pose as a DID or a URL.
pub const CERTIFIED_ISSUER_PREFIX: &str = "x509:";

/// The certificates that a credential is signed under.
#[derive(Clone, Debug)]
pub(super) struct Certified {
    chain: Result<Chain, ChainError>,
    /// By the signer's own statement.
    signed_at: Option<Timestamp>,
    seal: Option<Seal>,
}

impl Certified {
    /// The certificates of a token of `issuer`, unless it names a key that is found by a DID or a URL.
    pub(super) fn of_token(jws: &Jws, issuer: &str) -> Option<Self> {
        if !jws.header().contains_key("x5c") || names_key(jws, issuer) {
            return None;
        }
        let chain = Chain::of_header(jws.header()).transpose()?;
        Some(Certified {
            chain,
            signed_at: jws.claims().ok().and_then(|claims| jwt::issued_at(&claims)),
            seal: None,
        })
    }

    pub(super) fn of_seal(seal: Seal) -> Self {
        Certified { chain: seal.chain().clone(), signed_at: seal.signed_at(), seal: Some(seal) }
    }

    /// The signer as reports name it.
    pub(super) fn issuer(&self) -> String {
        match &self.chain {
            Ok(chain) => format!("{CERTIFIED_ISSUER_PREFIX}{}", chain.leaf().signer()),
            Err(_) => format!("{CERTIFIED_ISSUER_PREFIX}(unreadable certificate)"),
        }
    }

    pub(super) fn issuer_name(&self) -> Option<String> {
        self.chain.as_ref().ok().map(Chain::subject_name)
    }

    /// Verifies the seal, or else `token`, with the certificate's key.
    ///
    /// # Errors
    /// The outcome of `untampered`, with its code and reason.
    pub(super) fn verify(&self, token: Option<&Jws>) -> Result<(), (Check, &'static str, String)> {
        let unusable = |e: &ChainError| {
            (
                Check::NotChecked,
                SignatureError::KeyCertified.code(),
                format!("its certificate cannot be used: {e}"),
            )
        };
        let chain = self.chain.as_ref().map_err(unusable)?;
        match (&self.seal, token) {
            (Some(seal), _) => match seal.verify() {
                Ok(usable) => usable.map_err(|e| unusable(&e)),
                Err(e) => Err((
                    Check::Fail,
                    e.code(),
                    "its seal does not match: it was changed after sealing".into(),
                )),
            },
            (None, Some(jws)) => jws.verify(chain.key()).map_err(|e| (Check::Fail, e.code(), e.to_string())),
            (None, None) => Err(unusable(&ChainError::Form)),
        }
    }

    /// Makes the check `untampered`.
    pub(super) fn check_signature(&self, token: Option<&Jws>, checks: &mut Checks) {
        let (outcome, code, text) = self.verify(token).err().unwrap_or_else(|| {
            let text = "whether the signer's certificate was revoked was not checked".to_owned();
            (Check::Pass, "certificate-revocation-unchecked", text)
        });
        checks.state(CheckName::Untampered, outcome, code, text);
    }

    /// Makes the check `trusted_issuer`; false when there is no certificate to judge.
    pub(super) fn check_issuer(&self, trust: &TrustList, now: Timestamp, checks: &mut Checks) -> bool {
        let Ok(chain) = &self.chain else { return false };
        let (name, authority) = (chain.subject_name(), chain.leaf().issuer().common());
        let (code, text) = match x509::recognise(chain, trust.anchors(), self.signed_at.unwrap_or(now)) {
            // Anybody can copy a certificate into a forgery.
            Recognition::Listed(_)
            | Recognition::Unlisted(_)
            | Recognition::Personal(_)
            | Recognition::OtherPurpose(_)
                if checks.untampered != Check::Pass =>
            {
                ("certificate-unconfirmed", format!("nothing shows that {name} signed it"))
            }
            Recognition::Listed(_) => {
                checks.pass(CheckName::TrustedIssuer);
                return true;
            }
            Recognition::Unlisted(anchor) => {
                let (anchor, subject) =
                    (anchor.certificate.subject().common(), chain.leaf().subject().identifying());
                let text = format!(
                    "your trust anchor {anchor} confirms the name {name}, but you do not list it as an issuer: add the \
                     anchor again with --subject '{subject}'"
                );
                ("certificate-subject-unlisted", text)
            }
            Recognition::Personal(_) => {
                let organisation = Some(chain.leaf().subject().short()).filter(|short| *short != name);
                let of = organisation.map(|short| format!(" of {short}")).unwrap_or_default();
                let text = format!(
                    "{name}{of} signed it with a personal certificate, which is not an organisation's seal"
                );
                ("certificate-personal", text)
            }
            Recognition::OtherPurpose(_) => {
                let text = format!(
                    "the certificate of {} is not for sealing documents: it declares no such purpose, and may be for a person, a web server or e-mail",
                    chain.leaf().subject().common()
                );
                ("certificate-other-purpose", text)
            }
            Recognition::Unconfirmed(PathError::NoAnchor) => {
                let text = format!(
                    "the name {name} is not confirmed: its certificate says that it is from {authority}, and leads to none \
                     of your trust anchors"
                );
                ("certificate-unconfirmed", text)
            }
            Recognition::Unconfirmed(e) => {
                ("certificate-unconfirmed", format!("the name {name} is not confirmed: {e}"))
            }
        };
        checks.state(CheckName::TrustedIssuer, Check::NotChecked, code, text);
        true
    }

    /// Fails `unexpired` when the certificate was not valid at the time of signing, or now if no such time is stated.
    pub(super) fn check_period(&self, now: Timestamp, checks: &mut Checks) {
        let (Ok(chain), Check::Pass) = (&self.chain, checks.unexpired) else { return };
        let at = self.signed_at.unwrap_or(now);
        if at > now.plus_ms(CLOCK_SKEW_MAX_MS) {
            let text = format!("it says that it was signed at {at}, which is in the future");
            checks.state(CheckName::Unexpired, Check::Fail, "not-yet-valid", text);
        } else if !chain.is_valid_at(at) {
            let signed = self
                .signed_at
                .map_or("it states no time of signing".into(), |at| format!("it was signed at {at}"));
            let (from, until) = (chain.leaf().not_before(), chain.leaf().not_after());
            let text = format!("{signed}, and its certificate is valid only from {from} to {until}");
            checks.state(CheckName::Unexpired, Check::Fail, "certificate-not-valid", text);
        }
    }
}

/// A subject's name with the date of birth, by the terms of the European Learning Model or of SD-JWT VCs.
///
/// Only for documents that are signed as text: under a proof over RDF, a context could redefine these terms.
pub(super) fn person(subject: &Map<String, Value>) -> Option<String> {
    let first = |names: &[&str]| names.iter().find_map(|name| european::text(subject.get(*name)?));
    let parts = [first(&["givenName", "given_name"]), first(&["familyName", "family_name"])];
    let joined = parts.into_iter().flatten().collect::<Vec<_>>().join(" ");
    let name = shown(first(&["fullName", "name"]).unwrap_or(&joined));
    let born = first(&["dateOfBirth", "birthdate"]).and_then(|date| date.get(..10));
    let born = born.map(|day| format!(", born {}", shown(day))).unwrap_or_default();
    (!name.is_empty()).then(|| format!("{name}{born}"))
}

fn names_key(jws: &Jws, issuer: &str) -> bool {
    match token_method(jws, issuer) {
        Ok(method) if method.starts_with("did:") => {
            did::controller_of(&method).is_ok_and(|did| did::is_supported(&did))
        }
        Ok(_) => jws.kid().is_some_and(|kid| kid.starts_with("https:")),
        Err(SignatureError::KeyUnbound) => issuer.parse().is_ok_and(|did| did::is_fetched(&did)),
        Err(_) => false,
    }
}

impl Credential {
    /// The certificates that name its issuer, where it is signed under readable ones.
    pub fn certificates(&self) -> Option<&Chain> {
        self.certified.as_ref()?.chain.as_ref().ok()
    }

    /// Whether it is secured by a JAdES seal around its JSON. [`Credential::document`] is then the payload, without the seal.
    pub fn is_sealed(&self) -> bool {
        self.certified.as_ref().is_some_and(|certified| certified.seal.is_some())
    }

    /// Has its token's certificate name its issuer, if it is signed under one.
    pub(super) fn with_token_certificates(self) -> Self {
        match self.securing.token().and_then(|jws| Certified::of_token(jws, &self.issuer)) {
            Some(certified) => Credential {
                issuer: certified.issuer(),
                issuer_did: None,
                certified: Some(Box::new(certified)),
                ..self
            },
            None => self,
        }
    }

    /// The JSON that can be verified again: the document with its proofs, or with the seal around it.
    pub(super) fn secured_document(&self) -> Map<String, Value> {
        let sealed = self.is_sealed().then(|| serde_json::from_str(&self.text).ok()).flatten();
        sealed.unwrap_or_else(|| self.document().clone())
    }
}
