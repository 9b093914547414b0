//! What all screens of the web UI have in common.

use std::{
    sync::{
        Arc, Mutex, MutexGuard, OnceLock, PoisonError,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use knackmesh_protocol::vocabulary::Vocabulary;
use maud::Markup;
use tempfile::NamedTempFile;
use tokio::sync::{mpsc, watch};

use super::{
    door::{Door, Used},
    form::Form,
    hiring::finding::Searches,
    issuer::awarding,
    profile::memory::Memory,
    sample::Sample,
    seat::{Drafts, Seat},
    submission::{kept::KeptFiles, once::Submissions, turn::Turns},
};
use crate::{
    api::{Error, Exit, StatusReport},
    client::Client,
    home::Home,
    taxonomies,
};

/// How long the page goes on after it has said that another takes its place.
pub(super) const FAREWELL: Duration = Duration::from_secs(2);

/// What the screens know, and in a workspace whose request it is.
#[derive(Clone, Debug)]
pub(crate) struct Site(pub Arc<Known>, pub Option<Arc<Seat>>);

#[derive(Debug)]
pub(crate) struct Known {
    home: Home,
    client: Client,
    pub door: Door,
    pub used: Used,
    pub sample: Sample,
    vocabulary: OnceLock<Vocabulary>,
    pub pack: super::labels::Pack,
    drafts: Drafts,
    pub submissions: Submissions,
    pub turns: Turns,
    #[cfg(not(target_os = "wasi"))]
    runs: super::tools::simulating::Runs,
    profile: Mutex<Memory>,
    /// How many inquiries have news, and what ends with the page.
    pub news: (watch::Receiver<usize>, watch::Receiver<()>),
    /// Takes a backup that is to have this home's place.
    restore: mpsc::Sender<NamedTempFile>,
    /// Whether that has begun: what is asked from then on is for the next page.
    pub is_leaving: AtomicBool,
    /// Whether the owner is erasing the home from this page.
    pub is_erasing: AtomicBool,
}

/// What a request comes to.
#[derive(Debug)]
pub(crate) enum Answer {
    /// A screen.
    Screen(Screen),
    /// A form that was refused, with its values and faults.
    Refused(Screen),
    /// A question before a form is acted on.
    Asked(Screen),
    /// The error of a form's action, with the text that was typed.
    Failed(axum::http::StatusCode, Screen),
    /// A document of its own without the menu, such as one to print.
    Document(Screen),
    /// Another address of the page, which shows what became of it.
    Go(String),
    /// A link into another web UI of this machine. A page leads there, because a form may not redirect to another origin.
    Leave(String),
    /// A file to be saved: its kind and its name.
    File(&'static str, String, Vec<u8>),
    /// Data for the script.
    Data(serde_json::Value),
    /// A response as it is, such as a download that is streamed.
    Response(axum::response::Response),
    /// There is nothing.
    Nothing,
}

/// A screen without what stands around each of them.
#[derive(Clone, Debug)]
pub(crate) struct Screen {
    pub title: String,
    /// The address of its line in the menu.
    pub place: &'static str,
    pub body: Markup,
}

/// An answer, or why there is none and what to do.
pub(super) type Outcome = Result<Answer, Error>;

impl Screen {
    /// The place of a screen that shows no menu.
    pub(super) const NO_MENU: &'static str = "/welcome";

    /// A screen with a form, refused if that has faults.
    pub(super) fn with_form(title: String, place: &'static str, form: &Form, body: Markup) -> Outcome {
        let screen = Screen { title, place, body };
        Ok(if form.has_faults() { Answer::Refused(screen) } else { Answer::Screen(screen) })
    }

    pub(super) fn of(title: String, place: &'static str, body: Markup) -> Outcome {
        Ok(Answer::Screen(Screen { title, place, body }))
    }
}

impl Site {
    pub(super) fn new(
        home: Home,
        client: Client,
        door: Door,
        news: (watch::Receiver<usize>, watch::Receiver<()>),
        restore: mpsc::Sender<NamedTempFile>,
        sample: Sample,
    ) -> Self {
        let (used, drafts) = (Used::default(), Drafts::default());
        let (vocabulary, profile) = (OnceLock::new(), Mutex::default());
        let is_leaving = AtomicBool::new(false);
        Site(
            Arc::new(Known {
                client,
                home,
                door,
                used,
                sample,
                vocabulary,
                pack: Default::default(),
                drafts,
                submissions: Submissions::default(),
                turns: Turns::default(),
                #[cfg(not(target_os = "wasi"))]
                runs: Default::default(),
                profile,
                news,
                restore,
                is_leaving,
                is_erasing: AtomicBool::new(false),
            }),
            None,
        )
    }

    /// The screens of a workspace. No link opens its door, and nothing takes its home's place.
    pub(super) fn of_workspace(client: Client) -> Result<Self, Error> {
        let (door, news) =
            (Door::new(([0, 0, 0, 0], 0).into())?, (watch::channel(0).1, watch::channel(()).1));
        Ok(Site::new(client.home()?.clone(), client, door, news, mpsc::channel(1).0, Default::default()))
    }

    /// How the node is.
    pub(super) async fn status(&self) -> Result<StatusReport, Error> {
        self.client().admin().status().await
    }

    pub(super) fn client(&self) -> &Client {
        self.seat().map_or(&self.0.client, |seat| &seat.client)
    }

    pub(super) fn home(&self) -> &Home {
        &self.0.home
    }

    /// The names of skills, read when they are first needed.
    pub(super) fn vocabulary(&self) -> &Vocabulary {
        self.0.vocabulary.get_or_init(|| taxonomies::vocabulary(&self.0.home))
    }

    fn drafts(&self) -> &Drafts {
        self.seat().map_or(&self.0.drafts, |seat| &seat.drafts)
    }

    pub(super) fn searches(&self) -> &Searches {
        &self.drafts().searches
    }

    pub(super) fn kept_files(&self) -> &KeptFiles {
        &self.drafts().files
    }

    pub(super) fn tables(&self) -> &awarding::Tables {
        &self.drafts().tables
    }

    #[cfg(not(target_os = "wasi"))]
    pub(super) fn slow_screens(&self) -> &super::waiting::SlowScreens {
        &self.drafts().slow_screens
    }

    /// Hands on a backup that is to have this home's place, once the browser has had the time to get what its last screen needs; says
    /// whether none was before it.
    pub(super) fn restore(&self, archive: NamedTempFile) -> bool {
        let is_first = !self.0.is_leaving.swap(true, Ordering::Relaxed);
        if is_first {
            let restore = self.0.restore.clone();
            tokio::spawn(async move {
                tokio::time::sleep(FAREWELL).await;
                let _ = restore.send(archive).await;
            });
        }
        is_first
    }

    #[cfg(not(target_os = "wasi"))]
    pub(super) fn runs(&self) -> &super::tools::simulating::Runs {
        &self.0.runs
    }

    /// Whether credentials can have a status that can be revoked.
    pub(super) fn has_status_lists(&self) -> Result<bool, Error> {
        Ok(self.0.home.config()?.issuer.status_url.is_some())
    }

    /// Whether the home's site or hub serves check pages and status lists.
    pub(super) async fn is_served(&self) -> Result<bool, Error> {
        Ok(self.client().shares().site().await?.is_some())
    }

    /// Whether new credentials get a status.
    pub(super) async fn can_revoke(&self) -> Result<bool, Error> {
        Ok(self.has_status_lists()? || self.is_served().await?)
    }

    /// What the Find work screens remember.
    pub(super) fn profile(&self) -> MutexGuard<'_, Memory> {
        self.0.profile.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Does what takes a while off the threads that serve connections.
    pub(super) fn work<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Site) -> T + Send + 'static,
    ) -> impl Future<Output = Result<T, Error>> {
        self.work_on(usize::MAX, work)
    }

    /// The same for work that grows with what was typed. In a workspace, that on a few words waits behind no upload.
    pub(super) async fn work_on<T: Send + 'static>(
        &self,
        typed_bytes: usize,
        work: impl FnOnce(&Site) -> T + Send + 'static,
    ) -> Result<T, Error> {
        let site = self.clone();
        #[cfg(not(target_os = "wasi"))]
        let work = match self.seat() {
            Some(seat) => (work, Some(seat.place.turn_for(typed_bytes).await)),
            None => (work, None),
        };
        #[cfg(target_os = "wasi")]
        let work = (work, typed_bytes);
        let done = crate::system::spawn_blocking(move || {
            let (work, _turn) = { work };
            work(&site)
        })
        .await;
        done.map_err(|_| Error::new(Exit::Failed, "something in it made the page fail", "leave it out"))
    }
}
