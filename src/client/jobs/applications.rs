//! Sending applications, and listing those that arrived.

use std::time::Duration;

use futures::future::join_all;
use knackmesh_protocol::{
    application::{Applied, Apply, Complete, is_of_member},
    follow_up::Part,
    growth::{Coverage, Holding},
    hub::HubAddress,
    id::{Id, NodeId},
    key::PublicKey,
    limits::ATTACHMENT_PART_BYTES,
    request::TypedRequest,
    role::Role,
    signed::Signed,
    skill::{Level, SkillId, Tier},
    vocabulary::Vocabulary,
};
use tracing::debug;

use super::{Applicant, ApplicationPreview, ApplicationRow, Jobs, postings::closed};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            membership::ListMemberships,
            requests::{GetNodeHubs, NoteNodeHub},
        },
        inquiry::details::{Acceptance, job_of_posting},
        jobs::applications::{
            CancelApplication, GetApplication, GetCompleteApplication, ListApplicants, ListApplications,
            NoteApplicationAtHub, PreviewApplication, QueueApplication, Sending, SettleApplication, Vacancy,
            is_in_time,
        },
    },
    backoff::Backoff,
    duties::{Pass, Retries},
    hub::outbox::{Dial, NodeRequest},
};

/// How long the caller waits for the employer's node before the application is left to the retries.
const FIRST_ATTEMPT: Duration = Duration::from_secs(4);
const RETRY: Backoff = Backoff::seconds(3, 120);
/// Applications that are on their way at once.
const AT_ONCE: usize = 8;

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// What an application to a posting would give, and on which terms.
    ///
    /// # Errors
    /// [`Code::POSTING_CLOSED`]; [`Code::POSTING_EXTERNAL`] for a posting that takes no applications through the
    /// network.
    pub async fn preview_application(
        &self,
        posting: PublicKey,
        vocabulary: &Vocabulary,
    ) -> Result<ApplicationPreview, Error> {
        let (vacancy, role, _) = self.vacancy(posting).await?;
        self.preview_for(vacancy, &role, vocabulary).await
    }

    /// Applies with the profile and a reply, whether or not the profile is published. An empty `reply.share` proves the
    /// skills that the job asks for. `seen` is that of the preview that the applicant agreed to.
    ///
    /// The application is stored first. While the employer is offline, a hub of either side keeps it, and
    /// [`Client::upkeep`](crate::Client::upkeep) fetches the answer or retries.
    ///
    /// # Errors
    /// [`Code::ALREADY_APPLIED`], [`Code::APPLICATION_CHANGED`], and as for [`Jobs::preview_application`].
    /// [`Code::APPLICATION_NEEDS_ADDRESS`] only while no node of the home runs, which would fetch the answer.
    pub async fn send_application(
        &self,
        posting: PublicKey,
        mut reply: Acceptance,
        seen: Option<Id>,
        vocabulary: &Vocabulary,
    ) -> Result<ApplicationRow, Error> {
        let (vacancy, role, hub) = self.vacancy(posting).await?;
        if crate::system::is_browser()
            || !self.client.admin().node_status().await?.is_some_and(|status| status.running)
        {
            self.require_address_for(&vacancy, !reply.contact.trim().is_empty()).await?;
        }
        if reply.share.is_empty() && !reply.bare {
            let showable = self.preview_for(vacancy.clone(), &role, vocabulary).await?.showable;
            reply.share = showable.iter().filter(|row| row.asked).map(|row| row.skill.to_string()).collect();
            reply.bare = reply.share.is_empty();
            if !reply.bare {
                self.client.privacy().require_choice(&vacancy.by.to_string()).await?;
            }
        }
        if let Some(hub) = hub {
            self.client.call(NoteNodeHub { node: vacancy.node.clone(), hub }).await?;
        }
        let queued = self.client.call(QueueApplication { vacancy, reply, seen }).await?;
        let mut attempt = Box::pin(self.attempt(posting));
        while tokio::time::timeout(FIRST_ATTEMPT, &mut attempt).await.is_err() {
            // A phone sends nothing in the background, so it finishes the upload of a large CV.
            let is_unsent = |row: &ApplicationRow| row.posting == posting && !row.at_hub;
            if !crate::system::is_browser() || !self.applications().await?.iter().any(is_unsent) {
                debug!("the employer's node has not answered yet");
                break;
            }
        }
        drop(attempt);
        Ok(self.applications().await?.into_iter().find(|row| row.posting == posting).unwrap_or(queued))
    }

    /// Refuses while no e-mail would tell the applicant of the answer, although her hub sends e-mails. A front end asks this
    /// for a person even while her node runs, since she will stop it. `has_contact` is whether the application states one.
    ///
    /// # Errors
    /// [`Code::APPLICATION_NEEDS_ADDRESS`], and as for [`Jobs::preview_application`].
    #[doc(hidden)]
    pub async fn require_address(&self, posting: PublicKey, has_contact: bool) -> Result<(), Error> {
        self.require_address_for(&self.vacancy(posting).await?.0, has_contact).await
    }

    async fn require_address_for(&self, vacancy: &Vacancy, has_contact: bool) -> Result<(), Error> {
        let hubs = self.client.hub();
        let mut used = self.client.call(ListMemberships {}).await?;
        used.retain(|one| one.is_used());
        let is_settled = !used.first().is_some_and(|first| first.offers_mail && !first.is_lost)
            || used.iter().any(|one| one.mail_confirmed || one.mail_stopped);
        // An address would tell the hub whose a discreet profile is.
        if is_settled || self.client.privacy().is_discreet().await? {
            return Ok(());
        }
        // An employer that her hub hosts writes to the contact in her application.
        if let Some(host) = &vacancy.terms.host
            && has_contact
            && hubs.uses_domain(host).await?
        {
            return Ok(());
        }
        let message =
            "your hub has no confirmed e-mail address of yours, so you would not hear of the answer";
        let hint = "nothing was sent: run `knack hub use HUB --mail ADDRESS`, then `knack hub confirm CODE`";
        Err(Error::new(Exit::Refused, message, hint).with_code(Code::APPLICATION_NEEDS_ADDRESS))
    }

    /// The home's applications, newest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn applications(&self) -> Result<Vec<ApplicationRow>, Error> {
        self.client.call(ListApplications { only_waiting: false }).await
    }

    /// Deletes an application that is waiting or was refused, and returns it. [`ApplicationRow::at_hub`] is then set if the hub
    /// was not reached, so that the employer may still get the profile, and of a [complete](ApplicationRow::complete) one all.
    ///
    /// # Errors
    /// [`Code::APPLICATION_NOT_WAITING`] when there is none, or it was sent.
    pub async fn cancel_application(&self, posting: PublicKey) -> Result<ApplicationRow, Error> {
        let sending = self.client.call(GetCompleteApplication(posting)).await?;
        // The employer may have it already.
        if sending.as_ref().is_some_and(|one| one.at_hub) {
            self.attempt(posting).await;
        }
        let waiting = self.client.call(GetApplication(posting)).await?;
        let mut row = self.client.call(CancelApplication(posting)).await?;
        let Some((node, apply)) = waiting.filter(|_| row.at_hub) else { return Ok(row) };
        let requests = match sending {
            Some(mut sending) => self.sealed_whole(&node, &mut sending).await?,
            None => vec![self.sealed(&node, Id::of(posting.as_bytes()), apply.to_request()).await?],
        };
        for request in &requests {
            row.at_hub = self.client.hub().retract(request).await.is_err();
            if row.at_hub {
                break;
            }
        }
        Ok(row)
    }

    /// The applicants to one of the home's postings, or to all, oldest first: those whose reply has arrived and is not erased.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn applicants(&self, posting: Option<PublicKey>) -> Result<Vec<Applicant>, Error> {
        self.client.call(ListApplicants { posting }).await
    }

    /// Attempts the waiting applications that are due.
    pub(crate) async fn applications_pass(
        self,
        pass: &mut Pass<'_>,
        retries: &mut Retries<PublicKey>,
    ) -> Result<(), Error> {
        let waiting = self.client.call(ListApplications { only_waiting: true }).await;
        let waiting = pass.or_retry(waiting);
        let due = retries.due(pass, waiting, |row| row.posting);
        for some in due.chunks(AT_ONCE) {
            join_all(some.iter().map(|row| self.attempt(row.posting))).await;
            some.iter().for_each(|row| retries.back_off(pass, row.posting, RETRY));
        }
        Ok(())
    }

    /// Both nodes take a repeated attempt for the same application, so one may be abandoned at any point.
    async fn attempt(&self, posting: PublicKey) {
        let attempt = async {
            let Some((node, apply)) = self.client.call(GetApplication(posting)).await? else {
                return Ok(());
            };
            let sent = match self.client.call(GetCompleteApplication(posting)).await? {
                Some(sending) => self.send_whole(&node, sending).await,
                None => self.send_stored(&node, &apply).await.map(|answer| (answer, false)),
            };
            let (answer, has_cv) = match sent {
                Ok((None, _)) => return Ok(()),
                Err(error) if error.code == Code::PEER_UNSUPPORTED => (None, false),
                sent => sent?,
            };
            self.client.call(SettleApplication { posting, summary: apply.summary.id(), answer, has_cv }).await
        };
        if let Err(error) = attempt.await {
            debug!(%error, "an application is not sent yet");
        }
    }

    /// The pseudonym signs it, which proves that the summary is the sender's.
    async fn sealed(&self, to: &NodeId, topic: Id, bytes: Vec<u8>) -> Result<NodeRequest, Error> {
        let (hubs, from) =
            (self.client.call(GetNodeHubs { node: to.clone() }).await?, self.client.home()?.keys()?.view);
        Ok(NodeRequest::new(to.clone(), hubs, from, topic, bytes))
    }

    /// A complete application, then the parts of its CV, which it takes.
    async fn sealed_whole(&self, to: &NodeId, sending: &mut Sending) -> Result<Vec<NodeRequest>, Error> {
        let (Sending { complete, cv, .. }, view) = (sending, self.client.home()?.keys()?.view);
        let topic = Id::of(complete.apply.posting.as_bytes());
        let mut requests = vec![self.sealed(to, topic, complete.to_request()).await?];
        let Some(cv) = cv.take() else { return Ok(requests) };
        let (file, chunks) =
            (cv.after(&complete.acceptance), cv.bytes.chunks(ATTACHMENT_PART_BYTES).enumerate());
        for part in chunks.filter_map(|(at, bytes)| file.part(at * ATTACHMENT_PART_BYTES, bytes.to_vec())) {
            let mut bytes = Signed::sign(part, &view).to_request();
            bytes.shrink_to_fit();
            let request = self.sealed(to, Id::of(&bytes), bytes).await?;
            requests.push(NodeRequest { is_quiet: true, ..request });
        }
        Ok(requests)
    }

    /// The employer's answer, `None` while it waits at a hub; and whether the employer has the CV.
    async fn send_whole(&self, to: &NodeId, mut sending: Sending) -> Result<(Option<Applied>, bool), Error> {
        let (hubs, mut requests) = (self.client.hub(), self.sealed_whole(to, &mut sending).await?);
        let Some((first, parts)) = requests.split_first_mut() else { return Ok((None, false)) };
        first.dial = dial_for(&sending.complete.apply);
        // Both are online then, so the node delivers the CV.
        let directly = async { Ok((hubs.ask_directly::<Complete>(first, Vec::new()).await?, false)) };
        let (answer, has_cv) =
            hubs.send(first, self.leave_whole(&sending, first, parts), directly).await?.unzip();
        Ok((answer, has_cv == Some(true)))
    }

    async fn leave_whole(
        &self,
        sending: &Sending,
        first: &NodeRequest,
        parts: &[NodeRequest],
    ) -> Result<Option<(Applied, bool)>, Error> {
        let hubs = self.client.hub();
        let note =
            async || drop(self.client.call(NoteApplicationAtHub(sending.complete.apply.posting)).await);
        let mut has_cv = false;
        if let Some((last, others)) = parts.split_last() {
            let is_new = hubs.leave_request(first).await?;
            for part in others.iter().filter(|_| is_new || !sending.at_hub) {
                hubs.leave_request(part).await?;
            }
            hubs.leave_request(last).await?;
            note().await;
            has_cv = hubs.await_answer::<Signed<Part>>(last, is_new).await.is_some();
        }
        Ok(hubs.ask_node::<Complete>(first, |_| true, note()).await?.map(|answer| (answer, has_cv)))
    }

    /// Sends an application that is stored without its acceptance, as by 0.6.0. `None` while it waits at a hub.
    async fn send_stored(&self, to: &NodeId, apply: &Apply) -> Result<Option<Applied>, Error> {
        let request = self.sealed(to, Id::of(apply.posting.as_bytes()), apply.to_request()).await?;
        let (hubs, request) = (self.client.hub(), NodeRequest { dial: dial_for(apply), ..request });
        // An inquiry that expired at the hub cannot be accepted, and the employer makes another.
        let is_final =
            |answer: &Applied| !matches!(answer, Applied::Inquiry(asked) if !is_in_time(asked.body()));
        let note = async { drop(self.client.call(NoteApplicationAtHub(apply.posting)).await) };
        let directly = hubs.ask_directly::<Apply>(&request, Vec::new());
        hubs.send(&request, hubs.ask_node::<Apply>(&request, is_final, note), directly).await
    }

    async fn vacancy(&self, posting: PublicKey) -> Result<(Vacancy, Role, Option<HubAddress>), Error> {
        let board = self.board_of_key(posting).await?;
        let job = board.job_by_key(posting).ok_or_else(closed)?;
        let details = board.details(job.notice);
        let terms = details.application_terms().filter(|_| job.notice.vouched && !job.notice.own);
        let (node, terms) = terms.ok_or_else(|| {
            let hint = "write the application with --out FILE, and submit it as the posting says";
            Error::new(Exit::Refused, "this posting takes no application from you through the network", hint)
                .with_code(Code::POSTING_EXTERNAL)
        })?;
        let (title, by, hub) = (job.role.title().to_owned(), job.notice.by.clone(), details.hub());
        let offer = job_of_posting(job.role, &details);
        Ok((
            Vacancy { posting, title, by, organisation: details.organisation, node, terms, offer },
            job.role.clone(),
            hub,
        ))
    }

    async fn preview_for(
        &self,
        vacancy: Vacancy,
        role: &Role,
        vocabulary: &Vocabulary,
    ) -> Result<ApplicationPreview, Error> {
        let mut preview = self.client.call(PreviewApplication(vacancy)).await?;
        for row in &mut preview.showable {
            row.asked = is_asked_for(&row.skill, role, vocabulary);
        }
        Ok(preview)
    }
}

/// A member's address stays hidden from the employer.
fn dial_for(apply: &Apply) -> Dial {
    if is_of_member(apply.summary.body()) { Dial::WithoutHub } else { Dial::Fallback }
}

fn is_asked_for(skill: &SkillId, role: &Role, vocabulary: &Vocabulary) -> bool {
    let held = [Holding { skill: skill.clone(), level: Level::MAX, tier: Tier::Issuer }];
    let coverage = Coverage::new(&held, vocabulary);
    role.must()
        .iter()
        .chain(role.nice())
        .any(|need| coverage.credits(need.any_of()).any(|one| one.can_meet()))
}
