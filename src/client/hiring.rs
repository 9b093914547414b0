//! Saved jobs: their matches, and the pipeline from first contact to a filled position.

mod applicants;
mod conditions;
mod dossier;
mod export;
pub mod finding;
pub(crate) mod upkeep;

pub use crate::api::search::proof::{ClaimProof, Verification};
use crate::api::search::{HasPresentations, RefreshProofs};

use knackmesh_node::hiring;
use knackmesh_protocol::limits::LETTER_TEXT_BYTES_MAX;

pub use self::export::{Export, Exported};
use super::{
    Client,
    inquiry::normalised,
    jobs::{Advert, Input, OwnPosting, PostingOptions},
};
pub use crate::api::hiring::{
    Candidate, CandidateClaim, CandidatePage, CandidateProfile, CandidateState, Contact, Filter, JobDraft,
    Order, RequirementFit, SavedJob, SearchFilters, Selection, Stage, StageCounts, Support,
    applicants::{Milestone, MilestoneCounts, OtherApplication, Step},
    export::{ExportFormat, ExportRecord},
};
use crate::{
    api::{
        Error, InquiryRow, InviteOrder,
        hiring::{
            ContactMatches, DeleteJob, FillPosition, GetJob, LinkPosting, ListJobs, ReplaceJob, SaveJob,
            SearchJob, SetNote, SetShortlisted, methods::ListCandidates,
        },
    },
    readers::advert::requote,
    taxonomies,
};

/// Saved jobs: their matches, and the pipeline from first contact to a filled position.
///
/// While [`Client::upkeep`] runs, each open job is searched again as profiles arrive.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// # async fn example(client: knackmesh::Client) -> Result<(), knackmesh::api::Error> {
/// use knackmesh::client::hiring::{Contact, Selection, Stage};
///
/// let job = client.hiring().save_advert("Registered Nurse, Bremen").await?;
/// let page = client.hiring().candidates(job.number, &Selection::of(Stage::Matches)).await?;
/// let people = page.candidates.into_iter().take(10).map(|candidate| candidate.view).collect();
/// client.hiring().contact(job.number, Contact::new(people)).await?;
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Hiring<'a> {
    pub(super) client: &'a Client,
}

#[knackmesh_macros::boxed]
impl Hiring<'_> {
    /// Reads an advert, saves it as a job, and searches for it.
    ///
    /// # Errors
    /// When the advert names no occupation and no skill, and as for [`Hiring::save`].
    pub async fn save_advert(&self, text: &str) -> Result<SavedJob, Error> {
        self.save(self.read(&Input::new("advert.txt", text.as_bytes())?)?).await
    }

    /// Reads an advert in any format of documents.
    ///
    /// # Errors
    /// When it cannot be read, or names no occupation and no skill.
    pub fn read(&self, advert: &Input) -> Result<JobDraft, Error> {
        let vocabulary = taxonomies::vocabulary(self.client.home()?);
        Ok(JobDraft::new(self.client.jobs().read_advert(advert, &vocabulary)?))
    }

    /// Saves a job and searches for it. If only the search fails, the job is returned with `searched` empty.
    ///
    /// # Errors
    /// When the job is invalid, or the home has too many.
    pub async fn save(&self, draft: JobDraft) -> Result<SavedJob, Error> {
        let job = self.client.call(SaveJob { draft }).await?;
        let searched = self.search(job.number).await;
        Ok(searched
            .inspect_err(|error| tracing::warn!(%error, "the saved job was not searched"))
            .unwrap_or(job))
    }

    /// Changes a job and its open posting, and searches again. Requirements that were settled stay so.
    ///
    /// # Errors
    /// When the job is invalid or filled, or its posting cannot be replaced.
    pub async fn edit(&self, number: u64, draft: JobDraft) -> Result<SavedJob, Error> {
        self.replace(number, self.edited(number, draft).await?).await
    }

    /// [`Hiring::edit`] and [`Hiring::post_with`] in one: a job that cannot be posted is not changed.
    #[doc(hidden)]
    pub async fn edit_and_post(
        &self,
        number: u64,
        draft: JobDraft,
        board: Option<bool>,
    ) -> Result<(), Error> {
        let draft = self.edited(number, draft).await?;
        self.post_as(&self.job(number).await?, &draft.advert, board).await?;
        self.client.call(ReplaceJob { number, draft }).await.map(drop)
    }

    /// A draft with what it keeps of the saved one.
    async fn edited(&self, number: u64, mut draft: JobDraft) -> Result<JobDraft, Error> {
        hiring::check(&draft)?;
        let JobDraft { advert: saved, filters, .. } = self.draft(number).await?;
        draft.filters = draft.filters.or(filters);
        draft.advert.keep_days = draft.advert.keep_days.or(saved.keep_days);
        if let Ok(home) = self.client.home() {
            requote(&mut draft.advert, &saved, &taxonomies::vocabulary(home))?;
        }
        draft.advert.keep_decisions(&saved)?;
        Ok(draft)
    }

    async fn replace(&self, number: u64, draft: JobDraft) -> Result<SavedJob, Error> {
        let job = self.job(number).await?;
        if self.posting(&job).await?.is_some() {
            self.post_as(&job, &draft.advert, None).await?;
        }
        self.client.call(ReplaceJob { number, draft }).await?;
        self.search(number).await
    }

    /// The saved jobs: open ones first, the newest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn list(&self) -> Result<Vec<SavedJob>, Error> {
        self.client.call(ListJobs {}).await
    }

    /// One saved job.
    ///
    /// # Errors
    /// When there is no such job.
    pub async fn job(&self, number: u64) -> Result<SavedJob, Error> {
        Ok(self.client.call(GetJob { number }).await?.0)
    }

    /// What a saved job looks for, to be edited.
    ///
    /// # Errors
    /// When there is no such job.
    pub async fn draft(&self, number: u64) -> Result<JobDraft, Error> {
        Ok(self.client.call(GetJob { number }).await?.1)
    }

    /// Updates a job's matches from the index and the network. No holder is asked for a presentation, and the last query stays.
    ///
    /// # Errors
    /// When there is no such job, or its position is filled.
    pub async fn search(&self, number: u64) -> Result<SavedJob, Error> {
        self.search_hubs(number, true).await
    }

    /// The partners of the employer's hubs are asked `at_once`, or else hourly.
    async fn search_hubs(&self, number: u64, at_once: bool) -> Result<SavedJob, Error> {
        let hubs =
            self.client.hub().search(crate::api::hub::search::Subject::SavedJob { number, at_once }).await?;
        self.update_matches(SearchJob { number, is_local: false, hubs, only_news: None }).await
    }

    /// Ranks the matches again if the status lists of their proofs were due.
    async fn update_matches(&self, search: SearchJob) -> Result<SavedJob, Error> {
        let job = self.client.call(search.clone()).await?;
        match self.client.call(RefreshProofs { job: Some(search.number) }).await? {
            true => {
                self.client
                    .call(SearchJob { number: search.number, is_local: true, hubs: None, only_news: None })
                    .await
            }
            false => Ok(job),
        }
    }

    /// Fetches the status of what candidates presented, so that it stays verified.
    pub(crate) async fn refresh_presented(self, pass: &mut crate::duties::Pass<'_>) -> Result<(), Error> {
        if !self.client.call(HasPresentations {}).await? {
            return Ok(());
        }
        pass.again();
        self.client.call(RefreshProofs { job: None }).await.map(drop)
    }

    /// One page of a job's candidates, as of its last search.
    ///
    /// # Errors
    /// When there is no such job, or a person named is not its candidate.
    pub async fn candidates(&self, number: u64, selection: &Selection) -> Result<CandidatePage, Error> {
        if selection.people.is_empty() && matches!(selection.stage, Stage::Interested | Stage::Shortlist) {
            self.read_new_cvs(number, selection.stage).await?;
        }
        self.client.call(ListCandidates { number, selection: selection.clone() }).await
    }

    /// Sends a request about the job to matches, in the name of the home's organisation: to all of them or to none.
    ///
    /// # Errors
    /// When somebody is no match or was contacted before, or the home has no organisation.
    pub async fn contact(&self, number: u64, contact: Contact) -> Result<Vec<InquiryRow>, Error> {
        let Contact { people, message, details, reply_by_ms, retention_days, .. } = contact;
        let advert = self.draft(number).await?.advert;
        let text = normalised(&message.unwrap_or_else(|| {
            with_advert("Your profile matches our job. Would you like to talk?".to_owned(), &advert)
        }));
        let details = details.unwrap_or_else(|| advert.stated_job());
        let details = knackmesh_protocol::inquiry::Job { questions: advert.screening_questions(), ..details };
        let is_of_job = retention_days == Contact::RETENTION_OF_JOB;
        let retention_days = if is_of_job { advert.retention_days() } else { retention_days };
        let invite =
            InviteOrder { people, text, reply_by_ms, retention_days, ..InviteOrder::new(advert.title, "") };
        let sent = self.client.call(ContactMatches { number, invite, details }).await?;
        let mut rows = self.client.inquiry().list(true).await?;
        rows.retain(|row| sent.contains(&row.number));
        Ok(rows)
    }

    /// Replaces the note on a candidate at any stage.
    ///
    /// # Errors
    /// When the person is no candidate of the job, or the note is too long.
    pub async fn set_note(&self, number: u64, view: &str, note: &str) -> Result<(), Error> {
        self.client.call(SetNote { number, view: view.to_owned(), note: normalised(note) }).await
    }

    /// Shortlists somebody who said yes, or replaces the note on them. On shortlisting, an empty note keeps an earlier one.
    ///
    /// # Errors
    /// When the person has not said yes, or their retention period has ended.
    pub async fn shortlist(&self, number: u64, view: &str, note: &str) -> Result<(), Error> {
        self.client.call(SetShortlisted { number, view: view.to_owned(), note: Some(normalised(note)) }).await
    }

    /// Posts the job until its closing date. Applications appear at [`Stage::Interested`]. A posting that was withdrawn
    /// returns under its key.
    ///
    /// # Errors
    /// When the position is filled, the closing date has passed, or the home has no organisation.
    pub async fn post(&self, number: u64) -> Result<OwnPosting, Error> {
        self.post_with(number, None).await
    }

    /// The same; `board` says whether the job board of the home's hub shows it, and `None` changes nothing there.
    ///
    /// # Errors
    /// As for [`Hiring::post`]; [`Code::BOARD_UNAVAILABLE`](crate::api::Code::BOARD_UNAVAILABLE) and its like.
    pub async fn post_with(&self, number: u64, board: Option<bool>) -> Result<OwnPosting, Error> {
        let (job, draft) = self.client.call(GetJob { number }).await?;
        self.post_as(&job, &draft.advert, board).await
    }

    async fn post_as(
        &self,
        job: &SavedJob,
        advert: &Advert,
        board: Option<bool>,
    ) -> Result<OwnPosting, Error> {
        if job.filled.is_some() {
            return Err(hiring::filled(job.number));
        }
        let replaces = job.posting.as_deref().and_then(|key| key.parse().ok());
        let options =
            PostingOptions { replaces, board, spares_saved_jobs: true, ..PostingOptions::default() };
        let posting = self.client.jobs().post_advert_as(advert, options).await?;
        self.client.call(LinkPosting { number: job.number, key: posting.key }).await?;
        Ok(posting)
    }

    /// A job's posting, while it is open.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn posting(&self, job: &SavedJob) -> Result<Option<OwnPosting>, Error> {
        let Some(key) = &job.posting else { return Ok(None) };
        Ok(self
            .client
            .jobs()
            .own_postings()
            .await?
            .into_iter()
            .find(|posting| posting.key.to_string() == *key))
    }

    /// Withdraws a job's posting, if it has an open one.
    ///
    /// # Errors
    /// When there is no such job.
    pub async fn withdraw_posting(&self, number: u64) -> Result<(), Error> {
        match self.posting(&self.job(number).await?).await? {
            Some(posting) => self.client.jobs().withdraw_posting(posting.key).await,
            None => Ok(()),
        }
    }

    /// Closes the job: records and tells the people `hired`, turns down all others, and withdraws the posting. Returns the
    /// numbers of the conversations that were ended.
    ///
    /// # Errors
    /// When the position is filled already, or a person named is not its candidate.
    pub async fn fill(
        &self,
        number: u64,
        message: Option<&str>,
        hired: Vec<String>,
    ) -> Result<Vec<u64>, Error> {
        let message = normalised(message.unwrap_or("The position has been filled. Thank you for your time."));
        let filled = self.client.call(FillPosition { number, message, hired }).await;
        // Also when it was filled before: an interrupted call may have left the posting open.
        if self.job(number).await?.filled.is_some() {
            self.withdraw_posting(number).await?;
        }
        filled
    }

    /// The people who got the job, while their data is kept.
    ///
    /// # Errors
    /// When there is no such job.
    pub async fn hires(&self, job: &SavedJob) -> Result<Vec<Candidate>, Error> {
        let (most, mut hires) = (job.counts.milestones.hired, Vec::new());
        for stage in [Stage::Shortlist, Stage::Interested, Stage::Closed] {
            if hires.len() < most {
                let mut selection = Selection { most, ..Selection::of(stage) };
                selection.filter.milestone = Some(Milestone::Hired);
                hires.extend(self.candidates(job.number, &selection).await?.candidates);
            }
        }
        Ok(hires)
    }

    /// Deletes a job with its matches, and withdraws its posting. Its requests and undecided applications are closed, and can
    /// still be read.
    ///
    /// # Errors
    /// When there is no such job.
    pub async fn delete(&self, number: u64) -> Result<(), Error> {
        self.withdraw_posting(number).await?;
        self.client.call(DeleteJob { number }).await
    }
}

/// A greeting, followed by the advert's text if both fit into one message.
pub fn with_advert(greeting: String, advert: &Advert) -> String {
    let text = normalised(advert.text.trim()).replace(|c: char| c.is_control() && c != '\n', " ");
    let both = format!("{greeting}\n\n{text}");
    if text.contains('\n') && both.len() <= LETTER_TEXT_BYTES_MAX { both } else { greeting }
}
