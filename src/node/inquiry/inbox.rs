//! The list of conversations with what was said last, and the templates for messages.

use std::{cmp::Reverse, collections::BTreeMap};

use knackmesh_protocol::{
    letter::{Letter, Tidings},
    limits::{HEADER_VALUE_BYTES_MAX, LETTER_TEXT_BYTES_MAX, TEMPLATES_MAX},
    matter::Matter,
    text::shown,
    time::Timestamp,
};

use super::delivery::Outgoing;
use crate::{
    api::{
        Code, Error, Exit, InquiryState,
        inquiry::{
            delivery::Delivery,
            details::{Standing, normalised},
            inbox::{Conversation, DeliveryState, LastMessage, MessageKind, Template},
        },
    },
    hiring::pipeline::{milestone_of, note_of, state_of},
    open_home::OpenHome,
    store::{
        JobApplication, Thread,
        records::{self, Key},
    },
};

const TEMPLATES: Key<Vec<Template>> = records::MESSAGE_TEMPLATES.of();

/// Reads any number of conversations, and what they share only once.
pub(super) struct ConversationReader<'h> {
    home: &'h OpenHome,
    outgoing: Outgoing,
    /// The shortlist's notes by pseudonym, once they are needed.
    notes: Option<BTreeMap<String, String>>,
}

impl ConversationReader<'_> {
    pub fn read(&mut self, number: u64, thread: &Thread) -> Result<(Conversation, Standing), Error> {
        let (home, sent) = (self.home, thread.sent);
        let (standing, tracking) =
            (home.standing(number, thread)?, home.tracking(number, thread, &self.outgoing)?);
        let (has_applied, job) =
            (home.store.is_answer_to_application(number)?, home.store.saved_jobs().job_of(number)?);
        let application = self.application(job, &standing)?.unwrap_or_default();
        let stage = state_of(&standing, has_applied, &application);
        let (last, at) = last_message(thread, has_applied);
        let is_open = standing.state == InquiryState::Accepted && !standing.erased;
        let interview = tracking.details.interview.clone();
        let is_settled = last.kind == MessageKind::Interview;
        let conversation = Conversation {
            is_your_turn: (!sent && standing.state == InquiryState::Waiting)
                || (is_open && !last.is_own && !is_settled)
                || interview.as_ref().is_some_and(|one| one.can_be_accepted),
            delivery: tracking.latest.as_ref().map(|latest| match latest {
                _ if tracking.is_queued() => DeliveryState::Queued,
                Delivery::Queued => DeliveryState::Queued,
                Delivery::AtHub { .. } => DeliveryState::AtHub,
                Delivery::Delivered { .. } => DeliveryState::Delivered,
                Delivery::Unconfirmed => DeliveryState::Unconfirmed,
                Delivery::Failed { .. } => DeliveryState::Failed,
            }),
            inquiry: home.inquiry_row(number, thread)?,
            saved_job: job,
            stage: sent.then_some(stage),
            milestone: milestone_of(&application, stage),
            note: note_of(&application),
            last: Some(last).filter(|_| !standing.erased),
            name: standing.name.clone(),
            status: tracking.details.status,
            retention: tracking.details.retention,
            party: tracking.details.party.clone(),
            at,
            interview,
        };
        Ok((conversation, standing))
    }

    /// A conversation that belongs to no job is shortlisted if its person is.
    fn application(
        &mut self,
        job: Option<u64>,
        standing: &Standing,
    ) -> Result<Option<JobApplication>, Error> {
        if !standing.sent || standing.erased {
            return Ok(None);
        } else if let Some(job) = job {
            return Ok(self.home.store.saved_jobs().application(job, &standing.with)?);
        } else if self.notes.is_none() {
            let listed = self.home.store.shortlist.all(crate::clock::now())?.into_iter();
            self.notes = Some(listed.map(|(_, listed)| (listed.view.to_string(), listed.note)).collect());
        }
        let note = self.notes.as_ref().and_then(|notes| notes.get(&standing.with)).cloned();
        Ok(note.map(|note| JobApplication { note, is_shortlisted: true, ..JobApplication::default() }))
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    pub(super) fn conversation_reader(&self) -> Result<ConversationReader<'_>, Error> {
        Ok(ConversationReader { home: self, outgoing: self.outgoing()?, notes: None })
    }

    #[operation(name = GetConversation, Computer, role = Reviewer, conversation = number)]
    pub(crate) fn conversation(&self, number: u64) -> Result<Conversation, Error> {
        Ok(self.conversation_reader()?.read(number, &self.thread(number)?)?.0)
    }

    /// Sent or received ones, the latest first.
    #[operation(name = ListConversations, role = Reviewer)]
    pub(crate) fn conversations(&self, sent: bool) -> Result<Vec<Conversation>, Error> {
        let (mut reader, mut all) = (self.conversation_reader()?, Vec::new());
        for (number, thread) in self.store.inquiries.all(sent)? {
            all.push(reader.read(number, &thread)?.0);
        }
        all.sort_by_key(|one| Reverse((one.at, one.inquiry.number)));
        Ok(all)
    }

    #[operation(name = ListTemplates, Computer)]
    pub(crate) fn templates(&self) -> Result<Vec<Template>, Error> {
        Ok(self.store.get(TEMPLATES)?.unwrap_or_default())
    }

    /// Adds or replaces a template; without a text it is deleted.
    #[operation(Computer, role = Recruiter, logs = "templates")]
    pub(crate) fn set_template(&self, name: String, text: Option<String>) -> Result<Vec<Template>, Error> {
        let (mut all, name) = (self.templates()?, shown(&name));
        let existed = all.extract_if(.., |one| one.name == name).count() > 0;
        match text.map(|text| normalised(text.trim())) {
            None if !existed => return Err(no_template(&name)),
            None => {}
            Some(text) => {
                let is_legal = (1..=HEADER_VALUE_BYTES_MAX).contains(&name.len())
                    && (1..=LETTER_TEXT_BYTES_MAX).contains(&text.len())
                    && all.len() < TEMPLATES_MAX;
                if !is_legal {
                    let message = format!(
                        "a home has at most {TEMPLATES_MAX} templates, each with a short name and 1 to {LETTER_TEXT_BYTES_MAX} bytes"
                    );
                    return Err(Error::new(Exit::Usage, message, "shorten it, or delete one")
                        .with_code(Code::TEMPLATE_INVALID));
                }
                all.push(Template { name, text });
                all.sort_by_cached_key(|one| one.name.to_lowercase());
            }
        }
        self.store.put(TEMPLATES, &all)?;
        Ok(all)
    }
}

pub fn no_template(name: &str) -> Error {
    Error::new(Exit::Usage, format!("there is no template `{}`", shown(name)), "see `knack inquiry template`")
        .with_code(Code::TEMPLATE_NOT_FOUND)
}

fn last_message(thread: &Thread, is_application: bool) -> (LastMessage, Timestamp) {
    let asked = thread.inquiry.body();
    let is_application = is_application || (!thread.sent && asked.undertaking().is_application());
    let Some(letter) = thread.letters.last().map(|letter| letter.body()) else {
        let text = asked.invitation().map_or("", |invitation| invitation.text.as_str());
        let project = asked.invitation().and_then(|one| one.project.clone()).filter(|_| text.is_empty());
        let matter = project.map(Matter::Project);
        let text = shown(&matter.as_ref().map_or_else(|| text.to_owned(), |matter| matter.to_text("")));
        let kind = if is_application { MessageKind::Applied } else { MessageKind::Request };
        let is_own = thread.sent && !is_application;
        return (LastMessage { is_own, kind, text, matter: matter.as_ref().map(Into::into) }, thread.at);
    };
    let is_interview = |one: &Letter| matches!(one.matter(asked), Some(Matter::Interview { .. }));
    let is_last_message = |before: &&Letter| {
        before.from() == letter.from()
            && matches!(before.tidings(), Tidings::Wrote { .. })
            && !is_interview(before)
    };
    let (kind, said) = match letter.tidings() {
        Tidings::Accepted { .. } if is_application => (MessageKind::Applied, letter),
        Tidings::Accepted { .. } => (MessageKind::Accepted, letter),
        Tidings::Declined { .. } => (MessageKind::Declined, letter),
        Tidings::Wrote { .. } if is_interview(letter) => (MessageKind::Interview, letter),
        Tidings::Wrote { .. } => (MessageKind::Wrote, letter),
        Tidings::Ended => {
            let before = thread.letters.iter().rev().nth(1).map(|before| before.body());
            (MessageKind::Ended, before.filter(is_last_message).unwrap_or(letter))
        }
    };
    let message = super::conversation::message_of(said, asked);
    let matter = said.matter(asked).filter(|_| message.is_empty());
    let text = matter.filter(|_| kind != MessageKind::Interview).map_or(message, |matter| matter.to_text(""));
    // The writer's clock must not keep a conversation at the top.
    let at = letter.written().clamp(thread.at.min(crate::clock::now()), crate::clock::now());
    (
        LastMessage {
            is_own: letter.from() != thread.other(),
            kind,
            text: shown(&text),
            matter: matter.map(Into::into),
        },
        at,
    )
}
