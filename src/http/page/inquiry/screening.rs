//! Screening questions in a reply or an application, and their answers wherever these are shown.

use knackmesh_protocol::{limits::SCREENING_QUESTIONS_MAX, screening::Answer};
use maud::{Markup, html};

use super::{
    form::Form,
    words::{Language, Translate},
};

/// Each question with Yes, No and Skip. Nothing is chosen for her.
pub(crate) fn fields(form: &Form, questions: &[String]) -> Markup {
    let (language, earlier) = (form.language, read(form));
    html! {
        @if !questions.is_empty() { h3 { (language.say("screening-title")) } }
        @for (at, question) in questions.iter().enumerate() {
            @let chosen = earlier.iter().find(|one| one.question == *question).map_or("skip", word);
            fieldset.screening {
                legend { (question) }
                input type="hidden" name={ "question-" (at) } value=(question);
                @for value in ["yes", "no", "skip"] {
                    label.pick {
                        input type="radio" name={ "answer-" (at) } value=(value) checked[value == chosen];
                        (language.say(&format!("screening-{value}")))
                    }
                }
            }
        }
    }
}

/// The questions that she answered.
pub(super) fn read(form: &Form) -> Vec<Answer> {
    let answer = |at: usize| {
        let (question, said) =
            (form.sent.get(&format!("question-{at}")), form.sent.get(&format!("answer-{at}")));
        ["yes", "no"].contains(&said).then(|| Answer { question: question.to_owned(), yes: said == "yes" })
    };
    (0..SCREENING_QUESTIONS_MAX).filter_map(answer).collect()
}

/// "No: Can you work nights?"
pub(crate) fn sentence(language: Language, answer: &Answer) -> String {
    format!("{}: {}", language.say(&format!("screening-{}", word(answer))), answer.question)
}

pub(crate) fn answers(language: Language, answers: &[Answer]) -> Markup {
    html! {
        @if !answers.is_empty() {
            p.small.soft { (language.say("screening-answers")) }
            ul.answers { @for one in answers { li { (sentence(language, one)) } } }
        }
    }
}

fn word(answer: &Answer) -> &'static str {
    if answer.yes { "yes" } else { "no" }
}
