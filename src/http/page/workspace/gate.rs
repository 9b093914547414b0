//! The router of workspaces, and the checks between a request and its screen.

use std::sync::Arc;

use axum::{
    Extension, Router,
    body::HttpBody,
    extract::{DefaultBodyLimit, Request, State},
    http::{HeaderValue, Method, StatusCode, header},
    middleware::{self, Next},
    response::{IntoResponse, Response},
    routing::{get, on},
};
use jiff::tz::TimeZone;
use knackmesh_protocol::limits::{WORKSPACE_BODY_BYTES_MAX, WORKSPACE_FETCHES_PER_MINUTE};
use maud::{Markup, html};
use tokio::sync::OwnedSemaphorePermit;
use tower_sessions::Session;

use super::{
    entrance,
    founding::START_PATIENCE,
    server::{Place, Server},
    sessions,
    throttle::MINUTE,
    uploads,
};
use crate::{
    api::{Code, Error, Exit, hiring::JobOfInquiry, hub::health::WORKSPACES_PROBE_PATH},
    client::workspace::{AccountState, Hosting, Subject},
    page::{
        access::{Access, Mark},
        api, dates, frame, guard,
        routes::{self, Route, Visit, go},
        seat::{Seat, not_allowed},
        site::{Answer, Outcome, Site},
        submission::{public::acting_once, turn::Turn},
        tokens::{self, Permission},
    },
    words::{Language, ON_SERVER, Translate},
};

/// A body up to this size needs no upload slot.
const SMALL_BODY_BYTES: u64 = 64 * 1024;
/// How often a browser asks for news, since a public connection does not stay open.
const NEWS_EVERY_MS: u32 = 10_000;

fn served() -> impl Iterator<Item = Route> {
    routes::of_computer().into_iter().chain(super::screens()).filter(|route| route.access != Access::Local)
}

/// Who may open the screen at a path.
pub(in crate::page) fn access_to(path: &str) -> Access {
    static SCREENS: std::sync::LazyLock<Vec<Route>> = std::sync::LazyLock::new(|| {
        served().filter(|route| route.method == axum::http::Method::GET).collect()
    });
    SCREENS.iter().find(|route| route.path == path).map_or(Access::Local, |route| route.access)
}

/// Whether an address without parameters in its path is that of a screen which needs a recent sign-in.
pub(super) fn needs_recent_sign_in(address: &str) -> bool {
    let path = address.split(['?', '#']).next();
    served().any(|route| {
        route.method == Method::GET && Some(route.path) == path && route.marks.contains(&Mark::Recent)
    })
}

pub(super) fn router(server: &Arc<Server>) -> Router {
    let screens = served().fold(Router::new(), |router, route| {
        let (path, method) = (route.path, routes::filter(&route.method));
        router.route(
            path,
            on(method, move |State(server), Extension(session), request| {
                screen(server, session, route, request)
            }),
        )
    });
    screens
        .merge(api::workspace_router())
        .layer(DefaultBodyLimit::max(WORKSPACE_BODY_BYTES_MAX))
        .layer(sessions::layer(server))
        // Around the session, so that the answer to a second press has the cookies too.
        .merge(acting_once(entrance::router().layer(sessions::layer(server))))
        .fallback(nothing)
        .method_not_allowed_fallback(nothing)
        .layer(middleware::from_fn_with_state(server.clone(), sealed))
        .route(WORKSPACES_PROBE_PATH, get(own_origin))
        .with_state(server.clone())
}

async fn own_origin(State(server): State<Arc<Server>>) -> String {
    server.origin.clone()
}

async fn nothing(request: Request) -> Response {
    if let Some(asset) = request.uri().path().strip_prefix("/assets/").and_then(frame::asset) {
        return asset;
    }
    let language = routes::language(request.headers());
    (StatusCode::NOT_FOUND, frame::outside(language, "/", &frame::nothing(language))).into_response()
}

/// Refuses what another origin has caused, the hub's own site included, and says what browsers may do with each answer.
async fn sealed(State(server): State<Arc<Server>>, request: Request, next: Next) -> Response {
    // One workspace that hangs must not keep the others closed.
    let _ = tokio::time::timeout(START_PATIENCE, server.starting.closed()).await;
    let (path, headers) = (request.uri().path(), request.headers());
    let is_welcome = guard::is_from(request.method(), headers, |origin| origin == server.origin)
        || api::is_of_script(path, headers);
    let mut response = match is_welcome {
        true => next.run(request).await,
        false if api::lacks_token(path, headers) => api::unauthorized(),
        false => (StatusCode::FORBIDDEN, "This request did not come from the page itself.\n").into_response(),
    };
    let headers = response.headers_mut();
    guard::seal(headers);
    headers.insert(header::STRICT_TRANSPORT_SECURITY, HeaderValue::from_static("max-age=31536000"));
    if headers.contains_key(header::CONTENT_DISPOSITION) {
        headers
            .insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static("default-src 'none'; sandbox"));
    }
    response
}

fn sign_in(request: &Request) -> Response {
    // A form cannot be repeated, so its sender returns to the screen that its address begins with.
    let first: String = request.uri().path().split_inclusive('/').take(2).collect();
    let is_first = |route: &Route| route.method == Method::GET && route.path == first.trim_end_matches('/');
    let next = match request.method() == Method::POST {
        true => served().find(is_first).map_or("/", |route| route.path).to_owned(),
        false => request.uri().to_string(),
    };
    go(&format!(
        "/sign-in?{}",
        form_urlencoded::Serializer::new(String::new()).append_pair("next", &next).finish()
    ))
}

async fn screen(server: Arc<Server>, session: Session, route: Route, request: Request) -> Response {
    let language = routes::language(request.headers());
    let (site, is_recent) = match sessions::resume(&server, &session).await {
        Ok(Some(found)) => found,
        Ok(None) => return sign_in(&request),
        Err(error) => return entrance::trouble(language, &error),
    };
    let Some(seat) = site.seat() else { return sign_in(&request) };
    let asked = Asked::of(&request);
    let _slots = match admit(seat, (route.access, route.marks), asked).await {
        Ok(_) if route.marks.contains(&Mark::Recent) && !is_recent => return sign_in(&request),
        Ok(slots) => slots,
        Err(error) if error.code == Code::AUTHENTICATOR_REQUIRED => return go("/account"),
        Err(error) if error.code == Code::WORKSPACE_PAUSED && seat.account.roles.owner => {
            return go("/workspace");
        }
        Err(error) => return routes::framed(&site, language, None, Err(error)).await,
    };
    let zone = zone(&request);
    // The screen has a task of its own, and its frame is made in this one.
    let screen = move |visit| dates::ZONE.scope(zone, run(route, asked, visit));
    ON_SERVER.scope(true, routes::respond(site, request, move |visit| Box::pin(screen(visit)))).await
}

/// What the page's script has noted, or else the hub's.
fn zone(request: &Request) -> TimeZone {
    let lines = request.headers().get_all(header::COOKIE).iter().filter_map(|line| line.to_str().ok());
    let name =
        lines.flat_map(|line| line.split(';')).find_map(|pair| pair.trim().strip_prefix("knack-zone="));
    name.and_then(|name| TimeZone::get(name).ok()).unwrap_or_else(|| crate::clock::zone().rules())
}

/// The job or the conversation that a path names.
fn subject(path: &str) -> Option<Subject> {
    let mut segments = path.trim_start_matches("/api/v1").split('/').skip(1);
    // As `Visit::number` reads it.
    match (segments.next()?, segments.next()?.parse().ok()?) {
        ("hire" | "saved-jobs", job) => Some(Subject::Job(job)),
        ("inbox" | "inquiries" | "conversations", inquiry) => Some(Subject::Conversation(inquiry)),
        _ => None,
    }
}

/// What is known of a request before its body is read.
#[derive(Clone, Copy)]
pub(in crate::page) struct Asked {
    pub subject: Option<Subject>,
    is_change: bool,
    bytes: u64,
}

impl Asked {
    pub fn of(request: &Request) -> Asked {
        let is_change = request.method() == Method::POST;
        let bytes = request.body().size_hint().exact().unwrap_or(WORKSPACE_BODY_BYTES_MAX as u64);
        Asked { subject: subject(request.uri().path()), is_change, bytes: if is_change { bytes } else { 0 } }
    }
}

/// Checks a request against the account's roles and the workspace's limits. Returns the slots to hold while it runs.
pub(in crate::page) async fn admit(
    seat: &Seat,
    (access, marks): (Access, &[Mark]),
    asked: Asked,
) -> Result<Vec<OwnedSemaphorePermit>, Error> {
    let (roles, Place { server, workspace, .. }) = (&seat.account.roles, &seat.place);
    let refused =
        |code, message: &str, hint: &str| Err(Error::new(Exit::Refused, message, hint).with_code(code));
    let busy = |_| {
        Error::new(Exit::Failed, "this workspace is busy", "try again in a minute")
            .with_code(Code::WORKSPACE_BUSY)
    };
    // Only who is signed in takes a shared slot, so that strangers cannot hold them all.
    let mut slots = vec![workspace.requests.clone().try_acquire_owned().map_err(busy)?];
    slots.push(server.requests.clone().try_acquire_owned().map_err(busy)?);
    let job = match asked.subject.filter(|_| access == Access::Reviewer && !roles.recruits()) {
        Some(Subject::Job(job)) => Some(Some(job)),
        Some(Subject::Conversation(inquiry)) => Some(seat.client.call(JobOfInquiry { inquiry }).await?),
        _ => None,
    };
    if !access.admits(roles) || job.is_some_and(|job| !roles.sees(job)) {
        return Err(not_allowed());
    }
    let is_own_account = access == Access::Anyone && marks.contains(&Mark::Basic);
    if seat.team.requires_authenticator && seat.account.authenticator.is_none() && !is_own_account {
        return refused(
            Code::AUTHENTICATOR_REQUIRED,
            "this workspace requires an authenticator app",
            "add one to your account",
        );
    }
    if !marks.contains(&Mark::Basic) {
        if *workspace.is_leaving.borrow() {
            return refused(
                Code::WORKSPACE_PAUSED,
                "this workspace is moving to another server",
                "ask an owner for its address",
            );
        }
        let is_full = |most| Ok::<_, Error>(Hosting::bytes_of(seat.client.home()?) > most);
        if asked.is_change
            && !marks.contains(&Mark::Ending)
            && server.hosting().map_or(Ok(false), |quota| is_full(quota.bytes))?
        {
            return refused(
                Code::WORKSPACE_FULL,
                "this workspace is full",
                "delete old jobs, or ask the hub for more room",
            );
        }
    }
    if marks.contains(&Mark::Fetches)
        && !server.throttle.take(&format!("fetch {}", workspace.id), WORKSPACE_FETCHES_PER_MINUTE, MINUTE)
    {
        return Err(busy(tokio::sync::TryAcquireError::NoPermits));
    }
    if asked.bytes > WORKSPACE_BODY_BYTES_MAX as u64 {
        let message = format!("what was sent is more than {} MiB", WORKSPACE_BODY_BYTES_MAX >> 20);
        return Err(Error::new(Exit::Usage, message, "send a smaller file").with_code(Code::FORM_TOO_LARGE));
    } else if asked.bytes > SMALL_BODY_BYTES {
        slots.push(workspace.uploads.clone().try_acquire_owned().map_err(busy)?);
        slots.push(server.buffer.clone().try_acquire_many_owned(asked.bytes as u32).map_err(busy)?);
    }
    Ok(slots)
}

async fn run(route: Route, asked: Asked, visit: Visit) -> Outcome {
    let site = visit.site.clone();
    let seat = super::seat(&site)?;
    uploads::check(seat, &visit.sent.files.iter().map(|file| &file.bytes[..]).collect::<Vec<_>>()).await?;
    let turn = take_turn(seat, route.marks, asked).await?;
    let answer = (route.screen)(visit).await;
    drop(turn);
    let action = route.marks.iter().find_map(|mark| match (mark, answer.as_ref().ok()?) {
        (_, Answer::Refused(_) | Answer::Asked(_) | Answer::Nothing) => None,
        (Mark::Logs(action), _) => Some(*action),
        _ => None,
    });
    if let Some(action) = action {
        seat.client.workspace().record(action, asked.subject, Vec::new()).await;
    }
    answer
}

/// Waits for colleagues where a route needs that, and refuses a change whose sender has lost her rights while it was on its way.
pub(in crate::page) async fn take_turn(
    seat: &Seat,
    marks: &[Mark],
    asked: Asked,
) -> Result<Option<Turn>, Error> {
    let (workspace, then) = (&seat.place.workspace, &seat.account);
    let turn = if asked.is_change { workspace.site.0.turns.take(marks).await } else { None };
    if asked.is_change {
        let team = workspace.team().await?;
        team.admitted(then.number)
            .filter(|now| now.epoch == then.epoch && now.roles == then.roles)
            .ok_or_else(not_allowed)?;
    }
    Ok(turn)
}

/// Whose request to the API this is, and what its token may do. A browser that is signed in has every permission of its roles.
pub(in crate::page) async fn caller(
    server: &Arc<Server>,
    session: &Session,
    token: Option<&str>,
) -> Result<Option<(Site, Vec<Permission>)>, Error> {
    let Some(text) = token else {
        return Ok(sessions::resume(server, session)
            .await?
            .map(|(site, _)| (site, Permission::ALL.to_vec())));
    };
    let Some(workspace) = text.split('_').nth(1).and_then(|id| server.workspace(id)) else { return Ok(None) };
    let Some(token) = tokens::find(workspace.site.home(), text) else { return Ok(None) };
    let team = workspace.team().await?;
    // Her tokens end with a new password, a reset or a removal, also if she is invited again.
    let maker = token.maker().and_then(|maker| team.admitted(maker));
    let maker = maker
        .filter(|maker| matches!(maker.state, AccountState::Active { since } if since <= token.since))
        .cloned();
    let place = Place { server: server.clone(), workspace, session: None };
    Ok(maker.map(|maker| (place.seated(team, maker), token.may)))
}

/// One event, after which the browser asks again.
pub(super) async fn news(site: &Site) -> Outcome {
    let event = format!("retry: {NEWS_EVERY_MS}\ndata: {}\n\n", site.status().await?.news);
    Ok(Answer::Response(([(header::CONTENT_TYPE, "text/event-stream")], event).into_response()))
}

/// Says what a restore has undone, or may have.
pub(in crate::page) fn banner(seat: &Seat, language: Language) -> Markup {
    let is_recent = seat
        .team
        .restored
        .is_some_and(|at| crate::clock::now().since_ms(at) < knackmesh_protocol::limits::RESTORE_NOTICE_MS);
    html! {
        (super::key::banner(seat, language))
    @if let Some(since) = seat.team.in_doubt_since {
            div.note.care {
                p { (language.with("workspace-restored", [("when", dates::moment(language, since).into())])) }
                p { a href="/workspace#restored" { (language.say("workspace-restored-link")) } }
            }
        } @else if let Some(to) = seat.team.restored_to.filter(|_| is_recent) {
            p.note.care { (language.with("workspace-rolled-back", [("when", dates::moment(language, to).into())])) }
        }
    }
}
