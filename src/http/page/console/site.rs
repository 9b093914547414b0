//! The site's name and look, and the hub's policies.

use std::collections::BTreeSet;

use knackmesh_protocol::hub::moderation::Approval;
use maud::html;

use super::{Answer, Form, Outcome, Page, Sent};
use crate::{
    api::{Error, hub::GetAppearance},
    client::console::{Appearance, SiteFault},
    clock::{Zone, zone},
    hub_settings::{HubSettings, Senders},
    page::{parts::tag, revision},
};

const PLACE: &str = "/console/site";
const APPROVALS: [(Approval, &str); 3] =
    [(Approval::Uninvited, "uninvited"), (Approval::Unconfirmed, "unconfirmed"), (Approval::All, "all")];

const FIELDS: [&str; 9] =
    ["name", "headline", "colour", "imprint", "rules", "register", "approve", "senders", "zone"];

/// The form's fields as they are saved.
async fn stored(page: &Page) -> Result<Sent, Error> {
    let (look, settings) = (page.hub.call(GetAppearance {}).await?, page.console().settings()?);
    let approve = APPROVALS.iter().find(|(approval, _)| *approval == settings.moderation.approve);
    let zone = zone().to_string();
    let values = [
        ("zone", zone.as_str()),
        ("name", settings.name.as_str()),
        ("headline", &look.headline),
        ("colour", &look.colour),
        ("imprint", &look.imprint),
        ("rules", &look.rules),
        ("register", &look.register),
        ("approve", approve.map_or("", |(_, name)| name)),
        ("senders", if settings.moderation.senders == Senders::Listed { "listed" } else { "anybody" }),
    ];
    let mut sent = Sent::default();
    values.into_iter().for_each(|(name, value)| sent.set(name, value));
    Ok(sent)
}

pub(super) async fn show(page: Page, mut form: Form) -> Outcome {
    let stored = stored(&page).await?;
    FIELDS.into_iter().for_each(|field| form.sent.set(field, stored.get(field)));
    revision::stamp(&mut form, &FIELDS);
    draw(page, form).await
}

async fn draw(page: Page, form: Form) -> Outcome {
    let (look, settings) = (page.hub.call(GetAppearance {}).await?, page.console().settings()?);
    let option = |field: &str, name: &str| (name.to_owned(), page.say(&format!("console-{field}-{name}")));
    let body = html! {
        @if !form.sent.get("saved").is_empty() { p role="status" { (tag("good", &page.say("console-saved"))) } }
        @if let Some(url) = &settings.url { p { a href=(url) { (page.say("console-view-site")) } } }
        div.cols {
            form.box method="post" action=(PLACE) enctype="multipart/form-data" {
                h2 { (page.say("console-look")) }
                (revision::hidden(&form))
                div.pad.flow {
                    (form.field("name", "console-own-name").required())
                    (form.field("headline", "console-headline"))
                    (form.field("colour", "console-colour").hint("console-colour-hint"))
                    (form.field("logo", "console-logo").kind("file").hint(if look.logo.is_empty() { "console-logo-hint" } else { "console-logo-kept" }))
                    (form.field("imprint", "site-imprint").lines(4))
                    (form.field("rules", "site-rules").lines(4))
                    (form.field("register", "console-register").kind("url").hint("console-register-hint"))
                    (form.field("approve", "console-approve").options(APPROVALS.map(|(_, name)| option("approve", name))))
                    (form.field("senders", "console-senders").options(["anybody", "listed"].map(|name| option("senders", name))))
                    (form.field("zone", "console-zone").hint("console-zone-hint").options(zones()))
                    button.main-action { (page.say("console-save")) }
                }
            }
        }
    };
    page.screen(page.say("console-site"), PLACE, &form, body).await
}

/// The hub's own is among them, whichever of its names it has.
fn zones() -> Vec<(String, String)> {
    let names = BTreeSet::from_iter(Zone::names().into_iter().chain([zone().to_string()]));
    names.into_iter().map(|name| (name.clone(), name.replace('_', " "))).collect()
}

pub(super) async fn save(page: Page, mut form: Form) -> Outcome {
    let stored = stored(&page).await?;
    for field in revision::conflicts(&mut form, &stored, &FIELDS) {
        form.fault(field, page.say("form-edited-elsewhere"));
        let theirs = match field {
            "approve" | "senders" => page.say(&format!("console-{field}-{}", stored.get(field))),
            _ => stored.get(field).to_owned(),
        };
        form.beside.push((field.to_owned(), theirs));
    }
    let name = form.required("name");
    let chosen = Some(form.sent.get("zone")).filter(|name| !name.is_empty() && *name != stored.get("zone"));
    let time_zone = chosen.map(str::parse::<Zone>).transpose().unwrap_or_else(|_| {
        form.fault("zone", page.say("form-required"));
        None
    });
    let text = |field: &str| form.sent.get(field).to_owned();
    let look = Appearance {
        headline: text("headline"),
        colour: text("colour"),
        imprint: text("imprint"),
        rules: text("rules"),
        register: text("register"),
        ..page.hub.call(GetAppearance {}).await?
    };
    let logo = form.sent.files.iter().find(|file| file.field == "logo").map(|file| file.bytes.to_vec());
    let approve = APPROVALS.iter().find(|(_, name)| *name == text("approve")).map(|(approval, _)| *approval);
    let senders = if text("senders") == "listed" { Senders::Listed } else { Senders::Anybody };
    if !form.has_faults() {
        let change = |hub: &mut HubSettings| {
            (hub.name, hub.time_zone) = (name, time_zone.or(hub.time_zone.take()));
            (hub.moderation.approve, hub.moderation.senders) = (approve.unwrap_or_default(), senders);
        };
        match page.console().save_site(look, logo, change).await {
            Ok(_) => return Ok(Answer::Go(format!("{PLACE}?saved=yes"))),
            Err(SiteFault { field, error }) => form.error(field, &error),
        }
    }
    draw(page, form).await
}
