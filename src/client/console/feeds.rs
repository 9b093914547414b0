//! Outside jobs: those of feeds, which are read daily, and those that the operator posts for an employer.

pub(crate) mod drafts;
mod import;
pub(crate) mod links;

use knackmesh_protocol::{
    hub::moderation::Objection,
    id::Id,
    key::PublicKey,
    limits::{FEED_EVERY_MS, FEEDS_MAX, OUTSIDE_JOBS_MAX},
    linking::Linker,
    place::Town,
    text::shown,
    time::{Day, Timestamp},
};
use schemars::JsonSchema;
use serde::Serialize;
use tracing::warn;

use super::Console;
pub use crate::api::hub::feeds::Feed;
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        hub::{
            CloseOutsideJob, ListFeeds, ListOutsideJobs, PutOutsideJob, RenewOutsideJob, RetireSource,
            SaveFeed,
            feeds::{JobOrigin, OutsideDraft, OutsideJob, SkipReason},
            site::{JOBS_PATH, job_code},
        },
    },
    clock::now,
    duties::Pass,
    hub_settings::HubSettings,
    inconsistent,
    jobs::{AdvertAnswer, Input, PostingOptions},
    language::{Language, Translate},
    mail_layout::MailLayout,
    partial::Partial,
    random,
    readers::advert::Reading,
    taxonomies,
};

/// Adverts that are read while an HTTP request waits.
pub const FIRST_JOBS: usize = 20;

/// A job that the operator posts for an employer.
pub struct EmployerJob {
    pub employer: String,
    pub apply_url: String,
    pub advert: Input,
    /// In place of the advert's.
    pub town: Option<Town>,
    /// In place of the advert's. Without either, the job is open for 30 days.
    pub closes: Option<Day>,
}

/// A job that was posted for an employer.
#[derive(Debug, Serialize, JsonSchema)]
pub struct PostedForEmployer {
    /// The key of its posting.
    #[schemars(with = "String")]
    pub key: PublicKey,
    /// Its title.
    pub title: String,
    /// Its page, if the hub has a public board.
    pub url: Option<String>,
    /// What the advert leaves in doubt. The job lacks these values.
    pub questions: Vec<String>,
}

#[knackmesh_macros::boxed]
impl Client {
    /// The client of the hub's own home, from that home or from its association's workspace.
    #[doc(hidden)]
    pub async fn operated_hub(&self) -> Result<Client, Error> {
        if self.tenancy.is_none() {
            return Ok(self.clone());
        }
        self.association_hub().await?.ok_or_else(|| {
            Error::new(Exit::Refused, "only a hub's association manages the hub", "use its workspace")
                .with_code(Code::ASSOCIATION_NONE)
        })
    }

    /// The hub with the account's roles, if this home is its association's workspace and the account has a part of the console.
    pub(crate) async fn association_hub(&self) -> Result<Option<Client>, Error> {
        let Some(tenancy) = &self.tenancy else { return Ok(None) };
        if !tenancy.is_association().await? {
            return Ok(None);
        }
        let Some(account) = self.actor else { return Ok(Some(tenancy.hub().clone())) };
        let team = self.call(crate::api::workspace::GetTeam {}).await?;
        let account = team.admitted(account).filter(|account| account.roles.issues());
        Ok(account.map(|account| tenancy.hub().operated_with(&account.roles)))
    }
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// Adds a feed or a careers page, unless it cannot be read, and imports `most` of its jobs. A known one is read again.
    /// `remote` says that all its jobs are remote.
    pub async fn add_feed(
        &self,
        url: &str,
        employer: &str,
        remote: bool,
        most: usize,
    ) -> Result<Feed, Error> {
        let (url, feeds) = (list_url(url)?, self.client.call(ListFeeds {}).await?);
        let known = feeds.iter().find(|feed| feed.url == url.as_str()).cloned();
        if known.is_none() && feeds.len() >= FEEDS_MAX {
            return Err(Error::new(
                Exit::Refused,
                format!("a hub reads at most {FEEDS_MAX} feeds"),
                "remove one",
            ));
        }
        let mut feed =
            known.unwrap_or(Feed::new(Id(random()?).to_string()[..12].to_owned(), url.to_string()));
        feed.employer = Some(shown(employer)).filter(|name| !name.is_empty()).or(feed.employer);
        feed.remote = remote;
        let entries = self.fetch_feed(feed.clone()).await?;
        // First, so that an interruption leaves no job without its feed.
        self.client.call(SaveFeed { feed: feed.clone() }).await?;
        self.record("add_feed", &links::domain(&url)).await?;
        self.import(feed, Ok(entries), most).await
    }

    /// Reads a feed now, by its id or URL. The result has the failure, if any.
    pub async fn read_feed(&self, which: &str, most: usize) -> Result<Feed, Error> {
        let fetched = self.fetch_feed(self.feed(which).await?).await;
        self.import(self.feed(which).await?, fetched, most).await
    }

    /// Removes a feed, and closes its jobs.
    pub async fn remove_feed(&self, which: &str) -> Result<(), Error> {
        let feed = self.feed(which).await?;
        self.client.call(RetireSource { id: feed.id.clone() }).await?;
        for job in self.outside_jobs().await? {
            if job.origin.feed.as_ref() == Some(&feed.id) {
                self.client.call(CloseOutsideJob { id: job.origin.id }).await?;
            }
        }
        // With its address, the operator can add it again.
        self.record("remove_feed", &feed.url).await
    }

    /// Posts a job. It replaces one with the same title and link that the operator has posted, unless that is in another town.
    pub async fn post_for_employer(&self, job: EmployerJob) -> Result<PostedForEmployer, Error> {
        let (hub, home) = (self.settings()?, self.client.home()?.clone());
        let (employer, input) = (super::named(&job.employer, false)?.name, job.advert);
        let link = links::typed(&job.apply_url)
            .and_then(links::for_applying)
            .ok_or_else(|| refusal(SkipReason::Link))?;
        let read = blocking(move || Reading::of(&input, &mut Linker::new(), &taxonomies::vocabulary(&home)));
        let mut advert = read.await??.advert;
        let answers = [job.town.map(AdvertAnswer::Town), job.closes.map(AdvertAnswer::Closes)];
        answers.into_iter().flatten().for_each(|answer| advert.answer(answer));
        if advert.closes.get_or_insert_with(PostingOptions::usual_closing_date).days()
            < crate::clock::today().days()
        {
            return Err(refusal(SkipReason::Expired));
        }
        if advert.title.is_empty() {
            advert.title = shown(advert.line(1).unwrap_or_default());
        } else if advert.text.is_empty() {
            advert.text = advert.title.clone();
        }
        advert.apply_url = Some(link.to_string());

        let (title, known) = (advert.title.clone(), self.outside_jobs().await?);
        let [fingerprints, without_town] = [advert.town.map_or("", |town| town.name(false)), ""]
            .map(|town| drafts::fingerprints(&title, &link, &employer, town));
        let earlier = known.iter().find(|one| {
            one.origin.feed.is_none() && [fingerprints, without_town].contains(&one.origin.fingerprints)
        });
        let id = match earlier {
            Some(one) => one.origin.id,
            None if known.len() >= OUTSIDE_JOBS_MAX => return Err(refusal(SkipReason::Full)),
            None => Id(random()?),
        };
        let origin = JobOrigin { id, feed: None, digest: Id::of(advert.text.as_bytes()), fingerprints };
        let questions: Vec<String> = advert.questions.iter().map(ToString::to_string).collect();
        let subject = format!("{title} ({employer})");
        let draft = OutsideDraft { origin, employer, source: links::domain(&link), region: None, advert };
        let key = self.client.call(PutOutsideJob { draft }).await?.map_err(refusal)?;
        self.record("post_job", &subject).await?;
        let site = hub.url.as_ref().filter(|_| hub.has_board());
        let url = site.map(|site| format!("{site}{JOBS_PATH}/{}", job_code(&key)));
        Ok(PostedForEmployer { key, title, url, questions })
    }

    /// The id of a job that the operator has posted.
    pub async fn posted_job(&self, key: PublicKey) -> Result<Option<Id>, Error> {
        let jobs = self.outside_jobs().await?;
        Ok(jobs.iter().find(|job| job.key == key && job.origin.feed.is_none()).map(|job| job.origin.id))
    }

    /// Closes such a job. Unlike one that is taken down, its title can be posted again.
    pub async fn close_posted_job(&self, key: PublicKey) -> Result<(), Error> {
        let id = self.posted_job(key).await?.ok_or(Objection::Unknown)?;
        let title = self
            .posting(key)
            .await
            .or_log("a posting's title")
            .map(|(one, _)| shown(one.listing.row.content.title()))
            .unwrap_or_default();
        self.client.call(RetireSource { id: id.to_string() }).await?;
        self.client.call(CloseOutsideJob { id }).await?;
        self.record("close_job", &title).await
    }

    /// Renews the outside jobs and reads the feeds, each once a day. `renewal` is when the jobs are due.
    pub(crate) async fn feeds_pass(
        self,
        pass: &mut Pass<'_>,
        renewal: &mut Option<Timestamp>,
    ) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() {
            return Ok(());
        }
        // A lease of the future would outrank those of the corrected clock.
        if !self.client.call(crate::api::admin::GetTrustedTime {}).await?.is_settled() {
            return Ok(());
        }
        // A time that is too far ahead was set by a wrong clock.
        let is_due = |at: Timestamp| !(1..=FEED_EVERY_MS).contains(&at.since_ms(now()));
        if renewal.is_none_or(is_due) {
            let jobs = self.outside_jobs().await?;
            for job in &jobs {
                self.client.call(RenewOutsideJob { id: job.origin.id }).await?;
            }
            *renewal = (!jobs.is_empty()).then(|| now().plus_ms(FEED_EVERY_MS));
        }
        pass.again_at(*renewal);
        for mut feed in self.client.call(ListFeeds {}).await? {
            if feed.waiting > 0 || is_due(feed.checked.plus_ms(FEED_EVERY_MS)) {
                feed = self.read_feed(&feed.id, usize::MAX).await?;
                self.report_failure(feed.clone()).await?;
            }
            pass.again_at(Some(feed.checked.plus_ms(FEED_EVERY_MS)));
        }
        Ok(())
    }

    /// Sends one e-mail for each run of failures.
    async fn report_failure(&self, mut feed: Feed) -> Result<(), Error> {
        let Some(failure) = feed.failure.as_mut().filter(|failure| !failure.is_reported) else {
            return Ok(());
        };
        let source = links::domain(&list_url(&feed.url)?);
        warn!(source, code = failure.code.as_str(), "a job feed was not read");
        let Some((hub, mailer)) = self.client.hub().mailer()? else { return Ok(()) };
        let id = if failure.code == Code::FEED_EMPTY { "feed-mail-empty" } else { "feed-mail-failed" };
        // The hub does not know its operator's language.
        let texts = Language::ALL.map(|language| language.with(id, [("url", feed.url.as_str().into())]));
        let layout = MailLayout {
            subject: Language::English
                .with("feed-mail-subject", [("source", feed.employer.clone().unwrap_or(source).into())]),
            text: format!("{}\n\n{}", texts.join("\n\n"), failure.message),
            ..MailLayout::default()
        };
        let mail = layout.into_mail(Language::English, &hub.contact);
        failure.is_reported = mailer.send(&mail).await.is_ok();
        self.client.call(SaveFeed { feed }).await
    }

    async fn feed(&self, which: &str) -> Result<Feed, Error> {
        let url = list_url(which).map(String::from).unwrap_or_default();
        Ok(self
            .client
            .call(ListFeeds {})
            .await?
            .into_iter()
            .find(|feed| feed.id == which || feed.url == url)
            .ok_or(Objection::Unknown)?)
    }

    async fn outside_jobs(&self) -> Result<Vec<OutsideJob>, Error> {
        let mut jobs: Vec<OutsideJob> = Vec::new();
        loop {
            let after = jobs.last().map(|job| job.origin.id);
            let page = self.client.call(ListOutsideJobs { after }).await?;
            if page.is_empty() {
                return Ok(jobs);
            }
            jobs.extend(page);
        }
    }
}

fn list_url(text: &str) -> Result<url::Url, Error> {
    let mut url = links::typed(text).ok_or_else(no_url)?;
    url.set_fragment(None);
    Ok(links::public_list(&url).map_or(url, |(_, list)| list))
}

fn no_url() -> Error {
    Error::new(Exit::Usage, "that is no web address", "give the feed's https URL")
        .with_code(Code::FEED_UNREACHABLE)
}

fn refusal(reason: SkipReason) -> Error {
    let message = format!("the job was not posted: {}", Language::English.say(reason.wording()));
    let usage = |hint: &str, code| Error::new(Exit::Usage, message.clone(), hint).with_code(code);
    match reason {
        SkipReason::Link => usage("give a short https URL", Code::APPLY_LINK_INVALID),
        SkipReason::Expired => usage("choose today or a later day", Code::CLOSING_DATE_PASSED),
        SkipReason::Invalid => usage("put the title on the first line", Code::INVALID_ROLE),
        SkipReason::Removed => {
            Error::new(Exit::Refused, message.clone(), "see `knack hub log`").with_code(Code::JOB_BLOCKED)
        }
        _ => Error::new(Exit::Refused, message.clone(), "see `knack hub log` and `knack hub status`"),
    }
}

async fn blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, Error> {
    crate::system::spawn_blocking(work).await.map_err(|_| inconsistent())
}
