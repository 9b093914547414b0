//! The site's name and look, and the hub's policies.

use knackmesh_protocol::hub::moderation::Approval;
use maud::html;

use super::{Answer, Form, Outcome, Page};
use crate::{
    api::{Code, hub::GetAppearance},
    client::console::Appearance,
    hub_settings::Senders,
    page::parts::tag,
};

const PLACE: &str = "/console/site";
const APPROVALS: [(Approval, &str); 3] =
    [(Approval::Uninvited, "uninvited"), (Approval::Unconfirmed, "unconfirmed"), (Approval::All, "all")];

pub(super) async fn show(page: Page, mut form: Form) -> Outcome {
    let (look, settings) = (page.hub.call(GetAppearance {}).await?, page.console().settings()?);
    if form.sent.get("name").is_empty() {
        let approve = APPROVALS
            .iter()
            .find(|(approval, _)| *approval == settings.moderation.approve)
            .map_or("", |(_, name)| name);
        let senders = if settings.moderation.senders == Senders::Listed { "listed" } else { "anybody" };
        let values = [
            ("name", settings.name.as_str()),
            ("headline", &look.headline),
            ("colour", &look.colour),
            ("imprint", &look.imprint),
            ("rules", &look.rules),
            ("register", &look.register),
            ("approve", approve),
            ("senders", senders),
        ];
        values.into_iter().for_each(|(name, value)| form.sent.set(name, value));
    }
    let option = |field: &str, name: &str| (name.to_owned(), page.say(&format!("console-{field}-{name}")));
    let body = html! {
        @if !form.sent.get("saved").is_empty() { p role="status" { (tag("good", &page.say("console-saved"))) } }
        @if let Some(url) = &settings.url { p { a href=(url) { (page.say("console-view-site")) } } }
        div.cols {
            form.box method="post" action=(PLACE) enctype="multipart/form-data" {
                h2 { (page.say("console-look")) }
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
                    button.main-action { (page.say("console-save")) }
                }
            }
        }
    };
    page.screen(page.say("console-site"), PLACE, &form, body).await
}

pub(super) async fn save(page: Page, mut form: Form) -> Outcome {
    let (console, name) = (page.console(), form.required("name"));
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
        let saved = async {
            console.set_appearance(look, logo).await?;
            console
                .change_settings(|hub| {
                    (hub.name, hub.moderation.approve, hub.moderation.senders) =
                        (name, approve.unwrap_or_default(), senders)
                })
                .await
        };
        match saved.await {
            Ok(()) => return Ok(Answer::Go(format!("{PLACE}?saved=yes"))),
            Err(error) if error.code == Code::COLOUR_UNFIT => form.error("colour", &error),
            Err(error) => form.error(if error.code == Code::PICTURE_INVALID { "logo" } else { "" }, &error),
        }
    }
    show(page, form).await
}
