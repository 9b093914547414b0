//! The students who have enrolled in a school's courses, and the form on which their results are recorded.

use knackmesh_protocol::id::Id;
use maud::{Markup, html};

use super::{
    certificates::PLACE,
    dates,
    form::Form,
    labels::Labels,
    mailing, parts,
    question::Question,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::api::{
    Error,
    issuer::{CountOpenEnrolments, ListEnrolledClasses},
    jobs::enrolments::{EnrolledClass, Student},
};

/// Students of one course that are shown at once. The others follow as these get their results.
const SHOWN: usize = 200;

/// For the screens of certificates and courses.
pub(crate) async fn reminder(site: &Site, language: Language) -> Result<Markup, Error> {
    let open = site.client().call(CountOpenEnrolments {}).await?;
    Ok(html! {
        @if open > 0 {
            p.note { (language.with("results-waiting", [("n", open.into())])) " " a href="/results" { (language.say("results-title")) } }
        }
    })
}

pub(super) async fn show(site: &Site, form: Form) -> Outcome {
    let (language, classes) = (form.language, site.client().call(ListEnrolledClasses {}).await?);
    let title = language.say("results-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("results-how")) } }
        (form.summary())
        @if let Ok(n) = form.sent.get("issued").parse::<usize>() {
            p.note role="status" { (language.with("results-issued", [("n", n.into())])) " " a href="/recipients" { (language.say("nav-recipients")) } }
        }
        @if !form.sent.get("unsent").is_empty() { p.note.care { (language.say("results-unsent")) } }
        @if let Ok(n) = form.sent.get("failed").parse::<usize>() { p.note role="status" { (language.with("results-recorded", [("n", n.into())])) } }
        @if classes.is_empty() { div.empty { h2 { (language.say("results-none")) } } }
        @for (at, one) in classes.iter().enumerate() { (class(site, &form, one, at == 0)) }
    };
    Screen::with_form(title, PLACE, &form, body)
}

fn class(site: &Site, form: &Form, class: &EnrolledClass, is_first: bool) -> Markup {
    let (language, labels, certificate) =
        (form.language, Labels::new(site, form.language), &class.certificate);
    let name = |skill: &String| match (skill.strip_prefix("credential:"), skill.parse()) {
        (None, Ok(id)) => labels.of(&id),
        (name, _) => name.unwrap_or(skill).to_owned(),
    };
    let skills = certificate.skills.iter().map(name).collect::<Vec<_>>().join(", ");
    let (id, level) = (class.id.to_string(), parts::level(language, certificate.level));
    html! {
        form.panel.flow method="post" action="/results" enctype="multipart/form-data" aria-labelledby={ "class-" (id) } {
            div.row-head {
                h2 id={ "class-" (id) } { (certificate.title) }
                a href={ "/results?all=" (id) "#class-" (id) } { (language.say("results-all")) }
            }
            p.soft { (language.with("results-states", [("skills", skills.into()), ("level", level.into())])) }
            (shown(language, class.students.iter().take(SHOWN).map(|one| (one.id, true))))
            @for student in class.students.iter().take(SHOWN) {
                label.pick {
                    input type="checkbox" name="student" value=(student.id) checked[form.sent.get("all") == id || form.sent.all("student").any(|one| one == student.id.to_string())];
                    span { b { (student.name) } " " small.soft { (student.email) " " (dates::day(language, student.enrolled)) } @if student.is_duplicate { " " (parts::tag("care", &language.say("results-duplicate"))) } }
                }
            }
            @if class.students.len() > SHOWN { p.hint { (language.with("results-more", [("n", (class.students.len() - SHOWN).into())])) } }
            div.actions {
                button.main-action[is_first] name="result" value="passed" { (language.say("results-passed")) }
                button name="result" value="failed" { (language.say("results-failed")) }
            }
        }
    }
}

/// Whether each student waits for her result.
fn shown(language: Language, students: impl Iterator<Item = (Id, bool)>) -> Shown {
    let now = language.say("results-now-decided");
    students.fold(Shown::new(), |shown, (id, waits)| shown.fact(id, &waits, now.clone())).part()
}

/// A result cannot be taken back. Those who passed also get the usual e-mail, if the school can send it: they may not open Knack
/// otherwise.
pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    let (issuer, language, result) =
        (site.client().issuer(), form.language, form.sent.get("result").to_owned());
    let chosen: Vec<Id> = form.sent.all("student").filter_map(|id| id.parse().ok()).collect();
    let classes = site.client().call(ListEnrolledClasses {}).await?;
    let waiting = classes.iter().flat_map(|class| &class.students).filter(|one| chosen.contains(&one.id));
    let waiting: Vec<&Student> = waiting.collect();
    let students: Vec<Id> = waiting.iter().map(|one| one.id).collect();
    form.check(&shown(language, chosen.iter().map(|id| (*id, students.contains(id)))));
    if !form.has_faults() && (students.is_empty() || !["passed", "failed"].contains(&result.as_str())) {
        form.fault("", language.say("results-select"));
    }
    if form.has_faults() {
        return show(site, form).await;
    }
    let [title, what, button] = match result.as_str() {
        "failed" => ["results-sure", "results-sure-why", "results-failed"],
        _ => ["results-pass-sure", "results-pass-sure-why", "results-passed"],
    }
    .map(|id| language.say(id));
    let names = Vec::from_iter(waiting.iter().map(|one| one.name.as_str())).join("\n");
    let question = Question::new(title, format!("{what}\n{names}"), button).back("/results");
    if let Some(asked) = question.ask(language, &form.sent, PLACE) {
        return asked;
    }
    let pickups = issuer.mark_results(&students, result == "passed").await?;
    if result == "failed" {
        return Ok(Answer::Go(format!("/results?failed={}", students.len())));
    }
    let has_relay = issuer.relay().await?.is_some();
    if has_relay {
        mailing::send(site, language, &pickups, false).await?;
    }
    Ok(Answer::Go(format!("/results?issued={}{}", pickups.len(), if has_relay { "" } else { "&unsent=1" })))
}
