//! Getting in and out: the first visit, signing in, restoring a backup, and signing out.

use axum::{body::Body, http::Response};
use knackmesh_node::vault::{Loaded, VaultError};
use knackmesh_protocol::{
    hub::rules::VISITOR_CODE_PREFIX,
    id::NodeId,
    pickup::{self, CollectionCode},
    staff_map::Invitation,
    vault::SignInKey,
};

use super::{
    App, Device, Form, Language, Stage, Visit, go,
    screens::{self, Arrival},
    signed_out,
};
use crate::{
    api::{Code, Error, hub::site::JOIN_PATH, staff_map::CONSENT_PATH},
    client::{self, Client, hub::UseHub},
    page::{
        admin::hubs,
        preferences::{Preferences, Recovery},
        profile::notifying,
    },
    words::Translate,
};

/// The first step of a profile, which somebody without a vault can fill in, with its forms and suggestions.
const FIRST_SCREENS: [&str; 5] = ["/start/cv", "/start/title", "/suggest", "/places", "/prepare"];

pub(super) type Answer = Result<Response<Body>, Error>;

/// The code of an invitation that may be a link, or a whole message.
fn code_in(text: &str) -> &str {
    text.rsplit_once('#').map_or(text, |(_, code)| code.split_whitespace().next().unwrap_or_default())
}

impl App {
    /// The first request of a page: its address, and the fragment, which may hold a secret.
    pub(super) async fn open(&mut self, mut form: Form) -> Answer {
        let (path, fragment) =
            (form.sent.local_path("path").unwrap_or("/").to_owned(), form.sent.get("fragment").to_owned());
        let is_new = self.device.stage == Stage::New;
        match path.as_str() {
            "/" if !fragment.is_empty() => {
                form.sent.set("key", &fragment);
                if let Some(screen) = self.link_opened(&form) {
                    return Ok(screen);
                }
                // A link must not replace the only copy of another key unasked.
                if is_new || fragment.parse().ok() == self.device.key {
                    return self.sign_in(form).await;
                }
                return Ok(self.sign_in_screen(&form));
            }
            "/start" if !is_new && !fragment.is_empty() => {
                self.device.invitation = fragment;
                return Ok(go("/"));
            }
            "/start" | "/restore" if !is_new => return Ok(go("/")),
            "/start" | "/restore" if !fragment.is_empty() => {
                self.device.invitation = fragment;
                (self.device.collection, self.device.next) = Default::default();
            }
            "/collect" if pickup::has_code(&fragment) => {
                let (invitation, code) =
                    fragment.split_once(client::invitation::BEFORE_CODE).unwrap_or(("", &fragment));
                let (invitation, address) = client::invitation::without_address(invitation);
                if !invitation.is_empty() {
                    invitation.clone_into(&mut self.device.invitation);
                }
                if let Ok(found) = CollectionCode::find(code) {
                    self.visit_for(&found.node().to_string());
                }
                self.forget_destination();
                code.clone_into(&mut self.device.collection);
                self.device.listed_address = address.filter(|_| is_new).unwrap_or_default();
                return Ok(go("/"));
            }
            CONSENT_PATH if !fragment.is_empty() => return Ok(self.open_staff_link(&fragment)),
            _ if !fragment.is_empty() && !is_new => return Ok(go(&format!("{path}#{fragment}"))),
            _ if is_new
                && path != "/"
                && !["/start", "/restore", "/sign-in", "/key", "/erase"]
                    .iter()
                    .any(|one| path.starts_with(one)) =>
            {
                if let Some(posting) = path.strip_prefix("/job/apply?key=") {
                    self.visit_for(posting.split('&').next().unwrap_or_default());
                }
                self.forget_destination();
                self.device.next.clone_from(&path);
            }
            _ => {}
        }
        Ok(go(&path))
    }

    #[inline(never)]
    fn open_staff_link(&mut self, fragment: &str) -> Response<Body> {
        let found = Invitation::read(fragment);
        if let Some((invitation, _)) = &found {
            self.visit_for(&NodeId::of(&invitation.node).to_string());
        }
        self.forget_destination();
        self.device.next =
            format!("{CONSENT_PATH}?link={}", found.as_ref().map_or("broken", |(_, code)| code.as_str()));
        go("/")
    }

    pub(super) fn invitation_form(&self, language: Language) -> Form {
        let mut form = Form::new(language);
        form.sent.set("invitation", &self.device.invitation);
        form
    }

    /// A job on the board, a school's code or the link to a staff map stands in for an invitation that she lacks.
    fn visit_for(&mut self, reason: &str) {
        if self.device.stage == Stage::New && !self.has_invitation() {
            self.device.invitation = format!("{VISITOR_CODE_PREFIX}{reason}");
        }
    }

    pub(super) fn has_invitation(&self) -> bool {
        !self.device.invitation.is_empty() && !self.device.invitation.starts_with(VISITOR_CODE_PREFIX)
    }

    pub(super) fn arrival(&self) -> Arrival {
        Arrival { lacks_invitation: !self.has_invitation() && self.gate.needs_invitation() }
    }

    /// Answers somebody who is not signed in. Nothing is created at the hub.
    pub(super) async fn receive(&mut self, visit: &Visit) -> Answer {
        match (visit.is_change(), visit.path()) {
            (false, "/start") if self.device.entrance.is_under_way() && self.may_register() => {
                Ok(self.ask_to_sign_in())
            }
            (false, "/start") if self.arrival().lacks_invitation => {
                Ok(screens::welcome(&Form::new(visit.language)))
            }
            (false, "/start") => Ok(go("/start/cv")),
            (true, "/start/cv" | "/start/title") => {
                self.hold(visit);
                Ok(self.ask_to_sign_in())
            }
            (_, path) if FIRST_SCREENS.contains(&path) => {
                self.prepare().await?;
                if self.session.is_none() {
                    self.reopen().await?;
                }
                Ok(self.screen(visit).await?.map(Body::from))
            }
            _ => Ok(self.ask_to_sign_in()),
        }
    }

    pub(super) fn take_pasted(&mut self, form: &Form) -> Response<Body> {
        code_in(form.sent.get("invitation")).clone_into(&mut self.device.invitation);
        go("/start/cv")
    }

    /// Makes a member of a visitor who has opened an invitation. A member leaves it unused.
    pub(super) async fn take_invitation(&mut self) -> Result<(), Error> {
        if self.has_invitation() && self.client()?.hub().is_visitor().await? {
            let code = self.device.invitation.clone();
            match Box::pin(self.join(&code)).await {
                // She is asked for another one when she publishes.
                Err(error) if [Code::HUB_CODE, Code::HUB_ADDRESS].contains(&error.code) => {}
                joined => {
                    joined?;
                    self.gate.save()?;
                }
            }
        }
        self.device.invitation.clear();
        Ok(())
    }

    /// The keys are made, and kept by the browser, before an invitation is used up for them.
    pub(super) async fn prepare(&mut self) -> Result<(), Error> {
        if self.gate.with_copy(|copy| copy.is_none()) {
            self.empty_home().await?;
            self.home.init()?;
            self.keep_new_home()?;
        }
        Ok(())
    }

    fn keep_new_home(&mut self) -> Result<(), Error> {
        let key = SignInKey::new(client::random()?);
        let copy = key.seal(0, &self.home.snapshot()?).ok_or(VaultError::TooLarge)?;
        self.gate.set_vault(Some(self.gate.vault_of(key, Some(copy))));
        self.device.key = Some(key);
        Ok(())
    }

    /// Opens the mailbox, and creates the vault. Returns the screen of a refusal. Each step can be repeated.
    pub(super) async fn create(&mut self, form: Form) -> Result<Option<Response<Body>>, Error> {
        let refusal = self.enter(form).await?;
        if refusal.is_none() {
            (self.device.invitation, self.device.entrance, self.device.listed_address) = Default::default();
            self.device.stage = Stage::SignedIn;
        }
        Ok(refusal)
    }

    async fn enter(&mut self, mut form: Form) -> Result<Option<Response<Body>>, Error> {
        self.prepare().await?;
        let loaded = match self.gate.with_vault(|vault| vault.load(false)) {
            Err(VaultError::Lost { made, .. }) => Loaded::Restored(Some(made)),
            Ok(_) if self.device.stage == Stage::SignedIn => return Ok(None),
            Ok(_) => Loaded::Changed,
            Err(VaultError::Unknown) if self.device.stage == Stage::New => Loaded::Changed,
            Err(error) => return Err(error.into()),
        };
        self.gate.begin();
        self.open_copy(loaded).await?;
        let text = form.sent.get("invitation").to_owned();
        let code = code_in(&text);
        let is_new = self.device.stage == Stage::New;
        match Box::pin(self.join(code)).await {
            Err(error) if [Code::HUB_CODE, Code::HUB_ADDRESS, Code::HUB_TRIAL].contains(&error.code) => {
                match code.starts_with(VISITOR_CODE_PREFIX) {
                    _ if error.code == Code::HUB_TRIAL => form.error("invitation", &error),
                    true => {
                        form.sent.remove("invitation");
                        form.fault("invitation", form.language.say("app-visitor-refused"));
                    }
                    false if !self.device.collection.is_empty() && code == self.device.invitation => {
                        form.fault("invitation", form.language.say("app-link-used"));
                        // As a visitor she can show the expired code to its issuer, who e-mails a new link.
                        if let Ok(found) = CollectionCode::find(&self.device.collection) {
                            form.sent.set("visitor", format!("{VISITOR_CODE_PREFIX}{}", found.node()));
                        }
                    }
                    false => form.error("invitation", &error),
                }
                form.sent.set("contact", self.gate.info().map(|info| info.contact).unwrap_or_default());
                return Ok(Some(if is_new {
                    screens::welcome(&form)
                } else {
                    screens::lost(&form, self.arrival())
                }));
            }
            joined => joined?,
        }
        if is_new {
            Preferences::change(&self.home, |preferences| preferences.recovery = Recovery::Unchosen)?;
            self.gate.save()?;
            Box::pin(self.register_address(form.language)).await?;
        }
        Ok(self.gate.save().map(|()| None)?)
    }

    /// Opens the main profile's mailbox at the hub that served the app.
    pub(super) async fn join(&mut self, code: &str) -> Result<(), Error> {
        self.device.profile.clear();
        let (client, origin) = (self.client()?, self.gate.origin());
        if let Some(hub) = self.gate.with_vault(|vault| Ok(vault.hub()))? {
            client.hub().note_origin(&hub, origin).await?;
        }
        client.hub().keep_only(origin).await?;
        client.hub().use_hub(&UseHub::new(format!("{origin}{JOIN_PATH}#{code}"))).await.map(drop)
    }

    /// Begins with a backup in place of a new home.
    pub(super) async fn restore(&mut self, mut form: Form) -> Answer {
        let Some(file) = form.sent.files.pop() else {
            form.fault("file", form.language.say("choose-file"));
            return Ok(self.restore_screen(&form));
        };
        self.empty_home().await?;
        let client = Client::init(self.home.dir())?;
        let staged = client.admin().stage(file.bytes, form.sent.verbatim("phrase")).await;
        client.release().await;
        if let Err(error) = staged.and_then(|archive| client.admin().adopt(archive)) {
            form.error(if error.code == Code::WRONG_PASSPHRASE { "phrase" } else { "file" }, &error);
            return Ok(self.restore_screen(&form));
        }
        self.keep_new_home()?;
        if let Some(refusal) = self.create(form).await? {
            return Ok(refusal);
        }
        Box::pin(self.finish_move()).await?;
        Ok(go("/notify"))
    }

    pub(super) fn restore_screen(&self, form: &Form) -> Response<Body> {
        let caveats = self.gate.info().map(|info| info.caveats).unwrap_or_default();
        screens::restore(form, self.arrival(), &hubs::caveats(form.language, &caveats))
    }

    pub(super) fn sign_in_screen(&self, form: &Form) -> Response<Body> {
        let (info, origin) = (self.gate.info(), self.gate.origin());
        let offers_mail = info.as_ref().is_none_or(|info| info.mail);
        let name = info.as_ref().map(|info| info.name.as_str()).filter(|name| !name.is_empty());
        let purpose = match (self.device.collection.is_empty(), self.device.next.starts_with("/job/apply")) {
            (false, _) if !self.device.listed_address.is_empty() => "app-purpose-member",
            (false, _) => "app-purpose-collect",
            (true, true) => "app-purpose-apply",
            (true, false) if self.device.next.starts_with(CONSENT_PATH) => "app-purpose-staff",
            (true, false) => "app-purpose-profile",
        };
        let purpose = form.language.with(purpose, [("hub", name.unwrap_or(screens::host(origin)).into())]);
        screens::sign_in(
            form,
            self.device.stage,
            offers_mail,
            self.may_register().then_some(origin),
            &purpose,
            &info.map(|info| hubs::caveats(form.language, &info.caveats)).unwrap_or_default(),
        )
    }

    pub(super) async fn sign_in(&mut self, mut form: Form) -> Answer {
        let passkey = notifying::passkey(&form.sent);
        if let Some(passkey) = passkey {
            let Some(key) = self.key_of(passkey)? else {
                form.fault("", form.language.say("app-passkey-unknown"));
                return Ok(self.sign_in_screen(&form));
            };
            form.sent.set("key", key.to_string());
        }
        let (stage, found) = (self.device.stage, SignInKey::find(form.sent.get("key")));
        let key = match found {
            Ok((key, _)) if stage != Stage::New && self.device.key == Some(key) => {
                self.device.entered_key = Some(key);
                return Ok(go("/"));
            }
            // This hub would learn the vault's token, so she confirms that it is the same one.
            Ok((key, Some(origin))) if origin != self.gate.origin() => {
                form.sent.set("key", key.to_string());
                form.fault("key", form.language.with("app-key-elsewhere", [("hub", origin.into())]));
                return Ok(self.sign_in_screen(&form));
            }
            found => found.map(|(key, _)| key).map_err(VaultError::from),
        };
        let loaded = key.and_then(|key| {
            let mut vault = self.gate.vault_of(key, None);
            vault.load(false).map(|_| (key, vault))
        });
        let (key, vault) = match loaded {
            Ok(loaded) => loaded,
            Err(error) => {
                form.error("key", &error.into());
                return Ok(self.sign_in_screen(&form));
            }
        };
        if self.device.entrance.unlock(key) {
            return Ok(go("/sign-in/code"));
        }
        self.empty_home().await?;
        self.gate.set_vault(Some(vault));
        (self.device.stage, self.device.key, self.device.profile) =
            (Stage::SignedIn, Some(key), String::new());
        (self.device.draft, self.device.next_key, self.escrow) = (None, None, None);
        self.came_by_code = self
            .device
            .entrance
            .found()
            .is_some_and(|found| found.keys.contains(&key) && found.unlocked != Some(key));
        let is_by_link =
            passkey.is_none() && self.device.entrance.found().is_none_or(|found| !found.keys.contains(&key));
        (self.device.entered_key, self.device.held) = (is_by_link.then_some(key), None);
        (self.device.kept, self.knows_ways, self.device.listed_address) = Default::default();
        let first_step = std::mem::take(&mut self.device.entrance).first_step;
        match form.sent.local_path("next") {
            Some(next) if stage == Stage::New => Ok(go(next)),
            None if stage == Stage::New => Box::pin(self.resume(first_step, form.language)).await,
            _ => Ok(signed_out(go("/"))),
        }
    }

    /// Leaves nothing of her on the device.
    pub(super) async fn sign_out(&mut self) -> Result<(), Error> {
        self.gate.set_vault(None);
        (self.escrow, self.knows_ways) = (None, false);
        let Device { language, hub_name, .. } = std::mem::take(&mut self.device);
        self.device = Device { language, hub_name, ..Device::default() };
        self.empty_home().await
    }
}
