//! The employer's side: an application to an open posting is answered with an inquiry about that job.

use knackmesh_protocol::{
    application::{Applied, Apply, Complete},
    inquiry::Job,
    key::PublicKey,
    letter::Tidings,
    limits::{APPLICANTS_MAX, APPLICATION_REPLY_MS},
    notice::Announced,
};

use crate::{
    api::{Error, Exit, InviteOrder, inquiry::details::job_of_posting, jobs::Applicant},
    clock::now,
    open_home::OpenHome,
    store::Thread,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// The job that an application is for, or else the answer to it.
    fn job_of(&self, apply: &Apply) -> Result<Result<Job, Applied>, Error> {
        let (own, at) = (self.own_notices()?.notices, now());
        let Some(posting) = own.iter().find(|own| own.key() == apply.posting && own.is_open(at)) else {
            return Ok(Err(Applied::Closed));
        };
        let details = posting.details();
        let (Announced::Role(role), Some((_, mut terms))) =
            (posting.notice.body().content(), details.application_terms())
        else {
            return Ok(Err(Applied::Closed));
        };
        // She counts the days that are left until the job's deletion date.
        terms.retention_days = terms.retention_days.min(apply.terms.retention_days);
        let is_same = (&terms, role.title()) == (&apply.terms, apply.title.as_str());
        Ok(if is_same { Ok(job_of_posting(role, details)) } else { Err(Applied::Changed) })
    }

    fn check_room_for_applicant(&self) -> Result<(), Error> {
        if self.store.answers(None)?.len() >= APPLICANTS_MAX {
            let message = format!("this home holds {APPLICANTS_MAX} applications");
            return Err(Error::new(
                Exit::Refused,
                message,
                "old ones are forgotten 90 days after their erasure",
            ));
        }
        Ok(())
    }

    /// Signs the inquiry that the applicant has accepted, if it is the one that the posting offers.
    pub(crate) fn take_application(&mut self, complete: &Complete) -> Result<Applied, Error> {
        let (apply, at) = (&complete.apply, now());
        if let Some((_, known)) = self.store.inquiries.of_inquiry(complete.acceptance.body().inquiry())?
            && known.sent
            && complete.accepts(&known.inquiry)
        {
            return Ok(Applied::Inquiry(Box::new(known.inquiry)));
        }
        let job = match self.job_of(apply)? {
            Ok(job) => job,
            Err(answer) => return Ok(answer),
        };
        let offered = apply.inquiry(self.identity.root.public(), self.identity.node_id.clone(), job).ok();
        // It may have waited at a hub for longer than its deadline.
        let offered = offered.filter(|one| one.is_current(at.min(one.reply_by())));
        let inquiry = offered.and_then(|one| complete.countersign(one, &self.identity.root));
        let Some(inquiry) = inquiry else { return Ok(Applied::Changed) };
        self.check_room_for_applicant()?;
        let summary = Some(Box::new(apply.summary.clone()));
        let thread = Thread { sent: true, summary, ..Thread::received(&inquiry, Vec::new(), at) };
        let number = self.store.inquiries.send(&thread)?;
        self.store.add_applicant(number, &apply.posting, apply.summary.id())?;
        self.store.inquiries.take_letter(&complete.acceptance, complete.disclosure.as_deref(), at)?;
        self.update_route(number, &self.thread(number)?, None)?;
        Ok(Applied::Inquiry(Box::new(inquiry)))
    }

    /// The same application gets the same inquiry for as long as that can be accepted.
    pub(crate) fn answer_application(&mut self, apply: &Apply) -> Result<Applied, Error> {
        let job = match self.job_of(apply)? {
            Ok(job) => job,
            Err(answer) => return Ok(answer),
        };
        if let Some(number) = self.store.answer_to(&apply.posting, apply.summary.id())?
            && let Some(thread) = self.store.inquiries.get(number)?
            && now() < thread.inquiry.body().reply_by()
        {
            // A copy of an erased account's application must not bring her back.
            let is_gone = thread.inquiry.is_redacted();
            return Ok(if is_gone { Applied::Closed } else { Applied::Inquiry(Box::new(thread.inquiry)) });
        }
        self.check_room_for_applicant()?;
        let terms = apply.terms.clone();
        let order = InviteOrder {
            ranks: Vec::new(),
            people: Vec::new(),
            purpose: terms.purpose,
            role: apply.title.clone(),
            text: String::new(),
            retention_days: terms.retention_days,
            contact: terms.contact,
            reply_by_ms: APPLICATION_REPLY_MS,
            project: None,
            organisation: None,
        };
        let (number, inquiry) = self.open_inquiry(&apply.summary, &order, &job)?;
        self.store.add_applicant(number, &apply.posting, apply.summary.id())?;
        Ok(Applied::Inquiry(Box::new(inquiry)))
    }

    /// Asks for the applicants to a posting, or to all.
    ///
    /// Those whose acceptance has arrived and is not erased, oldest first.
    #[operation(name = ListApplicants, Computer)]
    pub(crate) fn applicants(&self, posting: Option<PublicKey>) -> Result<Vec<Applicant>, Error> {
        let mut applicants = Vec::new();
        for (inquiry, posting) in self.store.answers(posting.as_ref())? {
            let thread = self.thread(inquiry)?;
            let is_accepted = thread
                .letters
                .iter()
                .any(|letter| matches!(letter.body().tidings(), Tidings::Accepted { .. }));
            let summary = thread.summary.filter(|_| is_accepted);
            applicants.extend(summary.map(|summary| Applicant {
                posting,
                inquiry,
                summary: *summary,
                at: thread.at,
            }));
        }
        Ok(applicants)
    }
}
