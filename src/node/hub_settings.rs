//! `hub.toml`: the operator's settings. A home that has this file is a hub.

use std::{
    collections::{BTreeMap, BTreeSet},
    io,
    net::{Ipv6Addr, SocketAddr},
    path::{Path, PathBuf},
};

use knackmesh_protocol::hub::{moderation::Approval, rules::Safeguard};
use knackmesh_protocol::id::NodeId;
use knackmesh_protocol::limits::{
    HUB_BYTES_DEFAULT, HUB_MAILBOXES_DEFAULT, HUB_TEXT_BYTES_MAX, INDEX_HUBS_MAX, INDEX_QUOTA_DEFAULT,
    WORKSPACE_BYTES_DEFAULT, WORKSPACE_MAILS_PER_DAY_DEFAULT, WORKSPACE_PEOPLE_DEFAULT, WORKSPACES_DEFAULT,
};
use serde::{Deserialize, Serialize, de::Error as _};

use crate::{
    backup::{self, PASSPHRASE_CHARACTERS_MIN},
    clock::Zone,
    home::{Home, HomeError},
    mail::MailSettings,
    network::node_at,
    settings::{SettingError, SettingsFile},
    storage::{Bucket, Destination},
};

/// What `hub.toml` says.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct HubSettings {
    /// The name that members see.
    pub name: String,
    /// Where the operator is reached.
    pub contact: String,
    /// The origin of the HTTPS server, such as `https://guild.example`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub url: Option<String>,
    /// The time zone that decides which day it is, for the hub and its workspaces; the machine's without it. It holds for
    /// the whole process that opens the hub.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<Zone>,
    /// Who gets a mailbox.
    pub members: Members,
    /// Whether the hub announces its members' cards and public profiles.
    pub audience: Audience,
    /// Whether the hub has a public job board; without this, unless it is members-only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub board: Option<bool>,
    /// What the operator has chosen to run the hub without. An entry counts only while that is not set up.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub without: BTreeSet<Safeguard>,
    /// How much the hub stores.
    pub quotas: Quotas,
    /// The HTTPS server. Without it, the hub is reached over libp2p alone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub https: Option<HttpsSettings>,
    /// How e-mail notifications leave. Without it, there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mail: Option<MailSettings>,
    /// Where the hub backs itself up. Without it, it does not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup: Option<BackupSettings>,
    /// The workspaces that the hub hosts. Without it, it hosts none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub workspaces: Option<HostingSettings>,
    /// The index hubs that the hub uses, and whether it is one.
    #[serde(skip_serializing_if = "IndexSettings::is_default")]
    pub index: IndexSettings,
    /// Whose jobs and messages the hub lets through.
    #[serde(skip_serializing_if = "ModerationSettings::is_default")]
    #[doc(hidden)]
    pub moderation: ModerationSettings,
}

/// What `hub.toml` says under `[index]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct IndexSettings {
    /// The multiaddresses of index hubs that searches ask first. Others are found in the network.
    pub hubs: Vec<String>,
    /// Whether this hub is an index hub: it holds everybody in the network, and answers the searches of other nodes.
    pub serve: bool,
    /// The new or changed profiles that an index hub takes from one hub in a day.
    pub quota: u32,
    /// Other quotas, by the peer id of a hub.
    pub quotas: BTreeMap<String, u32>,
}

impl Default for IndexSettings {
    fn default() -> Self {
        IndexSettings { hubs: Vec::new(), serve: false, quota: INDEX_QUOTA_DEFAULT, quotas: BTreeMap::new() }
    }
}

impl IndexSettings {
    fn is_default(&self) -> bool {
        *self == Self::default()
    }

    fn check(&self) -> Result<(), String> {
        if self.hubs.len() > INDEX_HUBS_MAX || self.hubs.iter().any(|address| node_at(address).is_none()) {
            return Err(format!(
                "`index.hubs` lists at most {INDEX_HUBS_MAX} addresses that end in /p2p/PEER_ID; ask each operator for the `address` in `knack hub status`"
            ));
        }
        if self.quotas.keys().any(|hub| hub.parse::<NodeId>().is_err()) {
            return Err(
                "the keys of `index.quotas` are peer ids of hubs, which begin with 12D3Koo".to_owned()
            );
        }
        Ok(())
    }
}

/// What `hub.toml` says under `[moderation]`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
#[doc(hidden)]
pub struct ModerationSettings {
    /// Whose jobs wait for the operator before the board shows them.
    pub approve: Approval,
    /// Who can begin a conversation with a member.
    pub senders: Senders,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[doc(hidden)]
pub enum Senders {
    #[default]
    Anybody,
    /// Organisations that the hub has confirmed or invited, or a partner has confirmed.
    Listed,
}

impl ModerationSettings {
    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// What `hub.toml` says under `[workspaces]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct HostingSettings {
    /// Their host name, such as `work.guild.example`. It is served on the hub's port.
    pub domain: String,
    /// The number of workspaces.
    pub count: usize,
    /// The bytes of each one's store.
    pub bytes: u64,
    /// The people in each.
    pub people: usize,
    /// The certificate e-mails of each in a day.
    pub mails_per_day: u32,
}

impl Default for HostingSettings {
    fn default() -> Self {
        HostingSettings {
            domain: String::new(),
            count: WORKSPACES_DEFAULT,
            bytes: WORKSPACE_BYTES_DEFAULT,
            people: WORKSPACE_PEOPLE_DEFAULT,
            mails_per_day: WORKSPACE_MAILS_PER_DAY_DEFAULT,
        }
    }
}

/// What `hub.toml` says under `[backup]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BackupSettings {
    /// The absolute path of a folder on another disk, for the replica. It is empty if that is in a bucket.
    #[serde(default, skip_serializing_if = "is_unset")]
    pub folder: PathBuf,
    /// What the backups are encrypted with: the hub's recovery secret.
    pub passphrase: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    s3: Option<Bucket>,
}

impl BackupSettings {
    /// Backups into a folder.
    pub fn new(folder: PathBuf, passphrase: String) -> Self {
        BackupSettings { folder, passphrase, s3: None }
    }

    /// Backups into a folder or a bucket.
    #[doc(hidden)]
    pub fn at(destination: Destination, passphrase: String) -> Self {
        match destination {
            Destination::Folder(folder) => Self::new(folder, passphrase),
            Destination::Bucket(bucket) => {
                BackupSettings { folder: PathBuf::new(), passphrase, s3: Some(bucket) }
            }
        }
    }

    /// Where the replica is.
    #[doc(hidden)]
    pub fn destination(&self) -> Destination {
        self.s3.clone().map_or_else(|| Destination::Folder(self.folder.clone()), Destination::Bucket)
    }

    fn check(&self) -> Result<(), String> {
        let has_one_place =
            if self.s3.is_some() { is_unset(&self.folder) } else { self.folder.is_absolute() };
        if !has_one_place || backup::normalised(&self.passphrase).chars().count() < PASSPHRASE_CHARACTERS_MIN
        {
            return Err(format!(
                "[backup] needs an absolute `folder` or else [backup.s3], and a `passphrase` of {PASSPHRASE_CHARACTERS_MIN} characters"
            ));
        }
        self.s3.iter().try_for_each(Bucket::check).map_err(|error| format!("[backup.s3]: {error}"))
    }
}

fn is_unset(folder: &Path) -> bool {
    folder.as_os_str().is_empty()
}

/// Who gets a mailbox.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Members {
    /// Whoever asks.
    #[default]
    Anyone,
    /// Whoever has an invitation code.
    Invited,
}

/// Whether a hub announces its members to the open network.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Audience {
    /// It announces their cards and public profiles.
    #[default]
    Network,
    /// It announces neither: only confirmed employers find them.
    Members,
}

/// What `hub.toml` says under `[quotas]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Quotas {
    /// The number of mailboxes.
    pub mailboxes: usize,
    /// The bytes of all stored messages.
    pub bytes: u64,
}

impl Default for Quotas {
    fn default() -> Self {
        Quotas { mailboxes: HUB_MAILBOXES_DEFAULT, bytes: HUB_BYTES_DEFAULT }
    }
}

/// What `hub.toml` says under `[https]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct HttpsSettings {
    /// Where the server listens.
    pub listen: SocketAddr,
    /// Whether a reverse proxy ends TLS, so that the server speaks plain HTTP.
    pub behind_proxy: bool,
    /// A certificate chain in PEM, instead of one from ACME.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cert: Option<PathBuf>,
    /// The private key of that certificate, in PEM.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<PathBuf>,
    /// The URL of the ACME directory that the certificate is ordered from.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub acme_directory: Option<String>,
    /// The root certificate of that directory's own server, in PEM.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub acme_ca: Option<PathBuf>,
}

impl Default for HttpsSettings {
    fn default() -> Self {
        HttpsSettings {
            listen: SocketAddr::from((Ipv6Addr::UNSPECIFIED, 443)),
            behind_proxy: false,
            cert: None,
            key: None,
            acme_directory: None,
            acme_ca: None,
        }
    }
}

impl HubSettings {
    /// The file's name in the home.
    pub const FILE: &str = "hub.toml";

    /// Whether strangers see the hub's job board, its lists of organisations and its trends.
    pub fn has_board(&self) -> bool {
        self.board.unwrap_or(self.audience == Audience::Network)
    }

    /// The file of a home.
    pub fn path(home: &Home) -> PathBuf {
        home.dir().join(Self::FILE)
    }

    /// The settings of a home; `None` if it is no hub.
    ///
    /// # Errors
    /// When the file is damaged or cannot be read.
    pub fn load(home: &Home) -> Result<Option<Self>, HomeError> {
        let path = Self::path(home);
        match home.read_hub_settings() {
            Ok(text) => Self::parse(&text).map(Some).map_err(|e| HomeError::Config(path, e)),
            Err(HomeError::Io(_, e)) if e.kind() == io::ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Writes the settings, which makes the home a hub.
    ///
    /// # Errors
    /// When a setting is out of bounds, or the file cannot be written.
    pub fn save(&self, home: &Home) -> Result<(), SettingError> {
        self.check().map_err(SettingError::Refused)?;
        let text = toml::to_string(self).map_err(|e| SettingError::Refused(e.to_string()))?;
        Ok(home.write_hub_settings(&text)?)
    }

    /// The file, for changing one key.
    #[doc(hidden)]
    pub fn file(home: &Home) -> SettingsFile {
        SettingsFile { path: Self::path(home), check: |text| Self::parse(text).map(drop) }
    }

    /// Whether a safeguard is set up.
    #[doc(hidden)]
    pub fn has(&self, safeguard: Safeguard) -> bool {
        match safeguard {
            Safeguard::Backup => self.backup.is_some(),
            Safeguard::Mail => self.mail.is_some(),
        }
    }

    /// The entries of `without` that count.
    #[doc(hidden)]
    pub fn declined(&self) -> BTreeSet<Safeguard> {
        self.without.iter().copied().filter(|one| !self.has(*one)).collect()
    }

    /// The host of the URL.
    pub fn domain(&self) -> Option<&str> {
        domain_of(self.url.as_deref()?)
    }

    /// The settings of the hub that hosts a home.
    #[doc(hidden)]
    pub fn of_host(home: &Home) -> Result<Option<Self>, HomeError> {
        home.host().map_or(Ok(None), |host| Self::load(&host))
    }

    /// The origin of the hub's workspaces.
    #[doc(hidden)]
    pub fn workspaces_url(&self) -> Option<String> {
        let (url, domain) = (self.url.as_ref()?, self.domain()?);
        Some(url.replacen(&format!("//{domain}"), &format!("//{}", self.workspaces.as_ref()?.domain), 1))
    }

    /// The same settings without the login at the mail relay, the passphrase and the bucket's secret, for showing.
    #[doc(hidden)]
    pub fn redacted(mut self) -> Self {
        if let Some(url) = self.mail.as_mut().and_then(|mail| mail.smtp.as_mut())
            && let Some((scheme, rest)) = url.split_once("://")
            && let Some((_, host)) = rest.rsplit_once('@')
        {
            *url = format!("{scheme}://***@{host}");
        }
        if let Some(backup) = &mut self.backup {
            "***".clone_into(&mut backup.passphrase);
            backup.s3.iter_mut().for_each(Bucket::redact);
        }
        self
    }

    fn parse(text: &str) -> Result<Self, toml::de::Error> {
        let settings: Self = toml::from_str(text)?;
        settings.check().map_err(toml::de::Error::custom)?;
        Ok(settings)
    }

    fn check(&self) -> Result<(), String> {
        let url = self.url.as_deref();
        for (key, text) in
            [("name", &*self.name), ("contact", &*self.contact), ("url", url.unwrap_or_default())]
        {
            if text.len() > HUB_TEXT_BYTES_MAX || text.contains(char::is_control) {
                return Err(format!(
                    "`{key}` has at most {HUB_TEXT_BYTES_MAX} bytes, without control characters"
                ));
            }
        }
        self.index.check()?;
        self.backup.iter().try_for_each(BackupSettings::check)?;
        if let Some(hosting) = &self.workspaces
            && (hosting.domain.is_empty()
                || self.domain() == Some(&hosting.domain)
                || !self.workspaces_url().is_some_and(|url| is_origin(&url)))
        {
            return Err(
                "[workspaces] needs the hub's `url`, and a `domain` of its own, such as work.guild.example"
                    .to_owned(),
            );
        }
        match url.is_none_or(is_origin) {
            true => Ok(()),
            false => Err("`url` is an origin without a path, such as https://guild.example".to_owned()),
        }
    }
}

/// The host of an origin.
#[doc(hidden)]
pub fn domain_of(url: &str) -> Option<&str> {
    let (_, authority) = url.split_once("://")?;
    let without_port = authority.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
    Some(without_port.map_or(authority, |(host, _)| host))
}

pub(crate) fn is_origin(url: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-.:[]".contains(c);
    let authority = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    authority.is_some_and(|authority| !authority.is_empty() && authority.chars().all(is_plain))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::prelude::*;

    use super::*;

    #[test]
    fn backups_go_to_either_a_folder_or_a_bucket() {
        let folder = format!("folder = '{}'\n", std::env::temp_dir().display());
        let bucket = "[backup.s3]\nendpoint = 'https://s3.example'\nregion = 'r'\nbucket = 'guild'\n\
                      access_key_id = 'sample-id'\nsecret_access_key = 'sample-secret'";
        let parse = |place: &str| {
            HubSettings::parse(&format!("[backup]\npassphrase = 'a sample passphrase'\n{place}"))
        };
        assert!(parse("").is_err() && parse(&format!("{folder}{bucket}")).is_err());
        for (place, is_folder) in [(folder.as_str(), true), (bucket, false)] {
            let settings = parse(place).unwrap();
            assert_eq!(settings.backup.as_ref().unwrap().destination().folder().is_some(), is_folder);
            assert_eq!(HubSettings::parse(&toml::to_string(&settings).unwrap()).unwrap(), settings);
            assert!(!toml::to_string(&settings.redacted()).unwrap().contains("sample-secret"));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn legal_settings_are_read_as_they_were_written(name in ".{0,40}", url in "https?://[a-c.:/@0-9]{0,12}") {
            let settings = HubSettings { name, url: Some(url), ..HubSettings::default() };
            let read = HubSettings::parse(&toml::to_string(&settings).unwrap()).ok();
            prop_assert!(read.as_ref().is_none_or(|read| !read.domain().unwrap().contains(['/', '@'])));
            prop_assert_eq!(read, settings.check().is_ok().then_some(settings));
        }
    }
}
