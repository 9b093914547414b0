//! Seen by: the employers that have received a member's profile, and those that she hides from.

use knackmesh_protocol::hub::audience::{Hidden, Sighting};
use maud::{Markup, html};

use super::{
    frame, hiding,
    parts::line_icon,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    visibility,
    words::{Language, Translate},
};
use crate::api::publication::{Visibility, VisibilityReport};

const PLACE: &str = "/seen";

pub(crate) fn after_hiding(site: &Site, report: &VisibilityReport, next: &str) -> Answer {
    site.profile().offers_new_number |= report.offers_new_number;
    Answer::Go(next.to_owned())
}

/// Offered once, on the screen after she has begun to hide.
pub(crate) fn new_number(site: &Site, language: Language) -> Markup {
    let is_offered = std::mem::take(&mut site.profile().offers_new_number);
    html! {
        @if is_offered { p.note { (language.say("hide-was-public")) " " a href="/profiles/renew" { (language.say("renew")) } } }
    }
}

pub(super) async fn show(site: &Site, language: Language) -> Outcome {
    let publication = site.client().publication();
    let (has_hub, held) = (!publication.hubs().await?.is_empty(), publication.visibility().await?);
    let (standing, sightings) =
        (visibility::standing(site, language, false).await?.1, publication.seen_by().await);
    let title = match &sightings {
        Ok(all) if has_hub => language.with("sightings-title", [("n", all.len().into())]),
        _ => language.say("tab-seen"),
    };
    let what = match (has_hub, sightings.as_ref().is_ok_and(Vec::is_empty)) {
        (false, _) => "sightings-no-hub",
        (true, true) => "sightings-none",
        (true, false) => "sightings-what",
    };
    let body = html! {
        (standing)
        (new_number(site, language))
        div.head { h1 { (title) } p { (language.say(what)) } }
        @match &sightings {
            Ok(all) if all.is_empty() => {}
            Ok(all) => {
                form.narrow method="post" action=(PLACE) { ul.firms { @for one in all { (sighting(language, one, &held)) } } }
            }
            Err(error) => { (frame::fault(language, error)) }
        }
        @if has_hub { (hidden_from(language, &held)) }
        p { a href="/seen-by" { (language.say("seen-title")) } }
    };
    Screen::of(title, PLACE, body)
}

fn sighting(language: Language, one: &Sighting, held: &Visibility) -> Markup {
    let entry = Hidden::Organisation { did: one.did.clone(), name: one.name.clone() };
    let is_hidden = held.hidden.iter().any(|known| known.covers(Some(&one.did), &one.name, &[]));
    html! {
        li {
            span {
                b { (one.name) } " "
                small { (language.calendar_day(one.day)) } " "
                @if !one.confirmed_by.is_empty() { small { (language.with("sightings-confirmed", [("hub", one.confirmed_by.as_str().into())])) } }
            }
            @if is_hidden { small { (language.say("sightings-hidden")) } } @else {
                button name="from" value=(hiding::value(&entry)) { (language.say("sightings-hide")) span.quiet { ": " (one.name) } }
            }
        }
    }
}

fn hidden_from(language: Language, held: &Visibility) -> Markup {
    html! {
        section.narrow aria-labelledby="hidden-from" {
            div.row-head {
                h2 #hidden-from .label { (language.say("hide-list")) }
                a href={ (hiding::PLACE) "?back=seen" } { (language.say("hide-change")) }
            }
            @if held.hidden.is_empty() { p.soft { (language.say("hide-nobody")) } } @else {
                ul.firms.soft {
                    @for entry in &held.hidden { li { (line_icon("unseen")) span { (entry) } } }
                    @if !held.allows_agencies { li { (line_icon("unseen")) span { (language.say("hide-all-agencies")) } } }
                }
            }
        }
    }
}

pub(super) async fn hide(site: &Site, sent: &Sent) -> Outcome {
    let Some(entry) = hiding::entries(sent, "from").pop() else { return Ok(Answer::Go(PLACE.to_owned())) };
    Ok(after_hiding(site, &site.client().publication().hide_from(entry).await?, PLACE))
}
