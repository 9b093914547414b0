//! The routes of the web UI, and how a screen is run and framed. Each feature declares its own with `screens!`.

use std::time::Duration;

use axum::{
    Router,
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, Method, StatusCode, header},
    response::{Html, IntoResponse, Response},
    routing::{MethodFilter, on},
};
use futures::future::BoxFuture;
use knackmesh_protocol::limits::API_TIMEOUT_MS;

use super::{
    access::{Access, Mark},
    frame::{self, Frame},
    navigation::{self, Role},
    preferences::Preferences,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    submission::{
        self,
        ticket::{self, Ticket},
    },
    suggesting,
    words::{Language, ON_SERVER, Translate},
};
use crate::{
    api::{Code, Error, Exit},
    client::partial::Partial,
    openid::link::digest,
    system::is_browser,
};

/// Screens on which somebody is about to type the name of a skill.
const NAMING: [&str; 8] =
    ["/reference", "/find", "/hire", "/start", "/award", "/grow", "/announce", "/wallet-check"];

/// A request of the owner.
pub(super) struct Visit {
    pub site: Site,
    pub language: Language,
    /// The query of a GET, or the form of a POST.
    pub sent: Sent,
    /// Tells one signed-in browser from another.
    pub session: String,
    path: String,
}

impl Visit {
    /// A segment of the path, from 0. It is not percent-decoded, so it never holds a slash.
    pub(super) fn segment(&self, at: usize) -> &str {
        self.path.split('/').nth(at + 1).unwrap_or_default()
    }

    /// The same as a number. Whatever has a number counts from 1.
    pub(super) fn number<T: std::str::FromStr + Default>(&self, at: usize) -> T {
        self.segment(at).parse().unwrap_or_default()
    }
}

/// A line of `screens!`.
#[derive(Clone)]
pub(super) struct Route {
    pub method: Method,
    pub path: &'static str,
    pub access: Access,
    pub marks: &'static [Mark],
    pub screen: fn(Visit) -> BoxFuture<'static, Outcome>,
}

/// Declares a feature's routes as `screens()`, each as `method "path" Access [Marks] => screen`. Those after `computer:` are not in
/// the phone app.
macro_rules! screens {
    ($visit:ident: $($method:ident $path:literal $access:ident $([$($mark:expr),*])? => $screen:expr,)*
        $(; computer: $($more_method:ident $more_path:literal $more_access:ident $([$($more_mark:expr),*])? => $more:expr,)*)?) => {
        pub(super) fn screens() -> Vec<$crate::page::routes::Route> {
            vec![
                $(screens!(@route $visit $method $path $access [$($($mark),*)?] $screen),)*
                $($(
                    #[cfg(not(target_os = "wasi"))]
                    screens!(@route $visit $more_method $more_path $more_access [$($($more_mark),*)?] $more),
                )*)?
            ]
        }
    };
    (@route $visit:ident $method:ident $path:literal $access:ident [$($mark:expr),*] $screen:expr) => {
        $crate::page::routes::Route {
            method: screens!(@method $method),
            path: $path,
            access: $crate::page::access::Access::$access,
            marks: const { &[$({ use $crate::page::access::Mark::*; $mark }),*] },
            screen: |$visit| Box::pin(async move { $screen }),
        }
    };
    (@method get) => { axum::http::Method::GET };
    (@method post) => { axum::http::Method::POST };
}

screens! { v:
    get "/suggest" Staff => suggesting::suggest(&v.site, v.language, &v.sent).await,
    post "/prepare" Local [Independent] => super::profile::upload::prepare(&v.site).await,
    ; computer:
    get "/" Anyone => navigation::first(&v.site, v.language).await,
    post "/role" Local [Independent] => navigation::choose(&v.site, &v.sent).await,
    get "/waiting" Anyone => super::waiting::show(&v.site, v.language, v.sent.get("for")).await,
    get "/welcome" Local => navigation::welcome(&v.site, v.language).await,
}

/// The features that have screens in the phone app too.
pub(super) fn of_phone() -> Vec<Route> {
    use super::{admin, association, inquiry, issuer, jobs, places, privacy, profile, profiles};
    [
        screens,
        places::screens,
        profile::screens,
        profiles::screens,
        privacy::screens,
        super::staff::screens,
        inquiry::screens,
        jobs::screens,
        issuer::screens,
        admin::screens,
        super::tools::phone_screens,
        association::screens,
        super::lifetimes::screens,
    ]
    .iter()
    .flat_map(|screens| screens())
    .collect()
}

#[cfg(not(target_os = "wasi"))]
pub(super) fn of_computer() -> Vec<Route> {
    use super::{console, hiring, sample, tools, wallets};
    [of_phone, hiring::screens, wallets::screens, tools::screens, sample::screens, console::screens]
        .iter()
        .flat_map(|screens| screens())
        .collect()
}

/// A route of the web UI or of the API, for the tests that walk them all.
#[derive(Debug)]
pub struct RouteRow {
    pub is_change: bool,
    pub path: String,
    pub access: Access,
    pub marks: &'static [Mark],
}

/// The routes of screens and of the API.
#[cfg(not(target_os = "wasi"))]
pub fn route_table() -> Vec<RouteRow> {
    let row = |Route { method, path, access, marks, .. }| RouteRow {
        is_change: method == Method::POST,
        path: path.to_owned(),
        access,
        marks,
    };
    of_computer().into_iter().chain(super::workspace::screens()).map(row).chain(super::api::rows()).collect()
}

/// The router of a home's owner, who may use every route.
pub(super) fn router(routes: Vec<Route>) -> Router<Site> {
    routes.into_iter().fold(Router::new(), |router, Route { method, path, marks, screen, .. }| {
        let is_change = method == Method::POST;
        let in_turn = move |visit: Visit| -> BoxFuture<'static, Outcome> {
            Box::pin(async move {
                let _turn = if is_change { visit.site.0.turns.take(marks).await } else { None };
                screen(visit).await
            })
        };
        router.route(path, on(filter(&method), move |State(site), request| respond(site, request, in_turn)))
    })
}

pub(super) fn filter(method: &Method) -> MethodFilter {
    if method == Method::POST { MethodFilter::POST } else { MethodFilter::GET }
}

pub(super) async fn nothing(State(site): State<Site>, request: Request) -> Response {
    framed(&site, language(request.headers()), None, Ok(Answer::Nothing)).await
}

/// Runs a screen to its end, also when the browser does not wait for it.
pub(super) async fn respond(
    site: Site,
    request: Request,
    screen: impl FnOnce(Visit) -> BoxFuture<'static, Outcome> + Send + 'static,
) -> Response {
    let (language, limit) = (language(request.headers()), Duration::from_millis(API_TIMEOUT_MS));
    let is_change = request.method() == Method::POST;
    let here = (request.method() == Method::GET).then(|| request.uri().to_string());
    let (own, (on_arrival, arrival)) = (site.clone(), tokio::sync::oneshot::channel());
    let work = async move {
        let mut visit =
            tokio::time::timeout(limit, visit(own, language, request)).await.map_err(|_| {
                let message =
                    format!("the upload did not arrive within {} s, so nothing was done", limit.as_secs());
                Error::new(Exit::Failed, message, "send a smaller file, or use a faster connection")
            })??;
        let ticket = Ticket::take(&mut visit.sent).filter(|_| is_change);
        let _ = on_arrival.send(ticket.as_ref().map(|ticket| ticket.page.clone()));
        submission::run(visit, ticket, screen).await
    };
    let mut work = tokio::spawn(ON_SERVER.scope(site.seat().is_some(), work));
    // An answer before the request's end would cut an upload off.
    let page = arrival.await.ok().flatten().or_else(|| here.clone());
    let outcome = match tokio::time::timeout(limit, &mut work).await {
        Ok(outcome) => outcome.unwrap_or_else(|_| Err(failed())),
        #[cfg(not(target_os = "wasi"))]
        Err(_) => super::waiting::keep(&site, language, work).await,
        #[cfg(target_os = "wasi")]
        Err(_) => {
            let message = format!("it takes longer than {} s", limit.as_secs());
            Err(Error::new(Exit::Failed, message, "look again in a while: what was begun goes on")
                .with_code(Code::TOO_SLOW))
        }
    };
    framed_after(&site, language, here, page, outcome).await
}

/// The error of a screen whose task has panicked.
pub(super) fn failed() -> Error {
    Error::new(Exit::Failed, "something in it made the page fail", "leave out what you sent last")
}

async fn visit(site: Site, language: Language, request: Request) -> Result<Visit, Error> {
    let path = request.uri().path().to_owned();
    #[cfg(not(target_os = "wasi"))]
    let session = super::guard::session(request.headers(), &site.0.door).map(digest).unwrap_or_default();
    #[cfg(target_os = "wasi")]
    let session = String::new();
    if request.method() == Method::POST {
        return Ok(Visit { site, language, sent: Sent::read(request).await?, session, path });
    }
    if NAMING.contains(&path.as_str()) && !is_browser() {
        // Reading all names takes a while.
        let site = site.clone();
        crate::system::spawn_blocking(move || site.vocabulary().skills().len());
    }
    Ok(Visit {
        site,
        language,
        sent: Sent::of(request.uri().query().unwrap_or_default().as_bytes())?,
        session,
        path,
    })
}

pub(super) async fn framed(
    site: &Site,
    language: Language,
    here: Option<String>,
    outcome: Outcome,
) -> Response {
    framed_after(site, language, here.clone(), here, outcome).await
}

/// `page` is the last one that the browser has asked for by its address.
async fn framed_after(
    site: &Site,
    language: Language,
    here: Option<String>,
    page: Option<String>,
    outcome: Outcome,
) -> Response {
    let (status, screen) = match outcome {
        Ok(Answer::Go(to)) => return go(&to),
        Ok(Answer::Response(response)) => return response,
        Ok(Answer::Leave(to)) => {
            return ([(header::REFRESH, format!("0; url={to}"))], frame::leading_on(language, &to))
                .into_response();
        }
        Ok(Answer::Data(data)) => {
            return ([(header::CONTENT_TYPE, "application/json")], data.to_string()).into_response();
        }
        Ok(Answer::File(kind, name, bytes)) => {
            let name = disposition(&name);
            let headers = [(header::CONTENT_TYPE, kind.to_owned()), (header::CONTENT_DISPOSITION, name)];
            return (headers, bytes).into_response();
        }
        Ok(Answer::Screen(screen) | Answer::Asked(screen)) => (StatusCode::OK, screen),
        Ok(Answer::Refused(screen)) => (StatusCode::UNPROCESSABLE_ENTITY, screen),
        Ok(Answer::Failed(status, screen)) => (status, screen),
        Ok(Answer::Document(screen)) => return frame::bare(language, &screen).into_response(),
        Ok(Answer::Nothing) => (StatusCode::NOT_FOUND, frame::nothing(language)),
        Err(refusal) => (status_of(&refusal), frame::trouble(language, &refusal)),
    };
    let page = page.as_deref().unwrap_or(screen.place);
    #[cfg(not(target_os = "wasi"))]
    if let Some(seat) = site.seat() {
        let (here, recruits) = (here.as_deref().unwrap_or("/"), site.allows(Access::Recruiter));
        let (state, exports) = match recruits {
            true => (
                site.status().await.or_log("the node's state"),
                super::hiring::shortlist::reminder(site, language, here).await,
            ),
            false => Default::default(),
        };
        let frame = Frame {
            seat: Some(seat),
            state: state.as_ref(),
            name: site
                .client()
                .inquiry()
                .organisation_name()
                .await
                .or_log("the organisation's name")
                .flatten(),
            banner: maud::html! { (super::workspace::gate::banner(seat, language)) (super::association::banner(site, language, here).await) (super::lifetimes::banner(site, language, here).await) (exports) },
            ..Frame::of_workspace(language, here)
        };
        return (status, with_forms(site, language, page, frame.around(&screen))).into_response();
    }
    // A screen without the node's state says so itself.
    let state = site.status().await.or_log("the node's state");
    let role = Role::of_screen(Preferences::read(site.home()).role, screen.place);
    let here = here.as_deref().unwrap_or(screen.place);
    let of_profile = state.as_ref().filter(|_| role == Role::Work && screen.place != Screen::NO_MENU);
    let unpublished = super::profile::changes::banner(site, language, of_profile, here).await;
    let direct = super::admin::hubs::direct_notice(site, language, here).await;
    let exports = match role == Role::Hire && !is_browser() {
        true => super::hiring::shortlist::reminder(site, language, here).await,
        false => maud::Markup::default(),
    };
    let state = super::profile::visibility::for_header(site, state).await;
    let (switcher, replaced) = super::profiles::switcher(site, language, here).await;
    let frame = Frame {
        seat: None,
        foot: frame::FOOT,
        switcher,
        has_roles: !site.home().is_profile() && !is_browser(),
        language,
        state: state.as_ref(),
        role,
        here,
        name: site.client().inquiry().organisation_name().await.or_log("the organisation's name").flatten(),
        banner: maud::html! { (site.0.sample.banner(language)) (replaced) (super::association::banner(site, language, here).await) (unpublished) (direct) (super::lifetimes::banner(site, language, here).await) (exports) },
    };
    (status, with_forms(site, language, page, frame.around(&screen))).into_response()
}

/// Gives a page's forms their tickets, and tells its script whose drafts it keeps.
fn with_forms(site: &Site, language: Language, address: &str, Html(page): Html<String>) -> Html<String> {
    let mut page = ticket::issue(&page, address);
    let drafts = maud::html! {
        div #drafts hidden data-reader=(submission::reader(site)) data-restored=(language.say("form-restored"))
            data-outdated=(language.say("form-outdated")) data-discard=(language.say("form-discard")) {}
    };
    page.insert_str(page.rfind("</body>").unwrap_or(page.len()), &drafts.0);
    Html(page)
}

pub(super) fn status_of(error: &Error) -> StatusCode {
    match error.exit {
        _ if error.code == Code::NOT_ALLOWED => StatusCode::FORBIDDEN,
        Exit::Failed | Exit::Network => StatusCode::SERVICE_UNAVAILABLE,
        _ => StatusCode::UNPROCESSABLE_ENTITY,
    }
}

/// Takes note of the language that a form has chosen, and leads back.
pub(super) fn with_language(chosen: &Sent) -> Response {
    let tag = Language::of_tag(chosen.get("language")).unwrap_or(Language::English).tag();
    let cookie = format!("knack-language={tag}; Path=/; HttpOnly; SameSite=Lax; Max-Age=31536000");
    ([(header::SET_COOKIE, cookie)], go(chosen.local_path("back").unwrap_or("/settings"))).into_response()
}

pub(super) fn go(to: &str) -> Response {
    (StatusCode::SEE_OTHER, [(header::LOCATION, to)]).into_response()
}

/// The language that was chosen, else the first that the browser asks for and the page speaks.
pub(super) fn language(headers: &HeaderMap) -> Language {
    let text =
        |name| headers.get(name).and_then(|value: &HeaderValue| value.to_str().ok()).unwrap_or_default();
    let chosen = text(header::COOKIE).split(';').find_map(|pair| pair.trim().strip_prefix("knack-language="));
    chosen.and_then(Language::of_tag).unwrap_or_else(|| Language::accepted(text(header::ACCEPT_LANGUAGE)))
}

/// The header that saves a file under `name`. A name that is not plain ASCII is also given in UTF-8 (RFC 6266).
fn disposition(name: &str) -> String {
    let plain = name.replace(|c: char| !(' '..='~').contains(&c) || "\"\\%".contains(c), "_");
    if plain == name {
        return format!("attachment; filename=\"{name}\"");
    }
    let encoded = String::from_iter(form_urlencoded::byte_serialize(name.as_bytes())).replace('+', "%20");
    format!("attachment; filename=\"{plain}\"; filename*=UTF-8''{encoded}")
}
