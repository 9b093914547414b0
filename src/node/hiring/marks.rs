//! "Good fit", "not a fit" and notes on the candidates of a job. They stay in the home, and nobody is told.

use knackmesh_protocol::limits::CANDIDATE_NOTE_BYTES_MAX;

use crate::{
    api::{
        Code, Error, Exit,
        hiring::{Candidate, CandidateState},
        search::feedback::Thumb,
        workspace::Topic,
    },
    clock::now,
    open_home::OpenHome,
    store::JobApplication,
};

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(Computer, role = Reviewer, logs = "rated", job = number)]
    pub(crate) fn rate_candidates(
        &self,
        number: u64,
        people: Vec<String>,
        fit: Option<Thumb>,
    ) -> Result<(), Error> {
        self.open_record(number)?;
        let (pipeline, is_good_fit) = (self.pipeline(number, None)?, fit.map(|thumb| thumb == Thumb::Up));
        for view in &people {
            self.mark(number, pipeline.markable(view)?, |one| one.is_good_fit = is_good_fit)?;
            self.note_author(&Topic::Verdict { view: view.clone(), job: number })?;
        }
        self.rerank(number)
    }

    #[operation(Computer, role = Reviewer, logs = "noted", job = number)]
    pub(crate) fn set_note(&self, number: u64, view: String, note: String) -> Result<(), Error> {
        check_note(&note)?;
        self.job_record(number)?;
        self.note_author(&Topic::Note { view: view.clone(), job: Some(number) })?;
        match self.pipeline_of(number, Some(&view), None)?.markable(&view)? {
            Candidate { state: CandidateState::Shortlisted, inquiry: Some(inquiry), .. } => {
                self.list_accepted(*inquiry, Some(note))
            }
            candidate => self.mark(number, candidate, |one| one.note = note),
        }
    }

    fn mark(
        &self,
        job: u64,
        candidate: &Candidate,
        change: impl FnOnce(&mut JobApplication),
    ) -> Result<(), Error> {
        Ok(self.store.saved_jobs().change_application(job, &candidate.view, |one| {
            (one.at, one.is_asked) = (now(), candidate.inquiry.is_some());
            change(one);
        })?)
    }
}

pub(super) fn check_note(note: &str) -> Result<(), Error> {
    if note.len() <= CANDIDATE_NOTE_BYTES_MAX {
        return Ok(());
    }
    let message = format!("a note has at most {CANDIDATE_NOTE_BYTES_MAX} bytes");
    Err(Error::new(Exit::Usage, message, "shorten it").with_code(Code::NOTE_TOO_LONG))
}
