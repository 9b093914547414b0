//! Enrolling in a posted course, and collecting its certificate once the school has recorded a pass.

use std::time::Duration;

use knackmesh_protocol::{
    enrolment::{Enrol, Progress},
    id::Id,
    key::PublicKey,
    pickup::{CollectionCode, Secret},
    request::TypedRequest,
};
use tokio::time::timeout;
use tracing::debug;

use super::{Board, Jobs, NoticeRow};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{GetNodeHubs, NoteNodeHub},
        issuer::pickup::CollectionState,
        jobs::{
            AddEnrolment, ListEnrolments,
            enrolments::{ChangeEnrolment, Enrolment, EnrolmentState},
        },
        publication::GetPublication,
    },
    backoff::Backoff,
    clock::now,
    duties::{Pass, Retries},
    hub::outbox::{Dial, NodeRequest},
    inconsistent,
};

/// How long the caller waits for the school before the enrolment is left to the duty.
const FIRST_ATTEMPT: Duration = Duration::from_secs(4);
const RETRY: Backoff = Backoff::seconds(3, 10 * 60).with_percent(110);

impl Board {
    /// The key of a course that the owner can enrol in.
    #[doc(hidden)]
    pub fn enrolment_key(&self, notice: &NoticeRow) -> Option<PublicKey> {
        let details = self.details(notice);
        let is_open = details.takes_enrolments && details.node.is_some() && notice.vouched && !notice.own;
        self.key(notice).filter(|_| is_open && !notice.content.is_role())
    }
}

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// Enrols in a posted course. With `publishes`, its certificate is added to the published profile when it arrives.
    #[doc(hidden)]
    pub async fn enrol(
        &self,
        course: PublicKey,
        name: String,
        email: String,
        publishes: bool,
    ) -> Result<(), Error> {
        let board = self.board_of_key(course).await?;
        let notice = board.notices.iter().find(|notice| board.enrolment_key(notice) == Some(course));
        let notice = notice.ok_or_else(|| {
            Error::new(Exit::Refused, "this course takes no enrolments", "ask the school")
                .with_code(Code::COURSE_CLOSED)
        })?;
        let details = board.details(notice);
        let node = details.node.clone().ok_or_else(inconsistent)?;
        if let Some(hub) = details.hub() {
            self.client.call(NoteNodeHub { node: node.clone(), hub }).await?;
        }
        let enrolment = Enrolment {
            request: Enrol::new(course, name, email, now()),
            title: notice.content.title().to_owned(),
            school: notice.by.clone(),
            school_name: details.organisation,
            node,
            state: EnrolmentState::Sent,
            publishes,
            collection: None,
        };
        self.client.call(AddEnrolment(enrolment)).await?;
        self.attempt_enrolment(course).await
    }

    /// The same for a screen: whether a certificate is published is read from the present publication.
    #[doc(hidden)]
    pub async fn current_enrolments(&self) -> Result<Vec<Enrolment>, Error> {
        use EnrolmentState::{Certified, Published};
        let mut all = self.client.call(ListEnrolments {}).await?;
        if !all.iter().any(|one| [Certified, Published].contains(&one.state)) {
            return Ok(all);
        }
        let wallet = self.client.wallet();
        let (published, collections) =
            (self.client.call(GetPublication).await?.published, wallet.collections().await?);
        for one in all.iter_mut().filter(|one| [Certified, Published].contains(&one.state)) {
            let Some(content) = &published else {
                one.state = Certified;
                continue;
            };
            let collection = collections.iter().find(|known| Some(&known.id) == one.collection.as_ref());
            let Some(id) = collection.and_then(|known| known.credential.as_ref()) else { continue };
            let Some(certificate) = wallet.kept(id).await? else {
                continue;
            };
            let skills =
                certificate.skills().into_iter().map(|one| one.skill).chain(certificate.name_claim());
            let mut issuers = skills.filter_map(|skill| Some(&content.claim(&skill)?.backing()?.issuer));
            if issuers.any(|issuer| Some(issuer) == certificate.issuer_did()) {
                one.state = Published;
            }
        }
        Ok(all)
    }

    /// Cancels an enrolment that has no result, and forgets any other.
    #[doc(hidden)]
    pub async fn end_enrolment(&self, course: PublicKey) -> Result<(), Error> {
        let Some(mut one) = self.enrolment(course).await? else { return Ok(()) };
        let from = std::mem::replace(&mut one.state, EnrolmentState::Cancelling);
        (one.request.cancels, one.request.name, one.request.email) = (true, String::new(), String::new());
        self.client.call(ChangeEnrolment { course, from, to: from.is_open().then_some(one) }).await?;
        self.attempt_enrolment(course).await
    }

    async fn enrolment(&self, course: PublicKey) -> Result<Option<Enrolment>, Error> {
        Ok(self.client.call(ListEnrolments {}).await?.into_iter().find(|one| one.request.course == course))
    }

    async fn attempt_enrolment(&self, course: PublicKey) -> Result<(), Error> {
        if let Some(one) = self.enrolment(course).await?.filter(|one| one.state.is_open())
            && !matches!(timeout(FIRST_ATTEMPT, self.advance_enrolment(one)).await, Ok(Ok(_)))
        {
            debug!("the school has not answered yet");
        }
        Ok(())
    }

    /// Asks the schools for results, and collects and publishes certificates.
    pub(crate) async fn enrolments_pass(
        self,
        pass: &mut Pass<'_>,
        retries: &mut Retries<PublicKey>,
    ) -> Result<(), Error> {
        let (open, mut all): (Vec<_>, Vec<_>) =
            self.client.call(ListEnrolments {}).await?.into_iter().partition(|one| one.state.is_open());
        // These wait for their collection, whose end wakes the duty.
        all.retain(|one| one.state == EnrolmentState::Passed);
        all.extend(retries.due(pass, open, |one| one.request.course));
        for mut one in all {
            let (course, is_open) = (one.request.course, one.state.is_open());
            loop {
                match self.advance_enrolment(one).await {
                    Ok(Some(next)) => one = next,
                    Ok(None) => break,
                    Err(error) if pass.repeats() && !is_open => break pass.problems.push(error),
                    Err(error) => break debug!(%error, "an enrolment is tried again later"),
                }
            }
            if is_open {
                retries.back_off(pass, course, RETRY);
            }
        }
        Ok(())
    }

    /// Takes one step, and returns the enrolment if it has come to a later state.
    async fn advance_enrolment(&self, mut one: Enrolment) -> Result<Option<Enrolment>, Error> {
        use EnrolmentState::{Cancelling, Closed, Enrolled, Failed, Passed, Sent};
        let (course, from) = (one.request.course, one.state);
        let next = match from {
            Sent | Enrolled => match self.ask_school(&one).await? {
                Some(Progress::Enrolled) if from == Sent => Some(Enrolled),
                Some(Progress::Passed(secret)) => {
                    one.collection = Some(self.collect_for(&one, secret).await?);
                    Some(Passed)
                }
                Some(Progress::Failed) => Some(Failed),
                Some(Progress::Closed) => Some(Closed),
                _ => return Ok(None),
            },
            Cancelling if self.ask_school(&one).await? == Some(Progress::Closed) => None,
            Passed => match self.certified(&one).await? {
                Some(state) => Some(state),
                None => return Ok(None),
            },
            _ => return Ok(None),
        };
        let to = next.map(|state| Enrolment { state, ..one });
        self.client.call(ChangeEnrolment { course, from, to: to.clone() }).await?;
        Ok(to)
    }

    /// The school's answer; `None` while the request waits at a hub.
    async fn ask_school(&self, one: &Enrolment) -> Result<Option<Progress>, Error> {
        let (hubs, root) = (self.client.hub(), self.client.home()?.keys()?.root);
        // The hub sees the topic, which must not name the course.
        let context = [root.seed().as_slice(), one.request.course.as_bytes()].concat();
        let topic = Id(blake3::derive_key("knackmesh/1 enrolment topic", &context));
        let (of_school, bytes) =
            (self.client.call(GetNodeHubs { node: one.node.clone() }).await?, one.request.to_request());
        let is_quiet = one.state == EnrolmentState::Enrolled;
        let dial = if hubs.is_member().await? { Dial::Never } else { Dial::Fallback };
        let request = NodeRequest {
            is_quiet,
            dial,
            ..NodeRequest::new(one.node.clone(), of_school, root, topic, bytes)
        };
        let is_news = |answer: &Progress| {
            *answer != Progress::Unavailable && !(is_quiet && *answer == Progress::Enrolled)
        };
        let through_hub = hubs.ask_node::<Enrol>(&request, is_news, async {});
        hubs.send(&request, through_hub, hubs.ask_directly::<Enrol>(&request, Vec::new())).await
    }

    /// Begins to collect a certificate, unless the school's e-mail was first. Returns the id of the collection.
    async fn collect_for(&self, one: &Enrolment, secret: Secret) -> Result<String, Error> {
        let (wallet, id) = (self.client.wallet(), secret.id().short());
        if wallet.collections().await?.iter().all(|known| known.id != id) {
            let code = one.node.key().and_then(|node| CollectionCode::new(node, &[], secret));
            let (code, waiting) =
                wallet.expect_collection(&code.ok_or_else(inconsistent)?.to_string()).await?;
            wallet.try_collecting(&code, waiting).await?;
        }
        Ok(id)
    }

    /// The state once the collection has ended. A refused one has its own notice.
    async fn certified(&self, one: &Enrolment) -> Result<Option<EnrolmentState>, Error> {
        let wallet = self.client.wallet();
        let collection =
            wallet.collections().await?.into_iter().find(|known| Some(&known.id) == one.collection.as_ref());
        if collection
            .as_ref()
            .is_some_and(|known| matches!(known.state, CollectionState::Waiting | CollectionState::NeedsCode))
        {
            return Ok(None);
        }
        let Some(id) = collection.and_then(|known| known.credential) else {
            return Ok(Some(EnrolmentState::Closed));
        };
        let credential = wallet.kept(&id).await?;
        let is_published = match credential.filter(|_| one.publishes) {
            Some(credential) => self.client.publication().add_certificate(&credential).await?,
            None => false,
        };
        Ok(Some(if is_published { EnrolmentState::Published } else { EnrolmentState::Certified }))
    }
}
