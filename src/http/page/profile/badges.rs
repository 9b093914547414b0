//! The holder's credentials with their checks in words, and skills on the holder's own word.

use knackmesh_protocol::skill::Level;
use maud::{Markup, html};

use super::{
    dates,
    parts::{self, Names},
    recognising,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
    working,
};
use crate::api::{CredentialRow, Error, Exit, ProfileOrder, SkillRow};

/// Credentials on one screen.
const AT_ONCE: usize = 50;

pub(crate) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let skip = asked.get("from").parse().unwrap_or(0);
    let wallet = site.client().wallet();
    let rows = wallet.credentials_page(Vec::new(), skip, Some(AT_ONCE)).await?;
    let profile = wallet.profile(ProfileOrder::default()).await?;
    let names = Names::read(site).await?;
    let one = |row: &CredentialRow| {
        let (verdict, is_due) = parts::verdict(language, &row.checks, row.valid_until);
        (is_due, credential(language, row, &names, &verdict))
    };
    let (due, sound): (Vec<_>, Vec<_>) = rows.iter().map(one).partition(|(is_due, _)| *is_due);
    let title = language.say("menu-badges");
    let body = html! {
        div.row-head {
            div.head { h1 { (title) } p { (language.say("badges-yours")) } }
            a.button.main-action href="/badges/add" { (language.say("badges-add")) }
        }
        @if rows.is_empty() && skip == 0 {
            div.empty {
                h2 { (language.say("badges-none")) }
                p { (language.say("badges-none-why")) }
                a.button href="/badges/add" { (language.say("badges-add")) }
            }
        }
        @for (name, list) in [("badges-due", due), ("badges-sound", sound)] {
            @if !list.is_empty() {
                section { h2 { (language.say(name)) } ul.list { @for (_, credential) in &list { (credential) } } }
            }
        }
        @if rows.len() == AT_ONCE { p { a.button href={ "/badges?from=" (skip + AT_ONCE) } { (language.say("badges-more")) } } }
        (word(language, &profile.claims))
        (working::show(language, &profile.terms))
    };
    Screen::of(title, "/badges", body)
}

fn credential(language: Language, row: &CredentialRow, names: &Names, verdict: &Markup) -> Markup {
    let title = &row.checks.credential;
    let by = names.of(language, &row.checks.issuer);
    html! {
        li.panel {
            div.row-head { h3 { (title) } (verdict) }
            p {
                @match row.valid_from {
                    Some(from) => { (language.with("badge-by-on", [("who", by.into()), ("day", dates::day(language, from).into())])) }
                    None => { (language.with("badge-by", [("who", by.into())])) }
                }
            }
            (skills(language, &row.skills))
            details {
                summary { (language.say("six-checks")) span.quiet { ": " (title) } }
                (parts::checks(language, &row.checks, true, row.valid_until))
                (recognising::offer(language, &row.checks))
                details {
                    summary { (language.say("specialists")) }
                    p.raw {
                        (row.checks.format) "\nid      " (row.checks.id) "\nissuer  " (row.checks.issuer)
                        @for skill in &row.skills { "\nskill   " (skill.skill.as_str()) }
                        @for reason in &row.checks.reasons { "\n" (reason.check) ": " (reason.reason) }
                    }
                }
            }
            details {
                summary { (language.say("badge-remove")) span.quiet { ": " (title) } }
                form.flow method="post" action="/badges/remove" {
                    p { (language.say("badge-remove-why")) }
                    button.slim.grave name="id" value=(row.checks.id) { (language.say("badge-remove-now")) }
                }
            }
        }
    }
}

/// Skills that are stated, with their levels.
pub(crate) fn skills(language: Language, skills: &[SkillRow]) -> Markup {
    html! {
        @if !skills.is_empty() {
            ul.skills {
                @for skill in skills {
                    li {
                        (skill.label)
                        @if let Some(level) = skill.shown_level() { " " small { "(" (parts::level(language, level)) ")" } }
                        @if skill.evidence { " " small { "(" (language.say("by-work")) ")" } }
                    }
                }
            }
        }
    }
}

fn word(language: Language, claims: &[SkillRow]) -> Markup {
    html! {
        section #word {
            h2 { (language.say("word")) }
            p.soft { (language.say("word-why")) }
            div.panel {
                @if !claims.is_empty() {
                    form method="post" action="/badges/claim" {
                        ul.wanted {
                            @for claim in claims {
                                li {
                                    span { (claim.label) @if let Some(level) = claim.shown_level() { " " small { "(" (parts::level(language, level)) ")" } } }
                                    button.slim.as-link name="drop" value=(claim.skill.as_str()) {
                                        (language.say("remove")) span.quiet { " " (claim.label) }
                                    }
                                }
                            }
                        }
                    }
                }
                form.line.three method="post" action="/badges/claim" {
                    div.field {
                        label for="skill" { (language.say("word-add")) }
                        input #skill name="skill" required data-suggest="/suggest?people=1" autocomplete="off";
                    }
                    div.field {
                        label for="level" { (language.say("word-level")) }
                        select #level name="level" { (parts::levels(language, 3)) }
                    }
                    button { (language.say("add")) }
                }
            }
        }
    }
}

/// Adds skills on the holder's own word, or drops some.
pub(crate) async fn claim(site: &Site, sent: &Sent) -> Outcome {
    let mut claim = Vec::new();
    for skill in sent.all("skill").filter(|skill| !skill.is_empty()) {
        // A form with several skills names the level of each.
        let level = match sent.get(&format!("level:{skill}")) {
            "" => sent.get("level"),
            level => level,
        };
        let level = level.parse::<u8>().ok().and_then(|number| Level::try_from(number).ok());
        let wrong = || Error::new(Exit::Usage, "a level is a number from 1 to 5", "choose one of the list");
        claim.push((skill.to_owned(), level.ok_or_else(wrong)?));
    }
    let drop = sent.all("drop").map(str::to_owned).collect();
    site.client().wallet().profile(ProfileOrder { terms: None, claim, drop }).await?;
    Ok(Answer::Go("/badges#word".to_owned()))
}

pub(crate) async fn remove(site: &Site, sent: &Sent) -> Outcome {
    site.client().wallet().forget(vec![sent.get("id").to_owned()]).await?;
    Ok(Answer::Go("/badges".to_owned()))
}
