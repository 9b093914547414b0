//! The applicant's side: an application waits in the home until the employer answers it with an inquiry, which is accepted.

use knackmesh_protocol::{
    application::{Applied, Apply, Complete, provisional, sign_summary},
    hub::HubAddress,
    id::{Id, NodeId},
    inquiry::Inquiry,
    key::PublicKey,
    letter::Letter,
    limits::{APPLICATION_DELIVERY_MS, APPLICATIONS_WAITING_MAX},
    retention,
    signed::Signed,
    summary::{Applicant, Content, Opening},
    text::shown,
    wire,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        ClaimsOrder, Code, Error, Exit, ProofsOrder, ShowableRow,
        hub::HubNote,
        inquiry::details::Acceptance,
        jobs::applications::{
            ApplicationPreview, ApplicationRow, ApplicationState, Outgoing, ProveAsked, Sending,
            SettleApplication, Vacancy, is_asked_for, is_in_time,
        },
        publication::{certified::title_among, proofs::Issuers},
    },
    clock::now,
    open_home::OpenHome,
    publication::{consent::kept_until, draft::Draft},
    store::Thread,
};

/// What is stored of an application only while it waits.
#[derive(Serialize, Deserialize)]
struct Unsent {
    node: NodeId,
    apply: Apply,
    openings: Vec<Opening>,
    reply: Acceptance,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    complete: Option<Complete>,
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Asks what an application would give. No certificate is marked as asked for.
    #[operation(tuple)]
    pub(crate) async fn preview_application(
        &mut self,
        vacancy: Vacancy,
    ) -> Result<ApplicationPreview, Error> {
        let (content, openings) = self.application_draft(true).await?;
        let row = |opening: &Opening| {
            let credential =
                self.read_credentials([opening.credential])?.pop().map(|(_, credential)| credential);
            Ok(credential.map(|credential| ShowableRow {
                skill: opening.skill.clone(),
                label: title_among(&opening.skill, [credential.title().as_str()])
                    .map_or_else(|| content.label(&opening.skill, &self.vocabulary), shown),
                credential: shown(&credential.title()),
                issuer: credential.issuer().to_string(),
                asked: false,
            }))
        };
        let showable =
            openings.iter().map(row).filter_map(Result::transpose).collect::<Result<_, Error>>()?;
        let seen = digest(&vacancy, &content);
        Ok(ApplicationPreview { seen, content, showable, terms: vacancy.terms, questions: vacancy.questions })
    }

    /// The profile as it would be published now. With `may_be_empty`, somebody without one can apply.
    async fn application_draft(&mut self, may_be_empty: bool) -> Result<(Content, Vec<Opening>), Error> {
        match self.draft(ProofsOrder::default(), &ClaimsOrder::default(), &Issuers::Named(Vec::new())).await {
            Ok((Draft { content, openings, .. }, ..)) => Ok((content, openings)),
            Err(error) if error.exit == Exit::NoConsent && may_be_empty => {
                Ok((Content::default(), Vec::new()))
            }
            Err(error) => Err(error),
        }
    }

    /// Stores an application, and returns it with what is to be sent. `hub` is the employer's.
    #[operation]
    pub(crate) async fn queue_application(
        &mut self,
        vacancy: Vacancy,
        mut reply: Acceptance,
        seen: Option<Id>,
        hub: Option<HubAddress>,
        proves: Option<ProveAsked>,
    ) -> Result<(ApplicationRow, Option<Outgoing>), Error> {
        if let Some(ProveAsked { role, objection }) = proves {
            let mut showable = self.preview_application(vacancy.clone()).await?.showable;
            showable.retain(|row| is_asked_for(&row.skill, &role, &self.vocabulary));
            if let Some(objection) = objection.filter(|_| !showable.is_empty()) {
                return Err(objection);
            }
            reply.share = showable.iter().map(|row| row.skill.to_string()).collect();
            reply.bare = reply.share.is_empty();
        }
        if let Some(hub) = hub {
            self.note_node_hub(vacancy.node.clone(), hub)?;
        }
        reply.check()?;
        self.require_unbarred(&vacancy.by, vacancy.organisation.as_deref())?;
        self.check_room(&vacancy.posting)?;
        let says_who = !reply.name.is_empty() || !reply.contact.is_empty() || reply.cv.is_some();
        let (content, openings) = self.application_draft(says_who).await?;
        if seen.is_some_and(|seen| seen != digest(&vacancy, &content)) {
            let message = "the job or your profile has changed since the preview";
            return Err(Error::new(Exit::Refused, message, "review the application again")
                .with_code(Code::APPLICATION_CHANGED));
        }
        // A name that cannot be proven must fail now, and not when the employer comes online.
        let is_backed = |id: &_| openings.iter().any(|opening| opening.skill == *id);
        for name in &mut reply.share {
            let skill = self.own_claim(name, is_backed)?;
            if !is_backed(&skill) {
                let message = format!("no credential of yours proves `{}`", shown(name));
                return Err(
                    Error::new(Exit::Refused, message, "leave it out").with_code(Code::SKILLS_UNPROVEN)
                );
            }
            *name = skill.to_string();
        }
        self.keep_mailbox()?;
        let (applicant, reach) = match self.used_hubs()?.into_iter().next() {
            Some(first) => (Applicant::Member, first.hub.node),
            None => (Applicant::Node, self.identity.node_id.clone()),
        };
        let summary = sign_summary(content, &self.identity.view, applicant, reach, now())
            .map_err(|e| Error::new(Exit::Refused, e.to_string(), "leave some claims out of your profile"))?;
        let Vacancy { posting, title, by, organisation, node, terms, offer, .. } = vacancy;
        let apply = Apply::new(posting, title.clone(), terms, summary);
        let offered = by.public_key().and_then(|key| apply.inquiry(key, node.clone(), offer).ok());
        let mut complete = None;
        if let Some(inquiry) = offered {
            let thread = Thread::received(&provisional(inquiry), openings.clone(), now());
            let given = self.consent_to(&thread, &openings, &reply)?;
            complete = Some(Complete::new(
                apply.clone(),
                self.sign_letter(&thread, given.tidings)?,
                given.disclosure,
            ));
        }
        let state = ApplicationState::Waiting;
        let row = ApplicationRow {
            posting,
            title,
            by,
            organisation,
            at: now(),
            state,
            inquiry: None,
            at_hub: false,
            complete: complete.is_some(),
            status: None,
        };
        self.store_cv(posting.as_bytes(), &mut reply.cv)?;
        self.store.add_application(&posting, &row, &Unsent { node, apply, openings, reply, complete })?;
        Ok((row, self.prepare_application(&posting)?))
    }

    fn check_room(&self, posting: &PublicKey) -> Result<(), Error> {
        let rows = self.applications(false)?;
        let stands =
            |row: &&ApplicationRow| matches!(row.state, ApplicationState::Waiting | ApplicationState::Sent);
        if rows.iter().filter(stands).any(|row| row.posting == *posting && !row.is_over()) {
            let hint = "see `knack job applications`";
            return Err(Error::new(Exit::Refused, "you have applied to this job already", hint)
                .with_code(Code::ALREADY_APPLIED));
        }
        if rows.iter().filter(|row| row.state == ApplicationState::Waiting).count()
            >= APPLICATIONS_WAITING_MAX
        {
            let message = format!("{APPLICATIONS_WAITING_MAX} applications are waiting to be sent");
            let hint = "start your node, or cancel some: `knack job apply ROLE --cancel`";
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::APPLICATIONS_FULL));
        }
        Ok(())
    }

    /// Newest first. One whose conversation was deleted from this home is left out.
    #[operation(name = ListApplications)]
    pub(crate) fn applications(&self, only_waiting: bool) -> Result<Vec<ApplicationRow>, Error> {
        let mut rows = self.store.applications::<ApplicationRow>(only_waiting)?;
        let sent: Vec<u64> = rows.iter().filter_map(|row| row.inquiry).collect();
        if !sent.is_empty() {
            let tracked = self.track(sent)?;
            rows.retain(|row| row.inquiry.is_none_or(|number| tracked.0.contains_key(&number)));
            for row in &mut rows {
                row.status = row.inquiry.and_then(|number| tracked.of(number).details.status);
            }
        }
        Ok(rows)
    }

    fn unsent(&self, posting: &PublicKey) -> Result<Option<(ApplicationRow, Unsent)>, Error> {
        let found = self.store.application::<ApplicationRow, Unsent>(posting)?;
        Ok(found.and_then(|(row, unsent)| Some((row, unsent?))))
    }

    /// What the owner put in the form of an application that still waits.
    #[operation(name = GetWaitingReply)]
    pub(crate) fn waiting_reply(&self, posting: &PublicKey) -> Result<Option<Acceptance>, Error> {
        let Some((_, Unsent { mut reply, .. })) = self.unsent(posting)? else { return Ok(None) };
        self.load_cv(posting.as_bytes(), &mut reply.cv)?;
        Ok(Some(reply))
    }

    /// Asks what to send for a waiting application, and where. One that has waited too long is given up.
    #[operation(tuple)]
    fn prepare_application(&self, posting: &PublicKey) -> Result<Option<Outgoing>, Error> {
        let Some((row, unsent)) = self.unsent(posting)? else { return Ok(None) };
        // The employer may have a complete one without her knowing, and write for as long as it keeps that.
        let days = if row.complete && row.at_hub { unsent.apply.terms.retention_days } else { 0 };
        let state = if kept_until(row.at, days).plus_ms(APPLICATION_DELIVERY_MS) <= now() {
            ApplicationState::Undeliverable
        } else if unsent.apply.summary.body().view() != self.identity.view.public() {
            // She has taken a new pseudonym, so the old one must not be used again.
            ApplicationState::Changed
        } else if !row.at_hub && self.vouching().bars(row.by.as_str()) {
            ApplicationState::Closed
        } else {
            let Unsent { node, apply, mut reply, complete, .. } = unsent;
            if complete.is_some() {
                self.load_cv(posting.as_bytes(), &mut reply.cv)?;
            }
            let sending = complete.map(|complete| Sending { complete, cv: reply.cv });
            let (hubs, own_hubs) = (self.hubs_of_node(&node)?, self.own_hubs()?);
            return Ok(Some(Outgoing { node, hubs, own_hubs, apply, sending, at_hub: row.at_hub }));
        };
        self.store.settle_application(posting, &ApplicationRow { state, at_hub: false, ..row })?;
        Ok(None)
    }

    /// Whether an employer writes about a complete application whose answer this home has not fetched yet.
    pub(crate) fn is_ahead_of_answer(&self, letter: &Letter) -> Result<bool, Error> {
        for row in self.applications(true)?.iter().filter(|row| row.by == letter.from().did()) {
            let complete = self.unsent(&row.posting)?.and_then(|(_, unsent)| unsent.complete);
            if complete.is_some_and(|one| one.acceptance.body().inquiry() == letter.inquiry()) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Records what came of sending an application: that a hub has taken it, the employer's answer, and what the hubs have
    /// shown. Returns it as it stands now.
    #[operation]
    fn record_attempt(
        &mut self,
        posting: PublicKey,
        at_hub: bool,
        answer: Option<SettleApplication>,
        notes: Vec<(NodeId, HubNote)>,
    ) -> Result<Option<ApplicationRow>, Error> {
        // By themselves, since an answer that is not accepted undoes what is not saved.
        let noted = self.note_hubs(notes);
        if let Err(error) = self.commit(noted) {
            tracing::debug!(%error, "what a hub answered was not saved");
        }
        if at_hub && let Some((row, unsent)) = self.unsent(&posting)?.filter(|(row, _)| !row.at_hub) {
            self.store.add_application(&posting, &ApplicationRow { at_hub, ..row }, &unsent)?;
        }
        if let Some(answer) = answer {
            self.settle_application(answer)?;
        }
        Ok(self.applications(false)?.into_iter().find(|row| row.posting == posting))
    }

    /// Takes the employer's answer. Nothing happens if the application was cancelled or settled meanwhile.
    fn settle_application(&mut self, order: SettleApplication) -> Result<(), Error> {
        let found =
            self.unsent(&order.posting)?.filter(|(_, unsent)| unsent.apply.summary.id() == order.summary);
        let Some((mut row, Unsent { node, apply, openings, mut reply, complete })) = found else {
            return Ok(());
        };
        self.load_cv(order.posting.as_bytes(), &mut reply.cv)?;
        row.at_hub = false;
        row.state = match order.answer {
            Some(Applied::Inquiry(inquiry)) if apply.is_answered_by(inquiry.body(), &row.by, &node) => {
                let accepted = match complete.filter(|one| one.accepts(&inquiry)) {
                    Some(complete) => {
                        let thread = Thread::received(&inquiry, openings, row.at);
                        self.adopt_accepted(thread, complete, reply.cv.as_ref(), order.has_cv)
                    }
                    None => self.accept_offered(&inquiry, Some(openings), &reply),
                };
                match accepted {
                    Ok(number) => {
                        self.note_applied_from(inquiry.id(), apply.summary.body())?;
                        row.inquiry = Some(number);
                        ApplicationState::Sent
                    }
                    // The disk refused: the application keeps waiting.
                    Err(error) if error.exit == Exit::Failed => return Err(error),
                    Err(error) => {
                        tracing::warn!(%error, "the answer to an application was not accepted");
                        self.store.undo();
                        ApplicationState::Changed
                    }
                }
            }
            Some(Applied::Closed) => ApplicationState::Closed,
            Some(_) => ApplicationState::Changed,
            None => ApplicationState::Undeliverable,
        };
        Ok(self.store.settle_application(&order.posting, &row)?)
    }

    /// Settles the waiting application that an inquiry answers. The mailbox can bring it before the employer's response is
    /// polled, and only that copy has the conversation key.
    pub(crate) fn settle_application_by(&mut self, inquiry: &Signed<Inquiry>) -> Result<(), Error> {
        for ApplicationRow { posting, by, complete, .. } in self.applications(true)? {
            let Some((_, Unsent { node, apply, .. })) = self.unsent(&posting)? else { continue };
            if apply.is_answered_by(inquiry.body(), &by, &node) && (complete || is_in_time(inquiry.body())) {
                // An inquiry that is not accepted undoes what is not saved.
                self.store.flush()?;
                let answer = Some(Applied::Inquiry(Box::new(inquiry.clone())));
                self.settle_application(SettleApplication {
                    posting,
                    summary: apply.summary.id(),
                    answer,
                    has_cv: false,
                })?;
            }
        }
        Ok(())
    }

    /// Deletes an application that was not sent.
    #[operation(tuple)]
    pub(crate) fn cancel_application(&self, posting: &PublicKey) -> Result<ApplicationRow, Error> {
        let found = self.store.application::<ApplicationRow, Unsent>(posting)?.map(|(row, _)| row);
        let Some(row) = found.filter(|row| row.state != ApplicationState::Sent) else {
            let hint = "end the conversation of one that was sent: `knack inquiry end N`";
            return Err(Error::new(Exit::Refused, "no application to this job is waiting", hint)
                .with_code(Code::APPLICATION_NOT_WAITING));
        };
        self.store.remove_application(posting)?;
        Ok(row)
    }
}

fn digest(vacancy: &Vacancy, content: &Content) -> Id {
    // She is shown the deletion date. The days until then change at midnight.
    let mut vacancy = vacancy.clone();
    let end = retention::end(now(), std::mem::take(&mut vacancy.terms.retention_days));
    Id::of(&wire::encode(&(vacancy, retention::day(end), content)))
}
