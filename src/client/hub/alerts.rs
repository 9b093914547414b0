//! Job alerts: a member's choice, and her hub's weekly e-mail.
//!
//! Only the hub keeps an alert, so the link in an e-mail can end it while she is away.

use knackmesh_protocol::{
    hub::{
        alerts::{Alert, Digest, DigestJob, JobRequest},
        request::{Action, Response},
    },
    limits::ALERT_WORDS_BYTES_MAX,
    place::{Town, Within},
    vault::APP_PATH,
};

use super::{Hubs, mail_texts::Composer, transport::unexpected};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            ListDueAlerts, ListMemberships, ReadAdverts, SettleAlert,
            membership::Membership,
            site::{JOBS_PATH, job_code},
        },
        jobs::{alerts::STOP_ALERT_PATH, selection::JobFilter},
        place::GetPlace,
    },
    duties::Pass,
    language::{Language, Translate},
    mail_layout::{MailLayout, MailLink},
};

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// The job alert that the home's first hub keeps.
    ///
    /// # Errors
    /// [`Code::HUB_UNSUPPORTED`] from a hub without job alerts; when the hub is not reached.
    pub async fn job_alert(&self) -> Result<Option<Alert>, Error> {
        if !self.is_member().await? {
            return Ok(None);
        }
        match self.ask_about_alert(JobRequest::Alert).await? {
            Response::Alert(alert) if alert.is_legal() => Ok(Some(alert)),
            Response::Absent => Ok(None),
            _ => Err(unexpected()),
        }
    }

    /// Asks that hub for a weekly e-mail about new jobs, in place of any earlier alert.
    ///
    /// # Errors
    /// For words that are no search; without a confirmed e-mail address; without words while no profile is published; as for [`Hubs::end_job_alert`].
    pub async fn set_job_alert(&self, alert: &Alert) -> Result<(), Error> {
        if !alert.is_legal() {
            let message = format!(
                "an alert has at most {ALERT_WORDS_BYTES_MAX} bytes of words, and {} km",
                Within::KM_MAX
            );
            return Err(Error::new(Exit::Usage, message, "ask for less"));
        }
        JobFilter::checked(&alert.words)?;
        if !self.alerting_hub().await?.mail_confirmed {
            let hint = "name one: `knack hub use HUB --mail ADDRESS`";
            return Err(Error::new(Exit::Usage, "your hub has no confirmed e-mail address of yours", hint));
        }
        if alert.words.is_empty() && self.client.admin().status().await?.published_until.is_none() {
            let hint = "name words of a job title, or publish your profile";
            return Err(Error::new(Exit::Usage, "your hub has no profile to match jobs with", hint));
        }
        self.ask_about_alert(JobRequest::Subscribe(alert.clone())).await.map(drop)
    }

    /// Ends the job alert. Other e-mails go on.
    ///
    /// # Errors
    /// [`Code::HUB_NONE`], and as for [`Hubs::job_alert`].
    pub async fn end_job_alert(&self) -> Result<(), Error> {
        self.ask_about_alert(JobRequest::Unsubscribe).await.map(drop)
    }

    /// An alert whose distance is by default the owner's travel distance unless she would move, or the usual one around a
    /// named town.
    #[doc(hidden)]
    pub async fn draft_job_alert(
        &self,
        words: &str,
        town: Option<Town>,
        km: Option<u32>,
    ) -> Result<Alert, Error> {
        let travel_km = self.client.call(GetPlace).await?.travel_km.map(|km| km.min(Within::KM_MAX));
        let would_move = self.client.call(crate::api::publication::GetParticulars {}).await?.would_move;
        let km = km.or(travel_km.filter(|_| !would_move)).or(town.map(|_| Within::KM_DEFAULT));
        Ok(Alert::new(words, town.map(Town::id), km.filter(|_| town.is_some() || words.trim().is_empty())))
    }

    /// At the hub: settles the due alerts. Each is a call of its own, so that requests are answered between them.
    pub(crate) async fn alerts_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        loop {
            let due = self.client.call(ListDueAlerts {}).await?;
            if due.members.is_empty() {
                pass.again_at(due.next);
                return Ok(());
            }
            while !self.client.call(ReadAdverts {}).await? {}
            for (member, language) in due.members {
                let language = Language::of_tag(&language).unwrap_or_default();
                let endings = pass.or_retry(self.client.lifetimes().lines_for_member(member, language).await);
                self.client.call(SettleAlert { member, endings }).await?;
            }
        }
    }

    async fn alerting_hub(&self) -> Result<Membership, Error> {
        self.client.call(ListMemberships {}).await?.into_iter().find(Membership::is_used).ok_or_else(|| {
            Error::new(Exit::Usage, "you use no hub", "`knack join LINK` joins one").with_code(Code::HUB_NONE)
        })
    }

    async fn ask_about_alert(&self, request: JobRequest) -> Result<Response, Error> {
        let hub = self.alerting_hub().await?.hub;
        self.with_node(self.order_as_member(&hub, Action::Jobs(request))).await
    }
}

impl Composer<'_> {
    pub(super) fn job_digest(&self, digest: &Digest) -> MailLayout {
        let (language, count) = (self.language, digest.jobs.len() + digest.more);
        let mut paragraphs = digest.endings.clone();
        if let Some(end) = digest.profile_ends {
            paragraphs.push(language.with("alert-mail-profile-ends", [("day", language.day(end).into())]));
        }
        if digest.invitations > 0 {
            paragraphs.push(language.with("alert-mail-invited", [("n", digest.invitations.into())]));
        }
        if count + digest.invitations == 0 {
            paragraphs.push(language.say("alert-mail-endings"));
        } else if count > 0 {
            let id = if digest.words.is_empty() { "alert-mail" } else { "alert-mail-words" };
            paragraphs
                .push(language.with(id, [("n", count.into()), ("words", digest.words.as_str().into())]));
        }
        if digest.more > 0 {
            paragraphs.push(language.with("alert-mail-newest", [("n", digest.jobs.len().into())]));
        }
        let mut layout = match count + digest.invitations {
            0 => self.with_button("alert-mail", String::new(), "notification-app", "/home"),
            _ => self.with_button("alert-mail", String::new(), "alert-mail-button", "/jobs"),
        };
        let is_invited = |job: &DigestJob| digest.invited.iter().any(|other| other.key == job.key);
        for job in digest.invited.iter().chain(digest.jobs.iter().filter(|job| !is_invited(job))) {
            let label = match is_invited(job) {
                true => language.with("alert-mail-invitation", [("job", job_line(language, job).into())]),
                false => job_line(language, job),
            };
            match &self.hub.url {
                Some(origin) if job.is_on_board => {
                    layout
                        .items
                        .push(MailLink { label, url: format!("{origin}{JOBS_PATH}/{}", job_code(&job.key)) });
                }
                Some(origin) if layout.button.is_some() => {
                    layout
                        .items
                        .push(MailLink { label, url: format!("{origin}{APP_PATH}/job?key={}", job.key) });
                }
                _ => paragraphs.push(label),
            }
        }
        match &self.hub.url {
            Some(origin) => {
                let url = format!("{origin}{STOP_ALERT_PATH}/{}", digest.token);
                layout.unsubscribe = Some(url.clone());
                layout.footer.push(MailLink { label: language.say("alert-mail-stop-link"), url });
            }
            None => paragraphs.push(language.say("alert-mail-stop")),
        }
        MailLayout { text: paragraphs.join("\n\n"), ..layout }
    }
}

fn job_line(language: Language, job: &DigestJob) -> String {
    let parts = [
        Some(job.title.clone()),
        job.employer.clone(),
        job.town.and_then(Town::by_id).map(|town| town.name(language.is_german()).to_owned()),
        job.closes
            .map(|day| language.with("alert-mail-closes", [("day", language.calendar_day(day).into())])),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(" · ")
}
