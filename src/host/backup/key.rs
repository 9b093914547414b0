//! The X25519 key of a hub's backups and journal. The passphrase wraps it once, so that no backup pays for scrypt.

use std::{
    cell::RefCell,
    collections::HashSet,
    fmt,
    io::{self, BufRead, BufReader, Read, Write},
    iter::once,
};

use age::{DecryptError, Decryptor, EncryptError, Identity, Recipient, secrecy::ExposeSecret, x25519};
use age_core::format::{FileKey, Stanza};
use serde::{Deserialize, Serialize};

use super::{BackupError, encrypt_to, open_from, wrap};

/// The stanza of an age header whose body is the wrapped key. Other programs ignore it.
const TAG: &str = "knack-key";

/// Its public half is secret too, so only a holder of the passphrase can forge a file.
#[derive(Clone, Serialize, Deserialize)]
pub struct BackupKey {
    identity: String,
    /// An age file of the identity, encrypted with the passphrase.
    wrapped: Vec<u8>,
}

impl fmt::Debug for BackupKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("BackupKey")
    }
}

impl BackupKey {
    pub fn generate(passphrase: &str) -> Result<Self, BackupError> {
        let identity = x25519::Identity::generate().to_string().expose_secret().to_owned();
        Ok(BackupKey { wrapped: wrap(identity.as_bytes(), passphrase)?, identity })
    }

    /// Encrypts what `write` writes. The result opens with this key, or with the passphrase alone.
    pub fn seal(
        &self,
        sealed: &mut dyn Write,
        write: &mut dyn FnMut(&mut dyn Write) -> io::Result<()>,
    ) -> io::Result<()> {
        encrypt_to(self, write, sealed)
    }

    /// The reader fails where the file was altered or truncated.
    pub fn open<'a>(&self, sealed: Box<dyn Read + 'a>) -> io::Result<Box<dyn Read + 'a>> {
        let invalid = |error| match error {
            DecryptError::Io(error) => error,
            other => io::Error::new(io::ErrorKind::InvalidData, other.to_string()),
        };
        let decryptor = Decryptor::new_buffered(BufReader::new(sealed)).map_err(invalid)?;
        Ok(Box::new(decryptor.decrypt(once(&self.identity()? as &dyn Identity)).map_err(invalid)?))
    }

    /// The key in the header of an age file, if that has one.
    pub(super) fn of_header(head: impl BufRead, passphrase: &str) -> Result<Option<Self>, BackupError> {
        let finder = Finder::default();
        // age shows the stanzas only to an identity.
        let _ = Decryptor::new_buffered(head).and_then(|file| file.decrypt(once(&finder as &dyn Identity)));
        let Some(wrapped) = finder.0.into_inner() else { return Ok(None) };
        let mut identity = Vec::new();
        open_from(&mut wrapped.as_slice(), &mut identity, passphrase)?;
        Ok(Some(BackupKey { identity: String::from_utf8_lossy(&identity).into_owned(), wrapped }))
    }

    fn identity(&self) -> io::Result<x25519::Identity> {
        self.identity.parse().map_err(io::Error::other)
    }
}

impl Recipient for BackupKey {
    fn wrap_file_key(&self, key: &FileKey) -> Result<(Vec<Stanza>, HashSet<String>), EncryptError> {
        let (mut stanzas, labels) = self.identity()?.to_public().wrap_file_key(key)?;
        stanzas.push(Stanza { tag: TAG.to_owned(), args: Vec::new(), body: self.wrapped.clone() });
        Ok((stanzas, labels))
    }
}

#[derive(Default)]
struct Finder(RefCell<Option<Vec<u8>>>);

impl Identity for Finder {
    fn unwrap_stanza(&self, stanza: &Stanza) -> Option<Result<FileKey, DecryptError>> {
        if stanza.tag == TAG {
            self.0.replace(Some(stanza.body.clone()));
        }
        None
    }
}
