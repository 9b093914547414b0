//! The witness policy of a home, applied to searches, inquiries and the shortlist.

use knackmesh_protocol::{
    credential::{Check, Credential},
    limits::LOG_PROOFS_MAX,
    log::Proof,
    peer::Objection,
};

use crate::{
    api::{
        ChecksRow, Error, Exit, LogFound, LogRow, ReasonRow,
        trust::witnesses::{WitnessPolicy, Witnesses},
    },
    clock::now,
    open_home::OpenHome,
    store::records::{self, Key},
    verify::{Logs, Wanted},
};

const SETTING: Key<Option<WitnessPolicy>> = records::WITNESS_POLICY.of();

impl WitnessPolicy {
    /// A verifier with this policy and no proofs yet.
    #[doc(hidden)]
    pub fn logs(&self) -> Result<Logs, Error> {
        let policy = self.policy.parse().map_err(|e| {
            Error::new(
                Exit::Usage,
                format!("the witness policy is invalid: {e}"),
                "see `knack trust witnesses --help`",
            )
        })?;
        let wanted = if self.logged_all { Wanted::All } else { Wanted::Of(self.logged.clone()) };
        Ok(Logs { policy, wanted, ..Logs::of(Vec::new()) })
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation]
    pub(crate) fn witnesses(&self, order: Witnesses) -> Result<Option<WitnessPolicy>, Error> {
        if let Witnesses::Set(policy) = order {
            policy.as_ref().map(WitnessPolicy::logs).transpose()?;
            self.store.put(SETTING, &policy)?;
        }
        Ok(self.store.get(SETTING)?.flatten())
    }

    fn policy_logs(&self) -> Result<Option<Logs>, Error> {
        self.witnesses(Witnesses::Get)?.as_ref().map(WitnessPolicy::logs).transpose()
    }

    /// What the issuer's log says of a credential, by the inclusion proofs that came with it.
    pub(crate) fn log_row(
        &self,
        credential: &Credential,
        proofs: &[String],
    ) -> Result<Option<LogRow>, Error> {
        let Some(log) = credential.log() else { return Ok(None) };
        let mut logs = self.policy_logs()?.unwrap_or_else(|| Logs::of(Vec::new()));
        // Proofs of the other credentials in a presentation say nothing against this one.
        let proofs = proofs.iter().take(LOG_PROOFS_MAX).filter_map(|proof| Proof::parse(proof).ok());
        logs.proofs = proofs.filter(|proof| proof.check(credential.id(), &log).is_ok()).collect();
        logs.learn(&self.disavowals_of(&logs.states())?);
        let forked = self.is_forked(&log)?;
        Ok(logs.find(credential, now()).map(|row| LogRow { forked, ..row }))
    }

    /// What the policy holds against a credential, given its [`OpenHome::log_row`]. A policy that cannot be read rejects it.
    pub(crate) fn log_objection(
        &self,
        credential: &Credential,
        found: Result<Option<LogRow>, Error>,
    ) -> Option<Objection> {
        found
            .and_then(|row| self.objection_to(credential.issuer(), row.as_ref()))
            .unwrap_or_else(|e| Some(Objection::Rejection(e.message)))
    }

    fn objection_to(&self, issuer: &str, row: Option<&LogRow>) -> Result<Option<Objection>, Error> {
        let policy = self.policy_logs()?;
        Ok(match row {
            Some(row) if row.state == LogFound::Disavowed => Some(Objection::Rejection(row.to_string())),
            _ if policy.as_ref().is_some_and(|policy| !policy.is_satisfied(issuer, row)) => {
                let found = row.map_or("it names no log".to_owned(), ToString::to_string);
                Some(Objection::Rejection(format!(
                    "your witness policy requires a cosigned inclusion proof: {found}"
                )))
            }
            Some(row) if row.forked => {
                Some(Objection::Doubt(format!("the log {} has presented a split view", row.log)))
            }
            Some(row) if row.late || policy.is_some() && row.state != LogFound::Logged => {
                Some(Objection::Doubt(row.to_string()))
            }
            _ => None,
        })
    }

    /// Applies today's policy to checks that were stored without their credential.
    pub(crate) fn apply_policy(&self, row: &mut ChecksRow) -> Result<(), Error> {
        let reason = match self.objection_to(&row.issuer, row.log.as_ref())? {
            Some(Objection::Doubt(text)) if row.trusted_issuer != Check::Fail => {
                row.trusted_issuer = Check::NotChecked;
                ReasonRow::new("trusted_issuer", Objection::DOUBT, text)
            }
            Some(Objection::Rejection(text)) => {
                (row.fresh, row.verified) = (Check::Fail, false);
                ReasonRow::new("fresh", Objection::REJECTION, text)
            }
            _ => return Ok(()),
        };
        row.recognised = false;
        row.reasons.retain(|old| old.check != reason.check);
        row.reasons.push(reason);
        Ok(())
    }
}
