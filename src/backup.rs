//! What leaves the home to be kept elsewhere: files encrypted with a passphrase (age, <https://age-encryption.org/v1>), and the root key
//! as 24 words (BIP-39). The only place that knows age and bip39.

use std::{
    fs::File,
    io::{self, BufReader, BufWriter, Write},
    path::Path,
};

use age::{Decryptor, Encryptor, secrecy::SecretString};
use bip39::Mnemonic;
use knackmesh_protocol::key::SecretKey;

/// Why a backup cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    /// The file system refused.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// It was encrypted with another passphrase.
    #[error("the passphrase is another one")]
    Passphrase,
    /// It is no file of age's with a passphrase.
    #[error("it is no backup of a home: {0}")]
    Foreign(String),
    /// The words are not a key.
    #[error("these are not the 24 words of a key: {0}")]
    Words(String),
}

/// The fewest characters of a passphrase: whoever finds the file has all the time that guessing takes.
pub const PASSPHRASE_CHARACTERS_MIN: usize = 8;

/// Encrypts the file `plain` into `sealed`.
///
/// # Errors
/// When the file system refuses.
pub fn seal(plain: &Path, sealed: &mut File, passphrase: String) -> Result<(), BackupError> {
    let mut from = BufReader::new(File::open(plain)?);
    let encryptor = Encryptor::with_user_passphrase(SecretString::from(passphrase));
    let mut to = encryptor.wrap_output(BufWriter::new(sealed))?;
    io::copy(&mut from, &mut to)?;
    to.finish()?.flush()?;
    Ok(())
}

/// Decrypts the file `sealed` into `plain`.
///
/// # Errors
/// When it is another kind of file, or the passphrase is another.
pub fn open(sealed: &Path, plain: &mut File, passphrase: String) -> Result<(), BackupError> {
    let decryptor = Decryptor::new_buffered(BufReader::new(File::open(sealed)?))
        .map_err(|e| BackupError::Foreign(e.to_string()))?;
    if !decryptor.is_scrypt() {
        return Err(BackupError::Foreign("it is encrypted for a key, not with a passphrase".to_owned()));
    }
    let identity = age::scrypt::Identity::new(SecretString::from(passphrase));
    let mut from =
        decryptor.decrypt(std::iter::once(&identity as &dyn age::Identity)).map_err(|e| match e {
            age::DecryptError::DecryptionFailed | age::DecryptError::NoMatchingKeys => {
                BackupError::Passphrase
            }
            e => BackupError::Foreign(e.to_string()),
        })?;
    io::copy(&mut from, plain)?;
    Ok(())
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
    let words = words.split_whitespace().map(str::to_lowercase).collect::<Vec<_>>().join(" ");
    let words = Mnemonic::parse_normalized(&words).map_err(|e| BackupError::Words(e.to_string()))?;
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
    fn what_is_sealed_is_opened_with_its_passphrase_alone() {
        let dir = tempfile::tempdir().unwrap();
        let [plain, sealed, opened] = ["plain", "sealed", "opened"].map(|name| dir.path().join(name));
        std::fs::write(&plain, "credentials".repeat(10_000)).unwrap();
        seal(&plain, &mut File::create(&sealed).unwrap(), "right".to_owned()).unwrap();
        assert!(!std::fs::read(&sealed).unwrap().windows(11).any(|w| w == b"credentials"));
        let try_with =
            |from: &Path, phrase: &str| open(from, &mut File::create(&opened).unwrap(), phrase.to_owned());
        assert!(matches!(try_with(&sealed, "wrong"), Err(BackupError::Passphrase)));
        assert!(matches!(try_with(&plain, "right"), Err(BackupError::Foreign(_))));
        try_with(&sealed, "right").unwrap();
        assert_eq!(std::fs::read(&opened).unwrap(), std::fs::read(&plain).unwrap());
    }
}
