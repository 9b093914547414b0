//! Everybody who has to do with a job: its stored applications, joined with their conversations and its matches.

use std::collections::BTreeMap;

use knackmesh_protocol::time::Timestamp;

use crate::{
    api::{
        Code, Error, Exit, InquiryState,
        hiring::{
            Candidate, CandidateState, Stage, StageCounts,
            applicants::{Milestone, MilestoneCounts},
        },
        inquiry::details::Standing,
        search::feedback::Thumb,
    },
    clock::now,
    inquiry::listing::Head,
    open_home::OpenHome,
    store::{JobApplication, JobApplications},
};

pub(super) struct Pipeline {
    /// By pseudonym.
    pub entries: BTreeMap<String, Entry>,
    pub applications: JobApplications,
}

pub(super) struct Entry {
    /// Without its profile and its other jobs.
    pub candidate: Candidate,
    /// For a match: whether it is nearby, and its rank.
    pub matched: Option<(bool, usize)>,
    pub was_accepted: bool,
    /// Its conversations that are not over.
    pub open: Vec<u64>,
}

/// The released state of a sent conversation. Every screen takes it from here.
pub(crate) fn state_of(
    standing: &Standing,
    has_applied: bool,
    application: &JobApplication,
) -> CandidateState {
    match standing.state {
        _ if standing.erased => CandidateState::Erased,
        InquiryState::Accepted if application.is_shortlisted => CandidateState::Shortlisted,
        InquiryState::Underway | InquiryState::Waiting | InquiryState::Accepted if has_applied => {
            CandidateState::Applied
        }
        InquiryState::Accepted => CandidateState::Interested,
        InquiryState::Underway => CandidateState::Queued,
        InquiryState::Waiting => CandidateState::Waiting,
        InquiryState::Undeliverable => CandidateState::Undeliverable,
        InquiryState::Unanswered => CandidateState::Unanswered,
        InquiryState::Declined => CandidateState::Declined,
        InquiryState::Ended => CandidateState::Ended,
    }
}

/// Ending one of two conversations turns nobody down.
pub(crate) fn milestone_of(application: &JobApplication, state: CandidateState) -> Option<Milestone> {
    application.milestone.filter(|one| *one != Milestone::Rejected || state.stage() == Stage::Closed)
}

pub(crate) fn note_of(application: &JobApplication) -> Option<String> {
    (application.is_shortlisted || !application.note.is_empty()).then(|| application.note.clone())
}

impl Pipeline {
    pub fn is_erased(&self, view: &str) -> bool {
        self.entries.get(view).is_some_and(|entry| entry.candidate.state == CandidateState::Erased)
    }

    pub fn entry(&self, view: &str) -> Result<&Entry, Error> {
        self.entries.get(view).ok_or_else(not_a_candidate)
    }

    /// Nothing is noted about somebody whose data was erased.
    pub fn markable(&self, view: &str) -> Result<&Candidate, Error> {
        Some(&self.entry(view)?.candidate).filter(|_| !self.is_erased(view)).ok_or_else(not_a_candidate)
    }

    /// All but those whose conversation is over.
    pub fn open_views(&self) -> Vec<String> {
        self.entries
            .iter()
            .filter(|(_, entry)| !entry.is_at(Stage::Closed))
            .map(|(view, _)| view.clone())
            .collect()
    }
}

impl Entry {
    fn new(view: String) -> Entry {
        let candidate = Candidate {
            view,
            name: None,
            name_differs: false,
            state: CandidateState::Matched,
            is_new: false,
            is_further: false,
            can_be_contacted: false,
            inquiry: None,
            unread: false,
            note: None,
            fit: None,
            can_be_shortlisted: false,
            milestone: None,
            has_cv: false,
            answers: Vec::new(),
            other_jobs: Vec::new(),
            profile: None,
        };
        Entry { candidate, matched: None, was_accepted: false, open: Vec::new() }
    }

    pub fn is_at(&self, stage: Stage) -> bool {
        self.candidate.state.stage() == stage
    }

    /// Whether it is listed under "Further people".
    pub fn follows_matches(&self) -> bool {
        self.candidate.is_further && self.is_at(Stage::Matches)
    }

    /// The conversation that is added last stands for the application.
    fn add(&mut self, Head { standing, state, .. }: Head) {
        self.open.extend((state.stage() != Stage::Closed).then_some(standing.number));
        self.was_accepted = standing.was_accepted;
        let one = &mut self.candidate;
        one.can_be_shortlisted =
            standing.state == InquiryState::Accepted && state.stage() == Stage::Interested;
        (one.state, one.inquiry, one.has_cv) = (state, Some(standing.number), standing.has_cv);
        one.answers = standing.answers;
        one.name = standing.name.or(one.name.take());
        one.unread |= standing.unread && !standing.erased;
    }
}

impl OpenHome {
    pub(super) fn pipeline(&self, job: u64, since: Option<Timestamp>) -> Result<Pipeline, Error> {
        self.pipeline_of(job, None, since)
    }

    /// The part that concerns one person, or all.
    pub(super) fn pipeline_of(
        &self,
        job: u64,
        view: Option<&str>,
        since: Option<Timestamp>,
    ) -> Result<Pipeline, Error> {
        let (jobs, mut entries) = (self.store.saved_jobs(), BTreeMap::<String, Entry>::new());
        let mut heads: Vec<Head> = self.conversation_index()?.of_job(job, view)?;
        // Of several conversations with one person an open one counts, then one with her yes, then the latest.
        heads.sort_by_key(|Head { standing, state, .. }| {
            (
                state.stage() != Stage::Closed,
                standing.was_accepted && !standing.erased,
                standing.erased,
                standing.has_cv,
            )
        });
        for head in heads {
            entries
                .entry(head.standing.with.clone())
                .or_insert_with_key(|view| Entry::new(view.clone()))
                .add(head);
        }
        for (rank, head) in jobs.match_heads_of(job, view, now())?.into_iter().enumerate() {
            let Entry { candidate, matched, .. } =
                entries.entry(head.view).or_insert_with_key(|view| Entry::new(view.clone()));
            if candidate.state != CandidateState::Erased {
                *matched = Some((head.is_nearby, rank));
                let is_unseen = head.seen.is_none_or(|seen| since.is_some_and(|since| seen >= since));
                candidate.is_further = head.is_further;
                candidate.is_new = is_unseen && !head.is_further && candidate.inquiry.is_none();
                candidate.can_be_contacted =
                    matches!(candidate.state, CandidateState::Matched | CandidateState::Undeliverable);
            }
        }
        let applications = jobs.applications(job, view)?;
        for Entry { candidate: one, matched, .. } in entries.values_mut() {
            let Some(stored) = applications.of(&one.view).filter(|_| one.state != CandidateState::Erased)
            else {
                continue;
            };
            one.fit = stored.is_good_fit.map(|is_good| if is_good { Thumb::Up } else { Thumb::Down });
            (one.note, one.milestone) = (note_of(stored), milestone_of(stored, one.state));
            one.can_be_contacted |= matched.is_some() && one.milestone == Some(Milestone::Rejected);
            if one.state == CandidateState::Matched && one.fit == Some(Thumb::Down) {
                (one.state, one.is_new) = (CandidateState::Dismissed, false);
            }
        }
        Ok(Pipeline { entries, applications })
    }

    /// They are counted again only after a change to the job's candidates.
    pub(super) fn stage_counts(&self, job: u64) -> Result<StageCounts, Error> {
        let (at, index) = (now(), self.conversation_index()?);
        if let Some(counts) = index.counts(job, at)? {
            return Ok(counts);
        }
        let counts = self.count(job, &self.pipeline(job, None)?)?;
        index.put_counts(job, at, &counts)?;
        Ok(counts)
    }

    pub(super) fn count(&self, job: u64, Pipeline { entries, .. }: &Pipeline) -> Result<StageCounts, Error> {
        let count =
            |is_meant: &dyn Fn(&Entry) -> bool| entries.values().filter(|entry| is_meant(entry)).count();
        let [matches, contacted, interested, shortlist, closed, not_a_fit] =
            Stage::ALL.map(|stage| count(&|entry| entry.is_at(stage) && !entry.follows_matches()));
        let (new, unread) = (count(&|entry| entry.candidate.is_new), count(&|entry| entry.candidate.unread));
        let unread_applicants = count(&|entry| entry.candidate.unread && entry.is_at(Stage::Interested));
        let (mut milestones, kept) =
            (MilestoneCounts::default(), entries.values().filter_map(|entry| entry.candidate.milestone));
        for (count, milestone) in kept.map(|one| (1, one)).chain(self.store.saved_jobs().erased_totals(job)?)
        {
            milestones.add(milestone, count as usize);
        }
        Ok(StageCounts {
            matches,
            new,
            contacted,
            interested,
            shortlist,
            closed,
            not_a_fit,
            unread,
            unread_applicants,
            milestones,
        })
    }
}

pub(super) fn not_a_candidate() -> Error {
    let message = "this person is not a candidate of the job, or has withdrawn their profile";
    Error::new(Exit::Refused, message, "see `knack job candidates N`").with_code(Code::NOT_A_CANDIDATE)
}
