//! Sending applications, and listing those that arrived.

use std::{
    sync::{Mutex, PoisonError},
    time::Duration,
};

use futures::future::join_all;
use knackmesh_protocol::{
    application::{Applied, Apply, Complete, is_of_member},
    follow_up::Part,
    id::Id,
    key::PublicKey,
    limits::ATTACHMENT_PART_BYTES,
    request::TypedRequest,
    signed::Signed,
    vocabulary::Vocabulary,
};
use tracing::debug;

use super::{Applicant, ApplicationPreview, ApplicationRow, Jobs, postings::closed};
use crate::{
    Client, Connection,
    api::{
        Code, Error, Exit,
        inquiry::details::Acceptance,
        jobs::{
            CancelApplication, GetAdvertised, ListApplicants, ListApplications, PrepareApplication,
            PreviewApplication, QueueApplication, RecordAttempt,
            applications::{
                Advertised, Outgoing, ProveAsked, Sending, SettleApplication, Vacancy, is_asked_for,
                is_in_time,
            },
            selection::Selection,
        },
    },
    backoff::Backoff,
    duties::{Pass, Retries},
    hub::outbox::{Dial, NodeRequest},
    privacy::require_no_caution,
    system::is_browser,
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
        let (vacancy, Advertised { role, .. }) = self.vacancy(posting).await?;
        let mut preview = self.client.call(PreviewApplication(vacancy)).await?;
        for row in &mut preview.showable {
            row.asked = is_asked_for(&row.skill, &role, vocabulary);
        }
        Ok(preview)
    }

    /// Applies with the profile and a reply, whether or not the profile is published. An empty `reply.share` proves the
    /// skills that the job asks for. `seen` is that of the preview that the applicant agreed to.
    ///
    /// The application is stored first. While the employer is offline, a hub of either side keeps it, and
    /// [`Client::upkeep`](crate::Client::upkeep) fetches the answer or retries.
    ///
    /// # Errors
    /// [`Code::ALREADY_APPLIED`], [`Code::APPLICATION_CHANGED`], [`Code::HOST_WOULD_KNOW`], and as for [`Jobs::preview_application`].
    /// [`Code::APPLICATION_NEEDS_ADDRESS`] only while no node of the home runs, which would fetch the answer.
    pub async fn send_application(
        &self,
        posting: PublicKey,
        reply: Acceptance,
        seen: Option<Id>,
    ) -> Result<ApplicationRow, Error> {
        let (vacancy, advertised) = self.vacancy(posting).await?;
        if advertised.is_discreet && !reply.host_may_know {
            self.client.privacy().require_unexposed(vacancy.terms.host.as_deref()).await?;
        }
        if let Err(refusal) = require_address(&vacancy, &advertised, !reply.contact.trim().is_empty())
            && !self.fetches_answers().await?
        {
            return Err(refusal);
        }
        let (Advertised { role, hub, is_discreet, .. }, mut proves) = (advertised, None);
        if reply.share.is_empty() && !reply.bare {
            let caution = self.client.privacy().caution_as(is_discreet, &vacancy.by.to_string()).await?;
            proves = Some(ProveAsked { role, objection: require_no_caution(caution).err() });
        }
        let (queued, outgoing) =
            self.client.call(QueueApplication { vacancy, reply, seen, hub, proves }).await?;
        let Some(outgoing) = outgoing else { return Ok(queued) };
        let attempt = Attempt::new(self.client, &outgoing);
        let mut sending = Box::pin(attempt.run(outgoing));
        while tokio::time::timeout(FIRST_ATTEMPT, &mut sending).await.is_err() {
            // A phone sends nothing in the background, so it finishes the upload of a large CV.
            if !is_browser() || attempt.recorded().is_some() {
                debug!("the employer's node has not answered yet");
                break;
            }
        }
        drop(sending);
        if attempt.recorded().is_none() {
            attempt.record(false, None).await;
        }
        Ok(attempt.recorded().unwrap_or(queued))
    }

    /// Whether a node of the home runs in the background.
    async fn fetches_answers(&self) -> Result<bool, Error> {
        Ok(!is_browser()
            && (matches!(self.client.connection, Connection::Node(_))
                || self.client.admin().node_status().await?.is_some_and(|status| status.running)))
    }

    /// Refuses while no e-mail would tell the applicant of the answer, although her hub sends e-mails. A front end asks this
    /// for a person even while her node runs, since she will stop it. `has_contact` is whether the application states one.
    ///
    /// # Errors
    /// [`Code::APPLICATION_NEEDS_ADDRESS`], and as for [`Jobs::preview_application`].
    #[doc(hidden)]
    pub async fn require_address(&self, posting: PublicKey, has_contact: bool) -> Result<(), Error> {
        let (vacancy, advertised) = self.vacancy(posting).await?;
        require_address(&vacancy, &advertised, has_contact)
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
        let mut waiting = self.client.call(PrepareApplication(posting)).await?;
        // The employer may have it already.
        if let Some(outgoing) = waiting.take_if(|one| one.at_hub && one.sending.is_some()) {
            Attempt::new(self.client, &outgoing).run(outgoing).await;
            waiting = self.client.call(PrepareApplication(posting)).await?;
        }
        let mut row = self.client.call(CancelApplication(posting)).await?;
        let Some(mut outgoing) = waiting.filter(|_| row.at_hub) else { return Ok(row) };
        let requests = requests_of(self.client, &mut outgoing)?;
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

    async fn attempt(&self, posting: PublicKey) {
        match self.client.call(PrepareApplication(posting)).await {
            Ok(Some(outgoing)) => Attempt::new(self.client, &outgoing).run(outgoing).await,
            Ok(None) => {}
            Err(error) => debug!(%error, "an application is not sent yet"),
        }
    }

    async fn vacancy(&self, posting: PublicKey) -> Result<(Vacancy, Advertised), Error> {
        if self.client.is_home_missing() {
            return Err(closed());
        }
        self.client.hub().fetch_postings_for(&Selection::Key(posting)).await?;
        let mut advertised = self.client.call(GetAdvertised { posting }).await?.ok_or_else(closed)?;
        let vacancy = advertised.vacancy.take().ok_or_else(|| {
            let hint = match &advertised.page {
                Some(page) => format!("apply at {page}"),
                None => "write the application with --out FILE, and submit it as the posting says".to_owned(),
            };
            Error::new(Exit::Refused, "this posting takes no application from you through the network", hint)
                .with_code(Code::POSTING_EXTERNAL)
        })?;
        // A phone learns only now whether its hub's partners have barred the employer.
        self.client.associations().look_up(vec![vacancy.by.clone()]).await;
        Ok((vacancy, advertised))
    }
}

/// One attempt to send a stored application. Both nodes take a repeated one, so it may be abandoned at any point.
struct Attempt {
    client: Client,
    posting: PublicKey,
    /// The application after the last outcome that was recorded.
    recorded: Mutex<Option<ApplicationRow>>,
}

impl Attempt {
    fn new(client: &Client, outgoing: &Outgoing) -> Attempt {
        let client = client.on_errand(outgoing.own_hubs.clone());
        Attempt { client, posting: outgoing.apply.posting, recorded: Mutex::default() }
    }

    fn recorded(&self) -> Option<ApplicationRow> {
        self.recorded.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    async fn run(&self, outgoing: Outgoing) {
        let (posting, summary) = (self.posting, outgoing.apply.summary.id());
        let (answer, has_cv) = match Box::pin(self.send(outgoing)).await {
            Ok(Some((answer, has_cv))) => (Some(answer), has_cv),
            Err(error) if error.code == Code::PEER_UNSUPPORTED => (None, false),
            unanswered => {
                if let Err(error) = unanswered {
                    debug!(%error, "an application is not sent yet");
                }
                if self.recorded().is_none() {
                    self.record(false, None).await;
                }
                return;
            }
        };
        self.record(false, Some(SettleApplication { posting, summary, answer, has_cv })).await;
    }

    /// A failure leaves the application to the next attempt.
    async fn record(&self, at_hub: bool, answer: Option<SettleApplication>) {
        let (posting, notes) = (self.posting, self.client.hub().take_notes());
        match self.client.call(RecordAttempt { posting, at_hub, answer, notes }).await {
            Ok(row) => *self.recorded.lock().unwrap_or_else(PoisonError::into_inner) = row,
            Err(error) => debug!(%error, "what came of an application was not saved"),
        }
    }

    /// It is recorded before the answer is awaited, so that cancelling takes it back from the hub.
    async fn note_at_hub(&self) {
        if self.recorded().is_none() {
            self.record(true, None).await;
        }
    }

    /// The employer's answer, and whether the employer has the CV; `None` while it waits at a hub.
    async fn send(&self, mut outgoing: Outgoing) -> Result<Option<(Applied, bool)>, Error> {
        let (hubs, mut requests) = (self.client.hub(), requests_of(&self.client, &mut outgoing)?);
        let Some((first, parts)) = requests.split_first_mut() else { return Ok(None) };
        first.dial = dial_for(&outgoing.apply);
        if outgoing.sending.is_none() {
            return Ok(Box::pin(self.send_stored(first)).await?.map(|answer| (answer, false)));
        }
        // Both are online then, so the node delivers the CV.
        let directly = async { Ok((hubs.ask_directly::<Complete>(first, Vec::new()).await?, false)) };
        hubs.send(first, self.leave_whole(first, parts, outgoing.at_hub), directly).await
    }

    async fn leave_whole(
        &self,
        first: &NodeRequest,
        parts: &[NodeRequest],
        was_at_hub: bool,
    ) -> Result<Option<(Applied, bool)>, Error> {
        let (hubs, mut has_cv) = (self.client.hub(), false);
        if let Some((last, others)) = parts.split_last() {
            let is_new = hubs.leave_request(first).await?;
            for part in others.iter().filter(|_| is_new || !was_at_hub) {
                hubs.leave_request(part).await?;
            }
            hubs.leave_request(last).await?;
            self.note_at_hub().await;
            has_cv = hubs.await_answer::<Signed<Part>>(last, is_new).await.is_some();
        }
        Ok(hubs
            .ask_node::<Complete>(first, |_| true, self.note_at_hub())
            .await?
            .map(|answer| (answer, has_cv)))
    }

    /// Sends an application that is stored without its acceptance, as by 0.6.0.
    async fn send_stored(&self, request: &NodeRequest) -> Result<Option<Applied>, Error> {
        let hubs = self.client.hub();
        // An inquiry that expired at the hub cannot be accepted, and the employer makes another.
        let is_final =
            |answer: &Applied| !matches!(answer, Applied::Inquiry(asked) if !is_in_time(asked.body()));
        let directly = hubs.ask_directly::<Apply>(request, Vec::new());
        hubs.send(request, hubs.ask_node::<Apply>(request, is_final, self.note_at_hub()), directly).await
    }
}

/// An application, then the parts of its CV, which this takes. The pseudonym signs them, which proves that the summary is the
/// sender's.
fn requests_of(client: &Client, outgoing: &mut Outgoing) -> Result<Vec<NodeRequest>, Error> {
    let (Outgoing { node, hubs, apply, sending, .. }, view) = (outgoing, client.home()?.keys()?.view);
    let sealed =
        |topic: Id, bytes: Vec<u8>| NodeRequest::new(node.clone(), hubs.clone(), view.clone(), topic, bytes);
    let topic = Id::of(apply.posting.as_bytes());
    let Some(Sending { complete, cv }) = sending else { return Ok(vec![sealed(topic, apply.to_request())]) };
    let mut requests = vec![sealed(topic, complete.to_request())];
    let Some(cv) = cv.take() else { return Ok(requests) };
    let (file, chunks) = (cv.after(&complete.acceptance), cv.bytes.chunks(ATTACHMENT_PART_BYTES).enumerate());
    for part in chunks.filter_map(|(at, bytes)| file.part(at * ATTACHMENT_PART_BYTES, bytes.to_vec())) {
        let mut bytes = Signed::sign(part, &view).to_request();
        bytes.shrink_to_fit();
        requests.push(NodeRequest { is_quiet: true, ..sealed(Id::of(&bytes), bytes) });
    }
    Ok(requests)
}

fn require_address(vacancy: &Vacancy, advertised: &Advertised, has_contact: bool) -> Result<(), Error> {
    let used = Vec::from_iter(advertised.own_hubs.memberships.iter().filter(|one| one.is_used()));
    let is_settled = !used.first().is_some_and(|first| first.offers_mail && !first.is_lost)
        || used.iter().any(|one| one.mail_confirmed || one.mail_stopped);
    // An employer that her hub hosts writes to the contact in her application.
    let is_hosted_there = vacancy.terms.host.as_deref().is_some_and(|host| {
        used.iter().any(|one| one.hub.url.as_deref().and_then(crate::hub_settings::domain_of) == Some(host))
    });
    // An address would tell the hub whose a discreet profile is.
    if is_settled || advertised.is_discreet || (has_contact && is_hosted_there) {
        return Ok(());
    }
    let message = "your hub has no confirmed e-mail address of yours, so you would not hear of the answer";
    let hint = "nothing was sent: run `knack hub use HUB --mail ADDRESS`, then `knack hub confirm CODE`";
    Err(Error::new(Exit::Refused, message, hint).with_code(Code::APPLICATION_NEEDS_ADDRESS))
}

/// A member's address stays hidden from the employer.
fn dial_for(apply: &Apply) -> Dial {
    if is_of_member(apply.summary.body()) { Dial::WithoutHub } else { Dial::Fallback }
}
