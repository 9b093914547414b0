//! Members: finding one, her data request, and removing her. There is no list of who is who.

use knackmesh_protocol::hub::moderation::{Measure, Target};
use maud::{Markup, html};

use super::{Answer, Form, Outcome, Page, Translate, concluded, roll};
use crate::{
    api::{Code, hub::GetDesk},
    page::{dates, parts, profile::card::Card, shown::Shown},
};

const PLACE: &str = "/console/members";
const DECISION: &str = "/console/members/decision";

pub(super) async fn show(page: Page, form: Form) -> Outcome {
    draw(&page, &form, Markup::default()).await
}

async fn draw(page: &Page, form: &Form, found: Markup) -> Outcome {
    let members = page.hub.call(GetDesk {}).await?.members;
    let body = html! {
        (roll::notices(page, form).await?)
        section.box {
            h2 { (page.language.with("console-member-count", [("n", members.into())])) }
            // A POST, so that no address ends up in a browser's history.
            form.pad.line.two method="post" action=(PLACE) role="search" {
                (form.field("q", "console-member-search").hint("console-member-search-hint").required())
                button { (page.say("console-find")) }
            }
        }
        (found)
        (roll::section(page, form).await?)
    };
    page.screen(page.say("console-members"), PLACE, form, body).await
}

/// A profile that is no member's can only be hidden. `fields` repeat the search.
async fn other_profile(page: &Page, mut form: Form, fields: Markup) -> Outcome {
    let (console, language) = (page.console(), page.language);
    let (query, action) = (form.sent.get("q").to_owned(), form.sent.get("do").to_owned());
    let profile = match console.other_profile(&query).await {
        Ok(profile) => profile,
        Err(error) => {
            form.error("q", &error);
            return draw(page, &form, Markup::default()).await;
        }
    };
    let actions: &[&str] = if profile.hub.is_some() { &["hide", "hide_and_tell"] } else { &["hide"] };
    let now = page.say(if profile.is_hidden { "console-profile-hidden" } else { "console-other-profile" });
    let shown = Shown::new().fact("profile", &(profile.summary.body().view(), profile.is_hidden), now);
    form.check(&shown);
    if !form.has_faults() && actions.contains(&action.as_str()) {
        let decided = console.hide_profile(&query, action != "hide", form.sent.get("reason")).await;
        if let Some(answer) = concluded(decided, PLACE, &mut form) {
            return Ok(answer);
        }
    }
    let summary = profile.summary.body();
    let found = html! {
        div.cols {
            section.box {
                h2 { (page.say("console-other-profile")) }
                div.pad.flow {
                    (Card::of(&page.site, language, parts::person(&summary.view().to_string()), summary.content()).render(language))
                    @if let Some(hub) = &profile.hub { p { (language.with("console-other-hub", [("hub", hub.as_str().into())])) } }
                    @if profile.is_hidden { p { (page.say("console-profile-hidden")) } }
                }
            }
            @if !profile.is_hidden { (page.decision(&form, DECISION, actions, html! { (fields) (shown) })) }
        }
    };
    draw(page, &form, found).await
}

/// Shows a member, or exports her data.
pub(super) async fn find(page: Page, mut form: Form) -> Outcome {
    if form.sent.get("do") == "export" {
        let data = format!("{:#}\n", page.console().export_member(form.sent.get("q")).await?);
        return Ok(Answer::File("application/json", "member.json".to_owned(), data.into_bytes()));
    }
    form.sent.remove("do");
    decide(page, form).await
}

/// Without an action it only shows her.
pub(super) async fn decide(page: Page, mut form: Form) -> Outcome {
    let (console, query) = (page.console(), form.sent.get("q").to_owned());
    let (confirmations, hidden) =
        (console.confirmations_of(&query).await?, html! { input type="hidden" name="q" value=(query); });
    let export = html! { (hidden) button name="do" value="export" { (page.say("console-export")) } };
    let issued = |is_alone: bool| {
        html! {
            @if !confirmations.is_empty() {
                section.box {
                    h2 { (page.say("console-member-confirmations")) }
                    form.pad.flow method="post" action=(PLACE) {
                        p { (page.say("console-member-confirmations-how")) }
                        @for one in &confirmations { p { a href={ "/recipients/" (one.number) } { bdi { (one.name) } ", " (one.achievement) } } }
                        @if is_alone { (export) }
                    }
                }
            }
        }
    };
    let (member, subject) = match console.member(&query).await {
        Ok(found) => found,
        Err(error)
            if !confirmations.is_empty()
                && [Code::MODERATION_UNKNOWN, Code::MEMBER_AMBIGUOUS].contains(&error.code) =>
        {
            form.check(&Shown::new());
            return draw(&page, &form, issued(true)).await;
        }
        Err(error) if error.code == Code::MODERATION_UNKNOWN => {
            return other_profile(&page, form, hidden.clone()).await;
        }
        Err(error) => {
            form.error("q", &error);
            return show(page, form).await;
        }
    };
    let held = Vec::from_iter(console.confirmations_held_by(member.view).await?.iter().map(|row| row.number));
    let shown = Shown::new()
        .fact("member", &member.view, page.say("console-member-now-other"))
        .fact("decisions", &member.decisions.len(), page.say("console-member-now-decided"))
        .fact("held", &held, page.language.with("console-member-now-held", [("n", held.len().into())]));
    form.check(&shown);
    let action = if form.has_faults() { "" } else { form.sent.get("do") };
    let measure = match action {
        "warn" => Some(Measure::Warn(Target::Member(member.view))),
        "remove" => Some(Measure::Remove(member.view)),
        "erase" => Some(Measure::Erase(member.view)),
        _ => None,
    };
    let reason = form.sent.get("reason");
    let decided = match measure {
        Some(measure) => Some(console.decide(measure, reason, &subject, None).await),
        None if action == "remove_and_revoke" => {
            Some(console.remove_and_revoke(member.view, reason, &subject, None).await)
        }
        None => None,
    };
    if let Some(answer) = decided.and_then(|decided| concluded(decided, PLACE, &mut form)) {
        return Ok(answer);
    }
    let mut actions = vec!["warn", "remove", "erase"];
    if !held.is_empty() {
        actions.insert(2, "remove_and_revoke");
    }
    let language = page.language;
    let found = html! {
        div.cols {
            section.box {
                h2 { @if subject.is_empty() { (page.say("console-member-found")) } @else { (language.with("names-candidate", [("code", subject.into())])) } }
                form.pad.flow method="post" action=(PLACE) {
                    dl.known {
                        dt { (page.say("console-member-seen")) } dd { (dates::day(language, member.seen)) }
                        dt { (page.say("console-status")) } dd { (page.say(if member.is_findable { "console-member-findable" } else { "console-member-hidden" })) }
                    }
                    (export)
                }
            }
            (page.decision(&form, DECISION, &actions, html! { (hidden) (shown) }))
        }
        (issued(false))
    };
    draw(&page, &form, found).await
}
