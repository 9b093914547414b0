//! Every path of the page, and what all screens have in common.

use std::{
    sync::{
        Arc, Mutex, OnceLock,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use axum::{
    Router,
    extract::{DefaultBodyLimit, Request, State},
    http::{HeaderMap, HeaderValue, Method, StatusCode, header},
    middleware::{self, Next},
    response::{IntoResponse, Response},
};
use knackmesh_protocol::{
    limits::{API_TIMEOUT_MS, PAGE_BODY_BYTES_MAX},
    time::Timestamp,
    vocabulary::Vocabulary,
};
use maud::Markup;
use tempfile::NamedTempFile;
use tokio::sync::{mpsc, watch};

use super::{
    adding, announcing, answering, api, asking, awarded, awarding, badges, courses,
    door::{Door, For, Used},
    evidence,
    finding::{self, Searches},
    frame, growing, guard, hiring, inbox, jobs, joining, live, organisation, others_see, projects,
    recognising, restoring, seen_by,
    sent::Sent,
    settings, shortlist, simulating, suggesting,
    visibility::{self, Hiding},
    words::Language,
    working,
};
use crate::{
    api::{Error, Exit, Reply, Request as Order, StatusReport},
    client::{Client, jobs::inputs::Answering},
    clock::now,
    home::Home,
    http::{
        Keeper,
        guard::{Hosts, seal},
    },
    taxonomies,
};

/// How long the page goes on after it has said that another takes its place.
const FAREWELL: Duration = Duration::from_secs(2);

/// What the screens know.
#[derive(Clone, Debug)]
pub(super) struct Site(Arc<Known>);

#[derive(Debug)]
struct Known {
    home: Home,
    client: Client,
    door: Door,
    used: Used,
    vocabulary: OnceLock<Vocabulary>,
    searches: Searches,
    tables: awarding::Tables,
    runs: simulating::Runs,
    hiding: Mutex<Option<Hiding>>,
    /// How many inquiries have news, and what ends with the page.
    news: (watch::Receiver<usize>, watch::Receiver<()>),
    /// Takes a backup that is to have this home's place.
    restore: mpsc::Sender<NamedTempFile>,
    /// Whether that has begun: what is asked from then on is for the next page.
    is_leaving: AtomicBool,
}

/// What a request comes to.
#[derive(Debug)]
pub(super) enum Answer {
    /// A screen.
    Screen(Screen),
    /// Another address of the page, which shows what became of it.
    Go(String),
    /// A file to be saved: its kind and its name.
    File(&'static str, String, Vec<u8>),
    /// Data for the script.
    Data(serde_json::Value),
    /// There is nothing.
    Nothing,
}

/// A screen without what stands around each of them.
#[derive(Debug)]
pub(super) struct Screen {
    pub title: String,
    /// The address of its line in the menu.
    pub place: &'static str,
    pub body: Markup,
}

/// An answer, or why there is none and what to do.
pub(super) type Outcome = Result<Answer, Error>;

impl Screen {
    pub(super) fn of(title: String, place: &'static str, body: Markup) -> Outcome {
        Ok(Answer::Screen(Screen { title, place, body }))
    }
}

impl Site {
    pub(super) fn new(
        home: Home,
        keeper: Keeper,
        door: Door,
        news: (watch::Receiver<usize>, watch::Receiver<()>),
        restore: mpsc::Sender<NamedTempFile>,
    ) -> Self {
        let (used, searches, tables) = (Used::default(), Searches::default(), awarding::Tables::default());
        let (vocabulary, hiding, runs) = (OnceLock::new(), Mutex::new(None), simulating::Runs::default());
        let is_leaving = AtomicBool::new(false);
        Site(Arc::new(Known {
            client: keeper.client(Some(&home)),
            home,
            door,
            used,
            vocabulary,
            searches,
            tables,
            runs,
            hiding,
            news,
            restore,
            is_leaving,
        }))
    }

    /// Asks the node and waits.
    pub(super) async fn ask(&self, order: Order) -> Result<Reply, Error> {
        self.0.client.request(order).await
    }

    /// Calls a typed method of the node.
    pub(super) async fn call<M: crate::api::method::Method>(&self, params: &M) -> Result<M::Output, Error> {
        self.0.client.call(params).await
    }

    /// How the node is.
    pub(super) async fn status(&self) -> Result<StatusReport, Error> {
        self.client().admin().status().await
    }

    pub(super) fn client(&self) -> &Client {
        &self.0.client
    }

    pub(super) fn home(&self) -> &Home {
        &self.0.home
    }

    /// The names of skills, read when they are first needed.
    pub(super) fn vocabulary(&self) -> &Vocabulary {
        self.0.vocabulary.get_or_init(|| taxonomies::vocabulary(&self.0.home))
    }

    pub(super) fn searches(&self) -> &Searches {
        &self.0.searches
    }

    pub(super) fn tables(&self) -> &awarding::Tables {
        &self.0.tables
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

    pub(super) fn runs(&self) -> &simulating::Runs {
        &self.0.runs
    }

    /// Whether credentials can have a status that can be revoked.
    pub(super) fn has_status_lists(&self) -> Result<bool, Error> {
        Ok(self.0.home.config()?.issuer.status_url.is_some())
    }

    /// What became of the last withdrawal from this page.
    pub(super) fn hiding(&self) -> &Mutex<Option<Hiding>> {
        &self.0.hiding
    }

    /// Does what takes a while off the threads that serve connections.
    pub(super) async fn work<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Site) -> T + Send + 'static,
    ) -> Result<T, Error> {
        let site = self.clone();
        let done = tokio::task::spawn_blocking(move || work(&site)).await;
        done.map_err(|_| Error::new(Exit::Failed, "something in it made the page fail", "leave it out"))
    }
}

impl Answering for &Site {
    async fn answer(&mut self, request: Order) -> Result<Reply, crate::api::Refusal> {
        Ok(self.ask(request).await?)
    }
}

pub(super) fn router(site: Site) -> Router {
    Router::new()
        .fallback(answer)
        .with_state(site)
        .layer(DefaultBodyLimit::max(PAGE_BODY_BYTES_MAX))
        .layer(middleware::from_fn(sealed))
}

/// Refuses requests by another site's name, and says what browsers may do with each answer.
async fn sealed(request: Request, next: Next) -> Response {
    let ours = Hosts(Arc::new(vec!["localhost".to_owned()])).include(request.headers());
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

async fn answer(State(site): State<Site>, request: Request) -> Response {
    let path = request.uri().path().to_owned();
    if let Some(asset) = path.strip_prefix("/assets/").and_then(frame::asset) {
        return asset;
    }
    if site.0.is_leaving.load(Ordering::Relaxed) {
        return (StatusCode::SERVICE_UNAVAILABLE, [(header::CONNECTION, "close")]).into_response();
    }
    let language = language(request.headers());
    if path == "/open" {
        return open(&site, language, &request);
    }
    let is_owner = guard::is_known(request.headers(), &site.0.door);
    if path.starts_with(api::ROOT) {
        let may = api::permissions(&site.0.home, request.headers(), is_owner);
        return api::answer(&site, &may, request).await;
    }
    if !is_owner {
        return (StatusCode::UNAUTHORIZED, frame::locked(language)).into_response();
    }
    if path == "/news" && request.method() == Method::GET {
        let (news, page) = site.0.news.clone();
        return live::news(news, page);
    }
    if path == "/language" && request.method() == Method::POST {
        return speak(request).await;
    }
    let outcome = carry_out(&site, language, path, request).await;
    let (status, screen) = match outcome {
        Ok(Answer::Go(to)) => return go(&to),
        Ok(Answer::Data(data)) => {
            return ([(header::CONTENT_TYPE, "application/json")], data.to_string()).into_response();
        }
        Ok(Answer::File(kind, name, bytes)) => {
            // Names are made here, of letters and points.
            let name = format!("attachment; filename=\"{name}\"");
            let headers = [(header::CONTENT_TYPE, kind.to_owned()), (header::CONTENT_DISPOSITION, name)];
            return (headers, bytes).into_response();
        }
        Ok(Answer::Screen(screen)) => (StatusCode::OK, screen),
        Ok(Answer::Nothing) => (StatusCode::NOT_FOUND, frame::nothing(language)),
        Err(refusal) => {
            let status = match refusal.exit {
                Exit::Failed | Exit::Network => StatusCode::SERVICE_UNAVAILABLE,
                _ => StatusCode::UNPROCESSABLE_ENTITY,
            };
            (status, frame::trouble(language, &refusal))
        }
    };
    // A screen without the node's state says so itself.
    let state = site.status().await.ok();
    (status, frame::framed(language, state.as_ref(), &screen)).into_response()
}

/// Does what a request asks for, also when the browser does not wait for it.
async fn carry_out(site: &Site, language: Language, path: String, request: Request) -> Outcome {
    let limit = Duration::from_millis(API_TIMEOUT_MS);
    let site = site.clone();
    let work = tokio::spawn(async move { route(&site, language, &path, request).await });
    match tokio::time::timeout(limit, work).await {
        Ok(Ok(outcome)) => outcome,
        Ok(Err(_)) => Err(Error::new(
            Exit::Failed,
            "something in it made the page fail",
            "leave out what you sent last",
        )),
        Err(_) => {
            let message = format!("it takes longer than {} s", limit.as_secs());
            Err(Error::new(Exit::Failed, message, "look again in a while: what was begun goes on"))
        }
    }
}

async fn route(site: &Site, language: Language, path: &str, request: Request) -> Outcome {
    if [Method::GET, Method::HEAD].contains(request.method()) {
        let asked = Sent::of(request.uri().query().unwrap_or_default().as_bytes())?;
        if ["/find", "/badges", "/award", "/grow", "/announce"].contains(&path) {
            // Somebody is about to type a name, and reading all of them takes a while.
            let site = site.clone();
            tokio::task::spawn_blocking(move || site.vocabulary().skills().len());
        }
        return match path {
            "/" => visibility::show(site, language).await,
            "/badges" => badges::show(site, language, &asked).await,
            "/badges/add" => adding::show(site, language).await,
            "/others-see" => others_see::show(site, language, &asked).await,
            "/seen-by" => seen_by::show(site, language).await,
            "/settings" => settings::show(site, language).await,
            "/inbox" => inbox::show(site, language).await,
            "/ask" => asking::show(site, language, &asked).await,
            "/find" => finding::show(language, &finding::Wanted::default(), None),
            "/award" => awarding::show(site, language),
            "/awarded" => awarded::show(site, language, &asked).await,
            "/shortlist" => shortlist::show(site, language).await,
            "/restore" => restoring::show(site, language).await,
            "/grow" => growing::show(language, &Markup::default()),
            "/jobs" => jobs::list(site, language, asked).await,
            "/job" => jobs::one(site, language, asked).await,
            "/courses" => courses::list(site, language, asked).await,
            "/announce" => announcing::show(site, language, &Markup::default()).await,
            "/evidence" => evidence::show(language, &Sent::default(), &Markup::default()),
            "/simulations" => simulating::show(site, language, &asked).await,
            "/projects" => projects::list(site, language).await,
            "/organisation" => organisation::show(language),
            "/suggest" => suggesting::suggest(site, &asked).await,
            _ => begun(site, language, path).await,
        };
    }
    if request.method() != Method::POST {
        return Ok(Answer::Nothing);
    }
    let sent = Sent::read(request).await?;
    match path {
        "/hide" => visibility::hide(site).await,
        "/others-see" => others_see::publish(site, language, &sent).await,
        "/badges/add" => adding::add(site, language, sent).await,
        "/badges/remove" => badges::remove(site, &sent).await,
        "/badges/terms" => working::save(site, &sent).await,
        "/badges/confirm" => adding::confirm(site, &sent).await,
        "/badges/claim" => badges::claim(site, &sent).await,
        "/inbox" => inbox::act(site, &sent).await,
        "/rules" => answering::change_rules(site, &sent).await,
        "/ask" => asking::send(site, &sent).await,
        "/recheck" => asking::check_again(site, &sent).await,
        "/find" => finding::find(site, language, &sent),
        "/recognise" => recognising::change(site, &sent).await,
        "/join" => joining::join(site, &sent).await,
        "/backup" => joining::backup(site, &sent).await,
        "/restore" => restoring::restore(site, language, sent).await,
        "/award" => awarding::check(site, language, sent).await,
        "/award/sign" => awarding::sign(site, &sent).await,
        "/awarded" => awarded::change(site, &sent).await,
        "/awarded/look" => awarded::look(site, language).await,
        "/seen-by" => seen_by::recall(site, language, &sent).await,
        "/shortlist" => shortlist::change(site, &sent).await,
        "/grow" => growing::find(site, language, sent).await,
        "/job" => jobs::apply(site, &sent).await,
        "/announce/job/draft" => hiring::draft(site, language, sent).await,
        "/announce/job" => hiring::change(site, language, sent).await,
        "/announce/courses/draft" => courses::draft(site, language, sent).await,
        "/announce/courses" => courses::announce(site, language, sent).await,
        "/announce/withdraw" => announcing::withdraw(site, &sent).await,
        "/evidence" => evidence::count(site, language, sent).await,
        "/evidence/sign" => evidence::sign(site, language, sent).await,
        "/simulations" => simulating::act(site, sent).await,
        "/projects" => projects::change(site, &sent).await,
        "/organisation" => organisation::look(site, language, sent).await,
        _ => Ok(Answer::Nothing),
    }
}

/// What was begun earlier has a number, from 1.
async fn begun(site: &Site, language: Language, path: &str) -> Outcome {
    let number = |text: &str| text.parse().unwrap_or(0);
    match path.split('/').skip(1).collect::<Vec<_>>().as_slice() {
        ["inbox", inquiry] => inbox::one(site, language, number(inquiry)).await,
        ["find", search] => finding::found(site, language, number(search)).await,
        ["award", table] => awarding::look(site, language, number(table)).await,
        ["award", table, "badges.zip"] => awarding::save(site, number(table)),
        ["seen-by", entry, "receipt.json"] => seen_by::receipt(site, number(entry)).await,
        ["shortlist", name] => shortlist::save(site, name).await,
        ["projects", contract] => projects::show(site, language, contract).await,
        ["simulations", run] => simulating::one(site, language, number(run)).await,
        ["simulations", run, name] => simulating::file(site, number(run), name).await,
        ["awarded", "lists", name] => awarded::save(site, name).await,
        _ => Ok(Answer::Nothing),
    }
}

/// Lets a browser in that brings a link of the owner's, once.
///
/// The answer is a page that leads on, and no redirection: who came from a page of another site would otherwise arrive without the
/// cookie, which is for this site's own links.
fn open(site: &Site, language: Language, request: &Request) -> Response {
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
    let Ok(session) = door.secret(For::Session, now) else {
        return (StatusCode::SERVICE_UNAVAILABLE, "the system gives no random numbers\n").into_response();
    };
    let mut response = frame::leading_on(language).into_response();
    let age = knackmesh_protocol::limits::PAGE_SESSION_TTL_MS / 1000;
    let cookie = format!("{}={session}; Path=/; HttpOnly; SameSite=Strict; Max-Age={age}", door.cookie());
    if let Ok(cookie) = HeaderValue::from_str(&cookie) {
        response.headers_mut().insert(header::SET_COOKIE, cookie);
    }
    response.headers_mut().insert(header::REFRESH, HeaderValue::from_static("0; url=/"));
    response
}

fn go(to: &str) -> Response {
    (StatusCode::SEE_OTHER, [(header::LOCATION, to)]).into_response()
}

/// The language that was chosen, else the first that the browser asks for and the page speaks.
fn language(headers: &HeaderMap) -> Language {
    let text =
        |name| headers.get(name).and_then(|value: &HeaderValue| value.to_str().ok()).unwrap_or_default();
    let chosen = text(header::COOKIE).split(';').find_map(|pair| pair.trim().strip_prefix("knack-language="));
    chosen.and_then(Language::of_tag).unwrap_or_else(|| Language::accepted(text(header::ACCEPT_LANGUAGE)))
}

/// Takes note of the language chosen.
async fn speak(request: Request) -> Response {
    let chosen = Sent::read(request).await.unwrap_or_default();
    let tag = Language::of_tag(chosen.get("language")).unwrap_or(Language::English).tag();
    let cookie = format!("knack-language={tag}; Path=/; HttpOnly; SameSite=Strict; Max-Age=31536000");
    (StatusCode::SEE_OTHER, [(header::LOCATION, "/settings".to_owned()), (header::SET_COOKIE, cookie)])
        .into_response()
}
