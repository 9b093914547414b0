//! The words by which a strict search finds her, on the preview and on My profile.
//!
//! A list may have more terms than a form has fields, so a tick marks what goes: `remove-word`, or `remove-words` for all.
//! `tool` is the tick of a name that waited. `cv-words` takes the words of the draft, and `asks-cv-words` counts them.

use knackmesh_protocol::wording::WordList;
use maud::{Markup, html};

use super::{
    editor,
    form::Form,
    wishes::pill,
    words::{Language, Translate},
};
use crate::{
    api::wallet::words::Declined,
    client::wallet::{
        draft::ProfileDraft,
        word_list::{ALL_WORDS, ListEdit},
    },
};

/// Offers the words of a draft, ticked unless she has declined them before.
pub(super) fn fill(form: &mut Form, declined: &Declined, draft: &ProfileDraft) {
    let count = draft.word_list_without(declined).terms().count();
    if count > 0 && form.sent.get("discreet").is_empty() {
        form.sent.set("asks-cv-words", count.to_string());
        if draft.is_typed || !declined.has(ALL_WORDS) {
            form.sent.set("cv-words", "yes");
        }
    }
}

/// The tick for the words of a draft.
pub(super) fn offer(form: &Form) -> Markup {
    html! {
        @if let Ok(count) = form.sent.get("asks-cv-words").parse::<usize>() {
            (editor::hidden(form, "asks-cv-words"))
            label.pick {
                input type="checkbox" name="cv-words" value="yes" checked[!form.sent.get("cv-words").is_empty()];
                (form.language.with("word-list-keep", [("n", count.into())]))
            }
        }
    }
}

/// Whether she takes the words that the form offered; `None` if it offered none.
pub(super) fn is_taken(form: &Form) -> Option<bool> {
    let is_taken = !form.sent.get("cv-words").is_empty() && form.sent.get("words") != "without";
    (!form.sent.get("asks-cv-words").is_empty()).then_some(is_taken)
}

/// A fold with the list, under the sentence `summary`.
pub(super) fn fold(form: &Form, list: &WordList, summary: &str) -> Markup {
    let (language, edit) = (form.language, read(form));
    html! {
        @if !list.is_empty() {
            details #word-list open[edit.clear || !edit.remove.is_empty()] {
                summary { (language.with(summary, [("n", list.terms().count().into())])) }
                fieldset.flow {
                    legend.hint { (language.say("word-list-hint")) }
                    label.pick {
                        input type="checkbox" name="remove-words" value="all" checked[edit.clear];
                        (language.say("word-list-remove-all"))
                    }
                    div.pills.removals { @for term in list.terms() { (pill(form, "remove-word", term, term)) } }
                }
            }
        }
    }
}

/// The words that go with an application.
pub(crate) fn shown(language: Language, list: &WordList) -> Markup {
    let terms = Vec::from_iter(list.terms());
    html! {
        @if !terms.is_empty() {
            details { summary { (language.with("word-list-saved", [("n", terms.len().into())])) } p { (terms.join(", ")) } }
        }
    }
}

/// The names that no list has, unticked.
pub(super) fn question(form: &Form, waiting: &[String], list: &WordList) -> Markup {
    let is_new = |name: &&String| WordList::term(name).is_ok_and(|new| list.terms().all(|term| term != new));
    let waiting = Vec::from_iter(waiting.iter().filter(is_new));
    html! {
        @if !waiting.is_empty() {
            fieldset #tools {
                legend.label { (form.language.say("word-list-tools")) }
                div.pills { @for name in waiting { (pill(form, "tool", name, name)) } }
            }
        }
    }
}

pub(super) fn read(form: &Form) -> ListEdit {
    let all = |name: &str| Vec::from_iter(form.sent.all(name).map(str::to_owned));
    let clear = !form.sent.get("remove-words").is_empty();
    ListEdit { clear, remove: all("remove-word"), add: all("tool"), ..ListEdit::default() }
}
