//! Signed notes (C2SP signed-note): a text, and below it a line for each signature. Cosignatures bear a time (C2SP tlog-cosignature).

use std::{fmt, str::FromStr};

use base64::{Engine, engine::general_purpose::STANDARD};
use sha2::{Digest, Sha256};

use super::LogError;
use crate::{
    key::{PublicKey, SecretKey, Signature},
    limits::{LOG_NAME_BYTES_MAX, LOG_NOTE_BYTES_MAX, LOG_SIGNATURES_MAX},
    time::Timestamp,
};

/// How a signature's line begins: an em dash and a space.
const DASH: &str = "\u{2014} ";

/// What a key signs with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    /// Ed25519 over the text: a log.
    Log = 0x01,
    /// Ed25519 over a time and the text: a cosigner.
    Cosigner = 0x04,
}

/// The name and the public key of a log or of a cosigner, written `NAME+ID+KEY`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VerifierKey {
    name: String,
    kind: Kind,
    key: PublicKey,
}

impl VerifierKey {
    /// Its name, by which it signs. For a log it is the origin.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The public key.
    pub fn key(&self) -> &PublicKey {
        &self.key
    }

    /// Whether it is that of a cosigner, and not of a log.
    pub fn is_cosigner(&self) -> bool {
        self.kind == Kind::Cosigner
    }

    /// The four bytes by which signatures name the key.
    fn id(&self) -> [u8; 4] {
        let hash = Sha256::new()
            .chain_update(&self.name)
            .chain_update([b'\n', self.kind as u8])
            .chain_update(self.key.as_bytes())
            .finalize();
        [hash[0], hash[1], hash[2], hash[3]]
    }
}

impl fmt::Display for VerifierKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let id = crate::wire::hex(&self.id());
        let key = STANDARD.encode([&[self.kind as u8], self.key.as_bytes().as_slice()].concat());
        write!(f, "{}+{id}+{key}", self.name)
    }
}

impl FromStr for VerifierKey {
    type Err = LogError;

    fn from_str(text: &str) -> Result<Self, LogError> {
        let mut parts = text.splitn(3, '+');
        let (Some(name), Some(id), Some(key)) = (parts.next(), parts.next(), parts.next()) else {
            return Err(LogError::Key);
        };
        let key = if key.len() == 44 { STANDARD.decode(key).ok() } else { None };
        let (kind, key) = match key.as_deref() {
            Some([0x01, key @ ..]) => (Kind::Log, key),
            Some([0x04, key @ ..]) => (Kind::Cosigner, key),
            _ => return Err(LogError::Key),
        };
        let key = PublicKey::from_bytes(key.try_into().map_err(|_| LogError::Key)?);
        let key = VerifierKey { name: name.to_owned(), kind, key };
        let is_own = crate::wire::hex(&key.id()) == id;
        if is_name(name) && is_own { Ok(key) } else { Err(LogError::Key) }
    }
}

/// Whether a key can be called so: without spaces, plus signs and control characters.
fn is_name(name: &str) -> bool {
    let is_legal = |c: char| !c.is_whitespace() && !c.is_control() && c != '+';
    !name.is_empty() && name.len() <= LOG_NAME_BYTES_MAX && name.chars().all(is_legal)
}

/// The secret key of a log or of a cosigner, with its name.
#[derive(Clone, Debug)]
pub struct Signer {
    key: VerifierKey,
    secret: SecretKey,
}

impl Signer {
    /// That of a log.
    ///
    /// # Errors
    /// When nothing can be called so.
    pub fn log(name: &str, secret: SecretKey) -> Result<Self, LogError> {
        Self::new(name, Kind::Log, secret)
    }

    /// That of a cosigner.
    ///
    /// # Errors
    /// When nobody can be called so.
    pub fn cosigner(name: &str, secret: SecretKey) -> Result<Self, LogError> {
        Self::new(name, Kind::Cosigner, secret)
    }

    fn new(name: &str, kind: Kind, secret: SecretKey) -> Result<Self, LogError> {
        if !is_name(name) {
            return Err(LogError::Malformed("a name has no space and no plus sign, and is not too long"));
        }
        let key = VerifierKey { name: name.to_owned(), kind, key: secret.public() };
        Ok(Signer { key, secret })
    }

    /// Its public half.
    pub fn key(&self) -> &VerifierKey {
        &self.key
    }

    /// The line by which it signs `text`. A log states no time; a cosigner states `at`, in whole seconds.
    pub fn sign(&self, text: &str, at: Timestamp) -> String {
        let signature = match self.key.kind {
            Kind::Log => self.secret.sign(text.as_bytes()).0.to_vec(),
            Kind::Cosigner => {
                let seconds = at.unix_ms() / 1000;
                let signature = self.secret.sign(cosigned(text, seconds).as_bytes());
                [seconds.to_be_bytes().as_slice(), &signature.0].concat()
            }
        };
        let bytes = [self.key.id().as_slice(), &signature].concat();
        format!("{DASH}{} {}\n", self.key.name, STANDARD.encode(bytes))
    }
}

/// What a cosigner signs.
fn cosigned(text: &str, seconds: u64) -> String {
    format!("cosignature/v1\ntime {seconds}\n{text}")
}

/// When a cosigner says that it signed, and that it knew of nothing newer.
pub type Cosignature = Timestamp;

/// A text with signatures. Whose they are, [`Note::is_signed_by`] and [`Note::cosigned_by`] say.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    text: String,
    signatures: Vec<Line>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Line {
    name: String,
    /// The key's id, then the signature.
    bytes: Vec<u8>,
}

impl Note {
    /// Reads a note of at most [`LOG_NOTE_BYTES_MAX`] bytes.
    ///
    /// # Errors
    /// When it is longer, or no note.
    pub fn parse(note: &str) -> Result<Self, LogError> {
        if note.len() > LOG_NOTE_BYTES_MAX {
            return Err(LogError::TooLong(LOG_NOTE_BYTES_MAX));
        }
        if note.chars().any(|c| c < ' ' && c != '\n') {
            return Err(LogError::Malformed("a note has no control characters"));
        }
        let blank =
            note.rfind("\n\n").ok_or(LogError::Malformed("no blank line stands before the signatures"))?;
        let (text, lines) = (&note[..=blank], &note[blank + 2..]);
        let signatures = lines_of(lines)?;
        if signatures.is_empty() {
            return Err(LogError::Malformed("nobody signed it"));
        }
        Ok(Note { text: text.to_owned(), signatures })
    }

    /// A text that ends with a line, signed by `signer` alone.
    pub fn sign(text: &str, signer: &Signer) -> Self {
        // What was signed here has the right form.
        let signatures = lines_of(&signer.sign(text, Timestamp::EPOCH)).unwrap_or_default();
        Note { text: text.to_owned(), signatures }
    }

    /// The text, with its last line break.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Adds the lines of others' signatures which are not there yet.
    ///
    /// # Errors
    /// When they are no such lines, or too many.
    pub fn add(&mut self, lines: &str) -> Result<(), LogError> {
        for line in lines_of(lines)? {
            if !self.signatures.contains(&line) {
                self.signatures.push(line);
            }
        }
        match self.signatures.len() {
            0..=LOG_SIGNATURES_MAX => Ok(()),
            _ => Err(LogError::Malformed("it has too many signatures")),
        }
    }

    /// The same with the signature of `key` alone.
    #[must_use]
    pub fn only(&self, key: &VerifierKey) -> Self {
        let signatures = self.signatures.iter().filter(|line| line.is_of(key)).cloned().collect();
        Note { text: self.text.clone(), signatures }
    }

    /// The lines in the name of a key.
    pub fn lines_of(&self, key: &VerifierKey) -> String {
        self.signatures.iter().filter(|line| line.is_of(key)).map(ToString::to_string).collect()
    }

    /// Whether a log signed it.
    ///
    /// # Errors
    /// When a signature in its name does not verify.
    pub fn is_signed_by(&self, log: &VerifierKey) -> Result<bool, LogError> {
        let mut signed = false;
        for line in self.signatures.iter().filter(|line| line.is_of(log) && !log.is_cosigner()) {
            let signature = line.bytes[4..].try_into().map(Signature);
            let signature = signature.map_err(|_| LogError::Signature(log.name.clone()))?;
            let verified = log.key.verify(self.text.as_bytes(), &signature);
            verified.map_err(|_| LogError::Signature(log.name.clone()))?;
            signed = true;
        }
        Ok(signed)
    }

    /// When a cosigner signed it first, if it did.
    ///
    /// # Errors
    /// When a signature in its name does not verify.
    pub fn cosigned_by(&self, cosigner: &VerifierKey) -> Result<Option<Cosignature>, LogError> {
        let mut first: Option<Cosignature> = None;
        for line in self.signatures.iter().filter(|line| line.is_of(cosigner) && cosigner.is_cosigner()) {
            let refused = || LogError::Signature(cosigner.name.clone());
            let (seconds, signature) = line.bytes[4..].split_first_chunk::<8>().ok_or_else(refused)?;
            let seconds = u64::from_be_bytes(*seconds);
            let signature = signature.try_into().map(Signature).map_err(|_| refused())?;
            let message = cosigned(&self.text, seconds);
            cosigner.key.verify(message.as_bytes(), &signature).map_err(|_| refused())?;
            let at = Timestamp::from_unix_ms(seconds.saturating_mul(1000));
            first = Some(first.map_or(at, |first| first.min(at)));
        }
        Ok(first)
    }
}

impl Line {
    /// Names and ids together name a key, and neither alone.
    fn is_of(&self, key: &VerifierKey) -> bool {
        self.name == key.name && self.bytes.starts_with(&key.id())
    }
}

fn lines_of(lines: &str) -> Result<Vec<Line>, LogError> {
    let malformed = LogError::Malformed("a signature is a line: a dash, a name, and base64");
    if !lines.is_empty() && !lines.ends_with('\n') {
        return Err(malformed);
    }
    let line = |line: &str| {
        let (name, bytes) = line.strip_prefix(DASH)?.split_once(' ')?;
        let bytes = STANDARD.decode(bytes).ok().filter(|bytes| bytes.len() > 4)?;
        is_name(name).then(|| Line { name: name.to_owned(), bytes })
    };
    let lines = lines.lines().map(line).collect::<Option<Vec<Line>>>().ok_or(malformed)?;
    if lines.len() > LOG_SIGNATURES_MAX {
        return Err(LogError::Malformed("it has too many signatures"));
    }
    Ok(lines)
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}", self.text)?;
        self.signatures.iter().try_for_each(|line| line.fmt(f))
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{DASH}{} {}", self.name, STANDARD.encode(&self.bytes))
    }
}
