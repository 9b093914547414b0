//! The operator's console: in the association's workspace, and in the web UI of the hub's own home.

mod cases;
mod checklist;
mod feeds;
mod invitations;
mod jobs;
mod keys;
mod licences;
mod licensing;
mod log;
mod members;
mod organisations;
mod overview;
mod partners;
mod readers;
mod roll;
mod site;
mod statistics;
mod trial;

use knackmesh_protocol::limits::REASON_BYTES_MAX;
use maud::{Markup, html};

use super::{
    form::Form,
    question::Question,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, Exit},
    client::{
        Client,
        console::{CaseRow, Console, Decided, named},
    },
    hub_settings::HubSettings,
};

/// Rows on one screen.
const AT_ONCE: usize = 50;

macro_rules! page {
    ($visit:ident, $screen:path $(, $more:expr)*) => {
        match Page::of(&$visit.site, $visit.language) {
            Some(page) => $screen(page $(, $more)*, Form::of($visit.language, $visit.sent)).await,
            None => Ok(Answer::Nothing),
        }
    };
}

screens! { v:
    get "/console" Owner => page!(v, overview::show),
    post "/console/test-mail" Owner [Fetches, Independent] => page!(v, overview::test_mail),
    post "/console/trial" Owner [Independent] => page!(v, trial::confirm),
    post "/console/clock" Owner => page!(v, overview::confirm_clock),
    post "/console/skip" Owner [Independent] => page!(v, checklist::skip),
    get "/console/statistics" Owner => page!(v, statistics::show),
    get "/console/statistics/csv" Owner => page!(v, statistics::download),
    get "/console/trends" Owner => page!(v, trends),
    get "/console/reports" Owner => page!(v, cases::list),
    get "/console/reports/{case}" Owner => page!(v, cases::show, v.number(2)),
    post "/console/reports/{case}" Owner [Ending] => page!(v, cases::decide, v.number(2)),
    get "/console/organisations" Owner => page!(v, organisations::list),
    get "/console/organisation" Owner => page!(v, organisations::show),
    post "/console/organisation" Owner [Ending] => page!(v, organisations::decide),
    get "/console/key" Owner [Recent] => page!(v, keys::show),
    post "/console/key" Owner [Recent, Ending] => page!(v, keys::decide),
    post "/console/licensing" Owner [Ending] => page!(v, licensing::save),
    post "/console/licensing/none" Owner => page!(v, licensing::none),
    post "/console/hires" Owner => page!(v, readers::answer),
    get "/console/readers" Owner => page!(v, readers::show),
    post "/console/readers" Owner => page!(v, readers::save),
    get "/console/requests/{case}" Owner => page!(v, organisations::show_request, v.number(2)),
    post "/console/requests/{case}" Owner => page!(v, organisations::decide_request, v.number(2)),
    get "/console/jobs" Owner => page!(v, jobs::list),
    get "/console/job" Owner => page!(v, jobs::show),
    post "/console/job" Owner [Ending] => page!(v, jobs::decide),
    get "/console/feeds" Owner => page!(v, feeds::list),
    post "/console/feeds" Owner [Fetches, NotInSample, Independent] => page!(v, feeds::change),
    post "/console/feeds/remove" Owner [Ending] => page!(v, feeds::remove),
    get "/console/post" Owner => page!(v, feeds::new_job),
    post "/console/post" Owner [Independent] => page!(v, feeds::post),
    post "/console/post/close" Owner [Ending] => page!(v, feeds::close),
    get "/console/members" Owner => page!(v, members::show),
    post "/console/members" Owner [Independent, Ending] => page!(v, members::find),
    post "/console/members/decision" Owner [Ending] => page!(v, members::decide),
    post "/console/members/list" Owner [Independent] => page!(v, roll::upload),
    get "/console/members/list/{draft}" Owner => page!(v, roll::show, v.number(3)),
    post "/console/members/list/{draft}" Owner => page!(v, roll::save, v.number(3)),
    get "/console/licences" Issuer => page!(v, licences::list),
    get "/console/licences/{case}" Issuer => page!(v, licences::show, v.number(2)),
    post "/console/licences/{case}" Issuer => page!(v, licences::decide, v.number(2)),
    get "/console/licences/{case}/photo" Issuer => page!(v, licences::photo, v.number(2)),
    post "/console/badge-issuers" Owner [Fetches, NotInSample, Independent] => page!(v, licences::accept_issuer),
    post "/console/badge-issuers/remove" Owner [Ending] => page!(v, licences::remove_issuer),
    get "/console/invitations" Owner => page!(v, invitations::list),
    post "/console/invitations" Owner [Independent] => page!(v, invitations::invite),
    post "/console/invitations/end" Owner [Ending] => page!(v, invitations::end),
    get "/console/site" Owner => page!(v, site::show),
    post "/console/site" Owner => page!(v, site::save),
    get "/console/partners" Owner => page!(v, partners::show),
    post "/console/partners" Owner [Fetches, NotInSample] => page!(v, partners::change),
    post "/console/partners/add" Owner [Fetches, NotInSample, Independent] => page!(v, partners::add),
    get "/console/log" Owner => page!(v, log::show),
    post "/console/undo" Owner [Ending] => page!(v, log::undo),
}

/// A request of an operator.
struct Page {
    site: Site,
    language: Language,
    /// Of the hub's home.
    hub: Client,
    /// Who the log names.
    by: String,
}

pub(super) fn is_hub(site: &Site) -> bool {
    site.seat().is_none() && HubSettings::path(site.home()).exists()
}

impl Page {
    /// `None` in any other workspace or home.
    fn of(site: &Site, language: Language) -> Option<Page> {
        let (hub, by) = match site.seat() {
            Some(seat) => (
                seat.place.hub_of_association()?.operated_with(&seat.account.roles),
                seat.account.label().to_owned(),
            ),
            None => (is_hub(site).then(|| site.client().clone())?, String::new()),
        };
        Some(Page { site: site.clone(), language, hub, by })
    }

    fn console(&self) -> Console<'_> {
        self.hub.console(&self.by)
    }

    fn say(&self, id: &str) -> String {
        self.language.say(id)
    }

    /// A screen with its heading, the decision that led here, and the form's faults.
    async fn screen(&self, title: String, place: &'static str, form: &Form, body: Markup) -> Outcome {
        let done = log::done(self, &form.sent, place).await?;
        let body = html! { div.console { div.head { h1 { (title) } } (done) (form.summary()) (body) } };
        Screen::with_form(title, place, form, body)
    }

    /// A titled list, or a sentence if it is empty.
    fn list(&self, (title, none): (&str, &str), rows: Vec<Markup>) -> Markup {
        html! {
            section.box {
                h2 { (self.say(title)) @if !rows.is_empty() && !none.is_empty() { " " span.pill { (rows.len()) } } }
                @if rows.is_empty() { p.soft.pad { (self.say(none)) } } @else { ul.lines { @for row in rows { li { (row) } } } }
            }
        }
    }

    /// A row with a button that opens it.
    fn row(
        &self,
        title: &str,
        detail: Markup,
        at: Option<knackmesh_protocol::time::Timestamp>,
        to: &str,
    ) -> Markup {
        html! {
            p.grow { b { bdi { (title) } } small { (detail) } }
            @if let Some(at) = at { span.soft { (super::dates::ago(self.language, at)) } }
            a.button.slim href=(to) { (self.say("console-review")) span.quiet { ": " (title) } }
        }
    }

    /// The choice among actions, with the reason that the party reads. Nothing is chosen at first.
    fn decision(&self, form: &Form, to: &str, actions: &[&str], fields: Markup) -> Markup {
        html! {
            form.box.decide method="post" action=(to) {
                h2 { (self.say("console-decision")) }
                div.pad.flow {
                    fieldset #do {
                        legend.quiet { (self.say("console-action")) }
                        @for action in actions {
                            label.option {
                                input type="radio" name="do" value=(action) required checked[form.sent.get("do") == *action];
                                span { b { (self.say(&format!("console-do-{action}"))) } small { (self.say(&format!("console-do-{action}-what"))) } }
                            }
                        }
                    }
                    (fields)
                    (form.field("reason", if actions.contains(&"hide") { "console-reason-hide" } else { "console-reason" }).lines(3))
                    button.main-action { (self.say("console-decide")) }
                }
            }
        }
    }
}

async fn trends(page: Page, form: Form) -> Outcome {
    super::jobs::trends::in_console(&page.site, form).await
}

/// Leads to a list, which says what was decided. A refusal marks the form instead.
fn concluded(decided: Result<Decided, Error>, place: &str, form: &mut Form) -> Option<Answer> {
    let decided = decided.inspect_err(|error| refuse(form, error)).ok()?;
    Some(Answer::Go(format!("{place}?done={}&unsent={}", decided.entry.number, decided.unsent)))
}

/// Marks the field for which a decision was refused, or else the whole form.
fn refuse(form: &mut Form, error: &Error) {
    let (action, reason) = (form.sent.get("do"), form.sent.get("reason"));
    let names = action == "confirm" || form.sent.get("for") == "organisation";
    let (field, sentence) = match () {
        () if error.code != Code::MODERATION_INVALID => return form.error("", error),
        () if names && named(form.sent.get("name"), false).is_err() => ("name", "console-name-needed"),
        () if reason.len() > REASON_BYTES_MAX => ("reason", "error-site-text-too-long"),
        () if reason.is_empty() && !action.is_empty() && error.exit == Exit::Usage => {
            ("reason", "console-reason-needed")
        }
        () => return form.error("", error),
    };
    form.fault(field, form.language.say(sentence));
}

/// Whether a report, a request or a licence still waits.
fn shown_case(page: &Page, case: &CaseRow) -> Shown {
    let now = page.say(if case.closed.is_some() { "console-case-decided" } else { "console-case-open" });
    Shown::new().fact("case", &case.closed.as_ref().map(|(entry, _)| entry), now)
}

/// One screen of a long list, and the link to the next.
fn part<T>(page: &Page, mut rows: Vec<T>, asked: &Sent, place: &str) -> (Vec<T>, Markup) {
    let from = asked.get("from").parse().unwrap_or(0).min(rows.len());
    let has_more = rows.len() > from + AT_ONCE;
    let query = form_urlencoded::Serializer::new(String::new()).append_pair("q", asked.get("q")).finish();
    let more = html! { @if has_more { p { a href={ (place) "?" (query) "&from=" (from + AT_ONCE) } { (page.say("console-more")) } } } };
    (rows.drain(from..).take(AT_ONCE).collect(), more)
}

/// The field that filters a list.
fn search(page: &Page, form: &Form, place: &str) -> Markup {
    html! { form.line.two action=(place) role="search" { (form.field("q", "console-search")) button { (page.say("console-find")) } } }
}

fn matches(asked: &Sent, text: &str) -> bool {
    text.to_lowercase().contains(&asked.get("q").to_lowercase())
}

/// A stranger's text, as text.
fn quoted(text: &str) -> Markup {
    html! { @for line in knackmesh_protocol::letter::lines(text).iter().filter(|line| !line.is_empty()) { p dir="auto" { (line) } } }
}
