//! Every job and course that the hub hosts or passes on, whoever posted it.

use knackmesh_protocol::{
    hub::moderation::{Measure, Objection},
    notice::Announced,
    text::shown,
};
use maud::{Markup, html};

use super::{
    Answer, Form, Outcome, Page, Shown, Translate, concluded, feeds, matches, organisations, part, quoted,
    search,
};
use crate::{
    api::{Code, Error},
    client::console::PassedPosting,
    page::{jobs::facts::stated_pay, places},
};

pub(super) const PLACE: &str = "/console/jobs";

fn state(page: &Page, one: &PassedPosting) -> String {
    page.say(match (one.awaits_approval, one.is_on_board, one.is_hosted) {
        (true, ..) => "console-job-held",
        (_, true, _) => "console-job-on-board",
        (.., true) => "console-job-hosted",
        _ => "console-job-passed",
    })
}

pub(super) fn row(page: &Page, one: &PassedPosting) -> Markup {
    let detail = html! { bdi { (one.party.text(page.language)) } " · " (state(page, one)) };
    let (title, posted) = (shown(one.listing.row.content.title()), one.listing.details.posted);
    page.row(
        &title,
        detail,
        posted.or(Some(one.listing.issued)),
        &format!("/console/job?key={}", one.listing.key),
    )
}

pub(super) async fn list(page: Page, form: Form) -> Outcome {
    let mut all = page.console().postings().await?;
    all.retain(|one| matches(&form.sent, &format!("{} {}", one.listing.row.content.title(), one.party)));
    let (all, more) = part(&page, all, &form.sent, PLACE);
    let body = html! {
        (feeds::actions(&page).await?)
        (search(&page, &form, PLACE))
        (page.list(("console-postings", "console-no-jobs"), all.iter().map(|one| row(&page, one)).collect()))
        (more)
    };
    page.screen(page.say("console-jobs"), PLACE, &form, body).await
}

pub(super) async fn show(page: Page, form: Form) -> Outcome {
    let (one, text) = page.console().posting(form.sent.parsed("key")?.ok_or(Objection::Unknown)?).await?;
    let (row, details) = (&one.listing.row, &one.listing.details);
    let pay = if let Announced::Role(role) = &row.content { role.pay() } else { None };
    let facts = [
        stated_pay(pay, details.pay_wording.as_deref(), page.language),
        details.town().map(|town| places::town(page.language, town)),
    ];
    let offered = [("approve", one.awaits_approval), ("take_down", true), ("bar", row.vouched)];
    let actions: Vec<&str> =
        offered.into_iter().filter(|(_, is_offered)| *is_offered).map(|(name, _)| name).collect();
    let body = html! {
        (feeds::own_job(&page, &one).await?)
        div.cols {
            div.pile {
                section.box {
                    h2 { (state(&page, &one)) }
                    div.pad.flow {
                        @for fact in facts.iter().flatten() { p { b { bdi { (fact) } } } }
                        @if text.is_empty() { p.soft { (page.say("console-no-advert")) } } @else { blockquote { (quoted(&text)) } }
                        @for line in row.page().map(str::to_owned).into_iter().chain(details.contact.as_deref().map(shown)) { p { code { (line) } } }
                    }
                }
                section.box {
                    h2 { (page.say("console-sender")) }
                    div.pad.flow {
                        @if row.vouched && one.party.source.is_none() { (organisations::about(&page, &row.by, details.organisation.as_deref()).await?) }
                        @else { p { (one.party.text(page.language)) } }
                    }
                }
            }
            (page.decision(&form, "/console/job", &actions, html! { input type="hidden" name="key" value=(one.listing.key); (shown_posting(&page, &one)) }))
        }
    };
    page.screen(shown(row.content.title()), PLACE, &form, body).await
}

pub(super) fn shown_posting(page: &Page, one: &PassedPosting) -> Shown {
    let now = page.language.with("console-job-now", [("state", state(page, one).into())]);
    Shown::new().fact("revision", &one.revision, page.say("error-posting-changed")).fact(
        "waits",
        &one.awaits_approval,
        now,
    )
}

/// The posting that a form is about. If it is not as the form showed it, the form is marked.
pub(super) async fn checked(page: &Page, form: &mut Form) -> Result<PassedPosting, Error> {
    let found = page.console().posting(form.sent.parsed("key")?.ok_or(Objection::Unknown)?).await;
    if found.as_ref().is_err_and(|error| error.code == Code::MODERATION_UNKNOWN) {
        Shown::new()
            .fact("revision", &(), page.say("console-job-gone"))
            .part()
            .check(&form.sent, page.language)?;
    }
    let (one, _) = found?;
    form.check(&shown_posting(page, &one));
    Ok(one)
}

pub(super) async fn decide(page: Page, mut form: Form) -> Outcome {
    let one = checked(&page, &mut form).await?;
    if form.has_faults() {
        return show(page, form).await;
    }
    let (console, key) = (page.console(), one.listing.key);
    let measure = match form.sent.get("do") {
        "approve" => Measure::Approve(key, Some(one.revision)),
        "take_down" => Measure::TakeDown(key),
        "bar" if one.listing.row.vouched => Measure::Bar(one.listing.row.by),
        _ => return Ok(Answer::Nothing),
    };
    let decided =
        console.decide(measure, form.sent.get("reason"), &one.party.name.unwrap_or_default(), None).await;
    match concluded(decided, PLACE, &mut form) {
        Some(answer) => Ok(answer),
        None => show(page, form).await,
    }
}
