//! The web UI as a server on loopback, and the guards before its routes.

use std::{
    io,
    net::SocketAddr,
    sync::{Arc, atomic::Ordering},
};

use axum::{
    Router,
    extract::{DefaultBodyLimit, Request, State},
    http::{StatusCode, header},
    middleware::{self, Next},
    response::{IntoResponse, Response},
    routing::{any, get, post},
};
use knackmesh_protocol::{limits::PAGE_BODY_BYTES_MAX, time::Timestamp};
use tempfile::NamedTempFile;
use tokio::sync::{mpsc, watch};

use super::{
    api,
    door::{self, Door, For},
    frame, guard, live,
    routes::{self, go, language},
    sample,
    sent::Sent,
    site::{self, Site},
};
use crate::{
    Keeper,
    clock::now,
    guard::{Hosts, seal},
    home::{Home, HomeError},
    listener::Serving,
};

/// Why there is no page.
#[derive(Debug, thiserror::Error)]
pub enum PageError {
    /// Others could reach it.
    #[error("{0} can be reached by others")]
    Public(SocketAddr),
    /// The address is not to be had.
    #[error("cannot listen on {0}: {1}")]
    Listen(SocketAddr, io::Error),
    /// The home.
    #[error(transparent)]
    Home(#[from] HomeError),
}

/// A page that is served.
#[derive(Debug)]
pub struct Page {
    /// An address that opens it once.
    pub link: String,
    home: Home,
    door: Door,
    /// One for each address of loopback.
    servings: Vec<Serving>,
    site: site::Site,
    /// Backups that the owner chose to take this home's place.
    archives: mpsc::Receiver<NamedTempFile>,
    /// What lasts as long as the page ends with it.
    lasts: watch::Sender<()>,
}

impl Page {
    /// Serves the page of a home whose node `keeper` asks; port 0 lets the system choose one. `news` says how many inquiries have
    /// news for the owner. With the `door` of an earlier page it is at the same address, and browsers stay signed in.
    ///
    /// # Errors
    /// [`PageError`]
    pub fn start(
        listen: SocketAddr,
        home: &Home,
        keeper: Keeper,
        news: watch::Receiver<usize>,
        door: Option<Door>,
    ) -> Result<Self, PageError> {
        Page::start_as(sample::Sample::default(), listen, home, keeper, news, door)
    }

    /// The same for a real home or a sample one.
    pub(super) fn start_as(
        sample: sample::Sample,
        listen: SocketAddr,
        home: &Home,
        keeper: Keeper,
        news: watch::Receiver<usize>,
        door: Option<Door>,
    ) -> Result<Self, PageError> {
        let listen = door.as_ref().map_or(listen, Door::address);
        if !listen.ip().is_loopback() {
            return Err(PageError::Public(listen));
        }
        let (address, listeners) = door::bind(listen, home).map_err(|e| PageError::Listen(listen, e))?;
        let door = match door {
            Some(door) => door,
            None => Door::of_page(address, home)?,
        };
        door.keep(home)?;
        let link = door.link()?;
        let (lasts, page) = watch::channel(());
        let (restore, archives) = mpsc::channel(1);
        let site = site::Site::new(
            home.clone(),
            keeper.client(Some(home)),
            door.clone(),
            (news, page),
            restore,
            sample,
        );
        let router = router(site.clone());
        let servings = listeners.into_iter().map(|one| Serving::new(one, None, router.clone())).collect();
        Ok(Page { link, home: home.clone(), door, servings, site, archives, lasts })
    }

    /// Waits until the owner wants a backup in this home's place: its archive, decrypted, in the home's folder.
    pub async fn restoring(&mut self) -> NamedTempFile {
        match self.archives.recv().await {
            Some(archive) => archive,
            None => std::future::pending().await,
        }
    }

    /// Ends it, once requests that are being answered have ended. The door is good for a next one.
    pub async fn stop(self) -> Door {
        Door::forget(&self.home);
        // The screen that reports an erasure still needs its styles.
        if self.site.0.is_erasing.load(std::sync::atomic::Ordering::Relaxed) {
            tokio::time::sleep(site::FAREWELL).await;
        }
        drop(self.lasts);
        for serving in self.servings {
            if let Err(error) = serving.run_until(std::future::ready(())).await {
                tracing::debug!(%error, "the page");
            }
        }
        self.site.0.sample.stop().await;
        self.door
    }
}

fn router(site: Site) -> Router {
    let owners = routes::router(routes::of_computer())
        .route("/news", get(news))
        .route("/language", post(speak))
        .fallback(routes::nothing)
        .method_not_allowed_fallback(routes::nothing)
        .layer(middleware::from_fn_with_state(site.clone(), super::sample::confined))
        .layer(middleware::from_fn_with_state(site.clone(), owner_only));
    owners
        .route("/open", any(open))
        .merge(api::router())
        .layer(middleware::from_fn_with_state(site.clone(), available))
        .with_state(site)
        .layer(DefaultBodyLimit::max(PAGE_BODY_BYTES_MAX))
        .layer(middleware::from_fn(sealed))
}

/// Refuses requests by another site's name, and says what browsers may do with each answer.
async fn sealed(request: Request, next: Next) -> Response {
    let ours = Hosts(Arc::new(vec!["localhost".to_owned()])).include(request.headers())
        || guard::is_below_localhost(request.headers());
    let is_welcome = guard::is_from_here(request.method(), request.headers())
        || api::is_of_script(request.uri().path(), request.headers());
    let mut response = match ours && is_welcome {
        true => next.run(request).await,
        false if ours && api::lacks_token(request.uri().path(), request.headers()) => api::unauthorized(),
        false => (StatusCode::FORBIDDEN, "This request did not come from the page itself.\n").into_response(),
    };
    seal(response.headers_mut());
    guard::seal(response.headers_mut());
    response
}

/// Serves assets to anybody, and nothing else while a backup takes the home's place.
async fn available(State(site): State<Site>, request: Request, next: Next) -> Response {
    if let Some(asset) = request.uri().path().strip_prefix("/assets/").and_then(frame::asset) {
        return asset;
    }
    if site.0.is_leaving.load(Ordering::Relaxed) {
        return (StatusCode::SERVICE_UNAVAILABLE, [(header::CONNECTION, "close")]).into_response();
    }
    next.run(request).await
}

async fn owner_only(State(site): State<Site>, request: Request, next: Next) -> Response {
    match guard::is_known(request.headers(), &site.0.door) {
        true => next.run(request).await,
        false => (StatusCode::UNAUTHORIZED, frame::locked(language(request.headers()))).into_response(),
    }
}

async fn news(State(site): State<Site>) -> Response {
    let (news, page) = site.0.news.clone();
    live::news(news, page)
}

/// Lets a browser in that brings a link of the owner's, once. At the page's address it gets a second link, to the host of sessions.
async fn open(State(site): State<Site>, request: Request) -> Response {
    let language = language(request.headers());
    let (door, now) = (&site.0.door, now());
    let secret = request.uri().query().unwrap_or_default();
    let until = door.until(For::Link, secret, now);
    let is_first = until.is_some_and(|until: Timestamp| site.0.used.first(secret, until, now));
    if !is_first {
        // Who is in already may follow an old link.
        return match guard::is_known(request.headers(), door) {
            true => go("/"),
            false => (StatusCode::UNAUTHORIZED, frame::locked(language)).into_response(),
        };
    }
    let has_arrived = guard::is_at(request.headers(), door);
    let Ok(secret) = door.secret(if has_arrived { For::Session } else { For::Link }, now) else {
        return (StatusCode::SERVICE_UNAVAILABLE, "the system gives no random numbers\n").into_response();
    };
    if !has_arrived {
        let onward = format!("{}/open?{secret}", door.origin());
        return match guard::is_safari(request.headers()) {
            true => frame::before_name(language, &onward, door.name()).into_response(),
            false => go(&onward),
        };
    }
    // The browser comes from another host, so a strict cookie would not be sent with its next request.
    let age = knackmesh_protocol::limits::PAGE_SESSION_TTL_MS / 1000;
    let cookie = format!("{}={secret}; Path=/; HttpOnly; SameSite=Lax; Max-Age={age}", door.cookie());
    ([(header::SET_COOKIE, cookie)], go("/")).into_response()
}

/// Takes note of the language chosen.
async fn speak(request: Request) -> Response {
    routes::with_language(&Sent::read(request).await.unwrap_or_default())
}
