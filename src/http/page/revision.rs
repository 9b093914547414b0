//! Two colleagues, or two devices, in one form. It carries a digest of each value that it showed, so that a save merges field by field.

use maud::{Markup, html};

use super::{form::Form, sent::Sent, shown::Digests, site::Site, words::Translate};
use crate::{api::Error, client::workspace::Topic};

/// The field of the digests.
pub(crate) const VALUES: &str = "as-shown-values";

/// A field's values, whichever line ends the browser sends.
fn values(sent: &Sent, field: &str) -> Vec<String> {
    sent.all(field).filter(|value| !value.is_empty()).map(|value| value.replace("\r\n", "\n")).collect()
}

/// Notes what a form shows in `fields`.
pub(super) fn stamp(form: &mut Form, fields: &[&str]) {
    let mut shown = Digests::read(&form.sent, VALUES).unwrap_or_default();
    fields.iter().for_each(|field| shown.set(field, &values(&form.sent, field)));
    form.sent.set(VALUES, shown.text());
}

pub(super) fn hidden(form: &Form) -> Markup {
    html! { @for digests in form.sent.all(VALUES) { input type="hidden" name=(VALUES) value=(digests); } }
}

/// Takes over what a colleague has saved in the fields that were not edited here. A field that both changed gets a fault with the
/// other text; saving again then replaces that.
pub(super) async fn merge(
    site: &Site,
    form: &mut Form,
    saved: &Sent,
    fields: &[&str],
    topic: Topic,
) -> Result<(), Error> {
    for field in conflicts(form, saved, fields) {
        let sentence = match site.seat() {
            Some(_) => {
                let who = site.author(form.language, topic.clone()).await?;
                form.language.with("colleague-changed", [("who", who.into())])
            }
            None => form.language.say("form-edited-elsewhere"),
        };
        form.fault(field, sentence);
        form.beside.push((field.to_owned(), saved.get(field).to_owned()));
    }
    Ok(())
}

/// Takes over what was saved in the fields that were not edited here, and returns those that both changed.
pub(super) fn conflicts<'f>(form: &mut Form, saved: &Sent, fields: &[&'f str]) -> Vec<&'f str> {
    let Some(mut shown) = Digests::read(&form.sent, VALUES) else { return Vec::new() };
    let mut both = Vec::new();
    for field in fields {
        let (current, own) = (values(saved, field), values(&form.sent, field));
        if shown.had(field, &current) != Some(false) {
            continue;
        }
        if shown.had(field, &own) == Some(true) {
            form.sent.remove(field);
            saved.all(field).for_each(|value| form.sent.push(field, value));
        } else if own != current {
            both.push(*field);
        }
        shown.set(field, &current);
    }
    form.sent.set(VALUES, shown.text());
    both
}
