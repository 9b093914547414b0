//! "Who should not see you?": a member's hide list, in the first steps and later.
//!
//! The form carries its own lines: `listed` for each, with the tick `hidden`. So a stale tab removes only what it listed.
//! A line that is also `similar` is no entry: unticking it makes an exception to a name on the list.

use knackmesh_protocol::{consent::Readers, hub::audience::Hidden};
use maud::{Markup, html};
use serde_json::json;

use super::{
    form::Form,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    steps,
    words::{Language, Translate},
};
use crate::api::{
    Error,
    publication::{HasChosenVisibility, HiddenMatch, HideOffer, HideReason, Visibility},
};

pub(super) const PLACE: &str = "/start/hide";

/// Whether a member has yet to say whom she hides from.
pub(super) async fn is_due(site: &Site) -> Result<bool, Error> {
    Ok(!site.client().publication().hubs().await?.is_empty()
        && !site.client().call(HasChosenVisibility {}).await?)
}

pub(super) fn value(entry: &Hidden) -> String {
    serde_json::to_string(entry).unwrap_or_default()
}

pub(super) fn entries(sent: &Sent, field: &str) -> Vec<Hidden> {
    sent.all(field).filter_map(|text| serde_json::from_str(text).ok()).collect()
}

async fn offers(site: &Site) -> Result<Vec<HideOffer>, Error> {
    let employers = site.profile().draft.as_ref().map(|draft| draft.employers.clone()).unwrap_or_default();
    site.client().publication().hide_offers(&employers).await
}

pub(super) async fn show(site: &Site, mut form: Form) -> Outcome {
    if site.client().publication().hubs().await?.is_empty() {
        return Ok(Answer::Go("/others-see".to_owned()));
    }
    let (held, offers) = (site.client().publication().visibility().await?, offers(site).await?);
    // Outside the first steps, an offer that she has left unticked stays so.
    let is_first = is_due(site).await? || !form.sent.get("step").is_empty();
    let ticked = offers.iter().filter(|offer| offer.ticked && is_first).map(|offer| &offer.entry);
    for entry in held.hidden.iter().chain(ticked) {
        form.sent.push("hidden", value(entry));
    }
    form.sent.set("agencies", if held.allows_agencies { "" } else { "hidden" });
    let chosen = entries(&form.sent, "hidden");
    let matches = site.client().publication().match_hidden(&chosen).await?;
    for entry in similar(&held, &matches) {
        form.sent.push("hidden", value(entry));
        form.sent.push("similar", value(entry));
    }
    let matches = matches_of(site, &form, &held, &offers).await?;
    draw(&form, &held, &offers, &matches)
}

/// The employers that these entries cover only by a similar name.
fn similar<'m>(choice: &Visibility, matches: &'m [HiddenMatch]) -> Vec<&'m Hidden> {
    let is_listed = |entry: &Hidden| matches.iter().any(|one| one.listed.contains(&entry.to_string()));
    matches
        .iter()
        .flat_map(|one| &one.similar)
        .filter(|entry| choice.means(entry) && !is_listed(entry))
        .collect()
}

/// Whom each line of the form means.
async fn matches_of(
    site: &Site,
    form: &Form,
    held: &Visibility,
    offers: &[HideOffer],
) -> Result<Vec<HiddenMatch>, Error> {
    let mut all = entries(&form.sent, "hidden");
    all.extend(offers.iter().map(|offer| &offer.entry).chain(&held.hidden).cloned());
    all.sort();
    all.dedup();
    site.client().publication().match_hidden(&all).await
}

fn draw(form: &Form, held: &Visibility, offers: &[HideOffer], matches: &[HiddenMatch]) -> Outcome {
    let (language, sent, ticked) = (form.language, &form.sent, entries(&form.sent, "hidden"));
    let mut listed: Vec<&Hidden> = Vec::new();
    for entry in offers.iter().map(|offer| &offer.entry).chain(&held.hidden).chain(&ticked) {
        if !listed.contains(&entry) {
            listed.push(entry);
        }
    }
    let (title, is_step) = (language.say("hide-whom"), sent.get("back").is_empty());
    let body = html! {
        @if is_step { (steps::progress(language, 2, true)) }
        div.head { h1 { (title) } p { (language.say("hide-what")) } }
        (form.summary())
        form.steps method="post" action=(PLACE) {
            input type="hidden" name="back" value=(sent.get("back"));
            @for entry in &listed { input type="hidden" name="listed" value=(value(entry)); }
            @for entry in sent.all("similar") { input type="hidden" name="similar" value=(entry); }
            @if !listed.is_empty() {
                div.firms role="group" aria-label=(language.say("hide-list")) {
                    @for entry in listed { (line(language, entry, offers, matches, ticked.contains(entry))) }
                }
            }
            (form.field("another", "hide-another").hint("hide-another-hint").suggest("/start/hide/names"))
            label.ask {
                span { b { (language.say("hide-agencies")) } small { (language.say("hide-agencies-why")) } }
                input type="checkbox" name="agencies" value="hidden" checked[!sent.get("agencies").is_empty()];
            }
            @if held.readers == Readers::Everybody { p.note.care { (language.say("hide-narrows")) } }
            p.hint { (language.say("hide-limit")) }
            div.onward { button.main-action { (language.say(if is_step { "start-continue" } else { "save" })) } }
        }
    };
    Screen::with_form(title, if is_step { steps::place() } else { "/seen" }, form, body)
}

fn line(
    language: Language,
    entry: &Hidden,
    offers: &[HideOffer],
    matches: &[HiddenMatch],
    is_ticked: bool,
) -> Markup {
    let why = offers.iter().find(|offer| offer.entry == *entry).map(|offer| match offer.why {
        HideReason::LatestEmployer => "hide-latest",
        HideReason::EarlierEmployer => "hide-earlier",
        HideReason::Issuer => "hide-issuer",
    });
    let like = matches.iter().find(|one| one.similar.contains(entry)).map(|one| one.entry.to_string());
    let own = matches.iter().find(|one| one.entry == *entry);
    let standing = own.map(|own| match (&like, own.listed.as_slice()) {
        (Some(name), _) => language.with("hide-similar", [("name", name.as_str().into())]),
        (None, []) => language.say("hide-unlisted"),
        (None, [name]) if *name == entry.to_string() => language.say("hide-listed"),
        (None, names) => language.with("hide-listed-as", [("names", names.join("; ").into())]),
    });
    html! {
        label {
            span {
                b { (entry) }
                @if let Some(why) = why { " " small { (language.say(why)) } }
                @if let Some(standing) = standing { " " small { (standing) } }
            }
            input type="checkbox" name="hidden" value=(value(entry)) checked[is_ticked];
        }
    }
}

/// The organisations in her hubs' directories whose name has this text.
pub(super) async fn suggest(site: &Site, asked: &Sent) -> Outcome {
    let found = site.client().publication().find_organisations(asked.get("q")).await?;
    Ok(Answer::Data(found.iter().map(|entry| json!({ "name": entry.to_string(), "also": "" })).collect()))
}

/// What was typed, separated by semicolons. The name of an organisation in a directory stands for that organisation.
async fn typed(site: &Site, form: &mut Form) -> Result<Vec<Hidden>, Error> {
    let (text, mut all) = (form.sent.get("another").to_owned(), Vec::new());
    for part in text.split(';').map(str::trim).filter(|part| !part.is_empty()) {
        let mut known = site.client().publication().find_organisations(part).await?;
        known.retain(|entry| entry.to_string() == part);
        match Hidden::parse(part) {
            _ if !known.is_empty() => all.append(&mut known),
            Ok(entry) => all.push(entry),
            Err(_) => form.fault("another", form.language.with("hide-unreadable", [("text", part.into())])),
        }
    }
    Ok(all)
}

pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    let (publication, added) = (site.client().publication(), typed(site, &mut form).await?);
    let held = publication.visibility().await?;
    let (listed, ticked, mut wanted) =
        (entries(&form.sent, "listed"), entries(&form.sent, "hidden"), held.clone());
    listed.iter().filter(|entry| !ticked.contains(entry)).for_each(|entry| wanted.unhide(entry));
    let has_hub = !publication.hubs().await?.is_empty();
    let alike = entries(&form.sent, "similar");
    ticked
        .into_iter()
        .filter(|entry| !alike.contains(entry))
        .chain(added)
        .for_each(|entry| wanted.hide(entry, has_hub));
    wanted.allows_agencies = form.sent.get("agencies").is_empty();
    if !form.has_faults() {
        match publication.set_visibility(wanted).await {
            Ok(report) => {
                // She sees the employers that she hides from for their similar names, and can untick them.
                let has_grown = similar(&report.visibility, &report.matches)
                    .into_iter()
                    .any(|entry| !listed.contains(entry));
                let next = match (has_grown, form.sent.get("back").is_empty()) {
                    (true, true) => PLACE,
                    (true, false) => "/start/hide?back=seen",
                    (false, true) => "/others-see?step=4",
                    (false, false) => "/seen",
                };
                return Ok(super::seen::after_hiding(site, &report, next));
            }
            Err(error) => form.error("another", &error),
        }
    }
    let offers = offers(site).await?;
    let matches = matches_of(site, &form, &held, &offers).await?;
    draw(&form, &held, &offers, &matches)
}
