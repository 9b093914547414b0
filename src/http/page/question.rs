//! The page that names what an action will do, and asks before it is done.

use maud::html;

use super::{
    sent::Sent,
    site::{Answer, Outcome, Screen},
    words::{Language, Translate},
};

/// The field that the page's button adds.
pub(crate) const SURE: &str = "sure";

/// Its texts are in the reader's language.
pub(crate) struct Question {
    title: String,
    result: String,
    button: String,
    back: Option<String>,
}

impl Question {
    pub(crate) fn new(title: String, result: String, button: String) -> Question {
        Question { title, result, button, back: None }
    }

    /// Where a reader goes who declines. By default it is the screen's place in the menu.
    pub(crate) fn back(self, address: impl Into<String>) -> Question {
        Question { back: Some(address.into()), ..self }
    }

    /// The page, whose button sends the same fields and files again; `None` once it has done so.
    pub(crate) fn ask(self, language: Language, sent: &Sent, place: &'static str) -> Option<Outcome> {
        if !sent.get(SURE).is_empty() {
            return None;
        }
        let body = html! {
            div.head { h1 { (self.title) } }
            form.flow.question method="post" action=(sent.address) {
                @for line in self.result.lines() { p { (line) } }
                @for (name, value) in sent.fields() { input type="hidden" name=(name) value=(value); }
                p.actions {
                    button.grave name=(SURE) value="yes" { (self.button) }
                    a href=(self.back.as_deref().unwrap_or(place)) { (language.say("not-now")) }
                }
            }
        };
        Some(Ok(Answer::Asked(Screen { title: self.title, place, body })))
    }
}
