//! What a verifier's witness policy holds against a credential, and how that changes what the credential proves.
//!
//! Specification: `spec/log.md`, "Witness policies in searches".

use crate::{
    credential::{Check, CheckName, Credential, Reason, Recognition},
    inquiry::Proven,
    ranking::Standing,
};

/// A finding in the issuer's transparency log that counts against a credential.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Objection {
    /// The credential verifies and is not recognised: it was backdated, say.
    Doubt(String),
    /// The credential proves nothing.
    Rejection(String),
}

impl Objection {
    /// The code of a doubt among the reasons of `trusted_issuer`.
    pub const DOUBT: &str = "log-doubt";
    /// The code of a rejection among the reasons of `fresh`.
    pub const REJECTION: &str = "log-rejection";
}

impl Proven {
    /// Applies the objection that `judge` has to each credential.
    pub fn object(&mut self, judge: impl Fn(&Credential) -> Option<Objection>) {
        for (credential, checks) in &mut self.credentials {
            let (name, code, text) = match judge(credential) {
                Some(Objection::Doubt(text)) if checks.trusted_issuer != Check::Fail => {
                    checks.trusted_issuer = Check::NotChecked;
                    (CheckName::TrustedIssuer, Objection::DOUBT, text)
                }
                Some(Objection::Rejection(text)) => {
                    checks.fresh = Check::Fail;
                    (CheckName::Fresh, Objection::REJECTION, text)
                }
                _ => continue,
            };
            checks.reasons.insert(name, Reason { code: code.into(), text, as_of: None });
        }
    }

    /// Ranks the claims of doubted credentials as those of an unlisted issuer.
    #[doc(hidden)]
    pub fn demote_doubted(&self, standing: &mut [Standing]) {
        for claim in &self.claims {
            let reason = self
                .credentials
                .get(claim.credential)
                .and_then(|(_, checks)| checks.reason(CheckName::TrustedIssuer));
            if reason.is_some_and(|reason| reason.code == Objection::DOUBT) {
                let awards =
                    standing.iter_mut().filter(|s| s.skill == claim.skill).filter_map(|s| s.award.as_mut());
                for award in awards.filter(|award| award.recognition == Recognition::Listed) {
                    award.recognition = Recognition::Unlisted;
                }
            }
        }
    }
}
