//! The issuer's transparency log, and witnessing the logs of others.

mod entries;
mod key_compromise;
mod mirror;
mod proofs;
mod publication;
mod recovery;
mod witnesses;

use knackmesh_protocol::log::{Policy, SignedCheckpoint, VerifierKey};

use self::{entries::Entries, witnesses::Cosigners};
pub use self::{key_compromise::Draft, witnesses::Place};
use super::{Client, inconsistent};
pub use crate::api::tlog::outcome::{
    CheckReport, CosignReport, DisavowReport, ExportReport, PublishReport, RecoverReport, StartReport,
};
use crate::api::{
    Error, Exit, LogState,
    tlog::{CheckLog, GetLogState, StartLog, WitnessLog},
};

/// The issuer's transparency log, and witnessing the logs of others.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example(knack: knackmesh::Client) -> Result<(), knackmesh::Error> {
/// use knackmesh::client::tlog::Start;
///
/// let started = knack.tlog().start(Start::new("school.example/log/1")).await?;
/// println!("write these down: {}", started.recovery_words);
/// let published = knack.tlog().publish("/var/www/school.example/log", |_| {}).await?;
/// println!("{} entries", published.entries);
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Tlog<'a> {
    pub(super) client: &'a Client,
}

/// The parameters of a new log.
#[derive(Clone, Debug)]
pub struct Start {
    /// Its origin, such as `school.example/log/1`.
    pub name: String,
    /// Its witnesses: the key of each, and where it is asked if not at `https://ITS-NAME` (a URL, a node's id or a node's address).
    pub cosigners: Vec<(VerifierKey, Option<String>)>,
    /// How many of them must sign; by default more than half.
    pub quorum: Option<usize>,
    /// Whether it replaces the current log, which ends.
    pub after: bool,
}

impl Start {
    /// A first log without witnesses.
    pub fn new(name: impl Into<String>) -> Self {
        Start { name: name.into(), cosigners: Vec::new(), quorum: None, after: false }
    }
}

/// What happens while witnesses are asked.
#[derive(Clone, Debug)]
pub enum Progress {
    /// A checkpoint was sent to the witnesses.
    Asking,
    /// Each of them has answered or timed out.
    Asked,
    /// One witness or mirror failed, and the operation goes on without it.
    Warning(String),
}

type Observer<'a> = dyn Fn(Progress) + Sync + 'a;

#[knackmesh_macros::boxed]
impl Tlog<'_> {
    /// Starts the log of what this home issues.
    ///
    /// # Errors
    /// When the witnesses cannot reach the quorum, or the home has a log and [`Start::after`] is not set.
    pub async fn start(&self, start: Start) -> Result<StartReport, Error> {
        let Start { name, cosigners, quorum, after } = start;
        for place in cosigners.iter().filter_map(|(_, place)| place.as_deref()) {
            place
                .parse::<Place>()
                .map_err(|why| Error::new(Exit::Usage, why, "correct the witness's address"))?;
        }
        let policy = Policy::any_of(quorum.unwrap_or(cosigners.len() / 2 + 1), &cosigners).map_err(|e| {
            Error::new(Exit::Usage, e.to_string(), "name each witness once, and a quorum that they can reach")
        })?;
        self.client.call(StartLog { name, policy: policy.to_string(), after }).await
    }

    /// Audits the log against the home's records, and asks the witnesses whether they know of a newer checkpoint.
    ///
    /// # Errors
    /// When the home has no log. Findings are in the report.
    pub async fn check(&self, progress: impl Fn(Progress) + Sync) -> Result<CheckReport, Error> {
        let (mut wrong, unrecorded) = self.client.call(CheckLog {}).await?;
        let state = self.client.call(GetLogState {}).await?;
        let (last, entries) = (signed(&state)?, Entries::own(self, state.size).await?);
        let cosigners = Cosigners::new(self.client.home()?, &state)?;
        let heard = cosigners.ask(&last, last.state().size, &entries.tree, &progress).await;
        wrong.extend(heard.ahead);
        Ok(CheckReport {
            log: state.key,
            entries: state.size,
            pending: state.pending,
            cosigners: heard.signed,
            wrong,
            unrecorded,
        })
    }

    /// Witnesses `log` from now on, and mirrors it if `copy` is set. Without a log it only reports this home's key as a witness, whose
    /// `name` is set once.
    ///
    /// # Errors
    /// When the key is no log's, or the witness has another name already.
    pub async fn cosign(
        &self,
        log: Option<&VerifierKey>,
        name: Option<String>,
        copy: bool,
    ) -> Result<CosignReport, Error> {
        let (cosigner, node) =
            self.client.call(WitnessLog { log: log.map(ToString::to_string), name, copy }).await?;
        Ok(CosignReport {
            log: log.map(|log| log.name().to_owned()),
            at_node: format!("{cosigner}@{node}"),
            cosigner,
        })
    }
}

fn signed(log: &LogState) -> Result<SignedCheckpoint, Error> {
    SignedCheckpoint::parse(&log.checkpoint).map_err(|_| inconsistent())
}
