//! Sending applications, and listing those that arrived.

use std::{collections::BTreeMap, time::Duration};

use futures::future::join_all;
use knackmesh_protocol::{
    growth::{Coverage, Holding},
    id::Id,
    key::PublicKey,
    role::Role,
    skill::{Level, SkillId, Tier},
    vocabulary::Vocabulary,
};
use tokio::time::Instant;
use tracing::debug;

use super::{Applicant, ApplicationPreview, ApplicationRow, Jobs, postings::closed};
use crate::api::{
    Code, Error, Exit,
    inquiry::details::Acceptance,
    jobs::applications::{
        CancelApplication, GetApplication, ListApplicants, ListApplications, PreviewApplication,
        QueueApplication, SettleApplication, Vacancy,
    },
};

/// How long the caller waits for the employer's node before the application is left to the retries.
const FIRST_ATTEMPT: Duration = Duration::from_secs(4);
/// The pause after a failed attempt doubles from the first to the second.
const RETRY: (Duration, Duration) = (Duration::from_secs(3), Duration::from_secs(120));
/// Applications that are on their way at once.
const AT_ONCE: usize = 8;

impl Jobs<'_> {
    /// What an application to a posting would give, and on which terms.
    ///
    /// # Errors
    /// [`Code::POSTING_CLOSED`]; [`Code::POSTING_EXTERNAL`] for a posting that takes no applications through the
    /// network; when the profile is empty.
    pub async fn preview_application(
        &self,
        posting: PublicKey,
        vocabulary: &Vocabulary,
    ) -> Result<ApplicationPreview, Error> {
        let (vacancy, role) = self.vacancy(posting).await?;
        self.preview_for(vacancy, &role, vocabulary).await
    }

    /// Applies with the profile and a reply, whether or not the profile is published. An empty `reply.share` proves the
    /// skills that the job asks for. `seen` is that of the preview that the applicant agreed to.
    ///
    /// The application is stored first. While the employer is offline, [`Client::upkeep`](crate::Client::upkeep) retries it.
    ///
    /// # Errors
    /// [`Code::ALREADY_APPLIED`], [`Code::APPLICATION_CHANGED`], and as for [`Jobs::preview_application`].
    pub async fn send_application(
        &self,
        posting: PublicKey,
        mut reply: Acceptance,
        seen: Option<Id>,
        vocabulary: &Vocabulary,
    ) -> Result<ApplicationRow, Error> {
        let (vacancy, role) = self.vacancy(posting).await?;
        if reply.share.is_empty() && !reply.bare {
            let showable = self.preview_for(vacancy.clone(), &role, vocabulary).await?.showable;
            reply.share = showable.iter().filter(|row| row.asked).map(|row| row.skill.to_string()).collect();
            reply.bare = reply.share.is_empty();
        }
        let queued = self.client.call(&QueueApplication { vacancy, reply, seen }).await?;
        if tokio::time::timeout(FIRST_ATTEMPT, self.attempt(posting)).await.is_err() {
            debug!("the employer's node has not answered yet");
        }
        Ok(self.applications().await?.into_iter().find(|row| row.posting == posting).unwrap_or(queued))
    }

    /// The home's applications, newest first. One whose conversation has ended is not among them.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn applications(&self) -> Result<Vec<ApplicationRow>, Error> {
        self.client.call_if_known(&ListApplications { only_waiting: false }).await
    }

    /// Deletes an application that is waiting or was refused, and returns it.
    ///
    /// # Errors
    /// [`Code::APPLICATION_NOT_WAITING`] when there is none, or it was sent.
    pub async fn cancel_application(&self, posting: PublicKey) -> Result<ApplicationRow, Error> {
        self.client.call(&CancelApplication(posting)).await
    }

    /// The applicants to one of the home's postings, or to all, oldest first: those whose reply has arrived and is not erased.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn applicants(&self, posting: Option<PublicKey>) -> Result<Vec<Applicant>, Error> {
        self.client.call(&ListApplicants { posting }).await
    }

    /// Retries waiting applications for as long as it is polled.
    pub(crate) async fn deliver_applications(self) {
        let mut retries = BTreeMap::<PublicKey, (Instant, Duration)>::new();
        loop {
            let waiting =
                self.client.call(&ListApplications { only_waiting: true }).await.unwrap_or_else(|error| {
                    debug!(%error, "waiting applications were not read");
                    Vec::new()
                });
            retries.retain(|posting, _| waiting.iter().any(|row| row.posting == *posting));
            let is_due =
                |posting: &PublicKey| retries.get(posting).is_none_or(|(at, _)| *at <= Instant::now());
            let due: Vec<PublicKey> =
                waiting.iter().map(|row| row.posting).filter(is_due).take(AT_ONCE).collect();
            join_all(due.iter().map(|posting| self.attempt(*posting))).await;
            for posting in due {
                let pause = retries.get(&posting).map_or(RETRY.0, |(_, pause)| RETRY.1.min(2 * *pause));
                retries.insert(posting, (Instant::now() + pause, pause));
            }
            tokio::time::sleep(RETRY.0).await;
        }
    }

    /// Both nodes take a repeated attempt for the same application, so one may be abandoned at any point.
    async fn attempt(&self, posting: PublicKey) {
        let attempt = async {
            let Some((node, apply)) = self.client.call(&GetApplication(posting)).await? else {
                return Ok(());
            };
            // The employer takes an application only from the node that its summary names.
            let sender = apply.summary.body().reach().node();
            let answer = match self.client.hub().forward_as(sender, node, &apply).await {
                Ok(answer) => Some(answer),
                Err(error) if error.code == Code::PEER_OUTDATED => None,
                Err(error) => return Err(error),
            };
            self.client.call(&SettleApplication { posting, summary: apply.summary.id(), answer }).await
        };
        if let Err(error) = attempt.await {
            debug!(%error, "an application is not sent yet");
        }
    }

    async fn vacancy(&self, posting: PublicKey) -> Result<(Vacancy, Role), Error> {
        let board = self.board_of_key(posting).await?;
        let job = board.job_by_key(posting).ok_or_else(closed)?;
        let details = board.details(job.notice);
        let terms = details.application_terms().filter(|_| job.notice.vouched && !job.notice.own);
        let (node, terms) = terms.ok_or_else(|| {
            let hint = "write the application with --out FILE, and submit it as the posting says";
            Error::new(Exit::Refused, "this posting takes no application from you through the network", hint)
                .with_code(Code::POSTING_EXTERNAL)
        })?;
        let (title, by) = (job.role.title().to_owned(), job.notice.by.clone());
        Ok((
            Vacancy { posting, title, by, organisation: details.organisation, node, terms },
            job.role.clone(),
        ))
    }

    async fn preview_for(
        &self,
        vacancy: Vacancy,
        role: &Role,
        vocabulary: &Vocabulary,
    ) -> Result<ApplicationPreview, Error> {
        let mut preview = self.client.call(&PreviewApplication(vacancy)).await?;
        for row in &mut preview.showable {
            row.asked = is_asked_for(&row.skill, role, vocabulary);
        }
        Ok(preview)
    }
}

fn is_asked_for(skill: &SkillId, role: &Role, vocabulary: &Vocabulary) -> bool {
    let held = [Holding { skill: skill.clone(), level: Level::MAX, tier: Tier::Issuer }];
    let coverage = Coverage::new(&held, vocabulary);
    role.must()
        .iter()
        .chain(role.nice())
        .any(|need| coverage.credits(need.any_of()).any(|one| one.can_meet()))
}
