//! The e-mails about changes to a phone user's access, with what she does if they were not hers.

use knackmesh_protocol::hub::rules::AccountChange;

use super::mail_texts::{Composer, label};
use crate::{
    language::{Language, Translate},
    mail_layout::MailLayout,
};

impl Composer<'_> {
    pub(super) fn account_change(&self, change: AccountChange, reference: &str) -> MailLayout {
        let id = format!("notification-changed-{}", change.name());
        let contact = if self.hub.contact.is_empty() { label(self.hub) } else { self.hub.contact.clone() };
        let in_language = |language: Language| {
            let values = [("contact", contact.as_str().into()), ("reference", reference.into())];
            format!("{}\n\n{}", language.say(&id), language.with("notification-changed-help", values))
        };
        // The hub keeps no language with an address that serves only for recovery.
        let text = match self.due.language.is_empty() {
            true => Language::ALL.map(in_language).join("\n\n"),
            false => in_language(self.language),
        };
        match change {
            AccountChange::SignInKey => self.with_button(&id, text, "notification-app", "/settings"),
            // A code to this address may open nothing now, and would begin a second account.
            _ => self.plain(&id, text),
        }
    }

    pub(super) fn vault_lost(&self) -> MailLayout {
        let text = self.language.say("notification-vault-lost");
        self.with_button("notification-vault-lost", text, "notification-app", "/home")
    }
}
