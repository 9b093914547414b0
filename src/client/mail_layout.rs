//! The layout of e-mails: text, a main button and small links, as plain text and as HTML that loads nothing.

use maud::{DOCTYPE, html};

use crate::{
    language::{Language, Translate},
    mail::Mail,
};

// Mail programs drop style sheets.
const BODY_STYLE: &str = "font:16px/1.5 sans-serif;max-width:560px;margin:0 auto;padding:16px";
const BUTTON_STYLE: &str = "display:inline-block;padding:12px 24px;border-radius:8px;background:#1a4f8b;color:#fff;\
                            font-weight:bold;text-decoration:none";

/// A labelled URL.
pub(crate) struct MailLink {
    pub label: String,
    pub url: String,
}

/// The parts of an e-mail, from top to bottom.
#[derive(Default)]
pub(crate) struct MailLayout {
    pub subject: String,
    /// An empty line ends a paragraph.
    pub text: String,
    pub items: Vec<MailLink>,
    pub button: Option<MailLink>,
    pub footer: Vec<MailLink>,
    /// Where a POST ends these e-mails.
    pub unsubscribe: Option<String>,
}

impl MailLayout {
    pub fn into_mail(self, language: Language, to: &str) -> Mail {
        let MailLayout { subject, text, items, button, mut footer, unsubscribe } = self;
        let unlabelled = unsubscribe.clone().filter(|url| footer.iter().all(|link| link.url != *url));
        footer.extend(unlabelled.map(|url| MailLink { label: language.say("unsubscribe-title"), url }));
        let html = button.as_ref().map(|button| {
            let page = html! {
                (DOCTYPE)
                html lang=(language.tag()) {
                    head { meta name="viewport" content="width=device-width"; title { (subject) } }
                    body style=(BODY_STYLE) {
                        @for paragraph in text.split("\n\n") { p { @for line in paragraph.lines() { (line) br; } } }
                        @for link in &items { p { a href=(link.url) { (link.label) } } }
                        p { a href=(button.url) style=(BUTTON_STYLE) { (button.label) } }
                        @for link in &footer { p { small { a href=(link.url) { (link.label) } } } }
                    }
                }
            };
            page.into_string()
        });
        let links = items
            .iter()
            .chain(&button)
            .chain(&footer)
            .map(|link| format!("\n{}:\n{}\n", link.label, link.url));
        let text = [text + "\n"].into_iter().chain(links).collect();
        Mail { to: to.to_owned(), subject, text, html, unsubscribe }
    }
}
