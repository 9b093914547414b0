//! What ends soon, each with its date and the button that renews it.

use knackmesh_protocol::time::Timestamp;
use maud::{Markup, html};

use super::{
    association::licence_name,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::Error,
    client::lifetimes::{Ending, Kind, PAGE, Warning, last_day, sentence},
    client::partial::Partial,
    system::is_browser,
};

screens! { v:
    get "/ending" Staff => show(&v.site, v.language, &v.sent).await,
    post "/ending" Staff [Ending] => renew(&v.site, v.language, &v.sent).await,
}

/// Those that the reader may renew.
async fn endings(site: &Site, language: Language) -> Result<Vec<Ending>, Error> {
    let mut all = site.client().lifetimes().ending_soon().await?;
    if let Some(seat) = site.seat() {
        all.retain(|one| Warning::of(one.kind).audience.includes(&seat.account.roles));
    }
    for one in all.iter_mut().filter(|one| one.kind == Kind::Confirmation) {
        if let Ok(licence) = one.id.parse() {
            one.label = licence_name(site, language, &licence);
        }
    }
    Ok(all)
}

fn note(language: Language, one: &Ending, is_main: bool) -> Markup {
    let Warning { message, path, .. } = *Warning::of(one.kind);
    let label = language.say(&format!("{message}-renew"));
    let text =
        html! { p { @if let Some(person) = &one.person { b { (person) } ": " } (sentence(language, one)) } };
    html! {
        @if one.kind == Kind::Confirmation {
            form.note.care action="/licence" {
                (text)
                button.main-action[is_main].slim[!is_main] name="licence" value=(one.id) { (label) }
            }
        } @else if path == PAGE {
            form.note.care method="post" action=(PAGE) {
                (text)
                (shown(language, one))
                button.main-action[is_main].slim[!is_main] name="renew" value=(reference(one)) { (label) }
            }
        } @else {
            div.note.care { (text) @if one.kind == Kind::DatedStatus { p { (language.say("ending-dated-advice")) } } p { a href=(path) { (label) } } }
        }
    }
}

fn shown(language: Language, one: &Ending) -> Shown {
    Shown::new().fact("end", &one.at, sentence(language, one))
}

fn reference(one: &Ending) -> String {
    format!("{}/{}", Warning::of(one.kind).message, one.id)
}

/// A professional's, for Home.
pub(super) async fn notes(site: &Site, language: Language) -> Result<Markup, Error> {
    let mut all = endings(site, language).await?;
    all.retain(|one| {
        matches!(one.kind, Kind::Confirmation | Kind::Portfolio | Kind::DatedStatus | Kind::StaffConsent)
    });
    Ok(html! { @for one in &all { (note(language, one, false)) } })
}

/// A link above an organisation's main screens, to what has no reminder of its own there.
pub(super) async fn banner(site: &Site, language: Language, here: &str) -> Markup {
    if is_browser() || !["/hire", "/certificates", "/console", "/console/members"].contains(&here) {
        return Markup::default();
    }
    let all = endings(site, language).await.or_log("what ends soon").unwrap_or_default();
    html! {
        @if let Some(first) = all.iter().find(|one| !matches!(one.kind, Kind::Retention | Kind::Roll)) {
            p.note.care { (sentence(language, first)) " " a href=(PAGE) { (language.say("ending-all")) } }
        }
    }
}

async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let (all, title) = (endings(site, language).await?, language.say("ending-title"));
    let main = all.iter().position(|one| Warning::of(one.kind).path == PAGE);
    let renewed = asked.get("until").parse::<u64>().ok().and_then(|ms| Timestamp::try_from(ms).ok());
    let body = html! {
        div.head { h1 { (title) } }
        @if let Some(end) = renewed {
            p.done role="status" { (language.with("ending-renewed", [("day", last_day(language, end).into())])) }
        } @else if all.is_empty() {
            p { (language.say("ending-none")) }
        }
        @for (at, one) in all.iter().enumerate() { (note(language, one, main == Some(at))) }
    };
    Screen::of(title, PAGE, body)
}

/// What a colleague has renewed meanwhile is not listed any more, and stays as it is.
async fn renew(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let all = endings(site, language).await?;
    let Some(one) = all.iter().find(|one| reference(one) == sent.get("renew")) else {
        return Ok(Answer::Go(PAGE.to_owned()));
    };
    shown(language, one).check(sent, language)?;
    let end = site.client().lifetimes().renew(one.kind, &one.id).await?;
    Ok(Answer::Go(format!("{PAGE}?until={}", end.unix_ms())))
}
