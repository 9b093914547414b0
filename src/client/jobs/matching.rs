//! How the holder fits jobs, and applications to them. All of it is computed locally.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    growth::{Coverage, Holding},
    key::Did,
    role::Role,
    skill::Level,
    terms::Region,
    text::shown,
    vocabulary::Vocabulary,
};

use super::{
    Jobs,
    inputs::{holding, holdings_of},
    postings::{Application, Job},
    report::{DemandReport, GapReport},
    roles::occupation,
};
use crate::{
    api::{Code, Error, Exit, Reply, Request, ShowOrder, ShownRow},
    client::mismatch,
    taxonomies,
};

/// The readiness from which a job counts as a match.
const MATCH_PERCENT: u64 = 80;

/// Skills to assume for one computation. The default assumes none, so the home's claims count alone.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Assumed {
    /// The skills of this occupation count instead of the home's claims.
    pub occupation: Option<String>,
    /// Further skills, by name.
    pub skills: Vec<(String, Level)>,
}

/// The employer and title of a job, which stay the same when it is posted again.
pub(crate) type JobKey = (Did, String);

impl Jobs<'_> {
    /// Every claim of the holder, published or not, and the credentials that back none, each with the reason.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn holdings(&self) -> Result<(Vec<Holding>, Vec<String>), Error> {
        reply!(self, Request::Holdings, Reply::Holdings { holdings, left_out } => (holdings, left_out))
    }

    /// The holder's claims with what is assumed. `on_note` is told what was left out or guessed.
    ///
    /// # Errors
    /// When a name is unknown, or no skill is held at all.
    pub async fn holdings_with(
        &self,
        assumed: &Assumed,
        vocabulary: &Vocabulary,
        mut on_note: impl FnMut(&str),
    ) -> Result<Vec<Holding>, Error> {
        let mut found = match &assumed.occupation {
            Some(title) => {
                let (meant, note) = occupation(title, vocabulary)?;
                note.iter().for_each(|note| on_note(note));
                holdings_of(&meant.label, vocabulary)?
            }
            None if self.is_home_missing() => Vec::new(),
            None => {
                let (holdings, left_out) = self.holdings().await?;
                left_out.iter().for_each(|line| on_note(&format!("left out: {line}")));
                holdings
            }
        };
        for (name, level) in &assumed.skills {
            found.push(holding(name, *level, vocabulary)?);
        }
        if found.is_empty() {
            let message = "nothing is known of what you can";
            let hint = "claim skills (`knack profile --claim NAME=LEVEL`), import credentials, or say what you do: --as nurse";
            return Err(Error::new(Exit::Usage, message, hint));
        }
        Ok(found)
    }

    /// What the holder has and lacks for a role.
    ///
    /// # Errors
    /// As for [`Jobs::holdings_with`].
    pub async fn gap(
        &self,
        role: &Role,
        assumed: &Assumed,
        vocabulary: &Vocabulary,
        on_note: impl FnMut(&str),
    ) -> Result<GapReport, Error> {
        Ok(GapReport::new(role, &self.holdings_with(assumed, vocabulary, on_note).await?, vocabulary))
    }

    /// The skills that posted jobs ask for, in a region if one is named.
    ///
    /// # Errors
    /// When no job is posted, and as for [`Jobs::holdings_with`].
    pub async fn demand(
        &self,
        region: Option<&Region>,
        assumed: &Assumed,
        vocabulary: &Vocabulary,
        on_note: impl FnMut(&str),
    ) -> Result<DemandReport, Error> {
        let board = self.board().await?;
        if !board.jobs(region).iter().any(|job| job.notice.vouched) {
            let hint = "name occupations, or files with jobs' texts: knack job demand jobs/*.txt";
            return Err(Error::new(Exit::Usage, "this home knows of no job postings", hint));
        }
        Ok(board.demand(region, &self.holdings_with(assumed, vocabulary, on_note).await?, vocabulary))
    }

    /// The titles of others' jobs that match the holder and are not `seen` yet.
    pub(crate) async fn new_matches(&self, seen: &mut BTreeSet<JobKey>) -> Result<Vec<String>, Error> {
        let board = self.board().await?;
        let mut jobs = board.jobs(None);
        let key = |Job { notice, role }: &Job<'_>| (notice.by.clone(), role.title().to_owned());
        let alive: BTreeSet<JobKey> = jobs.iter().map(key).collect();
        jobs.retain(|job| !job.notice.own && !seen.contains(&key(job)));
        if jobs.is_empty() {
            return Ok(Vec::new());
        }
        let (holdings, _) = self.holdings().await?;
        *seen = alive;
        if holdings.is_empty() {
            return Ok(Vec::new());
        }
        let vocabulary = taxonomies::vocabulary(self.client.home()?);
        let coverage = Coverage::new(&holdings, &vocabulary);
        jobs.retain(|job| coverage.readiness(job.role.must(), |_| 0).gap.percent() >= MATCH_PERCENT);
        Ok(jobs.into_iter().map(|job| shown(job.role.title())).collect())
    }

    /// Selects the credentials that answer a job. Nothing is disclosed yet.
    ///
    /// # Errors
    /// [`Code::JOB_UNPROVEN`] when no credential proves a skill that the job names.
    pub fn application(
        &self,
        job: Job<'_>,
        holdings: &[Holding],
        vocabulary: &Vocabulary,
    ) -> Result<Application, Error> {
        job.application(holdings, vocabulary).map_err(|e| Error::from(e).with_code(Code::JOB_UNPROVEN))
    }

    /// The names of the credentials that [`Jobs::apply`] would disclose.
    ///
    /// # Errors
    /// When the credentials cannot be presented.
    pub async fn preview(&self, application: &Application) -> Result<Vec<String>, Error> {
        Ok(self.present(ShowOrder { preview: true, ..application.order.clone() }).await?.credentials)
    }

    /// Signs the presentation for the job's employer and records the disclosure. Nothing is sent.
    ///
    /// # Errors
    /// When the credentials cannot be presented.
    pub async fn apply(&self, application: &Application) -> Result<ShownRow, Error> {
        self.present(application.order.clone()).await
    }

    async fn present(&self, order: ShowOrder) -> Result<ShownRow, Error> {
        reply!(self, Request::Show(order), Reply::Shown { rows, .. } => rows.into_iter().next().ok_or_else(mismatch)?)
    }
}
