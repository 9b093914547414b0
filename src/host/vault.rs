//! The client of a vault: loading it from its hub, and saving it by compare-and-swap. It blocks.
//!
//! It needs no home, since it is how a browser gets one.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    hub::{
        pass::{Pass, Passes},
        request::{Action, Denial, Info, Order, Request, Response},
    },
    id::{Id, NodeId},
    key::SecretKey,
    limits::{LOST_TAIL_NUMBERS_MAX, MESSAGE_BYTES_MAX},
    recovery::Escrow,
    share::FolderKey,
    time::Timestamp,
    vault::{EscrowedKey, KeyError, Operation, Part, Sealed, SignInKey, State},
    wire,
};

use crate::{
    fetch::{FetchError, Reply},
    home::{Signers, change_passes},
};

/// Attempts at one request, and at reading a vault that is being changed.
const ATTEMPTS: usize = 3;

/// Why a vault was not loaded or saved.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VaultError {
    #[error(transparent)]
    Key(#[from] KeyError),
    #[error("the hub has no profile for this sign-in key")]
    Unknown,
    /// The hub was restored from a backup of this date. It says whether this device has the last version.
    #[error("the hub was restored from a backup that lacks this profile")]
    Lost { made: Timestamp, is_latest: bool },
    #[error("this profile has moved to a computer")]
    Moved,
    #[error("this sign-in key was replaced")]
    Revoked,
    #[error("the profile was changed on another device meanwhile")]
    Conflict,
    #[error("the hub offers an older version of the profile than this device has seen")]
    Outdated,
    #[error("what the hub holds does not decrypt")]
    Damaged,
    #[error("the profile is too large for a vault")]
    TooLarge,
    #[error("the hub was not reached: {0}")]
    Unreachable(String),
    #[error(transparent)]
    Denied(#[from] Denial),
}

/// Posts a body to a hub's path for requests.
pub trait Post: Fn(&[u8]) -> Result<Reply, FetchError> + Send {}

impl<F: Fn(&[u8]) -> Result<Reply, FetchError> + Send> Post for F {}

/// A vault at a hub, and the version that this device has.
pub struct Vault {
    post: Box<dyn Post>,
    info: Option<Info>,
    key: SignInKey,
    copy: Option<Sealed>,
    /// The hub's version, as it was last seen.
    remote: Option<Remote>,
    /// The head that was decrypted last. Each load and save asks for it several times.
    described: RefCell<Option<Remote>>,
    /// Spares a save from encrypting a kept CV again.
    index: RefCell<BTreeMap<Id, Id>>,
    /// Those of the key, and of its files once they were read.
    passes: RefCell<Passes>,
}

#[derive(Clone)]
struct Remote {
    head: Id,
    version: u64,
    parts: BTreeSet<Id>,
}

/// What a load has found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loaded {
    Unchanged,
    Changed,
    /// The hub was restored from a backup of this date. The copy is the newer of the hub's and this device's, and either may be
    /// out of date.
    Restored(Option<Timestamp>),
}

impl Vault {
    /// `copy` is what this device has seen last.
    pub fn new(key: SignInKey, copy: Option<Sealed>, post: impl Post + 'static) -> Self {
        let passes = RefCell::new(Passes::default().with(&key));
        let (described, index) = Default::default();
        Vault { post: Box::new(post), info: None, key, copy, remote: None, described, index, passes }
    }

    pub fn copy(&self) -> Option<&Sealed> {
        self.copy.as_ref()
    }

    /// Whether the hub is known to have the vault.
    pub fn exists(&self) -> bool {
        self.remote.is_some()
    }

    /// Whether the hub lacks this device's version.
    pub fn is_behind(&self) -> bool {
        self.remote.as_ref().map(|remote| remote.head) != self.copy.as_ref().map(|copy| copy.head.id())
            || !self.exists()
    }

    /// The hub, once it has answered.
    pub fn hub(&self) -> Option<NodeId> {
        Some(self.info.as_ref()?.address.node.clone())
    }

    /// The files of the copy. They get this key's passes, which a version from a hub's backup may lack.
    pub fn files(&self) -> Result<BTreeMap<String, Vec<u8>>, VaultError> {
        let mut files = self.copy.as_ref().and_then(|copy| self.key.open(copy)).ok_or(VaultError::Damaged)?;
        self.passes.replace(change_passes(&mut files, |passes| passes.with(&self.key)));
        Ok(files)
    }

    /// Gets the newest version. With `is_moving`, also one that has moved within the last day.
    pub fn load(&mut self, is_moving: bool) -> Result<Loaded, VaultError> {
        for _ in 0..ATTEMPTS {
            let known = self.copy.as_ref().map(|copy| copy.head.id());
            let state = match self.ask(None, Operation::Load { known })? {
                Response::Done => {
                    self.remote = Some(self.describe(self.copy.as_ref().ok_or(VaultError::Damaged)?)?);
                    return Ok(Loaded::Unchanged);
                }
                Response::Vault(state) if !state.moved || (is_moving && !state.head.0.is_empty()) => state,
                Response::Absent => {
                    self.remote = None;
                    if self.is_revoked()? {
                        return Err(VaultError::Revoked);
                    }
                    let lost = self.recover()?.map(|(made, is_latest)| VaultError::Lost { made, is_latest });
                    return Err(lost.unwrap_or(VaultError::Unknown));
                }
                other => return Err(refusal(&other)),
            };
            if let Some(loaded) = self.take(state)? {
                return Ok(loaded);
            }
        }
        Err(VaultError::Damaged)
    }

    /// `None` if a part is gone, as after another device's save.
    fn take(&mut self, state: State) -> Result<Option<Loaded>, VaultError> {
        let mut sealed = Sealed { head: state.head, ..Sealed::default() };
        let (remote, seen) = (self.describe(&sealed)?, self.version());
        if remote.version < seen && !state.restored {
            return Err(VaultError::Outdated);
        }
        if remote.version >= seen {
            for id in &remote.parts {
                let part = match self.copy.as_ref().and_then(|copy| copy.parts.get(id)).cloned() {
                    Some(part) => part,
                    None => match self.ask(None, Operation::Part(*id))? {
                        Response::Forwarded(bytes) => bytes.into(),
                        _ => return Ok(None),
                    },
                };
                sealed.parts.insert(*id, part);
            }
            self.key.open(&sealed).ok_or(VaultError::Damaged)?;
            self.copy = Some(sealed);
        }
        self.remote = Some(remote);
        Ok(Some(match state.restored.then(|| self.recover()).transpose()? {
            None => Loaded::Changed,
            Some(Some((_, true))) => {
                // Another device may have lost versions, and must not refuse the next save as older.
                if let Some(remote) = &mut self.remote {
                    remote.version += LOST_TAIL_NUMBERS_MAX;
                }
                Loaded::Changed
            }
            Some(recovered) => Loaded::Restored(recovered.map(|(made, _)| made)),
        }))
    }

    fn is_revoked(&mut self) -> Result<bool, VaultError> {
        // Version 0 was never uploaded.
        if self.copy.is_some() && self.version() == 0 {
            return Ok(false);
        }
        Ok(self.ask(None, Operation::Revoked)? == Response::Done)
    }

    /// The date of the backup that cost the vault its last version, and whether this device has that.
    fn recover(&mut self) -> Result<Option<(Timestamp, bool)>, VaultError> {
        // Version 0 was never uploaded.
        let Some(known) = self.copy.as_ref().filter(|_| self.version() > 0).map(|copy| copy.head.id()) else {
            return Ok(None);
        };
        match self.ask(None, Operation::Recover { known })? {
            Response::Restored { made, is_latest } => Ok(Some((made, is_latest))),
            _ => Ok(None),
        }
    }

    /// The next version, with these files.
    pub fn seal(&self, files: &BTreeMap<String, Vec<u8>>) -> Result<Sealed, VaultError> {
        let last = self.version().max(self.remote.as_ref().map_or(0, |remote| remote.version));
        self.key
            .reseal(last + 1, files, self.copy.as_ref(), &mut self.index.borrow_mut())
            .ok_or(VaultError::TooLarge)
    }

    /// Replaces the version that was loaded, or creates the vault of `member`. After [`VaultError::Unreachable`] it may have done so.
    pub fn save(&mut self, member: &SecretKey, sealed: Sealed) -> Result<(), VaultError> {
        for (id, part) in &sealed.parts {
            if !self.remote.as_ref().is_some_and(|remote| remote.parts.contains(id)) {
                self.change(Some(member), Operation::Stage(part.clone()))?;
            }
        }
        let (replaces, parts) =
            (self.remote.as_ref().map(|remote| remote.head), sealed.parts.keys().copied().collect());
        self.change(Some(member), Operation::Save { replaces, head: sealed.head.clone(), parts })?;
        self.remote = Some(self.describe(&sealed)?);
        self.copy = Some(sealed);
        Ok(())
    }

    /// Replaces the version that was loaded by `files` under another key, and revokes this one. The `profiles` then need the
    /// new key's passes. After [`VaultError::Unreachable`] or [`VaultError::Unknown`] it may have done so.
    pub fn rekey(
        &mut self,
        owner: &SecretKey,
        key: SignInKey,
        mut files: BTreeMap<String, Vec<u8>>,
        escrow: Escrow,
        profiles: &[Signers],
    ) -> Result<(), VaultError> {
        let replaces = self.remote.as_ref().ok_or(VaultError::Unknown)?.head;
        change_passes(&mut files, |passes| passes.after_sign_out(&key));
        let sealed = key.seal(self.version() + 1, &files).ok_or(VaultError::TooLarge)?;
        let parts = sealed.parts.keys().copied().collect();
        for part in sealed.parts.into_values() {
            self.change(Some(owner), Operation::Stage(part))?;
        }
        let escrow = match escrow {
            Escrow::Mail(key) => Some(EscrowedKey::Mail(key)),
            Escrow::Passkey { wrapped, .. } => Some(EscrowedKey::Passkey(wrapped)),
            _ => None,
        };
        let (token, head, locks) = (key.token(), sealed.head, self.locks(&key, profiles)?);
        self.change(Some(owner), Operation::Rekey { replaces, token, head, parts, escrow, locks })
    }

    /// They are signed once, so they get a fresh challenge.
    fn locks(&self, key: &SignInKey, profiles: &[Signers]) -> Result<Vec<Part>, VaultError> {
        let Response::Info(info) = self.send(&Request::Info)? else { return Err(Denial::Unsupported.into()) };
        let (hub, mut locks) = (&info.address.node, Vec::new());
        for Signers { keys, folder } in profiles {
            let view = keys.view.public();
            for (signer, folder) in [(&keys.view, Some(FolderKey::new(folder, hub))), (&keys.node, None)] {
                let action = Action::Lock { pass: Pass::of(key, hub, &view), folder };
                let shown = self.passes.borrow().shown_at(hub, &view);
                let order = Order::sign_with(signer, hub.clone(), info.challenge, action, shown)
                    .ok_or(VaultError::TooLarge)?;
                locks.push(wire::encode(&Request::Order(order)).into());
            }
        }
        Ok(locks)
    }

    /// Keeps every device from changing the version that was loaded.
    pub fn mark_moved(&mut self) -> Result<(), VaultError> {
        let head = self.remote.as_ref().ok_or(VaultError::Unknown)?.head;
        self.change(None, Operation::Move(head))
    }

    pub fn delete(&mut self) -> Result<(), VaultError> {
        self.ask(None, Operation::Delete).map(drop)
    }

    /// Has the hub carry out any action that may be repeated.
    pub fn order(&mut self, signer: &SecretKey, action: Action) -> Result<Response, VaultError> {
        let mut failure = VaultError::Denied(Denial::Stale);
        for _ in 0..ATTEMPTS {
            match self.attempt(signer, action.clone()) {
                Err(VaultError::Denied(Denial::Stale)) => self.info = None,
                Err(error @ VaultError::Unreachable(_)) => failure = error,
                result => return result,
            }
        }
        Err(failure)
    }

    fn attempt(&mut self, signer: &SecretKey, action: Action) -> Result<Response, VaultError> {
        if self.info.is_none()
            && let Response::Info(info) = self.send(&Request::Info)?
        {
            self.info = Some(info);
        }
        let info = self.info.as_ref().ok_or(Denial::Unsupported)?;
        let passes = self.passes.borrow().shown_at(&info.address.node, &signer.public());
        let order = Order::sign_with(signer, info.address.node.clone(), info.challenge, action, passes)
            .ok_or(VaultError::TooLarge)?;
        self.send(&Request::Order(order))
    }

    fn send(&self, request: &Request) -> Result<Response, VaultError> {
        let reply =
            (self.post)(&wire::encode(request)).map_err(|e| VaultError::Unreachable(e.to_string()))?;
        match (reply.status, wire::decode(&reply.body, MESSAGE_BYTES_MAX)) {
            (200, Ok(Response::Denied(denial))) => Err(denial.into()),
            (200, Ok(response)) => Ok(response),
            (429, _) => Err(Denial::Busy.into()),
            (status, _) => {
                Err(VaultError::Unreachable(format!("it answers with status {status}, and not as a hub")))
            }
        }
    }

    /// Without a member's key it signs with one that the hub could derive itself.
    fn ask(&mut self, member: Option<&SecretKey>, operation: Operation) -> Result<Response, VaultError> {
        let (token, stranger) = (self.key.token(), SecretKey::from_seed(self.key.token().id().0));
        self.order(member.unwrap_or(&stranger), Action::Vault { token, operation })
    }

    fn change(&mut self, member: Option<&SecretKey>, operation: Operation) -> Result<(), VaultError> {
        match self.ask(member, operation)? {
            Response::Done => Ok(()),
            other => Err(refusal(&other)),
        }
    }

    fn version(&self) -> u64 {
        self.copy.as_ref().and_then(|copy| self.describe(copy).ok()).map_or(0, |head| head.version)
    }

    fn describe(&self, sealed: &Sealed) -> Result<Remote, VaultError> {
        let (id, mut last) = (sealed.head.id(), self.described.borrow_mut());
        if let Some(known) = last.as_ref().filter(|known| known.head == id) {
            return Ok(known.clone());
        }
        let head = self.key.open_head(&sealed.head).ok_or(VaultError::Damaged)?;
        Ok(last.insert(Remote { head: id, version: head.version, parts: head.parts().collect() }).clone())
    }
}

fn refusal(response: &Response) -> VaultError {
    match response {
        Response::Absent => VaultError::Unknown,
        Response::Vault(state) if state.moved => VaultError::Moved,
        Response::Vault(_) => VaultError::Conflict,
        _ => VaultError::Damaged,
    }
}
