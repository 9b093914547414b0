//! The routes that need no sign-in, and what their small forms have in common.

use std::{net::IpAddr, sync::Arc};

use axum::{
    Extension, Router,
    extract::{DefaultBodyLimit, Request, State},
    http::{Method, StatusCode, header},
    response::{IntoResponse, Response},
    routing::on,
};
use futures::future::BoxFuture;
use knackmesh_protocol::limits::SIGN_IN_PER_GROUP_MAX;
use maud::{Markup, html};
use tower_sessions::{Session, cookie::Cookie};

use super::{founding, provider, server::Server, sessions, sign_in, throttle::QUARTER};
use crate::{
    api::Error,
    listener::group_of,
    page::{access::Access, form::Form, frame, routes, sent::Sent, site::Screen},
    public::ClientAddress,
    words::{Language, Translate},
};

/// The cookie that ties a sign-in to the browser that began it.
pub(super) const ATTEMPT_COOKIE: &str = "__Host-sign-in";
const FORM_BYTES_MAX: usize = 16 * 1024;

/// A request of somebody who is not signed in, or signs in again.
pub(super) struct Entry {
    pub server: Arc<Server>,
    pub session: Session,
    pub form: Form,
    pub path: String,
    /// The digest of the attempt's cookie.
    pub attempt: Option<blake3::Hash>,
    /// The sender's subnet.
    pub group: IpAddr,
    /// The address with which this browser is signed in already.
    pub known: Option<String>,
}

pub(super) type Step = Result<Response, Error>;
type Handler = fn(Entry) -> BoxFuture<'static, Step>;

const ENTRANCES: [(Method, &str, Handler); 11] = [
    (Method::GET, "/sign-in", |entry| Box::pin(sign_in::show(entry))),
    (Method::POST, "/sign-in", |entry| Box::pin(sign_in::begin(entry))),
    (Method::GET, "/sign-in/code", |entry| Box::pin(sign_in::show_code(entry))),
    (Method::POST, "/sign-in/code", |entry| Box::pin(sign_in::check_code(entry))),
    (Method::GET, provider::RETURN_PATH, |entry| Box::pin(provider::returned(entry))),
    (Method::GET, "/invitation/{workspace}/{secret}", |entry| Box::pin(founding::show_invitation(entry))),
    (Method::POST, "/invitation/{workspace}/{secret}", |entry| Box::pin(founding::accept(entry))),
    (Method::GET, "/new", |entry| Box::pin(founding::show_new(entry))),
    (Method::POST, "/new", |entry| Box::pin(founding::found(entry))),
    (Method::POST, "/new/invited", |entry| Box::pin(founding::tell_invited(entry))),
    (Method::POST, "/language", |entry| Box::pin(async move { Ok(routes::with_language(&entry.form.sent)) })),
];

/// The routes of workspaces that need no sign-in.
pub fn entrance_table() -> Vec<routes::RouteRow> {
    let row = |(method, path, _): (Method, &str, Handler)| routes::RouteRow {
        is_change: method == Method::POST,
        path: path.to_owned(),
        access: Access::Anyone,
        marks: &[],
    };
    ENTRANCES.map(row).into()
}

pub(super) fn router() -> Router<Arc<Server>> {
    let router = ENTRANCES.into_iter().fold(Router::new(), |router, (method, path, handler)| {
        let serve = move |State(server), Extension(session), from, request| {
            serve(server, session, from, request, handler)
        };
        router.route(path, on(routes::filter(&method), serve))
    });
    router.layer(DefaultBodyLimit::max(FORM_BYTES_MAX))
}

async fn serve(
    server: Arc<Server>,
    session: Session,
    from: ClientAddress,
    request: Request,
    handler: Handler,
) -> Response {
    let (language, path) = (routes::language(request.headers()), request.uri().path().to_owned());
    let (is_read, group) = (request.method() != Method::POST, group_of(from.0));
    if !is_read && !server.throttle.take(&format!("group {group}"), SIGN_IN_PER_GROUP_MAX, QUARTER) {
        return StatusCode::TOO_MANY_REQUESTS.into_response();
    }
    let cookies = request.headers().get_all(header::COOKIE).iter().filter_map(|line| line.to_str().ok());
    let attempt =
        cookies.flat_map(Cookie::split_parse).flatten().find(|cookie| cookie.name() == ATTEMPT_COOKIE);
    let attempt = attempt.map(|cookie| blake3::hash(cookie.value().as_bytes()));
    let sent = match is_read {
        true => Sent::of(request.uri().query().unwrap_or_default().as_bytes()),
        false => Sent::read(request).await,
    };
    let step = async {
        let (form, known) = (Form::of(language, sent?), sessions::resume(&server, &session).await?);
        let known = known.and_then(|(site, _)| Some(site.seat()?.account.email.clone()));
        handler(Entry { server, session, form, path, attempt, group, known }).await
    };
    step.await.unwrap_or_else(|error| trouble(language, &error))
}

/// An error of somebody who is not signed in.
pub(super) fn trouble(language: Language, error: &Error) -> Response {
    (routes::status_of(error), frame::outside(language, "/", &frame::trouble(language, error)))
        .into_response()
}

impl Entry {
    /// A page with a heading, one sentence and the form's faults.
    pub fn page(&self, title: String, sentence: &str, body: Markup) -> Step {
        let body = html! { div.head { h1 { (title) } @if !sentence.is_empty() { p { (sentence) } } } (self.form.summary()) (body) };
        let status = if self.form.has_faults() { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK };
        let screen = Screen { title, place: Screen::NO_MENU, body };
        Ok((status, frame::outside(self.form.language, &self.path, &screen)).into_response())
    }

    pub fn say(&self, id: &str) -> String {
        self.form.language.say(id)
    }

    pub fn fault(&mut self, field: &str, id: &str) {
        self.form.fault(field, self.say(id));
    }
}
