//! Changes of a settings file: one key at a time, whatever else its owner wrote there stays as it is.

use std::path::PathBuf;

use toml_edit::{Array, DocumentMut, Item, Value};

use crate::{
    fetch::with_urls_redacted,
    home::{Config, Home, HomeError, write_new},
};

/// Why a setting was not changed.
#[derive(Debug, thiserror::Error)]
pub enum SettingError {
    /// The home.
    #[error(transparent)]
    Home(#[from] HomeError),
    /// The file is no TOML, or would not be what the program reads.
    #[error("{0}")]
    Refused(String),
}

/// Sets a key such as `issuer.name`. The value is TOML, or else text.
///
/// # Errors
/// When there is no such key, the value does not fit it, or the file cannot be read or written.
pub fn set(home: &Home, key: &str, value: &str) -> Result<(), SettingError> {
    SettingsFile::config(home).set(key, value)
}

/// Sets a key back to its default. One that is not there stays so.
///
/// # Errors
/// When the file cannot be read or written.
pub fn unset(home: &Home, key: &str) -> Result<(), SettingError> {
    SettingsFile::config(home).unset(key)
}

/// Adds addresses to those that the node joins the network by.
///
/// # Errors
/// When the file cannot be read or written.
pub fn add_bootstrap(home: &Home, addresses: &[String]) -> Result<(), SettingError> {
    replace_bootstrap(home, &[], addresses)
}

/// The same, in the place of `outdated` ones.
pub fn replace_bootstrap(home: &Home, outdated: &[String], addresses: &[String]) -> Result<(), SettingError> {
    SettingsFile::config(home).change(|settings| {
        let list = settings.entry("bootstrap").or_insert_with(|| Item::Value(Array::new().into()));
        let list = list.as_array_mut().ok_or("`bootstrap` is no list")?;
        list.retain(|known| outdated.iter().all(|address| known.as_str() != Some(address)));
        for address in addresses {
            if !list.iter().any(|known| known.as_str() == Some(address)) {
                list.push_formatted(Value::from(address).decorated("\n    ", ""));
            }
        }
        list.set_trailing_comma(true);
        list.set_trailing("\n");
        Ok(())
    })
}

fn place(settings: &mut DocumentMut, key: &str, value: Value) -> Result<(), String> {
    let (table, name) = key.rsplit_once('.').unwrap_or(("", key));
    let mut at = settings.as_item_mut();
    for part in table.split('.').filter(|part| !part.is_empty()) {
        let table = at.as_table_like_mut().ok_or_else(|| format!("`{part}` is in no table"))?;
        at = table.entry(part).or_insert_with(toml_edit::table);
    }
    let table = at.as_table_like_mut().ok_or_else(|| format!("`{table}` is no table"))?;
    match table.get_mut(name) {
        // What is written around the old value stays: a comment behind it, say.
        Some(Item::Value(old)) => {
            let decor = old.decor().clone();
            *old = value;
            *old.decor_mut() = decor;
        }
        _ => drop(table.insert(name, Item::Value(value))),
    }
    Ok(())
}

/// A file of settings.
pub struct SettingsFile {
    pub path: PathBuf,
    /// Whether the program can read a text of it.
    pub check: fn(&str) -> Result<(), toml::de::Error>,
}

impl SettingsFile {
    /// `config.toml`.
    pub fn config(home: &Home) -> Self {
        SettingsFile { path: home.settings(), check: |text| toml::from_str::<Config>(text).map(drop) }
    }

    pub fn set(&self, key: &str, value: &str) -> Result<(), SettingError> {
        let value = value.parse::<Value>().unwrap_or_else(|_| Value::from(value));
        // Text that looks like a number or a date is tried as text where it does not fit otherwise.
        let as_text = Value::from(value.to_string().trim().trim_matches('"'));
        self.change(|settings| place(settings, key, value))
            .or_else(|refused| self.change(|settings| place(settings, key, as_text)).map_err(|_| refused))
    }

    pub fn unset(&self, key: &str) -> Result<(), SettingError> {
        // An empty `hub.toml` would make the home a hub.
        if !self.path.exists() {
            return Ok(());
        }
        self.change(|settings| {
            let (table, name) = key.rsplit_once('.').unwrap_or(("", key));
            let mut at = Some(settings.as_item_mut());
            for part in table.split('.').filter(|part| !part.is_empty()) {
                at = at.and_then(|item| item.get_mut(part));
            }
            if let Some(table) = at.and_then(Item::as_table_like_mut) {
                table.remove(name);
            }
            Ok(())
        })
    }

    /// Writes the settings anew, if the program can read what comes out.
    fn change(&self, edit: impl FnOnce(&mut DocumentMut) -> Result<(), String>) -> Result<(), SettingError> {
        let path = &self.path;
        let text = match std::fs::read_to_string(path) {
            Ok(text) => text,
            Err(e) if e.kind() == std::io::ErrorKind::NotFound => String::new(),
            Err(e) => return Err(HomeError::Io(path.clone(), e).into()),
        };
        let refused = |why: &str| SettingError::Refused(with_urls_redacted(why));
        let mut settings: DocumentMut =
            text.parse().map_err(|e| refused(&format!("{}: {e}", path.display())))?;
        crate::home::drop_unasked_upnp(&mut settings);
        edit(&mut settings).map_err(SettingError::Refused)?;
        let text = settings.to_string();
        (self.check)(&text).map_err(|e| refused(e.message()))?;
        Ok(write_new(path, text.as_bytes())?)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn a_changed_setting_leaves_all_else_as_it_was_written() {
        let dir = tempfile::tempdir().unwrap();
        let home = Home::find(Some(dir.path().to_owned())).unwrap();
        home.init().unwrap();
        let first = std::fs::read_to_string(home.settings()).unwrap();
        std::fs::write(home.settings(), format!("{first}\n[issuer]\nname = \"School\" # ours\n")).unwrap();
        set(&home, "issuer.name", "Technical University").unwrap();
        set(&home, "issuer.status_url", "https://school.example/status").unwrap();
        set(&home, "keeping.summaries", "1000").unwrap();
        set(&home, "fetch.refresh_status", "12h").unwrap();
        add_bootstrap(&home, &["/dnsaddr/example.org".to_owned()]).unwrap();
        add_bootstrap(&home, &["/dnsaddr/example.org".to_owned(), "/ip4/127.0.0.1/tcp/1".to_owned()])
            .unwrap();
        let config = home.config().unwrap();
        assert_eq!(config.issuer.name.as_deref(), Some("Technical University"));
        assert_eq!(config.bootstrap, ["/dnsaddr/example.org", "/ip4/127.0.0.1/tcp/1"]);
        assert_eq!(config.keeping.summaries, 1000);
        let text = std::fs::read_to_string(home.settings()).unwrap();
        assert!(text.starts_with(first.trim_end()), "{text}");
        assert!(text.contains("name = \"Technical University\" # ours\n"), "{text}");
        unset(&home, "issuer.name").unwrap();
        unset(&home, "fetch.ca").unwrap();
        assert_eq!(home.config().unwrap().issuer.name, None);
    }

    #[test]
    fn the_router_is_asked_only_at_the_owners_word() {
        let dir = tempfile::tempdir().unwrap();
        let home = Home::find(Some(dir.path().to_owned())).unwrap();
        home.init().unwrap();
        let upnp = || home.config().unwrap().network.upnp;
        let first = std::fs::read_to_string(home.settings()).unwrap();
        let of_first_release = "[network]\nannounce = []\nreachable = \"tested\"\nupnp = true\nlan = false\n\
                                connections_per_group = 32\ncount_loopback = false\n";
        for text in [first.as_str(), of_first_release] {
            std::fs::write(home.settings(), text).unwrap();
            assert!(!upnp(), "{text}");
            set(&home, "issuer.name", "School").unwrap();
            assert!(!upnp(), "{text}");
            std::fs::write(home.settings(), text).unwrap();
            set(&home, "network.upnp", "true").unwrap();
            set(&home, "issuer.name", "School").unwrap();
            assert!(upnp(), "{text}");
        }
    }

    #[test]
    fn what_the_program_could_not_read_is_not_written() {
        let dir = tempfile::tempdir().unwrap();
        let home = Home::find(Some(dir.path().to_owned())).unwrap();
        home.init().unwrap();
        let before = std::fs::read(home.settings()).unwrap();
        for (key, value) in
            [("isuer.name", "x"), ("keeping.summaries", "many"), ("listen.x", "1"), ("issuer", "x")]
        {
            assert!(set(&home, key, value).is_err(), "{key}");
        }
        assert_eq!(std::fs::read(home.settings()).unwrap(), before);
        set(&home, "issuer.name", "2026").unwrap();
        assert_eq!(
            home.config().unwrap().issuer.name.as_deref(),
            Some("2026"),
            "text that looks like a number"
        );
    }
}
