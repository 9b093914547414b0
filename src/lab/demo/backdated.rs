//! A credential that bears a date of years ago, and how a verifier finds out: its issuer keeps a log that others cosign.

use knackmesh_protocol::{
    credential::Credential,
    key::Did,
    log::{
        Finding, Policy, Proof, SignedCheckpoint, Tree, VerifierKey,
        call::{Answer, Call},
        cosigning::Submission,
        tree,
    },
    skill::Level,
    time::Timestamp,
};

use super::{Actor, broken};
use crate::{
    api::{
        Error, IssueOrder, LogRow, LogState,
        method::Method,
        tlog::{
            AnswerLog, FindLogEntry, GetLogState, GrowLog, ListLogEntries, StartLog, TakeCosignatures,
            WitnessLog,
        },
    },
    clock::now,
};

/// The date that it bears.
const STATED: &str = "2019-06-30T00:00:00Z";

impl Actor {
    async fn call<M: Method>(&self, method: M) -> Result<M::Output, Error> {
        self.named(self.client.call(method).await)
    }
}

/// The academy issues a degree with an old date; two others cosign its log; and a verifier who trusts them looks at the proof.
pub(super) async fn found(academy: &Actor, cosigners: &[Actor], holder: &Did) -> Result<LogRow, Error> {
    let failed = |what: &str| broken(&academy.name, what);
    let mut keys: Vec<(VerifierKey, Option<String>)> = Vec::new();
    for cosigner in cosigners {
        let (key, _) = cosigner.call(WitnessLog { log: None, name: None, copy: false }).await?;
        keys.push((key.parse().map_err(|_| failed("has a cosigner without a key"))?, None));
    }
    let policy = Policy::any_of(keys.len(), &keys).map_err(|e| failed(&e.to_string()))?;
    let name = "academy.example/log/1".to_owned();
    let key = academy.call(StartLog { name, policy: policy.to_string(), after: false }).await?.log;

    let stated: Timestamp = STATED.parse().map_err(|_| failed("has no calendar"))?;
    let level = Level::try_from(5).map_err(|e| failed(&e.to_string()))?;
    let order = IssueOrder {
        awarded: Some(stated.into()),
        ..IssueOrder::new(holder.clone(), vec!["rust".to_owned()], level)
    };
    let text = academy.named(academy.client.issuer().sign_badge(order).await)?;
    let credential = Credential::parse(&text).map_err(|e| failed(&e.to_string()))?;

    for cosigner in cosigners {
        cosigner.call(WitnessLog { log: Some(key.clone()), name: None, copy: false }).await?;
    }
    let (first, _) = cosigned(academy, cosigners, academy.call(GetLogState {}).await?, 0).await?;
    let (checkpoint, tree) =
        cosigned(academy, cosigners, academy.call(GrowLog {}).await?, first.state().size).await?;
    let Some((opening, _)) = academy.call(FindLogEntry { credential: credential.id() }).await? else {
        return Err(failed("did not log what it issued"));
    };
    let path =
        tree.inclusion(opening.entry, checkpoint.state().size).ok_or_else(|| failed("lost an entry"))?;
    let proof = Proof { salt: opening.salt.0, index: opening.entry, path, checkpoint };

    // From here on nobody is asked: the credential, its proof and the verifier's policy are enough.
    let log = credential.log().ok_or_else(|| failed("names no log"))?;
    let found = Finding::new(credential.id(), credential.valid_from(), &log, Some(&proof), &policy, now());
    match &found {
        Finding::Logged { is_late: true, .. } => Ok(LogRow::new(&credential, &log, &found)),
        _ => Err(failed("was not found out")),
    }
}

/// A state of the academy's log, signed by all cosigners, who signed `old` entries last; and its tree.
async fn cosigned(
    academy: &Actor,
    cosigners: &[Actor],
    state: LogState,
    old: u64,
) -> Result<(SignedCheckpoint, Tree), Error> {
    let failed = |what: &str| broken(&academy.name, what);
    let signed =
        |state: LogState| SignedCheckpoint::parse(&state.checkpoint).map_err(|e| failed(&e.to_string()));
    let checkpoint = signed(state)?;
    let entries = academy.call(ListLogEntries { from: 0 }).await?;
    let tree: Tree = entries.0.iter().map(|entry| tree::leaf(entry)).collect();
    let path = tree.consistency(old, tree.size()).ok_or_else(|| failed("lost an entry"))?;
    let call = Call::Cosign(Submission { old, path, checkpoint }.to_string());
    let mut lines = String::new();
    for cosigner in cosigners {
        match cosigner.call(AnswerLog(call.clone())).await? {
            Answer::Said { status: 200, body } => lines += &body,
            _ => return Err(broken(&cosigner.name, "did not cosign")),
        }
    }
    Ok((signed(academy.call(TakeCosignatures { lines }).await?)?, tree))
}
