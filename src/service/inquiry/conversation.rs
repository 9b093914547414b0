//! Inquiries that wait for people: an employer asks, a holder answers, and both write until one of them ends it.
//!
//! What is written is kept first and delivered by [`crate::node::outbox`] when the other node can be reached.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    inquiry::{Disclosure, Inquiry, Nonce, Undertaking},
    key::{Did, PublicKey, SecretKey},
    letter::{Invitation, Letter, LetterError, Tidings},
    limits::{CLAIMS_MAX, INVITATION_AGE_MAX_MS, LETTER_DELIVERY_MS, LETTERS_MAX, LOG_PROOFS_MAX},
    message::{Envelope, Request as PeerRequest},
    peer::{Answering, Outcome, Wallet},
    signed::Signed,
    skill::SkillId,
    summary::{Opening, Summary},
    text::shown,
};

use crate::{
    api::{
        Code, Error, Exit, InquiryOrder, InquiryReply, InquiryReport, InquiryRow, InquiryState, InviteOrder,
        LetterRow, Promises, Reply, RulesReport, ShowableRow, inquiry::delivery::Delivery,
    },
    clock::now,
    service::{
        Answer, OpenHome,
        publication::consent::{Given, NO_CREDENTIAL, kept_until},
    },
    store::{Act, Disclosed, Parcel, Progress, Recipient, StoreError, Thread},
};

impl OpenHome {
    /// Carries out an order about inquiries.
    pub(crate) fn inquiries(&mut self, order: InquiryOrder) -> Answer {
        let reply = match order {
            InquiryOrder::Inquire(order) => self.inquire(&order)?,
            InquiryOrder::List { sent } => InquiryReply::Rows(self.rows(sent)?),
            InquiryOrder::Show { number, quietly } => {
                InquiryReply::One(Box::new(self.show_inquiry(number, quietly)?))
            }
            InquiryOrder::Accept { number, share, bare, contact, text } => {
                let share = Some(share).filter(|_| !bare);
                self.accept(number, share.as_deref(), Tidings::Accepted { contact, text })?
            }
            InquiryOrder::Decline { number, reason } => self.decline(number, reason)?,
            InquiryOrder::Write { number, text } => self.write(number, Tidings::Wrote { text })?,
            InquiryOrder::End { number } => self.write(number, Tidings::Ended)?,
            InquiryOrder::Block { who, blocked } => self.block(&who, blocked)?,
            InquiryOrder::Rules { from, a_day, hide_from, show_to } => {
                let mut rules = self.store.rules()?;
                rules
                    .hidden_from
                    .extend(hide_from.iter().map(|name| domain(name)).collect::<Result<Vec<_>, _>>()?);
                rules
                    .hidden_from
                    .retain(|known| !show_to.iter().any(|name| name.eq_ignore_ascii_case(known)));
                rules.from = from.unwrap_or(rules.from);
                rules.a_day = a_day.map_or(rules.a_day, |most| Some(most).filter(|most| *most > 0));
                if rules != self.store.rules()? {
                    self.store.set("inquiry_rules", &rules)?;
                }
                self.rules()?
            }
        };
        Ok(Reply::Inquiries(reply))
    }

    /// Keeps whom a query found, for [`OpenHome::inquire`].
    pub(crate) fn remember_found(&mut self, outcome: &Outcome) {
        let results = outcome.results.iter().map(|found| &found.summary);
        let others = outcome.withheld.iter().filter_map(|withheld| withheld.can_be_asked.as_deref());
        let found = results.chain(others);
        let found: Vec<Envelope> = found.map(|summary| Envelope(summary.encode())).collect();
        if let Err(error) = self.store.set("last_found", &found) {
            tracing::debug!(%error, "the last query's results were not saved");
        }
    }

    fn inquire(&mut self, order: &InviteOrder) -> Result<InquiryReply, Error> {
        let people = order.people.iter().map(|person| self.rank_of(person)).collect::<Result<Vec<_>, _>>()?;
        let mut rows = Vec::new();
        for rank in order.ranks.iter().chain(&people) {
            let (_, summary) = self.found_at(*rank)?;
            if summary.body().expires() <= now() {
                let message = format!("the publication of rank {rank} has ended");
                return Err(Error::new(Exit::Refused, message, "repeat the query"));
            }
            let claims = summary.body().content().claims().iter();
            let skills = claims.map(|claim| claim.skill().clone()).take(CLAIMS_MAX).collect();
            rows.push(self.invite(order, &summary, skills)?);
        }
        Ok(InquiryReply::Rows(rows))
    }

    /// The number of somebody whom the last query found.
    fn rank_of(&self, person: &str) -> Result<usize, Error> {
        let found: Vec<Envelope> = self.store.setting("last_found")?.unwrap_or_default();
        let is_it = |envelope: &Envelope| {
            Signed::<Summary>::decode(&envelope.0).is_ok_and(|s| s.body().view().to_string() == person)
        };
        found.iter().position(is_it).map(|at| at + 1).ok_or_else(|| {
            let message = "a recipient is not among the results of the last query";
            Error::new(Exit::Refused, message, "repeat the query, and choose from its results")
        })
    }

    fn invite(
        &mut self,
        order: &InviteOrder,
        summary: &Signed<Summary>,
        skills: Vec<SkillId>,
    ) -> Result<InquiryRow, Error> {
        let refuse = |e: knackmesh_protocol::inquiry::InquiryError| {
            Error::new(Exit::Usage, e.to_string(), "see `knack inquiry send --help`")
                .with_code(Code::INQUIRY_INVALID)
        };
        let undertaking = Undertaking {
            purpose: order.purpose.clone(),
            retention_days: order.retention_days,
            contact: order.contact.clone(),
        };
        let mut nonce = [0; 32];
        getrandom::fill(&mut nonce).map_err(crate::home::HomeError::Random)?;
        let (seeker, now) = (self.identity.root.public(), now());
        // Earlier releases acknowledge an inquiry from the future, but drop it.
        let issued = now.minus_ms(self.clock_ahead_ms);
        let asked =
            Inquiry::new(seeker, summary, skills, undertaking, Nonce(nonce), issued, issued.plus_ms(1000));
        let invitation = Invitation {
            node: self.identity.node_id.clone(),
            role: order.role.clone(),
            text: order.text.clone(),
            organisation: order.organisation.clone(),
        };
        let reply_by =
            now.plus_ms(order.reply_by_ms).min(issued.plus_ms(INVITATION_AGE_MAX_MS.max(order.reply_by_ms)));
        let inquiry = asked.and_then(|asked| asked.inviting(invitation, reply_by)).map_err(refuse)?;
        let inquiry = Signed::sign(inquiry, &self.identity.root);
        let thread = Thread {
            inquiry: inquiry.clone(),
            sent: true,
            at: now,
            state: Progress::Underway,
            summary: Some(Box::new(summary.clone())),
            openings: Vec::new(),
            letters: Vec::new(),
            has_news: false,
            undeliverable: None,
            recalled: None,
        };
        let number = self.store.inquiries.send(&thread)?;
        let to = summary.body().reach().node().clone();
        let request = PeerRequest::Inquire(inquiry.clone()).encode();
        self.post(&Parcel { to, request, inquiry: inquiry.id(), until: reply_by })?;
        self.inquiry_row(number, &thread)
    }

    pub(crate) fn post(&mut self, parcel: &Parcel) -> Result<(), StoreError> {
        self.has_posted = true;
        self.store.inquiries.post(parcel)
    }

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
        let (queued, mut all) = (self.queued()?, BTreeMap::<_, Promises>::new());
        for (number, thread) in received {
            let asked = thread.inquiry.body();
            let promises = all.entry(asked.seeker()).or_default();
            let mut letters = thread.letters.iter().map(Signed::body).enumerate();
            let Some((index, accepted)) =
                letters.find(|(_, letter)| matches!(letter.tidings(), Tidings::Accepted { .. }))
            else {
                continue;
            };
            let tracking = self.tracking(*number, thread, &queued)?;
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

    fn inquiry_row(&self, number: u64, thread: &Thread) -> Result<InquiryRow, Error> {
        let asked = thread.inquiry.body();
        let other = if thread.sent { asked.view() } else { asked.seeker() }.did();
        let listed = self.trust.list.get(&other).and_then(|entry| entry.name.clone());
        let organisation = || asked.organisation(&self.verifier()).map(|organisation| organisation.name);
        let role = asked.invitation().map(|invitation| invitation.role.as_str()).unwrap_or_default();
        let is_late = now() >= asked.reply_by();
        let state = match thread.state {
            Progress::Underway | Progress::Delivered if thread.undeliverable.is_some() => {
                InquiryState::Undeliverable
            }
            Progress::Underway | Progress::Delivered if is_late => InquiryState::Unanswered,
            Progress::Underway => InquiryState::Underway,
            Progress::Delivered => InquiryState::Waiting,
            Progress::Accepted => InquiryState::Accepted,
            Progress::Declined => InquiryState::Declined,
            Progress::Ended => InquiryState::Ended,
        };
        Ok(InquiryRow {
            number,
            sent: thread.sent,
            with: other.to_string(),
            known_as: listed.or_else(organisation).map(|name| shown(&name)),
            state,
            role: shown(role),
            purpose: shown(&asked.undertaking().purpose),
            skills: asked.skills().iter().map(|skill| self.label(skill, thread)).collect(),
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

    pub(crate) fn thread(&self, number: u64) -> Result<Thread, Error> {
        self.store.inquiries.get(number)?.ok_or_else(|| {
            let message = format!("there is no inquiry {number}");
            Error::new(Exit::Usage, message, "see `knack inquiry inbox` and `knack inquiry list`")
                .with_code(Code::INQUIRY_NOT_FOUND)
        })
    }

    /// Shows one, which its owner has seen then, unless it is shown quietly.
    fn show_inquiry(&mut self, number: u64, quietly: bool) -> Result<InquiryReport, Error> {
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

    fn inquiry_report(&self, number: u64, thread: &Thread) -> Result<InquiryReport, Error> {
        let asked = thread.inquiry.body();
        let own = if thread.sent { asked.seeker() } else { asked.view() };
        let letter = |letter: &Signed<Letter>| {
            let letter = letter.body();
            let (kind, text, contact) = match letter.tidings() {
                Tidings::Accepted { contact, text } => ("accepted", text.clone(), contact.as_str()),
                Tidings::Declined { text } => ("declined", text.clone(), ""),
                Tidings::Wrote { text } => ("wrote", text.clone(), ""),
                Tidings::Ended => ("ended", String::new(), ""),
            };
            let contact = Some(contact).filter(|contact| !contact.is_empty()).map(shown);
            LetterRow {
                own: letter.from() == own,
                at: letter.written(),
                kind: kind.to_owned(),
                text,
                contact,
            }
        };
        // A disk that cannot be written to delays the erasure, but nothing overdue is shown.
        let is_retained = self.store.inquiries.retention_end(number, thread)?.is_none_or(|end| now() < end);
        Ok(InquiryReport {
            row: self.inquiry_row(number, thread)?,
            text: asked.invitation().map(|invitation| invitation.text.clone()).unwrap_or_default(),
            retention_days: asked.undertaking().retention_days,
            contact: shown(&asked.undertaking().contact),
            undeliverable: thread.undeliverable.clone(),
            recalled: thread.recalled,
            letters: thread.letters.iter().filter(|_| is_retained).map(letter).collect(),
            showable: self.showable(thread),
            presented: self.presented(number, thread)?.filter(|_| is_retained),
        })
    }

    /// What the owner could show a seeker who waits for an answer.
    fn showable(&self, thread: &Thread) -> Vec<ShowableRow> {
        let waits = !thread.sent && thread.state == Progress::Delivered;
        let asked = thread.inquiry.body().skills();
        let row = |opening: &Opening| {
            let credential = self.credential(&opening.credential)?;
            Some(ShowableRow {
                skill: opening.skill.clone(),
                label: self.label(&opening.skill, thread),
                credential: shown(&credential.title()),
                issuer: credential.issuer().to_string(),
                asked: asked.contains(&opening.skill),
            })
        };
        thread.openings.iter().filter(|_| waits).filter_map(row).collect()
    }

    /// Agrees, and proves the skills named or, where none is, those asked for; without a list or a credential, nothing.
    fn accept(
        &mut self,
        number: u64,
        share: Option<&[String]>,
        tidings: Tidings,
    ) -> Result<InquiryReply, Error> {
        let mut thread = self.received(number)?;
        if matches!(thread.state, Progress::Accepted | Progress::Ended) {
            return Err(Error::new(
                Exit::Refused,
                "it was already answered",
                "write: `knack inquiry message N TEXT`",
            )
            .with_code(Code::INQUIRY_ANSWERED));
        }
        if now() >= thread.inquiry.body().reply_by() {
            return Err(Error::new(Exit::Refused, "its deadline has passed", "nothing was sent"));
        }
        let asked = thread.inquiry.body();
        let has_proof = thread.openings.iter().any(|opening| asked.skills().contains(&opening.skill));
        let (disclosure, shown) = match share.filter(|share| has_proof || !share.is_empty()) {
            Some(share) => {
                let (disclosure, credentials) = self.disclose(&thread, share)?;
                (Some(Box::new(disclosure)), credentials)
            }
            None => (None, vec![NO_CREDENTIAL.to_owned()]),
        };
        let (seeker, undertaking) = (asked.seeker(), asked.undertaking());
        self.note(Given {
            act: Act::Accepted,
            audience: seeker.did().to_string(),
            purpose: undertaking.purpose.clone(),
            contact: undertaking.contact.clone(),
            shown,
            until: Some(kept_until(now(), undertaking.retention_days)),
            recipient: asked
                .invitation()
                .map(|invitation| Recipient { seeker, node: invitation.node.clone() }),
        })?;
        thread.state = Progress::Accepted;
        self.send(number, thread, tidings, disclosure)
    }

    /// Builds and records the presentation for an acceptance. Returns it with the names of its credentials.
    fn disclose(&mut self, thread: &Thread, share: &[String]) -> Result<(Disclosure, Vec<String>), Error> {
        let asked = thread.inquiry.body();
        let is_backed = |id: &SkillId| thread.openings.iter().any(|opening| opening.skill == *id);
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
        let answer =
            answering.answer(now().minus_ms(self.clock_ahead_ms), &thread.inquiry, &skills, &thread.openings);
        let (mut disclosure, credentials) = answer.ok_or_else(|| {
            let message = "no credential that you published proves any of these skills";
            let hint =
                "name others with --share (`knack credential list` lists them), or show none with --bare";
            Error::new(Exit::Refused, message, hint).with_code(Code::SKILLS_UNPROVEN)
        })?;
        let proofs = credentials.iter().take(LOG_PROOFS_MAX).map(|id| self.store.log.proof(id));
        disclosure.log_proofs = proofs.filter_map(Result::transpose).collect::<Result<_, _>>()?;
        let names = self.names_of(&credentials)?;
        self.store.disclosed(&Disclosed {
            seeker: Some(asked.seeker()),
            verifier: None,
            purpose: asked.undertaking().purpose.clone(),
            contact: Some(asked.undertaking().contact.clone()),
            credentials,
            at: now(),
        })?;
        Ok((disclosure, names))
    }

    fn decline(&mut self, number: u64, reason: Option<String>) -> Result<InquiryReply, Error> {
        let mut thread = self.received(number)?;
        thread.state = Progress::Declined;
        match reason {
            Some(text) => self.send(number, thread, Tidings::Declined { text }, None),
            None => self.keep_inquiry(number, thread),
        }
    }

    fn received(&self, number: u64) -> Result<Thread, Error> {
        let thread = self.thread(number)?;
        if thread.sent {
            let message = format!("inquiry {number} is your own");
            return Err(Error::new(Exit::Usage, message, "see `knack inquiry inbox`"));
        }
        Ok(thread)
    }

    fn write(&mut self, number: u64, tidings: Tidings) -> Result<InquiryReply, Error> {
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
        }
        self.send(number, thread, tidings, None)
    }

    /// Signs a letter to the other party, keeps it and has it delivered.
    fn send(
        &mut self,
        number: u64,
        mut thread: Thread,
        tidings: Tidings,
        disclosure: Option<Box<Disclosure>>,
    ) -> Result<InquiryReply, Error> {
        let own: &SecretKey = if thread.sent { &self.identity.root } else { &self.identity.view };
        let written = thread.letters.iter().filter(|letter| letter.body().from() == own.public()).count();
        if written >= LETTERS_MAX {
            let message = format!("a conversation holds at most {LETTERS_MAX} of your messages");
            return Err(Error::new(Exit::Refused, message, "continue by e-mail, or in a new inquiry"));
        }
        // Earlier releases drop a letter whose number they have seen, and restoring a backup would rewind a counter.
        let next = getrandom::u32().map_err(crate::home::HomeError::Random)?.max(1);
        let letter = Letter::write(&thread.inquiry, own.public(), next, now(), tidings)
            .map_err(|e: LetterError| Error::new(Exit::Usage, e.to_string(), "shorten the message"))?;
        let letter = Signed::sign(letter, own);
        let asked = thread.inquiry.body();
        let to = match (&thread.summary, asked.invitation()) {
            (Some(summary), _) if thread.sent => summary.body().reach().node().clone(),
            (_, Some(invitation)) if !thread.sent => invitation.node.clone(),
            _ => return Err(Error::new(Exit::Failed, "the inquiry names no node", "nothing was sent")),
        };
        let request = PeerRequest::Letter { letter: Box::new(letter.clone()), disclosure }.encode();
        let until = now().plus_ms(LETTER_DELIVERY_MS);
        self.post(&Parcel { to, request, inquiry: thread.inquiry.id(), until })?;
        thread.letters.push(letter);
        self.keep_inquiry(number, thread)
    }

    fn keep_inquiry(&mut self, number: u64, mut thread: Thread) -> Result<InquiryReply, Error> {
        thread.has_news = false;
        self.store.inquiries.put(number, &thread)?;
        Ok(InquiryReply::One(Box::new(self.inquiry_report(number, &thread)?)))
    }

    /// Takes in nothing of a seeker from now on, and forgets what came, or lets them ask again.
    fn block(&mut self, who: &str, blocked: bool) -> Result<InquiryReply, Error> {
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
            self.store.inquiries.forget_seeker(&seeker)?;
        } else {
            rules.blocked.remove(&seeker);
        }
        self.store.set("inquiry_rules", &rules)?;
        self.rules()
    }

    fn rules(&self) -> Result<InquiryReply, Error> {
        let rules = self.store.rules()?;
        let blocked = rules.blocked.iter().map(PublicKey::did).collect();
        let hidden_from = rules.hidden_from.into_iter().collect();
        Ok(InquiryReply::Rules(RulesReport { from: rules.from, a_day: rules.a_day, blocked, hidden_from }))
    }
}

/// A domain from which inquiries are not wanted.
fn domain(name: &str) -> Result<String, Error> {
    let name = name.trim().trim_start_matches("https://").trim_end_matches(['/', '.']).to_lowercase();
    let is_host = |c: char| c.is_alphanumeric() || "-.".contains(c);
    if name.contains('.') && name.chars().all(is_host) {
        return Ok(name);
    }
    let message = format!("`{}` is not a domain", shown(&name));
    Err(Error::new(Exit::Usage, message, "name one such as example.org"))
}

/// Whether an inquiry comes from a domain or one below it: by the organisation that it names, or by where its seeker is reached.
pub(crate) fn comes_from(inquiry: &Inquiry, issuer: Option<&Did>, domain: &str) -> bool {
    let is_it = |host: &str| {
        let host = host.to_lowercase();
        host == domain || host.strip_suffix(domain).is_some_and(|rest| rest.ends_with('.'))
    };
    let of_issuer = issuer.and_then(|did| did.as_str().strip_prefix("did:web:"));
    let of_issuer = of_issuer.and_then(|rest| rest.split([':', '%']).next());
    let contact = inquiry.undertaking().contact.as_str();
    let hosts = contact.split(|c: char| !(c.is_alphanumeric() || "-.".contains(c)));
    of_issuer.into_iter().chain(hosts.map(|host| host.trim_matches('.'))).any(is_it)
}

#[cfg(test)]
mod tests {
    use super::domain;

    #[test]
    fn a_domain_is_written_as_people_do() {
        let read = |text: &str| domain(text).ok();
        assert_eq!(read("ACME.com").as_deref(), Some("acme.com"));
        assert_eq!(read("https://acme.com/").as_deref(), Some("acme.com"));
        assert_eq!(read("acme"), None);
        assert_eq!(read("a b.com"), None);
    }
}
