//! The one rule for all controls: her last way in cannot be removed until another has worked.
//!
//! A form that needs another way is held. She saves her sign-in link and enters it once, and then the form is sent.

use axum::{
    body::Body,
    http::{Response, header},
    response::{Html, IntoResponse},
};
use knackmesh_protocol::{limits::SIGN_IN_CODE_TTL_MS, recovery::Kept, time::Timestamp, vault::SignInKey};
use serde::{Deserialize, Serialize};

use super::{App, Form, Stage, Visit, account::Answer, entrance::HeldForm, go, screens};
use crate::{
    api::{Error, Exit},
    clock::now,
    page::{profile::notifying, sent::Sent},
    words::Translate,
};

/// The fields with which the form that publishes asks for a way in. They are sent first, and once.
const WAY_FIELDS: [&str; 3] = ["address", "recovery", "secret"];

/// A form that ends a way in, or needs one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Control {
    RemoveAddress,
    /// The hub keeps no plain key of somebody with a discreet profile.
    BeDiscreet,
    ChooseLink,
    /// "Sign out other devices" without a new passkey. It ends her link and her passkey.
    ReplaceLink,
    /// Signing out, or in to another account.
    Leave,
    Publish,
}

/// A form that waits for a way in. The browser keeps it, since her saved link opens in a new tab.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Held {
    control: Control,
    form: HeldForm,
    since: Timestamp,
}

impl Control {
    fn of(path: &str, sent: &Sent, is_main_profile: bool) -> Option<Control> {
        Some(match path {
            "/settings/hubs/mail/end" if is_main_profile => Control::RemoveAddress,
            "/others-see/discreet" if sent.get("discreet") == "true" => Control::BeDiscreet,
            "/profiles" | "/profiles/renew" if !sent.get("discreet").is_empty() => Control::BeDiscreet,
            "/notify" if sent.get("recovery") == "link" => Control::ChooseLink,
            "/devices/sign-out" if notifying::passkey(sent).is_none() => Control::ReplaceLink,
            "/sign-out" | "/sign-in" => Control::Leave,
            "/others-see" => Control::Publish,
            _ => return None,
        })
    }

    /// The message that says why she is asked for her link.
    pub fn reason(self) -> &'static str {
        match self {
            Control::RemoveAddress => "way-remove-address",
            Control::BeDiscreet => "way-discreet",
            Control::ChooseLink => "way-choose-link",
            Control::ReplaceLink => "way-replace-link",
            Control::Leave => "way-leave",
            Control::Publish => "way-publish",
        }
    }

    /// The label of the button that goes on.
    pub fn action(self) -> &'static str {
        match self {
            Control::RemoveAddress => "hubs-mail-end",
            Control::ReplaceLink => "devices-confirm",
            Control::Leave => "app-sign-out",
            Control::Publish => "review-publish",
            Control::BeDiscreet | Control::ChooseLink => "start-continue",
        }
    }

    /// Where she came from.
    pub fn back(self) -> &'static str {
        match self {
            Control::BeDiscreet | Control::Publish => "/others-see",
            _ => "/settings",
        }
    }
}

impl App {
    /// Every request passes here first.
    pub(super) async fn guard(&mut self, visit: &Visit) -> Answer {
        if self.device.stage == Stage::New {
            return Box::pin(self.dispatch(visit)).await;
        }
        let path = visit.path();
        let is_about_ways = ["/key", "/notify"].iter().any(|start| path.starts_with(start));
        let is_in_background = ["/open", "/sync"].contains(&path);
        self.device.held.take_if(|held| {
            !(is_about_ways || is_in_background) || held.since.plus_ms(SIGN_IN_CODE_TTL_MS) < now()
        });
        if let Some(response) = Box::pin(self.hold_back(visit)).await? {
            return Ok(response);
        }
        // These screens show what the hub keeps, or change it.
        self.knows_ways &=
            !["/settings", "/notify", "/devices/done"].iter().any(|start| path.starts_with(start));
        if ["/key", "/key/enter"].contains(&path) {
            return Box::pin(self.link_screens(visit)).await;
        }
        let response = Box::pin(self.dispatch(visit)).await?;
        match is_about_ways && visit.is_change() && response.status().is_redirection() {
            true => Box::pin(self.release_held(visit, response)).await,
            false => Ok(response),
        }
    }

    /// The rule. A link may have been lost since it last worked, so it must work now to replace what the hub keeps.
    fn needs_link(&self, control: Control) -> bool {
        let ways = self.ways_in();
        match control {
            Control::RemoveAddress | Control::BeDiscreet => matches!(ways.kept, Kept::Mail(_)),
            Control::ChooseLink => ways.kept != Kept::Nothing,
            Control::ReplaceLink => !matches!(ways.kept, Kept::Mail(_)) && self.device.next_key.is_some(),
            Control::Leave | Control::Publish => !ways.any(),
        }
    }

    /// Answers a form that must wait.
    async fn hold_back(&mut self, visit: &Visit) -> Result<Option<Response<Body>>, Error> {
        let has_files = visit
            .request
            .headers()
            .get(header::CONTENT_TYPE)
            .is_some_and(|kind| kind.as_bytes().starts_with(b"multipart"));
        let sent = (visit.is_change() && !has_files).then(|| Sent::of(visit.request.body()).ok()).flatten();
        let is_main = !self.site().is_ok_and(|site| site.home().is_profile());
        let Some((control, sent)) =
            sent.and_then(|sent| Some((Control::of(visit.path(), &sent, is_main)?, sent)))
        else {
            return Ok(None);
        };
        match self.learn_ways().await {
            // The vault has moved or is gone, so there is nothing to get back into.
            Err(error) if control == Control::Leave && error.exit != Exit::Network => return Ok(None),
            Err(_) if control == Control::Leave => {}
            learnt => learnt?,
        }
        if !self.needs_link(control) {
            return Ok(None);
        }
        let has_way_fields = control == Control::Publish && !sent.get("recovery").is_empty();
        let form =
            if has_way_fields { HeldForm::of(visit).without(&WAY_FIELDS) } else { HeldForm::of(visit) };
        self.device.held = Some(Held { control, form, since: now() });
        if !has_way_fields {
            // The screen before has shown the new link.
            return Ok(Some(go(if control == Control::ReplaceLink { "/key/enter" } else { "/key" })));
        }
        let choice = HeldForm::of(visit).to("/notify").visit(visit.language);
        let response = self.run(&choice).await?;
        Box::pin(self.release_held(visit, response)).await.map(Some)
    }

    /// Sends the held form once a code or a passkey has worked.
    async fn release_held(&mut self, visit: &Visit, otherwise: Response<Body>) -> Answer {
        match self.device.held.clone().filter(|held| !self.needs_link(held.control)) {
            Some(held) => self.send_held(held, visit).await,
            None => Ok(otherwise),
        }
    }

    /// It stays held until it is answered, so that she can try again without a connection.
    async fn send_held(&mut self, held: Held, visit: &Visit) -> Answer {
        let response = Box::pin(self.dispatch(&held.form.visit(visit.language))).await?;
        self.device.held = None;
        Ok(response)
    }

    pub(super) fn held_control(&self) -> Option<Control> {
        self.device.held.as_ref().map(|held| held.control)
    }

    /// The key that she is asked to save and to enter.
    fn key_to_save(&self) -> Option<SignInKey> {
        self.device.next_key.filter(|_| self.held_control() == Some(Control::ReplaceLink)).or(self.device.key)
    }

    /// She has opened the link that a held form waits for. The form is sent only when she presses its button.
    pub(super) fn link_opened(&self, form: &Form) -> Option<Response<Body>> {
        let control = self.held_control().filter(|_| form.sent.get("key").parse().ok() == self.key_to_save());
        control.map(|control| screens::enter_key(form, Some(control)))
    }

    async fn link_screens(&mut self, visit: &Visit) -> Answer {
        self.refresh().await?;
        let (language, control) = (visit.language, self.held_control());
        let Some(key) = self.key_to_save() else { return Ok(go("/")) };
        if !visit.is_change() {
            let has_file = visit.request.uri().query() == Some("file");
            return Ok(match visit.path() {
                "/key" => screens::key(language, key, self.gate.origin(), control, has_file),
                _ => screens::enter_key(&Form::new(language), control),
            });
        }
        let mut form = visit.form().await?;
        Ok(match (visit.path(), form.sent.get("do") == "file") {
            // A page cannot learn whether a download succeeded, so the link stays on the screen.
            ("/key", true) => {
                let headers = [
                    (header::CONTENT_DISPOSITION.as_str(), "attachment; filename=\"sign-in-link.html\""),
                    ("knack-next", "/key?file"),
                ];
                (headers, Html(screens::link_file(language, key, self.gate.origin()))).into_response()
            }
            ("/key", false) if control.is_none() && self.ways_in().has_link => go("/home"),
            ("/key", false) => go("/key/enter"),
            _ if SignInKey::find(form.sent.get("key")).is_ok_and(|(entered, _)| entered == key) => {
                self.device.entered_key = Some(key);
                match self.device.held.clone() {
                    Some(held) => self.send_held(held, visit).await?,
                    None => {
                        self.keep_escrow_or_defer().await;
                        go("/home")
                    }
                }
            }
            _ => {
                form.fault("key", language.say("app-key-wrong"));
                screens::enter_key(&form, control)
            }
        })
    }
}
