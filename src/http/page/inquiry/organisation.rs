//! The Organisation screen: name, website, contact and logo, and the verification of the website.

use knackmesh_protocol::limits::{CONTACT_BYTES_MAX, HEADER_VALUE_BYTES_MAX, LOGO_BYTES_MAX};
use maud::{Markup, html};

use super::{
    conversation::limit,
    form::Form,
    names::{Names, check_code, website_state},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error,
        inquiry::details::{Attachment, OrganisationProfile, domain_of, origin_of},
    },
    client::workspace::Topic,
    page::{access::Access, revision, shown::Shown},
};

const HERE: &str = "/our-organisation";

const FIELDS: [&str; 3] = ["name", "website", "contact"];

fn values(saved: Option<&OrganisationProfile>) -> Sent {
    let mut sent = Sent::default();
    if let Some(saved) = saved {
        sent.set("name", saved.name.as_str());
        sent.set("website", saved.website.trim_start_matches("https://"));
        sent.set("contact", saved.contact.as_str());
    }
    sent
}

/// The fields are merged one by one. A logo is replaced or removed as a whole.
fn shown(language: Language, saved: Option<&OrganisationProfile>) -> Shown {
    let logo = saved.and_then(|saved| saved.logo.as_ref());
    Shown::new().fact(
        "logo",
        &logo,
        language.say(if logo.is_some() { "our-logo-new" } else { "our-logo-removed" }),
    )
}

pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let saved = site.client().inquiry().organisation().await?;
    let mut form = Form::of(language, values(saved.as_ref()));
    revision::stamp(&mut form, &FIELDS);
    for name in ["next", "saved"] {
        form.sent.set(name, asked.get(name));
    }
    screen(site, &form, saved.as_ref()).await
}

async fn screen(site: &Site, form: &Form, saved: Option<&OrganisationProfile>) -> Outcome {
    let (language, title) = (form.language, form.language.say("our-title"));
    let appearance = match saved {
        Some(saved) => appearance(site, language, saved).await?,
        None => Markup::default(),
    };
    let fixed = saved.filter(|_| !site.allows(Access::Owner));
    let body = html! {
        div.head { h1 { (title) } p { (language.say(if fixed.is_some() { "our-by-owner" } else { "our-how" })) } }
        (form.summary())
        @if !form.sent.get("saved").is_empty() { p.done role="status" { (language.say("our-saved")) } }
        div.split {
            @if let Some(saved) = fixed {
                section.panel.flow {
                    @for (label, value) in [("our-name", &saved.name), ("our-website", &saved.website), ("our-contact", &saved.contact)] {
                        @if !value.is_empty() { p { b { (language.say(label)) } br; bdi { (value) } } }
                    }
                    @if saved.logo.is_some() { img.our-logo src={ (HERE) "/logo" } alt=(language.say("our-logo-current")); }
                }
            } @else {
                form.panel.flow method="post" action=(HERE) enctype="multipart/form-data" {
                    @if let Some(next) = form.sent.local_path("next") { input type="hidden" name="next" value=(next); }
                    (revision::hidden(form)) (shown(language, saved))
                    (form.field("name", "our-name").required())
                    (form.field("website", "our-website").hint("our-website-hint"))
                    (form.field("contact", "our-contact").hint("our-contact-hint").required())
                    (form.field("logo", "our-logo").kind("file").hint("our-logo-hint"))
                    @if saved.is_some_and(|saved| saved.logo.is_some()) {
                        img.our-logo src={ (HERE) "/logo" } alt=(language.say("our-logo-current"));
                        label.pick { input type="checkbox" name="remove-logo" value="1" checked[!form.sent.get("remove-logo").is_empty()]; (language.say("our-logo-remove")) }
                    }
                    p.actions { button.main-action { (language.say("our-save")) } }
                }
            }
            div.flow { (appearance) }
        }
    };
    Screen::with_form(title, HERE, form, body)
}

/// How others see the name, and the steps that verify the website.
async fn appearance(site: &Site, language: Language, saved: &OrganisationProfile) -> Result<Markup, Error> {
    let (names, did) = (Names::read(site).await?, site.home().keys()?.root.did());
    let origin = origin_of(&saved.website).ok();
    let check = origin.as_ref().and_then(|origin| names.website(did.as_str(), domain_of(origin)));
    Ok(html! {
        section.shown aria-labelledby="appearance" {
            h2 #appearance { (language.say("our-appearance")) }
            p { b { (names.as_others_see(did.as_str(), &saved.name).text(language)) } }
            @match &origin {
                Some(origin) => { p { (language.say("our-appearance-checked")) " " b { (saved.name) " (" (domain_of(origin)) ")" } } }
                None => { p { (language.say("our-appearance-no-website")) } }
            }
            @if let Some(code) = check_code(did.as_str()) {
                p { (language.say("trust-code")) ": " b.nowrap #check-code { (code) } }
                p.hint { (language.say("our-code-why")) }
            }
        }
        @if let Some(origin) = &origin {
            section.stays #verify {
                h2 { (language.say("our-verify")) }
                ol {
                    li { a href={ (HERE) "/verification" } { (language.say("our-verify-download")) } }
                    li { (language.say("our-verify-upload")) " " code { (origin.configuration_url()) } }
                    li { (language.say("our-verify-renew")) }
                }
                (website_state(language, check))
                form method="post" action={ (HERE) "/check" } { button { (language.say("website-check")) } }
            }
        }
    })
}

pub(super) async fn save(site: &Site, language: Language, sent: Sent) -> Outcome {
    let (inquiries, mut form) = (site.client().inquiry(), Form::of(language, sent));
    let saved = inquiries.organisation().await?;
    revision::merge(site, &mut form, &values(saved.as_ref()), &FIELDS, Topic::Organisation).await?;
    let (name, contact, website) =
        (form.required("name"), form.required("contact"), form.sent.get("website").to_owned());
    limit(&mut form, "name", HEADER_VALUE_BYTES_MAX);
    limit(&mut form, "contact", CONTACT_BYTES_MAX);
    if !website.is_empty() && origin_of(&website).is_err() {
        form.fault("website", language.say("error-website-invalid"));
    }
    form.check(&shown(language, saved.as_ref()));
    let uploaded = form.sent.files.iter().find(|file| file.field == "logo");
    let kept = saved
        .as_ref()
        .and_then(|saved| saved.logo.clone())
        .filter(|_| form.sent.get("remove-logo").is_empty());
    let logo = uploaded.map(|file| Attachment::new(file.name.as_str(), file.bytes.to_vec())).or(kept);
    if logo.as_ref().is_some_and(|logo| logo.image_type().is_none() || logo.bytes.len() > LOGO_BYTES_MAX) {
        form.fault("logo", language.with("our-logo-invalid", [("most", (LOGO_BYTES_MAX >> 20).into())]));
    }
    if !form.has_faults() {
        match inquiries.set_organisation(OrganisationProfile { name, website, contact, logo }).await {
            Ok(_) => {
                return Ok(Answer::Go(
                    form.sent.local_path("next").map_or_else(|| format!("{HERE}?saved=1"), str::to_owned),
                ));
            }
            Err(error) if error.code == Code::NOT_ALLOWED => return Err(error),
            Err(error) => form.error("", &error),
        }
    }
    screen(site, &form, saved.as_ref()).await
}

pub(super) async fn logo(site: &Site) -> Outcome {
    let logo = site.client().inquiry().organisation().await?.and_then(|profile| profile.logo);
    let Some((kind, bytes)) = logo.and_then(|logo| Some((logo.image_type()?, logo.bytes))) else {
        return Ok(Answer::Nothing);
    };
    Ok(Answer::File(kind, kind.replace("image/", "logo."), bytes))
}

pub(super) async fn verification_file(site: &Site) -> Outcome {
    let file = site.client().inquiry().verification_file().await?;
    Ok(Answer::File("application/json", "did-configuration.json".to_owned(), file.text.into_bytes()))
}

pub(super) async fn check(site: &Site) -> Outcome {
    site.client().inquiry().check_own_website().await?;
    Ok(Answer::Go(format!("{HERE}#verify")))
}
