//! "Which of these can you do?": in the first steps, under a job, and on its own screen with the earlier answers.

use knackmesh_protocol::{growth::has_levels, skill::SkillId, text::shown};
use maud::{Markup, html};

use super::{
    form::Form,
    labels::Labels,
    parts,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, jobs::ListHoldings},
    client::{
        jobs::checklist::{Question, SaveAnswers},
        readers::job_file::usual_level,
    },
};

pub(crate) const PLACE: &str = "/profile/checklist";

/// The checklist as a part of another form, which calls [`save`].
pub(super) async fn section(
    site: &Site,
    form: &Form,
    occupation: Option<&SkillId>,
    listed: &[SkillId],
) -> Result<Markup, Error> {
    let questions = site.client().jobs().checklist(occupation, listed, site.vocabulary()).await?;
    let (language, labels) = (form.language, Labels::new(site, form.language));
    Ok(html! {
        @if !questions.is_empty() {
            fieldset.checklist #can {
                legend.label { (language.say("checklist-title")) }
                p.hint { (language.say("checklist-how")) }
                (form.at("can"))
                @for question in &questions { (item(labels, question, is_ticked(&form.sent, question))) }
                label.pick {
                    input type="checkbox" name="can-none" value="yes" checked[!form.sent.get("can-none").is_empty()];
                    (language.say("checklist-none"))
                }
                (labels.pack_hint(questions.iter().filter(|one| one.wording.is_none()).map(|one| &one.skill)))
            }
        }
    })
}

pub(super) async fn save(site: &Site, form: &mut Form) {
    if let Some(answers) = read(&form.sent)
        && let Err(error) = site.client().call(answers.clone()).await
    {
        form.error("can", &error);
    }
}

/// The checklist as a form of its own, which returns to `back`.
pub(crate) fn form(labels: Labels<'_>, questions: &[Question], can_publish: bool, back: &str) -> Markup {
    let language = labels.language;
    html! {
        @if !questions.is_empty() {
            form.flow method="post" action=(PLACE) {
                input type="hidden" name="back" value=(back);
                fieldset.checklist {
                    legend.label { (language.say("checklist-title")) }
                    p.hint { (language.say("checklist-how")) }
                    @for question in questions { (item(labels, question, false)) }
                }
                p.actions {
                    (buttons(labels, can_publish))
                    button.as-link name="can-none" value="yes" { (language.say("checklist-none")) }
                }
            }
        }
    }
}

/// Whether one press may publish answers. A discreet profile is always reviewed first.
pub(crate) async fn can_publish(site: &Site) -> Result<bool, Error> {
    Ok(site.status().await?.published_until.is_some() && !site.client().privacy().is_discreet().await?)
}

pub(super) async fn show(site: &Site, asked: &Form) -> Outcome {
    let (language, jobs) = (asked.language, site.client().jobs());
    let questions = jobs.checklist(None, &[], site.vocabulary()).await?;
    let answers = jobs.answered().await?.answers(&site.client().call(ListHoldings {}).await?.0);
    let (can_publish, labels) = (can_publish(site).await?, Labels::new(site, language));
    let (title, back) =
        (language.say("checklist-screen"), asked.sent.local_path("back").unwrap_or("/profile"));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("checklist-what")) } }
        div.flow.narrow {
            @if !answers.is_empty() {
                form.flow #answers method="post" action=(PLACE) {
                    input type="hidden" name="back" value=(back);
                    input type="hidden" name="revised" value="yes";
                    fieldset.checklist {
                        legend.label { (language.say("checklist-answers")) }
                        @for (question, is_yes) in &answers { (item(labels, question, *is_yes)) }
                    }
                    p.actions { (buttons(labels, can_publish)) }
                }
            }
            (form(labels, &questions, can_publish, back))
            @if questions.is_empty() { p.soft { (language.say("checklist-nothing")) } }
        }
    };
    Screen::of(title, "/profile", body)
}

pub(super) async fn send(site: &Site, sent: &Sent) -> Outcome {
    let back = sent.local_path("back").unwrap_or("/profile");
    let Some(answers) = read(sent) else { return Ok(Answer::Go(back.to_owned())) };
    site.client().call(answers.clone()).await?;
    let publishes = !sent.get("publish").is_empty();
    if publishes && !site.client().publication().add_answers(&answers).await? {
        return Ok(Answer::Go("/others-see".to_owned()));
    }
    let separator = if back.contains('?') { '&' } else { '?' };
    let saved = if publishes { "published" } else { "yes" };
    Ok(Answer::Go(format!("{back}{separator}saved={saved}#requirements")))
}

/// For the screen that [`send`] returns to.
pub(crate) fn confirmation(language: Language, asked: &Sent) -> Markup {
    let name = match asked.get("saved") {
        "" => return Markup::default(),
        "published" => "checklist-published",
        _ => "checklist-saved",
    };
    html! { p role="status" { (parts::tag("good", &language.say(name))) } }
}

/// `None` for a checklist that was skipped.
fn read(sent: &Sent) -> Option<SaveAnswers> {
    let asked = sent.all("asked").filter_map(|text| serde_json::from_str::<Question>(text).ok());
    let (yes, no): (Vec<_>, Vec<_>) = asked.partition(|question| is_ticked(sent, question));
    let drops_claims = !sent.get("revised").is_empty();
    let is_answered = !yes.is_empty() || drops_claims || !sent.get("can-none").is_empty();
    is_answered.then_some(SaveAnswers { yes, no, drops_claims })
}

fn is_ticked(sent: &Sent, question: &Question) -> bool {
    sent.all("can").any(|skill| skill == question.skill.as_str())
}

/// A stranger wrote the wording, so the name that a tick puts into the profile is always visible too.
fn item(labels: Labels<'_>, question: &Question, is_ticked: bool) -> Markup {
    let (language, name) = (labels.language, labels.of(&question.skill));
    // `Java (computer programming)` says all that `Java` does.
    let is_qualified = |text: &String| name.to_lowercase().starts_with(&format!("{} (", text.to_lowercase()));
    let text = question
        .wording
        .as_deref()
        .map(shown)
        .filter(|text| !is_qualified(text))
        .unwrap_or_else(|| name.clone());
    let notes = [
        (!text.to_lowercase().contains(&name.to_lowercase())).then_some(name),
        (question.level > usual_level()).then(|| parts::level(language, question.level)),
        (!has_levels(&question.skill)).then(|| language.say("checklist-licence")),
    ];
    let notes = Vec::from_iter(notes.into_iter().flatten()).join(", ");
    html! {
        input type="hidden" name="asked" value=(serde_json::to_string(question).unwrap_or_default());
        label.pick {
            input type="checkbox" name="can" value=(question.skill) checked[is_ticked];
            span { (text) @if !notes.is_empty() { " " small.soft { "(" (notes) ")" } } }
        }
    }
}

fn buttons(labels: Labels<'_>, can_publish: bool) -> Markup {
    html! {
        @if can_publish {
            button name="publish" value="yes" { (labels.language.say("checklist-publish")) }
            button.as-link { (labels.language.say("checklist-save-only")) }
        } @else {
            button { (labels.language.say("checklist-save")) }
        }
    }
}
