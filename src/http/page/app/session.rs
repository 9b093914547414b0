//! The open home of a tab, and running a screen as a transaction on the vault.

use std::{fs, time::Duration};

use axum::{
    Router,
    body::{Body, Bytes, to_bytes},
    extract::DefaultBodyLimit,
    http::{Response, StatusCode},
    response::IntoResponse,
};
use knackmesh_node::vault::{Loaded, VaultError};
use knackmesh_protocol::{hub::request::Denial, id::Id, limits::PAGE_BODY_BYTES_MAX};
use tokio::{
    sync::{mpsc, watch},
    time::Instant,
};
use tower_service::Service;

use super::{App, Stage, Visit, go, signed_out};
use crate::{
    Keeper,
    api::{Error, Exit, ProfileOrder, workforce::HasStaffConsents},
    client::{
        Client,
        admin::Admin,
        duties::{self, Scheduler},
        profiles::Profiles,
    },
    home::{Home, HomeError, write_new},
    node::{Node, Running},
    page::{
        Door,
        issuer::collecting,
        preferences::{Preferences, Recovery},
        routes,
        site::Site,
    },
    words::Translate,
};

/// How often a request is run, while other devices save first.
const ATTEMPTS: usize = 4;
/// Changes that are run again even if a part of them was saved. `*` stands for one segment.
const REPEATABLE: [&str; 7] =
    ["/collect", "/collect/*/code", "/hide", "/seen", "/start/hide", "/others-see", "/stay"];
/// A screen that only reads may show what was loaded, or fetched, this long ago.
const FRESH: Duration = Duration::from_secs(5);
/// The same for the status of her certificates, which costs her hub a request for each list.
const STATUS_FRESH: Duration = Duration::from_secs(20);
/// Screens that say whether she is visible, or show other news.
const NEWS: [&str; 8] =
    ["/home", "/seen", "/start/cv", "/inbox", "/collect/", "/projects", "/stay", "/settings"];
/// Screens that also say which of her certificates are verified.
const VERDICTS: [&str; 3] = ["/profile", "/others-see", "/seen-by"];
/// Between two passes while an erasure waits for confirmations.
const ERASURE_POLL: Duration = Duration::from_secs(1);

/// Only the hub that served the app is ever contacted, so a hub on this machine may be.
const CONFIG: &str = "listen = []\n[fetch]\nallow_loopback = true\n";

/// The nodes of all profiles.
pub(super) struct Session {
    profiles: Vec<Profile>,
    loaded: Option<Instant>,
    fetched: Option<Instant>,
    statuses: Option<Instant>,
    unconfirmed: Option<Unconfirmed>,
}

struct Profile {
    node: Running,
    site: Site,
    router: Router,
    duties: Scheduler,
}

/// A change whose save was not answered. If the hub has it, sending the same form again must not repeat it.
struct Unconfirmed {
    form: blake3::Hash,
    head: Id,
    response: Response<Bytes>,
}

impl Profile {
    async fn start(home: &Home) -> Result<Profile, Error> {
        let node = Node::open(home)?.start(&home.config()?).await?;
        let (keeper, door) = (Keeper::Here(node.handle.clone()), Door::new(([0, 0, 0, 0], 0).into())?);
        let news = (node.news.clone(), watch::channel(()).1);
        let site = Site::new(
            home.clone(),
            keeper.client(Some(home)),
            door,
            news,
            mpsc::channel(1).0,
            Default::default(),
        );
        let router = routes::router(routes::of_phone())
            .fallback(routes::nothing)
            .method_not_allowed_fallback(routes::nothing)
            .with_state(site.clone())
            .layer(DefaultBodyLimit::max(PAGE_BODY_BYTES_MAX));
        Ok(Profile { node, site, router, duties: Scheduler::default() })
    }
}

/// The same for a form that is sent twice, although its multipart boundary differs.
async fn identity(visit: &Visit) -> Result<blake3::Hash, Error> {
    let mut sent = visit.form().await?.sent;
    let mut hasher = blake3::Hasher::new();
    for file in std::mem::take(&mut sent.files) {
        hasher.update(&file.bytes);
    }
    Ok(hasher.update(format!("{} {sent:?}", visit.path()).as_bytes()).finalize())
}

fn is_fresh(at: Option<Instant>) -> bool {
    at.is_some_and(|at| at.elapsed() < FRESH)
}

impl App {
    /// Stops the nodes, and deletes their files.
    pub(super) async fn empty_home(&mut self) -> Result<(), Error> {
        for profile in self.session.take().map(|session| session.profiles).unwrap_or_default() {
            // Whatever it has not saved is not wanted.
            let _ = profile.node.stop().await;
        }
        if self.home.dir().exists() {
            fs::remove_dir_all(self.home.dir()).map_err(|e| HomeError::Io(self.home.dir().to_owned(), e))?;
        }
        Ok(self.home.make()?)
    }

    pub(super) async fn reopen(&mut self) -> Result<(), Error> {
        self.open_copy(Loaded::Changed).await
    }

    /// Makes the home anew from this device's copy of the vault. A CV that is being checked stays.
    pub(super) async fn open_copy(&mut self, loaded: Loaded) -> Result<(), Error> {
        let memory = self.site().ok().map(|site| std::mem::take(&mut *site.profile()));
        let is_first = memory.is_none();
        let hub_keeps_key = std::mem::take(&mut self.came_by_code);
        let unconfirmed = self.session.as_mut().and_then(|session| session.unconfirmed.take());
        self.empty_home().await?;
        self.home.write_snapshot(&self.gate.files()?)?;
        write_new(&self.home.settings(), CONFIG.as_bytes())?;
        if let Loaded::Restored(made) = loaded {
            self.home.profiles()?.iter().try_for_each(|profile| Admin::mark_as_old(profile, made))?;
            self.restored = made;
            // She may have had the hub delete her key since.
            if !hub_keeps_key && Preferences::read(&self.home).recovery == Recovery::Mail {
                Preferences::change(&self.home, |preferences| preferences.recovery = Recovery::Unchosen)?;
            }
        }
        self.session =
            Some(Session { profiles: Vec::new(), loaded: None, fetched: None, statuses: None, unconfirmed });
        self.start_profiles().await?;
        let site = self.site()?;
        *site.profile() = memory.unwrap_or_default();
        if is_first {
            site.profile().draft.clone_from(&self.device.draft);
        }
        Ok(())
    }

    /// Follows the profiles that were created or removed.
    async fn start_profiles(&mut self) -> Result<(), Error> {
        let homes = self.home.profiles()?;
        let profiles = &mut self.session.as_mut().ok_or_else(closed)?.profiles;
        profiles.retain(|profile| homes.contains(profile.site.home()));
        for home in homes {
            if profiles.iter().all(|profile| *profile.site.home() != home) {
                profiles.push(Box::pin(Profile::start(&home)).await?);
            }
        }
        Ok(())
    }

    fn shown(&self) -> Result<&Profile, Error> {
        let (profiles, chosen) = (
            &self.session.as_ref().ok_or_else(closed)?.profiles,
            Profiles::find(&self.home, &self.device.profile),
        );
        let chosen =
            profiles.iter().find(|profile| chosen.as_ref().is_ok_and(|home| profile.site.home() == home));
        chosen.or(profiles.first()).ok_or_else(closed)
    }

    pub(super) fn main_site(&self) -> Result<Site, Error> {
        let mut sites =
            self.session.iter().flat_map(|session| &session.profiles).map(|profile| &profile.site);
        sites.find(|site| *site.home() == self.home).cloned().ok_or_else(closed)
    }

    pub(super) fn site(&self) -> Result<Site, Error> {
        Ok(self.shown()?.site.clone())
    }

    pub(super) fn client(&self) -> Result<Client, Error> {
        Ok(self.shown()?.site.client().clone())
    }

    /// Brings the home up to the vault. Returns why it can only be read, if so.
    pub(super) async fn refresh(&mut self) -> Result<Option<VaultError>, Error> {
        let is_spoiled = self.gate.attempt().failure.is_some();
        let mut loaded = self.gate.load();
        match &loaded {
            // The hub knows that she is a member, and that nothing came after this copy.
            Err(VaultError::Lost { is_latest: true, .. }) => {
                self.gate.begin();
                self.reopen().await?;
                Box::pin(self.join("")).await?;
                loaded = self.gate.save().map(|()| Loaded::Changed);
            }
            Err(
                error @ (VaultError::Moved
                | VaultError::Revoked
                | VaultError::Unknown
                | VaultError::Lost { .. }),
            ) => {
                return Err(error.clone().into());
            }
            Ok(restored @ Loaded::Restored(_)) => self.open_copy(*restored).await?,
            Ok(Loaded::Unchanged) if !is_spoiled && self.session.is_some() => {}
            Err(_) if self.session.is_some() && !self.gate.has_changes() => {}
            _ => self.reopen().await?,
        }
        let session = self.session.as_mut().ok_or_else(closed)?;
        session.loaded = loaded.is_ok().then(Instant::now);
        let hub = self.gate.with_vault(|vault| Ok(vault.hub()))?.filter(|_| loaded.is_ok());
        for profile in &session.profiles {
            if let Some(hub) = &hub {
                profile.site.client().hub().note_origin(hub, self.gate.origin()).await?;
            }
            profile.site.client().hub().note_reached(loaded.is_ok()).await?;
        }
        Ok(loaded.err())
    }

    /// One pass for each profile. What fails at the hub is tried again by the next.
    async fn synchronise(&mut self, is_whole: bool) {
        let Some(session) = &mut self.session else { return };
        for Profile { site, duties, .. } in &mut session.profiles {
            // No screen may show what the hub has ended since. A whole pass asks by itself.
            if !is_whole && let Err(error) = site.client().hub().check_mailbox().await {
                tracing::debug!(%error, "the mailbox is checked later");
            }
            if let Err(error) = duties
                .visit(site.client(), if is_whole { duties::Visit::Change } else { duties::Visit::Poll })
                .await
            {
                tracing::debug!(%error, "a pass is repeated later");
            }
            // The senders of what has just arrived.
            site.client().associations().look_up(Vec::new()).await;
        }
        session.fetched = Some(Instant::now());
    }

    async fn fetch_statuses(&mut self) -> Result<(), Error> {
        let client = self.client()?;
        let last = &mut self.session.as_mut().ok_or_else(closed)?.statuses;
        if last.is_none_or(|at| at.elapsed() >= STATUS_FRESH) {
            *last = Some(Instant::now());
            client.wallet().fetch_collected_statuses().await?;
        }
        Ok(())
    }

    /// After a backup is restored: brings further profiles to this hub, and tells her correspondents where she is.
    pub(super) async fn finish_move(&mut self) -> Result<(), Error> {
        let main = self.main_site()?;
        for Profile { site, .. } in &self.session.as_ref().ok_or_else(closed)?.profiles {
            if let Err(error) = site.client().hub().follow_profile(self.gate.origin(), main.client()).await {
                tracing::debug!(%error, "a profile needs an invitation in its settings");
            }
        }
        // A later pass sends what this one cannot.
        let _ = self.exchange(false).await;
        Ok(())
    }

    /// Sends and fetches, and saves what came of it.
    pub(super) async fn exchange(&mut self, is_whole: bool) -> Result<(), Error> {
        for _ in 0..ATTEMPTS {
            self.synchronise(is_whole).await;
            match self.gate.save() {
                Err(VaultError::Conflict) => self.refresh().await?.map_or(Ok(()), Err)?,
                saved => return Ok(saved?),
            }
        }
        Err(VaultError::Conflict.into())
    }

    /// Runs a request of somebody who is signed in.
    pub(super) async fn run(&mut self, visit: &Visit) -> Result<Response<Body>, Error> {
        // Until she leaves the screen that collects it, a code survives a reload.
        if !["/", "/sync"].contains(&visit.path()) {
            self.device.collection.clear();
        }
        let is_current = self.session.as_ref().is_some_and(|session| is_fresh(session.loaded));
        let needs_no_vault = ["/suggest", "/places", "/prepare", "/start/hide/names"].contains(&visit.path())
            && self.session.is_some();
        if needs_no_vault {
            return Ok(self.screen(visit).await?.map(Body::from));
        }
        let mut obstacle = match is_current && !visit.is_change() && self.gate.attempt().failure.is_none() {
            true => None,
            false => self.refresh().await?,
        };
        if !self.knows_ways && obstacle.is_none() && !visit.is_change() {
            self.keep_escrow_or_defer().await;
        }
        match visit.path() {
            "/sync" => return self.report_news(obstacle).await,
            "/" if !visit.is_change() => return self.first_screen(visit).await,
            // It needs only this device's copy.
            "/backup" if obstacle.is_some() => return Ok(self.screen(visit).await?.map(Body::from)),
            _ if visit.is_change() => return self.change(visit, obstacle).await,
            _ => {}
        }
        let shows_verdicts = VERDICTS.contains(&visit.path());
        if shows_verdicts && obstacle.is_none() {
            self.fetch_statuses().await?;
        }
        let shows_news = shows_verdicts || NEWS.iter().any(|start| visit.path().starts_with(start));
        if shows_news
            && obstacle.is_none()
            && !self.session.as_ref().is_some_and(|session| is_fresh(session.fetched))
        {
            // What was fetched and could not be saved is still at the hub.
            let _ = self.exchange(false).await;
        }
        let response = self.screen(visit).await?;
        // Reading changes little, such as what is unread. After a conflict that is simply lost.
        obstacle = obstacle.or(self.gate.save().err().filter(|error| *error != VaultError::Conflict));
        Ok(match obstacle {
            Some(VaultError::Unreachable(_)) => with_notice(response, &visit.language.say("app-offline")),
            Some(error) => {
                with_notice(response, &crate::page::frame::explained(visit.language, &error.into()).0)
            }
            None => match self.restored.take() {
                Some(made) => {
                    let day = crate::page::dates::day(visit.language, made);
                    with_notice(response, &visit.language.with("app-restored", [("day", day.into())]))
                }
                None => response.map(Body::from),
            },
        })
    }

    async fn change(
        &mut self,
        visit: &Visit,
        mut obstacle: Option<VaultError>,
    ) -> Result<Response<Body>, Error> {
        for _ in 0..ATTEMPTS {
            obstacle.map_or(Ok(()), Err)?;
            let response = match self.confirmed_since(visit).await? {
                Some(response) => response,
                None => self.screen(visit).await?,
            };
            if self.home.keys().is_err() {
                return self.finish_erasure(response).await;
            }
            self.start_profiles().await?;
            let saved = self.gate.save();
            let attempt = self.gate.attempt();
            match saved {
                Ok(()) => {
                    // The change is in the vault, so a later pass sends what this one cannot.
                    let _ = self.exchange(false).await;
                    return Ok(match Box::pin(self.keep_escrow()).await {
                        Ok(()) => response.map(Body::from),
                        Err(_) => with_notice(response, &visit.language.say("recovery-unconfirmed")),
                    });
                }
                Err(VaultError::Conflict) if !attempt.has_saved || is_repeatable(visit.path()) => {
                    obstacle = self.refresh().await?
                }
                // The vault has not kept the withdrawal, so only she can repeat it.
                Err(VaultError::Denied(Denial::Busy)) if attempt.has_withdrawn && visit.path() == "/hide" => {
                    let said = visit.language.say("app-hidden-unconfirmed");
                    return Ok((StatusCode::SERVICE_UNAVAILABLE, said).into_response());
                }
                Err(VaultError::TooLarge | VaultError::Denied(_))
                    if attempt.has_withdrawn && visit.path() == "/hide" =>
                {
                    return Ok(with_notice(response, &visit.language.say("app-hidden-unsaved")));
                }
                Err(error) => {
                    if let Some(head) = attempt.unconfirmed.filter(|_| response.status().is_redirection()) {
                        let form = identity(visit).await?;
                        self.session.as_mut().ok_or_else(closed)?.unconfirmed =
                            Some(Unconfirmed { form, head, response });
                    }
                    return Err(error.into());
                }
            }
        }
        Err(VaultError::Conflict.into())
    }

    /// The response to this very form, if its first save has reached the hub after all.
    async fn confirmed_since(&mut self, visit: &Visit) -> Result<Option<Response<Bytes>>, Error> {
        let Some(first) = self.session.as_mut().and_then(|session| session.unconfirmed.take()) else {
            return Ok(None);
        };
        let is_saved = self.gate.has_loaded(first.head) && identity(visit).await? == first.form;
        Ok(is_saved.then_some(first.response))
    }

    /// Tells the screens whether she has a vault, and what opens it.
    pub(super) fn note_stage(&self) -> Result<(), Error> {
        let site = self.site()?;
        let mut memory = site.profile();
        (memory.is_newcomer, memory.ways_in) = (self.device.stage == Stage::New, self.ways_in());
        memory.hub_name = self.hub_name();
        memory.is_publishing = self.held_control() == Some(super::last_way::Control::Publish);
        Ok(())
    }

    pub(super) async fn screen(&mut self, visit: &Visit) -> Result<Response<Bytes>, Error> {
        self.note_stage()?;
        let mut router = self.shown()?.router.clone();
        let screen = router.call(visit.to_request());
        let Ok(response) = match visit.is_change() && ["/erase", "/profiles/remove"].contains(&visit.path()) {
            true => tokio::select! {
                response = screen => response,
                never = self.keep_synchronising() => match never {},
            },
            false => screen.await,
        };
        let (parts, body) = response.into_parts();
        Ok(Response::from_parts(parts, to_bytes(body, usize::MAX).await.unwrap_or_default()))
    }

    async fn keep_synchronising(&mut self) -> std::convert::Infallible {
        loop {
            tokio::time::sleep(ERASURE_POLL).await;
            self.synchronise(true).await;
        }
    }

    /// The home is deleted, so the vault goes too. If the hub does not confirm that, erasing can be repeated.
    async fn finish_erasure(&mut self, response: Response<Bytes>) -> Result<Response<Body>, Error> {
        self.empty_home().await?;
        self.gate.with_vault(|vault| vault.delete())?;
        self.sign_out().await?;
        Ok(signed_out(response.map(Body::from)))
    }

    async fn report_news(&mut self, obstacle: Option<VaultError>) -> Result<Response<Body>, Error> {
        obstacle.map_or(Ok(()), Err)?;
        self.exchange(true).await?;
        self.keep_escrow_or_defer().await;
        if let Some(hub) = self.main_site()?.client().hub().list().await?.used().next() {
            self.device.hub_name.clone_from(&hub.name);
        }
        Ok((StatusCode::OK, axum::Json(self.client()?.admin().status().await?.news)).into_response())
    }

    /// What she came for, else Home, or the CV step while there is no profile.
    async fn first_screen(&mut self, visit: &Visit) -> Result<Response<Body>, Error> {
        self.take_invitation().await?;
        let (site, code) = (self.site()?, self.device.collection.clone());
        if !code.is_empty() {
            return self.collection_screen(visit, &code).await;
        }
        let next = std::mem::take(&mut self.device.next);
        if !next.is_empty() {
            return Ok(go(&next));
        }
        let has_claims = !site.client().wallet().profile(ProfileOrder::default()).await?.claims.is_empty();
        let status = site.status().await?;
        let has_errand = !site.client().wallet().collections().await?.is_empty()
            || !site.client().jobs().applications().await?.is_empty();
        Ok(go(if has_claims || has_errand || status.credentials > 0 || status.news > 0 {
            "/home"
        } else if site.profile().draft.is_some() {
            "/start/check"
        } else if site.client().call(HasStaffConsents {}).await? {
            crate::api::staff_map::CONSENT_PATH
        } else {
            "/start/cv"
        }))
    }

    async fn collection_screen(&self, visit: &Visit, code: &str) -> Result<Response<Body>, Error> {
        self.note_stage()?;
        let site = self.site()?;
        let outcome = collecting::confirm(&site, visit.language, code).await;
        Ok(routes::framed(&site, visit.language, Some("/".to_owned()), outcome).await)
    }
}

fn is_repeatable(path: &str) -> bool {
    REPEATABLE.iter().any(|one| match one.split_once('*') {
        Some((head, tail)) => path.strip_prefix(head).is_some_and(|rest| rest.ends_with(tail)),
        None => *one == path,
    })
}

/// The page shows the notice above the screen.
fn with_notice(response: Response<Bytes>, notice: &str) -> Response<Body> {
    let encoded: String = form_urlencoded::byte_serialize(notice.as_bytes()).collect();
    ([("knack-notice", encoded)], response.map(Body::from)).into_response()
}

fn closed() -> Error {
    Error::new(Exit::Failed, "the home is closed", "reload the page")
}
