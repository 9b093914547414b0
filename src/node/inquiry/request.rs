//! The employer's side: sending requests, their states, and closing them.

use knackmesh_protocol::{
    decision::Decision,
    inquiry::{Inquiry, Job, Nonce, Undertaking},
    letter::{Invitation, Tidings},
    limits::{CLAIMS_MAX, INVITATION_AGE_MAX_MS},
    matter::Matter,
    request::{Request as PeerRequest, TypedRequest},
    signed::Signed,
    summary::Summary,
};

use crate::{
    api::{
        Code, Error, Exit, InquiryRow, InviteOrder,
        inquiry::details::{Standing, normalised},
    },
    clock::now,
    inquiry::conversation::state_of,
    open_home::OpenHome,
    store::{Parcel, Progress, Thread},
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Sends a request to the order's recipients in the last query, then to the holders of `summaries`.
    #[operation(name = SendRequests, Computer, role = Recruiter, logs = "contacted")]
    pub(crate) fn inquire(
        &mut self,
        order: &InviteOrder,
        job: &Job,
        summaries: &[Signed<Summary>],
    ) -> Result<Vec<InquiryRow>, Error> {
        let people = order.people.iter().map(|person| self.rank_of(person)).collect::<Result<Vec<_>, _>>()?;
        let mut recipients = Vec::new();
        for rank in order.ranks.iter().chain(&people) {
            let (_, summary) = self.found_at(*rank)?;
            if summary.body().expires() <= now() {
                let message = format!("the publication of rank {rank} has ended");
                return Err(Error::new(Exit::Refused, message, "repeat the query"));
            }
            recipients.push(summary);
        }
        recipients.extend_from_slice(summaries);
        let numbers = self.invite_all(&recipients, order, job)?;
        numbers.into_iter().map(|number| self.inquiry_row(number, &self.thread(number)?)).collect()
    }

    /// Queues one request to the holder of each summary, and returns their numbers.
    pub(crate) fn invite_all(
        &mut self,
        summaries: &[Signed<Summary>],
        order: &InviteOrder,
        job: &Job,
    ) -> Result<Vec<u64>, Error> {
        let mut numbers = Vec::new();
        for summary in summaries {
            if summary.body().expires() <= now() {
                return Err(Error::new(
                    Exit::Refused,
                    "the profile of a recipient has expired",
                    "search again",
                ));
            }
            let (number, inquiry) = self.create_inquiry(summary, order, job, Progress::Underway)?;
            self.post(&Parcel {
                to: summary.body().reach().node().clone(),
                inquiry: inquiry.id(),
                until: inquiry.body().reply_by(),
                request: PeerRequest::Inquire(inquiry).encode(),
            })?;
            numbers.push(number);
        }
        Ok(numbers)
    }

    /// Creates a request that the caller delivers itself, in the response to an application.
    pub(crate) fn open_inquiry(
        &mut self,
        summary: &Signed<Summary>,
        order: &InviteOrder,
        job: &Job,
    ) -> Result<(u64, Signed<Inquiry>), Error> {
        self.create_inquiry(summary, order, job, Progress::Delivered)
    }

    fn create_inquiry(
        &mut self,
        summary: &Signed<Summary>,
        order: &InviteOrder,
        job: &Job,
        state: Progress,
    ) -> Result<(u64, Signed<Inquiry>), Error> {
        let own = self.read_organisation(false)?.unwrap_or_default();
        let or_own = |given: &str, own: String| if given.is_empty() { own } else { given.to_owned() };
        let job = Job {
            employer: or_own(&job.employer, own.name),
            website: or_own(&job.website, own.website),
            ..job.clone()
        };
        let undertaking = Undertaking {
            purpose: order.purpose.clone(),
            retention_days: order.retention_days,
            contact: or_own(&order.contact, own.contact),
            host: self.host()?,
        };
        if undertaking.contact.is_empty() {
            let hint = "add --contact, or set one for all inquiries with `knack inquiry organisation`";
            return Err(
                Error::new(Exit::Usage, "an inquiry needs a contact", hint).with_code(Code::INQUIRY_INVALID)
            );
        }
        let invitation = Invitation {
            node: self.identity.node_id.clone(),
            role: order.role.clone(),
            job: job.shown(),
            text: normalised(&order.text),
            project: order.project.as_deref().map(|name| self.project_invitation(name)).transpose()?,
            organisation: order.organisation.clone(),
        };
        let mut nonce = [0; 32];
        crate::system::random::fill(&mut nonce).map_err(crate::home::HomeError::Random)?;
        let claims = summary.body().content().claims().iter();
        let skills = claims.map(|claim| claim.skill().clone()).take(CLAIMS_MAX).collect();
        let (seeker, now) = (self.identity.root.public(), now());
        // No node takes an inquiry from the future.
        let issued = now.minus_ms(self.clock_ahead_ms);
        let asked =
            Inquiry::new(seeker, summary, skills, undertaking, Nonce(nonce), issued, issued.plus_ms(1000));
        let reply_by =
            now.plus_ms(order.reply_by_ms).min(issued.plus_ms(INVITATION_AGE_MAX_MS.max(order.reply_by_ms)));
        let inquiry = asked.and_then(|asked| asked.inviting(invitation, reply_by)).map_err(invalid)?;
        let inquiry = Signed::sign(inquiry, &self.identity.root);
        let thread = Thread {
            sent: true,
            state,
            summary: Some(Box::new(summary.clone())),
            has_news: false,
            ..Thread::received(&inquiry, Vec::new(), now)
        };
        let number = self.store.inquiries.send(&thread)?;
        self.update_route(number, &thread, None)?;
        Ok((number, inquiry))
    }

    /// The states of inquiries. Unknown numbers are left out.
    #[operation(name = GetStandings, role = Reviewer)]
    pub(crate) fn standings(&self, numbers: &[u64]) -> Result<Vec<Standing>, Error> {
        let mut standings = Vec::new();
        for &number in numbers {
            let Some(thread) = self.store.inquiries.get(number)? else { continue };
            standings.push(self.standing(number, &thread)?);
        }
        Ok(standings)
    }

    pub(super) fn standing(&self, number: u64, thread: &Thread) -> Result<Standing, Error> {
        let is_retained = self.is_retained(number, thread)?;
        let cv = self
            .store
            .inquiries
            .attachment(number)?
            .filter(|(file, _)| thread.sent && is_retained && !file.is_lost);
        Ok(Standing {
            number,
            sent: thread.sent,
            with: thread.other().did().to_string(),
            state: state_of(thread),
            name: thread.stated_name().filter(|_| is_retained),
            unread: thread.has_news,
            has_cv: cv.is_some_and(|(file, held)| held == file.size),
            answers: thread
                .acceptance()
                .filter(|_| is_retained)
                .map(|letter| letter.body().tidings().answers().to_vec())
                .unwrap_or_default(),
            was_accepted: thread.state == Progress::Accepted || thread.acceptance().is_some(),
            erased: !is_retained || self.store.inquiries.journal(number)?.erased.is_some(),
        })
    }

    /// Ends the sent inquiries among `numbers` that are still open, with a message unless that is empty. Returns those ended.
    #[operation(Computer, role = Recruiter, logs = "ended")]
    pub(crate) fn close_inquiries(&mut self, numbers: &[u64], last_message: &str) -> Result<Vec<u64>, Error> {
        self.close_deciding(numbers, None, last_message)
    }

    /// The same, with a decision that the last message states.
    pub(crate) fn close_deciding(
        &mut self,
        numbers: &[u64],
        decision: Option<Decision>,
        last_message: &str,
    ) -> Result<Vec<u64>, Error> {
        let (text, mut ended) = (normalised(last_message.trim()), Vec::new());
        let has_message = decision.is_some() || !text.is_empty();
        let message = Tidings::Wrote { text, matter: decision.map(Matter::Decision) };
        for &number in numbers {
            let Some(mut thread) = self.store.inquiries.get(number)? else { continue };
            if !thread.sent || matches!(thread.state, Progress::Ended | Progress::Declined) {
                continue;
            }
            // An erasure may have removed the summary, which names the candidate's node.
            if thread.summary.is_some() {
                let is_erased = self.store.inquiries.journal(number)?.erased.is_some();
                // Nobody waits for the end of a request that she has not answered, or for a bare ending after her hire.
                let is_quiet = match thread.state {
                    Progress::Accepted => !has_message && thread.stated_decision() == Some(Decision::Hired),
                    _ => !self.store.is_answer_to_application(number)?,
                };
                let earlier = thread.letters.len();
                if has_message && !is_erased {
                    let is_accepted = thread.state == Progress::Accepted;
                    self.queue_letter(&mut thread, message.clone(), |letter| match is_accepted {
                        true => PeerRequest::Letter { letter: Box::new(letter), disclosure: None }.encode(),
                        false => letter.to_request(),
                    })?;
                }
                self.queue_letter(&mut thread, Tidings::Ended, |letter| {
                    PeerRequest::Letter { letter: Box::new(letter), disclosure: None }.encode()
                })?;
                // A message and the ending after it are one piece of news.
                let quiet = &thread.letters[earlier + usize::from(!is_quiet)..];
                if !quiet.is_empty() {
                    let quiet = quiet.iter().map(|letter| letter.id());
                    self.store.inquiries.record(number, |journal| journal.quiet.extend(quiet))?;
                }
            }
            thread.state = Progress::Ended;
            self.store.inquiries.put(number, &thread)?;
            ended.push(number);
        }
        Ok(ended)
    }
}

fn invalid(cause: impl std::fmt::Display) -> Error {
    Error::new(Exit::Usage, cause.to_string(), "see `knack inquiry send --help`")
        .with_code(Code::INQUIRY_INVALID)
}
