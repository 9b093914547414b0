//! The saved jobs, and the form that makes one from an advert.

use knackmesh_protocol::time::Timestamp;
use maud::{Markup, html};

use super::{
    Access, JOBS,
    form::Form,
    parts::tag,
    places,
    site::{Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, place},
    client::{hiring::SavedJob, inquiry::OrganisationProfile, jobs::Input},
    clock::now,
};

pub(super) async fn list(site: &Site, language: Language) -> Outcome {
    site.client().hub().start_fetching().await;
    let mut jobs = site.client().hiring().list().await?;
    if !site.allows(Access::Recruiter) {
        jobs.retain(|job| site.sees(Some(job.number)));
        let title = language.say("nav-jobs");
        let body = html! {
            div.head { h1 { (title) } @if jobs.is_empty() { p { (language.say("colleague-no-jobs")) } } }
            @if !jobs.is_empty() { ul.panel.ruled-list #jobs { @for job in &jobs { li { (line(language, job)) } } } }
        };
        return Screen::of(title, JOBS, body);
    } else if jobs.is_empty() {
        return new_job(site, &Form::new(language)).await;
    }
    let (title, unconfirmed) = (language.say("nav-jobs"), super::hosting::unconfirmed(site, language).await?);
    let joined = site.client().hub().joined().await?;
    let body = html! {
        div.row-head { h1 { (title) } a.button.main-action href="/hire/new" { (language.say("hire-new")) } }
        (unconfirmed)
        (crate::page::inquiry::retention::reminders(site, language, None).await?)
        ul.panel.ruled-list #jobs data-live="news" { @for job in &jobs { li { (line(language, job)) } } }
        @if site.seat().is_none() && !joined.is_empty() && joined.iter().all(|hub| !hub.mail_confirmed) {
            p { a href="/settings#joined-hubs" { (language.say("hubs-joined-offer")) } }
        }
        p { a href="/shortlist" { (language.say("hire-all-shortlists")) } }
    };
    Screen::of(title, JOBS, body)
}

fn line(language: Language, job: &SavedJob) -> Markup {
    let counts = job.counts;
    let matches = match counts.new {
        0 => language.with("hire-count-matches", [("n", counts.matches.into())]),
        new => language.with("hire-count-new", [("n", new.into())]),
    };
    let replies = language.with("hire-count-replies", [("n", (counts.interested + counts.shortlist).into())]);
    let waiting = language.with("hire-count-waiting", [("n", counts.contacted.into())]);
    html! {
        div.row-head {
            h2 { a href={ "/hire/" (job.number) } { (job.title) } }
            span.soft { (location(language, job)) }
        }
        @if job.filled.is_some() {
            p { (tag("good", &language.say("hire-filled"))) }
        } @else {
            p { @if counts.new > 0 { b { (matches) } } @else { (matches) } ", " (replies) ", " (waiting) }
            @if let Some(end) = job.posting_ends.filter(|end| *end <= now()) { (posting_ended(language, end)) }
        }
        @if counts.unread > 0 {
            p { a href=(if counts.unread == counts.unread_applicants { format!("/hire/{}", job.number) } else { "/inbox".to_owned() }) { (language.with("hire-count-unread", [("n", counts.unread.into())])) } }
        }
    }
}

pub(super) fn posting_ended(language: Language, end: Timestamp) -> Markup {
    let day = crate::client::lifetimes::last_day(language, end);
    html! { p { (language.with("hire-posting-ended", [("day", day.into())])) } }
}

/// "Bremen + 30 km".
pub(super) fn location(language: Language, job: &SavedJob) -> String {
    match (job.town.as_deref().and_then(|label| place::town(label).ok()), job.distance_km) {
        (Some(town), Some(km)) => places::within(language, knackmesh_protocol::place::Within::new(town, km)),
        (Some(town), None) => {
            language.with("hire-any-distance", [("town", places::town(language, town).into())])
        }
        (None, _) if job.is_remote => super::frame::sentence(&language.say("mode-remote")),
        (None, _) => language.say("hire-anywhere"),
    }
}

pub(super) async fn new_job(site: &Site, form: &Form) -> Outcome {
    let language = form.language;
    let needs_organisation = site.client().inquiry().organisation_name().await?.is_none();
    let title = language.say("hire-paste");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("hire-paste-how")) } }
        (form.summary())
        form.flow.job-form method="post" action="/hire" enctype="multipart/form-data" {
            (form.field("advert", "hire-advert").hint("hire-advert-hint").lines(10))
            (form.field("file", "hire-advert-file").kind("file"))
            @if needs_organisation {
                fieldset.panel {
                    legend.quiet { (language.say("hire-organisation")) }
                    h2 aria-hidden="true" { (language.say("hire-organisation")) }
                    p.soft { (language.say("hire-organisation-why")) }
                    (form.field("name", "hire-organisation-name").required())
                    (form.field("website", "hire-organisation-website"))
                    (form.field("contact", "hire-organisation-contact").required())
                }
            }
            p.actions { button.main-action { (language.say("hire-read")) } }
        }
    };
    Screen::with_form(title, JOBS, form, body)
}

pub(super) async fn create(site: &Site, mut form: Form) -> Outcome {
    let needs_organisation = site.client().inquiry().organisation_name().await?.is_none();
    let organisation = needs_organisation.then(|| {
        let (name, contact) = (form.required("name"), form.required("contact"));
        OrganisationProfile { name, contact, website: form.sent.get("website").to_owned(), logo: None }
    });
    let (field, input) = match (form.sent.files.first(), form.sent.get("advert")) {
        (Some(_), text) if !text.is_empty() => ("file", Err(form.language.say("hire-advert-both"))),
        (Some(file), _) => ("file", Ok(Input::new(&file.name, &file.bytes[..]))),
        (None, "") => ("advert", Err(form.language.say("hire-advert-none"))),
        (None, text) => ("advert", Ok(Input::new("advert.txt", text.as_bytes()))),
    };
    match input {
        Err(sentence) => form.fault(field, sentence),
        Ok(_) if form.has_faults() => {}
        Ok(input) => match async { super::review::read(site, input?).await }.await {
            Ok(draft) => {
                if let Some(profile) = organisation
                    && let Err(error) = site.client().inquiry().set_organisation(profile).await
                {
                    form.error(if error.code == Code::WEBSITE_INVALID { "website" } else { "name" }, &error);
                } else {
                    return super::review::begin(site, draft);
                }
            }
            Err(error) => form.error(field, &error),
        },
    }
    new_job(site, &form).await
}
