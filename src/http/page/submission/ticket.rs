//! The hidden field that tells a repeat of a form from a new submission.
//!
//! Its value is `NUMBER PAGE FIELD…`: a random number for each rendering of a page, the page's address, and the form's fields for
//! typed text that is no secret.

use knackmesh_protocol::wire;
use maud::{PreEscaped, html};

use super::tags::{self, Tag};
use crate::page::sent::{Sent, is_local_path};

const FIELD: &str = "ticket";
const NUMBER_BYTES: usize = 16;
/// The `autocomplete` of a field that holds a secret. `page.js` has the same rule.
const SECRET: [&str; 2] = ["off", "one-time-code"];

#[derive(Clone, Debug)]
pub(crate) struct Ticket {
    number: String,
    /// The last page that was asked for by its address.
    pub page: String,
    texts: Vec<String>,
}

impl Ticket {
    /// Takes it out of what was sent.
    pub(crate) fn take(sent: &mut Sent) -> Option<Ticket> {
        let value = sent.get(FIELD).to_owned();
        sent.remove(FIELD);
        let mut words = value.split(' ').map(str::to_owned);
        let number = words.next().filter(|number| number.len() == 2 * NUMBER_BYTES)?;
        let page = words.next().filter(|page| is_local_path(page)).unwrap_or_else(|| "/".to_owned());
        Some(Ticket { number, page, texts: words.collect() })
    }

    /// The same for each repeat, whatever its encoding.
    pub(super) fn submission(&self, sender: &str, sent: &Sent) -> blake3::Hash {
        let files = sent.files.iter().map(|file| (&file.field, &file.name, blake3::hash(&file.bytes)));
        let content = (Vec::from_iter(sent.fields()), Vec::from_iter(files));
        blake3::hash(format!("{:?}", (sender, &self.number, &sent.address, content)).as_bytes())
    }

    pub(super) fn typed(&self, sent: &Sent) -> Vec<String> {
        let is_text = |name: &str| self.texts.iter().any(|text| text == name);
        let typed = sent.fields().filter(|(name, value)| is_text(name) && !value.trim().is_empty());
        typed.map(|(_, value)| value.to_owned()).collect()
    }
}

/// Gives each POST form of the page at an address a ticket.
pub(crate) fn issue(html: &str, address: &str) -> String {
    let mut number = [0; NUMBER_BYTES];
    if let Err(error) = crate::system::random::fill(&mut number) {
        tracing::warn!(%error, "a page's forms have no tickets");
        return html.to_owned();
    }
    // A button that sends its form as a query puts the ticket before into the address.
    let has_ticket = address.contains(&format!("{FIELD}="));
    let page = if has_ticket { address.split('?').next().unwrap_or_default() } else { address };
    let (number, page) = (wire::hex(&number), if is_local_path(page) { page } else { "/" });
    let apart = Vec::from_iter(tags::of(html).filter(|tag| is_text(tag) && tag.get("form").is_some()));
    let (mut issued, mut copied, mut texts) = (String::with_capacity(html.len()), 0, None::<Vec<&str>>);
    for tag in tags::of(html) {
        match tag.name() {
            "form" if tag.get("method") == Some("post") => {
                let own = apart.iter().filter(|field| field.get("form") == tag.get("id"));
                texts = Some(own.filter_map(|field| field.get("name")).collect());
            }
            "/form" => {
                let Some(mut texts) = texts.take() else { continue };
                texts.dedup();
                let value = html! { (number) " " (page) @for name in texts { " " (PreEscaped(name)) } };
                issued += &html[copied..tag.at];
                issued += &html! { input type="hidden" name=(FIELD) value=(value); }.0;
                copied = tag.at;
            }
            _ if is_text(&tag) && tag.get("form").is_none() => {
                texts.iter_mut().for_each(|texts| texts.extend(tag.get("name")));
            }
            _ => {}
        }
    }
    issued + &html[copied..]
}

fn is_text(tag: &Tag<'_>) -> bool {
    let is_line = tag.name() == "input" && matches!(tag.get("type"), None | Some("text" | "email" | "url"));
    let is_secret = tag.get("data-suggest").is_none()
        && tag.get("autocomplete").is_some_and(|what| SECRET.contains(&what));
    (is_line || tag.name() == "textarea") && !is_secret
}
