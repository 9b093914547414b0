//! What visitors send without an account: reports, an organisation's request, and a certificate's number.

use axum::{
    Router,
    extract::{self, Path, Request},
    http::{Method, StatusCode},
    response::{IntoResponse, Redirect, Response},
    routing::get,
};
use knackmesh_protocol::{
    hub::cases::Ground,
    id::Id,
    limits::{HEADER_VALUE_BYTES_MAX, REASON_BYTES_MAX},
    share::{CHECK_PATH, ShareKey},
};
use maud::{Markup, html};

use super::{
    State,
    frame::{Accepted, name, page},
};
use crate::{
    api::{
        Code, Error,
        hub::GetVisitorCase,
        inquiry::details::{domain_of, origin_of},
    },
    batch::people::is_email,
    client::{
        console::{Visit, decision_text, named_as},
        partial::Partial,
    },
    page::sent::Sent,
    public::ClientAddress,
    words::{Language, Translate},
};

pub(super) fn routes() -> Router<State> {
    Router::new()
        .route("/report", get(report).post(report))
        .route("/hire", get(hire).post(hire))
        .route("/check", get(check))
        .route("/case/{token}", get(outcome))
}

/// The query of a GET or the form of a POST, and which of the two.
async fn read(request: Request) -> Result<(Sent, bool), Response> {
    let is_sent = request.method() == Method::POST;
    let sent = match is_sent {
        true => Sent::read(request).await,
        false => Sent::of(request.uri().query().unwrap_or_default().as_bytes()),
    };
    sent.map(|sent| (sent, is_sent)).map_err(|_| StatusCode::PAYLOAD_TOO_LARGE.into_response())
}

/// Why a form is shown again.
type Fault = (StatusCode, &'static str);

fn invalid(id: &'static str) -> Fault {
    (StatusCode::UNPROCESSABLE_ENTITY, id)
}

fn refused(error: Error) -> Fault {
    match error.code {
        code if code == Code::HUB_ILLEGAL => invalid("site-form-invalid"),
        code if code == Code::HUB_BUSY => (StatusCode::TOO_MANY_REQUESTS, "site-form-limit"),
        _ => (StatusCode::SERVICE_UNAVAILABLE, "site-form-full"),
    }
}

/// Leads to the case's page, or shows the form with its fault.
fn answer(
    state: &State,
    language: Language,
    title: &str,
    sent: Option<Result<Id, Fault>>,
    body: Markup,
) -> Response {
    let (status, fault) = match sent {
        Some(Ok(token)) => return Redirect::to(&format!("/case/{token}")).into_response(),
        Some(Err((status, id))) => {
            (status, Some(language.with(id, [("contact", state.settings.contact.as_str().into())])))
        }
        None => (StatusCode::OK, None),
    };
    let body = html! { @if let Some(fault) = fault { p.verdict.bad role="alert" { (fault) } } (body) };
    (status, page(state, language, &language.say(title), body)).into_response()
}

fn field(
    language: Language,
    sent: &Sent,
    (name, kind): (&str, &str),
    label: &str,
    is_required: bool,
) -> Markup {
    html! { label.ask { (language.say(label)) input name=(name) type=(kind) value=(sent.get(name)) required[is_required] maxlength=(HEADER_VALUE_BYTES_MAX); } }
}

async fn report(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    from: ClientAddress,
    request: Request,
) -> Result<Response, Response> {
    let (sent, is_sent) = read(request).await?;
    let (about, note, email) = (sent.get("about"), sent.get("note"), sent.get("email"));
    let opening = async {
        let ground = Ground::named(sent.get("ground"))
            .filter(|_| !note.is_empty())
            .ok_or(invalid("site-form-invalid"))?;
        let visit = Visit::Report {
            ground,
            note: note.to_owned(),
            about: about.rsplit('/').next().unwrap_or_default().to_owned(),
        };
        state.client.console("").visit(from.0, visit, email).await.map_err(refused)
    };
    let opened = if is_sent { Some(opening.await) } else { None };
    let body = html! {
        p { (language.with("site-report-how", [("hub", name(&state).into())])) }
        form.flow method="post" action="/report" {
            fieldset {
                legend { (language.say("report-why")) }
                @for (_, ground) in Ground::ALL {
                    label.option { input type="radio" name="ground" value=(ground) required checked[sent.get("ground") == *ground]; (language.say(&format!("ground-{ground}"))) }
                }
            }
            (field(language, &sent, ("about", "text"), "site-report-about", false))
            label.ask { (language.say("site-report-note")) textarea name="note" rows="5" required maxlength=(REASON_BYTES_MAX / 2) { (note) } }
            (field(language, &sent, ("email", "email"), "site-report-email", false))
            p.aside { (language.say("site-report-faith")) }
            button.main-action { (language.say("report-send")) }
        }
    };
    Ok(answer(&state, language, "site-report", opened, body))
}

async fn hire(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    from: ClientAddress,
    request: Request,
) -> Result<Response, Response> {
    let (sent, is_sent) = read(request).await?;
    let opening = async {
        let named = named_as(sent.get("name"), sent.get("kind")).map_err(|_| invalid("site-form-invalid"))?;
        let (origin, email) = (
            origin_of(sent.get("website")).map_err(|_| invalid("site-hire-website"))?,
            sent.get("email").to_lowercase(),
        );
        let domain = domain_of(&origin).split(':').next().unwrap_or_default().trim_start_matches("www.");
        let is_at_domain =
            [format!("@{domain}"), format!(".{domain}")].iter().any(|end| email.ends_with(end));
        (is_email(&email) && is_at_domain).then_some(()).ok_or(invalid("site-hire-address"))?;
        state
            .client
            .console("")
            .visit(from.0, Visit::Request { named, website: origin.to_string() }, &email)
            .await
            .map_err(refused)
    };
    let opened = if is_sent { Some(opening.await) } else { None };
    let body = html! {
        p { (language.with("site-hire-how", [("hub", name(&state).into())])) }
        form.flow method="post" action="/hire" {
            (field(language, &sent, ("name", "text"), "site-hire-name", true))
            fieldset {
                legend { (language.say("site-hire-kind")) }
                @for kind in ["employer", "agency", "school"] {
                    label.option { input type="radio" name="kind" value=(kind) required checked[sent.get("kind") == kind]; (language.say(&format!("site-hire-{kind}"))) }
                }
            }
            (field(language, &sent, ("website", "text"), "site-hire-site", true))
            (field(language, &sent, ("email", "email"), "site-hire-email", true))
            button.main-action { (language.say("site-hire-send")) }
        }
        @if let Some(url) = state.settings.workspaces_url() { p { a href=(url) { (language.say("hub-workspaces")) } } }
    };
    Ok(answer(&state, language, "site-hire", opened, body))
}

async fn check(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    request: Request,
) -> Result<Response, Response> {
    let (sent, _) = read(request).await?;
    let typed = sent.get("number");
    if let Ok(key) = typed.rsplit('/').next().unwrap_or_default().parse::<ShareKey>() {
        return Ok(Redirect::to(&format!("{CHECK_PATH}/{key}")).into_response());
    }
    let body = html! {
        form.flow action="/check" {
            (field(language, &sent, ("number", "text"), "site-check-number", true))
            button.main-action { (language.say("site-check-now")) }
        }
    };
    Ok(answer(
        &state,
        language,
        "site-check",
        (!typed.is_empty()).then(|| Err(invalid("site-check-invalid"))),
        body,
    ))
}

async fn outcome(
    extract::State(state): extract::State<State>,
    Accepted(language): Accepted,
    Path(token): Path<String>,
) -> Response {
    let case = match token.parse() {
        Ok(token) => state.client.call(GetVisitorCase { token }).await.or_log("a report's outcome").flatten(),
        Err(_) => None,
    };
    let Some(case) = case else {
        return super::pages::not_found(extract::State(state), Accepted(language)).await;
    };
    let hub = name(&state);
    let (title, lines) = match &case.closed {
        Some((_, decision)) => {
            ("site-case-closed", decision_text(language, decision, (&hub, &state.settings.contact)))
        }
        None => {
            let is_mailed = !case.email.is_empty() && state.settings.mail.is_some();
            (
                "site-case-open",
                vec![language.with(
                    if is_mailed { "site-case-mailed" } else { "site-case-return" },
                    [("hub", hub.into())],
                )],
            )
        }
    };
    (
        [("x-robots-tag", "noindex")],
        page(&state, language, &language.say(title), html! { @for line in lines { p { (line) } } }),
    )
        .into_response()
}
