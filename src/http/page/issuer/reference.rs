//! An employment reference: role, dates and skills, issued to a name like a certificate.

use knackmesh_protocol::skill::Level;
use maud::html;

use super::{
    certificates::School,
    form::Form,
    labels::{self, Wanted},
    parts,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    batch::people::award_date,
    client::{issuer::Certificate, share::Employment},
    clock::now,
};

pub(super) async fn begin(site: &Site, language: Language) -> Outcome {
    let mut form = Form::new(language);
    form.sent.set("level", "3");
    draw(site, &form).await
}

async fn draw(site: &Site, form: &Form) -> Outcome {
    let (language, is_unnamed) = (form.language, site.client().inquiry().organisation().await?.is_none());
    let levels = (1..=5_u8).filter_map(|number| Level::try_from(number).ok());
    let (is_served, lacks_domain) = (site.is_served().await?, site.client().shares().lacks_domain().await?);
    let title = language.say("tools-reference");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("tools-reference-what")) } }
        (form.summary())
        @if !is_served { p.note.care { (language.say("reference-no-link")) @if site.seat().is_none() { " " a href="/settings#hubs" { (language.say("check-link-join")) } } } }
        @if lacks_domain { p.note.care { (language.say("check-link-no-domain")) " " a href="/our-organisation" { (language.say("check-link-prove")) } } }
        form.flow.class-form method="post" action="/reference" {
            div.panel {
                @if is_unnamed {
                    (form.field("school", "reference-organisation").required())
                    (form.field("contact", "reference-contact").kind("email").required())
                }
                (form.field("name", "certs-name").required())
                (form.field("email", "certs-email").kind("email").hint("certs-email-optional"))
                (form.field("role", "reference-role").required())
                div.line {
                    (form.field("from", "reference-from").kind("date").required())
                    (form.field("until", "reference-until").kind("date"))
                }
                (labels::picker(form, "skills", "certs-skills", Wanted::Either).hint("reference-skills-hint"))
                (form.field("level", "certs-level").options(levels.map(|level| (level.get().to_string(), parts::level(language, level)))))
            }
            button.main-action { (language.say("reference-issue")) }
        }
    };
    Screen::with_form(title, "/tools", form, body)
}

pub(super) async fn issue(site: &Site, mut form: Form) -> Outcome {
    let school = School::read(site, &mut form).await?;
    let (name, role, language) = (form.required("name"), form.required("role"), form.language);
    let skills = super::skills::read(site, &mut form, "skills");
    let [from, until] = ["from", "until"].map(|field| {
        let (text, is_needed) = (form.sent.get(field), field == "from" || !form.sent.get(field).is_empty());
        let day = award_date(text, now()).filter(|_| !text.is_empty()).map(|at| at.day());
        if is_needed && day.is_none() {
            form.fault(field, language.say("certs-fault-date"));
        }
        day
    });
    if from.zip(until).is_some_and(|(from, until)| until < from) {
        form.fault("until", language.say("reference-fault-order"));
    }
    if let Some(from) = from.filter(|_| !form.has_faults()) {
        let level = form.sent.parsed::<u8>("level")?.and_then(|level| Level::try_from(level).ok());
        let certificate = Certificate {
            level: level.filter(|_| !skills.is_empty()),
            skills: skills.into_iter().map(|picked| picked.id.to_string()).collect(),
            ..Certificate::reference(name, form.sent.get("email"), role, Employment::new(from, until))
        };
        let (issuer, certificate) = (site.client().issuer(), school.named(certificate));
        let issued = async {
            let plan = issuer.check_pickups(vec![certificate.clone()], false).await?;
            plan.checked().iter().try_for_each(|one| one.clone()?.granted().map(drop))?;
            school.save(site).await?;
            issuer.create_pickup(certificate).await
        };
        match issued.await {
            Ok(pickup) => return Ok(Answer::Go(format!("/recipients/{}", pickup.row.number))),
            Err(error) => form.error("", &error),
        }
    }
    draw(site, &form).await
}
