//! Signing in by address and code, which every entrance leads through before an account is created.
//!
//! Until a code is entered, known and unknown addresses get the same screens.

use axum::{
    body::{Body, Bytes},
    http::{Request, Response, header},
};
use knackmesh_node::vault::VaultError;
use knackmesh_protocol::{
    hub::request::{Action, Denial, Response as HubResponse},
    id::Id,
    limits::SIGN_IN_CODE_TTL_MS,
    recovery::Recovery as Asked,
    time::Timestamp,
    vault::{Part, SignInKey},
};
use serde::{Deserialize, Serialize};

use super::{App, Device, Form, Language, Visit, account::Answer, go, screens};
use crate::{
    api::{Error, ProfileOrder},
    client::issuer::CollectionState,
    clock::now,
    page::preferences::{Preferences, Recovery},
    words::Translate,
};

/// A sign-in under way. The browser keeps it, since a tab may be reloaded while she reads her e-mail.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Entrance {
    pub address: String,
    /// When the code was asked for, or entered.
    since: Option<Timestamp>,
    withholds_key: bool,
    /// Whether the hub could not send the code at once.
    is_delayed: bool,
    found: Option<Found>,
    pub first_step: Option<HeldForm>,
}

/// What the right code has yielded.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Found {
    pub keys: Vec<SignInKey>,
    pub has_locked: bool,
    /// The one of `keys` that came from a passkey or a link.
    pub unlocked: Option<SignInKey>,
    ticket: Id,
}

/// A form that is sent later, such as once she has an account.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct HeldForm {
    path: String,
    content_type: String,
    body: Part,
}

impl HeldForm {
    pub fn of(visit: &Visit) -> HeldForm {
        let content_type =
            visit.request.headers().get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok());
        HeldForm {
            path: visit.path().to_owned(),
            content_type: content_type.unwrap_or_default().to_owned(),
            body: visit.request.body().to_vec().into(),
        }
    }

    /// For a form without files.
    pub fn without(self, names: &[&str]) -> HeldForm {
        let kept = form_urlencoded::parse(&self.body.0).filter(|(name, _)| !names.contains(&&**name));
        let body = form_urlencoded::Serializer::new(String::new()).extend_pairs(kept).finish();
        HeldForm { body: body.into_bytes().into(), ..self }
    }

    pub fn to(self, path: &str) -> HeldForm {
        HeldForm { path: path.to_owned(), ..self }
    }

    pub fn visit(self, language: Language) -> Visit {
        let request = Request::post(self.path)
            .header(header::CONTENT_TYPE, self.content_type)
            .header(header::ACCEPT_LANGUAGE, language.tag());
        // Its parts come from a request. Damaged ones lead to the first screen.
        Visit { request: request.body(Bytes::from(self.body.0)).unwrap_or_default(), language }
    }
}

impl Entrance {
    pub fn is_under_way(&self) -> bool {
        self.since.is_some_and(|since| now() < since.plus_ms(SIGN_IN_CODE_TTL_MS))
    }

    pub fn found(&self) -> Option<Found> {
        self.found.clone().filter(|_| self.is_under_way())
    }

    /// Adds the key of a passkey or a link to the accounts that she is choosing from. Returns whether it did.
    pub fn unlock(&mut self, key: SignInKey) -> bool {
        let lacks_it =
            |found: &Found| found.has_locked && !found.keys.is_empty() && !found.keys.contains(&key);
        let Some(mut found) = self.found().filter(lacks_it) else { return false };
        found.keys.push(key);
        self.found = Some(Found { has_locked: false, unlocked: Some(key), ..found });
        true
    }
}

impl App {
    pub(super) fn ask_to_sign_in(&self) -> Response<Body> {
        go(if self.device.entrance.is_under_way() { "/sign-in/code" } else { "/sign-in" })
    }

    /// What she entered before, for another try.
    pub(super) fn address_form(&self, language: Language) -> Form {
        let (entrance, mut form) = (&self.device.entrance, Form::new(language));
        form.sent.set("address", &self.device.listed_address);
        if entrance.is_under_way() && entrance.found.is_none() {
            form.sent.set("address", &entrance.address);
            form.sent.set("withhold", if entrance.withholds_key { "yes" } else { "" });
        }
        form
    }

    /// The link that she opened last decides where she goes.
    pub(super) fn forget_destination(&mut self) {
        (self.device.collection, self.device.next, self.device.entrance.first_step) = Default::default();
        self.device.listed_address.clear();
    }

    pub(super) fn hold(&mut self, visit: &Visit) {
        self.forget_destination();
        self.device.entrance.first_step = Some(HeldForm::of(visit));
    }

    /// Whether she has come by a way that is also for people without an account.
    pub(super) fn may_register(&self) -> bool {
        !self.device.invitation.is_empty() || self.device.entrance.first_step.is_some()
    }

    pub(super) fn send_code(&mut self, mut form: Form) -> Answer {
        let (address, language) = (form.sent.get("address").to_owned(), form.language);
        let reply = match form.sent.get("has-code") {
            "" => self.recover(Asked::SendEntryCode {
                address: address.clone(),
                language: language.tag().to_owned(),
            })?,
            _ => HubResponse::Done,
        };
        let is_delayed = matches!(reply, HubResponse::Denied(Denial::Unreachable));
        match reply {
            HubResponse::Denied(Denial::Busy) => form.fault("address", language.say("app-code-too-many")),
            HubResponse::Denied(Denial::Illegal) => {
                form.fault("address", language.say("app-code-no-address"))
            }
            HubResponse::Denied(denial) if !is_delayed => form.error("address", &denial.into()),
            _ => {
                let (withholds_key, first_step) =
                    (!form.sent.get("withhold").is_empty(), self.device.entrance.first_step.take());
                self.device.entrance = Entrance {
                    address,
                    since: Some(now()),
                    withholds_key,
                    is_delayed,
                    found: None,
                    first_step,
                };
                return Ok(go("/sign-in/code"));
            }
        }
        Ok(self.sign_in_screen(&form))
    }

    pub(super) async fn code_screen(&mut self, language: Language) -> Answer {
        match self.device.entrance.found() {
            Some(found) if found.keys.is_empty() => {
                Ok(screens::without_key(language, &self.device.entrance.address, found.has_locked))
            }
            Some(found) => Box::pin(self.choose(language, &found)).await,
            None if self.device.entrance.is_under_way() => Ok(screens::code(
                &Form::new(language),
                &self.device.entrance.address,
                self.device.entrance.is_delayed,
            )),
            None => Ok(go("/sign-in")),
        }
    }

    /// A code works once, so a form that is repeated after a failure goes on with what it has yielded.
    pub(super) async fn use_code(&mut self, mut form: Form) -> Answer {
        let address = self.device.entrance.address.clone();
        if self.device.entrance.found().is_none() {
            let code = form.sent.get("code").split_whitespace().collect();
            match self.recover(Asked::EntryCode { address: address.clone(), code })? {
                HubResponse::Accounts(accounts) => {
                    let keys = accounts.keys.iter().map(|one| one.key).collect();
                    self.device.entrance.found = Some(Found {
                        keys,
                        has_locked: accounts.has_locked,
                        unlocked: None,
                        ticket: accounts.ticket,
                    });
                    self.device.entrance.since = Some(now());
                }
                HubResponse::Denied(denial) if denial != Denial::Code => form.error("code", &denial.into()),
                _ => form.fault("code", form.language.say("notify-wrong")),
            }
        }
        let Some(found) = self.device.entrance.found() else {
            return Ok(screens::code(&form, &address, self.device.entrance.is_delayed));
        };
        match (&found.keys[..], found.has_locked) {
            ([only], false) => {
                form.sent.set("key", only.to_string());
                self.sign_in(form).await
            }
            ([], false) if self.may_register() => Box::pin(self.register(form)).await,
            _ => Ok(go("/sign-in/code")),
        }
    }

    /// Creates her account, and goes on to what she came for.
    pub(super) async fn register(&mut self, mut form: Form) -> Answer {
        if form.sent.get("invitation").is_empty() {
            form.sent.set("invitation", &self.device.invitation);
        }
        if !form.sent.get("anonymous").is_empty() {
            self.device.entrance.found = None;
        }
        let (language, first_step) = (form.language, self.device.entrance.first_step.clone());
        let Device { entrance, listed_address, .. } = &self.device;
        let is_listed = entrance.found().is_some() && entrance.address.eq_ignore_ascii_case(listed_address);
        match self.create(form).await? {
            Some(refusal) => Ok(refusal),
            None if is_listed && !self.device.collection.is_empty() => {
                Box::pin(self.collect_membership(language)).await
            }
            None => Box::pin(self.resume(first_step, language)).await,
        }
    }

    /// Somebody from the member list has made her account for this certificate, so she is not asked again whether she wants it.
    async fn collect_membership(&mut self, language: Language) -> Answer {
        let code = self.device.collection.clone();
        let body = form_urlencoded::Serializer::new(String::new()).append_pair("code", &code).finish();
        let (path, content_type) = ("/collect".to_owned(), "application/x-www-form-urlencoded".to_owned());
        let form = HeldForm { path, content_type, body: body.into_bytes().into() };
        // If the connection breaks, the first screen offers to collect it.
        let response =
            self.run(&form.visit(language)).await.inspect_err(|_| self.device.collection = code)?;
        let collections = self.client()?.wallet().collections().await?;
        let is_under_way = collections
            .iter()
            .any(|one| matches!(one.state, CollectionState::Collected | CollectionState::Waiting));
        Ok(if is_under_way && self.ways_in().any() { go("/start/cv") } else { response })
    }

    /// Gives a new account the address whose code she has entered, and has that address open it.
    pub(super) async fn register_address(&mut self, language: Language) -> Result<(), Error> {
        let entrance = &self.device.entrance;
        let (Some(found), withholds_key) = (entrance.found(), entrance.withholds_key) else { return Ok(()) };
        let asked = Asked::Register {
            address: entrance.address.clone(),
            language: language.tag().to_owned(),
            ticket: found.ticket,
        };
        let view = self.home.keys()?.view;
        Preferences::change(&self.home, |preferences| preferences.withholds_key = withholds_key)?;
        match self.gate.with_vault(|vault| vault.order(&view, Action::Recover(asked))) {
            // The hub has lost the ticket, so she is asked for her address later.
            Err(VaultError::Denied(Denial::Code)) => return Ok(()),
            answer => drop(answer?),
        }
        // The membership takes its address from the mailbox.
        Box::pin(self.join("")).await?;
        if !withholds_key {
            Preferences::change(&self.home, |preferences| preferences.recovery = Recovery::Mail)?;
        }
        self.gate.save()?;
        Box::pin(self.keep_escrow()).await
    }

    /// Sends the first step that she filled in before signing in. A job title does not replace a profile, and a CV is reviewed first.
    pub(super) async fn resume(&mut self, first_step: Option<HeldForm>, language: Language) -> Answer {
        let Some(form) = first_step else { return Ok(go("/")) };
        self.refresh().await?.map_or(Ok(()), Err)?;
        self.take_invitation().await?;
        let has_profile = !self.client()?.wallet().profile(ProfileOrder::default()).await?.claims.is_empty();
        if has_profile && form.path != "/start/cv" {
            return Ok(go("/"));
        }
        self.run(&form.visit(language)).await
    }
}
