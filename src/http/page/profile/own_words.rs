//! The profile form's job titles and keywords in the owner's own words.
//!
//! Without a hub anybody can read them, so new ones are a choice between two equal buttons, `words`. `proposed` lists the
//! keywords beside these, `offer-own-title` and `offer-keyword` the saved ones. `own-title` and `keyword`
//! are the ticks. The first title is the form's job title.

use knackmesh_protocol::{
    keywords::{OwnWords, OwnWordsError, is_same},
    limits::{KEYWORDS_MAX, OWN_TITLES_MAX},
};
use maud::{Markup, html};

use super::{editor, form::Form, jobs, labels::Labels, word_list};
use crate::{
    api::wallet::words::Declined,
    client::wallet::{
        draft::ProfileDraft,
        profile::WordsEdit,
        title,
        word_list::{ListEdit, terms},
    },
    words::Translate,
};

/// The name of the ticks, and that of the field for further ones.
const KINDS: [(&str, &str); 2] = [("own-title", "new-titles"), ("keyword", "new-keywords")];

/// The form's title must be filled in.
pub(super) fn fill(
    form: &mut Form,
    labels: Labels<'_>,
    held: &OwnWords,
    declined: &Declined,
    draft: &ProfileDraft,
) {
    for (name, texts) in
        [("own-title", held.titles().get(1..).unwrap_or_default()), ("keyword", held.keywords())]
    {
        for text in texts {
            form.sent.push(&format!("offer-{name}"), text.as_str());
            form.sent.push(name, text.as_str());
        }
    }
    if is_discreet(form) {
        return;
    }
    let is_new = |text: &&String| !held.keywords().iter().any(|old| is_same(old, text));
    let mut proposed = Vec::new();
    // Reading the title needs tables that a phone has only after a CV.
    if !draft.offers.keywords.is_empty() {
        let words = if draft.is_typed { draft.offers.proposed(0) } else { draft.words(labels.vocabulary) };
        let new = words.keywords().iter().filter(is_new).filter(|text| draft.is_typed || !declined.has(text));
        proposed.extend(new.take(KEYWORDS_MAX - held.keywords().len()).cloned());
    }
    let title = form.sent.get("read-title");
    let is_title_new = !title.is_empty() && !held.titles().iter().any(|old| old == title);
    if is_title_new && !jobs::is_plain(form, labels) || !proposed.is_empty() {
        form.sent.set("asks-words", if is_title_new { "title" } else { "keywords" });
    }
    for text in proposed {
        form.sent.push("proposed", text.as_str());
        form.sent.push("keyword", text);
    }
}

fn is_discreet(form: &Form) -> bool {
    !form.sent.get("discreet").is_empty()
}

/// Whether the first steps' form ends in that choice. A member's words are for employers, and she confirms them on the preview.
pub(super) fn is_asked(form: &Form, is_member: bool) -> bool {
    !is_member && !form.sent.get("asks-words").is_empty()
}

/// The proposed keywords.
pub(super) fn proposed(form: &Form) -> Markup {
    html! {
        @if is_discreet(form) { p.hint { (form.language.say("profile-words-discreet")) } }
        (ticks(form, "proposed", "keyword"))
    }
}

/// The two buttons.
pub(super) fn choice(form: &Form) -> Markup {
    let (language, asked) = (form.language, form.sent.get("asks-words"));
    html! {
        fieldset.flow #words {
            legend.label { (language.say("start-words")) }
            (editor::hidden(form, "asks-words"))
            @if asked == "title" { p.hint { (language.say("start-words-title")) } }
            (proposed(form))
            p.hint #words-hint { (language.say("start-words-hint")) }
            p.actions.equal {
                button name="words" value="with" aria-describedby="words-hint" { (language.say("start-words-with")) }
                button name="words" value="without" { (language.say("start-words-without")) }
            }
        }
    }
}

fn ticks(form: &Form, offer: &str, name: &str) -> Markup {
    html! {
        @if !form.sent.get(offer).is_empty() {
            div.actions role="group" aria-label=(form.language.say(&format!("profile-{name}s"))) {
                (editor::hidden(form, offer))
                @for text in form.sent.all(offer) {
                    label.pick {
                        input type="checkbox" name=(name) value=(text) checked[form.sent.all(name).any(|one| one == text)];
                        (text)
                    }
                }
            }
        }
    }
}

/// `list` shows the further words.
pub(super) fn fields(form: &Form, list: &Markup) -> Markup {
    let language = form.language;
    html! {
        fieldset.flow #own-words {
            legend { (language.say("profile-words")) }
            p.hint { (language.with("profile-words-hint", [("titles", OWN_TITLES_MAX.into()), ("keywords", KEYWORDS_MAX.into())])) }
            (editor::hidden(form, "discreet"))
            (form.at("own-words"))
            @for (name, field) in KINDS {
                (ticks(form, &format!("offer-{name}"), name))
                (form.field(field, &format!("profile-{field}")))
            }
            (word_list::offer(form))
            (list)
        }
    }
}

/// What the owner ticked and typed, with `more` keywords. Whatever the form showed and is not ticked is dropped. A typed word
/// for which the keywords have no room joins the list.
pub(super) fn read(
    form: &Form,
    held: &OwnWords,
    title: Option<&str>,
    more: Vec<String>,
) -> (WordsEdit, ListEdit) {
    let sent = &form.sent;
    let typed = sent.get("new-titles").split([',', ';', '\n']).map(str::trim).filter(|text| !text.is_empty());
    let mut titles = Vec::from_iter(sent.all("own-title").chain(typed).map(str::to_owned));
    let (mut keywords, mut list) =
        (Vec::from_iter(sent.all("keyword").map(str::to_owned)), word_list::read(form));
    let unticked = sent.all("proposed").chain(sent.all("offer-keyword"));
    list.unsay.extend(unticked.filter(|text| sent.all("keyword").all(|one| one != *text)).map(str::to_owned));
    let mut typed = Vec::new();
    for text in terms(sent.get("new-keywords")).into_iter().chain(more) {
        let is_long =
            matches!(OwnWords::new(&[], std::slice::from_ref(&text)), Err(OwnWordsError::TooLong(_)));
        if is_long { &mut list.add } else { &mut typed }.push(text);
    }
    keywords.extend(typed.iter().cloned());
    let mut drop: Vec<String> =
        sent.all("offer-own-title").chain(sent.all("offer-keyword")).map(str::to_owned).collect();
    let is_without = sent.get("words") == "without";
    // The form of earlier releases takes only an occupation as its title.
    if sent.all("read-title").next().is_some() {
        let first = held.titles().first();
        let is_private = is_without && sent.get("asks-words") == "title"
            || first.is_none() && (is_without || is_discreet(form));
        titles.splice(..0, title.filter(|_| !is_private).and_then(title::publishable));
        drop.extend(first.cloned());
    }
    // Proposed keywords make room for what the owner typed.
    while let Some(at) = keywords.iter().rposition(|text| sent.all("proposed").any(|one| one == text))
        && (is_without || OwnWords::new(&titles, &keywords).is_err())
    {
        keywords.remove(at);
    }
    while matches!(OwnWords::new(&titles, &keywords), Err(OwnWordsError::NoRoom(_)))
        && let Some(text) = keywords.pop_if(|last| typed.contains(last))
    {
        list.add.push(text);
    }
    (WordsEdit { titles, keywords, drop }, list)
}

/// The words that the form showed, each with whether it is left out.
pub(super) fn decided(form: &Form, edit: &WordsEdit) -> Vec<(String, bool)> {
    let keywords = form.sent.all("proposed").chain(form.sent.all("offer-keyword"));
    let keywords = keywords.map(|text| (text.to_owned(), !edit.keywords.iter().any(|kept| kept == text)));
    let title = form.sent.all("read-title").filter(|text| !text.is_empty() && !is_discreet(form));
    keywords.chain(title.map(|text| (text.to_owned(), edit.titles.is_empty()))).collect()
}
