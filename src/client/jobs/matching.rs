//! How the holder fits jobs, and applications to them. All of it is computed locally.

use std::collections::BTreeSet;

use knackmesh_node::hiring::fit::Criteria;
use knackmesh_protocol::{
    growth::{Coverage, Holding, Need},
    keywords::OwnWords,
    role::Role,
    skill::{Level, SkillId},
    terms::Region,
    text::shown,
    vocabulary::{Vocabulary, worded},
    wording::WordList,
};

use super::{
    Advert, Jobs,
    inputs::{holding, holdings_of},
    postings::{Application, Board, Fit, Job},
    report::{DemandReport, GapReport},
};
use crate::{
    api::{
        Code, Error, Exit, ShowOrder, ShownRow,
        jobs::{
            CountDemand, ListHoldings, ListJobDigests,
            selection::{Selection, job_digest},
        },
        publication::{GetOwnWords, GetWordList},
        wallet::ShowCredentials,
    },
    inconsistent,
    readers::job_file::occupation,
    taxonomies,
};

/// The readiness from which a job counts as a match.
const MATCH_PERCENT: u64 = 80;

/// Skills to assume for one computation. The default assumes none, so the home's claims count alone.
#[derive(Clone, Debug, Default)]
pub struct Assumed {
    /// The skills of this occupation count instead of the home's claims.
    pub occupation: Option<String>,
    /// Further skills, by name.
    pub skills: Vec<(String, Level)>,
}

/// The posted jobs for which somebody is readiest.
#[derive(Debug)]
pub struct Matches {
    /// How many jobs were compared.
    pub compared: usize,
    #[doc(hidden)]
    pub board: Board,
    /// One for each job of the board.
    gaps: Vec<GapReport>,
}

impl Matches {
    /// The jobs with their reasons, the best first.
    pub fn fits(&self) -> Vec<Fit<'_>> {
        self.board
            .notices
            .iter()
            .zip(&self.gaps)
            .map(|(notice, gap)| Fit { notice, gap: gap.clone() })
            .collect()
    }
}

/// The holder's titles, keywords and word list.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct OwnTerms(OwnWords, WordList);

impl OwnTerms {
    /// Adds the words that these jobs ask for and she has, by the rule that employers apply.
    pub fn add_to(&self, holdings: &mut Vec<Holding>, roles: &[&Role], vocabulary: &Vocabulary) {
        let asked = BTreeSet::from_iter(asked_words(roles).cloned());
        let advert = Advert { required: asked.into_iter().map(Need::of).collect(), ..Advert::default() };
        *holdings = Criteria::new(&advert, vocabulary)
            .person(std::mem::take(holdings), &self.0, &self.1)
            .into_holdings();
    }
}

fn asked_words<'r>(roles: &'r [&'r Role]) -> impl Iterator<Item = &'r SkillId> {
    let needs = roles.iter().flat_map(|role| role.must().iter().chain(role.nice()));
    needs.flat_map(Need::any_of).filter(|id| worded::is_worded(id))
}

#[knackmesh_macros::boxed]
impl Jobs<'_> {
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
            None if self.client.is_home_missing() => Vec::new(),
            None => {
                let (holdings, left_out) = self.client.call(ListHoldings {}).await?;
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

    #[doc(hidden)]
    pub async fn own_terms(&self) -> Result<OwnTerms, Error> {
        Ok(OwnTerms(self.client.call(GetOwnWords {}).await?, self.client.call(GetWordList {}).await?))
    }

    /// As [`OwnTerms::add_to`]. Nothing is read unless a job asks for words.
    #[doc(hidden)]
    pub async fn add_words(&self, holdings: &mut Vec<Holding>, roles: &[&Role]) -> Result<(), Error> {
        let is_asked = asked_words(roles).next().is_some();
        if is_asked && !self.client.is_home_missing() {
            self.own_terms().await?.add_to(holdings, roles, &taxonomies::vocabulary(self.client.home()?));
        }
        Ok(())
    }

    /// [`Jobs::holdings_with`] and [`Jobs::add_words`]. An assumed occupation stands for somebody without words.
    #[doc(hidden)]
    pub async fn holdings_for(
        &self,
        roles: &[&Role],
        assumed: &Assumed,
        vocabulary: &Vocabulary,
        on_note: impl FnMut(&str),
    ) -> Result<Vec<Holding>, Error> {
        let mut holdings = self.holdings_with(assumed, vocabulary, on_note).await?;
        if assumed.occupation.is_none() {
            self.add_words(&mut holdings, roles).await?;
        }
        Ok(holdings)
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
        Ok(GapReport::new(role, &self.holdings_for(&[role], assumed, vocabulary, on_note).await?, vocabulary))
    }

    /// The first `most` jobs of [`Board::ranked`], without reading the others.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn matches(
        &self,
        region: Option<&Region>,
        holdings: &[Holding],
        most: usize,
        vocabulary: &Vocabulary,
    ) -> Result<Matches, Error> {
        let mut board = self.empty_board().await?;
        let seeker = board.seeker(region, holdings, vocabulary);
        let total =
            self.select(&mut board, Selection::Readiest { seeker, least_percent: 0 }, 0, most).await?;
        let mut holdings = holdings.to_vec();
        self.add_words(&mut holdings, &board.roles()).await?;
        let (ranked, gap) =
            (board.ranked(region, &holdings, vocabulary), GapReport::for_holder(&holdings, vocabulary));
        let compared = total.unwrap_or(ranked.len());
        let (notices, gaps) = ranked.iter().take(most).map(|job| (job.notice.clone(), gap(job.role))).unzip();
        board.notices = notices;
        Ok(Matches { compared, board, gaps })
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
        mut on_note: impl FnMut(&str),
    ) -> Result<DemandReport, Error> {
        // That no job is posted is said before anything about the holder.
        let mut notes = Vec::new();
        let holdings = self.holdings_with(assumed, vocabulary, |note| notes.push(note.to_owned())).await;
        let report = self.demand_for(region, holdings.as_deref().unwrap_or_default(), vocabulary).await?;
        if report.roles == 0 {
            let hint = "name occupations, or files with jobs' texts: knack job demand jobs/*.txt";
            return Err(Error::new(Exit::Usage, "this home knows of no job postings", hint));
        }
        notes.iter().for_each(|note| on_note(note));
        holdings.map(|_| report)
    }

    /// As [`Board::demand`], without reading the jobs.
    #[doc(hidden)]
    pub async fn demand_for(
        &self,
        region: Option<&Region>,
        holdings: &[Holding],
        vocabulary: &Vocabulary,
    ) -> Result<DemandReport, Error> {
        let asked = CountDemand { seeker: self.empty_board().await?.seeker(region, holdings, vocabulary) };
        let counts = if self.client.is_home_missing() { None } else { self.client.call(asked).await? };
        let Some(counts) = counts else {
            return Ok(self.board().await?.demand(region, holdings, vocabulary));
        };
        let covered = Coverage::new(holdings, vocabulary).holdings();
        let [vouched, recognised] = counts.map(|counts| DemandReport::labelled(counts, &covered, vocabulary));
        Ok(vouched.led_by(&recognised))
    }

    /// The titles of others' jobs that match the holder and are not `seen` yet.
    #[doc(hidden)]
    pub async fn new_matches(&self, seen: &mut BTreeSet<u64>) -> Result<Vec<String>, Error> {
        let alive = BTreeSet::from_iter(self.client.call(ListJobDigests {}).await?);
        if alive.is_subset(seen) {
            return Ok(Vec::new());
        }
        let ((holdings, _), mut board) =
            (self.client.call(ListHoldings {}).await?, self.empty_board().await?);
        if holdings.is_empty() {
            *seen = alive;
            return Ok(Vec::new());
        }
        let vocabulary = taxonomies::vocabulary(self.client.home()?);
        let seeker = board.seeker(None, &holdings, &vocabulary);
        self.select(&mut board, Selection::Readiest { seeker, least_percent: MATCH_PERCENT }, 0, usize::MAX)
            .await?;
        let (mut jobs, coverage) = (board.jobs(None), Coverage::new(&holdings, &vocabulary));
        let digest = |job: &Job<'_>| job_digest(&job.notice.by, job.role.title());
        jobs.retain(|job| !job.notice.own && !seen.contains(&digest(job)));
        jobs.retain(|job| coverage.readiness(job.role.must(), |_| 0).gap.percent() >= MATCH_PERCENT);
        *seen = alive;
        // A job may have arrived between the two requests.
        seen.extend(jobs.iter().map(digest));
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
        job.application(holdings, vocabulary).map_err(|e| e.with_code(Code::JOB_UNPROVEN))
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
        let (rows, _) = self.client.call(ShowCredentials(order)).await?;
        rows.into_iter().next().ok_or_else(inconsistent)
    }
}
