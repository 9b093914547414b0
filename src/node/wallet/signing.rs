//! A home as a holder for whom others put presentations together: it signs them.

use knackmesh_protocol::{
    credential::{
        Credential, Signer,
        data_integrity::{Binding, Purpose},
        presentation,
    },
    id::Id,
    text::shown,
};
use serde_json::{Value, json};

use crate::{
    api::{Error, Exit, PresentOrder},
    clock::now,
    open_home::OpenHome,
};

#[knackmesh_macros::operations]
impl OpenHome {
    /// Signs any presentation with the key that is the subject of this home's credentials. One that names another holder, or
    /// is signed already, is refused. It is recorded before it is given.
    #[operation(name = SignPresentation, tuple)]
    pub(crate) fn present(&mut self, order: PresentOrder) -> Result<String, Error> {
        let PresentOrder { mut document, format, challenge, domain } = order;
        if document.contains_key("proof") {
            let hint = "omit its `proof`";
            return Err(Error::new(Exit::Usage, "the presentation is already signed", hint));
        }
        let holder = Signer::from(&self.identity.root);
        document.entry("holder").or_insert_with(|| json!(holder.controller()));
        let expected = Binding {
            challenge: challenge.as_deref(),
            domain: domain.as_deref(),
            purpose: Purpose::Authentication,
        };
        let text = presentation::sign_document(document, &holder, &expected, format, now()).map_err(|e| {
            let hint = format!("this home can present only as {}", shown(holder.controller().as_str()));
            Error::new(Exit::Usage, e.to_string(), hint)
        })?;
        let shown = shown_in(&text);
        self.record_shown(domain, shown)?;
        Ok(text)
    }
}

/// The credentials in a presentation. One that cannot be read is named by its text.
fn shown_in(text: &str) -> Vec<Id> {
    if let Ok(credentials) = presentation::credentials(text) {
        return credentials.iter().map(Credential::id).collect();
    }
    let document = serde_json::from_str::<Value>(text).unwrap_or_default();
    let unread = |credential: &Value| Id::of(credential.to_string().as_bytes());
    match document.get("verifiableCredential") {
        Some(Value::Array(credentials)) => credentials.iter().map(unread).collect(),
        credential => credential.into_iter().map(unread).collect(),
    }
}
