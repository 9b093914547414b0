//! Which log is the issuer's: the credential says it, under the issuer's signature. So a proof that was left out is missed.

use serde_json::{Map, Value, json};

use super::{Credential, Securing, url_of};
use crate::{
    json::items,
    log::{TERMS_TYPE, URN, VerifierKey},
};

/// The claim of an SD-JWT VC that names the log. It is never withheld.
pub(super) const CLAIM: &str = "log";

/// Names `log` in a document, beside what terms of use it has.
pub fn name(document: &mut Map<String, Value>, log: Option<&VerifierKey>) {
    let Some(log) = log else { return };
    let mut terms = items(document.get("termsOfUse")).to_vec();
    terms.push(json!({"id": format!("{URN}{log}"), "type": TERMS_TYPE}));
    let terms = if terms.len() == 1 { terms.remove(0) } else { Value::Array(terms) };
    document.insert("termsOfUse".into(), terms);
}

impl Credential {
    /// The log that it names as its issuer's, if it names one that can be read.
    pub fn log(&self) -> Option<VerifierKey> {
        let named = match self.securing() {
            Securing::SdJwt(vc) if !vc.is_of_data_model() => self.statements().get(CLAIM)?.as_str(),
            _ => {
                let mut terms = items(self.statements().get("termsOfUse")).iter();
                terms.find_map(|terms| url_of(terms)?.strip_prefix(URN))
            }
        };
        named?.parse().ok().filter(|log: &VerifierKey| !log.is_cosigner())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::super::{Format, properties};
    use crate::{key::SecretKey, log::Signer, time::Timestamp};

    #[test]
    fn a_credential_of_each_form_names_its_log_and_verifies() {
        let key = SecretKey::from_seed([1; 32]);
        let log = Signer::log("school.example/log/1", SecretKey::from_seed([2; 32])).unwrap();
        let issuance = properties::issuance();
        for format in Format::ALL {
            let sign = |log| issuance.sign_naming(log, &(&key).into(), format, Timestamp::EPOCH).unwrap();
            let (plain, named) = (sign(None), sign(Some(log.key())));
            assert_eq!((plain.log(), named.log().as_ref()), (None, Some(log.key())), "{format}");
            let shown = named.disclosing(&[]);
            assert_eq!((shown.log().as_ref(), shown.id()), (Some(log.key()), named.id()), "{format}");
            let trust = super::super::TrustList::default();
            let checks = named.verify(&super::super::Verifier::new(issuance.valid_from, &trust));
            assert_eq!(checks.untampered, super::super::Check::Pass, "{format}: {checks:?}");
        }
    }
}
