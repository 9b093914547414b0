//! The way of every request to the hub. Nothing that follows from a change leaves before that change is in the vault.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use knackmesh_node::vault::{Loaded, Vault, VaultError};
use knackmesh_protocol::{
    hub::request::{Action, Denial, Info, Request, Response},
    id::Id,
    limits::MESSAGE_BYTES_MAX,
    vault::{Sealed, SignInKey},
    wire,
};

use super::Browser;
use crate::{
    api::hub::site::REQUEST_PATH,
    fetch::{self, FetchError, Kind, Reply, browser::Transport},
    home::Home,
};

pub(super) struct Gate {
    browser: Arc<dyn Browser>,
    home: Home,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    vault: Option<Vault>,
    /// The hash of the home's files as they are in the vault.
    saved: Option<blake3::Hash>,
    attempt: Attempt,
    /// The last save that was not answered, and the last such that a load has found.
    unanswered: Option<Id>,
    found: Option<Id>,
}

/// What has happened since the vault was loaded.
#[derive(Clone, Default)]
pub(super) struct Attempt {
    pub has_saved: bool,
    /// Why a save failed. The home then differs from the vault, so nothing more leaves.
    pub failure: Option<VaultError>,
    /// The head of that save, which the hub may have taken before the connection broke.
    pub unconfirmed: Option<Id>,
    pub has_withdrawn: bool,
}

fn digest(files: &BTreeMap<String, Vec<u8>>) -> blake3::Hash {
    let mut hasher = blake3::Hasher::new();
    for (name, bytes) in files {
        hasher.update(name.as_bytes()).update(blake3::hash(bytes).as_bytes());
    }
    hasher.finalize()
}

impl Gate {
    pub fn new(browser: Arc<dyn Browser>, home: Home) -> Gate {
        Gate { browser, home, state: Mutex::default() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn origin(&self) -> &str {
        self.browser.origin()
    }

    /// Whether the hub says that it takes members only by invitation.
    pub fn needs_invitation(&self) -> bool {
        self.info().is_some_and(|info| info.invited_only)
    }

    pub fn info(&self) -> Option<Info> {
        let reply = self.browser.request(REQUEST_PATH, Some(&wire::encode(&Request::Info))).ok();
        let response = reply.and_then(|reply| wire::decode(&reply.body, MESSAGE_BYTES_MAX).ok());
        if let Some(Response::Info(info)) = response { Some(info) } else { None }
    }

    pub fn vault_of(&self, key: SignInKey, copy: Option<Sealed>) -> Vault {
        let browser = self.browser.clone();
        Vault::new(key, copy, move |body: &[u8]| browser.request(REQUEST_PATH, Some(body)))
    }

    pub fn set_vault(&self, vault: Option<Vault>) {
        *self.state() = State { vault, ..State::default() };
    }

    pub fn with_vault<T>(
        &self,
        work: impl FnOnce(&mut Vault) -> Result<T, VaultError>,
    ) -> Result<T, VaultError> {
        work(self.state().vault.as_mut().ok_or(VaultError::Unknown)?)
    }

    pub fn with_copy<T>(&self, read: impl FnOnce(Option<&Sealed>) -> T) -> T {
        read(self.state().vault.as_ref().and_then(Vault::copy))
    }

    /// Loads the newest version, and begins an attempt.
    pub fn load(&self) -> Result<Loaded, VaultError> {
        let loaded = self.with_vault(|vault| vault.load(false));
        let mut state = self.state();
        state.unanswered = state.attempt.unconfirmed.or(state.unanswered);
        if state.unanswered.is_some()
            && state.unanswered == state.vault.as_ref().and_then(|vault| Some(vault.copy()?.head.id()))
        {
            state.found = state.unanswered.take();
        }
        state.attempt = Attempt { failure: loaded.clone().err(), ..Attempt::default() };
        loaded
    }

    /// Whether a save that was not answered has turned up at the hub.
    pub fn has_loaded(&self, head: Id) -> bool {
        self.state().found == Some(head)
    }

    /// Whether the home differs from this device's copy of the vault.
    pub fn has_changes(&self) -> bool {
        self.home.snapshot().ok().map(|files| digest(&files)) != self.state().saved
    }

    pub fn begin(&self) {
        self.state().attempt = Attempt::default();
    }

    pub fn attempt(&self) -> Attempt {
        self.state().attempt.clone()
    }

    /// The files of the version that this device has, which the home is about to be made of.
    pub fn files(&self) -> Result<BTreeMap<String, Vec<u8>>, VaultError> {
        let files = self.with_vault(|vault| vault.files())?;
        self.state().saved = Some(digest(&files));
        Ok(files)
    }

    /// Saves the home if it has changed, or the hub lacks it.
    pub fn save(&self) -> Result<(), VaultError> {
        let mut state = self.state();
        let State { vault, saved, attempt, .. } = &mut *state;
        if let Some(failure) = &attempt.failure {
            return Err(failure.clone());
        }
        let mut save = || {
            let vault = vault.as_mut().ok_or(VaultError::Unknown)?;
            let (keys, files) =
                self.home.keys().ok().zip(self.home.snapshot().ok()).ok_or(VaultError::Damaged)?;
            let current = Some(digest(&files));
            if *saved != current || vault.is_behind() {
                let sealed = vault.seal(&files)?;
                attempt.unconfirmed = Some(sealed.head.id());
                vault.save(&keys.view, sealed)?;
                (*saved, attempt.has_saved, attempt.unconfirmed) = (current, true, None);
            }
            Ok(())
        };
        save().inspect_err(|failure: &VaultError| attempt.failure = Some(failure.clone()))
    }

    fn admit(&self, body: &[u8]) -> Result<(), VaultError> {
        let Ok(Request::Order(order)) = wire::decode(body, MESSAGE_BYTES_MAX) else { return Ok(()) };
        let has_vault = self.state().vault.as_ref().is_some_and(Vault::exists);
        match &order.body().action {
            action if action.only_reads() => Ok(()),
            // Only a member gets a vault.
            Action::Open { .. } if !has_vault => Ok(()),
            // Neither a full vault nor a hub that can store nothing keeps anybody listed.
            Action::Withdraw(_) => match self.save() {
                Ok(()) | Err(VaultError::TooLarge | VaultError::Denied(Denial::Full | Denial::Busy)) => {
                    self.state().attempt.has_withdrawn = true;
                    Ok(())
                }
                failed => failed,
            },
            _ => self.save(),
        }
    }

    fn fetch_through_hub(&self, url: &str, kind: Kind) -> Result<Reply, String> {
        let named = Kind::OF_HUBS.into_iter().find(|(one, _)| *one == kind);
        let (_, kind) = named.ok_or("the phone app reaches only its hub")?;
        let member = self.home.keys().map_err(|e| e.to_string())?.view;
        let answer =
            self.with_vault(|vault| vault.order(&member, Action::Document { url: url.to_owned(), kind }));
        Ok(match answer.map_err(|e| e.to_string())? {
            Response::Forwarded(body) => Reply { status: 200, retry_after: None, body },
            _ => Reply { status: 404, retry_after: None, body: Vec::new() },
        })
    }
}

impl Transport for Gate {
    fn send(&self, url: &str, request: fetch::browser::Request<'_>) -> Result<Reply, FetchError> {
        use fetch::browser::Request::{Document, Exchange};
        let unreachable = |reason: String| FetchError::Unreachable { url: url.to_owned(), reason };
        match (url.strip_prefix(self.origin()).filter(|path| path.starts_with('/')), request) {
            (Some(path), Document(_) | Exchange(None)) => self.browser.request(path, None),
            (Some(REQUEST_PATH), Exchange(Some(body))) => {
                self.admit(body).map_err(|error| unreachable(error.to_string()))?;
                self.browser.request(REQUEST_PATH, Some(body))
            }
            (None, Document(kind)) => self.fetch_through_hub(url, kind).map_err(unreachable),
            (_, Exchange(_)) => Err(unreachable("the phone app reaches only its hub".to_owned())),
        }
    }
}
