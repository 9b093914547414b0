//! An application's status and retention on both sides, and a recruiter's reminders.

use knackmesh_protocol::{
    decision::Decision,
    interview, retention,
    time::{Day, Timestamp},
};
use maud::{Markup, html};

use super::{
    super::access::Access,
    acting::Action,
    conversation::Conversation,
    form::Form,
    parts::tag,
    site::Site,
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error, Exit, MatterRow,
        inquiry::{
            AgreeToExtension, ListExpiring, ListUnreached, RequestExtension,
            retention::{ApplicantMail, ApplicationStatus, Retention},
        },
    },
    client::jobs::PostingOptions,
    clock::now,
};

pub(crate) fn status(language: Language, status: ApplicationStatus) -> Markup {
    tag(if status.is_over() { "none" } else { "good" }, &status_text(language, status))
}

pub(crate) fn status_text(language: Language, status: ApplicationStatus) -> String {
    language.say(&format!("application-status-{}", status.as_str()))
}

/// The sentence for a message that decides or extends.
pub(super) fn sentence(language: Language, matter: &MatterRow) -> Option<String> {
    match *matter {
        MatterRow::Decision { decision: Decision::Reopened } => Some(language.say("application-reopened")),
        MatterRow::Decision { decision } => Some(status_text(language, decision.into())),
        MatterRow::ExtensionRequested { until } => Some(with_day(language, "retention-request", until)),
        MatterRow::ExtensionAgreed { until } => Some(with_day(language, "retention-agreement", until)),
        MatterRow::Interview { .. } | MatterRow::Project { .. } => None,
    }
}

/// The deletion date of data that is erased at `end`. It is the same in every time zone.
pub(crate) fn date(language: Language, end: Timestamp) -> String {
    language.calendar_day(retention::day(end))
}

/// The deletion date of what is given now for so many days.
pub(crate) fn day_from_now(days: u32) -> Day {
    retention::day(retention::end(now(), days))
}

/// The deletion date, and the later one that is asked for.
pub(super) fn line(language: Language, retention: &Retention) -> String {
    let asked = retention.requested.map(|day| format!(" {}", with_day(language, "retention-now-asked", day)));
    with_day(language, "retention-now", retention.day()) + &asked.unwrap_or_default()
}

pub(super) fn with_day(language: Language, name: &str, day: Day) -> String {
    language.with(name, [("day", language.calendar_day(day).into())])
}

/// The employer's period, in the form of a job.
pub(crate) fn period_field(form: &Form) -> Markup {
    let mut days = std::collections::BTreeSet::from([30, 90, PostingOptions::KEEP_DAYS, 365]);
    days.extend(form.sent.get("period").parse::<u32>());
    let options = days.into_iter().map(|n| (n.to_string(), form.language.with("days", [("days", n.into())])));
    html! { (form.field("period", "retention-period").hint("retention-period-hint").options(options)) }
}

/// When the conversation is erased, with the request or the agreement to keep it longer.
pub(super) fn card(conversation: &Conversation<'_>) -> Markup {
    let Conversation { report, tracking, form, .. } = conversation;
    let (row, language, is_open) = (&report.row, form.language, conversation.is_open());
    let Some(retention) = tracking.details.retention else {
        return html! { div #retention data-live="news" {} };
    };
    let day = [("day", date(language, retention.until).into())];
    let interview = tracking.details.interview.as_ref();
    let is_too_short =
        interview.is_some_and(|one| one.state != interview::Step::Cancelled && retention.until <= one.start);
    let is_urgent = is_too_short || (row.sent && Retention::warning_at(retention.until) <= now());
    let until = match (row.sent, now() < retention.until) {
        (true, _) => "answer-until",
        (false, true) => "retention-latest",
        (false, false) => "retention-over",
    };
    html! {
        div.flow #retention data-live="news" {
            p.note[is_urgent].care[is_urgent].hint[!is_urgent] {
                (language.with(until, day))
                @if is_too_short { " " (language.say("retention-before-interview")) }
                @if row.sent && retention.requested.is_some() { " " (language.say("retention-asked")) }
            }
            @if let Some(day) = retention.requested.filter(|_| is_open && !row.sent) {
                form.slot method="post" action="/inbox" {
                    (conversation.hidden(Action::Agree))
                    input type="hidden" name="until" value=(day);
                    h2 { (with_day(language, "retention-request", day)) }
                    p { (language.say("retention-choice")) }
                    div.actions { button name="do" value="agree" { (language.say("retention-agree")) } }
                }
            }
        }
        @if is_open && row.sent { (requesting(conversation, &retention, is_urgent)) }
    }
}

fn requesting(conversation: &Conversation<'_>, retention: &Retention, is_urgent: bool) -> Markup {
    let sent = conversation.form;
    let (language, is_refused, mut first) =
        (sent.language, Action::of(sent) == Some(Action::Extend), Form::new(sent.language));
    first.sent.set("until", retention.usual_extension().to_string());
    let form = if is_refused { sent } else { &first };
    html! {
        details open[is_refused || (is_urgent && retention.requested.is_none())] {
            summary { (language.say("retention-longer")) }
            form.line.two method="post" action="/inbox" {
                (conversation.hidden(Action::Extend))
                (form.field("until", "retention-until").kind("date").required())
                button name="do" value="extend" { (language.say("retention-ask")) }
            }
        }
    }
}

pub(super) async fn act(site: &Site, number: u64, agrees: bool, form: &Form) -> Result<(), Error> {
    let until = form.sent.get("until").parse::<Day>().map_err(|error| {
        Error::new(Exit::Usage, error.to_string(), "choose a day").with_code(Code::RETENTION_INVALID)
    })?;
    match agrees {
        true => site.client().call(AgreeToExtension { number, until }).await.map(drop),
        false => site.client().call(RequestExtension { number, until: Some(until) }).await.map(drop),
    }
}

/// What is erased soon, and who must be written to outside Knack. The latter unfolds for the conversation that is `open`.
pub(crate) async fn reminders(site: &Site, language: Language, open: Option<u64>) -> Result<Markup, Error> {
    if crate::system::is_browser() || !site.allows(Access::Recruiter) {
        return Ok(Markup::default());
    }
    let (expiring, mut unreached) =
        (site.client().call(ListExpiring {}).await?, site.client().call(ListUnreached {}).await?);
    // The workspace is about to find out whether her hub notifies her.
    unreached.retain(|one| one.mail != ApplicantMail::Due || !one.has_profile);
    let link = |number: u64, name: &Option<String>, role: &str| {
        html! {
            a href={ "/inbox/" (number) } { @if let Some(name) = name { (name) " · " } (role) }
        }
    };
    Ok(html! {
        @if !expiring.is_empty() {
            details.note.care #expiring {
                summary { (language.with("retention-expiring", [("n", expiring.len().into())])) }
                p { (language.say("retention-expiring-how")) }
                ul { @for one in &expiring { li { (link(one.inquiry, &one.name, &one.role)) ": " (date(language, one.until)) } } }
            }
        }
        @if !unreached.is_empty() {
            details.note.care #unreached open[unreached.iter().any(|one| Some(one.inquiry) == open)] {
                summary { (language.with("retention-unreached", [("n", unreached.len().into())])) }
                ul { @for one in &unreached {
                    @let name = if one.mail == ApplicantMail::Sent { "retention-mailed" } else { "retention-write-to" };
                    li { (link(one.inquiry, &one.name, &one.role)) ": " (language.with(name, [("contact", one.contact.as_str().into())])) }
                } }
            }
        }
    })
}
