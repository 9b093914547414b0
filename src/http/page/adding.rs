//! Files that are dropped onto the page: credentials are kept, a curriculum's skills are offered, and each says what became of it.

use knackmesh_protocol::{
    credential::{
        cv::{self, Review},
        import::Form,
    },
    extraction::{Merged, SHOWN},
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    skill::{Level, SkillId},
};
use maud::{Markup, html};

use super::{
    badges::skills,
    parts::{self, Names, icon, tag},
    sent::{Sent, Upload},
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{Error, Exit, ImportOrder, ImportedRow, ProfileOrder, Reply, Request},
    client::mismatch,
    files::{
        self,
        pieces::{self, Piece},
    },
};

/// What became of a file, or of a thing in it.
enum Became {
    Added(Box<ImportedRow>),
    Claims(Review),
    Refused(Error),
    PassedOver(Vec<String>),
}

/// What a file holds, before the node is asked.
enum Held {
    Piece(Piece),
    Claims(String, Review),
    Refused(String, Error),
    PassedOver(String, Vec<String>),
}

pub(super) async fn show(site: &Site, language: Language) -> Outcome {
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

pub(super) async fn add(site: &Site, language: Language, sent: Sent) -> Outcome {
    let held = site
        .work(move |site| sent.files.iter().flat_map(|file| open(site, file)).collect::<Vec<_>>())
        .await?;
    let mut rows = Vec::new();
    for held in held {
        rows.push(match held {
            Held::Piece(piece) => {
                let order = ImportOrder { name: piece.name.clone(), text: piece.text, email: None };
                let became = match site.ask(Request::Import(order)).await {
                    Ok(Reply::Imported(row)) => Became::Added(row),
                    Ok(_) => Became::Refused(mismatch()),
                    Err(refusal) => Became::Refused(refusal),
                };
                (piece.name, became)
            }
            Held::PassedOver(name, parts) => (name, Became::PassedOver(parts)),
            Held::Claims(name, review) => (name, Became::Claims(review)),
            Held::Refused(name, refusal) => (name, Became::Refused(refusal)),
        });
    }
    let files = rows.iter().filter(|(_, became)| !matches!(became, Became::PassedOver(_))).count();
    let names = Names::read(site).await?;
    let became = html! {
        section aria-labelledby="became" {
            h2 #became { (language.with("became", [("files", files.into())])) }
            @if rows.is_empty() { p { (language.say("became-nothing")) } }
            ul.panel.ruled-list { @for (name, became) in &rows { li { (row(site, language, name, became, &names)) } } }
        }
    };
    draw(site, language, &became).await
}

fn open(site: &Site, file: &Upload) -> Vec<Held> {
    let refused = |name: &str, message: String, hint: &str| {
        Held::Refused(name.to_owned(), Error::new(Exit::NotVerified, message, hint))
    };
    let found = match files::open(&file.bytes) {
        Ok(found) => found,
        Err(e) => return vec![refused(&file.name, pieces::reason(&e), pieces::advice(&e))],
    };
    let mut held = Vec::new();
    for part in found.parts {
        let name = part.name(&file.name);
        let opened = match part.opened {
            Ok(opened) => opened,
            Err(e) => {
                held.push(refused(&name, pieces::reason(&e), pieces::advice(&e)));
                continue;
            }
        };
        if let Form::Curriculum(format) = opened.form {
            held.push(match cv::review(format, &opened.text, site.vocabulary()) {
                Ok(review) => Held::Claims(name, review),
                Err(e) => refused(&name, e.to_string(), "export the curriculum again"),
            });
            continue;
        }
        let (pieces, unread) = pieces::pieces(&name, opened);
        held.extend(pieces.into_iter().map(Held::Piece));
        held.extend(unread.into_iter().map(|unread| refused(&name, unread.reason, unread.hint)));
    }
    if !found.passed_over.is_empty() {
        held.push(Held::PassedOver(file.name.clone(), found.passed_over));
    }
    held
}

fn row(site: &Site, language: Language, name: &str, became: &Became, names: &Names) -> Markup {
    match became {
        Became::Added(row) => {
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
        Became::Claims(review) => {
            let curriculum = &review.curriculum;
            let known = curriculum.skills.iter().filter_map(|claim| {
                let skill = claim.skill.as_ref()?;
                let sentence = review.sentences.get(skill).unwrap_or(&claim.name);
                Some(Offered { skill, label: site.vocabulary().label(skill), level: claim.level, sentence })
            });
            let (known, unknown): (Vec<_>, Vec<&str>) = (
                known.collect(),
                curriculum
                    .skills
                    .iter()
                    .filter(|claim| claim.skill.is_none())
                    .map(|claim| claim.name.as_str())
                    .chain(review.unread.iter().map(String::as_str))
                    .collect(),
            );
            html! {
                div.row-head { h3 { (name) } (tag("care", &language.say("your-turn"))) }
                @if known.is_empty() { p { (language.say("claims-none")) } } @else { (offer(language, "claims-cv", &known)) }
                @if review.language != "en" { p.hint { (language.say("claims-language")) } }
                @if curriculum.is_cut { p.hint { (language.say("claims-cut")) } }
                @if !unknown.is_empty() { p.hint { (language.with("claims-unknown", [("names", unknown.join(", ").into())])) } }
            }
        }
        Became::PassedOver(parts) => html! {
            div.row-head { h3 { (name) } (tag("care", &language.say("passed-over"))) }
            p lang="en" { (parts.join(", ")) }
        },
        Became::Refused(refusal) => html! {
            div.row-head { h3 { (name) } (tag("bad", &language.say("not-added"))) }
            p lang="en" { (refusal.message.trim_start_matches(name).trim_start_matches(": ")) }
            p lang="en" { (refusal.hint) }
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
pub(super) async fn confirm(site: &Site, sent: &Sent) -> Outcome {
    let ticked = sent.all("skill").map(|skill| {
        let level = match sent.get(&format!("level:{skill}")) {
            "" => None,
            level => Some(Level::try_from(level.parse::<u8>().ok()?).ok()?),
        };
        Some((skill.parse().ok()?, level))
    });
    let wrong = || Error::new(Exit::Usage, "a skill or a level is not valid", "choose from the list");
    let ticked: Vec<_> = ticked.collect::<Option<_>>().ok_or_else(wrong)?;
    let Reply::Profile(profile) = site.ask(Request::Profile(ProfileOrder::default())).await? else {
        return Err(mismatch());
    };
    let (order, outcomes) = profile.import(&ticked);
    let excess = outcomes.iter().filter(|outcome| **outcome == Merged::NoRoom).count();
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
    site.ask(Request::Profile(order)).await?;
    Ok(Answer::Go("/badges#word".to_owned()))
}
