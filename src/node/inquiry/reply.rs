//! The candidate's side: accepting a request with credentials, a name and a CV; and the CV that an employer received.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    application::Complete,
    credential::Credential,
    follow_up::{File, Part, safe_name},
    id::Id,
    inquiry::{Disclosure, Inquiry},
    letter::{Letter, Tidings},
    limits::{ATTACHMENT_PART_BYTES, LOG_PROOFS_MAX},
    peer::{Answering, Wallet},
    reissue::stated_name,
    request::{Request as PeerRequest, TypedRequest},
    retention,
    signed::Signed,
    skill::SkillId,
    summary::Opening,
    text::shown,
};

use super::checked_name::names_in;
use crate::{
    api::{
        Code, Error, Exit, InquiryReport, ShowableRow,
        inquiry::details::{Acceptance, Attachment},
    },
    clock::now,
    open_home::OpenHome,
    publication::consent::Given,
    store::{Act, Disclosed, Parcel, Progress, Recipient, Shared, StoreError, Thread, attachment_item},
};

/// What an acceptance gives to the employer.
pub(crate) struct Consented {
    pub(crate) tidings: Tidings,
    pub(crate) disclosure: Option<Box<Disclosure>>,
    /// The credentials in the disclosure.
    credentials: Vec<Id>,
}

fn part_in(parcel: &Parcel) -> Option<Signed<Part>> {
    Signed::<Part>::from_request(&parcel.request)
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// What the owner could show an employer who waits for an answer.
    pub(super) fn showable(&self, thread: &Thread) -> Result<Vec<ShowableRow>, Error> {
        if thread.sent || thread.state != Progress::Delivered {
            return Ok(Vec::new());
        }
        let asked = thread.inquiry.body().skills();
        let row = |opening: &Opening| {
            let credential = self.credential(&opening.credential)?;
            let title = shown(&credential.title());
            Some(ShowableRow {
                skill: opening.skill.clone(),
                label: self.label_among(&opening.skill, thread, [&title]),
                credential: title,
                issuer: credential.issuer().to_string(),
                asked: asked.contains(&opening.skill),
            })
        };
        Ok(self.current_openings(thread)?.iter().filter_map(row).collect())
    }

    /// The openings from the time of the request, and those of the claims that were backed and published since.
    pub(super) fn current_openings(&self, thread: &Thread) -> Result<Vec<Opening>, StoreError> {
        let mut openings = thread.openings.clone();
        openings.retain(|opening| self.credential(&opening.credential).is_some());
        for later in self.store.published()?.publication.into_iter().flat_map(|one| one.openings) {
            if openings.iter().all(|opening| opening.skill != later.skill) {
                openings.push(later);
            }
        }
        Ok(openings)
    }

    /// Stores the request that answers the owner's application, whatever the inbox's rules, and accepts it once.
    pub(crate) fn accept_offered(
        &mut self,
        inquiry: &Signed<Inquiry>,
        openings: Option<Vec<Opening>>,
        reply: &Acceptance,
    ) -> Result<u64, Error> {
        if inquiry.body().view() != self.identity.view.public() || inquiry.body().invitation().is_none() {
            return Err(Error::new(Exit::Refused, "the employer's request is not for you", "apply again")
                .with_code(Code::INQUIRY_INVALID));
        }
        let number = match self.store.inquiries.of_inquiry(inquiry.id())? {
            Some((number, thread)) if thread.state != Progress::Delivered => return Ok(number),
            Some((number, _)) => number,
            None => {
                let published = self.store.published()?.publication.map(|publication| publication.openings);
                let openings = openings.or(published).unwrap_or_default();
                self.await_conversation_key(inquiry)?;
                self.store.inquiries.adopt(&Thread::received(inquiry, openings, now()))?
            }
        };
        // An application sends no more than its preview showed.
        let thread = self.received(number)?;
        let openings = thread.openings.clone();
        self.accept_with(number, thread, &openings, reply).map(|_| number)
    }

    /// Accepts, and proves the skills named or, where none is, those asked for.
    pub(crate) fn accept(&mut self, number: u64, reply: &Acceptance) -> Result<InquiryReport, Error> {
        let thread = self.received(number)?;
        let openings = self.current_openings(&thread)?;
        self.accept_with(number, thread, &openings, reply)
    }

    fn accept_with(
        &mut self,
        number: u64,
        mut thread: Thread,
        openings: &[Opening],
        reply: &Acceptance,
    ) -> Result<InquiryReport, Error> {
        if matches!(thread.state, Progress::Accepted | Progress::Ended) {
            let hint = "write: `knack inquiry message N TEXT`";
            return Err(
                Error::new(Exit::Refused, "it was already answered", hint).with_code(Code::INQUIRY_ANSWERED)
            );
        }
        if now() >= super::conversation::last_reply(&thread) {
            return Err(Error::new(Exit::Refused, "its deadline has passed", "nothing was sent"));
        }
        reply.check()?;
        let Consented { tidings, disclosure, credentials } = self.consent_to(&thread, openings, reply)?;
        self.record_acceptance(number, credentials.into_iter().collect(), reply.cv.as_ref())?;
        let acceptance = self.queue_letter(&mut thread, tidings, |letter| {
            PeerRequest::Letter { letter: Box::new(letter), disclosure }.encode()
        })?;
        if let Some(cv) = &reply.cv {
            self.queue_cv(number, &thread, &acceptance, cv)?;
        }
        (thread.state, thread.has_news) = (Progress::Accepted, false);
        self.store.inquiries.put(number, &thread)?;
        self.inquiry_report(number, &thread)
    }

    /// A restored employer gets no more than this again.
    fn record_acceptance(
        &self,
        number: u64,
        presented: BTreeSet<Id>,
        cv: Option<&Attachment>,
    ) -> Result<(), StoreError> {
        let cv = cv.map(|cv| Id::of(&cv.bytes));
        self.store.inquiries.record(number, |journal| (journal.presented, journal.cv) = (presented, cv))
    }

    pub(super) fn queue_cv(
        &mut self,
        number: u64,
        thread: &Thread,
        acceptance: &Signed<Letter>,
        cv: &Attachment,
    ) -> Result<(), Error> {
        self.queue_file(number, thread, &cv.after(acceptance), &cv.bytes)
    }

    pub(super) fn queue_file(
        &mut self,
        number: u64,
        thread: &Thread,
        file: &File,
        bytes: &[u8],
    ) -> Result<(), Error> {
        self.store.inquiries.attach(number, file, bytes)?;
        let request = self.part_request(number, file, 0)?;
        self.queue(thread, request)
    }

    /// Stores the conversation that a complete application has opened. Its CV is sent again unless the employer `has_cv`.
    pub(crate) fn adopt_accepted(
        &mut self,
        mut thread: Thread,
        Complete { acceptance, disclosure, .. }: Complete,
        cv: Option<&Attachment>,
        has_cv: bool,
    ) -> Result<u64, Error> {
        (thread.state, thread.has_news, thread.letters) =
            (Progress::Accepted, false, vec![acceptance.clone()]);
        self.await_conversation_key(&thread.inquiry)?;
        let number = match self.store.inquiries.of_inquiry(thread.inquiry.id())? {
            Some((number, _)) => number,
            None => self.store.inquiries.adopt(&thread)?,
        };
        self.store.inquiries.put(number, &thread)?;
        let openings = disclosure.iter().flat_map(|disclosure| &disclosure.openings);
        let names = disclosure.as_deref().into_iter().flat_map(names_in).map(|name| name.id());
        self.record_acceptance(
            number,
            openings.map(|opening| opening.credential).chain(names).collect(),
            cv,
        )?;
        // The employer takes it for a repeat. To her hub it says that she wants this conversation.
        self.queue(
            &thread,
            PeerRequest::Letter { letter: Box::new(acceptance.clone()), disclosure }.encode(),
        )?;
        let mut arrived = vec![acceptance.id()];
        match cv {
            Some(cv) if has_cv => {
                self.store.inquiries.attach(number, &cv.after(&acceptance), &cv.bytes[..1])?;
                self.store.inquiries.release_attachment(number)?;
                arrived.push(attachment_item(thread.inquiry.id()));
            }
            Some(cv) => self.queue_cv(number, &thread, &acceptance, cv)?,
            None => {}
        }
        let at = now();
        self.store
            .inquiries
            .record(number, |journal| journal.arrived.extend(arrived.into_iter().map(|id| (id, at))))?;
        Ok(number)
    }

    /// Records the consent to what a reply gives away.
    pub(crate) fn consent_to(
        &mut self,
        thread: &Thread,
        openings: &[Opening],
        reply: &Acceptance,
    ) -> Result<Consented, Error> {
        let asked = thread.inquiry.body();
        let proves = |opening: &Opening| {
            asked.skills().contains(&opening.skill) && self.credential(&opening.credential).is_some()
        };
        let has_proof = openings.iter().any(proves);
        let (disclosure, mut credentials) = if !reply.bare && (has_proof || !reply.share.is_empty()) {
            let names = if reply.shows_checked_name(self.is_discreet()?) {
                self.name_credentials()?
            } else {
                BTreeMap::new()
            };
            let (disclosure, credentials) = self.disclose(thread, openings, &reply.share, &names)?;
            (Some(Box::new(disclosure)), credentials)
        } else {
            (None, Vec::new())
        };
        let mut data =
            if disclosure.is_some() { self.names_of(&credentials)? } else { vec![Shared::NoCredential] };
        let name = Some(shown(&reply.name)).filter(|name| !name.is_empty());
        let checked = Vec::from_iter(disclosure.as_deref().into_iter().flat_map(names_in));
        credentials.extend(checked.iter().map(Credential::id));
        let names: BTreeSet<String> = checked.iter().filter_map(stated_name).map(shown).chain(name).collect();
        data.extend(names.into_iter().map(Shared::Name));
        data.extend(reply.cv.iter().map(|cv| Shared::Cv(safe_name(&cv.name))));
        let (seeker, undertaking) = (asked.seeker(), asked.undertaking());
        self.note(Given {
            act: Act::Accepted,
            audience: seeker.did().to_string(),
            purpose: undertaking.purpose.clone(),
            contact: undertaking.contact.clone(),
            host: undertaking.host.clone(),
            items: data,
            until: Some(retention::end(now(), undertaking.retention_days)),
            recipient: asked
                .invitation()
                .map(|invitation| Recipient { seeker, node: invitation.node.clone() }),
        })?;
        self.store.inquiries.remember_name(seeker.did().as_str(), thread.stated_name())?;
        let (name, text) = (shown(&reply.name), crate::api::inquiry::details::normalised(&reply.text));
        Ok(Consented {
            tidings: Tidings::Accepted {
                name,
                contact: reply.contact.clone(),
                text,
                answers: reply.answers.clone(),
            },
            disclosure,
            credentials,
        })
    }

    /// Builds and records the presentation for an acceptance. Returns it with the ids of its credentials.
    pub(super) fn disclose(
        &mut self,
        thread: &Thread,
        openings: &[Opening],
        share: &[String],
        names: &BTreeMap<Id, Credential>,
    ) -> Result<(Disclosure, Vec<Id>), Error> {
        let asked = thread.inquiry.body();
        let is_backed = |id: &SkillId| openings.iter().any(|opening| opening.skill == *id);
        let mut skills =
            share.iter().map(|name| self.own_claim(name, is_backed)).collect::<Result<Vec<_>, _>>()?;
        if skills.is_empty() {
            skills = asked.skills().to_vec();
        }
        let answering = Answering {
            identity: &self.identity,
            wallet: &*self,
            known: self.knowledge.own(),
            vocabulary: &self.vocabulary,
        };
        let answer = answering.answer_with_names(
            now().minus_ms(self.clock_ahead_ms),
            &thread.inquiry,
            &skills,
            openings,
            names,
        );
        let (mut disclosure, credentials) = answer.ok_or_else(|| {
            let message = "no credential that you published proves any of these skills, or it is revoked or has expired";
            let hint =
                "name others with --share (`knack credential list` lists them), or show none with --bare";
            Error::new(Exit::Refused, message, hint).with_code(Code::SKILLS_UNPROVEN)
        })?;
        // The employer's copy of the summary has no commitment to a later credential.
        disclosure.openings.retain(|opening| thread.openings.contains(opening));
        let proofs = credentials.iter().take(LOG_PROOFS_MAX).map(|id| self.store.log.proof(id));
        disclosure.log_proofs = proofs.filter_map(Result::transpose).collect::<Result<_, _>>()?;
        self.store.disclosed(&Disclosed {
            seeker: Some(asked.seeker()),
            verifier: None,
            purpose: asked.undertaking().purpose.to_string(),
            contact: Some(asked.undertaking().contact_line()),
            credentials: credentials.clone(),
            at: now(),
        })?;
        Ok((disclosure, credentials))
    }

    fn part_request(&self, number: u64, file: &File, offset: usize) -> Result<Vec<u8>, StoreError> {
        let bytes = self.store.inquiries.attachment_part(number, offset)?;
        let part = bytes
            .or(file.is_lost.then(Vec::new))
            .and_then(|bytes| file.part(offset, bytes))
            .filter(|_| file.from == self.identity.view.public())
            .ok_or(StoreError::Entry("attachments"))?;
        Ok(Signed::sign(part, &self.identity.view).to_request())
    }

    /// How many requests a parcel stands for: one, or for a file the parts from the parcel's own on.
    pub(crate) fn requests_in(parcel: &Parcel) -> usize {
        part_in(parcel).map_or(1, |part| {
            (part.body().file.size - part.body().offset).div_ceil(ATTACHMENT_PART_BYTES).max(1)
        })
    }

    /// One of those requests.
    pub(crate) fn request_of(&self, parcel: &Parcel, index: usize) -> Result<Vec<u8>, StoreError> {
        match (part_in(parcel), self.store.inquiries.of_inquiry(parcel.inquiry)?) {
            (Some(first), Some((number, _))) => {
                let offset = first.body().offset + index * ATTACHMENT_PART_BYTES;
                self.part_request(number, &first.body().file, offset)
            }
            _ => Ok(parcel.request.clone()),
        }
    }

    /// Replaces the delivered part in a parcel by the next one. False when the parcel holds nothing more to send.
    pub(crate) fn advance_parcel(&self, queued: u64) -> Result<bool, StoreError> {
        let inquiries = &self.store.inquiries;
        let Some(parcel) = inquiries.parcel(queued)? else { return Ok(false) };
        let (Some(sent), Some((number, _))) = (part_in(&parcel), inquiries.of_inquiry(parcel.inquiry)?)
        else {
            return Ok(false);
        };
        let (file, next) = (&sent.body().file, sent.body().offset + sent.body().bytes.len());
        if next < file.size {
            let request = self.part_request(number, file, next)?;
            inquiries.replace_parcel(queued, &Parcel { request, ..parcel })?;
            self.store.flush()?;
        }
        Ok(next < file.size)
    }

    /// The CV that came with an acceptance, under a name that is safe to save.
    #[operation(name = GetCv, role = Reviewer, conversation = number)]
    pub(crate) fn received_cv(&self, number: u64) -> Result<Attachment, Error> {
        let thread = self.thread(number)?;
        match self.store.inquiries.attachment(number)? {
            Some((file, held))
                if thread.sent
                    && held == file.size
                    && !file.is_lost
                    && self.is_retained(number, &thread)? =>
            {
                let bytes = self.store.inquiries.attachment_bytes(number)?.map_err(|lost| {
                    tracing::warn!(file = %lost.0.display(), "the file of a CV is damaged or missing");
                    let serial = lost.0.file_name().unwrap_or_default().to_string_lossy();
                    let message = format!("the CV of inquiry {number} is lost: cvs/{serial} is damaged or missing");
                    let hint = "a hub restores it with `knack hub replica --repair`; elsewhere, restore a backup into another folder and copy that file back";
                    Error::new(Exit::Failed, message, hint).with_code(Code::CV_DAMAGED)
                })?;
                Ok(Attachment::new(safe_name(&file.name), bytes))
            }
            _ => {
                let message = format!("inquiry {number} has no CV: none has arrived, or it was deleted");
                let hint = format!("see `knack inquiry show {number}`");
                Err(Error::new(Exit::Refused, message, hint).with_code(Code::CV_NOT_FOUND))
            }
        }
    }

    #[operation]
    async fn send_reply(&mut self, number: u64, reply: Acceptance) -> Result<InquiryReport, Error> {
        self.recall_presentable(number).await?;
        self.accept(number, &reply)
    }
}
