//! The end of a hosted workspace. It is deleted when somebody has confirmed that, or after a completed move.

use std::time::Duration;

use knackmesh_protocol::{
    limits::{WORKSPACE_CLOSING_MS, WORKSPACE_LEAVING_MS},
    time::Timestamp,
};
use tokio::time::{Instant, sleep, timeout};
use tracing::{debug, warn};

use super::{Account, Hosted, HostedChange, Hosting, Workspace, hosting::remove_folder};
use crate::{
    Client,
    api::{
        Error,
        admin::GetTrustedTime,
        hub::ChangeHosted,
        inquiry::{ListUnreached, Track, delivery::Tracking, retention::ApplicantMail},
        key_replacement::ListDownloads,
        workspace::{CloseConversations, GetTeam},
    },
    home::Home,
    hub_settings::HubSettings,
    language::{Language, Translate},
    mail::Mail,
    mail_sender::{hub_mailer, without_links},
    partial::Partial,
    system::control,
};

const ATTEMPTS: usize = 100;
const PAUSE: Duration = Duration::from_millis(200);
/// By then a workspace that was paused has fetched the applications that waited for it.
const FETCHED_AFTER: Duration = Duration::from_secs(3);

#[knackmesh_macros::boxed]
impl Hosting<'_> {
    /// Closes a workspace, which tells its applicants and is then deleted. Says whether that happened within 20 seconds.
    pub async fn close(&self, id: &str) -> Result<bool, Error> {
        let (hosted, home) = (self.registered(id).await?, self.home_of(id)?);
        // The conversations of one that has moved go on, and one without its keys cannot write.
        if hosted.is_closed || hosted.arrived.is_some() || self.check_keys(&hosted).is_err() {
            return self.delete(&hosted).await.map(|()| true);
        }
        self.client.call(ChangeHosted { id: id.to_owned(), change: HostedChange::BeginClosing }).await?;
        let is_running = control::is_listening(&self.client.home()?.socket());
        for _ in 0..ATTEMPTS {
            if !is_running || !home.dir().exists() {
                break;
            }
            sleep(PAUSE).await;
        }
        Ok(!home.dir().exists())
    }

    /// Deletes a workspace at once, and tells its owners. Its jobs and links end, unless it has moved out.
    pub async fn delete(&self, hosted: &Hosted) -> Result<(), Error> {
        let home = self.home_of(&hosted.id)?;
        self.deregister(hosted).await?;
        // The hub sees the register and deletes it too, so files may appear until both have stopped its node.
        for _ in 1..ATTEMPTS {
            if stop_and_delete(&home).await.is_ok() {
                return Ok(());
            }
            sleep(PAUSE).await;
        }
        stop_and_delete(&home).await
    }

    /// Deletes those whose move is over, and what closed ones have left. Returns the others.
    pub async fn tidy(&self) -> Result<Vec<Hosted>, Error> {
        let mut open = Vec::new();
        for one in self.all().await? {
            if !one.is_closed && !self.has_moved_out(&one).await? {
                open.push(one);
            // A restore brings back the name and the home of one that was closed after the backup.
            } else if !one.name.is_empty() || self.home_of(&one.id)?.dir().exists() {
                self.delete(&one).await?;
            }
        }
        Ok(open)
    }

    async fn has_moved_out(&self, hosted: &Hosted) -> Result<bool, Error> {
        let Some(due) = self.deletion_due(hosted).await else { return Ok(false) };
        Ok(self.client.call(GetTrustedTime {}).await?.has_reached(due))
    }

    /// When the hub deletes a paused workspace unasked: never, unless a backup was downloaded during the pause and the
    /// organisation's own server has called. A download alone may have broken off, or never be restored.
    pub(crate) async fn deletion_due(&self, hosted: &Hosted) -> Option<Timestamp> {
        let (since, arrived) = hosted.leaving.zip(hosted.arrived)?;
        let own = Client::open(self.home_of(&hosted.id).ok()?.dir()).ok()?;
        let downloads = own.call(ListDownloads {}).await;
        own.release().await;
        let downloaded = downloads
            .or_log("a workspace's downloads")?
            .iter()
            .map(|one| one.at)
            .max()
            .filter(|at| *at >= since)?;
        Some(downloaded.max(arrived).plus_ms(WORKSPACE_LEAVING_MS))
    }

    /// The owners are told first, since their addresses are deleted with the workspace.
    async fn deregister(&self, hosted: &Hosted) -> Result<(), Error> {
        let message = if hosted.arrived.is_some() { "workspace-deleted-moved" } else { "workspace-deleted" };
        if !hosted.is_closed
            && !hosted.is_association
            && let Err(error) = self.tell_owners(hosted, message, None).await
        {
            warn!(%error, "the owners of a deleted workspace were not told");
        }
        self.client.call(ChangeHosted { id: hosted.id.clone(), change: HostedChange::Close }).await
    }

    /// In the hub's own name, so that a barred workspace is told too. `path` is the screen that the e-mail links to.
    pub(crate) async fn tell_owners(
        &self,
        hosted: &Hosted,
        message: &str,
        path: Option<&str>,
    ) -> Result<(), Error> {
        let home = self.client.home()?;
        let Some(hub) = HubSettings::load(home)? else { return Ok(()) };
        let Some(mailer) = hub_mailer(home, &hub) else { return Ok(()) };
        let own = Client::open(self.home_of(&hosted.id)?.dir())?;
        let team = own.call(GetTeam {}).await;
        own.release().await;
        let owners: Vec<Account> = team?.owners().cloned().collect();
        let link = hub.workspaces_url().zip(path).map(|(origin, path)| format!("\n{origin}{path}\n"));
        let name = without_links(&hosted.name);
        for owner in owners {
            let language = Language::of_tag(&owner.language).unwrap_or_default();
            let subject = language.with(&format!("{message}-subject"), [("name", name.as_str().into())]);
            let text = language.with(message, [("name", name.as_str().into())]);
            let contact = language.with("workspace-hub-contact", [("contact", hub.contact.as_str().into())]);
            let text = format!("{text}\n{}\n{contact}\n", link.as_deref().unwrap_or_default());
            let mail = Mail::plain(&owner.email, subject, text);
            if mailer.attempt(&mail).await.is_err_and(|error| error.is_temporary()) {
                mailer.clone().submit(mail);
            }
        }
        Ok(())
    }
}

#[knackmesh_macros::boxed]
impl Workspace<'_> {
    /// The last duties of a hosted workspace that is closing. When its applicants are told, it has its hub delete it.
    pub async fn wind_up(&self) -> Result<(), Error> {
        let Some(tenancy) = &self.client.tenancy else { return Ok(()) };
        let (hosting, start) = (tenancy.hub().hosting(), Instant::now());
        let telling = async {
            if let Err(error) = self.withdraw_jobs().await {
                debug!(%error, "a closing workspace's jobs end only with it");
            }
            while !(self.tell_applicants().await.or_log("applicants").unwrap_or(false)
                && start.elapsed() >= FETCHED_AFTER)
            {
                sleep((start.elapsed() / 10).max(Duration::from_secs(1))).await;
            }
        };
        tokio::select! {
            () = self.upkeep() => {}
            _ = timeout(Duration::from_millis(WORKSPACE_CLOSING_MS), telling) => {}
        }
        hosting.deregister(&hosting.registered(tenancy.workspace_id()).await?).await
    }

    async fn withdraw_jobs(&self) -> Result<(), Error> {
        for job in self.client.hiring().list().await? {
            self.client.hiring().withdraw_posting(job.number).await?;
        }
        Ok(())
    }

    /// Closes the open conversations, and says whether every message and e-mail to applicants has left.
    async fn tell_applicants(&self) -> Result<bool, Error> {
        let team = self.client.call(GetTeam {}).await?;
        let language = team.owners().find_map(|owner| Language::of_tag(&owner.language)).unwrap_or_default();
        let numbers =
            self.client.call(CloseConversations { message: language.say("workspace-last-message") }).await?;
        let is_queued = self.client.call(Track(numbers)).await?.0.values().any(Tracking::is_queued);
        Ok(!is_queued
            && self.client.call(ListUnreached {}).await?.iter().all(|one| one.mail != ApplicantMail::Due))
    }
}

async fn stop_and_delete(home: &Home) -> Result<(), Error> {
    if control::is_listening(&home.socket())
        && let Err(error) = Client::of_socket(home).admin().stop().await
    {
        debug!(%error, "a closed workspace did not confirm that it stops");
    }
    remove_folder(home)
}
