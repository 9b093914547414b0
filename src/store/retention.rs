//! When a conversation is erased: by its terms, or later by the candidate's agreement.

use knackmesh_protocol::{
    decision::Decision,
    letter::{Letter, Tidings},
    limits::INVITATION_CLOCK_SKEW_MAX_MS,
    matter::Matter,
    retention::{self, latest_day},
    signed::Signed,
    time::{Day, Timestamp},
};

use super::{Inquiries, StoreError, Thread, journal::Journal};

impl Journal {
    fn arrival(&self, letter: &Signed<Letter>) -> Timestamp {
        self.arrived.get(&letter.id()).copied().unwrap_or(letter.body().written())
    }

    /// When a letter was written, which both parties know. A clock that is far ahead is not believed.
    fn written(&self, letter: &Signed<Letter>) -> Timestamp {
        letter.body().written().min(self.arrival(letter).plus_ms(INVITATION_CLOCK_SKEW_MAX_MS))
    }
}

impl Thread {
    /// The end of a retention period that begins at `start`.
    pub(super) fn retained_until(&self, start: Timestamp) -> Timestamp {
        retention::end(start, self.inquiry.body().undertaking().retention_days)
    }

    pub(super) fn is_employers(&self, letter: &Signed<Letter>) -> bool {
        letter.body().from() == self.inquiry.body().seeker()
    }

    /// The employer's decisions, each with its letter.
    fn decisions(&self) -> impl DoubleEndedIterator<Item = (&Signed<Letter>, Decision)> {
        self.matters().filter_map(|(letter, matter)| match matter {
            Matter::Decision(decision) => Some((letter, *decision)),
            _ => None,
        })
    }

    /// The last decision that a letter of the employer states, unless it was taken back.
    #[doc(hidden)]
    pub fn stated_decision(&self) -> Option<Decision> {
        let last = self.decisions().next_back().map(|(_, decision)| decision);
        last.filter(|decision| *decision != Decision::Reopened)
    }

    /// Whether a letter that the candidate receives takes her hire back.
    pub(super) fn is_hire_undone_by(&self, letter: &Letter) -> bool {
        !self.sent
            && *letter.tidings() == Tidings::stating(Matter::Decision(Decision::Reopened), "")
            && self.stated_decision() == Some(Decision::Hired)
    }

    /// The same. An employer who ends the conversation without one has not selected the candidate.
    #[doc(hidden)]
    pub fn decision(&self) -> Option<Decision> {
        let has_ended =
            self.letters.iter().any(|one| *one.body().tidings() == Tidings::Ended && self.is_employers(one));
        self.stated_decision().or(has_ended.then_some(Decision::NotSelected))
    }

    /// The day of the employer's last request for an extension.
    #[doc(hidden)]
    pub fn requested_until(&self) -> Option<Day> {
        self.matters().rev().find_map(|(_, matter)| match matter {
            Matter::ExtensionRequested(until) => Some(*until),
            _ => None,
        })
    }

    /// The erasure on the last day that the candidate has agreed to, or the epoch.
    #[doc(hidden)]
    pub fn agreed_until(&self, journal: &Journal) -> Timestamp {
        let days = self.matters().filter_map(|(letter, matter)| {
            let Matter::ExtensionAgreed(until) = *matter else { return None };
            let arrival = journal.arrival(letter).plus_ms(INVITATION_CLOCK_SKEW_MAX_MS);
            // One that a hub took may have arrived, although its receipt expired before she came back.
            let has_failed =
                journal.failed.contains_key(&letter.id()) && !journal.at_hub.contains_key(&letter.id());
            (until <= latest_day(arrival) && !has_failed).then_some(until)
        });
        days.max().map_or(Timestamp::EPOCH, retention::end_on)
    }

    /// When the employer erases an accepted conversation. Both homes compute the same.
    #[doc(hidden)]
    pub fn deletion(&self, journal: &Journal) -> Option<Timestamp> {
        Some(self.retained_until(journal.written(self.acceptance()?)).max(self.agreed_until(journal)))
    }
}

impl Inquiries {
    /// When the candidate's answer must be erased; `None` when none is held.
    #[doc(hidden)]
    pub fn retention_end(&self, number: u64, thread: &Thread) -> Result<Option<Timestamp>, StoreError> {
        if !thread.sent {
            return Ok(None);
        }
        let journal = self.journal(number)?;
        let answered =
            thread.letters.iter().find(|one| !thread.is_employers(one)).map(|one| journal.written(one));
        let sql = "select at from presented where number = ?1";
        let presented = self.0.row(sql, [super::integer(number)], |row| row.get(0).map(super::natural))?;
        let Some(start) = presented.map(Timestamp::from_unix_ms).or(answered) else { return Ok(None) };
        let end = thread.deletion(&journal).unwrap_or(thread.retained_until(start));
        // Earlier releases kept the letters after an erasure request.
        Ok(Some(thread.recalled.filter(|at| *at >= start).unwrap_or(end)))
    }

    /// After this time neither party expects anything of a conversation that is over.
    pub(super) fn last_activity(&self, number: u64, thread: &Thread) -> Result<Timestamp, StoreError> {
        let journal = self.journal(number)?;
        let times = [journal.heard, journal.erased, thread.deletion(&journal)];
        Ok(times.into_iter().flatten().fold(thread.inquiry.body().reply_by(), Timestamp::max))
    }
}
