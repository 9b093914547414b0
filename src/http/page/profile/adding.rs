//! Files that are dropped onto the page: credentials are kept, a curriculum's skills are offered, and each says what became of it.

use knackmesh_protocol::{
    extraction::SHOWN,
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    skill::{Level, SkillId},
};
use maud::{Markup, html};

use super::{
    badges::skills,
    parts::{self, Names, icon, tag},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Code, Error, Exit},
    client::wallet::{File, Import, ImportOutcome, ImportReport},
};

pub(crate) async fn show(site: &Site, language: Language) -> Outcome {
    draw(site, language, &html! {}).await
}

async fn draw(site: &Site, language: Language, became: &Markup) -> Outcome {
    let did = site.status().await?.did;
    let title = language.say("badges-add");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("add-what")) } }
        form.flow method="post" action="/badges/add" enctype="multipart/form-data" {
            div.drop {
                strong { (language.say("drop")) }
                span { (language.say("drop-or")) }
                span.hint #kinds { (language.say("drop-kinds")) }
                input type="file" name="files" multiple required aria-label=(language.say("drop-label")) aria-describedby="kinds";
                span role="status" {}
            }
            div.field {
                label for="email" { (language.say("add-email")) }
                input #email name="email" inputmode="email" autocomplete="email" aria-describedby="email-hint";
                span.hint #email-hint { (language.say("add-email-hint")) }
            }
            button { (language.say("drop-now")) }
        }
        (became)
        section.note {
            strong { (language.say("address")) }
            p { (language.say("address-why")) }
            p.raw #did { (did) }
            button.slim type="button" data-copy="did" data-done=(language.say("copied")) hidden { (language.say("address-copy")) }
        }
        p.actions { a.button.main-action href="/others-see" { (language.say("add-next")) } a href="/badges" { (language.say("menu-badges")) } }
    };
    Screen::of(title, "/badges", body)
}

pub(crate) async fn add(site: &Site, language: Language, sent: Sent) -> Outcome {
    let email = Some(sent.get("email")).filter(|email| !email.is_empty()).map(str::to_owned);
    let nothing = if sent.files.is_empty() { "became-nothing" } else { "became-proofs-only" };
    let files = sent.files.into_iter().map(|file| File::new(file.name, file.bytes)).collect();
    let imported = site.client().wallet().import(files, Import { email, ..Import::default() }).await;
    let ImportReport { rows, passed_over } = match imported {
        Ok(report) => report,
        Err(error) if error.code == Code::DAMAGED_PROOF => {
            let fault = html! {
                div.trouble role="alert" tabindex="-1" autofocus { h2 lang="en" { (error.message) } (advice(language, &error)) }
            };
            return draw(site, language, &fault).await;
        }
        Err(error) => return Err(error),
    };
    let names = Names::read(site).await?;
    let became = html! {
        section aria-labelledby="became" {
            h2 #became { (language.with("became", [("files", rows.len().into())])) }
            @if rows.is_empty() { p { (language.say(nothing)) } }
            ul.panel.ruled-list {
                @for outcome in &rows { li { (row(language, outcome, &names)) } }
                @for left in &passed_over {
                    li {
                        div.row-head { h3 { (left.file) } (tag("care", &language.say("passed-over"))) }
                        p lang="en" { (left.parts.join(", ")) }
                    }
                }
            }
        }
    };
    draw(site, language, &became).await
}

fn advice(language: Language, error: &Error) -> Markup {
    if error.code == Code::NO_SKILL_FOUND {
        return html! { p { (language.say("claims-none")) } };
    }
    super::frame::advice(language, error)
}

fn row(language: Language, outcome: &ImportOutcome, names: &Names) -> Markup {
    match outcome {
        ImportOutcome::Imported(imported) => {
            let row = &imported.row;
            let credential = &row.credential;
            let (verdict, _) = parts::verdict(language, &credential.checks, credential.valid_until);
            let by = names.of(language, &credential.checks.issuer);
            html! {
                div.row-head { h3 { (credential.checks.credential) } (tag("good", &language.say("added"))) }
                p { (language.with("badge-by", [("who", by.into())])) }
                (skills(language, &credential.skills))
                p { (verdict) }
                @if !row.suggestions.is_empty() {
                    @let offered = row.suggestions.iter().map(|s| Offered { skill: &s.skill, label: &s.label, level: None, sentence: &s.words }).collect::<Vec<_>>();
                    (offer(language, "claims-named", &offered))
                }
            }
        }
        ImportOutcome::Claims(claims) => {
            let known = claims.skills.iter().filter_map(|claim| {
                let (skill, label) = claim.skill.as_ref().zip(claim.label.as_deref())?;
                let sentence = claim.sentence.as_deref().unwrap_or(&claim.name);
                Some(Offered { skill, label, level: claim.level, sentence })
            });
            let known: Vec<_> = known.collect();
            let unknown = claims.skills.iter().filter(|claim| claim.skill.is_none()).map(|claim| &claim.name);
            let unknown: Vec<&str> = unknown.chain(&claims.unread).map(String::as_str).collect();
            html! {
                div.row-head { h3 { (claims.file) } (tag("care", &language.say("your-turn"))) }
                @if known.is_empty() { p { (language.say("claims-none")) } } @else { (offer(language, "claims-cv", &known)) }
                @if claims.language != "en" { p.hint { (language.say("claims-language")) } }
                @if claims.cut { p.hint { (language.say("claims-cut")) } }
                @if !unknown.is_empty() { p.hint { (language.with("claims-unknown", [("names", unknown.join(", ").into())])) } }
            }
        }
        ImportOutcome::Refused { file, reason } => html! {
            div.row-head { h3 { (file) } (tag("bad", &language.say("not-added"))) }
            p lang="en" { (reason.message.trim_start_matches(file.as_str()).trim_start_matches(": ")) }
            (advice(language, reason))
        },
    }
}

/// A skill for the holder to confirm.
struct Offered<'a> {
    skill: &'a SkillId,
    label: &'a str,
    level: Option<Level>,
    sentence: &'a str,
}

/// The occupations and the best skills, and the rest on request.
fn offer(language: Language, why: &str, skills: &[Offered<'_>]) -> Markup {
    let occupations = skills.iter().filter(|offered| offered.skill.is_occupation()).count();
    let (best, rest) = skills.split_at(skills.len().min(occupations + SHOWN));
    html! {
        form.flow method="post" action="/badges/confirm" {
            p { (language.say(why)) }
            (choices(language, best))
            @if !rest.is_empty() {
                details { summary { (language.with("claims-more", [("count", rest.len().into())])) } (choices(language, rest)) }
            }
            p.hint { (language.say("claims-levels")) }
            button.slim { (icon("good")) (language.say("claims-take")) }
        }
    }
}

fn choices(language: Language, skills: &[Offered<'_>]) -> Markup {
    html! {
        ul.wanted {
            @for Offered { skill, label, level, sentence } in skills {
                li {
                    div {
                        label { input type="checkbox" name="skill" value=(skill); " " (label) }
                        @if !sentence.is_empty() && !sentence.eq_ignore_ascii_case(label) { p.hint { q { (sentence) } } }
                    }
                    label {
                        span.quiet { (language.with("find-level", [("skill", (*label).into())])) }
                        select name={ "level:" (skill) } {
                            @if level.is_none() { option value="" selected { (language.say("claims-unstated")) } }
                            (parts::levels(language, level.map_or(0, Level::get)))
                        }
                    }
                }
            }
        }
    }
}

/// Takes the ticked skills into the profile by the rules of `knack import`, or none if they do not all fit.
pub(crate) async fn confirm(site: &Site, sent: &Sent) -> Outcome {
    let ticked = sent.all("skill").map(|skill| {
        let level = match sent.get(&format!("level:{skill}")) {
            "" => None,
            level => Some(Level::try_from(level.parse::<u8>().ok()?).ok()?),
        };
        Some((skill.parse().ok()?, level))
    });
    let wrong = || Error::new(Exit::Usage, "a skill or a level is not valid", "choose from the list");
    let ticked: Vec<_> = ticked.collect::<Option<_>>().ok_or_else(wrong)?;
    let excess = site.client().wallet().claim_all_or_none(&ticked).await?;
    if excess > 0 {
        let message = format!(
            "nothing was added: at most {CLAIMS_MAX} entries can be published, {OCCUPATIONS_MAX} of them occupations"
        );
        return Err(Error::new(
            Exit::Usage,
            message,
            format!("go back and tick {excess} fewer, or remove skills that you added earlier"),
        ));
    }
    Ok(Answer::Go("/badges#word".to_owned()))
}
