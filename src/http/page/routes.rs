//! Every route of the web UI, and the guards before them.

use std::{
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use axum::{
    Router,
    extract::{DefaultBodyLimit, Request, State},
    http::{HeaderMap, HeaderValue, Method, StatusCode, header},
    middleware::{self, Next},
    response::{IntoResponse, Response},
    routing::{any, get, post},
};
use futures::future::BoxFuture;
use knackmesh_protocol::{
    limits::{API_TIMEOUT_MS, PAGE_BODY_BYTES_MAX},
    time::Timestamp,
};
use maud::Markup;

use super::{
    adding, announcing, answering, api, asking, awarded, awarding, badges, courses,
    door::For,
    evidence, finding, frame, growing, guard, hiring, inbox, jobs, joining, live, organisation, others_see,
    projects, recognising, restoring, seen_by,
    sent::Sent,
    settings, shortlist, simulating,
    site::{Answer, Outcome, Site},
    suggesting, visibility,
    words::Language,
    working,
};
use crate::{
    api::{Error, Exit},
    clock::now,
    http::guard::{Hosts, seal},
};

/// Screens on which somebody is about to type the name of a skill.
const NAMING: [&str; 5] = ["/find", "/badges", "/award", "/grow", "/announce"];

/// A request of the owner.
struct Visit {
    site: Site,
    language: Language,
    /// The query of a GET, or the form of a POST.
    sent: Sent,
    path: String,
}

impl Visit {
    /// A segment of the path, from 0. It is not percent-decoded, so it never holds a slash.
    fn segment(&self, at: usize) -> &str {
        self.path.split('/').nth(at + 1).unwrap_or_default()
    }

    /// The same as a number. Whatever has a number counts from 1.
    fn number<T: std::str::FromStr + Default>(&self, at: usize) -> T {
        self.segment(at).parse().unwrap_or_default()
    }
}

macro_rules! screens {
    ($visit:ident: $($method:ident $path:literal => $screen:expr,)*) => {
        fn screens() -> Router<Site> {
            Router::new()$(.route($path, $method(|State(site): State<Site>, request: Request| {
                respond(site, request, |$visit| Box::pin(async move { $screen }))
            })))*
        }
    };
}

screens! { v:
    get "/" => visibility::show(&v.site, v.language).await,
    get "/announce" => announcing::show(&v.site, v.language, &Markup::default()).await,
    post "/announce/courses" => courses::announce(&v.site, v.language, v.sent).await,
    post "/announce/courses/draft" => courses::draft(&v.site, v.language, v.sent).await,
    post "/announce/job" => hiring::change(&v.site, v.language, v.sent).await,
    post "/announce/job/draft" => hiring::draft(&v.site, v.language, v.sent).await,
    post "/announce/withdraw" => announcing::withdraw(&v.site, &v.sent).await,
    get "/ask" => asking::show(&v.site, v.language, &v.sent).await,
    post "/ask" => asking::send(&v.site, &v.sent).await,
    get "/award" => awarding::show(&v.site, v.language),
    post "/award" => awarding::check(&v.site, v.language, v.sent).await,
    post "/award/sign" => awarding::sign(&v.site, &v.sent).await,
    get "/award/{table}" => awarding::look(&v.site, v.language, v.number(1)).await,
    get "/award/{table}/badges.zip" => awarding::save(&v.site, v.number(1)),
    get "/awarded" => awarded::show(&v.site, v.language, &v.sent).await,
    post "/awarded" => awarded::change(&v.site, &v.sent).await,
    get "/awarded/lists/{name}" => awarded::save(&v.site, v.segment(2)).await,
    post "/awarded/look" => awarded::look(&v.site, v.language).await,
    post "/backup" => joining::backup(&v.site, &v.sent).await,
    get "/badges" => badges::show(&v.site, v.language, &v.sent).await,
    get "/badges/add" => adding::show(&v.site, v.language).await,
    post "/badges/add" => adding::add(&v.site, v.language, v.sent).await,
    post "/badges/claim" => badges::claim(&v.site, &v.sent).await,
    post "/badges/confirm" => adding::confirm(&v.site, &v.sent).await,
    post "/badges/remove" => badges::remove(&v.site, &v.sent).await,
    post "/badges/terms" => working::save(&v.site, &v.sent).await,
    get "/courses" => courses::list(&v.site, v.language, v.sent).await,
    get "/evidence" => evidence::show(v.language, &Sent::default(), &Markup::default()),
    post "/evidence" => evidence::count(&v.site, v.language, v.sent).await,
    post "/evidence/sign" => evidence::sign(&v.site, v.language, v.sent).await,
    get "/find" => finding::show(v.language, &finding::Wanted::default(), None),
    post "/find" => finding::find(&v.site, v.language, &v.sent),
    get "/find/{search}" => finding::found(&v.site, v.language, v.number(1)).await,
    get "/grow" => growing::show(v.language, &Markup::default()),
    post "/grow" => growing::find(&v.site, v.language, v.sent).await,
    post "/hide" => visibility::hide(&v.site).await,
    get "/inbox" => inbox::show(&v.site, v.language).await,
    post "/inbox" => inbox::act(&v.site, &v.sent).await,
    get "/inbox/{inquiry}" => inbox::one(&v.site, v.language, v.number(1)).await,
    get "/job" => jobs::one(&v.site, v.language, v.sent).await,
    post "/job" => jobs::apply(&v.site, &v.sent).await,
    get "/jobs" => jobs::list(&v.site, v.language, v.sent).await,
    post "/join" => joining::join(&v.site, &v.sent).await,
    get "/organisation" => organisation::show(v.language),
    post "/organisation" => organisation::look(&v.site, v.language, v.sent).await,
    get "/others-see" => others_see::show(&v.site, v.language, &v.sent).await,
    post "/others-see" => others_see::publish(&v.site, v.language, &v.sent).await,
    get "/projects" => projects::list(&v.site, v.language).await,
    post "/projects" => projects::change(&v.site, &v.sent).await,
    get "/projects/{contract}" => projects::show(&v.site, v.language, v.segment(1)).await,
    post "/recheck" => asking::check_again(&v.site, &v.sent).await,
    post "/recognise" => recognising::change(&v.site, &v.sent).await,
    get "/restore" => restoring::show(&v.site, v.language).await,
    post "/restore" => restoring::restore(&v.site, v.language, v.sent).await,
    post "/rules" => answering::change_rules(&v.site, &v.sent).await,
    get "/seen-by" => seen_by::show(&v.site, v.language).await,
    post "/seen-by" => seen_by::recall(&v.site, v.language, &v.sent).await,
    get "/seen-by/{entry}/receipt.json" => seen_by::receipt(&v.site, v.number(1)).await,
    get "/settings" => settings::show(&v.site, v.language).await,
    get "/shortlist" => shortlist::show(&v.site, v.language).await,
    post "/shortlist" => shortlist::change(&v.site, &v.sent).await,
    get "/shortlist/{name}" => shortlist::save(&v.site, v.segment(1)).await,
    get "/simulations" => simulating::show(&v.site, v.language, &v.sent).await,
    post "/simulations" => simulating::act(&v.site, v.sent).await,
    get "/simulations/{run}" => simulating::one(&v.site, v.language, v.number(1)).await,
    get "/simulations/{run}/{name}" => simulating::file(&v.site, v.number(1), v.segment(2)).await,
    get "/suggest" => suggesting::suggest(&v.site, &v.sent).await,
}

pub(super) fn router(site: Site) -> Router {
    let nothing = |State(site): State<Site>, request: Request| async move {
        framed(&site, language(request.headers()), Ok(Answer::Nothing)).await
    };
    let owners = screens()
        .route("/news", get(news))
        .route("/language", post(speak))
        .fallback(nothing)
        .method_not_allowed_fallback(nothing)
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

/// Runs a screen to its end, also when the browser does not wait for it.
async fn respond(site: Site, request: Request, screen: fn(Visit) -> BoxFuture<'static, Outcome>) -> Response {
    let (language, limit) = (language(request.headers()), Duration::from_millis(API_TIMEOUT_MS));
    let own = site.clone();
    let work = tokio::spawn(async move { screen(visit(own, language, request).await?).await });
    let outcome = match tokio::time::timeout(limit, work).await {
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
    };
    framed(&site, language, outcome).await
}

async fn visit(site: Site, language: Language, request: Request) -> Result<Visit, Error> {
    let path = request.uri().path().to_owned();
    if request.method() == Method::POST {
        return Ok(Visit { site, language, sent: Sent::read(request).await?, path });
    }
    if NAMING.contains(&path.as_str()) {
        // Reading all names takes a while.
        let site = site.clone();
        tokio::task::spawn_blocking(move || site.vocabulary().skills().len());
    }
    Ok(Visit { site, language, sent: Sent::of(request.uri().query().unwrap_or_default().as_bytes())?, path })
}

async fn framed(site: &Site, language: Language, outcome: Outcome) -> Response {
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

/// Lets a browser in that brings a link of the owner's, once.
///
/// The answer is a page that leads on, and no redirection: who came from a page of another site would otherwise arrive without the
/// cookie, which is for this site's own links.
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
