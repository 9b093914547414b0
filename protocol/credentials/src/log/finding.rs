//! What a verifier learns from logs of one credential: a fact of its own, beside the six checks.

use super::{Disavowal, LogError, Policy, Proof, VerifierKey};
use crate::{id::Id, limits::LOG_LATE_MS, time::Timestamp};

/// What is known of a credential from the log that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// It is in the log, and enough cosigners saw it.
    Logged {
        /// The number of its entry.
        entry: u64,
        /// The instant by which enough had seen it; `None` where the verifier wants no cosigners.
        by: Option<Timestamp>,
        /// How many saw it.
        cosigners: usize,
        /// Of how many that the verifier trusts.
        of: usize,
        /// Whether that was long after the date that the credential states.
        is_late: bool,
    },
    /// It is in the log, and fewer cosigners saw it than the verifier wants.
    TooFew {
        /// How many saw it.
        cosigners: usize,
        /// Of how many that the verifier trusts.
        of: usize,
    },
    /// It is in the log, among the entries of which the owner says that they are a thief's.
    Disavowed {
        /// The number of its entry.
        entry: u64,
        /// That of the first entry that is not the owner's.
        from: u64,
    },
    /// It names a log, and no proof came with it.
    NoProof,
    /// What came with it proves nothing.
    Refused(LogError),
}

impl Finding {
    /// Judges a credential that names `log` and states that it holds since `stated`, by the proof that came with it.
    pub fn new(
        credential: Id,
        stated: Option<Timestamp>,
        log: &VerifierKey,
        proof: Option<&Proof>,
        policy: &Policy,
        now: Timestamp,
    ) -> Self {
        let Some(proof) = proof else { return Finding::NoProof };
        if !policy.takes(log) {
            return Finding::Refused(LogError::OtherLog(crate::text::shown(log.name())));
        }
        if let Err(e) = proof.check(credential, log) {
            return Finding::Refused(e);
        }
        let judged = policy.judge(&proof.checkpoint.note, now);
        let (cosigners, of) = (judged.cosigners, judged.of);
        if !judged.is_enough {
            return Finding::TooFew { cosigners, of };
        }
        let late = |by: Timestamp| stated.is_some_and(|stated| by.since_ms(stated) > LOG_LATE_MS);
        Finding::Logged {
            entry: proof.index,
            by: judged.by,
            cosigners,
            of,
            is_late: judged.by.is_some_and(late),
        }
    }

    /// The same for a verifier who knows of `disavowals`. What was cosigned before a theft stands.
    #[must_use]
    pub fn knowing(
        self,
        disavowals: &[Disavowal],
        log: &VerifierKey,
        policy: &Policy,
        now: Timestamp,
    ) -> Self {
        let Finding::Logged { entry, .. } = self else { return self };
        let counted = disavowals.iter().filter(|disavowal| disavowal.counts(log, policy, now));
        match counted.map(Disavowal::first).min() {
            Some(from) if from <= entry => Finding::Disavowed { entry, from },
            _ => self,
        }
    }
}
