//! A hub's server key, which seals the secrets in its home, and the places outside the home that hold it.
//!
//! It derives from the hub's first root and node keys. So a restore yields the same key, and sealing can be repeated after a kill.
//! Reasons: `docs/dev/decisions/server-key.md`.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

use aes_gcm::{
    Aes256Gcm,
    aead::{Aead, KeyInit, Nonce},
};
use knackmesh_protocol::{id::Id, wire::hex};

use super::{HomeError, private_dir, write_new};
use crate::system;

/// The variable that names a folder for the server key.
pub const KEY_DIR_VARIABLE: &str = "KNACK_KEY_DIR";
/// The name of the systemd credential.
pub const KEY_CREDENTIAL: &str = "server-key";

/// Sealed bytes are this, the key's id, a nonce, and the output of AES-256-GCM.
const MAGIC: &[u8] = b"knack sealed 1\n";
const ID_BYTES: usize = 8;
const NONCE_BYTES: usize = 12;

pub(super) struct ServerKey(Id);

/// Which key has sealed something.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct KeyId([u8; ID_BYTES]);

/// Why a server key cannot be used.
#[derive(Debug, thiserror::Error)]
pub(super) enum KeyError {
    #[error(
        "the hub's secrets are sealed, and its server key was not found: the home was moved or copied, or the key is lost"
    )]
    Missing,
    #[error("no lasting folder outside the home takes the hub's server key")]
    NoPlace,
}

impl KeyError {
    pub fn of(error: &io::Error) -> Option<&Self> {
        error.get_ref()?.downcast_ref()
    }

    pub fn hint(&self) -> String {
        match self {
            KeyError::Missing => format!(
                "run `knack hub unlock` with the recovery secret; or use the folder, the user and the {KEY_DIR_VARIABLE} that the hub had"
            ),
            KeyError::NoPlace => format!(
                "set {KEY_DIR_VARIABLE} to a folder outside the home, in a container a second volume, for the hub and its commands"
            ),
        }
    }
}

impl KeyId {
    /// `None` unless the bytes are sealed.
    pub fn of(sealed: &[u8]) -> Option<KeyId> {
        sealed.strip_prefix(MAGIC)?.first_chunk().copied().map(KeyId)
    }

    /// The files that may hold the key of the hub in `home`, the preferred first.
    ///
    /// Their names depend on where the home is, so that a copy on the same machine finds none.
    pub fn files(self, home: &Path) -> Vec<PathBuf> {
        let real = |path: &Path| system::real_path(path).unwrap_or_else(|_| path.to_owned());
        let home = real(home);
        let name = |place: &Path| {
            let hash = Id::of(&[self.0.as_slice(), place.as_os_str().as_encoded_bytes()].concat());
            format!("knack-server-key-{}", hex(&hash.0[..ID_BYTES]))
        };
        let folder = |variable: &str| {
            let value = env::var_os(variable).filter(|value| !value.is_empty())?;
            std::path::absolute(value).ok().map(|dir| real(&dir))
        };
        let beside = home.parent().zip(home.file_name());
        let files = [
            folder(KEY_DIR_VARIABLE).map(|dir| dir.join(name(&home))),
            beside.map(|(above, own)| above.join(format!(".{}", name(Path::new(own))))),
            folder(system::USER_FOLDER_VARIABLE).map(|dir| dir.join(".local/state").join(name(&home))),
        ];
        files.into_iter().flatten().filter(|file| !file.starts_with(&home)).collect()
    }

    /// The key, and the file that has it.
    pub fn find(self, home: &Path) -> Option<(ServerKey, PathBuf)> {
        let credential = env::var_os("CREDENTIALS_DIRECTORY").map(|dir| Path::new(&dir).join(KEY_CREDENTIAL));
        credential.into_iter().chain(self.files(home)).find_map(|file| {
            let key = ServerKey::parse(&fs::read(&file).ok()?)?;
            (key.id() == self).then_some((key, file))
        })
    }
}

impl ServerKey {
    pub fn derive(root: Id, node: Id) -> Self {
        ServerKey(Id(blake3::derive_key("knackmesh/1 server key", &[root.0, node.0].concat())))
    }

    pub fn parse(digits: &[u8]) -> Option<Self> {
        parse_seed(digits).map(ServerKey)
    }

    pub fn digits(&self) -> String {
        hex(&self.0.0)
    }

    pub fn id(&self) -> KeyId {
        let hash = self.subkey("knackmesh/1 server key id");
        KeyId(std::array::from_fn(|at| hash[at]))
    }

    /// Writes the key durably into the first place that takes it.
    pub fn store(&self, home: &Path) -> Result<PathBuf, HomeError> {
        for file in self.id().files(home) {
            let Some(dir) = file.parent().filter(|dir| !system::ends_before(dir, home)) else { continue };
            let written = private_dir(dir)
                .and_then(|()| write_new(&file, self.digits().as_bytes()))
                .and_then(|()| system::sync(dir).map_err(|e| HomeError::Io(dir.to_owned(), e)));
            match written {
                Ok(()) => return Ok(file),
                Err(HomeError::Io(_, e))
                    if [io::ErrorKind::PermissionDenied, io::ErrorKind::ReadOnlyFilesystem]
                        .contains(&e.kind()) => {}
                Err(error) => return Err(error),
            }
        }
        Err(HomeError::Io(home.to_owned(), io::Error::other(KeyError::NoPlace)))
    }

    /// The nonce is a keyed hash of the plaintext, so it repeats only with that.
    pub fn seal(&self, plain: &[u8]) -> io::Result<Vec<u8>> {
        let hash = blake3::keyed_hash(&self.subkey("knackmesh/1 server key nonce"), plain);
        let nonce = &hash.as_bytes()[..NONCE_BYTES];
        let encrypt = || self.cipher()?.encrypt(&Nonce::<Aes256Gcm>::try_from(nonce).ok()?, plain).ok();
        let encrypted = encrypt().ok_or_else(|| io::Error::other("it is too long to be sealed"))?;
        Ok([MAGIC, self.id().0.as_slice(), nonce, encrypted.as_slice()].concat())
    }

    pub fn open(&self, sealed: &[u8]) -> io::Result<Vec<u8>> {
        let decrypt = || {
            let rest = sealed.strip_prefix(MAGIC)?.strip_prefix(self.id().0.as_slice())?;
            let (nonce, encrypted) = rest.split_at_checked(NONCE_BYTES)?;
            self.cipher()?.decrypt(&Nonce::<Aes256Gcm>::try_from(nonce).ok()?, encrypted).ok()
        };
        decrypt().ok_or_else(|| {
            io::Error::new(io::ErrorKind::InvalidData, "a sealed secret is damaged, or of another hub")
        })
    }

    fn cipher(&self) -> Option<Aes256Gcm> {
        Aes256Gcm::new_from_slice(&self.subkey("knackmesh/1 server key encryption")).ok()
    }

    fn subkey(&self, context: &str) -> [u8; 32] {
        blake3::derive_key(context, &self.0.0)
    }
}

/// A file of 64 hexadecimal digits.
pub(super) fn parse_seed(digits: &[u8]) -> Option<Id> {
    std::str::from_utf8(digits).ok()?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_sealed_secret_opens_only_unchanged_and_with_its_key() {
        let [key, other] = [1, 2].map(|byte| ServerKey::derive(Id([0; 32]), Id([byte; 32])));
        let sealed = key.seal(b"sample secret").unwrap();
        assert_eq!(key.open(&sealed).unwrap(), b"sample secret");
        assert!(other.open(&sealed).is_err());
        for at in 0..sealed.len() {
            let mut changed = sealed.clone();
            changed[at] ^= 1;
            assert!(key.open(&changed).is_err() && key.open(&sealed[..at]).is_err(), "{at}");
        }
    }
}
