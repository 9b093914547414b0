//! A hub's server key, which seals the secrets in its home, and the places outside the home that hold it.
//!
//! Reasons: `docs/dev/decisions/storage.md`.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

use knackmesh_protocol::{at_rest::StorageKey, id::Id, wire::hex};

use super::{Home, HomeError, erasure::remove, private_dir, scratch::SCRATCH, write_new};
use crate::system;

/// The variable that names a folder for the server key.
pub const KEY_DIR_VARIABLE: &str = "KNACK_KEY_DIR";
/// The name of the systemd credential.
pub const KEY_CREDENTIAL: &str = "server-key";

/// Sealed bytes are this, the key's id, and the output of [`StorageKey::seal`].
const MAGIC: &[u8] = b"knack sealed 1\n";
const ID_BYTES: usize = 8;

pub(super) struct ServerKey {
    current: StorageKey,
    /// The keys that it replaces, for as long as anything may be sealed with them.
    former: Vec<StorageKey>,
}

/// Which key has sealed something.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct KeyId([u8; ID_BYTES]);

/// Why a server key cannot be used.
#[derive(Debug, thiserror::Error)]
pub(super) enum KeyError {
    #[error(
        "the hub's secrets are sealed, and its server key was not found: the home was moved or copied, or the key is lost"
    )]
    Missing(Home),
    #[error("no lasting folder outside the home takes the hub's server key")]
    NoPlace,
}

impl KeyError {
    pub fn of(error: &io::Error) -> Option<&Self> {
        error.get_ref()?.downcast_ref()
    }

    pub fn hint(&self) -> String {
        match self {
            KeyError::Missing(hub) => format!(
                "run `{}` with the recovery secret; or use the folder, the user and the {KEY_DIR_VARIABLE} that the hub had",
                hub.command(&["hub", "unlock"])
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

    fn of_key(key: &StorageKey) -> KeyId {
        let hash = blake3::derive_key("knackmesh/1 server key id", &key.seed());
        KeyId(std::array::from_fn(|at| hash[at]))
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

    /// Deletes the key's files, and the scratch folders beside them.
    pub fn remove(self, home: &Path) -> Result<(), HomeError> {
        let paths = self.files(home).into_iter().flat_map(|file| [file.with_extension(SCRATCH), file]);
        paths.filter(|path| path.exists()).try_for_each(|path| remove(&path, &mut Vec::new()))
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
    pub fn random() -> Result<Self, HomeError> {
        let mut seed = [0; 32];
        system::random::fill(&mut seed).map_err(HomeError::Random)?;
        Ok(ServerKey { current: StorageKey::from_seed(seed), former: Vec::new() })
    }

    /// This key, which also opens what `other` opens.
    pub fn replacing(&self, other: &ServerKey) -> Self {
        let former = self.former.iter().chain(other.all()).cloned().collect();
        ServerKey { current: self.current.clone(), former }
    }

    pub fn without_former(&self) -> Self {
        ServerKey { current: self.current.clone(), former: Vec::new() }
    }

    /// Reads lines of 64 hexadecimal digits, the current key first.
    pub fn parse(digits: &[u8]) -> Option<Self> {
        let key = |line: &str| Some(StorageKey::from_seed(line.parse::<Id>().ok()?.0));
        let mut keys = std::str::from_utf8(digits).ok()?.split_whitespace().map(key);
        Some(ServerKey { current: keys.next()??, former: keys.collect::<Option<_>>()? })
    }

    pub fn digits(&self) -> String {
        Vec::from_iter(self.all().map(|key| hex(&key.seed()))).join("\n")
    }

    pub fn id(&self) -> KeyId {
        KeyId::of_key(&self.current)
    }

    pub fn former_ids(&self) -> Vec<KeyId> {
        self.former.iter().map(KeyId::of_key).collect()
    }

    /// Writes the key durably into the first place that takes it.
    pub fn store(&self, home: &Path) -> Result<PathBuf, HomeError> {
        let mut files = self.id().files(home);
        files.retain(|file| file.parent().is_some_and(|dir| !system::ends_before(dir, home)));
        first_place(home, files, |file| {
            private_dir(file.parent().unwrap_or(file))?;
            write_durably(file, self.digits().as_bytes())
        })
    }

    pub fn seal(&self, plain: &[u8]) -> io::Result<Vec<u8>> {
        let sealed =
            self.current.seal(plain).ok_or_else(|| io::Error::other("it is too long to be sealed"))?;
        Ok([MAGIC, self.id().0.as_slice(), sealed.as_slice()].concat())
    }

    pub fn open(&self, sealed: &[u8]) -> io::Result<Vec<u8>> {
        let open = |key: &StorageKey| {
            key.open(sealed.strip_prefix(MAGIC)?.strip_prefix(KeyId::of_key(key).0.as_slice())?)
        };
        self.all().find_map(open).ok_or_else(|| {
            io::Error::new(io::ErrorKind::InvalidData, "a sealed secret is damaged, or of another hub")
        })
    }

    /// Seals what is plain, or sealed with a former key. `None` for anything else, which stays as it is.
    pub fn reseal(&self, bytes: &[u8]) -> io::Result<Option<Vec<u8>>> {
        match KeyId::of(bytes) {
            None => self.seal(bytes).map(Some),
            Some(id) if id == self.id() => Ok(None),
            Some(_) => self.open(bytes).ok().map(|plain| self.seal(&plain)).transpose(),
        }
    }

    fn all(&self) -> impl Iterator<Item = &StorageKey> {
        std::iter::once(&self.current).chain(&self.former)
    }
}

/// The first of the places outside `home` that this user may `write`.
pub(super) fn first_place(
    home: &Path,
    places: Vec<PathBuf>,
    write: impl Fn(&Path) -> Result<(), HomeError>,
) -> Result<PathBuf, HomeError> {
    for place in places {
        match write(&place) {
            Ok(()) => return Ok(place),
            Err(HomeError::Io(_, e))
                if [io::ErrorKind::PermissionDenied, io::ErrorKind::ReadOnlyFilesystem]
                    .contains(&e.kind()) => {}
            Err(error) => return Err(error),
        }
    }
    Err(HomeError::Io(home.to_owned(), io::Error::other(KeyError::NoPlace)))
}

/// As [`write_new`], and it outlasts a power cut.
pub(super) fn write_durably(file: &Path, bytes: &[u8]) -> Result<(), HomeError> {
    write_new(file, bytes)?;
    let dir = file.parent().unwrap_or(file);
    system::sync(dir).map_err(|e| HomeError::Io(dir.to_owned(), e))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_sealed_secret_opens_only_unchanged_and_with_its_key() {
        let [key, other] = [(); 2].map(|()| ServerKey::random().unwrap());
        let sealed = key.seal(b"sample secret").unwrap();
        assert_eq!(key.open(&sealed).unwrap(), b"sample secret");
        assert!(other.open(&sealed).is_err());
        let successor = ServerKey::parse(other.replacing(&key).digits().as_bytes()).unwrap();
        assert_eq!(other.open(&successor.reseal(&sealed).unwrap().unwrap()).unwrap(), b"sample secret");
        for at in 0..sealed.len() {
            let mut changed = sealed.clone();
            changed[at] ^= 1;
            assert!(key.open(&changed).is_err() && key.open(&sealed[..at]).is_err(), "{at}");
        }
    }
}
