//! A home: the folder that holds one person's (or one organisation's) keys, store, index and settings.
//!
//! ```text
//! config.toml   listen addresses, bootstrap nodes, how it stands in the network, what may be fetched, as what it issues
//! keys/         root, view and node: 64 hexadecimal digits each, readable by the owner only; `public` names their DIDs
//! own.db        what its owner did, which must not be lost
//! cvs/          the CVs that it has received, encrypted with `keys/storage`; `cvs.tally` counts the files
//! log/          keys of a log and of a cosigner, and the last state that the log signed, which no backup has
//! network/      what other nodes publish   index/   made of it   cache/   what was fetched: all of it comes back by itself
//! profiles/     further profiles, each a home with the same root key, and with the settings and cache of this one
//! workspaces/   the homes that a hub hosts, each with its own keys
//! journal/      a hub's commits on their way to its replica
//! control.sock  the running node's socket, open to the owner only; on Windows the name and secret of its pipe
//! ```
//!
//! A hub seals its keys and other secrets with a server key, which is outside the folder.

mod command;
mod config;
mod durable_files;
mod erasure;
mod generations;
mod hosted;
mod passes;
mod profiles;
mod recovery;
mod scratch;
mod sealed_settings;
mod secrets;
mod server_key;
mod snapshot;

use std::{
    collections::BTreeMap,
    fs,
    io::{self, Write},
    path::{Path, PathBuf},
};

use knackmesh_protocol::{at_rest::StorageKey, key::SecretKey};

pub(crate) use self::config::drop_unasked_upnp;
pub use self::config::{
    BudgetSettings, Config, FetchSettings, IssuerSettings, KeepingSettings, ModelSettings, NetworkSettings,
    PageSettings, Reachable, ReplicaSetting, free_port, listen_at,
};
use self::config::{ConfigFile, first_settings};
pub use self::passes::{Signers, change_passes};
pub use self::profiles::{MAIN_PROFILE, PROFILES, ProfileFile};
#[doc(hidden)]
pub use self::{
    command::shell_line,
    recovery::RecoverySecret,
    scratch::ARCHIVE,
    secrets::is_secret,
    server_key::{KEY_CREDENTIAL, KEY_DIR_VARIABLE},
};
pub use crate::fetch::LedgerSettings;
use crate::system;

/// The variable that names the home.
pub const VARIABLE: &str = "KNACK_HOME";

/// The names of the keys.
const KEYS: [&str; 3] = ["root", "view", "node"];
/// The key of the log of what the home issues, if it keeps one.
const LOG_KEY: &str = "log/key";
/// The key of the ACME account of a public server.
pub const ACME_ACCOUNT: &str = "acme/account.der";
/// The certificate that was ordered with it, and its key.
pub const ACME_CERTIFICATE: &str = "acme/certificate.pem";
/// The settings of the wallet server.
pub const WALLET_SETTINGS: &str = "wallets.toml";
/// The settings of a workspace on its own server.
#[doc(hidden)]
pub const WORKSPACE_SETTINGS: &str = "workspace.toml";
/// The folder of the backup that a hub writes before it migrates.
#[doc(hidden)]
pub const UPGRADE_BACKUP: &str = "upgrade-backup";
/// The folder of a hub's segments that wait for its replica.
#[doc(hidden)]
pub const JOURNAL: &str = "journal";
/// The file that holds room for a hub whose disk is full.
#[doc(hidden)]
pub const RESERVE: &str = "reserve";
/// The key of the licence documents that members send to a hub.
#[doc(hidden)]
pub const LICENCE_DOCUMENTS_KEY: &str = "licence-documents.key";
/// The key of what the store holds about other people.
#[doc(hidden)]
pub const STORAGE_KEY: &str = "keys/storage";
/// The folder of received CVs.
#[doc(hidden)]
pub const CVS: &str = "cvs";
/// The file whose length counts the files that were ever in that folder.
#[doc(hidden)]
pub const CV_TALLY: &str = "cvs.tally";
/// The folder of added taxonomies, each version in `NAME/VERSION.tsv`.
#[doc(hidden)]
pub const TAXONOMIES: &str = "taxonomies";
/// What a backup holds besides the keys and the taxonomies, where a home has it.
const OPTIONAL_FILES: [&str; 12] = [
    recovery::RECOVERY,
    STORAGE_KEY,
    generations::REPLACEMENTS,
    passes::PASSES,
    CONFIG,
    profiles::PROFILE_FILE,
    LOG_KEY,
    "hub.toml",
    WALLET_SETTINGS,
    WORKSPACE_SETTINGS,
    ACME_ACCOUNT,
    ACME_CERTIFICATE,
];
/// The name of the settings.
const CONFIG: &str = "config.toml";
/// The settings as they were read last, should that file be emptied by a full disk.
const CONFIG_KEPT: &str = "config.toml.kept";
/// The DIDs of the keys, in their folder, by which a damaged key is told from a good one.
const PUBLIC: &str = "public";

/// A home folder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Home {
    dir: PathBuf,
}

/// The keys of a home.
#[derive(Clone, Debug)]
pub struct Keys {
    /// Subject and issuer of credentials.
    pub root: SecretKey,
    /// The pseudonym of the one view.
    pub view: SecretKey,
    /// The node's key on the network.
    pub node: SecretKey,
}

/// Why a home cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum HomeError {
    /// No folder was named and none can be guessed.
    #[error("no home folder: {} is not set", system::USER_FOLDER_VARIABLE)]
    Nowhere,
    /// Nothing was set up there.
    #[error("{0} is not set up")]
    Missing(PathBuf),
    /// There is a home, and one of its keys is not there.
    #[error("{0} is missing, and this home was made with it")]
    KeyGone(PathBuf),
    /// There is a home already.
    #[error("there is already a home in {0}")]
    Occupied(PathBuf),
    /// A key is damaged.
    #[error("{0} is not a key: 64 hexadecimal digits expected")]
    Key(PathBuf),
    /// A key is another one than the home was made with.
    #[error("{0} was changed: it is not the key that this home was made with")]
    KeyChanged(PathBuf),
    /// The settings are gone, and there were some.
    #[error("{0} is empty, but had settings before")]
    ConfigEmptied(PathBuf),
    /// The settings are damaged.
    #[error("{path}: {why}", path = .0.display(), why = crate::fetch::with_urls_redacted(&.1.to_string()))]
    Config(PathBuf, toml::de::Error),
    /// The file system refused.
    #[error("{0}: {1}")]
    Io(PathBuf, io::Error),
    /// No randomness.
    #[error("the system's random number generator failed: {0}")]
    Random(getrandom::Error),
}

impl HomeError {
    /// What to try.
    pub fn hint(&self) -> String {
        match self {
            HomeError::Nowhere => format!("name a folder with --home DIR or {VARIABLE}"),
            HomeError::Missing(dir) if (Home { dir: dir.clone() }).is_erased() => {
                "its erasure was interrupted: `knack node erase` finishes it".into()
            }
            HomeError::Missing(dir) => format!("set it up with `knack --home {} init`", dir.display()),
            HomeError::KeyGone(path) => format!(
                "put {} back: mount its disk, or restore a backup into another folder (`knack --home DIR node restore FILE`); another key cannot replace it",
                path.display()
            ),
            HomeError::Occupied(_) => "name another folder with --home DIR, or move that home away".into(),
            HomeError::Key(path) | HomeError::KeyChanged(path) => {
                format!("restore {} from a backup; it cannot be regenerated", path.display())
            }
            HomeError::ConfigEmptied(path) => format!(
                "restore them: `cp {kept} {}`; to continue with the defaults, remove {kept}",
                path.display(),
                kept = path.with_file_name(CONFIG_KEPT).display()
            ),
            HomeError::Config(path, _) if !path.ends_with(CONFIG) => format!("fix {}", path.display()),
            HomeError::Config(path, _) => {
                format!("fix or delete {}; its defaults are written by `knack init`", path.display())
            }
            HomeError::Io(_, e) if e.kind() == io::ErrorKind::StorageFull => {
                "free some space and try again".into()
            }
            HomeError::Io(path, e) => server_key::KeyError::of(e).map_or_else(
                || format!("check that you own {} and may write there", path.display()),
                server_key::KeyError::hint,
            ),
            HomeError::Random(_) => "check that the system supports getrandom".into(),
        }
    }
}

impl Home {
    /// The folder named, else the one in `KNACK_HOME`, else `~/.knackmesh` (on Windows `%LOCALAPPDATA%\Knackmesh`).
    ///
    /// # Errors
    /// [`HomeError::Nowhere`] when none of them is known.
    pub fn find(named: Option<PathBuf>) -> Result<Self, HomeError> {
        let variable = || std::env::var_os(VARIABLE).filter(|v| !v.is_empty()).map(PathBuf::from);
        let usual = || {
            std::env::var_os(system::USER_FOLDER_VARIABLE)
                .map(|user| PathBuf::from(user).join(system::HOME_NAME))
        };
        let dir = named.or_else(variable).or_else(usual).ok_or(HomeError::Nowhere)?;
        Ok(Home { dir: std::path::absolute(&dir).map_err(|e| HomeError::Io(dir, e))? })
    }

    /// The folder.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// The file of settings.
    pub fn settings(&self) -> PathBuf {
        self.main().dir.join(CONFIG)
    }

    /// The file of what its owner did.
    pub fn own(&self) -> PathBuf {
        self.dir.join("own.db")
    }

    /// The folder of what a log must not forget.
    pub fn log(&self) -> PathBuf {
        self.dir.join("log")
    }

    /// The folder that a home of format 1 had in its place.
    pub fn former(&self) -> PathBuf {
        self.dir.join("store")
    }

    /// The folder of what other nodes publish.
    pub fn network(&self) -> PathBuf {
        self.dir.join("network")
    }

    /// The index's folder.
    pub fn index(&self) -> PathBuf {
        self.dir.join("index")
    }

    /// The folder of what was fetched.
    pub fn cache(&self) -> PathBuf {
        self.main().dir.join("cache")
    }

    /// The running node's socket. A home whose path is too long for a socket has it in the folder for temporary files,
    /// in a folder of its own that only the owner can open.
    pub fn socket(&self) -> PathBuf {
        let here = self.dir.join("control.sock");
        if system::control::PATH_MAX.is_none_or(|max| here.as_os_str().len() <= max) {
            return here;
        }
        let hash = knackmesh_protocol::id::Id::of(self.dir.as_os_str().as_encoded_bytes()).short();
        std::env::temp_dir().join(format!("knack-{hash}")).join("control.sock")
    }

    /// Sets the home up: folders, keys, settings. What exists is kept; says whether anything was made.
    ///
    /// # Errors
    /// When the file system or the random number generator refuses, or a file there is damaged.
    pub fn init(&self) -> Result<bool, HomeError> {
        self.finish_erasure()?;
        let keys = self.dir.join("keys");
        // New keys beside what other ones made would be another identity in its place.
        if let Some(gone) = KEYS.iter().map(|name| keys.join(name)).find(|key| self.is_gone(key)) {
            return Err(HomeError::KeyGone(gone));
        }
        // The home itself may have been there before, open to others; what is in it must not be.
        for dir in [&self.dir, &keys, &self.index()] {
            private_dir(dir)?;
        }
        let mut made = false;
        for name in KEYS {
            let path = keys.join(name);
            if !path.exists() {
                let mut seed = [0; 32];
                crate::system::random::fill(&mut seed).map_err(HomeError::Random)?;
                let digits = knackmesh_protocol::wire::hex(&seed);
                self.write_secret(&path, digits.as_bytes())?;
                made = true;
            }
        }
        let config = self.settings();
        if !config.exists() {
            write_new(&config, first_settings().as_bytes())?;
            made = true;
        }
        self.keys()?;
        self.config()?;
        self.remember()?;
        Ok(made)
    }

    /// Keeps by what a later damage of keys and settings is told.
    ///
    /// # Errors
    /// When a file there is damaged, or the file system refuses.
    pub fn remember(&self) -> Result<(), HomeError> {
        let public = self.dir.join("keys").join(PUBLIC);
        if !public.exists() {
            write_new(&public, dids(&self.first_keys()?).as_bytes())?;
        }
        self.config()?;
        let (config, kept) = (self.dir.join(CONFIG), self.dir.join(CONFIG_KEPT));
        let text = fs::read_to_string(config).unwrap_or_default();
        match !text.trim().is_empty() && fs::read_to_string(&kept).ok().as_ref() != Some(&text) {
            true => write_new(&kept, text.as_bytes()),
            false => Ok(()),
        }
    }

    /// Whether the settings that were read last said more than where to listen.
    fn had_settings(&self) -> bool {
        let kept = fs::read_to_string(self.dir.join(CONFIG_KEPT)).unwrap_or_default();
        let kept: Config = toml::from_str(&kept).unwrap_or_default();
        let default = Config::default();
        Config { listen: default.listen.clone(), ..kept } != default
    }

    /// Whether the owner did anything here that is kept.
    pub fn is_kept(&self) -> bool {
        self.own().exists() || self.former().join("db").exists()
    }

    /// Whether a key was there and is not: a stick that is not mounted, a folder that was restored in part.
    fn is_gone(&self, key: &Path) -> bool {
        let is_link = fs::symlink_metadata(key).is_ok();
        !key.exists() && (is_link || self.is_kept() || self.dir.join("keys").join(PUBLIC).exists())
    }

    /// Makes the folder, for a home that comes from elsewhere.
    ///
    /// # Errors
    /// When the file system refuses.
    pub fn make(&self) -> Result<(), HomeError> {
        self.finish_erasure()?;
        private_dir(&self.dir)
    }

    fn finish_erasure(&self) -> Result<(), HomeError> {
        if self.is_erased_here() { self.delete().map(drop) } else { Ok(()) }
    }

    /// Keys, settings and added taxonomies, as a backup has them: by their paths in the home.
    ///
    /// # Errors
    /// When a key cannot be read.
    pub fn files(&self) -> Result<BTreeMap<String, Vec<u8>>, HomeError> {
        self.keys()?;
        let names = KEYS.map(|name| format!("keys/{name}"));
        let mut files = BTreeMap::new();
        for name in names.into_iter().chain(OPTIONAL_FILES.map(str::to_owned)) {
            let path = self.dir.join(&name);
            match self.read_secret(&path) {
                Ok(bytes) => drop(files.insert(name, bytes)),
                Err(e) if e.kind() == io::ErrorKind::NotFound => {}
                Err(e) => return Err(HomeError::Io(path, e)),
            }
        }
        let entries = |dir: PathBuf| fs::read_dir(dir).into_iter().flatten().flatten();
        for folder in entries(self.dir.join(TAXONOMIES)) {
            for file in entries(folder.path()) {
                let name =
                    format!("{TAXONOMIES}/{}/{}", folder.file_name().display(), file.file_name().display());
                if is_taxonomy(&name) {
                    files.insert(name, fs::read(file.path()).map_err(|e| HomeError::Io(file.path(), e))?);
                }
            }
        }
        Ok(files)
    }

    /// Puts what [`files`](Self::files) gave into a home that has nothing of its own. Keys that were made there are kept in a folder
    /// beside: somebody may have been given their DID.
    ///
    /// # Errors
    /// When there is a home already, or the file system refuses.
    pub fn put(&self, files: &BTreeMap<String, Vec<u8>>) -> Result<(), HomeError> {
        if self.is_kept() {
            return Err(HomeError::Occupied(self.dir.clone()));
        }
        let keys = self.dir.join("keys");
        let names = KEYS.map(|name| format!("keys/{name}"));
        let is_other = |name: &String| {
            let file = self.dir.join(name);
            file.exists() && self.read_secret(&file).ok().as_ref() != files.get(name)
        };
        if names.iter().any(is_other) {
            let aside =
                (1..).map(|n| self.dir.join(format!("keys.before-{n}"))).find(|aside| !aside.exists());
            let aside = aside.unwrap_or_default();
            fs::rename(&keys, &aside).map_err(|e| HomeError::Io(aside, e))?;
        }
        private_dir(&keys)?;
        let taxonomies = files.keys().filter(|name| is_taxonomy(name));
        for name in names.iter().chain(taxonomies).map(String::as_str).chain(OPTIONAL_FILES) {
            if let Some(bytes) = files.get(name) {
                let file = self.dir.join(name);
                private_dir(file.parent().unwrap_or(&self.dir))?;
                if is_secret(Path::new(name)) {
                    self.write_secret(&file, bytes)?;
                } else {
                    write_new(&file, bytes)?;
                }
            }
        }
        Ok(())
    }

    /// Makes a home with a given root key, and new ones besides.
    ///
    /// # Errors
    /// As for [`put`](Self::put) and [`init`](Self::init).
    pub fn init_with_root_key(&self, key: &SecretKey) -> Result<(), HomeError> {
        let digits = knackmesh_protocol::wire::hex(&key.seed()).into_bytes();
        self.put(&BTreeMap::from([("keys/root".to_owned(), digits)]))?;
        self.init().map(drop)
    }

    /// Makes a home with a given key of the node. A key that is there is replaced.
    ///
    /// # Errors
    /// As for [`init`](Self::init).
    #[doc(hidden)]
    pub fn init_with_node_key(&self, key: &SecretKey) -> Result<(), HomeError> {
        let keys = self.dir.join("keys");
        for dir in [&self.dir, &keys] {
            private_dir(dir)?;
        }
        self.write_secret(&keys.join("node"), knackmesh_protocol::wire::hex(&key.seed()).as_bytes())?;
        self.init().map(drop)
    }

    /// The keys.
    ///
    /// # Errors
    /// When the home is not set up or a key is damaged.
    pub fn keys(&self) -> Result<Keys, HomeError> {
        Ok(self.key_generations()?.0)
    }

    /// `None` until the store is sealed.
    #[doc(hidden)]
    pub fn storage_key(&self) -> Result<Option<StorageKey>, HomeError> {
        let path = self.dir.join(STORAGE_KEY);
        let digits = match self.read_secret_text(&path) {
            Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(e) if e.kind() == io::ErrorKind::InvalidData => return Err(HomeError::Key(path)),
            digits => digits.map_err(|e| HomeError::Io(path.clone(), e))?,
        };
        let id: knackmesh_protocol::id::Id = digits.trim().parse().map_err(|_| HomeError::Key(path))?;
        Ok(Some(StorageKey::from_seed(id.0)))
    }

    /// The caller holds the store's lock.
    #[doc(hidden)]
    pub fn make_storage_key(&self) -> Result<StorageKey, HomeError> {
        let (keys, mut seed) = (self.dir.join("keys"), [0; 32]);
        system::random::fill(&mut seed).map_err(HomeError::Random)?;
        private_dir(&keys)?;
        self.write_secret(&self.dir.join(STORAGE_KEY), knackmesh_protocol::wire::hex(&seed).as_bytes())?;
        system::sync(&keys).map_err(|e| HomeError::Io(keys, e))?;
        Ok(StorageKey::from_seed(seed))
    }

    fn first_keys(&self) -> Result<Keys, HomeError> {
        if self.is_erased() {
            return Err(HomeError::Missing(self.dir.clone()));
        }
        let key = |name: &str| {
            let path = self.dir.join("keys").join(name);
            let digits = match self.read_secret_text(&path) {
                Ok(digits) => digits,
                Err(e) if e.kind() == io::ErrorKind::NotFound => {
                    return Err(match self.is_gone(&path) {
                        true => HomeError::KeyGone(path),
                        false => HomeError::Missing(self.dir.clone()),
                    });
                }
                Err(e) if e.kind() == io::ErrorKind::InvalidData => return Err(HomeError::KeyChanged(path)),
                Err(e) => return Err(HomeError::Io(path, e)),
            };
            let id: knackmesh_protocol::id::Id = digits.trim().parse().map_err(|_| HomeError::Key(path))?;
            Ok(SecretKey::from_seed(id.0))
        };
        let keys = Keys { root: key("root")?, view: key("view")?, node: key("node")? };
        // Without that file they are taken for what they are: earlier versions wrote none.
        if let Ok(public) = fs::read_to_string(self.dir.join("keys").join(PUBLIC)) {
            let (is, was) = (dids(&keys), public);
            if let Some((name, _)) =
                KEYS.iter().zip(is.lines().zip(was.lines())).find(|(_, (is, was))| is != was)
            {
                return Err(HomeError::KeyChanged(self.dir.join("keys").join(name)));
            }
        }
        Ok(keys)
    }

    /// The settings.
    ///
    /// # Errors
    /// When `config.toml` is damaged; a missing one means the defaults.
    pub fn config(&self) -> Result<Config, HomeError> {
        let config = Config::from(self.main().config_file()?);
        Ok(if self.is_profile() { config.of_profile() } else { config })
    }

    /// What `config.toml` says under `[ledgers]`.
    #[doc(hidden)]
    pub fn ledgers(&self) -> Result<LedgerSettings, HomeError> {
        Ok(self.main().config_file()?.ledgers)
    }

    /// What `config.toml` says under `[model]`.
    #[doc(hidden)]
    pub fn model_settings(&self) -> Result<ModelSettings, HomeError> {
        Ok(self.main().config_file()?.model)
    }

    /// What `config.toml` says under `[budget]`.
    #[doc(hidden)]
    pub fn budget_settings(&self) -> Result<BudgetSettings, HomeError> {
        Ok(self.main().config_file()?.budget)
    }

    fn config_file(&self) -> Result<ConfigFile, HomeError> {
        let own = self.read_config()?;
        Ok(match self.host() {
            Some(host) => own.hosted_at(host.read_config()?),
            None => own,
        })
    }

    fn read_config(&self) -> Result<ConfigFile, HomeError> {
        let path = self.settings();
        match fs::read_to_string(&path) {
            Ok(text) if text.trim().is_empty() && self.had_settings() => Err(HomeError::ConfigEmptied(path)),
            Ok(text) => ConfigFile::parse(&text).map_err(|e| HomeError::Config(path, e)),
            Err(e) if e.kind() == io::ErrorKind::NotFound => Ok(ConfigFile::default()),
            Err(e) => Err(HomeError::Io(path, e)),
        }
    }
}

/// The DIDs of keys, a line each, in the order of [`KEYS`].
fn dids(keys: &Keys) -> String {
    KEYS.iter()
        .zip([&keys.root, &keys.view, &keys.node])
        .map(|(name, key)| format!("{name} {}\n", key.did()))
        .collect()
}

/// Makes a folder that only its owner can open.
pub fn private_dir(dir: &Path) -> Result<(), HomeError> {
    system::create_private_dir(dir).map_err(|e| HomeError::Io(dir.to_owned(), e))
}

/// Writes a file that only its owner can read; whole, or not at all.
pub fn write_new(path: &Path, bytes: &[u8]) -> Result<(), HomeError> {
    let write = || {
        let partial = path.with_extension("partial");
        let mut file = system::private_file().truncate(true).open(&partial)?;
        file.write_all(bytes)?;
        file.sync_all()?;
        fs::rename(&partial, path)
    };
    write().map_err(|e| HomeError::Io(path.to_owned(), e))
}

/// Whether a path in a home is that of a taxonomy's version. A backup's names must not lead out of the home.
fn is_taxonomy(name: &str) -> bool {
    let is_plain = |part: &str| {
        part.starts_with(|c: char| c != '.')
            && part.chars().all(|c| c.is_ascii_alphanumeric() || ".-".contains(c))
    };
    matches!(Vec::from_iter(name.split('/'))[..], [TAXONOMIES, folder, file]
        if is_plain(folder) && is_plain(file) && Path::new(file).extension().is_some_and(|end| end == "tsv"))
}
