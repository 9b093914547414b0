//! The ways into a phone's account that have worked, and how Settings lists them.

use knackmesh_protocol::recovery::Kept;
use maud::{Markup, html};

use super::words::{Language, Translate};

/// What opens her account in an empty browser.
#[derive(Clone, Debug, Default)]
pub(crate) struct WaysIn {
    /// As the hub said last. It keeps a key only for a confirmed address, or a passkey that was used once.
    pub kept: Kept,
    /// Whether she has opened or entered her present sign-in link.
    pub has_link: bool,
}

impl WaysIn {
    pub(super) fn any(&self) -> bool {
        self.has_link || self.kept != Kept::Nothing
    }

    pub(super) fn list(&self, language: Language) -> Markup {
        let kept = match &self.kept {
            Kept::Mail(address) => Some(language.with("way-mail", [("address", address.as_str().into())])),
            Kept::Passkey => Some(language.say("recovery-passkey")),
            _ => None,
        };
        html! {
            div.flow #ways-in {
                @if let Some(kept) = &kept { p { b { (kept) } } }
                @if self.has_link { p { b { (language.say(if kept.is_some() { "way-link" } else { "recovery-link" })) } } }
                @if !self.any() { p.note.care { (language.say("recovery-none")) } }
            }
        }
    }
}
