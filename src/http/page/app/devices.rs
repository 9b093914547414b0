//! Signing out all other devices, by replacing the sign-in key.
//!
//! The browser stores the device's file between requests. So one request makes the new key and the next one uses it: after a
//! kill or a lost answer the device has both keys, and the hub says which is valid.

use axum::{
    body::Body,
    http::{Response, StatusCode},
    response::IntoResponse,
};
use knackmesh_node::vault::VaultError;
use knackmesh_protocol::{
    recovery::{Escrow, Kept, Passkey},
    vault::SignInKey,
};
use maud::html;

use super::{App, Form, Language, Visit, go, screens::page, signed_out};
use crate::{
    api::Error,
    client,
    page::{
        frame,
        parts::copyable,
        preferences::{Preferences, Recovery},
        profile::notifying,
    },
    words::Translate,
};

/// How often the replacement is tried, while other devices save first.
const ATTEMPTS: usize = 4;

impl App {
    /// Answers the requests below `/devices`.
    pub(super) async fn devices(&mut self, visit: &Visit) -> Result<Response<Body>, Error> {
        self.refresh().await?.map_or(Ok(()), Err)?;
        // The hub learns of a new passkey here, or else with the next pass.
        self.keep_escrow_or_defer().await;
        let has_passkey =
            matches!(notifying::recovery(&self.main_site()?).await?, Some(Recovery::Passkey(_)));
        let needs_link = !has_passkey && !matches!(self.device.kept, Kept::Mail(_));
        Ok(match (visit.is_change(), visit.path(), self.device.next_key) {
            (true, "/devices", pending) => {
                self.device.next_key = Some(pending.unwrap_or(SignInKey::new(client::random()?)));
                // Other tabs load the file again, or they would overwrite it without the new key.
                signed_out(go("/devices"))
            }
            (false, "/devices", Some(key)) => question(
                visit.language,
                (needs_link || has_passkey).then(|| key.link(self.gate.origin())),
                has_passkey,
            ),
            (true, "/devices/sign-out", Some(key)) => {
                let passkey = notifying::passkey(&visit.form().await?.sent);
                Box::pin(self.replace_key(key, passkey)).await?;
                Box::pin(self.leave_revoked_key(visit.language)).await
            }
            (false, "/devices/done", None) => done(visit.language, needs_link),
            _ => go("/settings"),
        })
    }

    /// Goes on with the new key if this device has made it, and otherwise deletes all that it holds.
    pub(super) async fn leave_revoked_key(&mut self, language: Language) -> Response<Body> {
        let response = match self.adopt_next_key().await {
            Ok(true) => Ok(go("/devices/done")),
            Ok(false) => self.sign_out().await.map(|()| cleared(language)),
            Err(error) => Err(error),
        };
        response.map_or_else(
            |error| (StatusCode::SERVICE_UNAVAILABLE, frame::explained(language, &error).0).into_response(),
            signed_out,
        )
    }

    /// The old devices have the secret of her passkey, so that ends. `passkey` is a new one.
    async fn replace_key(&mut self, key: SignInKey, passkey: Option<Passkey>) -> Result<(), Error> {
        for _ in 0..ATTEMPTS {
            // The hub carries over the way that it knows. After an unsubscribe link it refuses to hear that again.
            self.keep_escrow_or_defer().await;
            let escrow = match notifying::recovery(&self.main_site()?).await? {
                Some(Recovery::Mail) => Escrow::Mail(key),
                Some(Recovery::Passkey(_)) => {
                    let way = passkey.map_or(Recovery::Unchosen, Recovery::Passkey);
                    Preferences::change(&self.home, |preferences| preferences.recovery = way)?;
                    Escrow::Nothing
                }
                // The code goes on working until the way that she has chosen does.
                _ if matches!(self.device.kept, Kept::Mail(_)) => Escrow::Mail(key),
                _ => Escrow::Nothing,
            };
            let (owner, files, profiles) =
                (self.home.keys()?.view, self.home.snapshot()?, self.home.signers()?);
            // Whatever the answer, the next request begins by asking the hub.
            self.empty_home().await?;
            match self.gate.with_vault(|vault| vault.rekey(&owner, key, files, escrow, &profiles)) {
                // A repeated order finds no vault, and loading tells why.
                Err(VaultError::Conflict | VaultError::Unknown) => {
                    self.refresh().await?.map_or(Ok(()), Err)?
                }
                result => return Ok(result?),
            }
        }
        Err(VaultError::Conflict.into())
    }

    async fn adopt_next_key(&mut self) -> Result<bool, Error> {
        self.empty_home().await?;
        let Some(key) = self.device.next_key else { return Ok(false) };
        let mut vault = self.gate.vault_of(key, None);
        match vault.load(false) {
            Ok(_) => self.gate.set_vault(Some(vault)),
            Err(VaultError::Unknown | VaultError::Revoked | VaultError::Moved) => return Ok(false),
            Err(error) => return Err(error.into()),
        }
        (self.device.key, self.device.next_key, self.escrow) = (Some(key), None, None);
        self.knows_ways = false;
        Ok(true)
    }
}

/// Somebody without another way back in gets her new `link` before the old one ends.
fn question(language: Language, link: Option<String>, has_passkey: bool) -> Response<Body> {
    let title = language.say("devices-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("devices-what")) } }
        form.flow.narrow method="post" action="/devices/sign-out" {
            p.note.care { (language.say("devices-limit")) }
            @if let Some(link) = link {
                div.panel.flow {
                    p { (language.say("devices-new-link")) }
                    (copyable(language, "sign-in-link", &link, "app-key-copy"))
                }
            } @else {
                p { (language.say("devices-recovery")) }
            }
            @if has_passkey { p { (language.say("devices-passkey")) } }
            p.actions {
                @if has_passkey { button.main-action name="recovery" value="passkey" { (language.say("devices-new-passkey")) } }
                button.main-action[!has_passkey] { (language.say("devices-confirm")) }
                a href="/settings" { (language.say("not-now")) }
            }
        }
    };
    page(&Form::new(language), "/devices", title, body)
}

fn done(language: Language, needs_link: bool) -> Response<Body> {
    let title = language.say("devices-done");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("devices-done-what")) } }
        p.actions {
            a.button.main-action[!needs_link] href="/home" { (language.say("nav-home")) }
            a.button.main-action[needs_link] href="/key" { (language.say("app-key-show")) }
        }
    };
    page(&Form::new(language), "/devices/done", title, body)
}

fn cleared(language: Language) -> Response<Body> {
    let title = language.say("devices-cleared");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("devices-cleared-why")) } }
        p.actions { a.button.main-action href="/sign-in" { (language.say("app-sign-in")) } }
    };
    page(&Form::new(language), "/", title, body)
}
