//! Job feeds, and posting a job for an employer.

use knackmesh_protocol::{hub::directory::Blocklist, notice::Announced, terms::WorkMode};
use maud::{Markup, html};

use super::{
    Answer, Form, Outcome, Page, Question, Shown, Translate,
    jobs::{self, PLACE},
    organisations,
};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{GetDesk, ListFeeds},
    },
    client::{
        console::{
            PassedPosting,
            feeds::{EmployerJob, FIRST_JOBS, Feed},
        },
        jobs::Input,
    },
    page::{dates, frame, places},
};

const FEEDS: &str = "/console/feeds";
const POST: &str = "/console/post";

/// The ways to add jobs, and the feeds that fail.
pub(super) async fn actions(page: &Page) -> Result<Markup, Error> {
    let failures = failures(page).await?;
    Ok(html! {
        (failures)
        p.actions {
            a.button href=(FEEDS) { (page.say("feeds-title")) }
            a.button href=(POST) { (page.say("feeds-post")) }
        }
    })
}

pub(super) async fn failures(page: &Page) -> Result<Markup, Error> {
    let failing = page.hub.call(ListFeeds {}).await?.iter().filter(|feed| feed.failure.is_some()).count();
    Ok(html! {
        @if failing > 0 { p.note.care { a href=(FEEDS) { (page.language.with("feeds-failing", [("n", failing.into())])) } } }
    })
}

pub(super) async fn list(page: Page, form: Form) -> Outcome {
    let feeds = page.hub.call(ListFeeds {}).await?;
    let body = html! {
        div.cols {
            (page.list(("feeds-daily", "feeds-none"), feeds.iter().map(|feed| row(&page, feed)).collect()))
            form.box method="post" action=(FEEDS) {
                h2 { (page.say("feeds-new")) }
                div.pad.flow {
                    (form.field("url", "feeds-url").hint("feeds-url-hint").required())
                    (form.field("employer", "feeds-employer").hint("feeds-employer-hint"))
                    label.pick {
                        input type="checkbox" name="remote" checked[!form.sent.get("remote").is_empty()];
                        (page.say("feeds-remote"))
                    }
                    p.soft { (page.say("feeds-how")) }
                    button.main-action { (page.say("feeds-add")) }
                }
            }
        }
    };
    page.screen(page.say("feeds-title"), PLACE, &form, body).await
}

fn row(page: &Page, feed: &Feed) -> Markup {
    let language = page.language;
    let count = |id: &str, n: usize| language.with(id, [("n", n.into())]);
    html! {
        div.grow.flow {
            p {
                @if let Some(name) = &feed.employer { b { bdi { (name) } } br; }
                code { (feed.url) } br;
                small { (count("feeds-jobs", feed.jobs)) " · " (dates::ago(language, feed.checked)) }
                @if feed.remote { br; small { (page.say("feeds-remote")) } }
                @if feed.waiting > 0 { br; small { (count("feeds-waiting", feed.waiting)) } }
            }
            @if let Some(failure) = &feed.failure {
                @let error = Error::new(Exit::Failed, failure.message.clone(), "").with_code(failure.code.clone());
                @let (sentence, detail) = frame::explained(language, &error);
                p.note.care { (language.with("feeds-failed", [("day", dates::day(language, failure.since).into())])) " " (sentence) }
                (frame::technical(language, detail.as_deref()))
            }
            @if feed.skipped > 0 {
                details {
                    summary { (count("feeds-skipped", feed.skipped)) }
                    @for job in &feed.skipped_jobs { p { bdi { (job.title) } ": " (page.say(job.reason.wording())) } }
                }
            }
            div.actions {
                form method="post" action=(FEEDS) {
                    button.slim name="read" value=(feed.id) { (page.say("feeds-read")) span.quiet { ": " (feed.url) } }
                }
                form method="post" action={ (FEEDS) "/remove" } {
                    (shown_feed(page, Some(feed)))
                    button.slim.grave name="remove" value=(feed.id) { (page.say("feeds-remove")) span.quiet { ": " (feed.url) } }
                }
            }
        }
    }
}

pub(super) async fn change(page: Page, mut form: Form) -> Outcome {
    let (console, sent) = (page.console(), &form.sent);
    let (field, changed) = match sent.get("read") {
        "" => {
            let remote = !sent.get("remote").is_empty();
            (
                "url",
                console.add_feed(sent.get("url"), sent.get("employer"), remote, FIRST_JOBS).await.map(drop),
            )
        }
        id => ("", console.read_feed(id, FIRST_JOBS).await.map(drop)),
    };
    let Err(error) = changed else { return Ok(Answer::Go(FEEDS.to_owned())) };
    form.error(field, &error);
    list(page, form).await
}

fn shown_feed(page: &Page, feed: Option<&Feed>) -> Shown {
    let now = match feed {
        Some(feed) => page.language.with("feeds-jobs", [("n", feed.jobs.into())]),
        None => page.say("feeds-gone"),
    };
    Shown::new().fact("feed", &feed.map(|feed| feed.jobs), now)
}

pub(super) async fn remove(page: Page, mut form: Form) -> Outcome {
    let feed = page.hub.call(ListFeeds {}).await?.into_iter().find(|feed| feed.id == form.sent.get("remove"));
    form.check(&shown_feed(&page, feed.as_ref()));
    let Some(feed) = feed.filter(|_| !form.has_faults()) else { return list(page, form).await };
    let result = page
        .language
        .with("feeds-remove-result", [("url", feed.url.as_str().into()), ("n", feed.jobs.into())]);
    let question = Question::new(page.say("feeds-remove-title"), result, page.say("feeds-remove"));
    if let Some(asked) = question.back(FEEDS).ask(page.language, &form.sent, PLACE) {
        return asked;
    }
    page.console().remove_feed(&feed.id).await?;
    Ok(Answer::Go(FEEDS.to_owned()))
}

pub(super) async fn new_job(page: Page, form: Form) -> Outcome {
    let body = html! {
        form.box method="post" action=(POST) {
            div.pad.flow {
                (form.field("employer", "feeds-employer").required())
                (form.field("apply", "announce-apply").hint("feeds-link-hint").required())
                (form.field("text", "hire-advert").hint("feeds-advert-hint").lines(12).required())
                (places::town_field(&form, "town", "places-town"))
                (form.field("closes", "hire-closes").kind("date"))
                button.main-action { (page.say("hire-post")) }
            }
        }
    };
    page.screen(page.say("feeds-post"), PLACE, &form, body).await
}

pub(super) async fn post(page: Page, mut form: Form) -> Outcome {
    let job = EmployerJob {
        employer: form.required("employer"),
        apply_url: form.required("apply"),
        advert: Input::new("advert.txt", form.required("text").as_bytes())?,
        town: places::read_town(&mut form, "town"),
        closes: form.sent.parsed("closes")?,
    };
    // The hub refuses the barred name itself.
    let barred = organisations::barred_namesake(&page.hub.call(GetDesk {}).await?, &job.employer);
    let barred = barred.filter(|name| Blocklist::name_digest(name) != Blocklist::name_digest(&job.employer));
    organisations::caution(&page, &mut form, "employer", barred);
    if !form.has_faults() {
        match page.console().post_for_employer(job).await {
            Ok(posted) => return Ok(Answer::Go(format!("/console/job?key={}", posted.key))),
            Err(error) if error.code == Code::APPLY_LINK_INVALID => form.error("apply", &error),
            Err(error) if error.code == Code::CLOSING_DATE_PASSED => form.error("closes", &error),
            Err(error) if error.code == Code::JOB_BLOCKED => form.error("employer", &error),
            Err(error) if error.code == Code::INVALID_ROLE => form.error("text", &error),
            Err(error) => form.error("", &error),
        }
    }
    new_job(page, form).await
}

/// For a job that the operator has posted: its town and closing date, and the button that closes it.
pub(super) async fn own_job(page: &Page, one: &PassedPosting) -> Result<Markup, Error> {
    let (listing, details) = (&one.listing, &one.listing.details);
    if details.source.is_none() || page.console().posted_job(listing.key).await?.is_none() {
        return Ok(Markup::default());
    }
    let has_pay = details.pay_wording.is_some()
        || matches!(&listing.row.content, Announced::Role(role) if role.pay().is_some());
    let is_remote = matches!(&listing.row.content, Announced::Role(role) if role.terms().modes.contains(&WorkMode::Remote));
    let no_town = if is_remote { "mode-remote" } else { "feeds-no-town" };
    let until = details.closes.map(|day| page.language.calendar_day(day)).unwrap_or_default();
    Ok(html! {
        @if !has_pay { p.note { (page.say("feeds-no-pay")) } }
        form.actions method="post" action="/console/post/close" {
            (jobs::shown_posting(page, one))
            span {
                (details.town().map_or_else(|| page.say(no_town), |town| places::town(page.language, town)))
                " · " (page.language.with("announce-until", [("day", until.into())]))
            }
            button.slim name="key" value=(listing.key) { (page.say("feeds-close")) }
        }
    })
}

pub(super) async fn close(page: Page, mut form: Form) -> Outcome {
    let one = jobs::checked(&page, &mut form).await?;
    if form.has_faults() {
        return jobs::show(page, form).await;
    }
    let (key, title) = (one.listing.key, knackmesh_protocol::text::shown(one.listing.row.content.title()));
    let result = page.language.with("feeds-close-result", [("title", title.into())]);
    let question = Question::new(page.say("feeds-close-title"), result, page.say("feeds-close"));
    if let Some(asked) =
        question.back(format!("/console/job?key={key}")).ask(page.language, &form.sent, PLACE)
    {
        return asked;
    }
    page.console().close_posted_job(key).await?;
    Ok(Answer::Go(PLACE.to_owned()))
}
