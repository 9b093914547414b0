//! What leaves the home to be kept elsewhere: files encrypted with a passphrase (age, <https://age-encryption.org/v1>), and the root key
//! as 24 words (BIP-39). The only place that knows age and bip39.

mod key;

use std::{
    collections::BTreeSet,
    fs::File,
    io::{self, BufRead, BufReader, BufWriter, Read, Write},
    path::Path,
};

use age::{DecryptError, Decryptor, Encryptor, secrecy::SecretString};
use bip39::Mnemonic;
use knackmesh_protocol::{
    key::SecretKey,
    limits::{BACKUP_WORK_FACTOR, BACKUP_WORK_FACTOR_MAX},
    text::counted,
};
use unicode_normalization::UnicodeNormalization;

pub use self::key::BackupKey;

/// Why a backup cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// The file system refused.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// It was encrypted with another passphrase.
    #[error("wrong passphrase")]
    Passphrase,
    /// It is no file of age's with a passphrase.
    #[error("it is not a backup of a home: {0}")]
    Foreign(String),
    /// The words are not a key.
    #[error("these are not the 24 words of a key: {0}")]
    Words(String),
}

/// The fewest characters of a passphrase: whoever finds the file has all the time that guessing takes.
pub const PASSPHRASE_CHARACTERS_MIN: usize = 8;

/// The passphrase of this project's tests. It is public, so no work factor would protect a backup that is sealed with it.
const TEST_PASSPHRASE: &str = "insecure passphrase for tests";
/// The work factor where stretching gains nothing: for a passphrase that everybody knows, or that nobody can guess.
const UNSTRETCHED: u8 = 1;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// Encrypts the file `plain` into `sealed`. The passphrase is trimmed and normalised to NFC.
///
/// # Errors
/// When the file system refuses.
pub fn seal(plain: &Path, sealed: &mut File, passphrase: String) -> Result<(), BackupError> {
    let mut from = BufReader::new(File::open(plain)?);
    seal_with(|to| io::copy(&mut from, to).map(drop), sealed, &passphrase)
}

/// The same of what `write` writes.
pub fn seal_with(
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    sealed: &mut File,
    passphrase: &str,
) -> Result<(), BackupError> {
    let passphrase = normalised(passphrase);
    encrypt(write, sealed, &passphrase, work_factor(&passphrase))
}

/// A small secret, encrypted with a passphrase.
pub(crate) fn wrap(secret: &[u8], passphrase: &str) -> Result<Vec<u8>, BackupError> {
    let (passphrase, mut wrapped) = (normalised(passphrase), Vec::new());
    encrypt(|to| to.write_all(secret), &mut wrapped, &passphrase, work_factor(&passphrase))?;
    Ok(wrapped)
}

/// 128 random bits as twelve words.
pub(crate) fn recovery_secret(entropy: [u8; 16]) -> Result<String, BackupError> {
    let words = Mnemonic::from_entropy(&entropy).map_err(|e| io::Error::other(e.to_string()))?;
    Ok(words.to_string())
}

fn work_factor(passphrase: &str) -> u8 {
    let is_recovery_secret = Mnemonic::parse_normalized(passphrase).is_ok();
    if is_recovery_secret || passphrase == TEST_PASSPHRASE { UNSTRETCHED } else { BACKUP_WORK_FACTOR }
}

fn encrypt(
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    sealed: &mut dyn Write,
    passphrase: &str,
    work_factor: u8,
) -> Result<(), BackupError> {
    let mut recipient = age::scrypt::Recipient::new(SecretString::from(passphrase.to_owned()));
    recipient.set_work_factor(work_factor);
    check_cost(work_factor)?;
    Ok(encrypt_to(&recipient, write, sealed)?)
}

fn encrypt_to(
    recipient: &dyn age::Recipient,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    sealed: &mut dyn Write,
) -> io::Result<()> {
    let encryptor = Encryptor::with_recipients(std::iter::once(recipient)).map_err(io::Error::other)?;
    let mut to = encryptor.wrap_output(BufWriter::new(sealed))?;
    write(&mut to)?;
    to.finish()?.flush()
}

/// Decrypts the file `sealed` into `plain`.
///
/// # Errors
/// When it is another kind of file, or the passphrase is another.
pub fn open(sealed: &Path, plain: &mut File, passphrase: String) -> Result<(), BackupError> {
    open_to(sealed, plain, passphrase)
}

/// The same into any writer.
#[doc(hidden)]
pub fn open_to(sealed: &Path, plain: &mut dyn Write, passphrase: String) -> Result<(), BackupError> {
    open_from(&mut File::open(sealed)?, plain, &passphrase)
}

/// The same from any reader.
#[doc(hidden)]
pub fn open_from(sealed: &mut dyn Read, plain: &mut dyn Write, passphrase: &str) -> Result<(), BackupError> {
    // Each attempt reads the header, which is some 200 bytes, and a pipe cannot be rewound.
    let (mut file, mut head) = (BufReader::new(sealed), Vec::new());
    file.by_ref().take(4096).read_to_end(&mut head)?;
    if let Some(key) = BackupKey::of_header(&head[..], passphrase)? {
        let mut from = key.open(Box::new(head.as_slice().chain(file)))?;
        return Ok(io::copy(&mut from, plain).map(drop)?);
    }
    let identities = spellings(passphrase).into_iter().map(|phrase| {
        let mut identity = age::scrypt::Identity::new(SecretString::from(phrase));
        identity.set_max_work_factor(BACKUP_WORK_FACTOR_MAX);
        identity
    });
    // age reveals the work factor only by refusing it.
    let mut probe = age::scrypt::Identity::new(SecretString::from(String::new()));
    probe.set_max_work_factor(0);
    if let Err(DecryptError::ExcessiveWork { required, .. }) =
        decryptor(&head[..])?.decrypt(std::iter::once(&probe as &dyn age::Identity))
    {
        check_cost(required)?;
    }
    for identity in identities {
        match decryptor(head.as_slice().chain(&mut file))?
            .decrypt(std::iter::once(&identity as &dyn age::Identity))
        {
            Ok(mut from) => return Ok(io::copy(&mut from, plain).map(drop)?),
            Err(DecryptError::DecryptionFailed | DecryptError::NoMatchingKeys) => {}
            Err(e) => return Err(BackupError::Foreign(e.to_string())),
        }
    }
    Err(BackupError::Passphrase)
}

/// Whether a file begins as one in the age format does, binary or armored.
pub fn is_age(file: &Path) -> io::Result<bool> {
    let mut head = Vec::new();
    File::open(file)?.take(64).read_to_end(&mut head)?;
    Ok(head.starts_with(b"age-encryption.org/") || head.starts_with(b"-----BEGIN AGE ENCRYPTED FILE-----"))
}

fn decryptor<R: BufRead>(sealed: R) -> Result<Decryptor<R>, BackupError> {
    let decryptor = Decryptor::new_buffered(sealed).map_err(|e| BackupError::Foreign(e.to_string()))?;
    if !decryptor.is_scrypt() {
        return Err(BackupError::Foreign("it is encrypted for a key, not with a passphrase".to_owned()));
    }
    Ok(decryptor)
}

/// Refuses a work factor above the ceiling, or one whose memory is not to be had: scrypt would abort the process.
fn check_cost(work_factor: u8) -> Result<(), BackupError> {
    if work_factor > BACKUP_WORK_FACTOR_MAX {
        return Err(BackupError::Foreign(format!(
            "its scrypt work factor is {work_factor}, and the limit is {BACKUP_WORK_FACTOR_MAX}"
        )));
    }
    let bytes = 1024_u64 << work_factor;
    let mut memory = Vec::<u8>::new();
    if !usize::try_from(bytes).is_ok_and(|bytes| memory.try_reserve_exact(bytes).is_ok()) {
        let message = format!("deriving its key needs {} MiB of free memory", bytes >> 20);
        return Err(io::Error::new(io::ErrorKind::OutOfMemory, message).into());
    }
    std::hint::black_box(memory);
    Ok(())
}

/// A passphrase without what editors, forms and keyboards add or vary.
pub fn normalised(passphrase: &str) -> String {
    passphrase.trim_start_matches(BYTE_ORDER_MARK).trim().nfc().collect()
}

/// The spellings that a backup may be sealed with, the likeliest first. Earlier releases did not normalise.
fn spellings(passphrase: &str) -> Vec<String> {
    let bare = passphrase.trim_start_matches(BYTE_ORDER_MARK);
    let forms = [bare.trim(), bare]
        .map(|text| [text.nfc().collect(), text.to_owned(), text.nfd().collect()])
        .concat();
    let marked = forms.iter().map(|form| format!("{BYTE_ORDER_MARK}{form}"));
    let mut seen = BTreeSet::new();
    forms.iter().cloned().chain(marked).filter(|form| seen.insert(form.clone())).collect()
}

/// The root key as words, from which alone it can be made again.
pub fn words(root: &SecretKey) -> String {
    // 32 bytes always make 24 words.
    Mnemonic::from_entropy(&root.seed()).map(|words| words.to_string()).unwrap_or_default()
}

/// The root key that words say.
///
/// # Errors
/// When a word is none of the list, or the last does not fit the others.
pub fn root(words: &str) -> Result<SecretKey, BackupError> {
    let words = words
        .trim_start_matches(BYTE_ORDER_MARK)
        .split_whitespace()
        .map(str::to_lowercase)
        .collect::<Vec<_>>()
        .join(" ");
    let words = Mnemonic::parse_normalized(&words).map_err(|e| {
        BackupError::Words(match e {
            bip39::Error::UnknownWord(index) => format!("word {} is not in the word list", index + 1),
            bip39::Error::BadWordCount(count) => format!("you gave {}", counted(count, "word")),
            bip39::Error::InvalidChecksum => "a word is wrong or out of order".to_owned(),
            e => e.to_string(),
        })
    })?;
    let seed = words.to_entropy().try_into();
    let seed: [u8; 32] = seed.map_err(|_| BackupError::Words("there are 24 of them".to_owned()))?;
    Ok(SecretKey::from_seed(seed))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn the_words_are_those_of_the_standard_and_make_the_same_key() {
        // The first vector of 256 bits of BIP-39.
        let zero = format!("{}art", "abandon ".repeat(23));
        assert_eq!(words(&SecretKey::from_seed([0; 32])), zero);
        let key = SecretKey::from_seed([7; 32]);
        assert_eq!(root(&words(&key).to_uppercase()).unwrap().did(), key.did());
        for wrong in
            ["", "abandon", &zero.replace("art", "abandon"), &format!("{}about", "abandon ".repeat(11))]
        {
            assert!(matches!(root(wrong), Err(BackupError::Words(_))), "{wrong}");
        }
    }

    #[test]
    fn only_a_recovery_secret_and_the_exact_test_passphrase_are_not_stretched() {
        let secret = recovery_secret([7; 16]).unwrap();
        assert_eq!((secret.split(' ').count(), work_factor(&secret)), (12, 1));
        assert_eq!(work_factor(secret.split_once(' ').unwrap().1), 18);
        assert_eq!(work_factor(TEST_PASSPHRASE), 1);
        for other in
            ["insecure passphrase", "insecure passphrase for tests 2", "Insecure passphrase for tests"]
        {
            assert_eq!(work_factor(other), 18, "{other}");
        }
    }

    #[test]
    fn what_is_sealed_is_opened_with_its_passphrase_alone() {
        let dir = tempfile::tempdir().unwrap();
        let [plain, sealed, opened] = ["plain", "sealed", "opened"].map(|name| dir.path().join(name));
        std::fs::write(&plain, "credentials".repeat(10_000)).unwrap();
        seal(&plain, &mut File::create(&sealed).unwrap(), TEST_PASSPHRASE.to_owned()).unwrap();
        assert!(!std::fs::read(&sealed).unwrap().windows(11).any(|w| w == b"credentials"));
        let try_with =
            |from: &Path, phrase: &str| open(from, &mut File::create(&opened).unwrap(), phrase.to_owned());
        assert!(matches!(try_with(&sealed, "wrong"), Err(BackupError::Passphrase)));
        assert!(matches!(try_with(&plain, TEST_PASSPHRASE), Err(BackupError::Foreign(_))));
        try_with(&sealed, TEST_PASSPHRASE).unwrap();
        assert_eq!(std::fs::read(&opened).unwrap(), std::fs::read(&plain).unwrap());
    }
}
