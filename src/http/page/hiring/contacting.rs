//! The request that goes to selected matches of a saved job.

use knackmesh_protocol::inquiry::Job;
use maud::{Markup, html};

use super::{
    JOBS, facts,
    form::Form,
    pipeline, places,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, InviteOrder},
    client::{
        hiring::{Contact, with_advert},
        jobs::Advert,
    },
    page::inquiry::templates,
};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;
const REPLY_DAYS: [u32; 4] = [3, 7, 14, 30];
const KEEP_DAYS: [u32; 5] = [14, 30, 60, 180, 365];

pub(super) async fn show(site: &Site, number: u64, mut form: Form) -> Outcome {
    let advert = site.client().hiring().draft(number).await?.advert;
    let greeting = form.language.with("hire-greeting", [("title", advert.title.as_str().into())]);
    let template = templates::own(site, form.sent.get("template")).await?;
    let message =
        template.map_or_else(|| with_advert(greeting, &advert), |one| one.filled(None, &advert.title));
    form.sent.set("message", message);
    form.sent.set("reply", (InviteOrder::REPLY_BY_MS / DAY_MS).to_string());
    screen(site, number, &advert, form).await
}

pub(super) async fn send(site: &Site, number: u64, mut form: Form) -> Outcome {
    let advert = site.client().hiring().draft(number).await?.advert;
    let employer = site.client().inquiry().organisation_name().await?.unwrap_or_default();
    form.check(&stated(form.language, &employer, &advert));
    if form.has_faults() {
        return screen(site, number, &advert, form).await;
    }
    let default = Contact::new(form.sent.all("person").map(str::to_owned).collect());
    let contact = Contact {
        message: Some(form.sent.get("message").to_owned()),
        details: Some(details(form.language, &advert)),
        reply_by_ms: form
            .sent
            .parsed::<u16>("reply")?
            .map_or(default.reply_by_ms, |days| u64::from(days) * DAY_MS),
        retention_days: form.sent.parsed("keep")?.unwrap_or(default.retention_days),
        ..default
    };
    match site.client().hiring().contact(number, contact).await {
        Ok(_) => return Ok(Answer::Go(format!("/hire/{number}?tab=contacted"))),
        Err(error) => form.error(if error.code == Code::INQUIRY_INVALID { "message" } else { "" }, &error),
    }
    screen(site, number, &advert, form).await
}

/// The job, with the town as the sender reads it.
fn details(language: Language, advert: &Advert) -> Job {
    Job {
        place: advert.town.map(|town| places::town(language, town)).unwrap_or_default(),
        ..advert.stated_job()
    }
}

/// What [`job_facts`] shows.
pub(super) fn stated(language: Language, employer: &str, advert: &Advert) -> Shown {
    Shown::new().fact("job", &(employer, &advert.title, advert.stated_job()), language.say("hire-now-edited"))
}

/// The facts of a job as candidates read them.
pub(super) fn job_facts(language: Language, employer: &str, advert: &Advert) -> Markup {
    let [place, _, pay] = facts::request(&details(language, advert), language);
    let hours = advert.hours.map(|hours| places::hours(language, hours)).unwrap_or_default();
    let facts = [
        ("hire-employer", employer),
        ("hire-title", &advert.title),
        (if advert.town.is_some() { "places-town" } else { "request-place" }, &place),
        ("places-hours", &hours),
        ("hire-pay", &pay),
    ];
    html! {
        dl.facts {
            @for (name, value) in facts.into_iter().filter(|(_, value)| !value.is_empty()) {
                div { dt { (language.say(name)) } dd { (value) } }
            }
        }
    }
}

/// The organisation's name, or the way to its form and back to `next`.
pub(super) async fn employer(site: &Site, next: &str) -> Result<Result<String, Answer>, Error> {
    let next: String = form_urlencoded::byte_serialize(next.as_bytes()).collect();
    let name = site.client().inquiry().organisation_name().await?;
    Ok(name.ok_or_else(|| Answer::Go(format!("/our-organisation?next={next}"))))
}

async fn screen(site: &Site, number: u64, advert: &Advert, mut form: Form) -> Outcome {
    let language = form.language;
    let (mut people, mut left_out) = pipeline::chosen(site, number, &form.sent).await?;
    left_out += people.extract_if(.., |one| !one.can_be_contacted).count();
    if people.is_empty() {
        if !form.has_faults() {
            form.fault("", language.say("hire-select-somebody"));
        }
        return pipeline::show(site, number, form).await;
    }
    let again: Vec<String> = people.iter().map(|one| format!("person={}", one.view)).collect();
    let here = format!("/hire/{number}/contact?{}", again.join("&"));
    let employer = match employer(site, &here).await? {
        Ok(name) => name,
        Err(detour) => return Ok(detour),
    };
    let days = |n: u32| (n.to_string(), language.with("hire-days", [("n", n.into())]));
    let of_job =
        (String::new(), language.with("retention-of-job", [("days", advert.retention_days().into())]));
    let title = language.with("hire-contact", [("people", people.len().into())]);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("hire-contact-how")) } }
        (form.summary())
        @if left_out > 0 { p.note.care { (language.with("hire-left-out", [("people", left_out.into())])) } }
        form.split method="post" action={ "/hire/" (number) "/contact" } {
            div.flow {
                (stated(language, &employer, advert))
                section.shown aria-labelledby="read" {
                    h2 #read { (language.say("hire-they-read")) }
                    (job_facts(language, &employer, advert))
                    (form.field("message", "hire-message").lines(10))
                    (templates::menu(language, &site.client().inquiry().templates().await?, false, &format!("{here}&")))
                    (form.field("reply", "hire-reply-within").options(REPLY_DAYS.map(days)))
                    (form.field("keep", "hire-keep-for").options([of_job].into_iter().chain(KEEP_DAYS.map(days))))
                }
                p.actions {
                    button.main-action { (language.with("hire-send", [("people", people.len().into())])) }
                    a href={ "/hire/" (number) } data-cancel { (language.say("hire-cancel")) }
                }
            }
            section.stays aria-labelledby="recipients" {
                h2 #recipients { (language.say("hire-recipients")) }
                ul {
                    @for one in &people {
                        li { input type="hidden" name="person" value=(one.view); (super::marks::label(language, one)) }
                    }
                }
                p.soft.small { (language.say("hire-silence")) }
            }
        }
    };
    Screen::with_form(title, JOBS, &form, body)
}
