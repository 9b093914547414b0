//! What a form showed. It carries a digest of each fact, and its action is refused when one of them has changed since.
//!
//! A request without the field is not compared, so a rule that must always hold belongs in the operation too.

use std::{collections::BTreeMap, fmt::Display};

use maud::{Markup, Render, html};
use serde::Serialize;

use super::{
    sent::Sent,
    words::{Language, Translate},
};
use crate::api::{Code, Error, Exit};

/// The field of the facts.
pub(crate) const FACTS: &str = "as-shown";

/// The facts on which an action relies. One function builds it for both the screen and the action.
#[derive(Clone, Debug, Default)]
pub(crate) struct Shown {
    digests: Digests,
    /// How each fact is now, by the digest of its key, in the order given.
    sentences: Vec<(String, String)>,
    is_part: bool,
}

impl Shown {
    pub(crate) fn new() -> Shown {
        Shown::default()
    }

    /// `value` must not depend on the clock or the language. `now` says in the reader's language how it is at present.
    pub(crate) fn fact(mut self, key: impl Display, value: &(impl Serialize + ?Sized), now: String) -> Shown {
        self.sentences.push((digest(&key.to_string()), now));
        self.digests.set(key, value);
        self
    }

    /// These facts, and those of `other`.
    pub(crate) fn and(mut self, other: Shown) -> Shown {
        self.digests.0.extend(other.digests.0);
        self.sentences.extend(other.sentences);
        self
    }

    /// For an action on some rows of a list: the facts that the page showed beyond these are not compared.
    pub(crate) fn part(self) -> Shown {
        Shown { is_part: true, ..self }
    }

    /// Refuses with what has changed, for an action without a screen of its own.
    pub(crate) fn check(&self, sent: &Sent, language: Language) -> Result<(), Error> {
        let changes = self.changes(sent, language);
        if changes.is_empty() {
            return Ok(());
        }
        Err(Error::new(Exit::Refused, changes.join(" "), "open the page again").with_code(Code::FORM_STALE))
    }

    /// A sentence for each fact that differs from what the sender saw.
    pub(super) fn changes(&self, sent: &Sent, language: Language) -> Vec<String> {
        let Some(Digests(seen)) = Digests::read(sent, FACTS) else { return Vec::new() };
        let mut changes: Vec<String> = Vec::new();
        for (_, now) in self.sentences.iter().filter(|(key, _)| seen.get(key) != self.digests.0.get(key)) {
            let now = if now.ends_with(['.', '!', '?']) { now.clone() } else { format!("{now}.") };
            if !changes.contains(&now) {
                changes.push(now);
            }
        }
        if !self.is_part && seen.keys().any(|key| !self.digests.0.contains_key(key)) {
            changes.push(language.say("form-vanished"));
        }
        changes
    }
}

impl Render for Shown {
    fn render(&self) -> Markup {
        html! { input type="hidden" name=(FACTS) value=(self.digests.text()); }
    }
}

/// Digests of values by the digests of their keys. They travel in one field as `KEY.VALUE KEY.VALUE`, since a form's fields are counted.
#[derive(Clone, Debug, Default)]
pub(super) struct Digests(BTreeMap<String, String>);

impl Digests {
    /// `None` if the field was not sent.
    pub(super) fn read(sent: &Sent, field: &str) -> Option<Digests> {
        sent.all(field).next()?;
        let pairs = sent.all(field).flat_map(str::split_whitespace).filter_map(|pair| pair.split_once('.'));
        Some(Digests(pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect()))
    }

    pub(super) fn set(&mut self, key: impl Display, value: &(impl Serialize + ?Sized)) {
        self.0.insert(digest(&key.to_string()), digest(value));
    }

    /// Whether a key had this value; `None` if it had none.
    pub(super) fn had(&self, key: &str, value: &(impl Serialize + ?Sized)) -> Option<bool> {
        self.0.get(&digest(key)).map(|found| *found == digest(value))
    }

    pub(super) fn text(&self) -> String {
        Vec::from_iter(self.0.iter().map(|(key, value)| format!("{key}.{value}"))).join(" ")
    }
}

fn digest(value: &(impl Serialize + ?Sized)) -> String {
    let json = serde_json::to_vec(value);
    debug_assert!(json.is_ok(), "a fact must have a JSON form: {json:?}");
    blake3::hash(&json.unwrap_or_default()).to_hex()[..12].to_owned()
}
