//! An employer's draft of a job: read from a text, struck out and added to, announced. The draft travels in its form.

use knackmesh_protocol::{
    role::excluding,
    skill::{Level, Tier},
    text::shown,
    vocabulary::Vocabulary,
};
use maud::{Markup, html};

use super::{
    announcing::{self, PLACE, damaged},
    frame, growing, matches, parts,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
    working,
};
use crate::{
    api::Error,
    client::jobs::{NeedLine, RoleFile},
};

/// The first draft: of a file rather than of a text, and of a text rather than of an occupation.
pub(crate) async fn draft(site: &Site, language: Language, sent: Sent) -> Outcome {
    let (_, noted) = site.work(move |site| growing::roles(site, &sent)).await??.pop().ok_or_else(damaged)?;
    show(site, language, &noted.role, &noted.notes, &Sent::default(), None)
}

/// Takes what was changed, and announces if that was said.
pub(crate) async fn change(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut role: RoleFile = serde_json::from_str(sent.get("draft")).map_err(|_| damaged())?;
    // Nothing is announced before its employer has read the warning, and which skill a typed name means.
    let is_warned = excluding(sent.get("title")).is_none() || role.title == sent.get("title");
    let is_final = sent.get("what") == "announce" && is_warned && sent.get("skill").is_empty();
    let mut done = edit(&mut role, &sent, site.vocabulary());
    if is_final && done.is_ok() {
        done = announce(site, &role, &sent).await;
    }
    match done {
        Ok(()) if is_final => Ok(Answer::Go(PLACE.to_owned())),
        done => show(site, language, &role, &[], &sent, done.err()),
    }
}

async fn announce(site: &Site, role: &RoleFile, sent: &Sent) -> Result<(), Error> {
    let here = |refusal| Error { hint: "change the draft below".to_owned(), ..Error::from(refusal) };
    let role = role.role(site.vocabulary()).map_err(here)?;
    site.client().jobs().post_job(role, announcing::lease_ms(sent)?).await.map(drop)
}

/// What can be refused comes last, so that all else is kept.
fn edit(role: &mut RoleFile, sent: &Sent, vocabulary: &Vocabulary) -> Result<(), Error> {
    let level = |name: &str| Level::try_from(sent.get(name).parse::<u8>().ok()?).ok();
    role.title = sent.get("title").to_owned();
    role.apply = Some(sent.get("apply").to_owned()).filter(|page| !page.is_empty());
    let lines: Vec<NeedLine> = role.must.drain(..).chain(role.nice.drain(..)).collect();
    for (at, mut line) in lines.into_iter().enumerate() {
        line.level = level(&format!("level-{at}")).unwrap_or(line.level);
        line.tier = match (sent.get(&format!("proof-{at}")), line.tier) {
            ("", _) => Tier::Claimed,
            (_, Tier::Claimed) => Tier::Issuer,
            (_, tier) => tier,
        };
        match sent.get(&format!("need-{at}")) {
            "must" => role.must.push(line),
            "nice" => role.nice.push(line),
            _ => {}
        }
    }
    role.terms = working::terms(sent)?;
    if !sent.get("skill").is_empty() {
        let line = NeedLine::named(sent.get("skill"), level("level").ok_or_else(damaged)?, vocabulary)?;
        for list in [&mut role.must, &mut role.nice] {
            list.retain(|known| known.skill != line.skill);
        }
        role.must.push(line);
    }
    Ok(())
}

fn show(
    site: &Site,
    language: Language,
    role: &RoleFile,
    notes: &[String],
    sent: &Sent,
    fault: Option<Error>,
) -> Outcome {
    let title = language.say("announce-new-job");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("announce-draft")) } }
        @if let Some(refusal) = &fault { (frame::fault(language, refusal)) }
        (growing::notes(language, notes))
        form.shown method="post" action="/announce/job" {
            h2 { (language.say("announce-shown")) }
            div.flow {
                div.field { label for="title" { (language.say("hire-title")) } input #title name="title" value=(role.title) required; }
                @if let Some(word) = excluding(&role.title) {
                    p.note.care role="alert" { (language.with("hire-excluding", [("word", word.into())])) }
                }
                ul.wanted {
                    @for (at, line) in role.must.iter().chain(&role.nice).enumerate() {
                        (need(language, at, line, at < role.must.len(), site.vocabulary()))
                    }
                }
                div.line.three {
                    div.field { label for="skill" { (language.say("word-add")) } input #skill name="skill" data-suggest="/suggest" autocomplete="off"; }
                    div.field { label for="level" { (language.say("word-level")) } select #level name="level" { (parts::levels(language, 3)) } }
                    button formnovalidate { (language.say("hire-change")) }
                }
                (working::fields(language, &role.terms))
                @if let Some(pay) = &role.pay { p { (matches::pay(language, pay)) } }
                @for issuer in &role.accepts { p { (language.say("hire-accepts")) " " code { (issuer) } } }
                div.line.two {
                    div.field {
                        label for="apply" { (language.say("hire-apply")) }
                        input #apply name="apply" type="url" value=[&role.apply] required pattern="https://.+" placeholder="https://";
                    }
                    (announcing::lease(language, sent))
                }
                input type="hidden" name="draft" value=(serde_json::to_string(role).map_err(|_| damaged())?);
                button.main-action name="what" value="announce" { (language.say("hire-announce")) }
            }
        }
    };
    Screen::of(title, PLACE, body)
}

fn need(language: Language, at: usize, line: &NeedLine, is_must: bool, vocabulary: &Vocabulary) -> Markup {
    let name = shown(&line.called(vocabulary));
    html! {
        li {
            span { (name) @if let Some(sentence) = &line.because { br; small.soft { (shown(sentence)) } } }
            span {
                select name={ "need-" (at) } aria-label={ (language.say("hire-need")) ": " (name) } {
                    option value="must" { (language.say("hire-must")) }
                    option value="nice" selected[!is_must] { (language.say("hire-nice")) }
                    option value="out" { (language.say("hire-out")) }
                }
            }
            span {
                @if line.has_level() {
                    select name={ "level-" (at) } aria-label={ (language.say("word-level")) " " (name) } { (parts::levels(language, line.level.get())) }
                }
            }
            label.pick {
                input type="checkbox" name={ "proof-" (at) } checked[line.tier > Tier::Claimed];
                (language.say("hire-proof")) span.quiet { ": " (name) }
            }
        }
    }
}
