//! The phone app: the holder's screens and her node in a browser, on a home that lives in a vault at her hub.
//!
//! Invariants: the vault is the home, and the browser's storage only a cache. A change runs on the newest version, and is saved
//! before anything that follows from it is sent (`gate`) or confirmed (`session`).

mod account;
mod devices;
mod duplicates;
mod entrance;
mod gate;
mod last_way;
mod parts;
mod recovery;
mod screens;
mod session;

use std::{path::Path, sync::Arc};

use axum::{
    body::{Body, Bytes, to_bytes},
    http::{Method, Request, Response, StatusCode, header},
    response::IntoResponse,
};
use knackmesh_protocol::{
    recovery::{Escrow, Kept},
    vault::SignInKey,
    wire,
};
use serde::{Deserialize, Serialize};

pub(super) use self::screens::{move_section, sign_in_section};
use self::{gate::Gate, session::Session};
use super::{
    form::Form,
    frame,
    routes::{self, go},
    sent::Sent,
    words::Language,
};
use crate::{
    api::{Code, Error},
    client::wallet::draft::ProfileDraft,
    fetch::{self, FetchError, Reply},
    home::{Home, write_new},
};

/// The file and the folder that the browser keeps between visits, if it keeps anything.
const DEVICE_FILE: &str = "device";
const PARTS_FOLDER: &str = "parts";

/// What the app needs of the page that runs it.
pub trait Browser: Send + Sync {
    /// The origin of the hub that served the app.
    fn origin(&self) -> &str;

    /// A GET of a path at that hub, or with a body a POST. It blocks.
    fn request(&self, path: &str, body: Option<&[u8]>) -> Result<Reply, FetchError>;
}

/// How far the owner has come on this device.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
enum Stage {
    /// A key may have been made, and has no vault.
    #[default]
    New,
    #[serde(alias = "Created")]
    SignedIn,
}

/// What is kept in [`DEVICE_FILE`].
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Device {
    stage: Stage,
    key: Option<SignInKey>,
    /// The newest version seen, for reading offline and for noticing an older one. Its parts are in [`PARTS_FOLDER`].
    copy: Option<knackmesh_protocol::vault::Sealed>,
    language: String,
    /// The key that is about to replace `key`, or has done so without an answer.
    next_key: Option<SignInKey>,
    /// The key whose link she has opened or entered here.
    entered_key: Option<SignInKey>,
    /// For whom the hub keeps the key, as it said last.
    kept: Kept,
    held: Option<last_way::Held>,
    /// The profile that is shown; empty for the main one.
    profile: String,
    invitation: String,
    /// A school's collection code that waits for her to sign in.
    collection: String,
    /// The address to which the member list's link was sent.
    listed_address: String,
    /// What the hub calls itself.
    hub_name: String,
    /// The screen that she came for.
    next: String,
    /// How far she has come with signing in.
    entrance: entrance::Entrance,
    /// What a CV or a job title proposes, until it is published.
    draft: Option<ProfileDraft>,
}

/// One tab's app.
pub struct App {
    gate: Arc<Gate>,
    home: Home,
    device: Device,
    /// The hash of the device's file as it was written last.
    written: Option<blake3::Hash>,
    session: Option<Session>,
    /// The date of the hub's backup that the home went back to, until she is told.
    restored: Option<knackmesh_protocol::time::Timestamp>,
    /// What the hub has confirmed in this visit that it keeps for recovery.
    escrow: Option<Escrow>,
    /// Whether the hub has said in this visit for whom it keeps the key.
    knows_ways: bool,
    /// Whether an e-mailed code has just yielded the key, until the home is opened.
    came_by_code: bool,
}

/// A request that can be run more than once.
struct Visit {
    request: Request<Bytes>,
    language: Language,
}

impl Visit {
    fn path(&self) -> &str {
        self.request.uri().path()
    }

    fn is_change(&self) -> bool {
        self.request.method() == Method::POST
    }

    fn to_request(&self) -> Request<Body> {
        self.request.clone().map(Body::from)
    }

    async fn form(&self) -> Result<Form, Error> {
        let mut request = self.to_request();
        axum::extract::DefaultBodyLimit::disable().apply(&mut request);
        Ok(Form::of(self.language, Sent::read(request).await?))
    }
}

impl App {
    /// `root` is the folder of the browser's files.
    ///
    /// # Errors
    /// When the browser's files cannot be used.
    pub fn new(browser: Arc<dyn Browser>, root: &Path) -> Result<App, Error> {
        let home = Home::find(Some(root.join("home")))?;
        let gate = Arc::new(Gate::new(browser, home.clone()));
        fetch::browser::install(gate.clone());
        let kept =
            std::fs::read(root.join(DEVICE_FILE)).ok().and_then(|bytes| wire::decode_kept(&bytes).ok());
        let mut app = App {
            gate,
            home,
            device: kept.unwrap_or_default(),
            written: None,
            session: None,
            restored: None,
            escrow: None,
            knows_ways: false,
            came_by_code: false,
        };
        if let Some(key) = app.device.key {
            let copy =
                app.device.copy.take().and_then(|copy| parts::read(&root.join(PARTS_FOLDER), key, copy));
            app.gate.set_vault(Some(app.gate.vault_of(key, copy)));
        }
        Ok(app)
    }

    /// Answers a link or a form. A response in plain text is an alert: the screen stays, with what was entered.
    pub async fn serve(&mut self, request: Request<Vec<u8>>) -> Response<Vec<u8>> {
        if self.device.hub_name.is_empty() && request.uri().path() == "/open" {
            self.device.hub_name = self.gate.info().map(|info| info.name).unwrap_or_default();
        }
        frame::OWNER.scope(self.hub_name(), Box::pin(self.answer(request))).await
    }

    fn hub_name(&self) -> String {
        match self.device.hub_name.as_str() {
            "" => screens::host(self.gate.origin()).to_owned(),
            name => name.to_owned(),
        }
    }

    async fn answer(&mut self, request: Request<Vec<u8>>) -> Response<Vec<u8>> {
        let language =
            Language::of_tag(&self.device.language).unwrap_or_else(|| routes::language(request.headers()));
        let mut request = request.map(Bytes::from);
        request
            .headers_mut()
            .insert(header::ACCEPT_LANGUAGE, header::HeaderValue::from_static(language.tag()));
        let visit = Visit { request, language };
        let response = match Box::pin(self.guard(&visit)).await {
            Ok(response) => response,
            Err(error) if [Code::VAULT_MOVED, Code::VAULT_UNKNOWN].contains(&error.code) => {
                screens::gone(language, &error)
            }
            Err(error) if error.code == Code::VAULT_REVOKED => {
                Box::pin(self.leave_revoked_key(language)).await
            }
            Err(error) if error.code == Code::VAULT_LOST => {
                screens::lost(&Form::new(language), self.arrival())
            }
            Err(error) => {
                (StatusCode::SERVICE_UNAVAILABLE, frame::explained(language, &error).0).into_response()
            }
        };
        self.write_device();
        let (parts, body) = response.into_parts();
        Response::from_parts(parts, to_bytes(body, usize::MAX).await.unwrap_or_default().into())
    }

    async fn dispatch(&mut self, visit: &Visit) -> Result<Response<Body>, Error> {
        let (language, stage) = (visit.language, self.device.stage);
        Ok(match (visit.is_change(), visit.path(), stage) {
            (true, "/open", _) => self.open(visit.form().await?).await?,
            (true, "/language", _) => {
                let sent = visit.form().await?.sent;
                sent.get("language").clone_into(&mut self.device.language);
                go(sent.local_path("back").unwrap_or("/settings"))
            }
            (true, "/sign-in", _) => self.sign_in(visit.form().await?).await?,
            (true, "/sign-in/mail", Stage::New) => self.send_code(visit.form().await?)?,
            (true, "/sign-in/code", Stage::New) => Box::pin(self.use_code(visit.form().await?)).await?,
            (false, "/sign-in/code", Stage::New) => Box::pin(self.code_screen(language)).await?,
            (true, "/sign-in/new", Stage::New) => Box::pin(self.register(visit.form().await?)).await?,
            (true, "/sign-in/gather", Stage::New) => Box::pin(self.gather(visit.form().await?)).await?,
            (true, "/start", Stage::New) => self.take_pasted(&visit.form().await?),
            (true, "/sign-out", _) => self.sign_out().await.map(|()| signed_out(go("/")))?,
            (true, "/upload", Stage::SignedIn) => {
                self.create(visit.form().await?).await?.unwrap_or_else(|| go("/"))
            }
            (true, "/restore", Stage::New) => self.restore(visit.form().await?).await?,
            (false, "/restore", Stage::New) => self.restore_screen(&self.invitation_form(language)),
            (false, "/sign-in", Stage::New) => {
                if self.may_register() {
                    self.prepare().await?;
                }
                self.sign_in_screen(&self.address_form(language))
            }
            (_, _, Stage::New) => Box::pin(self.receive(visit)).await?,
            (_, "/devices" | "/devices/sign-out" | "/devices/done", _) => {
                Box::pin(self.devices(visit)).await?
            }
            (false, "/start", _) => go("/start/cv"),
            (false, "/sign-in" | "/sign-in/code" | "/restore", _) => go("/"),
            (false, "/profile/enter", _) => {
                Sent::of(visit.request.uri().query().unwrap_or_default().as_bytes())?
                    .get("name")
                    .clone_into(&mut self.device.profile);
                go("/")
            }
            _ => self.run(visit).await?,
        })
    }

    fn write_device(&mut self) {
        let folder = self.home.dir().with_file_name(PARTS_FOLDER);
        self.device.copy = self.gate.with_copy(|copy| parts::write(&folder, copy)).unwrap_or_default();
        if let Ok(site) = self.site() {
            self.device.draft.clone_from(&site.profile().draft);
        }
        let bytes = wire::encode(&self.device);
        let hash = Some(blake3::hash(&bytes));
        if hash != self.written && write_new(&self.home.dir().with_file_name(DEVICE_FILE), &bytes).is_ok() {
            self.written = hash;
        }
    }
}

/// Has the page tell the other tabs, which still hold the keys.
fn signed_out(response: Response<Body>) -> Response<Body> {
    ([("knack-signed-out", "yes")], response).into_response()
}
