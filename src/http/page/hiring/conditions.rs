//! The requirements that were not compared: quoted above a job's list, and settled on a screen of their own.

use knackmesh_protocol::limits::{SCREENING_QUESTION_CHARS_MAX, SCREENING_QUESTIONS_MAX};
use maud::{Markup, html};

use super::{
    JOBS,
    form::Form,
    labels::{self, Labels, Wanted},
    requirements::{self, NearNames},
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, jobs::JobCondition},
    client::jobs::{Advert, ConditionDecision},
};

/// Lines that are quoted above the list before the others fold.
const QUOTED: usize = 3;

/// What the list leaves out. `job` is the saved job, if the visitor may change it.
pub(super) fn uncompared(language: Language, advert: &Advert, job: Option<u64>) -> Markup {
    let conditions = advert.conditions();
    let with = |decision| {
        Vec::from_iter(conditions.iter().filter(|one| one.decision == decision).map(|one| one.text.as_str()))
    };
    let (open, asked) = (with(ConditionDecision::Open), with(ConditionDecision::Interview));
    let screened = Vec::from_iter(conditions.iter().filter_map(|one| one.question.as_deref()));
    let quotes = |texts: &[&str]| html! { @for (at, text) in texts.iter().enumerate() { @if at > 0 { " · " } q { (text) } } };
    let (first, others) = open.split_at(open.len().min(QUOTED));
    html! {
        @if let Some(number) = job.filter(|_| advert.occupation.is_none() && !advert.text.is_empty()) {
            p.note.care { (language.say("doubt-occupation")) " " a href={ "/hire/" (number) "/edit" } { (language.say("settle-occupation")) } }
        }
        @if !conditions.is_empty() {
            div.small #uncompared {
                p {
                    @if !open.is_empty() { b { (language.say("settle-uncompared")) ": " } (quotes(first)) " " }
                    @if !asked.is_empty() { b { (language.say("settle-interview")) ": " } (quotes(&asked)) " " }
                    @if !screened.is_empty() { b { (language.say("settle-ask")) ": " } (quotes(&screened)) " " }
                    @if let Some(number) = job { a href={ "/hire/" (number) "/requirements" } { (language.say("settle-title")) } }
                }
                @if !others.is_empty() {
                    details { summary { (language.with("settle-more", [("n", others.len().into())])) } p { (quotes(others)) } }
                }
            }
        }
    }
}

fn decided(language: Language, one: &JobCondition) -> Shown {
    let now = language.with("settle-now-changed", [("text", one.text.as_str().into())]);
    Shown::new().fact(&one.text, &(one.decision.as_str(), &one.skills, &one.question), now)
}

/// The field of a question for applicants, which starts with the words `offered`.
fn question(form: &Form, field: &str, offered: &str) -> Markup {
    let typed = Some(form.sent.get(field)).filter(|typed| !typed.is_empty());
    let is_faulty = form.is_faulty(field);
    let described = if is_faulty { format!("{field}-fault {field}-hint") } else { format!("{field}-hint") };
    html! {
        div.field {
            label for=(field) { (form.language.say("settle-question")) }
            span.hint id={ (field) "-hint" } { (form.language.say("settle-question-topics")) }
            (form.at(field))
            input id=(field) name=(field) value=(typed.unwrap_or(offered)) maxlength=(SCREENING_QUESTION_CHARS_MAX)
                aria-invalid=[is_faulty.then_some("true")] aria-describedby=(described);
        }
    }
}

pub(super) async fn show(site: &Site, number: u64, mut form: Form) -> Outcome {
    let (language, labels) = (form.language, Labels::new(site, form.language));
    let advert = site.client().hiring().draft(number).await?.advert;
    let title = language.say("settle-title");
    for (at, one) in advert.conditions().iter().enumerate() {
        let field = format!("skill-{at}");
        if form.sent.all(&field).next().is_none() {
            form.sent.set(&field, one.offer());
        }
    }
    let form = &form;
    let has_room = advert.screening_questions().len() < SCREENING_QUESTIONS_MAX;
    let button = |decision: ConditionDecision| {
        html! { button name="decision" value=(decision.as_str()) { (language.say(&format!("settle-{}", decision.as_str()))) } }
    };
    let deciding = |at: usize, one: &JobCondition, controls: Markup| {
        html! {
            form.flow method="post" action={ "/hire/" (number) "/requirements" } {
                (controls)
                input type="hidden" name="text" value=(one.text);
                (decided(language, one))
                input type="hidden" name="at" value=(at);
            }
        }
    };
    let body = html! {
        div.head { h1 { (title) } p { (language.say("settle-how")) } }
        (form.summary())
        @for (at, one) in advert.conditions().iter().enumerate() {
            @let (skill, field) = (format!("skill-{at}"), format!("question-{at}"));
            div.job-form id={ "condition-" (at) } {
                fieldset.panel {
                    legend.label { q { (one.text) } }
                    @let compared = Vec::from_iter(advert.required.iter().filter_map(|need| advert.wording(need)).filter(|words| one.text.contains(words)));
                    @if !compared.is_empty() && one.skills.is_empty() { p.soft { (language.say("settle-compared")) ": " (compared.join(", ")) } }
                    @if one.decision == ConditionDecision::Open {
                        (deciding(at, one, html! {
                            (labels::picker(form, &skill, "settle-skill", Wanted::Skill).hint(if one.names.is_empty() { "settle-skill-hint" } else { "settle-skill-offered" }))
                            p.actions { (button(ConditionDecision::Require)) (button(ConditionDecision::Interview)) (button(ConditionDecision::NotNeeded)) }
                        }))
                        // A form of its own, so that Enter in its field asks the question.
                        @let asking = |offered: &str| deciding(at, one, html! { (question(form, &field, offered)) p.actions { (button(ConditionDecision::Ask)) } });
                        @if !has_room || !one.may_be_asked() {
                            @if form.is_faulty(&field) { p id=(field) { (form.at(&field)) } }
                        } @else if one.is_offered() {
                            (asking(&one.text))
                        } @else {
                            details open[form.is_faulty(&field)] { summary { (language.say("settle-own-question")) } (asking("")) }
                        }
                    } @else {
                        (deciding(at, one, html! {
                            p.actions {
                                span {
                                    @if let Some(question) = &one.question { (language.say("settle-ask")) ": " q { (question) } }
                                    @else if one.skills.is_empty() { (language.say(&format!("settle-{}", one.decision.as_str()))) }
                                    @else { (language.say("hire-required")) ": " (Vec::from_iter(one.required().map(|skills| requirements::joined(language, labels, skills.iter()))).join(", ")) }
                                }
                                (button(ConditionDecision::Open))
                            }
                        }))
                    }
                }
            }
        }
        p.actions { a.button.main-action href={ "/hire/" (number) } { (language.say("desk-back")) } }
    };
    Screen::with_form(title, JOBS, form, body)
}

pub(super) async fn settle(site: &Site, number: u64, mut form: Form) -> Outcome {
    let others = [
        ConditionDecision::Open,
        ConditionDecision::Ask,
        ConditionDecision::Interview,
        ConditionDecision::NotNeeded,
    ];
    let decision = others.into_iter().find(|one| one.as_str() == form.sent.get("decision"));
    let at: usize = form.sent.get("at").parse().unwrap_or_default();
    let (field, labels, mut needs) = (format!("skill-{at}"), Labels::new(site, form.language), Vec::new());
    let advert = site.client().hiring().draft(number).await?.advert;
    let present = advert.conditions().into_iter().find(|one| one.text == form.sent.get("text"));
    form.check(&present.map(|one| decided(form.language, &one)).unwrap_or_default());
    if decision.is_none() {
        needs = requirements::read(&mut form, &field, labels, &advert, NearNames::TakesAsWords);
        if needs.is_empty() && !form.has_faults() {
            form.fault(&field, form.language.say("settle-skill-wrong"));
        }
    }
    if !form.has_faults() {
        let decision = decision.unwrap_or(ConditionDecision::Require);
        let (hiring, text) = (site.client().hiring(), form.sent.get("text"));
        let settled = match decision {
            ConditionDecision::Ask => {
                hiring.ask_applicants(number, text, form.sent.get(&format!("question-{at}"))).await
            }
            _ => hiring.settle_with(number, text, decision, needs).await,
        };
        match settled {
            Ok(_) => return Ok(Answer::Go(format!("/hire/{number}/requirements#condition-{at}"))),
            Err(error) => {
                let of_questions =
                    [Code::SCREENING_ABOUT_PERSON, Code::SCREENING_FULL, Code::SCREENING_INVALID];
                let field =
                    if of_questions.contains(&error.code) { format!("question-{at}") } else { String::new() };
                form.error(&field, &error);
            }
        }
    }
    show(site, number, form).await
}
