//! The routes of the web UI, and how a screen is run and framed. Each feature declares its own with `screens!`.

use std::time::Duration;

use axum::{
    Router,
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, Method, StatusCode, header},
    response::{IntoResponse, Response},
};
use futures::future::BoxFuture;
use knackmesh_protocol::limits::API_TIMEOUT_MS;

use super::{
    frame::{self, Frame},
    navigation::{self, Role},
    preferences::Preferences,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    suggesting,
    words::Language,
};
use crate::{
    api::{Code, Error, Exit},
    openid::link::digest,
    system::IS_BROWSER,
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

/// Declares a feature's routes as `screens()`. Those after `computer:` are not in the phone app.
macro_rules! screens {
    ($visit:ident: $($method:ident $path:literal => $screen:expr,)*
        $(; computer: $($more_method:ident $more_path:literal => $more:expr,)*)?) => {
        pub(super) fn screens() -> axum::Router<$crate::page::site::Site> {
            let router = axum::Router::new()$(.route($path, screens!(@run $visit $method $screen)))*;
            $(
                #[cfg(not(target_os = "wasi"))]
                let router = router$(.route($more_path, screens!(@run $visit $more_method $more)))*;
            )?
            router
        }
    };
    (@run $visit:ident $method:ident $screen:expr) => {
        axum::routing::$method(|axum::extract::State(site), request: axum::extract::Request| {
            $crate::page::routes::respond(site, request, |$visit| Box::pin(async move { $screen }))
        })
    };
}

screens! { v:
    get "/suggest" => suggesting::suggest(&v.site, v.language, &v.sent).await,
    post "/prepare" => super::profile::upload::prepare(&v.site).await,
    ; computer:
    get "/" => navigation::first(&v.site, v.language).await,
    post "/role" => navigation::choose(&v.site, &v.sent).await,
    get "/welcome" => navigation::welcome(&v.site, v.language).await,
}

/// The features that have screens in the phone app too.
pub(super) fn all() -> Router<Site> {
    screens()
        .merge(super::places::screens())
        .merge(super::profile::screens())
        .merge(super::profiles::screens())
        .merge(super::privacy::screens())
        .merge(super::inquiry::screens())
        .merge(super::jobs::screens())
        .merge(super::issuer::screens())
        .merge(super::admin::screens())
}

pub(super) async fn nothing(State(site): State<Site>, request: Request) -> Response {
    framed(&site, language(request.headers()), None, Ok(Answer::Nothing)).await
}

/// Runs a screen to its end, also when the browser does not wait for it.
pub(super) async fn respond(
    site: Site,
    request: Request,
    screen: fn(Visit) -> BoxFuture<'static, Outcome>,
) -> Response {
    let (language, limit) = (language(request.headers()), Duration::from_millis(API_TIMEOUT_MS));
    let own = site.clone();
    let here = (request.method() == Method::GET).then(|| request.uri().to_string());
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
            Err(Error::new(Exit::Failed, message, "look again in a while: what was begun goes on")
                .with_code(Code::TOO_SLOW))
        }
    };
    framed(&site, language, here, outcome).await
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
    if NAMING.contains(&path.as_str()) && !IS_BROWSER {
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
    let (status, screen) = match outcome {
        Ok(Answer::Go(to)) => return go(&to),
        Ok(Answer::Leave(to)) => {
            return ([(header::REFRESH, format!("0; url={to}"))], frame::leading_on(language, &to))
                .into_response();
        }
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
        Ok(Answer::Refused(screen)) => (StatusCode::UNPROCESSABLE_ENTITY, screen),
        Ok(Answer::Document(screen)) => return frame::bare(language, &screen).into_response(),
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
    let role = Role::of_screen(Preferences::read(site.home()).role, screen.place);
    let here = here.as_deref().unwrap_or(screen.place);
    let of_profile = state.as_ref().filter(|_| role == Role::Work && screen.place != Screen::NO_MENU);
    let unpublished = super::profile::changes::banner(site, language, of_profile, here).await;
    let direct = super::admin::hubs::direct_notice(site, language, here).await;
    let exports = match role == Role::Hire && !IS_BROWSER {
        true => super::hiring::shortlist::reminder(site, language, here).await,
        false => maud::Markup::default(),
    };
    let (switcher, replaced) = super::profiles::switcher(site, language, here).await;
    let frame = Frame {
        switcher,
        has_roles: !site.home().is_profile() && !IS_BROWSER,
        language,
        state: state.as_ref(),
        role,
        here,
        name: site.client().inquiry().organisation_name().await.ok().flatten(),
        banner: maud::html! { (site.0.sample.banner(language)) (replaced) (unpublished) (direct) (exports) },
    };
    (status, frame.around(&screen)).into_response()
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
