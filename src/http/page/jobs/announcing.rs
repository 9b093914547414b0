//! The home's own postings, and what the forms for new ones share. For a school this is its list of courses.

use knackmesh_protocol::{key::PublicKey, text::shown, time::Day};
use maud::{Markup, html};

use super::{
    super::access::Access,
    dates,
    form::Form,
    growing, hosting,
    labels::{self, Labels, Wanted},
    places,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, Exit, jobs::postings::Listing},
    client::jobs::{NeedLine, PostingAtHub, PostingOptions},
    page::{question::Question, shown::Shown},
};

pub(super) const PLACE: &str = "/announce";

const DAY_MS: u64 = 24 * 3600 * 1000;

/// The postings below what is to be `said`, and the forms that begin new ones.
pub(super) async fn show(site: &Site, form: &Form, said: &Markup) -> Outcome {
    let (language, mut own) = (form.language, site.client().jobs().own_listings().await?);
    own.retain(|own| site.allows(access_to(own)));
    own.sort_by_cached_key(|own| (own.row.content.is_role(), own.row.content.title().to_lowercase()));
    let has_organisation = site.client().inquiry().organisation().await?.is_some();
    let is_about_job = ["text", "jobs", "role"].iter().any(|field| form.is_faulty(field));
    let unconfirmed = hosting::unconfirmed(site, language).await?;
    let title = language.say("announce-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("announce-how")) } }
        (form.summary())
        (said)
        (unconfirmed)
        @if site.allows(Access::Issuer) { (crate::page::issuer::results::reminder(site, language).await?) }
        @if !has_organisation && site.allows(Access::Owner) {
            p.note { (language.say("announce-nameless")) " " a href="/our-organisation?next=%2Fannounce" { (language.say("announce-name")) } }
        }
        @if own.is_empty() { p.soft { (language.say("announce-none")) } }
        @for group in own.chunk_by(|a, b| a.row.content.is_role() == b.row.content.is_role()) {
            section.shown {
                h2 { (language.say(if group[0].row.content.is_role() { "announce-own-jobs" } else { "announce-own-courses" })) }
                ul.ruled-list { @for own in group { (line(language, own)) } }
            }
        }
        @if site.allows(Access::Issuer) {
            form.panel method="post" action="/announce/courses/draft" enctype="multipart/form-data" {
                h2 { (language.say("announce-new-courses")) }
                (super::parts::model_warning(site, language))
                (growing::files(form, "courses", "grow-courses", true))
                (form.field("currency", "job-currency").hint("grow-currency-hint"))
                button.main-action { (language.say("courses-draft")) }
            }
        }
        @if site.allows(Access::Recruiter) {
            details open[is_about_job] {
                summary { (language.say("announce-new-job")) }
                form.panel #new-job method="post" action="/announce/job/draft" enctype="multipart/form-data" {
                    (form.field("text", "grow-text").lines(8))
                    (form.field("jobs", "announce-file").kind("file"))
                    (labels::picker(form, "role", "announce-occupation", Wanted::Occupation))
                    button { (language.say("announce-read")) }
                }
            }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

fn line(language: Language, own: &Listing) -> Markup {
    let (title, details) = (shown(own.row.content.title()), &own.details);
    let day = match details.closes {
        Some(day) => language.calendar_day(day),
        None => dates::moment(language, own.row.expires),
    };
    let parts = [
        details.town().map(|town| places::town(language, town)),
        Some(match own.hub.as_ref().is_some_and(PostingAtHub::is_blocked) {
            true => language.say("hosting-not-posted"),
            false => language.with("announce-until", [("day", day.into())]),
        }),
        own.row.page().map(str::to_owned),
    ];
    let need = hosting::board_need(own);
    let lacking = need.map(|need| hosting::lacking(language, need, &format!("{PLACE}#new-job")));
    html! {
        li {
            form.row-head method="post" action="/announce/withdraw" {
                h3 { (title) }
                (posted(language, own))
                button.slim.grave name="key" value=(own.key) { (language.say("announce-withdraw")) span.quiet { ": " (title) } }
            }
            p.soft { (parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")) }
            @if let Some(hub) = &own.hub { (hosting::standing(language, hub, own.row.content.is_role().then_some(own.key), lacking, PLACE)) }
        }
    }
}

fn access_to(own: &Listing) -> Access {
    if own.row.content.is_role() { Access::Recruiter } else { Access::Issuer }
}

/// A posting that was edited may be another job or course than the one that its reader meant.
fn posted(language: Language, own: &Listing) -> Shown {
    let now = language.with("announce-now-edited", [("title", shown(own.row.content.title()).into())]);
    Shown::new().fact(own.key, &(&own.row.content, own.details.town_id), now)
}

pub(super) async fn withdraw(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let (jobs, key) = (site.client().jobs(), sent.parsed::<PublicKey>("key")?);
    let own = jobs.own_listings().await?.into_iter().find(|own| Some(own.key) == key);
    own.as_ref().map(|own| posted(language, own)).unwrap_or_default().check(sent, language)?;
    let Some(own) = own else { return Ok(Answer::Nothing) };
    site.require(access_to(&own))?;
    let title = language.with("hire-withdraw-ask", [("title", shown(own.row.content.title()).into())]);
    let result = if own.row.content.is_role() { "hire-withdraw-result" } else { "announce-withdraw-course" };
    let question = Question::new(title, language.say(result), language.say("announce-withdraw"));
    if let Some(asked) = question.ask(language, sent, PLACE) {
        return asked;
    }
    jobs.withdraw_posting(own.key).await?;
    Ok(Answer::Go(PLACE.to_owned()))
}

/// Reads town, hours and closing date. Forms of earlier versions send a number of days in place of the date.
pub(super) fn options(form: &mut Form) -> PostingOptions {
    let lease_ms = form.sent.get("for").parse::<u64>().ok().map(|days| days.saturating_mul(DAY_MS));
    if lease_ms.is_none() {
        form.required("closes");
    }
    let (town, hours) = (places::read_town(form, "town"), places::read_hours(form, "hours"));
    PostingOptions { town, hours, closes: day(form, "closes"), lease_ms, ..PostingOptions::default() }
}

pub(super) fn day(form: &mut Form, field: &str) -> Option<Day> {
    form.sent.parsed(field).unwrap_or_else(|_| {
        form.fault(field, form.language.say("announce-day-wrong"));
        None
    })
}

/// Reads the optional page on which people apply or register.
pub(super) fn page(form: &mut Form, field: &str) -> Option<String> {
    let page = Some(form.sent.get(field).to_owned()).filter(|page| !page.is_empty())?;
    if !page.starts_with("https://") || !page.bytes().all(|byte| byte.is_ascii_graphic()) {
        form.fault(field, form.language.say("announce-page-wrong"));
    }
    Some(page)
}

/// Marks the field that a refusal to post is about.
pub(super) fn refused(form: &mut Form, page: &str, error: &Error) {
    let is_page = [Code::ORGANISATION_NEEDED, Code::POSTING_URL_INVALID].contains(&error.code);
    let fields = [(Code::CLOSING_DATE_PASSED, "closes"), (Code::ADVERT_TOO_LONG, "text")];
    let other = fields.iter().find(|(code, _)| *code == error.code).map_or("", |(_, field)| *field);
    form.error(if is_page { page } else { other }, error);
}

/// A need's skill with its alternatives.
pub(super) fn need_name(language: Language, labels: Labels<'_>, line: &NeedLine) -> String {
    let (name, others) =
        (shown(&labels.named(&line.skill)), line.or.iter().map(|other| shown(&labels.named(other))));
    match others.collect::<Vec<_>>().join(", ") {
        others if others.is_empty() => name,
        others => format!("{name} {}", language.with("grow-or", [("others", others.into())])),
    }
}

/// A form came back with what it does not offer.
pub(super) fn damaged() -> Error {
    Error::new(Exit::Usage, "the draft is damaged", "go back, and begin it again")
}
