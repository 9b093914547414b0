//! "Good fit", "not a fit" and notes on the candidates of a job. They stay in the home, and nobody is told.

use knackmesh_protocol::limits::CANDIDATE_NOTE_BYTES_MAX;

use crate::{
    api::{
        Code, Error, Exit,
        hiring::{
            Candidate, CandidateState,
            methods::{RateCandidates, SetNote},
        },
        search::feedback::Thumb,
    },
    clock::now,
    service::OpenHome,
    store::{CandidateMark as Mark, Marks},
};

impl OpenHome {
    pub(crate) fn rate_candidates(
        &self,
        RateCandidates { number, people, fit }: RateCandidates,
    ) -> Result<(), Error> {
        let pipeline = self.pipeline(number, &self.open_record(number)?, None)?;
        let is_good_fit = fit.map(|thumb| thumb == Thumb::Up);
        for view in &people {
            self.change_mark(number, &pipeline.marks, pipeline.markable(view)?, |mark| {
                mark.is_good_fit = is_good_fit
            })?;
        }
        self.rerank(number)
    }

    pub(crate) fn set_note(&self, SetNote { number, view, note }: SetNote) -> Result<(), Error> {
        check_note(&note)?;
        let record = self.job_record(number)?;
        let pipeline = self.pipeline(number, &record, None)?;
        match pipeline.markable(&view)? {
            Candidate { state: CandidateState::Shortlisted, inquiry: Some(inquiry), .. } => {
                self.list_accepted(*inquiry, Some(note))
            }
            _ if record.filled.is_some() => Err(super::filled(number)),
            candidate => self.change_mark(number, &pipeline.marks, candidate, |mark| mark.note = note),
        }
    }

    /// Moves the note on a candidate out of a job's marks, for the shortlist.
    pub(crate) fn take_note(&self, job: u64, view: &str) -> Result<Option<String>, Error> {
        let Some(mut mark) = self.store.saved_jobs().marks(job)?.of(view).cloned() else { return Ok(None) };
        let note = std::mem::take(&mut mark.note);
        self.store.saved_jobs().put_mark(job, view, &mark)?;
        Ok(Some(note).filter(|note| !note.is_empty()))
    }

    fn change_mark(
        &self,
        job: u64,
        marks: &Marks,
        one: &Candidate,
        change: impl FnOnce(&mut Mark),
    ) -> Result<(), Error> {
        let earlier = marks.of(&one.view).cloned().unwrap_or_default();
        let mut mark = Mark { at: now(), is_asked: one.inquiry.is_some(), ..earlier };
        change(&mut mark);
        // The end of retention finds an applicant's job by this link.
        if let Some(inquiry) = one.inquiry
            && self.store.saved_jobs().job_of(inquiry)?.is_none()
        {
            self.store.saved_jobs().link(job, inquiry, false)?;
        }
        Ok(self.store.saved_jobs().put_mark(job, &one.view, &mark)?)
    }
}

pub(super) fn check_note(note: &str) -> Result<(), Error> {
    if note.len() <= CANDIDATE_NOTE_BYTES_MAX {
        return Ok(());
    }
    let message = format!("a note has at most {CANDIDATE_NOTE_BYTES_MAX} bytes");
    Err(Error::new(Exit::Usage, message, "shorten it").with_code(Code::NOTE_TOO_LONG))
}
