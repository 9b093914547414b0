//! The secret values of `hub.toml`. They are sealed in place, so the operator still edits the file, and may write plain ones.

use std::{fs, io, path::Path};

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use toml_edit::{DocumentMut, Value};

use super::{
    Home, HomeError,
    server_key::{KeyId, write_durably},
    write_new,
};
use crate::system;

pub(super) const FILE: &str = "hub.toml";
/// A sealed value is this, and base64 that fits into a URL.
const PREFIX: &str = "sealed.";
/// Of this URL only the password is secret.
const RELAY: &str = "mail.smtp";
const KEYS: [&str; 4] =
    ["backup.passphrase", "backup.s3.secret_access_key", "backup.s3.session_token", RELAY];

#[doc(hidden)]
impl Home {
    /// The text of `hub.toml`, with plain secrets.
    pub fn read_hub_settings(&self) -> Result<String, HomeError> {
        let file = self.dir.join(FILE);
        let text = fs::read_to_string(&file).map_err(|e| HomeError::Io(file.clone(), e))?;
        if system::IS_BROWSER_BUILD || !text.contains(PREFIX) {
            return Ok(text);
        }
        map_secrets(&file, &text, &|value| match sealed_in(value) {
            Some(sealed) => String::from_utf8(self.server_key()?.open(&sealed)?).map_err(io::Error::other),
            None => Ok(value.to_owned()),
        })
    }

    /// Writes `hub.toml`, with sealed secrets if the hub is sealed.
    pub fn write_hub_settings(&self, text: &str) -> Result<(), HomeError> {
        write_new(&self.dir.join(FILE), self.with_sealed_secrets(text)?.as_bytes())
    }

    /// Seals the secrets that the operator has written into `hub.toml`, or that a former key has sealed.
    pub fn seal_hub_settings(&self) -> Result<(), HomeError> {
        let file = self.dir.join(FILE);
        let text = fs::read_to_string(&file).map_err(|e| HomeError::Io(file.clone(), e))?;
        let sealed = self.with_sealed_secrets(&text)?;
        if sealed == text { Ok(()) } else { write_durably(&file, sealed.as_bytes()) }
    }

    fn with_sealed_secrets(&self, text: &str) -> Result<String, HomeError> {
        if system::IS_BROWSER_BUILD || !self.is_sealed() {
            return Ok(text.to_owned());
        }
        let seal = |value: &str| -> io::Result<String> {
            let bytes = sealed_in(value).unwrap_or_else(|| value.as_bytes().to_vec());
            Ok(match self.server_key()?.reseal(&bytes)? {
                Some(sealed) => format!("{PREFIX}{}", BASE64_URL_SAFE_NO_PAD.encode(sealed)),
                None => value.to_owned(),
            })
        };
        map_secrets(&self.dir.join(FILE), text, &seal)
    }
}

fn sealed_in(value: &str) -> Option<Vec<u8>> {
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(value.strip_prefix(PREFIX)?).ok()?;
    KeyId::of(&bytes).map(|_| bytes)
}

/// The text of `file` with each secret replaced.
fn map_secrets(
    file: &Path,
    text: &str,
    replace: &dyn Fn(&str) -> io::Result<String>,
) -> Result<String, HomeError> {
    let mut settings = text.parse::<DocumentMut>().map_err(|e| {
        HomeError::Config(file.to_owned(), serde::de::Error::custom(e.to_string().trim_end()))
    })?;
    let mut is_changed = false;
    for key in KEYS {
        let item = key
            .split('.')
            .try_fold(settings.as_item_mut(), |item, part| item.as_table_like_mut()?.get_mut(part));
        let Some(value) = item.and_then(|item| item.as_value_mut()) else { continue };
        let Some(old) = value.as_str() else { continue };
        let parts = if key == RELAY { around_password(old) } else { Some(["", old, ""]) };
        let Some([before, secret, after]) = parts else { continue };
        let new =
            format!("{before}{}{after}", replace(secret).map_err(|e| HomeError::Io(file.to_owned(), e))?);
        if new != old {
            let decor = value.decor().clone();
            *value = Value::from(new);
            *value.decor_mut() = decor;
            is_changed = true;
        }
    }
    Ok(if is_changed { settings.to_string() } else { text.to_owned() })
}

fn around_password(url: &str) -> Option<[&str; 3]> {
    let (user, end) = (url.find("://")? + "://".len(), url.rfind('@')?);
    let start = user + url.get(user..end)?.find(':')? + 1;
    Some([&url[..start], &url[start..end], &url[end..]])
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn only_the_secrets_are_sealed_and_they_read_as_before() {
        let dir = tempfile::tempdir().unwrap();
        let hub = Home::find(Some(dir.path().join("hub"))).unwrap();
        hub.init().unwrap();
        let text = "name = \"sealed.example\"\n\
            mail = { smtp = \"smtps://hub@guild.example:hunter2:@/@mail.example:465\" }\n\
            [backup]\npassphrase = \"insecure passphrase for tests\" # ours\n\
            [backup.s3]\nsecret_access_key = \"sealed.hunter2\"\n";
        fs::write(hub.dir.join(FILE), text).unwrap();
        hub.seal().unwrap();
        let stored = fs::read_to_string(hub.dir.join(FILE)).unwrap();
        assert!(!stored.contains("hunter2") && !stored.contains("insecure"), "{stored}");
        assert!(stored.contains("hub@guild.example:sealed.") && stored.contains("@mail.example:465"));
        assert_eq!(hub.read_hub_settings().unwrap(), text);
        assert_eq!(hub.files().unwrap()[FILE], text.as_bytes(), "a backup opens without the server key");
        for broken in [format!("{stored}["), "[".to_owned()] {
            fs::write(hub.dir.join(FILE), broken).unwrap();
            assert!(matches!(hub.recovery(), Err(HomeError::Config(..))));
            assert!(matches!(hub.seal_hub_settings(), Err(HomeError::Config(..))));
        }
        assert_eq!(around_password("smtps://hub@mail.example:465"), None);
    }
}
