//! The retention of a conversation: its deletion date, the warning before it, and extending it.

use knackmesh_protocol::{
    decision::Decision,
    hub::rules::TrustedTime,
    letter::Tidings,
    limits::{RETENTION_CLOSING_MS, RETENTION_DAYS_MAX},
    matter::Matter,
    retention::{end_on, latest_day},
    text::shown,
    time::{Day, Timestamp},
};

use crate::{
    api::{
        Code, ConsentState, Error, Exit, InquiryReport,
        inquiry::retention::{Expiring, Retention},
    },
    clock::now,
    open_home::OpenHome,
    publication::consent::{Given, kept_until},
    store::{Act, Progress, Recipient, Shared, StoreError, Thread, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    pub(super) fn retention(&self, number: u64, thread: &Thread) -> Result<Option<Retention>, StoreError> {
        let journal = self.store.inquiries.journal(number)?;
        let until = match thread.sent {
            true => {
                self.store.inquiries.retention_end(number, thread)?.filter(|_| thread.acceptance().is_some())
            }
            false => thread.deletion(&journal),
        };
        Ok(until.map(|until| {
            let is_open = thread.state == Progress::Accepted && now() < until;
            let agreed = thread.agreed_until(&journal).max(now());
            Retention {
                until,
                requested: thread.requested_until().filter(|day| is_open && agreed < end_on(*day)),
            }
        }))
    }

    #[operation(Computer, role = Recruiter, logs = "wrote", conversation = number)]
    pub(crate) fn request_extension(
        &mut self,
        number: u64,
        until: Option<Day>,
    ) -> Result<InquiryReport, Error> {
        let thread = self.thread(number)?;
        let retention = self.retention(number, &thread)?.filter(|_| thread.sent).ok_or_else(|| {
            let message = format!("you hold no candidate's acceptance for inquiry {number}");
            Error::new(Exit::Refused, message, format!("see `knack inquiry show {number}`"))
                .with_code(Code::CONVERSATION_CLOSED)
        })?;
        let until = until.unwrap_or(retention.usual_extension());
        let end = retention.day();
        if until <= end || latest_day(now()) < until {
            let message = format!("the day must be after {end}, and at most {RETENTION_DAYS_MAX} days ahead");
            return Err(
                Error::new(Exit::Usage, message, "nothing was sent").with_code(Code::RETENTION_INVALID)
            );
        }
        self.write(number, Tidings::stating(Matter::ExtensionRequested(until), ""))
    }

    /// An employer asks for an extension with an interview whose day the conversation would not outlast.
    pub(super) fn cover_interview(&mut self, number: u64, start: Timestamp) -> Result<(), Error> {
        let (thread, needed) = (self.thread(number)?, kept_until(start, 1));
        let Some(retention) = self.retention(number, &thread)?.filter(|_| thread.sent) else { return Ok(()) };
        let until = Retention { until: start, ..retention }.usual_extension();
        if retention.requested.map_or(retention.until, end_on) < needed && needed <= end_on(until) {
            self.request_extension(number, Some(until))?;
            // The interview follows, and causes the one e-mail about both.
            let request = self.thread(number)?.letters.last().map(|letter| letter.id());
            self.store.inquiries.record(number, |journal| journal.quiet.extend(request))?;
        }
        Ok(())
    }

    #[operation]
    pub(crate) fn agree_to_extension(&mut self, number: u64, until: Day) -> Result<InquiryReport, Error> {
        let details = self.tracking(number, &self.received(number)?, &self.outgoing()?)?.details;
        if details.retention.and_then(|one| one.requested) != Some(until) || latest_day(now()) < until {
            let message = format!("inquiry {number} has no open request to keep your data until {until}");
            return Err(Error::new(Exit::Refused, message, format!("see `knack inquiry show {number}`"))
                .with_code(Code::EXTENSION_NOT_REQUESTED));
        }
        self.write(number, Tidings::stating(Matter::ExtensionAgreed(until), ""))?;
        Ok(self.inquiry(number)?.0)
    }

    /// Records the consent that the owner's agreement gives.
    pub(super) fn note_agreement(&self, number: u64, thread: &Thread, until: Day) -> Result<(), StoreError> {
        let (asked, audience) = (thread.inquiry.body(), thread.other().did().to_string());
        let accepted = thread.acceptance().map_or(thread.at, |letter| letter.body().written());
        let records =
            self.store.consents.newest(Some(&audience), knackmesh_protocol::limits::DISCLOSURES_MAX)?;
        let first = records
            .into_iter()
            .map(|(_, one)| one)
            .find(|one| one.act == Act::Accepted && one.at <= accepted);
        let presented = Vec::from_iter(self.store.inquiries.journal(number)?.presented);
        let items = match first {
            Some(first) => first.items,
            None if presented.is_empty() => vec![Shared::NoCredential],
            None => self.names_of(&presented)?,
        };
        self.note(Given {
            act: Act::Accepted,
            audience,
            purpose: asked.undertaking().purpose.clone(),
            contact: asked.undertaking().contact.clone(),
            host: asked.undertaking().host.clone(),
            items,
            until: Some(end_on(until)),
            recipient: asked
                .invitation()
                .map(|one| Recipient { seeker: asked.seeker(), node: one.node.clone() }),
        })
    }

    pub(crate) fn last_retention(&self) -> Result<Option<Timestamp>, StoreError> {
        let rows = self.consent_rows()?.into_iter().map(|(row, _)| row);
        Ok(rows
            .filter(|row| row.act == Act::Accepted && row.state == ConsentState::Given)
            .filter_map(|row| row.until)
            .max())
    }

    /// Shortly before its erasure, ends a conversation about a job, so that its candidate hears of it. Returns the
    /// conversation, and when the sweep must look at it again.
    pub(super) fn close_if_due(
        &mut self,
        number: u64,
        thread: Thread,
        end: Timestamp,
        time: TrustedTime,
    ) -> Result<(Thread, Timestamp), StoreError> {
        let (warning, closing) = (Retention::warning_at(end), end.minus_ms(RETENTION_CLOSING_MS));
        if let Some(next) = [warning, closing].into_iter().find(|at| !time.has_reached(*at)) {
            return Ok((thread, next));
        }
        let is_about_job = self.store.saved_jobs().job_of(number)?.is_some()
            || self.store.is_answer_to_application(number)?;
        if !is_about_job || thread.state != Progress::Accepted || thread.recalled.is_some() {
            return Ok((thread, end));
        }
        let closed = match thread.stated_decision() {
            Some(_) => self.close_inquiries(&[number], ""),
            None => self.decide(&[number], Decision::Closed, ""),
        };
        // The erasure must not depend on it.
        if let Err(error) = closed {
            tracing::warn!(%error, number, "a candidate is not told that a conversation has expired");
        }
        Ok((self.store.inquiries.get(number)?.unwrap_or(thread), end))
    }

    pub(super) fn set_expiring(&self, numbers: Vec<u64>) -> Result<(), StoreError> {
        let known: Vec<u64> = self.store.get(records::EXPIRING)?.unwrap_or_default();
        if known == numbers { Ok(()) } else { self.store.put(records::EXPIRING, &numbers) }
    }

    /// The earliest first.
    #[operation(name = ListExpiring, Computer)]
    pub(crate) fn expiring(&self) -> Result<Vec<Expiring>, StoreError> {
        let mut all = Vec::new();
        for inquiry in self.store.get(records::EXPIRING)?.unwrap_or_default() {
            let Some(thread) = self.store.inquiries.get(inquiry)? else { continue };
            let end = self.store.inquiries.retention_end(inquiry, &thread)?;
            if let Some(until) = end.filter(|end| (Retention::warning_at(*end)..*end).contains(&now())) {
                all.push(Expiring { inquiry, name: thread.stated_name(), role: role_of(&thread), until });
            }
        }
        all.sort_by_key(|one| one.until);
        Ok(all)
    }
}

pub(super) fn role_of(thread: &Thread) -> String {
    thread.inquiry.body().invitation().map(|one| shown(&one.role)).unwrap_or_default()
}
