//! A hub's web site: how it is set up, where its certificate comes from, and what it says of the hub.

use std::{collections::BTreeSet, fs, net::SocketAddr, path::PathBuf};

use knackmesh_protocol::hub::rules::Safeguard;
use serde::{Deserialize, Serialize};

use super::operation::Invitation;
use crate::{
    api::{Error, Exit},
    certificates::CertificateError,
    clock::Zone,
    home::{Home, HomeError, write_new},
    hub_settings::{Audience, HttpsSettings},
    mail::MailSettings,
};

/// Where a hub describes itself, as [`WellKnown`].
pub const WELL_KNOWN_PATH: &str = "/.well-known/knack";
/// Where a hub takes requests.
pub const REQUEST_PATH: &str = "/hub/2";
/// The path of an invitation link. The code is its fragment, which browsers do not send.
pub const JOIN_PATH: &str = "/join";
/// The job board. A job's page is below it, under its key and under its short code.
pub const JOBS_PATH: &str = "/jobs";

/// A job's short code: the end of its key. Eleven base58 digits are 64 bits, too many to make a key for another job's link.
pub fn job_code(posting: &knackmesh_protocol::key::PublicKey) -> String {
    let mut key = posting.to_string();
    key.split_off(key.len() - 11)
}

/// The ACME directory of Let's Encrypt.
pub const LETS_ENCRYPT: &str = "https://acme-v02.api.letsencrypt.org/directory";

/// The document at `/.well-known/knack`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WellKnown {
    pub peer_id: String,
    pub addresses: Vec<String>,
    #[serde(default)]
    pub name: String,
    #[serde(default)]
    pub contact: String,
    /// The version of the protocol that it speaks. Version 1 did not say so.
    pub version: Option<u32>,
}

/// Where a public server's certificate comes from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case", tag = "source")]
pub enum CertificateSource {
    /// Ordered and renewed by ACME, with the challenge TLS-ALPN-01. An order accepts the authority's terms of service.
    Acme {
        /// The URL of the authority's directory.
        directory: String,
        /// A PEM file with the authorities to trust for that URL, instead of the built-in ones.
        ca: Option<PathBuf>,
    },
    /// Read from PEM files, and again when they change.
    Files {
        /// The certificate chain.
        cert: PathBuf,
        /// Its private key.
        key: PathBuf,
    },
    /// A reverse proxy on this machine has it. The server speaks plain HTTP on a loopback address.
    Proxy,
}

impl CertificateSource {
    /// ACME with Let's Encrypt.
    pub fn lets_encrypt() -> Self {
        CertificateSource::Acme { directory: LETS_ENCRYPT.to_owned(), ca: None }
    }

    /// The one source that `[https]` names. There is no default, since an order accepts somebody's terms.
    #[doc(hidden)]
    pub fn of(https: &HttpsSettings) -> Result<Self, Error> {
        let invalid = |reason: &str| {
            let hint = "run `knack hub set-up` again, or correct [https] in hub.toml";
            Err(Error::new(Exit::Usage, format!("the HTTPS settings are invalid: {reason}"), hint))
        };
        match (https.behind_proxy, &https.cert, &https.key, &https.acme_directory) {
            // Anybody who reaches that port can claim any address.
            (true, None, None, None) if !https.listen.ip().is_loopback() => {
                invalid("behind a proxy, the server listens only on a loopback address")
            }
            (true, None, None, None) => Ok(CertificateSource::Proxy),
            (false, Some(cert), Some(key), None) => {
                Ok(CertificateSource::Files { cert: cert.clone(), key: key.clone() })
            }
            (false, None, None, Some(directory)) if !directory.starts_with("https://") => {
                invalid("the ACME directory is not an https URL")
            }
            (false, None, None, Some(directory)) => {
                Ok(CertificateSource::Acme { directory: directory.clone(), ca: https.acme_ca.clone() })
            }
            _ => invalid("they need exactly one of `acme_directory`, `cert` with `key`, and `behind_proxy`"),
        }
    }

    /// The `[https]` that names this source.
    #[doc(hidden)]
    pub fn settings(&self, listen: SocketAddr) -> HttpsSettings {
        let mut https = HttpsSettings { listen, ..HttpsSettings::default() };
        match self.clone() {
            CertificateSource::Acme { directory, ca } => {
                (https.acme_directory, https.acme_ca) = (Some(directory), ca);
            }
            CertificateSource::Files { cert, key } => (https.cert, https.key) = (Some(cert), Some(key)),
            CertificateSource::Proxy => https.behind_proxy = true,
        }
        https
    }

    /// Why no certificate is ordered for `domain`, if none is: Let's Encrypt refuses names that are not on the public internet.
    #[doc(hidden)]
    pub fn obstacle(&self, domain: &str) -> Option<String> {
        const RESERVED: [&str; 10] = [
            "example",
            "example.com",
            "example.net",
            "example.org",
            "home.arpa",
            "internal",
            "invalid",
            "local",
            "localhost",
            "test",
        ];
        let is_under = |zone: &&str| format!(".{domain}").ends_with(&format!(".{zone}"));
        let is_private = !domain.contains('.') || RESERVED.iter().any(is_under);
        let is_lets_encrypt =
            matches!(self, CertificateSource::Acme { directory, .. } if directory == LETS_ENCRYPT);
        (is_private && is_lets_encrypt).then(|| {
            format!("{domain} is not a public domain, so no certificate is ordered from Let's Encrypt")
        })
    }
}

impl From<CertificateError> for Error {
    fn from(e: CertificateError) -> Self {
        Error::new(
            Exit::Failed,
            e.to_string(),
            "name readable PEM files, such as fullchain.pem and privkey.pem",
        )
    }
}

/// How to set a hub up. An option that is `None` keeps its value from an earlier set-up, or has its default.
#[derive(Clone, Debug, Default)]
pub struct SetUp {
    /// The hub's domain, with `:PORT` unless HTTPS is reached on port 443. `localhost` makes a hub for this machine alone.
    pub domain: String,
    /// The operator's e-mail address, which is public. The first set-up needs it.
    pub contact: Option<String>,
    /// The name that members see; by default the domain.
    pub name: Option<String>,
    /// The time zone that decides which day it is; by default the machine's.
    pub time_zone: Option<Zone>,
    /// Whether the hub announces its members' cards and public profiles; by default it does.
    pub audience: Option<Audience>,
    /// Whether the hub has a public job board; by default it has, unless it is members-only.
    pub board: Option<bool>,
    /// How notifications are sent; by default they are not.
    pub mail: Option<MailSettings>,
    /// Where the replica goes: an existing folder, or `s3://BUCKET/PREFIX` with the `AWS_*` variables. By default there is none.
    pub backup_folder: Option<PathBuf>,
    /// What the hub is to run without. A new hub is a trial until each safeguard works or is declined.
    pub without: BTreeSet<Safeguard>,
    /// A second host name, at which the hub hosts workspaces; by default it hosts none.
    pub workspaces: Option<String>,
    /// Where the certificate comes from; by default Let's Encrypt.
    pub certificate: Option<CertificateSource>,
    /// Where the web server listens; by default on every address, or on `127.0.0.1:8080` behind a proxy.
    pub listen: Option<SocketAddr>,
    /// The node's TCP and UDP port; by default 4001, or the port of an existing home.
    pub port: Option<u16>,
    /// The `knack` program that the service file starts; by default `/usr/bin/knack`.
    pub program: Option<PathBuf>,
}

impl SetUp {
    /// The defaults for a domain.
    pub fn new(domain: impl Into<String>) -> Self {
        SetUp { domain: domain.into(), ..SetUp::default() }
    }
}

/// A hub that is set up.
#[derive(Clone, Debug, Serialize)]
pub struct SetUpReport {
    /// The home's folder.
    pub home: String,
    /// The origin of the hub's web site.
    pub url: String,
    /// The hub's peer id.
    pub peer_id: String,
    /// Where the web server listens.
    pub listen: SocketAddr,
    /// The node's TCP and UDP port.
    pub port: u16,
    /// Where the certificate comes from.
    pub certificate: CertificateSource,
    /// The systemd unit that runs the hub.
    pub service_file: String,
    /// The first invitation; `None` when the hub was set up before.
    pub invitation: Option<InvitationLink>,
    /// The hub's recovery secret, until its operator has confirmed it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovery_secret: Option<String>,
    /// The same secret, if this set-up began the backups.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup_passphrase: Option<String>,
    /// The operator's invitation to the console, if this set-up made it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub console: Option<String>,
    /// What the hub's trial waits for; empty if it is none.
    pub trial_lacks: BTreeSet<Safeguard>,
    /// Whether the node runs, and so has to be restarted.
    pub needs_restart: bool,
    /// What the operator should know.
    pub warnings: Vec<String>,
}

/// An invitation, as it is handed out.
#[derive(Clone, Debug, Serialize)]
pub struct InvitationLink {
    /// `https://DOMAIN/join#CODE`, or `MULTIADDR...#CODE` for a hub without a web site.
    pub link: String,
    /// Its code and limits.
    #[serde(flatten)]
    pub invitation: Invitation,
}

/// What a running public server tells `knack doctor`, through a file in the home.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SiteCondition {
    /// Why the last order or reload of the certificate failed.
    pub certificate_error: Option<String>,
    /// The same for the host name of workspaces.
    pub workspaces_certificate_error: Option<String>,
    /// Connections and requests that found no room since the start.
    pub turned_away: u64,
    /// Requests that were over a rate limit since the start.
    pub rate_limited: u64,
}

/// The public servers of a home.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Site {
    Hub,
    /// A wallet server that listens by itself.
    Wallets,
}

impl Site {
    fn file(self, home: &Home) -> PathBuf {
        home.dir().join(match self {
            Site::Hub => "https.json",
            Site::Wallets => "wallet-server.json",
        })
    }
}

impl SiteCondition {
    /// `None` if no server has run.
    pub fn load(home: &Home, site: Site) -> Option<Self> {
        serde_json::from_slice(&fs::read(site.file(home)).ok()?).ok()
    }

    pub fn save(&self, home: &Home, site: Site) -> Result<(), HomeError> {
        let file = site.file(home);
        let json = serde_json::to_vec(self).map_err(|e| HomeError::Io(file.clone(), e.into()))?;
        write_new(&file, &json)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_settings_name_exactly_one_source() {
        let (loopback, anywhere) =
            (SocketAddr::from(([127, 0, 0, 1], 8080)), SocketAddr::from(([0; 4], 8080)));
        let files = CertificateSource::Files { cert: "a.pem".into(), key: "b.pem".into() };
        for source in [CertificateSource::lets_encrypt(), files.clone(), CertificateSource::Proxy] {
            assert_eq!(CertificateSource::of(&source.settings(loopback)).ok(), Some(source));
        }
        for invalid in [
            HttpsSettings::default(),
            CertificateSource::Proxy.settings(anywhere),
            HttpsSettings { key: None, ..files.settings(loopback) },
            HttpsSettings { behind_proxy: true, ..files.settings(loopback) },
        ] {
            assert!(CertificateSource::of(&invalid).is_err(), "{invalid:?}");
        }
    }

    #[test]
    fn lets_encrypt_is_not_asked_for_reserved_names() {
        let is_blocked = |domain: &str| CertificateSource::lets_encrypt().obstacle(domain).is_some();
        assert!(["localhost", "guild.example", "hub.example.org", "example.org"].into_iter().all(is_blocked));
        assert!(!is_blocked("counterexample.org"));
    }
}
