//! An employer's decision, and the status that a candidate reads from the letters.

use knackmesh_protocol::{
    decision::Decision, interview::Step, letter::Tidings, matter::Matter, request::Request,
};

use crate::{
    api::{
        Error,
        inquiry::{delivery::Details, details::normalised, retention::ApplicationStatus},
    },
    clock::now,
    open_home::OpenHome,
    store::{Progress, Thread},
};

impl OpenHome {
    /// Tells candidates of a decision. It ends the conversation unless they are
    /// hired, or their hire is taken back. Skips those who cannot be written to, and returns the others.
    pub(crate) fn decide(
        &mut self,
        inquiries: &[u64],
        decision: Decision,
        message: &str,
    ) -> Result<Vec<u64>, Error> {
        let (message, mut told) = (normalised(message.trim()), Vec::new());
        for &number in inquiries {
            let Some(mut thread) = self.store.inquiries.get(number)?.filter(|one| one.sent) else { continue };
            if thread.summary.is_none() || self.store.inquiries.journal(number)?.erased.is_some() {
                continue;
            }
            let (is_accepted, earlier) = (thread.state == Progress::Accepted, thread.stated_decision());
            let is_news = match decision {
                // Also after the conversation has ended, or she would go on reading that she is hired.
                Decision::Reopened => earlier == Some(Decision::Hired),
                _ => is_accepted && earlier != Some(decision),
            };
            if !matches!(decision, Decision::Hired | Decision::Reopened) {
                // An ending reads as not selected, so the employer's own words need no decision with them.
                let is_implied =
                    decision == Decision::NotSelected && earlier.is_none() && !message.is_empty();
                let stated = (is_accepted && !is_implied).then_some(decision);
                match self.close_deciding(&[number], stated, &message) {
                    Err(error) if error.exit == crate::api::Exit::Refused => {}
                    ended => told.extend(ended?),
                }
            } else if is_news {
                self.queue_letter(
                    &mut thread,
                    Tidings::stating(Matter::Decision(decision), message.as_str()),
                    |letter| Request::Letter { letter: Box::new(letter), disclosure: None }.encode(),
                )?;
                self.store.inquiries.put(number, &thread)?;
                told.push(number);
            }
        }
        Ok(told)
    }
}

/// `None` for a request that the owner has not accepted, or about which nothing has happened since.
pub(super) fn status(thread: &Thread, details: &Details) -> Option<ApplicationStatus> {
    thread.acceptance().filter(|_| !thread.sent)?;
    Some(match thread.decision() {
        Some(decision) => decision.into(),
        None if thread.state != Progress::Accepted || details.erasure_requested => {
            ApplicationStatus::Withdrawn
        }
        None if details.retention.is_some_and(|one| one.until <= now()) => ApplicationStatus::Closed,
        None if details.interview.as_ref().is_some_and(|one| one.state != Step::Cancelled)
            && !super::interview::is_undone(thread) =>
        {
            ApplicationStatus::Interview
        }
        None if thread.inquiry.body().undertaking().is_application() => ApplicationStatus::Applied,
        None => return None,
    })
}
