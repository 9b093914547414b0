//! Every job and course that the hub hosts or passes on, whoever posted it.

use knackmesh_protocol::{
    hub::moderation::{Measure, Objection},
    text::shown,
};
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, concluded, feeds, matches, organisations, part, quoted, search};
use crate::client::console::PassedPosting;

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
    let offered = [("approve", one.awaits_approval), ("take_down", true), ("bar", row.vouched)];
    let actions: Vec<&str> =
        offered.into_iter().filter(|(_, is_offered)| *is_offered).map(|(name, _)| name).collect();
    let body = html! {
        (feeds::own_job(&page, &one.listing).await?)
        div.cols {
            div.pile {
                section.box {
                    h2 { (state(&page, &one)) }
                    div.pad.flow {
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
            (page.decision(&form, "/console/job", &actions, html! { input type="hidden" name="key" value=(one.listing.key); }))
        }
    };
    page.screen(shown(row.content.title()), PLACE, &form, body).await
}

pub(super) async fn decide(page: Page, mut form: Form) -> Outcome {
    let (console, key) = (page.console(), form.sent.parsed("key")?.ok_or(Objection::Unknown)?);
    let (one, _) = console.posting(key).await?;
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
