//! Changes to applications: contacting, moving and turning down people, and filling or reopening a position.

use std::collections::BTreeSet;

use knackmesh_protocol::decision::Decision;
use knackmesh_protocol::inquiry::Job;

use super::{
    marks::check_note,
    pipeline::{Pipeline, not_a_candidate},
};
use crate::{
    api::{
        Code, Error, Exit, InviteOrder,
        hiring::{
            CandidateState, Stage,
            applicants::{CvReading, EndedInquiries, Milestone, Step},
        },
        inquiry::{details::normalised, inbox::Template},
        workspace::Topic,
    },
    clock::{now, today},
    open_home::OpenHome,
};

const REJECTION: &str = "Hello {name}, thank you for your time. We have decided to go on with other candidates for this job: {job}.";

#[knackmesh_macros::operations]
impl OpenHome {
    /// Returns the numbers of the inquiries.
    ///
    /// Sends a request to each of `invite.people`, or to nobody.
    #[operation(Computer, role = Recruiter, logs = "contacted", job = number)]
    pub(crate) fn contact_matches(
        &mut self,
        number: u64,
        mut invite: InviteOrder,
        details: Job,
    ) -> Result<Vec<u64>, Error> {
        self.open_record(number)?;
        let pipeline = self.pipeline(number, None)?;
        let (mut named, mut summaries) = (BTreeSet::new(), Vec::new());
        for view in std::mem::take(&mut invite.people).into_iter().filter(|view| named.insert(view.clone())) {
            if !pipeline.entry(&view)?.candidate.can_be_contacted {
                let message = format!("{view} was already contacted about this job");
                let hint = "nothing was sent; leave that person out";
                return Err(Error::new(Exit::Refused, message, hint).with_code(Code::ALREADY_CONTACTED));
            }
            summaries
                .push(self.store.saved_jobs().matched(number, &view)?.ok_or_else(not_a_candidate)?.summary);
        }
        if summaries.is_empty() {
            return Err(Error::new(
                Exit::Usage,
                "there is nobody to contact",
                "see `knack job candidates N`",
            ));
        }
        let inquiries = self.invite_all(&summaries, &invite, &details)?;
        for inquiry in &inquiries {
            self.store.saved_jobs().link(number, *inquiry, &self.thread(*inquiry)?.other().to_string())?;
        }
        Ok(inquiries)
    }

    /// Shortlists a person with a note, or removes them without one.
    #[operation(Computer, role = Recruiter, logs = "shortlisted", job = number)]
    pub(crate) fn set_shortlisted(
        &self,
        number: u64,
        view: String,
        note: Option<String>,
    ) -> Result<(), Error> {
        self.job_record(number)?;
        let pipeline = self.pipeline_of(number, Some(&view), None)?;
        let candidate = &pipeline.entry(&view)?.candidate;
        let inquiry = candidate.inquiry.ok_or_else(not_an_applicant)?;
        let Some(note) = note else { return self.unlist(number, &view) };
        check_note(&note)?;
        if !note.is_empty() && candidate.note.as_ref() != Some(&note) {
            self.note_author(&Topic::Note { view: view.clone(), job: Some(number) })?;
        }
        let is_listed = candidate.state == CandidateState::Shortlisted;
        self.list_accepted(inquiry, Some(note).filter(|note| is_listed || !note.is_empty()))
    }

    /// Moves all of them, or nobody. Of somebody whose conversation is over, only the hire can be taken back.
    #[operation(Computer, role = Recruiter, logs = "shortlisted", job = number)]
    pub(crate) fn move_candidates(
        &mut self,
        number: u64,
        people: Vec<String>,
        to: Step,
    ) -> Result<(), Error> {
        self.job_record(number)?;
        let pipeline = self.pipeline(number, None)?;
        for view in &people {
            let one = pipeline.markable(view)?;
            let can_move =
                matches!(one.state.stage(), Stage::Interested | Stage::Shortlist) || one.is_hired();
            let inquiry = one.inquiry.filter(|_| can_move).ok_or_else(not_an_applicant)?;
            match to {
                Step::Interested => self.unlist(number, view)?,
                _ => self.list_accepted(inquiry, None)?,
            }
            let milestone = match to {
                Step::Interview => Some(Milestone::Interview),
                Step::Offer => Some(Milestone::Offer),
                Step::Interested | Step::Shortlist => None,
            };
            self.set_milestone(number, view, milestone)?;
            self.mark_application_read(inquiry)?;
            if one.is_hired() {
                let conversations = self.store.saved_jobs().conversations_of(number, view)?;
                self.decide(&conversations, Decision::Reopened, "")?;
            }
        }
        Ok(())
    }

    /// Tells people that they were not selected: all of them, or nobody. Somebody who is closed already is not told again.
    /// Somebody who is hired cannot be turned down.
    #[operation(Computer, role = Recruiter, logs = "turned-down", job = number, schema = "Rejection")]
    fn turn_down(
        &mut self,
        /// The number of the saved job.
        number: u64,
        /// Their pseudonyms.
        people: Vec<String>,
        /// `{name}` stands for each one's name, and `{job}` for the job title.
        message: Option<String>,
    ) -> Result<EndedInquiries, Error> {
        let message = normalised(message.as_deref().unwrap_or(REJECTION));
        let (pipeline, mut ended) = (self.pipeline(number, None)?, Vec::new());
        let title = self.job_record(number)?.draft.advert.title;
        for view in BTreeSet::from_iter(people) {
            let one = &pipeline.entry(&view)?.candidate;
            one.inquiry.ok_or_else(not_an_applicant)?;
            if one.is_hired() {
                let hint =
                    "nobody was told; leave that person out, or take the hire back with `knack job move`";
                return Err(Error::new(Exit::Refused, format!("{view} is hired for this job"), hint)
                    .with_code(Code::CANDIDATE_HIRED));
            }
            ended.extend(self.end_application(number, &pipeline, &view, (&message, &title))?);
        }
        Ok(EndedInquiries { ended })
    }

    /// Returns the numbers of the inquiries that were ended.
    ///
    /// Ends every open conversation but those with the people hired, now or before a reopening, and deletes the matches.
    #[operation(Computer, role = Recruiter, logs = "job-filled", job = number)]
    pub(crate) fn fill_position(
        &mut self,
        number: u64,
        message: String,
        hired: Vec<String>,
    ) -> Result<Vec<u64>, Error> {
        let (mut record, pipeline) = (self.open_record(number)?, self.pipeline(number, None)?);
        for view in BTreeSet::from_iter(&hired) {
            let entry = pipeline.entry(view)?;
            if !entry.candidate.is_hired() {
                self.decide(&entry.open, Decision::Hired, "")?;
                self.set_milestone(number, view, Some(Milestone::Hired))?;
            }
        }
        let mut ended = Vec::new();
        for (view, entry) in &pipeline.entries {
            if !hired.contains(view) && !entry.candidate.is_hired() {
                ended.extend(self.end_application(
                    number,
                    &pipeline,
                    view,
                    (&message, &record.draft.advert.title),
                )?);
            }
        }
        ended.sort_unstable();
        (record.filled, record.has_more, record.farther_away) = (Some(now()), false, 0);
        self.put_record(number, &record)?;
        self.store.saved_jobs().clear_matches(number)?;
        Ok(ended)
    }

    /// Ends every open conversation but those with the people hired.
    pub(super) fn close_applications(&mut self, job: u64) -> Result<(), Error> {
        let entries = self.pipeline(job, None)?.entries.into_values();
        let waiting = entries.filter(|one| !one.candidate.is_hired());
        self.decide(&waiting.flat_map(|one| one.open).collect::<Vec<_>>(), Decision::Closed, "").map(drop)
    }

    /// Keeps a saved job in step with its posting, so that an edit does not undo a renewal.
    pub(crate) fn move_closing_date(
        &self,
        posting: &knackmesh_protocol::key::PublicKey,
        closes: knackmesh_protocol::time::Day,
    ) -> Result<(), Error> {
        let Some(number) = self.store.saved_jobs().job_of_posting(posting)? else { return Ok(()) };
        let mut record = self.job_record(number)?;
        record.draft.advert.closes = Some(closes);
        self.put_record(number, &record)
    }

    /// Applications stay as they are, and no retention period changes.
    #[operation(Computer, role = Recruiter, logs = "job-reopened", job = number)]
    pub(crate) fn reopen_job(&self, number: u64) -> Result<(), Error> {
        let mut record = self.job_record(number)?;
        if record.filled.take().is_some() {
            // Those who were turned down may apply to the next posting.
            self.forget_paused(&record.postings)?;
        }
        record.draft.advert.closes.take_if(|day| *day < today());
        self.put_record(number, &record)
    }

    /// Tells a person in each open conversation, and returns those. The message is a template.
    fn end_application(
        &mut self,
        job: u64,
        pipeline: &Pipeline,
        view: &str,
        (message, title): (&str, &str),
    ) -> Result<Vec<u64>, Error> {
        let entry = pipeline.entry(view)?;
        if entry.open.is_empty() {
            return Ok(Vec::new());
        }
        entry.open.iter().try_for_each(|inquiry| self.mark_application_read(*inquiry))?;
        let has_applied = entry.candidate.state.stage() != Stage::Contacted;
        let text = Template::new("", message).filled(entry.candidate.name.as_deref(), title);
        self.set_milestone(job, view, has_applied.then_some(Milestone::Rejected))?;
        self.decide(&entry.open, if has_applied { Decision::NotSelected } else { Decision::Closed }, &text)
    }

    fn set_milestone(&self, job: u64, view: &str, milestone: Option<Milestone>) -> Result<(), Error> {
        Ok(self
            .store
            .saved_jobs()
            .change_application(job, view, |one| (one.milestone, one.at) = (milestone, now()))?)
    }

    /// The list shows the application itself, so a decision on it counts as reading it. A later message stays unread.
    fn mark_application_read(&self, inquiry: u64) -> Result<(), Error> {
        let mut thread = self.thread(inquiry)?;
        if thread.has_news && thread.letters.len() <= 1 {
            thread.has_news = false;
            self.store.inquiries.put(inquiry, &thread)?;
        }
        Ok(())
    }

    #[operation(Computer, role = Reviewer)]
    fn get_cv_reading(&mut self, inquiry: u64) -> Result<Option<CvReading>, Error> {
        Ok(self.store.inquiries.reading(inquiry)?)
    }

    #[operation(Computer, role = Reviewer)]
    fn put_cv_reading(&mut self, inquiry: u64, reading: CvReading) -> Result<(), Error> {
        Ok(self.store.inquiries.put_reading(inquiry, &reading)?)
    }
}

fn not_an_applicant() -> Error {
    Error::new(
        Exit::NotVerified,
        "this person has not said yes, or the conversation has ended",
        "contact them first",
    )
    .with_code(Code::CANDIDATE_UNVERIFIED)
}
