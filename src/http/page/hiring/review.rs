//! "Is this right?" for an advert: what was read from which line, and the questions about the rest. Nothing is saved
//! before it. The reading has an address, for Back and for reloading, and travels in the form, which so outlasts a restart.

use std::sync::OnceLock;

use maud::{Markup, html};

use super::{
    JOBS, editing, facts,
    form::Form,
    labels::Labels,
    saved,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, Exit},
    client::{
        hiring::JobDraft,
        jobs::{Advert, AdvertAnswer, Doubt, Input},
    },
};

/// Characters of a line that are quoted beside a field.
const QUOTE_CHARS: usize = 120;

/// Reads an advert, even one that names nothing: the review asks for its occupation.
pub(super) async fn read(site: &Site, advert: Input) -> Result<JobDraft, Error> {
    site.work(move |site| site.client().jobs().read_advert_as(&advert, None, site.vocabulary()))
        .await?
        .map(JobDraft::new)
}

/// An advert that was read.
#[derive(Debug)]
pub(crate) struct Reading {
    draft: JobDraft,
    /// The job that was saved from it.
    job: OnceLock<u64>,
}

pub(super) fn begin(site: &Site, draft: JobDraft) -> Outcome {
    let number = site.tables().new_number();
    site.tables().adverts.put(number, Reading { draft, job: OnceLock::new() });
    Ok(Answer::Go(format!("/hire/review?number={number}")))
}

pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let Some(reading) = asked.parsed("number")?.and_then(|number| site.tables().adverts.find(number)) else {
        let mut form = Form::new(language);
        form.fault("advert", language.say("hire-review-gone"));
        return saved::new_job(site, &form).await;
    };
    if let Some(job) = reading.job.get() {
        let title = language.say("hire-review-saved");
        let body = html! {
            div.head { h1 { (title) } p { (reading.draft.advert.title) } }
            p.actions {
                a.button.main-action href={ "/hire/" (job) } { (language.say("hire-review-open")) }
                a.button href={ "/hire/" (job) "/edit" } { (language.say("hire-edit")) }
            }
        };
        return Screen::of(title, JOBS, body);
    }
    let mut form = editing::filled(site, language, &reading.draft);
    form.sent.set("number", asked.get("number"));
    screen(site, &form, &reading.draft.advert)
}

pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    let read: Advert = serde_json::from_str(form.sent.get("reading")).map_err(|_| damaged())?;
    let draft = editing::edited(site, &mut form, &read);
    if !form.has_faults() {
        match site.client().hiring().save(draft).await {
            Ok(job) => {
                let number = form.sent.get("number").parse().ok();
                if let Some(reading) = number.and_then(|number| site.tables().adverts.find(number)) {
                    reading.job.get_or_init(|| job.number);
                }
                let career = read.career.filter(|_| !form.sent.get("career").is_empty());
                let filter = career.map(|stage| format!("?career={stage}")).unwrap_or_default();
                return Ok(Answer::Go(format!("/hire/{}{filter}", job.number)));
            }
            Err(error) => form.error("", &error),
        }
    }
    screen(site, &form, &read)
}

fn damaged() -> Error {
    Error::new(Exit::Usage, "the form is incomplete", "paste the advert again")
}

fn screen(site: &Site, form: &Form, advert: &Advert) -> Outcome {
    let language = form.language;
    let title = language.say("hire-review");
    let body = html! {
        div.head { h1 { (title) } p { (language.with("hire-review-how", [("n", advert.questions.len().into())])) } }
        (form.summary())
        div.split.even {
            form.flow method="post" action="/hire/review" data-draft {
                (questions(site, form, advert))
                (editing::fields(form, advert))
                @if advert.career.is_some() {
                    label.pick {
                        input type="checkbox" name="career" value="yes" checked[!form.sent.get("career").is_empty()];
                        (language.say("hire-review-beginners"))
                    }
                }
                input type="hidden" name="number" value=(form.sent.get("number"));
                input type="hidden" name="reading" value=(serde_json::to_string(advert).map_err(|_| damaged())?);
                p.actions {
                    button.main-action { (language.say("hire-find-matches")) }
                    a href="/hire/new" data-cancel { (language.say("hire-cancel")) }
                }
            }
            @if !advert.text.is_empty() { (lines(site, language, advert)) }
        }
    };
    Screen::with_form(title, JOBS, form, body)
}

/// The advert, with what each line was read as.
fn lines(site: &Site, language: Language, advert: &Advert) -> Markup {
    let (sources, labels) = (&advert.sources, Labels::new(site, language));
    let facts = [
        (sources.title, "hire-title"),
        (sources.town, "places-town"),
        (sources.pay, "hire-pay"),
        (sources.hours, "places-hours"),
        (sources.mode, "announce-modes"),
        (sources.closes, "hire-closes"),
    ];
    let mut marks: Vec<(Option<usize>, String)> = facts.map(|(line, name)| (line, language.say(name))).into();
    for (name, needs) in [("hire-required", &advert.required), ("hire-preferred", &advert.preferred)] {
        let mark = |skill| {
            (sources.skills.get(skill).copied(), format!("{}: {}", language.say(name), labels.of(skill)))
        };
        marks.extend(needs.iter().map(|need| mark(need.skill())));
    }
    let asked = advert.questions.iter().zip(1_usize..);
    marks.extend(asked.map(|(one, n)| (one.line, language.with("hire-review-question", [("n", n.into())]))));
    html! {
        section.panel aria-labelledby="advert-lines" {
            h2 #advert-lines { (language.say("hire-advert")) }
            ol.advert-lines {
                @for (text, number) in advert.text.lines().zip(1_usize..).filter(|(text, _)| !text.trim().is_empty()) {
                    @let read: Vec<&str> = marks.iter().filter(|(line, _)| *line == Some(number)).map(|(_, mark)| mark.as_str()).collect();
                    li.read[!read.is_empty()] value=(number) { (text) @if !read.is_empty() { small { (read.join(" · ")) } } }
                }
            }
        }
    }
}

/// The line that a value was read from.
pub(super) fn source(language: Language, advert: &Advert, line: Option<usize>) -> Markup {
    html! {
        @if let Some((number, text)) = line.and_then(|number| Some((number, advert.line(number)?))) {
            @let end = text.char_indices().nth(QUOTE_CHARS).map(|(end, _)| end);
            p.hint {
                (language.with("hire-review-line", [("n", number.into())])) " "
                q { (text[..end.unwrap_or(text.len())]) @if end.is_some() { "…" } }
            }
        }
    }
}

/// The questions, none answered beforehand.
pub(super) fn questions(site: &Site, form: &Form, advert: &Advert) -> Markup {
    let language = form.language;
    html! {
        @for (question, number) in advert.questions.iter().zip(1_usize..) {
            @let name = format!("answer-{number}");
            fieldset.note.care {
                legend.label { (number) ". " (language.say(&format!("doubt-{}", question.doubt.as_str()))) }
                (source(language, advert, question.line))
                @for (at, answer) in question.answers.iter().enumerate() {
                    label.pick {
                        input type="radio" name=(name) value=(at) checked[form.sent.get(&name) == at.to_string()];
                        (facts::answer_text(answer, Labels::new(site, language), language))
                    }
                }
                @if !question.answers.is_empty() {
                    label.pick { input type="radio" name=(name) value="none"; (language.say("doubt-none")) }
                }
                p.hint { (language.say(unanswered(question.doubt, advert))) }
            }
        }
    }
}

/// The name of the sentence on what happens without an answer.
fn unanswered(doubt: Doubt, advert: &Advert) -> &'static str {
    match doubt {
        Doubt::Town => "doubt-town-unanswered",
        Doubt::Occupation => "doubt-occupation-unanswered",
        _ if doubt.is_about_pay() && advert.pay_wording.is_some() => "doubt-pay-unanswered",
        _ => "doubt-unanswered",
    }
}

/// The answers that were chosen.
pub(super) fn answers(form: &Form, advert: &Advert) -> Vec<AdvertAnswer> {
    let chosen = advert.questions.iter().zip(1_usize..).filter_map(|(question, number)| {
        question.answers.get(form.sent.get(&format!("answer-{number}")).parse::<usize>().ok()?)
    });
    chosen.cloned().collect()
}
