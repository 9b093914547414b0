//! Inquiries that wait for people: an employer asks, a holder answers, and both write until one of them ends it.
//!
//! What is written is kept first and delivered by `node::outbox` when the other node can be reached.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    inquiry::{Inquiry, contact_line},
    key::{Did, PublicKey, SecretKey},
    letter::{Letter, LetterError, Tidings},
    limits::{LATE_REPLY_MS, LETTER_DELIVERY_MS, LETTERS_MAX},
    matter::Matter,
    request::Request as PeerRequest,
    signed::Signed,
    skill::SkillId,
    text::shown,
    time::Timestamp,
};

use crate::{
    api::{
        Code, Error, Exit, InquiryReport, InquiryRow, InquiryState, LetterRow, Promises, RulesReport,
        inquiry::delivery::Delivery, publication::certified::title_among, workspace::Topic,
    },
    clock::now,
    open_home::OpenHome,
    store::{Askers, Milestone, Parcel, Progress, StoreError, Thread, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// What is absent stays. `a_day` is 0 for no limit.
    #[operation]
    pub(crate) fn change_rules(
        &mut self,
        from: Option<Askers>,
        a_day: Option<u32>,
    ) -> Result<RulesReport, Error> {
        let mut rules = self.store.rules()?;
        rules.from = from.unwrap_or(rules.from);
        rules.a_day = a_day.map_or(rules.a_day, |most| Some(most).filter(|most| *most > 0));
        if rules != self.store.rules()? {
            self.store.put(records::INQUIRY_RULES, &rules)?;
        }
        self.rules()
    }

    pub(crate) fn post(&mut self, parcel: &Parcel) -> Result<(), StoreError> {
        self.touched.insert(parcel.inquiry);
        self.store.inquiries.post(parcel)
    }

    #[operation(name = ListInquiries, role = Reviewer)]
    pub(crate) fn rows(&self, sent: bool) -> Result<Vec<InquiryRow>, Error> {
        let threads = self.store.inquiries.all(sent)?;
        let promises = if sent { BTreeMap::new() } else { self.promises(&threads)? };
        let row = |(number, thread): &(u64, Thread)| {
            let promises = promises.get(&thread.inquiry.body().seeker()).copied();
            Ok(InquiryRow { promises, ..self.inquiry_row(*number, thread)? })
        };
        threads.iter().map(row).collect()
    }

    /// Whether each seeker replied to acceptances within the time that it allowed the owner. That time runs from delivery.
    fn promises(&self, received: &[(u64, Thread)]) -> Result<BTreeMap<PublicKey, Promises>, StoreError> {
        let (outgoing, mut all) = (self.outgoing()?, BTreeMap::<_, Promises>::new());
        for (number, thread) in received {
            let asked = thread.inquiry.body();
            let promises = all.entry(asked.seeker()).or_default();
            let mut letters = thread.letters.iter().map(Signed::body).enumerate();
            let Some((index, accepted)) =
                letters.find(|(_, letter)| matches!(letter.tidings(), Tidings::Accepted { .. }))
            else {
                continue;
            };
            let tracking = self.tracking(*number, thread, &outgoing)?;
            let Some(Delivery::Delivered { at }) = tracking.letter(index) else { continue };
            let due = at.unwrap_or(accepted.written()).plus_ms(asked.reply_by().since_ms(asked.issued()));
            match letters.find(|(_, letter)| letter.from() == asked.seeker()) {
                Some((_, reply)) if reply.written() <= due => promises.kept += 1,
                None if now() <= due => {}
                _ => promises.broken += 1,
            }
        }
        Ok(all)
    }

    /// One by its number, as it is shown and as it is kept.
    pub(crate) fn inquiry(&self, number: u64) -> Result<(InquiryReport, Thread), Error> {
        let thread = self.thread(number)?;
        Ok((self.inquiry_report(number, &thread)?, thread))
    }

    pub(super) fn inquiry_row(&self, number: u64, thread: &Thread) -> Result<InquiryRow, Error> {
        let asked = thread.inquiry.body();
        let other = thread.other().did();
        let listed = self.trust.list.get(&other).and_then(|entry| entry.name.clone());
        let organisation = || asked.organisation(&self.verifier()).map(|organisation| organisation.name);
        let role = asked.invitation().map(|invitation| invitation.role.as_str()).unwrap_or_default();
        // They are the claims of her profile.
        let is_erased = thread.sent && self.store.inquiries.journal(number)?.erased.is_some();
        let skills = asked.skills().iter().filter(|_| !is_erased);
        Ok(InquiryRow {
            number,
            sent: thread.sent,
            with: other.to_string(),
            known_as: listed.or_else(organisation).map(|name| shown(&name)),
            state: state_of(thread),
            role: shown(role),
            purpose: shown(&asked.undertaking().purpose.to_string()),
            purpose_kind: asked.undertaking().purpose.value().copied(),
            skills: skills.map(|skill| self.label(skill, thread)).collect(),
            at: thread.at,
            reply_by: asked.reply_by(),
            news: thread.has_news,
            promises: None,
        })
    }

    /// What a skill is called here or, where nobody here knows it, by its holder.
    pub(crate) fn label(&self, skill: &SkillId, thread: &Thread) -> String {
        match &thread.summary {
            Some(summary) => summary.body().content().label(skill, &self.vocabulary),
            None => shown(&self.vocabulary.display_name(skill)),
        }
    }

    /// The same; the claim to hold a credential is called as that one of `titles` is written.
    pub(super) fn label_among<'t>(
        &self,
        skill: &SkillId,
        thread: &Thread,
        titles: impl IntoIterator<Item = &'t String>,
    ) -> String {
        let title = title_among(skill, titles.into_iter().map(String::as_str));
        title.map_or_else(|| self.label(skill, thread), shown)
    }

    pub(crate) fn thread(&self, number: u64) -> Result<Thread, Error> {
        self.store.inquiries.get(number)?.ok_or_else(|| {
            let message = format!("there is no inquiry {number}");
            Error::new(Exit::Usage, message, "see `knack inquiry inbox` and `knack inquiry list`")
                .with_code(Code::INQUIRY_NOT_FOUND)
        })
    }

    /// With `quietly` its news stays news: a script looked, and not the owner.
    ///
    /// Shows one, which its owner has seen then, unless it is shown quietly.
    #[operation(role = Reviewer, conversation = number)]
    pub(crate) async fn show_inquiry(&mut self, number: u64, quietly: bool) -> Result<InquiryReport, Error> {
        self.recall_presentable(number).await?;
        let mut thread = self.thread(number)?;
        let mut report = self.inquiry_report(number, &thread)?;
        if !thread.sent {
            let promises = self.promises(&self.store.inquiries.all(false)?)?;
            report.row.promises = promises.get(&thread.inquiry.body().seeker()).copied();
        }
        if !quietly && std::mem::take(&mut thread.has_news) && !self.store.is_read_only() {
            self.store.inquiries.put(number, &thread)?;
        }
        Ok(report)
    }

    /// A disk that cannot be written to delays an erasure, but nothing overdue is shown.
    pub(super) fn is_retained(&self, number: u64, thread: &Thread) -> Result<bool, StoreError> {
        Ok(self.store.inquiries.retention_end(number, thread)?.is_none_or(|end| now() < end))
    }

    pub(super) fn inquiry_report(&self, number: u64, thread: &Thread) -> Result<InquiryReport, Error> {
        let asked = thread.inquiry.body();
        let own = if thread.sent { asked.seeker() } else { asked.view() };
        let letter = |letter: &Signed<Letter>| {
            let letter = letter.body();
            let (tidings, matter) = (letter.tidings(), letter.matter(asked));
            let (kind, name, contact) = match tidings {
                Tidings::Accepted { name, contact, .. } => ("accepted", name.as_str(), contact.as_str()),
                Tidings::Declined { .. } => ("declined", "", ""),
                Tidings::Wrote { .. } => ("wrote", "", ""),
                Tidings::Ended => ("ended", "", ""),
            };
            let stated = |value: &str| Some(value).filter(|value| !value.is_empty()).map(shown);
            LetterRow {
                own: letter.from() == own,
                at: letter.written(),
                kind: kind.to_owned(),
                text: tidings.to_text(),
                contact: stated(contact),
                message: message_of(letter, asked),
                name: stated(name),
                matter: matter.map(Into::into),
                answers: tidings.answers().to_vec(),
            }
        };
        let is_retained = self.is_retained(number, thread)?;
        let address = shown(&asked.undertaking().contact);
        Ok(InquiryReport {
            row: self.inquiry_row(number, thread)?,
            text: asked.invitation().map(|one| one.to_text()).unwrap_or_default(),
            project: asked.invitation().and_then(|one| one.project.as_ref()).map(Into::into),
            message: asked.invitation().map(|one| one.text.clone()).unwrap_or_default(),
            retention_days: asked.undertaking().retention_days,
            contact: contact_line(&address, asked.undertaking().host.as_deref()),
            contact_address: address,
            undeliverable: thread.undeliverable.clone(),
            recalled: thread.recalled,
            letters: thread.letters.iter().filter(|_| is_retained).map(letter).collect(),
            showable: self.showable(thread)?,
            presented: self.presented(number, thread)?.filter(|_| is_retained),
        })
    }

    /// The searcher is told only if there is a reason.
    #[operation(name = DeclineInquiry, role = Recruiter)]
    pub(crate) fn decline(&mut self, number: u64, reason: Option<String>) -> Result<InquiryReport, Error> {
        let mut thread = self.received(number)?;
        thread.state = Progress::Declined;
        match reason {
            Some(text) => self.send(number, thread, Tidings::Declined { text }),
            None => self.keep_inquiry(number, thread),
        }
    }

    pub(super) fn received(&self, number: u64) -> Result<Thread, Error> {
        let thread = self.thread(number)?;
        if thread.sent {
            let message = format!("inquiry {number} is your own");
            return Err(Error::new(Exit::Usage, message, "see `knack inquiry inbox`"));
        }
        Ok(thread)
    }

    pub(crate) fn write(&mut self, number: u64, tidings: Tidings) -> Result<InquiryReport, Error> {
        let mut thread = self.thread(number)?;
        let is_ending = tidings == Tidings::Ended;
        let may = match thread.state {
            Progress::Accepted => true,
            Progress::Ended | Progress::Declined => false,
            Progress::Underway | Progress::Delivered => is_ending,
        };
        if !may {
            let see = format!("see `knack inquiry show {number}`");
            let (state, hint) = match thread.state {
                Progress::Ended => ("was ended", see),
                Progress::Declined => ("was declined", see),
                _ if thread.sent => ("has not been accepted yet", format!("wait for the answer; {see}")),
                _ => {
                    ("has not been accepted yet", format!("accept it first: `knack inquiry accept {number}`"))
                }
            };
            let message = format!("inquiry {number} {state}");
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::CONVERSATION_CLOSED));
        }
        if !is_ending && self.store.inquiries.journal(number)?.erased.is_some() {
            let message = format!("the conversation of inquiry {number} was deleted");
            return Err(Error::new(Exit::Refused, message, "send a new inquiry"));
        }
        if is_ending {
            thread.state = Progress::Ended;
        } else if let Tidings::Wrote { matter: Some(Matter::ExtensionAgreed(until)), .. } = &tidings {
            self.note_agreement(number, &thread, *until)?;
        }
        self.send(number, thread, tidings)
    }

    /// `project` names one of the home's contracts. `text` may be empty.
    #[operation(role = Recruiter, logs = "wrote", conversation = number)]
    pub(crate) fn invite_to_project(
        &mut self,
        number: u64,
        project: &str,
        text: &str,
    ) -> Result<InquiryReport, Error> {
        let matter = Matter::Project(self.project_invitation(project)?);
        let text = crate::api::inquiry::details::normalised(text.trim());
        self.write(number, Tidings::stating(matter, text))
    }

    /// Sends a letter, and stores the conversation.
    fn send(&mut self, number: u64, mut thread: Thread, tidings: Tidings) -> Result<InquiryReport, Error> {
        self.queue_letter(&mut thread, tidings, |letter| {
            PeerRequest::Letter { letter: Box::new(letter), disclosure: None }.encode()
        })?;
        self.keep_inquiry(number, thread)
    }

    /// Signs a letter to the other party, adds it to `thread`, and queues the request that carries it.
    pub(super) fn queue_letter(
        &mut self,
        thread: &mut Thread,
        tidings: Tidings,
        request: impl FnOnce(Signed<Letter>) -> Vec<u8>,
    ) -> Result<Signed<Letter>, Error> {
        let letter = self.sign_letter(thread, tidings)?;
        self.queue(thread, request(letter.clone()))?;
        self.note_unreached(thread)?;
        self.store.inquiries.record_letter_event(thread, letter.body().tidings(), true)?;
        if self.activity.is_some()
            && let Some((inquiry, _)) = self.store.inquiries.of_inquiry(thread.inquiry.id())?
        {
            self.note_author(&Topic::Letter { inquiry, index: thread.letters.len() })?;
        }
        thread.letters.push(letter.clone());
        Ok(letter)
    }

    pub(crate) fn sign_letter(&self, thread: &Thread, tidings: Tidings) -> Result<Signed<Letter>, Error> {
        if !thread.sent && matches!(tidings, Tidings::Accepted { .. } | Tidings::Wrote { .. }) {
            self.require_unbarred(&thread.other().did(), thread.stated_name().as_deref())?;
        }
        let own: &SecretKey =
            if thread.sent { self.root_for(thread.inquiry.body().seeker()) } else { &self.identity.view };
        let written = thread.letters.iter().filter(|letter| letter.body().from() == own.public()).count();
        if written >= LETTERS_MAX {
            let message = format!("a conversation holds at most {LETTERS_MAX} of your messages");
            return Err(Error::new(Exit::Refused, message, "continue by e-mail, or in a new inquiry"));
        }
        // It is random, since restoring a backup would rewind a counter.
        let next = crate::system::random::u32().map_err(crate::home::HomeError::Random)?.max(1);
        let letter = Letter::write(&thread.inquiry, own.public(), next, now(), tidings)
            .map_err(|e: LetterError| Error::new(Exit::Usage, e.to_string(), "shorten the message"))?;
        Ok(Signed::sign(letter, own))
    }

    /// Queues a request to the other party's node.
    pub(super) fn queue(&mut self, thread: &Thread, request: Vec<u8>) -> Result<(), Error> {
        let to = match (&thread.summary, thread.inquiry.body().invitation()) {
            (Some(summary), _) if thread.sent => summary.body().reach().node().clone(),
            (_, Some(invitation)) if !thread.sent => invitation.node.clone(),
            _ => return Err(Error::new(Exit::Failed, "the inquiry names no node", "nothing was sent")),
        };
        self.prepare_answer(thread)?;
        let until = now().plus_ms(LETTER_DELIVERY_MS);
        Ok(self.post(&Parcel { to, request, inquiry: thread.inquiry.id(), until })?)
    }

    fn keep_inquiry(&mut self, number: u64, mut thread: Thread) -> Result<InquiryReport, Error> {
        thread.has_news = false;
        self.store.inquiries.put(number, &thread)?;
        self.inquiry_report(number, &thread)
    }

    /// `who` is the number of one of the searcher's inquiries, or their DID.
    ///
    /// Takes in nothing of a seeker from now on, and forgets what came, or lets them ask again.
    #[operation(name = BlockSearcher, role = Recruiter)]
    pub(crate) fn block(&mut self, who: &str, blocked: bool) -> Result<RulesReport, Error> {
        let seeker: PublicKey = match who.parse::<u64>() {
            Ok(number) => self.received(number)?.inquiry.body().seeker(),
            Err(_) => who.parse::<Did>().ok().and_then(|did| did.public_key()).ok_or_else(|| {
                let message = format!("`{}` is neither an inquiry number nor a searcher's DID", shown(who));
                Error::new(Exit::Usage, message, "see `knack inquiry inbox`")
            })?,
        };
        let mut rules = self.store.rules()?;
        if blocked {
            rules.blocked.insert(seeker);
            let name = self.store.inquiries.stated_names()?.remove(seeker.did().as_str());
            self.store.inquiries.remember_name(seeker.did().as_str(), name)?;
            self.store.inquiries.forget_seeker(&seeker)?;
        } else {
            rules.blocked.remove(&seeker);
        }
        self.store.put(records::INQUIRY_RULES, &rules)?;
        self.rules()
    }

    fn rules(&self) -> Result<RulesReport, Error> {
        let rules = self.store.rules()?;
        let blocked = rules.blocked.iter().map(PublicKey::did).collect();
        let hidden_from = self.visibility()?.hidden.iter().map(ToString::to_string).collect();
        Ok(RulesReport { from: rules.from, a_day: rules.a_day, blocked, hidden_from, hiding: None })
    }

    #[operation(role = Recruiter, logs = "wrote", conversation = number)]
    fn write_message(&mut self, number: u64, text: String) -> Result<InquiryReport, Error> {
        self.write(number, Tidings::message(text))
    }

    /// The last `message` may invite to a `project`. An employer's ending turns down a candidate who is not hired.
    #[operation(role = Recruiter, logs = "ended", conversation = number)]
    fn end_inquiry(
        &mut self,
        number: u64,
        message: Option<String>,
        project: Option<String>,
    ) -> Result<InquiryReport, Error> {
        let thread = self.thread(number)?;
        if thread.sent
            && thread.state == Progress::Accepted
            && let Some(job) = self.store.saved_jobs().job_of(number)?
        {
            self.store.saved_jobs().change_application(job, &thread.other().to_string(), |one| {
                if one.milestone != Some(Milestone::Hired) {
                    (one.milestone, one.at) = (Some(Milestone::Rejected), now());
                }
            })?;
        }
        match (message, project) {
            (message, Some(project)) => {
                self.invite_to_project(number, &project, &message.unwrap_or_default())?;
            }
            (Some(message), None) => {
                if !self.close_inquiries(&[number], &message)?.is_empty() {
                    return self.keep_inquiry(number, self.thread(number)?);
                }
                self.write(number, Tidings::message(message))?;
            }
            (None, None) => {}
        }
        self.write(number, Tidings::Ended)
    }
}

/// The writer's own words. A matter that its writer cannot state is only more words.
pub(super) fn message_of(letter: &Letter, asked: &Inquiry) -> String {
    match letter.tidings() {
        tidings @ Tidings::Wrote { .. } if letter.matter(asked).is_none() => tidings.to_text(),
        tidings => tidings.words().to_owned(),
    }
}

/// Until when a holder can accept a request that its employer has not ended.
pub(crate) fn last_reply(thread: &Thread) -> Timestamp {
    thread.inquiry.body().reply_by().plus_ms(LATE_REPLY_MS)
}

pub(super) fn state_of(thread: &Thread) -> InquiryState {
    let is_late = now() >= if thread.sent { thread.inquiry.body().reply_by() } else { last_reply(thread) };
    match thread.state {
        Progress::Underway | Progress::Delivered if thread.undeliverable.is_some() => {
            InquiryState::Undeliverable
        }
        Progress::Underway | Progress::Delivered if is_late => InquiryState::Unanswered,
        Progress::Underway => InquiryState::Underway,
        Progress::Delivered => InquiryState::Waiting,
        Progress::Accepted => InquiryState::Accepted,
        Progress::Declined => InquiryState::Declined,
        Progress::Ended => InquiryState::Ended,
    }
}
