//! Interviews. Their state is not stored: it follows from the letters, so it travels and is erased with them.

use knackmesh_protocol::{
    decision::Decision,
    id::Id,
    interview::{Agreement, Occasion, Slot, Step},
    letter::Tidings,
    limits::{INTERVIEW_MINUTES_MAX, INTERVIEW_PLACE_BYTES_MAX, INTERVIEW_ROUND_MAX},
    matter::Matter,
    text::shown,
    wire,
};

use crate::{
    api::{
        Code, Error, Exit, InquiryReport,
        inquiry::{
            details::{Attachment, normalised},
            interview::{Interview, Proposal},
        },
        search::number::person,
    },
    clock::now,
    files::calendar::{Event, Status},
    open_home::OpenHome,
    store::{Progress, Thread},
};

/// The name of the latest interview in calendars. Both parties compute the same.
fn uid(thread: &Thread) -> String {
    let conversation = wire::hex(&Id::of(&thread.inquiry.id().0).0[..16]);
    match Occasion::of(thread.interview_steps()).first_round {
        1 => format!("{conversation}@knackmesh"),
        round => format!("{conversation}-{round}@knackmesh"),
    }
}

/// Whether a hire was taken back after the latest proposal. The application then starts anew, without an interview.
pub(super) fn is_undone(thread: &Thread) -> bool {
    let turns = thread.matters().filter_map(|(letter, matter)| {
        let undoes = *matter == Matter::Decision(Decision::Reopened);
        let is_turn = undoes || matches!(matter, Matter::Interview { step: Step::Proposed, .. });
        is_turn.then_some((letter.body().written(), undoes))
    });
    turns.max_by_key(|(at, _)| *at).is_some_and(|(_, undoes)| undoes)
}

/// After an erasure the employer knows nothing of it.
pub(super) fn of(thread: &Thread, is_erased: bool) -> Option<Interview> {
    let Agreement { slot, is_employers, step, .. } = thread.agreement()?;
    let (is_own, is_to_come) = (is_employers == thread.sent, now() < slot.start);
    let is_over = is_erased || thread.state == Progress::Ended || is_undone(thread);
    let state = if is_over && is_to_come { Step::Cancelled } else { step };
    let Slot { round, start, offset_minutes, minutes, place, .. } = slot;
    let can_be_accepted = state == Step::Proposed && !is_own && is_to_come;
    let replaced_start = Occasion::of(thread.interview_steps()).replaced;
    Some(Interview {
        state,
        round,
        is_own,
        can_be_accepted,
        start,
        offset_minutes,
        minutes,
        place,
        replaced_start,
    })
}

fn not_open(number: u64) -> Error {
    let message =
        format!("inquiry {number} has no such proposal for an interview, or it is not open to this answer");
    Error::new(Exit::Refused, message, format!("see `knack inquiry interview {number}`"))
        .with_code(Code::INTERVIEW_NOT_OPEN)
}

#[knackmesh_macros::operations]
impl OpenHome {
    fn interview(&self, number: u64, thread: &Thread) -> Result<Option<Interview>, Error> {
        Ok(self.tracking(number, thread, &self.outgoing()?)?.details.interview)
    }

    #[operation(role = Recruiter, logs = "interview", conversation = number)]
    pub(crate) fn propose_interview(
        &mut self,
        number: u64,
        proposal: Proposal,
    ) -> Result<InquiryReport, Error> {
        let round =
            self.thread(number)?.agreement().map_or(1, |last| (last.slot.round + 1).min(INTERVIEW_ROUND_MAX));
        let slot =
            Slot::new(round, proposal.start, proposal.offset_minutes, proposal.minutes, &proposal.place);
        let slot = slot.filter(|slot| now() < slot.start).ok_or_else(|| {
            let message = format!(
                "an interview lies in the future, lasts 1 to {INTERVIEW_MINUTES_MAX} minutes, and its place has at most \
                 {INTERVIEW_PLACE_BYTES_MAX} bytes"
            );
            Error::new(Exit::Usage, message, "correct it; nothing was sent").with_code(Code::INTERVIEW_INVALID)
        })?;
        self.take_step(number, slot, Step::Proposed, &proposal.message)
    }

    /// Accepts the proposal with this number, or else calls it off.
    #[operation(role = Recruiter, logs = "interview", conversation = number)]
    pub(crate) fn answer_interview(
        &mut self,
        number: u64,
        round: u32,
        accepts: bool,
        message: String,
    ) -> Result<InquiryReport, Error> {
        let thread = self.thread(number)?;
        let may = |one: &Interview| {
            one.round == round && if accepts { one.can_be_accepted } else { one.state != Step::Cancelled }
        };
        let open = self
            .interview(number, &thread)?
            .filter(may)
            .and(thread.agreement())
            .ok_or_else(|| not_open(number))?;
        self.take_step(number, open.slot, if accepts { Step::Accepted } else { Step::Cancelled }, &message)
    }

    fn take_step(
        &mut self,
        number: u64,
        slot: Slot,
        step: Step,
        message: &str,
    ) -> Result<InquiryReport, Error> {
        if step != Step::Cancelled {
            self.cover_interview(number, slot.start)?;
        }
        self.write(number, Tidings::stating(Matter::Interview { step, slot }, normalised(message.trim())))?;
        Ok(self.inquiry(number)?.0)
    }

    /// `title` and `cancelled` are the words for an interview, and `retention` leads the day by which an employer must delete the event.
    ///
    /// An employer's file names the candidate, so it is recorded as an export.
    #[operation(name = GetCalendar, role = Recruiter, conversation = number)]
    pub(crate) fn calendar(
        &self,
        number: u64,
        title: String,
        cancelled: Option<String>,
        retention: String,
    ) -> Result<Attachment, Error> {
        let (report, thread) = self.inquiry(number)?;
        let interview = self
            .interview(number, &thread)?
            .filter(|_| !report.letters.is_empty())
            .ok_or_else(|| not_open(number))?;
        let (name, other) = (
            format!("interview-{number}.ics"),
            thread.stated_name().unwrap_or_else(|| person(&report.row.with)),
        );
        let mut contact = match thread.sent {
            true => report.letters.iter().rev().find_map(|letter| letter.contact.clone()).unwrap_or_default(),
            false => report.contact,
        };
        if let Some(end) = self.store.inquiries.retention_end(number, &thread)?.filter(|_| thread.sent) {
            self.note_export(|_| name.clone(), vec![report.row.with], 1, end)?;
            contact = format!("{contact}\n{retention} {}", knackmesh_protocol::retention::day(end));
        }
        let (status, version) = match interview.state {
            Step::Proposed => (Status::Tentative, 0),
            Step::Accepted => (Status::Confirmed, 1),
            _ => (Status::Cancelled, 2),
        };
        // Outlook shows a cancelled event only as free time.
        let title = cancelled.filter(|_| status == Status::Cancelled).unwrap_or(title);
        let event = Event {
            uid: &uid(&thread),
            organiser: &thread
                .inquiry
                .body()
                .invitation()
                .map(|one| shown(&one.job.employer))
                .unwrap_or_default(),
            sequence: 3 * (interview.round - 1) + version,
            written: now(),
            start: interview.start,
            end: interview.start.plus_ms(u64::from(interview.minutes) * 60_000),
            status,
            summary: &format!("{title}: {}, {}", shown(&other), report.row.role),
            location: &interview.place,
            description: contact.trim(),
        };
        Ok(Attachment::new(name, event.to_ics()))
    }
}
