//! What a recruiter must be told about a credential beside its verdict.

use knackmesh_protocol::{
    credential::{CERTIFIED_ISSUER_PREFIX, Check, status::AS_OF},
    peer::Objection,
    time::Timestamp,
    x509::Name,
};

use crate::api::ChecksRow;

impl ChecksRow {
    /// Whether a check failed, as opposed to being open or out of date. A distrusted issuer's credential still verifies.
    #[doc(hidden)]
    pub fn has_failed(&self) -> bool {
        [self.untampered, self.trusted_holder, self.unrevoked, self.unexpired, self.fresh]
            .contains(&Check::Fail)
    }

    /// The date of its status list, where only the age of that list keeps it from verifying.
    #[doc(hidden)]
    pub fn unrevoked_as_of(&self) -> Option<Timestamp> {
        let is_only_stale =
            self.unrevoked == Check::Stale && self.untampered == Check::Pass && !self.has_failed();
        let reason = self.reasons.iter().find(|reason| is_only_stale && reason.check == "unrevoked")?;
        reason.status_date()
    }

    /// The date of its status list, where it verifies by one that is not fresh.
    #[doc(hidden)]
    pub fn verified_as_of(&self) -> Option<Timestamp> {
        self.reasons
            .iter()
            .find(|one| self.verified && one.check == "unrevoked" && one.code == AS_OF)?
            .status_date()
    }

    /// The name in its issuer's certificate, if a trust anchor confirms it.
    #[doc(hidden)]
    pub fn confirmed_name(&self) -> Option<String> {
        let subject: Name = self.issuer.strip_prefix(CERTIFIED_ISSUER_PREFIX)?.parse().ok()?;
        let is_unlisted = self.reasons.iter().any(|reason| reason.code == "certificate-subject-unlisted");
        (self.trusted_issuer == Check::Pass || is_unlisted).then(|| subject.short())
    }

    /// What the witness policy holds against it.
    #[doc(hidden)]
    pub fn log_objection(&self) -> Option<&str> {
        let found =
            self.reasons.iter().find(|r| [Objection::DOUBT, Objection::REJECTION].contains(&r.code.as_str()));
        found.map(|reason| reason.reason.as_str())
    }

    /// The caveat in a line; `None` for a credential that verifies without one.
    #[doc(hidden)]
    pub fn caveat(&self) -> Option<String> {
        let status = match self.unrevoked_as_of() {
            Some(at) => Some(format!("not revoked as of {}; check again", at.to_rfc3339_seconds())),
            None if self.verified => self
                .verified_as_of()
                .map(|at| format!("verified, not revoked as of {}", at.to_rfc3339_seconds())),
            None => {
                let is_cause = |check: &str| match check {
                    "untampered" => self.untampered != Check::Pass,
                    "trusted_holder" => self.trusted_holder == Check::Fail,
                    "unrevoked" => !matches!(self.unrevoked, Check::Pass | Check::NotApplicable),
                    "unexpired" => self.unexpired != Check::Pass,
                    _ => false,
                };
                let cause = self.reasons.iter().find(|reason| is_cause(&reason.check));
                Some(
                    cause
                        .map_or("not verified".to_owned(), |cause| format!("not verified: {}", cause.reason)),
                )
            }
        };
        let parts: Vec<&str> = status.as_deref().into_iter().chain(self.log_objection()).collect();
        (!parts.is_empty()).then(|| parts.join("; "))
    }
}
