//! The verification of what a holder presented in answer to an inquiry.

use knackmesh_protocol::{
    credential::{Checks, Credential},
    limits::LOG_PROOFS_MAX,
    log::Proof,
    skill::Tier,
};

use super::{OpenHome, consenting::kept_until, now, verifying::Logs};
use crate::{
    control::{PresentedReport, Refusal},
    report::{ChecksRow, LogRow, SkillRow},
    store::Thread,
};

impl OpenHome {
    /// What the holder presented, verified now.
    pub(super) fn presented(&self, number: u64, thread: &Thread) -> Result<Option<PresentedReport>, Refusal> {
        use knackmesh_protocol::credential::Shown;
        let Some(summary) = &thread.summary else { return Ok(None) };
        let Some((disclosure, at)) = self.store.inquiries.presented(number)? else { return Ok(None) };
        let verifier = knackmesh_protocol::credential::Verifier {
            vocabulary: Some(&self.vocabulary),
            ..self.verifier()
        };
        let kept_until = kept_until(at, thread.inquiry.body().undertaking().retention_days);
        Ok(Some(match disclosure.verify(&thread.inquiry, summary.body(), &verifier) {
            Ok(proven) => {
                let proofs = disclosure.log_proofs.iter().take(LOG_PROOFS_MAX);
                let mut logs = Logs::of(proofs.filter_map(|proof| Proof::parse(proof).ok()).collect());
                logs.learn(&self.disavowals_of(&logs.states())?);
                let is_forked =
                    |c: &Credential| c.log().is_some_and(|log| matches!(self.is_forked(&log), Ok(true)));
                let row = |(c, checks): &(Credential, Checks)| ChecksRow {
                    log: logs.find(c, now()).map(|row| LogRow { forked: is_forked(c), ..row }),
                    ..ChecksRow::new(c, checks, Shown::Presentation)
                };
                let checks: Vec<ChecksRow> = proven.credentials.iter().map(row).collect();
                let skills =
                    proven.claims.iter().filter(|claim| proven.verified_claim(&claim.skill).is_some());
                let skill = |claim: &knackmesh_protocol::inquiry::ProvenClaim| SkillRow {
                    skill: claim.skill.clone(),
                    label: self.label(&claim.skill, thread),
                    level: claim.has_level.then_some(claim.level),
                    evidence: proven
                        .credentials
                        .get(claim.credential)
                        .is_some_and(|(c, _)| c.tier() == Tier::Evidence),
                };
                PresentedReport {
                    holder: proven.holder.to_string(),
                    verified: !checks.is_empty() && checks.iter().all(|row| row.verified),
                    recognised: !checks.is_empty() && checks.iter().all(|row| row.recognised),
                    skills: skills.map(skill).collect(),
                    checks,
                    failures: proven.failures(),
                    kept_until,
                }
            }
            Err(error) => PresentedReport {
                holder: summary.body().view().to_string(),
                verified: false,
                recognised: false,
                skills: Vec::new(),
                checks: Vec::new(),
                failures: vec![error.to_string()],
                kept_until,
            },
        }))
    }
}
