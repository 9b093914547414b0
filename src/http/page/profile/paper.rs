//! Certificates on paper: the drafts of an upload for their owner to correct, and those in the profile.

use knackmesh_protocol::{
    limits::CLAIMS_MAX,
    skill::{Rating, SkillId},
    time::Day,
};
use maud::{Markup, html};

use super::{
    form::Form,
    labels::Labels,
    parts::tag,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error, Exit,
        wallet::{DeclarePapers, paper::PaperRow},
    },
    client::wallet::{Claims, PaperCertificate},
};

/// The form of these drafts.
pub(super) fn drafts(site: &Site, language: Language, drafts: &[&Claims]) -> Markup {
    let mut form = Form::new(language);
    form.sent.set("count", drafts.len().to_string());
    for (at, draft) in drafts.iter().enumerate() {
        let PaperCertificate { title, issuer, expires, .. } = draft.certificate.clone().unwrap_or_default();
        form.sent.set(&format!("file-{at}"), draft.file.as_str());
        form.sent.set(&format!("title-{at}"), title);
        form.sent.set(&format!("issuer-{at}"), issuer.unwrap_or_default());
        form.sent.set(&format!("expires-{at}"), expires.unwrap_or_default());
        form.sent.set(&format!("doubt-{at}"), if draft.is_expiry_uncertain { "yes" } else { "" });
        for skill in draft.skills.iter().filter_map(|claim| claim.skill.as_ref()) {
            form.sent.push(&format!("found-{at}"), skill.as_str());
            form.sent.push("skill", skill.as_str());
        }
    }
    fields(site, &form)
}

fn count(form: &Form) -> usize {
    form.sent.get("count").parse().unwrap_or(1).clamp(1, CLAIMS_MAX)
}

fn fields(site: &Site, form: &Form) -> Markup {
    let (language, sent) = (form.language, &form.sent);
    let labels = Labels::new(site, language);
    html! {
        form.flow.narrow method="post" action="/profile/paper" {
            input type="hidden" name="count" value=(count(form));
            @for at in 0..count(form) {
                @let [file, title, issuer, expires, doubt, found] =
                    ["file", "title", "issuer", "expires", "doubt", "found"].map(|name| format!("{name}-{at}"));
                fieldset.panel.flow {
                    legend.label {
                        @if sent.get(&file).is_empty() { (language.say("paper-one")) } @else { (sent.get(&file)) }
                    }
                    input type="hidden" name=(file) value=(sent.get(&file));
                    p { (tag("care", &language.say("paper-self-declared"))) " " (language.say("paper-what")) }
                    (form.field(&title, "paper-title").hint("paper-title-hint"))
                    (form.field(&issuer, "paper-issuer"))
                    (form.field(&expires, "paper-expires").kind("date").hint(match sent.get(&doubt) {
                        "" => "paper-expires-hint",
                        _ => "paper-expires-doubt",
                    }))
                    @for skill in sent.all(&found).filter_map(|id| id.parse::<SkillId>().ok()) {
                        input type="hidden" name=(found) value=(skill);
                        p { label {
                            input type="checkbox" name="skill" value=(skill) checked[sent.all("skill").any(|id| id == skill.as_str())];
                            " " (language.with("paper-skill", [("name", labels.of(&skill).into())]))
                        } }
                    }
                }
            }
            p.actions { button.main-action { (language.say("paper-add")) } }
        }
    }
}

pub(super) fn show(site: &Site, form: &Form) -> Outcome {
    let title = form.language.say("paper-new");
    let body = html! {
        div.head { h1 { (title) } p { a href="/profile/upload" { (form.language.say("paper-photo")) } } }
        (form.summary())
        (fields(site, form))
    };
    Screen::with_form(title, "/profile", form, body)
}

pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    let mut certificates = Vec::new();
    for at in 0..count(&form) {
        let given = |name: &str| {
            Some(form.sent.get(&format!("{name}-{at}")).to_owned()).filter(|text| !text.is_empty())
        };
        let (title, issuer, expires) = (given("title"), given("issuer"), given("expires"));
        if expires.as_ref().is_some_and(|day| day.parse::<Day>().is_err()) {
            form.fault(&format!("expires-{at}"), form.language.say("announce-day-wrong"));
        }
        match title {
            Some(title) => certificates.push(PaperCertificate { title, issuer, expires }),
            None if count(&form) > 1 && issuer.is_none() && expires.is_none() => {}
            None => form.fault(&format!("title-{at}"), form.language.say("form-required")),
        }
    }
    if !form.has_faults() {
        match add(site, &form, certificates).await {
            Ok(()) if site.profile().draft.is_some() => return Ok(Answer::Go("/start/check".to_owned())),
            Ok(()) => return Ok(Answer::Go("/profile?saved=yes#certificates".to_owned())),
            Err(error) => form.error("", &error),
        }
    }
    show(site, &form)
}

async fn add(site: &Site, form: &Form, certificates: Vec<PaperCertificate>) -> Result<(), Error> {
    let wallet = site.client().wallet();
    let skills: Vec<_> =
        form.sent.all("skill").filter_map(|id| Some((id.parse().ok()?, Rating::Unstated))).collect();
    if wallet.claim_all_or_none(&skills).await? > 0 {
        let error = Error::new(Exit::Usage, "the profile has no room for these skills", "untick them");
        return Err(error.with_code(Code::PROFILE_FULL));
    }
    site.profile().changes = None;
    site.client().call(DeclarePapers { certificates }).await.map(drop)
}

/// The certificates on paper in the profile.
pub(super) fn list(language: Language, rows: &[PaperRow]) -> Markup {
    let day = |day: &String| Some(language.calendar_day(day.parse().ok()?));
    html! {
        @if !rows.is_empty() {
            ul.list {
                @for PaperRow { certificate: PaperCertificate { title, issuer, expires, .. }, claim, expired, .. } in rows {
                    li.panel {
                        div.row-head { h3 { (title) } (tag("care", &language.say("paper-self-declared"))) }
                        @if let Some(name) = issuer { p { (language.with("profile-issued-by", [("who", name.clone().into())])) } }
                        @if let Some(day) = expires.as_ref().and_then(day) {
                            p { (language.with(if *expired { "paper-expired" } else { "paper-until" }, [("day", day.into())])) }
                        }
                        form method="post" action="/badges/claim" {
                            input type="hidden" name="title" value=(title);
                            button.slim name="drop" value=(claim) { (language.say("profile-remove")) span.quiet { ": " (title) } }
                        }
                    }
                }
            }
        }
    }
}
